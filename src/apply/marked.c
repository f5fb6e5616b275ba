/*-------------------------------------------------------------------------
 *
 * marked.c
 *	  Marking applied transactions with the node that wrote them: converge.mark_origins.
 *
 * Logical decoding of this node's WAL shows other nodes' writes as if they were local.  A replication
 * origin named after the node tells them apart.  Only one process at a time can have an origin set.
 * Admission gives us the entry's replica id until the transaction ends, so another receiver can hold
 * the origin only for a former replica id of the same node.  Then the server raises an error, and the
 * transaction is repeated (receive/intake.c).
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xact.h"
#include "apply/apply_int.h"
#include "guc.h"

/* The node whose mark the open transaction has, or "". */
static char marked[CVG_MAX_REPLICA_ID + 1] = "";
static bool is_set_up = false;	/* and it has one */

static CvgSlice
node_of(CvgSlice replica_id)
{
	const uint8 *end = memchr(replica_id.data, '~', replica_id.len);

	return cvg_slice(replica_id.data, end != NULL ? (size_t) (end - replica_id.data) : replica_id.len);
}

/* No-fail code.  The commit record is written, and nobody else has heard of our end. */
static void
unmark(XactEvent event, void *arg)
{
	if (marked[0] == '\0' || (event != XACT_EVENT_COMMIT && event != XACT_EVENT_ABORT))
		return;
	marked[0] = '\0';
	if (!is_set_up)
		return;
	is_set_up = false;
	replorigin_session_reset();
	cvg_replorigin_set(InvalidReplOriginId);
}

bool
cvg_marked_otherwise(CvgSlice replica_id)
{
	return marked[0] != '\0' && !cvg_slice_eq(node_of(replica_id), cvg_slice_cstring(marked));
}

void
cvg_mark(CvgSlice replica_id)
{
	static bool registered = false;
	CvgSlice	node = node_of(replica_id);
	ReplOriginId id;

	if (!cvg_mark_origins || marked[0] != '\0')
		return;
	if (!registered)
		RegisterXactCallback(unmark, NULL);
	registered = true;
	memcpy(marked, node.data, node.len);
	marked[node.len] = '\0';
	id = replorigin_by_name(marked, true);
	if (id == InvalidReplOriginId)
		id = replorigin_create(marked);
	cvg_replorigin_setup(id);
	cvg_replorigin_set(id);
	is_set_up = true;
}
