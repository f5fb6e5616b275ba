/*-------------------------------------------------------------------------
 *
 * setup.h
 *	  What the files behind create_group(), join_group() and leave_group() offer to one another.
 *
 * These calls need several transactions, so a background worker runs them (runner.c).  Unless noted
 * otherwise, a function here is for that worker, runs between cvg_step_begin() and
 * cvg_step_commit(), and allocates in TopMemoryContext.
 *
 * "args" is a JSON object with the arguments of the SQL function as text.  An *obstacle* is a
 * reason to refuse the call; all are collected, and reported in one error.  An *sequence offset* is
 * a node's sequence offset.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_H
#define CVG_SETUP_H

#include "node/compat.h"

#include "group/members/candidacy.h"
#include "lib/stringinfo.h"
#include "node/peer/conn.h"
#include "node/shmem.h"
#include "storage/lockdefs.h"

/* The application name under which a joining node dumps the schema of a member. */
#define CVG_DUMP_APPLICATION	"pg_converge schema"

/* ---- runner.c ---- */

/* The calls that the worker can carry out. */
typedef enum CvgGroupTask
{
	CVG_TASK_CREATE,
	CVG_TASK_JOIN,
	CVG_TASK_LEAVE,
	CVG_TASK_FORM,
	CVG_TASK_DETACH,
	CVG_TASK_ID_SHARE			/* for join() */
} CvgGroupTask;

/*
 * For a session: have the worker carry out the SQL function that fcinfo calls, and pass on its
 * messages.  The worker gets the named arguments as a JSON object.
 */
extern void cvg_group_run(FunctionCallInfo fcinfo, CvgGroupTask task);

/*
 * Do the same for another task, without asking for a superuser.  The named entry point has to call
 * cvg_task_serve().  A peer's call may be in a transaction block, which a pooler needs.
 */
extern void cvg_task_run(FunctionCallInfo fcinfo, const char *entry_point, const char *args,
						 bool is_of_peer);

/* ---- task_worker.c ---- */

/* As the worker of a session: connect, call task(args) outside a transaction, and exit. */
extern void cvg_task_serve(Oid dboid, void (*task) (const char *args));

/* The entry point of the worker.  The argument is the OID of the database. */
extern PGDLLEXPORT void cvg_group_main(Datum arg);

/*
 * Keep other workers from running a task in this database until this process exits, or raise an
 * error if one does.  Call outside a transaction.
 */
extern void cvg_exclude_other_tasks(void);

/* ---- steps.c ---- */

/* Begin a transaction with an active snapshot, and switch to TopMemoryContext. */
extern void cvg_step_begin(void);

/* Commit the transaction of cvg_step_begin(), and switch to TopMemoryContext. */
extern void cvg_step_commit(void);

/* Have a function called outside a transaction if the task fails or is canceled.  NULL: none. */
extern void cvg_step_on_failure(void (*undo) (void));

/* Call the function of cvg_step_on_failure(), if one is set. */
extern void cvg_steps_undo(void);

/* ---- the tasks, called outside a transaction ---- */

/* Carry out converge.create_group(). */
extern void cvg_create_group(const char *args);

/* Carry out converge.join_group(). */
extern void cvg_join_group(const char *args);

/* Carry out converge.form_group(). */
extern void cvg_form_group(const char *args);

/* Carry out converge.detach_copy(). */
extern void cvg_detach_copy(const char *args);

/* Carry out converge.leave_group(). */
extern void cvg_leave_group(const char *args);

/*
 * Reserve a sequence offset for converge.join().  A failure is only a warning: join() works without
 * one.
 */
extern void cvg_join_id_share(const char *args);

/* ---- create_group.c; also for a session ---- */

/* Return phrases (char *) for the ways in which "schemas" and "exclude" do not hold here. */
extern List *cvg_unmet_names(const char *args);

/* ---- new_node.c: what create_group() and join_group() have in common ---- */

/* The node that create_group() or join_group() is setting up. */
typedef struct CvgNewNode
{
	char	   *name;
	char	   *conninfo;		/* how others reach it */
	char	   *role;			/* the role that other nodes log in as */
	char	   *accept_peers;	/* the value for converge.accept_peers */
	bool		ddl;			/* replicate DDL, and accept it from other nodes */
	char	   *accept_ddl;		/* if not NULL, the value for converge.accept_ddl instead */
	List	   *obstacles;		/* sentences (char *) */
} CvgNewNode;

/* Return the arguments that both calls have, with obstacles for what is wrong with them or here. */
extern CvgNewNode cvg_new_node(const char *args);

/* Add an obstacle if converge.exchange is off. */
extern void cvg_check_exchange(CvgNewNode *node);

/* Add an obstacle, given as whole sentences, to node->obstacles. */
extern void cvg_obstacle(CvgNewNode *node, const char *format,...) pg_attribute_printf(2, 3);

/* Raise one error that lists all obstacles, if there are any.  "what" follows "cannot". */
extern void cvg_refuse_if_obstacles(const CvgNewNode *node, const char *what);

/* Return the value of a boolean key in a JSON object; false if it is missing or null. */
extern bool cvg_argument_is_true(const char *args, const char *name);

/* Store a setting for the database, and use it in this process. */
extern void cvg_new_node_set(const char *name, const char *value);

/*
 * Store the node's own address, converge.accept_peers and the DDL settings, and tell all sessions.
 */
extern void cvg_new_node_configure(const CvgNewNode *node);

/*
 * Store the defaults of a group, such as keeping row states outside their tables, and then do
 * cvg_new_node_configure() and record the node as active.  This locks the settings of all
 * databases.
 */
extern void cvg_new_node_activate(const CvgNewNode *node, bool all_schemas);

/* Store the settings that ddl => true stands for. */
extern void cvg_new_node_replicate_ddl(void);

/*
 * Return what is wrong with a connection string, as the end of a sentence such as "is empty.", or
 * NULL if nothing is.  Sessions may call this too.
 */
extern char *cvg_address_problem(const char *conninfo);

/* Return a copy without white space at its ends; "" for NULL.  Sessions may call this too. */
extern char *cvg_trimmed(const char *text);

/* ---- try_address.c; also for a session ---- */

/* Where an address leads. */
typedef struct CvgDestination
{
	char	   *problem;		/* why the login or the query failed; or NULL */
	bool		is_self;		/* it leads to this database */
	char	   *node_name;		/* "" if the database is no node */
	bool		is_peer_role;	/* our role there may call the peer protocol */
} CvgDestination;

/* Find out where a connection leads, and store that in the CvgDestination "arg".  A CvgConnFn. */
extern void cvg_ask_destination(CvgConn *conn, void *arg);

/* Describe the error of a login, for CvgDestination.problem.  A cancel request is thrown on. */
extern char *cvg_login_problem(ErrorData *error);

/*
 * Return why a link to the peer of this name would fail at that destination; NULL if it would work.
 */
extern char *cvg_link_problem(const char *name, const CvgDestination *found);

/*
 * Log in with a valid connection string that is not inbound, and return where it leads.  name is
 * for messages.
 */
extern CvgDestination cvg_try_address(const char *name, const char *conninfo);

/* Return where converge.peers leads for a name.  A missing or inbound item is a problem. */
extern CvgDestination cvg_try_listed_address(const char *name);

/* Warn unless this node's own address leads to this database. */
extern void cvg_try_own_address(const char *name, const char *conninfo);

/*
 * Warn unless an address leads to the named peer.  Raises an error instead if the address would
 * replace one that works.
 */
extern void cvg_try_peer_address(const char *name, const char *conninfo);

/* ---- lock_tables.c ---- */

/* A relation lock for cvg_lock_politely(). */
typedef struct CvgWantedLock
{
	Oid			relid;
	LOCKMODE	mode;
} CvgWantedLock;

/*
 * Take all locks in a list of CvgWantedLock, and give way to the application where that would
 * deadlock.  The list is reordered, and must not be used again.
 */
extern void cvg_lock_politely(List *locks);

/* Append a CvgWantedLock for each of these relations to a list, and return the list. */
extern List *cvg_want_locks(List *locks, List *relids, LOCKMODE mode);

/* Add an obstacle if the server's lock table is too small for so many locks. */
extern void cvg_check_lock_space(CvgNewNode *node, int64 needed);

/* ---- contacts.c ---- */

/* Another node that we can call. */
typedef struct CvgContact
{
	char	   *name;
	char	   *conninfo;
	char	   *via;			/* the node that conninfo leads to, if that is another one, */
	char	   *route;			/* and the JSON array of the nodes after it */
	char	   *answer;			/* its latest answer; NULL if it could not be asked */
	ErrorData  *error;			/* why it could not be asked */
} CvgContact;

/* Return the other nodes in converge.peers (CvgContact *), ordered by name. */
extern List *cvg_contacts(void);

/* Insert a node into a list that is ordered by name, unless it is there, and return the list. */
extern List *cvg_contacts_add(List *contacts, const char *name, const char *conninfo);

/* Send a membership request to a contact, and store its answer or error.  Has it answered? */
extern bool cvg_contact_ask(CvgContact *contact, const char *request);

/* Send a membership request to each contact, and return how many have answered. */
extern int	cvg_contacts_ask(List *contacts, const char *request);

/*
 * Gossip with the contacts, and through them with the nodes that we cannot connect to.  Returns all
 * that have answered, ordered by name.  Only "gossip" and "reserve" can be sent to these.
 */
extern List *cvg_contacts_reach(CvgDb *db, List *contacts);

/* ---- may_leave.c ---- */

/*
 * Raise an error if the other nodes cannot do without this one.  Asks the contacts, and commits the
 * current step and begins another.  Returns the names (String) of the nodes that have answered and
 * stay in the group with their data, in TopMemoryContext.
 */
extern List *cvg_check_may_leave(CvgDb *db, List *contacts);

/* ---- id_share.c ---- */

/*
 * Reserve a sequence offset at the contacts and give it to this node's sequences, unless the node
 * has one or the group uses none.  wanted is a number that the user has chosen, or 0.
 */
extern void cvg_take_id_share(CvgDb *db, List *contacts, int wanted);

/*
 * Do the same for a manually configured node, whose peers may have no offsets either.  Then it
 * begins a set of "total" offsets.
 */
extern void cvg_take_or_begin_id_share(CvgDb *db, List *contacts, int total);

/* ---- physical_copy.c ---- */

/*
 * Does this database look like a physical copy of a node, which is to join under this new name?
 * cvg_check_copy() may still refuse it.
 */
extern bool cvg_joins_as_copy(const char *name);

/*
 * Add the obstacles to joining as a physical copy.  "answer" is the member's answer to "describe".
 */
extern void cvg_check_copy(CvgNewNode *node, const char *member_conninfo, const char *answer);

/*
 * Drop the peers and the sequence offset of the original.  Call in the transaction that changes the
 * name.
 */
extern void cvg_copy_leave_original(void);

/*
 * Wait, outside a transaction, until the manager has created the identity for the new name.  Raises
 * an error if converge.exchange is off, since the join cannot go on then.
 */
extern void cvg_copy_await_identity(void);

/* Wait, outside a transaction, until this node has applied all that the member has now. */
extern void cvg_copy_catch_up(CvgDb *db, const char *member);

/* ---- properties.c: "group" is the member's converge_internal.group_description ---- */

/* Add an obstacle if the group has another locale, or with "tolerate" only warn. */
extern void cvg_check_locale(CvgNewNode *node, const char *group, bool tolerate);

/* Give this database the owner, privileges and settings of the member's.  Locks all settings. */
extern void cvg_copy_properties(const CvgNewNode *node, const char *member, const char *group);

/* Warn of the member's properties that were not copied, with the commands that would set them. */
extern void cvg_name_missing_properties(const char *member, const char *group);

/* ---- schema_dump.c ---- */

/* A run of pg_dump --schema-only on the database of a peer. */
typedef struct CvgSchemaDump
{
	const char *peer;
	const char *conninfo;
	const char *own_name;		/* of this node, for requests to the peer */
	bool		lists_commands; /* find out which replicated commands the dump includes */
	const char *role;			/* to switch to after the login, or NULL */

	/* results */
	char	   *script;
	char	   *commands;		/* their ids, as a JSON array; NULL unless lists_commands is set */
} CvgSchemaDump;

/* Run pg_dump until it gets its locks, and fill in the results of the CvgSchemaDump "arg". */
extern void cvg_dump_schema(void *arg);

/* Like cvg_dump_schema(), for an inbound peer, which runs pg_dump itself (inbound_schema.c). */
extern void cvg_ask_for_schema(void *arg);

/*
 * Run the script of a dump, after dropping what an earlier one has created, and record which schema
 * was loaded.  group is the peer's converge_internal.group_description as of the dump.  script is
 * NULL if the user has loaded the schema.
 */
extern void cvg_load_schema(const char *peer, const char *script, const char *group);

/* Copy what the dump lacks, or warn of it.  Call before the rows, whose constraints may need it. */
extern void cvg_copy_undumped(const char *peer, const char *conninfo);

/* ---- superusers.c ---- */

/*
 * Warn if migrations here would have to be run by a superuser, and so would not be replicated.
 * group is a member's converge_internal.group_description, or NULL.
 */
extern void cvg_warn_of_superusers(const char *group);

/* Is this a role of peers: one that may call converge.hello(), but is no superuser? */
extern bool cvg_is_peer_role(Oid role);

/* Define the setting converge.require_membership (clients.c). */
extern void cvg_clients_define(void);

#endif							/* CVG_SETUP_H */
