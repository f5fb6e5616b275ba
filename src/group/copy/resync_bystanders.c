/*-------------------------------------------------------------------------
 *
 * resync_bystanders.c
 *	  The tables that the commands of a gap do not concern.
 *
 * The locks of commands last until a merge ends, and keep readers out too.  So the rows of the
 * other tables, which may be most, are merged before them.  A table is such a bystander if the
 * commands have not locked it, and cannot have changed in another way which rows it takes.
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

typedef struct Bystander
{
	uint64		theirs;			/* hashes of descriptions */
	uint64		ours;
	Oid			relid;
} Bystander;

/* Functions and domains are changed without a lock on the tables that use them. */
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

static bool
is_locked(Oid relid)
{
	bool		locked = false;

	cvg_foreach_relation(member, cvg_table_tree(relid, AccessShareLock), NoLock)
		locked |= CheckRelationLockedByMe(member, ShareUpdateExclusiveLock, true);
	return locked;
}

/* The table of a description, if it is a bystander.  Our own rows are about objects of commands. */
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

	while (cvg_spool_next(&cursor, &message))
	{
		CvgSlice	bytes = cvg_slice(message.data + 1, message.len - 1);
		uint32		seal = 0;
		const CvgDescriptor *desc = NULL;
		MemoryContext old;
		CvgRel	   *rel;

		if (message.data[0] == CVG_MESSAGE_DESCRIPTOR && cvg_unseal(&bytes, &seal, NULL) == CVG_OK)
			desc = cvg_descriptor_lookup(cvg_descriptor_hash(bytes));
		if (desc == NULL || cvg_strategies_news(desc, CVG_COLUMNS_BY_NAME) ||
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
