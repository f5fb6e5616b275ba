/*-------------------------------------------------------------------------
 *
 * load_states.h
 *	  The row states of a table that a first copy fills in bulk (load_rows.c).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_LOAD_STATES_H
#define CVG_COPY_LOAD_STATES_H

#include "node/compat.h"

#include "core/row/state_pack.h"
#include "storage/table/relinfo.h"

/* The states of the rows that one transaction loads into a relation. */
typedef struct CvgLoadedStates
{
	CvgRel	   *rel;
	MemoryContext mcxt;			/* holds the rows until they are stored */
	CvgPackRow *rows;
	int			n;				/* rows in use */
	int			max;			/* rows allocated */
} CvgLoadedStates;

extern void cvg_loaded_states_add(CvgLoadedStates *states, TupleTableSlot *slot, CvgSlice state);
extern void cvg_loaded_states_store(CvgLoadedStates *states);
extern bool cvg_loaded_states_pack(Oid relid);
extern void cvg_loaded_states_release(void);

#endif							/* CVG_COPY_LOAD_STATES_H */
