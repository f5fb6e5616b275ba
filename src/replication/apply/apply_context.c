/*-------------------------------------------------------------------------
 *
 * apply_context.c
 *	  Switching to the role that a change is applied as, and describing errors during apply.
 *
 * Anything that may run users' code (input functions of domains, defaults, CHECKs, triggers) runs
 * as the table's owner, in a security-restricted operation whose settings are rolled back
 * afterwards.  Queued triggers are fired before we return to our own role.  A deferred trigger
 * cannot be fired there and is an error, because at commit it would run as superuser.
 *
 * If the table has such code, it gets the owner's settings, such as search_path
 * (node/sql/user_settings.c), for as long as changes to that table follow each other.  If the
 * code then fails to find a name, our error context callback explains why.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "lib/stringinfo.h"
#include "node/backend/errors.h"
#include "node/catalog/meta.h"
#include "node/sql/receiver_settings.h"
#include "replication/apply/apply_int.h"
#include "storage/merge/unit_value.h"
#include "storage/value/key_text.h"
#include "utils/builtins.h"

/* Errors show this many bytes of a key value. */
#define KEY_TEXT_LEN	200

static CvgAsOwner paused;		/* what cvg_owner_resume() restores */

/*
 * What the error context names: the current change and its map, or NULL; and whether AFTER triggers
 * are being fired.
 */
static const CvgChange *context_change = NULL;
static CvgMap *context_map = NULL;
static bool context_triggers = false;

/* ----------------------------------------------------------------
 *		Error context
 * ----------------------------------------------------------------
 */

/*
 * Append one encoded key value to a message.  Text and integers are readable, and other types are
 * shown in hex.  No function of the type is called, since we are reporting an error.
 */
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

/* Return the key of a change as text, for a message. */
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

/*
 * Error context callback of apply: name the entry, table and key that an error is about, and add a
 * detail or hint for some known causes.  "arg" is the CvgApply.
 */
void
cvg_apply_error_context(void *arg)
{
	CvgApply   *ap = arg;
	const CvgDescriptor *desc = context_map != NULL ? context_map->desc : NULL;
	int			code = geterrcode();

	/* a command that has failed may have been meant to create what is missing */
	if (ap->command_error != NULL &&
		(code == ERRCODE_UNDEFINED_TABLE || code == ERRCODE_UNDEFINED_COLUMN ||
		 code == ERRCODE_INVALID_OBJECT_DEFINITION))
		errdetail("An earlier replicated command failed on this node: %s", ap->command_error);
	if (context_triggers && code == ERRCODE_INSUFFICIENT_PRIVILEGE)
		errhint("A deferred trigger that fires for replicated changes (ENABLE ALWAYS or REPLICA) "
				"cannot run with the privileges of the table owner. "
				"Make it not deferrable, or enable it for local changes only.");

	/* this goes into the detail and not the hint, because converge.stat_peers shows the detail */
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

/* Return the qualified and quoted name of a descriptor's table, palloc'ed. */
char *
cvg_descriptor_table_name(const CvgDescriptor *desc)
{
	return quote_qualified_identifier(cvg_slice_string(desc->schema),
									  cvg_slice_string(desc->table));
}

/*
 * Does this describe converge.commands or converge.notes?  Their rows are DDL commands and messages
 * about them, which apply acts on as they arrive.
 */
bool
cvg_descriptor_is_commands(const CvgDescriptor *desc)
{
	return cvg_slice_eq(desc->schema, cvg_slice_cstring(CVG_SCHEMA)) &&
		(cvg_slice_eq(desc->table, cvg_slice_cstring("commands")) ||
		 cvg_slice_eq(desc->table, cvg_slice_cstring("notes")));
}

/*
 * Fill *site with the table and the change that the current error is about, as far as they are
 * known.  An error in queued triggers or in a batch of inserts has a table, but no single change.
 */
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

	/* could the change be stored for a retry?  Not if it is DDL, or asking the peer has failed */
	site->movable = !ap->fetching && !cvg_descriptor_is_commands(desc);
	site->merging = ap->merging;
	if (change != NULL)
	{
		site->op = change->op;
		site->key_len = cvg_key_pack(desc, change, site->key, sizeof(site->key));
	}
}

/* Set the change that the error context names, and its map.  With NULL it names only the entry. */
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

/* In a receiver, put the settings of a table's owner into effect until cvg_owner_leave(). */
static void
pin_owner_settings(CvgApply *ap, CvgStore *store)
{
	bool		has_money = false;

	Assert(ap->owner_of == store);
	for (int i = 0; i < store->info->desc->ncolumns; i++)
		has_money |= store->info->columns[i].codec.base == CASHOID;
	cvg_pin_receiver_settings(&ap->outer.nest, RelationGetNamespace(store->rel), has_money);
	cvg_pin_setting(&ap->outer.nest, false, "row_security", "on");
}

/*
 * Switch to the owner of a table, in a security-restricted operation, and start to queue AFTER
 * triggers.  Does nothing if we work on that table already; any other table is left first.
 */
void
cvg_owner_enter(CvgApply *ap, CvgStore *store)
{
	bool		is_receiver = ap->fetch != NULL;

	if (ap->owner_of == store)
		return;
	cvg_owner_leave(ap);
	ap->owner_of = store;
	ap->outer = cvg_as_owner_of(store->rel, is_receiver ? CVG_NO_SETTINGS : CVG_SETTINGS_IF_CODE);
	if (is_receiver && store->runs_code)
		pin_owner_settings(ap, store);
	AfterTriggerBeginQuery();
}

/*
 * Fire the queued AFTER triggers, and return to our own role and settings.  Does nothing if we are
 * not working as a table's owner.
 */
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

/*
 * Switch to our own role and settings until cvg_owner_resume(), without firing the queued triggers.
 * cvg_codec_enter() sets the fixed search_path, DateStyle and so on that we work under.
 */
void
cvg_owner_pause(CvgApply *ap)
{
	GetUserIdAndSecContext(&paused.user, &paused.security);
	SetUserIdAndSecContext(ap->outer.user, ap->outer.security);
	paused.nest = cvg_codec_enter();
}

/* Switch back to the table's owner after cvg_owner_pause(). */
void
cvg_owner_resume(CvgApply *ap)
{
	Assert(ap->owner_of != NULL);
	cvg_codec_leave(paused.nest);
	SetUserIdAndSecContext(paused.user, paused.security);
}
