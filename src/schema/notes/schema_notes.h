/*-------------------------------------------------------------------------
 *
 * schema_notes.h
 *	  Telling the other nodes of a rule for future tables (node/catalog/schema_rules.h).
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_SCHEMA_NOTES_H
#define CVG_SCHEMA_NOTES_SCHEMA_NOTES_H

#include "node/compat.h"

#include "node/catalog/schema_rules.h"
#include "schema/notes/note_kinds.h"

/* Make this the rule for the tables of an owner in a schema from now on, on all nodes. */
extern void cvg_schema_rule_set(Oid schema, Oid owner, CvgSchemaRule rule);

/* Return the rule in a note. */
extern CvgNamedRule cvg_rule_in_note(const CvgNote *note);

/* Store the rule in another node's note.  A CvgNoteHandler. */
extern const char *cvg_schema_rule_arrived(const CvgNote *note);

/* Return the timestamp of the latest note about a rule, or 0. */
extern CvgStamp cvg_latest_rule_note(void);

/* Store the rules in the notes after a timestamp, which a join has only copied. */
extern void cvg_adopt_rule_notes(CvgStamp after);

#endif							/* CVG_SCHEMA_NOTES_SCHEMA_NOTES_H */
