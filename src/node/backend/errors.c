/*-------------------------------------------------------------------------
 *
 * errors.c
 *	  The SQLSTATE of a core status, and errors that several files raise.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/errors.h"

int
cvg_errcode_input(CvgStatus status)
{
	switch (status)
	{
		case CVG_E_SYNTAX:
		case CVG_E_DUPLICATE:
		case CVG_E_BAD_ID:
			return ERRCODE_INVALID_TEXT_REPRESENTATION;
		case CVG_E_TRUNCATED:
		case CVG_E_TRAILING:
		case CVG_E_VERSION:
		case CVG_E_MALFORMED:
		case CVG_E_NOT_CANONICAL:
		case CVG_E_CHECKSUM:
			return ERRCODE_INVALID_BINARY_REPRESENTATION;
		case CVG_E_OVERFLOW:
			return ERRCODE_NUMERIC_VALUE_OUT_OF_RANGE;
		case CVG_E_LIMIT:
			return ERRCODE_PROGRAM_LIMIT_EXCEEDED;
		case CVG_E_FORBIDDEN:
			return ERRCODE_INVALID_PARAMETER_VALUE;
		case CVG_OK:
			break;
	}
	return ERRCODE_INTERNAL_ERROR;
}

void
cvg_strong_random(void *buf, size_t len)
{
	if (!pg_strong_random(buf, len))
		ereport(ERROR,
				(errcode(ERRCODE_INTERNAL_ERROR),
				 errmsg("could not generate random values")));
}

void
cvg_report_not_trigger(const char *function)
{
	ereport(ERROR,
			(errcode(ERRCODE_E_R_I_E_TRIGGER_PROTOCOL_VIOLATED),
			 errmsg("function converge.%s() can only be called as a trigger", function)));
}

void
cvg_report_no_relation(Oid relid)
{
	ereport(ERROR,
			(errcode(ERRCODE_UNDEFINED_TABLE),
			 errmsg("relation with OID %u does not exist", relid)));
}

void
cvg_report_not_replicated(const char *table, const char *hint)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("table \"%s\" is not replicated", table),
			 hint != NULL ? errhint("%s", hint) : 0));
}

void
cvg_end_peer_session(void)
{
	ereport(FATAL,
			(errcode(ERRCODE_ADMIN_SHUTDOWN),
			 errmsg("terminating peer connection because a command requires exclusive access to the database")));
}

void
cvg_report_stable_too_large(void)
{
	ereport(ERROR,
			(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
			 errmsg("stable clock has too many entries")));
}

void
cvg_report_damaged_state(void)
{
	ereport(ERROR,
			(errcode(ERRCODE_DATA_CORRUPTED),
			 errmsg("row metadata is damaged")));
}
