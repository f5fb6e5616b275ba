# pg_restore --clean drops a table's key before the table.  The other nodes keep theirs.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils qw(command_ok run_log);
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	local_ddl => 1,
	conf => "converge.accept_ddl = all\nconverge.default_state = outside\n");
my ($a, $b) = $g->nodes;
$g->all(
	q{CREATE ROLE app; CREATE TABLE t (id int PRIMARY KEY, v text); ALTER TABLE t OWNER TO app;
	SELECT converge.replicate_schema('public', future => true)});
$a->sql(q{INSERT INTO t VALUES (1, 'x'), (2, 'y')});
$g->wait_converged('t');

my $dump = PostgreSQL::Test::Utils::tempdir() . '/t';
command_ok([ 'pg_dump', '-Fc', '-t', 't', '-f', $dump, '-d', $b->connstr ],
	'pg_dump dumps the table');

sub usable_ok
{
	my ($what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$b->sql("UPDATE t SET v = '$what' WHERE id = 1");
	$g->converged_ok($what, 't');
	return is(
		$a->sql(
			'SELECT count(*), min(v), min(key::text) FROM t, converge.tables
			WHERE "table" = t.tableoid'
		),
		"2|$what|t_pkey",
		"$what: the table has its rows and its key");
}

run_log([ 'pg_restore', '--clean', '-d', $b->connstr, $dump ]);
is($b->sql(q{SELECT count(*) FROM converge.tables WHERE "table" = 't'::regclass}),
	'0', 'the table is not replicated before it has its key');
$b->sql(q{SELECT converge.replicate('t')});
usable_ok('restored');

# A superuser cannot drop the table on all nodes, so its rows must not be loaded a second time.
{
	local $ENV{PGOPTIONS} = '-c converge.replicate_ddl=on';
	run_log([ 'pg_restore', '--clean', '-d', $b->connstr, $dump ]);
}
usable_ok('refused');

done_testing();
