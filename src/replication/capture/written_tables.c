/*-------------------------------------------------------------------------
 *
 * written_tables.c
 *	  The tables whose rows this transaction has captured.
 *
 * A transaction may turn out to be a migration only after it has written rows, so all keep this
 * list.  schema/turns/sides.c reads it before the commit.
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

void
cvg_written_update(const CvgDescriptor *desc, const int *columns, int n)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

	Assert(list_member_ptr(written, last));
	if (last->descriptor != desc->hash)
	{
		bms_free(last->listed);
		last->listed = NULL;
		last->descriptor = desc->hash;
	}
	for (int i = 0; i < n; i++)
	{
		String	   *name;

		if (bms_is_member(columns[i], last->listed))
			continue;
		last->listed = bms_add_member(last->listed, columns[i]);
		name = makeString(cvg_slice_string(desc->columns[columns[i]].name));
		if (!list_member(last->updated, name))
			last->updated = lappend(last->updated, name);
		else
		{
			pfree(name->sval);
			pfree(name);
		}
	}
	MemoryContextSwitchTo(old);
}

List *
cvg_written_tables(void)
{
	return written;
}

/* Forget the tables, whose memory goes with the transaction. */
void
cvg_written_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(written != NIL);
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
