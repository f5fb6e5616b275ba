/*-------------------------------------------------------------------------
 *
 * holders.c
 *	  What a bounded counter needs to know of the nodes that hold its rights.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/member_slots.h"
#include "node/shmem/rights_wishes.h"
#include "types/holders.h"

/* Copy the present replica id of the node with this name, or return false if it is no member. */
static bool
find_id(CvgSlice name, char *id)
{
	CvgDb	   *db = cvg_db_peek();
	const CvgMemberSlot *member;
	bool		found = true;

	if (db == NULL)
		return false;
	LWLockAcquire(&db->lock, LW_SHARED);
	member = cvg_member_slot(db, name);
	if (cvg_slice_eq(name, cvg_slice_cstring(db->node_name)))
		strlcpy(id, db->replica_id, CVG_NAME_LEN);
	else if (member != NULL && cvg_member_counts(member))
		strlcpy(id, member->replica_id[0] != '\0' ? member->replica_id : member->node_name,
				CVG_NAME_LEN);
	else
		found = false;
	LWLockRelease(&db->lock);
	return found;
}

CvgSlice
cvg_present_id(CvgSlice name)
{
	char		id[CVG_NAME_LEN];

	return find_id(name, id) ? cvg_slice_cstring(pstrdup(id)) : name;
}

bool
cvg_id_is_in_use(CvgSlice id)
{
	char		present[CVG_NAME_LEN];

	return find_id(cvg_incarnation_node(id), present) &&
		cvg_slice_eq(id, cvg_slice_cstring(present));
}

void
cvg_wish_rights(CvgSlice counter, int64 n)
{
	CvgDb	   *db = cvg_db_peek();
	CvgDot		mark = cvg_bcounter_mark(counter);

	if (db != NULL && mark.stamp != 0 &&
		cvg_counter_sum(cvg_crdt_body(counter)) - cvg_bcounter_bound(counter) >= n)
		cvg_wish_note(db, mark, n);
}
