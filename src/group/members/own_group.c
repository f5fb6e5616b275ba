/*-------------------------------------------------------------------------
 *
 * own_group.c
 *	  Getting and keeping converge.group_id.
 *
 * The id keeps nodes of different groups from replicating with each other.  create_group()
 * generates one.  In a group that has none, a node *proposes* an id, and makes it *final* once all
 * members have it (core/members/group_id.h).  Receivers call this file when they connect, and when
 * they get the *facts* in which a peer describes itself (facts.c).
 *
 * A node without a final id adopts a peer's id if that is final, or is a smaller proposal than its
 * own.  So of rival proposals the smallest spreads.  Only a node that has finished joining (is
 * CVG_NODE_ACTIVE) proposes.
 *
 * The id is a setting of the database, so a connection can ask for it without another round trip,
 * and whatever the version of the SQL objects.  Receivers change it under the lock on the settings.
 * They do not wait for that lock, since the next facts bring another chance.  But a new peer's id
 * must be stored before it is a member, or it might be taken for a stranger from then on.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "common/pg_prng.h"
#include "core/members/group_id.h"
#include "group/members/membership_calls.h"
#include "group/members/own_group.h"
#include "node/backend/json_fields.h"
#include "node/backend/wait_event.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/peer/same_group.h"
#include "node/sql/db_settings.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "utils/timestamp.h"

/* How often, and for how long, a receiver tries to lock the settings for a new peer's id. */
#define LOOK_MS			50
#define MAX_WAIT_MS		3000

char *
cvg_group_id_generate(void)
{
	return psprintf("%016llx%016llx", (unsigned long long) GetCurrentTimestamp(),
					(unsigned long long) pg_prng_uint64(&pg_global_prng_state));
}

/* Do the facts of all other members contain this proposal?  Witnesses do not count. */
static bool
is_agreed(const char *proposal)
{
	uint64		n = cvg_sql("SELECT group_id FROM converge_internal.group_ids", "");
	const char **told = palloc(sizeof(char *) * n);

	for (uint64 i = 0; i < n; i++)
		told[i] = cvg_sql_text(i, 1);
	return cvg_group_has_agreed(proposal, told, (int) n);
}

/*
 * Return the id that this node should change to, given a peer's id, or NULL to keep ours.  With
 * may_propose, that can also be a new proposal, or ours made final.  A peer of another group was
 * refused when we connected.
 */
static const char *
next_id(const char *theirs, bool may_propose)
{
	const char *stored = cvg_db_setting("converge.group_id");
	const char *ours = stored != NULL ? stored : "";

	if (cvg_group_id_verdict(ours, theirs, false) == CVG_GROUP_ADOPT)
		return theirs;
	if (!may_propose || cvg_group_id_is_final(ours))
		return NULL;
	if (ours[0] == '\0')
		return psprintf("%s" CVG_GROUP_PROPOSED, cvg_group_id_generate());
	return is_agreed(ours) ? pnstrdup(ours, CVG_GROUP_ID_DIGITS) : NULL;
}

/*
 * Store the result of next_id() if the settings can be locked at once, and use the stored id in
 * this process.
 */
static void
update_id(const char *theirs, bool may_propose)
{
	const char *id = NULL;

	Assert(IsTransactionState());

	/* lock only if there is something to do, and decide again under the lock */
	if (next_id(theirs, may_propose) != NULL && cvg_db_settings_lock(false))
		id = next_id(theirs, may_propose);
	if (id != NULL)
	{
		/* others act on what they see, so a crash must not take it back */
		ForceSyncCommit();
		cvg_db_setting_store("converge.group_id", id);
		cvg_db_settings_announce();
	}
	id = cvg_db_setting("converge.group_id");
	if (id != NULL)
		SetConfigOption("converge.group_id", id, PGC_SUSET, PGC_S_DATABASE);

}

/*
 * Lock the settings, or raise an ERROR.  A place in the lock's queue would hold up all databases.
 */
static void
lock_for_new_peer(const char *peer)
{
	for (int waited = 0; !cvg_db_settings_lock(false); waited += LOOK_MS)
	{
		if (waited >= MAX_WAIT_MS)
			ereport(ERROR,
					(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
					 errmsg("could not store the group id of peer \"%s\" because "
							"pg_db_role_setting is locked", peer),
					 errhint("End the transaction on this server that has changed a setting with "
							 "ALTER DATABASE or ALTER ROLE.")));
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_SYNC);
	}
}

void
cvg_group_id_learn(const char *peer, const char *theirs)
{
	MemoryContext mcxt = CurrentMemoryContext;

	Assert(!IsTransactionOrTransactionBlock());
	if (cvg_group_id_verdict(cvg_group_id, theirs, false) != CVG_GROUP_ADOPT)
		return;
	cvg_sql_begin();
	if (!cvg_peer_is_member(peer))
		lock_for_new_peer(peer);
	update_id(theirs, false);
	cvg_sql_end();
	MemoryContextSwitchTo(mcxt);
}

void
cvg_group_id_agree(const char *facts)
{
	MemoryContext mcxt = CurrentMemoryContext;
	const char *theirs;

	Assert(!IsTransactionOrTransactionBlock());
	if (cvg_group_id_is_final(cvg_group_id))
		return;
	cvg_sql_begin();
	theirs = cvg_json_get(facts, "group_id");
	if (theirs != NULL)
		update_id(theirs, cvg_own_state() == CVG_NODE_ACTIVE);
	cvg_sql_end();
	MemoryContextSwitchTo(mcxt);
}
