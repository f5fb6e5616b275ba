/*-------------------------------------------------------------------------
 *
 * readded.c
 *	  Columns that were dropped and added again under their name, in a group with members of 0.2.0.
 *
 * All of this can go when no node is updated from 0.2.0 any more, together with converge.former_columns
 * (catalog/former_columns.c), what asks for cvg_history_counts(), and the field "readded" of what a node is told.  Since
 * 0.3.0 descriptions say which column of its name one is: core/gossip/columns.h.
 *
 * Those of 0.2.0 do not say when a column was added.  So what a node wrote to its old column looks to the others like
 * a value of the new one, if they are migrated already.  So a node that adds a column again says so in its stream, by a
 * row of converge.commands (past/notes.h) in the transaction that does it.  Others that have not done the same wait
 * there, since what comes next is meant for a column that they do not have.  "lives" counts the columns that ever had the
 * name: it is the same wherever the same migrations were run.
 *
 * The node also notes that all members may have the former column.  What these write to it is passed over until they say
 * that they have the new one.  One that could not say so, since somebody ran an older release then, is known to have it
 * once it had applied the entry in which this node said so.
 *
 * A node that joins takes over rows, and the entries in which others said that are behind it then.  So the peer tells how
 * often it has done that, and who still has the former column.  The rows must belong to the columns that are here: both
 * must have been migrated equally often, or the younger table was made later.  Told are the stamp since which the table has
 * been replicated and, for each such column, its name, the stamp at which it was added, how many columns have had the
 * name, the replica ids of those who have a former one, and of those who have said that they have this one.
 *
 * A node that reads the change logs instead gets what was written to the former column before it gets the entry that
 * says so.  It asks all peers when it replicates the table, and passes over what each replica has written until that entry of
 * it comes.  If none could be asked, it gives the rows that another node wrote before what ADD COLUMN gave them when
 * that one says that it has the column.  It leaves alone rows that somebody has written since, and values that merge, by type
 * or strategy: they do not say who has written what.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "catalog/column_history.h"
#include "catalog/descriptors.h"
#include "catalog/pg_inherits.h"
#include "catalog/table_history.h"
#include "catalog/versions.h"
#include "log/attach.h"
#include "miscadmin.h"
#include "past/first_value.h"
#include "past/notes.h"
#include "past/readded.h"
#include "table/relcache.h"
#include "table/relrow.h"
#include "table/restamp.h"
#include "table/tombstone.h"
#include "utils/builtins.h"
#include "utils/guc.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

/* One column of one relation, and whose writes are taken back. */
typedef struct Reborn
{
	CvgSlice	origin;
	CvgStamp	since;
	int			column;			/* index in CvgRel.columns */
	const CvgPastColumn *first;
	CvgFill		fill;
	CvgRestamp *restamp;
} Reborn;

static bool
was_dropped(const CvgPastColumn *past, int npast, AttrNumber attnum)
{
	const CvgPastColumn *last = cvg_past_last(past, npast, attnum);

	return last != NULL && last->name.len == 0;
}

/* Numbers of the columns that ever had the name. */
static Bitmapset *
columns_named(const CvgPastColumn *past, int npast, const char *name)
{
	Bitmapset  *result = NULL;

	for (int i = 0; i < npast; i++)
	{
		if (cvg_slice_eq(past[i].name, cvg_slice_cstring(name)))
			result = bms_add_member(result, past[i].attnum);
	}
	return result;
}

/* How many columns of the table have had this name; 0 if none of them was dropped. */
static int
count_lives(Oid relid, const char *column)
{
	int			npast;
	CvgPastColumn *past = cvg_history_columns(relid, &npast);
	Bitmapset  *named = columns_named(past, npast, column);
	int			attnum = -1;

	while ((attnum = bms_next_member(named, attnum)) >= 0)
	{
		if (was_dropped(past, npast, attnum))
			return bms_num_members(named);
	}
	return 0;
}

/* The column is the n-th of its name, as others count: the table here was made with it. */
static void
note_lives(Oid relid, const char *column, int n)
{
	int			npast;
	CvgPastColumn *past = cvg_history_columns(relid, &npast);
	const CvgPastColumn *first = cvg_past_first(past, npast, get_attnum(relid, column));
	AttrNumber	attnum = MaxHeapAttributeNumber;
	CvgPastColumn was;

	if (first == NULL)
		return;
	for (int i = 0; i < npast; i++)
		attnum = Max(attnum, past[i].attnum);
	n -= bms_num_members(columns_named(past, npast, column));
	was = *first;
	while (n-- > 0 && attnum < PG_INT16_MAX)
	{
		was.attnum = ++attnum;
		cvg_history_add_column(relid, &was);
		cvg_history_add_column(relid, &(CvgPastColumn) {.attnum = attnum,.since = was.since + 1});
	}
}

/*
 * The number of the column that had the name as the n-th.  Those that were gone when the table
 * was made from another one have numbers that no column can have (history.c), and come first.
 */
static AttrNumber
column_of_life(Bitmapset *named, int n)
{
	int			attnum = MaxHeapAttributeNumber;

	while (n > 0 && (attnum = bms_next_member(named, attnum)) >= 0)
		n--;
	if (n > 0)
		attnum = -1;
	while (n-- > 0)
		attnum = bms_next_member(named, attnum);
	return attnum;
}

bool
cvg_is_readded(const CvgCommand *command)
{
	return strncmp(command->text, CVG_READDED, strlen(CVG_READDED)) == 0;
}

/*
 * Say so of a column here, and of how many that had its name it is the last.  Returns a stamp that
 * others cover only when they have the entry in which this is said.
 * had_former: this node had the one before, and may have written to it.
 */
static CvgStamp
say(Oid relid, const char *column, int lives, bool had_former)
{
	CvgDb	   *db = cvg_db();
	CvgStamp	stamp = cvg_stamp_draw(db);
	char	   *schema = get_namespace_name(get_rel_namespace(relid));
	char	   *table = get_rel_name(relid);
	CvgCommand	command = {
		.id = psprintf("%s:" INT64_FORMAT, db->replica_id, stamp),
		.text = psprintf(CVG_READDED "%s of table %s", quote_identifier(column), quote_qualified_identifier(schema, table)),
		.role = GetUserNameFromId(GetUserId(), false),
		.settings = {psprintf("schema=%s", schema), psprintf("table=%s", table), psprintf("column=%s", column),
		psprintf("lives=%d", lives), pstrdup(had_former ? "former=written" : "former=none"), pstrdup("")}
	};

	cvg_note_write(&command);

	/* our horizon stays below the first stamp of the row, which may be behind that of the name */
	return cvg_stamp_draw(db);
}

static bool
take_back(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	Reborn	   *readded = arg;
	CvgRelColumn *column = &rel->columns[readded->column];
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgDot		dot;
	CvgReplaced replaced;
	CvgKey		key;
	CvgBuf		is;
	CvgBuf		was;
	CvgValue	first;
	bool		isnull;
	Datum		value;

	if (state.len == 0)
		return true;
	dot = cvg_rowstate_unit_dot(state, rel->desc->columns[readded->column].unit);
	if (!cvg_slice_eq(dot.replica, readded->origin) || dot.stamp >= readded->since)
		return true;
	cvg_buf_init(&is);
	cvg_buf_init(&was);
	value = slot_getattr(slot, column->attnum, &isnull);
	cvg_codec_put(&column->codec, value, isnull, &is);
	cvg_key_of_row(rel, slot, state, &key);
	first = cvg_fill_value(&readded->fill, state, key.bytes);
	cvg_put_value(&was, first.kind, first.bytes.data, first.bytes.len);
	if (cvg_slice_eq(cvg_buf_slice(&is), cvg_buf_slice(&was)))
		return true;
	value = cvg_codec_get(&column->codec, first, &isnull);
	cvg_replaced_init(&replaced, rel);
	cvg_replaced_add(&replaced, column->attnum, value, isnull);
	cvg_restamp_row(readded->restamp, slot, state, &replaced);
	return true;
}

static void
take_back_in(Oid relid, const char *column, Reborn *readded)
{
	Relation	relation = table_open(relid, NoLock);
	CvgRel	   *rel = relation->rd_rel->relkind == RELKIND_RELATION ? cvg_rel(relation) : NULL;
	int			i = rel != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(column)) : -1;

	if (i >= 0 && rel->columns[i].unit >= 0 && rel->columns[i].strategy == NULL &&
		cvg_slice_eq(rel->desc->columns[i].type_name, readded->first->type_name))
	{
		readded->column = i;
		(void) cvg_fill_prepare(&readded->fill, rel, i, readded->first);
		readded->restamp = cvg_restamp_begin(relation, rel->state_attnum, false);
		(void) cvg_rel_each_row(rel, relation, take_back, readded);
		cvg_restamp_end(readded->restamp);
	}
	table_close(relation, NoLock);
}

/* What a row of converge.commands says. */
typedef struct Said
{
	CvgSlice	origin;
	CvgStamp	since;
	Oid			relid;			/* here; or InvalidOid */
	const char *column;			/* as it was called there and then */
	int			lives;			/* 0: the row is damaged */
	bool		had_former;		/* the origin may have written to the former column */
} Said;

static Said
read_said(const CvgCommand *command)
{
	const char *colon = strrchr(command->id, ':');
	Said		said = {
		.relid = cvg_history_oid(cvg_slice_cstring(cvg_note_setting(command, 0)), cvg_slice_cstring(cvg_note_setting(command, 1))),
		.column = cvg_note_setting(command, 2),
		.had_former = strcmp(cvg_note_setting(command, 4), "none") != 0
	};

	if (colon == NULL)
		return said;
	said.origin = cvg_slice(command->id, colon - command->id);
	said.since = strtoll(colon + 1, NULL, 10);
	said.lives = Max(atoi(cvg_note_setting(command, 3)), 0);
	return said;
}

/* Replica ids (char *) of those who have said so, as far as it has come here. */
static List *
sayers_of(Oid relid, AttrNumber attnum, int lives)
{
	List	   *result = NIL;
	int			npast;
	CvgPastColumn *past = cvg_history_columns(relid, &npast);
	ListCell   *lc;

	foreach(lc, cvg_commands_like(CVG_READDED))
	{
		Said		said = read_said(lfirst(lc));

		if (said.relid == relid && said.lives == lives &&
			column_of_life(columns_named(past, npast, said.column), lives) == attnum)
			result = lappend(result, pnstrdup((const char *) said.origin.data, said.origin.len));
	}
	return result;
}

void
cvg_readded_arrived(const CvgCommand *command)
{
	Said		said = read_said(command);
	int			npast = 0;
	CvgPastColumn *past = OidIsValid(said.relid) ? cvg_history_columns(said.relid, &npast) : NULL;
	Bitmapset  *named = columns_named(past, npast, said.column);
	Reborn		readded = {.origin = said.origin,.since = said.since};
	AttrNumber	attnum;
	const char *column;
	ListCell   *lc;

	if (said.lives < 1)
		return;
	/* a table that is younger was made with the column */
	if (cvg_past_began(past, npast) >= said.since)
	{
		if (OidIsValid(said.relid))
			note_lives(said.relid, said.column, said.lives);
		return;
	}
	if (bms_num_members(named) < said.lives)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_COLUMN),
				 errmsg("column \"%s\" of table \"%s\" was dropped and added again at the origin",
						said.column, cvg_note_setting(command, 1)),
				 errhint("Do the same on this node.")));
	attnum = column_of_life(named, said.lives);
	if (was_dropped(past, npast, attnum))
		return;
	cvg_former_end(said.relid, attnum, said.origin);
	if (!said.had_former)
		return;
	readded.first = cvg_past_first(past, npast, attnum);
	column = get_attname(said.relid, attnum, false);
	foreach(lc, find_all_inheritors(said.relid, ShareRowExclusiveLock, NULL))
		take_back_in(lfirst_oid(lc), column, &readded);
}

/* ----------------------------------------------------------------
 *		Rows that are not in the table
 * ----------------------------------------------------------------
 */

typedef struct Refill
{
	const CvgColumn *column;
	CvgFill		fill;
} Refill;

/* The former column has the same name and type in a kept image: give the row a value of the new one. */
static bool
refill_image(const CvgShelved *row, CvgBuf *out, void *arg)
{
	Refill	   *refill = arg;
	CvgImage	image;
	const CvgDescriptor *desc;
	int			column;

	if (row->image.len == 0 || cvg_image_decode(row->image, &image, NULL) != CVG_OK ||
		(desc = cvg_descriptor_lookup(image.hash)) == NULL)
		return false;
	column = cvg_descriptor_column(desc, refill->column->name);
	if (column < 0 || !cvg_slice_eq(desc->columns[column].type_name, refill->column->type_name))
		return false;
	cvg_image_start(out, image.hash, image.ncolumns);
	for (int i = 0; i < image.ncolumns; i++)
	{
		CvgValue	value = image.cols[i] == column ? cvg_fill_value(&refill->fill, row->state, row->key) :
			image.values[i];

		cvg_put_varint(out, image.cols[i]);
		cvg_put_value(out, value.kind, value.bytes.data, value.bytes.len);
	}
	return true;
}

/* Rows that are deleted or quarantined have no value of its namesake any more. */
static void
refill_images(Oid relid, const char *column)
{
	CvgRel	   *rel = cvg_rel_by_oid(relid);
	int			i = rel != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(column)) : -1;
	CvgPastColumn *past;
	int			npast;
	Refill		refill;

	if (i < 0)
		return;
	past = cvg_history_columns(relid, &npast);
	refill.column = &rel->desc->columns[i];
	(void) cvg_fill_prepare(&refill.fill, rel, i, cvg_past_first(past, npast, rel->columns[i].attnum));
	cvg_shelf_change_images(CVG_TOMBSTONES, relid, refill_image, &refill);
	cvg_shelf_change_images(CVG_QUARANTINE, relid, refill_image, &refill);
}

/* What others write to theirs is passed over until they have done the same. */
static void
note_members(Oid relid, const char *column, CvgStamp stamp)
{
	CvgDb	   *db = cvg_db();
	AttrNumber	attnum = get_attnum(relid, column);
	List	   *members = NIL;
	ListCell   *lc;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		const CvgMemberSlot *m = &db->members[i];

		if (m->in_use && m->replica_id[0] != '\0' && strcmp(m->replica_id, db->replica_id) != 0)
			members = lappend(members, pstrdup(m->replica_id));
	}
	LWLockRelease(&db->lock);
	foreach(lc, members)
		cvg_former_add(relid, &(CvgFormer) {attnum, cvg_slice_cstring(lfirst(lc)), stamp});
}

void
cvg_readded_added(Oid relid, const char *column)
{
	int			lives = count_lives(relid, column);

	if (lives == 0)
		return;
	refill_images(relid, column);
	/* not while there are members of 0.1.0, which would stop at it: then old values come back */
	if (SessionReplicationRole != SESSION_REPLICATION_ROLE_REPLICA && cvg_all_run(cvg_db(), CVG_RELEASE_COMMANDS, NULL))
		note_members(relid, column, say(relid, column, lives, true));
}

/* Had a replica applied what we wrote until this stamp before it wrote its entry seq? */
static bool
had_applied(CvgDb *db, CvgSlice replica, CvgStamp stamp, int64 seq)
{
	bool		result = false;
	int			self = 0;

	LWLockAcquire(&db->lock, LW_SHARED);
	while (self < db->norigins && db->origins[self].id != db->origin)
		self++;
	for (int i = 0; i < CVG_MAX_MEMBERS && self < db->norigins && !result; i++)
	{
		const CvgMemberSlot *m = &db->members[i];

		result = m->in_use && cvg_slice_eq(cvg_slice_cstring(m->replica_id), replica) &&
			m->horizon[self] >= stamp && m->last_seq < seq;
	}
	LWLockRelease(&db->lock);
	return result;
}

bool
cvg_readded_foreign(Oid relid, CvgSlice replica, int64 seq, Bitmapset **columns)
{
	List	   *formers = cvg_formers(relid);
	ListCell   *lc;

	*columns = NULL;
	foreach(lc, formers)
	{
		const CvgFormer *former = lfirst(lc);

		if (!cvg_slice_eq(former->replica, replica) || (seq == CVG_PRESENT && former->renewed))
			continue;
		if (!had_applied(cvg_db(), replica, former->since, seq))
			*columns = bms_add_member(*columns, former->attnum);
		else if (seq != CVG_PRESENT)	/* else there may be entries from before */
			cvg_former_end(relid, former->attnum, replica);
	}
	return formers != NIL;
}

/* ----------------------------------------------------------------
 *		Telling
 * ----------------------------------------------------------------
 */

CvgSlice
cvg_readded_tell(Oid relid)
{
	CvgRel	   *rel = cvg_rel_by_oid(relid);
	int			npast;
	CvgPastColumn *past = cvg_history_columns(relid, &npast);
	CvgBuf		out;

	cvg_buf_init(&out);
	cvg_put_u64(&out, (uint64) cvg_past_began(past, npast));
	for (int i = 0; rel != NULL && i < rel->desc->ncolumns; i++)
	{
		CvgSlice	name = rel->desc->columns[i].name;
		AttrNumber	attnum = rel->columns[i].attnum;
		int			lives = count_lives(relid, pnstrdup((const char *) name.data, name.len));
		List	   *sayers;
		CvgBuf		replicas;
		int			nreplicas = 0;
		ListCell   *lc;

		if (lives == 0)
			continue;
		sayers = sayers_of(relid, attnum, lives);
		cvg_buf_init(&replicas);
		foreach(lc, cvg_formers(relid))
		{
			const CvgFormer *former = lfirst(lc);

			if (former->attnum != attnum)
				continue;
			cvg_put_slice(&replicas, former->replica);
			nreplicas++;
		}
		cvg_put_slice(&out, name);
		cvg_put_u64(&out, (uint64) cvg_past_first(past, npast, attnum)->since);
		cvg_put_varint(&out, (uint64) lives);
		cvg_put_varint(&out, (uint64) nreplicas);
		cvg_put_bytes(&out, replicas.data, replicas.len);
		cvg_put_varint(&out, (uint64) list_length(sayers));
		foreach(lc, sayers)
			cvg_put_slice(&out, cvg_slice_cstring(lfirst(lc)));
	}
	return cvg_buf_slice(&out);
}

/* ----------------------------------------------------------------
 *		Being told
 * ----------------------------------------------------------------
 */

/* A column here, and what the peer says of it. */
typedef struct Told
{
	const char *peer;
	Oid			relid;
	AttrNumber	attnum;
	const char *column;
	CvgStamp	began;			/* when the table there was replicated */
	CvgStamp	since;			/* when the column was added there, if it was dropped before */
	int			lives;			/* 1: it was not */
	CvgReader	formers;		/* replica ids */
	CvgReader	sayers;
} Told;

pg_noinline static void
raise_damaged(const char *peer)
{
	ereport(ERROR,
			(errcode(ERRCODE_PROTOCOL_VIOLATION),
			 errmsg("peer \"%s\" sent an invalid list of tables", peer)));
}

static CvgSlice
get_replica_ids(CvgReader *r)
{
	int			n = (int) cvg_get_varint_max(r, PG_INT16_MAX);
	size_t		start = r->pos;

	while (n-- > 0 && cvg_reader_ok(r))
		(void) cvg_get_replica_id(r);
	return cvg_slice(r->data + start, r->pos - start);
}

/* Find the column in all that is told. */
static void
find_told(Told *t, CvgSlice told)
{
	CvgReader	r;

	t->lives = 1;
	cvg_reader_init(&t->formers, cvg_slice(NULL, 0));
	cvg_reader_init(&t->sayers, cvg_slice(NULL, 0));
	cvg_reader_init(&r, told);
	t->began = (CvgStamp) cvg_get_u64(&r);
	while (cvg_reader_ok(&r) && !cvg_reader_at_end(&r))
	{
		CvgSlice	name = cvg_get_slice(&r, NAMEDATALEN - 1);
		CvgStamp	since = (CvgStamp) cvg_get_u64(&r);
		int			lives = (int) cvg_get_varint_max(&r, PG_INT16_MAX);
		CvgSlice	formers = get_replica_ids(&r);
		CvgSlice	sayers = get_replica_ids(&r);

		if (!cvg_reader_ok(&r) || !cvg_slice_eq(name, cvg_slice_cstring(t->column)))
			continue;
		t->since = since;
		t->lives = Max(lives, 1);
		cvg_reader_init(&t->formers, formers);
		cvg_reader_init(&t->sayers, sayers);
	}
	if (!cvg_reader_ok(&r))
		raise_damaged(t->peer);
}

/* Was the table made here when the column had been added there? */
static bool
is_younger(const Told *t)
{
	int			npast;
	CvgPastColumn *past = cvg_history_columns(t->relid, &npast);

	return cvg_past_began(past, npast) > t->since;
}

/*
 * The column was added again here, and the peer says nothing of it.  That is well if its table
 * was made later than the column, or if we know that it has the former one: then its values are
 * passed over.
 */
static bool
may_lag(const Told *t, const char *replica_id)
{
	int			npast;
	CvgPastColumn *past = cvg_history_columns(t->relid, &npast);
	ListCell   *lc;

	foreach(lc, cvg_formers(t->relid))
	{
		const CvgFormer *former = lfirst(lc);

		if (former->attnum == t->attnum && cvg_slice_eq(former->replica, cvg_slice_cstring(replica_id)))
			return true;
	}
	return cvg_past_first(past, npast, t->attnum)->since < t->began;
}

pg_noinline static void
raise_differs(const Told *t, bool here)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 here ? errmsg("column \"%s\" of table \"%s\" was dropped and added again here, and not at peer \"%s\"",
						   t->column, get_rel_name(t->relid), t->peer) :
			 errmsg("column \"%s\" of table \"%s\" was dropped and added again at peer \"%s\", and not here",
					t->column, get_rel_name(t->relid), t->peer),
			 here ? errhint("Migrate the peer, or join one that has been migrated.") :
			 errhint("Do the same on this node, and call converge.join() again.")));
}

/* We have the column that the peer has: so that the others know it when their turn comes. */
static CvgStamp
say_told(const Told *t)
{
	int			nest = NewGUCNestLevel();
	CvgStamp	stamp;

	(void) set_config_option("session_replication_role", "origin", PGC_SUSET, PGC_S_SESSION, GUC_ACTION_SAVE,
							 true, 0, false);
	stamp = say(t->relid, t->column, t->lives, false);
	AtEOXact_GUC(false, nest);
	return stamp;
}

static void
take_column(Told *t, const char *replica_id)
{
	int			lives = Max(count_lives(t->relid, t->column), 1);
	CvgSlice	self = cvg_slice_cstring(cvg_db()->replica_id);
	CvgStamp	said;

	if (lives < t->lives && !is_younger(t))
		raise_differs(t, false);
	if (lives > t->lives)
	{
		if (!may_lag(t, replica_id))
			raise_differs(t, true);
		return;
	}
	note_lives(t->relid, t->column, t->lives);
	cvg_former_end(t->relid, t->attnum, cvg_slice(NULL, 0));
	if (cvg_reader_at_end(&t->formers))
		return;
	/* they will think the same of us */
	said = say_told(t);
	while (!cvg_reader_at_end(&t->formers))
	{
		CvgSlice	former = cvg_get_replica_id(&t->formers);

		if (!cvg_slice_eq(former, self))
			cvg_former_add(t->relid, &(CvgFormer) {t->attnum, former, said});
	}
}

void
cvg_readded_told(Oid relid, const char *peer, const char *replica_id, CvgSlice told)
{
	CvgRel	   *rel = cvg_rel_by_oid(relid);

	for (int i = 0; rel != NULL && i < rel->desc->ncolumns; i++)
	{
		CvgSlice	name = rel->desc->columns[i].name;
		Told		t = {peer, relid, rel->columns[i].attnum, pnstrdup((const char *) name.data, name.len)};

		find_told(&t, told);
		take_column(&t, replica_id);
	}
}

/* ----------------------------------------------------------------
 *		Being told before the logs are read
 * ----------------------------------------------------------------
 */

static bool
has_id(List *ids, const char *id)
{
	ListCell   *lc;

	foreach(lc, ids)
	{
		if (strcmp(lfirst(lc), id) == 0)
			return true;
	}
	return false;
}

static List *
add_ids(List *ids, CvgReader r)
{
	while (!cvg_reader_at_end(&r))
	{
		CvgSlice	id = cvg_get_replica_id(&r);
		char	   *string = pnstrdup((const char *) id.data, id.len);

		if (!has_id(ids, string))
			ids = lappend(ids, string);
	}
	return ids;
}

/* Whoever has said it has the new column by now; what it wrote before that is still to come. */
static void
note_formers(const Told *t, List *formers, List *sayers)
{
	List	   *known = sayers_of(t->relid, t->attnum, t->lives);
	CvgStamp	said = 0;
	ListCell   *lc;

	foreach(lc, formers)
	{
		const char *id = lfirst(lc);

		if (has_id(known, id))
			continue;			/* this is behind us */
		if (said == 0)
			said = say_told(t);
		if (strcmp(id, cvg_db()->replica_id) != 0)
			cvg_former_add(t->relid, &(CvgFormer) {t->attnum, cvg_slice_cstring(id), said, has_id(sayers, id)});
	}
}

/* began: when the table was replicated here, or there if it is from a dump. */
static void
hear_column(Told *t, CvgStamp began, const CvgTableStory *stories, int n)
{
	int			own = Max(count_lives(t->relid, t->column), 1);
	int			lives = 1;
	CvgStamp	since = PG_INT64_MAX;
	List	   *formers = NIL;
	List	   *sayers = NIL;

	for (int i = 0; i < n; i++)
	{
		if (stories[i].readded.len == 0)
			continue;
		t->peer = stories[i].peer;
		find_told(t, stories[i].readded);
		if (t->lives < Max(lives, 2))
			continue;
		if (t->lives > lives)
		{
			lives = t->lives;
			since = PG_INT64_MAX;
			formers = sayers = NIL;
		}
		since = Min(since, t->since);
		sayers = add_ids(sayers, t->sayers);
		formers = add_ids(add_ids(formers, t->formers), t->sayers);
	}
	/* one with an earlier column waits until it is migrated */
	if (lives == 1 || own > lives || (own < lives && began <= since))
		return;
	t->lives = lives;
	note_lives(t->relid, t->column, lives);
	note_formers(t, formers, sayers);
}

void
cvg_readded_hear(Oid relid, CvgStamp began, const CvgTableStory *stories, int n)
{
	CvgRel	   *rel = cvg_rel_by_oid(relid);

	for (int i = 0; rel != NULL && i < rel->desc->ncolumns; i++)
	{
		CvgSlice	name = rel->desc->columns[i].name;
		Told		t = {
			.relid = relid,
			.attnum = rel->columns[i].attnum,
			.column = pnstrdup((const char *) name.data, name.len)
		};

		hear_column(&t, began, stories, n);
	}
}

/* ----------------------------------------------------------------
 *		Rows that are fetched
 * ----------------------------------------------------------------
 */

bool
cvg_readded_seen(Oid relid, const char *peer, CvgSlice replica, CvgSlice told)
{
	bool		any = false;
	ListCell   *lc;

	foreach(lc, told.len > 0 ? cvg_formers(relid) : NIL)
	{
		const CvgFormer *former = lfirst(lc);
		Told		t = {.peer = peer,.relid = relid,.column = get_attname(relid, former->attnum, true)};

		if (former->renewed || !cvg_slice_eq(former->replica, replica) || t.column == NULL)
			continue;
		find_told(&t, told);
		if (t.lives < count_lives(relid, t.column))
			continue;
		cvg_former_renew(relid, former->attnum, replica);
		any = true;
	}
	if (any)
		CommandCounterIncrement();
	return any;
}

/* ----------------------------------------------------------------
 *		Row states
 *
 * A state names a column's unit by the name, which two columns of one name share here.  After a RENAME that can be read
 * with the table's history for as long as nobody else has the name.  When another column takes it, writes to the two cannot be
 * told apart by their time: other nodes, which were migrated earlier, have written to the new one before it was here.  So
 * the rows that are there are brought up to date at that moment.
 * ----------------------------------------------------------------
 */

typedef struct Following
{
	const CvgUnitMove *moves;
	int			n;
	int			nrenamed;		/* the first of them, of columns that live on */
	CvgRestamp *restamp;
} Following;

static bool
follow_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	Following  *following = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgSlice	moved;
	int			n = following->nrenamed;

	/* what a strategy has kept of a dropped column must go, its dot does no harm */
	if (state.len > 0 && cvg_rowstate_has_cells(state))
		n = following->n;
	moved = cvg_rel_move_units(rel, state, following->moves, n);
	if (moved.data != state.data)
		cvg_restamp_row(following->restamp, slot, moved, NULL);
	return true;
}

void
cvg_states_follow(Relation root, CvgUnitMove *moves, int n)
{
	Following	following = {moves, n, 0, NULL};
	ListCell   *lc;

	for (int i = 0; i < n; i++)
	{
		CvgUnitMove move = moves[i];

		if (move.to == 0)
			continue;
		moves[i] = moves[following.nrenamed];
		moves[following.nrenamed++] = move;
	}
	foreach(lc, find_all_inheritors(RelationGetRelid(root), NoLock, NULL))
	{
		Relation	relation = table_open(lfirst_oid(lc), NoLock);
		CvgRel	   *rel = relation->rd_rel->relkind == RELKIND_RELATION ? cvg_rel(relation) : NULL;

		if (rel != NULL)
		{
			following.restamp = cvg_restamp_begin(relation, rel->state_attnum, false);
			(void) cvg_rel_each_row(rel, relation, follow_row, &following);
			cvg_restamp_end(following.restamp);
		}
		table_close(relation, NoLock);
	}
}
