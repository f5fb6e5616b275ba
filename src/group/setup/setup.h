/*-------------------------------------------------------------------------
 *
 * setup.h
 *	  What the files behind create_group(), join_group() and leave_group() offer to one another.
 *
 * These calls need several transactions, so a background worker runs them (runner.c).  Unless noted
 * otherwise, a function here is for that worker, runs between cvg_step_begin() and
 * cvg_step_commit(), and allocates in TopMemoryContext.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_H
#define CVG_SETUP_H

#include "node/compat.h"

#include "lib/stringinfo.h"
#include "node/peer/conn.h"
#include "node/shmem.h"
#include "storage/lockdefs.h"

/* ---- runner.c ---- */

typedef enum CvgGroupTask
{
	CVG_TASK_CREATE,
	CVG_TASK_JOIN,
	CVG_TASK_LEAVE,
	CVG_TASK_ID_SHARE			/* for join() */
} CvgGroupTask;

/*
 * For a session: have the worker carry out the SQL function that fcinfo calls, and pass on its
 * messages.  The worker gets the named arguments as a JSON object.
 */
extern void cvg_group_run(FunctionCallInfo fcinfo, CvgGroupTask task);

/* ---- task_worker.c ---- */

extern PGDLLEXPORT void cvg_group_main(Datum arg);

/* ---- steps.c ---- */

extern void cvg_step_begin(void);
extern void cvg_step_commit(void);

/* Have a function called outside a transaction if the task fails or is canceled.  NULL: none. */
extern void cvg_step_on_failure(void (*undo) (void));
extern void cvg_steps_undo(void);

/* ---- the tasks, called outside a transaction ---- */

extern void cvg_create_group(const char *args);
extern void cvg_join_group(const char *args);
extern void cvg_leave_group(const char *args);
extern void cvg_join_id_share(const char *args);

/* ---- new_node.c: what create_group() and join_group() have in common ---- */

typedef struct CvgNewNode
{
	char	   *name;
	char	   *conninfo;		/* how others reach it */
	char	   *role;			/* as which they log in */
	char	   *accept_peers;
	bool		ddl;
	List	   *obstacles;		/* sentences (char *) */
} CvgNewNode;

/* Read the arguments that both have, and note what is wrong with them or with this server. */
extern CvgNewNode cvg_new_node(const char *args);

/* Note it as an obstacle if converge.exchange is off. */
extern void cvg_check_exchange(CvgNewNode *node);

extern void cvg_obstacle(CvgNewNode *node, const char *format,...) pg_attribute_printf(2, 3);

/* One ERROR that lists all obstacles, if there are any.  "what" follows "cannot". */
extern void cvg_refuse_if_obstacles(const CvgNewNode *node, const char *what);

/* The value of a boolean argument; false if it is null. */
extern bool cvg_argument_is_true(const char *args, const char *name);

/* Store a setting for the database, and use it in this process. */
extern void cvg_new_node_set(const char *name, const char *value);

/* Store the node's own address, and what it has agreed to. */
extern void cvg_new_node_configure(const CvgNewNode *node);

/* Does this database know other nodes? */
extern bool cvg_has_members(void);

/* Also for a session: what is wrong with a connection string, as a sentence; NULL if nothing is. */
extern char *cvg_address_problem(const char *conninfo);

/* Also for a session: a copy without white space at its ends.  NULL gives "". */
extern char *cvg_trimmed(const char *text);

/* ---- try_address.c; also for a session ---- */

/* Where an address leads. */
typedef struct CvgDestination
{
	char	   *problem;		/* why nowhere that we could use, as sentences; or NULL */
	bool		is_self;		/* to this database */
	char	   *node_name;		/* "" if the database is no node */
	bool		is_peer_role;	/* our role there may call the peer protocol */
} CvgDestination;

/* Find out where a connection leads, and store that in the CvgDestination "arg".  A CvgConnFn. */
extern void cvg_ask_destination(CvgConn *conn, void *arg);

/* Describe the error of a login, for CvgDestination.problem.  A cancel request is thrown on. */
extern char *cvg_login_problem(ErrorData *error);

/* Why a link to the peer of this name would fail at that destination; NULL if it would not. */
extern char *cvg_link_problem(const char *name, const CvgDestination *found);

/* Log in with a valid connection string that is not inbound.  name is for messages. */
extern CvgDestination cvg_try_address(const char *name, const char *conninfo);

/* WARNING unless an address leads to this database. */
extern void cvg_try_own_address(const char *name, const char *conninfo);

/* WARNING unless it leads to that peer; ERROR if it would then replace one that works. */
extern void cvg_try_peer_address(const char *name, const char *conninfo);

/* ---- lock_tables.c ---- */

typedef struct CvgWantedLock
{
	Oid			relid;
	LOCKMODE	mode;
} CvgWantedLock;

/* Take all locks of a list, which is used up, and give way where that would deadlock. */
extern void cvg_lock_politely(List *locks);

/* Append a lock for each of these relations to such a list. */
extern List *cvg_want_locks(List *locks, List *relids, LOCKMODE mode);

/* Note it as an obstacle if one transaction cannot have so many locks. */
extern void cvg_check_lock_space(CvgNewNode *node, int64 needed);

/* ---- contacts.c ---- */

/* Another node that we can call. */
typedef struct CvgContact
{
	char	   *name;
	char	   *conninfo;
	char	   *via;			/* the node that conninfo leads to, if that is another one, */
	char	   *route;			/* and the JSON array of the nodes after it */
	char	   *answer;			/* its latest; NULL if it could not be asked */
	ErrorData  *error;			/* why not */
} CvgContact;

/* The other nodes in converge.peers (CvgContact *), ordered by name. */
extern List *cvg_contacts(void);

/* Add a node, unless its name is there already. */
extern List *cvg_contacts_add(List *contacts, const char *name, const char *conninfo);

/* Send a request to one, or to all.  Returns whether it has answered, or how many have. */
extern bool cvg_contact_ask(CvgContact *contact, const char *request);
extern int	cvg_contacts_ask(List *contacts, const char *request);

/*
 * Gossip with the contacts, and through them with the nodes that we cannot connect to.  Returns all
 * that have answered, ordered by name.  Only "gossip" and "reserve" can be sent to these.
 */
extern List *cvg_contacts_reach(CvgDb *db, List *contacts);

/* ---- may_leave.c ---- */

/* ERROR if the other nodes cannot do without this one.  Asks the contacts, and commits. */
extern void cvg_check_may_leave(CvgDb *db, List *contacts);

/* ---- id_share.c ---- */

/*
 * Reserve an id share at the contacts and give it to this node's sequences, unless the node has one
 * or the group uses none.  wanted is a number that the user has chosen, or 0.
 */
extern void cvg_take_id_share(CvgDb *db, List *contacts, int wanted);

/* ---- physical_copy.c ---- */

/*
 * Would a join under this name be that of a copy of a node's files?  It may yet prove to be none.
 */
extern bool cvg_joins_as_copy(const char *name);

/* Note what speaks against such a join.  "answer" is that of the member to "describe". */
extern void cvg_check_copy(CvgNewNode *node, const char *member_conninfo, const char *answer);

/* In the transaction that changes the name: drop what belongs to the original alone. */
extern void cvg_copy_leave_original(void);

/* After it, outside a transaction: wait for the identity; later, for all that the member has. */
extern void cvg_copy_await_identity(void);
extern void cvg_copy_catch_up(CvgDb *db, const char *member);

/* ---- properties.c: "group" is the member's converge_internal.group_description ---- */

/* Another locale is an obstacle, or with "tolerate" a warning. */
extern void cvg_check_locale(CvgNewNode *node, const char *group, bool tolerate);

/* Give this database the owner, privileges and settings of the member's.  Locks all settings. */
extern void cvg_copy_properties(const CvgNewNode *node, const char *member, const char *group);

/* Warn of those that were not copied, with their commands. */
extern void cvg_name_missing_properties(const char *member, const char *group);

/* ---- schema_dump.c ---- */

/* A run of pg_dump --schema-only on the database of a peer. */
typedef struct CvgSchemaDump
{
	const char *peer;
	const char *conninfo;
	const char *own_name;
	bool		lists_commands; /* find out which replicated commands the dump includes */

	/* results */
	char	   *script;
	char	   *commands;		/* their ids, as a JSON array; NULL unless lists_commands is set */
} CvgSchemaDump;

/* Fill in the results of a CvgSchemaDump.  A CvgAttemptFn. */
extern void cvg_dump_schema(void *arg);

/*
 * Run such a script in place of the one that was loaded before, if any, and record the peer's
 * schema as of group, its converge_internal.group_description.  Without a script, the user has
 * loaded the schema.
 */
extern void cvg_load_schema(const char *peer, const char *script, const char *group);

/* Copy or name what the dump lacks, before the rows, whose constraints may need it. */
extern void cvg_copy_undumped(const char *peer, const char *conninfo);

/* ---- superusers.c ---- */

/* A WARNING if it takes a superuser to migrate here.  group is a member's description, or NULL. */
extern void cvg_warn_of_superusers(const char *group);

#endif							/* CVG_SETUP_H */
