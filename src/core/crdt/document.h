/*-------------------------------------------------------------------------
 *
 * document.h
 *	  Collaborative text: concurrent edits merge without interleaving.
 *
 * The algorithm is Fugue.  Characters are the nodes of a tree, each inserted
 * as the left or right child of one that its writer saw.  An in-order walk
 * gives the text.  A character typed after another becomes its right child if
 * it has none, and otherwise the left child of the next character, deleted or
 * not.  So a passage typed forwards or backwards is one subtree, and a
 * concurrent passage at the same place comes wholly before or after it.  (RGA
 * interleaves passages typed backwards, Logoot any.  FugueMax, from the same
 * paper, avoids one more rare case, but would cost a second reference in each
 * hunk and an order that depends on writes that may not have arrived.)
 *
 * State
 * -----
 * A *write* is what one update inserted: one or more *hunks* of consecutive
 * characters, each with its place.  Someone who types may extend the last hunk
 * of their write (CvgDocumentPens).  A character's id is the dot of its write
 * and its offset there, counted from 0 across hunks.  Within a hunk, each
 * character is the right child of the one before.  The first is the right child
 * of the start of the document, or the right ("after") or left ("before") child
 * of another character.
 *
 * The state is a set of writes and a set of deleted ids.  Both only grow, and
 * merge is their union.  A deleted character loses its text but keeps its place
 * in the tree, since a write not seen yet may hang on it.  The order of the
 * text is computed from the state when it is read, so it cannot depend on the
 * order of merges.  A write whose parent is missing, as in a delta, is kept,
 * and shows once the parent arrives; so is a deletion whose write is missing.
 *
 * Siblings are ordered by stamp, replica id and offset.  A parent's stamp is
 * smaller than its children's, because an update draws a stamp later than all
 * in the value.  Bytes from outside are checked for this, which rules out
 * cycles.
 *
 * Of two writes with one dot, the larger structure wins: it is the one that was
 * extended.  They can differ in other ways only in forged values.  To be a
 * lattice join for those too, merge takes the larger of each character.
 *
 * Size: text inserted at once costs its bytes and about 10 more.  So does each
 * CVG_DOCUMENT_TYPED_CHARS typed one by one in a session.  A character that
 * comes from a session of its own costs about 3 bytes more.  A deletion frees
 * the text and costs up to 4 bytes per range.  So a value is no larger than its
 * text plus a few bytes per update; decoded, it can be about ten times that.
 *
 * Body
 * ----
 *	  varint number of replicas; per replica, ascending: varint id length, id
 *	  per replica: varint number of writes; per write, ascending by stamp:
 *		varint (stamp - stamp of the write before, or - 0) * 2 + typed?
 *		  typed: one character, which hangs on the last character of the
 *			write before (of this replica), as its right child: the
 *			character in UTF-8, or a 0 byte if it is deleted
 *		  else: varint number of hunks * 2 + deleted?
 *			per hunk: varint length * 4 + place (0 start, 1 after, 2 before,
 *			  3 as "typed"); for 1 and 2 the parent: varint index of its
 *			  replica, varint (stamp - its stamp), varint offset
 *			if deleted: varint number of ranges; per range, ascending and
 *			  not touching: varint (first - end of the one before), varint
 *			  length
 *			if not all is deleted: varint bytes of text, text
 *
 * A write without hunks is a deletion of what is not in the value.  The
 * shortest encoding is the only valid one.  All replicas named are used.
 *
 * Text: document "The text" {replica@stamp place "piece" ..., ...}, in the
 * order of the body: place is start, "after id@stamp:offset" or "before
 * id@stamp:offset"; -3 among the pieces stands for three deleted
 * characters; "deleted 3-5 9" after them for deletions of what is not
 * in the value.  Strings have \" \\ \n \r \t.
 *
 * Text is UTF-8; positions count code points.
 *
 * Weidner, Kleppmann 2023 (The Art of the Fugue).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_CRDT_DOCUMENT_H
#define CVG_CORE_CRDT_DOCUMENT_H

#include "core/crdt/crdt.h"

/*
 * A pen is a write that its writer may extend by typing: text inserted after
 * its last character gets the next offsets.  Each offset is used only once, so
 * every value that has the write has a prefix of it, and merge takes the
 * longest.  This requires that only the session that drew a dot has a pen for it.
 */
#define CVG_DOCUMENT_PENS			16

/* Limits of a pen: each new character resends the whole write, and all have its time. */
#define CVG_DOCUMENT_TYPED_CHARS	64
#define CVG_DOCUMENT_TYPED_TIME		INT64CONST(60000000)

typedef struct CvgDocumentPen
{
	CvgStamp	stamp;			/* 0: none */
	uint32		used;			/* offsets used so far */
	char		replica[CVG_MAX_REPLICA_ID + 1];
} CvgDocumentPen;

typedef struct CvgDocumentPens
{
	CvgDocumentPen pens[CVG_DOCUMENT_PENS];
	int			next;			/* the pen to replace next */
} CvgDocumentPens;

/* A run of the text whose characters one replica wrote. */
typedef struct CvgDocumentRun
{
	CvgSlice	replica;
	CvgStamp	stamp;			/* of the latest write in it */
	int64		position;		/* of the first character, from 0 */
	int64		len;
	size_t		byte;			/* where its text begins and ends */
	size_t		nbytes;
} CvgDocumentRun;

/*
 * Updates, here and in document_open.h.  Positions count from 0.  They fail with
 * CVG_E_OVERFLOW for a position outside the text, CVG_E_SYNTAX for a text that
 * is not UTF-8 or contains a NUL, CVG_E_BAD_ID, or CVG_E_FORBIDDEN unless the
 * dot is the latest in the document.
 */

/* A new document with this text; draws a dot unless it is empty. */
extern CvgStatus cvg_document_new(CvgSlice text, CvgDotSupply *dots, CvgBuf *out);

/* Change the text to this one, by the insertions and deletions that text_diff.h finds. */
extern CvgStatus cvg_document_edit(CvgSlice document, CvgDot dot, CvgSlice text,
								   CvgBuf *out);

/*
 * Does a delta overlap with edits of a document that its writer had not seen?  It does if both
 * have deleted the same characters and either has put others there, or if it deletes a passage
 * into which the others have inserted.  "seen" is a clock of the writes that it had seen.
 */
extern bool cvg_document_overlaps(CvgSlice document, CvgSlice delta, CvgSlice seen);

/* Both append the text.  The second also returns who wrote it, palloc'ed. */
extern void cvg_document_text(CvgSlice document, CvgBuf *out);
extern CvgDocumentRun *cvg_document_authors(CvgSlice document, int *n,
											CvgBuf *text);

#endif							/* CVG_CORE_CRDT_DOCUMENT_H */
