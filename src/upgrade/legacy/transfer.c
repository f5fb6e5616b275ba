/*-------------------------------------------------------------------------
 *
 * transfer.c
 *	  Serving a snapshot to a joining node of 0.4.0, so that it can resume after a lost connection.
 *
 * A node that joins the group copies all rows, as the messages of converge.snapshot().  Here a
 * background worker calls that function for the node, and writes the messages, possibly compressed,
 * to a temporary file.  The node calls converge.transfer(), and whichever backend serves it at the
 * moment reads them from that file.  So a join still has one snapshot, however often the connection
 * breaks.  transfer_format.h has the format, and download.c is the joining node's side.
 *
 * The file is a ring buffer: the worker waits when it is a whole ring ahead of what the node has
 * confirmed.  It holds its snapshot and its table locks until the last message is written.  After
 * that it stays only to own the file and its slot in shared memory, both of which go when it exits.
 * It exits when the node begins to read the change log, asks for another transfer, or stops asking.
 *
 * cvg_serving describes the node that this process serves, as that node has introduced itself in
 * the handshake, converge.hello().  last_seq is the number of the last transaction in its change
 * log, which we must have before we take the snapshot.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <signal.h>

#include "core/base/compress.h"
#include "funcapi.h"
#include "mb/pg_wchar.h"
#include "node/backend/temp_file.h"
#include "node/backend/varlena.h"
#include "node/catalog/versions.h"
#include "node/peer/worker_main.h"
#include "node/shmem/member_slots.h"
#include "node/sql/release_snapshot.h"
#include "node/sql/try_catch.h"
#include "replication/serve/requester.h"
#include "replication/serve/serve.h"
#include "replication/serve/smart_stop.h"
#include "replication/serve/worker_call.h"
#include "storage/ipc.h"
#include "storage/lock.h"
#include "storage/log/attach.h"
#include "upgrade/legacy/transfer.h"
#include "upgrade/legacy/transfer_format.h"
#include "utils/guc.h"

#define MAX_TRANSFERS	8		/* at a time, of one database */

/* The size of the ring; temp_file_limit can lower it, but not below the size of two rows. */
#define RING_BYTES		(256 * 1024 * 1024)
#define ROW_BYTES		(32 * 1024)

/* A call ends after this much, so that the next one confirms it; or when nothing comes. */
#define CALL_BYTES		(16 * 1024 * 1024)
#define CALL_IDLE_US	(5 * USECS_PER_SEC)

/* How long the node may go without asking; and how long if a command waits for our locks. */
#define ABSENT_US		USECS_PER_HOUR
#define BLOCKING_US		(10 * USECS_PER_SEC)

/* The shared slot of one transfer, protected by CvgDb.lock.  The worker fills and clears it. */
typedef struct Transfer
{
	pid_t		pid;			/* of the worker; 0: the slot is free */
	Latch	   *worker;
	Latch	   *reader;			/* of the backend that has asked last */
	uint64		id;				/* chosen by the joining node */
	char		node_name[CVG_NAME_LEN];
	int64		ring;			/* size of the ring; byte n is at n % ring in the file */
	int64		written;		/* bytes that the worker has written in all */
	int64		confirmed;		/* bytes that the node has confirmed */
	int64		asked_at;		/* time of the last request, by cvg_boot_clock() */
	bool		complete;		/* the last message has been written */
	bool		canceled;
	int			sqlerrcode;		/* not 0: the worker has failed, and these say why */
	char		message[CVG_ERROR_LEN];
	char		detail[CVG_ERROR_LEN];
	char		hint[CVG_ERROR_LEN];
} Transfer;

/* The transfers of one database, in shared memory. */
typedef struct Transfers
{
	int			n;				/* slots in use; may be read without the lock */
	Transfer	slots[MAX_TRANSFERS];
} Transfers;

static CvgDbArea area = {"pg_converge transfers", sizeof(Transfers)};

/* Passed to the worker in bgw_extra. */
typedef struct WorkerArg
{
	uint64		id;
	int64		last_seq;
	int64		ring;
	Oid			role;
	int			member;			/* index of the node's slot */
	bool		compress;
	char		replica_id[CVG_NAME_LEN];
} WorkerArg;

StaticAssertDecl(sizeof(WorkerArg) <= BGW_EXTRALEN, "argument must fit");

void
cvg_transfer_init(void)
{
	cvg_db_area_add(&area);
}

/* Return the path of the file of a worker and transfer, palloc'ed. */
static char *
file_path(pid_t pid, uint64 id)
{
	return cvg_temp_file_path(psprintf("transfer_%d_" UINT64_FORMAT, (int) pid, id));
}

void
cvg_transfer_cancel(CvgDb *db, const char *node_name)
{
	Transfers  *all = cvg_db_area(&area, db);

	if (all->n == 0)
		return;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (Transfer *t = all->slots; t < all->slots + MAX_TRANSFERS; t++)
	{
		if (t->pid == 0 || t->canceled || strcmp(t->node_name, node_name) != 0)
			continue;
		t->canceled = true;
		(void) kill(t->pid, SIGINT);	/* it may be waiting for a lock */
	}
	LWLockRelease(&db->lock);
}

/* ----------------------------------------------------------------
 *		The worker
 * ----------------------------------------------------------------
 */

/* The state of the worker. */
typedef struct Writer
{
	CvgDb	   *db;
	WorkerArg	arg;
	Transfer   *slot;
	char	   *path;
	int64		written;		/* bytes written in all */
	CvgCompressor compressor;
	CvgBuf		frame;			/* buffer for a compressed message */
} Writer;

static Writer writer;			/* static, because the exit callback needs it */

/* Is the slot still ours?  It is cleared if the extension is dropped.  Under CvgDb.lock. */
static bool
owns_slot(const Writer *w)
{
	Assert(LWLockHeldByMe(&w->db->lock));
	return w->db->dboid == MyDatabaseId && w->slot->pid == MyProcPid;
}

/* Exit callback of the worker: free the slot, wake the reader, and remove the file. */
static void
writer_exit(int code, Datum arg)
{
	Writer	   *w = &writer;

	LWLockAcquire(&w->db->lock, LW_EXCLUSIVE);
	if (owns_slot(w))
	{
		if (w->slot->reader != NULL)
			SetLatch(w->slot->reader);
		w->slot->pid = 0;
		((Transfers *) cvg_db_area(&area, w->db))->n--;
	}
	LWLockRelease(&w->db->lock);
	cvg_temp_file_remove(w->path);
}

/*
 * Enter the transfer into a free slot, and set this process up as serving the joining node.
 * Returns false if no slot is free.
 */
static bool
take_slot(Writer *w)
{
	Transfers  *all = cvg_db_area(&area, w->db);

	LWLockAcquire(&w->db->lock, LW_EXCLUSIVE);
	strlcpy(cvg_serving.node_name, cvg_db_members(w->db)->slots[w->arg.member].node_name,
			CVG_NAME_LEN);
	for (Transfer *t = all->slots; t < all->slots + MAX_TRANSFERS && w->slot == NULL; t++)
	{
		if (t->pid != 0)
			continue;
		*t = (Transfer) {MyProcPid, MyLatch,.id = w->arg.id,.ring = w->arg.ring};
		t->asked_at = cvg_boot_clock();
		strlcpy(t->node_name, cvg_serving.node_name, CVG_NAME_LEN);
		all->n++;
		w->slot = t;
	}
	LWLockRelease(&w->db->lock);
	if (w->slot == NULL)
		return false;
	before_shmem_exit(writer_exit, (Datum) 0);
	strlcpy(cvg_serving.replica_id, w->arg.replica_id, CVG_NAME_LEN);

	/* converge.snapshot() requires the handshake, which the calling backend has seen */
	cvg_serving.greeted = true;
	return true;
}

/* Does somebody wait for a table that we have locked?  We only take AccessShareLock. */
static bool
blocks_somebody(void)
{
	LockData   *data = GetLockStatusData();
	LockInstanceData *end = data->locks + data->nelements;
	bool		blocks = false;

	for (LockInstanceData *waiter = data->locks; waiter < end; waiter++)
	{
		if (waiter->waitLockMode != AccessExclusiveLock)
			continue;
		for (LockInstanceData *held = data->locks; held < end; held++)
			blocks |= held->pid == MyProcPid &&
				memcmp(&held->locktag, &waiter->locktag, sizeof(LOCKTAG)) == 0;
	}
	pfree(data->locks);
	pfree(data);
	return blocks;
}

/*
 * Return how many bytes may be written to the ring now.  Exits the process if the transfer was
 * canceled, or if the node has not asked for too long.
 */
static int64
free_space_or_exit(Writer *w)
{
	bool		wanted;
	int64		confirmed;
	int64		absent_us;
	bool		blocking;

	LWLockAcquire(&w->db->lock, LW_SHARED);
	wanted = owns_slot(w) && !w->slot->canceled;
	confirmed = w->slot->confirmed;
	absent_us = cvg_boot_clock() - w->slot->asked_at;
	LWLockRelease(&w->db->lock);
	if (!wanted)
		proc_exit(0);
	blocking = absent_us > BLOCKING_US && w->written - confirmed == w->arg.ring &&
		blocks_somebody();
	if (blocking || absent_us > ABSENT_US)
	{
		ereport(LOG,
				(errmsg("pg_converge: discarding the snapshot for joining node \"%s\"",
						cvg_serving.node_name),
				 blocking ?
				 errdetail("The node has not read from it for %d s, and a command is waiting "
						   "for one of its tables.", (int) (absent_us / USECS_PER_SEC)) :
				 errdetail("The node has not read from it for %d s.",
						   (int) (absent_us / USECS_PER_SEC))));
		proc_exit(0);
	}
	return w->arg.ring - (w->written - confirmed);
}

/*
 * Publish how much is written and whether that is all, and wake the reader.  Unless error is NULL,
 * it is stored for the reader to raise.
 */
static void
publish(Writer *w, bool complete, const ErrorData *error)
{
	Transfer   *t = w->slot;

	LWLockAcquire(&w->db->lock, LW_EXCLUSIVE);
	if (owns_slot(w))
	{
		t->written = w->written;
		t->complete = complete;
		if (error != NULL)
		{
			t->sqlerrcode = error->sqlerrcode;
			strlcpy(t->message, error->message, CVG_ERROR_LEN);
			strlcpy(t->detail, error->detail != NULL ? error->detail : "", CVG_ERROR_LEN);
			strlcpy(t->hint, error->hint != NULL ? error->hint : "", CVG_ERROR_LEN);
		}
		if (t->reader != NULL)
			SetLatch(t->reader);
	}
	LWLockRelease(&w->db->lock);
}

/* Append to the ring, and wait for space if necessary. */
static void
write_bytes(Writer *w, CvgSlice bytes)
{
	while (bytes.len > 0)
	{
		int64		at = w->written % w->arg.ring;
		int64		space = free_space_or_exit(w);
		int64		n = Min(Min(space, w->arg.ring - at), (int64) bytes.len);

		if (n == 0)
		{
			(void) cvg_wait_latch(1000, CVG_WAIT_TRANSFER);
			continue;
		}
		cvg_temp_file_write(w->path, at, cvg_slice(bytes.data, n));
		bytes = cvg_slice(bytes.data + n, bytes.len - n);
		w->written += n;
		publish(w, false, NULL);
	}
}

/* Append one message of the snapshot to the ring, preceded by its length.  A CvgCallRowFn. */
static void
write_message(CvgSlice message, void *arg)
{
	Writer	   *w = arg;
	CvgBuf		length = cvg_new_buf();

	cvg_buf_reset(&w->frame);
	if (w->arg.compress && cvg_compress(&w->compressor, message, &w->frame))
		message = cvg_buf_slice(&w->frame);
	cvg_put_u32(&length, (uint32) message.len);
	write_bytes(w, cvg_buf_slice(&length));
	write_bytes(w, message);
	cvg_buf_free(&length);
}

/* Write the whole snapshot, with the privileges of the joining node's role.  A CvgAttemptFn. */
static void
write_snapshot(void *arg)
{
	Writer	   *w = arg;
	CvgBuf		request = cvg_new_buf();

	w->frame = cvg_new_buf();
	cvg_worker_become(w->arg.role);
	cvg_join_request_encode(&(CvgJoinRequest) {false, w->arg.last_seq}, &request);
	cvg_worker_call("converge.snapshot", cvg_buf_slice(&request), write_message, w);
}

void
cvg_transfer_main(Datum arg)
{
	Writer	   *w = &writer;
	ErrorData  *error;

	memcpy(&w->arg, MyBgworkerEntry->bgw_extra, sizeof(w->arg));
	cvg_worker_start(DatumGetObjectId(arg));
	cvg_worker_session(false);
	w->db = cvg_db_find(MyDatabaseId);
	w->path = file_path(MyProcPid, w->arg.id);
	if (w->db == NULL || !take_slot(w))
		proc_exit(0);
	error = cvg_worker_attempt(write_snapshot, w);
	HOLD_CANCEL_INTERRUPTS();
	cvg_compressor_free(&w->compressor);
	publish(w, error == NULL, error);

	/* keep the file and the slot until free_space_or_exit() ends the process */
	for (;;)
	{
		(void) free_space_or_exit(w);
		(void) cvg_wait_latch(1000, CVG_WAIT_TRANSFER);
	}
}

/* ----------------------------------------------------------------
 *		The function
 * ----------------------------------------------------------------
 */

/* The state of one call of converge.transfer(). */
typedef struct Reader
{
	CvgDb	   *db;
	CvgTransferRequest req;
	int64		offset;			/* of the next byte to be sent */
	char	   *path;			/* NULL if the transfer was not found */
	bool		no_worker;		/* the transfer could not be started */
	bool		ended;			/* the last row has been returned */
} Reader;

/*
 * Copy the slot of the requested transfer to *copy, and store in it the offset that the node has
 * confirmed.  Returns false if there is no such transfer, or if its ring does not cover the offset.
 */
static bool
visit_transfer(const Reader *r, Transfer *copy)
{
	Transfers  *all = cvg_db_area(&area, r->db);
	bool		found = false;

	LWLockAcquire(&r->db->lock, LW_EXCLUSIVE);
	for (Transfer *t = all->slots; t < all->slots + MAX_TRANSFERS && !found; t++)
	{
		found = t->pid != 0 && !t->canceled && t->id == r->req.id &&
			strcmp(t->node_name, cvg_serving.node_name) == 0 &&
			t->confirmed <= r->req.offset && r->offset <= t->written;
		if (!found)
			continue;
		if (t->confirmed < r->req.offset)
			SetLatch(t->worker);
		t->confirmed = r->req.offset;
		t->asked_at = cvg_boot_clock();
		t->reader = MyLatch;
		*copy = *t;
	}
	LWLockRelease(&r->db->lock);
	return found;
}

/* Start a worker in place of any earlier one for the node; false if none can be started. */
static bool
start_transfer(const Reader *r, Transfer *copy)
{
	WorkerArg	arg = {r->req.id, r->req.last_seq, RING_BYTES, GetUserId(), cvg_serving.member};
	BackgroundWorker worker;
	BackgroundWorkerHandle *handle;
	pid_t		pid;

	cvg_transfer_cancel(r->db, cvg_serving.node_name);
	if (temp_file_limit >= 0)
		arg.ring = Min(RING_BYTES, Max(temp_file_limit * INT64CONST(1024), 2 * ROW_BYTES));
	arg.compress = r->req.compress;
	strlcpy(arg.replica_id, cvg_serving.replica_id, CVG_NAME_LEN);
	cvg_worker_init(&worker, "cvg_transfer_main", "transfer", cvg_serving.node_name, MyDatabaseId);
	memcpy(worker.bgw_extra, &arg, sizeof(arg));
	if (!RegisterDynamicBackgroundWorker(&worker, &handle))
		return false;
	while (!visit_transfer(r, copy))
	{
		if (GetBackgroundWorkerPid(handle, &pid) == BGWH_STOPPED)
			return false;
		(void) cvg_wait_latch(5, CVG_WAIT_TRANSFER);
	}
	return true;
}

/* Check the request, and find or start its transfer.  The result is in the current context. */
static Reader *
begin_reading(CvgSlice request)
{
	Reader	   *r = palloc0_object(Reader);
	Transfer	t;
	bool		found;

	r->db = cvg_db();
	cvg_check_peer("transfer");

	/* a smart shutdown must not wait for this session */
	cvg_smart_stop_mark();
	cvg_check_request(cvg_transfer_request_decode(request, &r->req), "request for a transfer");

	/* ERROR without a handshake, or if this database serves nobody now */
	cvg_check_greeted("transfer");
	cvg_check_serving(r->db, true);
	r->offset = r->req.offset;
	found = visit_transfer(r, &t);
	if (!found && r->offset == 0)
	{
		found = start_transfer(r, &t);
		r->no_worker = !found;
	}
	if (found)
		r->path = file_path(t.pid, t.id);
	return r;
}

/* Return a copy of a truncated string, without a last character that was cut in two. */
static char *
whole_characters(const char *text)
{
	return pnstrdup(text, pg_encoding_verifymbstr(GetDatabaseEncoding(), text, strlen(text)));
}

/* Raise the worker's error as our own.  The transfer is of no use after that. */
static void
report_failure(const Reader *r, const Transfer *t)
{
	Assert(t->sqlerrcode != 0);
	cvg_transfer_cancel(r->db, t->node_name);
	ereport(ERROR,
			(errcode(t->sqlerrcode),
			 errmsg_internal("%s", whole_characters(t->message)),
			 t->detail[0] != '\0' ? errdetail_internal("%s", whole_characters(t->detail)) : 0,
			 t->hint[0] != '\0' ? errhint("%s", whole_characters(t->hint)) : 0));
}

/* Return the row that ends the answer, which consists of one CvgTransferRow letter. */
static bytea *
last_row(Reader *r, uint8 letter)
{
	r->ended = true;
	return (bytea *) DatumGetPointer(cvg_varlena_copy(cvg_slice(&letter, 1)));
}

/* Return a row with the next bytes from the file, or CVG_TRANSFER_GONE if they are lost. */
static bytea *
read_row(Reader *r, Transfer *t)
{
	int64		at = r->offset % t->ring;
	int64		n = Min(Min(t->written - r->offset, t->ring - at), ROW_BYTES);
	bytea	   *row = palloc(VARHDRSZ + 1 + n);

	Assert(r->offset < t->written);
	SET_VARSIZE(row, VARHDRSZ + 1 + n);
	VARDATA(row)[0] = CVG_TRANSFER_BYTES;

	/* if another call has confirmed more meanwhile, what we have read may be overwritten */
	if (!cvg_temp_file_read(r->path, at, VARDATA(row) + 1, n) || !visit_transfer(r, t))
		return last_row(r, CVG_TRANSFER_GONE);
	r->offset += n;
	return row;
}

/* Wait for the next row of the answer; NULL if the call is to end. */
static bytea *
next_row(Reader *r)
{
	int64		idle_until = cvg_boot_clock() + CALL_IDLE_US;
	Transfer	t;

	while (r->path != NULL && visit_transfer(r, &t))
	{
		if (t.sqlerrcode != 0)
			report_failure(r, &t);
		if (t.complete && r->offset == t.written)
			return last_row(r, CVG_TRANSFER_COMPLETE);
		if (r->offset - r->req.offset >= Min(CALL_BYTES, t.ring / 2))
			return NULL;
		if (r->offset < t.written)
			return read_row(r, &t);
		if (cvg_boot_clock() >= idle_until)
			return NULL;

		/* send the rows so far to the node before we sleep */
		cvg_requester->flush();
		(void) cvg_wait_latch(1000, CVG_WAIT_TRANSFER);
	}
	return last_row(r, r->no_worker ? CVG_TRANSFER_NO_WORKER : CVG_TRANSFER_GONE);
}

/* converge.transfer(request): return the snapshot's bytes from the requested offset, as rows. */
CVG_FUNCTION(transfer)
{
	FuncCallContext *funcctx;
	Reader	   *r;
	bytea	   *row;

	if (SRF_IS_FIRSTCALL())
	{
		MemoryContext old;

		funcctx = SRF_FIRSTCALL_INIT();
		old = MemoryContextSwitchTo(funcctx->multi_call_memory_ctx);
		funcctx->user_fctx = begin_reading(cvg_datum_slice(PG_GETARG_DATUM(0)));
		MemoryContextSwitchTo(old);
	}
	funcctx = SRF_PERCALL_SETUP();
	r = funcctx->user_fctx;

	/* we may wait for long, so do not hold back vacuum with the statement's snapshot */
	cvg_snapshot_give_back(fcinfo);
	row = r->ended ? NULL : next_row(r);
	if (row == NULL)
		SRF_RETURN_DONE(funcctx);
	SRF_RETURN_NEXT(funcctx, PointerGetDatum(row));
}
