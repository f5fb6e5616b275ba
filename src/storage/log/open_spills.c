/*-------------------------------------------------------------------------
 *
 * open_spills.c
 *	  Letting other backends read the changes of large transactions before they commit.
 *
 * open_spills.h explains the protocol.  A file consists of one varlena value for each part.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <fcntl.h>
#include <unistd.h>

#include "miscadmin.h"
#include "node/backend/varlena.h"
#include "storage/fd.h"
#include "storage/log/open_spills.h"
#include "utils/memutils.h"

/* One advertised file. */
typedef struct SpillSlot
{
	CvgOpenSpill spill;
	pid_t		pid;			/* of the writer */
	char		path[MAXPGPATH];
} SpillSlot;

/* The shared state of one database, protected by CvgDb.lock. */
typedef struct OpenSpills
{
	uint64		last_serial;
	SpillSlot	slots[CVG_OPEN_SPILLS];
} OpenSpills;

static CvgDbArea area = {"pg_converge open spills", sizeof(OpenSpills)};

void
cvg_open_spills_init(void)
{
	cvg_db_area_add(&area);
}

/* Return the database's OpenSpills. */
static OpenSpills *
spills_of(CvgDb *db)
{
	Assert(LWLockHeldByMe(&db->lock));
	return cvg_db_area(&area, db);
}

/* Return the slot of a writing process, or a free slot if pid is 0.  NULL if there is none. */
static SpillSlot *
slot_of(CvgDb *db, pid_t pid)
{
	OpenSpills *all = spills_of(db);

	for (int i = 0; i < CVG_OPEN_SPILLS; i++)
	{
		if (all->slots[i].pid == pid)
			return &all->slots[i];
	}
	return NULL;
}

void
cvg_open_spill_publish(CvgDb *db, const char *path, int64 nparts)
{
	SpillSlot  *slot;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	slot = slot_of(db, MyProcPid);
	if (slot == NULL && (slot = slot_of(db, 0)) != NULL)
	{
		slot->pid = MyProcPid;
		strlcpy(slot->path, path, sizeof(slot->path));
	}
	if (slot != NULL)
	{
		if (slot->spill.serial == 0 || nparts < slot->spill.nparts)
			slot->spill.serial = ++spills_of(db)->last_serial;
		slot->spill.nparts = nparts;
	}
	LWLockRelease(&db->lock);

	/* wake the backends that send our changes to other nodes */
	ConditionVariableBroadcast(&db->news);
}

void
cvg_open_spill_withdraw(CvgDb *db)
{
	SpillSlot  *slot;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	slot = slot_of(db, MyProcPid);
	if (slot != NULL)
		*slot = (SpillSlot) {0};
	LWLockRelease(&db->lock);
}

void
cvg_open_spills(CvgDb *db, CvgOpenSpill spills[CVG_OPEN_SPILLS])
{
	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_OPEN_SPILLS; i++)
		spills[i] = spills_of(db)->slots[i].spill;
	LWLockRelease(&db->lock);
}

/*
 * Copy the path of the file with this serial number.  Returns false if no file has the number now.
 */
static bool
find_path(CvgDb *db, uint64 serial, char *path)
{
	bool		found = false;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_OPEN_SPILLS && !found; i++)
	{
		const SpillSlot *slot = &spills_of(db)->slots[i];

		found = slot->spill.serial == serial;
		if (found)
			strlcpy(path, slot->path, MAXPGPATH);
	}
	LWLockRelease(&db->lock);
	return found;
}

/*
 * Advance the cursor to a part, and return the part as a palloc'ed varlena.  Returns NULL if the
 * file ends before that, as it may if the writer has rolled back.
 */
static void *
read_value(int fd, int64 part, CvgSpillCursor *cursor)
{
	varattrib_4b header;
	void	   *value;

	for (;; cursor->part++, cursor->position += VARSIZE(&header))
	{
		CHECK_FOR_INTERRUPTS();
		if (pg_pread(fd, &header, VARHDRSZ, cursor->position) != VARHDRSZ ||
			VARSIZE(&header) <= VARHDRSZ)
			return NULL;
		if (cursor->part == part)
			break;
	}
	value = palloc(VARSIZE(&header));
	if (pg_pread(fd, value, VARSIZE(&header), cursor->position) == VARSIZE(&header))
		return value;
	pfree(value);
	return NULL;
}

CvgSlice
cvg_open_spill_read(CvgDb *db, uint64 serial, int64 part, CvgSpillCursor *cursor)
{
	CvgSlice	bytes = {0};
	char		path[MAXPGPATH];
	void	   *value;
	int			fd;

	if (!find_path(db, serial, path) || (fd = OpenTransientFile(path, O_RDONLY | PG_BINARY)) < 0)
		return bytes;
	if (cursor->serial != serial || cursor->part > part)
		*cursor = (CvgSpillCursor) {serial, 1, 0};
	value = read_value(fd, part, cursor);
	(void) CloseTransientFile(fd);
	if (value == NULL)
		return bytes;

	/* the bytes are valid only if the writer has not rolled back while we were reading */
	if (find_path(db, serial, path))
		bytes = cvg_datum_slice_copy(PointerGetDatum(value));
	pfree(value);
	return bytes;
}
