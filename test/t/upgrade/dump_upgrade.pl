# A new major version by dump and restore, as pg_upgradecluster does it unless it is told
# otherwise: the node is out of the group, says so, and comes back with what nobody else had.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	local_ddl => 1,
	dbname => 'shop',
	conf => "converge.tombstone_retention = '1h'\n");
my ($a, $b) = $g->nodes;
$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, n int NOT NULL DEFAULT 0, v text);
	CREATE TABLE "Outside" (id int PRIMARY KEY, v text)'
);
$g->all(
	q{SELECT converge.replicate('t'); SELECT converge.replicate('"Outside"', state => 'outside')});
$a->sql(
	"SELECT converge.set_strategy('t', 'n', 'counter');
	INSERT INTO t SELECT i, 0, 'first' FROM generate_series(1, 20) i"
);
$a->sql(q{INSERT INTO "Outside" SELECT i, 'first' FROM generate_series(1, 20) i});
my @tables = ('t', '"Outside"');
$g->converged_ok('a group', @tables);

$g->pause;
$a->sql(
	qq{UPDATE t SET n = n + 1, v = 'unsent' WHERE id <= 5; INSERT INTO t VALUES (30, 7, 'unsent');
	UPDATE "Outside" SET v = 'unsent' WHERE id <= 5}
);
$b->sql(
	qq{UPDATE t SET n = n + 1 WHERE id <= 10; DELETE FROM t WHERE id = 20;
	UPDATE "Outside" SET v = 'of b' WHERE id = 6}
);

my $old = $a->server;
my $new = PostgreSQL::Test::Cluster->new('a_new', port => $old->port + 1000);
$new->init(extra => [ '-E', 'UTF8', '--no-locale' ]);
$new->append_conf('postgresql.conf', Converge::settings());
$new->start;
my $dir = PostgreSQL::Test::Utils::tempdir();
command_ok(
	[
		'pg_dumpall', '-s', '--quote-all-identifiers', '-f',
		"$dir/schema", '-d', $old->connstr('postgres')
	],
	'pg_dumpall dumps the definitions');
my (undef, undef, $err) =
  $new->psql('postgres', undef, extra_params => [ '-f', "$dir/schema" ], on_error_stop => 0);
is(join("\n", grep { /ERROR/ && !/already exists/ } split /\n/, $err),
	'', 'the dump of definitions loads');
command_ok([ 'pg_dump', '-Fc', '-f', "$dir/data", '-d', $old->connstr('shop') ],
	'pg_dump dumps the rows');
command_ok(
	[
		'pg_restore', '--data-only',
		'--disable-triggers', '--no-data-for-failed-tables',
		'-d', $new->connstr('shop'),
		"$dir/data"
	],
	'the dump of rows loads');
$old->stop;
$new->stop;
$new->append_conf('postgresql.conf', 'port = ' . $old->port);
$new->{_port} = $old->port;
$new->start;
$g->{nodes}{a} = $a = Converge::Node->new('a', $new, 'shop');

# --- it takes no part, and says so ----------------------------------------------------------------
is($a->sql('SELECT count(*) FROM t'), '21', 'the new server has the rows');
$a->sql(
	q{UPDATE t SET v = 'not noticed' WHERE id = 7; INSERT INTO "Outside" VALUES (31, 'not noticed')}
);
my ($level, $subject, $finding) = split /\|/, $a->sql('SELECT * FROM converge.check() LIMIT 1');
is( "$level $subject: $finding",
	'fail sync: This database is a copy of node "a" made with pg_dump, so it does not replicate.',
	'check() says that the restored node takes no part');
like(
	slurp_file($new->logfile),
	qr/LOG: .*pg_converge is not running in database "shop".*HINT: .*see "A new major version"/s,
	'the log says that the restored node takes no part');

# --- and comes back, as docs/operations/upgrade.md says -------------------------------------------
my %since = ('t' => 't_since', '"Outside"' => 'o_since');
$a->sql(
	"CREATE TABLE $since{$_} AS SELECT * FROM $_ t WHERE converge.state(t) IS NULL;
	DELETE FROM $_ t WHERE converge.state(t) IS NULL"
) for @tables;
$a->sql('ALTER DATABASE shop RESET converge.node_database');
$a->wait_ready;
$g->resume;
ok( $a->wait_for(
		q{SELECT string_agg(finding, ' ') FROM converge.check()},
		qr/peer replicates public."Outside", public.t, but this node does not/),
	'check() names the tables');
$a->sql("SELECT converge.replicate('$_')") for @tables;
is($a->sql(q{SELECT converge.join('b')}),
	't', 'the restored node takes what the others have written');
$a->sql(
	"INSERT INTO $_ (id, v) SELECT id, v FROM $since{$_}
	ON CONFLICT (id) DO UPDATE SET v = excluded.v"
) for @tables;
$g->converged_ok('the node is back', @tables);
is($b->sql(q{SELECT string_agg(id::text, ' ' ORDER BY id) FROM t WHERE v = 'unsent'}),
	'1 2 3 4 5 30', 'the peer gets what was unsent before the upgrade');
is($b->sql(q{SELECT string_agg(id::text, ' ' ORDER BY id) FROM "Outside" WHERE v = 'unsent'}),
	'1 2 3 4 5', 'the peer gets unsent rows whose states are outside');
is( $b->sql(
		q{SELECT (SELECT v FROM t WHERE id = 7), (SELECT v FROM "Outside" WHERE id = 31),
		(SELECT v FROM "Outside" WHERE id = 6)}
	),
	'not noticed|not noticed|of b',
	'what either node wrote while the node was out has arrived');
is($a->sql('SELECT sum(n), max(n), count(*) FROM t'),
	'22|7|20', 'what was counted counts once, and deleted rows stay away');

done_testing();
