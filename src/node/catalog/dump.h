/*-------------------------------------------------------------------------
 *
 * dump.h
 *	  Security labels that carry our metadata through pg_dump.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_DUMP_H
#define CVG_CATALOG_DUMP_H

#include "node/compat.h"

#include "core/base/buf.h"

/* Label a column with its strategy, who set it, and when. */
extern void cvg_dump_label(Oid relid, AttrNumber attnum, CvgSlice strategy, CvgSlice set_by,
						   CvgStamp set_at);

/* Read a column's label; false if it has none. */
extern bool cvg_dump_read_label(Oid relid, AttrNumber attnum, CvgSlice *strategy,
								CvgSlice *set_by, CvgStamp *set_at);

/* Write and read the encoded history of a table or type; catalog is pg_class or pg_type. */
extern void cvg_dump_label_history(Oid catalog, Oid object, CvgSlice bytes);
extern bool cvg_dump_read_history(Oid catalog, Oid object, CvgSlice *bytes);

#endif							/* CVG_CATALOG_DUMP_H */
