/*-------------------------------------------------------------------------
 *
 * scratch.c
 *	  A byte array for one transaction, which spills to a temporary file if it outgrows its memory.
 *
 * The memory is a direct-mapped cache of the array's pages: page p can only be in buffer p modulo
 * max_buffers.  The file is created when a dirty page first has to make way for another.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/scratch.h"
#include "node/backend/temp_file.h"
#include "storage/fd.h"
#include "utils/memutils.h"
#include "utils/wait_event.h"

/* Memory is taken in steps of this size, so that the limit is exceeded by little. */
#define MAX_BLOCK_BYTES		(128 * 1024)

/* A buffer that holds one page of the array in memory. */
typedef struct PageBuffer
{
	char	   *bytes;			/* NULL until the buffer is first used */
	int64		page;			/* number of the page in the buffer; -1 if none */
	bool		dirty;			/* has the page changed since it was read? */
} PageBuffer;

struct CvgScratch
{
	MemoryContext mcxt;			/* contains the buffers and this struct */
	PageBuffer *buffers;
	int64		nbuffers;		/* length of the array "buffers" so far */
	int64		max_buffers;	/* how many buffers fit into the allowed memory */
	File		file;			/* 0 until the first page is written out */
};

CvgScratch *
cvg_scratch_create(MemoryContext mcxt, double memory)
{
	MemoryContext own = AllocSetContextCreate(mcxt, "pg_converge scratch array", 0,
											  ALLOCSET_DEFAULT_INITSIZE, MAX_BLOCK_BYTES);
	CvgScratch *scratch = MemoryContextAllocZero(own, sizeof(CvgScratch));

	scratch->mcxt = own;
	scratch->buffers = MemoryContextAllocZero(own, sizeof(PageBuffer));
	scratch->nbuffers = 1;
	/* an odd number, so that the pages of a binary search do not all map to one buffer */
	scratch->max_buffers = (int64) (Min(memory, (double) PG_INT32_MAX) / CVG_SCRATCH_PAGE) | 1;
	return scratch;
}

void
cvg_scratch_free(CvgScratch *scratch)
{
	if (scratch->file != 0)
		FileClose(scratch->file);
	MemoryContextDelete(scratch->mcxt);
}

/*
 * Write the page in a buffer to the file, and create the file if necessary.  The page is not a
 * query's working data, so we write by path, which temp_file_limit does not count.
 */
static void
write_page(CvgScratch *scratch, PageBuffer *buffer)
{
	Assert(buffer->dirty);
	if (scratch->file == 0)
		scratch->file = cvg_temp_file_of_transaction();
	cvg_temp_file_write(FilePathName(scratch->file), buffer->page * CVG_SCRATCH_PAGE,
						cvg_slice(buffer->bytes, CVG_SCRATCH_PAGE));
	buffer->dirty = false;
}

/* Read a page from the file into a buffer.  A page that was never written reads as zeroes. */
static void
read_page(CvgScratch *scratch, PageBuffer *buffer, int64 page)
{
	int			len = 0;

	Assert(!buffer->dirty);

	/* if the read fails, the buffer must not pass for its previous page */
	buffer->page = -1;
	if (scratch->file != 0)
		len = FileRead(scratch->file, buffer->bytes, CVG_SCRATCH_PAGE, page * CVG_SCRATCH_PAGE,
					   WAIT_EVENT_BUFFILE_READ);
	if (len < 0)
		ereport(ERROR,
				(errcode_for_file_access(),
				 errmsg("could not read file \"%s\": %m", FilePathName(scratch->file))));
	memset(buffer->bytes + len, 0, CVG_SCRATCH_PAGE - len);
	buffer->page = page;
}

/*
 * Return the buffer that holds a page, after evicting another page and reading this one if needed.
 */
static PageBuffer *
get_page(CvgScratch *scratch, int64 page)
{
	int64		i = page % scratch->max_buffers;
	PageBuffer *buffer;

	Assert(page >= 0);
	if (i >= scratch->nbuffers)
	{
		int64		n = Min(2 * i, scratch->max_buffers);

		scratch->buffers = repalloc(scratch->buffers, sizeof(PageBuffer) * n);
		memset(scratch->buffers + scratch->nbuffers, 0,
			   sizeof(PageBuffer) * (n - scratch->nbuffers));
		scratch->nbuffers = n;
	}
	buffer = &scratch->buffers[i];
	if (buffer->bytes == NULL)
		*buffer = (PageBuffer) {MemoryContextAlloc(scratch->mcxt, CVG_SCRATCH_PAGE), -1};
	if (buffer->page != page)
	{
		if (buffer->dirty)
			write_page(scratch, buffer);
		read_page(scratch, buffer, page);
	}
	return buffer;
}

void
cvg_scratch_read(CvgScratch *scratch, int64 offset, void *to, Size len)
{
	for (Size done = 0, n; done < len; done += n, offset += n)
	{
		PageBuffer *buffer = get_page(scratch, offset / CVG_SCRATCH_PAGE);

		n = Min(len - done, CVG_SCRATCH_PAGE - offset % CVG_SCRATCH_PAGE);
		memcpy((char *) to + done, buffer->bytes + offset % CVG_SCRATCH_PAGE, n);
	}
}

void
cvg_scratch_write(CvgScratch *scratch, int64 offset, const void *from, Size len)
{
	for (Size done = 0, n; done < len; done += n, offset += n)
	{
		PageBuffer *buffer = get_page(scratch, offset / CVG_SCRATCH_PAGE);

		n = Min(len - done, CVG_SCRATCH_PAGE - offset % CVG_SCRATCH_PAGE);
		memcpy(buffer->bytes + offset % CVG_SCRATCH_PAGE, (const char *) from + done, n);
		buffer->dirty = true;
	}
}
