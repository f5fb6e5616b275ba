/*-------------------------------------------------------------------------
 *
 * translate.c
 *	  Translating changes from nodes that are migrated sooner or later than this one.
 *
 * An entry refers to the definition that its table had where and when it was
 * written.  If that is not the present one here, the columns are looked for in
 * the history of this node's table (core/schema/columns.h).  Then
 *	 - a column that was renamed since is followed,
 *	 - the values of one that was dropped since are passed over,
 *	 - values of a type that the column had are converted as ALTER TABLE has done it
 *	   (schema/history/alter_type_using.h),
 *	 - members of composite types and enums are found by their names (storage/table/typeform.h),
 *	 - an insert, or an update of whole units, gets what the rows here got for a column that was
 *	   added since, or would have got (schema/history/first_value.c),
 *	 - what the state says about a column's former unit is moved to its present unit.
 * What comes out is a change of the present definition; nothing after this
 * knows of another one.
 *
 * Whatever this table never had is ahead of this node: an error that names it,
 * and the stream waits for the migration.  Later entries wait too, of all
 * tables: whoever wrote them may have seen this one, and so may their readers.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/errors.h"
#include "node/catalog/history.h"
#include "nodes/nodeFuncs.h"
#include "optimizer/optimizer.h"
#include "parser/parse_coerce.h"
#include "replication/apply/translate.h"
#include "schema/history/alter_type_using.h"
#include "storage/merge/unit_value.h"
#include "storage/table/typeform.h"
#include "utils/lsyscache.h"

/* In CvgTranslation.to: their column is dropped here, and another one has its name. */
#define FOREIGN		(-2)

/* How values of a former type become values of the present one. */
typedef struct Retype
{
	CvgSlice	form;			/* the same type with other members; empty: another type, see the
								 * rest */
	CvgCodec	from;
	ExprState  *cast;
	ExprContext *econtext;
	const char *settings;		/* of the session that converted the rows here, or NULL */
	bool		nulls;			/* null may become something else */
} Retype;

/* ----------------------------------------------------------------
 *		Which column is which
 * ----------------------------------------------------------------
 */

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
		/* as a rule it is at the same place */
		same = same_column(&ours->columns[i], &theirs->columns[i]);
		for (int j = 0; !same && j < ours->ncolumns; j++)
			same = same_column(&ours->columns[j], &theirs->columns[i]);
	}
	return same;
}

/* Column of ours by its number in the table; -1 when it is dropped. */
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

pg_noinline static void
raise_ahead(const CvgDescriptor *theirs, const CvgColumn *col)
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

/* Did the column ever have this type? */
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
 * Convert by a cast if there is one, or else through text.  A value that is too long is an error,
 * and is not cut.
 */
static Node *
convert_to(Node *value, Oid type, int32 typmod)
{
	Node	   *cast = coerce_to_target_type(NULL, value, exprType(value), type, typmod,
											 COERCION_ASSIGNMENT, COERCE_IMPLICIT_CAST, -1);

	if (cast != NULL)
		return cast;
	cast = coerce_to_target_type(NULL, value, exprType(value), type, -1, COERCION_EXPLICIT,
								 COERCE_EXPLICIT_CAST, -1);
	if (cast == NULL)
		cast = value;
	return coerce_to_target_type(NULL, cast, exprType(cast), type, typmod, COERCION_PLPGSQL,
								 COERCE_IMPLICIT_CAST, -1);
}

/* The next record of the same column, or NULL. */
static const CvgPastColumn *
next_record(const CvgPastColumn *past, int npast, const CvgPastColumn *after)
{
	const CvgPastColumn *next = NULL;

	for (int i = 0; i < npast; i++)
	{
		if (past[i].attnum == after->attnum && past[i].since > after->since &&
			(next == NULL || past[i].since < next->since))
			next = &past[i];
	}
	return next;
}

/*
 * Repeat the conversions that ALTER COLUMN TYPE has made here since "then".  Values go through each
 * type that the column has had: a boolean that becomes an integer and then a text is "0", and not
 * "false".  Returns NULL if that cannot be done.
 */
static Retype *
make_retype(CvgStore *store, CvgTranslation *t, CvgSlice type_name, int column,
			const CvgPastColumn *then, const CvgPastColumn *past, int npast)
{
	const CvgCodec *codec = &t->ours->columns[column].codec;
	Retype	   *retype = palloc0(sizeof(Retype));
	Oid			type = cvg_type_of_form(type_name);
	CaseTestExpr *value = makeNode(CaseTestExpr);
	Node	   *cast = (Node *) value;
	const CvgPastColumn *step;
	bool		reached = false;	/* the type that the origin has */

	if (!OidIsValid(type))
		return NULL;
	value->typeId = type;
	value->typeMod = -1;
	value->collation = get_typcollation(type);
	for (; cast != NULL && (step = next_record(past, npast, then)) != NULL; then = step)
	{
		Oid			between = cvg_type_same(step->type_name, then->type_name) ?
			InvalidOid :
			cvg_type_of_form(step->type_name);

		reached |= cvg_type_same(then->type_name, type_name);
		retype->nulls |= step->derived != NULL;
		if (step->derived != NULL)
			cast = cvg_using_apply(step, cast, &retype->settings);
		else if (reached && OidIsValid(between))
			cast = convert_to(cast, between, -1);
	}
	if (cast != NULL)
		cast = convert_to(cast, codec->type, codec->typmod);
	if (cast == NULL)
		return NULL;
	cvg_codec_init(&retype->from, type, -1, CurrentMemoryContext);
	retype->cast = ExecInitExpr(cvg_plan_expression((Expr *) cast), NULL);
	retype->econtext = GetPerTupleExprContext(store->estate);
	return retype;
}

/* A value of a former type, and what it becomes. */
typedef struct Conversion
{
	Retype	   *retype;
	CvgCodec   *to;
	CvgValue	value;
} Conversion;

static void
convert_value(void *arg)
{
	Conversion *c = arg;
	CvgReader	reader;
	CvgBuf		buf;
	bool		isnull;
	Datum		datum;
	int			nest;

	if (c->retype->form.len > 0)
	{
		c->value = cvg_form_translate(c->to->base, c->retype->form, c->value);
		return;
	}
	datum = cvg_codec_get(&c->retype->from, c->value, &isnull);
	if (isnull && !c->retype->nulls)
		return;
	c->retype->econtext->caseValue_datum = datum;
	c->retype->econtext->caseValue_isNull = isnull;
	nest = cvg_using_enter(c->retype->settings);
	datum = cvg_run_expression(c->retype->cast, c->retype->econtext, &isnull);
	cvg_codec_leave(nest);
	cvg_buf_init(&buf);
	cvg_codec_put(c->to, datum, isnull, &buf);
	reader = cvg_reader(cvg_buf_slice(&buf));
	c->value = cvg_get_value(&reader);
}

/*
 * Convert a value to the type of one of our columns, if there is a Retype.  One that
 * cannot be converted goes on as text, and the column may take it, now or when
 * it has another type.  Characters stay as they came, so that a state which keeps
 * them has the same bytes as on other nodes.
 */
static CvgValue
convert_for(CvgTranslation *t, int column, Retype *retype, CvgValue value)
{
	Conversion	c = {retype, NULL, value};

	if (c.retype == NULL)
		return value;
	c.to = &t->ours->columns[column].codec;
	if (!cvg_invalid_allowed || c.retype->form.len > 0)
		convert_value(&c);
	else if (cvg_invalid_attempt(convert_value, &c) != NULL)
		return cvg_codec_sends_characters(&c.retype->from) && cvg_codec_sends_characters(c.to) ?
			value : cvg_codec_as_text(&c.retype->from, value);
	return c.value;
}

/* Convert a value of their column i. */
static CvgValue
convert(CvgTranslation *t, int i, CvgValue value)
{
	return convert_for(t, t->to[i], t->retype[i], value);
}

/* ----------------------------------------------------------------
 *		Making a translation
 * ----------------------------------------------------------------
 */

/*
 * A conversion that works for every value needs no history.  Nor does one between integers, which
 * keep their value or are too large.  So nobody has to wait until int has become bigint
 * everywhere.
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
 * Set t->retype[i] if values of their column i need converting.  False if that is impossible,
 * because this table never had the type, or not all of its members.
 */
static bool
find_retype(CvgTranslation *t, CvgStore *store, int i, const CvgPastColumn *then,
			const CvgPastColumn *past, int npast)
{
	const CvgColumn *there = &t->theirs->columns[i];
	const CvgColumn *here = &t->ours->desc->columns[t->to[i]];
	const CvgRelColumn *column = &t->ours->columns[t->to[i]];
	const CvgPastColumn **steps = palloc(sizeof(CvgPastColumn *) * npast);
	int			nsteps = cvg_past_steps(past, npast, then, steps);
	bool		known;

	if (nsteps == 0 && cvg_type_same(here->type_name, there->type_name))
		return true;
	if (nsteps == 0 && cvg_form_is_other(column->codec.base, there->type_name, &known))
	{
		t->retype[i] = palloc0(sizeof(Retype));
		t->retype[i]->form = there->type_name;
		return known;
	}
	if (!had_type(past, npast, then->attnum, there->type_name) &&
		!is_convertible(there->type_name, column->codec.type))
		return false;
	t->retype[i] = make_retype(store, t, there->type_name, t->to[i], then, past, npast);
	if (t->retype[i] == NULL)
		cvg_raise_column_differs(t->theirs, there, "type", here->type_name, there->type_name);
	return true;
}

/* strict: ERROR about what this table never had; otherwise it is passed over. */
static void
map_columns(CvgTranslation *t, CvgStore *store, const Bitmapset *foreign, bool strict,
			const CvgPastColumn *past, int npast)
{
	const CvgPastColumn **then = palloc0(sizeof(CvgPastColumn *) * (t->theirs->ncolumns + 1));

	cvg_past_find(past, npast, t->theirs, then);
	for (int i = 0; i < t->theirs->ncolumns; i++)
	{
		const CvgColumn *there = &t->theirs->columns[i];
		const CvgColumn *here;

		if (then[i] == NULL && strict)
			raise_ahead(t->theirs, there);
		t->to[i] = then[i] != NULL ? present_column(t->ours, then[i]->attnum) : -1;
		if (t->to[i] >= 0 && bms_is_member(t->ours->columns[t->to[i]].attnum, foreign))
			t->to[i] = FOREIGN;
		t->drops |= t->to[i] < 0;
		if (t->to[i] < 0)
			continue;
		here = &t->ours->desc->columns[t->to[i]];
		/* nobody sends values of a column that is generated on one side */
		if (((here->flags ^ there->flags) & CVG_COL_GENERATED) == 0)
		{
			t->lacks[t->to[i]] = !find_retype(t, store, i, then[i], past, npast);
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
 * Prepare the value for column i, which they lack: what the rows here got when it was added,
 * converted as theirs were since.  False if that is not known.
 */
static bool
prepare_fill(CvgTranslation *t, CvgStore *store, int i, const CvgPastColumn *past, int npast)
{
	CvgRelColumn *column = &t->ours->columns[i];
	const CvgPastColumn *first = cvg_past_first(past, npast, column->attnum);
	CvgCodec   *codec = &column->codec;
	bool		retyped = false;

	if (first == NULL)
		return false;

	/*
	 * no record means null if the column was added; but 0.2.0 has no record of the default of a
	 * domain either
	 */
	if (first->derived == NULL && first->fill.len == 0 &&
		(first->since == cvg_past_began(past, npast) || column->crdt != NULL ||
		 get_typdefault(codec->type) != NULL))
		return false;
	for (const CvgPastColumn *step = first; (step = next_record(past, npast, step)) != NULL;)
		retyped |= step->derived != NULL || !cvg_slice_eq(step->type_name, first->type_name);

	/* a value that merges cannot be converted, since it would get dots of this node */
	if (column->crdt != NULL &&
		!cvg_slice_eq(first->type_name, t->ours->desc->columns[i].type_name))
		return false;
	if (retyped && column->crdt == NULL)
	{
		t->fill_retype[i] = make_retype(store, t, first->type_name, i, first, past, npast);
		if (t->fill_retype[i] == NULL)
			return false;
		codec = &t->fill_retype[i]->from;
	}
	return cvg_fill_prepare(&t->fills[i], t->ours, i, first, codec);
}

static void
find_fills(CvgTranslation *t, CvgStore *store, const CvgPastColumn *past, int npast)
{
	for (int i = 0; i < t->ours->desc->ncolumns; i++)
	{
		if (!t->lacks[i] || (t->ours->desc->columns[i].flags & CVG_COL_GENERATED))
			continue;
		t->filled[i] = prepare_fill(t, store, i, past, npast);
		t->lacks[i] = !t->filled[i];
	}
}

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

/* Find the moves from the units of their columns to those of ours. */
static void
find_moves(CvgTranslation *t)
{
	bool		any = false;
	int			j;

	/* a column adds at most one, here or below */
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
			continue;			/* nobody asks for it */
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

/* Does a unit there have a column that is one of ours? */
static bool
is_ours(const CvgTranslation *t, uint32 unit)
{
	for (int i = 0; i < t->theirs->ncolumns; i++)
	{
		if (t->theirs->columns[i].unit == unit && t->to[i] >= 0)
			return true;
	}
	return false;
}

/*
 * Values that merge are in the state itself: those of a foreign column must not get into
 * ours.  The dot of any other one does no harm.
 */
static void
find_cell_moves(CvgTranslation *t)
{
	t->ncell_moves = t->nmoves;
	for (int i = 0; i < t->theirs->ncolumns; i++)
	{
		CvgUnitMove move = {t->theirs->columns[i].unit, 0, 0};

		if (t->to[i] == FOREIGN && move.from != 0 && !is_ours(t, move.from))
			t->moves[t->ncell_moves++] = move;
	}
}

CvgTranslation *
cvg_translation(CvgStore *store, const CvgDescriptor *theirs, const Bitmapset *foreign, bool strict)
{
	CvgTranslation *t;
	CvgPastColumn *past;
	int			ncolumns = store->info->desc->ncolumns;
	int			npast;

	if (foreign == NULL && same_definition(store->info->desc, theirs))
		return NULL;
	past = cvg_history_columns(store->info->rootid, &npast);
	if (npast == 0)
		return NULL;
	t = palloc0(sizeof(CvgTranslation));
	t->theirs = theirs;
	t->ours = store->info;
	t->to = palloc(sizeof(int) * Max(theirs->ncolumns, 1));
	t->retype = palloc0(sizeof(Retype *) * Max(theirs->ncolumns, 1));
	t->lacks = palloc(sizeof(bool) * Max(ncolumns, 1));
	memset(t->lacks, true, Max(ncolumns, 1));
	t->fills = palloc0(sizeof(CvgFill) * Max(ncolumns, 1));
	t->filled = palloc0(sizeof(bool) * Max(ncolumns, 1));
	map_columns(t, store, foreign, strict, past, npast);
	t->fill_retype = palloc0(sizeof(Retype *) * Max(ncolumns, 1));
	find_fills(t, store, past, npast);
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

/* Is column i in the same unit as one of these? */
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

/*
 * Translate columns and their values into two arrays with room for all of our columns.  Those that
 * were added here come with a whole row, and with their unit.  key is in our own types.
 */
static int
translate_columns(CvgTranslation *t, bool whole, CvgSlice state, CvgSlice key, int n,
				  const int *cols, const CvgValue *values, int *to_cols, CvgValue *to_values)
{
	int			result = 0;

	for (int i = 0; i < n; i++)
	{
		if (t->to[cols[i]] < 0)
			continue;
		to_cols[result] = t->to[cols[i]];
		to_values[result++] = convert(t, cols[i], values[i]);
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

/* Keys name the same columns in the same order: apply_map.c. */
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
		out->keys[i] = convert(t, column, change->keys[i]);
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
	out->has_back = change->has_back;
	out->back = change->back;
	translate_key(t, change, out);
	out->ncolumns = translate_columns(t, change->op == CVG_OP_INSERT, change->state,
									  out->key, change->ncolumns, change->cols, change->values,
									  out->cols, out->values);
}

/* The key in a whole row, in our types; its columns are the same ones in the same order. */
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
			value = convert(t, image->cols[j], image->values[j]);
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
