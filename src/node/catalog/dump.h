/*-------------------------------------------------------------------------
 *
 * dump.h
 *	  Security labels that carry our metadata through pg_dump.
 *
 * dump.c explains why.  Column labels carry strategies: a "strategy" is the rule by which
 * concurrent writes to a column are merged, such as "counter".  Labels of tables and types carry
 * their former names and definitions, in an encoding that is the caller's business.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_DUMP_H
#define CVG_CATALOG_DUMP_H

#include "node/compat.h"

#include "core/base/buf.h"

/*
 * Label a column with its strategy, the replica id (the name in writes) of the node that set it,
 * and when it did.
 */
extern void cvg_dump_label(Oid relid, AttrNumber attnum, CvgSlice strategy, CvgSlice set_by,
						   CvgStamp set_at);

/* Remove what cvg_dump_label() has stored. */
extern void cvg_dump_forget_label(Oid relid, AttrNumber attnum);

/* Read what cvg_dump_label() has stored.  Returns false if the column has no valid label. */
extern bool cvg_dump_read_label(Oid relid, AttrNumber attnum, CvgSlice *strategy,
								CvgSlice *set_by, CvgStamp *set_at);

/* Label a table or type with its encoded history.  "catalog" is the OID of pg_class or pg_type. */
extern void cvg_dump_label_history(Oid catalog, Oid object, CvgSlice bytes);

/* Remove what cvg_dump_label_history() has stored. */
extern void cvg_dump_forget_history(Oid catalog, Oid object);

/*
 * Read what cvg_dump_label_history() has stored.  Returns false if the object has no valid label.
 */
extern bool cvg_dump_read_history(Oid catalog, Oid object, CvgSlice *bytes);

/*
 * Return the strategy in the text of a column's label, or NULL if the text is no such label of
 * ours.
 */
extern char *cvg_dump_label_strategy(const char *label);

/* Decode the text of such a label.  Returns false if it is malformed. */
extern bool cvg_dump_parse_history(const char *label, CvgSlice *bytes);

/* Return a script of pg_dump in which each table's history is replaced by what fn makes of it. */
extern char *cvg_dump_edit_histories(const char *script, CvgSlice (*fn) (CvgSlice bytes));

#endif							/* CVG_CATALOG_DUMP_H */
