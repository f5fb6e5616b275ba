/*-------------------------------------------------------------------------
 *
 * conninfo.h
 *	  Checking connection strings, taking them apart and putting them together.
 *
 * A connection string has two parts.  Its location says where a database is, and may be told to
 * other nodes.  Its login is everything else: user, files, TLS.  That never comes from another
 * node.  All results are palloc'ed in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_CONNINFO_H
#define CVG_PEER_CONNINFO_H

#include "node/compat.h"

typedef enum CvgConninfoCheck
{
	CVG_CONNINFO_OK,
	CVG_CONNINFO_INVALID,
	CVG_CONNINFO_BAD_INBOUND,	/* begins with "inbound", and the rest is not just a user */
	CVG_CONNINFO_PASSWORD		/* holds a secret */
} CvgConninfoCheck;

/* Is the connection string valid, and free of secrets?  Never raises an error. */
extern CvgConninfoCheck cvg_conninfo_check(const char *conninfo);

/*
 * Does it have the form "inbound user=ROLE", for a peer that connects to us and cannot be connected
 * to?  Then the role is copied into NAMEDATALEN bytes.  Never raises an error.
 */
extern bool cvg_conninfo_inbound_role(const char *conninfo, char *role);

/* The entry of an inbound peer that connects as this role; palloc'ed. */
extern char *cvg_conninfo_inbound(const char *role);

/* The value of one option; NULL if the string does not set it, or is invalid. */
extern char *cvg_conninfo_option(const char *conninfo, const char *keyword);

/* The role that libpq logs in as; NULL if a connection service file decides. */
extern char *cvg_conninfo_user(const char *conninfo);

/* The location alone; NULL if the string is invalid, or leaves it to a connection service file. */
extern char *cvg_conninfo_location(const char *conninfo);

/* The location of the first string with the login of the second. */
extern char *cvg_conninfo_combine(const char *location, const char *login);

/* Why libpq rejects the string, without quoting it; NULL if it is valid. */
extern char *cvg_conninfo_problem(const char *conninfo);

#endif							/* CVG_PEER_CONNINFO_H */
