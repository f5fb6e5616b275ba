/*-------------------------------------------------------------------------
 *
 * subset.h
 *	  Which rows a branch may read and write.
 *
 * A *branch* is a member that holds only some rows, and is not trusted; every other member with
 * data is an *office*.  The *terms* say which values each branch *owns*, such as its shop number,
 * and what branches may do in each table.  A row is a branch's own if the table's *split column*
 * has one of those values.  That column is part of the key, so the key of a change or tombstone
 * is enough to tell.  The rows that a branch may read are its *subset*.  The column may also hold
 * labels (label.h), which can give a row a reader, or give it to all branches.
 *
 * To *strip* an entry is to remove the changes outside a subset (stripper.h).  The *gate* is the
 * test of a change that a branch has made.  Whatever cannot be classified is removed or refused.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_LOG_SUBSET_H
#define CVG_CORE_LOG_SUBSET_H

#include "core/log/entry.h"

/* Which rows of a table a right is for.  These numbers are stored and sent. */
typedef enum CvgReach
{
	CVG_REACH_NONE = 0,
	CVG_REACH_OWN = 1,
	CVG_REACH_ALL = 2
} CvgReach;

/* What branches may do with rows whose label is {NULL}.  These numbers are stored and sent. */
typedef enum CvgNulls
{
	CVG_NULLS_NONE = 0,
	CVG_NULLS_READ = 1,			/* all read them */
	CVG_NULLS_WRITE = 2,		/* all also write them, if they may write their own rows */
	CVG_NULLS_OWN = 3			/* nothing: such rows get the label of the node that inserts them */
} CvgNulls;

/* The types that a split column can have. */
typedef enum CvgSplitType
{
	CVG_SPLIT_INTEGER,
	CVG_SPLIT_TEXT,
	CVG_SPLIT_UUID,
	CVG_SPLIT_LABEL,			/* text, where the access says that it is a label */
	CVG_SPLIT_UNFIT				/* any other type; also the number of those above */
} CvgSplitType;

/* Return the CvgSplitType for the name of a base type, as a descriptor has it. */
extern CvgSplitType cvg_split_type(CvgSlice type_name);

/*
 * The values of a branch, as read for one CvgSplitType, and sorted by cvg_slices_sort().  They have
 * the binary form of a change; an integer is an int8.  For a label they are its elements.
 */
typedef struct CvgOwned
{
	int			n;
	CvgSlice   *values;
} CvgOwned;

/* Is a value, in the form that they have, among them? */
extern bool cvg_is_owned(CvgOwned owned, CvgSlice value);

/* What one branch may do with the rows that one descriptor describes.  All zeros allow nothing. */
typedef struct CvgRule
{
	CvgReach	read;
	CvgReach	write;
	bool		deletes;		/* may it delete the rows that it may write? */
	int			keypos;			/* of the split column, from 1; with 0, no row is its own */
	CvgSplitType type;			/* of that column */
	CvgOwned	owned;
	int			column;			/* its place among all columns, from 1; 0 if it is not there */
	bool		withholds;		/* these are notes, and it reads none with CVG_WITHHELD_MARK */
	CvgStamp	since;			/* when the terms behind the rule were last set */
	CvgNulls	nulls;			/* these two are only for labels */
	bool		has_reader;
	bool		is_trusting;	/* see cvg_rule_trusting() */
} CvgRule;

/* Do all branches read the rows whose label is {NULL}? */
static inline bool
cvg_nulls_are_read(CvgNulls nulls)
{
	return nulls == CVG_NULLS_READ || nulls == CVG_NULLS_WRITE;
}

/*
 * The key of a note is a replica id, ":" and a timestamp.  A zero before the timestamp marks a note
 * that only offices get.
 */
#define CVG_WITHHELD_MARK	":0"

/* Is every row in the subset, whatever its key? */
static inline bool
cvg_rule_reads_all(const CvgRule *rule)
{
	return rule->read == CVG_REACH_ALL && !rule->withholds;
}

/* Return the rule for the one entry in which a trusted branch hands in all that it reads. */
extern CvgRule cvg_rule_trusting(CvgRule rule);

/* Does a right to write its own rows cover this value of the split column? */
extern bool cvg_rule_owns(const CvgRule *rule, CvgValue value);

/* Is a row in the subset?  "key" begins with its key values, encoded as in a change. */
extern bool cvg_rule_reads(const CvgRule *rule, CvgSlice key);

/* May the branch write the row with this key? */
extern bool cvg_rule_writes(const CvgRule *rule, CvgSlice key);

/* The verdicts of the gate. */
typedef enum CvgOffence
{
	CVG_NO_OFFENCE,
	CVG_OFFENCE_TABLE,			/* the branch may not write the table */
	CVG_OFFENCE_ROW,			/* the row is not its own */
	CVG_OFFENCE_DELETE,			/* it may not delete rows of the table */
	CVG_OFFENCE_DISCARD			/* nor discard quarantined ones; see cvg_gate_keep() */
} CvgOffence;

/* Test a change or a row, whose state is valid.  A state that is not alive counts as a delete. */
extern CvgOffence cvg_gate_test(const CvgRule *rule, CvgOp op, CvgSlice key, CvgSlice state,
								CvgOnDelete on_delete);

/* Likewise for an encoded change, which is valid. */
extern CvgOffence cvg_gate_test_change(const CvgRule *rule, CvgSlice change, CvgOnDelete on_delete);

/*
 * Append the state with which an office keeps a row that a branch has discarded without the right.
 *
 * Unsent entries of 1.1.0 may have that, so a refusal would stop honest shops.  The entry is taken
 * and relayed as it is, and the office writes the row without changing it.  A discard yields to any
 * write that it has not seen, so all nodes keep the row, in whichever order the two arrive.
 */
extern CvgStatus cvg_gate_keep(CvgSlice state, CvgSlice office, CvgStamp stamp, CvgBuf *out);

/* Are an entry's origin, and all that it had before it was moved, replica ids of this node? */
extern bool cvg_gate_is_author(CvgSlice node_name, CvgSlice origin, const CvgBody *body);

/*
 * Are a seq and those in a clock, which may be empty, low enough for a node to have reached them?
 * Other code relies on that: it counts on from a seq, and adds up those of all origins.
 */
extern bool cvg_seqs_are_possible(int64 seq, CvgSlice clock);

/*
 * May an office apply a branch's entry whose other dependencies it has?  Other nodes would trust
 * its stable clock, and wait for what it needs of the office itself.  So "stable" must cover the
 * first, and "committed", the highest seq that the office has committed as "self", the second.
 */
extern bool cvg_gate_is_open(const CvgBody *body, CvgSlice stable, CvgSlice self, int64 committed);

#endif							/* CVG_CORE_LOG_SUBSET_H */
