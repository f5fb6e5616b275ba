/*-------------------------------------------------------------------------
 *
 * temp_file.h
 *	  Named temporary files that outlive a transaction or a process, but not the server.
 *
 * A file is addressed by its path, so any process of the server can open it.  The exception is
 * cvg_temp_file_of_transaction(), which returns one of the server's ordinary temporary files.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_TEMP_FILE_H
#define CVG_BACKEND_TEMP_FILE_H

#include "node/compat.h"

#include "core/base/base.h"
#include "storage/fd.h"

/*
 * Open an ordinary temporary file that belongs to the top transaction, and so survives a rollback
 * to a savepoint.  Close it before the commit.
 */
extern File cvg_temp_file_of_transaction(void);

/* Write the path of this database's temporary file with this name into MAXPGPATH bytes. */
extern void cvg_temp_file_format(char *path, const char *name);

/* Return the size of a file, or 0 if it does not exist. */
extern int64 cvg_temp_file_size(const char *path);

/* Write bytes at an offset, and create the file if necessary.  A failure is an ERROR. */
extern void cvg_temp_file_write(const char *path, int64 offset, CvgSlice bytes);

/* Write like cvg_temp_file_write(), but return false with errno set if the I/O fails. */
extern bool cvg_temp_file_try_write(const char *path, int64 offset, CvgSlice bytes);

/* Read exactly len bytes at an offset.  Returns false with errno set if the I/O fails. */
extern bool cvg_temp_file_try_read(const char *path, int64 offset, void *into, size_t len);

/*
 * Remove the files, of all databases, whose name begins with "kind" and that have not been written
 * for more than age_s seconds.
 */
extern void cvg_temp_files_sweep(const char *kind, int age_s);

/* Remove a file if it exists.  A failure is only logged. */
extern void cvg_temp_file_remove(const char *path);

#endif							/* CVG_BACKEND_TEMP_FILE_H */
