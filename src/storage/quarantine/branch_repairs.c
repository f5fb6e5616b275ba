/*-------------------------------------------------------------------------
 *
 * branch_repairs.c
 *	  Which repairs a branch may make.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "storage/quarantine/branch_repairs.h"
#include "utils/lsyscache.h"

/* Does a key pair these two columns? */
static bool
has_pair(const CvgForeignKey *key, AttrNumber referring, AttrNumber referred)
{
	foreach_ptr(CvgKeyPair, pair, key->pairs)
	{
		if (pair->referring == referring && pair->referred == referred)
			return true;
	}
	return false;
}

/*
 * Do only a branch's own rows refer by a key to those that it may write?  That is so if the key, or
 * another with all its columns, pairs the split columns.
 */
static bool
stays_within_branch(const CvgForeignKey *key)
{
	CvgAccess	child = cvg_table_access(key->child);
	CvgAccess	parent = cvg_table_access(key->parent);

	foreach_ptr(CvgForeignKey, wider, cvg_foreign_keys_to(key->parent))
	{
		bool		covers = wider->declared_on == key->declared_on &&
			has_pair(wider, child.split_column, parent.split_column);

		foreach_ptr(CvgKeyPair, pair, key->pairs)
			covers = covers && has_pair(wider, pair->referring, pair->referred);
		if (covers)
			return parent.write == CVG_REACH_OWN;
	}
	return false;
}

/* Does a branch's right to read, or to write, cover all rows that refer by a key? */
static bool
reaches_references(const CvgForeignKey *key, bool writes)
{
	CvgAccess	child = cvg_table_access(key->child);
	CvgReach	reach = writes ? child.write : child.read;

	return !cvg_registration_find(key->child, NULL) || reach == CVG_REACH_ALL ||
		(reach == CVG_REACH_OWN && stays_within_branch(key));
}

/* Raise the error that refuses a repair of a table. */
pg_noreturn static void
refuse_repair(Oid rootid, const char *reason)
{
	ereport(ERROR,
			(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
			 errmsg("permission denied to make this repair of table \"%s\" at a branch",
					get_rel_name(rootid)),
			 errdetail_internal("%s", reason),
			 errhint("Make the repair at an office.")));
}

void
cvg_check_reads_references(const CvgForeignKey *key)
{
	if (cvg_own_branch() != NULL && !reaches_references(key, false))
		refuse_repair(key->parent,
					  psprintf("Rows of table \"%s\" that this branch cannot read may refer to the "
							   "row.", get_rel_name(key->child)));
}

void
cvg_check_may_discard(Oid rootid)
{
	if (cvg_own_branch() == NULL)
		return;
	if (!cvg_table_access(rootid).deletes)
		refuse_repair(rootid, "It removes a row, and branches may not delete rows of the table.");
	foreach_ptr(CvgForeignKey, key, cvg_foreign_keys_to(rootid))
		cvg_check_reads_references(key);
}

bool
cvg_may_remove_rows(Oid rootid)
{
	if (cvg_own_branch() == NULL)
		return true;
	foreach_ptr(CvgForeignKey, key, cvg_foreign_keys_to(rootid))
	{
		if (!reaches_references(key, true))
			return false;
	}
	return cvg_table_access(rootid).deletes;
}
