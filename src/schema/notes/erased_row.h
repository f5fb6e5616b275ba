/*-------------------------------------------------------------------------
 *
 * erased_row.h
 *	  Naming a row in the note of an erasure, and recognizing it.
 *
 * Notes are kept for good, so they have no values, but only digests of the row's key, or of any
 * values if it has none.  A node recognizes a stored row by computing the same digests for it.  For
 * the usual keys the note also has hashes, by which indexes find the candidates.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_NOTES_ERASED_ROW_H
#define CVG_NOTES_ERASED_ROW_H

#include "node/compat.h"

#include "node/catalog/row_records.h"
#include "schema/notes/note_kinds.h"
#include "storage/loss/json_rows.h"

/* A note, with its columns found in our table. */
typedef struct CvgErasedRow
{
	CvgNote		note;
	List	   *names;			/* of its columns, on the note's node */
	List	   *columns;		/* ours; NIL if we lack one, or have recomputed it */
	bool		has_our_types;	/* if not, the row may go unrecognized */
	bool		is_key;			/* the columns are our key */
	int64		first_hash;		/* the range in which its tombstone is */
	int64		last_hash;
	CvgRecordFilter filter;		/* for its records */
} CvgErasedRow;

typedef enum CvgRowMatch
{
	CVG_MATCH_UNKNOWN,			/* the values that would tell are missing */
	CVG_MATCH_NO,
	CVG_MATCH_YES
} CvgRowMatch;

/* Are these columns the table's key? */
extern bool cvg_columns_are_key(const CvgRel *rel, List *columns);

/* Return a note for the rows that have the values of "row", or NULL if those cannot be read. */
extern CvgNote *cvg_erasure_note(Relation root, CvgJsonReader *reader, CvgJsonRow row);

/* Return the table of a note, even if it was renamed since; or InvalidOid. */
extern Oid	cvg_erasure_table(const CvgNote *note);

/* Does a row state have the delete that a note names? */
extern bool cvg_has_the_delete(CvgSlice state, const CvgNote *note);

/* Find the columns of a note in our table. */
extern CvgErasedRow cvg_erased_row(const CvgJsonReader *reader, const CvgNote *note);

/* Is this the erased row?  "birth" is as in a CvgRowRecord. */
extern CvgRowMatch cvg_is_erased_row(const CvgErasedRow *erased, CvgJsonReader *reader,
									 CvgJsonRow row, int64 birth);

/*
 * Return the hashes of a table's keys whose rows were deleted and erased; NULL if there are none.
 */
extern HTAB *cvg_erased_keys(Oid rootid);

/* Return when the key with this hash was last erased, or 0. */
extern CvgStamp cvg_erased_at(HTAB *keys, int64 keyhash);

#endif							/* CVG_NOTES_ERASED_ROW_H */
