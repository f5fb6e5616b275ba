/*-------------------------------------------------------------------------
 *
 * error_texts.h
 *	  Recognizing the errors of peers before 0.9.0, which name no cause.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LEGACY_ERROR_TEXTS_H
#define CVG_LEGACY_ERROR_TEXTS_H

#include "node/compat.h"

#include "node/backend/error_causes.h"

/* Return the cause of an error that a receiver has met, or "".  Old releases speak only English. */
static inline const char *
cvg_cause_on_any_release(const ErrorData *error)
{
	if (error->sqlerrcode != ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE ||
		!cvg_error_is(error, CVG_CAUSE_AT_PEER))
		return cvg_error_cause(error);
	if (strstr(error->message, "were removed from the log") != NULL)
		return CVG_CAUSE_LOG_CUT;
	return strstr(error->message, "is not in the log") != NULL ? CVG_CAUSE_LOG_GAP :
		CVG_CAUSE_AT_PEER;
}

#endif							/* CVG_LEGACY_ERROR_TEXTS_H */
