/*-------------------------------------------------------------------------
 *
 * invalid_value.h
 *	  Values that a column cannot have here: too long, out of range, refused by a
 *	  domain, of a former type and not convertible, or rejected by a merge function.
 *
 * A row with such a value is quarantined, and rechecked like any other.  Finding out costs a
 * subtransaction per value, so it is done only where invalid values are allowed: when retrying
 * a transaction that failed because of a value, and when examining quarantined rows.  Elsewhere
 * an invalid value is an ERROR.  The same goes for a row that no partition takes, that does not
 * fit a page, or for which an expression of the table fails (rowstore.h).
 *
 * The row to write has NULL in place of the value.  Its stored image has the value as it came.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_INVALID_VALUE_H
#define CVG_TABLE_INVALID_VALUE_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "node/catalog/try_catch.h"
#include "storage/table/relinfo.h"

typedef struct CvgInvalid
{
	int			column;			/* of the table's description */
	CvgValue	value;
	const char *reason;			/* names the column */
	struct CvgInvalid *next;
} CvgInvalid;

extern bool cvg_invalid_allowed;

/*
 * Can a value or a row cause this error?  All errors of merge functions arrive as
 * ERRCODE_EXTERNAL_ROUTINE_EXCEPTION.
 */
extern bool cvg_invalid_error(int sqlerrcode);

/*
 * Is the error about the server, and so transient?  Any other error of a merge function is blamed
 * on the row.
 */
extern bool cvg_invalid_is_not(int sqlerrcode);

/*
 * Call fn(arg) in a subtransaction.  Returns NULL, or an error that a value can cause; others are
 * rethrown.
 */
extern const ErrorData *cvg_invalid_attempt(CvgAttemptFn fn, void *arg);

/*
 * Decode a column's value.  An invalid one is added to the list and returned as NULL, or is an
 * ERROR if invalid values are not allowed or there is no list.
 */
extern Datum cvg_invalid_get(CvgInvalid **invalid, CvgRel *rel, int column, CvgValue value,
							bool *isnull);

/* Like cvg_invalid_get(), for a computed value, which may be rounded or padded. */
extern Datum cvg_invalid_fit(CvgInvalid **invalid, CvgRel *rel, int column, Datum value,
							bool *isnull);

extern void cvg_invalid_add(CvgInvalid **invalid, CvgRel *rel, int column, CvgValue value,
						   const char *reason);
extern const CvgInvalid *cvg_invalid_of(const CvgInvalid *invalid, int column);

#endif							/* CVG_TABLE_INVALID_VALUE_H */
