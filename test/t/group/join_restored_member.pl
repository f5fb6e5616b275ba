# The member of a join is restored from a backup between the copy of its schema and that of its
# rows, and so loses a migration that the schema includes.  The migration then comes from a third
# node.
use strict;
use warnings;
use Converge;
use File::Path qw(rmtree);
use PostgreSQL::Test::RecursiveCopy;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], dbname => 'shop');
my ($a, $b, $c) = $g->nodes;
my $join =
  sprintf
  "SELECT converge.join_group('b', '%s user=replicator', '%s user=replicator', ddl => true)",
  $b->conninfo, $a->conninfo;
$a->as_owner->sql('CREATE TABLE t (id int PRIMARY KEY, pad text)');
$a->as_owner->sql('INSERT INTO t VALUES (1)');

for my $case (['dumped'], [ loaded => 'the user loads the schema' ])
{
	my ($name, $users_schema) = @$case;
	$g->converged_ok('all nodes have the rows', 't');

	$a->pause('c');
	$a->server->stop;
	$a->server->backup_fs_cold($name);
	$a->start;
	$a->wait_ready;
	$a->resume('c');
	$c->as_owner->sql(
		"CREATE SCHEMA $name; CREATE TABLE $name.u (id int PRIMARY KEY);
		INSERT INTO $name.u VALUES (1)"
	);
	$_->wait_for("SELECT count(*) FROM converge.tables WHERE \"table\" = to_regclass('$name.u')",
		'1')
	  for $a, $b;

	# b loses its database, and its join is held once it has the schema
	$b->server->safe_psql('postgres',
		'DROP DATABASE shop WITH (FORCE); CREATE DATABASE shop OWNER application');
	if ($users_schema)
	{
		my $dump = PostgreSQL::Test::Utils::tempdir() . '/schema.sql';
		$a->server->command_ok([ 'pg_dump', '--schema-only', '-f', $dump, 'shop' ],
			'the user dumps the schema');
		$b->server->command_ok([ 'psql', '-Xq', '-v', 'ON_ERROR_STOP=1', '-f', $dump, 'shop' ],
			'the user loads the schema');
	}
	$b->server->safe_psql('shop', 'CREATE EXTENSION IF NOT EXISTS pg_converge');
	my ($holder, $caller) = map { $b->server->background_psql('shop', on_error_stop => 0) } 1, 2;
	$holder->query_safe('BEGIN; LOCK converge.own_numbers IN SHARE MODE');
	$caller->query_until(qr/started/, "\\echo started\n$join;\n");
	$b->wait_for(
		"SELECT count(*) FROM pg_locks
		WHERE relation = 'converge.own_numbers'::regclass AND NOT granted",
		'1');

	$a->server->stop;
	rmtree $a->server->data_dir;
	PostgreSQL::Test::RecursiveCopy::copypath($a->server->backup_dir . "/$name",
		$a->server->data_dir);
	chmod 0700, $a->server->data_dir;
	$a->start;
	$a->wait_ready;
	is($a->sql("SELECT to_regnamespace('$name')"), '', 'the member has lost the migration');

	$holder->quit;
	$caller->query('SELECT 1');
	if ($users_schema)
	{
		my $lacks_command = qr/lacks command "[^"]+", which the schema of this node includes/s;
		like(
			$caller->{stderr},
			qr/ERROR:  could not copy data.*peer "a" $lacks_command/s,
			'a schema that the user has loaded is not replaced');
	}
	else
	{
		like(
			$caller->{stderr},
			qr/copying the schema.*copying the schema.*has joined the group/s,
			'the new node loads the schema again');
	}
	$caller->quit;
	$a->resume('c');
	$_->wait_for("SELECT count(*) FROM pg_tables WHERE schemaname = '$name'", '1') for $a, $b;
	like(
		($b->try($join))[2],
		qr/has joined the group/,
		'the join succeeds when the member has the migration back') if $users_schema;
	$b->as_owner->sql("INSERT INTO $name.u VALUES (2)");
	$g->converged_ok('the migration reaches both, and its table is replicated', 't', "$name.u");
	is($b->sql("SELECT count(*) FROM converge.diagnostics WHERE code = 'ddl_failed'"),
		'0', 'no command has failed');
}

done_testing();
