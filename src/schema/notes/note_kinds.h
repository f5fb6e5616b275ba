/*-------------------------------------------------------------------------
 *
 * note_kinds.h
 *	  The kinds of notes: messages between nodes about their tables and migrations.
 *
 * A note is a row of the replicated table converge.notes, so it arrives in order with the changes
 * around it.  To add a kind, give it a struct here, its fields in notes.c, and a handler in
 * note_handlers.c.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_NOTE_KINDS_H
#define CVG_SCHEMA_NOTES_NOTE_KINDS_H

#include "node/compat.h"

#include "core/base/base.h"

/* The comment on a kind names the file that writes such notes, and explains them. */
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
	CVG_NOTE_READDED,			/* upgrade/stored_formats/readded_columns.c */
	CVG_NOTE_MIGRATION,			/* record.c */
	CVG_NOTE_FORGETTING,		/* group/worker/forgetting.c */
	CVG_NOTE_ERASURE,			/* erasures.c */
	CVG_NOTE_BRANCH_ACCESS,		/* access_notes.c */
	CVG_NOTE_OPENING,
	CVG_NOTE_SECRET,			/* schema/history/sent_defaults.c */
	CVG_NOTE_NAMED_ORDER,		/* group/members/give_orders.c */
	CVG_NOTE_SCHEMA_RULE,		/* schema_notes.c */
	CVG_NOTE_TRUNCATION,		/* truncations.c */
	CVG_NOTE_LEADER,			/* leader/appointments.c */
	CVG_NUM_NOTE_KINDS
} CvgNoteKind;

/* The value of converge.notes.kind for CVG_NOTE_MIGRATION. */
#define CVG_MIGRATION_NOTE	"migration"

/* That for CVG_NOTE_ERASURE, and the one under which 0.8.0 has stored it. */
#define CVG_ERASURE_NOTE		"row_erasure"
#define CVG_OLD_ERASURE_NOTE	"erasure"

/* That for CVG_NOTE_LEADER. */
#define CVG_LEADER_NOTE			"leader"

/* This node leads from now on.  The fields are those of a CvgAppointment. */
typedef struct CvgLeaderNote
{
	const char *node;
	int64		term;
	CvgStamp	at;
	bool		failover;
	int64		lease;
} CvgLeaderNote;

/* How far old commands that have left nothing behind ("void steps") can be deleted. */
typedef struct CvgForgettingNote
{
	CvgStamp	until;			/* the note's node needs no void step up to this */
	CvgStamp	done;			/* it has deleted the void steps up to this */
} CvgForgettingNote;

/* Branches have this access to the table from now on (node/catalog/terms.h). */
typedef struct CvgAccessNote
{
	int64		read;			/* a CvgReach */
	int64		write;
	const char *by;				/* name of the split column, or "" */
	int64		by_number;		/* among the columns of that name */
	bool		deletes;
	bool		opens;			/* an opening comes with it, so branches have to copy the table */
	int64		flags;			/* cvg_access_flags() */

	/* for a label, the arguments by, through and also_read_by; only to print the call */
	const char *source;
	const char *through;
	const char *reader;
} CvgAccessNote;

/* Branches may read more from now on (node/catalog/openings.h). */
typedef struct CvgOpeningNote
{
	const char *past;			/* the progress of the note's node, as text */
	int64		had;			/* the CvgReach until now; with "branch", none if that is new */
	const char *branch;			/* the one that gains values; "" if a table is opened */
	const char *added;			/* those values, as the literal of a text[] */
	CvgStamp	began;			/* no row that its transaction inserts is older; 0 in a
								 * repetition */
	int64		flags;			/* cvg_access_flags() of the table so far, if it has a label */
} CvgOpeningNote;

/* What the next command needs for the default of a new column, and branches may not know. */
typedef struct CvgSecretNote
{
	const char *value;			/* the secret from which it derives random values, or "" */
	const char *text;			/* the computed default, unless the record has it */
	bool		tells_branches; /* they get it, though they may not read all those rows */
} CvgSecretNote;

/* Remove the copies of a row's old values. */
typedef struct CvgErasureNote
{
	const char *columns;		/* that identify it, as the literal of a text[] */
	const char *types;			/* likewise, the number and type of each; older notes lack them */
	const char *digest;			/* of its values in them, as a JSON object */
	const char *folded;			/* cvg_values_digest() of those */
	int64		keyhash;		/* of its key; 0 if that is not the same on all nodes */
	int64		key_tag;		/* likewise, its cvg_key_tag() */
	const char *hashed_in;		/* what those two depend on of the encoding and the locale */
	int64		only_birth;		/* if not 0, other rows that have had those values are not meant */
	const char *births;			/* of the rows that were found, between spaces */
	int64		deleted;		/* the dot of its delete, or 0.  All dots are cvg_dot_hash() */
	bool		repeated;		/* sent again, after the last write of the note's node */
} CvgErasureNote;

/* The fields of a note that a partition was dropped or detached (removed_partitions.c). */
typedef struct CvgRemovalNote
{
	CvgStamp	seen;			/* the issuer had the writes of the note's node up to this */
	const char *kept;			/* hashes of the partitions that cannot hold later writes */

	/* if not NULL or empty, this detached table has taken the late rows instead */
	const char *taker_schema;
	const char *taker;
	int64		taker_number;

	/* the fields of a CvgRemoval; a note with "had" is the issuer's, and asks for nothing */
	const char *had;
	const char *ran;
	bool		rewrites;
} CvgRemovalNote;

/* With this order, a branch may hand in all that it reads (node/catalog/recovery.h). */
typedef struct CvgNamedOrderNote
{
	const char *branch;
	CvgStamp	ordered_at;
} CvgNamedOrderNote;

/* The future tables of an owner in the note's schema have this rule from now on. */
typedef struct CvgRuleNote
{
	const char *owner;
	const char *arguments;		/* as in a CvgNamedRule */
} CvgRuleNote;

/* The rows of a table or partition are gone, as far as a CvgTruncation covers them. */
typedef struct CvgTruncationNote
{
	CvgStamp	at;
	const char *had;			/* as text */
	const char *leaf_schema;	/* of the partition; NULL or empty if the table has none */
	const char *leaf;
} CvgTruncationNote;

/* All nodes drop the table, and no later table may have its number. */
typedef struct CvgDroppedNote
{
	bool		repeated;		/* sent again, for a table that has just got the name */
} CvgDroppedNote;

/* All nodes stop replicating the table. */
typedef struct CvgLocalNote
{
	bool		was_partition;	/* then its rows keep their states */
} CvgLocalNote;

/*
 * A note of any kind.  "kind" says which member of the union is valid.  In a note that was read, no
 * string is NULL.
 */
typedef struct CvgNote
{
	CvgNoteKind kind;
	const char *id;				/* replica id, ":" and timestamp; set when it is written */
	bool		is_text;		/* it came in the older form of stored_formats/text_notes.c */
	bool		is_withheld;	/* no branch is to get it; set only for writing */

	/* the table that it is about */
	const char *schema;
	const char *table;
	int64		number;			/* among the tables of that name; 0 where the name is enough */

	union
	{
		const char *facts;		/* a migration's record as JSON; set only for writing */

		/* stop writing to the table, so that its key can change */
		struct
		{
			CvgStamp	barrier;	/* identifies the request */
			bool		if_ready;	/* only for members with an index that could be the key */
		}			key_request;

		CvgLocalNote made_local;
		CvgTruncationNote truncation;

		/* a member's answer to such a request */
		struct
		{
			const char *asker;	/* name of the node that has sent the request */
			CvgStamp	barrier;
			int64		answer; /* a CvgKeyAnswer */
			const char *keys;	/* that the table could take, each between two newlines */
		}			key_answer;

		/* writing may resume */
		struct
		{
			CvgStamp	barrier;
			bool		complete;	/* all members had stopped writing */
			const char *excused;	/* as in key_change */
		}			key_release;

		/* the table has another key from now on */
		struct
		{
			const char *columns;	/* of the new key; "" if there is none */
			bool		named;	/* the user has chosen the index by name */
			const char *excused;	/* names of the members that were not stopped, each between
									 * spaces; NULL before 0.8.0 */
		}			key_change;

		/* send your rows of this table or partition again */
		struct
		{
			const char *root_schema;	/* of the table that a partition belongs to */
			const char *root;
			const char *skipped;	/* writer and descriptor, if skipped changes are the reason */
		}			replicated_again;

		/* the note's node has replaced a dropped table with a new table of the same name */
		struct
		{
			int64		round;	/* counts such replacements; equal on all nodes */
			int64		relid;	/* OID of the new table, on the note's node */
			int64		predecessor;	/* OID of the dropped table there */
			CvgStamp	dropped;	/* when it was dropped there */
		}			recreated;

		CvgDroppedNote dropped;

		/* the note's node has run another node's command that removes a partition */
		CvgRemovalNote partition_removed;

		/* the table has these options from now on */
		struct
		{
			int64		granularity;	/* a CvgGranularity */
			int64		on_delete;	/* a CvgOnDelete */
		}			options;

		/* a column was added under a name that another column may have had */
		struct
		{
			const char *column;
			int64		lives;
			bool		had_former;
		}			readded;

		CvgNamedOrderNote named_order;
		CvgForgettingNote forgetting;
		CvgErasureNote erasure;
		CvgAccessNote branch_access;
		CvgOpeningNote opening;
		CvgSecretNote secret;
		CvgRuleNote schema_rule;
		CvgLeaderNote leader;
	};
} CvgNote;

#endif							/* CVG_SCHEMA_NOTES_NOTE_KINDS_H */
