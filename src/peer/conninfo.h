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
	CVG_CONNINFO_PASSWORD		/* holds a secret */
} CvgConninfoCheck;

/* Is the connection string valid, and free of secrets?  Never raises an error. */
extern CvgConninfoCheck cvg_conninfo_check(const char *conninfo);

#endif							/* CVG_PEER_CONNINFO_H */
