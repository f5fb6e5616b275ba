/*-------------------------------------------------------------------------
 *
 * part_store.c
 *	  The parts of large entries that a link has received and not applied yet.
 *
 * File: CvgPartFile.head | (uint32 size | part)*, in the machine's byte order.  The head is
 * written last, so a process that ends in between leaves a slot as it was.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/file_utils.h"
#include "miscadmin.h"
#include "peer/part_store.h"
#include "shmem.h"
#include "utils/timestamp.h"
#include "varlena.h"
#include "wait_event.h"

#define DIRECTORY		"base/" PG_TEMP_FILES_DIR
#define PREFIX			PG_TEMP_FILE_PREFIX ".converge_parts."

#define EXPIRE_US		(30 * USECS_PER_MINUTE)
#define SWEEP_AFTER_S	(7 * SECS_PER_DAY)

static const char *
path_of(int peer, int slot)
{
	static char path[MAXPGPATH];

	snprintf(path, sizeof(path), DIRECTORY "/" PREFIX "%u.%d.%d", MyDatabaseId, peer, slot);
	return path;
}

static void
write_at(CvgPartFile *f, const void *data, size_t len, int64 position)
{
	errno = 0;
	if (FileWrite(f->file, (char *) data, len, position, WAIT_EVENT_BUFFILE_WRITE) != len)
		ereport(ERROR,
				(errcode_for_file_access(),
				 errmsg("could not write to file \"%s\": %m", FilePathName(f->file)),
				 errdetail("A large transaction of a peer is stored there until it is complete.")));
}

static bool
read_at(CvgPartFile *f, void *data, size_t len, int64 position)
{
	return FileRead(f->file, data, len, position, WAIT_EVENT_BUFFILE_READ) == len;
}

void
cvg_part_store_open(CvgPartStore *store, int peer)
{
	*store = (CvgPartStore) {peer};
	for (int i = 0; i < CVG_PART_SLOTS; i++)
	{
		CvgPartFile *f = &store->slots[i];
		File		file = PathNameOpenFile(path_of(peer, i), O_RDWR | PG_BINARY);

		f->file = Max(file, 0);
		f->used_at = cvg_boot_clock();
		if (f->file != 0 && (!read_at(f, &f->head, sizeof(f->head), 0) || f->head.held.part == 0))
			cvg_part_store_drop(store, i);
	}
}

void
cvg_part_store_drop(CvgPartStore *store, int slot)
{
	CvgPartFile *f = &store->slots[slot];

	if (f->file == 0)
		return;
	FileClose(f->file);
	(void) unlink(path_of(store->peer, slot));
	*f = (CvgPartFile) {0};
}

static void
begin_slot(CvgPartStore *store, int slot)
{
	CvgPartFile *f = &store->slots[slot];
	const char *path;
	File		file;

	cvg_part_store_drop(store, slot);
	(void) MakePGDirectory(DIRECTORY);
	path = path_of(store->peer, slot);
	file = PathNameOpenFile(path, O_RDWR | O_CREAT | O_TRUNC | PG_BINARY);
	if (file <= 0)
		ereport(ERROR,
				(errcode_for_file_access(),
				 errmsg("could not create file \"%s\": %m", path)));
	f->file = file;
	f->head.end = sizeof(f->head);
}

bool
cvg_part_store_add(CvgPartStore *store, int slot, const CvgPiece *pieces, int n)
{
	CvgPartFile *f = &store->slots[slot];
	CvgBuf		buf = cvg_new_buf();
	int			added;

	for (added = 0; added < n; added++)
	{
		const CvgPiece *piece = &pieces[added];
		uint32		size = (uint32) piece->size;

		if (piece->part == 1 && piece->offset == 0)
		{
			begin_slot(store, slot);
			cvg_buf_reset(&buf);
		}
		if (!cvg_held_add(&f->head.held, piece))
			break;
		if (piece->offset == 0)
			cvg_put_bytes(&buf, &size, sizeof(size));
		cvg_put_bytes(&buf, piece->bytes.data, piece->bytes.len);
	}
	if (buf.len > 0)
	{
		write_at(f, buf.data, buf.len, f->head.end);
		f->head.end += (int64) buf.len;
		write_at(f, &f->head, sizeof(f->head), 0);
		f->used_at = cvg_boot_clock();
	}
	cvg_buf_free(&buf);
	return added == n;
}

int
cvg_part_store_find(CvgPartStore *store, const CvgBody *body)
{
	for (int i = 0; i < CVG_PART_SLOTS; i++)
	{
		if (store->slots[i].file != 0 && cvg_held_completes(&store->slots[i].head.held, body))
		{
			store->slots[i].used_at = cvg_boot_clock();
			return i;
		}
	}
	return -1;
}

CvgSlice
cvg_part_store_read(CvgPartStore *store, int slot, int64 *position)
{
	CvgPartFile *f = &store->slots[slot];
	int64		at = Max(*position, sizeof(f->head)) + sizeof(uint32);
	uint32		size;

	if (read_at(f, &size, sizeof(size), at - sizeof(size)) && size <= f->head.end - at)
	{
		void	   *part = palloc(size);

		*position = at + size;
		if (read_at(f, part, size, at))
			return cvg_slice(part, size);
	}
	cvg_part_store_drop(store, slot);
	ereport(ERROR,
			(errcode(ERRCODE_IO_ERROR),
			 errmsg("could not read file \"%s\"", path_of(store->peer, slot)),
			 errdetail("The transaction that was stored there is requested again.")));
}

void
cvg_part_store_expire(CvgPartStore *store)
{
	for (int i = 0; i < CVG_PART_SLOTS; i++)
	{
		if (store->slots[i].file != 0 && cvg_boot_clock() - store->slots[i].used_at > EXPIRE_US)
			cvg_part_store_drop(store, i);
	}
}

void
cvg_part_store_remove(int peer)
{
	for (int i = 0; i < CVG_PART_SLOTS; i++)
		(void) unlink(path_of(peer, i));
}

void
cvg_part_store_sweep(void)
{
	DIR		   *dir = AllocateDir(DIRECTORY);
	struct dirent *de;

	while (dir != NULL && (de = ReadDirExtended(dir, DIRECTORY, LOG)) != NULL)
	{
		char		path[MAXPGPATH * 2];
		struct stat st;

		snprintf(path, sizeof(path), DIRECTORY "/%s", de->d_name);
		if (strncmp(de->d_name, PREFIX, strlen(PREFIX)) == 0 && stat(path, &st) == 0 &&
			time(NULL) - st.st_mtime > SWEEP_AFTER_S)
			(void) unlink(path);
	}
	(void) FreeDir(dir);
}
