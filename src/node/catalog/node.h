/*-------------------------------------------------------------------------
 *
 * node.h
 *	  This node's tables: converge.node (its identity, in one row), own_numbers and joining.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_NODE_H
#define CVG_CATALOG_NODE_H

#include "node/compat.h"

#include "node/shmem.h"
#include "utils/snapshot.h"

/* Where the row was written, which reveals a restore or a copy. */
typedef struct CvgNodePlace
{
	int64		system_identifier;
	int32		timeline;
	Oid			database_oid;
	int64		file_id;
} CvgNodePlace;

typedef struct CvgNodeRow
{
	char		replica_id[CVG_NAME_LEN];
	char		node_name[CVG_NAME_LEN];
	int32		origin;
	CvgNodePlace where;
	CvgStamp	stamp_ceiling;
	int32		log_segment;
	CvgSlice	stable;			/* clock, palloc'ed */
	int64		confirmed_seq;
} CvgNodeRow;

/* Returns false if the row does not exist yet. */
extern bool cvg_node_read(Snapshot snapshot, CvgNodeRow *row);

/* Merge a clock into the stable clock, which others may have advanced concurrently. */
extern void cvg_node_join_stable(CvgSlice clock);

/*
 * These need SPI.  The first stores a new identity with no confirmed entries, and keeps the log
 * segment and stable clock of an existing row.
 */
extern void cvg_node_write(const CvgNodeRow *row, bool exists);
extern void cvg_node_write_ceiling(CvgStamp ceiling, int64 confirmed_seq);
extern void cvg_node_write_segment(int segment);

/* With SPI: when the present identity began. */
extern TimestampTz cvg_node_since(void);

/* The table's OID; if it changes, the extension was recreated. */
extern Oid	cvg_node_table(void);

/* The numbers from which this node generates ids (schema/ids/adopt.c). */
typedef struct CvgOwnNumbers
{
	int32		number;			/* 0: none assigned */
	int32		total;
} CvgOwnNumbers;

/* Does the table exist?  Not before ALTER EXTENSION UPDATE. */
extern bool cvg_own_numbers_exist(void);

/* The numbers recorded for the current node name; cached until they change. */
extern CvgOwnNumbers cvg_own_numbers(void);

/* As the superuser, with SPI connected. */
extern void cvg_own_numbers_write(CvgOwnNumbers own);

/* For a copy of a node that takes another name. */
extern void cvg_own_numbers_forget(void);

/* The progress of a join, which copies a peer's rows (group/copy/join.c). */
typedef struct CvgJoining
{
	const char *peer;
	bool		copied;			/* its rows are here, and these are set: */
	int64		last_seq;		/* its last entry that the copy may contain */
	const char *replica_id;
} CvgJoining;

/* These need SPI, and strings live until SPI_finish().  Returns false if no join is under way. */
extern bool cvg_joining_read(CvgJoining *joining);

/* Record that copying has begun, that it is done, and that the join has succeeded or failed. */
extern void cvg_joining_begin(const char *peer);
extern void cvg_joining_copied(const char *replica_id, int64 last_seq);
extern void cvg_joining_end(const char *error);

/*
 * ERROR during a join: deletes that all other nodes have forgotten may still be on their way here.
 */
extern void cvg_joining_refuse_compare(CvgDb *db);

#endif							/* CVG_CATALOG_NODE_H */
