/*-------------------------------------------------------------------------
 *
 * conninfo.h
 *	  Checking connection strings, taking them apart and putting them together.
 *
 * We regard a connection string as having two parts.  Its location says where a database is, and
 * may be passed to other nodes.  Its login is everything else: user, files, TLS options.  The login
 * never comes from another node.
 *
 * An inbound peer, which connects to us and cannot be connected to, has "inbound user=ROLE" in
 * place of a connection string.  For converge.auto_join, that may have a dbname too.  A branch
 * (core/log/subset.h) is an inbound peer with the word "branch" in place of "inbound".
 *
 * All results are palloc'ed in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_CONNINFO_H
#define CVG_PEER_CONNINFO_H

#include "node/compat.h"

/* The result of cvg_conninfo_check(). */
typedef enum CvgConninfoCheck
{
	CVG_CONNINFO_OK,
	CVG_CONNINFO_INVALID,		/* libpq cannot parse it */
	CVG_CONNINFO_BAD_INBOUND,	/* begins with "inbound", and the rest is not just a user */
	CVG_CONNINFO_PASSWORD		/* contains a password or another secret */
} CvgConninfoCheck;

/* Check that a connection string is valid, and contains no secret.  Never raises an error. */
extern CvgConninfoCheck cvg_conninfo_check(const char *conninfo);

/*
 * Does the string have the form "inbound user=ROLE"?  If so, the role is copied to "role", which
 * has NAMEDATALEN bytes.  Never raises an error.
 */
extern bool cvg_conninfo_inbound_role(const char *conninfo, char *role);

/* Does the string begin with the word "branch"? */
extern bool cvg_conninfo_is_branch(const char *conninfo);

/* Return the string "inbound user=ROLE" for this role, quoted if necessary. */
extern char *cvg_conninfo_inbound(const char *role);

/* Return a connection string with these options. */
extern char *cvg_conninfo_make(const char *host, const char *port, const char *dbname,
							   const char *user);

/* Return the value of one option, or NULL if the string does not set it or is invalid. */
extern char *cvg_conninfo_option(const char *conninfo, const char *keyword);

/*
 * Return the role that a string logs in as, which may be libpq's default.  Returns NULL if that is
 * left to a connection service file.
 */
extern char *cvg_conninfo_user(const char *conninfo);

/*
 * Return the database that a string names, which may be libpq's default; NULL if that is unknown.
 */
extern char *cvg_conninfo_database(const char *conninfo);

/*
 * Return the location part of a string.  Returns NULL if the string is invalid, has no location, or
 * leaves the host to a connection service file.
 */
extern char *cvg_conninfo_location(const char *conninfo);

/* Return a connection string with the location of the first string and the login of the second. */
extern char *cvg_conninfo_combine(const char *location, const char *login);

/*
 * Return why libpq rejects a string, or NULL if it is valid.  The message quotes no part of the
 * string that could be a password.
 */
extern char *cvg_conninfo_problem(const char *conninfo);

#endif							/* CVG_PEER_CONNINFO_H */
