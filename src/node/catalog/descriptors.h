/*-------------------------------------------------------------------------
 *
 * descriptors.h
 *	  converge.descriptors: table descriptions that log entries refer to.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_DESCRIPTORS_H
#define CVG_CATALOG_DESCRIPTORS_H

#include "node/compat.h"

#include "core/log/entry.h"

/*
 * A descriptor, decoded or as bytes, that lives as long as the backend; NULL or empty if the hash
 * is unknown.
 */
extern const CvgDescriptor *cvg_descriptor_lookup(uint64 hash);
extern CvgSlice cvg_descriptor_bytes(uint64 hash);

/* Make sure that the table has it.  ERROR 08P01 if the bytes do not decode. */
extern void cvg_descriptor_store(CvgSlice bytes);

/* Like cvg_descriptor_lookup(), for an entry that goes into the log: stores it again if need be. */
extern const CvgDescriptor *cvg_descriptor_use(uint64 hash);

/* Delete those that a function picks. */
extern void cvg_descriptors_delete(bool (*is_outdated) (const CvgDescriptor *desc, void *arg),
								   void *arg);

#endif							/* CVG_CATALOG_DESCRIPTORS_H */
