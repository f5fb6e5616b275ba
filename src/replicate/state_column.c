/*-------------------------------------------------------------------------
 *
 * state_column.c
 *	  Whether a table without a key is to keep its state column when it gets one.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xact.h"
#include "commands/comment.h"
#include "guc.h"
#include "replicate/replicate.h"

/* Comments on the state column of a table without a key.  Dumps keep them too. */
#define UNTIL_KEY	"row states, kept here until the table has a key"
#define FOR_GOOD	"row states, kept here even if the table gets a key"

void
cvg_mark_state_column(Oid relid, bool for_good)
{
	CreateComments(relid, RelationRelationId, get_attnum(relid, CVG_STATE_COLUMN),
				   for_good ? FOR_GOOD : UNTIL_KEY);
	CommandCounterIncrement();
}

bool
cvg_states_belong_outside(Oid relid)
{
	char	   *comment = GetComment(relid, RelationRelationId,
									 get_attnum(relid, CVG_STATE_COLUMN));

	if (comment != NULL && (strcmp(comment, UNTIL_KEY) == 0 || strcmp(comment, FOR_GOOD) == 0))
		return strcmp(comment, UNTIL_KEY) == 0;
	return cvg_default_state == CVG_STATES_OUTSIDE;
}
