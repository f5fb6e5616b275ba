/*-------------------------------------------------------------------------
 *
 * context.c
 *	  The role that a change is applied as, and the error context.
 *
 * Rights.  Whatever may run code of users (input functions of domains,
 * defaults, CHECKs, triggers) runs as the owner of the table, in a security-
 * restricted operation with settings rolled back afterwards; queued triggers
 * are fired before we are ourselves again.  A deferred trigger cannot be
 * fired there, and is an error: at commit it would run as superuser.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "apply/apply_int.h"
#include "catalog/pg_type.h"
#include "commands/trigger.h"
#include "errors.h"
#include "lib/stringinfo.h"
#include "miscadmin.h"
#include "past/commands.h"

/* As much of a key is shown in an error. */
#define KEY_TEXT_LEN	200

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
	else if ((type == INT2OID && len == 2) || ((type == INT4OID || type == INT8OID) && (len == 4 || len == 8)))
	{
		int64		v = (int8) p[0];

		for (size_t i = 1; i < len; i++)
			v = (int64) (((uint64) v << 8) | p[i]);
		appendStringInfo(out, INT64_FORMAT, v);
	}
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

/* Is something missing here that a command may have been to make? */
static bool
needs_definition(int sqlerrcode)
{
	return sqlerrcode == ERRCODE_UNDEFINED_TABLE || sqlerrcode == ERRCODE_UNDEFINED_COLUMN ||
		sqlerrcode == ERRCODE_INVALID_OBJECT_DEFINITION;
}

void
cvg_apply_error_context(void *arg)
{
	CvgApply   *ap = arg;
	const CvgDescriptor *desc = context_map != NULL ? context_map->desc : NULL;

	if (cvg_command_failure() != NULL && needs_definition(geterrcode()))
		errdetail("A command that came before it has failed here: %s", cvg_command_failure());
	if (context_triggers && geterrcode() == ERRCODE_INSUFFICIENT_PRIVILEGE)
		errhint("A deferred trigger that fires for replicated changes (ENABLE ALWAYS or REPLICA) cannot be run with the rights of the table's owner. Make it not deferrable, or let it fire for local changes only.");
	if (ap->owner_of != NULL)
		cvg_firing_explain();
	if (ap->joining)
	{
		if (desc != NULL)
			errcontext("taking over the rows of table \"%.*s.%.*s\"", CVG_SLICE_ARGS(desc->schema), CVG_SLICE_ARGS(desc->table));
	}
	else if (context_change == NULL || desc == NULL)
		errcontext("applying entry " INT64_FORMAT " of origin \"%.*s\"", ap->header.seq, CVG_SLICE_ARGS(ap->header.origin));
	else
		errcontext("applying entry " INT64_FORMAT " of origin \"%.*s\": %s of table \"%.*s.%.*s\"%s",
				   ap->header.seq, CVG_SLICE_ARGS(ap->header.origin),
				   context_change->op == CVG_OP_INSERT ? "INSERT" : context_change->op == CVG_OP_UPDATE ? "UPDATE" : "DELETE",
				   CVG_SLICE_ARGS(desc->schema), CVG_SLICE_ARGS(desc->table),
				   (desc->flags & CVG_DESC_KEYLESS) ? "" : psprintf(", key (%s)", key_text(context_change, context_map->store->info)));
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

void
cvg_owner_enter(CvgApply *ap, CvgStore *store)
{
	if (ap->owner_of == store)
		return;
	cvg_owner_leave(ap);
	ap->owner_of = store;
	ap->outer = cvg_as_owner_begin(store->info->owner);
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
}

void
cvg_owner_resume(CvgApply *ap)
{
	SetUserIdAndSecContext(ap->owner_of->info->owner,
						   ap->outer.security | SECURITY_LOCAL_USERID_CHANGE | SECURITY_RESTRICTED_OPERATION);
}
