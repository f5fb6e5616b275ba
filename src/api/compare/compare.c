/*-------------------------------------------------------------------------
 *
 * compare.c
 *	  SQL functions that compare a table with a peer and mend what differs: repair(), compare(),
 *	  row_on_nodes(), digest().
 *
 * differences.c finds the rows, and core/gossip/difference.h decides what is done about each.  If the clocks
 * prove that a write was lost, the node that has it logs the row again for all nodes (table/relog.h).
 * Otherwise one version is written anew (capture/anew.c) or deleted, and only on this node, because a peer
 * lets us do no more than read.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xact.h"
#include "api/columns.h"
#include "api/compare/differences.h"
#include "api/tables.h"
#include "capture/capture.h"
#include "catalog/attempt.h"
#include "catalog/comparisons.h"
#include "catalog/conflictlog.h"
#include "catalog/pg_type.h"
#include "core/gossip/peers.h"
#include "executor/spi.h"
#include "funcapi.h"
#include "guc.h"
#include "log/attach.h"
#include "table/lookup.h"
#include "table/relog.h"
#include "table/rowhash.h"
#include "table/rowjson.h"
#include "utils/acl.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/rls.h"
#include "utils/snapmgr.h"
#include "varlena.h"

#define ANSWER_MS		600000	/* for the peer to log rows again */
#define KEYS_AT_ONCE	1000

/* A row that is written anew, or deleted. */
typedef struct Rewrite
{
	CvgSlice	key;
	CvgSlice	over;			/* its state at the peer, or empty */
	bool		remove;
	bool		by_hand;		/* it has no clock */
} Rewrite;

/* What compare_rows(), repair() and row_on_nodes() are going to mend. */
typedef struct Repair
{
	CvgKeep		keep;
	MemoryContext mcxt;			/* of the lists */
	List	   *say;			/* keys (CvgSlice *) of rows that we log again */
	List	   *ask;			/* keys of rows that the peer logs again */
	List	   *write;			/* Rewrite * */
	List	   *rest;			/* keys of rows that stay as they are, ... */
	int64		left;			/* ... because the user has to choose */
	int64		elsewhere;		/* ... or they have to be written at the peer */
	int64		rows;			/* how many were mended */
} Repair;

static List *
add_key(Repair *r, List *keys, CvgSlice key)
{
	MemoryContext old = MemoryContextSwitchTo(r->mcxt);
	CvgSlice   *copy = palloc_object(CvgSlice);

	*copy = cvg_slice_copy(key);
	keys = lappend(keys, copy);
	MemoryContextSwitchTo(old);
	return keys;
}

static void
add_write(Repair *r, const CvgDifferingRow *row, bool remove)
{
	MemoryContext old = MemoryContextSwitchTo(r->mcxt);
	Rewrite    *write = palloc_object(Rewrite);

	*write = (Rewrite) {cvg_slice_copy(row->key), cvg_slice_copy(row->there.state), remove, row->here.by_hand};
	r->write = lappend(r->write, write);
	MemoryContextSwitchTo(old);
}

/* Decide what to do about a difference.  False if it cannot be mended, or not from here. */
static bool
repair_sort(Repair *r, const CvgDifferingRow *row)
{
	int			mend = cvg_row_mend(row->difference, &row->here, &row->there, r->keep);

	if (mend & CVG_MEND_SAY)
		r->say = add_key(r, r->say, row->key);
	if (mend & CVG_MEND_ASK)
		r->ask = add_key(r, r->ask, row->key);
	if (mend & (CVG_MEND_WRITE | CVG_MEND_REMOVE))
		add_write(r, row, (mend & CVG_MEND_REMOVE) != 0);
	if (mend != 0 && mend != CVG_MEND_THERE)
		return true;
	r->rest = add_key(r, r->rest, row->key);
	if (mend == 0)
		r->left++;
	else
		r->elsewhere++;
	return false;
}

static void
sort_difference(CvgComparison *c, const CvgDifferingRow *row)
{
	(void) repair_sort(c->arg, row);
}

/* Mend the rows that need the peer, while it is connected.  Returns their number. */
static int64
repair_ask(CvgComparison *c, Repair *r)
{
	List	   *keys = r->ask;
	CvgSumsRequest req = {.what = CVG_SUMS_KEYS};
	int64		said = 0;

	if (keys == NIL)
		return 0;
	req.keys = palloc(sizeof(CvgSlice) * KEYS_AT_ONCE);
	cvg_conn_prepare(c->conn, "converge.again", ANSWER_MS);
	for (int i = 0; i < list_length(keys); i += req.n)
	{
		CvgReader	reader;

		for (req.n = 0; req.n < KEYS_AT_ONCE && i + req.n < list_length(keys); req.n++)
			req.keys[req.n] = *(CvgSlice *) list_nth(keys, i + req.n);
		cvg_reader_init(&reader, cvg_conn_call(c->conn, "converge.again", cvg_comparison_request(c, &req),
											   ANSWER_MS));
		said += (int64) cvg_get_varint_max(&reader, KEYS_AT_ONCE);
	}
	return said;
}

typedef struct Place
{
	Oid			leaf;
	ItemPointerData tid;
} Place;

/* A CvgLockedRowFn. */
static void
note_place(Relation leaf, CvgRel *info, TupleTableSlot *slot, void *arg)
{
	Place	   *place = arg;

	place->leaf = RelationGetRelid(leaf);
	place->tid = slot->tts_tid;
}

/*
 * Delete a row with an ordinary DELETE, so that foreign keys and the owner's triggers act, with the owner's rights.
 * A row without a clock gets one first, or no other node would hear of the delete.
 */
static bool
remove_row(CvgRel *info, const Rewrite *row)
{
	bool		is_owner = GetUserId() == info->owner;
	CvgAsOwner	outer;
	Place		place;

	if (row->by_hand && !cvg_write_anew(info, row->key, row->over))
		return false;
	if (!cvg_row_lock(info, row->key, note_place, &place))
		return false;
	if (!is_owner)
		outer = cvg_as_owner_begin(info->owner);
	cvg_run_command("DELETE FROM ONLY %s WHERE ctid OPERATOR(pg_catalog.=) '(%u,%u)'", cvg_qualified_name(place.leaf),
					ItemPointerGetBlockNumber(&place.tid), ItemPointerGetOffsetNumber(&place.tid));
	if (!is_owner)
		cvg_as_owner_end(&outer);
	return true;
}

static void
tell_rest(const CvgComparison *c, const Repair *r)
{
	if (r->left > 0)
		ereport(NOTICE,
				(errmsg_plural(INT64_FORMAT " row differs, and no clock says which version is right",
							   INT64_FORMAT " rows differ, and no clock says which version is right",
							   (unsigned long) r->left, r->left),
				 errhint("Look at them with converge.compare(), and call converge.repair() with keep => 'here' or 'there'.")));
	if (r->elsewhere > 0)
		ereport(NOTICE,
				(errmsg_plural(INT64_FORMAT " row has to be written at peer \"%s\"",
							   INT64_FORMAT " rows have to be written at peer \"%s\"",
							   (unsigned long) r->elsewhere, r->elsewhere, c->peer),
				 errhint("Call converge.repair() there, for this node as the peer.")));
}

/* Mend the rows that need a write here.  Returns their number. */
static int64
repair_write(CvgRel *info, Repair *r)
{
	int64		rows = 0;

	foreach_ptr(CvgSlice, key, r->say)
		rows += cvg_relog_row(info, *key);
	foreach_ptr(Rewrite, row, r->write)
		rows += row->remove ? remove_row(info, row) : cvg_write_anew(info, row->key, row->over);
	return rows;
}

/* As the text of a bytea[]. */
static char *
list_keys(List *keys)
{
	StringInfoData s;

	initStringInfo(&s);
	appendStringInfoChar(&s, '{');
	foreach_ptr(CvgSlice, key, keys)
	{
		appendStringInfoString(&s, s.len > 1 ? ",\"\\\\x" : "\"\\\\x");
		enlargeStringInfo(&s, 2 * key->len + 1);
		s.len += hex_encode((const char *) key->data, key->len, s.data + s.len);
		appendStringInfoChar(&s, '"');
	}
	appendStringInfoChar(&s, '}');
	return s.data;
}

/* Called when all differences are known, while the peer is still connected. */
static void
mend(CvgComparison *c)
{
	Repair	   *r = c->arg;

	r->rows = repair_ask(c, r) + repair_write(c->info, r);
	/* the findings of the automatic comparison are out of date, except for the rows that are left */
	cvg_comparison_settle(c->info->rootid, c->peer, list_keys(r->rest), list_length(r->rest));
	tell_rest(c, r);
}

static CvgKeep
parse_keep(const char *text)
{
	if (pg_strcasecmp(text, "known") == 0)
		return CVG_KEEP_KNOWN;
	if (pg_strcasecmp(text, "here") == 0)
		return CVG_KEEP_HERE;
	if (pg_strcasecmp(text, "there") == 0)
		return CVG_KEEP_THERE;
	ereport(ERROR,
			(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
			 errmsg("invalid value for \"keep\": \"%s\"", text),
			 errhint("It is known, here or there.")));
}

CVG_FUNCTION(repair)
{
	Repair		r = {.keep = parse_keep(text_to_cstring(PG_GETARG_TEXT_PP(2))),.mcxt = CurrentMemoryContext};
	CvgComparison c = {.patience_ms = CVG_PATIENCE_MS,.found = sort_difference,.finish = mend,.arg = &r};

	cvg_compare(PG_GETARG_OID(0), text_to_cstring(PG_GETARG_TEXT_PP(1)), &c);
	PG_RETURN_INT64(r.rows);
}

/* ----------------------------------------------------------------
 *		compare(), and compare_rows() for the worker that compares by itself
 * ----------------------------------------------------------------
 */

/* Call as the table's owner. */
static NullableDatum
row_column(Relation rel, CvgRel *info, const CvgFetchAnswer *row)
{
	const CvgDescriptor *desc = row->found == 1 ? cvg_answer_descriptor(row) : NULL;

	return cvg_col_pointer(desc != NULL ? cvg_image_json(rel, info, row->image, desc) : (Datum) 0);
}

static NullableDatum
clock_column(const CvgFetchAnswer *row)
{
	NullableDatum column;

	column.value = cvg_state_clock(row->state, &column.isnull);
	return column;
}

/* The names of a difference for users; there are two if each side has lost something. */
static List *
kinds(CvgDifference difference)
{
	if (difference == CVG_LOST_BOTH)
		return list_make2("lost_here", "lost_there");
	if (difference == CVG_GONE || difference == CVG_DIFFERS_CONTENT)
		return list_make1(difference == CVG_GONE ? "gone" : "content");
	return list_make1(difference == CVG_LOST_SECOND ? "lost_there" : "lost_here");
}

static void
put_difference(CvgComparison *c, const CvgDifferingRow *row)
{
	CvgAsOwner	outer = cvg_as_owner_begin(c->info->owner);
	Datum		key = cvg_key_json(c->rel, c->info, row->key);
	NullableDatum here = row_column(c->rel, c->info, row->row_here);
	NullableDatum there = row_column(c->rel, c->info, row->row_there);

	cvg_as_owner_end(&outer);
	foreach_ptr(char, kind, kinds(row->difference))
		cvg_put_row(c->arg, cvg_col_pointer(key), cvg_col_text(kind), here, there,
					clock_column(row->row_here), clock_column(row->row_there));
}

CVG_FUNCTION(compare)
{
	CvgComparison c = {.patience_ms = CVG_PATIENCE_MS,.found = put_difference,.arg = fcinfo};

	InitMaterializedSRF(fcinfo, 0);
	cvg_compare(PG_GETARG_OID(0), text_to_cstring(PG_GETARG_TEXT_PP(1)), &c);
	return (Datum) 0;
}

typedef struct Finding
{
	Repair		repair;
	FunctionCallInfo fcinfo;
} Finding;

/* The last column says whether the row can be mended.  An error while mending also discards the result. */
static void
put_finding(CvgComparison *c, const CvgDifferingRow *row)
{
	Finding    *f = c->arg;
	bool		mended = repair_sort(&f->repair, row);

	foreach_ptr(char, kind, kinds(row->difference))
		cvg_put_row(f->fcinfo, cvg_col(cvg_varlena_copy(row->key)), cvg_col_text(kind),
					clock_column(row->row_here), clock_column(row->row_there), cvg_col_bool(mended));
}

static void
mend_findings(CvgComparison *c)
{
	Finding    *f = c->arg;

	(void) repair_ask(c, &f->repair);
	(void) repair_write(c->info, &f->repair);
}

CVG_FUNCTION(compare_rows)
{
	Finding		f = {{CVG_KEEP_PROVEN, CurrentMemoryContext}, fcinfo};
	CvgComparison c = {.gives_way = true,.patience_ms = CVG_PATIENCE_MS,.found = put_finding,
	.finish = PG_GETARG_BOOL(3) ? mend_findings : NULL,.arg = &f};
	Datum	   *keys;
	bool	   *nulls;
	int			n;

	InitMaterializedSRF(fcinfo, 0);
	if (!PG_ARGISNULL(2))
	{
		deconstruct_array(PG_GETARG_ARRAYTYPE_P(2), BYTEAOID, -1, false, TYPALIGN_INT, &keys, &nulls, &n);
		if (n == 0)
			return (Datum) 0;
		for (int i = 0; i < n; i++)
			c.keys = add_key(&f.repair, c.keys, cvg_datum_slice(keys[i]));
	}
	cvg_compare(PG_GETARG_OID(0), text_to_cstring(PG_GETARG_TEXT_PP(1)), &c);
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		row_on_nodes()
 * ----------------------------------------------------------------
 */

/*
 * Changes that take longer to arrive are shown as they are.  A node learns its horizon within a
 * heartbeat, and without that nothing proves that a row was lost.
 */
#define PATIENCE_MS		(Min(cvg_heartbeat_interval_ms, 5000) + 1000)

typedef struct OnNodes
{
	Repair		repair;			/* first, for sort_difference() */
	Oid			relid;
	const char *peer;
	CvgComparison comparison;

	/* the row, as it was last seen on the current node */
	bool		seen;
	bool		live;
	NullableDatum json;
	NullableDatum clock;
} OnNodes;

/* A query that reads the key columns from $1, a JSON object, or the bare value if the key has one column. */
static char *
key_query(Relation rel, const CvgRel *info)
{
	const CvgDescriptor *desc = info->desc;
	StringInfoData columns;
	const char *first = NULL;

	initStringInfo(&columns);
	for (int i = 0; i < desc->nkeys; i++)
	{
		Form_pg_attribute att = TupleDescAttr(RelationGetDescr(rel),
											  info->columns[desc->keycols[i]].attnum - 1);

		first = first == NULL ? NameStr(att->attname) : first;
		appendStringInfo(&columns, "%s%s %s", i > 0 ? ", " : "", quote_identifier(NameStr(att->attname)),
						 format_type_extended(att->atttypid, att->atttypmod,
											  FORMAT_TYPE_TYPEMOD_GIVEN | FORMAT_TYPE_FORCE_QUALIFY));
	}
	return psprintf("SELECT k.* FROM pg_catalog.jsonb_to_record(CASE WHEN %s "
					"OR pg_catalog.jsonb_typeof($1) OPERATOR(pg_catalog.=) 'object' THEN $1 "
					"ELSE pg_catalog.jsonb_build_object(%s, $1) END) AS k(%s)",
					desc->nkeys > 1 ? "true" : "false", quote_literal_cstr(first), columns.data);
}

/* Encode a key given as JSON the way that changes do. */
static CvgSlice
read_key(Relation rel, CvgRel *info, Datum json)
{
	MemoryContext mcxt = CurrentMemoryContext;
	Oid			type = JSONBOID;
	CvgAsOwner	outer;
	CvgBuf		key;
	int			nest;

	if (info->desc->flags & CVG_DESC_KEYLESS)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" has no key to look for a row by", RelationGetRelationName(rel)),
				 errhint("See converge.compare().")));
	outer = cvg_as_owner_begin(info->owner);
	SPI_connect();
	if (SPI_execute_with_args(key_query(rel, info), 1, &type, &json, NULL, true, 1) != SPI_OK_SELECT)
		elog(ERROR, "could not read a key");
	nest = cvg_codec_enter();
	MemoryContextSwitchTo(mcxt);
	cvg_buf_init(&key);
	for (int i = 0; i < info->desc->nkeys; i++)
	{
		CvgRelColumn *col = &info->columns[info->desc->keycols[i]];
		bool		isnull;
		Datum		value = SPI_getbinval(SPI_tuptable->vals[0], SPI_tuptable->tupdesc, i + 1, &isnull);

		if (isnull)
			ereport(ERROR,
					(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
					 errmsg("the key has no value for column \"%s\"", get_attname(info->relid, col->attnum, false)),
					 errhint("Give it as a JSON object with all columns of the key.")));
		cvg_codec_put(&col->codec, value, false, &key);
	}
	cvg_codec_leave(nest);
	SPI_finish();
	cvg_as_owner_end(&outer);
	return cvg_buf_slice(&key);
}

static void
see_row(OnNodes *o, Relation rel, CvgRel *info, const CvgFetchAnswer *row)
{
	MemoryContext old = MemoryContextSwitchTo(o->repair.mcxt);
	CvgAsOwner	outer = cvg_as_owner_begin(info->owner);

	o->seen = true;
	o->live = row->found == 1;
	o->json = row_column(rel, info, row);
	o->clock = clock_column(row);
	cvg_as_owner_end(&outer);
	MemoryContextSwitchTo(old);
}

static void
look(CvgComparison *c, const CvgFetchAnswer *here, const CvgFetchAnswer *there)
{
	see_row(c->arg, c->rel, c->info, there);
}

static void
ask_peer(CvgComparison *c)
{
	OnNodes    *o = c->arg;

	if (!XactReadOnly)
		(void) repair_ask(c, &o->repair);
	o->repair.ask = NIL;
}

/* A CvgAttemptFn: with one peer. */
static void
compare_row(void *arg)
{
	OnNodes    *o = arg;

	cvg_compare(o->relid, o->peer, &o->comparison);
}

static void
put_row(FunctionCallInfo fcinfo, const OnNodes *o, const char *node)
{
	NullableDatum null = {.isnull = true};

	if (o->seen)
		cvg_put_row(fcinfo, cvg_col_text(node), cvg_col_bool(o->live), o->json, o->clock);
	else
		cvg_put_row(fcinfo, cvg_col_text(node), null, null, null);
}

static void
put_peers(FunctionCallInfo fcinfo, OnNodes *o)
{
	CvgPeerSpec *peers;
	int			npeers = cvg_peers_now(&peers);

	for (int i = 0; i < npeers; i++)
	{
		ErrorData  *error;

		if (strcmp(peers[i].name, cvg_node_name) == 0)
			continue;
		o->peer = pstrdup(peers[i].name);
		o->seen = false;
		error = cvg_attempt(compare_row, o);
		if (error != NULL && (error->sqlerrcode == ERRCODE_QUERY_CANCELED || !o->seen))
			ereport(error->sqlerrcode == ERRCODE_QUERY_CANCELED ? ERROR : WARNING,
					(errcode(error->sqlerrcode),
					 errmsg("%s", error->message),
					 error->detail != NULL ? errdetail_internal("%s", error->detail) : 0,
					 error->hint != NULL ? errhint("%s", error->hint) : 0));
		put_row(fcinfo, o, o->peer);
	}
}

/*
 * Show one row as each node has it, and repair what the clocks prove.  Writes here come after the last peer
 * was asked, because a transaction that has written cannot compare rows.
 */
CVG_FUNCTION(row_on_nodes)
{
	OnNodes		o = {{CVG_KEEP_PROVEN, CurrentMemoryContext}, PG_GETARG_OID(0)};
	CvgDb	   *db = cvg_db();
	CvgFetchAnswer here = {0};
	CvgFetchAnswer beside = {0};
	Relation	rel;
	CvgRel	   *info;
	CvgSlice	key;
	int			nest;

	InitMaterializedSRF(fcinfo, 0);
	rel = cvg_open_to_compare(o.relid);
	info = cvg_rel(rel);
	key = read_key(rel, info, PG_GETARG_DATUM(1));
	o.comparison = (CvgComparison) {.keys = list_make1(&key),.patience_ms = PATIENCE_MS,.found = sort_difference,
		.looked = look,.finish = ask_peer,.arg = &o};
	nest = cvg_codec_enter();
	cvg_row_lookup_with(info, key, &here, &beside);
	cvg_codec_leave(nest);
	see_row(&o, rel, info, &here);
	put_row(fcinfo, &o, db->node_name);
	put_peers(fcinfo, &o);
	if (!XactReadOnly)
		(void) repair_write(cvg_rel(rel), &o.repair);
	table_close(rel, NoLock);
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		digest()
 * ----------------------------------------------------------------
 */

/*
 * One short text that is equal on two nodes exactly when a table's rows are (but for chance in 2^128): the sum
 * modulo 2^128 of a hash of each row (table/rowhash.h), independent of the order of rows, and so of indexes, physical
 * layout and collations.  Reads the whole table with one snapshot, with the caller's rights.
 */
typedef struct Digest
{
	uint64		low;
	uint64		high;
	int64		rows;
} Digest;

/* A CvgRowHashFn. */
static void
add_row(CvgSlice key, XXH128_hash_t hash, void *arg)
{
	Digest	   *digest = arg;
	uint64		low = digest->low + hash.low64;

	digest->high += hash.high64 + (low < digest->low ? 1 : 0);
	digest->low = low;
	digest->rows++;
}

static void
check_rights(Relation rel)
{
	Oid			relid = RelationGetRelid(rel);
	AclResult	acl = pg_class_aclcheck(relid, GetUserId(), ACL_SELECT);

	if (acl != ACLCHECK_OK)
		aclcheck_error(acl, get_relkind_objtype(rel->rd_rel->relkind),
					   RelationGetRelationName(rel));
	if (check_enable_rls(relid, InvalidOid, false) == RLS_ENABLED)
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("cannot compute the digest of table \"%s\": row-level security hides rows from you",
						RelationGetRelationName(rel))));
}

CVG_FUNCTION(converge_digest)
{
	Relation	rel = table_open(PG_GETARG_OID(0), AccessShareLock);
	Digest		digest = {0, 0, 0};

	check_rights(rel);
	(void) cvg_check_replicated(rel);
	cvg_rows_hash(rel, GetActiveSnapshot(), false, add_row, &digest);
	table_close(rel, NoLock);
	PG_RETURN_TEXT_P(cstring_to_text(psprintf("%016llx%016llx:%lld",
											  (unsigned long long) digest.high,
											  (unsigned long long) digest.low,
											  (long long) digest.rows)));
}
