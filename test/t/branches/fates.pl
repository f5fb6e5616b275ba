# No copy at a branch removes a write that the office lacks: it is handed in, or recorded as a loss.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

my @tables = qw(same late later keyed never);
my $chain = Branches->new(
	join(
		'', 'BEGIN;',
		map({
				my $key = $_ eq 'keyed' ? 'id' : 'id, shop';
				"CREATE TABLE $_ (id int, shop int NOT NULL, note text, PRIMARY KEY ($key));
			INSERT INTO $_ VALUES (1, 7, 'open'), (2, 7, 'void'), (3, 8, 'foreign');
			SELECT converge.set_branch_access('$_', 'own', 'own', 'shop');"
			} @tables,
			'sale'),
		q{CREATE TABLE article (id int PRIMARY KEY, name text);
		INSERT INTO article VALUES (1, 'tea');
		SELECT converge.set_branch_access('article', 'all');
		CREATE TABLE person (mail text PRIMARY KEY, name text);
		INSERT INTO person VALUES ('gone@', 'VALUE7'), ('erased@', 'VALUE7'), ('long_gone@', 'x');
		SELECT converge.set_branch_access('person', 'all', 'all', deletes => true); COMMIT}));
my $office = $chain->node('office');
my $owner = $office->as_owner;
my $leeds = $chain->open_branch(leeds => 7);

sub notes
{
	my ($node, $table) = @_;
	return $node->sql("SELECT string_agg(note, ' ' ORDER BY id) FROM $table WHERE shop = 7");
}

sub losses
{
	my ($table) = @_;
	return $leeds->sql(
		"SELECT string_agg(concat_ws(':', kind, key ->> 'id', lost ->> 'note', lost ->> 'name'), ' '
			ORDER BY key ->> 'id') FROM converge.losses WHERE \"table\" = '$table'::regclass
			AND NOT acknowledged");
}

# tables become partitions while the shop has unsent writes
$leeds->pause('office');
$office->pause('leeds');
for my $table (@tables)
{
	my $access = "SELECT converge.set_branch_access('$table', 'own', 'own', 'shop');";
	my $key = $table eq 'keyed' ? 'id' : 'id, shop';
	$leeds->as_owner->sql(
		"UPDATE $table SET note = 'paid' WHERE id = 1; DELETE FROM $table WHERE id = 2;
		INSERT INTO $table VALUES (4, 7, 'unsent')");
	$owner->sql(
		"BEGIN; ALTER TABLE $table RENAME TO ${table}_old;
		CREATE TABLE $table (LIKE ${table}_old, PRIMARY KEY ($key)) PARTITION BY RANGE (id);"
		  . ($table eq 'same' ? $access : '')
		  . "ALTER TABLE $table ATTACH PARTITION ${table}_old FOR VALUES FROM (1) TO (9);"
		  . ($table eq 'late' ? $access : '')
		  . 'COMMIT;'
		  . ($table =~ /later|keyed/ ? $access : ''));
}
$leeds->resume('office');
$office->resume('leeds');
$chain->sync;
is( notes($office, $_) . '|' . notes($leeds, $_) . '|' . losses($_),
	'paid unsent|paid unsent|',
	"the insert, update and delete in table $_ arrive") for qw(same late later keyed);
is(losses('never'), 'refused:1:paid refused:2 refused:4:unsent',
	'without access they are recorded');
is(notes($leeds, 'never'), '', 'and the shop keeps no row that it may not read');

# writes that were never captured
$leeds->sql(
	q{SET converge.always_capture = off; SET session_replication_role = replica;
	INSERT INTO sale VALUES (5, 7, 'loaded'); UPDATE sale SET note = 'patched' WHERE id = 1});
$office->sql('SELECT converge.reinitialize_branches()');
$chain->await_reinitialized;
is(notes($leeds, 'sale'), 'open void', 'a reinitialized shop has the rows of the office');
is(losses('sale'), 'repaired:1:patched repaired:5:loaded', 'and records what was not captured');

# the office loses a row that the shop may not write
$chain->back_up('office');
$owner->sql(
	q{INSERT INTO article VALUES (2, 'it''s a mug'); UPDATE article SET name = 'chai' WHERE id = 1}
);
$chain->sync;
$chain->restore('office');
$office->wait_for(q{SELECT state = 'ahead' FROM converge.branches});
$office->sql('SELECT converge.reinitialize_branches()');
$chain->await_reinitialized;
is(losses('article'), "unrecovered:1:chai unrecovered:2:it's a mug", 'the last copy is recorded');
$owner->sql(
	$leeds->as_owner->sql(
		q{SELECT string_agg(command, ' ') FROM converge.choices('article') WHERE choice = 'office'})
);
$chain->sync;
is( $leeds->sql('SELECT name FROM article ORDER BY id'),
	"chai\nit's a mug",
	'the statements of choices() bring it back');

# the dump of the office has tombstones, for a shop that is closed
$leeds->server->stop;
$owner->sql(
	q{DELETE FROM person WHERE name = 'VALUE7';
	SELECT converge.erase('person', '{"mail": "erased@"}')}
);
my $file = PostgreSQL::Test::Utils::tempdir() . '/dump';

sub dumped
{
	system_or_bail(qw(pg_dump -f), $file, @_);
	my ($dump) = slurp_file($file) =~ /^COPY converge.dumped_tombstones (.*?)^\\\./ms;
	return join ' ', grep { index($dump, unpack 'H*', $_) >= 0 } qw(gone@ erased@ VALUE7);
}
$office->sql('CREATE ROLE reader LOGIN; GRANT SELECT ON ALL TABLES IN SCHEMA public TO reader');
is(dumped('-d', $office->connstr, '-U', 'reader'), '', 'a mere reader dumps no deleted keys');
is(dumped('-d', $office->connstr, '--exclude-table-data=person'),
	'', 'nor does a dump without rows');
is(dumped('-d', $office->connstr), 'gone@', 'a whole one has them, unless they were erased');

# a delete after that dump is forgotten
$leeds->start;
$chain->sync;
$leeds->as_owner->sql(q{DELETE FROM person});
$chain->sync;
$_->sql(q{ALTER SYSTEM SET converge.tombstone_retention = 0; SELECT pg_reload_conf()})
  for $office, $leeds;
$office->wait_for(
	q{SELECT NOT EXISTS (SELECT FROM converge.tombstones WHERE relid = 'person'::regclass)});
$owner->sql(q{UPDATE article SET name = name});
$leeds->wait_for(
	q{SELECT NOT EXISTS (SELECT FROM converge.tombstones WHERE relid = 'person'::regclass)});
$chain->create_database('office');
system_or_bail(qw(psql -Xq -o /dev/null -f), $file, '-d', $office->connstr);
$office->wait_for('SELECT converge.ready()');
$office->sql('SELECT converge.reinitialize_branches()');
$chain->await_reinitialized;
is( $leeds->sql(
		q{SELECT kind, key ->> 'mail' FROM converge.losses WHERE "table" = 'person'::regclass}),
	'revived|long_gone@',
	'a row that comes back is recorded');

done_testing();
