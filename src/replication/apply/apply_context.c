/*-------------------------------------------------------------------------
 *
 * apply_context.c
 *	  The role that a change is applied as, and the error context.
 *
 * Anything that may run users' code (input functions of domains, defaults, CHECKs, triggers) runs
 * as the table's owner, in a security-restricted operation whose settings are rolled back
 * afterwards.  Queued triggers are fired before we return to our own role.  A deferred trigger
 * cannot be fired there and is an error, because at commit it would run as superuser.
 *
 * If the table has such code, it gets the owner's settings (node/catalog/user_settings.c) for as
 * long as changes to that table follow each other.  Names that it does not find are explained here.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "lib/stringinfo.h"
#include "node/backend/errors.h"
#include "node/catalog/meta.h"
#include "node/catalog/receiver_settings.h"
#include "replication/apply/apply_int.h"
#include "schema/run/run_command.h"
#include "storage/merge/unit_value.h"
#include "storage/table/key_text.h"
#include "utils/builtins.h"

/* Errors show this many bytes of a key value. */
#define KEY_TEXT_LEN	200

static int	paused_nest = 0;	/* of our own settings, until cvg_owner_resume() */
static const CvgChange *context_change = NULL;
static CvgMap *context_map = NULL;
static bool context_triggers = false;

/* ----------------------------------------------------------------
 *		Error context
 * ----------------------------------------------------------------
 */

/* One key value for people, without calling any function of its type. */
static void
append_key_value(StringInfo out, const CvgValue *value, Oid type)
{
	const uint8 *p = value->bytes.data;
	size_t		len = value->bytes.len;

	if (value->kind == CVG_VALUE_TEXT || type == TEXTOID || type == VARCHAROID ||
		type == BPCHAROID)
		appendBinaryStringInfo(out, (const char *) p, Min(len, KEY_TEXT_LEN));
	else if ((type == INT2OID && len == 2) ||
			 ((type == INT4OID || type == INT8OID) && (len == 4 || len == 8)))
		appendStringInfo(out, INT64_FORMAT, cvg_sent_integer(value->bytes));
	else
	{
		appendStringInfoString(out, "\\x");
		for (size_t i = 0; i < len && i < KEY_TEXT_LEN; i++)
			appendStringInfo(out, "%02x", p[i]);
	}
}

static char *
key_text(const CvgChange *change, CvgRel *rel)
{
	StringInfoData out;

	initStringInfo(&out);
	for (int i = 0; i < change->nkeys; i++)
	{
		if (i > 0)
			appendStringInfoString(&out, ", ");
		append_key_value(&out, &change->keys[i],
						 rel->columns[rel->desc->keycols[i]].codec.base);
	}
	return out.data;
}

void
cvg_apply_error_context(void *arg)
{
	CvgApply   *ap = arg;
	const CvgDescriptor *desc = context_map != NULL ? context_map->desc : NULL;
	int			code = geterrcode();

	/* is something missing that the command was meant to create? */
	if (cvg_command_failure() != NULL &&
		(code == ERRCODE_UNDEFINED_TABLE || code == ERRCODE_UNDEFINED_COLUMN ||
		 code == ERRCODE_INVALID_OBJECT_DEFINITION))
		errdetail("An earlier replicated command failed on this node: %s", cvg_command_failure());
	if (context_triggers && code == ERRCODE_INSUFFICIENT_PRIVILEGE)
		errhint("A deferred trigger that fires for replicated changes (ENABLE ALWAYS or REPLICA) "
				"cannot run with the privileges of the table owner. "
				"Make it not deferrable, or enable it for local changes only.");

	/* this is the detail and not the hint, because stat_peers shows that */
	if (cvg_explain_user_path() != NULL &&
		(code == ERRCODE_UNDEFINED_TABLE || code == ERRCODE_UNDEFINED_FUNCTION ||
		 code == ERRCODE_UNDEFINED_OBJECT))
		errdetail("%s Schema-qualify the name, or use ALTER FUNCTION ... SET search_path.",
				  cvg_explain_user_path());
	if (ap->joining)
	{
		if (desc != NULL)
			errcontext("copying the rows of table \"%.*s.%.*s\"", CVG_SLICE_ARGS(desc->schema),
					   CVG_SLICE_ARGS(desc->table));
	}
	else if (context_triggers && ap->owner_of != NULL && !(ap->at_change && context_change != NULL))
		errcontext("applying entry " INT64_FORMAT
				   " of origin \"%.*s\": AFTER triggers of table \"%.*s.%.*s\"",
				   ap->header.seq, CVG_SLICE_ARGS(ap->header.origin),
				   CVG_SLICE_ARGS(ap->owner_of->info->desc->schema),
				   CVG_SLICE_ARGS(ap->owner_of->info->desc->table));
	else if (context_change == NULL || desc == NULL)
		errcontext("applying entry " INT64_FORMAT " of origin \"%.*s\"", ap->header.seq,
				   CVG_SLICE_ARGS(ap->header.origin));
	else
		errcontext("applying entry " INT64_FORMAT
				   " of origin \"%.*s\": %s of table \"%.*s.%.*s\"%s",
				   ap->header.seq, CVG_SLICE_ARGS(ap->header.origin),
				   cvg_op_name(context_change->op), CVG_SLICE_ARGS(desc->schema),
				   CVG_SLICE_ARGS(desc->table),
				   (desc->flags & CVG_DESC_KEYLESS) ?
					   "" :
					   psprintf(", key (%s)", key_text(context_change, context_map->store->info)));
}

char *
cvg_descriptor_table_name(const CvgDescriptor *desc)
{
	return quote_qualified_identifier(cvg_slice_string(desc->schema),
									  cvg_slice_string(desc->table));
}

bool
cvg_descriptor_is_commands(const CvgDescriptor *desc)
{
	return cvg_slice_eq(desc->schema, cvg_slice_cstring(CVG_SCHEMA)) &&
		(cvg_slice_eq(desc->table, cvg_slice_cstring("commands")) ||
		 cvg_slice_eq(desc->table, cvg_slice_cstring("notes")));
}

/* Queued triggers and batches of inserts belong to a table, but to no single change. */
void
cvg_context_error_site(const CvgApply *ap, CvgErrorSite *site)
{
	const CvgDescriptor *desc = NULL;
	const CvgChange *change = NULL;

	memset(site, 0, sizeof(*site));
	if (ap->at_change)
	{
		change = &ap->change;
		desc = ap->descs[change->descriptor];
	}
	else if (context_change != NULL && !context_triggers)
	{
		change = context_change;
		desc = context_map->desc;
	}
	else if (ap->owner_of != NULL)
		desc = ap->owner_of->info->desc;
	if (desc == NULL)
		return;
	strlcpy(site->table, cvg_descriptor_table_name(desc), sizeof(site->table));
	site->movable = !ap->fetching && !cvg_descriptor_is_commands(desc);
	site->merging = ap->merging;
	if (change != NULL)
	{
		site->op = change->op;
		site->key_len = cvg_key_pack(desc, change, site->key, sizeof(site->key));
	}
}

void
cvg_apply_context(const CvgChange *change, CvgMap *map)
{
	context_change = change;
	context_map = map;
	context_triggers = false;
}

/* ----------------------------------------------------------------
 *		The table's owner
 * ----------------------------------------------------------------
 */

static void
pin_owner_settings(CvgApply *ap, CvgStore *store)
{
	Oid			schema = RelationGetNamespace(store->rel);
	bool		has_money = false;

	if (ap->fetch == NULL)		/* the manager */
	{
		cvg_pin_user_settings(&ap->outer.nest, schema);
		return;
	}
	for (int i = 0; i < store->info->desc->ncolumns; i++)
		has_money |= store->info->columns[i].codec.base == CASHOID;
	cvg_pin_receiver_settings(&ap->outer.nest, schema, has_money);
}

void
cvg_owner_enter(CvgApply *ap, CvgStore *store)
{
	if (ap->owner_of == store)
		return;
	cvg_owner_leave(ap);
	ap->owner_of = store;
	ap->outer = cvg_as_owner_of_all_rows(store->info->owner);
	if (store->runs_code)
		pin_owner_settings(ap, store);
	AfterTriggerBeginQuery();
}

void
cvg_owner_leave(CvgApply *ap)
{
	if (ap->owner_of == NULL)
		return;
	context_triggers = true;
	AfterTriggerEndQuery(ap->owner_of->estate);
	context_triggers = false;
	cvg_as_owner_end(&ap->outer);
	ap->owner_of = NULL;
}

void
cvg_owner_pause(CvgApply *ap)
{
	SetUserIdAndSecContext(ap->outer.user, ap->outer.security);
	paused_nest = cvg_codec_enter();
}

void
cvg_owner_resume(CvgApply *ap)
{
	cvg_codec_leave(paused_nest);
	SetUserIdAndSecContext(ap->owner_of->info->owner,
						   ap->outer.security | SECURITY_LOCAL_USERID_CHANGE |
							   SECURITY_RESTRICTED_OPERATION);
}
