/*-------------------------------------------------------------------------
 *
 * repair.c
 *	  converge.repair(): mend what differs between us and a peer.
 *
 * core/gossip/difference.h decides what is done about a row.  If the clocks prove that a write was lost, the
 * node that has it logs the row again for all nodes (table/relog.h).  Otherwise one version is written anew
 * (capture/anew.h) or deleted, and only on this node, because a peer lets us do no more than read.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "api/compare/differences.h"
#include "api/compare/repair.h"
#include "api/run.h"
#include "capture/capture.h"
#include "catalog/comparisons.h"
#include "table/as_owner.h"
#include "table/lookup.h"
#include "table/relog.h"
#include "utils/builtins.h"
#include "utils/rel.h"

#define ANSWER_MS		600000	/* for the peer to say rows again */
#define KEYS_AT_ONCE	1000

static CvgSlice
keep_bytes(CvgRepair *r, CvgSlice bytes)
{
	uint8	   *copy = MemoryContextAlloc(r->mcxt, Max(bytes.len, 1));

	if (bytes.len > 0)
		memcpy(copy, bytes.data, bytes.len);
	return cvg_slice(copy, bytes.len);
}

static List *
add_key(CvgRepair *r, List *keys, CvgSlice key)
{
	MemoryContext old = MemoryContextSwitchTo(r->mcxt);
	CvgSlice   *copy = palloc(sizeof(CvgSlice));

	*copy = keep_bytes(r, key);
	keys = lappend(keys, copy);
	MemoryContextSwitchTo(old);
	return keys;
}

static void
add_write(CvgRepair *r, const CvgDifferingRow *row, bool remove)
{
	MemoryContext old = MemoryContextSwitchTo(r->mcxt);
	CvgRewrite *write = palloc(sizeof(CvgRewrite));

	*write = (CvgRewrite) {keep_bytes(r, row->key), keep_bytes(r, row->there.state), remove, row->here.by_hand};
	r->write = lappend(r->write, write);
	MemoryContextSwitchTo(old);
}

bool
cvg_repair_sort(CvgRepair *r, const CvgDifferingRow *row)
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
	(void) cvg_repair_sort(c->arg, row);
}

int64
cvg_repair_ask(CvgComparison *c, CvgRepair *r)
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
remove_row(CvgRel *info, const CvgRewrite *row)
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
tell_rest(const CvgComparison *c, const CvgRepair *r)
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

int64
cvg_repair_write(CvgRel *info, CvgRepair *r)
{
	int64		rows = 0;
	ListCell   *lc;

	foreach(lc, r->say)
		rows += cvg_relog_row(info, *(CvgSlice *) lfirst(lc));
	foreach(lc, r->write)
	{
		const CvgRewrite *row = lfirst(lc);

		rows += row->remove ? remove_row(info, row) : cvg_write_anew(info, row->key, row->over);
	}
	return rows;
}

/* As the text of a bytea[]. */
static char *
list_keys(List *keys)
{
	StringInfoData s;
	ListCell   *lc;

	initStringInfo(&s);
	appendStringInfoChar(&s, '{');
	foreach(lc, keys)
	{
		const CvgSlice *key = lfirst(lc);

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
	CvgRepair  *r = c->arg;

	r->rows = cvg_repair_ask(c, r) + cvg_repair_write(c->info, r);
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
	return CVG_KEEP_KNOWN;		/* not reached */
}

CVG_FUNCTION(repair)
{
	CvgRepair	r = {.keep = parse_keep(text_to_cstring(PG_GETARG_TEXT_PP(2))),.mcxt = CurrentMemoryContext};
	CvgComparison c = {.patience_ms = CVG_PATIENCE_MS,.found = sort_difference,.finish = mend,.arg = &r};

	cvg_compare(PG_GETARG_OID(0), text_to_cstring(PG_GETARG_TEXT_PP(1)), &c);
	PG_RETURN_INT64(r.rows);
}
