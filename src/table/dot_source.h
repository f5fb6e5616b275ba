/*-------------------------------------------------------------------------
 *
 * table/dot_source.h
 *	  Dots for updates of CRDT values: this node's, at this moment.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_DOT_SOURCE_H
#define CVG_TABLE_DOT_SOURCE_H

extern void cvg_dot_source_init(void);	/* from _PG_init, when preloaded */

#endif							/* CVG_TABLE_DOT_SOURCE_H */
