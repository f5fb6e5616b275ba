# join_group() on copies of a member's files: base backups, a promoted standby, a disk snapshot.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;
use PostgreSQL::Test::Cluster;

my $g = Converge->new_group(
	names => ['paris'],
	conf => "wal_level = replica\nmax_wal_senders = 4\nhot_standby = on\n");
my $paris = $g->node('paris');
$g->migrate(
	'CREATE TABLE t (id serial PRIMARY KEY, node text, n int DEFAULT 0); CREATE SEQUENCE ticket');
$paris->sql(
	"INSERT INTO t (node) SELECT 'paris' FROM generate_series(1, 100); SELECT nextval('ticket')");

sub address { my ($node) = @_; return $node->conninfo . ' user=replicator' }

sub join_call
{
	my ($node, $member, $name) = @_;
	return sprintf "SELECT converge.join_group('%s', '%s', '%s', ddl => true)",
	  $name // $node->name, address($node), address($member);
}

# A server that is not started yet.
sub copy_of
{
	my ($original, $name, %options) = @_;
	my $server = PostgreSQL::Test::Cluster->new($name);
	$original->server->backup($name);
	$server->init_from_backup($original->server, $name, %options);
	return Converge::Node->new($name, $server, 'postgres');
}

sub count_in
{
	my ($node) = @_;
	$g->{nodes}{ $node->name } = $node;
	push @{ $g->{names} }, $node->name;
	return;
}

sub retire
{
	my ($node) = @_;
	$node->sql('SELECT converge.leave_group()');
	$node->server->stop;
	$g->{names} = [ grep { $_ ne $node->name } $g->names ];
	return;
}

sub insert
{
	my ($node) = @_;
	return $node->sql("INSERT INTO t (node) VALUES ('${\ $node->name }') RETURNING id");
}

my $identity = 'SELECT replica_id FROM converge.node_info()';
my $ticket = $paris->sql("SELECT nextval('ticket')");

# --- a base backup of the only node ---------------------------------------------------------------
my $london = copy_of($paris, 'london');
$paris->sql('DELETE FROM t WHERE id = 1; UPDATE t SET n = 1');
$g->migrate('ALTER TABLE t ADD later text');
$london->start;
$london->wait_ready;
$london->fails_ok(
	join_call($london, $london),
	'55000',
	qr/leads to this database/,
	'a copy cannot join through itself');
is( $london->sql(
		join_call($london, $paris)
		  . ";\nSELECT count(*), sum(n), count(later), current_setting('converge.node_name') FROM t"
	),
	"\n99|99|0|london",
	'a base backup joins, and has what was written since when the call returns');
is( $london->sql(
		'SELECT (SELECT count(*) FROM converge.stat_join) +
		(SELECT count(*) FROM converge.stat_resync)'
	),
	0,
	'no rows were copied');
count_in($london);
is(insert($london) % 16, 2, 'a joined base backup has a sequence offset of its own');
like(
	($london->try(join_call($london, $paris)))[2],
	qr/has already joined/,
	'the call can be repeated');

$paris->fails_ok(
	join_call($paris, $london, 'rome'),
	'55000',
	qr/is or was node "paris"/,
	'the original is no copy');
$london->fails_ok(
	join_call($london, $paris, 'rome'),
	'55000',
	qr/is or was node "london"/,
	'a joined node is no copy any more');

# --- a standby that is promoted, beside writes, and joins through another node --------------------
my $tokyo = copy_of($paris, 'tokyo', has_streaming => 1);
$tokyo->start;
insert($_) for $paris, $london;
$tokyo->server->promote;
$tokyo->wait_ready;
$london->wait_for('SELECT count(*) FROM converge.duplicate_nodes()', 1);
my $session = $tokyo->server->background_psql('postgres');
$session->query_safe("EXPLAIN INSERT INTO t (node) VALUES ('tokyo')");
my $id = insert($paris);
$tokyo->fails_ok(
	join_call($tokyo, $paris, 'london'),
	'55000',
	qr/needs a new name/,
	"a copy cannot take another member's name");
$tokyo->runs_ok(join_call($tokyo, $london), 'a promoted standby joins');
count_in($tokyo);
is( $session->query_safe(
		"INSERT INTO t (node) VALUES ('tokyo')
		RETURNING id % 16, current_setting('converge.node_name')"
	),
	'3|tokyo',
	'a session that was open goes on as the new node');
$session->quit;
$g->converged_ok('three nodes', 't');
is($paris->sql($identity), 'paris', 'the original has kept its replica id');
is(insert($paris), $id + 16, 'the ids of the original go on without a jump');
is( $paris->sql("SELECT nextval('ticket')"),
	$ticket + 16,
	'an idle sequence of the original goes on without a jump');
is($london->sql('SELECT count(*) FROM converge.former_members'),
	0, 'no copy was ever taken for the original');
$_->wait_for("SELECT count(*) FROM converge.check() WHERE level = 'fail'", 0) for $g->nodes;
retire($tokyo);

# --- an old copy that is started while the original is down ---------------------------------------
my $oslo = copy_of($paris, 'oslo');
$paris->sql('DELETE FROM t WHERE id % 3 = 0');
$g->migrate('UPDATE t SET later = id; ALTER TABLE t ALTER later TYPE int USING later::int');
$g->converged_ok('the group goes on', 't');
cut_log($paris, $london);
$paris->server->stop;
$oslo->server->append_conf('postgresql.conf', "converge.exchange = off\n");
$oslo->start;
$oslo->fails_ok(
	join_call($oslo, $london),
	'55000',
	qr/cannot finish joining while converge.exchange is off/,
	'with converge.exchange off a copy only gets its name');
$oslo->fails_ok(
	"INSERT INTO t (node) VALUES ('oslo')",
	'55000',
	qr/before it has joined/,
	'a copy that has not joined takes no writes');
$oslo->server->append_conf('postgresql.conf', "converge.exchange = on\n");
$oslo->server->stop('immediate');
$oslo->start;
$oslo->runs_ok(
	join_call($oslo, $london) =~ s/\)$/, id_share => 9)/r,
	'a copy joins with converge.exchange on, and after a crash');
is($oslo->plain_content('t'), $london->plain_content('t'),
	'the old copy has caught up by a resync');
count_in($oslo);
insert($oslo);
$paris->start;
$paris->wait_ready;
$g->converged_ok('the original is back', 't');
is($paris->sql($identity), 'paris', 'the original returns with its own identity');
retire($oslo);

# --- a snapshot of the whole disk, by which the copy does not notice that it is one ---------------
my $rome = copy_of($london, 'rome');
$rome->server->append_conf('postgresql.conf', "shared_preload_libraries = ''\n");
$rome->start;
$rome->sql('UPDATE converge.node SET file_id = '
	  . (stat $rome->server->data_dir . '/global/pg_control')[1]);
$rome->server->append_conf('postgresql.conf', "shared_preload_libraries = 'pg_converge'\n");
$rome->server->restart;
$rome->wait_ready;
my $london_is = $london->sql($identity);
is($rome->sql($identity), $london_is, "a snapshot has the original's replica id");
insert($london);
$rome->runs_ok(join_call($rome, $paris), 'a disk snapshot joins');
count_in($rome);
insert($_) for $g->nodes;
$g->converged_ok('all nodes write', 't');
is($london->sql($identity), $london_is, 'the original of the snapshot keeps its identity');

done_testing();
