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

#include "fmgr.h"
#include "lib/stringinfo.h"

#include "core/crdt/crdt.h"

/*
 * Read the input as the plain type does, and return a new CRDT value with that content, flagged as
 * plain.  as_state is the error from reading the input as a state; it is reported if the input is
 * no plain value either, and looks like a state.  With an ErrorSaveContext, the error is saved
 * there and 0 is returned.
 */
extern Datum cvg_plain_from_text(const CvgCrdtOps *ops, char *text, const CvgError *as_state,
								 Node *escontext);
extern Datum cvg_plain_from_binary(const CvgCrdtOps *ops, StringInfo message,
								   const CvgError *as_state);

/* Call the input function of a built-in type.  Returns NULL, or the error that it has raised. */
extern ErrorData *cvg_try_input(Oid type, char *text, Datum *value);

/* May the maxreg or minreg that a text stands for depend on the session's settings or the clock? */
extern bool cvg_extremum_text_is_mutable(char *text);

/* Does the expression that calls this function take its text argument from a column? */
extern bool cvg_call_reads_text_column(FunctionCallInfo fcinfo);

/*
 * Check the maxreg or minreg that a function has just read from a text.  Reports an error and
 * returns false if it is a time that depends on the session, and the text comes from a column.
 */
extern bool cvg_check_immutable_input(FunctionCallInfo fcinfo, CvgSlice value, char *text);

#endif							/* CVG_TYPES_PLAIN_INPUT_H */
