/*-------------------------------------------------------------------------
 *
 * key_notes.h
 *	  The notes (note_kinds.h) with which nodes change the key of a table together.
 *
 * All functions need a transaction and allocate in the current memory context.  A key is given by
 * its columns, as cvg_key_names() lists them; the empty string means that the table has no key.
 * "stamp" is the timestamp that identifies a key barrier.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_KEY_NOTES_H
#define CVG_SCHEMA_NOTES_KEY_NOTES_H

#include "node/compat.h"

#include "core/schema/key_barrier.h"
#include "schema/notes/note_kinds.h"

/* A member's answer to our request. */
typedef struct CvgKeyReply
{
	const char *node;
	CvgKeyAnswer answer;
	const char *keys;			/* the keys that its table could take, each between two newlines */
} CvgKeyReply;

/* Return the replicated table that a note names, even if it was renamed since; or InvalidOid. */
extern Oid	cvg_key_note_table(const CvgNote *note);

/*
 * Ask all members to stop writing to a table.  With if_ready, ask only the members that have an
 * index which could be its key.
 */
extern void cvg_key_note_request(Oid relid, CvgStamp stamp, bool if_ready);

/* Return the answers (CvgKeyReply *) to this node's request that have been applied by now. */
extern List *cvg_key_replies(CvgStamp stamp);

/*
 * Let the members write to the table again once they have applied this transaction.  "complete"
 * says that all members had stopped writing, so that the key may change.
 */
extern void cvg_key_note_release(Oid relid, CvgStamp stamp, bool complete, const char *excused);

/*
 * Make the other nodes change a table's key, as this transaction just has.  "named" says that the
 * user has chosen the index by name.
 */
extern void cvg_key_note_change(Oid relid, const char *columns, bool named, const char *excused);

/*
 * Did the other nodes change the key before the table was replicated here, so that our table still
 * has a different key from theirs?
 */
extern bool cvg_key_changes_were_missed(Oid relid);

/*
 * Is our table's key behind as for cvg_key_changes_were_missed(), and was one of the missed changes
 * to a key on these columns?
 */
extern bool cvg_key_change_was_missed(Oid relid, const char *columns);

/* Record the missed changes as done, if the table has the group's latest key by now. */
extern void cvg_key_changes_caught_up(Oid relid);

#endif							/* CVG_SCHEMA_NOTES_KEY_NOTES_H */
