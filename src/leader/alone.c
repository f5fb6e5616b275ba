/*-------------------------------------------------------------------------
 *
 * alone.c
 *	  Remembering that this node leads without a member in contact.
 *
 * After a start, a leader serves only when a member has told it that nobody else was appointed.
 * That is the safe course for a site whose power returns before its line.  But a node that was
 * serving by itself when it stopped has nobody to ask, and risks nothing new by going on.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "leader/leader.h"
#include "node/catalog/own_lead.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/sql.h"

/* Does the group have other members with all rows, none of which has a link with this node? */
static bool
is_cut_off(CvgDb *db)
{
	bool		any = false;
	bool		is_linked = false;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
	{
		const CvgPeerSlot *link;

		if (!cvg_member_counts(m) || is_linked)
			continue;
		any = true;
		link = cvg_peer_slot(db, m->node_name);
		is_linked = cvg_reported_lately(m->received_at) &&
			(m->server_pid != 0 || (link != NULL && link->state == CVG_PEER_STREAMING));
	}
	LWLockRelease(&db->lock);
	return any && !is_linked;
}

void
cvg_lead_note_alone(CvgDb *db)
{
	CvgLead    *lead = cvg_db_lead_unlocked(db);
	bool		is_alone = cvg_lead_serves(db) && is_cut_off(db);
	int			noted = is_alone ? 1 : -1;

	/* what was stored before the start is needed until this node has been fit */
	if (!lead->facts.is_fit || lead->facts.applied.term == 0 || lead->noted_alone == noted)
		return;
	cvg_sql_step_begin();
	(void) cvg_lead_refresh(db, false, NULL);
	is_alone = cvg_lead_serves(db) && is_cut_off(db);
	cvg_led_alone_write(is_alone);
	cvg_sql_step_end();
	lead->noted_alone = is_alone ? 1 : -1;
}
