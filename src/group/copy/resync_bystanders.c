/*-------------------------------------------------------------------------
 *
 * resync_bystanders.c
 *	  Finding the tables that the commands of a resync do not affect.
 *
 * A resync runs the DDL commands that this node has missed in the transaction that merges the
 * peer's rows (resync_merge.c).  The locks of those commands last until the merge ends, and keep
 * readers out too.  So the rows of the other tables, which may be most, are merged before the
 * commands.
 *
 * Such a table is a *bystander*: the commands have not locked it, and cannot have changed in
 * another way which rows it accepts.  Only running the commands shows that, so the merge runs them
 * once, rolls back, and starts again with the list.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "core/log/wire.h"
#include "group/copy/resync_bystanders.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/meta.h"
#include "node/catalog/resyncs.h"
#include "storage/lmgr.h"
#include "storage/merge/strategies.h"
#include "storage/table/user_tables.h"

/* A table whose rows can be merged before the commands. */
typedef struct Bystander
{
	uint64		theirs;			/* the hash of the peer's descriptor */
	uint64		ours;			/* the hash of our descriptor after the commands */
	Oid			relid;
} Bystander;

/*
 * Does a table use functions, or user-defined types such as domains?  Commands can change those
 * without locking the table.
 */
static bool
depends_on_others(const CvgRel *rel)
{
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		Oid			type = rel->columns[i].codec.type;
		Oid			element = get_element_type(type);
		char		kind = get_typtype(OidIsValid(element) ? element : type);

		if (type >= FirstNormalObjectId && kind != TYPTYPE_BASE && kind != TYPTYPE_ENUM)
			return true;
	}
	return cvg_table_runs_code(rel->relid);
}

/* Do we hold a lock as strong as DDL takes on a table or on one of its partitions? */
static bool
is_locked(Oid relid)
{
	bool		locked = false;

	cvg_foreach_relation(member, cvg_lock_table_tree(relid, AccessShareLock), NoLock)
		locked |= CheckRelationLockedByMe(member, ShareUpdateExclusiveLock, true);
	return locked;
}

/*
 * Return the local table for a peer's descriptor if it is a bystander, or else NULL.  The tables of
 * schema converge never are, because their rows are about the objects of commands.
 */
static CvgRel *
bystander_of(const CvgDescriptor *desc)
{
	Oid			relid = cvg_rel_named(desc->schema, desc->table);
	CvgRel	   *rel = OidIsValid(relid) ? cvg_rel_by_oid(relid) : NULL;

	if (rel == NULL || rel->desc->number != desc->number ||
		cvg_slice_eq(desc->schema, cvg_slice_cstring(CVG_SCHEMA)) || is_locked(relid) ||
		depends_on_others(rel))
		return NULL;
	return rel;
}

List *
cvg_bystanders_find(const char *peer, MemoryContext mcxt)
{
	CvgSpoolCursor cursor = {peer, CVG_SPOOL_TABLES};
	List	   *bystanders = NIL;
	CvgSlice	message;

	Assert(IsTransactionState());
	while (cvg_spool_next(&cursor, &message))
	{
		CvgSlice	bytes = cvg_slice(message.data + 1, message.len - 1);
		uint32		seal = 0;
		const CvgDescriptor *desc = NULL;
		MemoryContext old;
		CvgRel	   *rel;

		if (message.data[0] == CVG_MESSAGE_DESCRIPTOR && cvg_unseal(&bytes, &seal, NULL) == CVG_OK)
			desc = cvg_descriptor_lookup(cvg_descriptor_hash(bytes));

		/* a table with a new merge strategy waits: that is adopted only after the commands */
		if (desc == NULL || cvg_strategies_newer(desc, CVG_COLUMNS_BY_NAME) ||
			(rel = bystander_of(desc)) == NULL)
			continue;
		old = MemoryContextSwitchTo(mcxt);
		bystanders = lappend(bystanders, palloc_object(Bystander));
		*(Bystander *) llast(bystanders) = (Bystander) {desc->hash, rel->desc->hash, rel->relid};
		MemoryContextSwitchTo(old);
	}
	return bystanders;
}

List *
cvg_bystanders_confirm(List *bystanders)
{
	ListCell   *lc;

	foreach(lc, bystanders)
	{
		const Bystander *bystander = lfirst(lc);
		CvgRel	   *rel = bystander_of(cvg_descriptor_lookup(bystander->theirs));

		if (rel == NULL || rel->relid != bystander->relid || rel->desc->hash != bystander->ours)
			bystanders = foreach_delete_current(bystanders, lc);
	}
	return bystanders;
}

bool
cvg_is_bystander(List *bystanders, uint64 descriptor)
{
	foreach_ptr(Bystander, bystander, bystanders)
	{
		if (bystander->theirs == descriptor)
			return true;
	}
	return false;
}
