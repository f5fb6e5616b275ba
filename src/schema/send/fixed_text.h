/*-------------------------------------------------------------------------
 *
 * fixed_text.h
 *	  Rewriting a DDL command, with constants for what each node would compute differently.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_FIXED_TEXT_H
#define CVG_SCHEMA_SEND_FIXED_TEXT_H

#include "node/compat.h"

/*
 * Return the text to send for a statement that is about to run: "text" itself if nothing had to be
 * replaced, or else a new string.  "text" begins at "offset" in the string that stmt was parsed
 * from.
 *
 * A partition bound is replaced in stmt too, so that running stmt gives the same values here.
 */
extern const char *cvg_fix_values(Node *stmt, const char *text, int offset);

#endif							/* CVG_SCHEMA_SEND_FIXED_TEXT_H */
