/*-------------------------------------------------------------------------
 *
 * converted_key.h
 *	  Converting the keys of deleted and quarantined rows along with those of their table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_HISTORY_CONVERTED_KEY_H
#define CVG_HISTORY_CONVERTED_KEY_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/*
 * Convert the keys of a table's tombstones and quarantined rows, after ALTER COLUMN TYPE has
 * converted those of its rows.  "before" is the table's definition before that command.  The caller
 * holds AccessExclusiveLock.
 */
extern void cvg_convert_shelved_keys(Oid rootid, const CvgDescriptor *before);

#endif							/* CVG_HISTORY_CONVERTED_KEY_H */
