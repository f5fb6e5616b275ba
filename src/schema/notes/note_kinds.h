/*-------------------------------------------------------------------------
 *
 * note_kinds.h
 *	  What nodes tell each other about their tables and migrations.
 *
 * A note is a row of a replicated table, so it arrives in order with the changes.  To add a kind,
 * give it a struct here, its fields in notes.c, and a handler in note_handlers.c.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_NOTE_KINDS_H
#define CVG_SCHEMA_NOTES_NOTE_KINDS_H

#include "node/compat.h"

#include "core/base/base.h"

typedef enum CvgNoteKind
{
	CVG_NOTE_KEY_REQUEST,		/* key_notes.c */
	CVG_NOTE_KEY_ANSWER,
	CVG_NOTE_KEY_RELEASE,
	CVG_NOTE_KEY_CHANGE,
	CVG_NOTE_REPLICATED_AGAIN,	/* replicated_again.c */
	CVG_NOTE_RECREATED,			/* recreated.c */
	CVG_NOTE_DROPPED,
	CVG_NOTE_PARTITION_REMOVED, /* removed_partitions.c */
	CVG_NOTE_OPTIONS,			/* schema/replicate/table_options.c */
	CVG_NOTE_MADE_LOCAL,
	CVG_NOTE_READDED,			/* upgrade/legacy/readded_columns.c */
	CVG_NOTE_MIGRATION,			/* record.c */
	CVG_NOTE_FORGETTING,		/* group/worker/forgetting.c */
	CVG_NUM_NOTE_KINDS
} CvgNoteKind;

#define CVG_MIGRATION_NOTE	"migration"

/* In a note that was read, no string is NULL. */
typedef struct CvgNote
{
	CvgNoteKind kind;
	const char *id;				/* replica id, ":" and stamp; set when it is written */
	bool		is_text;		/* it came in the form of upgrade/legacy/text_notes.c */

	/* the table that it is about */
	const char *schema;
	const char *table;
	int64		number;			/* core/schema/tables.h; 0 where the name is enough */

	union
	{
		const char *facts;		/* of a migration that is to be written, as JSON */

		struct
		{
			CvgStamp	barrier;
			bool		if_ready;	/* only members with an index fit for a key are to hold */
		}			key_request;

		struct
		{
			const char *asker;
			CvgStamp	barrier;
			int64		answer; /* a CvgKeyAnswer */
			const char *keys;	/* that the table could take, each between two newlines */
		}			key_answer;

		struct
		{
			CvgStamp	barrier;
			bool		complete;	/* all members have held */
		}			key_release;

		struct
		{
			const char *columns;
			bool		named;	/* the user has chosen the key */
		}			key_change;

		struct
		{
			const char *root_schema;	/* of the table that a partition belongs to */
			const char *root;
			const char *skipped;	/* whose changes were skipped, if that is the reason */
		}			replicated_again;

		struct
		{
			int64		round;
			int64		relid;	/* of the new table, on the note's node */
			int64		predecessor;	/* and of the old one, */
			CvgStamp	dropped;	/* which was dropped there then */
		}			recreated;

		struct
		{
			bool		repeated;	/* for the table that has just been given the name */
		}			dropped;

		struct
		{
			CvgStamp	seen;	/* the issuer had the writes of the note's node up to this */
			const char *kept;	/* the partitions that cannot have taken later ones */
		}			partition_removed;

		struct
		{
			int64		granularity;	/* a CvgGranularity */
			int64		on_delete;	/* a CvgOnDelete */
		}			options;

		struct
		{
			const char *column;
			int64		lives;
			bool		had_former;
		}			readded;

		struct
		{
			CvgStamp	until;	/* its node needs no void step up to this, */
			CvgStamp	done;	/* and has deleted those up to this */
		}			forgetting;
	};
} CvgNote;

#endif							/* CVG_SCHEMA_NOTES_NOTE_KINDS_H */
