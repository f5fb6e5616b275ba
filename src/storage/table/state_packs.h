/*-------------------------------------------------------------------------
 *
 * state_packs.h
 *	  converge.state_packs: row states that are stored many to a row.  For states.c and
 *	  state_packer.c.
 *
 * Before ALTER EXTENSION UPDATE has made the table, only cvg_state_packs_exist() may be called.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_STATE_PACKS_H
#define CVG_TABLE_STATE_PACKS_H

#include "node/compat.h"

#include "core/row/state_pack.h"
#include "storage/table/state_search.h"
#include "utils/snapshot.h"

#define CVG_STATE_LAYERS	8

/* A key and state that are longer than this stay in converge.states. */
#define CVG_MAX_PACKED_BYTES	(CVG_STATE_PACK_BYTES / 4)

extern bool cvg_state_packs_exist(void);
extern Oid	cvg_state_packs_table(void);
extern Oid	cvg_state_packs_index(void);

/*
 * Find what the highest layer says of a key.  Without a snapshot: what is committed now, and our
 * own.  With one, "others" leaves out the packs of this transaction.
 */
extern bool cvg_packed_state_find(const CvgStateKey *key, Snapshot snapshot, bool others,
								  CvgStoredState *out);

/* A bit for each layer that may have the hash. */
extern uint32 cvg_state_packs_layers(CvgRel *rel, int64 keyhash);

/*
 * Store rows, sorted by hash, above all other packs in their range.  Returns false and stores
 * nothing if there is no layer left, or the rows are too few for that range.
 */
extern bool cvg_state_packs_add(Oid relid, const CvgPackRow *rows, int n);

/* Forget the packs that this process has read. */
extern void cvg_state_packs_forget(bool aborted);

/* ---- pack by pack ---- */

typedef struct CvgPackCursor CvgPackCursor;

typedef struct CvgPackHead
{
	ItemPointerData tid;
	int			layer;
	int64		first;
	int64		last;
	int			nrows;
	Size		size;
	TransactionId writer;		/* valid if that is another transaction, which has not ended */
	bool		ours;
	CommandId	command;		/* if ours */
} CvgPackHead;

/* A cursor without a snapshot also finds the packs that others have not committed yet. */
extern CvgPackCursor *cvg_pack_cursor_open(Oid relid, Snapshot snapshot, LOCKMODE lockmode);
extern void cvg_pack_cursor_close(CvgPackCursor *c);

/* Go through the packs of a layer that end at or after a hash. */
extern void cvg_pack_cursor_seek(CvgPackCursor *c, int layer, int64 keyhash);
extern bool cvg_pack_cursor_next(CvgPackCursor *c, CvgPackHead *head);

/* Go to the last pack of the highest layer that has one, up to this layer. */
extern bool cvg_pack_cursor_last(CvgPackCursor *c, int layer, CvgPackHead *head);

/* The head->nrows rows of the pack that was just found, palloc'ed. */
extern CvgPackRow *cvg_pack_cursor_rows(CvgPackCursor *c, const CvgPackHead *head);

/* For the packer, which has cvg_state_packs_lock().  n may be 0. */
extern void cvg_pack_cursor_delete(CvgPackCursor *c, const CvgPackHead *head);
extern void cvg_pack_cursor_insert(CvgPackCursor *c, int layer, const CvgPackRow *rows, int n);

/* ---- all of a relation ---- */

/*
 * Call fn for each row in a pack, from new to old, until it returns false.  That includes rows that
 * are hidden.  A NULL snapshot is the latest one.  Returns false if fn did.
 */
typedef bool (*CvgPackRowFn) (const CvgPackRow *row, void *arg);
extern bool cvg_packed_states_each(Oid relid, Snapshot snapshot, CvgPackRowFn fn, void *arg);

/* Nobody else may be writing to the relation. */
extern void cvg_state_packs_delete(Oid relid);

/* The next larger OID of a relation that has packs, or InvalidOid. */
extern Oid	cvg_state_packs_next_relid(Oid after);

/* These need SPI.  The first deletes up to "max" packs of a relation that was dropped. */
extern void cvg_state_packs_drop_left(int max);
extern void cvg_state_packs_hide(void);

#endif							/* CVG_TABLE_STATE_PACKS_H */
