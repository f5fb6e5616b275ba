# An insert looks for a tombstone of its key only where there may be one.  What the
# filter in shared memory says is true whoever deleted, and whenever it was made anew.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], conf => "converge.tombstone_retention = '1d'\n");
my ($a, $b) = $g->nodes;
$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, v text);
	CREATE TABLE w (k text, n int, PRIMARY KEY (k, n))'
);
$g->replicate('t', 'w');

# How often inserting these rows asks the index of tombstones; nothing stays of it.  The
# first insert of a session also asks whether rows are quarantined.
sub looks
{
	my ($node, $insert) = @_;
	my $scans = "SELECT pg_stat_get_xact_numscans('converge.tombstones_key_idx'::regclass)";
	my ($before, $after) = split ' ', $node->sql(
		"SET converge.check_caches = off; BEGIN; $insert; ROLLBACK; BEGIN; $scans;
		$insert; $scans; ROLLBACK"
	);
	return $after - $before;
}

# The manager makes the filter after the start, and anew when it has become bad.
sub sure_ok
{
	my ($node, $insert, $name) = @_;
	my $tries = 200;
	select undef, undef, undef, 0.1 while looks($node, $insert) > 0 && $tries-- > 0;
	ok($tries > 0, $name);
}
sub tombstones { return $_[0]->tombstones }

my $others =
	"INSERT INTO t SELECT i FROM generate_series(10001, 10500) i; "
  . "INSERT INTO w SELECT 'k' || i, i FROM generate_series(1, 20) i";
sure_ok($_, $others, 'no look where nothing was deleted, on ' . $_->name) for $a, $b;

$a->sql(
	"INSERT INTO t SELECT i, 'first' FROM generate_series(1, 1000) i;
	INSERT INTO w SELECT 'd' || i, i FROM generate_series(1, 100) i"
);
$a->sql('DELETE FROM t; DELETE FROM w');
$g->converged_ok('rows were deleted', 't', 'w');
is(tombstones($_), 1100, 'all deleted rows have tombstones on ' . $_->name) for $a, $b;
# two keys may share a bit, depending on the OIDs of their tables
cmp_ok(looks($a, $others), '<=', 3, 'the neighbours of deleted keys are not looked for');

# --- a tombstone is found by whoever inserts, wherever the row was deleted -------------------
$b->sql(
	"INSERT INTO t SELECT i, 'second' FROM generate_series(1, 500) i;
	INSERT INTO w SELECT 'd' || i, i FROM generate_series(1, 100) i"
);
is(tombstones($b), 500, 'rows are written over tombstones that came from a peer');
$g->converged_ok('after inserts over tombstones of a peer', 't', 'w');

# --- made anew while somebody deletes --------------------------------------------------------
my $session = $a->server->background_psql('postgres');
$session->query_safe('BEGIN; DELETE FROM t WHERE id BETWEEN 1 AND 10');

# bits without tombstones, and more looks in vain than there are tombstones
my $vain = 'INSERT INTO t SELECT i FROM generate_series(20001, 21500) i';
$a->sql("BEGIN; $vain; DELETE FROM t WHERE id > 20000; ROLLBACK");
sure_ok($a, $vain,
	'keys whose delete was rolled back are looked for until the filter is made anew');
$session->query_safe('COMMIT');
$session->quit;
$a->sql("INSERT INTO t SELECT i, 'third' FROM generate_series(1, 10) i");
is($a->sql('SELECT count(*) FROM converge.tombstones WHERE keyhash <= 500'),
	0, 'what was deleted meanwhile is known');
$g->converged_ok('after the filter was made anew', 't', 'w');

# --- a load that waits for a delete ------------------------------------------------------------
# Its rows have been stamped without the tombstone; one has a parent to be looked for in the end.
$g->all(
	'CREATE TABLE parent (id int PRIMARY KEY);
	CREATE TABLE child (id int PRIMARY KEY, parent int REFERENCES parent, v text)'
);
$g->replicate('parent', 'child');
$a->sql(
	"INSERT INTO parent VALUES (1);
	INSERT INTO child SELECT i, 1, 'old' FROM generate_series(1, 5) i"
);
my $file = $a->server->data_dir . '/load';
$a->sql("COPY (SELECT i, 1, 'new' FROM generate_series(3, 3000) i) TO '$file'");
$session = $a->server->background_psql('postgres');
$session->query_safe(
	'BEGIN; INSERT INTO t SELECT i FROM generate_series(30001, 30200) i;
	DELETE FROM child WHERE id IN (4, 5)'
);
$a->sql('DELETE FROM child WHERE id = 3');
my $load = IPC::Run::start(
	[
		'psql', '-X', '-q', '-d',
		$a->connstr, '-v', 'ON_ERROR_STOP=1', '-c',
		"COPY child FROM '$file'"
	],
	'<',
	\undef);
ok( $a->wait_for(
		"SELECT wait_event_type = 'Lock' FROM pg_stat_activity WHERE query LIKE 'COPY child%'"),
	'a load waits for a delete');
$session->query_safe('COMMIT');
$session->quit;
ok($load->finish, 'the load goes on after the delete');
is($a->sql('SELECT count(*), min(v) FROM child WHERE id > 2'),
	'2998|new', 'all rows of the load are in');
is($a->sql("SELECT count(*) FROM converge.tombstones WHERE relid = 'child'::regclass"),
	0, 'the load has taken the tombstones');
$g->converged_ok('after a load that has waited', 'parent', 'child');

# --- after a crash ------------------------------------------------------------------------------
$a->kill9;
$a->start;
$a->wait_ready;
$a->sql("INSERT INTO t SELECT i, 'fourth' FROM generate_series(501, 750) i");
sure_ok($a, $others, 'after a crash the filter is made again');
$a->sql("INSERT INTO t SELECT i, 'fourth' FROM generate_series(751, 1000) i");
is(tombstones($a), 0, 'no tombstone was overlooked before or after');
$g->converged_ok('after a crash', 't', 'w');

done_testing();
