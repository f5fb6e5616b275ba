/*-------------------------------------------------------------------------
 *
 * plain_input.h
 *	  Reading a value of a CRDT type from the text or bytes of its plain type.
 *
 * The *plain type* is the built-in type that a CRDT stands in for, such as bigint for a counter or
 * text[] for a set.  crdt_io.c comes here when an input is not a *state*, that is, a CRDT value
 * with its history.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TYPES_PLAIN_INPUT_H
#define CVG_TYPES_PLAIN_INPUT_H

#include "node/compat.h"

#include "fmgr.h"
#include "lib/stringinfo.h"

#include "core/crdt/crdt.h"

/*
 * Parse a text as the plain type does, and return a new CRDT value with that content, flagged as
 * plain.
 *
 * as_state is the error from reading the text as a state.  It is reported if the text is no plain
 * value either, and looks like a state.  With an ErrorSaveContext, the error is saved there and 0
 * is returned.
 */
extern Datum cvg_plain_from_text(const CvgCrdtOps *ops, char *text, const CvgError *as_state,
								 CvgDotSupply *dots, Node *escontext);

/* Return a datum of the plain type as a new CRDT value, flagged as plain, or raise an error. */
extern Datum cvg_plain_value(const CvgCrdtOps *ops, Datum plain, CvgDotSupply *dots);

/*
 * Read the rest of a message as the plain type's receive function does, and return a new CRDT value
 * with that content, flagged as plain.  Raises the error as_state if the bytes do not look like the
 * plain type.
 */
extern Datum cvg_plain_from_binary(const CvgCrdtOps *ops, StringInfo message,
								   const CvgError *as_state);

/*
 * Call the input function of a built-in type, and set *value.  Returns NULL on success, and a
 * palloc'ed copy of the error if the text is invalid.  Other errors are raised.
 */
extern ErrorData *cvg_try_input(Oid type, char *text, Datum *value);

/* May the maxreg or minreg that a text stands for depend on the session's settings or the clock? */
extern bool cvg_extremum_text_is_mutable(char *text);

/* Does the expression that calls this function take its text argument from a column? */
extern bool cvg_call_reads_text_column(FunctionCallInfo fcinfo);

/*
 * Check that an immutable function may return the maxreg or minreg "value", which it has just read
 * from "text".  If the value is a time that depends on the session, and the text comes from a
 * column, this raises an error; or it saves the error in fcinfo->context and returns false.
 */
extern bool cvg_check_immutable_input(FunctionCallInfo fcinfo, CvgSlice value, char *text);

#endif							/* CVG_TYPES_PLAIN_INPUT_H */
