/*-------------------------------------------------------------------------
 *
 * mangled.h
 *	  Refusing plain values that have a state's history in them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TYPES_MANGLED_H
#define CVG_TYPES_MANGLED_H

#include "node/compat.h"

#include "core/crdt/set.h"
#include "utils/jsonb.h"

/*
 * Each of these checks the content of a plain value for a type "ops": the elements of a set, the
 * text of a document, or the JSON of a register.  If a client has made it of a state's text form,
 * they raise an error, or save it in escontext and return false.
 */
extern bool cvg_check_elements(const CvgCrdtOps *ops, CvgSetIter elements, Node *escontext);
extern bool cvg_check_text(CvgSlice text, Node *escontext);
extern bool cvg_check_json(const CvgCrdtOps *ops, Jsonb *json, Node *escontext);

#endif							/* CVG_TYPES_MANGLED_H */
