/*-------------------------------------------------------------------------
 *
 * key_notes.h
 *	  The notes (note_kinds.h) with which nodes change the key of a table together.
 *
 * All functions need a transaction and allocate in the current memory context.  A key is given by
 * its columns, as cvg_key_names() lists them; the empty string means that there is none.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_KEY_NOTES_H
#define CVG_SCHEMA_NOTES_KEY_NOTES_H

#include "node/compat.h"

#include "core/schema/key_barrier.h"
#include "schema/notes/note_kinds.h"

/* What a member has answered. */
typedef struct CvgKeyReply
{
	const char *node;
	CvgKeyAnswer answer;
	const char *keys;			/* that it could take, each between two newlines */
} CvgKeyReply;

/* Ask all members to hold a table; with if_ready, only those that have an index fit for a key. */
extern void cvg_key_note_request(Oid relid, CvgStamp stamp, bool if_ready);

/* The answers (CvgKeyReply *) to this node's request that have been applied by now. */
extern List *cvg_key_replies(CvgStamp stamp);

/* End the holds when this transaction's entry arrives.  complete: all members have held. */
extern void cvg_key_note_release(Oid relid, CvgStamp stamp, bool complete);

/* Have the other nodes change the key, as this transaction just has. */
extern void cvg_key_note_change(Oid relid, const char *columns, bool named);

/* Did the others change the key before the table was replicated here?  To this one? */
extern bool cvg_key_changes_were_missed(Oid relid);
extern bool cvg_key_change_was_missed(Oid relid, const char *columns);

/* Record that such changes are made up for, if the table has the group's key by now. */
extern void cvg_key_changes_caught_up(Oid relid);

#endif							/* CVG_SCHEMA_NOTES_KEY_NOTES_H */
