/*-------------------------------------------------------------------------
 *
 * descriptors.h
 *	  converge.descriptors: table descriptions that log entries refer to.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_DESCRIPTORS_H
#define CVG_CATALOG_DESCRIPTORS_H

#include "compat.h"

#include "core/gossip/entry.h"

/*
 * Lookup returns a decoded descriptor that lives as long as the backend, or NULL if this node has not seen
 * the hash.  Store does nothing if it is known; ERROR 08P01 if the bytes do not decode.
 */
extern const CvgDescriptor *cvg_descriptor_lookup(uint64 hash);
extern CvgSlice cvg_descriptor_bytes(uint64 hash);
extern void cvg_descriptor_store(CvgSlice bytes);

#endif							/* CVG_CATALOG_DESCRIPTORS_H */
