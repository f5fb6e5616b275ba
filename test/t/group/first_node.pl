# create_group() neither reads nor logs the rows that a database has.  All later nodes get them.
use strict;
use warnings;
use Converge;
use Group;
use Test::More;

my $g = Group->new;
my $paris = $g->database('paris');
my $schema = <<'SQL';
CREATE TABLE orders (id bigserial PRIMARY KEY, note text) WITH (autovacuum_enabled = off);
CREATE TABLE line (shop int, id serial, note text,
	PRIMARY KEY (shop, id)) WITH (autovacuum_enabled = off);
CREATE TABLE event (id int PRIMARY KEY) PARTITION BY RANGE (id);
CREATE TABLE event_all PARTITION OF event DEFAULT WITH (autovacuum_enabled = off);
CREATE TABLE keyless (v int);
CREATE TABLE empty_keyless (v int);
SQL
my @tables = qw(orders line event keyless);
$paris->sql($schema . <<'SQL');
INSERT INTO orders (note) SELECT md5(i::text) FROM generate_series(1, 20000) i;
INSERT INTO line (shop, note) SELECT i % 7, md5(i::text) FROM generate_series(1, 20000) i;
INSERT INTO event SELECT generate_series(1, 20000);
INSERT INTO keyless SELECT generate_series(1, 100);
SELECT pg_stat_force_next_flush();
SQL
$paris->sql('SELECT pg_stat_reset()');

my $lsn = $paris->sql('SELECT pg_current_wal_insert_lsn()');
my $notices = $g->create('paris');
cmp_ok($paris->sql("SELECT pg_current_wal_insert_lsn() - '$lsn'"),
	'<', 500_000, 'create_group() writes little WAL');
is($paris->sql('SELECT count(*) FROM converge.log'), 0, 'create_group() logs no rows');
$paris->wait_for("SELECT seq_tup_read > 0 FROM pg_stat_user_tables WHERE relname = 'keyless'");
cmp_ok($paris->sql(<<'SQL'), '<', 10, 'create_group() does not read the tables that have keys');
SELECT sum(seq_tup_read + coalesce(idx_tup_fetch, 0)) FROM pg_stat_user_tables
	WHERE relname IN ('orders', 'line', 'event_all')
SQL
my $rewritten = qr/will be rewritten because it has no key/;
like(
	$notices,
	qr/\A\S* ?NOTICE: +table public.keyless \(\d+ (?:bytes|kB)\) $rewritten/,
	'create_group() first says which table it will rewrite, and how large that is');
unlike(
	$notices,
	qr/empty_keyless .* will be rewritten/,
	'no rewrite of an empty table is announced');

# The gap in the log has to survive a crash, though no entry follows it.
$g->server->stop('immediate');
$g->server->start;
$paris->wait_ready;

sub add_by_hand
{
	my ($name, $peer) = @_;
	my $node = $g->database($name);
	$node->sql($schema);
	$node->set('converge.node_name', $name);
	$node->sql(
		"SELECT converge.grant_peer('replicator'); SELECT converge.replicate_schema('public')");
	$node->sql(sprintf "SELECT converge.add_peer('%s', '%s')", $peer, $g->address($peer));
	$g->node($peer)->sql(sprintf "SELECT converge.add_peer('%s', '%s')", $name, $g->address($name));
	$g->count_in($name);
	return $node;
}

my $rome = add_by_hand('rome', 'paris');
$g->converged_ok('a node that is added by hand gets the rows', @tables);
is($rome->sql('SELECT count(*) FROM orders'), 20000, 'a node that is added by hand has all rows');

$paris->sql("UPDATE orders SET note = 'changed' WHERE id = 1; DELETE FROM orders WHERE id = 2");
$paris->runs_ok("INSERT INTO orders DEFAULT VALUES; INSERT INTO line (shop) VALUES (1)",
	'sequences go on after the rows');
$g->database('london');
$g->join('london', 'paris');
add_by_hand('oslo', 'london');
$g->converged_ok('a node joins, and another is added to it by hand', @tables);

done_testing();
