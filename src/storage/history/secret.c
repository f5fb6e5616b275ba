/*-------------------------------------------------------------------------
 *
 * secret.c
 *	  The secret from which existing rows get their random values in an added column.
 *
 * In a recorded default, the secret is an SQL comment before the expression: the word "secret", a
 * space, and hexadecimal digits, of which an unknown secret has none.  No expression that the
 * server prints begins with a comment.  secret.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "common/hmac.h"
#include "storage/history/secret.h"
#include "utils/builtins.h"

#define SECRET_BYTES	32
#define OPENING			"/*secret "
#define CLOSING			"*/"

char *
cvg_secret_draw(void)
{
	char		bytes[SECRET_BYTES];
	char	   *secret = palloc0(2 * SECRET_BYTES + 1);

	if (!pg_strong_random(bytes, sizeof(bytes)))
		ereport(ERROR,
				(errcode(ERRCODE_INTERNAL_ERROR), errmsg("could not generate random values")));
	(void) hex_encode(bytes, sizeof(bytes), secret);
	return secret;
}

void
cvg_secret_hash(const char *secret, CvgSlice message, uint8 hash[PG_SHA256_DIGEST_LENGTH])
{
	pg_hmac_ctx *hmac = pg_hmac_create(PG_SHA256);

	Assert(secret[0] != '\0');

	if (pg_hmac_init(hmac, (const uint8 *) secret, strlen(secret)) < 0 ||
		pg_hmac_update(hmac, message.data, message.len) < 0 ||
		pg_hmac_final(hmac, hash, PG_SHA256_DIGEST_LENGTH) < 0)
		elog(ERROR, "could not compute HMAC: %s", pg_hmac_error(hmac));
	pg_hmac_free(hmac);
}

/* Return where the comment with a recorded default's secret is closed, or NULL if it has none. */
static const char *
end_of_secret(const char *derived)
{
	return derived != NULL && strncmp(derived, OPENING, strlen(OPENING)) == 0 ?
		strstr(derived, CLOSING) : NULL;
}

const char *
cvg_derived_secret(const char *derived)
{
	const char *end = end_of_secret(derived);

	return end != NULL ? pnstrdup(derived + strlen(OPENING), end - derived - strlen(OPENING)) :
						 NULL;
}

const char *
cvg_derived_expression(const char *derived)
{
	const char *end = end_of_secret(derived);

	return end != NULL ? end + strlen(CLOSING) : derived;
}

char *
cvg_derived_with_secret(const char *derived, const char *secret)
{
	const char *expression = cvg_derived_expression(derived);

	if (secret == NULL)
		return pstrdup(expression);

	/* whatever a peer has sent as a secret must not end the comment */
	return psprintf(OPENING "%.*s" CLOSING "%s", (int) strspn(secret, "0123456789abcdef"), secret,
					expression);
}
