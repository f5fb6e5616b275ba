/*-------------------------------------------------------------------------
 *
 * copies.c
 *	  Is a table that is to be replicated an old copy of what peers have?
 *
 * core/gossip/copies.h decides.  Here are its question to the peers, converge.holds(), which
 * answers it and the other questions of table/table_questions.h, and the digest of a table's rows.
 *
 * Request: the kind of question; for CVG_ASK_ROWS_NOW a stamp; then the schema and name of each
 * table.  Answer: the kind of question, then what is said of each table; for CVG_ASK_ROWS_NOW then a
 * byte that says whether one of them has a strategy.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/genam.h"
#include "access/relation.h"
#include "api/ask_peers.h"
#include "api/replicate/copies.h"
#include "api/replicate/other_key.h"
#include "api/replicate/place.h"
#include "api/replicate/table_past.h"
#include "api/run.h"
#include "api/table_check.h"
#include "capture/capture.h"
#include "catalog/meta.h"
#include "catalog/pg_inherits.h"
#include "catalog/replicated.h"
#include "catalog/shelves.h"
#include "catalog/sql.h"
#include "catalog/table_history.h"
#include "catalog/versions.h"
#include "commands/trigger.h"
#include "core/gossip/copies.h"
#include "log/attach.h"
#include "log/xactlog.h"
#include "miscadmin.h"
#include "storage/latch.h"
#include "storage/lmgr.h"
#include "table/as_owner.h"
#include "table/states.h"
#include "types/types.h"
#include "utils/guc.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"
#include "wait_event.h"

#define MAX_STAMPS	10000000	/* further rows get later ones */

/*
 * The planner evaluates the constant parts of index expressions with the rights of the current user, although they
 * are the owner's code.  An open index keeps the result, so open them first, as the owner.
 */
static List *
open_indexes(Oid relid)
{
	List	   *opened = NIL;
	ListCell   *lc;

	foreach(lc, find_all_inheritors(relid, AccessShareLock, NULL))
	{
		Relation	rel = relation_open(lfirst_oid(lc), NoLock);
		CvgAsOwner	outer = cvg_as_owner_begin(rel->rd_rel->relowner);
		ListCell   *li;

		foreach(li, RelationGetIndexList(rel))
		{
			Relation	index = index_open(lfirst_oid(li), AccessShareLock);

			(void) RelationGetIndexExpressions(index);
			(void) RelationGetIndexPredicate(index);
			opened = lappend(opened, index);
		}
		cvg_as_owner_end(&outer);
		relation_close(rel, NoLock);
	}
	return opened;
}

/* What a query about a table ($1) says, as text. */
static char *
ask(const char *sql, Oid relid)
{
	List	   *indexes = open_indexes(relid);
	char	   *answer = cvg_trusted_text(sql, "o", relid);
	ListCell   *lc;

	foreach(lc, indexes)
		index_close(lfirst(lc), NoLock);
	return answer;
}

static bool
is_true(const char *sql, Oid relid)
{
	return strcmp(ask(sql, relid), "t") == 0;
}

/*
 * A digest of the rows without their states, the same whatever the order of rows and
 * columns.  Only output functions are called: this is run as the superuser.
 */
static char *
digest_rows(Oid relid)
{
	char	   *columns = ask("SELECT pg_catalog.string_agg(pg_catalog.quote_ident(attname), ',' "
							  "ORDER BY attname COLLATE pg_catalog.\"C\") FROM pg_catalog.pg_attribute "
							  "WHERE attrelid OPERATOR(pg_catalog.=) $1 AND attnum OPERATOR(pg_catalog.>) 0 "
							  "AND NOT attisdropped AND attname OPERATOR(pg_catalog.<>) '" CVG_STATE_COLUMN "'",
							  relid);

	return ask(psprintf("SELECT pg_catalog.concat_ws(' ', pg_catalog.count(*), pg_catalog.sum("
						"pg_catalog.hashtextextended(ROW(%s)::pg_catalog.text COLLATE pg_catalog.\"C\", 0))) "
						"FROM %s", columns, cvg_qualified_name(relid)), relid);
}

/* ----------------------------------------------------------------
 *		The peer's side
 * ----------------------------------------------------------------
 */

/* The CvgHoldsOps; their table is a pointer to its OID. */

/* Entries with a stamp further ahead are held back here in any case. */
static void
observe(void *table, CvgStamp seen)
{
	if (seen != 0)
		cvg_stamp_observe(cvg_db(), Min(seen, cvg_latest_stamp()));
}

static void
await_writers(void *table)
{
	List	   *tags = NIL;
	ListCell   *lc;

	foreach(lc, find_all_inheritors(*(Oid *) table, NoLock, NULL))
	{
		LOCKTAG    *tag = palloc0_object(LOCKTAG);

		SET_LOCKTAG_RELATION(*tag, MyDatabaseId, lfirst_oid(lc));
		tags = lappend(tags, tag);
	}
	WaitForLockersMultiple(tags, ShareLock, false);
}

static bool
has_tombstones(Oid relid)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	bool		any = cvg_shelf_has(CVG_TOMBSTONES, relid, PG_INT64_MIN, PG_INT64_MAX, snapshot);

	UnregisterSnapshot(snapshot);
	return any;
}

static bool
has_rows(Oid relid)
{
	return is_true(psprintf("SELECT EXISTS (SELECT FROM %s)", cvg_qualified_name(relid)), relid);
}

static bool
has_had_rows(void *table)
{
	return has_rows(*(Oid *) table) || has_tombstones(*(Oid *) table);
}

static CvgSlice
digest(void *table)
{
	return cvg_slice_cstring(digest_rows(*(Oid *) table));
}

/* Tells a table that was given up from one that was never replicated. */
static CvgStamp
given_up_since(CvgSlice schema, CvgSlice table)
{
	CvgPastTable past;

	if (OidIsValid(cvg_history_oid(schema, table)))
		return CVG_LIFE_REPLICATED;
	return cvg_history_table(schema, table, &past) ? past.gone : CVG_LIFE_UNKNOWN;
}

/*
 * A new node knows nothing of earlier tables of this name, so its number may be smaller than ours.  A larger one
 * means a table that has not been renamed here yet.
 */
static Oid
asked_table(CvgSlice schema, CvgSlice table)
{
	int			number = cvg_name_number(&table);
	Oid			relid = cvg_replicated_oid(schema, table);

	return OidIsValid(relid) && cvg_history_table_number(relid) >= number ? relid : InvalidOid;
}

static bool
has_strategies(Oid relid)
{
	CvgStrategyRow *rows;

	return OidIsValid(relid) && cvg_column_strategies(relid, &rows) > 0;
}

static void
answer_for(uint8 format, CvgStamp stamp, CvgSlice schema, CvgSlice table, CvgBuf *out)
{
	static const CvgHoldsOps ops = {observe, await_writers, has_had_rows, digest};
	Oid			relid = asked_table(schema, table);

	switch (format)
	{
		case CVG_ASK_PAST:
			cvg_past_tell(OidIsValid(relid) ? relid : cvg_history_oid(schema, table), out);
			break;
		case CVG_ASK_LIFE:
			cvg_put_varint(out, given_up_since(schema, table));
			break;
		case CVG_ASK_KEY:
			cvg_tell_key(relid, OidIsValid(relid) && has_had_rows(&relid), out);
			break;
		default:
			cvg_put_slice(out, cvg_copy_answer(&ops, &relid, OidIsValid(relid), stamp));
	}
}

CVG_FUNCTION(holds)
{
	int			nest = cvg_limit_lock_waits();
	CvgReader	reader;
	CvgBuf		out;
	uint8		format;
	CvgStamp	stamp = 0;
	bool		strategies = false;

	cvg_check_peer("holds");
	cvg_reader_init(&reader, PG_GETARG_CVG_SLICE(0));
	format = cvg_get_u8(&reader);
	if (format < CVG_ASK_ROWS || format > CVG_ASK_ROWS_NOW)
		cvg_reader_fail(&reader, CVG_E_MALFORMED);
	if (format == CVG_ASK_ROWS_NOW)
		stamp = (CvgStamp) cvg_get_varint_max(&reader, PG_INT64_MAX);
	cvg_varlena_begin(&out);
	cvg_put_u8(&out, format);
	while (cvg_reader_ok(&reader) && !cvg_reader_at_end(&reader))
	{
		CvgSlice	schema = cvg_get_slice(&reader, NAMEDATALEN - 1);
		CvgSlice	table = cvg_get_slice(&reader, CVG_MAX_NAME);

		if (!cvg_reader_ok(&reader))
			break;
		answer_for(format, stamp, schema, table, &out);
		strategies |= format == CVG_ASK_ROWS_NOW && has_strategies(asked_table(schema, table));
	}
	if (format == CVG_ASK_ROWS_NOW)
		cvg_put_u8(&out, strategies);
	if (!cvg_reader_ok(&reader))
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("invalid list of tables")));
	AtEOXact_GUC(true, nest);
	PG_RETURN_DATUM(cvg_varlena_finish(&out));
}

/* ----------------------------------------------------------------
 *		Asking
 * ----------------------------------------------------------------
 */

bool
cvg_has_new_rows(Oid relid)
{
	const char *where = get_attnum(relid, CVG_STATE_COLUMN) == InvalidAttrNumber ? "" :
		" WHERE " CVG_STATE_COLUMN " IS NULL";

	if (cvg_states_outside(relid, NULL))
		return cvg_states_any_new(relid);
	return is_true(psprintf("SELECT EXISTS (SELECT FROM %s%s)", cvg_qualified_name(relid), where), relid);
}

/*
 * A table that was dropped and then restored from a dump has rows with states.  The group went on meanwhile: what it
 * has deleted would be deleted here again, although somebody has just restored it.
 */
bool
cvg_is_restored(Oid relid)
{
	return cvg_gone_was_here(cvg_slice_cstring(get_namespace_name(get_rel_namespace(relid))),
							 cvg_slice_cstring(get_rel_name(relid))) && has_rows(relid);
}

/* One call of replicate() or replicate_schema(). */
typedef struct Asking
{
	CvgCopies	copies;			/* first */
	List	   *relids;
	CvgPeerSpec *peers;
} Asking;

/* The latest one, in the memory of the transaction that drew asking_stamp. */
static Asking *asking;
static CvgStamp asking_stamp;

/* A peer that cannot be asked is only worth a notice. */
static CvgSlice
try_to_ask(const CvgPeerSpec *peer, CvgSlice request)
{
	ErrorData  *error;
	CvgSlice	answer = cvg_ask_about_tables(peer, request, &error);

	if (error != NULL && error->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE)
		ereport(ERROR,
				(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
				 errmsg("peer \"%s\" is in the middle of writing to the table", peer->name),
				 errdetail("What it writes could be replaced by the rows that are here."),
				 errhint("Try again when long transactions there have ended, or empty the table here: its rows come from the peer.")));
	if (error != NULL)
		ereport(NOTICE,
				(errmsg("peer \"%s\" could not be asked whether it has these rows already", peer->name),
				 errdetail_internal("%s", error->message),
				 errhint("If it has, empty the table before it is replicated; the rows come from the peer.")));
	return answer;
}

static bool
ask_peer(CvgCopies *c, int peer, CvgSlice *answers)
{
	Asking	   *a = (Asking *) c;
	CvgSlice	request = cvg_table_question(CVG_ASK_ROWS, a->relids);
	CvgReader	reader;
	CvgBuf		buf;

	if (c->stamp != 0)
	{
		cvg_buf_init(&buf);
		cvg_put_u8(&buf, CVG_ASK_ROWS_NOW);
		cvg_put_varint(&buf, (uint64) c->stamp);
		cvg_put_bytes(&buf, request.data + 1, request.len - 1);
		request = cvg_buf_slice(&buf);
	}
	cvg_reader_init(&reader, try_to_ask(&a->peers[peer], request));
	(void) cvg_get_u8(&reader);
	for (int i = 0; i < c->ntables; i++)
		answers[i] = cvg_get_slice(&reader, reader.len);
	if (c->stamp != 0 && cvg_get_u8(&reader) != 0)
		c->strategies = true;
	return cvg_reader_ok(&reader);
}

/* How many members there are; with a name, whether that one has reported. */
static int
count_members(const char *name)
{
	CvgDb	   *db = cvg_db();
	int			n = 0;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		const CvgMemberSlot *m = &db->members[i];

		n += cvg_member_counts(m) && (name == NULL || (m->received_at != 0 && strcmp(m->node_name, name) == 0));
	}
	LWLockRelease(&db->lock);
	return n;
}

static bool
is_member(CvgCopies *c, int peer)
{
	return count_members(((Asking *) c)->peers[peer].name) > 0;
}

static CvgSlice
own_digest(CvgCopies *c, int table)
{
	return cvg_slice_cstring(digest_rows(list_nth_oid(((Asking *) c)->relids, table)));
}

/* Each row takes a microsecond.  We wait until these have passed, so the peer's clock is not pushed ahead. */
static CvgStamp
reserve_stamps(CvgCopies *c)
{
	int64		n = 0;
	TimestampTz passed;
	long		ms;
	ListCell   *lc;

	foreach(lc, ((Asking *) c)->relids)
		n += strtoll(ask(psprintf("SELECT pg_catalog.count(*) FROM %s", cvg_qualified_name(lfirst_oid(lc))),
						 lfirst_oid(lc)), NULL, 10);
	n = Min(n, MAX_STAMPS) + 1;
	cvg_reserve_first_stamps(n);
	passed = GetCurrentTimestamp() + n;
	while ((ms = TimestampDifferenceMilliseconds(GetCurrentTimestamp(), passed)) > 0)
	{
		(void) WaitLatch(MyLatch, WL_LATCH_SET | WL_TIMEOUT | WL_EXIT_ON_PM_DEATH, ms, cvg_wait_event(CVG_WAIT_CONNECT));
		ResetLatch(MyLatch);
		CHECK_FOR_INTERRUPTS();
	}
	return cvg_all_run(cvg_db(), CVG_RELEASE(0, 3, 0), NULL) ? cvg_xactlog_stamp(cvg_db()) : 0;
}

static void
refuse_copy(Oid relid, const char *peer)
{
	if (cvg_is_restored(relid) && OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_STAMP, true)))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" was restored, and has other rows here than at peer \"%s\"", get_rel_name(relid), peer),
				 errdetail("The other nodes have gone on with it, and what they have deleted would be deleted here again."),
				 errhint("Call converge.unreplicate(), TRUNCATE the table, and call converge.replicate(). Then, on another node, TRUNCATE it and load its rows with pg_restore --data-only.")));
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("table \"%s\" has other rows here than at peer \"%s\", which replicates it already",
					get_rel_name(relid), peer),
			 errdetail("Those here would replace newer ones of other nodes, and bring deleted ones back."),
			 errhint("Empty the table and replicate it then: its rows come from the peer. What only this node has can be kept in another table and inserted afterwards, with ON CONFLICT DO NOTHING.")));
}

static void
ask_peers(List *relids, CvgPeerSpec *peers, int npeers)
{
	static const CvgCopiesOps ops = {reserve_stamps, ask_peer, is_member, own_digest};
	Asking	   *a = palloc(sizeof(Asking));

	*a = (Asking) {{&ops, count_members(NULL), npeers, list_length(relids)}, relids, peers};
	if (!cvg_copies_ask(&a->copies))
		refuse_copy(list_nth_oid(relids, a->copies.other_table), peers[a->copies.other_peer].name);
	asking = a;
	asking_stamp = a->copies.stamp;
}

void
cvg_refuse_copies(List *relids)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	List	   *filled = NIL;
	int			npeers;
	CvgPeerSpec *peers = cvg_peers_to_ask(&npeers);
	ListCell   *lc;

	asking_stamp = 0;
	foreach(lc, relids)
	{
		if (npeers == 0 || get_rel_name(lfirst_oid(lc)) == NULL || cvg_registration_find(lfirst_oid(lc), NULL))
			continue;
		cvg_check_owner(lfirst_oid(lc));
		if (cvg_has_new_rows(lfirst_oid(lc)) || cvg_is_restored(lfirst_oid(lc)))
			filled = lappend_oid(filled, lfirst_oid(lc));
	}
	if (filled != NIL)
		ask_peers(filled, peers, npeers);
	else
		cvg_peers_free(peers, npeers);
	MemoryContextSwitchTo(old);
}

const char *
cvg_copied_from(Oid relid, CvgOnDelete policy)
{
	if (asking_stamp == 0 || !cvg_xactlog_is_own(asking_stamp))
		return NULL;
	for (int i = 0; i < asking->copies.ntables; i++)
	{
		CvgCopyFate fate = list_nth_oid(asking->relids, i) == relid ? cvg_copy_fate(&asking->copies, i, policy) : CVG_COPY_LOG;

		if (fate == CVG_COPY_CHANGED)
			ereport(ERROR,
					(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
					 errmsg("table \"%s\" was written to while its rows were compared with those of the peers", get_rel_name(relid)),
					 errdetail("It was a copy of a peer's table, and what has been written since would be lost."),
					 errhint("Let nobody write to the table on this node until it is replicated.")));
		if (fate == CVG_COPY_ADOPT)
			return asking->peers[asking->copies.tables[i].peer].name;
	}
	return NULL;
}
