/*-------------------------------------------------------------------------
 *
 * scratch.c
 *	  An array of bytes for one transaction, which may be larger than its memory.
 *
 * Each page has one place in memory, its number modulo the number of places.  The file is made
 * when two pages first want the same place.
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

typedef struct Place
{
	char	   *bytes;			/* NULL until it is used */
	int64		page;			/* -1: none */
	bool		dirty;
} Place;

struct CvgScratch
{
	MemoryContext mcxt;			/* has this, too */
	Place	   *places;
	int64		nplaces;		/* allocated so far */
	int64		max_places;
	File		file;			/* 0: there is none */
};

CvgScratch *
cvg_scratch_create(MemoryContext mcxt, double memory)
{
	MemoryContext own = AllocSetContextCreate(mcxt, "pg_converge scratch array", 0,
											  ALLOCSET_DEFAULT_INITSIZE, MAX_BLOCK_BYTES);
	CvgScratch *scratch = MemoryContextAllocZero(own, sizeof(CvgScratch));

	scratch->mcxt = own;
	scratch->places = MemoryContextAllocZero(own, sizeof(Place));
	scratch->nplaces = 1;
	/* an odd number, so that the pages of a binary search do not all want one place */
	scratch->max_places = (int64) (Min(memory, (double) PG_INT32_MAX) / CVG_SCRATCH_PAGE) | 1;
	return scratch;
}

void
cvg_scratch_free(CvgScratch *scratch)
{
	if (scratch->file != 0)
		FileClose(scratch->file);
	MemoryContextDelete(scratch->mcxt);
}

/* Write a page to the file.  It is no query's data, so temp_file_limit does not apply. */
static void
write_page(CvgScratch *scratch, Place *place)
{
	if (scratch->file == 0)
		scratch->file = cvg_temp_file_of_transaction();
	cvg_temp_file_write(FilePathName(scratch->file), place->page * CVG_SCRATCH_PAGE,
						cvg_slice(place->bytes, CVG_SCRATCH_PAGE));
	place->dirty = false;
}

/* Read a page from the file.  One that was never written has zeroes. */
static void
read_page(CvgScratch *scratch, Place *place, int64 page)
{
	int			len = 0;

	place->page = -1;
	if (scratch->file != 0)
		len = FileRead(scratch->file, place->bytes, CVG_SCRATCH_PAGE, page * CVG_SCRATCH_PAGE,
					   WAIT_EVENT_BUFFILE_READ);
	if (len < 0)
		ereport(ERROR,
				(errcode_for_file_access(),
				 errmsg("could not read file \"%s\": %m", FilePathName(scratch->file))));
	memset(place->bytes + len, 0, CVG_SCRATCH_PAGE - len);
	place->page = page;
}

/* Return the place of a page, with the page in it. */
static Place *
get_page(CvgScratch *scratch, int64 page)
{
	int64		i = page % scratch->max_places;
	Place	   *place;

	if (i >= scratch->nplaces)
	{
		int64		n = Min(2 * i, scratch->max_places);

		scratch->places = repalloc(scratch->places, sizeof(Place) * n);
		memset(scratch->places + scratch->nplaces, 0, sizeof(Place) * (n - scratch->nplaces));
		scratch->nplaces = n;
	}
	place = &scratch->places[i];
	if (place->bytes == NULL)
		*place = (Place) {MemoryContextAlloc(scratch->mcxt, CVG_SCRATCH_PAGE), -1};
	if (place->page != page)
	{
		if (place->dirty)
			write_page(scratch, place);
		read_page(scratch, place, page);
	}
	return place;
}

void
cvg_scratch_read(CvgScratch *scratch, int64 offset, void *to, Size len)
{
	for (Size done = 0, n; done < len; done += n, offset += n)
	{
		Place	   *place = get_page(scratch, offset / CVG_SCRATCH_PAGE);

		n = Min(len - done, CVG_SCRATCH_PAGE - offset % CVG_SCRATCH_PAGE);
		memcpy((char *) to + done, place->bytes + offset % CVG_SCRATCH_PAGE, n);
	}
}

void
cvg_scratch_write(CvgScratch *scratch, int64 offset, const void *from, Size len)
{
	for (Size done = 0, n; done < len; done += n, offset += n)
	{
		Place	   *place = get_page(scratch, offset / CVG_SCRATCH_PAGE);

		n = Min(len - done, CVG_SCRATCH_PAGE - offset % CVG_SCRATCH_PAGE);
		memcpy(place->bytes + offset % CVG_SCRATCH_PAGE, (const char *) from + done, n);
		place->dirty = true;
	}
}
