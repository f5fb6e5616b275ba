# A healthy group with odd habits, in which all housekeeping runs all the time.  That changes no
# row, holds up no statement, leaves every node ready, and runs users' code only as its owner.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my %zones = (a => 'Asia/Tokyo', b => 'America/Lima', c => 'Europe/Oslo');
my $g = Converge->new_group(
	names => [ sort keys %zones ],
	conf => "wal_level = logical\nmax_wal_senders = 4\nconverge.compare_interval = '1s'\n"
	  . "converge.tombstone_retention = '1s'\nconverge.conflict_retention = '5s'\n");
my @nodes = $g->nodes;
my @owners = map { $_->as_owner } @nodes;
my ($one, $two) = @owners;
$_->sql(
	"ALTER ROLE CURRENT_USER SET timezone = '$zones{ $_->name }';
	ALTER ROLE CURRENT_USER SET search_path = public, tools;
	ALTER ROLE CURRENT_USER SET lock_timeout = '3s'") for @owners;

$g->all(<<'SQL');
CREATE SCHEMA tools;
CREATE FUNCTION witness(place text, v text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN
	RAISE LOG 'witness: % % % %', place, current_user, current_setting('timezone'),
		array_remove(current_schemas(false), 'pg_catalog');
	RETURN v; END $$;
CREATE DOMAIN seen AS text CHECK (witness('domain', VALUE) <> '');
CREATE TABLE watched (id seen PRIMARY KEY, name seen CHECK (witness('check', name) <> ''),
	others seen[], free converge.bcounter);
CREATE UNIQUE INDEX ON watched (witness('index', name));
CREATE INDEX ON watched (id) WHERE name > witness('predicate', '');
SELECT converge.set_strategy('watched', 'free', 'balanced');
CREATE TABLE visit (who seen REFERENCES watched, page seen);
ALTER TABLE watched ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY most ON watched USING (name <> 'hidden') WITH CHECK (true);
CREATE TABLE fed (id int PRIMARY KEY, v text);
CREATE TABLE message (id int PRIMARY KEY, is_remote bool DEFAULT false) PARTITION BY RANGE (id);
CREATE TABLE message_1 PARTITION OF message FOR VALUES FROM (0) TO (2000);
CREATE TABLE message_2 PARTITION OF message DEFAULT;
CREATE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql
	AS 'BEGIN NEW.is_remote := true; RETURN NEW; END';
CREATE TRIGGER mark BEFORE INSERT ON message FOR EACH ROW EXECUTE FUNCTION mark();
CREATE TABLE letter (LIKE message INCLUDING ALL);
CREATE TRIGGER mark BEFORE INSERT ON letter FOR EACH ROW EXECUTE FUNCTION mark();
CREATE TABLE event (id int PRIMARY KEY);
INSERT INTO event SELECT generate_series(1, 3000);
INSERT INTO fed VALUES (-1, 'shared'), (-2, 'shared');
CREATE MATERIALIZED VIEW total AS SELECT count(*), pg_advisory_xact_lock_shared(1)::text FROM event;
SQL

# A replicated CREATE INDEX has run with the settings of the session that issued it.
my $log_start = { map { $_->name => -s $_->server->logfile } @nodes };
my $files = q{SELECT relname, relfilenode FROM pg_class
	WHERE relnamespace = 'public'::regnamespace AND relkind IN ('r', 'i') ORDER BY 1};
my @files = map { $_->sql($files) } @nodes;
my @tables = qw(watched visit fed message letter event);
my @unready;

# Note which nodes are not ready.  Reads and writes must wait for no table, and a migration's lock
# only until housekeeping has given way.
sub probe
{
	my ($when) = @_;
	push @unready,
	  map { $_->name . " $when" } grep { $_->sql('SELECT converge.ready()') ne 't' } @nodes;
	$_->sql(
		join ';',
		q{BEGIN; SET LOCAL lock_timeout = '1ms'},
		(map { "SELECT count(*) FROM $_; LOCK $_ IN ROW EXCLUSIVE MODE" } @tables),
		'COMMIT',
		map { "BEGIN; LOCK $_; COMMIT" } grep { $_ ne 'event' } @tables) for @owners;
	return;
}

# --- the habits -----------------------------------------------------------------------------------
$_->sql('ALTER TABLE message ENABLE REPLICA TRIGGER mark') for @nodes;
$owners[$_]->sql("INSERT INTO message SELECT $_ * 1000 + generate_series(1, 5 + $_ * 200)")
  for 0 .. 2;
$g->wait_converged;
$g->all('DROP TRIGGER mark ON message');
$_->sql('ALTER TABLE letter ENABLE REPLICA TRIGGER mark') for @nodes;
$one->sql('INSERT INTO letter VALUES (1)');
$_->wait_synced for @nodes;
probe('after replica triggers');

$nodes[2]->sql('CREATE DATABASE old TEMPLATE template0');
my $old = Converge::Node->new('old', $nodes[2]->server, 'old');
$old->sql(
	q{CREATE TABLE fed (id int PRIMARY KEY, v text); INSERT INTO fed VALUES (-1), (-2);
	CREATE PUBLICATION old FOR TABLE fed});
$nodes[0]->sql(q{SELECT converge.capture_subscriptions('fed', false)});
$nodes[0]
  ->sql(sprintf q{CREATE SUBSCRIPTION old CONNECTION '%s' PUBLICATION old WITH (copy_data = off)},
	$old->conninfo);
$old->sql(q{UPDATE fed SET v = 'fed'; INSERT INTO fed SELECT generate_series(1, 80)});
$one->wait_for('SELECT count(*) FROM fed', '82');
$nodes[0]->sql('DROP SUBSCRIPTION old');
probe('after a subscription');

$one->sql(
	q{INSERT INTO watched VALUES ('1', 'ann', '{x}', 90), ('2', 'bob', '{x}', 90),
		('3', 'hidden', '{x}', 90);
	INSERT INTO visit VALUES ('1', 'home'), ('1', 'shop')});
$g->wait_converged;
$g->pause;
$owners[$_]->sql(
	"UPDATE watched SET others = '{$_}' WHERE id = '1'; UPDATE visit SET page = page || $_;
	INSERT INTO watched VALUES ('1$_', 'eve')") for 0, 1;
$g->resume;
$g->wait_converged;
$one->sql(q{DELETE FROM watched WHERE id = '2'; DELETE FROM visit WHERE page ~ 'home'});
$one->sql(q{ALTER TABLE watched ADD x int DEFAULT 1; INSERT INTO watched VALUES ('4', 'joe')});
$_->wait_synced for @nodes;
probe('after conflicts and a migration');

# A superuser in another time zone looks around.
$_->sql(
	q{SET timezone = 'Africa/Lome'; TABLE converge.diagnostics; TABLE converge.quarantined_rows;
	TABLE converge.losses; SELECT converge.choices('watched'), converge.orphans('visit');
	SELECT converge.row_on_nodes('watched', '"1"'); SELECT converge.erase('watched', '"2"');
	SELECT converge.erase('visit', '{"page": "home1"}')}) for @nodes;

# Each call gets a new session, which has yet to compute the constants of the indexes.
$nodes[0]->server->safe_psql('postgres', "SET timezone = 'Africa/Lome'; SELECT converge.$_")
  for q{orphans('visit')}, q{choices('watched')}, q{compare('watched', 'b')}, q{digest('watched')},
  q{repair('watched', 'b')}, q{siblings(NULL::watched, '{"id": "1"}')},
  (map { qq{$_('watched', '{"id": "11"}')} } qw(explain_conflict row_status preview_unite)),
  q{preview_restore('watched', '{"id": "11"}', '{"name": "eva", "others": ["y"]}')},
  q{unite('watched', '{"id": "11"}')}, q{undo_unite('watched', '{"id": "11"}', '{"name": "eva"}')};
$_->wait_synced for @nodes;

my @gates = map { $_->server->background_psql('postgres') } @nodes[ 1, 2 ];
$_->query_safe('SELECT pg_advisory_lock(1)') for @gates;
$one->sql('REFRESH MATERIALIZED VIEW total');
my $batch = $one->server->background_psql('postgres');
$batch->query_safe('BEGIN; INSERT INTO event VALUES (0)');

# --- the judge ------------------------------------------------------------------------------------
my $rows = join ';',
  map { "SELECT *, xmin FROM $_ ORDER BY 1" } qw(fed message letter visit), 'event WHERE id > 0';
$_->wait_for('SELECT count(*) FROM visit', '1') for @nodes;
my @before = map { $_->sql($rows) } @nodes;
my $began = $one->sql('SELECT now()');
my $round = 0;

# A reload ends the rest that the comparing worker takes after each table.
my $done = "SELECT bool_and(compared_at > timestamptz '$began' + '61s'), pg_reload_conf()
	FROM converge.comparisons";
while (grep { $_->sql($done) ne 't|t' } @nodes)
{
	die "the tables are not compared\n" if ++$round > 5000;
	$owners[ $round % 3 ]->sql("INSERT INTO event VALUES (-$round)");
	$_->wait_for('SELECT min(id) FROM event', -$round) for @nodes;
	probe("in round $round");
}
is("@unready", '', 'every node was ready all the time');
is($nodes[$_]->sql($rows), $before[$_], 'no row was written on ' . $nodes[$_]->name) for 0 .. 2;
is_deeply([ map { $_->sql($files) } @nodes ], \@files, 'no table or index was rebuilt');
is(join(' ', map { $_->sql('SELECT is_remote FROM letter') } @nodes),
	'f t t', 'what a replica trigger writes stays');
is(join(' ', map { $_->sql('SELECT count(*) FROM message WHERE NOT is_remote') } @nodes),
	'5 205 405', 'what a dropped trigger has written is still there');
is($one->sql('SELECT count(*), max(v) FROM fed'), '82|fed', 'and what a subscription has');
is( $_->sql(q{SELECT count(*) FROM converge.losses WHERE kind = 'damaged'; TABLE converge.damage}),
	0, 'nothing counts as damaged on ' . $_->name) for @nodes;
is($_->sql('SELECT sum(repaired) FROM converge.stat_compare'),
	0, 'nothing was repaired on ' . $_->name)
  for @nodes;
$_->quit for @gates;
$one->wait_synced;
is($two->sql('SELECT count FROM total'), 3000, 'the slow view has the rows of its place');

# A comparison that waits for its peer gives way too.
my @locks = map { $_->server->background_psql('postgres') } @nodes[ 1, 2 ];
$_->query_safe('BEGIN; LOCK fed') for @locks;
$nodes[0]->wait_for(
	q{SELECT pg_reload_conf() AND EXISTS (SELECT FROM pg_locks JOIN pg_stat_activity USING (pid)
	WHERE relation = 'fed'::regclass AND backend_type ~ 'comparer' AND wait_event IS NOT NULL)});
$one->runs_ok('BEGIN; LOCK fed; COMMIT', 'a lock does not wait for a comparison');
$_->quit for @locks;

# Return how often node b has scanned the long transaction's table.  Processes report at a stop.
sub scans
{
	$two->server->restart;
	return $two->sql(q{SELECT seq_scan FROM pg_stat_user_tables WHERE relname = 'event'});
}
$_->set('converge.compare_interval', 0) for @nodes;
$_->wait_for(
	q{SELECT count(*) FROM pg_stat_activity WHERE backend_type ~ 'comparer' AND pg_reload_conf()},
	'0')
  for @nodes;
my $scans = scans();
$batch->query_safe('COMMIT');
$batch->quit;
$two->wait_for('SELECT id FROM event WHERE id = 0', '0');
is(scans(), $scans, 'the row of a long transaction is applied without a scan');

my $owner = $one->sql('SELECT current_user');
for my $node (@nodes)
{
	my $log = slurp_file($node->server->logfile, $log_start->{ $node->name });
	my %seen = map { $_ => 1 } $log =~ /LOG: +witness: (.*?\})/g;
	is_deeply(
		[ sort keys %seen ],
		[
			map { "$_ $owner $zones{ $node->name } {public,tools}" }
			  qw(check domain index predicate)
		],
		"code has run only with its owner's role, zone and path on " . $node->name);
}

# These queries come last, since a superuser's own statement runs the table's code as that role.
is( $_->sql(
		q{SELECT string_agg(concat(name, others, free::int8), ' ' ORDER BY name),
		(SELECT string_agg(page, ' ') FROM visit), (SELECT count(*) FROM event) FROM watched}),
	'ann{1}90 eva eve hidden{x}90 joe|shop1|' . (3001 + $round),
	'the rows are those that were written on ' . $_->name) for @nodes;
is($nodes[1]->sql('SELECT count(*) FROM watched, converge.rights(free) WHERE amount > 0'),
	6, 'rights have moved, also in a row that a policy hides');

done_testing();
