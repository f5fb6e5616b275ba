/*-------------------------------------------------------------------------
 *
 * migrations.h
 *	  What becomes of migrations that were run without knowledge of each other.
 *
 * A migration is a transaction with commands, its *steps*.  Its record says which migrations its
 * node had, and what each step *touches*: an object such as a table or a view, or a part of one
 * such as a column.  Things go by ids, which are derived from the step that made them and survive
 * renaming.
 *
 * A step's *identity* is a hash of its words and of the earlier steps that have defined what it
 * touches.  So two nodes that run the same command on the same definitions arrive at the same
 * identity, however they cut their migrations into transactions.  Such a *twin* counts as done.
 * A step that touches nothing, such as a REFRESH, has no twins.
 *
 * The steps with the same words form a *series*, and so do those that give one name, define one
 * thing, or set one property of it.  Of a series, an identity includes only the steps that no later
 * one has *superseded*: the later one's identity includes those.  So it takes only the end of a
 * series to number a step (record_index.h), and its beginning can be forgotten (forget.h).
 *
 * Any other step is held against its *rivals*, the steps that its node did not have:
 *
 * - It runs if they touch other things, under the names that its things have by now.
 * - If both set the same property, or rename the same thing, the later one wins.
 * - Anything else is a conflict, which waits for a person's consent.  Then a DROP wins over what
 *   was done to the thing meanwhile.  Of two things with one name, one is *ousted*, which is to say
 *   dropped: the earlier one, unless only the later one is new.  Of two changes of a column's type
 *   the later one counts, if either converts the values.
 *
 * Both nodes decide by the records alone, so they decide alike.  test/sim/migrations.c checks that
 * their schemas end equal.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_MIGRATIONS_H
#define CVG_CORE_SCHEMA_MIGRATIONS_H

#include "core/base/vclock.h"

/* The values are sent. */
typedef enum CvgTouchKind
{
	CVG_USES = 'u',				/* depends on it, or adds to it as a GRANT does */
	CVG_SETS = 's',				/* replaces a property */
	CVG_CONVERTS = 'c',			/* computes a column's values anew */
	CVG_RENAMES = 'r',
	CVG_MAKES = 'm',
	CVG_DROPS = 'd'
} CvgTouchKind;

/* The property that CVG_CONVERTS replaces as well. */
#define CVG_PROPERTY_TYPE	"type"

/* The property of CREATE OR REPLACE, which also makes a thing that is missing. */
#define CVG_PROPERTY_ALL	"definition"

#define CVG_PROPERTY_COMMENT	"comment"

/* The detail of CVG_USES for a subcommand that has found nothing to drop. */
#define CVG_NOTHING			"nothing"

/* Elements of a touch that is not due to one subcommand. */
#define CVG_WHOLE_COMMAND	(-1)
#define CVG_BY_THE_WAY		(-2)	/* dropped with another thing; nodes may differ in these */

/* A thing, by its names.  No string is NULL. */
typedef struct CvgThing
{
	const char *object;			/* as "table public.item" */
	const char *part;			/* as "column price"; "" for the whole object */
} CvgThing;

typedef struct CvgTouch
{
	CvgTouchKind kind;
	CvgThing	thing;			/* as the step calls it */
	const char *detail;			/* the property that is set, or the new name; otherwise "" */
	int			element;		/* the subcommand that does it, from 0; or see above */
	int			number;			/* of a replicated table or column that it drops or converts */
	uint64		object_id;
	uint64		part_id;		/* 0 for the whole object */
} CvgTouch;

typedef struct CvgMigration CvgMigration;

typedef struct CvgStep
{
	const CvgMigration *migration;
	const char *command;		/* its id */
	const char *text;			/* how it begins, for messages */
	uint64		digest;			/* of its words */
	uint64		identity;
	int			ntouches;
	CvgTouch   *touches;
} CvgStep;

struct CvgMigration
{
	CvgSlice	origin;
	CvgStamp	stamp;			/* a node's migrations commit in this order */
	CvgSlice	base;			/* for each origin, the last of the related migrations that it
								 * had */
	int			nsteps;
	CvgStep    *steps;
	bool		supersedes;		/* false while a member runs a release that counts every step */
};

/* Steps that a node has, which need to include only the related ones.  All is palloc'ed. */
typedef struct CvgKnown CvgKnown;

extern CvgKnown *cvg_known_new(void);
extern void cvg_known_add(CvgKnown *known, const CvgStep *step);

/* Add all steps of a migration; false if they are there already, or if it has none. */
extern bool cvg_known_add_all(CvgKnown *known, const CvgMigration *migration);

/* Have fn add the steps that count of a series, whenever numbering is about to look at it. */
typedef void (*CvgSeriesFn) (CvgKnown *known, uint64 series, void *arg);
extern void cvg_known_set_fetch(CvgKnown *known, CvgSeriesFn fn, void *arg);

/*
 * Two migrations are related if one changes a key that the other changes or uses.  This calls fn
 * for the keys of a step; for those of ids only once the step is numbered.
 */
typedef void (*CvgKeyFn) (uint64 key, bool changes, void *arg);
extern void cvg_step_keys(const CvgStep *step, CvgKeyFn fn, void *arg);

/*
 * The keys of series: of the name that a touch gives, of what it defines or sets, and of the
 * definition of a thing.  The first two are 0 if it does nothing of the kind.  That of a step's
 * words is its digest.
 */
extern uint64 cvg_name_series(const CvgTouch *touch);
extern uint64 cvg_change_series(const CvgTouch *touch);
extern uint64 cvg_definition_series(uint64 object_id, uint64 part_id);

/* Is the first step later than the second, in the order that all nodes agree on? */
extern bool cvg_step_is_later(const CvgStep *a, const CvgStep *b);

/* Has a rival given another thing a name that this step gives? */
extern bool cvg_step_has_namesake(const CvgKnown *known, const CvgStep *step);

/* If the thing of a touch is still there after all known steps, set *now to its names. */
extern bool cvg_thing_remains(const CvgKnown *known, const CvgTouch *touch, CvgThing *now);

/* On the migrating node, for one step after the other: set its identity and its ids, and add it. */
extern void cvg_step_number(CvgKnown *known, CvgStep *step);

/* What another node is to do about one touch of a step. */
typedef struct CvgTouchFate
{
	bool		skip;			/* leave out this part of the command */
	bool		cascade;		/* a DROP has to take along what was added meanwhile */
	bool		converted;		/* the column has been converted here: only change its type */
	CvgThing	now;			/* what the thing is called here, */
	CvgThing	then;			/* and what it is to be called after the step */
	int			nousted;
	CvgThing   *ousted;			/* what to drop first */
	bool		loses;			/* the thing itself is ousted */
	bool		yields;			/* another thing keeps the name that it gives */
	bool		values_differ;	/* it and a rival have made other values of the column */
} CvgTouchFate;

typedef struct CvgRuling
{
	bool		is_twin;
	bool		has_rivals;		/* that conflict with it, or change one of its objects */
	const CvgStep *rival;		/* with which it conflicts, or NULL */
	CvgThing	about;			/* and about what */
	CvgTouchFate    *fates;			/* by touch, unless it is a twin */
} CvgRuling;

/* On any other node, for one step after the other: rule on it, and add it. */
extern CvgRuling cvg_step_rule(CvgKnown *known, const CvgStep *step);

#endif							/* CVG_CORE_SCHEMA_MIGRATIONS_H */
