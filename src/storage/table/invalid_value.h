/*-------------------------------------------------------------------------
 *
 * invalid_value.h
 *	  Handling values from other nodes that a column cannot have here.
 *
 * A value is *invalid* if it is too long, out of range, refused by a domain, of a former type and
 * not convertible, or rejected by a merge function.  A row with such a value must not stop
 * replication.  So apply *quarantines* it: the row is kept in converge.quarantine instead of its
 * table, and is checked again later.
 *
 * Catching the error costs a subtransaction for each value.  So that is done only while
 * cvg_invalid_allowed is set, chiefly when retrying a transaction that failed because of a value,
 * and when examining quarantined rows.  Otherwise an invalid value is an ERROR.  The same goes for
 * a row that fits no partition or no page, or for which an expression of the table fails
 * (rowstore.h).
 *
 * The tuple slot has NULL in place of an invalid value.  The quarantined copy of the row has the
 * value as it arrived.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_INVALID_VALUE_H
#define CVG_TABLE_INVALID_VALUE_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "node/sql/try_catch.h"
#include "storage/table/relinfo.h"

/* An element of the list of a row's invalid values. */
typedef struct CvgInvalid
{
	int			column;			/* index in CvgRel.columns */
	CvgValue	value;			/* encoded, as it arrived */
	const char *reason;			/* the error message, with the column's name */
	struct CvgInvalid *next;
} CvgInvalid;

/* Are invalid values collected now, instead of raising an ERROR? */
extern bool cvg_invalid_allowed;

/*
 * Can a value or a row be the cause of this SQLSTATE?  All errors of merge functions arrive as
 * ERRCODE_EXTERNAL_ROUTINE_EXCEPTION.
 */
extern bool cvg_error_blames_data(int sqlerrcode);

/*
 * Is this SQLSTATE about the server rather than the data, so that a retry may succeed?  Any other
 * error of a merge function is blamed on the row.
 */
extern bool cvg_invalid_is_not(int sqlerrcode);

/*
 * Call fn(arg) in a subtransaction.  Returns NULL, or an error that a value can cause; others are
 * rethrown.
 */
extern const ErrorData *cvg_invalid_attempt(CvgAttemptFn fn, void *arg);

/*
 * Call fn(arg) in a subtransaction, with invalid values allowed.  Returns NULL, or any error that
 * is not about the server.  This is for rows outside their table, which must make no statement
 * fail.
 */
extern const ErrorData *cvg_stored_attempt(CvgAttemptFn fn, void *arg);

/*
 * Decode a column's value.  If it is invalid, add it to the list *invalid and return a null.  That
 * is an ERROR instead if cvg_invalid_allowed is not set, or "invalid" is NULL.
 */
extern Datum cvg_invalid_get(CvgInvalid **invalid, CvgRel *rel, int column, CvgValue value,
							bool *isnull);

/*
 * Return a computed value after applying the column's typmod and domain, which may round or pad it.
 * An invalid value is handled as by cvg_invalid_get().
 */
extern Datum cvg_invalid_fit(CvgInvalid **invalid, CvgRel *rel, int column, Datum value,
							bool *isnull);

/* Add a column's value to the list *invalid, with the error message that it has caused. */
extern void cvg_invalid_add(CvgInvalid **invalid, CvgRel *rel, int column, CvgValue value,
						   const char *reason);

/* Return the list's element for a column, or NULL if that column's value is valid. */
extern const CvgInvalid *cvg_invalid_of(const CvgInvalid *invalid, int column);

#endif							/* CVG_TABLE_INVALID_VALUE_H */
