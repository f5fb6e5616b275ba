/*-------------------------------------------------------------------------
 *
 * state_location.c
 *	  Where a table keeps the states of its rows, in a column or outside; move_state() and state().
 *
 * A table stores its row states in the column _converge, or "outside", in converge.states, where
 * they are found by the row's key.  Each node decides this for itself: states travel with changes,
 * wherever they are kept.  A row that exists when its table is replicated gets a "first state", as
 * if this node inserted it then.  This file does that for converge.replicate(); replicate.h
 * describes the exported functions.
 *
 * A table that already has states comes from a dump of a replicated table.  These states name
 * writes of the dumped node and are kept, so that its rows and ours are recognized as the same;
 * rows without a state get a first state.  Our clock moves past the timestamps in them.  But states
 * further in the future than converge.max_clock_skew are refused, since the owner of a table could
 * otherwise use up the clock of all nodes.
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
#include "node/shmem.h"
#include "node/shmem/stamps.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "parser/parse_type.h"
#include "schema/replicate/replicate.h"
#include "schema/run/run_command.h"
#include "storage/bufmgr.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/merge/strategies.h"
#include "storage/rows/lookup.h"
#include "storage/rows/restamp.h"
#include "storage/state/states.h"
#include "storage/table/relrow.h"
#include "utils/acl.h"
#include "utils/builtins.h"
#include "utils/rls.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

CvgStateLocation
cvg_parse_state_location(const char *name)
{
	static const char *const locations[] = {
		[CVG_STATES_IN_COLUMN] = "column",
		[CVG_STATES_OUTSIDE] = "outside",
		NULL
	};

	return cvg_parse_choice("state", name, locations);
}

CvgStateLocation
cvg_state_location_of(Oid relid)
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

/* Revoke the right of PUBLIC to read the tables of states.  A callback for cvg_run_trusted(). */
static void
revoke_select(void *arg)
{
	cvg_states_hide();
}

/*
 * Make converge.states unreadable for PUBLIC, before a table starts to keep its states there: the
 * keys of rows are not public.  Until then everybody may read it, because whoever dumps the
 * database must.
 */
static void
hide_keys(void)
{
	if (cvg_states_public())
		cvg_run_trusted(revoke_select, NULL);
}

/*
 * The next of the timestamps that cvg_reserve_first_stamps() has taken, and how many are left.
 * They are valid only in the transaction that took them.
 */
static CvgStamp next_first_stamp;
static int64 nfirst_stamps;

void
cvg_reserve_first_stamps(int n)
{
	Assert(n > 0);

	next_first_stamp = cvg_xactlog_stamps(cvg_db(), n);
	nfirst_stamps = n;
}

void
cvg_put_first_state(CvgBuf *out)
{
	CvgDb	   *db = cvg_db();
	bool		reserved = nfirst_stamps > 0 && cvg_xactlog_is_own(next_first_stamp);
	CvgStamp	stamp = reserved ? next_first_stamp++ : cvg_xactlog_stamp(db);

	if (reserved)
		nfirst_stamps--;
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

		/* the rows of another node's command get that node's states later */
		if (rel->rd_rel->relkind == RELKIND_RELATION && !cvg_command_is_foreign() &&
			(has_writers || RelationGetNumberOfBlocks(rel) > 0))
			cvg_put_first_state(&state);

		/* this state stands for every row that has none of its own in converge.states */
		cvg_states_begin(RelationGetRelid(rel), cvg_buf_slice(&state));
	}
}

/*
 * Could changing the modifier of the type "base" from "old" to "new" alter values, rather than only
 * refuse some?
 */
static bool
may_round(Oid base, int32 old, int32 new)
{
	if (new == -1 || new == old)
		return false;

	/* for numeric only the scale matters, which is in the lower half */
	return old == -1 ||
		(base == NUMERICOID ? (uint16) new != (uint16) old : base == INTERVALOID || new < old);
}

/*
 * Would a varchar column, or an array of varchar, lose trailing spaces under a new modifier?  A
 * shorter varchar refuses a value that is too long, unless it is too long only by spaces.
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
 * Will an ALTER COLUMN TYPE to this type and modifier leave all values of a column, and their
 * hashes, as they are?  A new collation changes hashes only if it or the old one is not
 * deterministic.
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
cvg_converts_key(Oid relid, const AlterTableCmd *cmd)
{
	CvgRel	   *info = cvg_rel_by_oid(relid);
	int			i = info != NULL ?
		cvg_descriptor_column(info->desc, cvg_slice_cstring(cmd->name)) : -1;
	int32		typmod;
	Type		tuple;
	Oid			type;

	Assert(cmd->subtype == AT_AlterColumnType);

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
	if (cvg_has_state_column(relid) || !cvg_converts_key(relid, cmd))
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

/*
 * converge_internal.initial_state(): return a first state.  This is the default of the column
 * _converge while replicate() adds that column, and cannot be called otherwise.
 */
CVG_FUNCTION(initial_state)
{
	CvgBuf		buf;

	/* that is suspended only while we run a command of our own */
	if (!cvg_is_suspended(CVG_DDL_TRACKING))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("initial_state() can only be called by converge.replicate()")));
	cvg_varlena_begin(&buf);
	cvg_put_first_state(&buf);
	PG_RETURN_DATUM(cvg_varlena_finish(&buf));
}

/* The argument of accept_state(). */
typedef struct StateCheck
{
	Relation	rel;			/* for the error message */
	CvgStamp	limit;			/* states with later timestamps are refused */
} StateCheck;

/*
 * Advance our clock past a state that a row came with, or raise an error if the state is too far in
 * the future.  arg is a StateCheck.
 */
static void
accept_state(Datum value, void *arg)
{
	const StateCheck *a = arg;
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
 * Call accept_state() for each row of a relation that already has the column _converge.  Rows
 * without a state get a first state, except in another node's command, where that is left to
 * replication/capture/preexisting_rows.c.
 */
static void
accept_rows(Relation rel)
{
	StateCheck	check = {rel, cvg_latest_stamp()};
	AttrNumber	attnum = get_attnum(RelationGetRelid(rel), CVG_STATE_COLUMN);
	CvgRestamp *restamp = cvg_restamp_begin(rel, attnum, false);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	TupleTableSlot *slot = table_slot_create(rel, NULL);
	TableScanDesc scan = cvg_table_beginscan(rel, snapshot);

	Assert(rel->rd_rel->relkind == RELKIND_RELATION);

	(void) cvg_db();			/* ERROR unless this node is set up, even without rows */
	while (table_scan_getnextslot(scan, ForwardScanDirection, slot))
	{
		bool		isnull;
		Datum		value = slot_getattr(slot, attnum, &isnull);
		CvgBuf		fresh;

		CHECK_FOR_INTERRUPTS();
		if (!isnull)
			accept_state(value, &check);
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
							&(StateCheck) {rel, cvg_latest_stamp()});
		else if (rel->rd_rel->relkind == RELKIND_RELATION &&
				 cvg_has_state_column(RelationGetRelid(rel)))
			accept_rows(rel);
	}
	CommandCounterIncrement();
}

void
cvg_give_states(Oid relid, List *tree, CvgStateLocation location)
{
	bool		had_states = cvg_has_states(relid);

	Assert(linitial_oid(tree) == relid);

	if (had_states)
	{
		cvg_accept_states(tree);
		location = cvg_state_location_of(relid);
	}
	else if (cvg_has_state_column(relid))
		cvg_clear_state_column(relid);	/* inherited: its values were copied from other rows */
	if (location == CVG_STATES_OUTSIDE)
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

/* Copy a row's state from the column to converge.states.  Returns true, to continue the scan. */
static bool
copy_out(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgStateLookup lookup = {0};	/* there is none yet */
	CvgKey		key;

	if (state.len == 0)
		return true;
	cvg_key_of_row(rel, slot, state, &key);
	cvg_state_write(rel, &key, &lookup, state);
	return true;
}

/*
 * Write a row's state into the column, with the CvgRestamp in arg.  Returns true, to continue the
 * scan.
 */
static bool
copy_in(CvgRel *rel, TupleTableSlot *slot, void *arg)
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

		Assert(CheckRelationLockedByMe(rel, AccessExclusiveLock, false));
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
		Assert(CheckRelationLockedByMe(rel, AccessExclusiveLock, false));
		if (rel->rd_rel->relkind == RELKIND_RELATION)
		{
			CvgRestamp *restamp =
				cvg_restamp_begin(rel, get_attnum(RelationGetRelid(rel), CVG_STATE_COLUMN), false);

			(void) cvg_rel_each_row(cvg_rel(rel), rel, copy_in, restamp);
			cvg_restamp_end(restamp);
		}
		cvg_states_end(RelationGetRelid(rel));
	}
}

/*
 * converge.move_state(): move a table's row states into the column or outside, on this node and
 * under AccessExclusiveLock.  Moving out gives each row a state in converge.states, and DROP
 * COLUMN rewrites nothing.  Moving in writes a new version of each row.
 */
CVG_FUNCTION(move_state)
{
	Oid			relid = PG_GETARG_OID(0);
	CvgStateLocation to = cvg_parse_state_location(text_to_cstring(PG_GETARG_TEXT_PP(1)));
	List	   *tree;
	CvgRegistration reg;

	relation_close(cvg_open_own_table(relid, AccessExclusiveLock), NoLock);
	tree = cvg_table_tree(relid, AccessExclusiveLock);
	cvg_check_registered(relid, &reg);
	if (cvg_state_location_of(relid) == to)
	{
		ereport(NOTICE,
				(errmsg("row states of table \"%s\" are already in the requested location, "
						"skipping",
						get_rel_name(relid))));
		PG_RETURN_VOID();
	}

	/* a "birth index" is on the column, and stands in for the key of a table that has none */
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
 * Return our cache entry for a table that is replicated, or that has states outside from a dump.
 * Returns NULL for any other relation.
 */
static CvgRel *
rel_with_states(Relation rel)
{
	CvgRel	   *info = cvg_rel(rel);

	if (info == NULL && cvg_states_outside(RelationGetRelid(rel), NULL))
		info = cvg_restored_rel(rel);
	return info;
}

/*
 * Return the state in a row's column _converge, for a table that is not replicated but may come
 * from a dump.  ERROR if the relation has no such column.
 */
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

/*
 * If this partition has a row with the key, set *state to the row's state outside and return true.
 * The active snapshot decides what is visible.
 */
static bool
find_in_leaf(Oid relid, const CvgKey *key, CvgSlice *state)
{
	Relation	leaf = table_open(relid, AccessShareLock);
	Snapshot	snapshot = GetActiveSnapshot();
	CvgRel	   *info = leaf->rd_rel->relkind == RELKIND_RELATION ? rel_with_states(leaf) : NULL;
	bool		found = info != NULL && cvg_row_is_there(leaf, info, key, snapshot);
	CvgStateLookup lookup;

	if (found)
	{
		cvg_rel_find_state(info, key, snapshot, &lookup);
		*state = lookup.state;
	}
	table_close(leaf, NoLock);
	return found;
}

/* Do the row security policies let the current user see the stored row with the key of "row"? */
static bool
policies_show_row(Relation rel, CvgRel *info, Datum row)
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

/*
 * Return the state of the row in "slot", which is state()'s argument, for a table that keeps its
 * states outside.  The result is empty if there is no state, or if row security hides the row.
 */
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

	/* a user must not learn about a hidden row by constructing a row with its key */
	if (check_enable_rls(info->relid, InvalidOid, true) == RLS_ENABLED &&
		!policies_show_row(rel, info, PG_GETARG_DATUM(0)))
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

/*
 * converge.state(t): return the row state of a row, wherever its table keeps it; null if it has
 * none.
 */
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
