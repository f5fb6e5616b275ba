/*-------------------------------------------------------------------------
 *
 * gate.c
 *	  The gate: an office's test of the entries that a branch sends.
 *
 * node/catalog/branch_writes.c tests the key that a change names.  This file also makes sure that
 * the row is stored under that key, whatever descriptor and values a branch has forged.
 *
 * A branch that was restored or away may have written under a former key or former options.  Each
 * node skips such changes, and the branch sends its rows again (schema/history/former_key.c).  It
 * can do so only for its own rows, so the gate still wants proof that the row is its own.  Such a
 * change waits until the branch has the new key (cvg_gate_skip()).
 *
 * For one entry, a named branch (node/catalog/recovery.h) may write all that it reads.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "core/log/incarnation.h"
#include "core/row/move_marks.h"
#include "node/backend/error_causes.h"
#include "node/backend/scope.h"
#include "node/catalog/branch_writes.h"
#include "node/catalog/commands.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/notes.h"
#include "node/catalog/recovery.h"
#include "node/catalog/terms.h"
#include "node/peer/branch_peers.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/sql.h"
#include "replication/branch/gate.h"
#include "replication/schema_calls.h"
#include "storage/log/attach.h"
#include "storage/loss/lost_row.h"
#include "storage/merge/strategies.h"
#include "storage/rows/lookup.h"
#include "storage/table/relcache.h"

/* A descriptor that has passed, and cvg_terms_version() at that time. */
typedef struct Passed
{
	uint64		hash;
	uint64		version;
} Passed;

/* Raise the error that refuses an entry. */
static void
refuse(const char *branch, const char *reason)
{
	ereport(ERROR,
			(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
			 cvg_errcause(CVG_CAUSE_BRANCH_REFUSED),
			 errmsg("transaction of branch \"%s\" is refused", branch),
			 errdetail_internal("%s", reason),
			 errhint("Give the branch that right again, or call "
					 "converge.reinitialize_branches() for it.")));
}

/* Refuse an entry for something about a table that no honest branch sends. */
static void
refuse_forged(const char *branch, const CvgDescriptor *desc, const char *what)
{
	refuse(branch, psprintf("It has %s for table \"%s\".", what, cvg_slice_string(desc->table)));
}

const char *
cvg_gated_peer(const char *replica_id)
{
	static char name[CVG_NAME_LEN];
	static bool is_branch = false;
	static uint64 version = 0;
	CvgSlice	node = cvg_incarnation_node(cvg_slice_cstring(replica_id));

	cvg_terms_refresh();
	if (version != cvg_terms_version() || !cvg_slice_eq(node, cvg_slice_cstring(name)))
	{
		uint64		now = cvg_terms_version();

		version = 0;
		cvg_id_copy(name, node);
		is_branch = cvg_node_is_branch(name);
		version = now;
	}
	return is_branch ? name : NULL;
}

/* Is this the entry in which a named branch hands in: the first of a new replica id? */
static bool
is_named_hand_in(const char *branch, const CvgEntryHeader *header)
{
	return header->prev_seq == 0 && header->stamp > cvg_branch_find(branch)->order.ordered_at &&
		cvg_branch_is_named(branch);
}

void
cvg_gate_origin(CvgDb *db, const char *branch, const CvgEntryHeader *header, const CvgBody *body)
{
	if (!cvg_gate_is_author(cvg_slice_cstring(branch), header->origin, body))
		refuse(branch, "It claims to be that of another node.");
	if (!cvg_seqs_are_possible(header->seq, body->deps) || !cvg_seqs_are_possible(0, body->moved))
		refuse(branch, "It has too high a number, or names an entry that has.");
	if (cvg_branch_find(branch) == NULL)
		refuse(branch, "converge.add_branch() has not declared the branch.");
	cvg_branch_check_id(db, branch, header->origin);
	cvg_suspend_in_transaction(CVG_WRITE_TERMS, is_named_hand_in(branch, header));
}

/* Return the table of a descriptor, or refuse the entry if this node has never had it. */
static CvgPastTable
table_of(const char *branch, const CvgDescriptor *desc)
{
	CvgPastTable table;

	if (!cvg_history_table(desc->schema, cvg_numbered_name(desc->table, desc->number), &table))
		refuse(branch, psprintf("This node has no table \"%s\".", cvg_slice_string(desc->table)));
	return table;
}

void
cvg_gate_entry(CvgDb *db, const char *branch, const CvgBody *body,
			   const CvgDescriptor *const *descs, CvgSlice stable)
{
	if (!cvg_gate_is_open(body, stable, cvg_slice_cstring(db->replica_id), cvg_committed_seq(db)))
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("transaction of branch \"%s\" builds on what this node does not have",
						branch)));
	for (int i = 0; i < body->ndescriptors; i++)
	{
		if (!descs[i]->has_strategies)
			continue;
		(void) table_of(branch, descs[i]);
		if (cvg_strategies_newer(descs[i], CVG_COLUMNS_BY_NAME))
			refuse_forged(branch, descs[i], "a new strategy");
	}
}

/*
 * Test that a descriptor under which rows are written is one that its table can have had.  Only
 * that of a change, which can be skipped, may have former options.
 */
static void
test_descriptor(const char *branch, const CvgDescriptor *desc, bool is_of_change)
{
	static Passed cache[64];
	Passed	   *passed = &cache[desc->hash % lengthof(cache)];
	uint64		version = cvg_terms_version();
	CvgPastTable table;
	const CvgRel *ours;

	if (desc->hash == passed->hash && version == passed->version)
		return;
	table = table_of(branch, desc);
	ours = table.replicated ? cvg_rel_by_oid(table.relid) : NULL;
	if (ours != NULL && desc->hash != ours->desc->hash &&
		cvg_slice_eq(desc->schema, cvg_slice_cstring(CVG_SCHEMA)))
		refuse_forged(branch, desc, "other columns");
	if (ours == NULL ||
		(desc->on_delete == ours->desc->on_delete && desc->granularity == ours->desc->granularity))
		*passed = (Passed) {desc->hash, version};
	else if (!is_of_change || !cvg_is_former_key(table.relid, desc))
		refuse_forged(branch, desc, "other options");
}

/*
 * Do the columns of a whole row have the split column, and a value in it that the branch may write?
 * Without it, the row would get the column's default.
 */
static bool
has_own_value(const CvgRule *rule, const CvgDescriptor *desc, int ncolumns, const int *cols,
			  const CvgValue *values)
{
	if (rule->write != CVG_REACH_OWN)
		return true;
	for (int i = 0; rule->keypos > 0 && i < ncolumns; i++)
	{
		if (cols[i] == desc->keycols[rule->keypos - 1])
			return cvg_rule_owns(rule, values[i]);
	}
	return false;
}

/*
 * Is this the insert of an own row, under a key from before its table was split?  That key may name
 * the row of another branch, so raise an ERROR, to be retried, until all offices will skip it.
 */
static bool
is_insert_before_split(const char *branch, const CvgDescriptor *desc, const CvgChange *change)
{
	CvgRule		rule = cvg_branch_rule(branch, desc);
	CvgPastTable table;
	CvgDot		set;
	bool		is_own = false;

	if (rule.write != CVG_REACH_OWN || rule.keypos != 0 || change->op != CVG_OP_INSERT ||
		!cvg_rowstate_alive(change->state, desc->on_delete))
		return false;
	for (int i = 0; i < change->ncolumns; i++)
		is_own |= change->cols[i] + 1 == rule.column && cvg_rule_owns(&rule, change->values[i]);
	table = table_of(branch, desc);
	if (!is_own || !table.replicated || !cvg_is_former_key(table.relid, desc))
		return false;
	set = cvg_table_access(table.relid).set;
	if (!cvg_clock_is_at_offices(cvg_db(),
								 cvg_make_clock(&(CvgClockEntry) {set.replica, set.stamp}, 1)))
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("transaction of branch \"%s\" waits until all offices have split table "
						"\"%s\"", branch, cvg_slice_string(desc->table))));
	return true;
}

bool
cvg_gate_keeps_row(const char *branch, const CvgDescriptor *desc, const CvgChange *change)
{
	CvgRule		rule;

	if (change->op != CVG_OP_DELETE)
		return false;
	rule = cvg_branch_rule(branch, desc);
	return cvg_gate_test(&rule, change->op, change->key, change->state, desc->on_delete) ==
		CVG_OFFENCE_DISCARD;
}

/*
 * Record the row that a tombstone of a named branch is about to remove.  The write that went with
 * that delete, such as a copy into an archive, may be lost.  A move has its own records.
 */
static void
record_deleted_row(const CvgDescriptor *desc, const CvgChange *change)
{
	Oid			relid = cvg_history_oid(desc->schema, cvg_numbered_name(desc->table, desc->number));
	CvgRel	   *root = OidIsValid(relid) ? cvg_rel_by_oid(relid) : NULL;
	CvgFetchAnswer ours = {0};
	CvgBuf		key = cvg_new_buf();
	CvgBuf		merged = cvg_new_buf();
	Relation	table;
	CvgLoss		loss;
	int			nest;

	if (root == NULL || root->desc->hash != desc->hash ||
		cvg_slice_eq(desc->schema, cvg_slice_cstring(CVG_SCHEMA)))
		return;
	if (desc->nkeys == 0)
		cvg_rowstate_birth_bytes(change->state, &key);
	nest = cvg_rel_codec_enter(root);
	cvg_row_lookup(root, desc->nkeys == 0 ? cvg_buf_slice(&key) : change->key, &ours);
	if (ours.found == 1 && cvg_rowstate_merge(ours.state, change->state, &merged) == CVG_OK &&
		!cvg_rowstate_alive(cvg_buf_slice(&merged), desc->on_delete) &&
		!cvg_has_moved_away(change->state, ours.state))
	{
		table = table_open(relid, AccessShareLock);
		loss = cvg_lost_row(table, CVG_LOSS_DELETED, change->key, ours.state, ours.image,
							cvg_slice(NULL, 0));
		loss.acknowledged = true;
		(void) cvg_loss_record(&loss);
		table_close(table, NoLock);
	}
	cvg_codec_leave(nest);
}

void
cvg_gate_change(const char *branch, const CvgDescriptor *desc, const CvgChange *change,
				CvgSlice bytes, bool is_first)
{
	const char *reason = cvg_branch_forbids(branch, desc, bytes);
	CvgRule		rule;

	if (reason != NULL && !cvg_gate_keeps_row(branch, desc, change))
	{
		if (is_insert_before_split(branch, desc, change))
			return;
		refuse(branch, reason);
	}
	if (is_first)
		test_descriptor(branch, desc, true);
	if (cvg_is_suspended(CVG_WRITE_TERMS) && !cvg_rowstate_alive(change->state, desc->on_delete))
		record_deleted_row(desc, change);
	if (change->op != CVG_OP_INSERT || !cvg_rowstate_alive(change->state, desc->on_delete))
		return;
	rule = cvg_branch_rule(branch, desc);
	if (!has_own_value(&rule, desc, change->ncolumns, change->cols, change->values))
		refuse_forged(branch, desc, "a row without its split column");
}

void
cvg_gate_skip(CvgDb *db, const char *branch, const char *replica_id, const CvgDescriptor *desc)
{
	CvgMemberSlot member;
	bool		has_keys = cvg_member_get(db, branch, &member) &&
		strcmp(member.replica_id, replica_id) == 0 &&
		(cvg_peer_get(db, branch).verdicts & CVG_VERDICT_AHEAD) == 0;

	foreach_ptr(char, id, list_concat(cvg_note_ids("key_change"), cvg_note_ids("options")))
	{
		CvgClockEntry note = {cvg_command_dot(id).replica, cvg_command_stamp(id)};

		has_keys = has_keys && cvg_clock_is_at(db, cvg_make_clock(&note, 1), replica_id);
	}
	if (!has_keys)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("transaction of branch \"%s\" waits until the branch has the new key or "
						"options of table \"%s\"", branch, cvg_slice_string(desc->table))));
}

bool
cvg_gate_fetched(const char *branch, const CvgDescriptor *desc, const CvgChange *change,
				 const CvgFetchAnswer *row)
{
	CvgImage   *image = palloc_object(CvgImage);
	const CvgDescriptor *theirs = cvg_descriptor_of_image(row->image);
	CvgRule		rule = cvg_branch_rule(branch, desc);

	/* an honest branch may have got an office's delete since its change */
	if (cvg_gate_test(&rule, CVG_OP_UPDATE, change->key, row->state, desc->on_delete) !=
		CVG_NO_OFFENCE)
		return false;
	if (row->image.len == 0)
		return true;
	if (theirs == NULL || cvg_image_decode(row->image, image, NULL) != CVG_OK ||
		table_of(branch, theirs).relid != table_of(branch, desc).relid)
		refuse_forged(branch, desc, "a row of another table");
	test_descriptor(branch, theirs, false);
	rule = cvg_branch_rule(branch, theirs);
	if (image->ncolumns > 0 &&
		!has_own_value(&rule, theirs, image->ncolumns, image->cols, image->values))
		refuse(branch, cvg_offence_text(CVG_OFFENCE_ROW, branch, desc));
	return true;
}

void
cvg_gate_delete(const char *branch, const CvgDescriptor *desc)
{
	if (!cvg_slice_eq(desc->schema, cvg_slice_cstring(CVG_SCHEMA)) &&
		!cvg_branch_rule(branch, desc).deletes)
		refuse(branch, cvg_offence_text(CVG_OFFENCE_DELETE, branch, desc));
}
