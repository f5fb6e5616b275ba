# A column of a merging type that cannot merge, and one that refers to large objects, is refused to
# whoever types the command.  A restore, a join and a new partition bring such a column all the
# same, and check() names it.
use strict;
use warnings;
use Dumps qw(dump_of);
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN');
my $tied = 'n converge.counter, m int, CHECK (n >= m)';
my $unmerged = qr/column "n" of table "\w+" cannot have type/;
my $refers = qr/column "scan" refers to large objects/;

sub database
{
	my ($name) = @_;
	return $g->database($name, 'OWNER shop');
}

sub findings
{
	my ($node) = @_;
	return $node->sql(
		q{SELECT string_agg(subject || ' ' || code, ', ' ORDER BY subject) FROM converge.diagnostics
		WHERE code IN ('column_not_merged', 'large_objects_local')}) =~ s/table (public\.)?//gr;
}

# --- creating a group -----------------------------------------------------------------------------
my $paris = database('paris');
my $shop = 'SET ROLE shop;';
$paris->sql(<<"SQL");
$shop
CREATE TABLE item (id int PRIMARY KEY, $tied);
CREATE TABLE letter (id int PRIMARY KEY, scan oid) PARTITION BY RANGE (id);
CREATE TABLE letters PARTITION OF letter DEFAULT;
CREATE TABLE other (id converge.counter PRIMARY KEY, class oid, m int, CHECK (id > m));
INSERT INTO letter VALUES (1, NULL), (2, lo_from_bytea(0, 'Dear Ann'));
INSERT INTO other VALUES (1, 'pg_class'::regclass, 0);
SQL
like(
	($paris->try($g->create_call('paris')))[2],
	qr/$unmerged.*$refers.*exclude/s,
	'create_group() names both tables');
is($paris->sql(q{SELECT count(*) FROM converge.obstacles('{item,letter,other}') WHERE refused}),
	2, 'a key and other OIDs are no obstacle');
$paris->sql("$shop SELECT converge.set_strategy('item', 'n', 'lww')");
$g->create('paris', q{ddl => true, exclude => '{letter}'});
my $london = database('london');
$g->join('london', 'paris', 'ddl => true');
is(findings($paris), '', 'a chosen strategy and a local table are not reported');

# --- commands that somebody types -----------------------------------------------------------------
$paris->sql(<<"SQL");
$shop
CREATE DOMAIN tags AS converge.merged_set;
CREATE TABLE pair (a bigint, b int, PRIMARY KEY (a, b));
CREATE TABLE plain (id int PRIMARY KEY, n bigint, m int, CHECK (n >= m));
CREATE TABLE whole (id int PRIMARY KEY, m int);
SELECT converge.set_table_options('whole', granularity => 'row');
CREATE TABLE free (id int PRIMARY KEY, n converge.counter CHECK (n >= id));
SELECT converge.make_local('free');
SQL
$paris->fails_ok("$shop $_", '0A000', $unmerged, "is refused: $_" =~ s/\s+/ /gr)
  for "CREATE TABLE t (id int PRIMARY KEY, $tied)", "CREATE TABLE t ($tied)",
  'CREATE TABLE t (id int PRIMARY KEY, n tags, m int, CHECK (cardinality(n) < m))',
  'CREATE TABLE t (id int PRIMARY KEY, n converge.counter, m int,
	FOREIGN KEY (n, m) REFERENCES pair)',
  'CREATE TABLE t (n converge.counter, m int) PARTITION BY RANGE (n, m)',
  'CREATE TABLE t (LIKE item INCLUDING ALL)',
  'ALTER TABLE other ADD n converge.counter CHECK (n > m)',
  'ALTER TABLE plain ALTER n TYPE converge.counter', 'ALTER TABLE whole ADD n converge.merged_text',
  q{SELECT converge.replicate('free', granularity => 'row')};
$paris->fails_ok("$shop $_", '0A000', $refers, "is refused: $_")
  for q{SELECT converge.replicate('letter')}, 'CREATE TABLE t AS SELECT * FROM letter';
$paris->runs_ok(
	"$shop ALTER TABLE letter ALTER scan TYPE bytea USING lo_get(scan);
	SELECT converge.replicate('letter')", 'a converted table is replicated');
$g->converged_ok('with its contents', 'letter');

# --- a restore on a member ------------------------------------------------------------------------
my $old = database('old');
$old->sql(<<"SQL");
$shop
CREATE TABLE stock (id int PRIMARY KEY, scan oid, $tied) PARTITION BY RANGE (id);
CREATE TABLE stock_1 PARTITION OF stock FOR VALUES FROM (0) TO (10);
CREATE TABLE slot (a bigint, b int, PRIMARY KEY (a, b));
CREATE TABLE used (id int PRIMARY KEY, n converge.counter, m int,
  FOREIGN KEY (n, m) REFERENCES slot);
INSERT INTO stock VALUES (1, 70001, 1, 1);
SQL
$paris->sql("$shop SELECT lo_from_bytea(70001, 'Dear Bob')");
my $dump = dump_of($old, qw(--no-owner -t stock* -t slot -t used));
my ($failed, undef, $said) = $paris->try("$shop $dump");
is($failed, 0, 'a restore is not refused') or diag $said;
$g->converged_ok('and reaches the other node', qw(stock used));
my $both = 'stock column_not_merged, used column_not_merged';
my $all = qr/^(?=.*stock large_objects_local)(?=.*stock column_not_merged).*used column_not_merged/;
like(findings($paris), $all, 'check() names what it has brought');
is(findings($london), $both, 'and so does the other node, but for the objects that it lacks');

# --- partitions, a join, and a group from a dump --------------------------------------------------
$paris->runs_ok("$shop $_", "is not refused: $_")
  for 'CREATE TABLE stock_2 PARTITION OF stock FOR VALUES FROM (10) TO (20)',
  'ALTER TABLE stock DETACH PARTITION stock_1',
  'ALTER TABLE stock ATTACH PARTITION stock_1 FOR VALUES FROM (0) TO (10)',
  'ALTER TABLE stock ADD note text';
my $rome = database('rome');
$g->join('rome', 'paris', 'ddl => true');
$g->converged_ok('a node joins', qw(stock used));
is(findings($rome), $both, 'and names the columns too');

$g->server->safe_psql('postgres', 'CREATE DATABASE anew OWNER shop');
my $anew = $g->{nodes}{anew} = Converge::Node->new('anew', $g->server, 'anew');
$anew->sql(dump_of($paris));
$anew->runs_ok($g->create_call('anew'), 'a group is founded from the dump of a node');
like(findings($anew), $all, 'and names all of them');

# --- the choices of the finding -------------------------------------------------------------------
my ($merges) = $paris->sql(
	q{SELECT what_to_do FROM converge.check() WHERE finding ~ 'later one wins'
	AND subject ~ 'stock'}) =~ /ties it to others: (.*)/;
$paris->sql(
	"$shop ALTER TABLE stock DROP CONSTRAINT stock_check; $merges
	SELECT converge.set_strategy('used', 'n', 'lww')");
$g->wait_converged;
is(findings($london), '', 'either choice ends the warning');

# --- the rows of unlogged tables ------------------------------------------------------------------
$paris->sql("$shop CREATE UNLOGGED TABLE cache (id int PRIMARY KEY); INSERT INTO cache VALUES (1)");
$g->wait_converged;
$dump = dump_of($paris, qw(--clean --no-owner -t cache));
$paris->runs_ok("$shop $dump", 'an unlogged table in which no peer has rows is restored');
$g->wait_converged;
$london->sql('INSERT INTO cache VALUES (2)');
$paris->fails_ok(
	"$shop $dump", '55000',
	qr/node "london" has its own rows/,
	'one in which a peer has rows is not dropped');
$g->wait_converged;
is($london->sql('TABLE cache'), 2, 'and the peer keeps them');

done_testing();
