/*-------------------------------------------------------------------------
 *
 * id_values.h
 *	  The arithmetic that decides which values of a sequence a node may generate.
 *
 * The files of schema/ids apply these rules to the server's sequences.
 *
 * A node's *share* of a sequence is the values that belong to its sequence offset.  The values go
 * to the offsets in turn: with 16 offsets, the first has 1, 17, 33, and the second 2, 18, 34.  A
 * *group* of nodes may be limited to a range of offsets.  If the sequence's increment, its *step*,
 * is more than 1, each value stands for a *block* of ids, before or after the value as the
 * application likes.  A *bound* is the lowest value that may still be generated.  It need not be in
 * the node's share.
 *
 * Shares keep the ids of different nodes apart.  These rules keep a node from repeating the ids of
 * its earlier incarnations, and ids that no sequence has generated:
 *
 * - Marks.  A transaction that calls nextval() reserves the value, and a few after it, by a
 *   replicated *mark*, unless an earlier mark has reserved it.  Marks also count the ids of each
 *   day.
 * - Leaps.  A new incarnation *leaps*: it skips a *margin* after the last value that it knows of,
 *   for values that were generated and have not arrived.  It leaps again whenever it learns of a
 *   later value: from a mark, or from an import or row that is older than itself, which its former
 *   incarnation may have followed.  These leaps do not add up: each counts from the value learned.
 * - Margins.  The margin is a multiple of the ids of the busiest recent day.  A burst raises it as
 *   soon as its marks have reached the standby or a peer, and nobody waits for that.
 * - Imports.  A row with an explicit id, or a setval(), moves the sequence past its value.
 * - Rows.  So does a row that another node has given an id of its own share, so that an id is
 *   larger than those that its node has applied.  All sequences thus advance at the group's pace.
 * - Going back.  A node records the values that it skips, and returns only to those.  When it
 *   reaches the values that it has generated after them, it passes over these.
 *
 * Two incarnations may start from the same backup and never hear of each other.  So a leap is
 * between one and two margins long, depending on the clock.
 *
 * All values here count up: those of a descending sequence are negated.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_ID_VALUES_H
#define CVG_CORE_SCHEMA_ID_VALUES_H

#include "core/base/base.h"

/* The bound that allows all values, and the result if no value is left. */
#define CVG_ID_NO_BOUND		PG_INT64_MIN
#define CVG_ID_EXHAUSTED	PG_INT64_MAX

/*
 * The period in which the length of a leap goes from one margin to two.  It is an odd length, so
 * that restores which a scheduler starts get different leaps.
 */
#define CVG_LEAP_PERIOD_MS	67000

/* The default of converge.id_margin: margins follow their sequences, up to this many ids. */
#define CVG_ID_MARGIN_DEFAULT	250000

/* A busy day affects the margin for this many days. */
#define CVG_ID_DAYS			42

/* One node's share of one sequence. */
typedef struct CvgIdShare
{
	int64		low;			/* the lowest value that any node may generate */
	int64		high;			/* the highest one */
	int64		step;			/* the increment, as declared */
	int64		stride;			/* the distance between two values of this share */
	int64		phase;			/* their remainder modulo the stride */
} CvgIdShare;

/*
 * Return where the blocks of a sequence begin: its start value modulo its step, from 1 to step.
 * Nodes must agree on it, as on the step.
 */
extern int64 cvg_id_anchor(int64 start, int64 step);

/*
 * Initialize the share of the node with the offset "number" out of "total".  low, high, start and
 * step describe the sequence.  Returns false if the step is not positive, or too large to be
 * multiplied by "total".
 */
extern bool cvg_id_share_init(CvgIdShare *share, int64 low, int64 high, int64 start, int64 step,
							  int number, int total);

/* Return the first value of the share that is not below the bound, or CVG_ID_EXHAUSTED. */
extern int64 cvg_id_next(const CvgIdShare *share, int64 bound);

/* Return the bound after a value that was generated or set. */
extern int64 cvg_id_after_value(const CvgIdShare *share, int64 value);

/* Return the bound after an id that a row has: no block from that bound on can contain the id. */
extern int64 cvg_id_after_row(const CvgIdShare *share, int64 id);

/* Could this id come from one of this node's values or blocks? */
extern bool cvg_id_is_in_share(const CvgIdShare *share, int64 id);

/* The ids of a group: those for which (id - offset) modulo the stride is less than "width". */
typedef struct CvgIdWindow
{
	int64		offset;			/* from 0 to stride - 1 */
	int64		width;
} CvgIdWindow;

/*
 * Return the ids of a group that has this share, and "before" and "after" more shares on either
 * side of it.
 */
extern CvgIdWindow cvg_id_window(const CvgIdShare *share, int before, int after);

/* Could this id come from a value or block of some node of the group? */
extern bool cvg_id_is_in_window(const CvgIdShare *share, CvgIdWindow window, int64 id);

/*
 * Return the largest id in a row that still moves the sequence, if "next" is its next value.  One
 * row with the id 2147483647 must not use the sequence up.
 */
extern int64 cvg_id_plausible(const CvgIdShare *share, int64 next);

/* ---- Margins, which are numbers of ids of one node ---- */

/* The range within which the margin of a sequence follows its use. */
typedef struct CvgIdMargins
{
	int			least;
	int			most;
} CvgIdMargins;

/* How many ids one incarnation has reserved on one day. */
typedef struct CvgIdDay
{
	int64		day;
	int64		ids;
} CvgIdDay;

/*
 * Return the range for the margin of a sequence.  "cache" is its CACHE, and "setting" is
 * converge.id_margin; any setting but the default fixes the margin.
 */
extern CvgIdMargins cvg_id_margins(const CvgIdShare *share, int64 cache, int setting);

/* Return the ids of the busiest day.  Only the CVG_ID_DAYS days before the array's latest count. */
extern int64 cvg_id_busiest(const CvgIdDay *days, int n);

/*
 * Return the margin to skip after an incarnation whose busiest day had "busiest" ids, and of which
 * nothing is known for the last silent_days days.
 */
extern int	cvg_id_margin_of(CvgIdMargins margins, int64 busiest, int64 silent_days);

/* ---- Marks ---- */

/* Consecutive values of a share that one incarnation has generated or reserved. */
typedef struct CvgIdRun
{
	int64		first;
	int64		last;
} CvgIdRun;

/* Return how many ids the values of a run stand for, but at most PG_INT32_MAX. */
extern int64 cvg_id_count(const CvgIdShare *share, CvgIdRun run);

/* Return the last value that a new mark for "value" reserves. */
extern int64 cvg_id_reserve(const CvgIdShare *share, int64 value, CvgIdMargins margins,
							int64 busiest);

/*
 * Return the last value that a mark of 0.5.0 for the value "marked" covers.  No later release
 * reserves more.
 */
extern int64 cvg_id_covered(const CvgIdShare *share, int64 marked, int margin);

/* Is "value" so soon after a marked one that no leap by this margin can lie between them? */
extern bool cvg_id_continues(const CvgIdShare *share, int64 marked, int64 value, int margin);

/* ---- Leaps ---- */

/*
 * Return the bound after a leap, for a node whose next value is "next", if another incarnation may
 * have generated values from "known" on.  That is "next" if it is a margin ahead already.  The leap
 * takes at most an eighth of what is left of the share.
 */
extern int64 cvg_id_leap(const CvgIdShare *share, int64 next, int64 known, int margin,
						 int64 clock_ms);

/* ---- Rows of other nodes ---- */

/* What the ids in a batch of applied rows demand of a sequence. */
typedef struct CvgAppliedIds
{
	int64		rows;
	int64		bound;			/* the sequence moves here, ... */
	int64		replayed;		/* ... and leaps from here, unless this is CVG_ID_NO_BOUND */
	CvgIdRun	ours;			/* the lowest and the highest id that is in our share */
} CvgAppliedIds;

#define CVG_NO_APPLIED_IDS \
	((CvgAppliedIds) {0, CVG_ID_NO_BOUND, CVG_ID_NO_BOUND, {CVG_ID_EXHAUSTED, CVG_ID_NO_BOUND}})

/*
 * Add the id of a row to a batch.  "replayed" says that the row is older than this incarnation, so
 * that the former one may have generated the values after it.
 */
extern void cvg_id_note_applied(const CvgIdShare *share, CvgAppliedIds *ids, int64 id,
								bool replayed);

/*
 * Does a batch take a sequence from "next" much further than its number of rows explains?  Then its
 * writer has probably leapt, and the values between are worth recording as skipped.
 */
extern bool cvg_id_follows_jump(const CvgIdShare *share, int64 next, const CvgAppliedIds *ids);

/* ---- Going back ---- */

/* What has become of a stretch of values.  The numbers are stored. */
typedef enum CvgIdStretchKind
{
	CVG_IDS_DRAWN = 0,			/* generated already; this overrides any other stretch */
	CVG_IDS_LEAPT = 1,			/* skipped by a leap */
	CVG_IDS_SET = 2				/* skipped by setval() or RESTART WITH */
} CvgIdStretchKind;

/*
 * A *stretch*: what a node knows about its values from "first" up to, but not including, "until".
 */
typedef struct CvgIdStretch
{
	int64		first;
	int64		until;
	CvgIdStretchKind kind;
} CvgIdStretch;

/* A node's stretches of one sequence, in any order.  They may overlap. */
typedef struct CvgIdStretches
{
	CvgIdStretch *items;
	int			n;
} CvgIdStretches;

/* Return the lowest bound, not below this one, that is in no stretch of generated values. */
extern int64 cvg_id_pass_drawn(CvgIdStretches stretches, int64 bound);

/*
 * Return the lowest bound, not below this one, that is in a stretch of generated values; or
 * CVG_ID_EXHAUSTED.
 */
extern int64 cvg_id_next_drawn(CvgIdStretches stretches, int64 bound);

/*
 * Return the bound from which a leap after "known" must be counted.  If a stretch of generated
 * values is within reach, that is its end, since the former incarnation may have passed over it
 * too.
 */
extern int64 cvg_id_leap_start(const CvgIdShare *share, CvgIdStretches stretches, int64 known,
							   int margin);

/*
 * Return the first value from a bound on that was skipped and never generated, or CVG_ID_EXHAUSTED.
 */
extern int64 cvg_id_first_skipped(const CvgIdShare *share, CvgIdStretches stretches, int64 bound);

/*
 * Does a user who asks for this bound mean to go back to skipped values?  A leap begins some way
 * after the last value that was really generated, so a bound shortly before a leap counts too.
 */
extern bool cvg_id_names_skipped(const CvgIdShare *share, CvgIdStretches stretches, int64 bound);

/*
 * Return the stretches after a node has gone back from "next" to the skipped value "to".  They are
 * stored in "room", which must hold 2 * stretches.n + 1 elements.
 */
extern CvgIdStretches cvg_id_go_back(CvgIdStretches stretches, int64 next, int64 to,
									 CvgIdStretch *room);

#endif							/* CVG_CORE_SCHEMA_ID_VALUES_H */
