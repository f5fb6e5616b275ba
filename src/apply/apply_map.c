/*-------------------------------------------------------------------------
 *
 * apply_map.c
 *	  Which column here is which column there.
 *
 * Columns are matched by name.  What decides the outcome of a merge must be
 * the same on both sides: key, types, units, policies.  Where columns differ,
 * what comes is translated (translate.c) by the history of the table here; what
 * that does not explain is an error that says what to change, and the stream
 * waits for that.  A column that only we have is fine: it keeps its value or
 * takes its default.  A column that only the other side has is an error: its
 * values would be lost.
 *
 * Maps live as long as the transaction, which holds a lock on the table.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "apply/apply_int.h"
#include "apply/translate.h"
#include "catalog/column_history.h"
#include "catalog/namespace.h"
#include "catalog/replicated.h"
#include "catalog/table_history.h"
#include "merge/strategies.h"
#include "past/readded.h"
#include "table/relcache.h"
#include "utils/lsyscache.h"

#define SLICE_ARGS(s)	(int) (s).len, (const char *) (s).data

pg_noinline static void
raise_not_replicated(const CvgDescriptor *theirs)
{
	if (OidIsValid(cvg_replicated_oid(theirs->schema, theirs->table)))
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_TABLE),
				 errmsg("table \"%.*s.%.*s\" is another one at the origin",
						SLICE_ARGS(theirs->schema), SLICE_ARGS(theirs->table)),
				 errdetail("There or here it got its name while another one that had been called so was kept under a new name."),
				 errhint("Run the same commands on this node, and call converge.replicate() on both tables.")));
	ereport(ERROR,
			(errcode(ERRCODE_UNDEFINED_TABLE),
			 errmsg("table \"%.*s.%.*s\" is not replicated here",
					SLICE_ARGS(theirs->schema), SLICE_ARGS(theirs->table)),
			 errhint("Create the table if it does not exist, and call converge.replicate() on it. If it is not meant to be replicated, call converge.unreplicate() where it is.")));
}

pg_noinline static void
raise_setting_differs(const CvgDescriptor *theirs, const char *what, const char *hint)
{
	ereport(ERROR,
			(errcode(ERRCODE_INVALID_OBJECT_DEFINITION),
			 errmsg("%s of table \"%.*s.%.*s\" differs between this node and the origin",
					what, SLICE_ARGS(theirs->schema), SLICE_ARGS(theirs->table)),
			 errhint("%s", hint)));
}

pg_noinline static void
raise_column_missing(const CvgDescriptor *theirs, const CvgColumn *col)
{
	ereport(ERROR,
			(errcode(ERRCODE_UNDEFINED_COLUMN),
			 errmsg("table \"%.*s.%.*s\" has no column \"%.*s\" here",
					SLICE_ARGS(theirs->schema), SLICE_ARGS(theirs->table),
					SLICE_ARGS(col->name)),
			 errdetail("The origin has it with type %.*s.", SLICE_ARGS(col->type_name)),
			 errhint("Add the column to the table on this node.")));
}

pg_noinline static void
raise_column_differs(const CvgDescriptor *theirs, const CvgColumn *col,
					 const char *what, CvgSlice here, CvgSlice there)
{
	ereport(ERROR,
			(errcode(ERRCODE_INVALID_OBJECT_DEFINITION),
			 errmsg("column \"%.*s\" of table \"%.*s.%.*s\" differs between this node and the origin",
					SLICE_ARGS(col->name), SLICE_ARGS(theirs->schema),
					SLICE_ARGS(theirs->table)),
			 errdetail("Its %s is %.*s here and %.*s at the origin.", what,
					   SLICE_ARGS(here), SLICE_ARGS(there)),
			 errhint("Make the table definitions equal.")));
}

/* Same key columns in the same order? */
static void
check_key(const CvgDescriptor *ours, const CvgDescriptor *theirs)
{
	bool		same = ours->nkeys == theirs->nkeys;
	int			i;

	for (i = 0; same && i < ours->nkeys; i++)
		same = cvg_slice_eq(ours->columns[ours->keycols[i]].name,
							theirs->columns[theirs->keycols[i]].name);
	if (!same)
		raise_setting_differs(theirs, "the key",
							  "Give both tables the same primary key columns in the same order, or name the same key index in converge.replicate().");
}

static void
check_options(const CvgDescriptor *ours, const CvgDescriptor *theirs)
{
	const char *hint = "Call converge.unreplicate() and converge.replicate() with the same options on all nodes.";

	if (ours->on_delete != theirs->on_delete)
		raise_setting_differs(theirs, "the option on_delete", hint);
	if (ours->granularity != theirs->granularity)
		raise_setting_differs(theirs, "the option granularity", hint);
	if ((ours->flags ^ theirs->flags) & CVG_DESC_KEYLESS)
		raise_setting_differs(theirs, "the key", hint);
}

/*
 * A descriptor with news was passed by while the table was not replicated here.
 * The error ends the connection; the next one begins with the descriptor.
 */
static void
check_strategies(CvgRel *rel, const CvgDescriptor *theirs)
{
	if (cvg_strategies_differ(theirs, rel))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("strategies of table \"%.*s.%.*s\" were set while it was not replicated here",
						SLICE_ARGS(theirs->schema), SLICE_ARGS(theirs->table)),
				 errdetail("They are adopted when the peer is connected to again, which happens by itself.")));
}

/* Do two columns of one name mean the same? */
static bool
columns_agree(const CvgDescriptor *theirs, const CvgColumn *ours,
			  const CvgColumn *col, bool strict)
{
	bool		generated = (ours->flags & CVG_COL_GENERATED) != 0;

	if (!cvg_slice_eq(ours->type_name, col->type_name))
	{
		if (strict)
			raise_column_differs(theirs, col, "type", ours->type_name, col->type_name);
		return false;
	}
	if ((ours->flags ^ col->flags) & CVG_COL_GENERATED)
	{
		if (strict)
			raise_column_differs(theirs, col, "kind",
								 cvg_slice_cstring(generated ? "generated" : "plain"),
								 cvg_slice_cstring(generated ? "plain" : "generated"));
		return false;
	}
	if (ours->unit != col->unit)
	{
		if (strict)
			raise_column_differs(theirs, col, "column group",
								 cvg_slice_cstring("another"), cvg_slice_cstring("another"));
		return false;
	}
	return true;
}

static CvgMap *
make_map(CvgApply *ap, const CvgDescriptor *theirs, CvgStore *store, bool strict)
{
	MemoryContext old = MemoryContextSwitchTo(ap->xact_mcxt);
	CvgMap	   *map = palloc0(sizeof(CvgMap));
	CvgRel	   *rel = store->info;
	bool		same = rel->desc->hash == theirs->hash;
	int			matched = 0;
	int			i;

	map->hash = theirs->hash;
	map->strict = strict;
	map->desc = map->theirs = theirs;
	map->store = store;
	map->local = palloc(sizeof(int) * Max(theirs->ncolumns, 1));
	map->has_unit = palloc0(sizeof(bool) * Max(rel->nunits, 1));
	MemoryContextSwitchTo(old);

	if (strict && !same)
	{
		check_key(rel->desc, theirs);
		check_options(rel->desc, theirs);
		check_strategies(rel, theirs);
	}
	for (i = 0; i < theirs->ncolumns; i++)
	{
		int			at = same ? i : cvg_descriptor_column_near(rel->desc, theirs->columns[i].name, i);

		if (at < 0 && strict)
			raise_column_missing(theirs, &theirs->columns[i]);
		if (at >= 0 && !same && !columns_agree(theirs, &rel->desc->columns[at],
											   &theirs->columns[i], strict))
			at = -1;
		map->local[i] = at;
		if (at >= 0 && rel->columns[at].unit >= 0)
			map->has_unit[rel->columns[at].unit] = true;
		if (at >= 0)
			matched++;
	}
	map->complete = matched == rel->desc->ncolumns;
	map->next = ap->maps;
	ap->maps = map;
	return map;
}

/*
 * A map of our own definition, for changes that are translated into it; of some
 * columns of ours the other definition says nothing.
 */
static CvgMap *
make_translated(CvgApply *ap, const CvgDescriptor *theirs, CvgStore *store,
				CvgTranslation *translation, bool strict)
{
	CvgRel	   *rel = store->info;
	CvgMap	   *map = make_map(ap, rel->desc, store, false);
	int			i;

	map->hash = theirs->hash;
	map->strict = strict;
	map->theirs = theirs;
	map->translation = translation;
	memset(map->has_unit, false, rel->nunits);
	for (i = 0; i < rel->desc->ncolumns; i++)
	{
		if (cvg_translation_lacks(translation, i))
		{
			map->local[i] = -1;
			map->complete = false;
		}
		else if (rel->columns[i].unit >= 0)
			map->has_unit[rel->columns[i].unit] = true;
	}
	return map;
}

/* ----------------------------------------------------------------
 *		Finding a map
 * ----------------------------------------------------------------
 */

/* The translation that is needed, if any; NULL if there is no history. */
static CvgTranslation *
find_translation(CvgApply *ap, const CvgDescriptor *theirs, CvgStore *store, const Bitmapset *foreign,
				 bool strict)
{
	MemoryContext old;
	CvgTranslation *result;

	if (foreign == NULL && cvg_same_definition(store->info->desc, theirs))
		return NULL;
	old = MemoryContextSwitchTo(ap->xact_mcxt);
	result = cvg_translation(store, theirs, foreign, strict);
	MemoryContextSwitchTo(old);
	return result;
}

/*
 * A map for what a replica has written in its entry seq.  Columns of one description may be
 * others for others (past/readded.c): then the map is for this replica alone.
 */
static CvgMap *
find_map(CvgApply *ap, const CvgDescriptor *desc, CvgStore *store, CvgSlice writer, int64 seq, bool strict)
{
	CvgRel	   *rel = store->info;
	Bitmapset  *foreign = NULL;
	bool		differs = rel->has_former && cvg_readded_foreign(rel->rootid, writer, seq, &foreign);
	CvgTranslation *translation = find_translation(ap, desc, store, foreign, strict);
	CvgMap	   *map;

	if (translation == NULL)
		map = make_map(ap, desc, store, strict);
	else
	{
		if (strict)
		{
			check_options(rel->desc, desc);
			cvg_translation_check_key(translation);
		}
		map = make_translated(ap, desc, store, translation, strict);
	}
	if (differs)
		map->writer = cvg_slice(memcpy(MemoryContextAlloc(ap->xact_mcxt, writer.len), writer.data, writer.len),
								writer.len);
	return map;
}

static bool
is_for(const CvgMap *map, CvgSlice writer)
{
	return !map->once && (map->writer.len == 0 || cvg_slice_eq(map->writer, writer));
}

static CvgMap *
make_gone(CvgApply *ap, const CvgDescriptor *theirs, Oid relid)
{
	CvgMap	   *map = MemoryContextAllocZero(ap->xact_mcxt, sizeof(CvgMap));

	map->hash = theirs->hash;
	map->strict = true;
	map->desc = map->theirs = theirs;
	map->gone = relid;
	map->next = ap->maps;
	ap->maps = map;
	return map;
}

/*
 * What was written to a table that is dropped or unreplicated here is passed
 * over, as this node has passed it by; one of that name that was made since is
 * another table, which is to be replicated.
 */
static bool
is_gone(const CvgDescriptor *theirs, const CvgPastTable *past)
{
	char	   *schema = pnstrdup((const char *) theirs->schema.data, theirs->schema.len);
	char	   *table = pnstrdup((const char *) theirs->table.data, theirs->table.len);
	Oid			nsp = get_namespace_oid(schema, true);
	Oid			here = OidIsValid(nsp) ? get_relname_relid(table, nsp) : InvalidOid;

	return !OidIsValid(here) || here == past->relid || cvg_registration_find(here, NULL);
}

/*
 * A table that this node is still to replicate: its changes wait, unless the others have
 * given it up meanwhile.  If it is replicated here one day, they say all rows again (past/notes.h).
 */
static void
await_table(CvgApply *ap, const CvgDescriptor *theirs, CvgPastTable *past)
{
	CvgSlice	table = cvg_numbered_name(theirs->table, theirs->number);
	CvgStamp	since = ap->joining ? 0 : ap->given_up(theirs->schema, table, ap->fetch_arg);

	if (since < Max(ap->header.stamp, 1))
		raise_not_replicated(theirs);
	cvg_history_pass_over(theirs->schema, table, since, past);
}

void
cvg_maps_note_passed(CvgApply *ap)
{
	CvgMap	   *map;

	for (map = ap->maps; map != NULL; map = map->next)
	{
		if (map->passed > 0)
			cvg_history_passed(map->gone, map->passed);
	}
}

CvgMap *
cvg_map(CvgApply *ap, const CvgDescriptor *desc)
{
	/* rows of a snapshot are as the peer has them now */
	CvgSlice	writer = ap->joining ? cvg_slice_cstring(ap->peer) : ap->header.origin;
	CvgPastTable past;
	CvgMap	   *map;
	CvgRel	   *rel;
	Oid			relid;

	for (map = ap->maps; map != NULL; map = map->next)
	{
		if (map->strict && map->hash == desc->hash && is_for(map, writer))
			return map;
	}
	relid = cvg_rel_named(desc->schema, desc->table);
	/* unreplicate() may commit while we wait for the lock */
	rel = OidIsValid(relid) ? cvg_rel_by_oid(relid) : NULL;
	/* our descriptions have numbers once all members can read them */
	if (rel == NULL || !cvg_history_counts() || rel->desc->number != desc->number)
	{
		bool		known = cvg_history_table(desc->schema, cvg_numbered_name(desc->table, desc->number), &past);

		if (!known || (!past.replicated && !is_gone(desc, &past)))
			await_table(ap, desc, &past);
		if (!past.replicated)
			return make_gone(ap, desc, past.relid);
		relid = past.relid;
	}
	cvg_check_order(relid);
	return find_map(ap, desc, cvg_store_open(relid), writer, ap->joining ? CVG_PRESENT : ap->header.seq, true);
}

CvgMap *
cvg_map_loose(CvgApply *ap, const CvgDescriptor *desc, CvgStore *store, bool fetched)
{
	CvgSlice	writer = cvg_slice_cstring(fetched ? ap->peer : ap->db->replica_id);
	CvgMap	   *map;

	for (map = ap->maps; map != NULL; map = map->next)
	{
		/* its rows may have columns that its entries do not have yet */
		if (map->store == store && map->hash == desc->hash && is_for(map, writer) &&
			!(fetched && map->writer.len > 0))
			return map;
	}
	map = find_map(ap, desc, store, writer, CVG_PRESENT, false);
	map->once = fetched && map->writer.len > 0;
	return map;
}
