/*-------------------------------------------------------------------------
 *
 * capability_list.h
 *	  What each release has added that code must ask for before it relies on it.
 *
 * A line has the name of a capability, the major and minor number of the release that brought it,
 * and the SQL object which proves that a database has it.  A line without a comment stands for
 * just that object.
 *
 *   TABLE                a table whose OID is cached (meta.h); cheap enough for every row
 *   EXTENSION_AND_TABLE  such a table, for callers that also run where the extension is absent
 *   COLUMN               a column of such a table
 *   RELATION, FUNCTION   another object of schema converge
 *   INTERNAL_VIEW        a view that may still be in that schema (node/sql/internal_schema.h)
 *   NO_OBJECT            a format or a rule, which can only be asked of members
 *
 * test/t/upgrade/capabilities.pl compares this list with each release's script.  Like the
 * server's cmdtaglist.h, the file has no include guard: its reader defines CVG_CAPABILITY.
 *
 *-------------------------------------------------------------------------
 */

/* ----------------------------------------------------------------
 *		Release 0.2.0
 * ----------------------------------------------------------------
 */

/* replicated DDL */
CVG_CAPABILITY(CVG_CAP_COMMANDS, 0, 2, RELATION("commands"))

/* ignoring a resent tombstone that is already forgotten */
CVG_CAPABILITY(CVG_CAP_RESENT_TOMBSTONES, 0, 2, NO_OBJECT)

/* the flag "anew" in a row state (core/row/rowstate.h) */
CVG_CAPABILITY(CVG_CAP_REINSERTED_ROWS, 0, 2, NO_OBJECT)

CVG_CAPABILITY(CVG_CAP_COLUMN_HISTORY, 0, 2, TABLE(CVG_T_COLUMN_HISTORY))
CVG_CAPABILITY(CVG_CAP_COMPARISONS, 0, 2, TABLE(CVG_T_COMPARISONS))
CVG_CAPABILITY(CVG_CAP_FORMER_MEMBERS, 0, 2, TABLE(CVG_T_FORMER_MEMBERS))
CVG_CAPABILITY(CVG_CAP_GONE_TABLES, 0, 2, TABLE(CVG_T_GONE_TABLES))
CVG_CAPABILITY(CVG_CAP_JOINING, 0, 2, TABLE(CVG_T_JOINING))
CVG_CAPABILITY(CVG_CAP_MEMBER_VERSIONS, 0, 2, TABLE(CVG_T_MEMBER_VERSIONS))
CVG_CAPABILITY(CVG_CAP_OWN_NUMBERS, 0, 2, TABLE(CVG_T_OWN_NUMBERS))
CVG_CAPABILITY(CVG_CAP_PEER_FACTS, 0, 2, TABLE(CVG_T_PEER_FACTS))
CVG_CAPABILITY(CVG_CAP_REASONS, 0, 2, TABLE(CVG_T_REASONS))
CVG_CAPABILITY(CVG_CAP_REPLICATED_SCHEMAS, 0, 2, TABLE(CVG_T_REPLICATED_SCHEMAS))
CVG_CAPABILITY(CVG_CAP_STATES, 0, 2, TABLE(CVG_T_STATES))
CVG_CAPABILITY(CVG_CAP_TABLE_HISTORY, 0, 2, TABLE(CVG_T_TABLE_HISTORY))
CVG_CAPABILITY(CVG_CAP_TABLE_RISKS, 0, 2, FUNCTION("table_risks"))
CVG_CAPABILITY(CVG_CAP_UNCAPTURED, 0, 2, TABLE(CVG_T_UNCAPTURED))

/* ----------------------------------------------------------------
 *		Release 0.3.0
 * ----------------------------------------------------------------
 */

/* numbers of tables and columns, and what types are made of (core/schema/columns.h) */
CVG_CAPABILITY(CVG_CAP_NUMBERS, 0, 3, COLUMN(CVG_T_TABLE_HISTORY, "number"))

/* notes as rows of converge.commands (upgrade/legacy/text_notes.c) */
CVG_CAPABILITY(CVG_CAP_TEXT_NOTES, 0, 3, NO_OBJECT)

/* choosing a unique index as the key of a table without a primary key */
CVG_CAPABILITY(CVG_CAP_CHOSEN_KEYS, 0, 3, NO_OBJECT)

/* replicated DDL about views, functions, privileges and the like */
CVG_CAPABILITY(CVG_CAP_GENERAL_DDL, 0, 3, NO_OBJECT)

/* the row that wrote a unique value first keeps it (core/row/claims.h) */
CVG_CAPABILITY(CVG_CAP_UNIQUE_AGES, 0, 3, NO_OBJECT)

/* the flag "ends" in a row state, with its list of deletes */
CVG_CAPABILITY(CVG_CAP_DELETE_LISTS, 0, 3, NO_OBJECT)

/* returning the tombstone of a row that was inserted again with our triggers disabled */
CVG_CAPABILITY(CVG_CAP_HIDDEN_TOMBSTONES, 0, 3, NO_OBJECT)

/* stamps that are set aside for the existing rows of a table (stale_copies.c) */
CVG_CAPABILITY(CVG_CAP_RESERVED_STAMPS, 0, 3, NO_OBJECT)

/* several entries in one row of the log (storage/log/batch.c) */
CVG_CAPABILITY(CVG_CAP_LOG_BATCHES, 0, 3, NO_OBJECT)

/* since when a peer's definitions are unchanged */
CVG_CAPABILITY(CVG_CAP_DEFINITION_FACTS, 0, 3, COLUMN(CVG_T_PEER_FACTS, "settled"))

CVG_CAPABILITY(CVG_CAP_BIDS, 0, 3, TABLE(CVG_T_BIDS))
CVG_CAPABILITY(CVG_CAP_GUARDS, 0, 3, TABLE(CVG_T_GUARDS))
CVG_CAPABILITY(CVG_CAP_LOOSE_SEQUENCES, 0, 3, INTERNAL_VIEW("loose_sequences"))
CVG_CAPABILITY(CVG_CAP_NOTICES, 0, 3, RELATION("notices"))
CVG_CAPABILITY(CVG_CAP_QUARANTINE_RULES, 0, 3, TABLE(CVG_T_QUARANTINE_RULES))
CVG_CAPABILITY(CVG_CAP_ROW_ADVICE, 0, 3, INTERNAL_VIEW("row_advice"))
CVG_CAPABILITY(CVG_CAP_SUBSCRIBED_TABLES, 0, 3, RELATION("subscribed_tables"))
CVG_CAPABILITY(CVG_CAP_TOMBSTONE_PACKS, 0, 3, TABLE(CVG_T_TOMBSTONE_PACKS))
CVG_CAPABILITY(CVG_CAP_VOTES, 0, 3, TABLE(CVG_T_VOTES))

/* ----------------------------------------------------------------
 *		Release 0.4.0
 * ----------------------------------------------------------------
 */

/* peers that connect to us (node/peer/inbound.c) */
CVG_CAPABILITY(CVG_CAP_INBOUND_PEERS, 0, 4, NO_OBJECT)

/* members that vote, and have no data */
CVG_CAPABILITY(CVG_CAP_WITNESSES, 0, 4, NO_OBJECT)

/* changing the key of a replicated table */
CVG_CAPABILITY(CVG_CAP_KEY_CHANGES, 0, 4, TABLE(CVG_T_KEY_HOLDS))

/* the notes of schema/notes/recreated.c */
CVG_CAPABILITY(CVG_CAP_RECREATED_TABLES, 0, 4, NO_OBJECT)

/* the note of schema/notes/removed_partitions.c */
CVG_CAPABILITY(CVG_CAP_REMOVED_PARTITIONS, 0, 4, NO_OBJECT)

CVG_CAPABILITY(CVG_CAP_CHANGE_QUARANTINE, 0, 4, RELATION("change_quarantine"))
CVG_CAPABILITY(CVG_CAP_COMMON_OBJECTS, 0, 4, RELATION("common_objects"))
CVG_CAPABILITY(CVG_CAP_DIAGNOSTICS, 0, 4, RELATION("diagnostics"))
CVG_CAPABILITY(CVG_CAP_RESYNCS, 0, 4, RELATION("resync_spool"))
CVG_CAPABILITY(CVG_CAP_ROSTER, 0, 4, EXTENSION_AND_TABLE(CVG_T_ROSTER))

/* ----------------------------------------------------------------
 *		Release 0.5.0
 * ----------------------------------------------------------------
 */

/* notes in a table of their own, and migrations that take turns */
CVG_CAPABILITY(CVG_CAP_MIGRATIONS, 0, 5, RELATION("notes"))

/* replicated DDL about extensions, languages, operator classes and the like */
CVG_CAPABILITY(CVG_CAP_EXTENSION_DDL, 0, 5, NO_OBJECT)

/* marks of sequences, and ids in blocks */
CVG_CAPABILITY(CVG_CAP_SEQUENCE_MARKS, 0, 5, TABLE(CVG_T_SEQUENCE_MARKS))

CVG_CAPABILITY(CVG_CAP_BULK_COPY, 0, 5, RELATION("copy_positions"))
CVG_CAPABILITY(CVG_CAP_DELETED_STATES, 0, 5, COLUMN(CVG_T_STATES, "deleted"))
CVG_CAPABILITY(CVG_CAP_GROUP_ID, 0, 5, INTERNAL_VIEW("group_ids"))
CVG_CAPABILITY(CVG_CAP_LOSSES, 0, 5, RELATION("loss_log"))
CVG_CAPABILITY(CVG_CAP_PENDING_COMMANDS, 0, 5, RELATION("pending_commands"))
CVG_CAPABILITY(CVG_CAP_SHARED_SEQUENCES, 0, 5, EXTENSION_AND_TABLE(CVG_T_SHARED_SEQUENCES))
CVG_CAPABILITY(CVG_CAP_STATE_PACKS, 0, 5, TABLE(CVG_T_STATE_PACKS))
CVG_CAPABILITY(CVG_CAP_UNDUMPED, 0, 5, INTERNAL_VIEW("extension_tables"))

/* ----------------------------------------------------------------
 *		Release 0.6.0
 * ----------------------------------------------------------------
 */

/* migrations that wait for each other only if their claims conflict */
CVG_CAPABILITY(CVG_CAP_CLAIMS, 0, 6, NO_OBJECT)

/* deleting old commands, and table numbers of more than 16 bits */
CVG_CAPABILITY(CVG_CAP_FORGETTING, 0, 6, RELATION("seen_until"))

/* marks that reserve values, and count them by the day */
CVG_CAPABILITY(CVG_CAP_RESERVED_MARKS, 0, 6, NO_OBJECT)

/* converge.id_share_range */
CVG_CAPABILITY(CVG_CAP_SHARE_RANGES, 0, 6, NO_OBJECT)

/* reading [] for an mvreg as a JSON array (types/crdt_io.c) */
CVG_CAPABILITY(CVG_CAP_PLAIN_LITERALS, 0, 6, NO_OBJECT)

CVG_CAPABILITY(CVG_CAP_LOCAL_WRITES, 0, 6, TABLE(CVG_T_LOCAL_WRITES))
CVG_CAPABILITY(CVG_CAP_RECORD_KEYS, 0, 6, TABLE(CVG_T_RECORD_KEYS))
CVG_CAPABILITY(CVG_CAP_REPORTED_VOTERS, 0, 6, RELATION("reported_voters"))
CVG_CAPABILITY(CVG_CAP_SEQUENCE_GAPS, 0, 6, TABLE(CVG_T_SEQUENCE_GAPS))
CVG_CAPABILITY(CVG_CAP_SUBSCRIBED_COPIES, 0, 6, FUNCTION("refuse_copy_write"))
CVG_CAPABILITY(CVG_CAP_UNITED_CHANGES, 0, 6, RELATION("united_changes"))

/* ----------------------------------------------------------------
 *		Release 0.7.0
 * ----------------------------------------------------------------
 */

/* counters that keep NULL and show their bounds (storage/merge/counter.c) */
CVG_CAPABILITY(CVG_CAP_COUNTER_BOUNDS, 0, 7, NO_OBJECT)

/* the strategy "set" */
CVG_CAPABILITY(CVG_CAP_SET_STRATEGY, 0, 7, NO_OBJECT)

/* the third clock of a session token (core/members/token.h) */
CVG_CAPABILITY(CVG_CAP_TOKEN_DDL, 0, 7, NO_OBJECT)

/* values of defaults that travel with a command (schema/history/sent_defaults.c) */
CVG_CAPABILITY(CVG_CAP_SENT_DEFAULTS, 0, 7, NO_OBJECT)

/* what had a name before, in the identity of a rename */
CVG_CAPABILITY(CVG_CAP_TRACKED_NAMES, 0, 7, NO_OBJECT)

/* replicating a table whose CREATE TABLE comes from a dump */
CVG_CAPABILITY(CVG_CAP_DUMPED_TABLES, 0, 7, NO_OBJECT)

CVG_CAPABILITY(CVG_CAP_ROUTER_SESSIONS, 0, 7, INTERNAL_VIEW("router_session"))
CVG_CAPABILITY(CVG_CAP_SHARD_HOSTS, 0, 7, RELATION("shard_hosts"))

/* ----------------------------------------------------------------
 *		Release 0.8.0
 * ----------------------------------------------------------------
 */

/* the brief form of requests and heads (core/log/brief.h), by the release in a peer's greeting */
CVG_CAPABILITY(CVG_CAP_BRIEF_MESSAGES, 0, 8, NO_OBJECT)
/* the strategies "text" and "list" (core/row/old_edits.h) */
CVG_CAPABILITY(CVG_CAP_EDITS, 0, 8, NO_OBJECT)
CVG_CAPABILITY(CVG_CAP_LOCAL_MIGRATIONS, 0, 8, RELATION("local_migrations"))
/* routers that wait for the columns of other shards, and refuse what they cannot follow */
CVG_CAPABILITY(CVG_CAP_SHARD_COLUMNS, 0, 8, RELATION("shard_columns"))

/* refreshes that wait for the rows of their place in the log, and are told of in reports */
CVG_CAPABILITY(CVG_CAP_VIEW_SOURCES, 0, 8, INTERNAL_VIEW("query_runners"))

/* counts of duplicates that are added once (storage/merge/united_counts.h) */
CVG_CAPABILITY(CVG_CAP_UNITED_COUNTS, 0, 8, NO_OBJECT)

/* a constraint that is NOT VALID is no bound of a counter */
CVG_CAPABILITY(CVG_CAP_VALIDATED_BOUNDS, 0, 8, NO_OBJECT)

/* defaults of CRDT columns that are derived (storage/history/first_value.c) */
CVG_CAPABILITY(CVG_CAP_DERIVED_CRDTS, 0, 8, NO_OBJECT)

/* more than 64 other members (replication/reports/admission.c), and a fan-out */
CVG_CAPABILITY(CVG_CAP_LARGE_GROUPS, 0, 8, NO_OBJECT)

/* votes on rows that clocks cannot decide (core/copy/difference.h) */
CVG_CAPABILITY(CVG_CAP_ROW_VOTES, 0, 8, RELATION("damage"))

CVG_CAPABILITY(CVG_CAP_REPLICATE_FROM, 0, 8, FUNCTION("replicate_from"))

/* converge.erase() */
CVG_CAPABILITY(CVG_CAP_ERASURES, 0, 8, NO_OBJECT)

/* rights of a bcounter that pass to an heir, or move by the strategy "balanced" */
CVG_CAPABILITY(CVG_CAP_MOVING_RIGHTS, 0, 8, RELATION("wanted_rights"))

/* ----------------------------------------------------------------
 *		Release 0.9.0
 * ----------------------------------------------------------------
 */

/* row states with passive updates (core/row/rowstate.h) */
CVG_CAPABILITY(CVG_CAP_PASSIVE_UPDATES, 0, 9, NO_OBJECT)

/* the cause of an error (node/backend/error_causes.h), in a packet of relay() */
CVG_CAPABILITY(CVG_CAP_ERROR_CAUSES, 0, 9, NO_OBJECT)

/* reporting the rows that a node has replaced before it knew its peers */
CVG_CAPABILITY(CVG_CAP_UNCHECKED_TABLES, 0, 9, RELATION("unchecked_tables"))
CVG_CAPABILITY(CVG_CAP_RETYPED_COLUMNS, 0, 9, INTERNAL_VIEW("retyped_columns"))

/* tables that are left out of votes, and new columns of "damage" and "comparisons" */
CVG_CAPABILITY(CVG_CAP_DOUBTS, 0, 9, TABLE(CVG_T_DOUBTS))

/* telling apart the late changes of keys that a conversion has made equal */
CVG_CAPABILITY(CVG_CAP_FOLDED_KEYS, 0, 9, RELATION("folded_keys"))

/* erasures that follow a row through its keys, and that clear the change log */
CVG_CAPABILITY(CVG_CAP_ROW_RECORDS, 0, 9, RELATION("pending_erasures"))

/* cells with facts for sets, documents, lists and texts (core/facts/fact_cell.h) */
CVG_CAPABILITY(CVG_CAP_FACT_CELLS, 0, 9, NO_OBJECT)

/* counting harmless conflicts, and indexes for the losses of one kind */
CVG_CAPABILITY(CVG_CAP_CONFLICT_COUNTS, 0, 9, RELATION("conflict_counts"))

/* converge.commands_from(), which shows the commands of a backlog ahead of their entries */
CVG_CAPABILITY(CVG_CAP_COMING_COMMANDS, 0, 9, INTERNAL_VIEW("code_of_apply"))

/* asking for no echoes if reports are passed on less often (core/members/gossip.h) */
CVG_CAPABILITY(CVG_CAP_SLOW_GOSSIP, 0, 9, NO_OBJECT)

/* keeping the writes of copies out of the group, and those of dumps from being lost */
CVG_CAPABILITY(CVG_CAP_REFUSALS, 0, 9, RELATION("refusals"))
CVG_CAPABILITY(CVG_CAP_UNSENT_WRITES, 0, 9, RELATION("unsent_writes"))

/* ----------------------------------------------------------------
 *		Release 1.0.0
 * ----------------------------------------------------------------
 */

/* converge.unite_latest() and its rule */
CVG_CAPABILITY(CVG_CAP_UNITE_LATEST, 1, 0, RELATION("united_times"))

/* marks in fact cells, for the rules that keep unseen additions (core/facts/fact_cell.h) */
CVG_CAPABILITY(CVG_CAP_MARKED_FACTS, 1, 0, NO_OBJECT)

/* remembering the roles of inbound peers, and joining through such a peer */
CVG_CAPABILITY(CVG_CAP_INBOUND_ROLES, 1, 0, RELATION("inbound_roles"))

/* ----------------------------------------------------------------
 *		Release 1.1.0
 * ----------------------------------------------------------------
 */

CVG_CAPABILITY(CVG_CAP_RESENT_TABLES, 1, 1, TABLE(CVG_T_RESENT_TABLES))

/* what each row for the rule of converge.unite_latest() waits for */
CVG_CAPABILITY(CVG_CAP_RULED_DUPLICATES, 1, 1, INTERNAL_VIEW("ruled_duplicates"))

/* members that hold and write only some rows (core/log/subset.h) */
CVG_CAPABILITY(CVG_CAP_BRANCHES, 1, 1, EXTENSION_AND_TABLE(CVG_T_BRANCH_VALUES))

/* ----------------------------------------------------------------
 *		Release 2.0.0
 * ----------------------------------------------------------------
 */
