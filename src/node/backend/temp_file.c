/*-------------------------------------------------------------------------
 *
 * temp_file.c
 *	  Named temporary files that outlive a transaction or a process, but not the server.
 *
 * The files are in the server's directory for temporary files and have the server's prefix, so a
 * restart removes them and backups leave them out.  They are never synced.  Each call opens and
 * closes the file, so there is nothing to release after an error.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "commands/tablespace.h"
#include "common/file_utils.h"
#include "miscadmin.h"
#include "node/backend/temp_file.h"
#include "storage/fd.h"
#include "utils/resowner.h"
#include "utils/wait_event.h"

#define DIRECTORY	"base/" PG_TEMP_FILES_DIR
#define PREFIX		PG_TEMP_FILE_PREFIX "_converge_"

File
cvg_temp_file_of_transaction(void)
{
	ResourceOwner owner = CurrentResourceOwner;
	File		file;

	Assert(TopTransactionResourceOwner != NULL);
	PrepareTempTablespaces();
	CurrentResourceOwner = TopTransactionResourceOwner;
	file = OpenTemporaryFile(false);
	CurrentResourceOwner = owner;
	return file;
}

void
cvg_temp_file_format(char *path, const char *name)
{
	snprintf(path, MAXPGPATH, DIRECTORY "/" PREFIX "%s_%u", name, MyDatabaseId);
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

/*
 * Close a file after a read or write has failed with "result", and leave the cause in errno.  A
 * result of 0 has set no errno, so "otherwise" is used then.
 */
static void
close_failed(int fd, ssize_t result, int otherwise)
{
	int			saved = result < 0 ? errno : otherwise;

	(void) CloseTransientFile(fd);
	errno = saved;
}

bool
cvg_temp_file_try_write(const char *path, int64 offset, CvgSlice bytes)
{
	int			fd = OpenTransientFile(path, O_WRONLY | O_CREAT | PG_BINARY);
	size_t		done = 0;

	if (fd < 0 && errno == ENOENT)
	{
		(void) MakePGDirectory(DIRECTORY);	/* a failure shows at the next step */
		fd = OpenTransientFile(path, O_WRONLY | O_CREAT | PG_BINARY);
	}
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
	return fd >= 0 && CloseTransientFile(fd) == 0;
}

void
cvg_temp_file_write(const char *path, int64 offset, CvgSlice bytes)
{
	if (!cvg_temp_file_try_write(path, offset, bytes))
		ereport(ERROR,
				(errcode_for_file_access(),
				 errmsg("could not write to file \"%s\": %m", path)));
}

bool
cvg_temp_file_try_read(const char *path, int64 offset, void *into, size_t len)
{
	int			fd = OpenTransientFile(path, O_RDONLY | PG_BINARY);
	size_t		done = 0;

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
	return fd >= 0 && CloseTransientFile(fd) == 0;
}

void
cvg_temp_file_remove(const char *path)
{
	if (unlink(path) != 0 && errno != ENOENT)
		ereport(LOG,
				(errcode_for_file_access(),
				 errmsg("could not remove file \"%s\": %m", path)));
}

void
cvg_temp_files_sweep(const char *kind, int age_s)
{
	DIR		   *dir = AllocateDir(DIRECTORY);
	struct dirent *de;

	while (dir != NULL && (de = ReadDirExtended(dir, DIRECTORY, LOG)) != NULL)
	{
		char		path[MAXPGPATH * 2];
		struct stat st;

		if (strncmp(de->d_name, PREFIX, strlen(PREFIX)) != 0 ||
			strncmp(de->d_name + strlen(PREFIX), kind, strlen(kind)) != 0)
			continue;
		snprintf(path, sizeof(path), DIRECTORY "/%s", de->d_name);
		if (stat(path, &st) == 0 && time(NULL) - st.st_mtime > age_s)
			cvg_temp_file_remove(path);
	}
	(void) FreeDir(dir);
}
