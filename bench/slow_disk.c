/*
 * slow_disk.c: a library for LD_PRELOAD that gives a server's tables the latency of a network
 * volume, on a machine that has all their files in memory.  SlowDisk.pm builds and controls it.
 *
 * It models a small page cache over a disk that serves any number of reads at once.  A block stays
 * in the cache until as many others have come in as the cache holds.  Reading a block that is not
 * there takes the latency.  posix_fadvise() starts such a read and returns at once, and the block
 * after the one that a process has just read costs nothing, as with the kernel's readahead.
 * Writes, system catalogs and everything but the main forks of relations are not delayed.
 *
 * The processes of a server share the file that SLOW_DISK names.  Its entries are written without
 * locks: a lost update costs one read.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define BLOCK_BYTES			8192
#define ENTRY_BITS			19
#define FIRST_USER_FILE		16384

typedef struct Entry
{
	uint64_t	block;			/* a hash of the path, plus the block number */
	int64_t		arrival;		/* Disk.arrivals when it came into the cache */
	int64_t		ready_us;
} Entry;

/* SlowDisk.pm knows the order of the first five fields. */
typedef struct Disk
{
	int64_t		latency_us;		/* 0: the disk is as fast as it is */
	int64_t		cache_blocks;
	int64_t		arrivals;
	int64_t		waited;			/* reads that took the whole latency */
	int64_t		announced;		/* reads that posix_fadvise() started */
	Entry		entries[1 << ENTRY_BITS];
} Disk;

static Disk *disk;

__attribute__((constructor)) static void
map_disk(void)
{
	const char *path = getenv("SLOW_DISK");
	int			fd = path != NULL ? open(path, O_RDWR) : -1;
	void	   *memory = MAP_FAILED;

	if (fd < 0)
		return;
	if (ftruncate(fd, sizeof(Disk)) == 0)
		memory = mmap(NULL, sizeof(Disk), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	disk = memory != MAP_FAILED ? memory : NULL;
	close(fd);
}

static int64_t
clock_us(void)
{
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
	return (int64_t) now.tv_sec * 1000000 + now.tv_nsec / 1000;
}

/* The identity of the block at an offset of a file; 0 if the file is not delayed. */
static uint64_t
identify(int fd, off_t offset)
{
	char		link[40];
	char		path[1024];
	const char *name;
	ssize_t		len;
	uint64_t	hash = 0;

	if (disk == NULL || disk->latency_us == 0)
		return 0;
	snprintf(link, sizeof(link), "/proc/self/fd/%d", fd);
	len = readlink(link, path, sizeof(path) - 1);
	if (len <= 0)
		return 0;
	path[len] = '\0';
	name = strrchr(path, '/');
	if (strstr(path, "/base/") == NULL || strchr(name, '_') != NULL ||
		atol(name + 1) < FIRST_USER_FILE)
		return 0;
	for (ssize_t i = 0; i < len; i++)
		hash = hash * 131 + (unsigned char) path[i];
	return (hash << 20) + 1 + (uint64_t) offset / BLOCK_BYTES;
}

/* Bring a block into the cache, and return when it is there.  A miss adds to *counter. */
static int64_t
load(uint64_t block, int64_t latency_us, int64_t *counter)
{
	Entry	   *entry = &disk->entries[block * UINT64_C(0xD6E8FEB86659FD93) >> (64 - ENTRY_BITS)];

	if (entry->block != block || disk->arrivals - entry->arrival >= disk->cache_blocks)
	{
		*entry = (Entry) {block, __sync_add_and_fetch(&disk->arrivals, 1), clock_us() + latency_us};
		if (counter != NULL)
			__sync_add_and_fetch(counter, 1);
	}
	return entry->ready_us;
}

static void
await_read(int fd, off_t offset)
{
	static uint64_t previous;
	uint64_t	block = identify(fd, offset);
	int64_t		left_us;

	if (block == 0)
		return;
	left_us = block == previous + 1 ? load(block, 0, NULL) :
		load(block, disk->latency_us, &disk->waited);
	left_us -= clock_us();
	previous = block;
	if (left_us > 0)
		usleep((useconds_t) left_us);
}

/* The function of the C library that one of ours replaces. */
#define ORIGINAL(name) \
	static typeof(name) *original; \
	if (original == NULL) \
		original = dlsym(RTLD_NEXT, #name)

ssize_t
pread(int fd, void *buffer, size_t size, off_t offset)
{
	ORIGINAL(pread);
	await_read(fd, offset);
	return original(fd, buffer, size, offset);
}

ssize_t
preadv(int fd, const struct iovec *buffers, int count, off_t offset)
{
	ORIGINAL(preadv);
	await_read(fd, offset);
	return original(fd, buffers, count, offset);
}

ssize_t
pwrite(int fd, const void *buffer, size_t size, off_t offset)
{
	uint64_t	block = identify(fd, offset);

	ORIGINAL(pwrite);
	if (block != 0)
		(void) load(block, 0, NULL);
	return original(fd, buffer, size, offset);
}

int
posix_fadvise(int fd, off_t offset, off_t size, int advice)
{
	uint64_t	block = advice == POSIX_FADV_WILLNEED ? identify(fd, offset) : 0;

	ORIGINAL(posix_fadvise);
	if (block == 0)
		return original(fd, offset, size, advice);
	for (off_t i = 0; i < size / BLOCK_BYTES; i++)
		(void) load(block + i, disk->latency_us, &disk->announced);
	return 0;
}
