/*-------------------------------------------------------------------------
 *
 * entry.h
 *	  Bytes of the change log: table descriptors, changes, entry bodies, row
 *	  images.  All of it is stored verbatim on every node, sent verbatim to
 *	  any other, and portable between architectures and major versions.
 *
 * Descriptor: what a change needs to know about its table at the origin.
 *	  version u8 | on_delete u8 | granularity u8 | flags u8 |
 *	  slice schema | slice table | [varint number] | varint ncolumns |
 *	  column*: slice name | slice type_name | u32 unit | varint keypos | u8 flags |
 *		[strategy: slice name | slice replica | varint stamp] | [varint number]
 * Entries refer to a descriptor by the 64-bit XXH3 hash of its bytes, big-endian.  Nodes keep all they have seen.
 *
 * Value:  varint (length * 4 + kind) | bytes
 *
 * Change: varint length of the rest | varint (descriptor index * 4 + op) |
 *	  slice state | value[nkeys] key | [varint back] | varint ncolumns |
 *	  (varint column index, strictly ascending | value)*
 * The state is the whole row state after the write, so merging decides what a receiver takes from the change.
 * An INSERT carries all stored columns, the key included; an UPDATE those of the units it wrote; a DELETE none.
 * A table without a key has no key values: the birth dot in the state names the row.
 *
 * Columns that merge by their type (CVG_COL_MERGED) belong to no unit.  An UPDATE carries them as deltas, which
 * may only be merged into a value that has their base; a DELETE leaves them as they are.  So in a table with
 * such columns both carry "back": the distance from the writer's previous stamp in the row's clock, or 0 if it
 * had none.  Setting the writer's entry back by that gives the clock that the row had before the write.
 *
 * Body:   u8 version * 16 + flags | varint (commit stamp - horizon) |
 *	  [deps: slice vclock] | [stable: slice vclock] | [moved: slice vclock] |
 *	  varint ndescriptors | u64 hash* | varint nchanges |
 *	  change*, or if spilled: varint nparts | varint total bytes | u32 seal of the last part
 * The changes of a spilled entry are the concatenation of its parts.  A part holds only whole changes, unless
 * one change exceeds the part size, so a reader buffers at most one change.  "moved" has the seqs that the entry
 * had under its writer's former replica ids (incarnation.h).
 *
 * Seal:   a u32 that ends every body and part, stored or sent, so that a flipped bit is noticed.
 * A body's seal is the XXH32 of the seq, commit stamp and replica id, seeded with the XXH32 of the body; prev_seq
 * is left out, since it is computed when the entry is served.  A part's seal is its XXH32, seeded with the seal
 * of the previous part, and the body has the last one.  That ties the parts to their entry and their order,
 * although they are written before anything is known about it.
 *
 * Image of a whole row, in tombstones, quarantine and fetch answers:
 *	  u64 descriptor hash | varint ncolumns | (varint column index | value)*
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_LOG_ENTRY_H
#define CVG_CORE_LOG_ENTRY_H

#include "core/row/rowstate.h"

#define CVG_DESCRIPTOR_VERSION	1
#define CVG_BODY_VERSION		1
#define CVG_MAX_COLUMNS			1600
#define CVG_MAX_KEY_COLUMNS		32

/* Limit for one name in a descriptor: a qualified, quoted type name fits. */
#define CVG_MAX_NAME			512

/* Of the tables of one name (core/schema/tables.h).  Before 0.6.0 it was PG_INT16_MAX. */
#define CVG_MAX_TABLE_NUMBER	1000000000

#define CVG_MAX_DESCRIPTORS		65535
#define CVG_MAX_BODY			(1024 * 1024 * 1024 - 4096)

/* The header identifies an entry.  It is stored and sent beside the body. */
typedef struct CvgEntryHeader
{
	CvgSlice	origin;			/* replica id */
	int64		seq;
	int64		prev_seq;
	CvgStamp	stamp;
} CvgEntryHeader;

typedef enum CvgGranularity
{
	CVG_GRANULARITY_COLUMN = 0,
	CVG_GRANULARITY_ROW = 1
} CvgGranularity;

#define CVG_DESC_KEYLESS		0x01
#define CVG_DESC_NUMBER			0x02	/* only in the bytes: the table's number is not 1 */

#define CVG_COL_GENERATED		0x01	/* computed by the receiver, and never sent */
#define CVG_COL_MERGED			0x02	/* a CRDT: its type merges concurrent values */
#define CVG_COL_STRATEGY		0x04	/* has a strategy */
#define CVG_COL_NUMBER			0x08	/* only in the bytes: the column's number is not 1 */

typedef struct CvgColumn
{
	CvgSlice	name;
	CvgSlice	type_name;		/* qualified unless built in; the same on all nodes */
	uint32		unit;			/* 0 for key columns; meaningless with CVG_COL_MERGED */
	int			number;			/* which column of this name: columns.h */
	int			keypos;			/* 1-based place in the key, 0 if none */
	uint8		flags;
	CvgSlice	strategy;		/* with CVG_COL_STRATEGY: its name, */
	CvgSlice	set_by;			/* and the dot of the write that set it; */
	CvgStamp	set_at;			/* the larger dot wins */
} CvgColumn;

typedef struct CvgDescriptor
{
	uint64		hash;			/* set by decode */
	CvgOnDelete on_delete;
	CvgGranularity granularity;
	uint8		flags;
	CvgSlice	schema;
	CvgSlice	table;
	int			number;			/* which table of this name: the first is 1 */
	bool		merges;			/* has CVG_COL_MERGED columns */
	bool		has_strategies; /* set by decode */
	int			ncolumns;
	CvgColumn  *columns;		/* palloc'ed by decode */
	int			nkeys;
	int			keycols[CVG_MAX_KEY_COLUMNS];	/* column indexes in key order */
} CvgDescriptor;

/* Is this the name of a strategy that a column with CVG_COL_MERGED can have? */
static inline bool
cvg_is_rights_strategy(CvgSlice name)
{
	return cvg_slice_eq(name, cvg_slice_cstring("balanced")) || cvg_slice_eq(name, cvg_slice_cstring("manual"));
}

/* Read the name of a schema, table, column or type: 1 to CVG_MAX_NAME bytes without a NUL. */
extern CvgSlice cvg_get_object_name(CvgReader *r);

extern void cvg_descriptor_encode(const CvgDescriptor *desc, CvgBuf *out);
extern CvgStatus cvg_descriptor_decode(CvgSlice bytes, CvgDescriptor *desc, CvgError *err);
extern uint64 cvg_descriptor_hash(CvgSlice bytes);

/* Index of the column with this name, or -1.  The search begins at "near", as column orders mostly agree. */
extern int	cvg_descriptor_column(const CvgDescriptor *desc, CvgSlice name);
extern int	cvg_descriptor_column_near(const CvgDescriptor *desc, CvgSlice name, int near);

typedef enum CvgValueKind
{
	CVG_VALUE_NULL = 0,
	CVG_VALUE_BINARY = 1,		/* the type's send format */
	CVG_VALUE_TEXT = 2			/* the type's text output */
} CvgValueKind;

typedef struct CvgValue
{
	CvgValueKind kind;
	CvgSlice	bytes;
} CvgValue;

extern void cvg_put_value(CvgBuf *out, CvgValueKind kind, const void *data, size_t len);
extern CvgValue cvg_get_value(CvgReader *r);

/*
 * A decoded change; everything but the arrays is borrowed from the input.
 * cols/values are sized for the descriptor and reused from change to change.
 */
typedef struct CvgChange
{
	CvgOp		op;
	int			descriptor;		/* index into the entry's descriptors */
	CvgSlice	state;
	CvgSlice	key;			/* the key values' bytes, as one slice */
	int			nkeys;
	CvgValue	keys[CVG_MAX_KEY_COLUMNS];
	bool		has_back;
	CvgStamp	back;			/* 0: the writer had no stamp in the row */
	int			ncolumns;
	int			cols[CVG_MAX_COLUMNS];
	CvgValue	values[CVG_MAX_COLUMNS];
} CvgChange;

/*
 * To write a change: start it; put the key values; put "back" if desc->merges and it is not an INSERT; put the number
 * of columns, and (varint index, value) for each; and finish it with the offset that cvg_change_start() returned.
 */
extern size_t cvg_change_start(CvgBuf *out, CvgOp op, int descriptor, CvgSlice state);
extern void cvg_change_back(CvgBuf *out, CvgStamp stamp, CvgStamp previous);
extern void cvg_change_columns(CvgBuf *out, int ncolumns);
/* Put the key and columns of an insert at once, from a row's image. */
extern void cvg_change_whole_row(CvgBuf *out, CvgSlice key, CvgSlice image);
extern void cvg_change_finish(CvgBuf *out, size_t start);

/* The size of the next change; 0 if there are too few bytes to tell, SIZE_MAX if its length is invalid. */
extern size_t cvg_change_size(CvgSlice bytes);

/*
 * Read a change up to its key, without checking it, and return the index of its descriptor.  "op" and
 * "state" may be NULL.
 */
extern int	cvg_change_head(CvgReader *r, CvgOp *op, CvgSlice *state);

/* Decode and fully check the change at the reader.  descs are the entry's descriptors, in its order. */
extern CvgStatus cvg_change_decode(CvgReader *r, const CvgDescriptor *const *descs,
								   int ndescs, CvgChange *change, CvgError *err);

#define CVG_BODY_SPILLED	0x01
#define CVG_BODY_DEPS		0x02
#define CVG_BODY_STABLE		0x04
#define CVG_BODY_MOVED		0x08

/* A decoded body; borrowed from the input. */
typedef struct CvgBody
{
	uint8		flags;
	int64		horizon_lag;	/* commit stamp less horizon, see cvg_body_horizon() */
	CvgSlice	deps;			/* vclock of seqs, empty if none */
	CvgSlice	stable;			/* vclock of stamps, empty if none */
	CvgSlice	moved;			/* vclock of seqs, empty if it always had this one */
	int			ndescriptors;
	const uint8 *hashes;		/* ndescriptors big-endian u64 */
	uint64		nchanges;
	int64		nparts;			/* 0 unless spilled */
	int64		total_bytes;
	uint32		parts_seal;		/* that of the last part */
	CvgSlice	changes;		/* empty when spilled */
} CvgBody;

extern void cvg_body_encode(const CvgBody *body, const uint64 *hashes, CvgBuf *out);
extern CvgStatus cvg_body_decode(CvgSlice bytes, CvgBody *body, CvgError *err);

/* The lag is known last.  Set it in a buffer that has just a body with lag 0, or ask what size that will have, sealed. */
extern void cvg_body_set_lag(CvgBuf *body, int64 lag);
extern size_t cvg_sealed_body_size(const CvgBuf *body, int64 lag);

/* The hash of the i-th descriptor of a decoded body. */
extern uint64 cvg_body_hash(const CvgBody *body, int i);

/* The origin's writes up to the horizon are in this entry or an earlier one.  stamp is the commit stamp. */
static inline CvgStamp
cvg_body_horizon(const CvgBody *body, CvgStamp stamp)
{
	return body->horizon_lag < stamp ? stamp - body->horizon_lag : 0;
}

/*
 * Seal what buf holds from start on; or take a seal off, which may fail with CVG_E_CHECKSUM or CVG_E_TRUNCATED.
 * *chain is the seal of the previous part, or 0, and becomes this one's.
 */
extern void cvg_seal(CvgBuf *buf, size_t start, uint32 *chain);
extern CvgStatus cvg_unseal(CvgSlice *bytes, uint32 *chain, CvgError *err);

/* Seal the body in a buffer; or check the seal of a body, and decode it. */
extern void cvg_body_seal(CvgBuf *body, const CvgEntryHeader *header);
extern CvgStatus cvg_sealed_body_decode(const CvgEntryHeader *header, CvgSlice bytes,
										CvgBody *body, CvgError *err);

/*
 * Move an entry to a later incarnation, keeping its seq and stamp: write its new sealed body into an empty buffer.
 * It then depends on the former incarnation's entry "kept" (0: none), and names its former seq if "named".
 */
extern CvgStatus cvg_sealed_body_move(const CvgEntryHeader *former, CvgSlice bytes,
									  CvgSlice later, bool named, int64 kept, CvgBuf *out);

/* A decoded row image, borrowed from the input. */
typedef struct CvgImage
{
	uint64		hash;
	int			ncolumns;
	int			cols[CVG_MAX_COLUMNS];
	CvgValue	values[CVG_MAX_COLUMNS];
} CvgImage;

extern void cvg_image_start(CvgBuf *out, uint64 hash, int ncolumns);
extern CvgStatus cvg_image_decode(CvgSlice bytes, CvgImage *image, CvgError *err);

#endif							/* CVG_CORE_LOG_ENTRY_H */
