/*-------------------------------------------------------------------------
 *
 * secret.h
 *	  The secret from which existing rows get their random values in an added column.
 *
 * A secret is a string.  NULL stands for none, as in all columns that releases before 2.0.0 have
 * added, and "" for one that this node does not know.
 *
 * A column's first record in the history of its table keeps the secret in front of the derived
 * default (CvgPastColumn.derived).  So that text must not go into a message or a dump as it is.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_HISTORY_SECRET_H
#define CVG_HISTORY_SECRET_H

#include "node/compat.h"

#include "common/sha2.h"
#include "core/base/buf.h"

#define CVG_UNKNOWN_SECRET	""

/* Return a new secret of 256 strong random bits. */
extern char *cvg_secret_draw(void);

/* Compute the HMAC-SHA-256 of a message, with the secret as its key. */
extern void cvg_secret_hash(const char *secret, CvgSlice message,
							uint8 hash[PG_SHA256_DIGEST_LENGTH]);

/* Return the secret of a recorded default, which may be NULL. */
extern const char *cvg_derived_secret(const char *derived);

/* Return the SQL expression of a recorded default. */
extern const char *cvg_derived_expression(const char *derived);

/* Return a recorded default, or a plain expression, with this secret in place of any other. */
extern char *cvg_derived_with_secret(const char *derived, const char *secret);

#endif							/* CVG_HISTORY_SECRET_H */
