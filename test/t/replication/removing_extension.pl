# Taking the extension away: what remains is what was there before.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], by_hand => 1);
my ($a, $b) = $g->nodes;

my $define = <<'SQL';
CREATE TABLE t (id serial PRIMARY KEY, v text, n int NOT NULL DEFAULT 0);
CREATE TABLE keyless (v text);
CREATE TABLE outside (id int PRIMARY KEY, email text UNIQUE);
CREATE TABLE part (id int, y int, PRIMARY KEY (id, y)) PARTITION BY LIST (y);
CREATE TABLE part_1 PARTITION OF part FOR VALUES IN (1);
CREATE TABLE part_default PARTITION OF part DEFAULT;
SQL
$g->all($define);

# Without what differs from dump to dump.
sub definitions
{
	my ($node) = @_;
	my ($out, $err) = run_command([ 'pg_dump', '--schema-only', '-d', $node->connstr ]);
	$out =~ s/^\\(un)?restrict .*\n//mg;
	return $out;
}
$a->server->safe_psql('postgres', 'CREATE DATABASE plain');
my $plain = Converge::Node->new('plain', $a->server, 'plain');
$plain->sql($define);
my $rows =
	q{INSERT INTO t (v) VALUES ('x'), ('y'); INSERT INTO keyless VALUES ('k'); }
  . q{INSERT INTO outside VALUES (1, 'a@b'); INSERT INTO part VALUES (1, 1), (2, 2)};
for my $node ($a, $b)
{
	$node->sql('SELECT converge.own_sequences(' . ($node == $a ? 1 : 2) . ', 2)');
	$node->sql(
		q{SELECT converge.replicate(t::regclass) FROM unnest('{t,keyless,part}'::text[]) t;
		SELECT converge.replicate('outside', state => 'outside')}
	);
	$node->sql(q{SELECT converge.set_strategy('t', 'n', 'counter')});
}
$a->sql($rows);
my @tables = qw(t keyless part outside);
$g->converged_ok('a group', @tables);

# --- in the right order: docs/start/moving.md -----------------------------------------------------
$a->sql($_)
  for 'SELECT converge.own_sequences(1, 1)',
  'SELECT converge.unreplicate("table") FROM converge.tables',
  'DROP EXTENSION pg_converge', 'DROP SCHEMA converge',
  map { "ALTER DATABASE postgres RESET converge.$_" } qw(node_name peers node_database);
is($a->sql('SELECT count(*) FROM t'), '2', 'rows stay when the extension is removed');
my ($is, $was) = map { definitions($_) } $a, $plain;
ok($is eq $was, 'definitions are what they were before the extension')
  or diag Converge::first_difference($was, $is);
is($a->sql('SELECT count(*) FROM pg_db_role_setting'), '0', 'no setting is left');
ok( $a->wait_for(
		"SELECT count(*) FROM pg_stat_activity
		WHERE backend_type LIKE 'pg_converge%' AND datname IS NOT NULL",
		'0'),
	'no worker is left');
$a->sql("INSERT INTO t (v) VALUES ('z'); DELETE FROM part; CREATE TABLE other (id int)");

# --- in the wrong one: the server no longer loads the library -------------------------------------
$b->sql('CREATE TABLE merging (id int PRIMARY KEY, likes converge.pncounter)');
$b->sql("SELECT converge.replicate('merging')");
$b->sql("INSERT INTO merging VALUES (1, 5)");
$b->server->append_conf('postgresql.conf', "shared_preload_libraries = ''\n");
$b->server->restart;
$b->fails_ok(
	"INSERT INTO t (v) VALUES ('z')",
	'55000',
	qr/must be loaded via shared_preload_libraries/,
	'writes fail, and say why');
$b->server->safe_psql('postgres', 'CREATE DATABASE another');
like(
	(Converge::Node->new('b', $b->server, 'another')->try('CREATE EXTENSION pg_converge'))[2],
	qr/was not loaded at server start.*shared_preload_libraries/s,
	'CREATE EXTENSION says at once that the library is not loaded');
$b->fails_ok(
	'DROP EXTENSION pg_converge',
	'2BP01',
	qr/other objects depend on it/,
	'the extension is in use');
$b->sql(
	q{SELECT converge.own_sequences(1, 1); SELECT converge.unreplicate("table")
		FROM converge.tables; ALTER TABLE merging ALTER likes TYPE int8 USING likes::int8;
	DROP EXTENSION pg_converge; DROP SCHEMA converge; ALTER DATABASE postgres RESET ALL});
is( $b->sql("INSERT INTO t (v) VALUES ('z'); SELECT count(*), (SELECT likes FROM merging) FROM t"),
	'3|5', 'the extension can be removed without its library');
$b->sql('DROP TABLE merging');
$is = definitions($b);
ok($is eq $was, 'nothing is left after a removal without the library')
  or diag Converge::first_difference($was, $is);

# --- the package is removed -----------------------------------------------------------------------
SKIP:
{
	skip 'there is no postgresql-common', 1
	  unless grep { -x "$_/pg_conftool" } split /:/, $ENV{PATH};
	my $conf = PostgreSQL::Test::Utils::tempdir();
	mkdir "$conf/15";
	mkdir "$conf/15/$_" for qw(loads plain);
	append_to_file("$conf/15/$_/postgresql.conf", "data_directory = '$conf'\nport = 1\n")
	  for qw(loads plain);
	append_to_file("$conf/15/loads/postgresql.conf",
		"shared_preload_libraries = 'auto_explain, pg_converge'\n");
	local $ENV{PG_CLUSTER_CONF_ROOT} = $conf;
	local $ENV{DPKG_MAINTSCRIPT_PACKAGE} = 'postgresql-15-pg-converge';
	my ($out, $err) = run_command([ 'sh', "$ENV{TESTDIR}/debian/prerm.in", 'remove' ]);
	is(join(' ', $err =~ /cluster (\S+) will not start/g),
		'15/loads', 'whoever removes the package is told which servers need it');
}

done_testing();
