/*-------------------------------------------------------------------------
 *
 * wrap.h
 *	  Breaking prose and SQL into lines of a given width.
 *
 * The functions return lists of lines (char *), allocated in the current memory context.  Each line
 * begins with at least "indent" spaces, has no control characters, and takes at most "width"
 * columns of a terminal.  Only a quoted identifier that is wider than a line can exceed that.
 * The width must exceed the indent by 20 or more.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CHECK_WRAP_H
#define CVG_CHECK_WRAP_H

#include "node/compat.h"

/* Return text wrapped between its words.  A newline in it starts a new line. */
extern List *cvg_wrap_prose(const char *text, int indent, int width);

/*
 * Return SQL statements wrapped so that they mean the same when they are pasted with their indents
 * and line breaks.  Each statement starts a new line.  The text must be valid for the server's
 * scanner.
 */
extern List *cvg_wrap_sql(const char *sql, int indent, int width);

#endif							/* CVG_CHECK_WRAP_H */
