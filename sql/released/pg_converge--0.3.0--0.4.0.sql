\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.4.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();
COMMENT ON FUNCTION converge.increment(converge.vclock, text, bigint) IS
	'increment one entry of the clock';
COMMENT ON TYPE converge.row_state IS
	'replication metadata of a row: which node wrote each part, and when';
COMMENT ON FUNCTION converge.describe(converge.row_state) IS
	'row state in readable form';
COMMENT ON FUNCTION converge.clock(converge.row_state) IS
	'row clock: timestamp of the latest write of each replica';
COMMENT ON FUNCTION converge.changed_at(converge.row_state) IS
	'timestamp of the latest write';
COMMENT ON FUNCTION converge.merge(converge.gcounter, converge.gcounter) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.gcounter, converge.gcounter) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON OPERATOR converge.+ (converge.gcounter, bigint) IS
	'increment';
COMMENT ON FUNCTION converge.reset(converge.gcounter) IS
	'reset the counter to zero; concurrent additions on other nodes are kept';
COMMENT ON FUNCTION converge.contributions(converge.gcounter) IS
	'contribution of each replica since the last reset';
COMMENT ON OPERATOR pg_catalog.+ (converge.gcounter, bigint) IS
	'increment';
COMMENT ON FUNCTION converge.merge(converge.pncounter, converge.pncounter) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.pncounter, converge.pncounter) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON OPERATOR converge.+ (converge.pncounter, bigint) IS
	'increment';
COMMENT ON FUNCTION converge.reset(converge.pncounter) IS
	'reset the counter to zero; concurrent additions on other nodes are kept';
COMMENT ON FUNCTION converge.contributions(converge.pncounter) IS
	'contribution of each replica since the last reset';
COMMENT ON OPERATOR pg_catalog.+ (converge.pncounter, bigint) IS
	'increment';
COMMENT ON OPERATOR converge.- (converge.pncounter, bigint) IS
	'decrement';
COMMENT ON OPERATOR pg_catalog.- (converge.pncounter, bigint) IS
	'decrement';
COMMENT ON FUNCTION converge.merge(converge.bcounter, converge.bcounter) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.bcounter, converge.bcounter) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON FUNCTION converge.bcounter(bigint) IS
	'new bounded counter that starts at this lower bound';
COMMENT ON FUNCTION converge.to_bcounter(bigint) IS
	'convert a number to a bounded counter with bound 0 and all rights held by this node';
COMMENT ON FUNCTION converge.to_bcounter(integer) IS
	'convert a number to a bounded counter with bound 0 and all rights held by this node';
COMMENT ON OPERATOR converge.+ (converge.bcounter, bigint) IS
	'increment; this node gets the rights to the amount added';
COMMENT ON OPERATOR converge.- (converge.bcounter, bigint) IS
	'decrement, limited by the rights that this node holds';
COMMENT ON FUNCTION converge.transfer(converge.bcounter, text, bigint) IS
	'transfer rights from this node to another node';
COMMENT ON FUNCTION converge.rights(converge.bcounter) IS
	'amount that each replica can subtract without coordination';
COMMENT ON OPERATOR pg_catalog.- (converge.bcounter, bigint) IS
	'decrement';
COMMENT ON OPERATOR pg_catalog.+ (converge.bcounter, bigint) IS
	'increment';
COMMENT ON FUNCTION converge.merge(converge.maxreg, converge.maxreg) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.maxreg, converge.maxreg) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON FUNCTION converge.set(converge.maxreg, numeric) IS
	'write a value to the register, which keeps the largest';
COMMENT ON FUNCTION converge.set(converge.maxreg, timestamp with time zone) IS
	'write a value to the register, which keeps the largest';
COMMENT ON FUNCTION converge.merge(converge.minreg, converge.minreg) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.minreg, converge.minreg) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON FUNCTION converge.set(converge.minreg, numeric) IS
	'write a value to the register, which keeps the smallest';
COMMENT ON FUNCTION converge.set(converge.minreg, timestamp with time zone) IS
	'write a value to the register, which keeps the smallest';
COMMENT ON FUNCTION converge.merge(converge.lwwreg, converge.lwwreg) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.lwwreg, converge.lwwreg) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON FUNCTION converge.set(converge.lwwreg, jsonb) IS
	'write a value that replaces all values seen on this node';
COMMENT ON FUNCTION converge.values(converge.lwwreg) IS
	'all values with their writer and time (microseconds since 2000-01-01)';
COMMENT ON FUNCTION converge.merge(converge.mvreg, converge.mvreg) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.mvreg, converge.mvreg) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON FUNCTION converge.set(converge.mvreg, jsonb) IS
	'write a value that replaces all values seen on this node';
COMMENT ON FUNCTION converge.values(converge.mvreg) IS
	'all values with their writer and time (microseconds since 2000-01-01)';
COMMENT ON FUNCTION converge.merge(converge.ewflag, converge.ewflag) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.ewflag, converge.ewflag) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON FUNCTION converge.enable(converge.ewflag) IS
	'enable the flag';
COMMENT ON FUNCTION converge.disable(converge.ewflag) IS
	'disable the flag';
COMMENT ON FUNCTION converge.merge(converge.dwflag, converge.dwflag) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.dwflag, converge.dwflag) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON FUNCTION converge.enable(converge.dwflag) IS
	'enable the flag';
COMMENT ON FUNCTION converge.disable(converge.dwflag) IS
	'disable the flag';
COMMENT ON FUNCTION converge.merge(converge.gset, converge.gset) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.gset, converge.gset) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON OPERATOR converge.+ (converge.gset, text) IS
	'add an element';
COMMENT ON OPERATOR converge.+ (converge.gset, text[]) IS
	'add elements';
COMMENT ON OPERATOR converge.@> (converge.gset, converge.gset) IS
	'contains';
COMMENT ON OPERATOR converge.@> (converge.gset, text[]) IS
	'contains';
COMMENT ON OPERATOR converge.@> (text[], converge.gset) IS
	'contains';
COMMENT ON OPERATOR converge.<@ (converge.gset, converge.gset) IS
	'is contained by';
COMMENT ON OPERATOR converge.<@ (converge.gset, text[]) IS
	'is contained by';
COMMENT ON OPERATOR converge.<@ (text[], converge.gset) IS
	'is contained by';
COMMENT ON OPERATOR converge.&& (converge.gset, converge.gset) IS
	'overlaps';
COMMENT ON OPERATOR converge.&& (converge.gset, text[]) IS
	'overlaps';
COMMENT ON OPERATOR converge.&& (text[], converge.gset) IS
	'overlaps';
COMMENT ON FUNCTION converge.merge(converge.twopset, converge.twopset) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.twopset, converge.twopset) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON TYPE converge.twopset IS
	'two-phase set of text, in which a removed element cannot be added again, as in {apple} '
	'removed {pear}';
COMMENT ON OPERATOR converge.+ (converge.twopset, text) IS
	'add an element';
COMMENT ON OPERATOR converge.+ (converge.twopset, text[]) IS
	'add elements';
COMMENT ON OPERATOR converge.@> (converge.twopset, converge.twopset) IS
	'contains';
COMMENT ON OPERATOR converge.@> (converge.twopset, text[]) IS
	'contains';
COMMENT ON OPERATOR converge.@> (text[], converge.twopset) IS
	'contains';
COMMENT ON OPERATOR converge.<@ (converge.twopset, converge.twopset) IS
	'is contained by';
COMMENT ON OPERATOR converge.<@ (converge.twopset, text[]) IS
	'is contained by';
COMMENT ON OPERATOR converge.<@ (text[], converge.twopset) IS
	'is contained by';
COMMENT ON OPERATOR converge.&& (converge.twopset, converge.twopset) IS
	'overlaps';
COMMENT ON OPERATOR converge.&& (converge.twopset, text[]) IS
	'overlaps';
COMMENT ON OPERATOR converge.&& (text[], converge.twopset) IS
	'overlaps';
COMMENT ON OPERATOR converge.- (converge.twopset, text) IS
	'remove an element';
COMMENT ON OPERATOR converge.- (converge.twopset, text[]) IS
	'remove elements';
COMMENT ON FUNCTION converge.merge(converge.orset, converge.orset) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.orset, converge.orset) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON OPERATOR converge.+ (converge.orset, text) IS
	'add an element';
COMMENT ON OPERATOR converge.+ (converge.orset, text[]) IS
	'add elements';
COMMENT ON OPERATOR converge.@> (converge.orset, converge.orset) IS
	'contains';
COMMENT ON OPERATOR converge.@> (converge.orset, text[]) IS
	'contains';
COMMENT ON OPERATOR converge.@> (text[], converge.orset) IS
	'contains';
COMMENT ON OPERATOR converge.<@ (converge.orset, converge.orset) IS
	'is contained by';
COMMENT ON OPERATOR converge.<@ (converge.orset, text[]) IS
	'is contained by';
COMMENT ON OPERATOR converge.<@ (text[], converge.orset) IS
	'is contained by';
COMMENT ON OPERATOR converge.&& (converge.orset, converge.orset) IS
	'overlaps';
COMMENT ON OPERATOR converge.&& (converge.orset, text[]) IS
	'overlaps';
COMMENT ON OPERATOR converge.&& (text[], converge.orset) IS
	'overlaps';
COMMENT ON OPERATOR converge.- (converge.orset, text) IS
	'remove an element';
COMMENT ON OPERATOR converge.- (converge.orset, text[]) IS
	'remove elements';
COMMENT ON FUNCTION converge.reset(converge.orset) IS
	'empty the set; concurrent additions on other nodes are kept';
COMMENT ON FUNCTION converge.merge(converge.rwset, converge.rwset) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.rwset, converge.rwset) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON OPERATOR converge.+ (converge.rwset, text) IS
	'add an element';
COMMENT ON OPERATOR converge.+ (converge.rwset, text[]) IS
	'add elements';
COMMENT ON OPERATOR converge.@> (converge.rwset, converge.rwset) IS
	'contains';
COMMENT ON OPERATOR converge.@> (converge.rwset, text[]) IS
	'contains';
COMMENT ON OPERATOR converge.@> (text[], converge.rwset) IS
	'contains';
COMMENT ON OPERATOR converge.<@ (converge.rwset, converge.rwset) IS
	'is contained by';
COMMENT ON OPERATOR converge.<@ (converge.rwset, text[]) IS
	'is contained by';
COMMENT ON OPERATOR converge.<@ (text[], converge.rwset) IS
	'is contained by';
COMMENT ON OPERATOR converge.&& (converge.rwset, converge.rwset) IS
	'overlaps';
COMMENT ON OPERATOR converge.&& (converge.rwset, text[]) IS
	'overlaps';
COMMENT ON OPERATOR converge.&& (text[], converge.rwset) IS
	'overlaps';
COMMENT ON OPERATOR converge.- (converge.rwset, text) IS
	'remove an element';
COMMENT ON OPERATOR converge.- (converge.rwset, text[]) IS
	'remove elements';
COMMENT ON FUNCTION converge.reset(converge.rwset) IS
	'empty the set; concurrent additions on other nodes are kept';
COMMENT ON FUNCTION converge.merge(converge.ormap, converge.ormap) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.ormap, converge.ormap) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON FUNCTION converge.ormap(jsonb) IS
	'new map from a JSON object, with registers and nested maps written by this node';
COMMENT ON FUNCTION converge.assign(converge.ormap, jsonb) IS
	'update the map to match a JSON object';
COMMENT ON FUNCTION converge.set_path(converge.ormap, text[], jsonb) IS
	'set the value at this key; a new key becomes a register, or a map for an object';
COMMENT ON FUNCTION converge.add(converge.ormap, text[], bigint) IS
	'add n to the counter at this key; a new key becomes a pncounter';
COMMENT ON FUNCTION converge.add(converge.ormap, text[], text) IS
	'add an element to the set at this key; a new key becomes an orset';
COMMENT ON FUNCTION converge.remove(converge.ormap, text[], text) IS
	'remove an element from the set at this key; a new key becomes an orset';
COMMENT ON FUNCTION converge.enable(converge.ormap, text[]) IS
	'enable the flag at this key; a new key becomes an ewflag';
COMMENT ON FUNCTION converge.disable(converge.ormap, text[]) IS
	'disable the flag at this key; a new key becomes an ewflag';
COMMENT ON FUNCTION converge.reset(converge.ormap, text[]) IS
	'reset the value at this key, keeping the key';
COMMENT ON FUNCTION converge.reset(converge.ormap) IS
	'empty the map; concurrent changes on other nodes are kept';
COMMENT ON FUNCTION converge.put(converge.ormap, text[], anyelement) IS
	'merge a value of any mergeable type into this key';
COMMENT ON FUNCTION converge.remove(converge.ormap, text[]) IS
	'remove a key; concurrent updates on other nodes are kept';
COMMENT ON OPERATOR converge.- (converge.ormap, text) IS
	'remove a key; concurrent updates on other nodes are kept';
COMMENT ON OPERATOR converge.#- (converge.ormap, text[]) IS
	'remove the key at this path; concurrent updates on other nodes are kept';
COMMENT ON OPERATOR converge.-> (converge.ormap, text) IS
	'get the value of a key';
COMMENT ON OPERATOR converge.->> (converge.ormap, text) IS
	'get the value of a key as text';
COMMENT ON OPERATOR converge.#> (converge.ormap, text[]) IS
	'get the value at a path';
COMMENT ON OPERATOR converge.#>> (converge.ormap, text[]) IS
	'get the value at a path as text';
COMMENT ON FUNCTION converge.get(converge.ormap, text[], anyelement) IS
	'get the value of a key that has the type of the third argument; null if there is none';
COMMENT ON FUNCTION converge.keys(converge.ormap) IS
	'keys in byte order';
COMMENT ON FUNCTION converge.entries(converge.ormap) IS
	'all values, including those of different types under one key, with their last writer and '
	'time (microseconds since 2000-01-01)';
COMMENT ON CAST (jsonb AS converge.ormap) IS
	'new map from a JSON object, with registers and nested maps written by this node';
COMMENT ON FUNCTION converge.merge(converge.cart, converge.cart) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.cart, converge.cart) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON FUNCTION converge.cart(jsonb) IS
	'new cart with these quantities, added by this node';
COMMENT ON FUNCTION converge.assign(converge.cart, jsonb) IS
	'update the cart to these quantities';
COMMENT ON FUNCTION converge.add(converge.cart, text, bigint) IS
	'increase the quantity of an article';
COMMENT ON FUNCTION converge.remove(converge.cart, text) IS
	'remove an article; concurrent additions on other nodes are kept';
COMMENT ON FUNCTION converge.remove(converge.cart, text, bigint) IS
	'decrease the quantity of an article, removing it at zero';
COMMENT ON FUNCTION converge.reset(converge.cart) IS
	'empty the cart; concurrent changes on other nodes are kept';
COMMENT ON FUNCTION converge.value(converge.cart) IS
	'quantities as a JSON object';
COMMENT ON FUNCTION converge.quantity(converge.cart, text) IS
	'quantity of an article, 0 if it is not in the cart';
COMMENT ON FUNCTION converge.items(converge.cart) IS
	'articles and quantities, in byte order of the articles';
COMMENT ON CAST (converge.cart AS jsonb) IS
	'quantities as a JSON object';
COMMENT ON CAST (jsonb AS converge.cart) IS
	'new cart with these quantities, added by this node';
COMMENT ON FUNCTION converge.merge(converge.document, converge.document) IS
	'merge two values into one that contains the updates of both';
COMMENT ON FUNCTION converge.delta(converge.document, converge.document) IS
	'difference between two values; merging it into the old value gives the new one';
COMMENT ON FUNCTION converge.insert(converge.document, integer, text) IS
	'insert text at this position, counting from 1';
COMMENT ON FUNCTION converge.delete(converge.document, integer, integer) IS
	'delete characters starting at this position, counting from 1';
COMMENT ON FUNCTION converge.edit(converge.document, text) IS
	'change the document to this text with the fewest insertions and deletions';
COMMENT ON FUNCTION converge.authors(converge.document) IS
	'author and latest write time of each part of the text';
COMMENT ON TABLE converge.origins IS 'replica ids known to this node, by local number';
COMMENT ON COLUMN converge.origins.moved_seq IS
    'entries of a former replica id of this node up to this one continue under a later replica '
    'id; 0 if none';
COMMENT ON TABLE converge.progress IS 'last applied entry of each origin';
COMMENT ON TABLE converge.tombstones IS 'deleted rows that a concurrent write can still affect';
COMMENT ON TABLE converge.tombstone_packs IS
    'tombstones of transactions that deleted many rows, up to 64 per row';
COMMENT ON TABLE converge.quarantine IS
    'rows quarantined because they violate a constraint on this node';
COMMENT ON TABLE converge.reasons IS
    'visible rows that conflict with quarantined rows, both identified by key hash';
COMMENT ON TABLE converge.replicated_columns IS
    'columns that are merged together; the columns of a group have the same unit';
COMMENT ON TABLE converge.column_strategies IS
    'strategies set by set_strategy(), with node and time; the latest one applies';
COMMENT ON TABLE converge.peer_state IS
    'pause state of each peer, set by peer_pause() and peer_resume()';
COMMENT ON TABLE converge.members IS
    'all known nodes with their latest replica ids; nothing is retained for forgotten ones';
COMMENT ON TABLE converge.former_columns IS
    'columns that were dropped and added again, and for which changes to the former column can '
    'still arrive';
COMMENT ON COLUMN converge.former_columns.renewed IS
    'whether the replica has the new column, while its earlier changes are still in transit';
COMMENT ON COLUMN converge.table_history.number IS
    'generation of the table with this name; 0 or less if recorded before table descriptions '
    'included it';
COMMENT ON COLUMN converge.table_history.passed IS
    'remote changes skipped since the table was dropped or unreplicated on this node';
COMMENT ON TABLE converge.gone_tables IS
    'dropped replicated tables, for which remote changes are skipped, even after restoring a dump';
COMMENT ON TYPE converge.relation IS
    'table name, like regclass, except that a nonexistent table is 0';
COMMENT ON TABLE converge.states IS
    'row states of tables that have no column for them; the empty key applies to all rows without '
    'an entry';
COMMENT ON FUNCTION converge.load_state() IS
    'trigger: restores row states from a dump for existing tables that are not replicated yet';
COMMENT ON FUNCTION converge.stamp() IS
    'trigger: sets the row state before a row is written';
COMMENT ON FUNCTION converge.copied(anyelement) IS
    'marks a value that is copied from another row; added to statements automatically';
CREATE OR REPLACE VIEW converge.conflicts WITH (security_barrier) AS
	SELECT l.id, l.at,
		   CASE WHEN c.oid IS NOT NULL THEN c.oid::pg_catalog.regclass::pg_catalog.text
				ELSE pg_catalog.format('%I.%I', l.schema_name, l.table_name) END AS "table",
		   l.conflict_type, l.decision, l.key, l.local_row, l.remote_row,
		   l.local_clock, l.remote_clock, l.origin
	FROM converge.conflict_log AS l
		 LEFT JOIN pg_catalog.pg_class AS c ON c.oid OPERATOR(pg_catalog.=) l.relid
	WHERE (SELECT r.rolsuper FROM pg_catalog.pg_roles AS r
		   WHERE r.rolname OPERATOR(pg_catalog.=) CURRENT_USER)
	   OR (pg_catalog.pg_has_role(c.relowner, 'USAGE') AND NOT pg_catalog.row_security_active(c.oid));
COMMENT ON VIEW converge.conflicts IS
	'conflicts resolved on tables that you own, unless row-level security applies to you';
COMMENT ON COLUMN converge.conflicts.at IS 'time when the conflict was resolved on this node';
COMMENT ON COLUMN converge.conflicts."table" IS 'replicated table';
COMMENT ON COLUMN converge.conflicts.local_row IS
	'local row before the conflict; null if there was none';
COMMENT ON COLUMN converge.conflicts.remote_row IS
	'row written by the remote change; null for a delete';
COMMENT ON COLUMN converge.conflicts.local_clock IS 'clock of the local row';
COMMENT ON COLUMN converge.conflicts.origin IS 'replica id of the node that made the remote change';
COMMENT ON TABLE converge.member_versions IS
    'last reported version of each other node; 0.2.0 is stored as 2000, older versions as 0';
COMMENT ON FUNCTION converge.versions(bytea) IS
    'peer protocol: exchange the versions that the nodes run';
COMMENT ON FUNCTION converge.all_run(text) IS
    'whether all members run at least this version of pg_converge; an unknown version counts as '
    'older';
COMMENT ON FUNCTION converge.hello(bytea) IS
    'peer protocol: handshake that identifies both nodes';
COMMENT ON FUNCTION converge.pull(bytea) IS
    'peer protocol: acknowledge entries and fetch new ones from the change log';
COMMENT ON FUNCTION converge.follow(bytea) IS
    'peer protocol: like pull(), and also send entries that commit shortly afterwards';
CREATE FUNCTION converge.stream(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'converge_stream';
COMMENT ON FUNCTION converge.stream(bytea) IS
    'peer protocol: acknowledge entries and stream new ones until the next call arrives';
CREATE FUNCTION converge.wants_relay(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'wants_relay';
COMMENT ON FUNCTION converge.wants_relay(bytea) IS
    'peer protocol: whether the caller is an inbound peer of this node';
CREATE PROCEDURE converge.relay(request bytea)
    LANGUAGE C AS 'MODULE_PATHNAME', 'relay';
COMMENT ON PROCEDURE converge.relay(bytea) IS
    'peer protocol: let this node call an inbound peer over the connection that the peer has '
    'opened';
COMMENT ON FUNCTION converge.grant_peer(name) IS
    'let a role connect as a peer, which allows it to read all changes of replicated tables';
COMMENT ON FUNCTION converge.revoke_peer(name) IS
    'revoke the privileges granted by grant_peer()';
COMMENT ON FUNCTION converge.node_info() IS
    'replica id, last local transaction, apply progress per origin, and stable clock of this node';
COMMENT ON FUNCTION converge.wait_for_sync(interval) IS
    'wait until this node and all reachable peers have applied each other''s committed changes; '
    'returns false if no peer is reachable';
COMMENT ON FUNCTION converge.peer_pause(text) IS
    'pause replication from a peer until peer_resume() is called, even across restarts';
COMMENT ON FUNCTION converge.peer_resume(text) IS
    'resume replication from a peer after peer_pause()';
COMMENT ON FUNCTION converge.forget_peer(text) IS
    'permanently remove a node from the group and stop retaining changes for it, on all nodes';
COMMENT ON TABLE converge.former_members IS
    'recent former replica ids of other nodes, for which the change log is still retained';
COMMENT ON TABLE converge.commands IS 'replicated commands; see converge.execute_ddl()';
COMMENT ON COLUMN converge.commands.role IS 'role that issued the command';
COMMENT ON COLUMN converge.commands.settings IS
    'settings that affect the meaning of the command, as name=value';
COMMENT ON TABLE converge.command_results IS 'results of replicated commands on this node';
COMMENT ON COLUMN converge.command_results.error IS
    'why the command was skipped or failed; null if it succeeded';
COMMENT ON TABLE converge.seen_commands IS
    'replicated commands already received, which are not run again, even after restoring a dump';
CREATE TABLE converge.common_objects (
    classid oid NOT NULL,
    objid oid NOT NULL
);
CREATE INDEX common_objects_objid_idx ON converge.common_objects (objid);
ALTER TABLE converge.common_objects REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.common_objects IS
    'objects that a replicated command has created, or that all peers were found to have';
CREATE FUNCTION converge.has_objects(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'has_objects';
COMMENT ON FUNCTION converge.has_objects(bytea) IS
    'internal: tells a peer whether this node has the role and the objects that a command needs';
COMMENT ON FUNCTION converge.execute_ddl(text) IS
    'run a command on this node and replicate it, subject to converge.accept_ddl on each peer; '
    'returns its id';
COMMENT ON FUNCTION converge.run_ddl(text) IS
    'run a replicated command that was skipped or failed on this node';
COMMENT ON FUNCTION converge.replicate(regclass, name, text, text, text) IS
    'replicate a table; "key" names the unique index that identifies rows (default: the primary '
    'key), "state" is column or outside (default: converge.default_state)';
CREATE FUNCTION converge.obstacles(tables regclass[], OUT "table" regclass, OUT refused boolean,
    OUT sqlstate text, OUT message text, OUT detail text, OUT hint text) RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'obstacles';
COMMENT ON FUNCTION converge.obstacles(regclass[]) IS
    'list why replicate() would reject these tables and which limitations would apply; changes '
    'nothing';
CREATE FUNCTION converge.change_key("table" regclass, key name DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'change_key';
COMMENT ON FUNCTION converge.change_key(regclass, name) IS
    'change the key of a replicated table on all nodes to another unique index, by default the '
    'primary key';
CREATE TABLE converge.key_holds (
    relid oid NOT NULL,
    node text NOT NULL,
    stamp int8 NOT NULL,
    PRIMARY KEY (relid, stamp, node)
);
COMMENT ON TABLE converge.key_holds IS
    'tables that reject writes on this node while another node is changing their key';
COMMENT ON FUNCTION converge.move_state(regclass, text) IS
    'move the row states of a replicated table on this node to a column or outside the table';
COMMENT ON FUNCTION converge.state(anyelement) IS
    'row state of a row of a replicated table, as in SELECT converge.state(t) FROM t';
COMMENT ON TABLE converge.replicated_schemas IS
    'schemas whose new tables are replicated, and the tables that are excluded';
COMMENT ON FUNCTION converge.replicate_schema(name, name[], boolean) IS
    'replicate all permanent tables of a schema except those in "exclude"; "future" includes '
    'tables created later';
COMMENT ON FUNCTION converge.unreplicate(regclass) IS
    'stop replicating a table on this node; its rows and strategies are kept';
COMMENT ON FUNCTION converge.set_strategy(regclass, name, text) IS
    'set how concurrent writes to a column are merged';
COMMENT ON FUNCTION converge.initial_state() IS
    'internal: row state of a row that exists when replicate() is called';
COMMENT ON COLUMN converge.tables."table" IS 'replicated table';
COMMENT ON COLUMN converge.tables.key IS
    'unique index that identifies rows; null if the table has no key';
COMMENT ON COLUMN converge.tables.keyless IS
    'whether rows are identified by their first write instead of a key';
COMMENT ON COLUMN converge.tables.granularity IS 'unit of conflict resolution: column or row';
COMMENT ON COLUMN converge.tables.on_delete IS
    'how a conflict between a delete and an update is resolved';
COMMENT ON COLUMN converge.tables.column_groups IS
    'columns that are merged together because they share a constraint';
COMMENT ON COLUMN converge.tables.capturing IS
    'false if the triggers are disabled, so that local changes are not replicated';
COMMENT ON COLUMN converge.tables.since IS 'time when replicate() was called on this node';
COMMENT ON COLUMN converge.tables.rows_set_aside IS
    'number of quarantined rows; see converge.quarantined_rows';
COMMENT ON COLUMN converge.tables.state IS 'where row states are stored: column or outside';
COMMENT ON FUNCTION converge.holds(bytea) IS
    'peer protocol: summary of the rows or the history of the given tables';
COMMENT ON FUNCTION converge.partition_start() IS
    'event trigger: removes rows that belong in a new partition from the default partition';
COMMENT ON FUNCTION converge.partition_end() IS
    'event trigger: inserts those rows into the new partition, and tracks detached partitions';
COMMENT ON EVENT TRIGGER converge_partition_start IS
    'prepares the default partition for a new partition of a replicated table';
COMMENT ON EVENT TRIGGER converge_partition_end IS
    'tracks partitions of replicated tables that are created, attached, or detached';
COMMENT ON FUNCTION converge.written_detached() IS
    'trigger: marks rows written to a detached partition, to be replicated when it is attached';
COMMENT ON FUNCTION converge.capture_subscriptions(regclass, boolean) IS
    'set whether writes of local subscriptions to a replicated table are sent to the other nodes';
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON TABLE converge.own_numbers IS 'id share of this node; see converge.own_sequences()';
CREATE OR REPLACE VIEW converge.value_code AS
    SELECT s.relid, s.attnum::int4 AS attnum, f.code
    FROM (
        SELECT a.attrelid AS relid, a.attnum,
            -- with the table's OID this would wait for a lock on it
            COALESCE(CASE WHEN a.attgenerated = '' THEN pg_get_expr(d.adbin, 0) END,
                t.typdefault) AS code
        FROM pg_attribute a
            JOIN pg_type t ON t.oid = a.atttypid
            LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
        WHERE a.attnum > 0 AND a.attgenerated = ''
        UNION ALL
        SELECT g.tgrelid, a.attnum, concat(m[1], m[3], m[4])
        FROM pg_trigger g
            JOIN pg_proc p ON p.oid = g.tgfoid
            CROSS JOIN LATERAL regexp_matches(p.prosrc,
                '(?:select\s+([^\x3b]*)into\s+(?:strict\s+)?)?new\s*\.\s*"?(\w+)"?'
                '(?:\s*:?=([^\x3b]*)|([^\x3b]*))', 'gi') m
            JOIN pg_attribute a ON a.attrelid = g.tgrelid AND lower(a.attname::text) = lower(m[2])
        -- for each row, before, on INSERT
        WHERE (g.tgtype::int4 & 7) = 7 AND NOT g.tgisinternal) s
    CROSS JOIN LATERAL (
        WITH RECURSIVE called AS (
            SELECT s.code, 0::oid AS function
            UNION
            SELECT COALESCE(pg_get_function_sqlbody(p.oid), p.prosrc), p.oid
            FROM called c
                CROSS JOIN LATERAL regexp_matches(c.code, '(\w+)"?\s*\(', 'g') m
                JOIN pg_proc p ON p.proname = m[1]::name
                JOIN pg_language l ON l.oid = p.prolang
            WHERE p.pronamespace <> 'pg_catalog'::regnamespace
                AND l.lanname NOT IN ('c', 'internal'))
        SELECT c.code FROM called c) f
    WHERE s.code ~ '\(';
CREATE OR REPLACE VIEW converge.drawn_sequences AS
    SELECT x.sequence, x.relid, x.attnum,
        q.seqincrement AS increment, q.seqmin AS min, q.seqmax AS max, x.certain
    FROM (SELECT y.sequence, y.relid, y.attnum, bool_or(y.certain) AS certain
        FROM (
            SELECT d.objid AS sequence, d.refobjid AS relid, d.refobjsubid AS attnum,
                true AS certain
            FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.refclassid = 'pg_class'::regclass
                AND d.deptype IN ('a', 'i') AND d.refobjsubid > 0
            UNION ALL
            SELECT d.refobjid, a.adrelid, a.adnum, true
            FROM pg_attrdef a JOIN pg_depend d ON d.objid = a.oid
            WHERE d.classid = 'pg_attrdef'::regclass AND d.refclassid = 'pg_class'::regclass
            UNION ALL
            SELECT d.refobjid, a.attrelid, a.attnum, true
            FROM pg_attribute a JOIN pg_depend d ON d.objid = a.atttypid
            WHERE d.classid = 'pg_type'::regclass AND d.refclassid = 'pg_class'::regclass
                AND a.attnum > 0 AND NOT a.atthasdef
            UNION ALL
            -- named in a string, for which no dependency is recorded
            SELECT s.oid, v.relid, v.attnum, true
            FROM converge.value_code v
                JOIN pg_class t ON t.oid = v.relid
                CROSS JOIN LATERAL regexp_matches(v.code,
                    'nextval\s*\([\s(]*''("[^"'']+"\.|\w+\.)?("[^"'']+"|\w+)''', 'gi') m
                CROSS JOIN LATERAL (
                    SELECT c.oid FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
                    WHERE c.relkind = 'S'
                        AND c.relname = CASE WHEN m[2] ~ '^"' THEN btrim(m[2], '"')
                            ELSE lower(m[2]) END::name
                        AND (m[1] IS NULL
                            OR n.nspname = CASE WHEN m[1] ~ '^"' THEN btrim(m[1], '".')
                                ELSE lower(rtrim(m[1], '.')) END::name)
                    ORDER BY c.relnamespace <> t.relnamespace, c.oid LIMIT 1) s
            UNION ALL
            -- a key without a default, and an unowned sequence whose name suggests that key
            SELECT s.oid, t.oid, a.attnum, false
            FROM pg_index i
                JOIN pg_class t ON t.oid = i.indrelid
                JOIN pg_attribute a ON a.attrelid = t.oid AND a.attnum = i.indkey[0]
                -- these are looked for once, not for each table
                JOIN (WITH free AS MATERIALIZED (
                        SELECT s.oid, s.relname, s.relnamespace FROM pg_class s
                        WHERE s.relkind = 'S' AND s.relname ~ 'seq'
                            AND NOT EXISTS (SELECT FROM pg_depend d
                                WHERE d.classid = 'pg_class'::regclass AND d.objid = s.oid
                                    AND d.deptype IN ('a', 'i'))
                            AND NOT EXISTS (SELECT FROM pg_depend d
                                WHERE d.refclassid = 'pg_class'::regclass AND d.refobjid = s.oid
                                    AND d.classid = 'pg_attrdef'::regclass))
                    SELECT * FROM free) s ON s.relnamespace = t.relnamespace
                    AND (s.relname IN ('hibernate_sequence', 'sequence_generator')
                        OR starts_with(s.relname::text, concat(t.relname, '_'))
                        OR s.relname = concat('seq_', t.relname)::name)
            WHERE i.indisprimary AND i.indnkeyatts = 1
                AND a.atttypid IN ('int4'::regtype, 'int8'::regtype)
                AND NOT a.atthasdef AND a.attidentity = ''
                AND NOT EXISTS (SELECT FROM pg_constraint c
                    WHERE c.conrelid = t.oid AND c.contype = 'f' AND a.attnum = ANY (c.conkey))) y
        GROUP BY y.sequence, y.relid, y.attnum) x
    JOIN pg_sequence q ON q.seqrelid = x.sequence
    JOIN pg_class s ON s.oid = x.sequence
    WHERE s.relpersistence <> 't';
COMMENT ON VIEW converge.drawn_sequences IS
    'internal: sequences behind table columns: owned, identity, used in a default or trigger, or '
    'guessed from their names';
CREATE OR REPLACE VIEW converge.loose_sequences AS
    SELECT s.oid AS sequence, s.relnamespace AS schema,
        q.seqincrement AS increment, q.seqmin AS min, q.seqmax AS max
    FROM pg_class s JOIN pg_sequence q ON q.seqrelid = s.oid
    WHERE s.relpersistence <> 't' AND NOT q.seqcycle
        AND s.oid NOT IN (SELECT d.sequence FROM converge.drawn_sequences d)
        AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.objid = s.oid AND d.deptype = 'e');
COMMENT ON VIEW converge.loose_sequences IS
    'internal: sequences that belong to no column and that the application calls directly';
COMMENT ON FUNCTION converge.own_sequences(int4, int4) IS
    'make the sequences of this node generate "number" plus multiples of "of"; returns the number '
    'of sequences';
COMMENT ON FUNCTION converge.next_id() IS
    'generate an increasing id that is unique across nodes, for use as a column default';
COMMENT ON FUNCTION converge.uuid7() IS
    'generate a time-ordered UUID (version 7), for use as a column default';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge.publishable AS
    SELECT r.relid, format('%I.%I', n.nspname, c.relname) AS name,
        -- the server needs all columns for REPLICA IDENTITY FULL, and takes no list of columns then
        CASE WHEN a.attname IS NULL OR c.relreplident = 'f' THEN ''
            ELSE (SELECT format(' (%s)', string_agg(quote_ident(o.attname), ', ' ORDER BY o.attnum))
                FROM pg_attribute o
                WHERE o.attrelid = c.oid AND o.attnum > 0 AND NOT o.attisdropped
                    AND o.attgenerated = '' AND o.attname <> a.attname) END AS columns,
        -- without it the server refuses updates of a table that is published
        c.relreplident = 'f' OR EXISTS (SELECT FROM pg_index i
            WHERE i.indrelid = c.oid AND CASE c.relreplident
                WHEN 'd' THEN i.indisprimary WHEN 'i' THEN i.indisreplident END) AS has_identity
    FROM converge.replicated r
        JOIN pg_class c ON c.oid = r.relid AND NOT c.relispartition
        JOIN pg_namespace n ON n.oid = c.relnamespace AND n.nspname <> 'converge'
        LEFT JOIN pg_attribute a
            ON a.attrelid = c.oid AND a.attname = '_converge' AND NOT a.attisdropped;
COMMENT ON FUNCTION converge.publish(name) IS
    'create or update a publication of the replicated tables, without pg_converge''s own columns; '
    'returns the number of tables';
CREATE OR REPLACE FUNCTION converge.table_risks("table" regclass)
    RETURNS TABLE (object text, finding text, instead text)
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
    SELECT pg_catalog.format('trigger %I', t.tgname),
        'its function uses OLD.* or NEW.*, which now includes column "_converge"',
        'INSERT INTO history SELECT '
        '(pg_catalog.jsonb_populate_record(NULL::history, pg_catalog.to_jsonb(OLD))).*'
    FROM pg_catalog.pg_trigger t JOIN pg_catalog.pg_proc p ON p.oid OPERATOR(pg_catalog.=) t.tgfoid
    WHERE t.tgrelid OPERATOR(pg_catalog.=) $1 AND NOT t.tgisinternal
        AND p.prosrc OPERATOR(pg_catalog.~*) '(^|[^[:alnum:]_])(old|new)\s*\.\s*\*'
    UNION ALL
    SELECT pg_catalog.format('function %s', p.oid::pg_catalog.regprocedure),
        'it copies whole rows, which now include column "_converge", into another table',
        'list the columns of both tables explicitly'
    FROM pg_catalog.pg_proc p JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) $1
    WHERE p.prosrc OPERATOR(pg_catalog.~*)
        pg_catalog.concat('insert\s+into[^;]*select\s+\*\s+from\s+("?[^\s."]+"?\.)?"?',
            pg_catalog.regexp_replace(c.relname, '([^[:alnum:]_])', '\\\1', 'g'), '"?(\s|;|$)')
        AND p.pronamespace OPERATOR(pg_catalog.<>) 'pg_catalog'::pg_catalog.regnamespace
        -- spares most functions the expression above, which is compiled for each table
        AND p.prosrc OPERATOR(pg_catalog.~*) 'select\s+\*\s+from'
    UNION ALL
    SELECT DISTINCT pg_catalog.format('view %s', r.ev_class::pg_catalog.regclass),
        'it shows the column "_converge"',
        'DROP VIEW ...; CREATE VIEW ... AS SELECT columns FROM ...'
    FROM pg_catalog.pg_rewrite r
    JOIN pg_catalog.pg_depend d
        ON d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_rewrite'::pg_catalog.regclass
        AND d.objid OPERATOR(pg_catalog.=) r.oid
    JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) d.refobjid
        AND a.attnum OPERATOR(pg_catalog.=) d.refobjsubid
    WHERE d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass
        AND d.refobjid OPERATOR(pg_catalog.=) $1 AND a.attname OPERATOR(pg_catalog.=) '_converge'
    $$;
COMMENT ON FUNCTION converge.table_risks(regclass) IS
    'triggers, functions, and views that are affected by column "_converge" of a replicated '
    'table, with a replacement for each';
COMMENT ON FUNCTION converge.set_strategy(regclass, text) IS
    'set the merge strategy of all eligible columns of a table: siblings, lww, or, for a table '
    'replicated by row, function:schema.name with name(mine t, theirs t, info jsonb) returns t';
COMMENT ON FUNCTION converge.reset(regclass, name, jsonb) IS
    'reset a counter column to zero, keeping concurrent changes from other nodes; "key" limits '
    'this to matching rows';
COMMENT ON FUNCTION converge.reset(text, name, jsonb) IS
    'reset a counter column to zero, with the table given by name';
COMMENT ON FUNCTION converge.siblings(anyelement, jsonb) IS
    'all concurrent versions of a row, as siblings(NULL::my_table, ''{"id": 1}''); one if there '
    'is no conflict';
COMMENT ON FUNCTION converge.resolve(anyelement) IS
    'resolve the conflict of a row on all nodes by writing the given version';
COMMENT ON FUNCTION converge.explain_conflict(regclass, jsonb) IS
    'describe the writes to a row, which of them won, and why';
COMMENT ON FUNCTION converge.check_merge(text, text) IS
    'test whether a merge function is commutative, associative, and idempotent on the values that '
    'a query returns; lists counterexamples';
COMMENT ON VIEW converge.strategies IS
    'merge strategies of columns, as set by set_strategy() on any node';
COMMENT ON COLUMN converge.strategies."table" IS 'replicated table';
COMMENT ON COLUMN converge.strategies.column_name IS 'name of the column';
COMMENT ON COLUMN converge.strategies.strategy IS 'merge strategy of the column';
COMMENT ON COLUMN converge.strategies.set_by IS 'replica id of the node that set the strategy';
COMMENT ON COLUMN converge.strategies.set_at IS 'time when the strategy was set';
COMMENT ON FUNCTION converge.ddl_start() IS
    'event trigger: checks new partitions and column type changes of replicated tables';
COMMENT ON FUNCTION converge.ddl_end() IS
    'event trigger: tracks and checks DDL on replicated tables';
COMMENT ON FUNCTION converge.ddl_drop() IS
    'event trigger: unregisters dropped tables and protects objects that replication requires';
COMMENT ON EVENT TRIGGER converge_ddl_start IS
    'checks ATTACH PARTITION and column type changes on replicated tables';
COMMENT ON EVENT TRIGGER converge_ddl_end IS 'tracks and checks DDL on replicated tables';
COMMENT ON EVENT TRIGGER converge_ddl_drop IS
    'unregisters dropped tables and protects objects that replication requires';
COMMENT ON EVENT TRIGGER converge_ddl_names IS
    'tracks renames of schemas and types that replicated tables use';
COMMENT ON EVENT TRIGGER converge_ddl_sequences IS
    'applies the id share of this node to new sequences';
COMMENT ON FUNCTION converge.pglogical_tables() IS
    'internal: pglogical subscriptions and the tables that they have copied, if any';
COMMENT ON VIEW converge.subscribed_tables IS
    'replicated tables that a subscription writes to, and whether those writes are captured; the '
    'table is null if pglogical does not report it';
COMMENT ON FUNCTION converge.ddl_subscription() IS
    'event trigger: warns about subscriptions that write to replicated tables';
COMMENT ON EVENT TRIGGER converge_ddl_subscription IS
    'warns about subscriptions that write to replicated tables';
COMMENT ON TABLE converge.votes IS 'promises and accepted values of this node as a voter';
COMMENT ON TABLE converge.bids IS
    'reservations of globally unique values that this node has recorded as a voter';
COMMENT ON TABLE converge.guards IS
    'indexes that are globally unique; see converge.unique_everywhere()';
COMMENT ON FUNCTION converge.invalidate() IS
    'trigger on converge.guards and converge.placement: invalidates the caches of all sessions';
COMMENT ON EVENT TRIGGER converge_ddl_indexes IS 'prevents renaming globally unique indexes';
COMMENT ON FUNCTION converge.unique_everywhere(regclass) IS
    'enforce a unique index across all nodes through a quorum of voters; call once, on any node';
COMMENT ON FUNCTION converge.unique_here(text) IS
    'stop enforcing a unique index across nodes; each node then checks only its own rows';
COMMENT ON FUNCTION converge.vote(bytea) IS
    'peer protocol: vote on leases, globally unique values, and voters';
COMMENT ON FUNCTION converge.set_voters(text[]) IS
    'set the nodes whose quorum decides on leases and globally unique values; call once, on any '
    'node';
COMMENT ON FUNCTION converge.lease(text, interval) IS
    'acquire or renew a lease for this node; returns false if another node holds it';
COMMENT ON FUNCTION converge.fence(text) IS
    'fencing token of a lease, which increases with each holder; fails if this node does not hold '
    'the lease';
COMMENT ON FUNCTION converge.end_lease(text) IS
    'release a lease before it expires; returns false if this node does not hold it';
COMMENT ON FUNCTION converge.revoke_lease(text) IS
    'revoke a lease; returns the node that held it';
COMMENT ON FUNCTION converge.leases() IS
    'current leases, with their holders and maximum remaining time';
COMMENT ON FUNCTION converge.voters() IS
    'nodes whose quorum decides on leases and globally unique values';
COMMENT ON FUNCTION converge.digest(regclass) IS
	'checksum and row count of a replicated table; equal on two nodes if their rows and row '
	'clocks are equal';
COMMENT ON VIEW converge.stat_peers IS
    'one row per entry of converge.peers, with its connection state, lag, and last error';
COMMENT ON COLUMN converge.stat_peers.state IS
    'off, connecting, streaming, paused, or failed';
COMMENT ON COLUMN converge.stat_peers.apply_rate IS
    'rows applied per second, averaged over the last few seconds';
COMMENT ON COLUMN converge.stat_peers.lag_entries IS
    'lower bound of the peer''s transactions not yet applied on this node, including aborted '
    'ones; null if unknown';
COMMENT ON COLUMN converge.stat_peers.lag_seconds IS
    'replication lag: all writes of the peer that are older than this are applied on this node';
COMMENT ON COLUMN converge.stat_peers.last_error IS
    'error that blocks replication, with its hint; null once apply succeeds again (see '
    'last_error_at); visible to pg_read_all_stats';
COMMENT ON COLUMN converge.stat_peers.blocked_by IS
    'sessions that hold a lock that the receiver is waiting for';
COMMENT ON COLUMN converge.stat_peers.clock_ahead IS
    'seconds by which the clock of the peer is ahead of the local clock; null if unknown';
COMMENT ON COLUMN converge.stat_peers.errors IS
    'number of times the connection has ended with an error';
COMMENT ON COLUMN converge.stat_peers.lacks_entries IS
    'transactions of this node that the peer has not applied, as last reported; null if unknown';
COMMENT ON COLUMN converge.stat_peers.stats_reset IS
    'time when these statistics were last reset';
COMMENT ON FUNCTION converge.stat_get_members() IS
    'subset of the columns of stat_get_hints()';
COMMENT ON FUNCTION converge.stat_get_hints() IS
    'change log retention per node; see the view converge.hints';
COMMENT ON VIEW converge.hints IS
    'one row per known node, with the entries of this node that are retained for it';
COMMENT ON COLUMN converge.hints.forgotten IS
    'whether the node was removed with forget_peer(), so that nothing is retained for it';
COMMENT ON COLUMN converge.hints.kept_entries IS
    'transactions of this node in the change log that the node has not acknowledged';
COMMENT ON COLUMN converge.hints.oldest IS
    'writes of this node up to this time are known to have reached the node';
COMMENT ON COLUMN converge.hints.bytes IS
    'size of these transactions in the change log, excluding the changes of large ones';
COMMENT ON COLUMN converge.hints.expires_at IS
    'they are retained at least until this time, unless the log exceeds converge.max_log_size; '
    'null if there are none';
COMMENT ON COLUMN converge.hints.available IS
    'whether the node was in contact within the heartbeat interval plus five seconds';
COMMENT ON VIEW converge.stat_node IS
    'sizes of the change log, tombstones, quarantined rows, and conflict log of this node';
CREATE FUNCTION converge.stat_get_traffic(OUT peer text, OUT bytes int8,
    OUT uncompressed_bytes int8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 4 AS 'MODULE_PATHNAME', 'stat_get_traffic';
COMMENT ON FUNCTION converge.stat_get_traffic() IS 'see the view converge.stat_traffic';
CREATE VIEW converge.stat_traffic AS SELECT * FROM converge.stat_get_traffic();
COMMENT ON VIEW converge.stat_traffic IS 'changes received from each peer, in bytes';
COMMENT ON COLUMN converge.stat_traffic.bytes IS 'bytes received over the network';
COMMENT ON COLUMN converge.stat_traffic.uncompressed_bytes IS 'bytes before compression';
GRANT SELECT ON converge.stat_traffic TO PUBLIC;
COMMENT ON FUNCTION converge.join(text, boolean) IS
    'replace all replicated rows on this node with a copy from a peer; returns true when finished';
COMMENT ON FUNCTION converge.stat_get_join() IS
    'progress of a join; see the view converge.stat_join';
COMMENT ON VIEW converge.stat_join IS 'progress or outcome of converge.join()';
COMMENT ON COLUMN converge.stat_join.state IS
    'fencing (waiting for writes to finish), copying, catching up, done, or failed';
COMMENT ON COLUMN converge.stat_join.table_name IS 'table that was copied most recently';
COMMENT ON FUNCTION converge.snapshot(bytea) IS
    'peer protocol: snapshot of all replicated rows for a joining node';
CREATE OR REPLACE FUNCTION converge.transfer(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'transfer';
COMMENT ON FUNCTION converge.transfer(bytea) IS
    'peer protocol: compressed snapshot for a joining node, from a given offset';
COMMENT ON FUNCTION converge.beside(bytea) IS
    'peer protocol: data other than replicated rows that a joining node needs';
CREATE TABLE converge.resyncs (
    peer text PRIMARY KEY,
    state text NOT NULL,
    reason text NOT NULL,
    peer_replica_id text NOT NULL,
    own_replica_id text NOT NULL,
    known bytea NOT NULL,
    start bytea NOT NULL,
    messages int8 NOT NULL,
    rows_total int8 NOT NULL,
    rows_received int8 NOT NULL,
    bytes_received int8 NOT NULL,
    rows_merged int8 NOT NULL,
    conflicts int8 NOT NULL,
    started_at timestamptz NOT NULL,
    ended_at timestamptz
);
COMMENT ON TABLE converge.resyncs IS
    'the latest resync with each peer; see the view converge.stat_resync';
COMMENT ON COLUMN converge.resyncs.known IS 'writes up to this clock are applied or spooled';
COMMENT ON COLUMN converge.resyncs.start IS 'description of the latest snapshot of the peer';
CREATE TABLE converge.resync_spool (
    peer text NOT NULL,
    pass int4 NOT NULL,
    stamp int8 NOT NULL,
    number int8 NOT NULL,
    message bytea NOT NULL,
    PRIMARY KEY (peer, pass, stamp, number)
);
ALTER TABLE converge.resync_spool ALTER COLUMN message SET STORAGE EXTERNAL;
COMMENT ON TABLE converge.resync_spool IS
    'rows of a peer that a resync has received and not merged yet';
CREATE FUNCTION converge.resync(peer text, wait boolean DEFAULT true) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'resync';
COMMENT ON FUNCTION converge.resync(text, boolean) IS
    'merge missing rows from a peer without using its change log; returns true when finished';
REVOKE ALL ON FUNCTION converge.resync(text, boolean) FROM PUBLIC;
CREATE FUNCTION converge.stat_get_resync(OUT peer text, OUT rows_merged int8) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 1 AS 'MODULE_PATHNAME', 'stat_get_resync';
COMMENT ON FUNCTION converge.stat_get_resync() IS
    'the resync that is running; see the view converge.stat_resync';
CREATE VIEW converge.stat_resync AS
    SELECT r.peer, r.state, s.peer IS NOT NULL AND r.ended_at IS NULL AS active, r.reason,
        r.rows_total, r.rows_received, r.bytes_received,
        CASE WHEN r.ended_at IS NULL THEN COALESCE(s.rows_merged, 0) ELSE r.rows_merged END
            AS rows_merged,
        r.conflicts, r.started_at, r.ended_at, p.last_error
    FROM converge.resyncs r
    LEFT JOIN converge.stat_get_resync() s ON s.peer OPERATOR(pg_catalog.=) r.peer
    LEFT JOIN converge.stat_peers p ON p.name OPERATOR(pg_catalog.=) r.peer AND r.ended_at IS NULL
        AND p.last_error_at OPERATOR(pg_catalog.>) r.started_at;
COMMENT ON VIEW converge.stat_resync IS 'progress or outcome of the latest resync with each peer';
COMMENT ON COLUMN converge.stat_resync.state IS 'receiving, merging, done, or canceled';
COMMENT ON COLUMN converge.stat_resync.active IS
    'whether a process is currently running the resync';
COMMENT ON COLUMN converge.stat_resync.reason IS 'gap in the log, damaged log, or requested';
COMMENT ON COLUMN converge.stat_resync.rows_total IS 'rows that the peer has found so far';
COMMENT ON COLUMN converge.stat_resync.last_error IS 'latest error that interrupted the resync';
GRANT SELECT ON converge.stat_resync TO PUBLIC;
CREATE FUNCTION converge.log_bounds(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'log_bounds';
COMMENT ON FUNCTION converge.log_bounds(bytea) IS
    'peer protocol: range of entries that are still in the change log';
CREATE FUNCTION converge.missing_rows(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'missing_rows';
COMMENT ON FUNCTION converge.missing_rows(bytea) IS
    'peer protocol: rows with writes that a node is missing, for a resync';
CREATE FUNCTION converge.duplicate_nodes(OUT node_name text, OUT accepted_replica_id text,
    OUT refused_replica_id text, OUT client_host text, OUT since timestamptz,
    OUT last_refused timestamptz) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 1 AS 'MODULE_PATHNAME', 'duplicate_nodes';
COMMENT ON FUNCTION converge.duplicate_nodes() IS
    'servers that this node rejects because another running server has their node name';
COMMENT ON FUNCTION converge.compare(regclass, text) IS
    'list the rows of a replicated table that differ permanently from a peer (lost_here, '
    'lost_there, content, or gone); changes nothing';
COMMENT ON FUNCTION converge.repair(regclass, text, text) IS
    'repair the rows that compare() lists on all nodes, as row clocks decide or as "keep" says; '
    'returns the number of rows';
COMMENT ON FUNCTION converge.digests(bytea) IS
    'peer protocol: compare digests of the rows of a table';
COMMENT ON FUNCTION converge.again(bytea) IS
    'peer protocol: resend rows that the peer has lost';
COMMENT ON VIEW converge.quarantined_rows IS
    'rows that are quarantined because they violate a constraint on this node';
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON FUNCTION converge.discard(regclass, jsonb) IS
    'remove the quarantined rows that match a full or partial key on all nodes; returns the '
    'number removed on this node';
COMMENT ON FUNCTION converge.unite(regclass, jsonb, text[]) IS
    'redirect references from a quarantined row to the row it conflicts with, and remove it; list '
    'columns without a foreign key as table.column';
COMMENT ON TABLE converge.quarantine_rules IS
    'tables whose quarantined rows are removed automatically';
COMMENT ON FUNCTION converge.unite_always(regclass, text[]) IS
    'call converge.unite() automatically for quarantined rows that this node wrote; null turns '
    'this off';
COMMENT ON FUNCTION converge.discard_after(regclass, interval) IS
    'automatically discard rows that have been quarantined on this node for this long; null turns '
    'this off';
CREATE OR REPLACE VIEW converge.ending_rows AS
    SELECT c.oid AS relid, c.relowner, u.columns,
        COALESCE(converge.show_key(q.relid, q.key), converge.show_row(q.relid, q.image)) AS key
    FROM converge.quarantine_rules r
        JOIN converge.quarantine q USING (relid)
        JOIN pg_class c ON c.oid = relid,
        LATERAL (SELECT CASE WHEN q.reason = 'unique' AND EXISTS (
                SELECT FROM converge.node n WHERE n.replica_id = converge.writer(q.state))
            THEN r.unite END AS columns) u
    WHERE u.columns IS NOT NULL OR q.since < (now() - r.discard_after);
COMMENT ON FUNCTION converge.end_quarantined() IS
    'apply the rules for quarantined rows that are due; called by the manager';
CREATE TABLE converge.change_quarantine (
    id int8 GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    origin text NOT NULL,
    seq int8 NOT NULL,
    stamp int8 NOT NULL,
    horizon int8 NOT NULL,
    stable bytea NOT NULL,
    descriptor int8 NOT NULL,
    descriptor_index int4 NOT NULL,
    change bytea NOT NULL,
    resync_peer text,
    resync_horizons bytea,
    table_name text NOT NULL,
    operation text NOT NULL,
    key text,
    sqlstate text NOT NULL,
    error text NOT NULL,
    since timestamptz NOT NULL DEFAULT pg_catalog.clock_timestamp()
);
CREATE INDEX change_quarantine_table_idx ON converge.change_quarantine (table_name, sqlstate);
COMMENT ON TABLE converge.change_quarantine IS
    'replicated changes that failed on this node; see the view converge.quarantined_changes';
CREATE VIEW converge.quarantined_changes AS
    SELECT q.id, q.origin, q.seq, q.table_name AS "table", q.operation, q.key, q.sqlstate,
        q.error, q.since
    FROM converge.change_quarantine q;
COMMENT ON VIEW converge.quarantined_changes IS
    'replicated changes that failed on this node and will be retried, with the latest error';
CREATE FUNCTION converge.stat_get_stuck(
    OUT peer text, OUT origin text, OUT seq int8, OUT committed_at timestamptz,
    OUT "table" text, OUT operation text, OUT key text,
    OUT sqlstate text, OUT error text, OUT context text,
    OUT attempts int8, OUT since timestamptz, OUT pid int4, OUT can_quarantine bool)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'stat_get_stuck';
COMMENT ON FUNCTION converge.stat_get_stuck() IS 'internal: for the view converge.stuck_entries';
CREATE VIEW converge.stuck_entries AS
    SELECT s.peer, s.origin, s.seq, s.committed_at, s."table", s.operation, s.key,
        s.sqlstate, s.error, s.context, s.attempts, s.since, b.blocked_by,
        CASE WHEN s.can_quarantine
            THEN pg_catalog.format('SELECT converge.quarantine_stuck(%L)', s.peer)
        WHEN s.sqlstate OPERATOR(pg_catalog.=) '55P03' AND b.blocked_by[1] OPERATOR(pg_catalog.>) 0
            THEN pg_catalog.format('SELECT pg_terminate_backend(%s)', b.blocked_by[1])
        END AS command
    FROM converge.stat_get_stuck() s,
        LATERAL (SELECT pg_catalog.pg_blocking_pids(s.pid) AS blocked_by) b;
COMMENT ON VIEW converge.stuck_entries IS
    'one row per peer whose next entry cannot be applied, with the failing change and its error';
COMMENT ON COLUMN converge.stuck_entries.key IS
    'key of the failing row; null if the row is unknown or the table has no key';
COMMENT ON COLUMN converge.stuck_entries.command IS
    'command that resumes replication without correcting the cause, if there is one';
GRANT SELECT ON converge.stuck_entries TO PUBLIC;
CREATE FUNCTION converge.quarantine_stuck(peer text) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'quarantine_stuck';
COMMENT ON FUNCTION converge.quarantine_stuck(text) IS
    'apply the stuck entry of a peer and quarantine its failing changes; returns their number';
CREATE FUNCTION converge.retry_quarantined() RETURNS int8
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'retry_quarantined';
COMMENT ON FUNCTION converge.retry_quarantined() IS
    'retry all quarantined changes now; returns the number that are still quarantined';
REVOKE ALL ON FUNCTION converge.quarantine_stuck(text), converge.retry_quarantined() FROM PUBLIC;
COMMENT ON FUNCTION converge.row_on_nodes(regclass, jsonb) IS
    'show a row as each node has it, and repair it where row clocks show a lost change';
COMMENT ON VIEW converge.stat_compare IS
    'latest automatic comparison of each table (converge.compare_interval), and the total of '
    'repaired rows';
COMMENT ON VIEW converge.differences IS
    'unrepaired rows that were found to differ from a peer; converge.compare() shows their '
    'current state';
COMMENT ON FUNCTION converge.last_write() IS
    'latest commit of this session to replicated tables, with its consistency level and the nodes '
    'that have confirmed it';
COMMENT ON FUNCTION converge.stat_get_consistency() IS
    'statistics for the view converge.stat_consistency';
COMMENT ON VIEW converge.stat_consistency IS
    'one row per consistency level used since converge.stat_reset(), with wait counts and times';
COMMENT ON COLUMN converge.stat_consistency.timeouts IS
    'waits that timed out or were canceled before reaching the level';
COMMENT ON COLUMN converge.stat_consistency.within_bound IS
    'statements whose lag was within converge.max_staleness; waited_for_bound counts those that '
    'waited, beyond_bound those that failed or warned';
COMMENT ON FUNCTION converge.adaptive_level() IS
    'current effective level of "adaptive", since when it applies, and how often it changed for '
    'each reason';
COMMENT ON FUNCTION converge.nodes_with(text) IS
    'nodes last known to have applied all changes that a session token covers';
COMMENT ON FUNCTION converge.staleness() IS
    'upper bound of the replication lag from each other node, and the transactions known to be '
    'missing';
COMMENT ON FUNCTION converge.row_status(regclass, jsonb) IS
    'replication status of the latest version of a row: spreading, everywhere, or in conflict; '
    'null if the row does not exist';
CREATE OR REPLACE FUNCTION converge.sync_status(OUT status text, OUT nodes int4, OUT silent text[],
    OUT behind text[], OUT lacking_here int8, OUT lacking_elsewhere int8)
    LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS
    'SELECT v.state, v.members, v.silent, v.behind, v.lacking_here, v.lacking_elsewhere '
    'FROM converge.sync_verdict() v';
COMMENT ON FUNCTION converge.sync_status() IS
    'sync status for display in an application: converged, syncing, partitioned, or stalled, with '
    'counts; see also converge.sync_verdict()';
COMMENT ON FUNCTION converge.stat_get_convergence() IS
    'statistics for the view converge.stat_convergence, with a histogram in powers of two of '
    'microseconds';
COMMENT ON VIEW converge.stat_convergence IS
    'replication latency from commit on each origin to commit on this node; "everywhere" is from '
    'this node to all nodes';
COMMENT ON COLUMN converge.stat_convergence.entries IS
    'transactions measured since converge.stat_reset() or server start';
COMMENT ON FUNCTION converge.stat_reset() IS
    'reset the statistics in converge.stat_convergence, stat_consistency, and stat_peers';
COMMENT ON FUNCTION converge.staleness_probability(interval) IS
    'measured probability that a read on this node misses a remote write of the given age; null '
    'without measurements';
COMMENT ON FUNCTION converge.estimate_convergence(int4, text, interval, interval) IS
    'estimate the time until all nodes have a change, from the topology (mesh, star, ring, chain, '
    'random 2), round-trip time, and apply time';
COMMENT ON VIEW converge.stat_conflicts IS
    'number of logged conflicts on tables that you own, by table, conflict type, and decision';
COMMENT ON COLUMN converge.stat_conflicts.keys IS 'number of distinct rows';
COMMENT ON FUNCTION converge.sync_verdict(interval) IS
    'sync state of the group: converged, syncing, stalled, or partitioned; with "patience", waits '
    'for the commits before the call';
COMMENT ON FUNCTION converge.ready(interval) IS
    'whether this node is connected, lags by at most max_lag, and is in service; for load '
    'balancers';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge.replicated_names AS
    SELECT r.relid, format('%I.%I', n.nspname, c.relname) COLLATE "default" AS name, r.since
    FROM converge.replicated r
        JOIN pg_class c ON c.oid = r.relid
        JOIN pg_namespace n ON n.oid = c.relnamespace
    WHERE n.nspname <> 'converge' AND NOT c.relispartition;
COMMENT ON VIEW converge.replicated_names IS 'internal: replicated tables, by their full names';
CREATE FUNCTION converge.group_settings(OUT name text, OUT value text, OUT is_default boolean,
    OUT is_compared boolean, OUT is_copied boolean)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 6 AS 'MODULE_PATHNAME', 'group_settings';
COMMENT ON FUNCTION converge.group_settings() IS
    'internal: settings that nodes compare or copy, as a new session would have them';
CREATE OR REPLACE VIEW converge.own_facts AS
    SELECT jsonb_build_object(
        'peers', (SELECT COALESCE(jsonb_agg(p.name), '[]') FROM converge.stat_get_peers() p),
        'tables', (SELECT COALESCE(jsonb_agg(r.name), '[]') FROM converge.replicated_names r),
        -- the arguments of replicate(), for the tables that do not have the defaults
        'options', (SELECT COALESCE(jsonb_object_agg(r.name, jsonb_build_object(
                'key', CASE WHEN NOT i.indisprimary THEN x.relname END,
                'granularity', t.granularity, 'on_delete', t.on_delete)), '{}')
            FROM converge.replicated_names r
                JOIN converge.tables t ON t."table" = r.relid
                LEFT JOIN pg_index i ON i.indexrelid = t.key
                LEFT JOIN pg_class x ON x.oid = t.key
            WHERE NOT i.indisprimary OR t.granularity <> 'column' OR t.on_delete <> 'lww'),
        'schemas', (SELECT COALESCE(jsonb_agg(n.nspname), '[]')
            FROM converge.replicated_schemas s JOIN pg_namespace n ON n.oid = s.schema),
        'settings', (SELECT jsonb_object_agg(s.name, jsonb_build_array(s.value, s.is_default))
            FROM converge.group_settings() s WHERE s.is_compared),
        'numbers', (SELECT jsonb_build_array(o.number, o.total)
            FROM converge.own_numbers o JOIN converge.node n ON n.node_name = o.node_name),
        -- the last values of sequences that belong to no column, which no rows can tell
        'sequences', (SELECT jsonb_object_agg(format('%I.%I', n.nspname, s.relname),
                pg_sequence_last_value(s.oid))
            FROM pg_sequence q
                JOIN pg_class s ON s.oid = q.seqrelid
                JOIN pg_namespace n ON n.oid = s.relnamespace
            WHERE s.relpersistence = 'p' AND has_sequence_privilege(q.seqrelid, 'SELECT')
                AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = 'pg_class'::regclass
                    AND d.objid = s.oid AND d.deptype IN ('a', 'i')))) AS about;
COMMENT ON VIEW converge.own_facts IS 'internal: what converge.facts() reports about this node';
CREATE OR REPLACE VIEW converge.own_definitions AS
    SELECT jsonb_build_object('server', current_setting('server_version_num')::int4 / 10000,
        'tables', COALESCE(jsonb_object_agg(r.name, (
        SELECT jsonb_agg(left(md5(d.text), 6) ORDER BY d.place) FROM (
            SELECT 1 AS place, string_agg(concat_ws(' ', a.attname,
                    format_type(a.atttypid, a.atttypmod), a.attnotnull, a.attidentity,
                    a.attgenerated), ',' ORDER BY a.attname) AS text
            FROM pg_attribute a
            WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
                AND a.attname <> '_converge'
            UNION ALL
            SELECT 2, string_agg(concat_ws(' ', a.attname, pg_get_expr(e.adbin, e.adrelid)), ','
                ORDER BY a.attname)
            FROM pg_attrdef e JOIN pg_attribute a ON a.attrelid = e.adrelid AND a.attnum = e.adnum
            WHERE e.adrelid = c.oid AND a.attname <> '_converge'
            UNION ALL
            SELECT 3, string_agg(x.definition, ',' ORDER BY x.definition) FROM (
                SELECT pg_get_constraintdef(k.oid) AS definition FROM pg_constraint k
                WHERE k.conrelid = c.oid AND k.contype IN ('c', 'f', 'p', 'u', 'x')
                UNION ALL
                SELECT regexp_replace(pg_get_indexdef(i.indexrelid), ' INDEX .* USING ', ' ')
                FROM pg_index i
                WHERE i.indrelid = c.oid AND i.indisunique
                    AND NOT EXISTS (SELECT FROM pg_constraint k
                        WHERE k.conindid = i.indexrelid AND k.contype IN ('p', 'u', 'x'))) x
            UNION ALL
            SELECT 4, string_agg(concat_ws(' ', pg_get_triggerdef(t.oid), t.tgenabled, p.prosrc),
                ',' ORDER BY t.tgname)
            FROM pg_trigger t JOIN pg_proc p ON p.oid = t.tgfoid
            WHERE t.tgrelid = c.oid AND NOT t.tgisinternal AND t.tgname !~ '^(~~|!)converge_'
            UNION ALL
            SELECT 5, concat_ws(' ', c.relrowsecurity, c.relforcerowsecurity,
                (SELECT string_agg(concat_ws(' ', p.policyname, p.permissive, p.roles, p.cmd,
                    p.qual, '/', p.with_check), ',' ORDER BY p.policyname)
                FROM pg_policies p
                WHERE p.schemaname = n.nspname AND p.tablename = c.relname))) d)), '{}'))
        AS definitions
    FROM converge.replicated_names r
        JOIN pg_class c ON c.oid = r.relid
        JOIN pg_namespace n ON n.oid = c.relnamespace;
COMMENT ON VIEW converge.own_definitions IS
    'internal: hashes of the definitions of replicated tables, to compare with those of peers';
COMMENT ON FUNCTION converge.definitions() IS
    'internal: converge.own_definitions, independent of the settings of the session';
CREATE OR REPLACE FUNCTION converge.defined_otherwise(there jsonb, OUT name text, OUT kinds text)
    RETURNS SETOF record
    LANGUAGE sql STABLE PARALLEL SAFE ROWS 10 SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT ours.key, string_agg(k.kind, ', ' ORDER BY k.n)
    FROM converge.definitions() here
        CROSS JOIN jsonb_each(here -> 'tables') ours
        JOIN jsonb_each(there -> 'tables') theirs ON theirs.key = ours.key
        JOIN unnest(ARRAY['columns', 'defaults', 'constraints', 'triggers', 'policies'])
            WITH ORDINALITY AS k (kind, n)
            ON ours.value -> k.n::int4 - 1 <> theirs.value -> k.n::int4 - 1
    WHERE k.kind = 'columns' OR here -> 'server' = there -> 'server'
    GROUP BY ours.key
    $$;
COMMENT ON FUNCTION converge.defined_otherwise(jsonb) IS
    'internal: replicated tables whose definition differs from what a peer reports, and in what';
COMMENT ON TABLE converge.peer_facts IS 'status and settings that peers have reported';
COMMENT ON COLUMN converge.peer_facts.settled IS
    'hash of the table definitions on both nodes; it changes during a migration';
COMMENT ON FUNCTION converge.facts(bytea) IS
    'peer protocol: the clock, tables and settings of this node';
CREATE FUNCTION converge.facts_valid_since() RETURNS timestamptz
    LANGUAGE C STABLE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'facts_valid_since';
COMMENT ON FUNCTION converge.facts_valid_since() IS
    'internal: when the running check() asked the peers; outside of one, five seconds ago';
CREATE VIEW converge.current_facts AS
    SELECT f.node_name, f.about, f.heard_at, f.settled_since
    FROM converge.peer_facts f
    WHERE f.node_name IN (SELECT p.name FROM converge.stat_get_peers() p)
        AND (f.heard_at >= converge.facts_valid_since()
            OR f.node_name IN (SELECT s.peer FROM converge.stuck_entries s));
COMMENT ON VIEW converge.current_facts IS 'internal: what peers have just reported';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TABLE converge.roster (
    node_name text PRIMARY KEY,
    state text NOT NULL,
    witness bool NOT NULL DEFAULT false,
    voter bool,
    number int4,
    total int4,
    stamp int8 NOT NULL DEFAULT 0,
    was_listed bool NOT NULL DEFAULT false
);
COMMENT ON TABLE converge.roster IS
    'status that each node has reported; see the view converge.nodes';
COMMENT ON COLUMN converge.roster.number IS 'id share of the node, or the one reserved for it';
COMMENT ON COLUMN converge.roster.stamp IS
    'time of the report by the clock of the node; 0 if there is none';
COMMENT ON COLUMN converge.roster.was_listed IS
    'whether the node has ever been in converge.peers of this node';
CREATE FUNCTION converge.create_group(name text, conninfo text, ddl boolean DEFAULT false,
    schemas text[] DEFAULT NULL, exclude text[] DEFAULT NULL, id_shares int4 DEFAULT 16,
    accept_peers text DEFAULT 'caller') RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'create_group';
COMMENT ON FUNCTION converge.create_group(text, text, boolean, text[], text[], int4, text) IS
    'make this database, with its data, the first node of a group';
CREATE FUNCTION converge.join_group(name text, conninfo text, member_conninfo text,
    ddl boolean DEFAULT false, witness boolean DEFAULT false, id_share int4 DEFAULT NULL,
    accept_peers text DEFAULT 'caller') RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'join_group';
COMMENT ON FUNCTION converge.join_group(text, text, text, boolean, boolean, int4, text) IS
    'make this empty database a node of a group, with the schema and rows of a member';
CREATE FUNCTION converge.leave_group() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'leave_group';
COMMENT ON FUNCTION converge.leave_group() IS
    'reject writes, wait until the other nodes have all changes, and leave the group';
CREATE FUNCTION converge.add_peer(name text, conninfo text) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'add_peer';
COMMENT ON FUNCTION converge.add_peer(text, text) IS
    'add an entry to converge.peers of this node, or change its address';
CREATE FUNCTION converge.remove_peer(name text) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'remove_peer';
COMMENT ON FUNCTION converge.remove_peer(text) IS
    'remove an entry from converge.peers of this node; the peer stays a member';
REVOKE ALL ON FUNCTION converge.create_group(text, text, boolean, text[], text[], int4, text),
    converge.join_group(text, text, text, boolean, boolean, int4, text), converge.leave_group(),
    converge.add_peer(text, text), converge.remove_peer(text) FROM PUBLIC;
CREATE FUNCTION converge.membership(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'membership';
COMMENT ON FUNCTION converge.membership(bytea) IS
    'peer protocol: join, leave, and exchange what is known about the nodes';
CREATE FUNCTION converge.stat_get_nodes(OUT node_name text, OUT is_local bool, OUT state text,
    OUT version text, OUT lag interval, OUT voter bool) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 5 AS 'MODULE_PATHNAME', 'stat_get_nodes';
COMMENT ON FUNCTION converge.stat_get_nodes() IS
    'internal: node status from shared memory; see the view converge.nodes';
CREATE VIEW converge.roster_now AS
    WITH own AS (SELECT * FROM converge.stat_get_nodes() WHERE is_local)
    SELECT own.node_name, own.state, COALESCE(r.witness, false) AS witness, own.voter,
        o.number, o.total, NULL::int8 AS stamp
    FROM own LEFT JOIN converge.roster r USING (node_name)
    LEFT JOIN converge.own_numbers o USING (node_name)
    UNION ALL
    SELECT node_name, COALESCE(r.state, 'active'), COALESCE(r.witness, false), r.voter,
        COALESCE(r.number, (f.about #>> '{numbers,0}')::int4),
        COALESCE(r.total, (f.about #>> '{numbers,1}')::int4),
        GREATEST(r.stamp, CASE WHEN f.about IS NULL THEN 0 ELSE 1 END)
    FROM converge.roster r FULL JOIN converge.peer_facts f USING (node_name)
    WHERE node_name NOT IN (SELECT own.node_name FROM own);
COMMENT ON VIEW converge.roster_now IS 'internal: the roster that this node reports to others';
CREATE VIEW converge.nodes AS
    SELECT n.node_name, n.is_local, COALESCE(n.state, r.state, 'active') AS state, n.version,
        n.lag, r.number AS id_share, r.total AS id_shares,
        COALESCE(n.voter, r.voter, false) AS voter, COALESCE(r.witness, false) AS witness
    FROM converge.stat_get_nodes() n LEFT JOIN converge.roster_now r USING (node_name)
    ORDER BY n.node_name;
COMMENT ON VIEW converge.nodes IS 'one row for each member of the group, including this node';
COMMENT ON COLUMN converge.nodes.state IS 'joining, active, unreachable, leaving, or left';
COMMENT ON COLUMN converge.nodes.version IS 'pg_converge version of the node';
COMMENT ON COLUMN converge.nodes.lag IS
    'replication lag from the node to this node; zero if in sync, null if unknown';
COMMENT ON COLUMN converge.nodes.id_share IS
    'the sequences of the node generate this number plus multiples of id_shares';
COMMENT ON COLUMN converge.nodes.voter IS
    'whether the node votes on leases and globally unique values';
COMMENT ON COLUMN converge.nodes.witness IS
    'whether the node is a witness, which has no copy of the data';
GRANT SELECT ON converge.nodes TO PUBLIC;
CREATE FUNCTION converge.sequence_position(sequence oid) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'sequence_position';
COMMENT ON FUNCTION converge.sequence_position(oid) IS
    'internal: the last value of a sequence, or its next one if it was set to that';
REVOKE ALL ON FUNCTION converge.sequence_position(oid) FROM PUBLIC;
CREATE VIEW converge.ddl_commands AS
    SELECT c.id, c.issued_at FROM converge.commands c WHERE NOT starts_with(c.command, '-- ');
COMMENT ON VIEW converge.ddl_commands IS 'internal: the replicated DDL that has reached this node';
CREATE VIEW converge.group_description AS
    WITH relations AS (
        SELECT c.oid, c.relkind, c.relispopulated, c.relowner,
            format('%I.%I', n.nspname, c.relname) AS name
        FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE n.nspname !~ '^(pg_|converge$|information_schema$)')
    SELECT (SELECT CASE WHEN witness THEN 'a witness' ELSE state END FROM converge.nodes
            WHERE is_local) AS state,
        pg_get_userbyid(d.datdba) AS owner,
        current_setting('converge.replicate_ddl')::bool AS ddl,
        converge.all_run('0.4.0') AS knows_witnesses,
        (SELECT jsonb_object_agg(name, value) FROM converge.group_settings()) AS settings,
        c.commands,
        md5(c.commands::text || converge.definitions()::text) AS schema_version,
        ARRAY(SELECT name FROM relations JOIN converge.replicated r ON r.relid = oid) AS tables,
        ARRAY(SELECT name FROM relations WHERE relkind = 'm' AND relispopulated) AS views,
        (SELECT COALESCE(jsonb_object_agg(name, converge.sequence_position(oid)), '{}')
            FROM relations WHERE relkind = 'S') AS sequences,
        -- the roles that a dump names; pg_shdepend leaves out the bootstrap superuser
        ARRAY(SELECT pg_get_userbyid(s.refobjid) FROM pg_shdepend s
                WHERE s.dbid = d.oid AND s.refclassid = 'pg_authid'::regclass
                    AND s.classid <> 'pg_extension'::regclass
                    AND (s.classid, s.objid)
                        <> ('pg_namespace'::regclass, 'converge'::regnamespace)
                    AND NOT EXISTS (SELECT FROM pg_depend e
                        WHERE e.classid = s.classid AND e.objid = s.objid AND e.deptype = 'e')
            UNION SELECT pg_get_userbyid(relowner) FROM relations
                JOIN converge.replicated r ON r.relid = oid
            UNION SELECT rolname FROM pg_roles r
                WHERE r.oid = d.datdba AND NOT r.rolsuper) AS roles,
        ARRAY(SELECT extname FROM pg_extension) AS extensions
    FROM pg_database d,
        (SELECT ARRAY(SELECT id FROM converge.ddl_commands ORDER BY id) AS commands) c
    WHERE d.datname = current_database();
COMMENT ON VIEW converge.group_description IS
    'internal: what a joining node is told about the group';
CREATE TABLE converge.dumped_schema (
    loaded_at timestamptz NOT NULL DEFAULT pg_catalog.now(),
    version text,
    commands text[],
    drop_commands text[],
    caught_up bool NOT NULL DEFAULT false
);
COMMENT ON TABLE converge.dumped_schema IS 'has a row if the schema of this node comes from a dump';
COMMENT ON COLUMN converge.dumped_schema.commands IS
    'replicated DDL that the dump includes; null unless loaded by converge.join_group()';
COMMENT ON COLUMN converge.dumped_schema.drop_commands IS
    'commands that drop the schema, if converge.join_group() loaded it';
CREATE VIEW converge.fresh_database AS
    SELECT WHERE NOT EXISTS (SELECT FROM converge.replicated_names)
        AND NOT EXISTS (SELECT FROM converge.seen_commands);
COMMENT ON VIEW converge.fresh_database IS
    'internal: has a row if there is no replicated table, and no replicated DDL has run';
CREATE VIEW converge.held_commands AS
    SELECT c.id FROM converge.ddl_commands c, converge.dumped_schema d
    WHERE CASE WHEN d.commands IS NOT NULL THEN NOT d.caught_up
        ELSE c.issued_at < d.loaded_at
            AND NOT EXISTS (SELECT FROM converge.joining j WHERE j.state <> 'failed') END;
COMMENT ON VIEW converge.held_commands IS 'internal: replicated DDL that must wait for a join';
CREATE VIEW converge.missed_commands AS
    SELECT c.id FROM converge.ddl_commands c
    WHERE EXISTS (SELECT FROM converge.dumped_schema d WHERE NOT d.caught_up)
        AND c.id NOT IN (SELECT unnest(d.commands) FROM converge.dumped_schema d)
    ORDER BY substring(c.id, '[0-9]{1,18}$')::int8;
COMMENT ON VIEW converge.missed_commands IS
    'internal: replicated DDL that is newer than the dumped schema, and older than the copied rows';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge.id_shares AS
    WITH told AS (
        SELECT n.node_name, true AS is_local, o.number, o.total
        FROM converge.node n LEFT JOIN converge.own_numbers o ON o.node_name = n.node_name
        UNION ALL
        SELECT f.node_name, false, (f.about #>> '{numbers,0}')::int4,
            (f.about #>> '{numbers,1}')::int4
        FROM converge.current_facts f
        WHERE f.about -> 'tables' <> '[]' OR f.about -> 'numbers' <> 'null'),
    shares AS (
        SELECT * FROM told
        UNION ALL
        -- members that are joining, down, or no peers of this node
        SELECT n.node_name, false, n.id_share, n.id_shares FROM converge.nodes n
        WHERE n.id_share IS NOT NULL AND n.node_name NOT IN (SELECT node_name FROM told))
    SELECT s.node_name, s.is_local, s.number, s.total,
        s.number IS NOT NULL AND s.total = max(s.total) OVER ()
            AND count(*) OVER (PARTITION BY s.number, s.total) = 1 AS is_valid
    FROM shares s;
COMMENT ON VIEW converge.id_shares IS 'internal: the id shares of this node and its peers';
CREATE VIEW converge.free_id_share AS
    WITH shares AS (SELECT * FROM converge.id_shares),
    wanted AS (
        SELECT COALESCE(max(s.total), GREATEST(16, count(*)))::int4 AS total FROM shares s),
    free AS (
        SELECT n AS number, row_number() OVER (ORDER BY n) AS place
        FROM wanted w, generate_series(1, w.total) n
        WHERE NOT EXISTS (SELECT FROM shares s WHERE s.number = n AND s.total = w.total)),
    waiting AS (
        SELECT s.is_local, row_number() OVER (ORDER BY s.node_name COLLATE "C") AS place
        FROM shares s WHERE NOT s.is_valid)
    SELECT format('SELECT converge.own_sequences(%s, %s);', f.number, w.total) AS command
    FROM wanted w, free f JOIN waiting n ON n.place = f.place AND n.is_local
    WHERE NOT EXISTS (SELECT FROM converge.nodes m
        WHERE NOT m.is_local AND NOT m.witness AND m.id_share IS NULL
            AND m.node_name NOT IN (SELECT c.node_name FROM converge.current_facts c));
COMMENT ON VIEW converge.free_id_share IS
    'internal: the command that gives this node a valid id share, if it needs one';
CREATE VIEW converge.sequence_columns AS
    WITH shares AS (SELECT * FROM converge.id_shares)
    SELECT d.relid, format('%s.%I', d.relid::regclass, a.attname) AS name,
        EXISTS (SELECT FROM pg_index i
            WHERE i.indexrelid = r.key_index AND d.attnum = ANY (i.indkey)) AS in_key,
        abs(d.increment) = 1
            OR EXISTS (SELECT FROM shares s WHERE s.is_local AND s.number IS NULL)
                AND EXISTS (SELECT FROM shares s WHERE s.number IS NOT NULL) AS is_undivided
    FROM converge.drawn_sequences d
        JOIN converge.replicated r ON r.relid = d.relid
        JOIN pg_attribute a ON a.attrelid = d.relid AND a.attnum = d.attnum
    WHERE EXISTS (SELECT FROM converge.members m WHERE NOT m.forgotten);
COMMENT ON VIEW converge.sequence_columns IS
    'internal: columns of replicated tables that take their values from sequences';
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON FUNCTION converge.statements() IS
    'internal: what pg_stat_statements has recorded for this database, if it is installed';
CREATE OR REPLACE VIEW converge.seen_code AS
    SELECT p.prosrc AS code
    FROM pg_proc p
        JOIN pg_language l ON l.oid = p.prolang
        JOIN pg_namespace n ON n.oid = p.pronamespace
    WHERE l.lanname NOT IN ('c', 'internal')
        AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'converge')
        AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = 'pg_proc'::regclass AND d.objid = p.oid AND d.deptype = 'e')
    UNION ALL
    SELECT s.query FROM converge.seen_statements s;
CREATE OR REPLACE VIEW converge.seen_changes AS
    WITH updates AS (
        SELECT lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"')) AS relname,
            regexp_replace(lower(regexp_replace(m[2], '\m(?:where|from|returning)\M.*', '', 'i')),
                '["\s]|::\w+', '', 'g') AS assignments,
            substring(lower(m[2]), '\m(?:where|from|returning)\M.*') AS tail
        FROM converge.seen_code c,
            unnest(ARRAY[
                '\mupdate\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)\s+(?:as\s+)?'
                    || '(?:(?!set\M)"?\w+"?\s+)?set\s+([^;]*)',
                '\minsert\s+into\s+((?:"[^"]+"|[\w.$])+)[^;]*\mdo\s+update\s+set\s+([^;]*)']) p,
            regexp_matches(c.code, p, 'gi') m
        WHERE m[1] !~ '^converge\.')
    SELECT u.relname, a[1] AS column_name, u.tail,
        CASE WHEN a[2] ~ (itself || '(,[\w$.]+\))?\)*[+]') THEN '+'
            WHEN a[2] ~ (itself || '(,[\w$.]+\))?\)*-') THEN '-'
            WHEN a[2] ~ (itself || '(,[^()]*\))?\)*\|\|') THEN '||'
            WHEN a[2] ~ concat('^\(*\w+\((\w+\.)*', a[1], '\M') THEN substring(a[2], '\w+')
            ELSE '=' END AS how
    FROM updates u,
        regexp_matches(u.assignments, '(\w+)=((?:[^=](?!\w*=))*)', 'g') a,
        concat('^\(*(coalesce\()?(\w+\.)*', a[1], '\M') itself;
CREATE OR REPLACE VIEW converge.judged_tables AS
    SELECT c.oid AS relid, c.relname, c.relnamespace, r."table" IS NOT NULL AS replicated,
        CASE WHEN r."table" IS NOT NULL THEN r.key::oid ELSE (
            SELECT i.indexrelid FROM pg_index i
            WHERE i.indrelid = c.oid AND (i.indisprimary
                OR i.indisunique AND i.indimmediate AND i.indisvalid AND i.indpred IS NULL
                    AND i.indnkeyatts = (SELECT count(*) FROM pg_attribute a
                        WHERE a.attrelid = c.oid AND a.attnotnull AND a.attgenerated = ''
                            AND a.attnum = ANY ((i.indkey::int2[])[0:i.indnkeyatts - 1])))
            ORDER BY i.indisprimary DESC, i.indisreplident DESC, i.indnkeyatts, i.indkey::int2[],
                i.indexrelid
            LIMIT 1) END AS key,
        c.oid::regclass AS "table", c.relkind, r.on_delete, r.granularity,
        -- once some tables are replicated, the others are probably meant to be local
        r."table" IS NOT NULL OR NOT EXISTS (SELECT FROM converge.tables) AS is_meant
    FROM pg_class c
        JOIN pg_namespace n ON n.oid = c.relnamespace
        LEFT JOIN converge.tables r ON r."table" = c.oid
    WHERE c.relkind IN ('r', 'p') AND c.relpersistence = 'p' AND NOT c.relispartition
        AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'converge')
        AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.objid = c.oid AND d.deptype = 'e');
CREATE VIEW converge.refused_tables AS
    SELECT j.relid, o.message, concat_ws(' ', o.detail, o.hint) AS hint
    FROM converge.judged_tables j, converge.obstacles(ARRAY[j."table"]) o
    WHERE o.refused;
COMMENT ON VIEW converge.refused_tables IS 'internal: tables that replicate() would refuse';
CREATE OR REPLACE VIEW converge.judged_columns AS
    SELECT a.attrelid AS relid, a.attnum::int4 AS attnum, a.attname::text AS name,
        quote_ident(a.attname) AS quoted, t.typname, t.typcategory, t.typbasetype, a.atttypid,
        pg_get_expr(d.adbin, d.adrelid) AS value_default,
        EXISTS (SELECT FROM pg_index i
            WHERE i.indexrelid = j.key AND a.attnum = ANY (i.indkey)) AS in_key,
        EXISTS (SELECT FROM pg_constraint k
            WHERE k.conrelid = a.attrelid AND k.contype IN ('f', 'u', 'x')
                AND a.attnum = ANY (k.conkey)) AS tied,
        EXISTS (SELECT FROM pg_constraint k
            WHERE k.conrelid = a.attrelid AND k.contype = 'c' AND k.conkey = ARRAY[a.attnum]
                AND pg_get_constraintdef(k.oid) ~ '>=? ') AS bounded,
        j."table", j.relname, j.replicated, t.typnamespace, a.attidentity, a.attnotnull,
        COALESCE(NULLIF(t.typbasetype, 0), a.atttypid)::regtype AS base_type,
        -- it is merged together with other columns
        COALESCE(j.granularity = 'row', false)
            OR EXISTS (SELECT FROM pg_constraint k
                WHERE k.conrelid = a.attrelid AND k.contype = 'c' AND a.attnum = ANY (k.conkey)
                    AND cardinality(k.conkey) > 1)
            OR EXISTS (SELECT FROM pg_partitioned_table p
                WHERE p.partrelid = a.attrelid AND a.attnum = ANY (p.partattrs)) AS is_grouped,
        -- a view, policy, trigger or the like keeps its type from being changed
        EXISTS (SELECT FROM pg_depend u
            WHERE u.refclassid = 'pg_class'::regclass AND u.refobjid = a.attrelid
                AND u.refobjsubid = a.attnum AND u.deptype = 'n'
                AND u.classid <> 'pg_constraint'::regclass AND NOT EXISTS (
                    SELECT FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
                    WHERE g.oid = u.objid AND p.proname = 'lo_manage')) AS has_dependents
    FROM converge.judged_tables j
        JOIN pg_attribute a ON a.attrelid = j.relid
        JOIN pg_type t ON t.oid = a.atttypid
        LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
    WHERE a.attnum > 0 AND NOT a.attisdropped AND a.attname <> '_converge' AND a.attgenerated = '';
COMMENT ON VIEW converge.judged_columns IS 'internal: the columns of converge.judged_tables';
CREATE VIEW converge.judged_indexes AS
    SELECT j.relid, j."table", j.on_delete, j.granularity, i.indexrelid, x.relname AS name,
        i.indisunique, i.indisexclusion, i.indnkeyatts, i.indkey::int2[] AS attnums,
        i.indexprs IS NOT NULL AS has_expression, i.indnullsnotdistinct,
        i.indexrelid IS NOT DISTINCT FROM j.key AS is_key, c.names, c.quoted,
        c.n = i.indnatts AS is_plain
    FROM converge.judged_tables j
        JOIN pg_index i ON i.indrelid = j.relid
        JOIN pg_class x ON x.oid = i.indexrelid,
        LATERAL (SELECT string_agg(a.attname, ', ' ORDER BY k.place) AS names,
                string_agg(quote_ident(a.attname), ', ' ORDER BY k.place) AS quoted,
                count(*) FILTER (WHERE a.attgenerated = '') AS n
            FROM unnest(i.indkey::int2[]) WITH ORDINALITY k (attnum, place)
                JOIN pg_attribute a ON a.attrelid = j.relid AND a.attnum = k.attnum) c
    WHERE i.indisvalid
        -- not the index by which we find the rows of a table without a key
        AND i.indexrelid NOT IN (SELECT r.key_index FROM converge.replicated r
            WHERE r.relid = j.relid AND j.key IS NULL);
COMMENT ON VIEW converge.judged_indexes IS 'internal: the indexes of converge.judged_tables';
CREATE VIEW converge.local_constraints AS
    SELECT i.*,
        -- the trigger that has all writes to its columns go through this node
        CASE WHEN current_setting('converge.node_name', true) <> '' THEN
            format('CREATE TRIGGER %I BEFORE INSERT OR UPDATE%s ON %s '
                    || 'FOR EACH ROW EXECUTE FUNCTION converge.only_at(%L);', i.name,
                CASE WHEN i.is_plain AND NOT i.indnullsnotdistinct THEN ' OF ' || i.quoted END,
                i."table", current_setting('converge.node_name', true)) END AS only_at
    FROM converge.judged_indexes i
    WHERE (i.indisunique OR i.indisexclusion) AND NOT i.is_key
        AND NOT EXISTS (SELECT FROM converge.guards g
            WHERE g.index_name::name = i.name AND parse_ident(g.table_name)
                = (pg_identify_object_as_address('pg_class'::regclass, i.relid, 0)).object_names)
        AND NOT EXISTS (SELECT FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
            WHERE g.tgrelid = i.relid AND p.proname = 'only_at' AND g.tgenabled IN ('O', 'A')
                -- for each row, before INSERT and UPDATE, of these columns at least
                AND g.tgtype & 23 = 23 AND g.tgqual IS NULL
                AND (g.tgattr::text = ''
                    OR NOT i.indnullsnotdistinct AND g.tgattr::int2[] @> i.attnums));
COMMENT ON VIEW converge.local_constraints IS
    'internal: constraints that each node checks only locally';
CREATE VIEW converge.judged_triggers AS
    SELECT j.relid, j."table", g.tgname AS name, g.tgtype & 1 = 1 AS is_for_rows,
        g.tgenabled = 'O' AS is_local, g.tgenabled IN ('A', 'R') AS is_replica, p.prosrc AS code
    FROM converge.judged_tables j
        JOIN pg_trigger g ON g.tgrelid = j.relid
        JOIN pg_proc p ON p.oid = g.tgfoid
    WHERE NOT g.tgisinternal AND g.tgname !~ '^(~~|!)converge_';
COMMENT ON VIEW converge.judged_triggers IS 'internal: the triggers of the application';
CREATE OR REPLACE VIEW converge.number_tables AS
    SELECT c.relid, c.attnum, c.name, c.quoted, j.relnamespace, j."table", j.replicated, j.is_meant
    FROM converge.judged_columns c JOIN converge.judged_tables j ON j.relid = c.relid
    WHERE c.atttypid::regtype IN ('int4'::regtype, 'int8'::regtype, 'numeric'::regtype)
        AND NOT c.tied
        AND (c.name ~* ('^(next_?(id|val|value|hi|hi_value|no|nr|num|number|key|seq)'
                    || '|seq(uence)?_(id|count|value|next_hi_value))$')
                AND (SELECT count(*) FROM converge.judged_columns o WHERE o.relid = c.relid) <= 4
            OR (lower(j.relname), lower(c.name)) IN (
                SELECT s.relname, s.column_name FROM converge.seen_changes s
                WHERE s.how = '+' AND s.tail ~ concat('\mreturning\M.*\m', s.column_name, '\M')));
COMMENT ON VIEW converge.number_tables IS 'internal: columns that hold the next id';
CREATE VIEW converge.column_writes AS
    WITH updated AS (
        SELECT c.relid, c.attnum, array_agg(DISTINCT s.how) AS how
        FROM converge.judged_columns c
            JOIN (SELECT DISTINCT * FROM converge.seen_changes s) s
                ON s.relname = lower(c.relname) AND s.column_name = lower(c.name)
        -- n = n + 1 for a range of rows renumbers them, and is no counter
        WHERE s.tail IS NULL OR s.tail !~ '\mwhere\M' OR s.tail !~ '[<>]'
            OR EXISTS (SELECT FROM converge.judged_columns k WHERE k.relid = c.relid AND k.in_key
                AND s.tail ~ concat('\m', regexp_replace(lower(k.name), '\W', '.', 'g'),
                    '\M"?\s*='))
        GROUP BY c.relid, c.attnum),
    overwritten AS (
        SELECT f."table", e.key AS name, count(*) AS conflicts,
            bool_or(jsonb_typeof(e.value) = 'array') AS had_arrays
        FROM converge.conflicts f, jsonb_each(f.local_row) e
        WHERE f.remote_row -> e.key <> e.value
        GROUP BY f."table", e.key)
    SELECT c.*, COALESCE(u.how, '{}') AS how, COALESCE(o.conflicts, 0) AS conflicts, o.had_arrays
    FROM converge.judged_columns c
        LEFT JOIN updated u ON u.relid = c.relid AND u.attnum = c.attnum
        LEFT JOIN overwritten o ON o."table" = c."table"::text AND o.name = c.name
    WHERE (u.how IS NOT NULL OR o.conflicts > 0) AND NOT c.in_key AND NOT c.tied
        AND c.typnamespace::regnamespace::text <> 'converge'
        AND c.relid NOT IN (SELECT n.relid FROM converge.number_tables n)
        AND NOT EXISTS (SELECT FROM converge.strategies s
            WHERE s."table" = c.relid AND s.column_name::text = c.name AND s.strategy <> 'lww');
COMMENT ON VIEW converge.column_writes IS 'internal: how columns without a strategy are written';
CREATE VIEW converge.column_meanings AS
    SELECT c.*, CASE WHEN c.conflicts > 0 THEN 1 ELSE 2 END AS severity,
        NULLIF(c.conflicts, 0) || CASE c.conflicts WHEN 1 THEN ' conflict' ELSE ' conflicts' END
            || ' so far' AS detail,
        CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.bounded AND '-' = ANY (c.how)
                THEN 'bounded'
            WHEN c.typcategory = 'N' AND c.how && '{+,-}' THEN 'counter'
            WHEN c.how && '{greatest}' THEN 'max'
            WHEN c.how && '{least}' THEN 'min'
            WHEN c.typcategory = 'A' AND c.how && '{||,array_append,array_prepend,array_cat}'
                THEN CASE WHEN c.how && '{array_remove}' THEN 'list' ELSE 'union' END
            WHEN c.typname = 'jsonb' AND (c.how && '{||,jsonb_set,jsonb_insert}' OR c.conflicts > 0)
                THEN CASE WHEN c.had_arrays OR c.value_default ~ '^''\[' OR EXISTS (
                        SELECT FROM pg_stats t
                        WHERE t.tablename = c.relname AND t.attname::text = c.name
                            AND format('%I.%I', t.schemaname, t.tablename) = c."table"::text
                            AND t.most_common_vals::text ~ '^\{"?\[')
                    THEN 'list' ELSE 'jsonb_merge' END
            WHEN c.typcategory = 'S' AND c.how && '{||,concat}' THEN 'list'
            -- if no statement tells, it takes both a conflict and a telling name
            WHEN c.typcategory = 'N' AND c.conflicts > 0 AND c.name
                    ~* '(^|_)(count|counter|stock|balance|views|likes|hits|visits|votes|points)$'
                THEN 'counter'
            WHEN c.conflicts > 0 AND c.typcategory <> 'D' THEN 'siblings' END AS meaning
    FROM converge.column_writes c;
COMMENT ON VIEW converge.column_meanings IS 'internal: how columns should be merged';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge.row_advice AS
    SELECT r.relid, r.severity, a.attnum::int4, r.column_name COLLATE "C" AS column_name,
        r.finding, concat_ws(' -- ', r.command, r.hint) COLLATE "C" AS suggestion
    FROM (
    SELECT 'id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, n.relid, n.name AS column_name,
            'column holds the next id, so two nodes generate the same ids and their rows are merged'
                AS finding,
            NULL AS detail,
            'Keep the table local on every node, and give each node its own range: add 100000000 to the '
                || 'value on the second node, 200000000 on the third, and so on.' AS hint,
            CASE WHEN n.replicated THEN format('SELECT converge.unreplicate(%L);', n."table") END AS command
        FROM converge.number_tables n
        WHERE n.is_meant) q
    UNION ALL SELECT 'id_from_local_state'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'value is computed from max() or a transaction id, so two nodes generate the same one'
                AS finding,
            NULL AS detail,
            'Take the value from a sequence instead, on every node and in the application.' AS hint,
            CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.attnotnull AND c.attidentity = '' THEN
                format('ALTER TABLE %1$s ALTER %2$I DROP DEFAULT, '
                        || 'ALTER %2$I ADD GENERATED BY DEFAULT AS IDENTITY; '
                        || 'SELECT setval(pg_get_serial_sequence(%1$L, %2$L), greatest(max(%2$I), 1)) '
                        || 'FROM %1$s;', c."table", c.name) END AS command
        FROM converge.judged_columns c
        WHERE EXISTS (SELECT FROM converge.value_code v
                WHERE v.relid = c.relid AND v.attnum = c.attnum
                    AND v.code ~* '\m(txid_current|pg_current_xact_id)\M')
            OR (lower(c.relname), lower(c.name)) IN (
                SELECT lower(btrim(substring(m[2], '("[^"]+"|[\w$]+)$'), '"')), lower(m[1])
                FROM converge.seen_code s, regexp_matches(s.code,
                    '\mmax\s*\(\s*(?:[\w"]+\.)*"?(\w+)"?\s*\)[\s,)$\w]*\+\s*[$\w]+\s*\)?\s*'
                        || '(?:as\s+\w+\s*|into\s+[\w."]+\s*)?from\s+((?:"[^"]+"|[\w.$])+)', 'gi') m)) q
    UNION ALL SELECT 'large_object_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'column refers to large objects, which are not replicated' AS finding,
            NULL AS detail,
            'Convert it to bytea on every node, while the table is not replicated.' AS hint,
            CASE WHEN NOT c.has_dependents AND c.value_default IS NULL THEN concat(
                (SELECT string_agg(format('DROP TRIGGER %I ON %s; ', g.tgname, c."table"), '')
                    FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
                    WHERE g.tgrelid = c.relid AND p.proname = 'lo_manage'
                        AND encode(g.tgargs, 'escape') = c.name || '\000'),
                format('ALTER TABLE %s ALTER %2$s TYPE bytea USING lo_get(%2$s);', c."table", c.quoted))
                END AS command
        FROM converge.judged_columns c
        WHERE c.base_type = 'oid'::regtype OR c.typname = 'lo') q
    ) r JOIN pg_attribute a ON a.attrelid = r.relid AND a.attname = r.column_name::name;
COMMENT ON VIEW converge.row_advice IS 'internal: columns that are unsafe with several nodes';
CREATE VIEW converge.current_advice AS
    SELECT r.*, concat(r.finding, ': ' || r.detail) AS full_finding,
        COALESCE(r.relid::regclass::text
            || COALESCE(' (' || COALESCE(r.column_name, r.detail) || ')', ''), r.detail) AS place
    FROM (
    SELECT 'unique_constraint'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, i.relid, i.names AS column_name,
            'two nodes can write the same unique value, and the later row is quarantined' AS finding,
            CASE WHEN i.has_expression THEN i.name END AS detail,
            'To prevent this, restrict writes to one node with a converge.only_at() trigger on every '
                || 'node, or use converge.unique_everywhere(), which needs voters and on_delete => '
                || '''delete_wins''. Generated values can come from converge.next_id() instead.' AS hint,
            CASE WHEN i.on_delete = 'delete_wins' AND i.granularity = 'column' AND i.indnkeyatts = 1
                    AND EXISTS (SELECT FROM converge.nodes n WHERE n.voter)
                    AND EXISTS (SELECT FROM pg_attribute a
                            JOIN pg_type t ON t.oid = a.atttypid
                            LEFT JOIN pg_collation o ON o.oid = a.attcollation
                        WHERE a.attrelid = i.indexrelid AND o.collisdeterministic IS NOT FALSE
                            AND t.typname IN ('text', 'varchar', 'int2', 'int4', 'int8', 'uuid', 'date'))
                THEN format('SELECT converge.unique_everywhere(%L);', i.indexrelid::regclass)
                ELSE i.only_at END AS command
        FROM converge.local_constraints i
        WHERE i.indisunique
            AND NOT EXISTS (SELECT FROM converge.judged_columns c
                WHERE c.relid = i.relid AND c.attnum = ANY (i.attnums[0:i.indnkeyatts - 1])
                    AND (c.typname = 'uuid' AND i.indnkeyatts = 1
                        OR c.value_default ~ 'next_id\(|uuid\w*\('
                        OR (c.relid, c.attnum) IN (
                            SELECT s.relid, s.attnum FROM converge.drawn_sequences s)))
            AND NOT (i.is_plain AND i.attnums <@ ARRAY(SELECT unnest(k.conkey) FROM pg_constraint k
                WHERE k.conrelid = i.relid AND k.contype = 'f'))) q
    UNION ALL SELECT 'exclusion_constraint'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, i.relid, i.names AS column_name,
            'two nodes can write rows that exclude each other, and the later row is quarantined' AS finding,
            CASE WHEN i.has_expression THEN i.name END AS detail,
            'To prevent this, restrict writes to one node with a converge.only_at() trigger on every node.'
                AS hint,
            i.only_at AS command
        FROM converge.local_constraints i
        WHERE NOT i.indisunique) q
    UNION ALL SELECT 'foreign_key'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 3 AS severity, j.relid,
            (SELECT string_agg(a.attname, ', ' ORDER BY a.attnum) FROM pg_attribute a
                WHERE a.attrelid = j.relid AND a.attnum = ANY (k.conkey)) AS column_name,
            'another node can delete the parent of a new row' AS finding,
            NULL AS detail,
            'converge.orphans() lists such rows. To prevent them, see "Rows without a parent" in '
                || 'docs/operations.md.' AS hint,
            NULL AS command
        FROM converge.judged_tables j
            JOIN pg_constraint k ON k.conrelid = j.relid AND k.contype = 'f' AND k.conparentid = 0
            LEFT JOIN converge.tables parent ON parent."table" = k.confrelid
        WHERE parent.on_delete IS DISTINCT FROM 'update_wins') q
    UNION ALL SELECT 'queue'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'table looks like a job queue, and workers on two nodes can take the same job' AS finding,
            NULL AS detail,
            'Row locks are local to a node. Run the workers only on the node that holds a '
                || 'converge.lease(): see docs/queues.md.' AS hint,
            NULL AS command
        FROM converge.judged_tables j
        WHERE (SELECT bool_or(a.attname
                    ~* '^(lock(ed)?_?(by|at|until|token|id)|(attempted|picked|claimed)_by|reserved_at)$')
                    AND bool_or(a.attname
                        ~* '^((run|scheduled)_at|(max_)?attempts|priority|queue(_name)?|retry_?count)$')
                FROM pg_attribute a WHERE a.attrelid = j.relid)
            OR lower(j.relname) IN (SELECT lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
                FROM converge.seen_code s, regexp_matches(s.code,
                    '\mfrom\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)[^;]*\mskip\s+locked', 'gi') m)) q
    UNION ALL SELECT 'advisory_locks'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'application takes advisory locks, which are local to a node' AS finding,
            NULL AS detail,
            'For a lock across all nodes, use converge.lease(): see docs/queues.md.' AS hint,
            NULL AS command
        WHERE EXISTS (SELECT FROM converge.seen_code s
            WHERE s.code ~* '\mpg_(try_)?advisory_(xact_)?lock\M')) q
    UNION ALL SELECT 'id_from_id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'key has no default, and may come from a table of next ids' AS finding,
            string_agg(DISTINCT n."table"::text, ', ') AS detail,
            'If it does, keep that table local and give each node its own range.' AS hint,
            NULL AS command
        FROM converge.judged_columns c
            JOIN converge.judged_tables j ON j.relid = c.relid
            JOIN pg_index i ON i.indexrelid = j.key AND i.indnkeyatts = 1
            JOIN converge.number_tables n ON n.relnamespace = j.relnamespace AND n.relid <> c.relid
        WHERE c.in_key AND NOT c.tied AND c.value_default IS NULL AND c.typname IN ('int4', 'int8')
            AND (n.replicated OR NOT j.replicated)
            AND (c.relid, c.attnum) NOT IN (SELECT s.relid, s.attnum FROM converge.drawn_sequences s)
        GROUP BY c.relid, c.name) q
    UNION ALL SELECT 'shared_sequence'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'sequence generates the same values on every node' AS finding,
            NULL AS detail,
            CASE WHEN EXISTS (SELECT FROM converge.own_numbers)
                THEN 'It is divided among the nodes when the table is replicated.'
                ELSE 'Rows with equal keys are merged. converge.create_group() gives each node an id '
                    || 'share; for nodes that were set up manually, converge.check() prints the command.'
                END AS hint,
            NULL AS command
        FROM converge.judged_columns c
        WHERE (c.relid, c.attnum) IN (
            SELECT s.relid, s.attnum FROM converge.drawn_sequences s WHERE abs(s.increment) = 1)) q
    UNION ALL SELECT 'sequence_in_blocks'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'sequence allocates blocks of ids, which cannot be divided among nodes' AS finding,
            format('%s increments by %s', s.sequence::regclass, s.increment) AS detail,
            'Let the application take one id at a time, set the increment to 1, and call '
                || 'converge.own_sequences() again.' AS hint,
            NULL AS command
        FROM converge.judged_columns c
            JOIN converge.drawn_sequences s ON s.relid = c.relid AND s.attnum = c.attnum
        WHERE NOT s.certain
            AND abs(s.increment) NOT IN (1, COALESCE((SELECT o.total FROM converge.own_numbers o), 1))) q
    UNION ALL SELECT 'loose_sequence'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'sequence that belongs to no column generates the same values on every node' AS finding,
            s.sequence::regclass AS detail,
            'It is divided once the node has an id share, and a table of its schema is replicated.' AS hint,
            NULL AS command
        FROM converge.loose_sequences s
        WHERE abs(s.increment) = 1 AND s.schema IN (SELECT j.relnamespace FROM converge.judged_tables j)) q
    UNION ALL SELECT 'rows_replaced'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'rows are deleted and inserted under new ids, so a row that two nodes replace is duplicated'
                AS finding,
            (SELECT format('natural key may be (%s)', i.quoted) FROM converge.judged_indexes i
                WHERE i.relid = j.relid AND NOT i.indisunique AND i.is_plain
                ORDER BY i.indnkeyatts DESC, i.indexrelid LIMIT 1) AS detail,
            'If the rows have a natural key, create a unique index on it on every node.' AS hint,
            NULL AS command
        FROM converge.judged_tables j JOIN pg_stat_all_tables t ON t.relid = j.relid
        WHERE t.n_tup_del > 1 AND t.n_tup_del * 5 >= t.n_tup_ins
            AND j.key IN (SELECT i.indexrelid FROM converge.drawn_sequences s
                JOIN pg_index i ON i.indrelid = s.relid AND i.indkey[0] = s.attnum)
            AND NOT EXISTS (SELECT FROM pg_index i
                WHERE i.indrelid = j.relid AND i.indisunique AND i.indexrelid <> j.key)) q
    UNION ALL SELECT 'deferrable_key'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, j.relid, NULL AS column_name,
            'table cannot be replicated because its primary key is deferrable' AS finding,
            NULL AS detail,
            'Make the key NOT DEFERRABLE, or keep the table local.' AS hint,
            format('ALTER TABLE %s DROP CONSTRAINT %2$I, ADD CONSTRAINT %2$I %3$s;', j."table", k.conname,
                regexp_replace(pg_get_constraintdef(k.oid), ' DEFERRABLE( INITIALLY DEFERRED)?$', ''))
                AS command
        FROM converge.judged_tables j JOIN pg_constraint k ON k.conrelid = j.relid
        WHERE k.contype = 'p' AND k.condeferrable AND NOT j.replicated) q
    UNION ALL SELECT 'table_refused'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, r.relid, NULL AS column_name,
            'table cannot be replicated' AS finding,
            r.message AS detail,
            translate(concat_ws(' ', NULLIF(r.hint, ''), 'Change the table, or keep it local.'),
                E'\r\n', '  ') AS hint,
            NULL AS command
        FROM converge.refused_tables r
        WHERE NOT EXISTS (SELECT FROM pg_constraint k
            WHERE k.conrelid = r.relid AND k.contype = 'p' AND k.condeferrable)) q
    UNION ALL SELECT 'no_key'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, j.relid, NULL AS column_name,
            'table has no key, so it needs a column "_converge", which SELECT * shows' AS finding,
            NULL AS detail,
            'The column also changes the results of DISTINCT *, EXCEPT and NATURAL JOIN. '
                || 'Give the table a primary key on every node.' AS hint,
            CASE WHEN j.relkind = 'r' THEN
                format('ALTER TABLE %s ADD COLUMN %I uuid PRIMARY KEY DEFAULT gen_random_uuid();',
                    j."table", (SELECT n FROM unnest('{id,row_id,row_key,row_uuid}'::name[]) n
                        WHERE n NOT IN (SELECT a.attname FROM pg_attribute a WHERE a.attrelid = j.relid)
                        UNION ALL SELECT 'converge_row_id' LIMIT 1)) END AS command
        FROM converge.judged_tables j
        WHERE j.key IS NULL
            AND NOT EXISTS (SELECT FROM pg_index i WHERE i.indrelid = j.relid AND i.indisprimary)) q
    UNION ALL SELECT 'inheritance'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'table has inheritance children, which are not replicated with it' AS finding,
            string_agg(i.inhrelid::regclass::text, ', ' ORDER BY i.inhrelid::regclass::text) AS detail,
            'Replicate each child too, or queries on the parent return different rows on each node.'
                AS hint,
            NULL AS command
        FROM converge.judged_tables j JOIN pg_inherits i ON i.inhparent = j.relid
        WHERE j.relkind = 'r' AND j.is_meant
            AND NOT EXISTS (SELECT FROM converge.tables c WHERE c."table" = i.inhrelid)
        GROUP BY j.relid) q
    UNION ALL SELECT 'two_phase_commit'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, NULL::oid AS relid, NULL AS column_name,
            'two-phase commit is enabled, but transactions that write to replicated tables cannot be '
                || 'prepared' AS finding,
            NULL AS detail,
            'Do not replicate tables that are written with two-phase commit, as with XA.' AS hint,
            NULL AS command
        WHERE current_setting('max_prepared_transactions') <> '0') q
    UNION ALL SELECT 'large_objects'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'database has large objects, which are not replicated' AS finding,
            NULL AS detail,
            'Keep their contents in columns of type bytea.' AS hint,
            NULL AS command
        WHERE EXISTS (SELECT FROM pg_largeobject_metadata)
            AND NOT EXISTS (SELECT FROM converge.judged_columns c WHERE c.base_type = 'oid'::regtype)) q
    UNION ALL SELECT 'statements_unknown'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 4 AS severity, NULL::oid AS relid, NULL AS column_name,
            'statements of the application are unknown, so counters and lists may have been missed'
                AS finding,
            NULL AS detail,
            'Install the extension pg_stat_statements, and run this again after a day.' AS hint,
            NULL AS command
        WHERE NOT EXISTS (SELECT FROM converge.seen_statements)) q
    UNION ALL SELECT 'needs_strategy'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name, s.finding, c.detail,
            concat(CASE WHEN c.meaning = 'counter' AND '=' = ANY (c.how)
                    THEN 'It is also assigned directly; proceed only if no two nodes do that at once. ' END,
                format('Give it the strategy "%s" with converge.set_strategy()', c.meaning),
                CASE WHEN NOT c.replicated THEN ', once the table is replicated' END,
                '. See docs/strategies.md.') AS hint,
            CASE WHEN c.replicated AND (NOT c.is_grouped OR c.meaning = 'siblings')
                    AND (c.meaning <> 'counter'
                        OR c.base_type = ANY ('{int2,int4,int8,numeric,float8}'::regtype[]))
                THEN format('SELECT converge.set_strategy(%L, %L, %L);', c."table", c.name, c.meaning)
                END AS command
        FROM converge.column_meanings c JOIN (VALUES
            ('counter', 'column is a counter, and one of two concurrent changes is lost'),
            ('max', 'column is a maximum, and a larger value is lost to a later write'),
            ('min', 'column is a minimum, and a smaller value is lost to a later write'),
            ('union', 'array is appended to, and one of two concurrent additions is lost'),
            ('jsonb_merge', 'document is changed in parts, and one of two concurrent changes is lost'),
            ('siblings', 'column was written by two nodes at once, and the earlier value is lost')
            ) s (meaning, finding) ON s.meaning = c.meaning) q
    UNION ALL SELECT 'bounded_counter'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name,
            'column is counted down to a limit, and two nodes can both take the last unit' AS finding,
            c.detail,
            'Change its type to converge.bcounter on every node: see docs/types.md.' AS hint,
            CASE WHEN NOT c.has_dependents AND current_setting('converge.node_name', true) <> '' THEN
                format('ALTER TABLE %s %sALTER COLUMN %3$s TYPE converge.bcounter '
                        || 'USING %3$s::converge.bcounter;', c."table",
                    CASE WHEN c.value_default IS NOT NULL
                        THEN format('ALTER COLUMN %s DROP DEFAULT, ', c.quoted) END, c.quoted)
                END AS command
        FROM converge.column_meanings c
        WHERE c.meaning = 'bounded') q
    UNION ALL SELECT 'list_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name,
            'column is a list, and one of two concurrent changes is lost' AS finding,
            c.detail,
            'Store the elements in a separate table, with one row for each.' AS hint,
            NULL AS command
        FROM converge.column_meanings c
        WHERE c.meaning = 'list') q
    UNION ALL SELECT 'statement_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'statement-level trigger never fires for replicated changes' AS finding,
            t.name AS detail,
            'If it must, make it a row-level trigger.' AS hint,
            NULL AS command
        FROM converge.judged_triggers t
        WHERE t.is_replica AND NOT t.is_for_rows) q
    UNION ALL SELECT 'writing_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'trigger fires for replicated changes and writes to a replicated table, which stops replication'
                AS finding,
            t.name AS detail,
            'Let it fire for local changes only, on every node. What it writes is replicated.' AS hint,
            format('ALTER TABLE %s ENABLE TRIGGER %I;', t."table", t.name) AS command
        FROM converge.judged_triggers t
        WHERE t.is_replica AND t.is_for_rows AND EXISTS (
            SELECT FROM regexp_matches(t.code, '\m(?:insert\s+into|update|delete\s+from|merge\s+into)\s+'
                    || '(?:only\s+)?((?:"[^"]+"|[\w.$])+)', 'gi') m
                JOIN converge.judged_tables target
                    ON lower(target.relname) = lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
            WHERE target.is_meant)) q
    UNION ALL SELECT 'notifying_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'trigger notifies only the listeners of the node that is written to' AS finding,
            t.name AS detail,
            'Let it fire for replicated changes too, on every node.' AS hint,
            format('ALTER TABLE %s ENABLE ALWAYS TRIGGER %I;', t."table", t.name) AS command
        FROM converge.judged_triggers t
        WHERE t.is_local AND t.is_for_rows AND t.code ~* '\mpg_notify\M|\mnotify\s'
            AND t.code !~* '\m(insert\s+into|update|delete\s+from|merge\s+into|execute)\s') q
    UNION ALL SELECT 'id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, n.relid, n.name AS column_name,
            'column holds the next id, so two nodes generate the same ids and their rows are merged'
                AS finding,
            NULL AS detail,
            'Keep the table local on every node, and give each node its own range: add 100000000 to the '
                || 'value on the second node, 200000000 on the third, and so on.' AS hint,
            CASE WHEN n.replicated THEN format('SELECT converge.unreplicate(%L);', n."table") END AS command
        FROM converge.number_tables n
        WHERE n.is_meant) q
    UNION ALL SELECT 'id_from_local_state'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'value is computed from max() or a transaction id, so two nodes generate the same one'
                AS finding,
            NULL AS detail,
            'Take the value from a sequence instead, on every node and in the application.' AS hint,
            CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.attnotnull AND c.attidentity = '' THEN
                format('ALTER TABLE %1$s ALTER %2$I DROP DEFAULT, '
                        || 'ALTER %2$I ADD GENERATED BY DEFAULT AS IDENTITY; '
                        || 'SELECT setval(pg_get_serial_sequence(%1$L, %2$L), greatest(max(%2$I), 1)) '
                        || 'FROM %1$s;', c."table", c.name) END AS command
        FROM converge.judged_columns c
        WHERE EXISTS (SELECT FROM converge.value_code v
                WHERE v.relid = c.relid AND v.attnum = c.attnum
                    AND v.code ~* '\m(txid_current|pg_current_xact_id)\M')
            OR (lower(c.relname), lower(c.name)) IN (
                SELECT lower(btrim(substring(m[2], '("[^"]+"|[\w$]+)$'), '"')), lower(m[1])
                FROM converge.seen_code s, regexp_matches(s.code,
                    '\mmax\s*\(\s*(?:[\w"]+\.)*"?(\w+)"?\s*\)[\s,)$\w]*\+\s*[$\w]+\s*\)?\s*'
                        || '(?:as\s+\w+\s*|into\s+[\w."]+\s*)?from\s+((?:"[^"]+"|[\w.$])+)', 'gi') m)) q
    UNION ALL SELECT 'large_object_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'column refers to large objects, which are not replicated' AS finding,
            NULL AS detail,
            'Convert it to bytea on every node, while the table is not replicated.' AS hint,
            CASE WHEN NOT c.has_dependents AND c.value_default IS NULL THEN concat(
                (SELECT string_agg(format('DROP TRIGGER %I ON %s; ', g.tgname, c."table"), '')
                    FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
                    WHERE g.tgrelid = c.relid AND p.proname = 'lo_manage'
                        AND encode(g.tgargs, 'escape') = c.name || '\000'),
                format('ALTER TABLE %s ALTER %2$s TYPE bytea USING lo_get(%2$s);', c."table", c.quoted))
                END AS command
        FROM converge.judged_columns c
        WHERE c.base_type = 'oid'::regtype OR c.typname = 'lo') q
    ) r;
COMMENT ON VIEW converge.current_advice IS 'internal: all advice, for each table and column';
GRANT SELECT ON converge.current_advice TO PUBLIC;
CREATE VIEW converge.grouped_advice AS
    WITH ranked AS (
        SELECT a.*, row_number() OVER (PARTITION BY a.code, a.finding ORDER BY a.place) AS n,
            a.severity = 0 OR a.code = 'no_key' AS is_complete
        FROM converge.current_advice a)
    SELECT code, min(severity) AS severity, count(*) AS places, bool_or(is_complete) AS is_complete,
        min(relid) FILTER (WHERE n = 1)::regclass AS "table",
        min(column_name) FILTER (WHERE n = 1) AS column_name,
        concat(min(full_finding) FILTER (WHERE n = 1),
            '; also ' || string_agg(place, ', ' ORDER BY n)
                FILTER (WHERE n > 1 AND (n <= 11 OR is_complete)),
            ' and ' || NULLIF(count(*) FILTER (WHERE n > 11 AND NOT is_complete), 0) || ' more')
            AS finding,
        (array_agg(hint ORDER BY command IS NULL, n))[1] AS hint,
        array_agg(command ORDER BY n) FILTER (WHERE command IS NOT NULL) AS commands
    FROM ranked
    GROUP BY code, ranked.finding;
COMMENT ON VIEW converge.grouped_advice IS 'internal: each piece of advice once, for all tables';
GRANT SELECT ON converge.grouped_advice TO PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON FUNCTION converge.orphans(regclass) IS
    'rows whose parent was deleted concurrently on another node, or is quarantined';
COMMENT ON FUNCTION converge.only_at() IS
    'BEFORE INSERT OR UPDATE trigger that allows writes only on the named node';
CREATE OR REPLACE FUNCTION converge.advise("table" regclass)
    RETURNS TABLE (column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT a.column_name, a.full_finding, concat_ws(' -- ', a.command, a.hint)
    FROM (
        SELECT severity, column_name, full_finding, hint, command
        FROM converge.current_advice WHERE relid = $1
        UNION ALL
        SELECT 3, NULL, format('%s: %s', k.object, k.finding), 'This command shows a replacement.',
            format('SELECT * FROM converge.table_risks(%L);', $1)
        FROM converge.table_risks($1) k
        WHERE NOT EXISTS (SELECT FROM converge.tables t
            WHERE t."table" = $1 AND t.state = 'outside')
    ) a LEFT JOIN pg_attribute c ON c.attrelid = $1 AND c.attname::text = a.column_name
    ORDER BY a.severity, c.attnum NULLS FIRST, a.full_finding
    $$;
COMMENT ON FUNCTION converge.advise(regclass) IS
    'list the risks of writing to a table on several nodes, by column, with suggestions';
CREATE FUNCTION converge.advice_details(code text)
    RETURNS TABLE ("table" regclass, column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT a.relid, a.column_name, a.full_finding, concat_ws(' -- ', a.command, a.hint)
    FROM converge.current_advice a WHERE a.code = $1 ORDER BY a.place
    $$;
COMMENT ON FUNCTION converge.advice_details(text) IS
    'list all tables that a row of converge.advise() refers to, each with its command';
CREATE OR REPLACE FUNCTION converge.advise()
    RETURNS TABLE ("table" regclass, column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE PARALLEL UNSAFE SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT a."table", a.column_name, a.finding, concat_ws(' -- ',
        CASE WHEN a.places <= 11 OR a.is_complete THEN array_to_string(a.commands, ' ')
            ELSE format('SELECT * FROM converge.advice_details(%L);', a.code) END, a.hint)
    FROM converge.grouped_advice a
    ORDER BY a.severity, a.places DESC, a.finding
    $$;
COMMENT ON FUNCTION converge.advise() IS
    'list the risks in all tables that are or could be replicated, most serious first';
CREATE OR REPLACE VIEW converge.help AS
    WITH topics AS (
        SELECT 1 AS number, 'look' AS topic,
            '{check,diagnostics,nodes,stat_peers,stat_convergence,stat_conflicts,stat_node,'
            'stat_join,stat_resync,hints,tables,node_info,sync_verdict,ready,wait_for_sync,'
            'staleness_probability,estimate_convergence,stat_reset,all_run}'::text[] AS names
        UNION ALL SELECT 2, 'set up',
            '{create_group,join_group,replicate,replicate_schema,unreplicate,join,grant_peer,'
            'revoke_peer,own_sequences,next_id,uuid7,unique_everywhere,unique_here,only_at,'
            'advise,obstacles}'
        UNION ALL SELECT 3, 'nodes',
            '{leave_group,add_peer,remove_peer,peer_pause,peer_resume,forget_peer,resync}'
        UNION ALL SELECT 4, 'conflicts',
            '{set_strategy,strategies,reset,siblings,resolve,explain_conflict,check_merge,'
            'conflicts}'
        UNION ALL SELECT 5, 'differences', '{compare,repair,digest,orphans,quarantined_rows}'
        UNION ALL SELECT 6, 'definitions', '{execute_ddl,run_ddl}'
        UNION ALL SELECT 7, 'one node at a time',
            '{lease,fence,end_lease,revoke_lease,leases,set_voters,voters}'
        UNION ALL SELECT 8, 'rows', '{writer,changed_at,clock,describe,birth}'
    ),
    objects AS (
        SELECT p.proname AS name,
            format('%s(%s)', p.proname,
                regexp_replace(pg_get_function_identity_arguments(p.oid), '(, )?OUT .*', ''))
                AS call,
            obj_description(p.oid, 'pg_proc') AS what,
            EXISTS (SELECT FROM pg_type t WHERE t.typnamespace = p.pronamespace
                AND (t.oid = p.prorettype OR t.oid = ANY (p.proargtypes))) AS of_type
        FROM pg_proc p WHERE p.pronamespace = 'converge'::regnamespace
        UNION ALL
        SELECT c.relname, c.relname::text, obj_description(c.oid, 'pg_class'), false
        FROM pg_class c WHERE c.relnamespace = 'converge'::regnamespace AND c.relkind = 'v'
    )
    SELECT COALESCE(t.topic, 'more') AS topic, o.call AS name, o.what
    FROM objects o LEFT JOIN topics t ON o.name::text = ANY (t.names)
    WHERE (t.topic = 'rows' OR NOT o.of_type)
        AND o.name NOT IN ('help', 'findings', 'advice_details', 'table_risks',
            'end_quarantined', 'subscribed_tables', 'duplicate_nodes')
        AND o.name::text !~ '^stat_get_'
        AND o.what !~* '^(peer protocol|for peers|internal|implementation|(event )?trigger|'
            'marks a value|support)|for the view'
    ORDER BY t.number, array_position(t.names, o.name::text), o.call;
COMMENT ON VIEW converge.help IS 'user-facing functions and views, by topic';
COMMENT ON FUNCTION converge.report() IS
    'HTML status page with charts of sync state, lag, latency, conflicts, log retention, '
    'differences, and key ownership';
COMMENT ON TABLE converge.placement IS
    'number of nodes that own each key of a store; see converge.set_copies()';
COMMENT ON FUNCTION converge.set_copies(regclass, int4) IS
    'set the number of nodes that own each key of a store, on all nodes; the default is all nodes';
COMMENT ON FUNCTION converge.owners(text, int4) IS
    'nodes that own a key, in order of preference';
COMMENT ON VIEW converge.ring IS
    'nodes of the hash ring, and the fraction of keys that each owns first';
COMMENT ON FUNCTION converge.store_put(regclass, text, jsonb, converge.mvreg, text) IS
    'write a value that replaces those in the context; commit waits for the consistency level '
    'among the owners of the key';
COMMENT ON FUNCTION converge.store_get(regclass, text, text) IS
    'read all concurrent values of a key, and the context for the next store_put()';
COMMENT ON TABLE converge.notices IS
    'latest notification of each node on the channels in converge.notify_channels';
COMMENT ON FUNCTION converge.notice_arrived() IS
    'trigger: delivers a notification that was sent on another node';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge.some_of(names text[]) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT concat(array_to_string(names[1:5], ', '),
        CASE WHEN cardinality(names) > 5 THEN format(' and %s more', cardinality(names) - 5) END)
    $$;
COMMENT ON FUNCTION converge.some_of(text[]) IS
    'internal: the first five names of a list, and the number of the others';
CREATE FUNCTION converge.counted(n int8, singular text, plural text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$ SELECT n::text || ' ' || CASE n WHEN 1 THEN singular ELSE plural END $$;
COMMENT ON FUNCTION converge.counted(int8, text, text) IS 'internal: "1 row is" or "2 rows are"';
CREATE FUNCTION converge.qualified(relation regclass) RETURNS text
    LANGUAGE sql STABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$ SELECT relation::text $$;
COMMENT ON FUNCTION converge.qualified(regclass) IS
    'internal: the name of a relation with its schema, for commands that run under any search_path';
COMMENT ON FUNCTION converge.tables_with_orphans() IS
    'internal: small replicated tables that have rows without a parent';
CREATE FUNCTION converge.is_application_table("table" regclass) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'is_application_table';
COMMENT ON FUNCTION converge.is_application_table(regclass) IS
    'internal: false for the table of a migration tool, and while a table is locked';
CREATE VIEW converge.local_tables AS
    WITH candidates AS MATERIALIZED (
        SELECT j.relid, j.relnamespace, format('%s.%I', j.relnamespace::regnamespace, j.relname)
            AS name
        FROM converge.judged_tables j
        WHERE NOT j.replicated
            AND NOT EXISTS (SELECT FROM converge.replicated_schemas s, unnest(s.exclude) x
                WHERE s.schema = j.relnamespace AND j.relname::text IN (x, lower(x)))
            AND EXISTS (SELECT FROM converge.members m WHERE NOT m.forgotten)
            AND EXISTS (SELECT FROM converge.nodes n
                WHERE n.is_local AND n.state = 'active' AND NOT n.witness))
    SELECT c.*, NOT EXISTS (SELECT FROM converge.obstacles(ARRAY[c.relid::regclass]) o
        WHERE o.refused) AS can_be_replicated
    FROM candidates c
    WHERE converge.is_application_table(c.relid);
COMMENT ON VIEW converge.local_tables IS 'internal: tables that stay local, perhaps by mistake';
CREATE VIEW converge.duplicate_rows AS
    SELECT q.relid, q.since,
        COALESCE(converge.show_key(q.relid, q.key), converge.show_row(q.relid, q.image)) AS key
    FROM converge.quarantine q
    WHERE q.reason = 'unique'
        AND EXISTS (SELECT FROM pg_index i JOIN pg_class x ON x.oid = i.indexrelid
            WHERE x.relname = q.detail AND i.indisunique AND NOT i.indisexclusion
                AND COALESCE(pg_partition_root(i.indrelid), i.indrelid) = q.relid)
        AND (q.relid, q.keyhash) IN (SELECT r.relid, r.quarantined FROM converge.reasons r
            GROUP BY r.relid, r.quarantined HAVING count(DISTINCT r.keyhash) = 1);
COMMENT ON VIEW converge.duplicate_rows IS 'internal: quarantined rows that can be united';
CREATE FUNCTION converge.unite_commands("table" regclass) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unite_commands';
COMMENT ON FUNCTION converge.unite_commands(regclass) IS
    'internal: calls of converge.unite() for the oldest duplicates, if the caller owns the table';
CREATE VIEW converge.current_findings AS
    SELECT f.code, f.level, f.subject, f.finding,
        concat_ws(' -- ', f.command, translate(f.hint, E'\r\n', '  ')) AS what_to_do, f.command
    FROM (
    SELECT 'ddl_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'command' AS subject,
            format('could not run replicated command "%s": %s',
                left(regexp_replace(c.command, '\s+', ' ', 'g'), 100), r.error) AS finding,
            'Correct the problem first. If you make the change manually instead, dismiss this with '
                || format('DELETE FROM converge.command_results WHERE id = %L;', r.id) AS hint,
            format('SELECT converge.run_ddl(%L);', r.id) AS command
        FROM converge.command_results r JOIN converge.commands c ON c.id = r.id
        WHERE r.error IS NOT NULL) q
    UNION ALL SELECT 'ids_not_divided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'sequences' AS subject,
            format('other nodes can generate the same ids for %s',
                converge.some_of(array_agg(DISTINCT c.name))) AS finding,
            'Give each node its own id share with converge.own_sequences().' AS hint,
            (SELECT f.command FROM converge.free_id_share f) AS command
        FROM converge.sequence_columns c
        WHERE c.is_undivided
        HAVING count(*) > 0) q
    UNION ALL SELECT 'peer_ids_not_divided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', o.node_name) AS subject,
            'peer has no id share, so its sequences can overlap with those of this node' AS finding,
            format('Run converge.check() on node "%s" for the command.', o.node_name) AS hint,
            NULL AS command
        FROM converge.id_shares o, converge.own_numbers s JOIN converge.node n USING (node_name)
        WHERE NOT o.is_local AND o.number IS NULL AND EXISTS (SELECT FROM converge.sequence_columns)) q
    UNION ALL SELECT 'id_shares_overlap'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', o.node_name) AS subject,
            format('sequences overlap with those of the peer: it has id share %s of %s, '
                || 'and this node has %s of %s', o.number, o.total, s.number, s.total) AS finding,
            CASE WHEN s.is_valid THEN format('Run converge.check() on node "%s" for the command.',
                    o.node_name)
                ELSE 'Give each node its own id share with converge.own_sequences().' END AS hint,
            (SELECT f.command FROM converge.free_id_share f) AS command
        FROM converge.id_shares s JOIN converge.id_shares o ON o.number = s.number OR o.total <> s.total
        WHERE s.is_local AND NOT o.is_local) q
    UNION ALL SELECT 'ids_collided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('%s because sequences of two nodes generated the same id',
                converge.counted(count(DISTINCT l.key), 'row was overwritten', 'rows were overwritten'))
                AS finding,
            'Give each node its own id share. Restore the lost rows from converge.conflicts '
                || '(conflict_type "insert_exists"), and check the rows that refer to them.' AS hint,
            (SELECT f.command FROM converge.free_id_share f) AS command
        FROM converge.conflict_log l
        WHERE l.conflict_type = 'insert_exists' AND l.local_row IS DISTINCT FROM l.remote_row
            AND l.relid IN (SELECT c.relid FROM converge.sequence_columns c
                WHERE c.in_key AND (c.is_undivided OR (SELECT count(s.number) > 0
                    AND NOT bool_and(s.is_valid) FROM converge.id_shares s)))
        GROUP BY l.relid) q
    UNION ALL SELECT 'log_nearly_full'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'change log' AS subject,
            format('change log uses %s of %s; above that, changes are removed before all nodes have them',
                pg_size_pretty(n.log_bytes), current_setting('converge.max_log_size')) AS finding,
            COALESCE(
                (SELECT format('Node "%s" lags most. Reconnect it, remove it with converge.forget_peer() '
                        || 'if it is permanently gone, or increase converge.max_log_size.', h.node_name)
                    FROM converge.hints h WHERE NOT h.forgotten ORDER BY h.kept_entries DESC LIMIT 1),
                'Increase converge.max_log_size.') AS hint,
            NULL AS command
        FROM converge.stat_node n
        WHERE n.log_bytes > 0.8 * pg_size_bytes(current_setting('converge.max_log_size'))) q
    UNION ALL SELECT 'log_expires'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('node %s', h.node_name) AS subject,
            format('changes retained for the node can be removed after %s',
                date_trunc('second', h.expires_at)) AS finding,
            'Reconnect it before then, remove it with converge.forget_peer() if it is permanently gone, '
                || 'or increase converge.max_hint_age.' AS hint,
            NULL AS command
        FROM converge.hints h
        WHERE NOT h.available AND h.kept_entries > 0
            AND h.expires_at < now() + current_setting('converge.max_hint_age', true)::interval / 2) q
    UNION ALL SELECT 'replica_ids_low'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'replica ids' AS subject,
            format('%s of 1024 replica ids are in use', count(*)) AS finding,
            'See "Replica ids" in docs/operations.md.' AS hint,
            NULL AS command
        FROM converge.origins
        HAVING count(*) > 768) q
    UNION ALL SELECT 'link_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', p.name) AS subject,
            concat('could not receive changes', ': ' || p.last_error) AS finding,
            'Correct the problem; the connection is retried automatically. '
                || 'See docs/troubleshooting.md.' AS hint,
            NULL AS command
        FROM converge.stat_peers p
        WHERE p.state = 'failed') q
    UNION ALL SELECT 'apply_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', p.name) AS subject,
            format('could not apply all changes: %s', p.last_error) AS finding,
            'Correct the problem; apply is retried automatically. '
                || 'See also blocked_by in converge.stat_peers.' AS hint,
            NULL AS command
        FROM converge.stat_peers p
        WHERE p.state = 'streaming' AND p.last_error IS NOT NULL) q
    UNION ALL SELECT 'link_paused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', p.name) AS subject,
            'replication from this peer is paused' AS finding,
            NULL AS hint,
            format('SELECT converge.peer_resume(%L);', p.name) AS command
        FROM converge.stat_peers p
        WHERE p.state = 'paused' AND current_setting('converge.exchange', true) = 'on') q
    UNION ALL SELECT 'link_one_way'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', f.node_name) AS subject,
            'peer does not connect to this node, and receives its changes only through other nodes'
                AS finding,
            format('On node "%s", call converge.add_peer() for "%s".', f.node_name, n.node_name) AS hint,
            NULL AS command
        FROM converge.current_facts f, converge.node n
        WHERE NOT (f.about -> 'peers') ? n.node_name) q
    UNION ALL SELECT 'clock_skew'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN abs(p.clock_ahead) * 1000 > s.setting::float8 THEN 'fail' ELSE 'warn' END AS level,
            format('peer %s', p.name) AS subject,
            format('clock is %s s %s the local clock', round(abs(p.clock_ahead)::numeric, 1),
                CASE WHEN p.clock_ahead > 0 THEN 'ahead of' ELSE 'behind' END) AS finding,
            'Run NTP on both servers. '
                || 'Beyond converge.max_clock_skew, changes from the node that is ahead are delayed.'
                    AS hint,
            NULL AS command
        FROM converge.stat_peers p, pg_settings s
        WHERE s.name = 'converge.max_clock_skew' AND abs(p.clock_ahead) > 1) q
    UNION ALL SELECT 'entry_stuck'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('entry %s of %s', s.seq, s.origin) AS subject,
            concat_ws(': ', format('could not apply transaction from peer "%s"', s.peer),
                NULLIF(concat_ws(' ', s.operation, s."table", s.key), ''), s.error) AS finding,
            concat(CASE WHEN s.command IS NOT NULL THEN 'Use this command only as a last resort. ' END,
                'Correct the problem (see converge.stuck_entries); apply is retried automatically.')
                    AS hint,
            s.command || ';' AS command
        FROM converge.stuck_entries s
        WHERE s.sqlstate <> '40P01' OR s.attempts > 1) q
    UNION ALL SELECT 'resync_running'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', r.peer) AS subject,
            format('resync is %s rows: %s of %s received, %s merged',
                r.state, r.rows_received, r.rows_total, r.rows_merged) AS finding,
            'Wait for it to finish; see converge.stat_resync.' AS hint,
            NULL AS command
        FROM converge.stat_resync r
        WHERE r.active) q
    UNION ALL SELECT 'resync_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', r.peer) AS subject,
            format('could not continue resync: %s', r.last_error) AS finding,
            'Correct the problem; the resync is then retried. See also converge.stuck_entries.' AS hint,
            NULL AS command
        FROM converge.stat_resync r
        WHERE r.ended_at IS NULL AND NOT r.active AND r.last_error IS NOT NULL) q
    UNION ALL SELECT 'join_unfinished'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', n.node_name) AS subject,
            'node has not finished joining, and rejects writes' AS finding,
            'See converge.stat_join. If converge.join_group() has failed or was canceled, call it again.'
                AS hint,
            NULL AS command
        FROM converge.nodes n
        WHERE n.is_local AND n.state = 'joining') q
    UNION ALL SELECT 'node_left'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('node %s', n.node_name) AS subject,
            'node has left its group, and rejects writes' AS finding,
            'To rejoin, use a new database and a new name.' AS hint,
            NULL AS command
        FROM converge.nodes n
        WHERE n.is_local AND n.state = 'left') q
    UNION ALL SELECT 'node_duplicated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', d.node_name) AS subject,
            concat('two servers are running under this node name',
                ', and the one at ' || d.client_host || ' is refused') AS finding,
            'Stop the copy, or set converge.exchange to off there. After a failover, stop the old primary.'
                AS hint,
            NULL AS command
        FROM converge.duplicate_nodes() d) q
    UNION ALL SELECT 'rows_quarantined'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', q.relid::regclass) AS subject,
            converge.counted(q.rows, 'row is quarantined', 'rows are quarantined') AS finding,
            CASE WHEN u.commands IS NOT NULL THEN 'This merges each duplicate into the visible row with '
                    || 'the same unique value. If the rows are unrelated, change that value instead.'
                ELSE 'See converge.quarantined_rows. A row is restored as soon as it violates no '
                    || 'constraint, and converge.discard() removes it.' END AS hint,
            u.commands AS command
        FROM (SELECT relid, count(*) AS rows FROM converge.quarantine GROUP BY relid) q,
            converge.unite_commands(q.relid) AS u (commands)) q
    UNION ALL SELECT 'rows_differ'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', d.relid::regclass) AS subject,
            format('%s from peer "%s"', converge.counted(count(*), 'row differs', 'rows differ'),
                d.peer) AS finding,
            'If rows remain, converge.compare() shows both versions, '
                || 'and the parameter "keep" chooses one.' AS hint,
            format('SELECT converge.repair(%L, %L);', converge.qualified(d.relid), d.peer) AS command
        FROM converge.found_differences d
        GROUP BY d.relid, d.peer) q
    UNION ALL SELECT 'rows_orphaned'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', o."table") AS subject,
            format('rows violate foreign key "%s": their parent is not in table %s',
                o.foreign_key, o.parent) AS finding,
            'Insert the parent rows again, or delete the rows that this command lists.' AS hint,
            format('SELECT * FROM converge.orphans(%L);', converge.qualified(o."table")) AS command
        FROM converge.tables_with_orphans() o) q
    UNION ALL SELECT 'changes_quarantined'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', q."table") AS subject,
            format('%s quarantined, the first from entry %s of %s: %s %s',
                converge.counted(n.changes, 'replicated change is', 'replicated changes are'),
                q.seq, q.origin, q.operation,
                CASE WHEN pg_has_role('pg_read_all_stats', 'USAGE') THEN concat_ws(': ', q.key, q.error)
                    ELSE '<insufficient privilege>' END) AS finding,
            'Correct the problem first; see converge.quarantined_changes. They are also retried '
                || 'automatically.' AS hint,
            'SELECT converge.retry_quarantined();' AS command
        FROM (SELECT min(id) AS id, count(*) AS changes FROM converge.quarantined_changes
                GROUP BY "table") n
            JOIN converge.quarantined_changes q USING (id)) q
    UNION ALL SELECT 'exchange_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'setting converge.exchange' AS subject,
            'replication is turned off for all databases of this server' AS finding,
            'Unless this server is a test copy, set it to on and reload.' AS hint,
            NULL AS command
        WHERE current_setting('converge.exchange', true) = 'off') q
    UNION ALL SELECT 'ready_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'setting converge.ready' AS subject,
            'load balancers are told to send clients to other nodes' AS finding,
            'Turn it on after the maintenance.' AS hint,
            format(CASE WHEN s.source = 'database' THEN 'ALTER DATABASE %I RESET converge.ready;'
                    ELSE 'ALTER DATABASE %I SET converge.ready = on;' END,
                current_database()) AS command
        FROM pg_settings s
        WHERE s.name = 'converge.ready' AND s.setting = 'off') q
    UNION ALL SELECT 'durability_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('setting %s', s.name) AS subject,
            format('%s is off, so an operating system crash can lose or corrupt data', s.name) AS finding,
            'Set it to on and reload.' AS hint,
            NULL AS command
        FROM pg_settings s
        WHERE s.name IN ('fsync', 'full_page_writes') AND s.setting = 'off') q
    UNION ALL SELECT 'replica_role_default'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'setting session_replication_role' AS subject,
            CASE WHEN r.rolname IS NULL THEN 'writes of all new sessions are not replicated'
                ELSE format('writes of role "%s" are not replicated', r.rolname) END AS finding,
            'Set it only in the sessions that need it.' AS hint,
            format('ALTER ROLE %s%s RESET session_replication_role;',
                COALESCE(quote_ident(r.rolname), 'ALL'),
                ' IN DATABASE ' || quote_ident(d.datname)) AS command
        FROM pg_db_role_setting s
            LEFT JOIN pg_roles r ON r.oid = s.setrole
            LEFT JOIN pg_database d ON d.oid = s.setdatabase
        WHERE (s.setdatabase = 0 OR d.datname = current_database())
            AND 'session_replication_role=replica' IN (SELECT lower(c) FROM unnest(s.setconfig) c)) q
    UNION ALL SELECT 'worker_slots_exhausted'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'setting max_worker_processes' AS subject,
            format('%s of %s background worker slots are in use, so a receiver cannot be restarted',
                w.used, current_setting('max_worker_processes')) AS finding,
            'Increase it and restart the server.' AS hint,
            NULL AS command
        FROM (SELECT count(*) AS used FROM pg_stat_activity a
            WHERE a.backend_type NOT IN ('client backend', 'autovacuum launcher', 'autovacuum worker',
                'walsender', 'walreceiver', 'checkpointer', 'background writer', 'startup', 'archiver',
                'walwriter', 'logger', 'walsummarizer', 'io worker', 'slotsync worker',
                'standalone backend', 'parallel worker')) w
        WHERE w.used >= current_setting('max_worker_processes')::int8) q
    UNION ALL SELECT 'setting_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('setting %s', s.name) AS subject,
            format('%s is "%s" on this node, but "%s" on %s %s', s.name, s.value, t.value ->> 0,
                CASE count(*) WHEN 1 THEN 'peer' ELSE 'peers' END,
                converge.some_of(array_agg(format('"%s"', f.node_name) ORDER BY f.node_name))) AS finding,
            CASE WHEN t.value -> 1 = 'true' THEN 'The peer uses the default. Set it there as well.'
                ELSE 'This adopts the value of the peer. All nodes should use the same value.' END AS hint,
            CASE WHEN t.value -> 1 = 'false' THEN format('ALTER DATABASE %I SET %s = %L;',
                current_database(), s.name, t.value ->> 0) END AS command
        FROM converge.current_facts f
            CROSS JOIN jsonb_each(f.about -> 'settings') t
            JOIN converge.group_settings() s ON s.name = t.key AND s.value <> t.value ->> 0
        WHERE s.is_compared
        GROUP BY s.name, s.value, t.value) q
    UNION ALL SELECT 'triggers_disabled'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', t."table") AS subject,
            'replication triggers are disabled, so local writes are not replicated' AS finding,
            'Then call converge.repair() to send the rows that were written in the meantime.' AS hint,
            format('ALTER TABLE %s ENABLE TRIGGER %I, ENABLE TRIGGER %I, ENABLE TRIGGER %I;',
                converge.qualified(t."table"),
                '~~converge_stamp', '!converge_capture', '~~converge_truncate') AS command
        FROM converge.tables t
        WHERE NOT t.capturing) q
    UNION ALL SELECT 'subscription_not_captured'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            COALESCE('table ' || s."table"::text, 'subscription ' || s.subscription) AS subject,
            format('rows written by subscription "%s" are not replicated', s.subscription) AS finding,
            CASE WHEN s."table" IS NULL THEN 'Call converge.capture_subscriptions() for its tables, unless'
                ELSE 'Skip this if' END || ' every node has such a subscription.' AS hint,
            'SELECT converge.capture_subscriptions('
                || quote_literal(converge.qualified(s."table")) || ');' AS command
        FROM converge.subscribed_tables s
        WHERE NOT s.captured) q
    UNION ALL SELECT 'table_missing_on_peer'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', f.node_name) AS subject,
            format('peer does not replicate %s, but this node does',
                converge.some_of(array_agg(t.name ORDER BY t.name))) AS finding,
            format('On node "%s", create what is missing and call converge.replicate(). ', f.node_name)
                || 'Until then, a write to such a table stops replication.' AS hint,
            NULL AS command
        FROM converge.current_facts f,
            LATERAL (SELECT r.name FROM converge.replicated_names r
                WHERE r.since < f.heard_at - interval '2 seconds'
                EXCEPT SELECT jsonb_array_elements_text(f.about -> 'tables')) t
        GROUP BY f.node_name) q
    UNION ALL SELECT 'table_missing_here'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', f.node_name) AS subject,
            format('peer replicates %s, but this node does not',
                converge.some_of(array_agg(t.name ORDER BY t.name))) AS finding,
            'Create what is missing and call converge.replicate(); a table that has different rows must '
                || 'be emptied first. Until then, a write to such a table stops replication.' AS hint,
            string_agg(format('SELECT converge.replicate(%L%s);', l.name,
                    (SELECT string_agg(format(', %I => %L', o.key, o.value), '' ORDER BY o.key)
                        FROM jsonb_each_text(f.about -> 'options' -> t.name) o WHERE o.value IS NOT NULL)),
                ' ' ORDER BY t.name) FILTER (WHERE l.can_be_replicated AND f.about ? 'options') AS command
        FROM converge.current_facts f,
            LATERAL (SELECT jsonb_array_elements_text(f.about -> 'tables') AS name
                EXCEPT SELECT r.name FROM converge.replicated_names r) t
            LEFT JOIN converge.local_tables l ON l.name = t.name
        GROUP BY f.node_name) q
    UNION ALL SELECT 'table_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN l.relnamespace IN (SELECT s.schema FROM converge.replicated_schemas s
                        UNION SELECT j.relnamespace FROM converge.judged_tables j WHERE j.is_meant)
                THEN 'warn' ELSE 'ok' END AS level,
            format('schema %s', l.relnamespace::regnamespace) AS subject,
            format('%s not replicated: %s', converge.counted(count(*), 'table is', 'tables are'),
                converge.some_of(array_agg(l.name ORDER BY l.name))) AS finding,
            concat(CASE WHEN NOT bool_and(l.can_be_replicated)
                    THEN 'Some cannot be replicated; see converge.advise(). ' END,
                'Replicate them on every node, or list them under "exclude" of '
                    || 'converge.replicate_schema() with future => true.') AS hint,
            string_agg(format('SELECT converge.replicate(%L);', l.name), ' ' ORDER BY l.name)
                FILTER (WHERE l.can_be_replicated) AS command
        FROM converge.local_tables l
        WHERE l.name NOT IN (
            SELECT jsonb_array_elements_text(f.about -> 'tables') FROM converge.current_facts f)
        GROUP BY l.relnamespace) q
    UNION ALL SELECT 'future_tables_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('schema %s', n.oid::regnamespace) AS subject,
            format('new tables are replicated on peer "%s", but not on this node', min(f.node_name))
                AS finding,
            'Add parameter "exclude" if some tables of the schema should stay local.' AS hint,
            CASE WHEN NOT EXISTS (SELECT FROM converge.local_tables l
                    WHERE l.relnamespace = n.oid AND NOT l.can_be_replicated)
                THEN format('SELECT converge.replicate_schema(%L, future => true);', n.nspname)
                END AS command
        FROM converge.current_facts f JOIN pg_namespace n ON f.about -> 'schemas' ? n.nspname
        WHERE n.oid NOT IN (SELECT s.schema FROM converge.replicated_schemas s)
            AND EXISTS (SELECT FROM converge.nodes o WHERE o.is_local AND o.state = 'active')
        GROUP BY n.oid, n.nspname) q
    UNION ALL SELECT 'definition_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', d.name) AS subject,
            format('definition differs on peer "%s": %s', f.node_name, d.kinds) AS finding,
            'Compare the output of \d in psql on both nodes, and apply the missing changes.' AS hint,
            NULL AS command
        FROM converge.current_facts f, converge.defined_otherwise(f.about -> 'definitions') d
        WHERE f.settled_since
            < f.heard_at - 60 * current_setting('converge.heartbeat_interval', true)::interval) q
    UNION ALL SELECT 'extension_outdated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'extension pg_converge' AS subject,
            format('version %s is installed, but this database still has version %s',
                a.default_version, x.extversion) AS finding,
            NULL AS hint,
            'ALTER EXTENSION pg_converge UPDATE;' AS command
        FROM pg_available_extensions() a JOIN pg_extension x ON x.extname = a.name
        WHERE a.name = 'pg_converge' AND x.extversion <> a.default_version) q
    UNION ALL SELECT 'version_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('node %s', v.node_name) AS subject,
            format('node runs pg_converge %s, but this node runs %s', r.version, x.extversion) AS finding,
            'Upgrade all nodes to the same version, one at a time. '
                || 'New features stay off until then.' AS hint,
            NULL AS command
        FROM converge.member_versions v
            JOIN converge.members m ON m.node_name = v.node_name AND NOT m.forgotten
            JOIN pg_extension x ON x.extname = 'pg_converge',
            LATERAL (SELECT CASE WHEN v.release = 0 THEN '0.1' ELSE
                concat_ws('.', v.release / 1000000, v.release / 1000 % 1000, v.release % 1000) END
                AS version) r
        WHERE r.version <> substring(x.extversion, '^\d+\.\d+\.\d+')) q
    ) f;
COMMENT ON VIEW converge.current_findings IS 'internal: all findings, without asking the peers';
GRANT SELECT ON converge.current_findings TO PUBLIC;
CREATE OR REPLACE VIEW converge.findings AS
    SELECT f.level, f.subject, f.finding COLLATE "C" AS finding, f.what_to_do
    FROM converge.current_findings f;
COMMENT ON VIEW converge.findings IS
    'findings of converge.check() without the summary row, and without contacting the peers';
CREATE FUNCTION converge.diagnose(OUT code text, OUT level text, OUT subject text, OUT finding text,
    OUT what_to_do text, OUT command text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 SET jit TO off AS 'MODULE_PATHNAME', 'diagnose';
COMMENT ON FUNCTION converge.diagnose() IS 'internal: see the view converge.diagnostics';
CREATE VIEW converge.diagnostics AS SELECT * FROM converge.diagnose();
COMMENT ON VIEW converge.diagnostics IS
    'rows of converge.check(), each with a stable code and a command, for alerts and scripts';
COMMENT ON COLUMN converge.diagnostics.code IS 'stable identifier of the kind of finding';
COMMENT ON COLUMN converge.diagnostics.level IS 'ok, warn, or fail';
COMMENT ON COLUMN converge.diagnostics.command IS
    'SQL command from what_to_do, to be run on this node; null if there is none';
GRANT SELECT ON converge.diagnostics TO PUBLIC;
CREATE OR REPLACE FUNCTION converge.check(OUT level text, OUT subject text, OUT finding text,
    OUT what_to_do text)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE PARALLEL UNSAFE ROWS 10
    AS $$ SELECT d.level, d.subject, d.finding, d.what_to_do FROM converge.diagnose() d $$;
COMMENT ON FUNCTION converge.check() IS
    'report whether all nodes are in sync, followed by any problems and how to correct them';
-- Capture triggers that 0.2.0 created do not name the columns of their table's key.
CREATE FUNCTION converge.name_key_columns() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'name_key_columns';
SELECT converge.name_key_columns();
DROP FUNCTION converge.name_key_columns();

-- The rules of advise() are in converge.current_advice now.
DROP VIEW converge.advice_in_short, converge.advice, converge.column_advice, converge.unique_advice,
    converge.schema_advice;
