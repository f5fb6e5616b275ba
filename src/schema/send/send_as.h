/*-------------------------------------------------------------------------
 *
 * send_as.h
 *	  Sending a command that nobody has issued, so that other nodes do what happens here.
 *
 * All functions need a transaction and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_SEND_AS_H
#define CVG_SCHEMA_SEND_SEND_AS_H

#include "node/compat.h"

/* Why a command has not been sent.  The hint may be NULL. */
typedef struct CvgUnsent
{
	const char *why;
	const char *hint;
} CvgUnsent;

/*
 * Sends a command of the given role, unless some node would not run it.  Returns NULL if it is
 * sent.  "created" lists the objects (ObjectAddress *) that exist here, and that it creates there.
 */
extern CvgUnsent *cvg_send_as(Oid role, const char *text, List *created);

/* ERROR: a command cannot be replicated.  The hint may be NULL. */
pg_noreturn extern void cvg_refuse_command(const char *detail, const char *hint);

#endif							/* CVG_SCHEMA_SEND_SEND_AS_H */
