/*-------------------------------------------------------------------------
 *
 * descriptors.h
 *	  converge.descriptors: the table definitions that entries of the change log refer to.
 *
 * A "descriptor" is the encoded definition of a replicated table: its name, columns and key.  An
 * entry (one transaction in the change log) names descriptors only by their hashes.  This table
 * maps the hashes to the descriptors, and each backend has a cache of it.
 *
 * A returned descriptor belongs to the cache.  It stays valid at least until the transaction ends;
 * a large cache then drops descriptors that have not been used for an hour.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_DESCRIPTORS_H
#define CVG_CATALOG_DESCRIPTORS_H

#include "node/compat.h"

#include "core/log/entry.h"

/* Return the decoded descriptor with this hash, or NULL if it is unknown. */
extern const CvgDescriptor *cvg_descriptor_lookup(uint64 hash);

/* Return the descriptor under which an image was written; NULL if it is unknown or has none. */
extern const CvgDescriptor *cvg_descriptor_of_image(CvgSlice image);

/* Return the encoded descriptor with this hash, or an empty slice if it is unknown. */
extern CvgSlice cvg_descriptor_bytes(uint64 hash);

/*
 * Insert an encoded descriptor, unless the table has it.  Raises ERRCODE_PROTOCOL_VIOLATION if the
 * bytes cannot be decoded.
 */
extern void cvg_descriptor_store(CvgSlice bytes);

/*
 * Return a descriptor like cvg_descriptor_lookup(), for an entry that is about to be logged.  If
 * only the cache still has the descriptor, it is inserted into the table again.
 */
extern const CvgDescriptor *cvg_descriptor_use(uint64 hash);

/* Delete the descriptors for which is_outdated() returns true, and tell all backends. */
extern void cvg_descriptors_delete(bool (*is_outdated) (const CvgDescriptor *desc, void *arg),
								   void *arg);

#endif							/* CVG_CATALOG_DESCRIPTORS_H */
