/*-------------------------------------------------------------------------
 *
 * turn_formats.h
 *	  A CvgTurn as it travels in a report.
 *
 * It is part of the report's horizon clock, under ids that begin with "~~".  No replica id or echo
 * (heard.h) does.  So nodes that know nothing of turns can read the report, too.
 *
 * A whole turn has the format of release 0.5.0: an id for each number, and one for each of up to 32
 * tables.  Any other turn is a string of varints, which is cut into pieces.  Each piece is an id
 * "~~x", its number in three digits, and its bytes in base64url.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_TURN_FORMATS_H
#define CVG_CORE_SCHEMA_TURN_FORMATS_H

#include "core/schema/turns.h"

/* Return a turn as a clock in the current memory context.  It is empty if nobody migrates. */
extern CvgSlice cvg_turn_encode(const CvgTurn *turn);

/* Return a horizon clock with further entries, or as it is if they would be too many. */
extern CvgSlice cvg_horizon_with(CvgSlice horizon, CvgSlice more);

/* Return the entries of a horizon clock that make up a turn.  Allocates only if there are any. */
extern CvgSlice cvg_turn_extract(CvgSlice horizon);

/* Read a turn from a valid clock.  One that is damaged is read as empty. */
extern void cvg_turn_decode(CvgSlice clock, CvgTurn *turn);

#endif							/* CVG_CORE_SCHEMA_TURN_FORMATS_H */
