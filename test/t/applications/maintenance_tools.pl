# The server's tools for a whole database work on a node, our tables included, while it is written
# to and has a publication FOR ALL TABLES.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], conf => "converge.tombstone_retention = '1d'\n");
my ($a, $b) = $g->nodes;
$g->all(<<'SQL');
CREATE TABLE item (id serial PRIMARY KEY, stock int NOT NULL DEFAULT 0);
CREATE TABLE keyless (v int);
ALTER TABLE keyless REPLICA IDENTITY FULL;
CREATE MATERIALIZED VIEW total AS SELECT sum(stock) FROM item
SQL
$a->sql(
	'INSERT INTO item (id) SELECT generate_series(1, 500); DELETE FROM item WHERE id > 400;
	INSERT INTO keyless VALUES (1), (2)'
);
$a->sql(
	'SET client_min_messages = error; SET converge.replicate_ddl = off;
	CREATE PUBLICATION everything FOR ALL TABLES; CREATE EXTENSION amcheck'
);
$a->sql('CLUSTER item USING item_pkey; CLUSTER converge.progress USING progress_pkey');
$g->wait_converged('item', 'keyless');

my $commands = 'SELECT count(*) FROM converge.commands';
my $sent = $a->sql($commands);
my @loads = map { [ $_, $_->start_counting ] } $a, $b;
for my $tool (
	[qw(vacuumdb --analyze --freeze --jobs 2)],
	[qw(vacuumdb --full)],
	[qw(reindexdb --schema converge --schema public)],
	[qw(reindexdb --concurrently --table item --table converge.states --table converge.progress)],
	['clusterdb'],
	[qw(pg_amcheck --heapallindexed --schema converge --schema public)])
{
	my $ended =
	  IPC::Run::run([ @$tool, '-h', $a->server->host, '-p', $a->server->port, $a->dbname ],
		'<', \undef, '>&', \my $said);
	ok($ended && $said !~ /WARNING|ERROR/i, "@$tool ends without a warning") or diag $said;
}
$_->[0]->stop_load($_->[1]) for @loads;
is(join('', map { $_->[1]{err} } @loads), '', 'the application has had no error');
$a->sql('DELETE FROM keyless WHERE v = 1; DELETE FROM item WHERE id > 300');
$g->converged_ok('after the maintenance tools have run', 'item', 'keyless');
is($a->sql($commands), $sent, 'nothing was sent as a command');
unlike(
	PostgreSQL::Test::Utils::slurp_file($a->server->logfile),
	qr/replica identity/,
	'the publication has not got in the way of our writes');

done_testing();
