/*-------------------------------------------------------------------------
 *
 * readded_columns.c
 *	  Columns that were dropped and added again under the same name, in a group with members of
 *	  0.2.0.
 *
 * Since 0.3.0, replicated changes number the columns that share a name (core/schema/columns.h).
 * Once no node is updated from 0.2.0 any more, this file can go, along with
 * converge.former_columns, the checks of cvg_history_uses_numbers(), and the field "readded" in
 * messages.
 *
 * Changes of 0.2.0 identify a column only by name.  So to a node that has added a column again, a
 * write to the former column looks like a write to the new one.  Such a node therefore announces
 * the new column in a note, in the same transaction (called from schema/ddl/ddl.c).  Nodes that
 * have not added it again stop replicating there, because what follows is meant for a column that
 * they lack.
 *
 * The node also records in converge.former_columns that all members may still have the former
 * column, and skips their writes to it until they announce the new one.  A member may have been
 * unable to announce it, because some node ran an older release then.  That member counts as having
 * the new column once it has applied our own announcement.
 *
 * A joining node copies rows, and never sees the earlier announcements.  So the peer sends it a
 * summary of how often each column was added, and who still has the former one.  The rows must
 * belong to our columns: either both nodes were migrated equally often, or the younger table was
 * created after the migration.  The summary has the timestamp since which the table has been
 * replicated and, for each re-added column: its name, the timestamp at which it was added, its
 * lives, the replica ids that have a former column, and those that have announced this one.
 *
 * A node that reads the change logs instead gets the writes to the former column before the
 * announcement.  It asks all peers for their summaries when it replicates the table, and skips each
 * replica's writes until that replica's announcement arrives.  If no peer could be asked, then at a
 * node's announcement it resets the values which that node wrote earlier to what ADD COLUMN gave
 * them.  It leaves alone values that were written since, and those of CRDT columns and columns with
 * a strategy, which do not say who wrote what.
 *
 * The *lives* of a name are how many columns of a table have had it.  They are equal where the same
 * migrations have run.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "node/backend/replica_role.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "node/catalog/versions.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/stamps.h"
#include "schema/notes/notes.h"
#include "storage/history/first_value.h"
#include "storage/log/attach.h"
#include "storage/rows/restamp.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/tombstone/tombstone.h"
#include "upgrade/legacy/readded_columns.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

/* A scan that undoes one node's writes to the former column of a name, in one relation. */
typedef struct UndoScan
{
	CvgSlice	origin;			/* the replica id of that node */
	CvgStamp	since;			/* its writes before this timestamp are undone */
	int			column;			/* index in CvgRel.columns */
	const CvgPastColumn *first;	/* the new column's definition when it was added */
	CvgFill		fill;
	CvgRestamp *restamp;		/* rewrites rows without replicating that */
} UndoScan;

/* Does a table's history say that the column with this number has been dropped? */
static bool
was_dropped(const CvgPastColumn *past, int npast, AttrNumber attnum)
{
	const CvgPastColumn *last = cvg_past_last(past, npast, attnum);

	return last != NULL && last->name.len == 0;
}

/* Return the attribute numbers of all columns in a table's history that ever had this name. */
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

/* Return how many columns of the table have had this name; 0 if none of them was dropped. */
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

/*
 * Make a column that our table was created with count as the n-th of its name, as it does on other
 * nodes.  We add dropped columns to the history for that, with numbers that no real column can
 * have.
 */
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
 * Return the attribute number of the n-th column among "named", which all had one name.  Columns
 * that were already dropped when the table was copied from another have numbers that no real column
 * can have (history.c), and come first.
 */
static AttrNumber
column_of_life(Bitmapset *named, int n)
{
	int			attnum = MaxHeapAttributeNumber;

	Assert(n >= 1);
	while (n > 0 && (attnum = bms_next_member(named, attnum)) >= 0)
		n--;
	if (n > 0)
		attnum = -1;
	while (n-- > 0)
		attnum = bms_next_member(named, attnum);
	return attnum;
}

/*
 * Announce in a note that a column is the latest of "lives" with its name.  had_former means that
 * we may have written to the previous one.  Returns a timestamp that other nodes report having
 * reached only once they have the announcement.
 */
static CvgStamp
announce(Oid relid, const char *column, int lives, bool had_former)
{
	CvgNote		note = cvg_note_about(CVG_NOTE_READDED, relid);

	note.readded.column = column;
	note.readded.lives = lives;
	note.readded.had_former = had_former;
	cvg_note_write(&note);

	/* our horizon stays below the note's first stamp, which may be later than the one in its id */
	return cvg_stamp_draw(cvg_db());
}

/*
 * Reset the column of a row to its fill, if its value is one of the writes to be undone.  Always
 * returns true, to continue the scan.  A CvgRowFn.
 */
static bool
undo_write(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	UndoScan   *readded = arg;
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

/*
 * Undo the writes to a former column in one table or partition, which the caller has locked.  Does
 * nothing for CRDT columns and those with a strategy, or if the column's type has changed.
 */
static void
undo_writes_in(Oid relid, const char *column, UndoScan *readded)
{
	Relation	relation = table_open(relid, NoLock);
	CvgRel	   *rel = relation->rd_rel->relkind == RELKIND_RELATION ? cvg_rel(relation) : NULL;
	int			i = rel != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(column)) : -1;

	if (i >= 0 && rel->columns[i].unit >= 0 && rel->columns[i].strategy == NULL &&
		cvg_slice_eq(rel->desc->columns[i].type_name, readded->first->type_name))
	{
		CvgAsOwner	outer = cvg_as_owner(rel->rootid, CVG_SETTINGS_IF_CODE);

		(void) cvg_fill_prepare(&readded->fill, rel, i, readded->first, &rel->columns[i].codec);
		cvg_as_owner_end(&outer);
		readded->column = i;
		readded->restamp = cvg_restamp_begin(relation, rel->state_attnum, false);
		(void) cvg_rel_each_row(rel, relation, undo_write, readded);
		cvg_restamp_end(readded->restamp);
	}
	table_close(relation, NoLock);
}

/* A decoded announcement. */
typedef struct Announcement
{
	CvgSlice	origin;			/* the replica id of the announcing node */
	CvgStamp	since;			/* the timestamp of the announcement */
	Oid			relid;			/* here; or InvalidOid */
	const char *column;			/* as it was called there and then */
	int			lives;			/* 0: the row is damaged */
	bool		had_former;		/* the origin may have written to the former column */
} Announcement;

/* Decode the note that announces a re-added column. */
static Announcement
read_announcement(const CvgNote *note)
{
	const char *colon = strrchr(note->id, ':');
	Announcement announced = {.relid = cvg_history_oid(cvg_slice_cstring(note->schema),
													   cvg_slice_cstring(note->table)),
						.column = note->readded.column,
						.had_former = note->readded.had_former};

	if (colon == NULL)
		return announced;
	announced.origin = cvg_slice(note->id, colon - note->id);
	announced.since = strtoll(colon + 1, NULL, 10);
	announced.lives = Max((int) note->readded.lives, 0);
	return announced;
}

/* Return the replica ids (String) whose announcements of this column have arrived here. */
static List *
announcers_of(Oid relid, AttrNumber attnum, int lives)
{
	List	   *result = NIL;
	int			npast;
	CvgPastColumn *past = cvg_history_columns(relid, &npast);

	foreach_ptr(CvgNote, note, cvg_notes_like(&(CvgNote) {CVG_NOTE_READDED}))
	{
		Announcement announced = read_announcement(note);

		if (announced.relid == relid && announced.lives == lives &&
			column_of_life(columns_named(past, npast, announced.column), lives) == attnum)
			result = lappend(result, makeString(cvg_slice_string(announced.origin)));
	}
	return result;
}

const char *
cvg_readded_arrived(const CvgNote *note)
{
	Announcement announced = read_announcement(note);
	int			npast = 0;
	CvgPastColumn *past = OidIsValid(announced.relid) ?
		cvg_history_columns(announced.relid, &npast) :
		NULL;
	Bitmapset  *named = columns_named(past, npast, announced.column);
	UndoScan	readded = {.origin = announced.origin,.since = announced.since};
	AttrNumber	attnum;
	const char *column;

	if (announced.lives < 1)
		return NULL;
	/* a younger table was created with the column */
	if (cvg_past_began(past, npast) >= announced.since)
	{
		if (OidIsValid(announced.relid))
			note_lives(announced.relid, announced.column, announced.lives);
		return NULL;
	}
	if (bms_num_members(named) < announced.lives)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_COLUMN),
				 errmsg("column \"%s\" of table \"%s\" was dropped and added again on the origin "
						"node",
						announced.column, note->table),
				 errhint("Drop and add the column on this node as well.")));
	attnum = column_of_life(named, announced.lives);
	if (was_dropped(past, npast, attnum))
		return NULL;
	cvg_former_end(announced.relid, attnum, announced.origin);
	if (!announced.had_former)
		return NULL;
	readded.first = cvg_past_first(past, npast, attnum);
	column = get_attname(announced.relid, attnum, false);
	foreach_oid(child, cvg_table_tree(announced.relid, ShareRowExclusiveLock))
		undo_writes_in(child, column, &readded);
	return NULL;
}

/* ----------------------------------------------------------------
 *		Rows that are not in the table
 * ----------------------------------------------------------------
 */

/*
 * Give a deleted or quarantined row the fill (arg) in place of its value for the former column.
 * Returns false if the row has no column of that name and type.
 */
static bool
refill_image(CvgShelved *row, int64 *keyhash, void *arg)
{
	const CvgFill *fill = arg;
	const CvgColumn *present = &fill->rel->desc->columns[fill->column];
	CvgImage	image;
	CvgBuf		out = cvg_new_buf();
	const CvgDescriptor *desc;
	int			column;

	if (row->image.len == 0 || cvg_image_decode(row->image, &image, NULL) != CVG_OK ||
		(desc = cvg_descriptor_lookup(image.hash)) == NULL)
		return false;
	column = cvg_descriptor_column(desc, present->name);
	if (column < 0 || !cvg_slice_eq(desc->columns[column].type_name, present->type_name))
		return false;
	cvg_image_start(&out, image.hash, image.ncolumns);
	for (int i = 0; i < image.ncolumns; i++)
	{
		CvgValue	value = image.cols[i] == column ? cvg_fill_value(fill, row->state, row->key) :
													  image.values[i];

		cvg_put_varint(&out, image.cols[i]);
		cvg_put_value(&out, value.kind, value.bytes.data, value.bytes.len);
	}
	row->image = cvg_buf_slice(&out);
	return true;
}

/* Replace the values of the former column in a table's tombstones and quarantined rows. */
static void
refill_images(Oid relid, const char *column)
{
	CvgRel	   *rel = cvg_rel_by_oid(relid);
	int			i = rel != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(column)) : -1;
	const CvgPastColumn *first = i >= 0 ? cvg_history_first(relid, rel->columns[i].attnum) : NULL;
	CvgFill		fill;
	CvgAsOwner	outer;

	if (first == NULL)
		return;
	outer = cvg_as_owner(rel->rootid, CVG_SETTINGS_IF_CODE);
	(void) cvg_fill_prepare(&fill, rel, i, first, &rel->columns[i].codec);
	cvg_shelf_change_rows(CVG_TOMBSTONES, relid, refill_image, &fill);
	cvg_shelf_change_rows(CVG_QUARANTINE, relid, refill_image, &fill);
	cvg_as_owner_end(&outer);
}

/*
 * Record that all other members may still have the former column, so that their writes to it are
 * skipped.  "stamp" is the result of our announcement.
 */
static void
note_members(Oid relid, const char *column, CvgStamp stamp)
{
	CvgDb	   *db = cvg_db();
	AttrNumber	attnum = get_attnum(relid, column);
	List	   *members = NIL;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
	{
		if (m->in_use && m->replica_id[0] != '\0' && strcmp(m->replica_id, db->replica_id) != 0)
			members = lappend(members, pstrdup(m->replica_id));
	}
	LWLockRelease(&db->lock);
	foreach_ptr(char, member, members)
		cvg_former_add(relid, &(CvgFormer) {attnum, cvg_slice_cstring(member), stamp});
}

void
cvg_readded_added(Oid relid, const char *column)
{
	int			lives = count_lives(relid, column);

	if (lives == 0)
		return;
	refill_images(relid, column);
	/* members of 0.1.0 would stop at the note; with them, old values come back */
	if (!cvg_acts_as_replica() &&
		cvg_all_have(cvg_db(), CVG_CAP_COMMANDS, NULL))
		note_members(relid, column, announce(relid, column, lives, true));
}

/* Had a replica applied what we wrote until this stamp before it wrote its entry seq? */
static bool
had_applied(CvgDb *db, CvgSlice replica, CvgStamp stamp, int64 seq)
{
	bool		result = false;
	int			self;

	LWLockAcquire(&db->lock, LW_SHARED);
	self = cvg_own_slot(db);
	for (int i = 0; i < CVG_MAX_MEMBERS && self >= 0 && !result; i++)
	{
		const CvgMemberSlot *m = &cvg_db_members(db)->slots[i];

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

	*columns = NULL;
	foreach_ptr(CvgFormer, former, formers)
	{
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
 *		Sending a summary
 * ----------------------------------------------------------------
 */

/* Encode a list of replica ids (String). */
static void
put_replica_ids(CvgBuf *out, List *ids)
{
	cvg_put_varint(out, (uint64) list_length(ids));
	foreach_node(String, id, ids)
		cvg_put_slice(out, cvg_slice_cstring(strVal(id)));
}

CvgSlice
cvg_readded_tell(Oid relid)
{
	CvgRel	   *rel = cvg_rel_by_oid(relid);
	CvgBuf		out = cvg_new_buf();

	cvg_put_u64(&out, (uint64) cvg_history_began(relid));
	for (int i = 0; rel != NULL && i < rel->desc->ncolumns; i++)
	{
		CvgSlice	name = rel->desc->columns[i].name;
		AttrNumber	attnum = rel->columns[i].attnum;
		int			lives = count_lives(relid, cvg_slice_string(name));
		List	   *formers = NIL;

		if (lives == 0)
			continue;
		foreach_ptr(CvgFormer, former, cvg_formers(relid))
		{
			if (former->attnum == attnum)
				formers = lappend(formers, makeString(cvg_slice_string(former->replica)));
		}
		cvg_put_slice(&out, name);
		cvg_put_u64(&out, (uint64) cvg_history_first(relid, attnum)->since);
		cvg_put_varint(&out, (uint64) lives);
		put_replica_ids(&out, formers);
		put_replica_ids(&out, announcers_of(relid, attnum, lives));
	}
	return cvg_buf_slice(&out);
}

/* ----------------------------------------------------------------
 *		Receiving a summary
 * ----------------------------------------------------------------
 */

/* A local column, and what a peer's summary says about the column of that name. */
typedef struct PeerColumn
{
	const char *peer;
	Oid			relid;
	AttrNumber	attnum;
	const char *column;
	CvgStamp	began;			/* when the table there was replicated */
	CvgStamp	since;			/* when the column was added there, if it was dropped before */
	int			lives;			/* 1 if it was never dropped there */
	List	   *formers;		/* replica ids (String) that have a former column */
	List	   *announcers;			/* those that have announced this one */
} PeerColumn;

/* Decode a list of replica ids (String). */
static List *
get_replica_ids(CvgReader *r)
{
	int			n = (int) cvg_get_varint_max(r, PG_INT16_MAX);
	List	   *ids = NIL;

	while (n-- > 0 && cvg_reader_ok(r))
		ids = lappend(ids, makeString(cvg_slice_string(cvg_get_replica_id(r))));
	return ids;
}

/* Fill in what a peer's summary says about t->column.  ERROR if the summary is malformed. */
static void
read_summary(PeerColumn *t, CvgSlice told)
{
	CvgReader	r;

	t->lives = 1;
	t->formers = t->announcers = NIL;
	r = cvg_reader(told);
	t->began = (CvgStamp) cvg_get_u64(&r);
	while (cvg_reader_has_more(&r))
	{
		CvgSlice	name = cvg_get_slice(&r, NAMEDATALEN - 1);
		CvgStamp	since = (CvgStamp) cvg_get_u64(&r);
		int			lives = (int) cvg_get_varint_max(&r, PG_INT16_MAX);
		List	   *formers = get_replica_ids(&r);
		List	   *announcers = get_replica_ids(&r);

		if (!cvg_reader_ok(&r) || !cvg_slice_eq(name, cvg_slice_cstring(t->column)))
			continue;
		t->since = since;
		t->lives = Max(lives, 1);
		t->formers = formers;
		t->announcers = announcers;
	}
	if (!cvg_reader_ok(&r))
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("peer \"%s\" sent an invalid list of tables", t->peer)));
}

/*
 * Can we accept the rows of a peer that has not added a column again as we have?  We can if we know
 * that it has the former column, so that its values are skipped, or if its table is younger than
 * our column.
 */
static bool
may_lag(const PeerColumn *t, const char *replica_id)
{
	foreach_ptr(CvgFormer, former, cvg_formers(t->relid))
	{
		if (former->attnum == t->attnum &&
			cvg_slice_eq(former->replica, cvg_slice_cstring(replica_id)))
			return true;
	}
	return cvg_history_first(t->relid, t->attnum)->since < t->began;
}

/*
 * Raise the ERROR for a column that was added again on only one of this node and the peer.  "here"
 * says which.
 */
pg_noinline static void
raise_differs(const PeerColumn *t, bool here)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 here ? errmsg("column \"%s\" of table \"%s\" was dropped and added again on this "
						   "node, but not on peer \"%s\"",
						   t->column, get_rel_name(t->relid), t->peer) :
			 errmsg("column \"%s\" of table \"%s\" was dropped and added again on peer \"%s\", "
					"but not on this node",
					t->column, get_rel_name(t->relid), t->peer),
			 here ? errhint("Migrate the peer, or join through a peer that has been migrated.") :
			 errhint("Drop and add the column on this node as well, "
					 "and call converge.join() again.")));
}

/*
 * Begin to skip the writes of the replicas in "formers", which have had a former column.  Those
 * that are also in "announcers" have the new one by now, but their earlier writes are still to
 * come.  They all assume that we have the former column too, so we announce that we have the new
 * one.
 */
static void
note_formers(const PeerColumn *t, List *formers, List *announcers)
{
	int			nest;
	CvgStamp	announced;

	if (formers == NIL)
		return;

	/* the note has to be replicated, whatever the caller's session_replication_role is */
	nest = NewGUCNestLevel();
	(void) set_config_option("session_replication_role", "origin", PGC_SUSET, PGC_S_SESSION,
							 GUC_ACTION_SAVE, true, 0, false);
	announced = announce(t->relid, t->column, t->lives, false);
	AtEOXact_GUC(false, nest);
	foreach_node(String, id, formers)
	{
		if (strcmp(strVal(id), cvg_db()->replica_id) != 0)
			cvg_former_add(t->relid,
						   &(CvgFormer) {t->attnum, cvg_slice_cstring(strVal(id)), announced,
										list_member(announcers, id)});
	}
}

/* During a join, adopt the peer's summary of one column.  ERROR if the two columns differ. */
static void
adopt_column(PeerColumn *t, const char *replica_id)
{
	int			lives = Max(count_lives(t->relid, t->column), 1);

	/* a table that is younger than the peer's column was created with it */
	if (lives < t->lives && cvg_history_began(t->relid) <= t->since)
		raise_differs(t, false);
	if (lives > t->lives)
	{
		if (!may_lag(t, replica_id))
			raise_differs(t, true);
		return;
	}
	note_lives(t->relid, t->column, t->lives);
	cvg_former_end(t->relid, t->attnum, cvg_slice(NULL, 0));
	note_formers(t, t->formers, NIL);
}

void
cvg_readded_told(Oid relid, const char *peer, const char *replica_id, CvgSlice told)
{
	CvgRel	   *rel = cvg_rel_by_oid(relid);

	for (int i = 0; rel != NULL && i < rel->desc->ncolumns; i++)
	{
		PeerColumn	t = {peer, relid, rel->columns[i].attnum,
						 cvg_slice_string(rel->desc->columns[i].name)};

		read_summary(&t, told);
		adopt_column(&t, replica_id);
	}
}

/* Combine what n peers say about one column, and adopt it, before their logs are read. */
static void
combine_summaries(PeerColumn *t, CvgStamp began, const CvgTableStory *stories, int n)
{
	int			own = Max(count_lives(t->relid, t->column), 1);
	int			lives = 1;
	CvgStamp	since = PG_INT64_MAX;
	List	   *formers = NIL;
	List	   *announcers = NIL;

	for (int i = 0; i < n; i++)
	{
		if (stories[i].readded.len == 0)
			continue;
		t->peer = stories[i].peer;
		read_summary(t, stories[i].readded);

		/* only the peers with the latest column of this name count */
		if (t->lives < Max(lives, 2))
			continue;
		if (t->lives > lives)
		{
			lives = t->lives;
			since = PG_INT64_MAX;
			formers = announcers = NIL;
		}
		since = Min(since, t->since);
		announcers = list_concat_unique(announcers, t->announcers);
		formers = list_concat_unique(list_concat_unique(formers, t->formers), t->announcers);
	}
	/* a node with an earlier column waits until it is migrated */
	if (lives == 1 || own > lives || (own < lives && began <= since))
		return;
	t->lives = lives;
	note_lives(t->relid, t->column, lives);
	/* nothing older can come from those whose announcement is already here */
	note_formers(t, list_difference(formers, announcers_of(t->relid, t->attnum, lives)),
				 announcers);
}

void
cvg_readded_hear(Oid relid, CvgStamp began, const CvgTableStory *stories, int n)
{
	CvgRel	   *rel = cvg_rel_by_oid(relid);

	for (int i = 0; rel != NULL && i < rel->desc->ncolumns; i++)
	{
		PeerColumn	t = {NULL, relid, rel->columns[i].attnum,
						 cvg_slice_string(rel->desc->columns[i].name)};

		combine_summaries(&t, began, stories, n);
	}
}

/* ----------------------------------------------------------------
 *		Rows that are fetched from a peer directly, ahead of its log
 * ----------------------------------------------------------------
 */

bool
cvg_readded_seen(Oid relid, const char *peer, CvgSlice replica, CvgSlice told)
{
	bool		any = false;

	if (told.len == 0)
		return false;
	foreach_ptr(CvgFormer, former, cvg_formers(relid))
	{
		PeerColumn	t = {.peer = peer,
						 .relid = relid,
						 .column = get_attname(relid, former->attnum, true)};

		if (former->renewed || !cvg_slice_eq(former->replica, replica) || t.column == NULL)
			continue;
		read_summary(&t, told);
		if (t.lives < count_lives(relid, t.column))
			continue;
		cvg_former_end(relid, former->attnum, replica);
		cvg_former_add(relid,
					   &(CvgFormer) {former->attnum, replica, former->since,.renewed = true});
		any = true;
	}
	if (any)
		CommandCounterIncrement();
	return any;
}

/* ----------------------------------------------------------------
 *		Row states
 *
 * Without numbers, a row state identifies a column by its name.  After a RENAME, the table's
 * history can resolve that until another column takes the name.  From then on, writes to the two
 * cannot be told apart by time, because nodes that were migrated earlier wrote to the new column
 * before it existed here.  So the existing rows are updated at that moment.
 * ----------------------------------------------------------------
 */

/* A scan that rewrites row states. */
typedef struct StateRewrite
{
	const CvgUnitMove *moves;	/* which column's metadata goes where */
	int			n;
	int			nrenamed;		/* the first so many moves are of columns that still exist */
	CvgRestamp *restamp;
} StateRewrite;

/*
 * Apply the moves to the state of one row, and store it if it has changed.  Always returns true, to
 * continue the scan.  A CvgRowFn.
 */
static bool
rewrite_state(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	StateRewrite *rewrite = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgSlice	moved;
	int			n = rewrite->nrenamed;

	/* values that the state keeps for a dropped column must go; its timestamp is harmless */
	if (state.len > 0 && cvg_rowstate_has_cells(state))
		n = rewrite->n;
	moved = cvg_rel_move_units(rel, state, rewrite->moves, n);
	if (moved.data != state.data)
		cvg_restamp_row(rewrite->restamp, slot, moved, NULL);
	return true;
}

void
cvg_states_follow(Relation root, CvgRel *root_rel, CvgStamp since)
{
	int			n;
	int			npast;
	CvgPastColumn *past = cvg_history_columns(root_rel->rootid, &npast);
	CvgUnitMove *moves = cvg_history_moves(root_rel, past, npast, &n);
	StateRewrite rewrite = {moves};

	/* keep only the moves that are due now, with those of renamed columns first */
	for (int i = 0; i < n; i++)
	{
		CvgUnitMove move = moves[i];

		if (move.before != since)
			continue;
		moves[rewrite.n++] = move;
		if (move.to == 0)
			continue;
		moves[rewrite.n - 1] = moves[rewrite.nrenamed];
		moves[rewrite.nrenamed++] = move;
	}
	if (rewrite.n == 0)
		return;
	foreach_oid(child, cvg_table_tree(RelationGetRelid(root), NoLock))
	{
		Relation	relation = table_open(child, NoLock);
		CvgRel	   *rel = relation->rd_rel->relkind == RELKIND_RELATION ? cvg_rel(relation) : NULL;

		if (rel != NULL)
		{
			rewrite.restamp = cvg_restamp_begin(relation, rel->state_attnum, false);
			(void) cvg_rel_each_row(rel, relation, rewrite_state, &rewrite);
			cvg_restamp_end(rewrite.restamp);
		}
		table_close(relation, NoLock);
	}
}
