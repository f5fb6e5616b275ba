# The migrations of the application.  Each is one transaction, in which # stands for its version.
# The application's statements work before and after each of them.
package Years::Migrations;

use strict;
use warnings;
use List::Util qw(uniq);

my $CENSUS = 'census_now FOR VALUES FROM (0) TO (9)';
my $NEW_CENSUS = 'CREATE TABLE census_now PARTITION OF census FOR VALUES FROM (0) TO (9);
	INSERT INTO census (id, edition) SELECT generate_series(0, 2), #';
my $STAGED_CENSUS = "CREATE TABLE staged_census (LIKE census INCLUDING ALL);
	INSERT INTO staged_census (id, edition) SELECT generate_series(0, 2), #";
my $DETACH = 'ALTER TABLE census DETACH PARTITION census_now; ALTER TABLE census_now RENAME TO old#;
	ALTER INDEX census_now_pkey RENAME TO old#_pkey';
my $ATTACH = "ALTER TABLE staged_census RENAME TO census_now;
	ALTER INDEX staged_census_pkey RENAME TO census_now_pkey;
	ALTER TABLE census ATTACH PARTITION $CENSUS";

my %CLASSES = (
	# these need no rows
	plain => {
		add_column => 'ALTER TABLE item ADD extra# int DEFAULT #',
		add_time => q{SET LOCAL timezone = 'Asia/Tokyo';
			ALTER TABLE item ADD since# timestamp NOT NULL DEFAULT now() + '30 days'},
		add_token => 'ALTER TABLE item ADD reset# uuid NOT NULL DEFAULT gen_random_uuid()',
		renew_column => 'ALTER TABLE item RENAME spare TO spare#; ALTER TABLE item ADD spare text',
		add_index => 'CREATE INDEX orders_# ON orders (invoice)',
		add_table => q{CREATE SCHEMA side#; CREATE EXTENSION IF NOT EXISTS citext;
			CREATE TABLE side#.t (id serial PRIMARY KEY, n int, name citext);
			SELECT converge.set_table_options('side#.t', on_delete => 'delete_wins');
			SELECT converge.set_strategy('side#.t', 'n', 'max'); INSERT INTO side#.t (n) VALUES (#);
			CREATE TABLE side#.cache (id int PRIMARY KEY);
			SELECT converge.make_local('side#.cache')},
		add_counter => q{ALTER TABLE tally ADD views# int; }
		  . q{SELECT converge.set_strategy('tally', 'views#', 'counter')},
		end_crdt => 'ALTER TABLE tally ADD likes# converge.pncounter DEFAULT 0;
			ALTER TABLE tally ALTER likes# TYPE bigint',

		# an order comes to these tables in the other order, which is a deadlock on one server too
		two_tables => 'ALTER TABLE line ADD remark# text; ALTER TABLE orders ADD remark# text',
		add_partition =>
		  'CREATE TABLE event_# PARTITION OF event FOR VALUES IN (#); INSERT INTO month VALUES (#)'
	},

	# these change a key
	key => {
		key_by_token => 'ALTER TABLE item DROP CONSTRAINT item_pkey, '
		  . 'ADD CONSTRAINT item_pkey PRIMARY KEY (token)',
		key_by_both => 'ALTER TABLE item DROP CONSTRAINT item_pkey, '
		  . 'ADD CONSTRAINT item_pkey PRIMARY KEY (id, token)',
		other_options =>
		  q{SELECT converge.set_table_options('item', (ARRAY['row', 'column'])[# % 2 + 1],
			(ARRAY['lww', 'delete_wins', 'update_wins'])[# % 3 + 1])},
		first_key => 'CREATE UNIQUE INDEX IF NOT EXISTS audit_token ON audit (token)'
	},

	# these move rows to which nobody else writes
	quiet => {
		convert => 'ALTER TABLE rate ALTER value TYPE bigint USING value + 1',
		clean_and_convert => q{UPDATE rate SET note = NULL WHERE note = 'n/a';
			ALTER TABLE rate ALTER note TYPE int USING note::int;
			ALTER TABLE rate RENAME note TO note#; ALTER TABLE rate ADD note text DEFAULT 'n/a'},
		lookup_table => 'CREATE TABLE kind# (id int PRIMARY KEY); INSERT INTO kind# VALUES (1), (2);
			ALTER TABLE rate ADD kind# int NOT NULL DEFAULT 1 REFERENCES kind#;
			UPDATE rate SET kind# = 2 WHERE id = 2',
		rebuild_table => 'CREATE TABLE rate# (id int PRIMARY KEY, value bigint, note text);
			INSERT INTO rate# SELECT id, value, note FROM rate; DROP TABLE rate;
			ALTER TABLE rate# RENAME TO rate'
	},

	# other nodes refresh this view in the background, while all write to its table
	views => {
		add_view => 'CREATE MATERIALIZED VIEW tokens AS SELECT count(*) FROM mark',
		refresh_view => 'REFRESH MATERIALIZED VIEW tokens'
	},

	# this gives other keys to rows, some of which are deleted or quarantined
	renumbering =>
	  { convert_key => 'ALTER TABLE person ALTER id TYPE bigint USING id + 100000000' },

	# these change the table to which a branch writes
	branch => {
		convert_purchase => 'ALTER TABLE purchase ALTER cents TYPE bigint USING cents * 100',
		widen_shop => 'ALTER TABLE purchase ALTER shop TYPE bigint, ADD paid# bool DEFAULT true'
	},

	# these give the keys of a partition, to which all nodes write, to the rows of a new edition
	editions => {
		swap_census => "$STAGED_CENSUS; $DETACH; $ATTACH; UPDATE old# SET heads = heads + 1000",
		retire_census => "$DETACH; $NEW_CENSUS; DROP TABLE old#",
		reload_census => "DROP TABLE census_now; $NEW_CENSUS",
		stage_census => "$STAGED_CENSUS; DROP TABLE census_now; $ATTACH"
	},

	# these move rows to which all nodes write
	busy => {
		replace_column => 'ALTER TABLE item ADD wide bigint; UPDATE item SET wide = price;
			ALTER TABLE item DROP price; ALTER TABLE item RENAME wide TO price',
		fill_column => q{ALTER TABLE item ADD slug# text; UPDATE item SET slug# = token;
			ALTER TABLE item ALTER slug# SET NOT NULL, ALTER slug# SET DEFAULT ''}
	});
my %SQL = map { %$_ } values %CLASSES;

sub names
{
	my (@classes) = @_;
	return map { sort keys %{ $CLASSES{$_} } } @classes;
}

sub commands { my ($name) = @_; return $SQL{$name} // die "there is no migration \"$name\"\n" }

# The tables that a migration locks against readers too.  A unique index can become the key, which
# alters its table.
sub exclusive_locks
{
	my ($name) = @_;
	return commands($name) =~ /(?:ALTER TABLE|PARTITION OF|UNIQUE INDEX .*? ON) (\w+)/g;
}

# All that it locks against writers, in order.
sub locks
{
	my ($name) = @_;
	return uniq exclusive_locks($name),
	  commands($name) =~ /(?:INDEX .*? ON |set_table_options\(')(\w+)[ ']/g;
}

# Returns a task of Clients.pm that runs a migration as a tool does: under a lock, and with a row in
# its table of versions.
sub task
{
	my ($name, $version, $lock_timeout) = @_;
	my $sql = join '; ', 'BEGIN', 'SELECT pg_advisory_xact_lock(1)',
	  $lock_timeout ? "SET LOCAL lock_timeout = '$lock_timeout'" : (),
	  commands($name), "INSERT INTO schema_migrations VALUES (#, '$name')", 'COMMIT';
	return {
		role => 'migration',
		kind => $name,
		version => $version,
		lock_timeout => $lock_timeout,
		parts => [ $sql =~ s/#/$version/gr ],
		uses => [ locks($name) ],
		excludes_readers => { map { $_ => 1 } exclusive_locks($name) }
	};
}

1;
