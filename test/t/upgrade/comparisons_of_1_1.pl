# What was built on the operator classes of 1.1.0, which go by the history of a value, stays valid
# through the update, a dump and pg_upgrade.  Tables without a key go on replicating.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Release;
use Test::More;

my $built = Converge::built_release('1.1.0');
my $g = Converge->new_group(
	names => [qw(a b)],
	installs => { map { $_ => Release::copy($built) } qw(a b) });
my ($first, $second) = $g->nodes;
my $folder = PostgreSQL::Test::Utils::tempdir();

$first->as_owner->sql(<<'SQL');
CREATE TABLE post (id int PRIMARY KEY, likes converge.pncounter, dislikes converge.pncounter);
CREATE INDEX post_order ON post (likes DESC);
CREATE INDEX post_hash ON post USING hash (likes);
CREATE INDEX post_tied ON post (id) WHERE likes = dislikes;
CREATE TABLE link (post int, tag int);
CREATE VIEW popular WITH (security_barrier) AS
	SELECT likes::int8 AS n, count(*) FROM post GROUP BY likes ORDER BY likes DESC;
CREATE VIEW tied AS SELECT id FROM post WHERE likes = dislikes;
CREATE VIEW links AS SELECT count(*) FROM (SELECT DISTINCT * FROM link) s;
CREATE VIEW states AS SELECT converge.state(p) FROM post p;
INSERT INTO post SELECT i, i % 3, 1 FROM generate_series(1, 900) i;
INSERT INTO link VALUES (1, 1), (1, 1);
CREATE VIEW pairs AS SELECT count(*) FROM link x NATURAL JOIN link y WHERE post = 1;
CREATE VIEW differing AS SELECT count(*) FROM link x, link y
	WHERE x.post = 1 AND y.post = 1 AND converge.state(x) <> converge.state(y);
SQL
$first->sql(<<'SQL');
CREATE UNLOGGED TABLE chat (members converge.gset UNIQUE, n converge.pncounter UNIQUE);
INSERT INTO chat SELECT ARRAY(SELECT (i * j)::text FROM generate_series(1, i % 4 + 1) j), i
	FROM generate_series(1, 600) i;
SQL
$g->sync;

# Partitions are in a database of their own, since a replicated table cannot have such a key.
$first->sql('CREATE DATABASE parts TEMPLATE template0');
my $parts = Converge::Node->new('parts', $first->server, 'parts');
my $partitioned = <<'SQL';
CREATE TABLE by_@ (v converge.@) PARTITION BY HASH (v);
CREATE TABLE by_@_0 PARTITION OF by_@ FOR VALUES WITH (MODULUS 2, REMAINDER 0);
CREATE TABLE by_@_1 PARTITION OF by_@ FOR VALUES WITH (MODULUS 2, REMAINDER 1);
INSERT INTO by_@ SELECT i % 9 FROM generate_series(1, 50) i;
SQL
$parts->sql('CREATE EXTENSION pg_converge;' . $partitioned =~ s/@/maxreg/gr);

sub dump_of
{
	my ($node, $name) = @_;
	$node->server->command_ok([ 'pg_dump', '-Fc', '-f', "$folder/$name", $node->dbname ],
		"$name is dumped");
	return $name;
}
my @dumps = (dump_of($first, 'old_group'), dump_of($parts, 'old_parts'));
$parts->sql($partitioned =~ s/@/pncounter/gr);

# --- the update -----------------------------------------------------------------------------------
Release::install($g->nodes);
is($first->sql('SELECT count(*) FROM tied; SELECT count(*) FROM post WHERE likes = likes'),
	"0\n900", 'until the update, = goes by history');
$_->sql('ALTER EXTENSION pg_converge UPDATE') for $g->nodes;
$_->wait_ready for $g->nodes;
$_->sql('INSERT INTO link VALUES (2, 1), (2, 1), (2, 2)') for $g->nodes;
$g->sync;
$first->sql('UPDATE link SET tag = 3 WHERE post = 2 AND tag = 2');
$second->sql('DELETE FROM link WHERE post = 2 AND tag = 1');
$g->sync;
is(join(' ', map { $_->sql('SELECT count(*), sum(tag) FROM link WHERE post = 2') } $g->nodes),
	'2|6 2|6', 'a table without a key replicates both ways');
$parts->sql('ALTER EXTENSION pg_converge UPDATE');

sub valid_ok
{
	my ($node, $when) = @_;
	is( $node->sql(
			q{CREATE EXTENSION IF NOT EXISTS amcheck;
			SELECT count(bt_index_parent_check(i::regclass, true, true))
				FROM unnest('{post_order,post_tied,chat_members_key,chat_n_key}'::text[]) i;
			SET enable_seqscan = off;
			SELECT count(*) FROM tied;
			SELECT count(*) FROM post x JOIN post y ON x.likes OPERATOR(converge.=) y.likes
				WHERE x.likes > 0;
			SELECT count(*) FROM (SELECT FROM post GROUP BY likes) s;
			SELECT count(*) FROM (SELECT DISTINCT * FROM link WHERE post = 1) s;
			TABLE differing;
			SELECT sum(count), (SELECT count(*) FROM states) FROM popular}),
		"4\n300\n600\n3\n1\n2\n900|900",
		"indexes and views are valid, and queries go by value, $when");
	return;
}

# --- dumps ----------------------------------------------------------------------------------------
push @dumps, dump_of($first, 'new_group'), dump_of($parts, 'new_parts');
valid_ok($first, 'after the update');
my $spare = Converge::new_server('spare');
$spare->start;
Converge::create_roles($spare);
for my $dump (@dumps)
{
	$spare->safe_psql('postgres', "CREATE DATABASE $dump TEMPLATE template0");
	$spare->command_ok([ 'pg_restore', '--exit-on-error', '-d', $dump, "$folder/$dump" ],
		"$dump is restored");
	valid_ok(Converge::Node->new($dump, $spare, $dump), "in $dump") if $dump =~ /group/;
}
$spare->stop;

# --- advice ---------------------------------------------------------------------------------------
my $advice = "FROM converge_internal.current_advice WHERE code = 'compares_history'";
is( $second->sql("SELECT string_agg(detail, ', ' ORDER BY detail) $advice"),
	'index post_hash, index post_order, view links, view pairs, view popular',
	'advise() names what still goes by history');
$second->as_owner->sql($second->sql("SELECT string_agg(command, ' ') $advice"));
is( $second->sql(
		"SELECT count(*) $advice; TABLE popular; TABLE links; TABLE pairs;
		SELECT reloptions FROM pg_class WHERE relname = 'popular'"),
	"0\n2|300\n1|300\n0|300\n2\n4\n{security_barrier=true}",
	'its commands make them go by value');
is( $second->sql(
		"SELECT string_agg(detail, ', ' ORDER BY detail) FROM converge_internal.current_advice
		WHERE code = 'former_state_function'"),
	'view differing, view states',
	'it also names the views that call the former converge.state()');
$g->sync;

# --- pg_upgrade -----------------------------------------------------------------------------------
my $old = $first->server;
my $new = PostgreSQL::Test::Cluster->new('upgraded');
my $bindir = $new->config_data('--bindir');
$new->init(extra => [ '-E', 'UTF8', '--no-locale' ]);
$new->append_conf('postgresql.conf', "shared_preload_libraries = 'pg_converge'");
$_->server->stop for $g->nodes;
chdir $folder;
command_ok(
	[
		'pg_upgrade', '--no-sync', '-d', $old->data_dir, '-D', $new->data_dir,
		'-b', $bindir, '-B', $bindir, '-s', $new->host,
		'-p', $old->port, '-P', $new->port
	],
	'pg_upgrade succeeds');
chdir '/';
$new->start;
$new->safe_psql('postgres', 'CREATE EXTENSION IF NOT EXISTS amcheck');
is( $new->safe_psql(
		'postgres', q{SELECT count(bt_index_parent_check(i::regclass, true, true))
			FROM unnest('{chat_members_key,chat_n_key}'::text[]) i}),
	'2',
	'unique constraints, whose class a dump cannot name, are valid after pg_upgrade');
is( $new->safe_psql(
		'parts', 'SELECT count(*) FROM by_pncounter_0
			WHERE NOT satisfies_hash_partition(\'by_pncounter\'::regclass, 2, 0, v)'),
	'0',
	'rows are in their hash partitions after pg_upgrade');

done_testing();
