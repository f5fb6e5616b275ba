/*-------------------------------------------------------------------------
 *
 * lost_moves.c
 *	  Leaving one live version of a row whose move a restored office has lost.
 *
 *-------------------------------------------------------------------------
 */
#include "core/copy/lost_moves.h"

/* What the deletes of a version say together. */
typedef struct Ending
{
	CvgStamp	own_left;		/* the latest move or archival that is not lost; or 0 */
	CvgLeaving	lost;
	bool		is_void;		/* it was really deleted, and no move has crossed that */
	bool		may_be_void;	/* or only a lost one has, or nothing tells */
} Ending;

/* Is this no tombstone?  Deletes win in every split table. */
static bool
is_live(const CvgRowVersion *version)
{
	return cvg_rowstate_alive(version->state, CVG_ON_DELETE_DELETE_WINS);
}

/* Was a version inserted as a stand-in? */
static bool
is_stand_in(const CvgRowVersion *version)
{
	CvgLineage	lineage;

	return cvg_stored_lineage(version->state, &lineage) && lineage.is_stand_in;
}

/* Was the row with the state "a" born after that with "b"? */
static bool
is_younger(CvgSlice a, CvgSlice b)
{
	return cvg_dots_cmp(cvg_rowstate_birth(a), cvg_rowstate_birth(b)) > 0;
}

/* Append a note. */
static void
add_note(CvgMoveNews *news, CvgMoveNote note)
{
	news->notes = cvg_grow(news->notes, news->nnotes, sizeof(CvgMoveNote));
	news->notes[news->nnotes++] = note;
}

/*
 * Note the deletes of a state that "known", which may be empty, does not have.  Real deletes are
 * noted only if they are about to become blind.
 */
static void
note_departures(CvgMoveNews *news, CvgSlice state, CvgSlice known, bool is_lost, bool goes_blind)
{
	int			n;
	CvgDeparture *departures = cvg_departures(state, &n);

	for (int i = 0; i < n; i++)
	{
		CvgDot		dot = departures[i].dot;

		if ((departures[i].leaving != CVG_LEAVING_NONE ||
			 (goes_blind && !departures[i].is_blind)) &&
			dot.stamp > cvg_rowstate_latest(known, dot.replica))
			add_note(news, (CvgMoveNote) {dot.stamp, departures[i].leaving, is_lost});
	}
	if (departures != NULL)
		pfree(departures);
}

/* Has a merge kept the birth of one of its sides, which may be empty? */
static bool
keeps_birth(CvgSlice merged, CvgSlice side)
{
	return side.len > 0 && cvg_dots_cmp(cvg_rowstate_birth(merged), cvg_rowstate_birth(side)) == 0;
}

bool
cvg_removal_strikes(CvgSlice removed, CvgSlice later)
{
	int			n;
	CvgDeparture *departures = cvg_departures(removed, &n);
	bool		strikes = false;
	bool		has_other_cause = false;

	for (int i = 0; i < n; i++)
	{
		if (departures[i].dot.stamp <= cvg_rowstate_latest(later, departures[i].dot.replica))
			continue;
		strikes = true;
		has_other_cause |= departures[i].leaving != CVG_LEAVING_REMOVED;
	}
	if (departures != NULL)
		pfree(departures);
	return strikes && !has_other_cause && cvg_rowstate_alive(later, CVG_ON_DELETE_DELETE_WINS) &&
		is_younger(later, removed);
}

CvgMoveNews
cvg_move_news(const CvgHandedKey *key)
{
	CvgMoveNews news = {0};
	CvgLineage	lineage;
	bool		has_moved = cvg_stored_lineage(key->merged, &lineage);
	bool		is_reborn = !keeps_birth(key->merged, key->had);

	news.was_live = !key->had_other_row && cvg_rowstate_alive(key->had, CVG_ON_DELETE_DELETE_WINS);
	news.is_born = is_reborn && !news.was_live;
	news.is_struck = key->had_other_row && cvg_removal_strikes(key->had, key->handed_in);
	news.displaces = key->had_other_row && is_reborn && cvg_is_successor(key->handed_in) &&
		cvg_rowstate_alive(key->had, CVG_ON_DELETE_DELETE_WINS);
	note_departures(&news, key->handed_in, key->had, true,
					has_moved && !keeps_birth(key->merged, key->handed_in));
	if (is_reborn)
		note_departures(&news, key->had, cvg_slice(NULL, 0), false, has_moved);
	if (news.nnotes == 0 && has_moved &&
		(is_reborn ||
		 (news.was_live && !cvg_rowstate_alive(key->merged, CVG_ON_DELETE_DELETE_WINS))))
		add_note(&news, (CvgMoveNote) {0});
	return news;
}

/* Return the first note about a delete, or NULL. */
static const CvgMoveNote *
note_of(const CvgMovedRow *row, CvgStamp deleted_at)
{
	for (int i = 0; i < row->nnotes; i++)
	{
		if (row->notes[i].deleted_at == deleted_at)
			return &row->notes[i];
	}
	return NULL;
}

/* Return how a version has ended; all zeroes if it is live. */
static Ending
ending_of(const CvgMovedRow *row, const CvgRowVersion *version)
{
	Ending		ending = {0};
	int			n;
	CvgDeparture *departures = cvg_departures(version->state, &n);

	for (int i = 0; i < n; i++)
	{
		const CvgMoveNote *note = note_of(row, departures[i].dot.stamp);
		CvgLeaving	leaving = note != NULL ? note->leaving : departures[i].leaving;

		/* in doubt, take it for a lost move, which keeps the row */
		if (note == NULL && leaving == CVG_LEAVING_NONE && departures[i].is_blind)
		{
			ending.lost = CVG_LEAVING_MOVED;
			ending.may_be_void = true;
		}
		else if (leaving == CVG_LEAVING_NONE)
			ending.is_void = true;
		else if (leaving == CVG_LEAVING_REMOVED || (note != NULL && note->is_lost))
			ending.lost = leaving;
		else
			ending.own_left = Max(ending.own_left, departures[i].dot.stamp);
	}
	if (departures != NULL)
		pfree(departures);
	ending.may_be_void |= ending.is_void && ending.own_left == 0;
	ending.is_void &= ending.own_left == 0 && ending.lost == CVG_LEAVING_NONE;
	return ending;
}

/* Does a live version take the place of the one that would stay so far? */
static bool
displaces(const CvgMovedRow *row, const CvgRowVersion *version, const CvgRowVersion *holder)
{
	if (is_stand_in(version) != is_stand_in(holder))
		return is_stand_in(holder);
	if (version->is_born == holder->is_born || row->is_named)
		return is_younger(version->state, holder->state);
	return holder->is_born;
}

/* Choose the live version that stays, and remove the others.  "all" sums up the endings. */
static CvgRowVersion *
remove_doubles(const CvgMovedRow *row, Ending all)
{
	CvgRowVersion *const end = row->versions + row->nversions;
	CvgRowVersion *kept = NULL;

	for (CvgRowVersion *v = row->versions; v < end; v++)
	{
		if (!is_live(v))
			continue;
		if ((v->is_born && all.own_left > cvg_rowstate_born_at(v->state)) ||
			(all.is_void && is_stand_in(v)))
			v->fate = CVG_VERSION_REMOVED;
		else if (kept == NULL || displaces(row, v, kept))
			kept = v;
	}

	/* two versions that the office had are the work of two nodes, and are on record as that */
	for (CvgRowVersion *v = row->versions; v < end && kept != NULL; v++)
	{
		if (v != kept && is_live(v) && (v->is_born || kept->is_born || is_stand_in(v)))
			v->fate = CVG_VERSION_REMOVED;
	}
	return kept;
}

/* Choose a stand-in for a row that has no live version, if it needs one. */
static void
choose_stand_in(const CvgMovedRow *row, Ending all)
{
	CvgRowVersion *latest = NULL;
	CvgRowVersion *source = NULL;
	bool		is_taken = false;

	for (CvgRowVersion *v = row->versions; v < row->versions + row->nversions; v++)
	{
		if (v->fate == CVG_VERSION_REMOVED)
			return;
		if (latest == NULL || is_younger(v->state, latest->state))
			latest = v;
		is_taken |= v->was_live && v->leaving != CVG_LEAVING_NONE;
		if (v->leaving != CVG_LEAVING_NONE && v->has_values &&
			(source == NULL || is_younger(v->state, source->state)))
			source = v;
	}

	/* a lost delete can also take the row from a key to which the office has moved it since */
	if (latest == NULL ||
		(!is_taken && (latest->leaving == CVG_LEAVING_NONE ||
					   all.own_left > cvg_rowstate_born_at(latest->state))))
		return;
	if (all.is_void)
		latest->fate = CVG_VERSION_VOIDED;
	else if (source != NULL)
		source->fate = CVG_VERSION_STANDS_IN;
	else
		latest->fate = CVG_VERSION_UNRECOVERED;
}

CvgRowVersion *
cvg_mend_versions(const CvgMovedRow *row)
{
	CvgRowVersion *const end = row->versions + row->nversions;
	CvgRowVersion *kept;
	Ending		all = {0};

	for (CvgRowVersion *v = row->versions; v < end; v++)
	{
		Ending		ending = ending_of(row, v);

		v->fate = CVG_VERSION_STAYS;
		v->leaving = ending.lost;
		all.own_left = Max(all.own_left, ending.own_left);
		all.is_void |= ending.is_void;
	}
	kept = remove_doubles(row, all);
	if (kept == NULL)
		choose_stand_in(row, all);
	for (CvgRowVersion *v = row->versions; v < end && kept != NULL; v++)
	{
		if ((v->is_born || kept->is_born) && ending_of(row, v).may_be_void)
			v->fate = CVG_VERSION_MISSED;
	}
	return kept;
}
