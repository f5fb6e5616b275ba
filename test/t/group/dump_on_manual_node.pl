# A database that was loaded from a dump need not be one that is about to join.  Its users are
# locked out only while converge.join() fills its tables.
use strict;
use warnings;
use Converge;
use Test::More;

my $group = Converge->new_group(by_hand => 1);
my ($first, $second) = $group->nodes;
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump.sql';

$_->sql('CREATE ROLE clerk LOGIN') for $first, $second;
$first->sql(
	q{CREATE TABLE cache (k int); CREATE TABLE item (id int PRIMARY KEY
		CHECK (id <> 5 OR pg_advisory_xact_lock_shared(1) IS NOT NULL));
	ALTER TABLE item OWNER TO clerk; ALTER TABLE cache OWNER TO clerk;
	SELECT converge.replicate('item')});
my $clerk = bless { %$second, user => 'clerk' }, ref $second;

# Replaces all that the second node has by a dump of the first with this option.
sub load
{
	my ($option) = @_;
	$first->server->command_ok([ 'pg_dump', $option, '-f', $dump, '-d', $first->connstr ],
		"pg_dump $option");
	$second->sql(
		'DROP TABLE IF EXISTS item, cache; DROP EXTENSION pg_converge CASCADE;
		DROP SCHEMA IF EXISTS converge');
	$second->server->command_ok([ 'psql', '-Xq', '-f', $dump, '-d', $second->connstr ],
		'the dump is loaded');
	return $second->wait_ready;
}

load('--schema-only');
$clerk->runs_ok(q{SELECT converge.replicate('item')}, 'the owner replicates a table of a dump');

load('--schema-only');
$first->sql('INSERT INTO item SELECT generate_series(1, 10)');
my $gate = $second->server->background_psql($second->dbname);
$gate->query_safe('SELECT pg_advisory_lock(1)');
$second->sql("SELECT converge.join('${\ $first->name }', false)");
$second->wait_for(q{SELECT count(*) > 0 FROM pg_locks WHERE objid = 1 AND NOT granted}, 't')
  or die 'the copy has not reached the gate';
$clerk->fails_ok($_, '55000', qr/before it has joined/, "no answer from half a table: $_")
  for 'SELECT count(*) FROM item', 'COPY item TO STDOUT';
$gate->quit;
ok($second->happens('SELECT state FROM converge.stat_join', 'done'), 'the node joins');
is($clerk->sql('SELECT count(*) FROM item'), '10', 'then it answers');
$_->sql('DROP TABLE item') for $first, $second;
is($clerk->sql('SELECT converge.node_state(), count(*) FROM cache'),
	'member|0', 'it stays a member without a replicated table');

$first->sql(
	q{CREATE TABLE item (id int PRIMARY KEY); SELECT converge.replicate('item');
	INSERT INTO cache VALUES (1)});
load('--inserts');
is($clerk->sql('SELECT count(*) FROM cache'), '1', 'a full dump without COPY can be read');

done_testing();
