/*-------------------------------------------------------------------------
 *
 * dump.c
 *	  Security labels that carry our metadata through pg_dump.
 *
 * Our tables refer to users' tables by OID, which means nothing in another database.  So a column's
 * strategy is also kept in a security label, which pg_dump includes even when it dumps a single
 * table, and which follows a rename.  converge.replicate() reads the labels if the table has no
 * strategies.
 *
 * The change logs of other nodes, which a restored node goes on to apply, may hold transactions
 * that are older than the dump, and that use columns and names which the dump no longer has.  A
 * table's label records its former columns and names (schema/history/history.c), and a type's label
 * its former members (storage/value/typeform.c).
 *
 * The labels cannot be restored without the extension, so they are dropped with it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/indexing.h"
#include "catalog/objectaddress.h"
#include "catalog/pg_seclabel.h"
#include "catalog/pg_type.h"
#include "commands/event_trigger.h"
#include "commands/extension.h"
#include "commands/seclabel.h"
#include "node/backend/errors.h"
#include "node/catalog/dump.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/sql_objects.h"
#include "steps.h"
#include "utils/builtins.h"

#define PROVIDER	"pg_converge"
#define HISTORY		"history "

/*
 * Parse a column's label, which has the form "TIMESTAMP REPLICA_ID STRATEGY".  Returns false if it
 * is malformed.  The slices point into the label.
 */
static bool
parse_label(const char *label, CvgSlice *strategy, CvgSlice *set_by, CvgStamp *set_at)
{
	char	   *replica;
	char	   *rest;

	*set_at = strtoll(label, &replica, 10);
	rest = *replica == ' ' ? strchr(replica + 1, ' ') : NULL;
	if (*set_at <= 0 || rest == NULL || rest[1] == '\0')
		return false;
	*set_by = cvg_slice(replica + 1, rest - replica - 1);
	*strategy = cvg_slice_cstring(rest + 1);
	return cvg_replica_id_valid(*set_by);
}

/*
 * Parse the label of a table or type, which is "history " followed by hexadecimal digits, into
 * palloc'ed bytes.  Returns false if it is malformed.
 */
bool
cvg_dump_parse_history(const char *label, CvgSlice *bytes)
{
	size_t		skip = strlen(HISTORY);
	size_t		len = strlen(label);
	char	   *out;

	if (strncmp(label, HISTORY, skip) != 0 || (len - skip) % 2 != 0 ||
		strspn(label + skip, "0123456789abcdef") != len - skip)
		return false;
	out = palloc(len / 2);
	*bytes = cvg_slice(out, hex_decode(label + skip, len - skip, out));
	return true;
}

/*
 * Refuse a SECURITY LABEL command that cannot be part of restoring a dump.  The label must be well
 * formed, and be for a type or for a table that is not replicated: we maintain the labels of
 * replicated tables ourselves.  This is our label provider's callback.
 */
static void
check_label(const ObjectAddress *object, const char *label)
{
	CvgSlice	bytes;
	CvgSlice	set_by;
	CvgStamp	set_at;
	bool		valid = label == NULL ||
		(object->objectSubId == 0 ? cvg_dump_parse_history(label, &bytes) :
									parse_label(label, &bytes, &set_by, &set_at));

	if (creating_extension || (object->classId == TypeRelationId && valid))
		return;
	/* cvg_registered_root() is valid for a replicated table and for its partitions */
	if (object->classId != RelationRelationId || !valid ||
		(cvg_extension_exists() && OidIsValid(cvg_registered_root(object->objectId))))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("security labels of pg_converge can only be set by restoring a dump"),
				 errhint("Use converge.set_strategy().")));
}

/* Delete all our security labels in this database. */
static void
forget_labels(void)
{
	Relation	rel = table_open(SecLabelRelationId, RowExclusiveLock);
	SysScanDesc scan = systable_beginscan(rel, InvalidOid, false, NULL, 0, NULL);
	HeapTuple	tuple;

	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		bool		isnull;
		Datum		provider = heap_getattr(tuple, Anum_pg_seclabel_provider, RelationGetDescr(rel),
											&isnull);

		if (strcmp(TextDatumGetCString(provider), PROVIDER) == 0)
			CatalogTupleDelete(rel, &tuple->t_self);
	}
	systable_endscan(scan);
	table_close(rel, RowExclusiveLock);
}

/*
 * Register our label provider if this is a SECURITY LABEL command that names it.
 *
 * SECURITY LABEL without FOR only works while there is a single provider.  To stay out of other
 * providers' way, we register only when a command names us, as dumps do.
 */
static void
register_provider(const Node *stmt)
{
	static bool registered = false;
	const char *provider = IsA(stmt, SecLabelStmt) ? ((const SecLabelStmt *) stmt)->provider : NULL;

	if (registered || provider == NULL || strcmp(provider, PROVIDER) != 0)
		return;
	register_label_provider(PROVIDER, check_label);
	registered = true;
}

/*
 * The event trigger at the start of SECURITY LABEL.  Where the library is not preloaded, that may
 * be the first command of a session of pg_restore, which our hook has not seen.
 */
CVG_FUNCTION(label_start)
{
	if (!CALLED_AS_EVENT_TRIGGER(fcinfo))
		ereport(ERROR,
				(errcode(ERRCODE_E_R_I_E_EVENT_TRIGGER_PROTOCOL_VIOLATED),
				 errmsg("function converge_internal.label_start() can only be called as an event "
						"trigger")));
	register_provider(((EventTriggerData *) fcinfo->context)->parsetree);
	PG_RETURN_NULL();
}

/*
 * Accept our labels, and delete them after a command that has dropped the extension.  This is a
 * step of our ProcessUtility hook (src/steps.c).
 */
void
cvg_dump_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	bool		may_drop_us = (IsA(stmt, DropStmt) || IsA(stmt, DropOwnedStmt)) &&
		IsTransactionState() && cvg_sql_objects().release >= 0;

	register_provider(stmt);
	/* run the statement */
	cvg_utility_go_on(u);
	if (!may_drop_us)
		return;
	CommandCounterIncrement();
	if (cvg_sql_objects().release < 0)
		forget_labels();
}

void
cvg_dump_label(Oid relid, AttrNumber attnum, CvgSlice strategy, CvgSlice set_by, CvgStamp set_at)
{
	ObjectAddress column = {RelationRelationId, relid, attnum};

	SetSecurityLabel(&column, PROVIDER,
					 psprintf(INT64_FORMAT " %.*s %.*s", set_at, CVG_SLICE_ARGS(set_by),
							  CVG_SLICE_ARGS(strategy)));
}

bool
cvg_dump_read_label(Oid relid, AttrNumber attnum, CvgSlice *strategy, CvgSlice *set_by,
					CvgStamp *set_at)
{
	ObjectAddress column = {RelationRelationId, relid, attnum};
	char	   *label = GetSecurityLabel(&column, PROVIDER);

	return label != NULL && parse_label(label, strategy, set_by, set_at);
}

char *
cvg_dump_label_strategy(const char *label)
{
	CvgSlice	strategy;
	CvgSlice	set_by;
	CvgStamp	set_at;

	return parse_label(label, &strategy, &set_by, &set_at) ? cvg_slice_string(strategy) : NULL;
}

void
cvg_dump_label_history(Oid catalog, Oid object, CvgSlice bytes)
{
	ObjectAddress address = {catalog, object, 0};
	char	   *hex = palloc0(bytes.len * 2 + 1);

	(void) hex_encode((const char *) bytes.data, bytes.len, hex);
	SetSecurityLabel(&address, PROVIDER, psprintf(HISTORY "%s", hex));
}

void
cvg_dump_forget_label(Oid relid, AttrNumber attnum)
{
	SetSecurityLabel(&(ObjectAddress) {RelationRelationId, relid, attnum}, PROVIDER, NULL);
}

void
cvg_dump_forget_history(Oid catalog, Oid object)
{
	ObjectAddress address = {catalog, object, 0};

	SetSecurityLabel(&address, PROVIDER, NULL);
}

bool
cvg_dump_read_history(Oid catalog, Oid object, CvgSlice *bytes)
{
	ObjectAddress address = {catalog, object, 0};
	char	   *label = GetSecurityLabel(&address, PROVIDER);

	return label != NULL && cvg_dump_parse_history(label, bytes);
}

char *
cvg_dump_edit_histories(const char *script, CvgSlice (*fn) (CvgSlice bytes))
{
	static const char statement[] = "\nSECURITY LABEL FOR " PROVIDER " ON ";
	static const char label[] = " IS '" HISTORY;
	StringInfoData out;

	initStringInfo(&out);
	for (const char *at; (at = strstr(script, statement)) != NULL;)
	{
		bool		is_table = strncmp(at + strlen(statement), "TABLE ", strlen("TABLE ")) == 0;
		const char *digits = is_table ? strstr(at, label) : NULL;
		const char *end = digits != NULL ? digits + strlen(label) : at + 1;
		size_t		len = digits != NULL ? strspn(end, "0123456789abcdef") : 0;
		CvgSlice	bytes;

		appendBinaryStringInfo(&out, script, (int) (end - script));
		script = end;
		if (len == 0 || !cvg_dump_parse_history(psprintf(HISTORY "%.*s", (int) len, end), &bytes))
			continue;
		bytes = fn(bytes);
		enlargeStringInfo(&out, (int) (2 * bytes.len));
		out.len += (int) hex_encode((const char *) bytes.data, bytes.len, out.data + out.len);
		script += len;
	}
	appendStringInfoString(&out, script);
	return out.data;
}
