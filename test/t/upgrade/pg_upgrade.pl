# pg_upgrade of one node after the other, while the rest of the group goes on writing.
# CVG_INSTALLS names the versions that both go through; without it, it is the same one again.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my @installs = split ' ', $ENV{CVG_INSTALLS} // '';
my $first = shift @installs;
my $g = Converge->new_group(
	names => [qw(a b)],
	local_ddl => 1,
	$first ? (installs => { a => $first, b => $first }) : ());
my ($a, $b) = $g->nodes;

# --- tables of all kinds, none of which is as it was made -------------------------------------
$g->all(<<'SQL');
CREATE TABLE t (id int PRIMARY KEY, gone int, n int NOT NULL DEFAULT 0, v text);
CREATE TABLE merging (id int PRIMARY KEY, likes converge.pncounter, tags converge.orset);
CREATE TABLE outside (id int PRIMARY KEY, email text UNIQUE);
CREATE TYPE mood AS ENUM ('sad', 'ok');
CREATE TABLE part (id int, m mood, PRIMARY KEY (id, m)) PARTITION BY LIST (m);
CREATE TABLE part_sad PARTITION OF part FOR VALUES IN ('sad');
CREATE TABLE part_ok PARTITION OF part FOR VALUES IN ('ok');
CREATE TABLE keyless (v text);
SQL
$g->replicate('t', 'merging', 'part', 'keyless');
$g->all(q{SELECT converge.replicate('outside', state => 'outside')});
$a->sql("SELECT converge.set_strategy('t', 'n', 'counter')");
$a->sql(<<'SQL');
INSERT INTO t SELECT i, i, 0, 'v' || i FROM generate_series(1, 50) i;
INSERT INTO merging SELECT i, '1', '{x}' FROM generate_series(1, 5) i;
INSERT INTO part SELECT i, 'sad' FROM generate_series(1, 5) i;
INSERT INTO keyless VALUES ('k'), ('k');
SQL
my @tables = qw(t merging part keyless outside);
$g->converged_ok('a group', @tables);
$g->all(
	"ALTER TABLE t DROP gone; ALTER TABLE t ADD later int DEFAULT 7;
	ALTER TYPE mood RENAME VALUE 'ok' TO 'fine'; ALTER TABLE part RENAME TO parts"
);
$tables[2] = 'parts';

# a row that waits in quarantine, deletes that are remembered, and more that nobody else has yet
$g->pause;
$a->sql("INSERT INTO outside VALUES (1, 'ann\@example.org')");
$b->sql("INSERT INTO outside VALUES (2, 'ann\@example.org')");
$g->resume;
$g->converged_ok('one of two rows is quarantined', @tables);
is($_->sql('SELECT count(*) FROM converge.quarantine'),
	'1', 'one row is quarantined on ' . $_->name)
  for $a, $b;

sub unsent
{
	my ($node, $id) = @_;
	$g->pause;
	$node->sql(
			"INSERT INTO t VALUES ($id, 1, 'unsent'); UPDATE t SET n = n + 1 WHERE id <= 10; "
		  . "DELETE FROM t WHERE id = $id - 90; "
		  . "UPDATE merging SET likes = likes OPERATOR(converge.+) 1; "
		  . "INSERT INTO parts VALUES ($id, 'fine'); DELETE FROM keyless");
	return;
}

# The data directory moves; what else a DBA does is to copy the configuration.
sub upgrade
{
	my ($node, $install, @options) = @_;
	my ($old, $name) = ($node->server, $node->name);
	my $new = PostgreSQL::Test::Cluster->new(
		$old->name . '_new',
		port => $old->port,
		$install ? (install_path => $install) : ());
	# they are on by default since 18
	my $unchecked = $new->pg_version >= 18 && $node->sql('SHOW data_checksums') eq 'off';
	$new->init(extra => [ '-E', 'UTF8', '--no-locale', $unchecked ? '--no-data-checksums' : () ]);
	$new->append_conf('postgresql.conf', Converge::settings());
	$old->stop;
	my ($from, $to) = map { $_->config_data('--bindir') } $old, $new;
	chdir PostgreSQL::Test::Utils::tempdir();
	my @command = (
		"$to/pg_upgrade", '--no-sync', '-b', $from, '-B', $to, '-d', $old->data_dir, '-D',
		$new->data_dir, '-s', $new->host, '-p', $old->port, '-P', $old->port, @options);
	command_ok(\@command, "pg_upgrade of $name @options succeeds");
	die "see pg_upgrade_output.d\n" unless Test::More->builder->is_passing;
	$new->start;
	$g->{nodes}{$name} = Converge::Node->new($name, $new, $node->dbname);
	$g->{nodes}{$name}->wait_ready;
	return $g->{nodes}{$name};
}

# Since 15.20 and 17.12 a server notes something of each column that older minor releases do not
# know, and pg_upgrade into one of these fails for every database.
sub is_older
{
	my ($install, $node) = @_;
	my $notes = 'SELECT count(*) > 0 FROM pg_attribute WHERE attoptions IS NOT NULL';
	return 0 if $node->sql($notes) eq 'f';
	my $new = PostgreSQL::Test::Cluster->new('asked', install_path => $install);
	$new->init;
	$new->start;
	my $answer = $new->safe_psql('postgres', $notes);
	$new->stop;
	$new->clean_node;
	return $answer eq 'f';
}

# --- one node by copy, with the library in the new server; the other one writes on ----------------
unsent($a, 100);
my $before = $a->content(@tables);
my $script = PostgreSQL::Test::Utils::tempdir() . '/write.sql';
append_to_file($script,
		"UPDATE t SET n = n + 1, v = 'busy' WHERE id = 20; "
	  . "UPDATE merging SET likes = likes OPERATOR(converge.+) 1 WHERE id = 1;\n");
my $load = $b->start_load('-c', 1, '-R', 20, '-T', 600, '-f', $script);
$a = upgrade($a, $installs[0]);
is($a->content(@tables), $before, 'all rows are there, with their states');
$b->stop_load($load);
my ($writes) = $b->sql('SELECT n FROM t WHERE id = 20');
cmp_ok($writes, '>', 0, 'the other node wrote meanwhile');
$g->resume;
$g->converged_ok('what nobody else had arrives, and what was written meanwhile', @tables);
is( $b->sql(
		"SELECT v, (SELECT sum(n) FROM t WHERE id <= 10), (SELECT n FROM t WHERE id = 20)
		FROM t WHERE id = 100"
	),
	"unsent|9|$writes",
	'each write around the upgrade counts once');

# --- the other one by links, without the library ------------------------------------------------
unsent($b, 101);
$before = $b->content(@tables);
$b = upgrade($b, $installs[0], '--link', '-O', '-c shared_preload_libraries=');
is($b->content(@tables), $before, 'all rows are there, with their states');
$g->resume;
$g->converged_ok('two nodes that were upgraded', @tables);
is($a->sql("SELECT count(*), sum(n) FROM t WHERE v = 'unsent'"),
	'2|2', 'nothing is lost or doubled');

for my $next (@installs[ 1 .. $#installs ])
{
	if (is_older($next, $a))
	{
		diag "skipped: $next is of an older round of minor releases";
		next;
	}
	for ([ \$a, \$b ], [ \$b, \$a ])
	{
		my ($one, $other) = @$_;
		$load = $$other->start_load('-c', 1, '-R', 20, '-T', 600, '-f', $script);
		$$one = upgrade($$one, $next, '--link');
		$$other->stop_load($load);
	}
	$g->converged_ok("two nodes of $next", @tables);
}
$a->sql("UPDATE outside SET email = NULL; DELETE FROM outside WHERE id = 1");
ok( $b->wait_for('SELECT id FROM outside', '2'),
	'a quarantined row comes back when its place is free');
is( $_->sql(
		'SELECT string_agg(column_name || strategy, \' \' ORDER BY 1) FROM converge.strategies'),
	'ncounter',
	'strategies stay on ' . $_->name) for $a, $b;
$a->sql('ALTER TABLE t ADD more int; UPDATE t SET n = n + 1');
$b->sql('ALTER TABLE t ADD more int');
$g->converged_ok('definitions can change', @tables);
is($_->sql("SELECT string_agg(finding, '; ') FROM converge.check() WHERE level = 'fail'"),
	'', 'check() is content on ' . $_->name)
  for $a, $b;

done_testing();
