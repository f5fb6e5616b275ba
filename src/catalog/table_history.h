/*-------------------------------------------------------------------------
 *
 * table_history.h
 *	  Former names of replicated tables (converge.table_history) and of dropped ones (gone_tables).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_TABLE_HISTORY_H
#define CVG_CATALOG_TABLE_HISTORY_H

#include "compat.h"

#include "core/gossip/tables.h"

/* All names of a table, in the current context; returns their number. */
extern int	cvg_history_names(Oid rootid, CvgPastName **names);
extern void cvg_history_forget_names(Oid rootid);
extern void cvg_history_add_name(Oid rootid, const CvgPastName *name);

/* Record the table's current name.  Returns true if it is new for this table. */
extern bool cvg_history_note_name(Oid rootid, const CvgPastName *name);

/* A table's number among those that had its current name; the setter adopts it from another node. */
extern int	cvg_history_table_number(Oid rootid);
extern void cvg_history_set_table_number(Oid rootid, int number);

/* Permanently number the existing records, once descriptors start to carry the numbers. */
extern void cvg_history_count_tables(void);

/* Record that the table was dropped or unreplicated. */
extern void cvg_history_end(Oid rootid);

typedef struct CvgPastTable
{
	Oid			relid;
	bool		replicated;		/* it still is, perhaps under another name */
	CvgStamp	gone;			/* otherwise, since when it is not */
} CvgPastTable;

/* Find the table meant by a name and number (cvg_numbered_name()), even if it was renamed; false if there is none. */
extern bool cvg_history_table(CvgSlice schema, CvgSlice table, CvgPastTable *past);

/* The OID of such a table if it is replicated.  Otherwise the first returns InvalidOid, and the second fails. */
extern Oid	cvg_history_oid(CvgSlice schema, CvgSlice table);
extern Oid	cvg_replicated_table(CvgSlice schema, CvgSlice table);

/* Record as dropped a table that only other nodes ever had. */
extern void cvg_history_pass_over(CvgSlice schema, CvgSlice table, CvgStamp since, CvgPastTable *past);

/* Count skipped changes to a table that is gone. */
extern void cvg_history_passed(Oid rootid, int64 changes);

/* Was the table unreplicated here?  *missed is set to the number of changes skipped since. */
extern bool cvg_history_left(Oid rootid, int64 *missed);

/* Did a table with this name stop being replicated here?  The name may be in use again. */
extern bool cvg_gone_was_here(CvgSlice schema, CvgSlice table);

/* The current time, as a stamp. */
extern CvgStamp cvg_history_now(void);

#endif							/* CVG_CATALOG_TABLE_HISTORY_H */
