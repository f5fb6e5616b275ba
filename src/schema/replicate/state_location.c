/*-------------------------------------------------------------------------
 *
 * state_location.c
 *	  Where a table keeps the states of its rows, in a column or outside; move_state() and state().
 *
 * Each node decides this for itself: states travel with changes, wherever they are kept.
 *
 * A table that already has states comes from a dump of a replicated one.  They name writes of the
 * dumped node and are kept, so that its rows and ours are recognized as the same; rows without one
 * are stamped.  The clock moves past them.  But states further in the future than
 * converge.max_clock_skew are refused, since the owner of a table could otherwise use up the clock
 * of all nodes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/tableam.h"
#include "access/xact.h"
#include "catalog/pg_class.h"
#include "node/backend/scope.h"
#include "node/backend/varlena.h"
#include "node/catalog/own_statements.h"
#include "node/catalog/sql.h"
#include "node/shmem.h"
#include "node/shmem/stamps.h"
#include "parser/parse_type.h"
#include "schema/replicate/replicate.h"
#include "schema/run/run_command.h"
#include "storage/bufmgr.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/merge/strategies.h"
#include "storage/table/lookup.h"
#include "storage/table/relrow.h"
#include "storage/table/restamp.h"
#include "storage/table/states.h"
#include "utils/acl.h"
#include "utils/builtins.h"
#include "utils/rls.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

CvgStatePlace
cvg_parse_place(const char *name)
{
	static const char *const places[] = {
		[CVG_STATES_IN_COLUMN] = "column",
		[CVG_STATES_OUTSIDE] = "outside",
		NULL
	};

	return cvg_parse_choice("state", name, places);
}

CvgStatePlace
cvg_place_of(Oid relid)
{
	return cvg_states_outside(relid, NULL) ? CVG_STATES_OUTSIDE : CVG_STATES_IN_COLUMN;
}

bool
cvg_has_states(Oid relid)
{
	return cvg_states_outside(relid, NULL) ||
		(cvg_has_state_column(relid) &&
		 (!cvg_inherits_state_column(relid) || cvg_uses_state_column(relid)));
}

void
cvg_refuse_outside(Oid relid)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("cannot store the row states of table \"%s\" outside the table because it has "
					"no key",
					get_rel_name(relid)),
			 errdetail("Rows of a table without a key are identified by their row state."),
			 errhint("Add a primary key, or use state => 'column'.")));
}

static void
revoke_select(void *arg)
{
	cvg_states_hide();
}

/*
 * Everybody may read converge.states while it is empty, because whoever dumps the database must.
 * Call this before its first entry: the keys of rows are not public.
 */
static void
hide_keys(void)
{
	if (!cvg_states_exist())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("installed extension version does not support storing row states outside "
						"the table"),
				 errhint("Use ALTER EXTENSION pg_converge UPDATE.")));
	if (cvg_states_public())
		cvg_run_trusted(revoke_select, NULL);
}

/* Reserved stamps that are still unused.  They are valid only in the transaction that drew them. */
static CvgStamp next_first_stamp;
static int64 first_stamps;

void
cvg_reserve_first_stamps(int n)
{
	next_first_stamp = cvg_xactlog_stamps(cvg_db(), n);
	first_stamps = n;
}

void
cvg_put_first_state(CvgBuf *out)
{
	CvgDb	   *db = cvg_db();
	bool		reserved = first_stamps > 0 && cvg_xactlog_is_own(next_first_stamp);
	CvgStamp	stamp = reserved ? next_first_stamp++ : cvg_xactlog_stamp(db);

	if (reserved)
		first_stamps--;
	if (cvg_rowstate_insert(cvg_slice(NULL, 0), cvg_slice_cstring(db->replica_id), stamp, false,
							out) != CVG_OK)
		elog(ERROR, "could not form the state of a new row");
}

void
cvg_keep_outside(List *tree, bool has_writers)
{
	hide_keys();
	cvg_foreach_relation(rel, tree, NoLock)
	{
		CvgBuf		state = cvg_new_buf();

		if (cvg_states_outside(RelationGetRelid(rel), NULL))
			continue;
		if (rel->rd_rel->relkind == RELKIND_RELATION && !cvg_command_is_foreign() &&
			(has_writers || RelationGetNumberOfBlocks(rel) > 0))
			cvg_put_first_state(&state);
		cvg_states_begin(RelationGetRelid(rel), cvg_buf_slice(&state));
	}
}

/* Could a new modifier change values of a type, where it does not refuse them? */
static bool
may_round(Oid base, int32 old, int32 new)
{
	if (new == -1 || new == old)
		return false;
	/* numeric: the scale */
	return old == -1 ||
		(base == NUMERICOID ? (uint16) new != (uint16) old : base == INTERVALOID || new < old);
}

/*
 * A shorter varchar refuses a value that is too long, unless only by spaces.  So does an array of
 * them.
 */
static bool
cuts_spaces(Oid relid, const char *column, bool array, int32 typmod)
{
	const char *name = quote_identifier(column);

	return cvg_has_rows(relid,
						psprintf("EXISTS (SELECT FROM unnest(%s) u(v) "
								 "WHERE %d BETWEEN length(rtrim(v)) AND length(v) - 1)",
								 array ? psprintf("%s.%s", cvg_qualified_name(relid), name) :
										 psprintf("ARRAY[%s.%s]", cvg_qualified_name(relid), name),
								 typmod - VARHDRSZ));
}

/*
 * Will the values of a column be what they are, and have the same hashes?  Those depend only on a
 * collation that is not deterministic.
 */
static bool
keeps_values(Oid relid, const AlterTableCmd *cmd, Oid type, int32 typmod)
{
	ColumnDef  *def = castNode(ColumnDef, cmd->def);
	Oid			collation = GetColumnDefCollation(NULL, def, type);
	Oid			old_type;
	int32		old_typmod;
	Oid			old_collation;

	get_atttypetypmodcoll(relid, get_attnum(relid, cmd->name), &old_type, &old_typmod,
						  &old_collation);
	old_type = getBaseTypeAndTypmod(old_type, &old_typmod);
	type = getBaseTypeAndTypmod(type, &typmod);
	return def->raw_default == NULL && cvg_type_is_readable(old_type, type) &&
		(!may_round(type_is_array(type) ? get_element_type(type) : type, old_typmod, typmod) ||
		 ((type == VARCHAROID || type == VARCHARARRAYOID) &&
		  !cuts_spaces(relid, cmd->name, type == VARCHARARRAYOID, typmod))) &&
		(collation == old_collation ||
		 (get_collation_isdeterministic(collation) &&
		  get_collation_isdeterministic(old_collation)));
}

bool
cvg_converts_outside_key(Oid relid, const AlterTableCmd *cmd)
{
	CvgRel	   *info = cvg_rel_by_oid(relid);
	int			i = info != NULL && info->state_attnum == 0 ?
		cvg_descriptor_column(info->desc, cvg_slice_cstring(cmd->name)) : -1;
	int32		typmod;
	Type		tuple;
	Oid			type;

	if (i < 0 || info->desc->columns[i].keypos == 0)
		return false;
	tuple = LookupTypeName(NULL, castNode(ColumnDef, cmd->def)->typeName, &typmod, true);
	if (tuple == NULL)
		return false;			/* the server will report that */
	type = typeTypeId(tuple);
	ReleaseSysCache(tuple);
	return !keeps_values(relid, cmd, type, typmod);
}

void
cvg_check_key_type(Oid relid, const AlterTableCmd *cmd)
{
	if (!cvg_converts_outside_key(relid, cmd))
		return;
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_IN_USE),
			 errmsg("cannot convert key column \"%s\" of table \"%s\" while its row states are "
					"stored outside the table",
					cmd->name, get_rel_name(relid)),
			 errdetail("The row states are looked up by key."),
			 errhint("Call converge.move_state('%s', 'column') first.",
					 cvg_qualified_name(relid))));
}

/* ----------------------------------------------------------------
 *		Giving rows their states
 * ----------------------------------------------------------------
 */

/* Default of the state column while replicate() adds it. */
CVG_FUNCTION(initial_state)
{
	CvgBuf		buf;

	if (!cvg_is_suspended(CVG_DDL_TRACKING))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("initial_state() can only be called by converge.replicate()")));
	cvg_varlena_begin(&buf);
	cvg_put_first_state(&buf);
	PG_RETURN_DATUM(cvg_varlena_finish(&buf));
}

typedef struct Accepting
{
	Relation	rel;
	CvgStamp	limit;			/* later states are refused */
} Accepting;

/* A CvgStateFn: advance the clock past a state that a row came with. */
static void
accept_state(Datum value, void *arg)
{
	const Accepting *a = arg;
	struct varlena *state = PG_DETOAST_DATUM_PACKED(value);
	CvgStamp	stamp = cvg_rowstate_last_dot(cvg_varlena_slice(state)).stamp;

	if (stamp > a->limit)
		ereport(ERROR,
				(errcode(ERRCODE_DATETIME_VALUE_OUT_OF_RANGE),
				 errmsg("table \"%s\" has row states with timestamps in the future",
						RelationGetRelationName(a->rel)),
				 cvg_has_state_column(RelationGetRelid(a->rel)) ?
					 errhint("Drop its column \"%s\", or correct the system clock.",
							 CVG_STATE_COLUMN) :
					 errhint("Call converge.unreplicate() to discard them, "
							 "or correct the system clock.")));
	cvg_stamp_observe(cvg_db(), stamp);
	if ((Pointer) state != DatumGetPointer(value))
		pfree(state);
}

/*
 * Take over the rows of one relation that already has a state column.  Rows without a state get
 * one, except in another node's command, where that is left to
 * replication/capture/preexisting_rows.c.
 */
static void
accept_rows(Relation rel)
{
	Accepting	accepting = {rel, cvg_latest_stamp()};
	AttrNumber	attnum = get_attnum(RelationGetRelid(rel), CVG_STATE_COLUMN);
	CvgRestamp *restamp = cvg_restamp_begin(rel, attnum, false);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	TupleTableSlot *slot = table_slot_create(rel, NULL);
	TableScanDesc scan = cvg_table_beginscan(rel, snapshot);

	(void) cvg_db();			/* ERROR unless we run here, even if there are no rows */
	while (table_scan_getnextslot(scan, ForwardScanDirection, slot))
	{
		bool		isnull;
		Datum		value = slot_getattr(slot, attnum, &isnull);
		CvgBuf		fresh;

		CHECK_FOR_INTERRUPTS();
		if (!isnull)
			accept_state(value, &accepting);
		if (!isnull || cvg_command_is_foreign())
			continue;
		cvg_buf_init(&fresh);
		cvg_put_first_state(&fresh);
		cvg_restamp_row(restamp, slot, cvg_buf_slice(&fresh), NULL);
		cvg_buf_free(&fresh);
	}
	table_endscan(scan);
	ExecDropSingleTupleTableSlot(slot);
	UnregisterSnapshot(snapshot);
	cvg_restamp_end(restamp);
}

void
cvg_accept_states(List *tree)
{
	cvg_foreach_relation(rel, tree, NoLock)
	{
		if (cvg_states_outside(RelationGetRelid(rel), NULL))
			cvg_states_each(RelationGetRelid(rel), accept_state,
							&(Accepting) {rel, cvg_latest_stamp()});
		else if (rel->rd_rel->relkind == RELKIND_RELATION &&
				 cvg_has_state_column(RelationGetRelid(rel)))
			accept_rows(rel);
	}
	CommandCounterIncrement();
}

void
cvg_give_states(Oid relid, List *tree, CvgStatePlace place)
{
	bool		had_states = cvg_has_states(relid);

	if (had_states)
	{
		cvg_accept_states(tree);
		place = cvg_place_of(relid);
	}
	else if (cvg_has_state_column(relid))
		cvg_clear_state_column(relid);	/* inherited: its values were copied from other rows */
	if (place == CVG_STATES_OUTSIDE)
		cvg_keep_outside(tree, false);
	else if (had_states || cvg_command_is_foreign())
		cvg_add_state_column(relid, false);
	else if (!cvg_has_state_column(relid) && list_length(cvg_inheritance_tree(relid)) == 1)
		cvg_add_state_column(relid, true);
	else
	{
		/* a default would not fill an inherited column, and would fill that of the children */
		cvg_add_state_column(relid, false);
		cvg_accept_states(tree);
	}
}

/* ----------------------------------------------------------------
 *		move_state()
 * ----------------------------------------------------------------
 */

/* A CvgRowFn: copy the state from the column to converge.states. */
static bool
copy_out(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgStateEntry entry = {0};	/* there is none yet */
	CvgKey		key;

	if (state.len == 0)
		return true;
	cvg_key_of_row(rel, slot, state, &key);
	cvg_state_write(rel, &key, &entry, state);
	return true;
}

/* A CvgRowFn: write the state into the column. */
static bool
copy_back(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	CvgSlice	state = cvg_rel_state(rel, slot);

	if (state.len > 0)
		cvg_restamp_row(arg, slot, state, NULL);
	return true;
}

void
cvg_move_states_out(Oid relid, List *tree)
{
	hide_keys();
	cvg_foreach_relation(rel, tree, NoLock)
	{
		CvgRel	   *info = cvg_rel(rel);	/* while that still looks for states in the column */

		cvg_states_begin(RelationGetRelid(rel), cvg_slice(NULL, 0));
		if (rel->rd_rel->relkind == RELKIND_RELATION)
			(void) cvg_rel_each_row(info, rel, copy_out, NULL);
	}
	CommandCounterIncrement();
	cvg_drop_state_column(relid);
}

void
cvg_move_states_in(Oid relid, List *tree)
{
	if (cvg_has_state_column(relid))
		cvg_clear_state_column(relid);
	cvg_add_state_column(relid, false);
	cvg_foreach_relation(rel, tree, NoLock)
	{
		if (rel->rd_rel->relkind == RELKIND_RELATION)
		{
			CvgRestamp *restamp =
				cvg_restamp_begin(rel, get_attnum(RelationGetRelid(rel), CVG_STATE_COLUMN), false);

			(void) cvg_rel_each_row(cvg_rel(rel), rel, copy_back, restamp);
			cvg_restamp_end(restamp);
		}
		cvg_states_end(RelationGetRelid(rel));
	}
}

/*
 * This keeps everybody else out of the table.  Moving out gives each row an entry in
 * converge.states, and DROP COLUMN rewrites nothing.  Moving back writes each row anew.
 */
CVG_FUNCTION(move_state)
{
	Oid			relid = PG_GETARG_OID(0);
	CvgStatePlace to = cvg_parse_place(text_to_cstring(PG_GETARG_TEXT_PP(1)));
	List	   *tree;
	CvgRegistration reg;

	relation_close(cvg_open_own_table(relid, AccessExclusiveLock), NoLock);
	tree = cvg_table_tree(relid, AccessExclusiveLock);
	cvg_check_registered(relid, &reg);
	if (cvg_place_of(relid) == to)
	{
		ereport(NOTICE,
				(errmsg("row states of table \"%s\" are already in the requested location, "
						"skipping",
						get_rel_name(relid))));
		PG_RETURN_VOID();
	}
	if (to == CVG_STATES_IN_COLUMN)
		cvg_move_states_in(relid, tree);
	else if (cvg_is_birth_index(reg.key_index))
		cvg_refuse_outside(relid);
	else
	{
		cvg_check_no_dependents(relid, InvalidOid, "move the row states out of");
		cvg_move_states_out(relid, tree);
	}
	cvg_invalidate_tree(relid);
	PG_RETURN_VOID();
}

/* ----------------------------------------------------------------
 *		state()
 * ----------------------------------------------------------------
 */

/*
 * A table that is not replicated may still have states from a dump.  This handles those kept
 * outside.
 */
static CvgRel *
rel_with_states(Relation rel)
{
	CvgRel	   *info = cvg_rel(rel);

	if (info == NULL && cvg_states_outside(RelationGetRelid(rel), NULL))
		info = cvg_restored_rel(rel);
	return info;
}

/* The state in the column of a table that is not replicated. */
static CvgSlice
restored_state(Relation rel, TupleTableSlot *slot)
{
	AttrNumber	attnum = get_attnum(RelationGetRelid(rel), CVG_STATE_COLUMN);
	bool		isnull;
	Datum		state;

	if ((rel->rd_rel->relkind != RELKIND_RELATION &&
		 rel->rd_rel->relkind != RELKIND_PARTITIONED_TABLE) ||
		attnum == InvalidAttrNumber ||
		get_atttype(RelationGetRelid(rel), attnum) != cvg_row_state_oid())
		(void) cvg_check_replicated(rel);	/* it is not: ERROR */
	state = slot_getattr(slot, attnum, &isnull);
	return isnull ? cvg_slice(NULL, 0) : cvg_datum_slice(state);
}

static bool
find_in_leaf(Oid relid, const CvgKey *key, CvgSlice *state)
{
	Relation	leaf = table_open(relid, AccessShareLock);
	Snapshot	snapshot = GetActiveSnapshot();
	CvgRel	   *info = leaf->rd_rel->relkind == RELKIND_RELATION ? rel_with_states(leaf) : NULL;
	bool		found = info != NULL && cvg_row_is_there(leaf, info, key, snapshot);
	CvgStateEntry entry;

	if (found)
	{
		cvg_rel_find_entry(info, key, snapshot, &entry);
		*state = entry.state;
	}
	table_close(leaf, NoLock);
	return found;
}

/* Do the policies let the current user see the row that has the key of this one? */
static bool
is_visible(Relation rel, CvgRel *info, Datum row)
{
	Oid			type = rel->rd_rel->reltype;
	Relation	index = index_open(info->key_index, AccessShareLock);
	StringInfoData query;
	bool		visible;

	initStringInfo(&query);
	appendStringInfo(&query, "SELECT FROM %s t WHERE true", cvg_own_rows(info->relid));
	for (int i = 0; i < info->desc->nkeys; i++)
	{
		const CvgRelColumn *column = &info->columns[info->desc->keycols[i]];
		const char *name = quote_identifier(get_attname(info->relid, column->attnum, false));
		Oid			equals = get_opfamily_member(index->rd_opfamily[i], index->rd_opcintype[i],
												 index->rd_opcintype[i], BTEqualStrategyNumber);

		appendStringInfoString(&query, " AND ");
		generate_operator_clause(&query, psprintf("t.%s", name), column->codec.type, equals,
								 psprintf("($1).%s", name), column->codec.type);
	}
	index_close(index, AccessShareLock);
	SPI_connect();
	if (cvg_spi_execute(query.data, 1, &type, &row, NULL, true, 1) != SPI_OK_SELECT)
		elog(ERROR, "could not run \"%s\"", query.data);
	visible = SPI_processed > 0;
	SPI_finish();
	return visible;
}

/* The state of a row of a table that keeps them outside. */
static CvgSlice
find_outside(FunctionCallInfo fcinfo, Relation rel, CvgRel *info, TupleTableSlot *slot)
{
	Oid		   *last = fcinfo->flinfo->fn_extra;
	CvgSlice	state = {NULL, 0};
	CvgKey		key;
	int			nest;

	/* a user who may not read the table must not learn about its rows here */
	if (pg_class_aclcheck(info->relid, GetUserId(), ACL_SELECT) != ACLCHECK_OK &&
		pg_attribute_aclcheck_all(info->relid, GetUserId(), ACL_SELECT, ACLMASK_ANY) != ACLCHECK_OK)
		aclcheck_error(ACLCHECK_NO_PRIV, get_relkind_objtype(rel->rd_rel->relkind),
					   RelationGetRelationName(rel));

	/* nor about a hidden row, by making up one with its key */
	if (check_enable_rls(info->relid, InvalidOid, true) == RLS_ENABLED &&
		!is_visible(rel, info, PG_GETARG_DATUM(0)))
		return state;
	nest = cvg_rel_codec_enter(info);
	cvg_key_of_row(info, slot, cvg_slice(NULL, 0), &key);
	cvg_codec_leave(nest);
	if (!info->partitioned)
		return cvg_rel_state_as_of(info, slot, GetActiveSnapshot());

	/* queries mostly go through one partition after another, so try the last one first */
	if (last == NULL)
		last = fcinfo->flinfo->fn_extra = MemoryContextAllocZero(fcinfo->flinfo->fn_mcxt,
																 sizeof(Oid));
	if (OidIsValid(*last) && find_in_leaf(*last, &key, &state))
		return state;
	foreach_oid(member, cvg_table_tree(info->relid, AccessShareLock))
	{
		*last = member;
		if (find_in_leaf(*last, &key, &state))
			return state;
	}
	*last = InvalidOid;
	return state;
}

CVG_FUNCTION(state)
{
	Oid			type = get_fn_expr_argtype(fcinfo->flinfo, 0);
	Oid			relid = cvg_table_of_row(!type_is_rowtype(type) ? type :
										 HeapTupleHeaderGetTypeId(PG_GETARG_HEAPTUPLEHEADER(0)),
										 "Call it with the table's name or alias, "
										 "as in SELECT converge.state(t) FROM my_table AS t.");
	HeapTupleHeader row = PG_GETARG_HEAPTUPLEHEADER(0);
	Relation	rel = relation_open(relid, AccessShareLock);
	TupleTableSlot *slot = MakeSingleTupleTableSlot(CreateTupleDescCopy(RelationGetDescr(rel)),
													&TTSOpsHeapTuple);
	HeapTupleData tuple = {.t_len = HeapTupleHeaderGetDatumLength(row),.t_data = row};
	CvgRel	   *info = rel_with_states(rel);
	CvgSlice	state;

	ExecStoreHeapTuple(&tuple, slot, false);
	if (info != NULL)
		state = info->state_attnum != 0 ? cvg_rel_state(info, slot) :
										  find_outside(fcinfo, rel, info, slot);
	else
		state = restored_state(rel, slot);
	relation_close(rel, NoLock);
	if (state.len == 0)
		PG_RETURN_NULL();
	PG_RETURN_DATUM(cvg_varlena_copy(state));
}
