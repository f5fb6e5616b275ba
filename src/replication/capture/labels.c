/*-------------------------------------------------------------------------
 *
 * labels.c
 *	  The triggers that keep the labels of rows right.
 *
 * A row takes its label from its sources when it is inserted, when an update changes them, and when
 * an update sets the label to NULL.  Otherwise it keeps its label, so that a forged one never leads
 * a row to another branch.  An ORM may copy the column or write it back, so a label that a
 * statement gives counts in two cases only:
 *
 * - The row has no source: no parent, or no value under nulls => 'own'.  Without a given label,
 *   such a row belongs to the node that inserts it, and an update keeps what it has.
 * - An update sets {} without assigning a source.  That takes the row from the branches.
 *
 * The rows of other nodes and of dumps bring their labels with them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/scope.h"
#include "node/backend/varlena.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "replication/capture/capture_int.h"
#include "replication/capture/labels.h"
#include "storage/table/relcache.h"
#include "utils/builtins.h"
#include "utils/datum.h"

/*
 * The (sub)transaction whose next insert into a partition is a row that an update has moved there,
 * and that keeps its label.  The server fires the triggers of both for such a row.
 */
static TransactionId moves_kept_row = InvalidTransactionId;

/* Return the label of a row without a parent that this node inserts. */
static CvgLabel
own_label(void)
{
	const CvgBranch *own = cvg_own_branch();

	return own == NULL || own->owns == NIL ? (CvgLabel) {CVG_LABEL_OFFICES} :
		cvg_label_of_value(TEXTOID, false, CStringGetTextDatum(linitial(own->owns)), false);
}

/* Does a row have a parent or a value that decides whose it is? */
static bool
has_source(const CvgLabelSources *sources, TupleTableSlot *row)
{
	foreach_ptr(CvgLabelLink, link, sources->links)
	{
		if (cvg_has_link(link, row))
			return true;
	}
	return sources->by != 0 && !(sources->owns_nulls && slot_attisnull(row, sources->by));
}

/* Does a row have no label at all?  The column's default is the empty text. */
static bool
lacks_label(const CvgLabeler *labeler, TupleTableSlot *row)
{
	bool		isnull;
	Datum		text = slot_getattr(row, labeler->sources.label, &isnull);

	return isnull || cvg_datum_slice(text).len == 0;
}

/*
 * Return the label that a statement has given a row without a source, or else "otherwise".  ERROR
 * if it has given a text that is no label.
 */
static CvgLabel
given_label(const CvgLabeler *labeler, TupleTableSlot *row, CvgLabel otherwise)
{
	if (lacks_label(labeler, row) || has_source(&labeler->sources, row))
		return otherwise;
	if (cvg_stored_label(labeler, row).kind == CVG_LABEL_INVALID)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_TEXT_REPRESENTATION),
				 errmsg("invalid label for column \"%s\": \"%s\"", CVG_LABEL_COLUMN,
						TextDatumGetCString(row->tts_values[labeler->sources.label - 1])),
				 errhint("Write it as the server prints an array, as in ARRAY[7]::text.")));
	return cvg_stored_label(labeler, row);
}

/* Does an inserted row have its label and id from a dump, or from the partition that it leaves? */
static bool
brings_label(Relation rel, const CvgLabeler *labeler, TupleTableSlot *row)
{
	bool		is_moved = TransactionIdIsCurrentTransactionId(moves_kept_row) &&
		rel->rd_rel->relispartition;

	if (is_moved)
		moves_kept_row = InvalidTransactionId;
	return (is_moved || cvg_has_dump_settings()) && !lacks_label(labeler, row) &&
		(labeler->sources.row_id == 0 || !slot_attisnull(row, labeler->sources.row_id));
}

/*
 * Add the label and id of a row that is about to be inserted to "replaced", and return whether the
 * row is late.
 */
static bool
label_insert(Relation rel, CvgLabeler *labeler, TupleTableSlot *row, CvgReplaced *replaced)
{
	CvgLabel	label;
	bool		is_late;

	if (brings_label(rel, labeler, row))
		return false;
	label = cvg_label_of_row(labeler, row, (CvgLabel) {CVG_LABEL_INVALID}, &is_late);
	if (label.kind == CVG_LABEL_INVALID)
		label = cvg_label_of_row(labeler, row, given_label(labeler, row, own_label()), &is_late);
	cvg_replaced_add(replaced, labeler->sources.label, cvg_label_datum(label), false);
	if (labeler->sources.row_id != 0)
		cvg_replaced_add(replaced, labeler->sources.row_id, cvg_new_row_id(), false);
	return is_late;
}

/* Does an update change a column?  Column 0 is never changed. */
static bool
changes(const TriggerData *update, AttrNumber attnum)
{
	Form_pg_attribute att;
	bool		was_null;
	bool		is_null;
	Datum		before;
	Datum		after;

	if (attnum == 0)
		return false;
	att = TupleDescAttr(RelationGetDescr(update->tg_relation), attnum - 1);
	before = slot_getattr(update->tg_trigslot, attnum, &was_null);
	after = slot_getattr(update->tg_newslot, attnum, &is_null);
	return was_null != is_null ||
		(!is_null && !datum_image_eq(before, after, att->attbyval, att->attlen));
}

/* Does an update assign a column, whether or not it changes it? */
static bool
assigns(const TriggerData *update, AttrNumber attnum)
{
	return attnum != 0 &&
		bms_is_member(attnum - FirstLowInvalidHeapAttributeNumber, update->tg_updatedcols);
}

/* Is a test true of an update and any column of a link? */
static bool
holds_for_link(const TriggerData *update, const CvgLabelLink *link,
			   bool (*test) (const TriggerData *, AttrNumber))
{
	for (int i = 0; i < link->ncolumns; i++)
	{
		if (test(update, link->columns[i]))
			return true;
	}
	return false;
}

/* What an update does to the sources of a row's owner. */
typedef struct SourceUpdate
{
	bool		assigns;
	bool		changes;
	bool		gives;			/* does it give the row another value or parent? */
} SourceUpdate;

static SourceUpdate
examine_sources(const TriggerData *update, const CvgLabelSources *sources)
{
	SourceUpdate s = {assigns(update, sources->by), changes(update, sources->by)};

	s.gives = s.changes;
	foreach_ptr(CvgLabelLink, link, sources->links)
	{
		bool		changes_link = holds_for_link(update, link, changes);

		s.assigns |= holds_for_link(update, link, assigns);
		s.changes |= changes_link;
		s.gives |= changes_link && cvg_has_link(link, update->tg_newslot);
	}
	return s;
}

/* Does an update give another key to a row that may be waiting for its parent under its old one? */
static bool
renames_late_row(const TriggerData *update)
{
	return cvg_has_late_rows(update->tg_relation) &&
		cvg_key_changed(cvg_rel(update->tg_relation), update->tg_trigslot, update->tg_newslot);
}

/* Like label_insert(), for the new version of an updated row. */
static bool
label_update(const TriggerData *update, CvgLabeler *labeler, CvgReplaced *replaced)
{
	const CvgLabelSources *sources = &labeler->sources;
	TupleTableSlot *row = update->tg_newslot;
	SourceUpdate s = examine_sources(update, sources);
	bool		is_given = changes(update, sources->label);
	bool		is_reset = lacks_label(labeler, row);
	CvgLabel	old = cvg_stored_label(labeler, update->tg_trigslot);
	CvgLabel	label = is_given ? given_label(labeler, row, old) : old;
	bool		is_late = false;
	bool		is_kept = true;

	if (is_given && !s.assigns && !s.changes && cvg_label_is_empty(cvg_stored_label(labeler, row)))
		label = (CvgLabel) {CVG_LABEL_OFFICES};
	else if (s.changes || is_reset || (is_given && !has_source(sources, row)) ||
			 (changes(update, sources->reader) &&
			  !(cvg_label_is_empty(old) && has_source(sources, row))) ||
			 renames_late_row(update))
	{
		label = cvg_label_of_row(labeler, row, label, &is_late);
		is_kept = !has_source(sources, row);

		/* a row that only loses a parent must not go to all branches with those that remain */
		if (label.kind == CVG_LABEL_NULL && s.changes && !s.gives && !is_reset && !is_kept)
			label = old;
	}
	if (is_given || is_reset || !cvg_label_equal(label, old))
		cvg_replaced_add(replaced, sources->label, cvg_label_datum(label), false);
	if (changes(update, sources->row_id))
	{
		bool		isnull;
		Datum		id = slot_getattr(update->tg_trigslot, sources->row_id, &isnull);

		cvg_replaced_add(replaced, sources->row_id, id, isnull);
	}
	if (is_kept && !cvg_fits_partition(update->tg_relation, row))
		moves_kept_row = GetCurrentTransactionId();
	return is_late;
}

/* Declare a CvgReplaced with room for a label and a row id. */
#define DECLARE_REPLACED(name) \
	CvgReplaced name = {0, (int[2]) {}, (Datum[2]) {}, (bool[2]) {}}

void
cvg_label_inserted(Relation rel, TupleTableSlot *row)
{
	CvgLabeler *labeler = cvg_labeler(rel);
	bool		is_late;

	DECLARE_REPLACED(replaced);
	if (labeler == NULL)
		return;
	is_late = label_insert(rel, labeler, row, &replaced);
	cvg_set_values(row, &replaced);
	if (is_late)
		cvg_relabel_late(rel, row);
}

/* Return the data of a call by a row trigger with this timing.  ERROR for any other call. */
static TriggerData *
row_trigger(FunctionCallInfo fcinfo, const char *function, int timing)
{
	TriggerData *data = (TriggerData *) fcinfo->context;

	if (!CALLED_AS_TRIGGER(fcinfo) || !TRIGGER_FIRED_FOR_ROW(data->tg_event) ||
		(data->tg_event & TRIGGER_EVENT_TIMINGMASK) != timing)
		ereport(ERROR,
				(errcode(ERRCODE_E_R_I_E_TRIGGER_PROTOCOL_VIOLATED),
				 errmsg("function converge.%s() must be called by a row trigger %s the write",
						function, timing == TRIGGER_EVENT_BEFORE ? "before" : "after"),
				 errhint("Use converge.set_branch_access(), which creates that trigger.")));
	return data;
}

/* BEFORE ROW trigger function: return the row with its label. */
CVG_FUNCTION(label_row)
{
	TriggerData *data = row_trigger(fcinfo, "label_row", TRIGGER_EVENT_BEFORE);
	Relation	rel = data->tg_relation;
	bool		is_update = TRIGGER_FIRED_BY_UPDATE(data->tg_event);
	HeapTuple	tuple = is_update ? data->tg_newtuple : data->tg_trigtuple;
	CvgLabeler *labeler = cvg_is_applying() ? NULL : cvg_labeler(rel);
	bool		is_late;

	DECLARE_REPLACED(replaced);
	if (labeler == NULL || TRIGGER_FIRED_BY_DELETE(data->tg_event))
		return PointerGetDatum(tuple);
	is_late = is_update ? label_update(data, labeler, &replaced) :
		label_insert(rel, labeler, data->tg_trigslot, &replaced);
	if (is_late)
		cvg_relabel_late(rel, cvg_with_values(rel, is_update ? data->tg_newslot : data->tg_trigslot,
											  &replaced));
	if (replaced.n > 0)
		tuple = heap_modify_tuple_by_cols(tuple, RelationGetDescr(rel), replaced.n,
										  replaced.attnums, replaced.values, replaced.nulls);
	return PointerGetDatum(tuple);
}

/* AFTER ROW trigger function of a parent: have the row's children follow it. */
CVG_FUNCTION(label_children)
{
	TriggerData *data = row_trigger(fcinfo, "label_children", TRIGGER_EVENT_AFTER);

	if (!cvg_is_applying() && !TRIGGER_FIRED_BY_INSERT(data->tg_event))
		cvg_relabel_children(data->tg_relation, data->tg_trigslot,
							 TRIGGER_FIRED_BY_UPDATE(data->tg_event) ? data->tg_newslot : NULL);
	return PointerGetDatum(NULL);
}

/* converge.new_row_id() */
CVG_FUNCTION(new_row_id)
{
	PG_RETURN_DATUM(cvg_new_row_id());
}
