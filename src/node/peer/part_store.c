/*-------------------------------------------------------------------------
 *
 * part_store.c
 *	  Temporary files for the parts of large transactions that are received and not yet applied.
 *
 * A file has this layout, in the machine's byte order:
 *
 *	CvgPartFile.head | (uint32 size | part)*
 *
 * The header is written last, so a process that exits in between leaves the slot as it was.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/temp_file.h"
#include "node/backend/varlena.h"
#include "node/peer/part_store.h"
#include "node/shmem.h"
#include "utils/timestamp.h"

#define KIND			"parts_"

#define EXPIRE_US		(30 * USECS_PER_MINUTE)
#define SWEEP_AFTER_S	(7 * SECS_PER_DAY)

/* Return the path of a slot's file, in a static buffer that the next call overwrites. */
static const char *
path_of(int peer, int slot)
{
	static char path[MAXPGPATH];
	char		name[NAMEDATALEN];

	snprintf(name, sizeof(name), KIND "%d_%d", peer, slot);
	cvg_temp_file_format(path, name);
	return path;
}

/* Write bytes at a position in a slot's file.  A failure is an ERROR. */
static void
write_at(CvgPartStore *store, int slot, const void *data, size_t len, int64 position)
{
	const char *path = path_of(store->peer, slot);

	if (!cvg_temp_file_try_write(path, position, cvg_slice(data, len)))
		ereport(ERROR,
				(errcode_for_file_access(),
				 errmsg("could not write to file \"%s\": %m", path),
				 errdetail("The file holds a large transaction from a peer until it is received "
						   "completely.")));
}

/* Read bytes at a position in a slot's file.  Returns false on any failure. */
static bool
read_at(CvgPartStore *store, int slot, void *data, size_t len, int64 position)
{
	return cvg_temp_file_try_read(path_of(store->peer, slot), position, data, len);
}

/* Empty a slot whose file is damaged or gone, and raise an ERROR. */
static void
report_lost(CvgPartStore *store, int slot)
{
	cvg_part_store_drop(store, slot);
	ereport(ERROR,
			(errcode(ERRCODE_IO_ERROR),
			 errmsg("could not read file \"%s\"", path_of(store->peer, slot)),
			 errdetail("The transaction that was stored in the file will be requested again.")));
}

void
cvg_part_store_open(CvgPartStore *store, int peer)
{
	*store = (CvgPartStore) {peer};
	for (int i = 0; i < CVG_PART_SLOTS; i++)
	{
		CvgPartFile *f = &store->slots[i];

		f->in_use = true;
		f->used_at = cvg_boot_clock();
		if (!read_at(store, i, &f->head, sizeof(f->head), 0) || f->head.held.part == 0)
			cvg_part_store_drop(store, i);
	}
}

void
cvg_part_store_drop(CvgPartStore *store, int slot)
{
	if (store->slots[slot].in_use)
		cvg_temp_file_remove(path_of(store->peer, slot));
	store->slots[slot] = (CvgPartFile) {0};
}

/* Empty a slot and mark it as in use, for a new entry.  The first write creates its file. */
static void
begin_slot(CvgPartStore *store, int slot)
{
	CvgPartFile *f = &store->slots[slot];

	cvg_part_store_drop(store, slot);
	f->in_use = true;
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
		/* advance the header, unless the piece does not continue where the slot ends */
		if (!cvg_held_add(&f->head.held, piece))
			break;

		/* each part is preceded by its size */
		if (piece->offset == 0)
			cvg_put_bytes(&buf, &size, sizeof(size));
		cvg_put_bytes(&buf, piece->bytes.data, piece->bytes.len);
	}
	if (buf.len > 0)
	{
		/* if the file has been removed, a write would create it again, with a hole */
		if (f->head.end > sizeof(f->head) &&
			cvg_temp_file_size(path_of(store->peer, slot)) < f->head.end)
			report_lost(store, slot);
		write_at(store, slot, buf.data, buf.len, f->head.end);
		f->head.end += (int64) buf.len;
		write_at(store, slot, &f->head, sizeof(f->head), 0);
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
		if (store->slots[i].in_use && cvg_held_completes(&store->slots[i].head.held, body))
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

	if (read_at(store, slot, &size, sizeof(size), at - sizeof(size)) && size <= f->head.end - at)
	{
		void	   *part = palloc(size);

		*position = at + size;
		if (read_at(store, slot, part, size, at))
			return cvg_slice(part, size);
	}
	report_lost(store, slot);
	pg_unreachable();
}

void
cvg_part_store_expire(CvgPartStore *store)
{
	for (int i = 0; i < CVG_PART_SLOTS; i++)
	{
		if (store->slots[i].in_use && cvg_boot_clock() - store->slots[i].used_at > EXPIRE_US)
			cvg_part_store_drop(store, i);
	}
}

void
cvg_part_store_remove(int peer)
{
	for (int i = 0; i < CVG_PART_SLOTS; i++)
		cvg_temp_file_remove(path_of(peer, i));
}

void
cvg_part_store_sweep(void)
{
	cvg_temp_files_sweep(KIND, SWEEP_AFTER_S);
}
