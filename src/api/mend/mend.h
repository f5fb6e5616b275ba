/*-------------------------------------------------------------------------
 *
 * mend.h
 *	  What unite(), restore() and undo_unite() share: running the call, and listing the rows that it
 *	  changes.
 *
 * In this folder a *mend* is one call of such a function.  It resolves a conflict with ordinary
 * INSERT, UPDATE and DELETE statements, which are replicated like any others.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_MEND_H
#define CVG_MEND_MEND_H

#include "node/compat.h"

#include "api/mend/acting.h"
#include "core/base/base.h"
#include "storage/rows/row_texts.h"
#include "utils/jsonb.h"

/* The kinds of change, as the result column "action" names them. */
typedef enum CvgMendAction
{
	CVG_MEND_INSERT,
	CVG_MEND_UPDATE,
	CVG_MEND_DELETE,
	CVG_MEND_DISCARD,			/* of a quarantined row */
	CVG_MEND_SKIP				/* undo_unite() has left a row alone that was changed since */
} CvgMendAction;

/* What a mend has done to one row. */
typedef struct CvgMendChange
{
	CvgMendAction action;
	const CvgRowTexts *old_row; /* NULL if an inserted row has no earlier version */
	const CvgRowTexts *new_row;	/* for a removed row: the row that is kept in its place */
	int32		step;			/* equal for the changes of one statement */
	int64		loss_id;		/* for a removed row: its id in converge.losses */
	const Bitmapset *columns;	/* those that an UPDATE has set, as opposed to its triggers */
} CvgMendChange;

/* The state of one mend.  Its lists are in the memory context of the SPI connection. */
typedef struct CvgMend
{
	CvgActor	caller;
	List	   *named_keys;		/* CvgForeignKeys for the references that the caller has listed,
								 * which have no constraint (named_keys.h) */
	List	   *changes;		/* of CvgMendChange, in the order in which they were made */
	int32		step;			/* the number of the current statement */
	bool		takes_latest;	/* the call is unite_latest() */
	CvgSlice	writer;			/* the replica id that wrote the row which is repaired, or empty */
	TimestampTz born_at;		/* of the quarantined row that is being united, if any ... */
	TimestampTz written_at;		/* ... and its last write */
} CvgMend;

/*
 * The body of an SQL function whose first argument is a table that the caller must own.  For a
 * partition, "relation" is its root.  It runs inside cvg_act_on() with SPI connected, and a result
 * that is passed by reference must survive SPI_finish().
 */
typedef Datum (*CvgMendFn) (CvgMend *mend, Relation relation, FunctionCallInfo fcinfo);

/* Check and lock the table, run fn, and return its result. */
extern Datum cvg_mend(FunctionCallInfo fcinfo, CvgMendFn fn);

/* Check and lock the table, run fn, and return its changes as the set of the SQL function. */
extern Datum cvg_mend_and_list(FunctionCallInfo fcinfo, CvgMendFn fn);

/*
 * Run fn in a subtransaction that is rolled back, and return the changes that it would make as the
 * set of the SQL function.  An error of fn is raised again.
 */
extern Datum cvg_mend_preview(FunctionCallInfo fcinfo, CvgMendFn fn);

/* Append a change to mend->changes, as part of the current step. */
extern void cvg_mend_add_change(CvgMend *mend, CvgMendChange change);

/* Return the CvgForeignKeys to a table, and the references to it that the caller has named. */
extern List *cvg_keys_to(const CvgMend *mend, Oid parent);

/* The condition that rows "c" and "w" are the same row version. */
#define CVG_SAME_ROW \
	"c.ctid OPERATOR(pg_catalog.=) w.ctid AND c.tableoid OPERATOR(pg_catalog.=) w.tableoid"

/* An UPDATE of locked rows "c" of one table. */
typedef struct CvgUpdate
{
	Oid			relid;
	const Bitmapset *columns;	/* those that are set */
	char	  **values;			/* their expressions by attribute number, which may read "w" */
	const char *rows;			/* the query "w", with tableoid, ctid and old_row of each row */
	const char *condition;		/* true of all these rows; it lets the server use an index */
} CvgUpdate;

/*
 * Run a list of CvgUpdates as one statement, so that foreign keys between their rows are checked
 * only at its end.  The changed rows are added to mend->changes as a new step.  No row may be in
 * two of the updates.
 */
extern void cvg_mend_update(CvgMend *mend, List *updates);

/*
 * ERROR if row-level security could hide rows of a table that a mend has to change, or if the
 * table's code would get the rights of a superuser.
 */
extern void cvg_mend_check_table(Oid relid);

/*
 * Return a copy of a row in which the columns of a JSON object have the object's values.  A null
 * for a column that cannot be null stands for its default.  "parameter" is the name of the object
 * in error messages.
 */
extern CvgRowTexts *cvg_row_with_values(const CvgMend *mend, const CvgRowTexts *row, Jsonb *values,
										const char *parameter);

/*
 * Insert a row with an ordinary statement, and return it as it was stored.  Columns whose values
 * are not known get their defaults.
 */
extern CvgRowTexts *cvg_insert_row(const CvgRowTexts *row);

#endif							/* CVG_MEND_MEND_H */
