/*-------------------------------------------------------------------------
 *
 * conninfo.h
 *	  Checking the connection strings in converge.peers.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_CONNINFO_H
#define CVG_PEER_CONNINFO_H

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

#endif							/* CVG_PEER_CONNINFO_H */
