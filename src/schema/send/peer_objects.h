/*-------------------------------------------------------------------------
 *
 * peer_objects.h
 *	  Asking the peers whether a DDL command could run there, before it is sent.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_PEER_OBJECTS_H
#define CVG_SCHEMA_SEND_PEER_OBJECTS_H

#include "node/compat.h"

#include "catalog/objectaddress.h"
#include "schema/notes/truncations.h"

/* What we ask a peer about an object: whether it exists, or whether the current role may use it. */
typedef enum CvgAbility
{
	CVG_CAN_FIND,				/* the object only has to exist */
	CVG_CAN_CREATE_IN_SCHEMA,
	CVG_CAN_CREATE_EXTENSION,
	CVG_CAN_DROP_EXTENSION,
	CVG_CAN_ACT_AS_ROLE,
	CVG_CAN_FIND_EMPTY,			/* the table has no unreplicated rows there */
	CVG_CAN_FIND_UNSUBSCRIBED,	/* no subscription writes to the table there */
	CVG_CAN_FIND_UNCAPTURED,	/* nor one whose rows are passed on */
	CVG_CAN_DROP_FROM_ROUTER,	/* nothing depends on this router, or this column of one */
	CVG_CAN_FIND_PARTITIONS,	/* no partition of the table has an unfinished DETACH there */
	CVG_CAN_FIND_ATTACHED		/* this partition has none */
} CvgAbility;

/* An object of this node, and what the peers say about it.  Peers are given by name, or NULL. */
typedef struct CvgSought
{
	ObjectAddress address;
	CvgAbility	ability;		/* if the role lacks it, the object counts as missing */
	bool		found;			/* some peer has it */
	const char *missing_on;		/* a peer that does not have it */
	const char *unknown_on;		/* a node that could not tell, or not be asked */
} CvgSought;

/*
 * Fill in what the peers say about these objects (CvgSought *).  Never fails because of a peer.
 * Needs a transaction; allocates in the current memory context.
 */
extern void cvg_peers_seek(List *sought);

/* Ask the peers about one object and an ability, as cvg_peers_seek() does; returns the answers. */
extern CvgSought *cvg_peers_can(CvgAbility ability, const ObjectAddress *object);

/*
 * Return why some peer would not run a command of the current role, as a sentence, and set *hint.
 * Returns NULL if no peer is known to refuse it.  as_owner says that the command can run as the
 * owner of a replicated table.
 */
extern char *cvg_peers_objection(bool as_owner, const char **hint);

/* After cvg_peers_objection(): is converge.accept_ddl "all" on each peer that has answered? */
extern bool cvg_peers_accept_all(void);

/* Return why a peer with an older PostgreSQL cannot run a command, as a sentence, or NULL. */
extern char *cvg_peers_too_old(const char *command);

/*
 * Ask all members whether they can do without the deletes of a TRUNCATE of these plain tables and
 * leaf partitions (OIDs).  One that lacks a part of "progress" waits briefly, and says if it still
 * does.  Connecting and answering may each take timeout_ms.
 */
extern CvgTruncationAnswers cvg_peers_on_truncation(List *leaves, CvgSlice progress,
													int timeout_ms);

/* Does this node share its data with any other, whether it connects to that node or not? */
extern bool cvg_has_other_nodes(void);

#endif							/* CVG_SCHEMA_SEND_PEER_OBJECTS_H */
