/*-------------------------------------------------------------------------
 *
 * colliding_keys.c
 *	  Refusing a key for which the sequence of another node can generate the same numbers.
 *
 * Two rows with one key are the same row, so one would replace the other.  That can happen on a
 * manually configured node that has other nodes, but no sequence offset or that of a peer.  It
 * cannot if the key has a column that tells the nodes apart, or if users have set the sequences
 * apart themselves; we ask the peers about theirs.  colliding_keys.sql has both tests.
 *
 * We check when a table is replicated, and when a command brings a sequence into its key
 * (schema/ddl/numbered_keys.c).  A key that has one already stays, and so does what another node's
 * command makes.  converge.check() reports those.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "node/backend/scope.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/sql/sql.h"
#include "schema/ids/colliding_keys.h"
#include "schema/ids/uses.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/table_check.h"
#include "schema/run/run_command.h"
#include "schema/send/peer_objects.h"
#include "storage/log/identity.h"
#include "utils/lsyscache.h"

/* A sequence from which a column of a key takes its values. */
typedef struct KeySequence
{
	CvgSequenceUse use;
	Oid			index;
} KeySequence;

bool
cvg_keys_may_collide(void)
{
	/* creating or joining a group gives the node an offset before it takes writes */
	return cvg_shared != NULL && !cvg_is_worker() && !cvg_command_is_foreign() &&
		!cvg_is_suspended(CVG_REPLICATE_FOLLOW_UP) && cvg_extension_exists() &&
		cvg_has_own_name() &&
		(cvg_own_numbers().number == 0 || cvg_own_state() == CVG_NODE_UNLISTED) &&
		cvg_has_other_nodes();
}

List *
cvg_add_key_sequences(List *found, Oid index)
{
	Relation	rel = OidIsValid(index) ? try_relation_open(index, AccessShareLock) : NULL;

	if (rel == NULL)
		return found;
	foreach_ptr(CvgSequenceUse, use,
				cvg_uses_of_tables(list_make1_oid(rel->rd_index->indrelid), InvalidOid))
	{
		for (int i = 0; use->certain && i < IndexRelationGetNumberOfKeyAttributes(rel); i++)
		{
			if (rel->rd_index->indkey.values[i] != use->attnum)
				continue;
			found = lappend(found, palloc_object(KeySequence));
			*(KeySequence *) llast(found) = (KeySequence) {*use, index};
		}
	}
	relation_close(rel, AccessShareLock);
	return found;
}

Oid
cvg_likely_key(Oid relid)
{
	Relation	rel = try_relation_open(relid, AccessShareLock);
	Oid			index = rel != NULL ? cvg_best_key(rel) : InvalidOid;

	if (rel != NULL)
		relation_close(rel, AccessShareLock);
	return index;
}

/* Does a list of KeySequences have this sequence? */
static bool
has_sequence(List *sequences, Oid sequence)
{
	foreach_ptr(KeySequence, key, sequences)
	{
		if (key->use.sequence == sequence)
			return true;
	}
	return false;
}

/* ERROR if one of the peers, whose facts are given, has this node's sequence offset. */
static void
refuse_taken_offset(const KeySequence *key, const char *peers)
{
	int			number = cvg_own_numbers().number;
	char	   *peer = cvg_trusted_text("SELECT p ->> 'peer' FROM jsonb_array_elements($1::jsonb) p"
										" WHERE p #> '{numbers,0}' = to_jsonb($2)", "si", peers,
										number);

	if (peer != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("key of table \"%s\" can get the same values on other nodes",
						get_rel_name(key->use.relid)),
				 errdetail("Node \"%s\" has sequence offset %d too. Rows with equal keys would "
						   "replace each other.", peer, number),
				 errhint("Call converge.own_sequences() with a number that no other node has.")));
}

void
cvg_refuse_collisions(List *sequences, List *before)
{
	char	   *peers = NULL;

	foreach_ptr(KeySequence, key, sequences)
	{
		if (has_sequence(before, key->use.sequence) ||
			cvg_trusted_sql("SELECT WHERE converge_internal.key_tells_nodes_apart($1)", "o",
							key->index) > 0)
			continue;
		if (peers == NULL)
			peers = cvg_ask_about_peers("about its sequences");
		if (cvg_own_numbers().number != 0)
			refuse_taken_offset(key, peers);
		else if (cvg_trusted_sql("SELECT WHERE converge_internal.sequence_is_apart($1, $2::jsonb)",
								 "os", key->use.sequence, peers) == 0)
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("key of table \"%s\" can get the same values on other nodes",
							get_rel_name(key->use.relid)),
					 errdetail("Column \"%s\" takes them from sequence %s, and this node has no "
							   "sequence offset. Rows with equal keys would replace each other.",
							   get_attname(key->use.relid, key->use.attnum, false),
							   cvg_qualified_name(key->use.sequence)),
					 errhint(CVG_SHARE_HINT)));
	}
}

void
cvg_ids_check_keys(List *tables)
{
	List	   *sequences = NIL;

	foreach_oid(relid, cvg_keys_may_collide() ? tables : NIL)
	{
		CvgRegistration reg;

		sequences = cvg_add_key_sequences(sequences,
										  cvg_registration_find(relid, &reg) ?
											  reg.key_index :
											  cvg_likely_key(relid));
	}
	cvg_refuse_collisions(sequences, NIL);
}
