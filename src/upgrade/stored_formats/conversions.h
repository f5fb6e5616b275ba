/*-------------------------------------------------------------------------
 *
 * conversions.h
 *	  The conversions of stored data that the frozen update scripts ask for.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STORED_FORMATS_CONVERSIONS_H
#define CVG_STORED_FORMATS_CONVERSIONS_H

#include "node/compat.h"

/* Call at the start of each of our scripts.  Runs the conversions that have become possible. */
extern void cvg_conversions_begin_script(void);

/* Name the key's columns in the capture triggers of 0.2.0 (trigger_arguments.c). */
extern void cvg_name_key_columns(void);

/* Convert the keys that migrations before 0.8.0 have left (unconverted_keys.c). */
extern void cvg_convert_old_keys(void);

#endif							/* CVG_STORED_FORMATS_CONVERSIONS_H */
