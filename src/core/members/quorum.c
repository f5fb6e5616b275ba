/*-------------------------------------------------------------------------
 *
 * quorum.c
 *	  Deciding whether enough nodes have a commit, or have answered, for a consistency level.
 *
 * quorum.h explains the voters and level "adaptive", and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/members/quorum.h"

#include "core/base/scan.h"

/* In place of a datacenter: all of them. */
#define ANYWHERE	(-1)

/* Level "adaptive": the limits above which we stop waiting, and below which we start again. */
#define SLOW_US			100000
#define FAST_US			20000

/* The rates of failed or slow waits at which the level changes. */
#define FAILING_ONE_IN	10
#define RARE_ONE_IN		100

/* How often a commit waits as a probe, and the least time between two changes. */
#define MEASURE_ONE_IN	50
#define CHANGE_US		INT64CONST(10000000)

/*
 * Count the voters in a datacenter, or ANYWHERE.  With only_having, count only those whose "has" is
 * set.
 */
static int
count_voters(const CvgVoter *voters, int nvoters, int datacenter, bool only_having)
{
	int			n = 0;

	for (int i = 0; i < nvoters; i++)
		n += (datacenter == ANYWHERE || voters[i].datacenter == datacenter) &&
			(voters[i].has || !only_having);
	return n;
}

/* Is "has" set for more than half of the voters in a datacenter, or ANYWHERE? */
static bool
has_majority(const CvgVoter *voters, int nvoters, int datacenter)
{
	int			there = count_voters(voters, nvoters, datacenter, false);
	int			have = count_voters(voters, nvoters, datacenter, true);

	return have * 2 > there;
}

bool
cvg_level_reached(CvgLevel level, const CvgVoter *voters, int nvoters)
{
	int			have = count_voters(voters, nvoters, ANYWHERE, true);

	switch (level)
	{
		case CVG_LEVEL_ANY:
		case CVG_LEVEL_ONE:
			return voters[0].has;
		case CVG_LEVEL_TWO:
			return have >= 2;
		case CVG_LEVEL_THREE:
			return have >= 3;
		case CVG_LEVEL_QUORUM:
			return has_majority(voters, nvoters, ANYWHERE);
		case CVG_LEVEL_LOCAL_QUORUM:
			return has_majority(voters, nvoters, voters[0].datacenter);
		case CVG_LEVEL_EACH_QUORUM:
			for (int i = 0; i < nvoters; i++)
			{
				if (!has_majority(voters, nvoters, voters[i].datacenter))
					return false;
			}
			return true;
		case CVG_LEVEL_ALL:
			return have == nvoters;
		case CVG_LEVEL_ADAPTIVE:
		case CVG_NUM_LEVELS:
			break;
	}
	Assert(false);
	return false;
}

bool
cvg_level_reached_by(CvgLevel level, const CvgVoter *voters, int nvoters, int datacenter)
{
	if (level == CVG_LEVEL_ANY)
		return true;
	if (level == CVG_LEVEL_ONE)
		return count_voters(voters, nvoters, ANYWHERE, true) > 0;
	if (level == CVG_LEVEL_LOCAL_QUORUM)
		return has_majority(voters, nvoters,
							count_voters(voters, nvoters, datacenter, false) > 0 ? datacenter :
																				   ANYWHERE);
	return cvg_level_reached(level, voters, nvoters);
}

bool
cvg_has_acknowledged(int64 seq, int64 reported, int64 verified, int64 lost_seq)
{
	return lost_seq == 0 && seq <= verified && seq <= reported;
}

bool
cvg_level_possible(CvgLevel level, int nvoters)
{
	/* only the levels that name a number can ask for too many nodes */
	return (level != CVG_LEVEL_TWO || nvoters >= 2) && (level != CVG_LEVEL_THREE || nvoters >= 3);
}

bool
cvg_adaptive_next_waits(CvgAdaptive *a)
{
	if (a->one && ++a->unmeasured < MEASURE_ONE_IN)
		return false;
	a->unmeasured = 0;
	return true;
}

/* Count the recorded waits that took longer than "us" microseconds or failed. */
static int
count_above(const CvgAdaptive *a, int32 us)
{
	int			n = 0;

	for (int i = 0; i < a->nwaits; i++)
		n += a->waits_us[i] < 0 || a->waits_us[i] > us;
	return n;
}

/* Return the change of level "adaptive" that the recorded waits call for. */
static CvgAdaptiveChange
due_change(const CvgAdaptive *a)
{
	int			failed = count_above(a, PG_INT32_MAX);

	if (a->one)
		return a->nwaits >= RARE_ONE_IN && failed * RARE_ONE_IN < a->nwaits &&
				count_above(a, FAST_US) * RARE_ONE_IN <= a->nwaits ?
			CVG_ADAPTIVE_BACK :
			CVG_ADAPTIVE_STAYS;
	if (a->nwaits >= 2 * FAILING_ONE_IN && failed * FAILING_ONE_IN >= a->nwaits)
		return CVG_ADAPTIVE_FAILING;
	if (a->nwaits >= RARE_ONE_IN && count_above(a, SLOW_US) * RARE_ONE_IN > a->nwaits)
		return CVG_ADAPTIVE_SLOW;
	return CVG_ADAPTIVE_STAYS;
}

CvgAdaptiveChange
cvg_adaptive_add(CvgAdaptive *a, int64 us, bool failed, int64 now)
{
	CvgAdaptiveChange change;

	Assert(a->next >= 0 && a->next < CVG_ADAPTIVE_WAITS);
	a->waits_us[a->next] = failed ? -1 : (int32) Min(us, PG_INT32_MAX);
	a->next = (a->next + 1) % CVG_ADAPTIVE_WAITS;
	a->nwaits = Min(a->nwaits + 1, CVG_ADAPTIVE_WAITS);

	/* a clock that was set back must not postpone the next change */
	if (a->changed_at > now)
		a->changed_at = now;
	if (a->changed_at != 0 && now - a->changed_at < CHANGE_US)
		return CVG_ADAPTIVE_STAYS;
	change = due_change(a);
	if (change == CVG_ADAPTIVE_STAYS)
		return change;
	a->one = change != CVG_ADAPTIVE_BACK;
	a->changed_at = now;
	a->nwaits = a->next = a->unmeasured = 0;
	a->changes[change]++;
	return change;
}

/* ----------------------------------------------------------------
 *		Where nodes are
 * ----------------------------------------------------------------
 */

#define SPACES	" \t\r\n"

/*
 * Read a name into "name", and skip the quotes and spaces around it.  It must be valid as a replica
 * id, as the names of nodes are.  Errors go into the scanner.  The text ends with a NUL, so *s->p
 * may always be read.
 */
static void
scan_name(CvgScanner *s, char *name)
{
	const char *start = s->p + strspn(s->p, SPACES);
	char		quote = *start == '"' || *start == '\'' ? *start++ : '\0';
	CvgSlice	id = cvg_slice(start,
							   strcspn(start,
									   quote == '"' ? "\"" :
										   quote == '\'' ? "'" :
														   "=:,\"'" SPACES));

	if (id.len == 0 || (quote != '\0' && start[id.len] != quote))
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, start);
	else if (!cvg_replica_id_valid(id))
		(void) cvg_scan_fail(s, CVG_E_BAD_ID, start);
	else
		s->p = start + id.len + (quote != '\0');
	s->p += strspn(s->p, SPACES);
	if (strchr("=:,", *s->p) == NULL)
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, s->p);
	cvg_id_copy(name, id);
}

/*
 * Return the location of a node, or NULL.  With any_case, fall back on a name that differs only in
 * case.
 */
static const CvgNodeLocation *
find_location(const CvgTopology *topology, const char *node, bool any_case)
{
	const CvgNodeLocation *alike = NULL;

	for (int i = 0; i < topology->nlocations; i++)
	{
		if (strcmp(topology->locations[i].node, node) == 0)
			return &topology->locations[i];
		if (any_case && pg_strcasecmp(topology->locations[i].node, node) == 0)
			alike = &topology->locations[i];
	}
	return alike;
}

CvgStatus
cvg_topology_parse(const char *text, CvgTopology *topology, CvgError *err)
{
	CvgScanner	s;

	cvg_scan_init(&s, cvg_slice_cstring(text));
	topology->nlocations = 0;
	while (cvg_scan_ok(&s) && *(s.p += strspn(s.p, SPACES)) != '\0')
	{
		const char *start = s.p;
		CvgNodeLocation location = {0};

		scan_name(&s, location.node);
		if (cvg_scan_expect(&s, '='))
			scan_name(&s, location.datacenter);
		if (cvg_scan_char(&s, ':'))
			scan_name(&s, location.rack);
		/* a comma at the end is not worth an error */
		if (!cvg_scan_at_end(&s))
			(void) cvg_scan_expect(&s, ',');
		if (find_location(topology, location.node, false) != NULL)
			(void) cvg_scan_fail(&s, CVG_E_DUPLICATE, start);
		else if (topology->nlocations == CVG_MAX_LOCATIONS)
			(void) cvg_scan_fail(&s, CVG_E_LIMIT, start);
		else if (cvg_scan_ok(&s))
			topology->locations[topology->nlocations++] = location;
	}
	return cvg_scan_ok(&s) ? CVG_OK : cvg_fail(err, s.status, s.offset);
}

int
cvg_topology_datacenter(const CvgTopology *topology, const char *node)
{
	const CvgNodeLocation *location = find_location(topology, node, true);
	int			i;

	if (location == NULL)
		return 0;

	/* a datacenter is numbered by the first node that is listed in it */
	for (i = 0; pg_strcasecmp(topology->locations[i].datacenter, location->datacenter) != 0; i++)
		;
	return i + 1;
}
