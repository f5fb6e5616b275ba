/*-------------------------------------------------------------------------
 *
 * saved_stamps.c
 *	  Keeping the last timestamp of each database from one run of the server to the next.
 *
 * See saved_stamps.h for the reasons.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/saved_stamps.h"
#include "node/shmem/stamps.h"
#include "pgstat.h"
#include "port/pg_crc32c.h"
#include "steps.h"
#include "storage/fd.h"
#include "storage/ipc.h"
#include "storage/shmem.h"

#define STAMPS_FILE		PGSTAT_STAT_PERMANENT_DIRECTORY "/pg_converge.stamps"
#define STAMPS_VERSION	1

/* The clock of one database at the end of a run of the server. */
typedef struct SavedStamp
{
	uint64		dboid;			/* InvalidOid if the item is unused, or has been taken */
	CvgStamp	ceiling;		/* the ceiling then, which must match the one on disk */
	CvgStamp	last;			/* the last timestamp that was generated or seen */
} SavedStamp;

/* The contents of the file, and of its copy in shared memory. */
typedef struct SavedStamps
{
	uint32		version;
	pg_crc32c	crc;			/* of the items */
	SavedStamp	items[CVG_MAX_DATABASES];
} SavedStamps;

static SavedStamps *saved = NULL;

/* Return the CRC of the items. */
static pg_crc32c
checksum(const SavedStamps *stamps)
{
	pg_crc32c	crc;

	INIT_CRC32C(crc);
	COMP_CRC32C(crc, stamps->items, sizeof(stamps->items));
	FIN_CRC32C(crc);
	return crc;
}

/*
 * Write the file, and return false if that fails.  It is not synced: a file that is lost or torn
 * counts as missing, which is safe.
 */
static bool
write_file(const SavedStamps *stamps)
{
	FILE	   *file = AllocateFile(STAMPS_FILE, PG_BINARY_W);
	bool		written;

	if (file == NULL)
		return false;
	written = fwrite(stamps, sizeof(*stamps), 1, file) == 1;
	return FreeFile(file) == 0 && written;
}

/* Read the file and remove it.  Returns false if it is missing, damaged, or cannot be removed. */
static bool
consume_file(SavedStamps *stamps)
{
	FILE	   *file = AllocateFile(STAMPS_FILE, PG_BINARY_R);
	bool		whole = false;

	if (file == NULL && errno == ENOENT)
		return false;
	if (file != NULL)
	{
		whole = fread(stamps, sizeof(*stamps), 1, file) == 1;
		FreeFile(file);
	}
	return durable_unlink(STAMPS_FILE, LOG) == 0 && whole &&
		stamps->version == STAMPS_VERSION && EQ_CRC32C(stamps->crc, checksum(stamps));
}

/*
 * Write the last timestamps of all databases to the file.  This is an exit callback of the
 * postmaster.  Shared memory may be corrupt after a crash, so it takes no lock and follows no
 * pointer that is stored there.
 */
static void
save_stamps(int code, Datum arg)
{
	SavedStamps stamps = {STAMPS_VERSION};
	int			n = 0;

	/* a postmaster that fails may leave its children running */
	if (code != 0 && proc_exit_inprogress)
		return;
	for (CvgDb *db = cvg_shared->db; db < cvg_shared->db + CVG_MAX_DATABASES; db++)
	{
		if (db->ready)
			stamps.items[n++] = (SavedStamp) {db->dboid, cvg_stamp_ceiling(db), cvg_last_stamp(db)};
	}

	/* a database that has not started in this run keeps its timestamp from the previous run */
	for (int i = 0; i < CVG_MAX_DATABASES && n < CVG_MAX_DATABASES; i++)
	{
		if (saved->items[i].dboid != InvalidOid)
			stamps.items[n++] = saved->items[i];
	}
	stamps.crc = checksum(&stamps);
	if (n > 0 && !write_file(&stamps))
		ereport(LOG,
				(errcode_for_file_access(),
				 errmsg("could not write file \"%s\": %m", STAMPS_FILE)));
}

/* Request the shared memory.  Called from src/steps.c. */
void
cvg_saved_stamps_request(void)
{
	RequestAddinShmemSpace(sizeof(SavedStamps));
}

/*
 * Load the file into shared memory, and arrange for it to be written at exit.  Called from
 * src/steps.c.
 */
void
cvg_saved_stamps_startup(void)
{
	bool		found;

	LWLockAcquire(AddinShmemInitLock, LW_EXCLUSIVE);
	saved = ShmemInitStruct("pg_converge saved stamps", sizeof(SavedStamps), &found);
	LWLockRelease(AddinShmemInitLock);
	if (found)
		return;
	if (!consume_file(saved))
		memset(saved, 0, sizeof(SavedStamps));
	on_shmem_exit(save_stamps, (Datum) 0);
}

CvgStamp
cvg_saved_stamp_take(CvgDb *db, CvgStamp ceiling)
{
	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	for (SavedStamp *item = saved->items; item < saved->items + CVG_MAX_DATABASES; item++)
	{
		if (item->dboid != db->dboid)
			continue;
		item->dboid = InvalidOid;
		return item->ceiling == ceiling ? item->last : 0;
	}
	return 0;
}
