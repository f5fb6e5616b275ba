/*-------------------------------------------------------------------------
 *
 * translate.c
 *	  Translating changes from nodes that have run DDL sooner or later than this one.
 *
 * A change, another node's write to one row, refers to the definition that its table had where and
 * when it was written.  If that is not the present one here, apply makes a CvgTranslation, which
 * looks for the columns in the history of our table (core/schema/columns.h).  Then:
 *
 * - A column that was renamed since is followed.
 * - The values of a column that was dropped since are skipped.
 * - Values of a type that the column had before are converted as ALTER TABLE has converted the rows
 *   here (alter_type_using.h).
 * - Members of composite types and enums are found by their names (storage/value/typeform.h).
 * - For a column that was added since, an insert gets a *fill*: the value that the rows here got,
 *   or would have got (first_value.c).  So does an update that writes the column's unit.
 * - What the row state says about a column's former unit is moved to its present unit.
 *
 * The result is a change of the present definition, so the rest of apply knows of no other.
 *
 * A column that our table never had means that the other node is ahead.  That is an error which
 * names the column, and replication from that peer waits until the DDL has run here.  Later
 * transactions wait too, for all tables: whoever wrote them may have seen this one, and so may
 * their readers.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "executor/executor.h"
#include "node/backend/errors.h"
#include "node/catalog/history.h"
#include "nodes/nodeFuncs.h"
#include "optimizer/optimizer.h"
#include "parser/parse_coerce.h"
#include "storage/history/alter_type_using.h"
#include "storage/history/translate.h"
#include "storage/table/invalid_value.h"
#include "storage/value/typeform.h"
#include "utils/lsyscache.h"

/*
 * A value of CvgTranslation.to: their column is dropped here, and a different column has its name.
 */
#define FOREIGN		(-2)

/* A part of a conversion, which runs under the settings of one session. */
typedef struct Stage
{
	ExprState  *cast;			/* converts the value in econtext->caseValue_datum */
	const char *settings;		/* of the session that converted the rows here, or NULL */
} Stage;

/* How to convert values of a former type to the present one. */
typedef struct Retype
{
	CvgSlice	form;			/* if only the members of the type differ, their form; otherwise
								 * empty, and the other fields apply */
	CvgCodec	from;			/* decodes the former type */
	CvgSlice	dropped;		/* that type, if it no longer exists and is read as text */
	List	   *stages;			/* of Stage, in order */
	ExprContext *econtext;
	bool		is_stored;		/* it repeats a stored conversion, which may replace NULL too */
	bool		computes;		/* it gives other values, and not just another type */
	bool		of_key;			/* the column is in the key */
} Retype;

/* ----------------------------------------------------------------
 *		Which column is which
 * ----------------------------------------------------------------
 */

/* Are two columns of descriptors the same in all that matters for applying changes? */
static bool
same_column(const CvgColumn *a, const CvgColumn *b)
{
	return cvg_slice_eq(a->name, b->name) && a->number == b->number &&
		cvg_slice_eq(a->type_name, b->type_name) && a->unit == b->unit && a->keypos == b->keypos &&
		((a->flags ^ b->flags) & (CVG_COL_GENERATED | CVG_COL_MERGED)) == 0;
}

/*
 * Does the other definition have exactly our columns?  Partitions and nodes may order them
 * differently.
 */
static bool
same_definition(const CvgDescriptor *ours, const CvgDescriptor *theirs)
{
	bool		same = ours->ncolumns == theirs->ncolumns;

	if (ours->hash == theirs->hash)
		return true;
	for (int i = 0; same && i < theirs->ncolumns; i++)
	{
		/* the column usually has the same position */
		same = same_column(&ours->columns[i], &theirs->columns[i]);
		for (int j = 0; !same && j < ours->ncolumns; j++)
			same = same_column(&ours->columns[j], &theirs->columns[i]);
	}
	return same;
}

/*
 * Return the index in our descriptor of the column with this attribute number, or -1 if it is
 * dropped.
 */
static int
present_column(const CvgRel *ours, AttrNumber attnum)
{
	for (int i = 0; i < ours->desc->ncolumns; i++)
	{
		if (ours->columns[i].attnum == attnum)
			return i;
	}
	return -1;
}

void
cvg_raise_column_missing(const CvgDescriptor *theirs, const CvgColumn *col)
{
	ereport(ERROR,
			(errcode(ERRCODE_UNDEFINED_COLUMN),
			 errmsg("table \"%.*s.%.*s\" has no column \"%.*s\" on this node",
					CVG_SLICE_ARGS(theirs->schema), CVG_SLICE_ARGS(theirs->table),
					CVG_SLICE_ARGS(col->name)),
			 errdetail("On the origin node, the column has type %.*s.",
					   CVG_SLICE_ARGS(col->type_name)),
			 errhint("Add the column to the table on this node.")));
}

void
cvg_raise_column_differs(const CvgDescriptor *theirs, const CvgColumn *col,
						 const char *what, CvgSlice here, CvgSlice there)
{
	ereport(ERROR,
			(errcode(ERRCODE_INVALID_OBJECT_DEFINITION),
			 errmsg("column \"%.*s\" of table \"%.*s.%.*s\" differs between this node and the "
					"origin",
					CVG_SLICE_ARGS(col->name), CVG_SLICE_ARGS(theirs->schema),
					CVG_SLICE_ARGS(theirs->table)),
			 errdetail("Its %s is %.*s on this node and %.*s on the origin node.", what,
					   CVG_SLICE_ARGS(here),
					   CVG_SLICE_ARGS(there)),
			 errhint("Make the table definitions match.")));
}

/*
 * Raise an ERROR about one of their columns that our table never had.  If its number is above 1,
 * they have reused the name of an earlier column, and the message says so.
 */
pg_noinline static void
raise_unknown_column(const CvgDescriptor *theirs, const CvgColumn *col)
{
	if (col->number > 1)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_COLUMN),
				 errmsg("column \"%.*s\" of table \"%.*s.%.*s\" is a different column on the "
						"origin node",
						CVG_SLICE_ARGS(col->name), CVG_SLICE_ARGS(theirs->schema),
						CVG_SLICE_ARGS(theirs->table)),
				 errdetail("It was added, renamed, or rewritten after another column had this "
						   "name."),
				 errhint("Run the same ALTER TABLE on this node.")));
	cvg_raise_column_missing(theirs, col);
}

/* ----------------------------------------------------------------
 *		Types
 * ----------------------------------------------------------------
 */

/* Has the column with this attribute number ever had this type, according to the history? */
static bool
had_type(const CvgPastColumn *past, int npast, AttrNumber attnum, CvgSlice type_name)
{
	for (int i = 0; i < npast; i++)
	{
		if (past[i].attnum == attnum && cvg_type_same(past[i].type_name, type_name))
			return true;
	}
	return false;
}

/*
 * Return an expression that converts "value" to a type: by a cast if there is one, or else through
 * text.  A value that is too long for the typmod causes an error, and is not truncated.
 */
static Node *
convert_to(Node *value, Oid type, int32 typmod)
{
	Node	   *cast = coerce_to_target_type(NULL, value, exprType(value), type, typmod,
											 COERCION_ASSIGNMENT, COERCE_IMPLICIT_CAST, -1);

	if (cast != NULL)
		return cast;

	/* an explicit cast to the typmod would truncate, so apply the typmod in a second step */
	cast = coerce_to_target_type(NULL, value, exprType(value), type, -1, COERCION_EXPLICIT,
								 COERCE_EXPLICIT_CAST, -1);
	if (cast == NULL)
		cast = value;
	return coerce_to_target_type(NULL, cast, exprType(cast), type, typmod, COERCION_PLPGSQL,
								 COERCE_IMPLICIT_CAST, -1);
}

/* Return an expression for the value that a stage starts with. */
static Node *
stage_input(Oid type)
{
	CaseTestExpr *value = makeNode(CaseTestExpr);

	value->typeId = type;
	value->typeMod = -1;
	value->collation = get_typcollation(type);
	return (Node *) value;
}

/* Append a stage that computes an expression, and return the input of the next one. */
static Node *
add_stage(Retype *retype, Node *cast, const char *settings)
{
	Stage	   *stage = palloc_object(Stage);

	*stage = (Stage) {ExecInitExpr(cvg_plan_expression((Expr *) cast), NULL), settings};
	retype->stages = lappend(retype->stages, stage);
	return stage_input(exprType(cast));
}

/* Has a conversion of a column been stored since its record "then"? */
static bool
has_stored_step(const CvgPastColumn *past, int npast, const CvgPastColumn *then)
{
	while ((then = cvg_past_next(past, npast, then)) != NULL && then->derived == NULL)
		;
	return then != NULL;
}

/*
 * Build the conversion from their type, type_name, to our column.  It repeats what ALTER COLUMN
 * TYPE has done here since the history record "then".  Returns NULL if that cannot be done.
 *
 * Values go through each type that the column has had: a boolean that becomes an integer and then a
 * text is "0", and not "false".
 */
static Retype *
make_retype(CvgTranslation *t, CvgSlice type_name, int column, const CvgPastColumn *then,
			const CvgPastColumn *past, int npast)
{
	const CvgCodec *codec = &t->ours->columns[column].codec;
	Retype	   *retype = palloc0(sizeof(Retype));
	Oid			type = cvg_former_type(type_name);
	Node	   *cast = stage_input(type);
	const char *settings = NULL;
	const CvgPastColumn *step;
	bool		reached = false;	/* have we got to their type in the history? */

	if (!OidIsValid(cvg_type_of_form(type_name)))
		retype->dropped = type_name;
	retype->is_stored = has_stored_step(past, npast, then);
	for (; cast != NULL && (step = cvg_past_next(past, npast, then)) != NULL; then = step)
	{
		Oid			between = cvg_type_same(step->type_name, then->type_name) ?
			InvalidOid :
			cvg_type_of_form(step->type_name);

		reached |= cvg_type_same(then->type_name, type_name);
		if (step->derived != NULL && settings != NULL)
			cast = add_stage(retype, cast, settings);

		/* "derived" is the USING expression of that step */
		if (step->derived != NULL)
			cast = cvg_using_apply(step, cast, &settings);
		else if (reached && OidIsValid(between))
			cast = convert_to(cast, between, -1);
	}
	if (cast != NULL)
		cast = convert_to(cast, codec->type, codec->typmod);
	if (cast == NULL)
		return NULL;
	cvg_codec_init(&retype->from, type, -1, CurrentMemoryContext);
	retype->of_key = t->ours->desc->columns[column].keypos != 0;
	retype->from.table = codec->table;
	(void) add_stage(retype, cast, settings);
	retype->econtext = GetPerTupleExprContext(t->estate);
	return retype;
}

/* The argument of convert_value(). */
typedef struct Conversion
{
	Retype	   *retype;
	CvgCodec   *to;				/* encodes the present type */
	CvgValue	value;			/* replaced by the result */
} Conversion;

/* Convert the encoded value in the Conversion "arg".  ERROR if it does not fit the present type. */
static void
convert_value(void *arg)
{
	Conversion *c = arg;
	CvgReader	reader;
	CvgBuf		buf;
	bool		isnull;
	Datum		datum;

	Assert(c->retype != NULL);
	if (c->retype->form.len > 0)
	{
		c->value = cvg_form_translate(c->to->base, c->retype->form, c->value);
		return;
	}
	datum = cvg_codec_get(&c->retype->from, c->value, &isnull);
	if (isnull && !c->retype->is_stored)
		return;
	foreach_ptr(Stage, stage, c->retype->stages)
	{
		int			nest = cvg_using_enter(stage->settings);

		c->retype->econtext->caseValue_datum = datum;
		c->retype->econtext->caseValue_isNull = isnull;
		datum = cvg_run_expression(stage->cast, c->retype->econtext, &isnull);
		cvg_codec_leave(nest);
	}
	if (isnull && c->retype->of_key)
		ereport(ERROR,
				(errcode(ERRCODE_NOT_NULL_VIOLATION),
				 errmsg("the USING expression of a migration returns null for this key")));
	cvg_buf_init(&buf);
	cvg_codec_put(c->to, datum, isnull, &buf);
	reader = cvg_reader(cvg_buf_slice(&buf));
	c->value = cvg_get_value(&reader);
}

/*
 * Raise an ERROR if a value of a dropped type is not text, as the label of an enum is.  Other
 * binary formats have control characters.
 */
static void
check_is_text(CvgSlice dropped, CvgValue value)
{
	for (size_t i = 0; value.kind == CVG_VALUE_BINARY && i < value.bytes.len; i++)
	{
		if (value.bytes.data[i] < ' ')
			ereport(ERROR,
					(errcode(ERRCODE_UNDEFINED_OBJECT),
					 errmsg("cannot convert a value of type %.*s, which no longer exists",
							CVG_SLICE_ARGS(dropped)),
					 errhint("Create the type or its extension again.")));
	}
}

/*
 * Return what stands for a value whose conversion has failed: its text, which the column may accept
 * now or when it has another type.  Between character types the value stays as it came, so that a
 * row state which contains it has the same bytes as on other nodes.
 */
static CvgValue
unconverted(CvgTranslation *t, int column, Retype *retype, CvgValue value)
{
	CvgCodec   *to = &t->ours->columns[column].codec;
	bool		is_string = cvg_codec_sends_characters(to);
	CvgInvalid *invalid = NULL;
	bool		isnull;

	if (!is_string || !cvg_codec_sends_characters(&retype->from))
		value = cvg_codec_as_text(&retype->from, value);
	if (!retype->computes || value.kind == CVG_VALUE_NULL)
		return value;

	/*
	 * If "price * 100" has overflowed, the old price must not pass for the new one.  A string would
	 * do so at the latest when its column gets longer.
	 */
	if (!is_string)
		(void) cvg_invalid_get(&invalid, t->ours, column, value, &isnull);
	return invalid == NULL ? cvg_codec_unconverted(&retype->from, value) : value;
}

/*
 * Return a value converted to the type of our column, or unchanged if "retype" is NULL.
 * ERROR if that fails, unless invalid values are allowed (cvg_invalid_allowed).
 */
static CvgValue
convert_for(CvgTranslation *t, int column, Retype *retype, CvgValue value)
{
	Conversion	c = {retype, NULL, value};

	if (c.retype == NULL)
		return value;
	if (retype->dropped.len > 0)
		check_is_text(retype->dropped, value);
	c.to = &t->ours->columns[column].codec;
	if (!cvg_invalid_allowed || c.retype->form.len > 0)
		convert_value(&c);
	else if (cvg_invalid_attempt(convert_value, &c) != NULL)
		return unconverted(t, column, retype, value);
	return c.value;
}

/* Return a value of their column i, converted to the type of our corresponding column. */
static CvgValue
convert_their_value(CvgTranslation *t, int i, CvgValue value)
{
	return convert_for(t, t->to[i], t->retype[i], value);
}

/* ----------------------------------------------------------------
 *		Making a translation
 * ----------------------------------------------------------------
 */

/*
 * Can their type be converted to ours, although our column never had it?  It can by an implicit
 * cast, which works for every value.  It also can between integers, which keep their value or are
 * too large.  So nobody has to wait until int has become bigint everywhere.
 */
static bool
is_convertible(CvgSlice type_name, Oid type)
{
	Oid			theirs = cvg_type_of_form(type_name);

	return OidIsValid(theirs) &&
		((cvg_is_integer_type(theirs) && cvg_is_integer_type(type)) ||
		 can_coerce_type(1, &theirs, &type, COERCION_IMPLICIT));
}

/*
 * Set t->retype[i] if values of their column i need converting.  "then" is the column's record in
 * our history.  Returns false if that is impossible, because our column never had their type, or
 * not all of its members.
 */
static bool
find_retype(CvgTranslation *t, int i, const CvgPastColumn *then, const CvgPastColumn *past,
			int npast)
{
	const CvgColumn *there = &t->theirs->columns[i];
	const CvgColumn *here = &t->ours->desc->columns[t->to[i]];
	const CvgRelColumn *column = &t->ours->columns[t->to[i]];
	const CvgPastColumn **steps = palloc(sizeof(CvgPastColumn *) * npast);
	bool		is_stored = has_stored_step(past, npast, then);
	bool		known;

	Assert(t->to[i] >= 0 && then != NULL);

	if (!is_stored && cvg_type_same(here->type_name, there->type_name))
		return true;

	/* the same enum or composite type, but with other members */
	if (!is_stored && cvg_form_is_other(column->codec.base, there->type_name, &known))
	{
		t->retype[i] = palloc0(sizeof(Retype));
		t->retype[i]->form = there->type_name;
		return known;
	}
	if (!had_type(past, npast, then->attnum, there->type_name) &&
		!is_convertible(there->type_name, column->codec.type))
		return false;
	t->retype[i] = make_retype(t, there->type_name, t->to[i], then, past, npast);
	if (t->retype[i] == NULL)
		cvg_raise_column_differs(t->theirs, there, "type", here->type_name, there->type_name);
	t->retype[i]->computes = cvg_past_steps(past, npast, then, steps) > 0;
	return true;
}

/*
 * Match their columns with ours, and fill in t->to, t->retype, t->lacks and t->drops.  A column or
 * type that our table never had is an ERROR if "strict", and is skipped otherwise.
 */
static void
map_columns(CvgTranslation *t, const Bitmapset *foreign, bool strict, const CvgPastColumn *past,
			int npast)
{
	const CvgPastColumn **then = palloc0(sizeof(CvgPastColumn *) * (t->theirs->ncolumns + 1));

	cvg_past_find(past, npast, t->theirs, then);
	for (int i = 0; i < t->theirs->ncolumns; i++)
	{
		const CvgColumn *there = &t->theirs->columns[i];
		const CvgColumn *here;

		if (then[i] == NULL && strict)
			raise_unknown_column(t->theirs, there);
		t->to[i] = then[i] != NULL ? present_column(t->ours, then[i]->attnum) : -1;

		/* a column with a number is never taken for another */
		if (t->to[i] >= 0 && there->number <= 1 &&
			bms_is_member(t->ours->columns[t->to[i]].attnum, foreign))
			t->to[i] = FOREIGN;
		t->drops |= t->to[i] < 0;
		if (t->to[i] < 0)
			continue;
		here = &t->ours->desc->columns[t->to[i]];
		/* nobody sends values of a column that is generated on one side */
		if (((here->flags ^ there->flags) & CVG_COL_GENERATED) == 0)
		{
			t->lacks[t->to[i]] = !find_retype(t, i, then[i], past, npast);
			if (!t->lacks[t->to[i]])
				continue;
			if (strict)
				cvg_raise_column_differs(t->theirs, there, "type", here->type_name,
										 there->type_name);
		}
		t->lacks[t->to[i]] = true;
		t->to[i] = -1;
	}
}

/*
 * Prepare the fill for our column i, which they lack: the value that the rows here got when it was
 * added, converted as those rows were since.  Returns false if that value is not known.
 */
static bool
prepare_fill(CvgTranslation *t, int i, const CvgPastColumn *past, int npast)
{
	CvgRelColumn *column = &t->ours->columns[i];
	const CvgPastColumn *first = cvg_past_first(past, npast, column->attnum);
	CvgCodec   *codec = &column->codec;
	bool		retyped = false;

	if (first == NULL)
		return false;

	/*
	 * No recorded value means NULL, if the column was added later than the table.  But 0.2.0 has
	 * not recorded the default of a domain either.
	 */
	if (first->derived == NULL && first->fill.len == 0 &&
		(first->since == cvg_past_began(past, npast) || column->crdt != NULL ||
		 get_typdefault(codec->type) != NULL))
		return false;
	for (const CvgPastColumn *step = first; (step = cvg_past_next(past, npast, step)) != NULL;)
		retyped |= step->derived != NULL || !cvg_slice_eq(step->type_name, first->type_name);

	/* a CRDT value cannot be converted, since it would get writes of this node */
	if (column->crdt != NULL &&
		!cvg_slice_eq(first->type_name, t->ours->desc->columns[i].type_name))
		return false;
	if (retyped && column->crdt == NULL)
	{
		t->fill_retype[i] = make_retype(t, first->type_name, i, first, past, npast);
		if (t->fill_retype[i] == NULL)
			return false;
		codec = &t->fill_retype[i]->from;
	}
	return cvg_fill_prepare(&t->fills[i], t->ours, i, first, codec);
}

/*
 * Prepare fills for our columns that they lack, where possible, and update t->filled and t->lacks.
 */
static void
find_fills(CvgTranslation *t, const CvgPastColumn *past, int npast)
{
	for (int i = 0; i < t->ours->desc->ncolumns; i++)
	{
		if (!t->lacks[i] || (t->ours->desc->columns[i].flags & CVG_COL_GENERATED))
			continue;
		t->filled[i] = prepare_fill(t, i, past, npast);
		t->lacks[i] = !t->filled[i];
	}
}

/* Does the table have a unit with this id now? */
static bool
is_present_unit(const CvgRel *rel, uint32 unit)
{
	for (int i = 0; i < rel->nunits; i++)
	{
		if (rel->units[i] == unit)
			return true;
	}
	return false;
}

/*
 * Fill t->moves with the distinct pairs of their unit and ours.  A unit of theirs is dropped if its
 * column is gone and we have reused its id.  Sets t->nmoves to 0 if no unit changes.
 */
static void
find_moves(CvgTranslation *t)
{
	bool		any = false;
	int			j;

	/* each column adds at most one move, here or in find_cell_moves() */
	t->moves = palloc(sizeof(CvgUnitMove) * t->theirs->ncolumns);
	for (int i = 0; i < t->theirs->ncolumns; i++)
	{
		const CvgColumn *there = &t->theirs->columns[i];
		CvgUnitMove move = {there->unit, 0, 0};

		if (there->unit == 0 || (there->flags & (CVG_COL_GENERATED | CVG_COL_MERGED)) ||
			t->to[i] == FOREIGN)
			continue;
		if (t->to[i] >= 0)
			move.to = t->ours->desc->columns[t->to[i]].unit;
		else if (!is_present_unit(t->ours, there->unit))
			continue;			/* the unit can stay, since nothing reads it */
		for (j = 0; j < t->nmoves; j++)
		{
			if (t->moves[j].from == move.from && t->moves[j].to == move.to)
				break;
		}
		if (j < t->nmoves)
			continue;
		any |= move.from != move.to;
		t->moves[t->nmoves++] = move;
	}
	if (!any)
		t->nmoves = 0;
}

/* Does this unit of theirs have a column that corresponds to one of ours? */
static bool
unit_has_our_column(const CvgTranslation *t, uint32 unit)
{
	for (int i = 0; i < t->theirs->ncolumns; i++)
	{
		if (t->theirs->columns[i].unit == unit && t->to[i] >= 0)
			return true;
	}
	return false;
}

/*
 * Append moves that drop the units of FOREIGN columns.  They are needed only for a row state with
 * *cells*, the values that it keeps for columns with a merge strategy (a rule such as "counter"):
 * those must not get into our column of the same name.  A mere record that the column was written
 * does no harm.
 */
static void
find_cell_moves(CvgTranslation *t)
{
	t->ncell_moves = t->nmoves;
	for (int i = 0; i < t->theirs->ncolumns; i++)
	{
		CvgUnitMove move = {t->theirs->columns[i].unit, 0, 0};

		if (t->to[i] == FOREIGN && move.from != 0 && !unit_has_our_column(t, move.from))
			t->moves[t->ncell_moves++] = move;
	}
}

CvgTranslation *
cvg_translation(CvgRel *ours, EState *estate, const CvgDescriptor *theirs, const Bitmapset *foreign,
				bool strict)
{
	CvgTranslation *t;
	CvgPastColumn *past;
	int			ncolumns = ours->desc->ncolumns;
	int			npast;

	if (foreign == NULL && same_definition(ours->desc, theirs))
		return NULL;
	past = cvg_history_columns(ours->rootid, &npast);
	if (npast == 0)
		return NULL;
	t = palloc0(sizeof(CvgTranslation));
	t->theirs = theirs;
	t->ours = ours;
	t->estate = estate;
	t->to = palloc(sizeof(int) * Max(theirs->ncolumns, 1));
	t->retype = palloc0(sizeof(Retype *) * Max(theirs->ncolumns, 1));
	t->lacks = palloc(sizeof(bool) * Max(ncolumns, 1));
	memset(t->lacks, true, Max(ncolumns, 1));
	t->fills = palloc0(sizeof(CvgFill) * Max(ncolumns, 1));
	t->filled = palloc0(sizeof(bool) * Max(ncolumns, 1));
	map_columns(t, foreign, strict, past, npast);
	t->fill_retype = palloc0(sizeof(Retype *) * Max(ncolumns, 1));
	find_fills(t, past, npast);
	find_moves(t);
	find_cell_moves(t);
	return t;
}

/* ----------------------------------------------------------------
 *		Translating
 * ----------------------------------------------------------------
 */

CvgSlice
cvg_translate_state(const CvgTranslation *t, CvgSlice state)
{
	int			n = t->ncell_moves > t->nmoves && cvg_rowstate_has_cells(state) ? t->ncell_moves :
																				  t->nmoves;
	CvgBuf		out;
	bool		moved;

	if (n == 0)
		return state;
	cvg_buf_init(&out);
	if (cvg_rowstate_move_units(state, t->moves, n, &moved, &out) != CVG_OK)
		cvg_report_damaged_state();
	return moved ? cvg_buf_slice(&out) : state;
}

/* Is column i in the same unit as one of the n columns in "cols"? */
static bool
shares_unit(const CvgRel *rel, int i, const int *cols, int n)
{
	for (int k = 0; k < n && rel->columns[i].unit >= 0; k++)
	{
		if (rel->columns[cols[k]].unit == rel->columns[i].unit)
			return true;
	}
	return false;
}

const int *
cvg_translation_targets(const CvgTranslation *t, CvgOp op)
{
	int			n = t->theirs->ncolumns;
	int		   *to = t->to;

	for (int i = 0; op == CVG_OP_UPDATE && t->theirs->merges && i < n; i++)
	{
		if (to[i] < 0 || !(t->theirs->columns[i].flags & CVG_COL_MERGED) ||
			t->ours->columns[to[i]].crdt != NULL)
			continue;
		if (to == t->to)
			to = memcpy(palloc_array(int, n), t->to, sizeof(int) * n);
		to[i] = -1;
	}
	return to;
}

/*
 * Translate n columns and their values into to_cols and to_values, which have room for all of our
 * columns, and return the new number.  Fills are added for a "whole" row, and otherwise for the
 * units that are written.  They may depend on "state" and on "key", which is in our types.
 */
static int
translate_columns(CvgTranslation *t, bool whole, CvgSlice state, CvgSlice key, int n,
				  const int *cols, const CvgValue *values, int *to_cols, CvgValue *to_values)
{
	const int  *to = cvg_translation_targets(t, whole ? CVG_OP_INSERT : CVG_OP_UPDATE);
	int			result = 0;

	for (int i = 0; i < n; i++)
	{
		if (to[cols[i]] < 0)
			continue;
		to_cols[result] = t->to[cols[i]];
		to_values[result++] = convert_their_value(t, cols[i], values[i]);
	}
	for (int i = 0; state.len > 0 && i < t->ours->desc->ncolumns; i++)
	{
		if (!t->filled[i] || !(whole || shares_unit(t->ours, i, to_cols, result)))
			continue;
		to_cols[result] = i;
		to_values[result++] = convert_for(t, i, t->fill_retype[i],
										  cvg_fill_value(&t->fills[i], state, key));
	}
	return result;
}

/*
 * Convert the key of a change to our types, into *out.  apply_map.c has checked that both keys have
 * the same columns in the same order.
 */
static void
translate_key(CvgTranslation *t, const CvgChange *change, CvgChange *out)
{
	CvgBuf		key;
	bool		same = true;

	out->nkeys = change->nkeys;
	out->key = change->key;
	cvg_buf_init(&key);
	for (int i = 0; i < change->nkeys; i++)
	{
		int			column = t->theirs->keycols[i];

		same &= t->retype[column] == NULL;
		out->keys[i] = convert_their_value(t, column, change->keys[i]);
		cvg_put_value(&key, out->keys[i].kind, out->keys[i].bytes.data, out->keys[i].bytes.len);
	}
	if (!same)
		out->key = cvg_buf_slice(&key);
}

void
cvg_translate_change(CvgTranslation *t, const CvgChange *change, CvgChange *out)
{
	out->op = change->op;
	out->descriptor = change->descriptor;
	out->state = cvg_translate_state(t, change->state);

	/* "back" identifies the version that the deltas of CRDT columns build on */
	out->has_back = change->has_back;
	out->back = change->back;
	translate_key(t, change, out);
	out->ncolumns = translate_columns(t, change->op == CVG_OP_INSERT, change->state,
									  out->key, change->ncolumns, change->cols, change->values,
									  out->cols, out->values);
}

/* The argument of convert_key_value(). */
typedef struct KeyValue
{
	CvgTranslation *t;
	int			column;			/* of theirs */
	CvgValue	value;			/* replaced by the result */
} KeyValue;

/* Convert the KeyValue "arg".  A CvgAttemptFn. */
static void
convert_key_value(void *arg)
{
	KeyValue   *k = arg;

	k->value = convert_their_value(k->t, k->column, k->value);
}

CvgSlice
cvg_translate_key(CvgTranslation *t, CvgSlice key)
{
	CvgReader	r = cvg_reader(key);
	CvgBuf		out = cvg_new_buf();

	for (int i = 0; i < t->theirs->nkeys; i++)
	{
		KeyValue	k = {t, t->theirs->keycols[i], cvg_get_value(&r)};

		if (t->retype[k.column] != NULL && cvg_stored_attempt(convert_key_value, &k) != NULL)
			k.value = cvg_codec_unconverted(&t->retype[k.column]->from, k.value);
		cvg_put_value(&out, k.value.kind, k.value.bytes.data, k.value.bytes.len);
	}
	return cvg_buf_slice(&out);
}

bool
cvg_translation_converts(const CvgTranslation *t)
{
	bool		converts = false;

	for (int i = 0; i < t->theirs->ncolumns; i++)
		converts |= t->retype[i] != NULL;
	return converts;
}

bool
cvg_translation_may_fold_keys(const CvgTranslation *t)
{
	for (int i = 0; i < t->theirs->nkeys; i++)
	{
		int			column = t->theirs->keycols[i];
		const Retype *retype = t->retype[column];

		if (retype != NULL && retype->form.len == 0 &&
			(retype->is_stored ||
			 !cvg_cast_keeps_text(retype->from.base, t->ours->columns[t->to[column]].codec.base)))
			return true;
	}
	return false;
}

/* Return the encoded key of a row of their definition, converted to our types. */
static CvgSlice
image_key(CvgTranslation *t, const CvgImage *image)
{
	CvgBuf		key = cvg_new_buf();

	for (int i = 0; i < t->theirs->nkeys; i++)
	{
		for (int j = 0; j < image->ncolumns; j++)
		{
			CvgValue	value;

			if (image->cols[j] != t->theirs->keycols[i])
				continue;
			value = convert_their_value(t, image->cols[j], image->values[j]);
			cvg_put_value(&key, value.kind, value.bytes.data, value.bytes.len);
		}
	}
	return cvg_buf_slice(&key);
}

void
cvg_translate_image(CvgTranslation *t, CvgSlice state, CvgImage *image)
{
	CvgImage   *old = palloc(sizeof(CvgImage));

	*old = *image;
	image->hash = t->ours->desc->hash;
	image->ncolumns = translate_columns(t, true, state, image_key(t, old), old->ncolumns, old->cols,
										old->values, image->cols, image->values);
	pfree(old);
}
