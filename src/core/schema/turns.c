/*-------------------------------------------------------------------------
 *
 * turns.c
 *	  Nodes that can talk take turns to migrate, and hold their writers for each other.
 *
 *-------------------------------------------------------------------------
 */
#include "core/schema/turns.h"

void
cvg_turn_want(CvgTurn *own, CvgStamp now)
{
	own->ticket = own->heard = Max(now, own->heard + 1);
	own->running = 0;
}

bool
cvg_turn_hear(CvgTurn *own, const CvgTurn *member)
{
	if (member->ticket <= own->heard)
		return false;
	own->heard = member->ticket;
	return true;
}

/* A member with a higher ticket is running if it has passed us over, or if we have restarted. */
CvgTurnWait
cvg_turn_wait(const CvgTurn *own, const CvgTurn *member, bool before, int64 applied)
{
	bool		is_earlier = member->ticket < own->ticket ||
		(member->ticket == own->ticket && !before);

	if (member->ticket != 0 && (is_earlier || member->running))
		return CVG_TURN_OTHER;
	if (member->heard < own->ticket)
		return CVG_TURN_ANSWER;
	return applied < member->migrated ? CVG_TURN_ARRIVAL : CVG_TURN_CLEAR;
}

/* A report may name a seq that is in flight and then aborts; later ones do not. */
CvgTurnWait
cvg_hold_wait(const CvgTurn *own, CvgStamp asked, const CvgTurn *member, int64 last_seq,
			  int64 applied, int64 *needed)
{
	if (member->answers < asked || member->answers > own->asked ||
		member->answer == CVG_HOLD_BEHIND)
		return CVG_TURN_BACKLOG;
	if (member->answer == CVG_HOLD_DRAINING)
		return CVG_TURN_WRITERS;
	if (member->answer != CVG_HOLD_HELD)
		return CVG_TURN_HOPELESS;
	*needed = Min(*needed, last_seq);
	return applied < *needed ? CVG_TURN_ARRIVAL : CVG_TURN_CLEAR;
}

bool
cvg_turn_asks_for(const CvgTurn *turn, uint32 table)
{
	for (int i = 0; i < turn->ntables; i++)
	{
		if (turn->tables[i] == table)
			return true;
	}
	return turn->all_tables != 0;
}

bool
cvg_hold_is_over(const CvgTurn *node, bool asked, int64 applied, int64 *needed)
{
	if (*needed < 0 && !asked)
		*needed = node->migrated;
	return *needed >= 0 && applied >= *needed;
}

/* ----------------------------------------------------------------
 *		In a report
 * ----------------------------------------------------------------
 */

#define PREFIX		"~~"
#define PREFIX_LEN	2
#define ID_SIZE		8

/* An id is the prefix and one of these letters, or for a table "t" and its place. */
static const struct
{
	char		letter;
	size_t		offset;
}			fields[] = {
	{'A', offsetof(CvgTurn, asked)},
	{'H', offsetof(CvgTurn, heard)},
	{'L', offsetof(CvgTurn, all_tables)},
	{'M', offsetof(CvgTurn, migrated)},
	{'R', offsetof(CvgTurn, running)},
	{'S', offsetof(CvgTurn, answers)},
	{'T', offsetof(CvgTurn, ticket)},
	{'W', offsetof(CvgTurn, answer)},
};

CvgSlice
cvg_turn_encode(const CvgTurn *turn, CvgSlice horizon)
{
	CvgClockEntry entries[lengthof(fields) + CVG_TURN_TABLES];
	char		ids[lengthof(entries)][ID_SIZE];
	CvgBuf		own;
	CvgBuf		out;
	int			n = 0;

	if (turn->heard == 0)
		return horizon;
	for (int i = 0; i < lengthof(fields); i++)
	{
		snprintf(ids[n], ID_SIZE, PREFIX "%c", fields[i].letter);
		entries[n].id = cvg_slice_cstring(ids[n]);
		entries[n].value = *(const int64 *) ((const char *) turn + fields[i].offset);
		n += entries[n].value > 0;
	}
	for (int i = 0; i < turn->ntables; i++, n++)
	{
		snprintf(ids[n], ID_SIZE, PREFIX "t%02d", i % 100);
		entries[n] = (CvgClockEntry) {cvg_slice_cstring(ids[n]), (int64) turn->tables[i] + 1};
	}
	cvg_buf_init(&own);
	cvg_buf_init(&out);
	if (cvg_vclock_from_entries(entries, n, &own) != CVG_OK ||
		cvg_vclock_join(horizon, cvg_buf_slice(&own), &out) != CVG_OK)
		return horizon;			/* too many entries: the others pass this node over */
	return cvg_buf_slice(&out);
}

void
cvg_turn_decode(CvgSlice horizon, CvgTurn *turn)
{
	memset(turn, 0, sizeof(CvgTurn));
	cvg_vclock_foreach(entry, horizon)
	{
		if (entry.id.len <= PREFIX_LEN || memcmp(entry.id.data, PREFIX, PREFIX_LEN) != 0)
			continue;
		if (entry.id.data[PREFIX_LEN] == 't' && turn->ntables < CVG_TURN_TABLES)
			turn->tables[turn->ntables++] = (uint32) (entry.value - 1);

		/* the limit leaves room for higher tickets */
		for (int i = 0; i < lengthof(fields); i++)
		{
			if (entry.id.data[PREFIX_LEN] == fields[i].letter)
				*(int64 *) ((char *) turn + fields[i].offset) = Min(entry.value, PG_INT64_MAX / 2);
		}
	}
}
