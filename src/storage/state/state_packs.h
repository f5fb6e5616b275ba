/*-------------------------------------------------------------------------
 *
 * state_packs.h
 *	  Access to converge.state_packs, which stores row states many to a row.
 *
 * This header is for the other files about row states; the rest of the code uses states.h.
 * Functions without a comment here are described in state_packs.c.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_STATE_PACKS_H
#define CVG_STATE_STATE_PACKS_H

#include "node/compat.h"

#include "core/row/state_pack.h"
#include "storage/state/state_search.h"
#include "utils/snapshot.h"

#define CVG_STATE_LAYERS	8

/* A key and state that are longer than this stay in converge.states. */
#define CVG_MAX_PACKED_BYTES	(CVG_STATE_PACK_BYTES / 4)

/* Return the OID of converge.state_packs. */
extern Oid	cvg_state_packs_table(void);

/* Return the OID of its index, which is on (relid, layer, last hash). */
extern Oid	cvg_state_packs_index(void);

/*
 * Store n > 0 states, sorted by hash, as packs in a layer above all packs in their range.  Returns
 * false and stores nothing if there is no layer left, or the states are too few for that range.
 */
extern bool cvg_state_packs_add(Oid relid, const CvgPackRow *rows, int n);

extern uint64 cvg_state_packs_own_changes(void);

/* ---- pack by pack ---- */

/* A scan of the packs of one relation. */
typedef struct CvgPackCursor CvgPackCursor;

/* The description of a pack, without its states. */
typedef struct CvgPackHead
{
	ItemPointerData tid;
	int			layer;
	int64		first;			/* range of its hashes */
	int64		last;
	int			nrows;
	Size		size;			/* of its body, in bytes */
	TransactionId writer;		/* the transaction that is inserting it, if that is another one;
								 * else invalid */
	bool		ours;			/* has this transaction inserted it? */
	CommandId	command;		/* if so, by which command */
} CvgPackHead;

/* Where the layers of a relation end. */
typedef struct CvgLayerEnds
{
	uint32		used;			/* a bit for each layer that has packs */
	int64		last[CVG_STATE_LAYERS];	/* the highest hash in each layer */
	uint64		width[CVG_STATE_LAYERS];	/* of the range of one of its packs */
} CvgLayerEnds;

/* Has a layer any pack that ends at or after a hash? */
static inline bool
cvg_layer_may_have(const CvgLayerEnds *layers, int layer, int64 keyhash)
{
	return (layers->used >> layer & 1) && keyhash <= layers->last[layer];
}

/*
 * Open a cursor on a relation's packs, and lock converge.state_packs in "lockmode".  Without a
 * snapshot, the cursor also finds the packs that others have not committed yet.
 */
extern CvgPackCursor *cvg_pack_cursor_open(Oid relid, Snapshot snapshot, LOCKMODE lockmode);

/* Close a cursor.  A lock stronger than AccessShareLock is kept until the transaction ends. */
extern void cvg_pack_cursor_close(CvgPackCursor *c);

extern void cvg_pack_cursor_skip_own(CvgPackCursor *c);
extern void cvg_pack_cursor_layers(CvgPackCursor *c, CvgLayerEnds *layers);

/* Position the cursor before the first pack of a layer that ends at or after a hash. */
extern void cvg_pack_cursor_seek(CvgPackCursor *c, int layer, int64 keyhash);

extern void cvg_pack_cursor_seek_near(CvgPackCursor *c, int layer, int64 keyhash, uint64 width);

/* Advance to the next pack of the layer, and describe it in *head.  Returns false at the end. */
extern bool cvg_pack_cursor_next(CvgPackCursor *c, CvgPackHead *head);

/*
 * Go to the last pack of the highest nonempty layer up to "layer".  Returns false if there is none.
 */
extern bool cvg_pack_cursor_last(CvgPackCursor *c, int layer, CvgPackHead *head);

extern void *cvg_pack_cursor_read(const CvgPackCursor *c, const CvgPackHead *head,
								  CvgStatePack *pack);

/* Return the head->nrows states of the pack that was just found, as a palloc'ed array. */
extern CvgPackRow *cvg_pack_cursor_rows(CvgPackCursor *c, const CvgPackHead *head);

/*
 * Delete a pack.  The caller holds cvg_state_packs_lock(), or keeps all writers from the relation.
 */
extern void cvg_pack_cursor_delete(CvgPackCursor *c, const CvgPackHead *head);

/*
 * Insert n states, sorted by hash, into a layer, in as many packs as they need; n may be 0.  The
 * caller holds cvg_state_packs_lock(), or keeps all writers from the relation.
 */
extern void cvg_pack_cursor_insert(CvgPackCursor *c, int layer, const CvgPackRow *rows, int n);

/* ---- hints in the lowest layer ---- */

/* The index entry of a pack in the lowest layer. */
typedef struct CvgPackHint
{
	int64		last;			/* the pack's highest hash */
	ItemPointerData tid;
} CvgPackHint;

extern int	cvg_state_packs_read_hints(Oid relid, CvgPackHint *hints, int most);
extern void *cvg_state_pack_read_at(Oid relid, ItemPointerData tid, int64 keyhash,
									CvgPackHead *head, CvgStatePack *pack);

/* ---- all of a relation ---- */

/* Receives one packed state.  Returns false to stop the scan. */
typedef bool (*CvgPackRowFn) (const CvgPackRow *row, void *arg);

/*
 * Call fn for each packed state of a relation, from the highest layer down, including those that
 * newer states hide.  A NULL snapshot means the latest one.  Returns false if fn stopped the scan.
 */
extern bool cvg_packed_states_each(Oid relid, Snapshot snapshot, CvgPackRowFn fn, void *arg);

/* Delete all packs of a relation.  Nobody else may be writing to the relation. */
extern void cvg_state_packs_delete(Oid relid);

/* Return the next larger OID of a relation that has packs, or InvalidOid. */
extern Oid	cvg_state_packs_next_relid(Oid after);

/* Delete up to "max" packs of a relation that was dropped.  Needs SPI. */
extern void cvg_state_packs_drop_leftovers(int max);

/* Revoke SELECT on converge.state_packs from PUBLIC, since packs contain keys.  Needs SPI. */
extern void cvg_state_packs_hide(void);

#endif							/* CVG_STATE_STATE_PACKS_H */
