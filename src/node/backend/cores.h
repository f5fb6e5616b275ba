/*-------------------------------------------------------------------------
 *
 * cores.h
 *	  How many cores the server may use.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_CORES_H
#define CVG_BACKEND_CORES_H

/* Return the number of cores that this process could keep busy when it first asked; at least 1. */
extern int	cvg_usable_cores(void);

#endif							/* CVG_BACKEND_CORES_H */
