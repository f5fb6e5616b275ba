# A group of 0.4.0 without replicated DDL is updated node by node, and its sequences need no call.
use strict;
use warnings;
use Group;
use Release;
use Test::More;

my $built = Converge::built_release('0.4.0');
my $g = bless { names => [], nodes => {} }, 'Group';
for my $name (qw(paris london))
{
	$g->{server} =
	  Converge::new_server($name, cluster => { install_path => Release::copy($built) });
	$g->server->start;
	$g->server->safe_psql('postgres', 'CREATE ROLE replicator LOGIN');
	$g->database($name);
}
my ($paris, $london) = map { $g->node($_) } qw(paris london);

sub new_library
{
	my ($node) = @_;
	$node->server->stop;
	Release::update($node);
	$node->start;
	return $node->wait_ready;
}

sub draw
{
	my ($name) = @_;
	return join ' ', map { $_->sql("SELECT nextval('$name')") } $paris, $london;
}

$paris->sql(
	'CREATE TABLE orders (id serial PRIMARY KEY); CREATE SEQUENCE invoice;
	CREATE SEQUENCE pooled INCREMENT 50'
);
$g->create('paris');
$g->join('london', 'paris');
$london->sql(
	"SELECT setval('invoice', 90000000), setval('pooled', 8001); SELECT nextval('invoice')");

new_library($paris);
is( $paris->sql(
		"SELECT setval('orders_id_seq', 100); INSERT INTO orders DEFAULT VALUES RETURNING id"),
	"100\n113",
	'setval() works with the old SQL objects');
my $session = $paris->server->background_psql('paris');
$session->query_safe("PREPARE p AS SELECT nextval('pooled'::text); EXECUTE p");
$paris->sql('ALTER EXTENSION pg_converge UPDATE');
is($session->query_safe('EXECUTE p'), '801', 'a prepared statement follows the update');
$session->quit;
my $table = 'CREATE TABLE tens (id int GENERATED ALWAYS AS IDENTITY (INCREMENT 10) PRIMARY KEY)';
like(
	($_->try($table))[2],
	qr/increment of sequence public.tens_id_seq changes from 10 to 16/,
	$_->name . ' divides as 0.4.0 does') for $g->nodes;
$g->all('INSERT INTO orders DEFAULT VALUES; INSERT INTO tens DEFAULT VALUES');
$g->converged_ok('the releases work together', qw(orders tens));

new_library($london);
$london->sql('ALTER EXTENSION pg_converge UPDATE');
ok( $paris->wait_for(
		q{SELECT count(*) > 0 FROM converge.sequence_marks WHERE share = 2 AND sequence ~ 'invoice'}
	),
	'positions travel without a write');
is(draw('pooled'), '8801 8051', 'blocks go on after those of all nodes');
is($london->sql("SELECT max(start_value) FROM pg_sequences"), '1', 'definitions are equal again');

$paris->sql("CREATE SEQUENCE later; SELECT setval('later', 1000)");
$paris->wait_synced;
$london->sql('CREATE SEQUENCE later');
is(draw('later'), '1009 1010', 'a node that is migrated later follows setval()');

$g->server->safe_psql('postgres', 'DROP DATABASE london WITH (FORCE)');
$g->database('london');
$g->join('london', 'paris');
cmp_ok($london->sql("SELECT nextval('invoice')"),
	'>', 90000002, 'a node that joins again goes on after what it drew with 0.4.0');

done_testing();
