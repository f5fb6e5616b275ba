/*-------------------------------------------------------------------------
 *
 * hint_parts.h
 *	  Telling the sentences from the commands in what a finding says to do.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CHECK_HINT_PARTS_H
#define CVG_CHECK_HINT_PARTS_H

#include "node/compat.h"

/* Some sentences, or some SQL statements. */
typedef struct CvgHintPart
{
	bool		is_sql;
	char	   *text;
} CvgHintPart;

/*
 * Return the CvgHintParts of a finding, given its columns "what_to_do" and "command".  Either may
 * be NULL.
 */
extern List *cvg_hint_parts(const char *what_to_do, char *command);

#endif							/* CVG_CHECK_HINT_PARTS_H */
