/*-------------------------------------------------------------------------
 *
 * row_on_nodes.c
 *	  converge.row_on_nodes(): one row, as each node has it.
 *
 * What clocks prove is repaired.  Peers are asked one after the other, and what takes a write here
 * is done after the last: rows cannot be compared in a transaction that has written.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "api/compare/differences.h"
#include "api/compare/repair.h"
#include "catalog/attempt.h"
#include "catalog/conflictlog.h"
#include "catalog/pg_type.h"
#include "core/gossip/peers.h"
#include "executor/spi.h"
#include "funcapi.h"
#include "guc.h"
#include "log/attach.h"
#include "table/as_owner.h"
#include "table/lookup.h"
#include "table/relcache.h"
#include "table/rowjson.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"
#include "utils/tuplestore.h"

/*
 * Changes that take longer to arrive are shown as they are.  A node learns its horizon within a
 * heartbeat, and without that nothing proves that a row was lost.
 */
#define PATIENCE_MS		(Min(cvg_heartbeat_interval_ms, 5000) + 1000)

typedef struct OnNodes
{
	Oid			relid;
	const char *peer;
	CvgRepair	repair;
	CvgComparison comparison;

	/* the row at the peer, as it was looked at last */
	bool		seen;
	bool		live;
	Datum		json;
	Datum		clock;
	bool		no_clock;
} OnNodes;

/* ----------------------------------------------------------------
 *		The key
 * ----------------------------------------------------------------
 */

/* What reads the key columns of $1, which may be the value alone if there is one column. */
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

/* The bytes of a key that somebody has typed, as in a change. */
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

/* ----------------------------------------------------------------
 *		The row
 * ----------------------------------------------------------------
 */

static void
see_row(OnNodes *o, Relation rel, CvgRel *info, const CvgFetchAnswer *row)
{
	MemoryContext old = MemoryContextSwitchTo(o->repair.mcxt);
	CvgAsOwner	outer = cvg_as_owner_begin(info->owner);
	CvgDescriptor *desc = palloc(sizeof(CvgDescriptor));

	o->seen = true;
	o->live = row->found == 1;
	o->json = o->live && row->image.len > 0 && cvg_descriptor_decode(row->descriptor, desc, NULL) == CVG_OK ?
		cvg_image_json(rel, info, row->image, desc) : (Datum) 0;
	o->clock = cvg_state_clock(row->state, &o->no_clock);
	cvg_as_owner_end(&outer);
	MemoryContextSwitchTo(old);
}

static void
look(CvgComparison *c, const CvgFetchAnswer *here, const CvgFetchAnswer *there)
{
	see_row(c->arg, c->rel, c->info, there);
}

static void
sort_difference(CvgComparison *c, const CvgDifferingRow *row)
{
	OnNodes    *o = c->arg;

	(void) cvg_repair_sort(&o->repair, row);
}

static void
ask_peer(CvgComparison *c)
{
	OnNodes    *o = c->arg;

	if (!XactReadOnly)
		(void) cvg_repair_ask(c, &o->repair);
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
put_row(ReturnSetInfo *rsinfo, const OnNodes *o, const char *node)
{
	Datum		values[4] = {CStringGetTextDatum(node), BoolGetDatum(o->live), o->json, o->clock};
	bool		nulls[4] = {false, !o->seen, !o->seen || o->json == (Datum) 0, !o->seen || o->no_clock};

	tuplestore_putvalues(rsinfo->setResult, rsinfo->setDesc, values, nulls);
}

static void
put_peers(ReturnSetInfo *rsinfo, OnNodes *o)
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
		put_row(rsinfo, o, o->peer);
	}
}

CVG_FUNCTION(row_on_nodes)
{
	ReturnSetInfo *rsinfo = (ReturnSetInfo *) fcinfo->resultinfo;
	OnNodes		o = {.relid = PG_GETARG_OID(0)};
	CvgDb	   *db = cvg_db();
	CvgFetchAnswer here = {0};
	CvgFetchAnswer beside = {0};
	Relation	rel;
	CvgRel	   *info;
	CvgSlice	key;
	int			nest;

	InitMaterializedSRF(fcinfo, 0);
	o.repair.mcxt = CurrentMemoryContext;
	o.repair.keep = CVG_KEEP_PROVEN;
	rel = cvg_open_to_compare(o.relid);
	info = cvg_rel(rel);
	key = read_key(rel, info, PG_GETARG_DATUM(1));
	o.comparison = (CvgComparison) {.keys = list_make1(&key),.patience_ms = PATIENCE_MS,.found = sort_difference,
		.looked = look,.finish = ask_peer,.arg = &o};
	nest = cvg_codec_enter();
	cvg_row_lookup_with(info, key, &here, &beside);
	cvg_codec_leave(nest);
	see_row(&o, rel, info, &here);
	put_row(rsinfo, &o, db->node_name);
	put_peers(rsinfo, &o);
	if (!XactReadOnly)
		(void) cvg_repair_write(cvg_rel(rel), &o.repair);
	table_close(rel, NoLock);
	return (Datum) 0;
}
