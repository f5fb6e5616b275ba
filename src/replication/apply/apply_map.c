/*-------------------------------------------------------------------------
 *
 * apply_map.c
 *	  Matching the columns of an origin's table with ours.
 *
 * Columns are matched by name.  What decides the outcome of a merge must be
 * the same on both sides: key, types, units, policies.  Where columns differ,
 * changes are translated (translate.c) using the table's history here.  Any
 * other difference is an error that says what to change, and the stream waits
 * until that is done.  A column that only we have keeps its value or takes its
 * default.  One that only the other side has is an error, because its values
 * would be lost.
 *
 * Maps live as long as the transaction, which holds a lock on the table.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/errors.h"
#include "node/catalog/doubts.h"
#include "node/catalog/history.h"
#include "node/catalog/pending_commands.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/catalog/unchecked_tables.h"
#include "replication/apply/apply_int.h"
#include "replication/apply/attached_tables.h"
#include "replication/apply/index_check.h"
#include "replication/branch/gate.h"
#include "replication/schema_calls.h"
#include "storage/history/translate.h"
#include "storage/merge/strategies.h"
#include "storage/table/relcache.h"
#include "upgrade/stored_formats/readded_columns.h"
#include "utils/lsyscache.h"

pg_noinline static void
raise_not_replicated(const CvgDescriptor *theirs)
{
	bool		at_branch = cvg_own_branch() != NULL;
	Oid			relid = cvg_relation_named(cvg_slice_string(theirs->schema),
										   cvg_slice_string(theirs->table));

	foreach_ptr(CvgPendingCommand, pending, cvg_pending_all())
	{
		if (pending->detaches && list_member_oid(cvg_ancestors(relid), pending->relid))
			ereport(ERROR,
					(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
					 errmsg("changes of table \"%s\" wait until it has been detached on this node",
							get_rel_name(relid)),
					 errhint("See converge.pending_commands.")));
	}
	if (OidIsValid(cvg_replicated_oid(theirs->schema, theirs->table)))
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_TABLE),
				 errmsg("table \"%.*s.%.*s\" is a different table on the origin node",
						CVG_SLICE_ARGS(theirs->schema), CVG_SLICE_ARGS(theirs->table)),
				 errdetail("On one of the nodes, the table of this name was renamed and another table took its name."),
				 errhint("Run the same commands on this node, and call converge.replicate() on both tables.")));
	ereport(ERROR,
			(errcode(ERRCODE_UNDEFINED_TABLE),
			 errmsg("table \"%.*s.%.*s\" is not replicated on this node",
					CVG_SLICE_ARGS(theirs->schema), CVG_SLICE_ARGS(theirs->table)),
			 at_branch ?
			 errhint("See converge.check(), and keep this branch's rows of the table.") :
			 errhint("Create the table if it does not exist, and call converge.replicate() on it. If it should not be replicated, call converge.unreplicate() on the nodes that replicate it.")));
}

pg_noinline static void
raise_setting_differs(const CvgDescriptor *theirs, const char *what, const char *hint)
{
	if (cvg_branches() != NIL)
		hint = "If an office has lost a call of converge.change_key() or "
			"converge.set_table_options(), repeat it there.";
	ereport(ERROR,
			(errcode(ERRCODE_INVALID_OBJECT_DEFINITION),
			 errmsg("%s of table \"%.*s.%.*s\" differs between this node and the origin",
					what, CVG_SLICE_ARGS(theirs->schema), CVG_SLICE_ARGS(theirs->table)),
			 errhint("%s", hint)));
}

/* ERROR unless the key has the same columns in the same order. */
static void
check_key(const CvgDescriptor *ours, const CvgDescriptor *theirs, const CvgTranslation *translation)
{
	bool		same = ours->nkeys == theirs->nkeys;

	for (int i = 0; same && i < ours->nkeys; i++)
		same = translation != NULL ? translation->to[theirs->keycols[i]] == ours->keycols[i] :
			cvg_slice_eq(ours->columns[ours->keycols[i]].name, theirs->columns[theirs->keycols[i]].name);
	if (!same)
		raise_setting_differs(theirs, "key",
							  "Give both tables the same primary key columns in the same order, or name the same key index in converge.replicate().");
}

static void
check_options(const CvgDescriptor *ours, const CvgDescriptor *theirs)
{
	const char *hint = "Call converge.unreplicate() and converge.replicate() with the same options on all nodes.";

	if (ours->on_delete != theirs->on_delete)
		raise_setting_differs(theirs, "option on_delete", hint);
	if (ours->granularity != theirs->granularity)
		raise_setting_differs(theirs, "option granularity", hint);
	if ((ours->flags ^ theirs->flags) & CVG_DESC_KEYLESS)
		raise_setting_differs(theirs, "key", hint);
}

/* The table was replicated here only after the entry had begun.  The next attempt adopts them. */
static void
check_strategies(CvgRel *rel, const CvgDescriptor *theirs)
{
	if (cvg_strategies_differ(theirs, rel, CVG_COLUMNS_ALIKE))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("merge strategies of table \"%.*s.%.*s\" were set while it was not replicated on this node",
						CVG_SLICE_ARGS(theirs->schema), CVG_SLICE_ARGS(theirs->table)),
				 errdetail("They are adopted automatically when this node reconnects to the peer.")));
}

/* Our column with the name and meaning of their column i.  If there is none: ERROR if strict, else -1. */
static int
match_column(const CvgDescriptor *desc, const CvgDescriptor *theirs, int i, bool strict)
{
	const CvgColumn *col = &theirs->columns[i];
	int			at = cvg_descriptor_column_near(desc, col->name, i);
	const CvgColumn *ours = at >= 0 ? &desc->columns[at] : NULL;
	bool		generated = (col->flags & CVG_COL_GENERATED) != 0;
	bool		same_type = ours != NULL && cvg_slice_eq(ours->type_name, col->type_name);
	bool		same_kind = ours != NULL && generated == ((ours->flags & CVG_COL_GENERATED) != 0);

	if (same_type && same_kind && ours->unit == col->unit)
		return at;
	if (!strict)
		return -1;
	if (ours == NULL)
		cvg_raise_column_missing(theirs, col);
	if (!same_type)
		cvg_raise_column_differs(theirs, col, "type", ours->type_name, col->type_name);
	if (!same_kind)
		cvg_raise_column_differs(theirs, col, "kind", cvg_slice_cstring(generated ? "plain" : "generated"),
								 cvg_slice_cstring(generated ? "generated" : "plain"));
	cvg_raise_column_differs(theirs, col, "column group", cvg_slice_cstring("defined one way"),
							 cvg_slice_cstring("another way"));
}

static CvgMap *
new_map(CvgApply *ap, const CvgDescriptor *theirs, bool strict)
{
	CvgMap	   *map = MemoryContextAlloc(ap->xact_mcxt, sizeof(CvgMap));

	*map = (CvgMap) {.strict = strict,.desc = theirs,.theirs = theirs,.next = ap->maps};
	ap->maps = map;
	return map;
}

/*
 * Called in the transaction's memory context.  With a translation, changes arrive in our own definition,
 * without the columns that the other one lacks.
 */
static CvgMap *
make_map(CvgApply *ap, const CvgDescriptor *theirs, CvgStore *store, CvgTranslation *translation, bool strict)
{
	CvgMap	   *map = new_map(ap, theirs, strict);
	CvgRel	   *rel = store->info;
	bool		same = rel->desc->hash == theirs->hash;
	int			matched = 0;

	map->store = store;
	map->translation = translation;
	map->desc = translation != NULL ? rel->desc : theirs;
	map->local = palloc(sizeof(int) * map->desc->ncolumns);
	map->has_unit = palloc0(sizeof(bool) * rel->nunits);
	if (strict && translation != NULL)
	{
		check_options(rel->desc, theirs);
		check_key(rel->desc, theirs, translation);
	}
	else if (strict && !same)
	{
		check_key(rel->desc, theirs, NULL);
		check_options(rel->desc, theirs);
		check_strategies(rel, theirs);
	}
	for (int i = 0; i < map->desc->ncolumns; i++)
	{
		int			at = translation != NULL ? (translation->lacks[i] ? -1 : i) : same ? i : match_column(rel->desc, theirs, i, strict);

		map->local[i] = at;
		matched += at >= 0;
		if (at >= 0 && rel->columns[at].unit >= 0)
			map->has_unit[rel->columns[at].unit] = true;
	}
	map->complete = matched == rel->desc->ncolumns;
	return map;
}

/* ----------------------------------------------------------------
 *		Finding a map
 * ----------------------------------------------------------------
 */

/*
 * Make a map for what a replica has written in its entry seq.  If one description means different
 * columns to different replicas (upgrade/stored_formats/readded_columns.c), the map is for this replica alone.
 */
static CvgMap *
find_map(CvgApply *ap, const CvgDescriptor *desc, CvgStore *store, CvgSlice writer, int64 seq, bool strict)
{
	CvgRel	   *rel = store->info;
	Bitmapset  *foreign = NULL;
	bool		differs = rel->has_former && cvg_readded_foreign(rel->rootid, writer, seq, &foreign);
	MemoryContext old = MemoryContextSwitchTo(ap->xact_mcxt);
	CvgAsOwner	outer = cvg_as_owner(rel->rootid, CVG_SETTINGS_IF_CODE); /* preparing an expression may run parts of it */
	CvgMap	   *map = make_map(ap, desc, store,
							   cvg_translation(store->info, store->estate, desc, foreign, strict),
							   strict);

	cvg_as_owner_end(&outer);
	if (differs)
		map->writer = cvg_slice_copy(writer);
	MemoryContextSwitchTo(old);
	return map;
}

static bool
is_for(const CvgMap *map, CvgSlice writer)
{
	return !map->once && (map->writer.len == 0 || cvg_slice_eq(map->writer, writer));
}

/*
 * Changes to a table that was dropped or unreplicated here are passed over.  A table of that name
 * that was created since is a different one, and has yet to be replicated, unless it is a partition.
 */
static bool
is_gone(const CvgDescriptor *theirs, const CvgPastTable *past)
{
	Oid			here = cvg_relation_named(cvg_slice_string(theirs->schema), cvg_slice_string(theirs->table));

	return !OidIsValid(here) || here == past->relid || OidIsValid(cvg_registered_root(here));
}

/*
 * Changes to a table that this node has yet to replicate wait, unless the others have stopped
 * replicating it meanwhile.  If it is replicated here later, they send all its rows again
 * (schema/notes/replicated_again.h).
 */
static void
await_table(CvgApply *ap, const CvgDescriptor *theirs, CvgPastTable *past)
{
	CvgSlice	table = cvg_numbered_name(theirs->table, theirs->number);
	CvgStamp	since = ap->joining || ap->given_up == NULL ? 0 : ap->given_up(theirs->schema, table, ap->fetch_arg);

	if (since < Max(ap->header.stamp, 1))
		raise_not_replicated(theirs);
	cvg_history_pass_over(theirs->schema, table, since, past);
}

void
cvg_maps_close(CvgApply *ap)
{
	for (; ap->maps != NULL; ap->maps = ap->maps->next)
	{
		if (ap->maps->passed > 0)
			cvg_history_count_skipped(ap->maps->gone, ap->maps->passed);
		if (ap->maps->passed > 0 && ap->maps->writer.len > 0)	/* they used a former key */
			cvg_note_changes_skipped(ap->maps->gone, ap->maps->writer, ap->maps->theirs->hash);
	}
	cvg_stores_close();
}

/* Return the map that this transaction has made for a replica's changes, or NULL. */
static CvgMap *
known_map(CvgApply *ap, const CvgDescriptor *desc, CvgSlice writer)
{
	CvgMap	   *map = ap->maps;

	while (map != NULL && !(map->strict && map->theirs->hash == desc->hash && is_for(map, writer)))
		map = map->next;
	return map;
}

/*
 * Return the replicated table that has a descriptor's name here, or InvalidOid.  That needs no
 * search if the descriptor's map (or NULL) has a table open that is described in the same way.
 */
static Oid
table_of_name(const CvgDescriptor *desc, const CvgMap *map)
{
	if (map != NULL && map->store != NULL && map->store->info->desc->hash == desc->hash)
		return map->store->relid;
	return cvg_rel_named(desc->schema, desc->table);
}

CvgMap *
cvg_map(CvgApply *ap, const CvgDescriptor *desc)
{
	/* rows of a snapshot are as the peer has them now */
	CvgSlice	writer = ap->joining ? cvg_slice_cstring(ap->peer) : ap->header.origin;
	CvgPastTable past;
	CvgMap	   *map = known_map(ap, desc, writer);
	CvgRel	   *rel;
	Oid			relid = ap->joining ? InvalidOid :
		cvg_dropped_predecessor(desc, table_of_name(desc, map), writer, ap->header.stamp);

	if (OidIsValid(relid))
	{
		map = new_map(ap, desc, false); /* for this entry only */
		map->gone = relid;
		return map;
	}
	if (map != NULL)
		return map;
	relid = cvg_rel_named(desc->schema, desc->table);
	/* unreplicate() may commit while we wait for the lock */
	rel = OidIsValid(relid) ? cvg_rel_by_oid(relid) : NULL;
	if (rel == NULL || rel->desc->number != desc->number)
	{
		bool		known = cvg_history_table(desc->schema, cvg_numbered_name(desc->table, desc->number), &past);

		if (!known || (!past.replicated && !is_gone(desc, &past)))
			await_table(ap, desc, &past);
		if (!past.replicated && OidIsValid(relid = cvg_attached_to(ap, past.relid, desc)))
		{
			map = find_map(ap, desc, cvg_store_open(relid), writer, CVG_PRESENT, true);
			map->partition = past.relid;
			return map;
		}
		if (!past.replicated)
		{
			map = new_map(ap, desc, true);
			map->gone = past.relid;
			return map;
		}
		relid = past.relid;
	}
	if (!ap->joining && cvg_is_former_key(relid, desc))
	{
		if (ap->branch != NULL)
			cvg_gate_skip(ap->db, ap->branch, ap->peer, desc);
		map = new_map(ap, desc, true);
		map->gone = relid;
		map->writer = cvg_slice(MemoryContextStrdup(ap->xact_mcxt, cvg_slice_string(writer)), writer.len);
		return map;
	}
	cvg_check_indexes(relid);
	map = find_map(ap, desc, cvg_store_open(relid), writer, ap->joining ? CVG_PRESENT : ap->header.seq, true);
	map->unchecked_until = ap->joining && !ap->resyncing ? 0 : cvg_unchecked_until(relid);

	/* the writer converts its whole rows, which may give another result than converting changes */
	if (map->translation != NULL && !ap->ahead && cvg_translation_converts(map->translation))
		cvg_doubt(relid);
	return map;
}

CvgMap *
cvg_map_loose(CvgApply *ap, const CvgDescriptor *desc, CvgStore *store, bool fetched)
{
	CvgSlice	writer = cvg_slice_cstring(fetched ? ap->peer : ap->db->replica_id);
	CvgMap	   *map;

	for (map = ap->maps; map != NULL; map = map->next)
	{
		/* its rows may have columns that its entries do not have yet */
		if (map->store == store && map->theirs->hash == desc->hash && is_for(map, writer) &&
			!(fetched && map->writer.len > 0))
			return map;
	}
	map = find_map(ap, desc, store, writer, CVG_PRESENT, false);
	map->once = fetched && map->writer.len > 0;
	return map;
}
