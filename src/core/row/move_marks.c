/*-------------------------------------------------------------------------
 *
 * move_marks.c
 *	  The marks by which the two halves of a move are known in row states.
 *
 * The id of a *piece* of a tag has three bits that are set, three for its number, and 26 of the
 * tag.  The ids of all other marks begin with a zero.  All of this is a stored format.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/move_marks.h"

#include <xxhash.h>

#include "core/row/rowstate_parts.h"

#define TAGGED_UNIT		0x4d6f7654
#define RENAMED_UNIT	0x4d6f7652
#define STAND_IN_UNIT	0x4d6f7653
#define SUCCESSOR_UNIT	0x4d6f764e

#define TAG_BITS		128
#define PIECES			5
#define PIECE_BITS		26

/* The bits of the first piece above PIECE_BITS. */
#define FIRST_PIECE		0x38

/*
 * Return the unit that says why a replica has deleted a row.  Each replica has its own, so that
 * concurrent deletes can be told apart.
 */
static uint32
leaving_unit(CvgSlice replica, CvgLeaving leaving)
{
	return (uint32) XXH3_64bits_withSeed(replica.data, replica.len, leaving) >> 1 | 1;
}

/* Store the ids of a tag's pieces. */
static void
split_tag(const CvgMoveTag *tag, uint32 *pieces)
{
	for (uint32 i = 0; i < PIECES; i++)
		pieces[i] = (FIRST_PIECE + i) << PIECE_BITS;
	for (int bit = 0; bit < TAG_BITS; bit++)
		pieces[bit / PIECE_BITS] |= (uint32) (tag->bytes[bit / 8] >> bit % 8 & 1) <<
			bit % PIECE_BITS;
}

/* Return the tag that has these pieces. */
static CvgMoveTag
join_tag(const uint32 *pieces)
{
	CvgMoveTag	tag = {0};

	for (int bit = 0; bit < TAG_BITS; bit++)
		tag.bytes[bit / 8] |= (pieces[bit / PIECE_BITS] >> bit % PIECE_BITS & 1) << bit % 8;
	return tag;
}

char *
cvg_move_tag_text(const CvgMoveTag *tag, char *text)
{
	for (size_t i = 0; i < sizeof(tag->bytes); i++)
		snprintf(text + 2 * i, 3, "%02x", tag->bytes[i]);
	return text;
}

bool
cvg_stored_lineage(CvgSlice state, CvgLineage *lineage)
{
	CvgRowParts parts;
	const CvgRowUnit *anchor;
	CvgLineage	found = {0};
	uint32		pieces[PIECES];
	uint32		n = 0;

	cvg_row_load_clock(state, &parts);
	anchor = cvg_row_unit(&parts, TAGGED_UNIT);
	for (int i = 0; anchor != NULL && i < parts.nunits; i++)
	{
		uint32		id = parts.units[i].id;

		if (cvg_row_dot_cmp(parts.units[i].dot, anchor->dot) != 0)
			continue;
		found.marked_at = anchor->dot.stamp;
		if (n < PIECES && id >> PIECE_BITS == FIRST_PIECE + n)
			pieces[n++] = id;
		found.is_renamed |= id == RENAMED_UNIT;
		found.is_stand_in |= id == STAND_IN_UNIT;
	}
	cvg_row_free(&parts);
	if (n < PIECES)
		return false;
	found.tag = join_tag(pieces);
	*lineage = found;
	return true;
}

bool
cvg_is_same_move(CvgSlice a, CvgSlice b)
{
	CvgLineage	of_a;
	CvgLineage	of_b;

	return a.len > 0 && b.len > 0 && cvg_stored_lineage(a, &of_a) && cvg_stored_lineage(b, &of_b) &&
		cvg_move_tags_equal(&of_a.tag, &of_b.tag);
}

CvgLineage
cvg_first_lineage(CvgSlice key, CvgSlice state)
{
	CvgBuf		bytes = cvg_new_buf();
	CvgLineage	lineage = {0};
	XXH128_canonical_t hash;

	/* the rows that a table had when it was first replicated share their birth */
	cvg_rowstate_birth_bytes(state, &bytes);
	cvg_put_slice(&bytes, key);
	XXH128_canonicalFromHash(&hash, XXH3_128bits(bytes.data, bytes.len));
	memcpy(lineage.tag.bytes, hash.digest, sizeof(lineage.tag.bytes));
	cvg_buf_free(&bytes);
	return lineage;
}

CvgSlice
cvg_mark_move(CvgSlice state, const CvgLineage *lineage, CvgLeaving leaving,
			  const CvgStamper *stamper)
{
	uint32		units[PIECES + 4];
	CvgLocalWrite write = {.op = CVG_OP_UPDATE, .units = units};
	CvgBuf		marked = cvg_new_buf();

	if (lineage != NULL)
	{
		split_tag(&lineage->tag, units);
		write.nunits = PIECES;
		units[write.nunits++] = TAGGED_UNIT;
		if (lineage->is_renamed)
			units[write.nunits++] = RENAMED_UNIT;
		if (lineage->is_stand_in)
			units[write.nunits++] = STAND_IN_UNIT;
	}
	if (leaving != CVG_LEAVING_NONE)
		units[write.nunits++] = leaving_unit(stamper->replica, leaving);
	qsort(units, write.nunits, sizeof(uint32), cvg_uint32_cmp);
	return cvg_rowstate_write(&write, state, stamper, &marked) == CVG_OK ? cvg_buf_slice(&marked) :
		state;
}

bool
cvg_is_successor(CvgSlice state)
{
	CvgRowParts parts;
	bool		found;

	if (!cvg_rowstate_ever_deleted(state))
		return false;
	cvg_row_load_clock(state, &parts);
	found = cvg_row_unit(&parts, SUCCESSOR_UNIT) != NULL;
	cvg_row_free(&parts);
	return found;
}

CvgSlice
cvg_mark_successor(CvgSlice state, CvgSlice old, const CvgStamper *stamper)
{
	CvgLocalWrite write = {.op = CVG_OP_UPDATE, .units = (uint32[]) {SUCCESSOR_UNIT}, .nunits = 1};
	bool		succeeds = cvg_is_successor(old);
	int			n;
	CvgDeparture *departures = cvg_departures(old, &n);
	CvgBuf		marked;

	for (int i = 0; i < n; i++)
		succeeds |= departures[i].leaving != CVG_LEAVING_NONE;
	if (departures != NULL)
		pfree(departures);
	if (!succeeds)
		return state;
	cvg_buf_init(&marked);
	return cvg_rowstate_write(&write, state, stamper, &marked) == CVG_OK ? cvg_buf_slice(&marked) :
		state;
}

/* Return why a replica has deleted a row. */
static CvgLeaving
leaving_of(const CvgRowParts *parts, CvgSlice replica)
{
	for (CvgLeaving leaving = CVG_LEAVING_MOVED; leaving <= CVG_LEAVING_REMOVED; leaving++)
	{
		if (cvg_row_unit(parts, leaving_unit(replica, leaving)) != NULL)
			return leaving;
	}
	return CVG_LEAVING_NONE;
}

CvgDeparture *
cvg_departures(CvgSlice state, int *n)
{
	CvgDeparture *departures;
	CvgRowParts parts;

	*n = 0;
	if (!cvg_rowstate_ever_deleted(state) || cvg_row_load(state, &parts) != CVG_OK)
		return NULL;
	departures = palloc(sizeof(CvgDeparture) * parts.nreplicas);
	for (const CvgRowReplica *r = parts.replicas; r < parts.replicas + parts.nreplicas; r++)
	{
		bool		is_blind = r->d <= parts.birth.stamp ||
			parts.replicas[parts.birth.replica].o < parts.birth.stamp;

		if (r->d > r->e)
			departures[(*n)++] =
				(CvgDeparture) {{r->id, r->d}, leaving_of(&parts, r->id), is_blind};
	}
	cvg_row_free(&parts);
	return departures;
}

bool
cvg_has_moved_away(CvgSlice state, CvgSlice other)
{
	int			n;
	CvgDeparture *departures = cvg_departures(state, &n);
	bool		found = false;

	for (int i = 0; i < n; i++)
		found |= (departures[i].leaving == CVG_LEAVING_MOVED ||
				  departures[i].leaving == CVG_LEAVING_REMOVED) &&
			departures[i].dot.stamp > cvg_rowstate_latest(other, departures[i].dot.replica);
	if (departures != NULL)
		pfree(departures);
	return found;
}
