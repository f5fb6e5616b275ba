/*-------------------------------------------------------------------------
 *
 * id_values.h
 *	  Which values of a sequence a node may draw.
 *
 * The values of a sequence are dealt to the id shares in turn.  If its step is more than 1, each
 * value stands for a block of ids, before or after it as the application likes.
 *
 * That keeps nodes apart.  These rules keep a node apart from other lives of its share, and from
 * ids that no sequence gave out:
 *
 * - Marks.  A transaction that draws reserves the value, and a few after it, in its entry, unless
 *   an earlier mark has reserved it.  Marks also count the ids of each day.
 * - Leaps.  A new life skips a margin after the last value that it knows of, for what was drawn and
 *   has not arrived.  It does so again whenever it learns of a later value: from a mark, or from an
 *   import that is older than itself, which its former life may have followed.
 * - Margins.  The margin is a multiple of the busiest recent day.  A burst raises it as soon as its
 *   marks have reached the standby or a peer, and nobody waits for that.
 * - Imports.  A row or a setval() moves the sequence past its value.
 * - Going back.  A node records the values that it skips, and returns only to those.  What it has
 *   drawn after them it passes when it gets there again.
 *
 * Two lives may start from the same copy and never hear of each other.  So a leap is between one
 * and two margins long, as the clock says.
 *
 * All values here count up: those of a descending sequence are negated.  A "bound" is the lowest
 * value that may still be drawn; it need not be in the node's share.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_ID_VALUES_H
#define CVG_CORE_SCHEMA_ID_VALUES_H

#include "core/base/base.h"

#define CVG_ID_NO_BOUND		PG_INT64_MIN
#define CVG_ID_EXHAUSTED	PG_INT64_MAX

/* In this time leaps go through all their lengths.  No scheduler has such a period. */
#define CVG_LEAP_PERIOD_MS	67000

/* The default of converge.id_margin: margins follow their sequences, up to this many ids. */
#define CVG_ID_MARGIN_DEFAULT	250000

/* A busy day counts for so many days. */
#define CVG_ID_DAYS			42

/* One node's share of one sequence. */
typedef struct CvgIdShare
{
	int64		low;
	int64		high;
	int64		step;			/* as declared */
	int64		stride;			/* between two values of this share */
	int64		phase;			/* their remainder */
} CvgIdShare;

/* Where blocks begin, from 1 to step.  Nodes must agree on it, as on the step. */
extern int64 cvg_id_anchor(int64 start, int64 step);

/* Returns false if the step is too large to be multiplied. */
extern bool cvg_id_share_init(CvgIdShare *share, int64 low, int64 high, int64 start, int64 step,
							  int number, int total);

/* The first value of the share from a bound on, or CVG_ID_EXHAUSTED. */
extern int64 cvg_id_next(const CvgIdShare *share, int64 bound);

/* The bound after a value that was drawn or set, and after an id in a row. */
extern int64 cvg_id_after_value(const CvgIdShare *share, int64 value);
extern int64 cvg_id_after_row(const CvgIdShare *share, int64 id);

/* Could an application on this node come to this id? */
extern bool cvg_id_is_in_share(const CvgIdShare *share, int64 id);

/* The ids of a group: those for which (id - offset) modulo the stride is less than "width". */
typedef struct CvgIdWindow
{
	int64		offset;			/* from 0 to stride - 1 */
	int64		width;
} CvgIdWindow;

/* The window of a group that has this share, and so many shares before and after it. */
extern CvgIdWindow cvg_id_window(const CvgIdShare *share, int before, int after);

/* Could an application on some node of the group come to this id? */
extern bool cvg_id_is_in_window(const CvgIdShare *share, CvgIdWindow window, int64 id);

/*
 * The largest id that a sequence follows, if "next" is its next value.  One row with the id
 * 2147483647 must not use the sequence up.
 */
extern int64 cvg_id_plausible(const CvgIdShare *share, int64 next);

/* ---- Margins, which are numbers of ids of one node ---- */

/* The range within which the margin of a sequence follows its use. */
typedef struct CvgIdMargins
{
	int			least;
	int			most;
} CvgIdMargins;

/* How many ids one life has reserved on one day. */
typedef struct CvgIdDay
{
	int64		day;
	int64		ids;
} CvgIdDay;

/* cache: how many values a session takes at a time.  setting: converge.id_margin. */
extern CvgIdMargins cvg_id_margins(const CvgIdShare *share, int64 cache, int setting);

/* The ids of the busiest among the CVG_ID_DAYS days up to the latest one of the array. */
extern int64 cvg_id_busiest(const CvgIdDay *days, int n);

/* The margin after a life of which nothing is known for so many days. */
extern int	cvg_id_margin_of(CvgIdMargins margins, int64 busiest, int64 silent_days);

/* ---- Marks ---- */

/* Values that one life has drawn or reserved, one after the other. */
typedef struct CvgIdRun
{
	int64		first;
	int64		last;
} CvgIdRun;

/* How many ids of the share a run stands for, up to PG_INT32_MAX. */
extern int64 cvg_id_count(const CvgIdShare *share, CvgIdRun run);

/* The last value that the mark for a value reserves. */
extern int64 cvg_id_reserve(const CvgIdShare *share, int64 value, CvgIdMargins margins,
							int64 busiest);

/* The last value that a mark of 0.5.0 covers.  No mark reserves more. */
extern int64 cvg_id_covered(const CvgIdShare *share, int64 marked, int margin);

/* Is a value so soon after a marked one that the sequence has not leapt by this margin between? */
extern bool cvg_id_continues(const CvgIdShare *share, int64 marked, int64 value, int margin);

/* ---- Leaps ---- */

/*
 * The bound for a node whose next value is "next", if another life may have drawn from "known" on.
 * The leap takes at most an eighth of what is left of the share.
 */
extern int64 cvg_id_leap(const CvgIdShare *share, int64 next, int64 known, int margin,
						 int64 clock_ms);

/* The bound after an import that ends before "bound".  replayed: it is older than this life. */
extern int64 cvg_id_after_import(const CvgIdShare *share, int64 next, int64 bound, bool replayed,
								 int margin, int64 clock_ms);

/* ---- Going back ---- */

/* The values are stored. */
typedef enum CvgIdStretchKind
{
	CVG_IDS_DRAWN = 0,			/* they must not be drawn, whatever other stretches say */
	CVG_IDS_LEAPT = 1,			/* skipped by a leap */
	CVG_IDS_SET = 2				/* skipped by setval() or RESTART WITH */
} CvgIdStretchKind;

/* What a node knows about its values from "first" up to, but not including, "until". */
typedef struct CvgIdStretch
{
	int64		first;
	int64		until;
	CvgIdStretchKind kind;
} CvgIdStretch;

/* In any order.  They may overlap. */
typedef struct CvgIdStretches
{
	CvgIdStretch *items;
	int			n;
} CvgIdStretches;

/* The first bound from this one on that is in no drawn stretch. */
extern int64 cvg_id_pass_drawn(CvgIdStretches stretches, int64 bound);

/* The first bound from this one on that is in a drawn stretch, or CVG_ID_EXHAUSTED. */
extern int64 cvg_id_next_drawn(CvgIdStretches stretches, int64 bound);

/* Where a leap after "known" must begin, since the former life has passed drawn stretches too. */
extern int64 cvg_id_leap_start(const CvgIdShare *share, CvgIdStretches stretches, int64 known,
							   int margin);

/* The first value from a bound on that was skipped and never drawn, or CVG_ID_EXHAUSTED. */
extern int64 cvg_id_first_skipped(const CvgIdShare *share, CvgIdStretches stretches, int64 bound);

/*
 * Does a user who asks for this bound mean skipped values?  A leap begins some way after the last
 * value that was really drawn, so a bound shortly before it counts too.
 */
extern bool cvg_id_names_skipped(const CvgIdShare *share, CvgIdStretches stretches, int64 bound);

/*
 * The stretches after a node has gone back from "next" to the skipped value "to".  They are put
 * into "room", which must hold 2 * stretches.n + 1.
 */
extern CvgIdStretches cvg_id_go_back(CvgIdStretches stretches, int64 next, int64 to,
									 CvgIdStretch *room);

#endif							/* CVG_CORE_SCHEMA_ID_VALUES_H */
