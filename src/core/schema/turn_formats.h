/*-------------------------------------------------------------------------
 *
 * turn_formats.h
 *	  Encoding a CvgTurn, a node's locks for migrations (turns.h), in its reports.
 *
 * The turn is part of the report's horizon, a vector clock, under ids that begin with "~~".  Its
 * other ids are replica ids, which mark the writes of nodes, and echoes (heard.h); none of them
 * begins so.  That way, nodes that know nothing of turns can read the report too.
 * replication/reports/reports.c and node/shmem/turn_state.c call these functions.
 *
 * A turn is a string of varints, which is cut into *pieces*.  Each piece is an id that consists of
 * "~~x", its number in three digits, and its bytes in base64url.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_TURN_FORMATS_H
#define CVG_CORE_SCHEMA_TURN_FORMATS_H

#include "core/schema/turns.h"

/* Return a turn as a clock in the current memory context.  It is empty if nobody migrates. */
extern CvgSlice cvg_turn_encode(const CvgTurn *turn);

/*
 * Return a horizon clock with the entries of "more" added, or unchanged if they would be too many.
 */
extern CvgSlice cvg_horizon_with(CvgSlice horizon, CvgSlice more);

/* Return the entries of a horizon clock that make up a turn.  Allocates only if there are any. */
extern CvgSlice cvg_turn_extract(CvgSlice horizon);

/* Decode a turn from a valid clock.  A damaged turn is decoded as an empty one. */
extern void cvg_turn_decode(CvgSlice clock, CvgTurn *turn);

#endif							/* CVG_CORE_SCHEMA_TURN_FORMATS_H */
