# The parts of a large entry stay as long as a member lacks the entry, wherever they are and
# whatever the node is called by then.  Nor does VACUUM take anything from the log that is still
# needed.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	local_ddl => 1,
	conf => "converge.log_segment_size = '1MB'\n");
my ($a, $b, $c) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text)');
$g->replicate('t');
$a->sql(
	'CREATE PROCEDURE write(first int, last int) LANGUAGE plpgsql AS $$
		BEGIN
		FOR i IN first .. last LOOP
		INSERT INTO t VALUES (i, repeat(md5(i::text), 32));
		COMMIT;
		END LOOP;
		END $$');

# --- blocks that were added ahead are cut off ---------------------------------------------
my $size = "SELECT pg_relation_size('converge.own_0')";
$a->sql('CALL write(1, 500)');
my $session = $a->server->background_psql('postgres');
$session->query_safe('CALL write(501, 501)');
my ($id, $cut) = (501, 0);
while (!$cut && $id < 700)
{
	my $before = $a->sql($size);
	$a->sql('VACUUM (TRUNCATE) converge.own_0');
	$cut = $a->sql($size) < $before;
	$session->query_safe("CALL write($id + 1, $id + 7)");
	$id += 7;
}
ok($cut, 'VACUUM has truncated the log');
$session->query_safe('CALL write(701, 730)');
$session->quit;
$g->converged_ok('commits go on', 't');

# --- parts in another segment than their entry, of a former replica id ----------------------
$c->server->stop;
$a->sql('INSERT INTO t SELECT -i, repeat(md5(i::text), 32) FROM generate_series(1, 3000) i');
ok( $a->wait_for(
			'SELECT greatest(confirmed_seq, (SELECT max(own_seq) FROM converge.progress))'
		  . ' >= (SELECT last_seq FROM converge.node_info()) FROM converge.node'),
	'it is noted that b has a large entry');
$a->server->stop;
my $copy = $a->on_copy('copy', 'copy');
$copy->wait_ready;
my $parts = $copy->sql('SELECT count(*) FROM converge.log WHERE seq < 0');
cmp_ok($parts, '>', 1, 'a copy of the node has its parts');

# as if the log had gone on to the next segment in the middle of that commit, and had come around
# since
my $current = 'SELECT log_segment FROM converge.node';
my $next = ($copy->sql($current) + 2) % 8;
$copy->sql(
	"WITH moved AS (DELETE FROM converge.log WHERE seq < 0
	RETURNING *) INSERT INTO converge.log_$next SELECT * FROM moved"
);
for my $first (1000, 3000)
{
	$copy->sql("CALL write($first, $first + 1200)");
	my $ceiling = $copy->sql('SELECT stamp_ceiling FROM converge.node');

	# the ceiling moves only while the node writes
	my $write =
		'WITH written AS (INSERT INTO t VALUES (0, random()) '
	  . 'ON CONFLICT (id) DO UPDATE SET v = excluded.v)';
	ok($copy->wait_for("$write SELECT stamp_ceiling > $ceiling + 6000000 FROM converge.node"),
		'the manager has looked at a full segment');
}
is($copy->sql($current), ($next + 7) % 8, 'the log has stopped before the parts');
is($copy->sql('SELECT count(*) FROM converge.log WHERE seq < 0'),
	$parts, 'the parts of a large entry are kept for c');
$copy->server->stop;

done_testing();
