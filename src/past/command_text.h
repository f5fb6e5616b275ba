/*-------------------------------------------------------------------------
 *
 * command_text.h
 *	  The text of a command that travels, and what it depends on.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PAST_COMMAND_TEXT_H
#define CVG_PAST_COMMAND_TEXT_H

#include "compat.h"

#include "catalog/commands.h"
#include "nodes/parsenodes.h"

/* The settings of this session that the meaning of a command depends on, palloc'ed. */
extern void cvg_command_settings(char **settings);

/* ERROR unless it is one command, and of a kind that can be sent. */
extern RawStmt *cvg_command_parse(const char *text);

/* Names and constants mean what they meant in its session, until that is left. */
extern int	cvg_command_enter(const CvgCommand *command);
extern void cvg_command_leave_settings(int nest);

typedef enum CvgLater
{
	CVG_LATER_NONE,				/* run it as it is */
	CVG_LATER_CHANGED,			/* the statement was changed: the text does not count */
	CVG_LATER_ALL				/* nothing is left to be done */
} CvgLater;

/*
 * A command of another node is about to be run.  What a later one has decided, which was run here
 * already, is taken out of it; columns that were renamed meanwhile are called as they are now.
 */
extern CvgLater cvg_later_look(const CvgCommand *command, RawStmt *raw);

#endif							/* CVG_PAST_COMMAND_TEXT_H */
