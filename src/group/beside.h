/*-------------------------------------------------------------------------
 *
 * beside.h
 *	  What a joining node needs from its peer besides replicated rows.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_BESIDE_H
#define CVG_GROUP_BESIDE_H

#include "compat.h"

#include "peer/conn.h"

/* Request it.  The answer is palloc'ed, and empty if the peer runs an older release. */
extern CvgSlice cvg_beside_ask(CvgConn *conn, int timeout_ms);

/* Store it, in the transaction that copies the rows, with SPI connected. */
extern void cvg_beside_take(const char *peer, CvgSlice answer);

#endif							/* CVG_GROUP_BESIDE_H */
