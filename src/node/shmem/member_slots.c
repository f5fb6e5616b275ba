/*-------------------------------------------------------------------------
 *
 * member_slots.c
 *	  The latest report of each member of the group, and this node's own status, in shared memory.
 *
 * See member_slots.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/objectaddress.h"
#include "common/hashfn.h"
#include "core/members/gossip.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/slot_hints.h"
#include "utils/fmgroids.h"

/*
 * The part of the server's CvgMemberClocks that is stored with one CvgDb; any database may use it.
 */
typedef struct ClockShelf
{
	pg_atomic_uint64 owners[CVG_MEMBER_CLOCKS / CVG_MAX_DATABASES]; /* addresses of member tables */
	CvgMemberClocks clocks[CVG_MEMBER_CLOCKS / CVG_MAX_DATABASES];
} ClockShelf;

CvgDbArea	cvg_member_clocks_area = {
	"pg_converge member clocks", sizeof(ClockShelf), offsetof(ClockShelf, clocks), NULL, true
};

/*
 * Change the owner of one CvgMemberClocks from "from" to "to", and return it; NULL if none has that
 * owner.  0 stands for nobody.  Needs no lock.
 */
static CvgMemberClocks *
hand_over_clocks(uint64 from, uint64 to)
{
	for (CvgDb *db = cvg_shared->db; db < cvg_shared->db + CVG_MAX_DATABASES; db++)
	{
		ClockShelf *shelf = cvg_db_area(&cvg_member_clocks_area, db);

		for (int i = 0; i < lengthof(shelf->owners); i++)
		{
			if (pg_atomic_read_u64(&shelf->owners[i]) == from &&
				pg_atomic_compare_exchange_u64(&shelf->owners[i], &(uint64) {from}, to))
				return &shelf->clocks[i];
		}
	}
	return NULL;
}

/*
 * Empty the slots of a member table, give back their clocks, and change its version to invalidate
 * caches.  The slots keep their pointers, since a backend that is late may still follow them.
 */
static void
reset_members(void *state)
{
	CvgMemberTable *table = state;

	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
		memset(&table->slots[i], 0, offsetof(CvgMemberSlot, progress));
	while (hand_over_clocks((uintptr_t) table, 0) != NULL)
		continue;
	pg_atomic_fetch_add_u64(&table->version, 1);
}

/* When a database takes or releases its CvgDb, all after the slots is zeroed. */
CvgDbArea	cvg_members_area = {
	"pg_converge members", sizeof(CvgMemberTable), offsetof(CvgMemberTable, standing), reset_members
};

/* Make a slot use these arrays, or none. */
static void
point_to(CvgMemberSlot *slot, CvgMemberClocks *clocks)
{
	slot->progress = clocks != NULL ? clocks->progress : NULL;
	slot->horizon = clocks != NULL ? clocks->horizon : NULL;
	slot->echoes = clocks != NULL ? clocks->echoes : NULL;
	slot->remarks = clocks != NULL ? clocks->remarks : NULL;
}

CvgMemberSlot *
cvg_member_slot_append(CvgDb *db)
{
	CvgMemberTable *table = cvg_db_members(db);
	CvgMemberClocks *clocks = table->n < CVG_MAX_MEMBERS ?
		hand_over_clocks(0, (uintptr_t) table) : NULL;

	if (clocks == NULL)
		return NULL;
	point_to(&table->slots[table->n], clocks);
	cvg_member_slot_clear(&table->slots[table->n]);
	return &table->slots[table->n++];
}

void
cvg_member_slot_clear(CvgMemberSlot *slot)
{
	StaticAssertStmt(offsetof(CvgMemberClocks, progress) == 0, "a slot points to its clocks");
	memset(slot, 0, offsetof(CvgMemberSlot, progress));
	memset((CvgMemberClocks *) slot->progress, 0, sizeof(CvgMemberClocks));
}

void
cvg_member_copy(CvgMemberSlot *to, const CvgMemberSlot *from, CvgMemberClocks *room, int norigins)
{
	Assert(norigins >= 0 && norigins <= CVG_MAX_ORIGINS);
	*to = *from;
	point_to(to, room);
	if (room == NULL)
		return;
	memcpy(room->progress, from->progress, norigins * sizeof(int64));
	memcpy(room->horizon, from->horizon, norigins * sizeof(CvgStamp));
	memcpy(room->echoes, from->echoes, sizeof(room->echoes));
	memcpy(room->remarks, from->remarks, sizeof(room->remarks));
}

CvgMemberSlot *
cvg_member_slot(CvgDb *db, CvgSlice node_name)
{
	static CvgSlotHints hints;

	cvg_search_slots(at, &hints, node_name, cvg_db_members(db)->n)
	{
		CvgMemberSlot *slot = &cvg_db_members(db)->slots[*at];

		if (slot->in_use && cvg_slice_eq(cvg_slice_cstring(slot->node_name), node_name))
			return slot;
	}
	return NULL;
}

void
cvg_member_set_branch(CvgDb *db, CvgMemberSlot *slot, int reason, bool holds)
{
	bool		was_branch = slot->branch != 0;

	slot->branch = holds ? slot->branch | reason : slot->branch & ~reason;
	if (was_branch != (slot->branch != 0))
		cvg_members_version_bump(db);
}

/* Return the hash of a name for CvgMemberTable.declared. */
static uint64
hash_name(const char *name)
{
	return hash_bytes_extended((const unsigned char *) name, (int) strlen(name), 0);
}

bool
cvg_member_is_declared(CvgDb *db, const char *node_name)
{
	const CvgMemberTable *table = cvg_db_members(db);
	uint64		hash = hash_name(node_name);

	for (int i = 0; i < table->ndeclared; i++)
	{
		if (table->declared[i] == hash)
			return true;
	}
	return false;
}

void
cvg_member_declare_branch(CvgDb *db, const char *node_name)
{
	CvgMemberTable *table;
	CvgMemberSlot *slot;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	table = cvg_db_members(db);
	if (!cvg_member_is_declared(db, node_name) && table->ndeclared < lengthof(table->declared))
		table->declared[table->ndeclared++] = hash_name(node_name);
	slot = cvg_member_slot(db, cvg_slice_cstring(node_name));
	if (slot != NULL)
		cvg_member_set_branch(db, slot, CVG_BRANCH_DECLARED, true);
	if (strcmp(node_name, db->node_name) == 0)
		table->standing.branch = true;
	LWLockRelease(&db->lock);
}

bool
cvg_member_is_branch(CvgDb *db, const char *node_name)
{
	CvgMemberSlot member;

	return cvg_member_get(db, node_name, &member) && member.branch != 0;
}

bool
cvg_member_get(CvgDb *db, const char *node_name, CvgMemberSlot *copy)
{
	const CvgMemberSlot *slot;

	LWLockAcquire(&db->lock, LW_SHARED);
	slot = cvg_member_slot(db, cvg_slice_cstring(node_name));
	if (slot != NULL)
		cvg_member_copy(copy, slot, NULL, 0);
	LWLockRelease(&db->lock);
	return slot != NULL;
}

void
cvg_member_get_at(CvgDb *db, int i, CvgMemberSlot *copy)
{
	Assert(i >= 0 && i < CVG_MAX_MEMBERS);
	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_member_copy(copy, &cvg_db_members(db)->slots[i], NULL, 0);
	LWLockRelease(&db->lock);
}

CvgMemberSlot *
cvg_members_get(CvgDb *db, int *n)
{
	/* allocate before taking the lock, and start again if a slot has been added meanwhile */
	for (;;)
	{
		int			room = cvg_db_members_unlocked(db)->n;
		CvgMemberSlot *copies = palloc(room * sizeof(CvgMemberSlot));
		bool		fits;

		*n = 0;
		LWLockAcquire(&db->lock, LW_SHARED);
		fits = cvg_db_members(db)->n <= room;
		for (int i = 0; fits && i < cvg_db_members(db)->n; i++)
		{
			if (cvg_db_members(db)->slots[i].in_use)
				cvg_member_copy(&copies[(*n)++], &cvg_db_members(db)->slots[i], NULL, 0);
		}
		LWLockRelease(&db->lock);
		if (fits)
			return copies;
		pfree(copies);
	}
}

CvgObituary *
cvg_obituaries_get(CvgDb *db, int *n)
{
	CvgObituary *copies;

	LWLockAcquire(&db->lock, LW_SHARED);
	*n = cvg_db_members(db)->obituaries.n;
	copies = palloc(*n * sizeof(CvgObituary));
	memcpy(copies, cvg_db_members(db)->obituaries.items, *n * sizeof(CvgObituary));
	LWLockRelease(&db->lock);
	return copies;
}

bool
cvg_is_former_id(CvgDb *db, const char *replica_id)
{
	bool		found = false;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_MAX_FORMERS && !found; i++)
		found = strcmp(cvg_db_members(db)->formers[i].replica_id, replica_id) == 0;
	LWLockRelease(&db->lock);
	return found;
}

int64
cvg_member_once_had(CvgDb *db, const CvgMemberSlot *member, int i)
{
	const CvgFormerSlot *formers = cvg_db_members(db)->formers;
	int64		had = 0;

	if ((member->status & CVG_STATUS_BEHIND) == 0)
		return 0;
	if (cvg_is_incarnation(cvg_slice_cstring(cvg_db_origins(db)->slots[i].replica_id),
						   cvg_slice_cstring(member->node_name)))
		return PG_INT64_MAX;
	for (const CvgFormerSlot *former = formers; former < formers + CVG_MAX_FORMERS; former++)
	{
		if (strcmp(former->node_name, member->node_name) == 0)
			had = Max(had, former->progress[i]);
	}
	return had;
}

/* Have we had a report of a member under its previous replica id? */
static bool
knows_previous_life(CvgDb *db, const CvgMemberSlot *member)
{
	const CvgFormerSlot *formers = cvg_db_members(db)->formers;
	const CvgFormerSlot *previous = NULL;
	bool		is_known = false;

	for (const CvgFormerSlot *former = formers; former < formers + CVG_MAX_FORMERS; former++)
	{
		if (strcmp(former->node_name, member->node_name) == 0 &&
			(previous == NULL || former->since > previous->since))
			previous = former;
	}

	/* reports do not survive our restart, and progress is all zeroes without one */
	for (int i = 0; previous != NULL && i < cvg_db_origins(db)->n; i++)
		is_known |= previous->progress[i] > 0;
	return is_known;
}

bool
cvg_member_has_past(CvgDb *db, const CvgMemberSlot *member)
{
	bool		has = (member->status & CVG_STATUS_BEHIND) != 0 && knows_previous_life(db, member);

	for (int i = 0; has && i < cvg_db_origins(db)->n; i++)
	{
		const CvgOriginSlot *origin = &cvg_db_origins(db)->slots[i];
		int64		had = cvg_member_once_had(db, member, i);

		has = strcmp(origin->replica_id, member->replica_id) == 0 ||
			member->progress[i] >= (origin->id == db->origin ? had : Min(had, origin->seq));
	}
	return has;
}

char *
cvg_members_literal(CvgDb *db, bool replica_ids)
{
	List	   *names = NIL;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
	{
		if (cvg_member_counts(m))
			names = lappend(names, pstrdup(replica_ids ? m->replica_id : m->node_name));
	}
	LWLockRelease(&db->lock);
	return OidOutputFunctionCall(F_ARRAY_OUT, PointerGetDatum(strlist_to_textarray(names)));
}
