/*-------------------------------------------------------------------------
 *
 * fixed_text.h
 *	  The text of a command, with values in place of what each node would compute for itself.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_FIXED_TEXT_H
#define CVG_SCHEMA_SEND_FIXED_TEXT_H

#include "node/compat.h"

/*
 * Returns the text to send for a statement that is about to run: "text" itself, or a new one.  That
 * text begins at "offset" in the string that the statement was parsed from.
 *
 * The statement gets the same values, and has to be run as it is then.
 */
extern const char *cvg_fix_values(Node *stmt, const char *text, int offset);

#endif							/* CVG_SCHEMA_SEND_FIXED_TEXT_H */
