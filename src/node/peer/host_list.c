/*-------------------------------------------------------------------------
 *
 * host_list.c
 *	  Parsing and checking the setting converge.accept_peers.
 *
 * The exported functions are described in host_list.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "libpq/pqcomm.h"
#include "node/peer/host_list.h"
#include "utils/builtins.h"
#include "utils/inet.h"

#define SEPARATORS	", \t\r\n\"'{}"
#define DIGITS		"0123456789"
#define LETTERS		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

List *
cvg_host_list_items(const char *list)
{
	List	   *items = NIL;

	for (list += strspn(list, SEPARATORS); *list != '\0'; list += strspn(list, SEPARATORS))
	{
		size_t		len = strcspn(list, SEPARATORS);

		items = lappend(items, pnstrdup(list, len));
		list += len;
	}
	return items;
}

/* Does the text contain only the given characters? */
static bool
consists_of(const char *text, const char *characters)
{
	return text[strspn(text, characters)] == '\0';
}

/* Does an item have the form of a socket directory, an address, a network, or a name? */
static bool
is_valid_item(const char *item)
{
	unsigned char address[16];

	if (is_unixsock_path(item))
		return true;

	/* what looks like an address or a network must parse as one */
	if (strpbrk(item, ":/") != NULL || consists_of(item, DIGITS ".-"))
		return pg_inet_net_pton(strchr(item, ':') != NULL ? PGSQL_AF_INET6 : PGSQL_AF_INET, item,
								address, -1) >= 0;

	/* these words of pg_hba.conf would be taken for host names */
	return consists_of(item, LETTERS DIGITS ".-_") && pg_strcasecmp(item, "samenet") != 0 &&
		pg_strcasecmp(item, "samehost") != 0;
}

char *
cvg_host_list_problem(const char *list)
{
	foreach_ptr(char, item, cvg_host_list_items(list))
	{
		if (!is_valid_item(item))
			return psprintf("Item \"%s\" of accept_peers matches no host. Use a host name or "
							"address, a domain such as .example.com, a network such as "
							"10.1.0.0/16, \"caller\", or \"all\".", item);
	}
	return NULL;
}
