/*-------------------------------------------------------------------------
 *
 * plain_input.h
 *	  Reading a value of a CRDT type from the text or bytes of its plain type.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TYPES_PLAIN_INPUT_H
#define CVG_TYPES_PLAIN_INPUT_H

#include "node/compat.h"

#include "lib/stringinfo.h"

#include "core/crdt/crdt.h"

/*
 * Return a new value, flagged as plain, that reads as the plain type reads this input.  as_state
 * says why the input is no state, and is reported if it seems to be meant as one.  With an
 * ErrorSaveContext, bad input is saved there and 0 is returned.
 */
extern Datum cvg_plain_from_text(const CvgCrdtOps *ops, char *text, const CvgError *as_state,
								 Node *escontext);
extern Datum cvg_plain_from_binary(const CvgCrdtOps *ops, StringInfo message,
								   const CvgError *as_state);

/* Call the input function of a built-in type.  Returns NULL, or its objection to the text. */
extern ErrorData *cvg_try_input(Oid type, char *text, Datum *value);

#endif							/* CVG_TYPES_PLAIN_INPUT_H */
