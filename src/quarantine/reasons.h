/*-------------------------------------------------------------------------
 *
 * reasons.h
 *	  What quarantined rows wait for (converge.reasons), and when they end (quarantine_rules).
 *
 * converge.reasons lists the values that quarantined rows claim in unique indexes and exclusion
 * constraints (quarantine/wanted_values.h).  relid is the root table, keyhash the hash of the
 * value, and quarantined the hash of the row's key, as in converge.quarantine.  It is indexed on
 * (relid, keyhash).
 *
 * When a visible row changes, we look up the rows that wanted its old values and reconsider them
 * (core/row/claims.h).  A stale entry only costs a lookup, and cvg_reasons_purge() removes it.
 * Writers hold the table's quarantine lock; core/row/claims.h explains why no entry is missed.  The
 * table is missing before ALTER EXTENSION UPDATE.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_REASONS_H
#define CVG_CATALOG_REASONS_H

#include "compat.h"

#include "utils/timestamp.h"

/* Is the table there? */
extern bool cvg_reasons_exist(void);

/* Record a value that a row wants; false if it was already recorded. */
extern bool cvg_reason_add(Oid relid, int64 keyhash, int64 quarantined);

/* Call fn for all rows that may want this value, those of transactions in progress included. */
typedef void (*CvgReasonFn) (int64 quarantined, void *arg);
extern void cvg_reason_each(Oid relid, int64 keyhash, CvgReasonFn fn, void *arg);

/* Delete the entries of rows that are no longer quarantined.  The caller holds the lock. */
extern void cvg_reasons_purge(Oid relid);

/*
 * Delete a table's entries; find the next table that has any; delete all (as the superuser, with
 * SPI).
 */
extern void cvg_reasons_forget(Oid relid);
extern Oid	cvg_reasons_next_table(Oid after);
extern void cvg_reasons_clear(void);

/* Unless noted otherwise, call the following as the superuser, with SPI connected. */

/* columns is as for converge.unite(); NULL turns the rule off. */
extern void cvg_quarantine_rule_unite(Oid relid, const char *columns);

/* after is the text of an interval; NULL turns the rule off. */
extern void cvg_quarantine_rule_discard(Oid relid, const char *after);

/* Delete the rules of a table that is no longer replicated.  Any session may call this. */
extern void cvg_quarantine_rules_forget(Oid relid);

/* A quarantined row to which a rule applies. */
typedef struct CvgEndedRow
{
	Oid			relid;
	Oid			owner;
	char	   *key;			/* jsonb */
	char	   *columns;		/* set: unite it; NULL: discard it */
} CvgEndedRow;

/* Are there any rules?  Fetch a batch of such rows. */
extern bool cvg_quarantine_rules_any(void);
extern int	cvg_quarantine_rule_rows(CvgEndedRow **rows);

#endif							/* CVG_CATALOG_REASONS_H */
