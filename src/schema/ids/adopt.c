/*-------------------------------------------------------------------------
 *
 * adopt.c
 *	  Deciding which sequences are shared, and where they continue; converge.own_sequences().
 *
 * Each node has a sequence offset, such as 2 of 16: a CvgOwnNumbers, called "share" in names.  From
 * a "shared" sequence it generates only the values of that offset: 2, 18, 34 and so on.  To "adopt"
 * a sequence is to make it shared, and to move it past all values that are known to be in use.
 * ids.h and adopt.h describe the exported functions; core/schema/id_values.h has the rules.
 *
 * core/schema/id_values.h explains shares, bounds and margins, and why all values count up.
 *
 * The "step" is the increment that the user has declared.  A step of 1 is replaced with the number
 * of offsets.  With a larger step, each value stands for a "block" of ids, and the increment stays.
 * The "anchor" says where the blocks begin.
 *
 * To "follow" is to keep up with a change: to share the sequences of a new table, or to move a
 * sequence forward to a bound or to the marks.
 *
 * A node with an offset shares the sequences behind columns of replicated tables, and the sequences
 * of no column unless their schema has only local tables.  We look for them after CREATE and ALTER
 * SEQUENCE, when a table is replicated or altered, and in converge.own_sequences().
 *
 * The offset is tied to the node's name: a copy of the node under another name has no offset until
 * it is given one.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/dependency.h"
#include "core/members/id_shares.h"
#include "node/backend/scope.h"
#include "node/catalog/node.h"
#include "node/catalog/restored_chain.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "node/sql/share_range.h"
#include "node/sql/sql.h"
#include "schema/ids/adopt.h"
#include "schema/ids/calls.h"
#include "schema/ids/colliding_keys.h"
#include "schema/ids/gaps.h"
#include "schema/ids/ids.h"
#include "schema/ids/leaps.h"
#include "schema/ids/marks.h"
#include "schema/ids/uses.h"
#include "schema/replicate/replicate.h"
#include "schema/send/peer_objects.h"
#include "storage/bufmgr.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/table/relrow.h"
#include "utils/builtins.h"
#include "utils/inval.h"

/* Reading a table of this size takes a few milliseconds. */
#define SMALL_TABLE_BYTES	(1024 * 1024)

/* Looking up the last id in this many tables or partitions takes a few milliseconds. */
#define FEW_TABLES			100

/* ----------------------------------------------------------------
 *		Finding the sequences
 * ----------------------------------------------------------------
 */

/* A column that takes its values from a sequence. */
typedef struct UsingColumn
{
	Oid			relid;
	const char *name;			/* quoted */
	bool		counts;			/* it holds plain numbers, so its ids can be compared */
} UsingColumn;

/* A sequence that is to be shared. */
typedef struct FoundSequence
{
	Oid			relid;
	List	   *columns;		/* of UsingColumn */
	bool		certain;		/* a column surely uses it; this is no guess from its name */
	bool		counted;		/* some column holds plain numbers, which show its position */
	bool		has_peer_value; /* is the next field set? */
	int64		peer_value;		/* the furthest last value on other nodes */
} FoundSequence;

/* The arguments and the state of one run of adopt(). */
typedef struct Adoption
{
	List	   *tables;			/* OIDs of the tables whose sequences are wanted */
	Oid			only;			/* consider only this sequence; InvalidOid for all */
	CvgOwnNumbers own;			/* the offset that the node is to have */
	CvgOwnNumbers former;		/* the offset that it had before */
	bool		by_definition;	/* consider only what the definitions of the tables show */
	bool		all;			/* look at every shared sequence, and at its marks */
	bool		thorough;		/* read the columns even if that takes long */
	bool		unused;			/* the sequences are new on all nodes */
	bool		updating;		/* ALTER EXTENSION UPDATE from a release that kept no list */
	bool		inherited;		/* the offset may have been used under another replica id */
	bool		restored;		/* branches may have ids of ours that are newer than our dump */
	const char *peers;			/* a JSON array with the "sequences" of other nodes, or NULL */
	List	   *found;			/* of FoundSequence, in the order of OIDs */
	int			n;				/* result: how many are shared */
} Adoption;

/*
 * Return the sequences (FoundSequence *) that an adoption concerns, in the order of their OIDs.
 * Without a->by_definition this reads whole catalogs, so call it once for all tables.
 */
static List *
find_sequences(const Adoption *a)
{
	List	   *uses = a->by_definition ?
		cvg_uses_of_tables(a->tables, a->only) :
		cvg_uses_in_database(a->tables, a->only,
							 a->all || OidIsValid(a->only) ? cvg_sharing_list() : NIL,
							 a->own.total);
	List	   *result = NIL;
	FoundSequence *found = NULL;

	foreach_ptr(CvgSequenceUse, use, uses)
	{
		char	   *name = get_attname(use->relid, use->attnum, true);
		UsingColumn *column;

		if (found == NULL || found->relid != use->sequence)
		{
			found = palloc0_object(FoundSequence);
			found->relid = use->sequence;
			result = lappend(result, found);
		}
		if (name == NULL)
			continue;
		column = palloc_object(UsingColumn);
		*column = (UsingColumn) {use->relid, quote_identifier(name),
			cvg_is_id_type(getBaseType(get_atttype(use->relid, use->attnum)))};
		found->columns = lappend(found->columns, column);
		found->certain |= use->certain;
		found->counted |= column->counts;
	}
	return result;
}

/* ----------------------------------------------------------------
 *		Changing the definition
 * ----------------------------------------------------------------
 */

/* Return the absolute value, without overflow. */
static int64
magnitude(int64 value)
{
	return cvg_upward(value < 0, value);
}

bool
cvg_is_founding(void)
{
	return cvg_own_state() == CVG_NODE_UNLISTED && MyBackendType == B_BG_WORKER &&
		!cvg_has_other_nodes();
}

/*
 * Is the increment of a sequence, which equals the number of offsets, really a size of blocks?  If
 * we decide that it is, this also leaves a mark, so that other nodes agree.  "was" is the
 * sequence's row in converge.shared_sequences.
 *
 * Mostly such an increment is our own, and has come with a dump.  It is a size of blocks if
 * create_group() finds it or a user declares it on a member, and no default uses the sequence.  The
 * dump of a chain says which it is.
 */
static bool
has_blocks_of_total(const Adoption *a, const FoundSequence *found, CvgSharing was)
{
	if (found->certain)
		return false;
	if (magnitude(was.step) == a->own.total || cvg_marks_say_blocks(found->relid))
		return true;
	if (was.step != 0 ||
		!(cvg_is_founding() || (cvg_own_state() == CVG_NODE_ACTIVE && OidIsValid(a->only))))
		return false;
	if (cvg_is_founding() && cvg_has_restored_branches() && !cvg_restored_has_blocks(found->relid))
		return false;
	cvg_mark_blocks(found->relid);
	return true;
}

/*
 * Return the step by which a sequence is to be shared, or 0 if it is to be left alone.  "was" is
 * its present row in converge.shared_sequences.
 */
static int64
choose_step(const Adoption *a, const FoundSequence *found, const FormData_pg_sequence *form,
			CvgSharing was)
{
	int64		increment = magnitude(form->seqincrement);
	uint64		values = ((uint64) form->seqmax - (uint64) form->seqmin) / increment;

	if (increment == a->own.total && increment > 1)
		return has_blocks_of_total(a, found, was) ? increment : 1;
	if (increment == magnitude(was.step))
		return increment;

	/* this increment is our own, for the former number of offsets */
	if (increment == a->former.total)
		return 1;

	/* a cycle with fewer values than there are offsets is for round-robin, not for ids */
	if (form->seqcycle && !found->certain && was.step == 0 && values < (uint64) a->own.total)
		return 0;
	return increment;
}

/*
 * Set a sequence's increment, and record it in converge.shared_sequences.  "was" is its row there.
 * Returns the new row, with step 0 if the sequence is not to be shared.  Needs SPI.
 */
static CvgSharing
share_sequence(const Adoption *a, const FoundSequence *found, CvgSharing was)
{
	FormData_pg_sequence form;
	CvgSharing	now = {0};
	int64		step;
	bool		down;

	if (!cvg_sequence_definition(found->relid, &form) ||
		(step = choose_step(a, found, &form, was)) == 0)
		return now;
	down = form.seqincrement < 0;
	now.step = cvg_upward(down, step);
	now.anchor = cvg_id_anchor(cvg_upward(down, form.seqstart), step);

	/* "undivided": it was used before it was shared, and the other nodes must be told */
	now.undivided = was.undivided || (a->updating && magnitude(form.seqincrement) != a->own.total);
	if (step == 1 && magnitude(form.seqincrement) != a->own.total)
		(void) cvg_sql(psprintf("ALTER SEQUENCE %s INCREMENT BY %d",
								cvg_qualified_name(found->relid),
								down ? -a->own.total : a->own.total), "");
	if (now.step != was.step || now.anchor != was.anchor)
	{
		/* keep out another adoption; ALTER EXTENSION UPDATE has the table to itself */
		if (!a->updating)
			LockRelationOid(found->relid, ShareUpdateExclusiveLock);
		cvg_sharing_write(found->relid, now);
	}
	return now;
}

/* ----------------------------------------------------------------
 *		Setting the position
 * ----------------------------------------------------------------
 */

/*
 * Return " AND ..." for a query that is to ignore the ids of other groups of nodes, or "" if this
 * group has all offsets.
 */
static const char *
window_condition(const CvgSequence *seq, const UsingColumn *column)
{
	long long	stride = seq->share.stride;

	if (seq->window.width >= stride)
		return "";

	/* this is cvg_id_is_in_window() in SQL */
	return psprintf(" AND ((%s(%s %% %lld) - %lld) %% %lld + %lld::int8) %% %lld < %lld",
					seq->descends ? "0::int8 - " : "0::int8 + ", column->name, stride,
					(long long) seq->window.offset, stride, stride, stride,
					(long long) seq->window.width);
}

/*
 * Return the bound after the ids in a column, or CVG_ID_NO_BOUND if there are none.  An id that is
 * implausibly far ahead is ignored.  Moving past the other ids may make it plausible, so this
 * repeats until the limit stays.
 */
static int64
bound_after_column(CvgSequence *seq, const UsingColumn *column)
{
	int64		limit = cvg_id_plausible(&seq->share, cvg_sequence_next(seq, NULL));

	for (;;)
	{
		char	   *text = cvg_ask_table(psprintf("SELECT %s(%s)::int8 FROM %s WHERE %s BETWEEN "
												  INT64_FORMAT " AND " INT64_FORMAT "%s",
												  seq->descends ? "min" : "max", column->name,
												  cvg_qualified_name(column->relid), column->name,
												  seq->descends ? -limit : -PG_INT64_MAX,
												  seq->descends ? PG_INT64_MAX : limit,
												  window_condition(seq, column)),
										 column->relid);
		int64		bound;

		if (text == NULL)
			return CVG_ID_NO_BOUND;
		bound = cvg_id_after_row(&seq->share, cvg_upward(seq->descends, pg_strtoint64(text)));
		if (cvg_id_plausible(&seq->share, bound) <= limit)
			return bound;
		limit = cvg_id_plausible(&seq->share, bound);
	}
}

/* Fill in each found sequence's furthest last value on other nodes, from a->peers.  Needs SPI. */
static void
read_peer_positions(const Adoption *a)
{
	uint64		n = cvg_sql("SELECT q.seqrelid::int8, CASE WHEN q.seqincrement > 0"
							"   THEN max(s.value::int8) ELSE min(s.value::int8) END"
							" FROM jsonb_array_elements($1::jsonb) p,"
							"   jsonb_each_text(nullif(p -> 'sequences', 'null')) s, pg_sequence q"
							" WHERE q.seqrelid = to_regclass(s.key)"
							"   AND s.value::int8 BETWEEN q.seqmin AND q.seqmax"
							" GROUP BY q.seqrelid, q.seqincrement ORDER BY 1", "s", a->peers);
	uint64		i = 0;

	Assert(a->peers != NULL);

	/* both the result and the list are in the order of OIDs */
	foreach_ptr(FoundSequence, found, a->found)
	{
		while (i < n && cvg_sql_int64(i, 1) < found->relid)
			i++;
		found->has_peer_value = i < n && cvg_sql_int64(i, 1) == found->relid;
		if (found->has_peer_value)
			found->peer_value = cvg_sql_int64(i, 2);
	}
}

/* Is a table known to have no rows? */
static bool
is_empty(Oid relid)
{
	Relation	rel = table_open(relid, AccessShareLock);
	bool		empty = rel->rd_rel->relkind == RELKIND_RELATION &&
		RelationGetNumberOfBlocks(rel) == 0;

	table_close(rel, AccessShareLock);
	return empty;
}

/*
 * Is it cheap to look up the last id in a column?  It is not if a large table without an index, or
 * many tables, have to be read.  Needs SPI.
 */
static bool
is_cheap_to_read(const FoundSequence *found, const UsingColumn *column)
{
	return list_length(found->columns) <= FEW_TABLES &&
		list_length(cvg_table_tree(column->relid, NoLock)) <= FEW_TABLES &&
		cvg_indexed_sql("SELECT WHERE (SELECT sum(pg_relation_size(relid)) FROM (SELECT $1 UNION"
						"     SELECT relid FROM pg_partition_tree($1)) p (relid)) <= $3"
						" OR EXISTS (SELECT FROM pg_index i, pg_attribute a WHERE i.indrelid = $1"
						"   AND a.attrelid = $1 AND a.attnum = i.indkey[0]"
						"   AND quote_ident(a.attname) = $2 AND i.indisvalid AND i.indpred IS NULL"
						"   AND pg_index_column_has_property(i.indexrelid, 1, 'orderable'))",
						"osi", column->relid, column->name, SMALL_TABLE_BYTES) > 0;
}

/*
 * Return the bound after the ids in all columns of a sequence, and after its position on the peers.
 * If writers are waiting ("in_haste"), columns that take long to read are skipped.  The sequence is
 * then as far ahead of those rows as it would be without a group.
 */
static int64
bound_after_use(CvgSequence *seq, const FoundSequence *found, bool in_haste)
{
	int64		bound = found->has_peer_value ?
		cvg_id_after_value(&seq->share, cvg_upward(seq->descends, found->peer_value)) :
		CVG_ID_NO_BOUND;

	foreach_ptr(UsingColumn, column, found->columns)
	{
		int64		after = column->counts && !is_empty(column->relid) &&
			(!in_haste || is_cheap_to_read(found, column)) ?
			bound_after_column(seq, column) : CVG_ID_NO_BOUND;

		bound = Max(bound, after);
	}
	return bound;
}

/*
 * Move a sequence whose step or number of offsets has changed past all values that any node has
 * generated, since some of those may belong to our offset now.  Unless all sequences are being
 * adopted, also leap: other nodes go on in the old way until the change has reached them.
 */
static void
leave_old_values(const Adoption *a, CvgSequence *seq, bool has_rows)
{
	int64		marked = cvg_marks_bound(seq, true);

	cvg_sequence_move(seq, marked);
	if ((has_rows || marked != CVG_ID_NO_BOUND) && !a->all && cvg_has_other_nodes())
		cvg_sequence_leap(seq, cvg_sequence_next(seq, NULL));
}

/* Warn if a sequence has no more values for this node. */
static void
warn_if_exhausted(CvgSequence *seq)
{
	if (!seq->cycles && cvg_sequence_next(seq, NULL) == CVG_ID_EXHAUSTED)
		ereport(WARNING,
				(errmsg("sequence %s has no values left for this node",
						cvg_qualified_name(seq->relid))));
}

/* Share one sequence, and move it past all values that are known to be, or may be, in use. */
static void
adopt_sequence(Adoption *a, const FoundSequence *found)
{
	bool		is_new = cvg_sequence(found->relid) == NULL;
	CvgSharing	was = cvg_sharing_read(found->relid);
	CvgSharing	now = share_sequence(a, found, was);
	CvgSequence *seq = cvg_sequence(found->relid);
	int64		bound;

	if (seq == NULL)
		return;
	a->n++;

	/* the values that we have skipped may belong to another offset now */
	if (now.step != was.step || now.anchor != was.anchor || a->own.number != a->former.number ||
		a->own.total != a->former.total)
		cvg_gaps_forget(seq->relid);

	/* in a sequence that cycles, the largest id is not the latest */
	bound = seq->cycles && !is_new && !a->all ? CVG_ID_NO_BOUND :
		bound_after_use(seq, found, cvg_is_founding() ||
						(a->by_definition && !a->thorough && !is_new && !OidIsValid(a->only)));
	cvg_sequence_move(seq, bound);

	/* if we have applied this command before a restore, we may have used the sequence then */
	if (is_new && cvg_is_applying())
		cvg_sequence_follow(seq, CVG_ID_EXHAUSTED, Max(bound, seq->start));
	if (cvg_shared == NULL)
	{
		/* not preloaded, so neither our replica id nor the other nodes are known */
		cvg_sequence_move(seq, cvg_marks_bound(seq, true));
		return;
	}

	/* a branch runs the same command, but may lack the rows */
	if (bound != CVG_ID_NO_BOUND && !a->all && !cvg_is_applying() && cvg_branches() != NIL)
		cvg_mark_floor(seq, CVG_ID_EXHAUSTED, bound);
	if (is_new || a->all)
		cvg_sequence_follow_marks(seq);
	if (was.step != 0 && (now.step != was.step || now.anchor != was.anchor ||
						  (a->former.total != 0 && a->own.total != a->former.total)))
		leave_old_values(a, seq, bound != CVG_ID_NO_BOUND);
	if (a->inherited)
	{
		int64		floor = cvg_marks_bound(seq, false);

		cvg_sequence_leap(seq, Max(Max(bound, floor), seq->start));
	}
	if (a->restored && !seq->cycles)
		cvg_sequence_leap(seq, cvg_sequence_next(seq, NULL));
	if (is_new || a->all)
		warn_if_exhausted(seq);
}

/*
 * Store the node's offset if it changes, and adopt the sequences in a->found.  arg is the Adoption.
 * Runs as the superuser, with SPI connected.
 */
static void
adopt_found(void *arg)
{
	Adoption   *a = arg;

	if (a->own.number != a->former.number || a->own.total != a->former.total)
	{
		cvg_own_numbers_write(a->own);
		CommandCounterIncrement();
	}
	if (a->peers != NULL)
		read_peer_positions(a);
	foreach_ptr(FoundSequence, found, a->found)
		adopt_sequence(a, found);
}

/*
 * Find and adopt the sequences that an Adoption asks for.  If no column shows how far one of them
 * has got, first ask the peers, before any sequence is locked.
 */
static void
adopt(Adoption *a)
{
	bool		ask = false;

	a->former = cvg_own_numbers();
	a->found = find_sequences(a);
	foreach_ptr(FoundSequence, found, a->found)
	{
		FormData_pg_sequence form;

		ask |= !found->counted && cvg_sequence_definition(found->relid, &form) && !form.seqcycle &&
			(cvg_sequence(found->relid) == NULL || a->own.number != a->former.number ||
			 a->own.total != a->former.total);
	}
	if (ask && !a->unused && a->peers == NULL)
	{
		a->peers = cvg_ask_about_peers("for the ids it has generated");
		a->found = find_sequences(a);	/* asking may have taken long */
	}
	if (a->found != NIL || !a->by_definition)
		cvg_run_trusted(adopt_found, a);
}

/* ----------------------------------------------------------------
 *		Entry points
 * ----------------------------------------------------------------
 */

/* Is any sequence not shared as it is defined, or has one of these tables (OIDs) any rows? */
static bool
may_need_adoption(List *tables)
{
	return cvg_trusted_sql("SELECT FROM converge_internal.unshared_sequences UNION ALL"
						   " SELECT FROM pg_class c WHERE c.oid = ANY ($1)"
						   "  AND (c.relkind <> 'r' OR pg_relation_size(c.oid) > 0) LIMIT 1",
						   "O", tables) > 0;
}

void
cvg_ids_follow(List *tables)
{
	Adoption	a = {tables,.own = cvg_own_numbers()};

	if (a.own.number != 0 && may_need_adoption(tables))
		adopt(&a);
}

/* Adopt the sequences of one replicated table. */
static void
adopt_for_table(Oid relid, bool thorough)
{
	Adoption	a = {list_make1_oid(relid),.own = cvg_own_numbers(),.thorough = thorough};
	CvgSchemaContents schema;

	if (a.own.number == 0)
		return;

	/* the first replicated table of a schema brings the sequences of no column with it */
	schema = cvg_schema_around(relid);
	a.by_definition = schema.has_replicated_table || !schema.has_free_sequence;
	adopt(&a);
}

void
cvg_ids_follow_table(Oid relid)
{
	adopt_for_table(relid, false);
}

void
cvg_ids_announce_table(Oid relid)
{
	if (cvg_branches() != NIL)
		adopt_for_table(relid, true);
}

/* Is this a sequence of no column that is to be shared, given that it was just created? */
static bool
is_shared_for_its_schema(Oid sequence)
{
	CvgSchemaContents schema = cvg_schema_around(sequence);

	return (schema.has_replicated_table || !schema.has_local_table) &&
		!OidIsValid(getExtensionOfObject(RelationRelationId, sequence));
}

void
cvg_ids_follow_sequence(Oid sequence, bool is_new, bool is_sent)
{
	/* no other node can have used a new sequence whose command is yet to get there */
	Adoption	a = {NIL, sequence, cvg_own_numbers(),.unused = is_new && is_sent};
	List	   *users;

	if (a.own.number == 0 || get_rel_persistence(sequence) == RELPERSISTENCE_TEMP)
		return;
	users = cvg_tables_of_sequence(sequence);
	foreach_oid(relid, users)
	{
		if (cvg_registration_find(relid, NULL))
			a.tables = lappend_oid(a.tables, relid);
	}

	/* only the code of triggers and functions can tell who uses the others */
	a.by_definition = users != NIL || (is_new && is_shared_for_its_schema(sequence));
	if (a.by_definition)
	{
		/* one that only local tables use is left alone */
		if (users == NIL || a.tables != NIL || cvg_sharing_read(sequence).step != 0)
			adopt(&a);
	}
	else if (cvg_trusted_indexed_sql("SELECT FROM converge_internal.unshared_sequences"
									 " WHERE sequence = $1", "o", sequence) > 0)
	{
		a.tables = cvg_registered_tables();
		adopt(&a);
	}
}

void
cvg_ids_pass_rows(Oid sequence)
{
	adopt(&(Adoption) {cvg_registered_tables(), sequence, cvg_own_numbers()});
}

void
cvg_ids_found_group(int shares, int part_size, void (*begin_part) (List *sequences))
{
	Adoption	a = {cvg_registered_tables(),.own = cvg_own_numbers(),.all = true};
	List	   *all;
	int			next = 0;

	Assert(part_size > 0);

	a.restored = cvg_has_restored_branches();
	if (a.own.number == 0)
	{
		a.own.number = cvg_restored_offset(cvg_share_range_usable(cvg_share_range(), shares));
		a.own.total = shares;
	}
	all = find_sequences(&a);
	do
	{
		List	   *sequences = NIL;

		for (a.found = NIL; next < list_length(all) && list_length(a.found) < part_size; next++)
		{
			a.found = lappend(a.found, list_nth(all, next));
			sequences = lappend_oid(sequences, ((FoundSequence *) llast(a.found))->relid);
		}
		begin_part(sequences);
		a.former = cvg_own_numbers();
		cvg_run_trusted(adopt_found, &a);
	} while (next < list_length(all));
}

void
cvg_ids_resume_share(int number)
{
	adopt(&(Adoption) {cvg_registered_tables(),.own = {number, cvg_own_numbers().total},
					   .all = true,.peers = "[]"});
}

int64
cvg_ids_after_rows(CvgSequence *seq)
{
	List	   *found = find_sequences(&(Adoption) {cvg_registered_tables(), seq->relid,
													cvg_own_numbers()});

	return found != NIL ? bound_after_use(seq, linitial(found), false) : CVG_ID_NO_BOUND;
}

/*
 * May another node, or this node under an earlier replica id, have used this offset?  The group's
 * first offset was its founder's.  The roster also remembers nodes that have left before 0.5.0, and
 * so without marks.
 */
static bool
share_is_inherited(int number)
{
	return number == Max(cvg_share_range().first, 1) ||
		strcmp(cvg_db()->replica_id, cvg_db()->node_name) != 0 || cvg_marks_know_share() ||
		cvg_trusted_sql("SELECT FROM converge_internal.roster_now "
						"WHERE number = $1 AND node_name <> $2 AND state <> 'joining'",
						"is", number, cvg_db()->node_name) > 0;
}

void
cvg_ids_joined(const char *positions)
{
	Adoption	a = {cvg_registered_tables(),.own = cvg_own_numbers(),.all = true};

	/* sequences of extensions are not shared, but the rows of their tables may have been copied */
	(void) cvg_trusted_sql("SELECT setval(q.seqrelid, s.value::int8)"
						   " FROM jsonb_each_text($1::jsonb) s"
						   " JOIN pg_sequence q ON q.seqrelid = to_regclass(s.key)"
						   " JOIN pg_depend d ON d.classid = 'pg_class'::regclass"
						   "   AND d.objid = q.seqrelid AND d.deptype = 'e'"
						   " WHERE s.value::int8 BETWEEN q.seqmin AND q.seqmax"
						   "   AND sign(q.seqincrement::numeric) * (s.value::numeric"
						   "     - converge_internal.sequence_position(q.seqrelid)) >= 0",
						   "s", positions);
	if (a.own.number == 0)
		return;

	/*
	 * The rows do not show all ids that were generated before the group existed: some were deleted,
	 * and some sequences belong to no column.  So continue after the member's sequences.
	 */
	a.peers = psprintf("[{\"sequences\": %s}]", positions);
	a.inherited = share_is_inherited(a.own.number);
	adopt(&a);
	cvg_mark_joined();
}

/*
 * Reset START WITH to the first value of a sequence, if a release before 0.5.0 has set it to this
 * node's first value.  That made the dumps of the nodes differ.  Needs SPI.
 */
static void
restore_start(const CvgSequence *seq)
{
	if (seq->share.step == 1 && seq->start != seq->share.low &&
		seq->start == cvg_id_next(&seq->share, CVG_ID_NO_BOUND))
		(void) cvg_sql(psprintf("ALTER SEQUENCE %s START WITH " INT64_FORMAT,
								cvg_qualified_name(seq->relid),
								cvg_upward(seq->descends, seq->share.low)), "");
}

/* Share the sequences in a->found for the update from 0.4.0.  arg is the Adoption.  Needs SPI. */
static void
list_found(void *arg)
{
	const Adoption *a = arg;

	foreach_ptr(FoundSequence, found, a->found)
	{
		CvgSharing	now = share_sequence(a, found, (CvgSharing) {0});
		CvgSequence seq = {found->relid};

		if (!cvg_sequence_fill(&seq, now.step, a->own))
			continue;
		if (!now.undivided)
			restore_start(&seq);
		cvg_sequence_move(&seq, bound_after_use(&seq, found, false));
		warn_if_exhausted(&seq);
	}
}

void
cvg_ids_list_sequences(void)
{
	Adoption	a = {cvg_registered_tables(),.own = cvg_own_numbers(),.updating = true};

	a.former = a.own;
	if (a.own.number != 0)
	{
		a.found = find_sequences(&a);
		cvg_run_trusted(list_found, &a);
	}

	/* this discards all plans, so that their calls of nextval() are rerouted */
	CacheInvalidateCatalog(NamespaceRelationId);
}

void
cvg_ids_advise(List *tables)
{
	List	   *sequences = cvg_own_numbers().number == 0 ?
		find_sequences(&(Adoption) {tables}) : NIL;
	List	   *columns = NIL;
	List	   *warned = NIL;
	StringInfoData loose;

	if (sequences != NIL || cvg_own_numbers().number != 0)
		cvg_ids_check_keys(tables);
	initStringInfo(&loose);
	foreach_ptr(FoundSequence, found, sequences)
	{
		FormData_pg_sequence form;

		columns = list_concat(columns, found->columns);
		if (found->columns == NIL && cvg_sequence_definition(found->relid, &form) && !form.seqcycle)
			appendStringInfo(&loose, "%s%s", loose.len > 0 ? ", " : "",
							 cvg_qualified_name(found->relid));
	}
	foreach_ptr(UsingColumn, column, columns)
	{
		if (list_member_oid(warned, column->relid))
			continue;
		warned = lappend_oid(warned, column->relid);
		ereport(WARNING,
				(errmsg("column %s of table %s uses a sequence that can generate the same values "
						"on other nodes", column->name, cvg_qualified_name(column->relid)),
				 loose.len > 0 ? errdetail("The same applies to these sequences, "
										   "which are not owned by a column: %s.", loose.data) : 0,
				 errhint(CVG_SHARE_HINT)));
	}
}

/* Warn if another node has this offset.  It is no error, since what we know may be outdated. */
static void
warn_if_taken(int number)
{
	char	   *holder = cvg_shared == NULL ? NULL :
		cvg_trusted_text("SELECT node_name FROM converge.nodes "
						 "WHERE id_share = $1 AND NOT is_local",
						 "i", number);

	if (holder != NULL)
		ereport(WARNING,
				(errmsg("node \"%s\" already uses sequence offset %d", holder, number),
				 errhint("See converge.check() for a command that uses a free offset.")));
}

/*
 * ERROR if changing this node's offset from "former" to "own" would give it ids of another group of
 * nodes, that is, from outside its group's range of offsets.  If the new total is a multiple of the
 * former total, an offset gets only ids that it had before.
 */
static void
check_range(CvgOwnNumbers own, CvgOwnNumbers former)
{
	CvgShareRange range = cvg_share_range();

	if (!cvg_share_range_has(range, own.number) || own.total < range.last)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("sequence offset %d of %d does not fit the group's range %s", own.number,
						own.total, cvg_share_range_to_text(range)),
				 errhint("To change or remove the range, call converge.set_id_share_range().")));
	if (range.first != 0 && cvg_share_range_has(range, former.number) &&
		own.total % former.total != 0)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("cannot change the number of sequence offsets from %d to %d", former.total,
						own.total),
				 errdetail("This node would generate ids of groups outside of its range %s.",
						   cvg_share_range_to_text(range)),
				 errhint("Use a multiple of %d.", former.total)));
}

/*
 * converge.own_sequences(number, of): give this node a sequence offset, and adopt all sequences.
 * Returns how many are shared.
 */
CVG_FUNCTION(own_sequences)
{
	Adoption	a = {.own = {PG_GETARG_INT32(0), PG_GETARG_INT32(1)},.all = true};
	CvgOwnNumbers former = cvg_own_numbers();

	if (a.own.total < 1 || a.own.total > CVG_MAX_ID_SHARES ||
		a.own.number < 1 || a.own.number > a.own.total)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid sequence offset %d of %d", a.own.number, a.own.total),
				 errhint("The first number must be between 1 and the second. "
						 "The second must be the same on all nodes, "
						 "no less than the number of nodes there will ever be, and at most %d.",
						 CVG_MAX_ID_SHARES)));
	if (cvg_node_name[0] == '\0')
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("converge.node_name is not set"),
				 errhint("Make this database a node with converge.create_group() or "
						 "converge.join_group().")));
	if (former.number != a.own.number || former.total != a.own.total)
		check_range(a.own, former);
	if (former.number != a.own.number)
		warn_if_taken(a.own.number);
	if (former.number != a.own.number && former.number != 0 && cvg_share_range().first != 0)
		cvg_mark_range();
	a.tables = cvg_registered_tables();
	adopt(&a);
	if (a.n > 0 && (former.number != a.own.number || former.total != a.own.total))
		ereport(NOTICE,
				(errmsg("ids will not reflect the order in which rows arrive"),
				 errhint("An application that polls for ids above the last one it has seen will "
						 "miss rows. See \"New rows\" in docs/applications/ids.md.")));
	PG_RETURN_INT32(a.n);
}
