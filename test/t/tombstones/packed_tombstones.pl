# The tombstones of a large transaction share rows.  Whoever needs one finds it there, and using one
# key again holds up nobody who uses another.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], conf => "converge.tombstone_retention = '1d'\n");
my ($a, $b) = $g->nodes;
my $tables =
	'CREATE TABLE t (id int PRIMARY KEY, v text); CREATE TABLE words (k text PRIMARY KEY, v text); '
  . 'CREATE TABLE keyless (v int)';
$g->all($tables);
$g->replicate(qw(t words keyless));

sub fill
{
	my ($from, $to, $v) = @_;
	return "INSERT INTO t SELECT i, '$v' FROM generate_series($from, $to) i ON CONFLICT DO NOTHING";
}
sub singles { my ($node) = @_; return $node->sql('SELECT count(*) FROM converge.tombstones') }

# Rows that were inserted over a tombstone have its delete in their state.
sub knowing
{
	my ($node, $table) = @_;
	return $node->sql(
		"SELECT count(*) FROM $table x WHERE converge.describe(converge.state(x)) ~ ' d [{]'");
}

# --- written, on the node of the statement and on its peer ----------------------------------------
$a->sql(fill(-2500, 2499, 'first')
	  . "; INSERT INTO words SELECT 'k' || i FROM generate_series(1, 2000) i; "
	  . "INSERT INTO keyless SELECT generate_series(1, 2000)");
$a->sql('DELETE FROM t; TRUNCATE words; DELETE FROM keyless');
$g->converged_ok('all rows are deleted', qw(t words keyless));
is($_->tombstones, 9000, 'each deleted row has a tombstone on ' . $_->name) for $a, $b;
cmp_ok(singles($_), '<', 320, 'tombstones are in packs, but for the first hundred of a transaction')
  for $a, $b;

# --- found after a restart, and taken -------------------------------------------------------------
$b->server->restart;
$b->wait_ready;
$b->sql(fill(-2500, -1501, 'second')
	  . "; INSERT INTO words SELECT 'k' || i FROM generate_series(1, 4000, 2) i");
$g->converged_ok('keys are used again', qw(t words));
is( knowing($_, 't') . ' ' . knowing($_, 'words') . ' ' . $_->tombstones,
	'1000 1000 7000',
	'reused keys have taken their tombstones on ' . $_->name) for $a, $b;

$a->sql('BEGIN; '
	  . fill(0, 9, 'stays')
	  . '; SAVEPOINT s; '
	  . fill(10, 99, 'goes')
	  . '; SAVEPOINT inside; '
	  . fill(100, 199, 'goes')
	  . '; RELEASE inside; ROLLBACK TO s; '
	  . fill(90, 109, 'stays')
	  . '; COMMIT');
is($a->tombstones('t'), 3970, 'what a savepoint had taken is there again');
is(knowing($a, 't'), 1030, 'a tombstone that a savepoint has given back is found again');

# --- neighbours -----------------------------------------------------------------------------------
my ($one, $two) = map { $a->server->background_psql('postgres') } 1, 2;
$_->query_safe('BEGIN ISOLATION LEVEL SERIALIZABLE') for $one, $two;
$one->query_safe("INSERT INTO t VALUES (200, 'one')");
$two->query_safe("INSERT INTO t VALUES (201, 'two'), (202, 'two')");
$one->query_safe("INSERT INTO t VALUES (203, 'one')");
$_->query_safe('COMMIT') for $one, $two;
is($a->tombstones('t'), 3966, 'two transactions take from one pack, without waiting or failing');

# A session has a pack at hand when one of its tombstones is replaced: by a single one, and by one
# in a newer pack.
for my $case ([ 300, 'id = 301' ], [ 400, 'id >= 401' ])
{
	my ($key, $where) = @$case;
	$one->query_safe("BEGIN; INSERT INTO t VALUES ($key, 'at hand')");
	$b->sql(fill($key + 1, $key == 300 ? 301 : 2499, 'meanwhile'));
	$b->sql("DELETE FROM t WHERE $where");
	$b->wait_synced;
	my $before = $a->tombstones('t');
	$one->query_safe("INSERT INTO t VALUES ($key + 1, 'over the later one'); COMMIT");
	is($before - $a->tombstones('t'), 2, "$where: the later tombstone is taken");
	$g->converged_ok('after the later tombstone is taken', 't');
}
$_->quit for $one, $two;

# --- a write that has not heard of the delete meets the tombstone ---------------------------------
$a->sql(fill(10001, 12000, 'old'));
$g->converged_ok('more rows', 't');
$g->pause;
$b->sql("UPDATE t SET v = 'loses' WHERE id = 10500");
$a->write_after($b);
$a->sql('DELETE FROM t WHERE id > 10000');
$b->write_after($a);
$b->sql("UPDATE t SET v = 'wins' WHERE id = 11000");
$g->resume;
$g->converged_ok('deleted here, updated there', 't');
is($a->sql('SELECT id, v FROM t WHERE id > 10000'),
	'11000|wins', 'a later update wins over a packed tombstone');

# --- the same range again and again: when the layers are used up, single ones are written ---------
my $before = $a->tombstones('t');
$a->sql("INSERT INTO t SELECT i * 10 + $_ FROM generate_series(2000, 2999) i") for 0 .. 5;
my $singles = singles($a);
$a->sql("DELETE FROM t WHERE id >= 20000 AND id % 10 = $_") for 0 .. 5;
is($a->tombstones('t') - $before, 6000, 'six deletes in one range leave their tombstones');
cmp_ok(singles($a) - $singles, '>=', 1900, 'four of six deletes have room in packs');
$a->sql('VACUUM FULL converge.tombstone_packs');
$a->sql('REINDEX TABLE CONCURRENTLY converge.tombstone_packs');
my $knew = knowing($a, 't');
$a->sql(fill(20000, 29999, 'all layers'));
is(knowing($a, 't') - $knew, 6000, 'each tombstone is found, also after VACUUM FULL');
$g->converged_ok('after the layers were used up', 't');

# --- a column of the same name is another column in kept rows, too --------------------------------
$before = $a->tombstones('words');
$g->all('ALTER TABLE words DROP COLUMN v; ALTER TABLE words ADD COLUMN v text');
is($a->tombstones('words'), $before, 'tombstones stay when their rows are changed');
$a->sql("INSERT INTO words SELECT 'k' || i FROM generate_series(2, 100, 2) i");
is(knowing($a, 'words'), 1050, 'tombstones are found after a column is replaced');
$g->converged_ok('after a column is replaced', 'words');

# --- damage is noticed ----------------------------------------------------------------------------
$a->fails_ok(
	"BEGIN; UPDATE converge.tombstone_packs SET body = substr(body, 1, 100) "
	  . "WHERE relid = 't'::regclass; "
	  . fill(-100, -100, 'x'),
	'XX001',
	qr/tombstone_packs" is damaged/,
	'a pack that is cut short causes an error');

# --- a long DELETE writes packs as it goes, if the states are in the column -----------------------
$a->sql("SELECT converge.move_state('t', 'column')");
$before = $a->tombstones('t');
$a->sql(fill(100001, 130000, 'many'));
is( $a->sql(
			"BEGIN; DELETE FROM t WHERE id > 100000; SELECT sum(tombstones) > 25000 "
		  . "FROM converge.tombstone_packs WHERE relid = 't'::regclass AND first_hash > 100000; "
		  . fill(110001, 130000, 'again')
		  . '; COMMIT'),
	't',
	'a long DELETE writes packs before its commit');
is($a->tombstones('t') - $before, 10000, 'a transaction takes from its own packs');
$g->converged_ok('after a long DELETE', 't');

# --- dropped packs are still in the index, and a transaction walks past them only once ------------
$g->all('CREATE TABLE swept (id int PRIMARY KEY)');
$g->replicate('swept');
$a->sql('INSERT INTO swept SELECT generate_series(0, 6500); DELETE FROM swept WHERE id = 0');
$one = $a->server->background_psql('postgres');
$one->query_safe('BEGIN; INSERT INTO swept VALUES (0)');
$a->sql('DELETE FROM swept');
$one->query_safe('INSERT INTO swept SELECT generate_series(1001, 1100); COMMIT');
is(knowing($a, 'swept'), 101, 'packs are found that came after a transaction had found none');
$one->quit;
my $drop = "SAVEPOINT s; DELETE FROM converge.tombstone_packs WHERE relid = 'swept'::regclass";

for my $order ('i', '-i', 'md5(i::text)')
{
	my $passed =
	  "SELECT pg_stat_get_xact_tuples_returned('converge.tombstone_packs_idx'::regclass)";
	my ($from, $to) = split /\n/, $a->sql(
		"SET converge.check_caches = off; BEGIN; $drop; $passed; INSERT INTO swept SELECT i
			FROM generate_series(2001, 6000) i ORDER BY $order; $passed; ROLLBACK"
	);
	cmp_ok($to - $from, '<', 4000,
		"fewer index entries are read than keys, in the order of $order");
}
$a->sql(
	"BEGIN; $drop; INSERT INTO swept VALUES (2001); ROLLBACK TO s;
	INSERT INTO swept SELECT generate_series(3001, 3100); COMMIT"
);
is(knowing($a, 'swept'), 201, 'packs that a rollback has brought back are found');
$g->converged_ok('after packs were dropped', 'swept');
$g->all('DROP TABLE swept');

# --- a node that joins gets those that were not taken ---------------------------------------------
my $j = Converge->new_group(
	names => ['j'],
	by_hand => 1,
	topology => 'none',
	conf => "converge.tombstone_retention = '1d'\n")->node('j');
$j->sql($tables);
$j->set('converge.peers', 'a=' . $a->conninfo);
$j->sql("SELECT converge.join('a')");
is($j->tombstones, $a->tombstones, 'a new node has as many tombstones');
is($j->digest('t'), $a->digest('t'), 'a new node has the same rows');
$j->server->stop;
ok($_->wait_for("SELECT count(*) FROM converge.members WHERE node_name = 'j'", 1),
	'all have heard of the new node')
  for $a, $b;
ok($a->wait_for("SELECT converge.forget_peer('j')", qr/^/), 'the new node is forgotten');

# --- forgotten ------------------------------------------------------------------------------------
$_->set('converge.tombstone_retention', '0') for $a, $b;
ok($_->wait_for('SELECT count(*) FROM converge.tombstone_packs', 0),
	'packs go in the end, on ' . $_->name)
  for $a, $b;
$g->converged_ok('at the end', qw(t words keyless));

done_testing();
