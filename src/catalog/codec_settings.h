/*-------------------------------------------------------------------------
 *
 * codec_settings.h
 *	  Settings that affect how values are encoded.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_CODEC_SETTINGS_H
#define CVG_CATALOG_CODEC_SETTINGS_H

#include "compat.h"

/*
 * Pin these settings, and restore them, around code that converts values to or from text.  This is cheap
 * if they already have the right values.
 */
extern int	cvg_codec_enter(void);
extern void cvg_codec_leave(int nestlevel);

/* Pin another setting unless it is already right.  Opens the nest level if it is still 0. */
extern void cvg_pin_setting(int *nestlevel, bool already, const char *name, const char *value);

#endif							/* CVG_CATALOG_CODEC_SETTINGS_H */
