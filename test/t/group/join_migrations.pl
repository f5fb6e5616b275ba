# A node that refuses writes, because it joins or leaves, still follows migrations.
use strict;
use warnings;
use Group;
use Test::More;

my $g =
  Group->new(roles => 'CREATE ROLE shop LOGIN', conf => "converge.max_retry_interval = '1s'\n");
my $first = $g->database('first', 'OWNER shop');
$first->sql('SET ROLE shop; CREATE TABLE part (id int PRIMARY KEY) PARTITION BY LIST (id)');
$g->create('first', 'ddl => true');

# Join, and migrate while the join waits for a lock on this table.
sub join_beside
{
	my ($name, $table, $migration) = @_;
	my $node = $g->database($name, 'OWNER shop');
	like(
		$g->join_stopped_at(
			$table, sub { $first->sql("SET ROLE shop; $migration") },
			$name, 'first', 'ddl => true'),
		qr/\A(?!.*WARNING).*has joined the group/s,
		"$name joins without a warning");
	return $node;
}

sub partition
{
	my ($n) = @_;
	return
	  "CREATE TABLE part_$n PARTITION OF part FOR VALUES IN ($n); INSERT INTO part VALUES ($n)";
}

my $during = join_beside('during', 'converge.seen_commands',
	'CREATE TABLE note (id serial PRIMARY KEY); INSERT INTO note DEFAULT VALUES; ' . partition(1));
$during->sql('SET ROLE shop; INSERT INTO note DEFAULT VALUES');
$g->converged_ok('a table and a partition that are newer than the copied rows', 'note', 'part');
is($during->sql('SELECT count(*) FROM note, part_1'),
	'2', 'a table and a partition that are newer than the copy have their rows');

my $early = join_beside('early', 'converge.joining', partition(2));
ok($early->wait_for('SELECT id FROM part_2', '2'),
	'a partition that is newer than the schema only has its rows');

# The member's schema is never the same before and after a dump.
$first->sql('SET ROLE shop; CREATE TABLE job_ends (id int PRIMARY KEY)');
$first->sql(
	q{SET ROLE shop; CREATE TABLE item (id int PRIMARY KEY); ALTER TABLE item ADD spare text;
	INSERT INTO item VALUES (1, 'old')}
);
$first->sql(
	q{SET ROLE shop; CREATE TYPE mood AS ENUM ('sad', 'ok');
	ALTER TYPE mood RENAME VALUE 'sad' TO 'blue'}
);
my $job = $g->start_call('first', <<'SQL');
SET ROLE shop;
DO $$ DECLARE n int = 100; BEGIN
	WHILE NOT EXISTS (SELECT FROM job_ends) LOOP
		EXECUTE format('CREATE OR REPLACE VIEW latest AS SELECT %s AS n', n);
		IF n % 20 = 0 THEN
			DROP TABLE IF EXISTS staging;
			CREATE TABLE staging (id serial PRIMARY KEY, n int);
			INSERT INTO staging (n) VALUES (n);
		END IF;
		IF n % 4 = 0 THEN
			EXECUTE format('CREATE TABLE day_%1$s (id int PRIMARY KEY);
			INSERT INTO day_%1$s VALUES (%1$s)', n);
			EXECUTE format('DROP TABLE IF EXISTS day_%s, cache_%1$s', n - 40);
			PERFORM converge.set_table_options(format('day_%s', n)::regclass,
				on_delete => 'delete_wins');
			EXECUTE format('CREATE TABLE cache_%s (id int PRIMARY KEY)', n);
			PERFORM converge.make_local(format('cache_%s', n)::regclass);
		END IF;
		n = n + 1;
		COMMIT;
		PERFORM pg_sleep(0.05);
	END LOOP;
END $$
SQL
my $busy = join_beside('busy', 'converge.joining',
		q{ALTER TABLE item RENAME spare TO former; ALTER TABLE item ADD spare text; }
	  . q{UPDATE item SET spare = 'new';}
	  . q{ALTER TYPE mood RENAME VALUE 'ok' TO 'fine'; ALTER TYPE mood ADD VALUE 'ok'});
is($busy->sql('TABLE item'),
	'1|old|new',
	'beside a job that runs DDL all the time, a join follows a column name that is used again');
my $formers = q{SELECT label FROM pg_seclabels WHERE objtype = 'type' AND objname = 'mood'};
is( $busy->sql($formers),
	$first->sql($formers) || 'a label',
	'the joined node knows the former labels of an enum');
is($busy->sql(q{SELECT count(*) FROM pg_ls_tmpdir() WHERE name ~ 'first_snapshot'}),
	'0', 'the join leaves no temporary file');

# The call that lists the commands must not end the transaction whose snapshot pg_dump uses.
my @pooled;
SKIP:
{
	skip 'no pgbouncer here', 1 if system('command -v pgbouncer >/dev/null 2>&1') != 0;
	my ($pooler, $through) = $g->start_pooler('pool = ' . $g->address('first'));
	push @pooled, $g->database('pooled', 'OWNER shop');
	my $call = sprintf "SELECT converge.join_group('pooled', '%s', '%s', ddl => true)",
	  $g->address('pooled'),
	  "$through dbname=pool user=replicator";
	like(
		$g->start_call('pooled', $call)->(),
		qr/has joined the group/,
		'a node joins beside migrations through a pooler');
	$g->count_in('pooled');
	$pooled[0]->sql(sprintf "SELECT converge.add_peer('first', '%s')", $g->address('first'));
	$pooler->signal('TERM');
	$pooler->finish;
}
$first->sql('SET ROLE shop; INSERT INTO job_ends VALUES (1)');
unlike($job->(), qr/ERROR/, 'the job has not failed');
my $days = q{SELECT relname FROM pg_class WHERE relname ~ '^day_\d+$' ORDER BY 1};
$g->converged_ok('the new node has the rows of its tables',
	'staging', split /\n/, $first->sql($days));
my $objects =
  qq{$days; TABLE latest; SELECT "table"::text, on_delete FROM converge.tables ORDER BY 1};
is( $busy->sql($objects),
	$first->sql($objects),
	'the new node has the same objects, replicated in the same way');

$_->pause('early') for $first, $during, $busy, @pooled;
$early->sql('SET ROLE shop; INSERT INTO note DEFAULT VALUES');
my $finish = $g->start_call('early', 'SELECT converge.leave_group()');
ok($early->wait_for('SELECT state FROM converge.nodes WHERE is_local', 'leaving'),
	'a node waits to leave');
$first->sql('SET ROLE shop; CREATE TABLE late (id int PRIMARY KEY); INSERT INTO late VALUES (1)');
ok($early->wait_for('SELECT id FROM late', '1'), 'a node that waits to leave gets a new table');
$_->resume('early') for $first, $during, $busy, @pooled;
like($finish->(), qr/has left its group/, 'the node leaves after the migration');

done_testing();
