/*-------------------------------------------------------------------------
 *
 * branch_writes.c
 *	  Which changes a branch may make.
 *
 * In users' tables, the terms decide.  Of our own tables, a branch may write only its own marks of
 * sequences and its own notes, each of the kinds that are listed here.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/incarnation.h"
#include "core/log/label.h"
#include "mb/pg_wchar.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/branch_users.h"
#include "node/catalog/branch_writes.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/terms.h"
#include "utils/lsyscache.h"

/* One of our replicated tables of which a branch may write some rows. */
typedef struct OpenTable
{
	const char *name;
	const char *author;			/* the key column that begins with the writer's replica id */
	bool		updates;		/* may a row be updated? */
	const char *kinds[6];		/* the values that the column "kind" may have */
} OpenTable;

static const OpenTable open_tables[] = {
	{"notes", "id", false, {"forgetting", "key_answer", "partition_removed"}},
	{"sequence_marks", "replica_id", true, {"reserved", "drawn", "day", "blocks", "joined"}},
};

/* Is this a descriptor of one of our tables?  With a name: of that one? */
static bool
is_our_table(const CvgDescriptor *desc, const char *name)
{
	return cvg_slice_eq(desc->schema, cvg_slice_cstring(CVG_SCHEMA)) &&
		(name == NULL || cvg_slice_eq(desc->table, cvg_slice_cstring(name)));
}

/* Does a change carry an allowed kind?  Only an insert has to carry one. */
static bool
has_open_kind(const OpenTable *table, const CvgDescriptor *desc, const CvgChange *change)
{
	int			column = cvg_descriptor_column(desc, cvg_slice_cstring("kind"));

	for (int i = 0; i < change->ncolumns; i++)
	{
		if (change->cols[i] != column)
			continue;
		for (const char *const *kind = table->kinds; *kind != NULL; kind++)
		{
			if (cvg_slice_eq(change->values[i].bytes, cvg_slice_cstring(*kind)))
				return true;
		}
		return false;
	}
	return change->op != CVG_OP_INSERT;
}

/* May the branch make this change, whose descriptor has this index, to one of our tables? */
static bool
may_write_ours(const char *name, const CvgDescriptor *desc, int index, CvgSlice bytes)
{
	static CvgChange change;
	const CvgDescriptor **descs = palloc_array(const CvgDescriptor *, index + 1);
	CvgReader	r = cvg_reader(bytes);

	/* a named branch hands in what unique_everywhere(), unique_here() and set_copies() wrote */
	if (cvg_is_suspended(CVG_WRITE_TERMS) &&
		(is_our_table(desc, "guards") || is_our_table(desc, "placement")))
		return true;
	descs[index] = desc;
	if (cvg_change_decode(&r, descs, index + 1, &change, NULL) != CVG_OK)
		return false;
	pfree(descs);
	for (const OpenTable *t = open_tables; t < open_tables + lengthof(open_tables); t++)
	{
		int			column = cvg_descriptor_column(desc, cvg_slice_cstring(t->author));
		CvgSlice	author;
		const uint8 *colon;

		if (!is_our_table(desc, t->name) || column < 0 || desc->columns[column].keypos == 0)
			continue;
		author = change.keys[desc->columns[column].keypos - 1].bytes;
		colon = author.len > 0 ? memchr(author.data, ':', author.len) : NULL;
		author.len = colon != NULL ? (size_t) (colon - author.data) : author.len;
		return cvg_is_incarnation(author, cvg_slice_cstring(name)) &&
			(t->updates || change.op != CVG_OP_UPDATE) && has_open_kind(t, desc, &change);
	}
	return false;
}

/* Was the table of a descriptor dropped? */
static bool
is_dropped(const CvgDescriptor *desc)
{
	CvgPastTable table;

	return cvg_history_table(desc->schema, cvg_numbered_name(desc->table, desc->number), &table) &&
		!table.replicated && get_rel_name(table.relid) == NULL;
}

const char *
cvg_offence_text(CvgOffence offence, const char *name, const CvgDescriptor *desc)
{
	if (offence == CVG_NO_OFFENCE)
		return NULL;
	return psprintf(offence == CVG_OFFENCE_TABLE ? "Branch \"%s\" may not write to table \"%s\"." :
					offence == CVG_OFFENCE_ROW ?
					"Branch \"%s\" may write only its own rows of table \"%s\"." :
					"Branch \"%s\" may not delete rows of table \"%s\".",
					name, cvg_slice_string(desc->table));
}

const char *
cvg_branch_forbids(const char *name, const CvgDescriptor *desc, CvgSlice change)
{
	CvgReader	r = cvg_reader(change);
	int			index = cvg_change_head(&r, NULL, NULL);
	CvgOffence	offence;
	CvgRule		rule;

	if (is_our_table(desc, NULL))
		return may_write_ours(name, desc, index, change) ? NULL :
			psprintf("Branch \"%s\" may not make this change to table \"converge.%s\".", name,
					 cvg_slice_string(desc->table));
	rule = cvg_branch_rule(name, desc);
	offence = cvg_gate_test_change(&rule, change, desc->on_delete);

	/* honest late writes have such changes, and no node stores them */
	if (offence != CVG_NO_OFFENCE && is_dropped(desc))
		return NULL;
	return cvg_offence_text(offence, name, desc);
}

/* Return what a change's label means, after a space, if that is why the branch may not make it. */
static const char *
explain_label(const char *name, const CvgDescriptor *desc, CvgSlice change)
{
	CvgRule		rule = cvg_branch_rule(name, desc);
	CvgReader	r = cvg_reader(change);
	CvgSlice	text = {0};
	CvgLabel	label;

	if (rule.type != CVG_SPLIT_LABEL ||
		cvg_gate_test_change(&rule, change, desc->on_delete) != CVG_OFFENCE_ROW)
		return "";
	(void) cvg_change_head(&r, NULL, NULL);
	for (int i = 0; i < rule.keypos; i++)
		text = cvg_get_value(&r).bytes;
	label = cvg_label_parse(text);
	return label.kind == CVG_LABEL_NULL ?
		" This row, or the one that it hangs on, has no value that says whose it is." :
		label.kind != CVG_LABEL_OWNED ?
		" This row would be only for offices, as when its parents are those of different shops." :
		psprintf(" This row belongs to %s.",
				 pg_any_to_server(cvg_slice_string(label.owner), (int) label.owner.len, PG_UTF8));
}

bool
cvg_own_write_passes(const char *name, const CvgDescriptor *desc, CvgSlice change)
{
	const char *reason = cvg_branch_forbids(name, desc, change);

	/* setval() and NOTIFY act on this node only */
	if (reason == NULL || cvg_is_worker() || is_our_table(desc, "sequence_marks") ||
		is_our_table(desc, "notices"))
		return reason == NULL;
	if (is_our_table(desc, NULL))
		cvg_check_office(CVG_TASK_OUR_TABLES);
	ereport(ERROR,
			(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
			 errmsg("permission denied for table %.*s at this branch", CVG_SLICE_ARGS(desc->table)),
			 errdetail_internal("%s%s", reason, explain_label(name, desc, change)),
			 errhint("See converge.branch_tables and converge.branches.")));
}
