# Copies of a node: backups copied over its files, test copies, dumps; all of it
# with a publication for all tables, of which ours are some.
use strict;
use warnings;
use Converge;
use Test::More;
use File::Copy ();
use File::Find ();
use PostgreSQL::Test::Cluster;
use PostgreSQL::Test::Utils;

my $g = Converge->new_group(
	names => [qw(a b)],
	local_ddl => 1,
	conf => "converge.log_segment_size = '1MB'\n");
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text, w text); CREATE TABLE keyless (v text)');
$g->replicate('t', 'keyless');
$a->sql(
	"INSERT INTO t SELECT i, 'first', '' FROM generate_series(1, 20) i;
	INSERT INTO keyless VALUES ('x'), ('y')"
);
$g->converged_ok('two nodes', 't', 'keyless');

my $replica_id = 'SELECT replica_id FROM converge.node_info()';

# As "rsync --inplace --delete" does: files that are there keep their inodes.
sub copy_over
{
	my ($from, $to) = @_;
	my %keep;
	File::Find::find(
		{
			no_chdir => 1,
			wanted => sub {
				my $path = substr $File::Find::name, length $from;
				$keep{$path} = 1;
				if (-d "$from$path")
				{
					-d "$to$path" or mkdir "$to$path", 0700 or die "mkdir $to$path: $!";
				}
				else { File::Copy::copy("$from$path", "$to$path") or die "$to$path: $!" }
			}
		},
		$from);
	File::Find::finddepth(
		{
			no_chdir => 1,
			wanted => sub {
				return if $keep{ substr $File::Find::name, length $to };
				-d $_ ? rmdir $_ : unlink $_;
			}
		},
		$to);
}

# --- a publication for all tables --------------------------------------------------------
# The server refuses to update or delete rows of tables in it that have no
# replica identity.  A large transaction and a small one that b has not are moved when
# the node gets a new replica id.
$a->sql('SET client_min_messages = error; CREATE PUBLICATION everything FOR ALL TABLES');
is($a->sql("DELETE FROM converge.$_ WHERE false"), '', "rows can be deleted from $_")
  for qw(found_differences reasons states);
$b->pause('a');
$a->sql(
	"INSERT INTO t SELECT i, repeat(md5(i::text), 30), 'large' FROM generate_series(1001, 6000) i");
$a->sql("INSERT INTO t VALUES (6001, 'small', '')");
cmp_ok($a->sql('SELECT count(*) FROM converge.log WHERE seq < 0'),
	'>', 1, 'a transaction of many parts that nobody else has');
my $before = $a->sql($replica_id);
$a->server->stop;
$a = $g->{nodes}{a} = $a->on_copy('a_published', 'a');
$a->wait_ready;
isnt($a->sql($replica_id), $before, 'a copy gets a new replica id though all tables are published');
$a->sql("INSERT INTO t VALUES (6002, 'after the copy', '')");
$g->set_peers('b', 'a');
$b->resume('a');
$g->converged_ok('after a copy has got a new replica id', 't');
is($b->sql('SELECT count(*) FROM t'), '5022', 'no row of the large transaction is missing');

# A user's table without one takes changes of others all the same.
$b->sql("DELETE FROM keyless WHERE v = 'x'");
$g->converged_ok('a published table without a replica identity takes changes of other nodes',
	't', 'keyless');

# --- a backup copied over the files that are there ---------------------------------------
# More is written since than was lost, before the peer is back.  Both lives begin with the
# same stamps, as they do when the clock of the machine is set back, too.
my $data = $a->server->data_dir;
my $backup = PostgreSQL::Test::Utils::tempdir() . '/backup';
$a->sql('UPDATE converge.node SET stamp_ceiling = stamp_ceiling + 40000000');
$a->server->stop;
mkdir $backup;
copy_over($data, $backup);
$a->start;
$a->wait_ready;
$a->sql("UPDATE t SET v = 'after the backup' WHERE id <= 5");
$a->sql("INSERT INTO t VALUES (7001, 'after the backup', '')");
$g->converged_ok('work after the backup', 't');
$before = $a->sql($replica_id);
my $inode = (stat "$data/global/pg_control")[1];
$b->server->stop;
$a->server->stop;
copy_over($backup, $data);
is((stat "$data/global/pg_control")[1], $inode, 'a backup is copied over the files that are there');
$a->start;
$a->wait_ready;
is($a->sql($replica_id), $before, 'a node does not notice a backup over its files by itself');
$a->sql("UPDATE t SET w = 'new life' WHERE id <= 5");
$a->sql("INSERT INTO t VALUES ($_, 'new life', '')") for 7002 .. 7004;
$b->start;
ok($a->wait_for("SELECT replica_id <> '$before' FROM converge.node_info()"),
	'the peer proves to the node that it was restored');
$g->converged_ok('after a backup was copied over the files', 't');
is( $b->sql("SELECT string_agg(id::text, ' ' ORDER BY id) FROM t WHERE id > 7000"),
	'7001 7002 7003 7004',
	'what was lost is back, and what was written since');
is( $b->sql("SELECT DISTINCT v || ', ' || w FROM t WHERE id <= 5"),
	'after the backup, new life',
	'lost and later writes to the same rows are merged');

# --- a test copy, while the original is down -----------------------------------------------
# It comes with all settings of the databases.  One of the server keeps it out.
$before = $a->sql($replica_id);
$a->server->stop;
$a->server->backup_fs_cold('test');
my $server = PostgreSQL::Test::Cluster->new('test');
$server->init_from_backup($a->server, 'test');
$server->append_conf('postgresql.conf', "shared_preload_libraries = ''\n");
$server->start;
my $first_rows = 'COPY (SELECT id, v, w FROM t WHERE id <= 20 ORDER BY id) TO STDOUT';
my $rows = $server->safe_psql('postgres', $first_rows);
$server->stop;
$server->append_conf('postgresql.conf',
	"shared_preload_libraries = 'pg_converge'\nconverge.exchange = off\n");
$server->start;
my $copy = Converge::Node->new('a', $server, 'postgres');
$copy->wait_ready;
$copy->sql("INSERT INTO t VALUES (8001, 'a test', ''); DELETE FROM t WHERE id = 20");
ok( $copy->wait_for("SELECT state FROM converge.stat_peers", 'paused'),
	'a copy with converge.exchange = off does not connect');
is($copy->sql("SELECT converge.wait_for_sync('1s')"),
	'f', 'a copy that does not exchange has nobody to wait for');
$copy->fails_ok(
	"ALTER DATABASE postgres SET converge.exchange = on",
	'55P02',
	qr/cannot be changed now/,
	'no setting of a database overrules converge.exchange = off');
my $peers = 'a=' . $g->conninfo('b', 'a');
$b->set('converge.peers',
	'a=host=' . $server->host . ' port=' . $server->port . ' dbname=postgres');
ok( $b->wait_for(
		'SELECT last_error FROM converge.stat_peers',
		qr/replication is disabled.*converge.exchange is off/s),
	'a copy that does not exchange serves no peer');
$b->set('converge.peers', $peers);
is($b->sql('SELECT replica_id FROM converge.hints'), $before, 'no peer has heard of the test copy');

# Without that, it takes the place of the original; what b keeps for that stays, more than the log
# would hold.
$copy->sql('DELETE FROM t WHERE id = 8001');
$server->append_conf('postgresql.conf', "converge.exchange = on\n");
$server->reload;
ok($b->wait_for("SELECT replica_id <> '$before' FROM converge.hints"),
	'the copy connects once converge.exchange is on');
is( $b->sql(
		'SELECT replica_id FROM converge.former_members WHERE node_name = \'a\'
		ORDER BY since DESC LIMIT 1'
	),
	$before,
	'the original is remembered')
  if $b->wait_for("SELECT count(*) > 0 FROM converge.former_members WHERE replica_id = '$before'");
my $n = 0;
for my $segment (1 .. 9)
{
	my $current = $b->sql('SELECT log_segment FROM converge.node');
	my $next = ($current + 1) % 8;
	$b->sql(
		"INSERT INTO t SELECT i, (SELECT string_agg(md5(i::text || j), '')
		FROM generate_series(1, 30) j), '' FROM generate_series(10001 + $n, 11500 + $n) i"
	);
	$n += 1500;
	$b->server->restart if $segment == 5;
	# in the next one, or that is not empty yet
	$b->wait_for(
		"SELECT log_segment <> $current OR EXISTS (SELECT FROM converge.own_$next UNION ALL
		SELECT FROM converge.log_$next) FROM converge.node"
	);
}
ok($copy->wait_for('SELECT count(*) FROM t WHERE id > 10000', $n), 'the copy has all rows');
$server->stop;
$a->start;
$a->wait_ready;
$g->converged_ok('the original is back and gets all that was written meanwhile', 't');
is($a->sql('SELECT count(*) FROM t WHERE id > 10000'), $n, 'the original lacks no row');

# --- a wrong DELETE is undone with the rows that a copy has -----------------------------------
$a->sql('DELETE FROM t WHERE id <= 20');
$g->converged_ok('a wrong DELETE', 't');
append_to_file("$backup.rows", "$rows\n");
$a->sql("COPY t (id, v, w) FROM '$backup.rows'");
$g->converged_ok('rows of a copy that was started without the extension', 't');
is($_->sql($first_rows), $rows, 'deleted rows are back as they were on ' . $_->name) for $a, $b;

done_testing();
