/*-------------------------------------------------------------------------
 *
 * resync_census.c
 *	  Finding rows that the other nodes have deleted and forgotten, during a resync.
 *
 * A node that was restored from an old backup may have rows whose tombstones the others have
 * removed.  A *census* finds these rows in three steps:
 * 1. The restored node hashes its rows into buckets, and sends the sums (resync_receive.c).
 * 2. The peer subtracts its own rows, and in a second scan lists its hashes in the buckets that
 *    differ (missing_rows.c).
 * 3. The restored node deletes its rows in those buckets that are not listed (resync_merge.c).
 *
 * The *form* of a key is a hash of its types.
 *
 * A *tally* has the sums of one table's buckets.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/table.h"
#include "core/copy/census.h"
#include "core/copy/resync.h"
#include "group/copy/resync_census.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "node/catalog/versions.h"
#include "node/peer/conn.h"
#include "node/sql/sql.h"
#include "port/pg_bitutils.h"
#include "replication/apply/apply.h"
#include "storage/bufmgr.h"
#include "storage/table/relcache.h"
#include "utils/hsearch.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* A table gets one bucket for each of its blocks, up to this number. */
#define MAX_BUCKETS		65536

#define MESSAGE_BYTES	(64 * 1024)

/* The second byte of a 'K' message. */
#define KEYS_TABLE		0
#define KEYS_HASHES		1

/* The census of one table. */
typedef struct CensusTable
{
	Oid			relid;			/* on this node */
	uint64		key_form;		/* see key_form() */
	CvgTally	tally;
	bool		doubtful;		/* the peer has a row with a key of another form */
	List	   *partitions;		/* from the answer: OIDs of those that the peer has too */
} CensusTable;

struct CvgCensus
{
	CvgSlice	replica_id;		/* of the restored node */
	HTAB	   *tables;			/* CensusTable, by OID */
	List	   *listed;			/* CensusTable *, in the order of the request */
	CvgBuf		scratch;

	/* the peer */
	CvgCensusFn send;
	void	   *arg;
	bool		listing;		/* the second scan has begun */
	CvgBuf		message;		/* hashes that have not been sent yet */

	/* the restored node */
	bool		requesting;		/* the latest births are not known yet */
	CvgListedHashes	theirs;			/* the hashes that the peer has listed */
};

CvgCensus *
cvg_census_new(CvgSlice replica_id)
{
	CvgCensus  *census = palloc0(sizeof(CvgCensus));

	census->replica_id = cvg_slice_copy(replica_id);
	census->tables = CVG_HASH_CREATE("pg_converge census", Oid, CensusTable, CurrentMemoryContext);
	census->theirs.hashes = palloc(0);
	cvg_buf_init(&census->scratch);
	cvg_buf_init(&census->message);
	return census;
}

/*
 * Return a hash of the types of a table's key.  Equal keys have the same bytes only if this is the
 * same.
 */
static uint64
key_form(const CvgDescriptor *desc)
{
	uint64		hash = 0;

	for (int i = 0; i < desc->nkeys; i++)
	{
		CvgSlice	type = desc->columns[desc->keycols[i]].type_name;

		hash = XXH3_64bits_withSeed(type.data, type.len, hash + 1);
	}
	return hash;
}

/*
 * Return the CensusTable in which a row is counted.  Returns NULL if its table is not in the
 * census, if it is a tombstone, or if it was inserted too late to count.
 */
static CensusTable *
counted_in(CvgCensus *census, const CvgScannedRow *row)
{
	CensusTable *table = hash_search(census->tables, &row->info->rootid, HASH_FIND, NULL);

	if (table == NULL || row->location == CVG_ROW_TOMBSTONE ||
		!cvg_tally_counts(row->state, census->replica_id,
						  census->requesting ? PG_INT64_MAX : table->tally.born_until))
		return NULL;
	return table;
}

/* Does the current row of a scan have a key of the types that the census uses? */
static bool
has_key_form(const CensusTable *table, CvgRowScan *scan)
{
	return key_form(cvg_row_scan_descriptor(scan)) == table->key_form;
}

/* Return the hash of the key and birth of the current row of a scan. */
static uint64
hash_row(CvgCensus *census, const CensusTable *table, CvgRowScan *scan, const CvgScannedRow *row)
{
	return cvg_tally_hash(&table->tally, cvg_row_scan_key(scan), row->state, &census->scratch);
}

/* Append the element "table" of a request or answer, as resync_census.h describes it. */
static void
put_table(CvgBuf *out, const CensusTable *table)
{
	cvg_put_slice(out, table->tally.schema);
	cvg_put_slice(out, table->tally.name);
	cvg_put_u64(out, table->key_form);
	cvg_put_u64(out, (uint64) table->tally.born_until);
	cvg_put_varint(out, (uint64) table->tally.nbuckets);
}

/*
 * Read what put_table() has written.  The result has no OID yet, and errors are left in the reader.
 */
static CensusTable
get_table(CvgReader *r)
{
	CensusTable	table = {InvalidOid};

	table.tally.schema = cvg_slice_copy(cvg_get_object_name(r));
	table.tally.name = cvg_slice_copy(cvg_get_numbered_name(r));
	table.key_form = cvg_get_u64(r);
	table.tally.born_until = (CvgStamp) cvg_get_u64(r);
	table.tally.nbuckets = (int) cvg_get_varint_max(r, MAX_BUCKETS);
	cvg_reader_fail_if(r, table.tally.nbuckets == 0, CVG_E_MALFORMED);
	return table;
}

/* Add a table to the census and lock it, if it is replicated here with a key of the same form. */
static void
add_table(CvgCensus *census, CensusTable table)
{
	CvgRel	   *root;
	CensusTable *added;
	bool		found;

	table.relid = cvg_history_oid(table.tally.schema, table.tally.name);
	root = OidIsValid(table.relid) ? cvg_rel_by_oid(table.relid) : NULL;
	if (root == NULL || key_form(root->desc) != table.key_form)
		return;
	added = hash_search(census->tables, &table.relid, HASH_ENTER, &found);
	*added = table;
	if (!found)
		census->listed = lappend(census->listed, added);
}

/* Begin a scan of the census' tables with a new snapshot.  The caller unregisters *snapshot. */
static CvgRowScan *
scan_tables(CvgCensus *census, Snapshot *snapshot)
{
	List	   *relids = NIL;

	foreach_ptr(CensusTable, table, census->listed)
		relids = lappend_oid(relids, table->relid);
	cvg_row_scan_lock(relids);
	*snapshot = RegisterSnapshot(GetLatestSnapshot());
	return cvg_row_scan_begin(relids, *snapshot, CVG_ALL_ROWS, NULL, NULL);
}

/* ----------------------------------------------------------------
 *		The request
 * ----------------------------------------------------------------
 */

/* Return the number of buckets for a table: one more than its blocks, up to MAX_BUCKETS. */
static int
count_buckets(Oid root)
{
	uint64		blocks = 1;

	foreach_oid(relid, cvg_lock_table_tree(root, AccessShareLock))
	{
		Relation	rel = table_open(relid, NoLock);

		if (rel->rd_rel->relkind == RELKIND_RELATION)
			blocks += RelationGetNumberOfBlocks(rel);
		table_close(rel, NoLock);
	}
	return (int) Min(blocks, MAX_BUCKETS);
}

CvgSlice
cvg_census_request(CvgDb *db)
{
	CvgCensus  *census = cvg_census_new(cvg_slice_cstring(db->replica_id));
	CvgBuf		out = cvg_new_buf();
	int			nest = cvg_codec_enter();
	CvgScannedRow *row;
	CvgRowScan *scan;
	Snapshot	snapshot;

	Assert(IsTransactionState());
	foreach_oid(relid, cvg_registered_tables())
	{
		CvgRel	   *root = cvg_rel_by_oid(relid);
		CensusTable	table = {InvalidOid};

		if (root == NULL)
			continue;
		table.tally.schema = cvg_slice_copy(root->desc->schema);
		table.tally.name = cvg_slice_copy(cvg_numbered_name(root->desc->table, root->desc->number));
		table.key_form = key_form(root->desc);
		table.tally.nbuckets = count_buckets(relid);
		table.tally.sums = palloc0(sizeof(uint64) * table.tally.nbuckets);
		add_table(census, table);
	}
	census->requesting = true;
	scan = scan_tables(census, &snapshot);
	while ((row = cvg_row_scan_next(scan)) != NULL)
	{
		CensusTable *table = counted_in(census, row);

		if (table != NULL && has_key_form(table, scan))
			cvg_tally_add(&table->tally, hash_row(census, table, scan, row), row->state);
	}
	UnregisterSnapshot(snapshot);
	cvg_codec_leave(nest);

	cvg_put_slice(&out, census->replica_id);
	foreach_ptr(CensusTable, table, census->listed)
	{
		if (table->tally.born_until == 0)
			continue;
		put_table(&out, table);
		for (int i = 0; i < table->tally.nbuckets; i++)
			cvg_put_u64(&out, table->tally.sums[i]);
	}
	return cvg_buf_slice(&out);
}

/* ----------------------------------------------------------------
 *		The answer
 * ----------------------------------------------------------------
 */

CvgCensus *
cvg_census_begin(CvgSlice request, CvgCensusFn fn, void *arg)
{
	CvgReader	r = cvg_reader(request);
	CvgCensus  *census = cvg_census_new(cvg_get_replica_id(&r));

	census->send = fn;
	census->arg = arg;
	while (cvg_reader_has_more(&r))
	{
		CensusTable	table = get_table(&r);

		if (!cvg_reader_need(&r, sizeof(uint64) * table.tally.nbuckets))
			break;
		table.tally.sums = palloc(sizeof(uint64) * table.tally.nbuckets);
		for (int i = 0; i < table.tally.nbuckets; i++)
			table.tally.sums[i] = cvg_get_u64(&r);
		add_table(census, table);
	}
	cvg_check_request(cvg_reader_finish(&r, NULL), "request for missing rows");
	return census;
}

/* Send the hashes that have been collected, as a 'K' message. */
static void
send_hashes(CvgCensus *census)
{
	CvgBuf		buf = cvg_new_buf();

	Assert(census->listing);
	cvg_put_u8(&buf, CVG_MESSAGE_KEYS);
	cvg_put_u8(&buf, KEYS_HASHES);
	cvg_put_bytes(&buf, census->message.data, census->message.len);
	cvg_buf_reset(&census->message);
	census->send(&buf, census->arg);
}

void
cvg_census_count(CvgCensus *census, CvgRowScan *scan, const CvgScannedRow *row)
{
	CensusTable *table = counted_in(census, row);
	uint64		hash;

	if (table == NULL)
		return;
	if (row->location != CVG_ROW_LIVE && !has_key_form(table, scan))
		table->doubtful = true;
	hash = hash_row(census, table, scan, row);
	if (!census->listing)
		cvg_tally_subtract(&table->tally, hash);
	else if (cvg_tally_lists(&table->tally, hash))
		cvg_put_u64(&census->message, hash);
	if (census->message.len >= MESSAGE_BYTES)
		send_hashes(census);
}

/*
 * Send a 'K' message that says which buckets of a table differ, and return true.  Returns false,
 * and sends nothing, if all agree or if the peer has keys that cannot be compared.
 */
static bool
send_table(CvgCensus *census, const CensusTable *table)
{
	CvgBuf		buf = cvg_new_buf();
	bool		any = false;

	cvg_put_u8(&buf, CVG_MESSAGE_KEYS);
	cvg_put_u8(&buf, KEYS_TABLE);
	put_table(&buf, table);
	cvg_put_varint(&buf, (uint64) table->tally.nbuckets);
	for (int i = 0; i < table->tally.nbuckets; i++)
	{
		cvg_put_u8(&buf, table->tally.sums[i] != 0);
		any |= table->tally.sums[i] != 0;
	}
	if (!any || table->doubtful)
		return false;
	foreach_oid(relid, cvg_table_tree(table->relid, NoLock))
		cvg_put_slice(&buf, cvg_slice_cstring(get_rel_name(relid)));
	census->send(&buf, census->arg);
	return true;
}

List *
cvg_census_end_scan(CvgCensus *census)
{
	List	   *differing = NIL;

	if (census->listing)
	{
		send_hashes(census);
		return NIL;
	}
	census->listing = true;
	foreach_ptr(CensusTable, table, census->listed)
	{
		if (send_table(census, table))
			differing = lappend_oid(differing, table->relid);
	}
	return differing;
}

/* ----------------------------------------------------------------
 *		Removing rows
 * ----------------------------------------------------------------
 */

/*
 * Read the names of the peer's partitions from the rest of a message, and return the OIDs of those
 * that a table has here too.  If neither side is partitioned, return the table, whatever its name.
 */
static List *
get_partitions(CvgReader *r, Oid root)
{
	List	   *here = OidIsValid(root) ? cvg_table_tree(root, AccessShareLock) : NIL;
	List	   *both = NIL;
	int			nnames;

	for (nnames = 0; cvg_reader_has_more(r); nnames++)
	{
		CvgSlice	name = cvg_get_object_name(r);

		foreach_oid(relid, here)
		{
			if (cvg_slice_eq(name, cvg_slice_cstring(get_rel_name(relid))))
				both = lappend_oid(both, relid);
		}
	}
	return nnames == 1 && list_length(here) == 1 ? here : both;
}

void
cvg_census_take(CvgCensus *census, CvgSlice message, const char *peer)
{
	CvgReader	r = cvg_reader(message);

	(void) cvg_get_u8(&r);
	if (cvg_get_u8(&r) == KEYS_HASHES)
	{
		CvgListedHashes  *theirs = &census->theirs;

		theirs->hashes = repalloc_huge(theirs->hashes,
									   pg_nextpower2_64(theirs->n * sizeof(uint64) + r.len));
		while (cvg_reader_has_more(&r))
			theirs->hashes[theirs->n++] = cvg_get_u64(&r);
	}
	else
	{
		CensusTable	table = get_table(&r);

		table.tally.differs = cvg_slice_copy(cvg_get_slice(&r, MAX_BUCKETS));
		cvg_reader_fail_if(&r, table.tally.differs.len != table.tally.nbuckets, CVG_E_MALFORMED);
		cvg_check_message(r.status, peer, "list of keys");
		table.partitions = get_partitions(&r,
										  cvg_history_oid(table.tally.schema, table.tally.name));
		add_table(census, table);
	}
	cvg_check_message(cvg_reader_finish(&r, NULL), peer, "list of keys");
}

void
cvg_census_limit_to_commands(CvgCensus *census)
{
	List	   *all = census->listed;

	census->listed = NIL;
	foreach_ptr(CensusTable, table, all)
	{
		if (cvg_descriptor_is_commands(cvg_rel_by_oid(table->relid)->desc))
			census->listed = lappend(census->listed, table);
	}
}

/* Does the census show that the peer has deleted the current row of a scan? */
static bool
is_deleted(CvgCensus *census, CvgRowScan *scan, const CvgScannedRow *row, CvgSlice stable)
{
	CensusTable *table = counted_in(census, row);

	return table != NULL && has_key_form(table, scan) &&
		cvg_tally_removes(&table->tally, &census->theirs, hash_row(census, table, scan, row),
						  row->state, stable) &&
		(row->location != CVG_ROW_LIVE || list_member_oid(table->partitions, row->info->relid));
}

/* Append a change that deletes the current row of a scan. */
static void
put_delete(CvgCensus *census, CvgRowScan *scan, CvgSlice state, CvgSlice stable, CvgBuf *out)
{
	cvg_buf_reset(&census->scratch);
	if (cvg_census_tombstone(state, stable, &census->scratch) != CVG_OK)
		elog(ERROR, "could not compute the state of a deleted row");
	cvg_row_scan_put_delete(scan, cvg_buf_slice(&census->scratch), 0, out);
}

void
cvg_census_remove(CvgCensus *census, CvgSlice stable, CvgCensusFn fn, void *arg)
{
	CvgBuf		buf = cvg_new_buf();
	uint64		descriptor = 0;
	Snapshot	snapshot;
	CvgRowScan *scan = scan_tables(census, &snapshot);
	CvgScannedRow *row;

	Assert(IsTransactionState());
	cvg_listed_sort(&census->theirs);
	while ((row = cvg_row_scan_next(scan)) != NULL)
	{
		if (!is_deleted(census, scan, row, stable))
			continue;
		if (buf.len > 0 && (row->descriptor != descriptor || buf.len >= MESSAGE_BYTES))
		{
			fn(&buf, arg);
			buf = cvg_new_buf();
		}
		if (buf.len == 0)
		{
			descriptor = row->descriptor;
			if (descriptor == row->info->desc->hash)
				cvg_descriptor_store(row->info->desc_bytes);
			cvg_put_u8(&buf, CVG_MESSAGE_ROWS);
			cvg_put_u64(&buf, descriptor);
		}
		put_delete(census, scan, row->state, stable, &buf);
	}
	if (buf.len > 0)
		fn(&buf, arg);
	UnregisterSnapshot(snapshot);
}
