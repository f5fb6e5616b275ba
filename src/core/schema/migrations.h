/*-------------------------------------------------------------------------
 *
 * migrations.h
 *	  Deciding what becomes of migrations that were run without knowledge of each other.
 *
 * The migrating node numbers its steps (schema/send/own_steps.c), and every other node rules on
 * them before it runs them (schema/run/rulings.c).
 *
 * A *migration* is a transaction with DDL commands, its *steps*.  Its *record* says which
 * migrations its node had, and what each step does to which *things*.  A thing is an object such as
 * a table or a view, or a *part* of one such as a column.  What a step does to one thing is a
 * *touch*.  Things have ids, which are derived from the step that created them and survive
 * renaming.
 *
 * A step's *digest* is a hash of its text.  Its *identity* is a hash of the digest and of the
 * earlier steps that have defined what it touches.  So two nodes that run the same command on the
 * same definitions arrive at the same identity, however they divide their commands into
 * transactions.  Such steps are *twins*, and the twin of a step that has run counts as done.  A
 * step that touches nothing, such as a REFRESH, has no twins.
 *
 * The steps with the same text form a *series*, and so do those that give one name, define one
 * thing, or set one property of it.  Of a series, an identity includes only the steps that no later
 * one has *superseded*: the later one's identity includes those.  So it takes only the end of a
 * series to compute an identity (record_index.h), and its beginning can be forgotten (forget.h).
 *
 * A step that is no twin is compared with its *rivals*, the steps that are concurrent with it:
 *
 * - It runs if they touch other things.  It then uses the names that its things have by now.
 * - If both set the same property, or rename the same thing, the later one wins.
 * - Enabling or disabling a trigger gives way to a rival that drops or replaces the trigger.
 * - Anything else is a conflict, which waits for a person's consent.  Then a DROP wins over what
 *   was done to the thing meanwhile.  Of two things with one name, one is *ousted*, that is,
 *   dropped: the one that got the name earlier, unless it was renamed and the other was created.
 *   Of two changes of a column's type the later one counts, if either converts the values.
 *
 * For example, london renames the table item to article, while paris adds a column to item.  Both
 * steps touch the same object id and do not conflict, so london adds the column to article.
 *
 * Both nodes decide by the records alone, so they decide alike.  test/sim/migrations.c checks that
 * their schemas end equal.
 *
 * A migration's *origin* is the replica id under which it was run.  Two steps are *concurrent* if
 * neither node had the other's step when it ran its own.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_MIGRATIONS_H
#define CVG_CORE_SCHEMA_MIGRATIONS_H

#include "core/base/vclock.h"

/* What a step does to a thing.  The values are sent. */
typedef enum CvgTouchKind
{
	CVG_USES = 'u',				/* depends on it, or adds to it as a GRANT does */
	CVG_SETS = 's',				/* replaces a property */
	CVG_CONVERTS = 'c',			/* computes a column's values anew */
	CVG_RENAMES = 'r',
	CVG_MAKES = 'm',			/* creates it */
	CVG_DROPS = 'd'
} CvgTouchKind;

/* The property that CVG_CONVERTS replaces as well. */
#define CVG_PROPERTY_TYPE	"type"

/* The property of CREATE OR REPLACE, which also makes a thing that is missing. */
#define CVG_PROPERTY_ALL	"definition"

#define CVG_PROPERTY_COMMENT	"comment"

/* The property of a trigger that ENABLE and DISABLE set. */
#define CVG_PROPERTY_ENABLED	"enabled"

/* The property that ATTACH and DETACH PARTITION set of the partition. */
#define CVG_PROPERTY_PARENT	"parent"

/* The detail of CVG_CONVERTS if the column gets its next number, whatever the command. */
#define CVG_ANEW			"anew"

/* The detail of CVG_USES for a subcommand that has found nothing to drop. */
#define CVG_NOTHING			"nothing"

/* Values of CvgTouch.element for a touch that is not due to one subcommand. */
#define CVG_WHOLE_COMMAND	(-1)
#define CVG_BY_DEPENDENCY		(-2)	/* dropped along with another thing; may differ by node */

/* A thing, by its names.  No string is NULL. */
typedef struct CvgThing
{
	const char *object;			/* as "table public.item" */
	const char *part;			/* as "column price"; "" for the whole object */
} CvgThing;

/* What one step does to one thing. */
typedef struct CvgTouch
{
	CvgTouchKind kind;
	CvgThing	thing;			/* as the step calls it */
	const char *detail;			/* the property that is set, or the new name; otherwise "" */
	int			element;		/* the subcommand that does it, from 0; or one of the above */
	int			number;			/* of a replicated table or column that it drops or converts
								 * (tables.h, columns.h) */
	uint64		object_id;		/* the id of the object */
	uint64		part_id;		/* the id of the part; 0 for the whole object */
} CvgTouch;

typedef struct CvgMigration CvgMigration;

/* One command of a migration. */
typedef struct CvgStep
{
	const CvgMigration *migration;
	const char *command;		/* the id of the command */
	const char *text;			/* the beginning of the command, for messages */
	uint64		digest;			/* a hash of its text */
	uint64		identity;		/* equal for twins */
	int			ntouches;
	CvgTouch   *touches;
} CvgStep;

/* The record of a migration. */
struct CvgMigration
{
	CvgSlice	origin;			/* the replica id that has run it */
	CvgStamp	stamp;			/* a node's migrations commit in this order */
	CvgSlice	base;			/* a vector clock: for each origin, the timestamp of the last
								 * related migration that its node had */
	int			nsteps;
	CvgStep    *steps;
	bool		supersedes;		/* do its steps supersede earlier ones of a series?  False if it
								 * was written for a release that counts every step */
};

/*
 * A set of *known* steps: those that this node has, or at least the related ones (cvg_step_keys()).
 * It points to the steps, and is freed with its memory context.
 */
typedef struct CvgKnown CvgKnown;

/* Return a new, empty set of steps. */
extern CvgKnown *cvg_known_new(void);

/* Add a step, whose identity and ids are set, to the known steps. */
extern void cvg_known_add(CvgKnown *known, const CvgStep *step);

/* Add all steps of a migration.  Returns false if they are known already, or if it has none. */
extern bool cvg_known_add_all(CvgKnown *known, const CvgMigration *migration);

/* A callback that adds to "known" the steps of a series that are not superseded. */
typedef void (*CvgSeriesFn) (CvgKnown *known, uint64 series, void *arg);

/* Load steps on demand: have cvg_step_number() call fn before it looks at a series. */
extern void cvg_known_set_fetch(CvgKnown *known, CvgSeriesFn fn, void *arg);

/* A callback for one key of a step, which the step changes or only uses. */
typedef void (*CvgKeyFn) (uint64 key, bool changes, void *arg);

/*
 * Call fn for each key of a step: its digest, the names of its objects, and their ids once those
 * are set.  Two migrations are *related* if one changes a key that the other changes or uses.
 */
extern void cvg_step_keys(const CvgStep *step, CvgKeyFn fn, void *arg);

/*
 * Return the key of the series for the name that a touch gives; 0 if it gives none.  (The key of
 * the series of steps with the same text is their digest.)
 */
extern uint64 cvg_name_series(const CvgTouch *touch);

/* Return the key of the series for what a touch defines or sets; 0 if it only uses its thing. */
extern uint64 cvg_change_series(const CvgTouch *touch);

/* Return the key of the series of steps that define a thing. */
extern uint64 cvg_definition_series(uint64 object_id, uint64 part_id);

/* Is the first step later than the second, in the order that all nodes agree on? */
extern bool cvg_step_is_later(const CvgStep *a, const CvgStep *b);

/* Has a rival of this step given another thing a name that this step gives? */
extern bool cvg_step_has_namesake(const CvgKnown *known, const CvgStep *step);

/* Does the thing of a touch still exist after all known steps?  If so, set *now to its names. */
extern bool cvg_thing_remains(const CvgKnown *known, const CvgTouch *touch, CvgThing *now);

/*
 * Compute a step's identity and the ids of its touches, and add it to the known steps.  The
 * migrating node calls this for each of its steps, in order.
 */
extern void cvg_step_number(CvgKnown *known, CvgStep *step);

/* What a node that receives a step is to do about one of its touches. */
typedef struct CvgTouchFate
{
	bool		skip;			/* leave out this part of the command */
	bool		cascade;		/* a DROP has to take along what was added meanwhile */
	bool		converted;		/* the column has been converted here: only change its type */
	CvgThing	now;			/* what the thing is called here before the step */
	CvgThing	then;			/* what it is to be called after the step */
	int			nousted;
	CvgThing   *ousted;			/* things to drop first, because they lose their name to it */
	bool		loses;			/* the thing itself is ousted */
	bool		yields;			/* another thing keeps the name that it gives */
	bool		values_differ;	/* it and a rival have given the column different values */
} CvgTouchFate;

/* A node's decision about a step that it has received. */
typedef struct CvgRuling
{
	bool		is_twin;		/* it has run here already */
	bool		has_rivals;		/* some rival conflicts with it, or changes one of its objects */
	const CvgStep *rival;		/* the first rival found to conflict with it, or NULL */
	CvgThing	about;			/* the thing that this conflict is about */
	CvgTouchFate *fates;		/* by touch; NULL for a twin */
} CvgRuling;

/*
 * Decide what to do with a step of another node, and add it to the known steps.  Call this for each
 * step of a migration, in order.  The arrays of the result are palloc'ed.
 */
extern CvgRuling cvg_step_rule(CvgKnown *known, const CvgStep *step);

#endif							/* CVG_CORE_SCHEMA_MIGRATIONS_H */
