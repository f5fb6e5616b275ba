/*-------------------------------------------------------------------------
 *
 * written_tables.c
 *	  The tables whose rows this transaction has captured.
 *
 * A transaction may turn out to be a migration only after it has written rows, so all keep this
 * list.  schema/turns/deeds.c reads it before the commit.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/varlena.h"
#include "nodes/value.h"
#include "replication/capture/written_tables.h"
#include "steps.h"
#include "utils/memutils.h"

/* Of CvgWrittenTable, in the order of their first writes; in TopTransactionContext. */
static List *written = NIL;

/* See cvg_written_commits(). */
static uint64 ncommits = 0;

/* The one that was noted last; valid only until its change is logged. */
static CvgWrittenTable *last = NULL;

/* Return the entry of a table, which is added if there is none. */
static CvgWrittenTable *
entry_for(Oid rootid, bool by_statement)
{
	CvgWrittenTable *table;
	MemoryContext old;

	for (int i = list_length(written) - 1; i >= 0; i--)
	{
		table = list_nth(written, i);
		if (table->rootid == rootid && table->by_statement == by_statement)
			return table;
	}
	old = MemoryContextSwitchTo(TopTransactionContext);
	table = palloc_object(CvgWrittenTable);
	*table = (CvgWrittenTable) {rootid, by_statement, GetCurrentSubTransactionId()};
	written = lappend(written, table);
	MemoryContextSwitchTo(old);
	return table;
}

void
cvg_written_note(Oid rootid, bool by_statement, CvgOp op)
{
	last = entry_for(rootid, by_statement);
	last->has_inserted |= op == CVG_OP_INSERT;
	last->has_deleted |= op == CVG_OP_DELETE;
}

/* Add the names of table->columns to a list of String that may have some of them, and return it. */
static List *
add_names(List *names, const CvgWrittenTable *table)
{
	for (int i = 0; i < MaxTupleAttributeNumber; i++)
	{
		if (table->columns[i / BITS_PER_BYTE] >> i % BITS_PER_BYTE & 1)
			names = list_append_unique(names,
									   makeString(cvg_slice_string(table->desc->columns[i].name)));
	}
	return names;
}

void
cvg_written_update(const CvgDescriptor *desc, const int *columns, int n)
{
	Assert(list_member_ptr(written, last));
	if (unlikely(last->desc != NULL && last->desc->hash != desc->hash))
	{
		MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

		last->earlier = add_names(last->earlier, last);
		memset(last->columns, 0, sizeof(last->columns));
		MemoryContextSwitchTo(old);
	}
	last->desc = desc;
	for (int i = 0; i < n; i++)
		last->columns[columns[i] / BITS_PER_BYTE] |= 1 << columns[i] % BITS_PER_BYTE;
}

List *
cvg_written_columns(const CvgWrittenTable *table)
{
	return add_names(list_copy(table->earlier), table);
}

List *
cvg_written_tables(void)
{
	return written;
}

uint64
cvg_written_commits(void)
{
	return ncommits;
}

/* Count a commit, and forget the tables, whose memory goes with the transaction. */
void
cvg_written_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(written != NIL);
	ncommits += written != NIL && end == CVG_COMMITTED;
	written = NIL;
}

/* Forget the tables that only a subtransaction has written which is rolled back. */
void
cvg_written_subxact(SubXactEvent event, SubTransactionId own, SubTransactionId parent)
{
	while (event == SUBXACT_EVENT_ABORT_SUB && written != NIL &&
		   ((CvgWrittenTable *) llast(written))->subxact >= own)
		written = list_delete_last(written);
}
