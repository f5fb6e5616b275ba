/*-------------------------------------------------------------------------
 *
 * place.h
 *	  Where a table has the states of its rows: in a column, or outside.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_REPLICATE_PLACE_H
#define CVG_API_REPLICATE_PLACE_H

#include "compat.h"

#include "core/base/buf.h"
#include "guc.h"
#include "nodes/pg_list.h"
#include "utils/relcache.h"

/* "column" or "outside"; ERROR for anything else. */
extern CvgStatePlace cvg_parse_place(const char *name);

/* Does a table, replicated or not, have states already?  And where? */
extern bool cvg_has_states(Oid relid);
extern CvgStatePlace cvg_place_of(Oid relid);

/* Draw stamps now for the next n rows that get a first state, so that writes elsewhere in the meantime are later. */
extern void cvg_reserve_first_stamps(int n);

/* Append the state of a row that no node has stamped, as if this node inserted it now. */
extern void cvg_put_first_state(CvgBuf *out);

/* Give every row of a table and its partitions a state.  A table that has states keeps them where they are. */
extern void cvg_give_states(Oid relid, List *tree, CvgStatePlace place);

/* Accept the states that these relations came with. */
extern void cvg_accept_states(List *tree);

/* Keep the states of these relations outside.  In one that has none there yet, all rows share a first state. */
extern void cvg_keep_outside(List *tree);

/* Before ALTER COLUMN TYPE.  States that are outside are found by the key, so its values must not change. */
extern void cvg_check_key_type(Oid relid, const char *column, Oid type, bool converted);

/* ERROR if anything but key_index depends on the state column.  what completes "cannot ... table". */
extern void cvg_check_no_dependents(Relation rel, Oid key_index, const char *what);

/* A table without a key cannot keep its states outside. */
pg_noreturn extern void cvg_refuse_outside(Relation rel);

#endif							/* CVG_API_REPLICATE_PLACE_H */
