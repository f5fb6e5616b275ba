/*-------------------------------------------------------------------------
 *
 * send_as.h
 *	  Sending a generated DDL command in the name of another role, without running it here.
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
 * Send a command of the given role, unless some node would not run it.  Returns NULL if it is sent,
 * and otherwise why not.  "created" lists the objects (ObjectAddress *) that already exist here,
 * and that the command creates on the other nodes.
 */
extern CvgUnsent *cvg_send_as(Oid role, const char *text, List *created);

/* Tell the user why a command has run on this node only.  The hint may be NULL. */
extern void cvg_report_local(const char *why, const char *hint);

/* Raise the ERROR "cannot replicate this command", with this detail.  The hint may be NULL. */
pg_noreturn extern void cvg_refuse_command(const char *detail, const char *hint);

#endif							/* CVG_SCHEMA_SEND_SEND_AS_H */
