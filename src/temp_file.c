/*-------------------------------------------------------------------------
 *
 * temp_file.c
 *	  Named temporary files that outlive a transaction or a process, but not the server.
 *
 * They are in the server's directory for temporary files and have its prefix, so a restart removes
 * them and backups leave them out.  They are never synced.  Each call opens and closes the file, so
 * there is nothing to release after an error.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/pg_tablespace_d.h"
#include "common/file_utils.h"
#include "miscadmin.h"
#include "storage/fd.h"
#include "temp_file.h"
#include "utils/wait_event.h"

char *
cvg_temp_file_path(const char *name)
{
	char		directory[MAXPGPATH];

	TempTablespacePath(directory, DEFAULTTABLESPACE_OID);
	(void) MakePGDirectory(directory);	/* a failure shows when the file is written */
	return psprintf("%s/%s_converge_%u_%s", directory, PG_TEMP_FILE_PREFIX, MyDatabaseId, name);
}

int64
cvg_temp_file_size(const char *path)
{
	struct stat st;

	if (stat(path, &st) == 0)
		return st.st_size;
	if (errno != ENOENT)
		ereport(ERROR,
				(errcode_for_file_access(),
				 errmsg("could not stat file \"%s\": %m", path)));
	return 0;
}

/* Close the file after a failed read or write, and keep errno, or set it if nothing was done. */
static void
close_failed(int fd, ssize_t result, int otherwise)
{
	int			saved = result < 0 ? errno : otherwise;

	(void) CloseTransientFile(fd);
	errno = saved;
}

void
cvg_temp_file_write(const char *path, int64 offset, CvgSlice bytes)
{
	int			fd = OpenTransientFile(path, O_WRONLY | O_CREAT | PG_BINARY);
	size_t		done = 0;

	while (fd >= 0 && done < bytes.len)
	{
		ssize_t		n;

		pgstat_report_wait_start(WAIT_EVENT_BUFFILE_WRITE);
		n = pwrite(fd, bytes.data + done, bytes.len - done, offset + done);
		pgstat_report_wait_end();
		if (n > 0)
			done += n;
		else if (n == 0 || errno != EINTR)
		{
			close_failed(fd, n, ENOSPC);
			fd = -1;
		}
	}
	if (fd < 0 || CloseTransientFile(fd) != 0)
		ereport(ERROR,
				(errcode_for_file_access(),
				 errmsg("could not write to file \"%s\": %m", path)));
}

bool
cvg_temp_file_read(const char *path, int64 offset, void *into, size_t len)
{
	int			fd = OpenTransientFile(path, O_RDONLY | PG_BINARY);
	size_t		done = 0;

	if (fd < 0 && errno == ENOENT)
		return false;
	while (fd >= 0 && done < len)
	{
		ssize_t		n;

		pgstat_report_wait_start(WAIT_EVENT_BUFFILE_READ);
		n = pread(fd, (char *) into + done, len - done, offset + done);
		pgstat_report_wait_end();
		if (n > 0)
			done += n;
		else if (n == 0 || errno != EINTR)
		{
			close_failed(fd, n, EIO);
			fd = -1;
		}
	}
	if (fd < 0 || CloseTransientFile(fd) != 0)
		ereport(ERROR,
				(errcode_for_file_access(),
				 errmsg("could not read file \"%s\": %m", path)));
	return true;
}

void
cvg_temp_file_remove(const char *path)
{
	if (unlink(path) != 0 && errno != ENOENT)
		ereport(LOG,
				(errcode_for_file_access(),
				 errmsg("could not remove file \"%s\": %m", path)));
}
