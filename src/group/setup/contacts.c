/*-------------------------------------------------------------------------
 *
 * contacts.c
 *	  The other nodes that a joining or leaving node calls.
 *
 * A *contact* is a node that we send requests of converge.membership() to
 * (group/members/membership_calls.c).  A node that we cannot connect to is reached through others,
 * which forward the request.  With links a - b - c - d, node a has the contact d with via = b and
 * route = [c, d].  setup.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/members/membership_calls.h"
#include "group/setup/setup.h"
#include "node/backend/json_fields.h"
#include "node/guc.h"
#include "node/peer/branch_peers.h"
#include "node/peer/peer_list.h"
#include "node/sql/sql.h"

List *
cvg_contacts_add(List *contacts, const char *name, const char *conninfo)
{
	CvgContact *added = palloc0_object(CvgContact);
	int			position = 0;

	foreach_ptr(CvgContact, contact, contacts)
	{
		if (strcmp(contact->name, name) == 0)
			return contacts;
		position += strcmp(contact->name, name) < 0;
	}
	added->name = pstrdup(name);
	added->conninfo = pstrdup(conninfo);
	return list_insert_nth(contacts, position, added);
}

List *
cvg_contacts(void)
{
	List	   *contacts = NIL;

	foreach_ptr(CvgPeerSpec, peer, cvg_peer_list())
	{
		if (strcmp(peer->name, cvg_node_name) != 0 && !cvg_node_is_branch(peer->name))
			contacts = cvg_contacts_add(contacts, peer->name, peer->conninfo);
	}
	return contacts;
}

bool
cvg_contact_ask(CvgContact *contact, const char *request)
{
	char	   *name;

	if (contact->via != NULL)
	{
		char	   *fields = psprintf("{\"route\": %s, \"request\": %s}", contact->route, request);

		request = cvg_membership_request("forward", cvg_node_name, fields);
	}
	contact->answer = cvg_membership_ask(contact->via != NULL ? contact->via : contact->name,
										 contact->conninfo, request, &contact->error);
	name = contact->answer != NULL ? cvg_json_get(contact->answer, "name") : NULL;

	/* an address that leads to another node must not speak for this one */
	if (name == NULL || strcmp(name, contact->name) != 0)
		contact->answer = NULL;
	return contact->answer != NULL;
}

int
cvg_contacts_ask(List *contacts, const char *request)
{
	int			n = 0;

	foreach_ptr(CvgContact, contact, contacts)
		n += cvg_contact_ask(contact, request);
	return n;
}

/* Does a list of CvgContact have the named node? */
static bool
has_contact(List *contacts, const char *name)
{
	foreach_ptr(CvgContact, contact, contacts)
	{
		if (strcmp(contact->name, name) == 0)
			return true;
	}
	return false;
}

/*
 * Send a request through a contact to each of its peers that is not in "reached" yet.  Returns that
 * list with those that have answered.
 */
static List *
reach_through(const CvgContact *relay, List *reached, const char *request)
{
	Assert(relay->answer != NULL);
	foreach_ptr(char, link, cvg_json_elements(cvg_json_part(relay->answer, "links")))
	{
		char	   *name = cvg_json_unquote(link);
		CvgContact *contact;

		if (name == NULL || strcmp(name, cvg_node_name) == 0 || has_contact(reached, name))
			continue;
		contact = palloc0_object(CvgContact);
		contact->name = name;
		contact->conninfo = relay->conninfo;
		contact->via = relay->via != NULL ? relay->via : relay->name;
		contact->route = cvg_trusted_text("SELECT coalesce($1::jsonb, '[]') || to_jsonb($2)", "ss",
										  relay->route, name);
		if (cvg_contact_ask(contact, request))
			reached = lappend(reached, contact);
	}
	return reached;
}

/* Compare two CvgContacts by name, for list_sort(). */
static int
compare_names(const ListCell *a, const ListCell *b)
{
	return strcmp(((CvgContact *) lfirst(a))->name, ((CvgContact *) lfirst(b))->name);
}

List *
cvg_contacts_reach(CvgDb *db, List *contacts)
{
	char	   *request = cvg_gossip_request(db);
	List	   *reached = NIL;

	foreach_ptr(CvgContact, contact, contacts)
	{
		if (cvg_contact_ask(contact, request))
			reached = lappend(reached, contact);
	}

	/* search breadth first; the list grows meanwhile */
	for (int i = 0; i < Min(list_length(reached), CVG_MAX_MEMBERS); i++)
		reached = reach_through(list_nth(reached, i), reached, request);
	list_sort(reached, compare_names);
	return reached;
}
