/*-------------------------------------------------------------------------
 *
 * contacts.c
 *	  The other nodes that a joining or leaving node calls.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "group/membership_calls.h"
#include "group/peer_list.h"
#include "guc.h"
#include "setup/setup.h"

List *
cvg_contacts_add(List *contacts, const char *name, const char *conninfo)
{
	CvgContact *added = palloc0_object(CvgContact);
	int			place = 0;

	foreach_ptr(CvgContact, contact, contacts)
	{
		if (strcmp(contact->name, name) == 0)
			return contacts;
		place += strcmp(contact->name, name) < 0;
	}
	added->name = pstrdup(name);
	added->conninfo = pstrdup(conninfo);
	return list_insert_nth(contacts, place, added);
}

List *
cvg_contacts(void)
{
	List	   *contacts = NIL;

	foreach_ptr(CvgPeerSpec, peer, cvg_peer_list())
	{
		if (strcmp(peer->name, cvg_node_name) != 0)
			contacts = cvg_contacts_add(contacts, peer->name, peer->conninfo);
	}
	return contacts;
}

bool
cvg_contact_ask(CvgContact *contact, const char *request)
{
	char	   *name;

	contact->answer = cvg_membership_ask(contact->name, contact->conninfo, request,
										 &contact->error);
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
