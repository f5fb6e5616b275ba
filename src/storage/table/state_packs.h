/*-------------------------------------------------------------------------
 *
 * state_packs.h
 *	  converge.state_packs: row states that are stored many to a row.  For the other files about
 *	  row states.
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
 * Store rows, sorted by hash, above all other packs in their range.  Returns false and stores
 * nothing if there is no layer left, or the rows are too few for that range.
 */
extern bool cvg_state_packs_add(Oid relid, const CvgPackRow *rows, int n);

extern uint64 cvg_state_packs_own_changes(void);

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

/* Where the layers of a relation end. */
typedef struct CvgLayerEnds
{
	uint32		used;			/* a bit for each */
	int64		last[CVG_STATE_LAYERS];
	uint64		width[CVG_STATE_LAYERS];	/* of the range of one of its packs */
} CvgLayerEnds;

/* Has a layer any pack that ends at or after a hash? */
static inline bool
cvg_layer_may_have(const CvgLayerEnds *layers, int layer, int64 keyhash)
{
	return (layers->used >> layer & 1) && keyhash <= layers->last[layer];
}

/* A cursor without a snapshot also finds the packs that others have not committed yet. */
extern CvgPackCursor *cvg_pack_cursor_open(Oid relid, Snapshot snapshot, LOCKMODE lockmode);
extern void cvg_pack_cursor_close(CvgPackCursor *c);
extern void cvg_pack_cursor_skip_own(CvgPackCursor *c);
extern void cvg_pack_cursor_layers(CvgPackCursor *c, CvgLayerEnds *layers);

/* Go through the packs of a layer that end at or after a hash. */
extern void cvg_pack_cursor_seek(CvgPackCursor *c, int layer, int64 keyhash);
extern void cvg_pack_cursor_seek_near(CvgPackCursor *c, int layer, int64 keyhash, uint64 width);
extern bool cvg_pack_cursor_next(CvgPackCursor *c, CvgPackHead *head);

/* Go to the last pack of the highest layer that has one, up to this layer. */
extern bool cvg_pack_cursor_last(CvgPackCursor *c, int layer, CvgPackHead *head);

extern void *cvg_pack_cursor_read(const CvgPackCursor *c, const CvgPackHead *head,
								  CvgStatePack *pack);

/* The head->nrows rows of the pack that was just found, palloc'ed. */
extern CvgPackRow *cvg_pack_cursor_rows(CvgPackCursor *c, const CvgPackHead *head);

/* The caller has cvg_state_packs_lock(), or keeps all writers from the relation.  n may be 0. */
extern void cvg_pack_cursor_delete(CvgPackCursor *c, const CvgPackHead *head);
extern void cvg_pack_cursor_insert(CvgPackCursor *c, int layer, const CvgPackRow *rows, int n);

/* ---- places in the lowest layer ---- */

typedef struct CvgPackPlace
{
	int64		last;			/* hash */
	ItemPointerData tid;
} CvgPackPlace;

extern int	cvg_state_packs_read_places(Oid relid, CvgPackPlace *places, int most);
extern void *cvg_state_pack_read_at(Oid relid, ItemPointerData tid, int64 keyhash,
									CvgPackHead *head, CvgStatePack *pack);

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
