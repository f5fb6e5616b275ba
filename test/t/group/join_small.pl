# A small database is copied in parts like any other, by the receiver alone, and the entries that
# some member lacks come along.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	dbname => 'shop',
	proxied => 1,
	conf => 'converge.auto_resync = off');
my ($a, $b, $c) = $g->nodes;
$a->as_owner->sql(<<'SQL');
CREATE FUNCTION gate() RETURNS bool
	LANGUAGE sql AS 'SELECT pg_advisory_xact_lock_shared(1) IS NOT NULL';
CREATE TABLE gated (id int PRIMARY KEY CHECK (gate()));
CREATE TABLE t (id int PRIMARY KEY, noise bytea);
INSERT INTO gated VALUES (1);
INSERT INTO t SELECT generate_series(1, 100);
SQL
$g->converged_ok('a small database', 'gated', 't');

# Entries that c lacks, of about so many kilobytes that cannot be compressed.  Only one new row
# stays.
sub write_apart
{
	my ($id, $kilobytes) = @_;
	$c->pause('a', 'b');
	$a->sql(
		"UPDATE t SET noise = (SELECT string_agg(sha512((id || '.' || j)::bytea), '')
			FROM generate_series(1, $kilobytes * 16 / 100) j) WHERE id <= 100;
		UPDATE t SET noise = NULL; INSERT INTO t VALUES ($id)");
	return;
}

sub log_since { my ($node, $offset) = @_; return slurp_file($node->server->logfile, $offset) }

# A column of the progress that a node has of a.
sub progress_of_a
{
	my ($node, $column) = @_;
	return $node->sql(
		"SELECT p.$column FROM converge.progress p JOIN converge.origins o ON o.id = p.origin
		WHERE o.replica_id = 'a'"
	);
}

sub joins_without_tail_ok
{
	my ($what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$b->sql("SELECT converge.join('a')");
	ok($b->content('t') eq $a->content('t'), $what);
	return is(
		progress_of_a($b, 'floor'),
		progress_of_a($b, 'seq'),
		'the log of the joined node begins after its rows');
}

# --- a new database -------------------------------------------------------------------------------
$b->server->safe_psql('postgres',
	'DROP DATABASE shop WITH (FORCE); CREATE DATABASE shop OWNER application');
$b->server->safe_psql('shop', 'CREATE EXTENSION pg_converge');
write_apart(101, 6000);
my ($holder, $caller) = map { $b->server->background_psql('shop', on_error_stop => 0) } 1, 2;
$holder->query_safe('SELECT pg_advisory_lock(1)');
$caller->query_until(
	qr/started/,
	sprintf "\\echo started\nSELECT converge.join_group('b', '%s user=replicator', "
	  . "'%s user=replicator', ddl => true);\n",
	$b->conninfo,
	$a->conninfo);
$b->wait_for("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted", 1);
is($b->sql('SELECT state, tables FROM converge.stat_join'),
	'copying|2', 'each table has a position');
is($b->sql("SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'pg_converge loader'"),
	0, 'no loader is started for a small database');
my $copier = $b->sql("SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND NOT granted");
$holder->quit;
$caller->query('SELECT 1');
like($caller->{stderr}, qr/\A(?!.*(WARNING|ERROR)).*has joined the group/s, 'the node joins');
$caller->quit;
is($b->sql("SELECT count(*) FROM pg_stat_activity WHERE pid = $copier"),
	1, 'the receiver that has copied goes on with the log');
is( $b->sql(
		'SELECT rows - (SELECT count(*) FROM converge.commands) -
		(SELECT count(*) FROM converge.notes) FROM converge.stat_join'
	),
	1 + 101,
	'each row is counted once');
is($b->sql('SELECT count(*) FROM converge.stat_resync'),
	0, 'a finished join is not shown as a resync');

$a->server->stop('immediate');
$c->resume('b');
ok($c->wait_for('SELECT max(id), min(id) FROM t', '101|1'),
	'the member dies, and the new node hands on its entries without a resync');
$a->start;
$a->wait_ready;
$c->resume('a');
$g->converged_ok('after the join of a new database', 'gated', 't');

# --- a join does without entries that are a hindrance ---------------------------------------------
$b->sql(sprintf "SELECT converge.add_peer('a', '%s')", $g->conninfo('b', 'a'));
write_apart(102, 3000);
$b->wait_for('SELECT max(id) FROM t', 102);
$g->fault('truncate', 'b', 'a', 2_000_000);
joins_without_tail_ok('a join ends although its link has broken in the entries that come along');
is($g->fault('pending', 'b', 'a'), 0, 'the link has broken as planned');

write_apart(103, 6000);
my $offset = -s $a->server->logfile;
joins_without_tail_ok('a join ends if too many entries would come along');
like(
	log_since($a, $offset),
	qr/joins without the entries.*more than 8 MB/s,
	'the peer logs that the entries are too many');

$c->resume('a', 'b');
$g->converged_ok('the third node catches up', 't');
write_apart(104, 0);
$b->wait_for('SELECT max(id) FROM t', 104);
$a->sql("UPDATE converge.log SET body = body || '\\x00' WHERE seq = ${\ progress_of_a($b, 'seq')}");
joins_without_tail_ok('a join ends if an entry that would come along is damaged');
like(
	log_since($a, $offset),
	qr/joins without the entries.*could not be read/s,
	'the peer logs that an entry is damaged');

done_testing();
