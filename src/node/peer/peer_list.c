/*-------------------------------------------------------------------------
 *
 * peer_list.c
 *	  Editing converge.peers, and which addresses other nodes may add to it.
 *
 * A node applies whatever its peers send, and logs in to them with its own passwords and keys.  So
 * a role that may merely read our changes must not be able to make itself a peer.  It can only as
 * far as converge.accept_peers allows, and even then it chooses nothing but the location
 * (node/peer/conninfo.h).
 *
 * The callers are add_peer(), remove_peer(), the setup functions, and converge.membership().  A
 * *location* is the part of a connection string that names the server and the database, without the
 * login.
 *
 * converge.peers lists the nodes that this node connects to, as name=connection string.
 * converge.accept_peers lists the hosts that may be added to it at the request of another node.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <netdb.h>

#include "common/ip.h"
#include "libpq/pqcomm.h"
#include "node/catalog/inbound_roles.h"
#include "node/catalog/members.h"
#include "node/guc.h"
#include "node/peer/conninfo.h"
#include "node/peer/host_list.h"
#include "node/peer/peer_list.h"
#include "node/shmem/auto_join_state.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"

/* ----------------------------------------------------------------
 *		The list
 * ----------------------------------------------------------------
 */

List *
cvg_peer_list(void)
{
	char	   *text = cvg_db_setting("converge.peers");
	List	   *result = NIL;
	CvgPeerSpec *peers;
	int			n = 0;

	if (text == NULL)
		text = cvg_trusted_text("SELECT setting FROM pg_settings WHERE name = 'converge.peers'"
								" AND source NOT IN ('database', 'session')", "");
	if (text != NULL)
		(void) cvg_peers_parse(text, &peers, &n, NULL);
	for (int i = 0; i < n; i++)
		result = lappend(result, &peers[i]);
	return result;
}

List *
cvg_peer_list_with_wish(void)
{
	List	   *items = cvg_peer_list();
	CvgWish    *wish = cvg_wish();

	for (int i = 0; wish != NULL && i < wish->npeers; i++)
		items = lappend(items, &wish->peers[i]);
	return items;
}

void
cvg_peer_list_note_roles(const char *name)
{
	char		role[NAMEDATALEN];

	foreach_ptr(CvgPeerSpec, peer, cvg_peer_list_with_wish())
	{
		if ((name == NULL || strcmp(peer->name, name) == 0) &&
			strcmp(peer->name, cvg_node_name) != 0 &&
			cvg_conninfo_inbound_role(peer->conninfo, role))
			cvg_inbound_role_note(peer->name, role);
	}
}

char *
cvg_peer_list_find(const char *name)
{
	foreach_ptr(CvgPeerSpec, peer, cvg_peer_list())
	{
		if (strcmp(peer->name, name) == 0)
			return peer->conninfo;
	}
	return NULL;
}

/* Append an entry, in double quotes if the parser could take part of it for something else. */
static void
append_entry(StringInfo list, const char *name, const char *conninfo)
{
	const char *quote = strpbrk(conninfo, ",\"\\") != NULL ? "\"" : "";

	appendStringInfo(list, "%s%s=%s", list->len > 0 ? ", " : "", name, quote);
	for (const char *c = conninfo; *c != '\0'; c++)
	{
		if (*c == '"')
			appendStringInfoChar(list, '"');
		appendStringInfoChar(list, *c);
	}
	appendStringInfoString(list, quote);
}

void
cvg_peer_list_set(const char *name, const char *conninfo)
{
	StringInfoData list;
	bool		found = false;

	Assert(IsTransactionState());
	(void) cvg_db_settings_lock(true);
	cvg_peer_list_note_roles(name);
	initStringInfo(&list);
	foreach_ptr(CvgPeerSpec, peer, cvg_peer_list())
	{
		bool		same = strcmp(peer->name, name) == 0;

		if (!same || conninfo != NULL)
			append_entry(&list, peer->name, same ? conninfo : peer->conninfo);
		found |= same;
	}
	if (!found && conninfo != NULL)
		append_entry(&list, name, conninfo);
	cvg_db_setting_store("converge.peers", list.data);
	cvg_db_settings_announce();
}

/* The login is ours, so that a new node cannot make us use other credentials or weaker TLS. */
char *
cvg_peer_list_conninfo(const char *location)
{
	const char *login = "";

	foreach_ptr(CvgPeerSpec, peer, cvg_peer_list())
	{
		if (cvg_conninfo_location(peer->conninfo) == NULL)
			continue;
		login = peer->conninfo;

		/* our own entry is written for others to use, so another one is the better model */
		if (strcmp(peer->name, cvg_node_name) != 0)
			break;
	}
	return cvg_conninfo_combine(location, login);
}

bool
cvg_peer_list_prune(const char *const *forgotten, int n)
{
	for (int i = 0; i < n && cvg_accept_peers[0] != '\0'; i++)
	{
		if (cvg_peer_list_find(forgotten[i]) == NULL)
			continue;
		if (!cvg_db_settings_lock(false))
			return false;
		cvg_peer_list_set(forgotten[i], NULL);
	}
	return true;
}

/* ----------------------------------------------------------------
 *		converge.accept_peers
 * ----------------------------------------------------------------
 */

/* Does a host mean a Unix-domain socket?  An empty one does. */
static bool
is_socket(const char *host)
{
	return host[0] == '\0' || is_unixsock_path(host);
}

/* Is a numeric address that of the loopback interface? */
static bool
is_loopback(const char *address)
{
	return strncmp(address, "127.", 4) == 0 || strcmp(address, "::1") == 0;
}

/* Return a socket address in numeric form, or "" if it has no such form. */
static char *
address_text(const void *address, int len)
{
	char	   *text = palloc0(NI_MAXHOST);

	if (pg_getnameinfo_all(address, len, text, NI_MAXHOST, NULL, 0, NI_NUMERICHOST) != 0)
		text[0] = '\0';
	return text;
}

/*
 * Return the numeric addresses (char *) of a host, or NIL.  With AI_NUMERICHOST in flags, no name
 * is looked up.
 */
static List *
host_addresses(const char *host, int flags)
{
	struct addrinfo hint = {.ai_flags = flags,.ai_family = AF_UNSPEC,.ai_socktype = SOCK_STREAM};
	struct addrinfo *found = NULL;
	List	   *addresses = NIL;

	if (pg_getaddrinfo_all(host, NULL, &hint, &found) != 0)
		return NIL;
	for (struct addrinfo *a = found; a != NULL; a = a->ai_next)
		addresses = lappend(addresses, address_text(a->ai_addr, a->ai_addrlen));
	pg_freeaddrinfo_all(hint.ai_family, found);
	return addresses;
}

/* Return the address of this session's client, or "" for a Unix-domain socket. */
static char *
caller_address(void)
{
	return cvg_trusted_text("SELECT coalesce(host(inet_client_addr()), '')", "");
}

/* Is the client of this session connected from that host? */
static bool
is_caller(const char *host)
{
	char	   *caller = caller_address();
	bool		local = is_socket(caller) || is_loopback(caller);

	if (is_socket(host))
		return local;
	foreach_ptr(char, address, host_addresses(host, 0))
	{
		if (strcmp(address, caller) == 0 || (local && is_loopback(address)))
			return true;
	}
	return false;
}

/* The arguments and the result of test_network(). */
typedef struct NetworkTest
{
	const char *address;
	const char *network;
	bool		inside;
} NetworkTest;

/*
 * Find out whether the address of a NetworkTest is in its network.  Raises an error if either is
 * invalid.
 */
static void
test_network(void *arg)
{
	NetworkTest *test = arg;

	test->inside = cvg_trusted_sql("SELECT WHERE $1::inet <<= $2::inet", "ss",
								   test->address, test->network) > 0;
}

/*
 * Does one item of converge.accept_peers cover a host?  The item is "all", "caller", a host, a
 * domain suffix or a network.  With "vouched", "caller" covers any host.
 */
static bool
item_covers(const char *item, const char *host, bool vouched)
{
	size_t		extra = strlen(host) - Min(strlen(host), strlen(item));
	NetworkTest test = {host, item};

	if (pg_strcasecmp(item, "all") == 0 || pg_strcasecmp(item, host) == 0)
		return true;
	if (pg_strcasecmp(item, "caller") == 0)
		return vouched || is_caller(host);
	if (is_socket(host))
		return false;
	if (item[0] == '.')
		return host_addresses(host, AI_NUMERICHOST) == NIL &&
			pg_strcasecmp(host + extra, item) == 0;
	if (strchr(item, '/') != NULL && host_addresses(host, AI_NUMERICHOST) != NIL)
		cvg_rethrow_if_canceled(cvg_attempt(test_network, &test));
	return test.inside;
}

/* Does any item of converge.accept_peers cover a host? */
static bool
accepts_host(const char *host, bool vouched)
{
	foreach_ptr(char, item, cvg_host_list_items(cvg_accept_peers))
	{
		if (item_covers(item, host, vouched))
			return true;
	}
	return false;
}

/* Are all hosts of a comma-separated list accepted? */
static bool
accepts_hosts(const char *hosts, bool vouched)
{
	for (;;)
	{
		size_t		len = strcspn(hosts, ",");

		if (!accepts_host(pnstrdup(hosts, len), vouched))
			return false;
		if (hosts[len] == '\0')
			return true;
		hosts += len + 1;
	}
}

bool
cvg_peer_list_accepts(const char *location, bool vouched)
{
	char	   *host = cvg_conninfo_option(location, "host");
	char	   *hostaddr = cvg_conninfo_option(location, "hostaddr");

	/* both options count: hostaddr says where to connect, and host which password to send */
	if (host == NULL)
		return accepts_hosts(hostaddr != NULL ? hostaddr : "", vouched);
	return accepts_hosts(host, vouched) && (hostaddr == NULL || accepts_hosts(hostaddr, vouched));
}

bool
cvg_peer_list_admits(const char *name)
{
	if (cvg_accept_peers[0] == '\0' && cvg_db_setting("converge.accept_peers") == NULL)
		return true;
	return cvg_peer_list_find(name) != NULL || accepts_host(caller_address(), true);
}

void
cvg_member_expel(const char *name, const char *replica_id)
{
	cvg_member_row_write(&(CvgMemberRow) {name, replica_id, true});
	cvg_peer_list_note_roles(name);
	foreach_oid(role, cvg_inbound_peer_roles(name))
		cvg_inbound_role_note(CVG_EXPELLED_MARK, GetUserNameFromId(role, false));
}
