# What a test copy or a removed node writes reaches the group only by an explicit call.
use strict;
use warnings;
use Configured;
use Converge;
use Test::More;

my @both = qw(paris london);
my $servers = Configured->new(@both);
my ($paris, $london) = map { $servers->node($_) } @both;
$paris->as_owner->sql(
	q{CREATE TABLE t (id serial PRIMARY KEY, v text); INSERT INTO t (v) VALUES ('real');
	CREATE TABLE keyless (v text)});
$servers->configure($_, \@both) for @both;
$_->sql('CREATE EXTENSION pg_converge') for $paris, $london;
$servers->group(@both);

my $findings = q{SELECT string_agg(c::text, ' ') FROM converge.check() c};
my $values = q{SELECT string_agg(DISTINCT v, ',') FROM t};
my $detach = 'SELECT converge.detach_copy()';

# The backup has a write that no peer has fetched.
$paris->server->stop;
$london->sql(q{INSERT INTO t (v) VALUES ('real')});
$london->server->stop;
$london->server->backup_fs_cold('copy');
$_->start for $paris, $london;
$paris->wait_for('SELECT count(*) FROM t', 2);
$servers->await_group(@both);

# Returns a copy of london, not yet started.  A snapshot does not notice that it is a copy.
sub copy
{
	my ($name, $is_snapshot) = @_;
	my $server = $servers->{$name} = PostgreSQL::Test::Cluster->new($name);
	$server->init_from_backup($london->server, 'copy');
	my $node = $servers->node($name);
	return $node if !$is_snapshot;
	$server->append_conf('postgresql.conf', "shared_preload_libraries = ''");
	$server->start;
	$node->sql(
		'UPDATE converge.node SET file_id = ' . (stat $server->data_dir . '/global/pg_control')[1]);
	$server->stop;
	$server->append_conf('postgresql.conf', "shared_preload_libraries = 'pg_converge'");
	return $node;
}

sub join_call
{
	my ($name, $member) = @_;
	return sprintf q{SELECT converge.join_group('%s', '%s', '%s', ddl => true)}, $name,
	  map { $servers->address($_) } $name, $member;
}

my $new = $servers->add('new');
$new->sql('CREATE EXTENSION pg_converge');
$london->fails_ok($detach, '55000', qr/itself, and not a copy/, 'a member is not detached');
$new->fails_ok($detach, '55000', qr/not a physical copy/, 'a new database is not detached');

for my $kind (qw(backup snapshot))
{
	my $test = copy($kind, $kind eq 'snapshot');
	$test->start;
	ok($test->happens($findings, qr/detach_copy/), "the hint for a $kind names detach_copy()");
	$test->sql(q{UPDATE t SET v = 'test'});
	$test->wait_for('SELECT count(*) > 0 FROM converge.refusals');
	$new->fails_ok(join_call('new', $kind), '55000', qr/admits no node/, "a $kind admits no node");
	$servers->configure($kind, [ $kind, 'paris' ]);
	$test->server->restart if $kind eq 'backup';
	ok($test->happens($findings, qr/has not accepted/), "a $kind with writes does not join");

	my $session = $test->server->background_psql('shop');
	$session->query_safe(q{INSERT INTO t (v) VALUES ('test')});
	$test->sql("$detach;\n$detach");
	is($session->query_safe(q{INSERT INTO t (v) VALUES ('test') RETURNING v}),
		'test', "an open session goes on in a detached $kind");
	$session->quit;
	$test->server->restart;
	$test->as_owner->runs_ok(
		q{INSERT INTO keyless VALUES ('a'); UPDATE keyless SET v = 'b'; DELETE FROM t WHERE id = 1;
		ALTER TABLE t ADD w int; CREATE TABLE u (id serial); INSERT INTO u DEFAULT VALUES;
		TRUNCATE t; DROP TABLE keyless}, "a detached $kind takes writes and migrations");
	like($test->sql($findings), qr/detached copy/, "check() knows a detached $kind");
	$test->fails_ok(
		join_call($kind, 'paris'),
		'55000',
		qr/does not replicate/,
		"a detached $kind cannot join");
	$test->server->stop;

	my $clone = copy("${kind}_clone", $kind eq 'snapshot');
	$clone->start;
	$clone->wait_for($findings, qr/detach_copy/);
	$servers->configure($clone->name, [ $clone->name, 'paris' ]);
	ok($servers->await_group(@both, $clone->name), "a $kind without writes joins");
	$clone->wait_joined;
	$clone->sql('SELECT converge.leave_group()');
	$clone->server->stop;
	$servers->await_group(@both);
}
is($paris->sql($values), 'real', 'no experiment has reached the group');

# --- a database that has a node as its template ---------------------------------------------------
$servers->node('london', 'postgres')->sql('CREATE DATABASE staging TEMPLATE shop');
$servers->configure('london', \@both, auto_join => 'off');
my $staging = $servers->node('london', 'staging');
like(
	$staging->sql("UPDATE t SET v = 'test'; $findings"),
	qr/made with CREATE DATABASE, so it does not replicate/,
	'a template copy is no node when converge.auto_join is turned off');
$staging->runs_ok($detach, 'a template copy can be detached');

# --- a removed node -------------------------------------------------------------------------------
$london->sql(q{SELECT converge.peer_pause('paris')});
$london->server->stop;
$paris->wait_for(q{SELECT state FROM converge.nodes WHERE node_name = 'london'}, 'unreachable');
$paris->sql(q{SELECT converge.forget_peer('london')});
$london->start;
$london->sql(q{UPDATE t SET v = 'removed'});
$new->fails_ok(
	join_call('new', 'london'),
	'55000',
	qr/was removed/,
	'nobody joins through a node that has not heard of its removal');
$london->sql(q{SELECT converge.peer_resume('paris')});
$london->wait_for('SELECT bool_or(removed) FROM converge.refusals');
$london->fails_ok(
	q{UPDATE t SET v = 'lost'},
	'55000',
	qr/was removed/,
	'a node that has heard of its removal confirms no write');
$servers->create_database('new');
$new->sql('CREATE EXTENSION pg_converge');
$new->fails_ok(
	join_call('new', 'london'),
	'55000',
	qr/admits no node/,
	'a node that has heard of its removal admits nobody');
$servers->configure('new', [qw(london paris new)]);
$servers->await_group(qw(paris new));
is($new->sql($values), 'real', 'a new node passes over a removed one in its list');
$london->runs_ok($detach, 'a removed node can be detached');

done_testing();
