/*-------------------------------------------------------------------------
 *
 * conversions.c
 *	  The conversions of stored data that the frozen update scripts ask for.
 *
 * Four scripts call a C function that converts what their predecessor has stored.  The SQL objects
 * are outdated at that moment (node/catalog/sql_objects.h), so this library cannot work on them.
 * The function therefore only notes its conversion as *due*.  That runs in the same transaction,
 * once the objects have reached the floor: at the start of the next script, or else at the commit.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/arming.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/replicated.h"
#include "node/catalog/sql_objects.h"
#include "node/sql/internal_schema.h"
#include "schema/ddl/ddl.h"
#include "schema/ids/ids.h"
#include "steps.h"
#include "upgrade/stored_formats/conversions.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* Record the definitions of the users' tables, of which 0.1.0 kept no history. */
static void
note_users_tables(void)
{
	List	   *tables = NIL;

	foreach_oid(relid, cvg_registered_tables())
	{
		if (!cvg_is_own_schema(get_rel_namespace(relid)))
			tables = lappend_oid(tables, relid);
	}
	cvg_note_definitions_of(tables);
}

typedef void (*ConversionFn) (void);

/* In the order of their scripts. */
static const ConversionFn conversions[] = {
	note_users_tables, cvg_name_key_columns, cvg_ids_list_sequences, cvg_convert_old_keys
};

/* For each, the transaction or subtransaction in which it is due.  A rollback thus ends that. */
static TransactionId due_in[lengthof(conversions)];

/* Note that a conversion is due. */
static Datum
make_due(ConversionFn conversion)
{
	for (int i = 0; i < lengthof(conversions); i++)
	{
		if (conversions[i] == conversion)
			due_in[i] = GetCurrentTransactionId();
	}
	cvg_arm(CVG_ON_DDL);
	PG_RETURN_VOID();
}

/* Is any conversion due? */
static bool
any_is_due(void)
{
	for (int i = 0; i < lengthof(conversions); i++)
	{
		if (TransactionIdIsCurrentTransactionId(due_in[i]))
			return true;
	}
	return false;
}

/* Run the conversions that are due. */
static void
run_due(void)
{
	Assert(cvg_extension_exists());
	for (int i = 0; i < lengthof(conversions); i++)
	{
		if (!TransactionIdIsCurrentTransactionId(due_in[i]))
			continue;
		PushActiveSnapshot(GetTransactionSnapshot());
		conversions[i] ();
		PopActiveSnapshot();
		CommandCounterIncrement();
		due_in[i] = InvalidTransactionId;
	}
}

void
cvg_conversions_begin_script(void)
{
	/* the script that creates the extension has made no table yet */
	cvg_script_begins(OidIsValid(cvg_relation_named(CVG_SCHEMA, "node")));
	if (cvg_extension_exists())
		run_due();
}

/* Run the conversions of an update that has stopped early.  ERROR if that was below the floor. */
void
cvg_conversions_before_commit(void)
{
	CVG_ASSERT_ARMED(any_is_due());
	if (!any_is_due())
		return;
	if (cvg_extension_exists())
		run_due();
	else if (cvg_objects_are_outdated() && cvg_has_been_node())
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot stop the update of extension \"pg_converge\" before version %s",
						cvg_release_name(CVG_FLOOR)),
				 errdetail("Its stored data could not be converted."),
				 errhint("Run ALTER EXTENSION pg_converge UPDATE without a version.")));
}

/* For the update from 0.1.0. */
CVG_FUNCTION(note_definitions)
{
	return make_due(note_users_tables);
}

/* For the update from 0.3.0. */
CVG_FUNCTION(name_key_columns)
{
	return make_due(cvg_name_key_columns);
}

/* For the update from 0.4.0. */
CVG_FUNCTION(list_sequences)
{
	return make_due(cvg_ids_list_sequences);
}

/* For the update from 0.8.0. */
CVG_FUNCTION(convert_old_keys)
{
	return make_due(cvg_convert_old_keys);
}
