/*-------------------------------------------------------------------------
 *
 * members.c
 *	  What we store about other nodes: converge.members, former_members, peer_state and peer_facts.
 *
 * The exported functions are described in members.h.
 *
 * cvg_sql() runs a statement through SPI, and returns its row count; its second argument has a
 * letter for the type of each parameter.  The cvg_trusted_*() functions first connect SPI and
 * become the superuser.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/buf.h"
#include "core/base/vclock.h"
#include "node/backend/relcache_watch.h"
#include "node/catalog/members.h"
#include "node/catalog/meta.h"
#include "node/shmem/member_slots.h"
#include "node/sql/sql.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

CvgMemberRow *
cvg_member_rows(uint64 *n)
{
	CvgMemberRow *rows;

	*n = cvg_sql("SELECT node_name, replica_id, forgotten FROM converge.members", "");
	rows = palloc(sizeof(CvgMemberRow) * (*n + 1));
	for (uint64 i = 0; i < *n; i++)
		rows[i] = (CvgMemberRow) {cvg_sql_text(i, 1), cvg_sql_text(i, 2), cvg_sql_bool(i, 3)};
	return rows;
}

bool
cvg_has_members(void)
{
	CvgRows		rows;
	bool		any;

	cvg_rows_read(&rows, CVG_T_MEMBERS, NULL);
	any = cvg_rows_next(&rows);
	cvg_rows_end(&rows);
	return any;
}

/* Columns of converge.members. */
enum
{
	MEMBERS_NODE_NAME = 1,
	MEMBERS_FORGOTTEN = 3
};

bool
cvg_member_row_is_forgotten(CvgSlice name)
{
	CvgRows		rows;
	bool		found = false;

	cvg_rows_read(&rows, CVG_T_MEMBERS, NULL);
	while (!found && cvg_rows_next(&rows))
		found = cvg_slice_eq(cvg_rows_get_text(&rows, MEMBERS_NODE_NAME), name) &&
			DatumGetBool(cvg_rows_get(&rows, MEMBERS_FORGOTTEN));
	cvg_rows_end(&rows);
	return found;
}

void
cvg_member_rows_lock(void)
{
	/* a stronger lock on the table would wait for VACUUM and ANALYZE */
	(void) cvg_trusted_sql("LOCK converge.members IN ROW EXCLUSIVE MODE", "");
	/* so writers are serialized by a heavyweight lock of our own; "true" waits for it */
	(void) cvg_lock(CVG_LOCK_MEMBERS, 0, true);
}

void
cvg_member_row_write(const CvgMemberRow *member)
{
	(void) cvg_trusted_sql("INSERT INTO converge.members AS m (node_name, replica_id, forgotten) "
						   "VALUES ($1, $2, $3) ON CONFLICT (node_name) DO UPDATE SET "
						   "replica_id = excluded.replica_id, forgotten = excluded.forgotten "
						   "WHERE m.replica_id <> excluded.replica_id "
						   "OR (excluded.forgotten AND NOT m.forgotten)",
						   "ssb", member->node_name, member->replica_id, member->forgotten);
}

CvgFormerRow *
cvg_former_rows(uint64 *n)
{
	CvgFormerRow *rows;

	*n = cvg_sql("SELECT replica_id, node_name, progress, since FROM converge.former_members", "");
	rows = palloc(sizeof(CvgFormerRow) * (*n + 1));
	for (uint64 i = 0; i < *n; i++)
		rows[i] = (CvgFormerRow) {cvg_sql_text(i, 1), cvg_sql_text(i, 2), cvg_sql_bytes(i, 3),
								 cvg_sql_int64(i, 4)};
	return rows;
}

void
cvg_former_rows_write(const CvgFormerRow *rows, int n)
{
	cvg_sql("DELETE FROM converge.former_members", "");
	for (int i = 0; i < n; i++)
	{
		CvgBuf		text = cvg_new_buf();

		cvg_vclock_print(rows[i].progress, &text);
		cvg_put_u8(&text, 0);
		cvg_sql("INSERT INTO converge.former_members (replica_id, node_name, progress, since) "
				"VALUES ($1, $2, $3::converge.vclock, $4)", "ssst",
				rows[i].replica_id, rows[i].node_name, (char *) text.data, rows[i].since);
	}
}

List *
cvg_peer_state_paused(void)
{
	uint64		n = cvg_sql("SELECT name FROM converge.peer_state WHERE paused", "");
	List	   *names = NIL;

	for (uint64 i = 0; i < n; i++)
		names = lappend(names, cvg_sql_text(i, 1));
	return names;
}

void
cvg_peer_state_write(const char *peer, bool paused)
{
	(void) cvg_trusted_sql("INSERT INTO converge.peer_state AS p (name, paused) VALUES ($1, $2) "
						   "ON CONFLICT (name) DO UPDATE SET paused = EXCLUDED.paused",
						   "sb", peer, paused);
}

/* ----------------------------------------------------------------
 *		Facts
 * ----------------------------------------------------------------
 */

/*
 * The result of cvg_own_definitions(), in TopMemoryContext.  It is cached until an object or a role
 * changes, because there may be thousands of tables.
 */
static char *definitions = NULL;
static uint64 definitions_of = 0;	/* value of "changes" when cached */
static uint64 changes = 1;		/* counts invalidations */

/* Invalidate the cached definitions.  This is a relcache callback. */
static void
forget_definitions_of_table(Datum arg, Oid relid)
{
	changes++;
}

/* Invalidate the cached definitions.  This is a syscache callback. */
static void
forget_definitions(Datum arg, int cacheid, uint32 hash)
{
	changes++;
}

const char *
cvg_own_definitions(void)
{
	static bool registered = false;
	uint64		now = changes;

	if (!registered)
	{
		cvg_watch_relcache(forget_definitions_of_table);
		CacheRegisterSyscacheCallback(PROCOID, forget_definitions, 0);
		CacheRegisterSyscacheCallback(TYPEOID, forget_definitions, 0);
		CacheRegisterSyscacheCallback(NAMESPACEOID, forget_definitions, 0);
		CacheRegisterSyscacheCallback(AUTHOID, forget_definitions, 0);
		CacheRegisterSyscacheCallback(DEFACLROLENSPOBJ, forget_definitions, 0);
		registered = true;
	}
	if (definitions_of != now)
	{
		char	   *old = definitions;

		(void) cvg_sql("SELECT converge_internal.definitions()::pg_catalog.text", "");
		definitions = MemoryContextStrdup(TopMemoryContext, cvg_sql_text(0, 1));
		definitions_of = now;
		if (old != NULL)
			pfree(old);
	}
	return definitions;
}

void
cvg_peer_facts_write(const char *node_name, const char *about)
{
	/*
	 * "settled" hashes the table definitions of both nodes; settled_since is when either last
	 * changed
	 */
	(void) cvg_sql("INSERT INTO converge.peer_facts AS f (node_name, heard_at, about, settled, "
				   "settled_since) VALUES ($1, pg_catalog.clock_timestamp(), "
				   "$2::pg_catalog.jsonb, pg_catalog.md5(pg_catalog.concat($2::pg_catalog.jsonb "
				   "OPERATOR(pg_catalog.->) 'definitions', $3)), pg_catalog.clock_timestamp()) "
				   "ON CONFLICT (node_name) DO UPDATE "
				   "SET heard_at = excluded.heard_at, about = excluded.about, "
				   "settled = excluded.settled, settled_since = CASE WHEN f.settled "
				   "OPERATOR(pg_catalog.=) excluded.settled THEN f.settled_since ELSE "
				   "excluded.settled_since END",
				   "sss", node_name, about, cvg_own_definitions());
}

bool
cvg_peer_facts_say_aside(const char *node_name, bool or_its_own)
{
	return cvg_trusted_sql("SELECT FROM converge.peer_facts WHERE about -> 'inbound' ? $1"
						   " OR ($2 AND node_name = $1 AND about -> 'aside' = 'true')",
						   "sb", node_name, or_its_own) > 0;
}

bool
cvg_peer_facts_say_away(const char *node_name)
{
	return cvg_trusted_sql("SELECT FROM converge.peer_facts WHERE about -> 'away' ? $1",
						   "s", node_name) > 0;
}

char *
cvg_peer_with_local_rows(Oid relid, List *except)
{
	return cvg_trusted_text("SELECT min(f.node_name) FROM converge.peer_facts f, pg_class c"
							" WHERE c.oid = COALESCE(pg_partition_root($1), $1)"
							"   AND f.about -> 'filled'"
							"     ? format('%s.%I', c.relnamespace::regnamespace, c.relname)"
							"   AND f.node_name <> ALL ($2::text[]) AND f.node_name NOT IN"
							"     (SELECT node_name FROM converge.members WHERE forgotten)",
							"os", relid, cvg_array_text(except));
}

bool
cvg_peer_facts_have_table(const char *node_name, Oid relid)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	return (db == NULL || !cvg_member_is_branch(db, node_name)) &&
		cvg_trusted_sql("SELECT FROM converge.peer_facts f, pg_class c, pg_namespace n"
						" WHERE f.node_name = $1 AND c.oid = $2 AND n.oid = c.relnamespace"
						"   AND f.about -> 'tables' ? format('%I.%I', n.nspname, c.relname)"
						"   AND NOT EXISTS (SELECT FROM converge.members m"
						"     WHERE m.node_name = $1 AND m.forgotten)", "so", node_name, relid) > 0;
}
