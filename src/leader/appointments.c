/*-------------------------------------------------------------------------
 *
 * appointments.c
 *	  Storing appointments, and putting them into effect.
 *
 * An appointment is a note (schema/notes/note_kinds.h), so it is replicated, is copied to a new
 * node, and is in no dump.  Its author deletes the earlier ones.  No branch gets it.  leader.h
 * describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "leader/leader.h"
#include "miscadmin.h"
#include "node/catalog/own_lead.h"
#include "node/shmem/manager_state.h"
#include "node/sql/sql.h"
#include "replication/reports/db_state.h"
#include "schema/notes/notes.h"
#include "storage/lock.h"

/* Return the appointment in a row of converge.notes. */
static CvgAppointment
decode(const CvgNoteRow *row)
{
	CvgNote		note;
	CvgAppointment appointment;

	(void) cvg_note_decode(row, &note);
	appointment = (CvgAppointment) {.term = note.leader.term,
									.at = note.leader.at,
									.failover = note.leader.failover,
									.lease = note.leader.lease};
	strlcpy(appointment.leader, note.leader.node, sizeof(appointment.leader));
	return appointment;
}

/* Return the rows (CvgNoteRow *) of all appointments. */
static List *
stored_rows(void)
{
	return cvg_note_rows(CVG_LEADER_NOTE, "[{}]");
}

CvgAppointment
cvg_appointment_read(void)
{
	CvgAppointment latest = {0};

	foreach_ptr(CvgNoteRow, row, stored_rows())
	{
		CvgAppointment stored = decode(row);

		if (cvg_appointment_compare(&stored, &latest) > 0)
			latest = stored;
	}
	return latest;
}

void
cvg_appointments_delete(void)
{
	cvg_note_rows_drop(CVG_LEADER_NOTE);
}

void
cvg_appointment_write(const CvgAppointment *appointment)
{
	CvgNote		note = {.kind = CVG_NOTE_LEADER,
						.is_withheld = true,
						.leader = {appointment->leader, appointment->term, appointment->at,
								   appointment->failover, appointment->lease}};

	cvg_note_write(&note);
	foreach_ptr(CvgNoteRow, row, stored_rows())
	{
		CvgAppointment stored = decode(row);

		if (cvg_appointment_compare(&stored, appointment) < 0)
			cvg_note_row_delete(row->id);
	}

	/* reports will name it, so no crash may take it back */
	ForceSyncCommit();
}

/* Make an appointment the applied one, unless a later one is.  The caller holds CvgDb.lock. */
static void
publish(CvgLead *lead, const CvgAppointment *appointment)
{
	if (cvg_appointment_compare(appointment, &lead->facts.applied) <= 0)
		return;
	lead->facts.applied = *appointment;
	lead->served_at = cvg_boot_clock();
}

void
cvg_appoint(CvgDb *db, const CvgAppointment *appointment)
{
	CvgLead    *lead = cvg_db_lead_unlocked(db);

	Assert(!IsTransactionState());
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	lead->writing = *appointment;
	LWLockRelease(&db->lock);
	cvg_sql_step_begin();
	cvg_appointment_write(appointment);

	/* a leader that has appointed another must not go on, even if this process is canceled */
	HOLD_INTERRUPTS();
	cvg_sql_step_end();
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	publish(lead, appointment);
	LWLockRelease(&db->lock);
	(void) cvg_lead_settle(db, NULL);
	RESUME_INTERRUPTS();
	ereport(LOG,
			(errmsg("pg_converge: node \"%s\" was appointed as the leader", appointment->leader),
			 errdetail("The term is " INT64_FORMAT ", and failover is %s.", appointment->term,
					   appointment->failover ? "on" : "off")));
}

/* Does this node need nobody's word on who leads?  It may be the only one that can. */
static bool
is_cleared_anyway(CvgDb *db)
{
	return cvg_led_alone() || (cvg_members_are_read(db) && cvg_candidates(db) == NIL);
}

CvgLeadVerdict
cvg_lead_refresh(CvgDb *db, bool reads, CvgLeadFacts *facts)
{
	CvgLead    *lead = cvg_db_lead_unlocked(db);
	bool		is_member = cvg_db_state() == CVG_DB_MEMBER;
	CvgAppointment stored = {0};
	CvgLeadVerdict verdict;

	if (is_member && (reads || !lead->is_loaded || !lead->is_member))
		stored = cvg_appointment_read();
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	lead->is_member = is_member;
	lead->is_loaded |= is_member;
	publish(lead, &stored);
	LWLockRelease(&db->lock);
	verdict = cvg_lead_settle(db, facts);
	if (verdict != CVG_LEAD_UNCLEARED || !is_cleared_anyway(db))
		return verdict;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	lead->facts.is_cleared = true;
	LWLockRelease(&db->lock);
	return cvg_lead_settle(db, facts);
}

void
cvg_lead_reread(CvgDb *db, CvgLeadFacts *facts)
{
	cvg_sql_step_begin();
	(void) cvg_lead_refresh(db, true, facts);
	cvg_sql_step_end();
}

/* Return the tag of our lock.  Users' advisory locks have 1 or 2 in the last field. */
static LOCKTAG
lock_tag(void)
{
	LOCKTAG		tag;

	SET_LOCKTAG_ADVISORY(tag, MyDatabaseId, 0, 0, 1001);
	return tag;
}

bool
cvg_lead_lock(bool waits)
{
	LOCKTAG		tag = lock_tag();

	return LockAcquire(&tag, ExclusiveLock, true, !waits) != LOCKACQUIRE_NOT_AVAIL;
}

void
cvg_lead_unlock(void)
{
	LOCKTAG		tag = lock_tag();

	(void) LockRelease(&tag, ExclusiveLock, true);
}

char *
cvg_lead_reason(CvgLeadVerdict verdict, const CvgLeadFacts *facts)
{
	static const char *const of_leader[] = {
		[CVG_LEAD_UNAPPLIED] = "has yet to apply the changes before its appointment",
		[CVG_LEAD_UNFIT] = "is no member, or is catching up after a restore",
		[CVG_LEAD_RESIGNED] = "is handing the lead over",
		[CVG_LEAD_UNCLEARED] = "has heard from no other node since it started",
		[CVG_LEAD_NO_LEASE] = "does not hold the lease that failover requires"
	};

	if (verdict == CVG_LEAD_SERVES)
		return NULL;
	if (verdict == CVG_LEAD_NOBODY)
		return pstrdup("This database knows of no leader.");
	if (verdict == CVG_LEAD_OTHER)
		return psprintf("The leader is node \"%s\".", cvg_lead_latest(facts)->leader);
	return psprintf("Node \"%s\" is appointed, but %s.", facts->me, of_leader[verdict]);
}

void
cvg_report_cannot_lead(const char *name, int sqlerrcode, const char *reason, const char *hint)
{
	ereport(ERROR,
			(errcode(sqlerrcode), errmsg("cannot make node \"%s\" the leader", name),
			 errdetail_internal("%s", reason), errhint("%s", hint)));
}

void
cvg_report_not_serving(const char *name, const char *reason)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("node \"%s\" was appointed as the leader, but does not serve", name),
			 errdetail_internal("%s", reason), errhint("See converge.check() on that node.")));
}
