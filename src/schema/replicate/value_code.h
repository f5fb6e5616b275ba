/*-------------------------------------------------------------------------
 *
 * value_code.h
 *	  Telling whether a table's columns may get their values from the application's code.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPLICATE_VALUE_CODE_H
#define CVG_REPLICATE_VALUE_CODE_H

#include "node/compat.h"

#include "utils/relcache.h"

/*
 * May the view converge_internal.value_code show anything about a table that its dependencies do
 * not?  That is so if it has a trigger before INSERT, or a default that calls a function of the
 * application, takes a transaction id, or names a sequence in a string.
 */
extern bool cvg_values_come_from_code(Relation rel);

#endif							/* CVG_REPLICATE_VALUE_CODE_H */
