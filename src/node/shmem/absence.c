/*-------------------------------------------------------------------------
 *
 * absence.c
 *	  How long a member may be away: the setting converge.max_absence.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/peers.h"
#include "node/shmem/absence.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/peer_slots.h"
#include "parser/scansup.h"
#include "utils/guc.h"
#include "utils/timestamp.h"

static char *max_absence = NULL;

/* Return a copy of a text without the white space and the double quotes around it. */
static char *
trimmed(const char *text, size_t len)
{
	while (len > 0 && (scanner_isspace(text[len - 1]) || text[len - 1] == '"'))
		len--;
	for (; len > 0 && (scanner_isspace(*text) || *text == '"'); len--)
		text++;
	return pnstrdup(text, len);
}

/* Parse a value of the setting into *items.  Returns the first invalid item, or NULL. */
static char *
parse_list(const char *value, List **items)
{
	*items = NIL;
	for (const char *p = value; *p != '\0'; p += *p == ',')
	{
		char	   *text = trimmed(p, strcspn(p, ","));
		const char *equals = strchr(text, '=');
		const char *time = equals != NULL ? equals + 1 : text;
		CvgAllowance *item = palloc0_object(CvgAllowance);

		p += strcspn(p, ",");
		if (*text == '\0')
			continue;
		item->node = equals != NULL ? trimmed(text, equals - text) : NULL;
		time = downcase_identifier(time, strlen(time), false, false);
		if (!parse_int(trimmed(time, strlen(time)), &item->seconds, GUC_UNIT_S, NULL) ||
			item->seconds < 0 ||
			(item->node != NULL && (*item->node == '\0' || strchr(item->node, ' ') != NULL)))
			return text;
		*items = lappend(*items, item);
	}
	return NULL;
}

/* The check hook of the setting. */
static bool
check_list(char **newval, void **extra, GucSource source)
{
	List	   *items;
	size_t		offset;
	const char *lookalike = cvg_find_lookalike(*newval, &offset);
	const char *invalid = parse_list(*newval, &items);

	if (lookalike != NULL)
		GUC_check_errdetail("At byte %zu: %s.", offset + 1, lookalike);
	else if (invalid != NULL)
		GUC_check_errdetail("Item \"%s\" is not a time, or node=time.", invalid);
	else
		return true;
	GUC_check_errhint("Example: '14d, office=0'. Valid units are \"s\", \"min\", \"h\", "
					  "and \"d\".");
	return false;
}

void
cvg_absence_define(void)
{
	DefineCustomStringVariable("converge.max_absence",
							   "Sets how long a node may be offline before that is a failure.",
							   "A time for all nodes, and a list of node=time for exceptions.",
							   &max_absence, "", PGC_SUSET, GUC_LIST_INPUT, check_list, NULL, NULL);
}

List *
cvg_allowances(const char *value)
{
	List	   *items;

	(void) parse_list(value, &items);
	return items;
}

int
cvg_allowance_in(const char *value, const char *node)
{
	int			general = 0;

	foreach_ptr(CvgAllowance, item, cvg_allowances(value))
	{
		if (item->node == NULL)
			general = item->seconds;
		else if (pg_strcasecmp(item->node, node) == 0)
			return item->seconds;
	}
	return general;
}

TimestampTz
cvg_member_last_seen(CvgDb *db, const CvgMemberSlot *member)
{
	const CvgOriginSlot *origin = cvg_origin_slot_by_name(db,
														  cvg_slice_cstring(member->replica_id));

	Assert(LWLockHeldByMe(&db->lock));

	/* a report that another node has passed on may be much older than its arrival */
	if (member->received_at != 0)
		return Min(member->received_at, member->generation);

	/* reports are lost in a restart, but progress is stored */
	if (origin != NULL && Max(origin->stamp, origin->horizon) != 0)
		return Max(origin->stamp, origin->horizon);
	return cvg_shared->started_at;
}

TimestampTz
cvg_member_excused_until(CvgDb *db, const CvgMemberSlot *member)
{
	int			seconds = cvg_allowance_in(max_absence, member->node_name);
	bool		cut_off = true;
	TimestampTz until;

	if (cvg_reported_lately(member->received_at))
		return 0;

	/* a node that hears of nobody is probably the one that is away */
	cvg_foreach_member(m, db)
		cut_off &= !cvg_member_has_data(m) || !cvg_reported_lately(m->received_at);
	if (cut_off)
		seconds = Max(seconds, cvg_allowance_in(max_absence, db->node_name));
	until = cvg_member_last_seen(db, member) + seconds * USECS_PER_SEC;
	return seconds > 0 && until > GetCurrentTimestamp() ? until : 0;
}

bool
cvg_member_refuses(CvgDb *db, const CvgMemberSlot *member)
{
	const CvgPeerSlot *link = cvg_peer_slot(db, member->node_name);

	/* a link that is not tried any more says nothing about the present */
	return link != NULL && link->refused && !link->paused && !link->unlinked;
}

TimestampTz
cvg_member_away_until(CvgDb *db, const CvgMemberSlot *member)
{
	return cvg_member_refuses(db, member) ? 0 : cvg_member_excused_until(db, member);
}

bool
cvg_member_may_be_away(CvgDb *db, const CvgMemberSlot *member)
{
	int			seconds = cvg_allowance_in(max_absence, member->node_name);

	return seconds > 0 && !cvg_member_refuses(db, member) &&
		cvg_member_last_seen(db, member) + seconds * USECS_PER_SEC > GetCurrentTimestamp();
}

bool
cvg_absence_is_declared(CvgDb *db, const char *name)
{
	const CvgMemberSlot *member;
	bool		declared;

	LWLockAcquire(&db->lock, LW_SHARED);
	member = cvg_member_slot(db, cvg_slice_cstring(name));
	declared = member != NULL && cvg_member_may_be_away(db, member);
	LWLockRelease(&db->lock);
	return declared;
}
