# One check of each feature with which a group is run, on nodes that are set up as in the README:
# two hubs, a shop behind NAT, and a witness.  The details are left to the long files.
use strict;
use warnings;
use Configured;
use PostgreSQL::Test::Utils;
use Test::More;

my @hubs = qw(east west);
my $servers = Configured->new(@hubs, 'shop');
my ($east, $west, $shop) = map { $servers->node($_) } @hubs, 'shop';
my $inbound = 'shop=inbound user=courier';
$east->as_owner->sql(
	q{CREATE TABLE t (id serial PRIMARY KEY, word text); INSERT INTO t (word) VALUES ('first');
	ALTER TABLE t ALTER word SET (n_distinct = -0.5)});
$servers->configure($_, [ @hubs, $inbound ], auto_join_options => 'id_shares=256') for @hubs;
$servers->configure(
	'shop',
	[ $inbound, map { "$_=" . $servers->address($_, 'courier') } @hubs ],
	auto_join_options => 'id_share=256 join_only');
$_->sql('CREATE ROLE courier LOGIN; CREATE EXTENSION pg_converge') for $east, $west, $shop;
my $g = $servers->group(@hubs, 'shop');

$shop->sql(q{INSERT INTO t (word) VALUES ('healthy')});
ok( $west->happens(q{SELECT id % 256 FROM t WHERE word = 'healthy'}, '0'),
	'a node behind NAT writes, with the last of 256 sequence offsets');
like($west->sql(q{SELECT attoptions FROM pg_attribute WHERE attrelid = 't'::regclass}),
	qr/n_distinct=-0.5/, 'a join copies the options of a column');

# --- monitoring -----------------------------------------------------------------------------------
ok($east->happens(q{SELECT state FROM converge.sync_verdict('1s')}, 'converged'),
	'sync_verdict() says that the nodes are in sync');
is($east->sql('SELECT node_name, log_bytes > 0 FROM converge.stat_node'),
	'east|t', 'stat_node has the size of the change log');
ok( $east->happens(
		q{SELECT entries > 0, converge.staleness_probability('1 day')
		FROM converge.stat_convergence WHERE origin = 'shop'}, 't|0'),
	'the time that changes take is measured');
is( $east->sql(
		q{SELECT FROM converge.stat_reset();
		SELECT entries FROM converge.stat_convergence WHERE origin = 'shop'}),
	0,
	'stat_reset() forgets those measurements');
is($east->sql(q{SELECT converge.estimate_convergence(5, 'chain', '2s', '0')}),
	'00:00:08', 'a change is estimated to take a round trip for each hop');
my $help = $east->sql('SELECT name FROM converge.help');
like($help, qr/^\Q$_\E$/m, "converge.help names $_") for qw{check() auto_join merged_text erase()};

my $heartbeats = q{extract(epoch FROM clock_timestamp()) * 2};
my $traffic =
  "SELECT bytes, sent_bytes, $heartbeats FROM converge.stat_traffic WHERE peer = 'west'";
my $is_quiet = sub {
	my @before = split /\|/, $east->sql($traffic);
	$east->wait_for("SELECT $heartbeats > $before[2] + 3");
	my ($in, $out, $beats) = map { $_ - shift @before } split /\|/, $east->sql($traffic);
	return $in > 0 && $out > 0 && ($in + $out) / $beats < 450;
};
ok(Converge::wait_until('the link is quiet', $is_quiet),
	'an idle link carries a few hundred bytes in a heartbeat, which stat_traffic counts');

$west->sql('ALTER ROLE courier NOLOGIN');
$shop->server->reload;
my $refusing = q{SELECT subject FROM converge.diagnostics WHERE code = 'login_refused'};
ok($shop->happens($refusing, 'peer west'), 'check() notices that a new login would fail');
$west->sql('ALTER ROLE courier LOGIN');

# --- a link that is stuck -------------------------------------------------------------------------
my $here = 'SET converge.replicate_ddl = off';
$west->pause('shop');
$west->sql(
	qq{$here; CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql
		AS 'BEGIN RAISE ''no''; END';
	CREATE TRIGGER refuse AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION refuse();
	ALTER TABLE t ENABLE ALWAYS TRIGGER refuse});
$east->sql(q{INSERT INTO t (word) VALUES ('late')});
$west->wait_for('SELECT count(*) FROM converge.stuck_entries', '1');
is($west->sql(q{SELECT converge.quarantine_stuck('east')}), 1, 'a change that fails is set aside');
is($west->sql('SELECT "table" FROM converge.quarantined_changes'),
	'public.t', 'quarantined_changes lists it');
$west->sql("$here; DROP FUNCTION refuse CASCADE; SELECT converge.retry_quarantined()");
$west->resume('shop');
$g->converged_ok('when the change that was set aside is retried', 't');

# --- a node that is away, and whose disk changes a row --------------------------------------------
my $file = $west->server->data_dir . '/' . $west->sql(q{SELECT pg_relation_filepath('t')});
$east->set('converge.max_absence', '14d');
$west->server->stop;
ok( $east->happens(
		'SELECT node_name, due_at - last_seen FROM converge.nodes_away()',
		'west|14 days'),
	'nodes_away() says when an offline node is due');
is(($east->as_owner->try('CREATE TABLE note (id int PRIMARY KEY, body text)'))[2],
	'', 'a migration does not warn of a node that may be away');

# with checksums, the server would refuse the page
run_log([ 'pg_checksums', '--disable', $west->server->data_dir ]);
my $bytes = slurp_file($file) =~ s/healthy/damaged/gr;
unlink $file;
append_to_file($file, $bytes);
$west->server->append_conf('postgresql.conf',
	"converge.compare_interval = '1s'\nconverge.auto_repair = off");
$west->start;
ok( $west->happens(
		q{SELECT differences > 0 FROM converge.stat_compare
		WHERE "table" IN (SELECT "table" FROM converge.differences)}),
	'the daily comparison finds a damaged row');
$west->set('converge.auto_repair', 'on');
ok($west->happens('SELECT word FROM t WHERE id % 256 = 0', 'healthy'), 'a majority mends that row');
$west->set('converge.compare_interval', 0);
$west->sql(
	q{SET converge.always_capture = off; SET session_replication_role = replica;
	DELETE FROM t WHERE word = 'first'});
is($west->sql(q{SELECT converge.refill('t', 'east'); SELECT min(word) FROM t}),
	"1\nfirst", 'refill() copies a missing row from a peer');

# --- few links ------------------------------------------------------------------------------------
$east->sql(q{INSERT INTO note VALUES (1, '')});
$g->wait_converged;
$g->pause;
$_->sql("UPDATE note SET body = '${\ $_->name }'") for $east, $west;
$g->resume;
$g->wait_converged;

is($shop->sql('SHOW converge.fanout'), -1, 'a new group takes a fan-out when it is large');
$shop->set('converge.fanout', 1);
my $states = q{SELECT string_agg(state, ',' ORDER BY state) FROM converge.stat_peers};
ok($shop->happens($states, 'streaming,unlinked'), 'with a fan-out of 1, a node keeps one link');
my ($hub, $spare) = map { $g->node($_) } split /\n/,
  $shop->sql('SELECT name FROM converge.stat_peers ORDER BY state');
ok($hub->happens(q{SELECT count(*) FROM pg_stat_activity WHERE usename = 'courier'}, '2'),
	'an idle shop takes two connections of its hub');
ok($hub->happens(q{SELECT regexp_count(converge.report(), '<path class="link')}, '2'),
	'report() draws the two links of the group');
$shop->sql(q{SET converge.write_consistency = 'all'; INSERT INTO note VALUES (2, 'all')});
is($spare->sql('SELECT body FROM note WHERE id = 2'),
	'all', 'a commit at level all waits for a node without a link');

my $open = 'SELECT count(*) FROM converge.losses WHERE NOT acknowledged AND column_name = $$body$$';
is($spare->sql($open), 1, 'a node reports an overwritten value');
$shop->sql('SELECT FROM converge.acknowledge()');
my $has_heard =
  sub { $_->sql('SELECT FROM converge.check()') for $hub, $spare; !$spare->sql($open) };
ok( Converge::wait_until('the loss is acknowledged', $has_heard),
	'an acknowledgment reaches a node without a link');

$hub->server->stop;
$shop->sql(q{INSERT INTO note VALUES (3, 'spare')});
ok($spare->happens('SELECT body FROM note WHERE id = 3', 'spare'), 'a link that fails is replaced');
$hub->start;
$g->converged_ok('when the hub is back', qw(t note));

# --- a restore ------------------------------------------------------------------------------------
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';
system_or_bail(qw(pg_dump -Fc -f), $dump, '-d', $east->connstr);
my (undef, $refusal) = run_command([ qw(pg_restore --clean -d), $east->connstr, $dump ]);
like(
	$refusal,
	qr/cannot restore this dump here/,
	'a restore that would stay on one node is refused');
system_or_bail(qw(pg_dump -Fc -t note -f), $dump, '-d', $east->connstr);
$east->sql('DELETE FROM note');
system_or_bail(qw(pg_restore --clean -1 -d), $east->as_owner->connstr, $dump);
ok($west->happens('SELECT body FROM note WHERE id = 2', 'all'), 'the owner restores on all nodes');

# --- the change log -------------------------------------------------------------------------------
$east->set('converge.log_segment_size', '1MB');
$east->sql(
	q{INSERT INTO note SELECT 9, string_agg(md5(i::text), '') FROM generate_series(1, 80000) i});
ok($east->happens('SELECT log_segment > 0 FROM converge.node'), 'a full segment is left');
$east->sql('DELETE FROM note WHERE id = 9');

# --- nodes that go and come -----------------------------------------------------------------------
$shop->sql('SELECT converge.leave_group()');
ok($servers->await_group(@hubs), 'a node leaves the group');
$shop->runs_ok("SELECT converge.detach_copy();\nDELETE FROM t", 'a detached database takes writes');
$shop->server->stop;

my $witness = $servers->add('witness');
$servers->configure('witness', ['witness'], auto_join_options => 'join_only');
$witness->sql('CREATE EXTENSION pg_converge');
ok($witness->happens('SELECT finding FROM converge.check()', qr/has the option join_only/),
	'with join_only, a node that is alone creates no group');
$servers->configure('witness', [ @hubs, 'witness' ], auto_join_options => 'witness');
$servers->await_group(@hubs, 'witness');
$east->wait_for('SELECT count(*) FROM converge.nodes WHERE voter', '3');
$west->server->stop;
ok( $east->happens(q{SELECT converge.lease('job', '1 min')}),
	'with a witness, one of two nodes has a majority');
is($witness->sql(q{SELECT to_regclass('t')}), '', 'a witness has no tables');

$east->server->append_conf('postgresql.conf', "converge.auto_join_options = 'join_only=maybe'");
like(
	$east->sql(q{SELECT finding FROM converge.diagnostics WHERE code = 'setting_rejected'}),
	qr/"join_only" must be on or off/,
	'a rejected setting is a finding');

$east->set('converge.ready', 'off');
is($east->sql('SELECT converge.ready()'), 'f', 'a node can be taken out of a load balancer');

done_testing();
