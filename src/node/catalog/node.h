/*-------------------------------------------------------------------------
 *
 * node.h
 *	  The tables that describe this node: converge.node, own_numbers and joining.
 *
 * - node has one row, with the node's identity and durable state (storage/log/identity.c).
 * - own_numbers has its sequence offset, which keeps its ids apart from those of other nodes.  With
 *   offset 2 of 16, its sequences generate 2, 18, 34 and so on.
 * - joining has the progress of its join, the initial copy of a peer's rows.
 *
 * All functions that access a table need a transaction.  Those that say "Needs SPI" must be called
 * as the superuser, with SPI connected.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_NODE_H
#define CVG_CATALOG_NODE_H

#include "node/compat.h"

#include "node/shmem.h"
#include "utils/snapshot.h"

/*
 * The server and database in which the row of converge.node was written.  A difference from the
 * present ones reveals a restore or a copy.
 */
typedef struct CvgNodeHome
{
	int64		system_identifier;
	int32		timeline;
	Oid			database_oid;
	int64		file_id;		/* the inode of pg_control, which changes when the files are
								 * copied */
} CvgNodeHome;

/* The row of converge.node. */
typedef struct CvgNodeRow
{
	char		replica_id[CVG_NAME_LEN];
	char		node_name[CVG_NAME_LEN];
	int32		origin;			/* the number of replica_id in converge.origins */
	CvgNodeHome	where;
	CvgStamp	stamp_ceiling;
	int32		log_segment;	/* the segment of the change log that takes new entries */
	CvgSlice	stable;			/* the stable clock, palloc'ed */
	int64		confirmed_seq;	/* our entries up to this seq are certain */
} CvgNodeRow;

/*
 * Read the row of converge.node, and return false if it does not exist yet.  A NULL snapshot reads
 * the latest version.  "row" may be NULL, to test only for existence.
 */
extern bool cvg_node_read(Snapshot snapshot, CvgNodeRow *row);

/*
 * Merge a vector clock into the stored stable clock, which other processes may have advanced
 * concurrently.  The row stays locked until the transaction ends.
 */
extern void cvg_node_join_stable(CvgSlice clock);

/* Empty the stored stable clock.  Needs SPI. */
extern void cvg_node_clear_stable(void);

/*
 * Store a new identity, with no confirmed entries.  If the row exists, its log segment and stable
 * clock are kept.  Needs SPI.
 */
extern void cvg_node_write(const CvgNodeRow *row, bool exists);

/* Store the ceiling, and raise confirmed_seq.  Needs SPI. */
extern void cvg_node_write_ceiling(CvgStamp ceiling, int64 confirmed_seq);

/* Raise confirmed_seq, unless this node no longer has that origin.  Needs SPI. */
extern void cvg_node_confirm(int32 origin, int64 seq);

/* Store which log segment takes new entries.  Needs SPI. */
extern void cvg_node_write_segment(int segment);

/* Return when the present identity began, or 0 if there is none.  Needs SPI. */
extern TimestampTz cvg_node_since(void);

/* Record that this database is the home of no node. */
extern void cvg_node_detach(void);

/* Has converge.detach_copy() made this an ordinary database? */
extern bool cvg_is_detached(void);

/*
 * Is this database a detached copy, or was it made with a node as its template, on a server whose
 * node name is meant for that node alone, and has it got no name of its own?
 * Then its tables count as not replicated, like those of a restored dump.
 */
extern bool cvg_is_ordinary_copy(void);

/* Return the OID of converge.node.  If that changes, the extension was recreated. */
extern Oid	cvg_node_table(void);

/* The sequence offset of this node (schema/ids/adopt.c), called its sequence offset in SQL. */
typedef struct CvgOwnNumbers
{
	int32		number;			/* this node's offset, from 1; 0 if none is assigned */
	int32		total;			/* how many offsets there are */
} CvgOwnNumbers;

/* Return the sequence offset that is stored for the current node name, or zeroes.  It is cached. */
extern CvgOwnNumbers cvg_own_numbers(void);

/* Store the sequence offset for the current node name, and invalidate all caches.  Needs SPI. */
extern void cvg_own_numbers_write(CvgOwnNumbers own);

/* Pass the stored sequence offset of a former name on to the current node name. */
extern void cvg_own_numbers_rename(const char *former);

/* Delete the stored sequence offset, as a copy of a node must when it takes another name. */
extern void cvg_own_numbers_forget(void);

/* A join that is under way (group/copy/join.c). */
typedef struct CvgJoiningRow
{
	const char *peer;			/* the node whose rows are copied */
	bool		copied;			/* its rows are here, and the next two fields are set */
	int64		last_seq;		/* the peer's last entry that the copy may contain */
	const char *replica_id;		/* the peer's, at the time of the copy */
} CvgJoiningRow;

/*
 * Read the join that is under way, and return false if there is none.  Needs SPI, and the strings
 * live until SPI_finish().
 */
extern bool cvg_joining_read(CvgJoiningRow *joining);

/* Record that a join from a peer has begun, in place of any earlier join.  Needs SPI. */
extern void cvg_joining_begin(const char *peer);

/* Record that the peer's rows are copied, and that this node is catching up.  Needs SPI. */
extern void cvg_joining_copied(const char *replica_id, int64 last_seq);

/* Record that the join has ended.  "error" is NULL if it has succeeded.  Needs SPI. */
extern void cvg_joining_end(const char *error);

/*
 * Raise an ERROR during a join, when this node's rows must not be compared with those of others:
 * deletes whose tombstones all other nodes have removed may still be on their way here.
 */
extern void cvg_joining_refuse_compare(CvgDb *db);

/* Has this database ever run as a node?  This also works on outdated SQL objects. */
extern bool cvg_has_been_node(void);

#endif							/* CVG_CATALOG_NODE_H */
