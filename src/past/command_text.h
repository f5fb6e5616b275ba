/*-------------------------------------------------------------------------
 *
 * command_text.h
 *	  The text of a replicated command: the settings it depends on, and what concurrent commands leave of it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PAST_COMMAND_TEXT_H
#define CVG_PAST_COMMAND_TEXT_H

#include "compat.h"

#include "catalog/commands.h"
#include "nodes/parsenodes.h"

/* This session's settings that the meaning of a command depends on, palloc'ed. */
extern void cvg_command_settings(char **settings);

/* ERROR unless the text is a single command, of a kind that can be sent. */
extern RawStmt *cvg_command_parse(const char *text);

/* Adopt the settings of the session that issued the command.  Undo with AtEOXact_GUC(false, result). */
extern int	cvg_command_enter(const CvgCommand *command);

typedef enum CvgLater
{
	CVG_LATER_NONE,				/* run it as it is */
	CVG_LATER_CHANGED,			/* run the changed statement instead of the text */
	CVG_LATER_ALL				/* nothing is left to be done */
} CvgLater;

/*
 * Prepare to run another node's command.  Removes from it whatever a later command has already set here,
 * and gives columns that were renamed meanwhile their current names.
 */
extern CvgLater cvg_later_look(const CvgCommand *command, RawStmt *raw);

#endif							/* CVG_PAST_COMMAND_TEXT_H */
