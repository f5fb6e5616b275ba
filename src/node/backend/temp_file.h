/*-------------------------------------------------------------------------
 *
 * temp_file.h
 *	  Named temporary files that outlive a transaction or a process, but not the server.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_TEMP_FILE_H
#define CVG_BACKEND_TEMP_FILE_H

#include "node/compat.h"

#include "core/base/base.h"
#include "storage/fd.h"

/* Open an ordinary temporary file that survives savepoints.  Close it before the commit. */
extern File cvg_temp_file_of_transaction(void);

/* The path of a file of this database: palloc'ed, or in a buffer of MAXPGPATH bytes. */
extern char *cvg_temp_file_path(const char *name);
extern void cvg_temp_file_format(char *path, const char *name);

/* Its size; 0 if it does not exist. */
extern int64 cvg_temp_file_size(const char *path);

/* Write at an offset, and create the file if necessary.  ERROR on failure. */
extern void cvg_temp_file_write(const char *path, int64 offset, CvgSlice bytes);

/* Read exactly len bytes.  False if the file does not exist; ERROR on any other failure. */
extern bool cvg_temp_file_read(const char *path, int64 offset, void *into, size_t len);

/* Like those two, but any failure returns false, with errno set. */
extern bool cvg_temp_file_try_write(const char *path, int64 offset, CvgSlice bytes);
extern bool cvg_temp_file_try_read(const char *path, int64 offset, void *into, size_t len);

/* Remove the files of all databases whose name begins with "kind", and that are so old. */
extern void cvg_temp_files_sweep(const char *kind, int age_s);

/* Remove it if it exists.  Never raises an error. */
extern void cvg_temp_file_remove(const char *path);

#endif							/* CVG_BACKEND_TEMP_FILE_H */
