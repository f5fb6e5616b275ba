/*-------------------------------------------------------------------------
 *
 * label_links.h
 *	  The parameter "through" of converge.set_branch_access(), and the links that it names.
 *
 * storage/table/label_sources.h says what a link is.  The functions need a locked table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_REPLICATE_LABEL_LINKS_H
#define CVG_SCHEMA_REPLICATE_LABEL_LINKS_H

#include "node/compat.h"

#include "node/catalog/terms.h"
#include "storage/table/label_sources.h"

/* Return the links (CvgLabelLink *) that the parameter names.  ERROR if one cannot be used. */
extern List *cvg_links_named(Oid relid, const char *through);

/* Return the parameter that names a table's links, or NULL if it has none. */
extern char *cvg_links_as_names(const CvgLabelSources *sources);

/* Set the fields of a child's access that follow from its sources. */
extern void cvg_inherit_access(CvgAccess *access, const CvgLabelSources *sources);

/* Would all branches read some rows of a table with these links, whose parents have no value? */
extern bool cvg_links_show_to_all(Oid relid, List *links);

/* Return the children (OIDs) of a table that are split by their labels. */
extern List *cvg_split_children(Oid parent);

#endif							/* CVG_SCHEMA_REPLICATE_LABEL_LINKS_H */
