/*-------------------------------------------------------------------------
 *
 * terms.h
 *	  The terms of branches: which values each owns, and what they may do in each table.
 *
 * core/log/subset.h defines the words.  converge.branch_values has a row for each *declared*
 * branch, also after its removal, and is replicated.  converge.branch_access has the *access* of
 * each table, by OID, and each node keeps its own (schema/notes/access_notes.c).
 *
 * All functions need a transaction.  Their results are cached, and pointers in them are valid until
 * the transaction ends.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_TERMS_H
#define CVG_CATALOG_TERMS_H

#include "node/compat.h"

#include "access/attnum.h"
#include "core/log/subset.h"

/* The latest order to reinitialize a branch (orders.h). */
typedef struct CvgBranchOrder
{
	CvgStamp	ordered_at;		/* 0 if there has been none */
	CvgStamp	followed_at;	/* ordered_at of the last one that the branch says it has
								 * followed */
	int			ids_before;		/* how many replica ids the branch had by then */
	bool		ignore_commands;
	bool		was_full;		/* the node had all rows before it was declared */
	bool		ignore_states;	/* see group/branch/copied_rows.h */
} CvgBranchOrder;

/* A declared branch. */
typedef struct CvgBranch
{
	const char *name;
	List	   *owns;			/* its values (char *), as the user has given them */
	CvgOwned	owned[CVG_SPLIT_UNFIT];
	CvgStamp	declared_at;	/* when those were last set */
	CvgBranchOrder order;
} CvgBranch;

/* Is this a branch that is not known to have followed its order?  "branch" may be NULL. */
static inline bool
cvg_branch_has_order(const CvgBranch *branch)
{
	return branch != NULL && branch->order.ordered_at > branch->order.followed_at;
}

/* Return the declared branches (CvgBranch *), including removed ones. */
extern List *cvg_branches(void);

/* Return the declared branch of this name, or NULL. */
extern const CvgBranch *cvg_branch_find(const char *name);

/* Return this node if it is a declared branch, or NULL.  This is cheap enough for every row. */
extern const CvgBranch *cvg_own_branch(void);

/* Return the form that a value has in a CvgOwned.  Its "data" is NULL if it is not of this type. */
extern CvgSlice cvg_split_value(CvgSplitType type, const char *value);

/* Return those of some values (char *) that are of this type. */
extern CvgOwned cvg_owned_of(CvgSplitType type, List *values);

/* Declare a branch, or replace its values.  "owns" is the literal of a text[]. */
extern void cvg_branch_declare(const char *name, const char *owns, CvgStamp at);

/* Store an order for a declared branch.  Its field followed_at is not used. */
extern void cvg_order_give(const char *name, const CvgBranchOrder *order);

/* Record that a branch has followed the order with this timestamp. */
extern void cvg_order_note_followed(const char *name, CvgStamp ordered_at);

/* What branches may do in a table. */
typedef struct CvgAccess
{
	CvgReach	read;
	CvgReach	write;
	AttrNumber	split_column;	/* of the root; 0 unless one of the rights is CVG_REACH_OWN */
	bool		deletes;
	CvgDot		set;			/* when and by whom it was set; CVG_NO_DOT if never */
	bool		is_label;		/* does the split column hold labels (core/log/label.h)? */
	CvgNulls	nulls;			/* only with labels */
	bool		has_reader;		/* may they name a reader? */
	bool		by_rule;		/* has set_schema_access() chosen the access? */
} CvgAccess;

/* The names of the values of CvgReach and of CvgNulls, each up to a NULL. */
extern const char *const cvg_reaches[];
extern const char *const cvg_nulls_names[];

/* Are two accesses of one table the same, whenever they were set? */
extern bool cvg_access_equal(const CvgAccess *a, const CvgAccess *b);

/*
 * Do branches read rows without a value, or those that name them as readers, under "after" and not
 * under "before"?  False unless both let them read only their own rows.
 */
extern bool cvg_labels_open_more(const CvgAccess *before, const CvgAccess *after);

/* Do they read the same rows under two accesses, if those have the same split column? */
extern bool cvg_access_reads_alike(const CvgAccess *a, const CvgAccess *b);

/* Does an access's right to write own rows cover this text of a split column of this type? */
extern bool cvg_branch_owns(const CvgBranch *branch, const CvgAccess *access, CvgSplitType type,
							const char *value);

/* Return the last four fields as they are stored and sent. */
extern int	cvg_access_flags(const CvgAccess *access);

/* Set those fields.  Returns false if the number is invalid. */
extern bool cvg_access_take_flags(CvgAccess *access, int64 flags);

/*
 * Return the access of a table that is or was replicated, which must not be a partition.  If nobody
 * has set it, that is the default for the table.  Our own tables have a fixed one.
 */
extern CvgAccess cvg_table_access(Oid rootid);

/* May branches write any rows of the table? */
extern bool cvg_branches_write(Oid relid);

/* Store the access of a table on this node, unless it has one that was set later. */
extern void cvg_table_access_store(Oid rootid, const CvgAccess *access);

/* Delete the access of a table that is dropped. */
extern void cvg_table_access_forget(Oid rootid);

/* Has anybody declared a branch, or set the access of a table? */
extern bool cvg_has_terms(void);

/*
 * Return the terms of a branch as a JSON object, with a key for each replicated table and one for
 * the branch's values.  Each has the timestamp "at", or 0; "writes", which is true if the term
 * allows any; the "call" that sets it; and for a child its "depth", which exceeds its parents'.
 */
extern char *cvg_terms_as_calls(const char *branch);

/*
 * Return what the named branch may do with rows that have this descriptor, which may be an earlier
 * one.  A branch that is not declared may do nothing.  While CVG_WRITE_TERMS is suspended, it may
 * write all that it reads.  Locks no table of a user.
 */
extern CvgRule cvg_branch_rule(const char *name, const CvgDescriptor *desc);

/*
 * Make the answers of these functions include all terms that have committed by now.  Call after
 * reading what is to be filtered.  Otherwise a change is noticed when the process next takes a
 * lock.
 */
extern void cvg_terms_refresh(void);

/* Have all processes read the terms again, and this one from its next command on. */
extern void cvg_terms_announce(void);

/*
 * Empty converge.branch_values for a join, and return its OID.  The table must not be truncated,
 * since the manager and all sessions read it while the copy lasts.
 */
extern Oid	cvg_branches_clear(void);

/* Return a number that changes whenever the answers of these functions may have changed. */
extern uint64 cvg_terms_version(void);

#endif							/* CVG_CATALOG_TERMS_H */
