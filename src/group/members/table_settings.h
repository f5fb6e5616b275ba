/*-------------------------------------------------------------------------
 *
 * table_settings.h
 *	  Describing what notes have set for a table, so that a branch can compare it with its office.
 *
 * A table has three *settings* that change by a note and not by a command: its key, its options,
 * and whether it is local.  A setting's name is an SQL comment, so it is never taken for a command.
 * Its value tells a person which call sets it.
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEMBERS_TABLE_SETTINGS_H
#define CVG_MEMBERS_TABLE_SETTINGS_H

#include "node/compat.h"

#include "schema/notes/note_kinds.h"

/* A setting, as it is on this node now. */
typedef struct CvgTableSetting
{
	CvgNoteKind kind;			/* of the notes that change it */
	char	   *name;			/* has the table's present name */
	char	   *value;
} CvgTableSetting;

/* Return the setting that the note with this id has changed; NULL if none, or it is gone. */
extern CvgTableSetting *cvg_setting_of_note(const char *id);

/* Return the settings of all replicated tables, as a JSON object. */
extern char *cvg_table_settings(void);

#endif							/* CVG_MEMBERS_TABLE_SETTINGS_H */
