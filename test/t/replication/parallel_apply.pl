# The same logs, applied by one process and by four helpers, leave equal rows, states, quarantine
# and losses, also when helpers are killed.  Readers see a prefix of the log all the while.
use strict;
use warnings;
use Converge;
use Test::More;

srand Converge::seed();
my $g = Converge->new_group(
	names => [qw(writer rival serial helped)],
	one_server => 1,
	conf =>
	  "max_worker_processes = 60\nmax_connections = 120\nconverge.tombstone_retention = '1d'\n");
my ($writer, $rival, $serial, $helped) = $g->nodes;
$serial->set('converge.apply_helpers', 0);
$helped->set('converge.apply_helpers', -4);
my @tables = qw(parent child tally keyless step watched
  town searched by_column by_index by_check by_domain);
$g->all(<<'SQL');
CREATE TABLE parent (id int PRIMARY KEY, name text UNIQUE, n int);
CREATE TABLE child (id serial PRIMARY KEY, parent int REFERENCES parent ON DELETE CASCADE);
CREATE TABLE tally (id int PRIMARY KEY, n converge.pncounter);
CREATE TABLE keyless (id int, n int);
CREATE TABLE step (id int PRIMARY KEY);
CREATE TABLE watched (id int PRIMARY KEY);
CREATE TABLE town (id int PRIMARY KEY, region text);
CREATE FUNCTION region_of(int) RETURNS text IMMUTABLE LANGUAGE sql
	AS 'SELECT region FROM public.town WHERE id = $1';
CREATE DOMAIN town_id AS int CHECK (region_of(VALUE) IS NOT NULL);
CREATE TABLE by_column (id int PRIMARY KEY, town int,
	region text GENERATED ALWAYS AS (region_of(town)) STORED);
CREATE TABLE by_index (id int PRIMARY KEY, town int);
CREATE INDEX ON by_index (region_of(town));
CREATE TABLE by_check (id int PRIMARY KEY, town int CHECK (region_of(town) IS NOT NULL));
CREATE TABLE by_domain (id int PRIMARY KEY, town town_id);
CREATE TABLE searched (id int PRIMARY KEY, body text, at timestamptz CHECK (at <= now()));
CREATE INDEX ON searched USING gin (to_tsvector('english', body));
ALTER TABLE parent ADD CHECK (n >= -2) NOT VALID;
CREATE MATERIALIZED VIEW towns AS SELECT count(*) FROM town;
SQL
$g->replicate(@tables) if Converge::by_hand();
$writer->sql(
	q{INSERT INTO parent SELECT i, 'p' || i, 0 FROM generate_series(1, 3000) i;
	INSERT INTO tally SELECT i, 0 FROM generate_series(1, 200) i});
$g->wait_converged(@tables);

my $steps = 0;
my $parallel = q{SELECT parallel_entries FROM converge.stat_apply() WHERE name = 'writer'};

# Returns a random transaction.  Unique names are freed and taken again by other rows.
sub transaction
{
	my ($id, $other) = map { 1 + int rand 3000 } 1, 2;
	my @statements = (
		"UPDATE parent SET n = n + 1 WHERE id = $id",
		"INSERT INTO child (parent) SELECT id FROM parent WHERE id = $id",
		"INSERT INTO keyless VALUES ($id, 0)",
		"UPDATE keyless SET n = n + 1 WHERE id BETWEEN $id AND $id + 9",
		'UPDATE tally SET n = n OPERATOR(converge.+) 1 WHERE id = ' . ($id % 200),
		"DELETE FROM parent WHERE id = $id",
		"INSERT INTO parent VALUES ($id, 'p$other', 0) ON CONFLICT DO NOTHING");
	return sprintf 'BEGIN; %s; INSERT INTO step VALUES (%d); COMMIT;',
	  $statements[ rand @statements ], ++$steps;
}

# Has the writer commit so many transactions, while nobody takes them.
sub pile_up
{
	my ($n, $more) = @_;
	$g->pause;
	$writer->sql(join "\n", map { (transaction(), $_ == $n / 2 && $more ? $more : ()) } 1 .. $n);
	return;
}

sub let_arrive
{
	my ($from) = @_;
	$_->resume($from->name) for $serial, $helped;
	my $seq = $from->sql('SELECT last_seq FROM converge.node_info()');
	my $query =
	  sprintf q{SELECT progress OPERATOR(converge.>=) '{%s:%d}' FROM converge.node_info()},
	  $from->name, $seq;
	return map { [ $_, $query ] } $serial, $helped;
}

sub equal_ok
{
	my ($what, @waits) = @_;
	$_->[0]->wait_for($_->[1]) for @waits;
	is($helped->content(@tables), $serial->content(@tables), "$what: rows and states are equal");
	for my $query (
		'SELECT "table"::text, key::text, reason FROM converge.quarantined_rows ORDER BY 1, 2',
		'SELECT "table"::text, key::text, conflict_type FROM converge.conflicts ORDER BY 1, 2, 3',
		'SELECT "table"::text, key::text, kind FROM converge.losses ORDER BY 1, 2, 3')
	{
		is($helped->sql($query), $serial->sql($query), "$what: $query");
	}
	$g->resume;
	$g->converged_ok("$what: all agree", @tables);
	return;
}

# --- helpers are killed, and a reader looks on ----------------------------------------------------
pile_up(3000);
my @waits = let_arrive($writer);
my ($gaps, $killed) = (0, 0);
Converge::wait_until(
	'the backlog is applied',
	sub {
		$gaps += $helped->sql('SELECT coalesce(max(id), 0) - count(*) FROM step');
		$killed += $helped->sql(
			q{SELECT count(pg_terminate_backend(pid)) FROM (SELECT pid
			FROM pg_stat_activity WHERE backend_type = 'pg_converge helper'
			AND datname = current_database() AND backend_xid IS NOT NULL
			LIMIT 1) h}) if $killed < 3;
		return $helped->sql($waits[1][1]) eq 't';
	});
note "$killed helpers were killed at work";
is($gaps, 0, 'no transaction is visible before an earlier one');
equal_ok('without conflicts', @waits);
cmp_ok($helped->sql($parallel), '>', 0, 'helpers have applied transactions');
is($serial->sql($parallel), 0, 'but not where they are turned off');

# --- lookups that are declared immutable, and a view between writes -------------------------------
my $towns = 0;

# Has the writer commit 4,000 towns, each with a row of this table that looks up an earlier one.
sub pile_up_lookups
{
	my ($table, $values) = @_;
	$g->pause;
	$writer->sql(
		"DO \$\$ BEGIN FOR i IN $towns + 1 .. $towns + 4000 LOOP
		INSERT INTO town VALUES (i, 'north'); INSERT INTO $table VALUES (i, $values); COMMIT;
		END LOOP; END \$\$");
	$towns += 4000;
	return;
}

# This comes first, since helpers rest for a while after they have met something unusual.
my $before = $helped->sql($parallel);
pile_up_lookups('searched', q{'word ' || i, now()});
equal_ok('built-in functions', let_arrive($writer));
cmp_ok($helped->sql($parallel), '>', $before, 'built-in functions run in helpers');

for my $table (qw(by_column by_index by_check by_domain))
{
	pile_up_lookups($table, 'greatest(i - 100, 1)');
	$writer->as_owner->sql('REFRESH MATERIALIZED VIEW towns') if $table eq 'by_column';
	equal_ok("lookups $table", let_arrive($writer));
}
is( $helped->sql(
		q{SET enable_seqscan = off; SELECT (SELECT count(region) FROM by_column),
		(SELECT count(*) FROM by_index WHERE region_of(town) = 'north')}),
	'4000|4000',
	"a user's function has found the rows of all earlier transactions");
is($helped->sql('TABLE towns'), 8000, 'a view has the rows of its place in the log')
  if !Converge::by_hand();

# --- what is unusual ------------------------------------------------------------------------------
$_->sql(<<'SQL') for $serial, $helped;
SET converge.replicate_ddl = off;
CREATE UNLOGGED TABLE fired (who text);
CREATE FUNCTION fire() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$ BEGIN
	INSERT INTO public.fired SELECT backend_type FROM pg_stat_activity WHERE pid = pg_backend_pid();
	RETURN NULL; END $$;
CREATE TRIGGER fire AFTER INSERT ON watched FOR EACH ROW EXECUTE FUNCTION fire();
ALTER TABLE watched ENABLE REPLICA TRIGGER fire;
SQL
pile_up(
	1000, q{INSERT INTO watched VALUES (1); INSERT INTO parent VALUES (5001, 'twice', 0);
		UPDATE parent SET n = -1 WHERE id <= 30;});
$rival->sql(
	q{UPDATE parent SET n = -2 WHERE id % 20 = 0; INSERT INTO parent VALUES (5002, 'twice', 0)});
$_->[0]->wait_for($_->[1]) for let_arrive($rival);
equal_ok('with conflicts', let_arrive($writer));
cmp_ok($helped->sql("SELECT count(*) FROM converge.$_"), '>', 0, "there are $_")
  for qw(conflicts quarantined_rows);
is( $helped->sql('TABLE fired'),
	'pg_converge receiver',
	"a user's trigger fires once, in the receiver");

done_testing();
