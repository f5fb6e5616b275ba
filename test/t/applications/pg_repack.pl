# pg_repack rebuilds the tables of one node while all nodes write to them, and nothing is lost.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($a, $b) = $g->nodes;
plan skip_all => 'there is no pg_repack'
  unless -e $a->server->config_data('--pkglibdir') . '/pg_repack.so';

# With this consent even a superuser's new tables would be sent.
for my $node ($a, $b)
{
	$node->sql('SET converge.replicate_ddl = off; CREATE EXTENSION pg_repack');
	$node->set('converge.accept_superuser_ddl', 'on');
}
$g->all(<<'SQL');
CREATE TABLE item (id int PRIMARY KEY, code text UNIQUE, old int,
	hits converge.pncounter NOT NULL DEFAULT 0, stock int NOT NULL DEFAULT 0, seen bool);
ALTER TABLE item DROP COLUMN old;
CREATE TABLE sale (id int PRIMARY KEY, v text) PARTITION BY HASH (id);
CREATE TABLE sale_0 PARTITION OF sale FOR VALUES WITH (MODULUS 1, REMAINDER 0);
CREATE TABLE keyless (v int);
CREATE FUNCTION see() RETURNS trigger
	LANGUAGE plpgsql AS 'BEGIN UPDATE item SET seen = true WHERE id = NEW.id; RETURN NULL; END';
CREATE TRIGGER see AFTER INSERT ON item FOR EACH ROW WHEN (NEW.id = 3) EXECUTE FUNCTION see();
SELECT converge.set_strategy('item', 'stock', 'counter')
SQL
$a->sql(
	q{INSERT INTO item (id, code) SELECT i, 'c' || i FROM generate_series(1, 20) i;
	INSERT INTO sale VALUES (1); INSERT INTO keyless VALUES (1)}
);
my @tables = qw(item sale keyless);
$g->wait_converged(@tables);

sub start_repack
{
	my @options = @_;
	my $run = { said => '' };
	local $ENV{PGAPPNAME} = 'pg_repack';
	$run->{harness} = IPC::Run::start(
		[ 'pg_repack', '-h', $a->server->host, '-p', $a->server->port, '-d', $a->dbname, @options ],
		'<', \undef, '>&', \$run->{said});
	return $run;
}

sub repack_ok
{
	my ($run, $what) = @_;
	return ok($run->{harness}->finish && $run->{said} !~ /WARNING|ERROR/, $what)
	  || diag $run->{said};
}

# pg_repack copies the table, and then waits for older transactions.
sub while_repacking
{
	my ($work) = @_;
	my $older = $a->server->background_psql($a->dbname);
	$older->query_safe('BEGIN; SELECT 1');
	my $run = start_repack('-t', 'item');
	$a->wait_for(q{SELECT to_regclass('repack.table_' || 'item'::regclass::oid) IS NOT NULL});
	$work->();
	my $rows = 'SELECT i::text FROM item i ORDER BY id';
	my $before = $a->sql($rows);
	$older->quit;
	repack_ok($run, 'pg_repack ends');
	return is($a->sql($rows), $before, 'the new table has the rows of the old one');
}

my $files = q{SELECT string_agg(relfilenode::text, ' ' ORDER BY oid) FROM pg_class
	WHERE relkind = 'r' AND relnamespace = '%s'::regnamespace};
my $commands = 'SELECT count(*) FROM converge.commands';
my $sent = $a->sql($commands);

# --- the whole database ---------------------------------------------------------------------------
my ($ours, $users) = map { $a->sql(sprintf $files, $_) } qw(converge public);
my $run = start_repack('--jobs', 2);
repack_ok($run, 'the whole database is repacked');
is( join(' ', $run->{said} =~ /repacking table "(.*)"/g),
	'public.item public.sale_0',
	'pg_repack takes the tables of users that have a key');
isnt($a->sql(sprintf $files, 'public'), $users, 'repacked tables have new files');
is($a->sql(sprintf $files, 'converge'), $ours, 'our own tables keep their files');
repack_ok(start_repack('--only-indexes', '-t', 'item'), 'indexes alone are repacked');

$run = start_repack('-t', 'converge.progress');
ok(!$run->{harness}->finish && $run->{said} =~ /cannot repack table "converge.progress"/,
	'a table of ours is refused if it is named')
  or diag $run->{said};

# --- writes meanwhile -----------------------------------------------------------------------------
while_repacking(
	sub {
		$b->sql(
			q{INSERT INTO item (id, code) SELECT i, 'c' || i FROM generate_series(101, 200) i;
			UPDATE item SET hits = hits + 1, stock = stock + 2 WHERE id <= 5;
			DELETE FROM item WHERE id = 20}
		);
		$g->wait_converged('item');

		$a->sql('UPDATE item SET hits = 7, stock = stock + 1 WHERE id = 1');

		# we write a row a second time to carry on the counter of one that its statement has deleted
		my $replace =
			'WITH gone AS (DELETE FROM item WHERE id IN (%s) '
		  . 'RETURNING id, code) INSERT INTO item (id, code, hits) SELECT id, code, 3 FROM gone';
		$a->sql(sprintf "$replace; BEGIN; $replace; SAVEPOINT s; $replace; ROLLBACK TO s; COMMIT",
			'2, 3', '4', '4, 5');

		# the later row is quarantined, and a new one with its key is written twice as well
		$g->pause;
		$b->sql(q{INSERT INTO item (id, code) VALUES (301, 'same')});
		$a->sql(q{INSERT INTO item (id, code, hits) VALUES (302, 'same', 5)});
		$g->resume;
		$a->wait_for(q{SELECT id FROM item WHERE code = 'same'}, '301');
		$a->sql(q{INSERT INTO item (id, code, hits) VALUES (302, 'other', 1)});
		$g->wait_converged('item');
	});
$_->sql('UPDATE item SET hits = hits + 1, stock = stock + 1') for $a, $b;
$g->converged_ok('replication goes on', @tables);
is($a->sql($commands), $sent, 'none of the commands of pg_repack was sent');

# --- a resync removes rows meanwhile --------------------------------------------------------------
$a->pause('b');
$a->server->stop;
$a->server->backup_fs_cold('old');
$a->start;
$a->wait_ready;
$a->resume('b');
$b->sql('DELETE FROM item WHERE id = 19');
$g->wait_converged('item');
$b->wait_for('SELECT count(*) FROM converge.tombstones', 0);
$a->server->stop;
cut_log($b);
my $restored = PostgreSQL::Test::Cluster->new('restored');
$restored->init_from_backup($a->server, 'old');
$restored->start;
$a = $g->{nodes}{a} = Converge::Node->new('a', $restored, $a->dbname);
$a->wait_ready;
$g->set_peers('b', 'a');
while_repacking(
	sub {
		$a->resume('b');
		$a->wait_for('SELECT count(*) FROM item WHERE id = 19', '0');
		$g->wait_converged('item');
	});

# --- a node joins meanwhile -----------------------------------------------------------------------
my $server = Converge::new_server('c');
$server->start;
Converge::create_roles($server);
my $c = Converge::Node->new('c', $server, $a->dbname);
while_repacking(
	sub {
		$c->sql(
			sprintf q{ALTER DATABASE %s OWNER TO %s; CREATE EXTENSION pg_converge;
				SELECT converge.join_group('c', '%s user=replicator', '%s user=replicator',
				ddl => true)},
			$c->dbname, $Converge::owner, $c->conninfo, $a->conninfo);
	});
is($c->sql(q{SELECT count(*) FROM pg_trigger WHERE tgname = 'repack_trigger'}),
	0, 'a node that has joined meanwhile lacks the trigger');
$c->sql(q{INSERT INTO item (id) VALUES (400)});
ok( $a->wait_for('SELECT count(*) FROM item WHERE id = 400', '1'),
	'a node that has joined during pg_repack can write');

done_testing();
