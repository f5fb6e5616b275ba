/*-------------------------------------------------------------------------
 *
 * label_batches.h
 *	  The keys of the rows because of which a transaction has yet to compute labels (relabel.c).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CAPTURE_LABEL_BATCHES_H
#define CVG_CAPTURE_LABEL_BATCHES_H

#include "node/compat.h"

#include "executor/tuptable.h"
#include "storage/table/label_sources.h"
#include "utils/tuplestore.h"

typedef enum CvgBatchKind
{
	CVG_MOVED_PARENTS,
	CVG_LATE_ROWS,
	CVG_DELETED_PARENTS,		/* this kind and the next two wait for the commit */
	CVG_NEW_PARENTS,
	CVG_STILL_LATE_ROWS
} CvgBatchKind;

/* Some columns of rows of one table, followed by the label that each had if it is a parent. */
typedef struct CvgLabelBatch
{
	CvgBatchKind kind;
	Oid			relid;
	SubTransactionId subxact;	/* in which it has begun */
	List	   *columns;		/* their attribute numbers */
	TupleDesc	desc;
	Tuplestorestate *rows;
	MemoryContext mcxt;
} CvgLabelBatch;

/* The batches of this transaction that have not been taken. */
extern List *cvg_label_batches;

static inline bool
cvg_batch_has_parents(const CvgLabelBatch *batch)
{
	return batch->kind != CVG_LATE_ROWS && batch->kind != CVG_STILL_LATE_ROWS;
}

/* Add the key of a late row to a batch of this kind. */
extern void cvg_batch_add_row(CvgBatchKind kind, Relation rel, TupleTableSlot *row);

/*
 * Take the oldest batch that is due after a statement, or at the commit.  NULL if none is.  New
 * parents come before deleted ones.
 */
extern CvgLabelBatch *cvg_batch_take(bool at_commit);

/* Return the batch with the deleted rows of the table of a batch of new parents, or NULL. */
extern const CvgLabelBatch *cvg_batch_of_deleted(const CvgLabelBatch *batch);

/* Free a batch that was taken. */
extern void cvg_batch_free(CvgLabelBatch *batch);

/* Let the statements of the present SPI connection read a batch under a name. */
extern void cvg_batch_register(const CvgLabelBatch *batch, char *name);

/*
 * Return the condition that joins a child "t" with a batch "b" of parents by a link.  NULL if the
 * link is to other parents, or a migration has changed their columns since.
 */
extern char *cvg_batch_join_link(const CvgLabelBatch *batch, Oid child, const CvgLabelLink *link);

/* Likewise for a batch of late rows and their table. */
extern char *cvg_batch_join_key(const CvgLabelBatch *batch);

/* Return the children (OIDs) that follow a table. */
extern List *cvg_followers(Oid parent);

#endif							/* CVG_CAPTURE_LABEL_BATCHES_H */
