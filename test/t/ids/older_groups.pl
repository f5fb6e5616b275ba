# A group of 0.4.0 without replicated DDL is upgraded, and its sequences need no call.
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

my $table = 'CREATE TABLE tens (id int GENERATED ALWAYS AS IDENTITY (INCREMENT 10) PRIMARY KEY)';
like(
	($_->try($table))[2],
	qr/increment of .*tens_id_seq.* 10 to 16/,
	'0.4.0 changes an increment on ' . $_->name) for $g->nodes;
my $insert = 'INSERT INTO orders DEFAULT VALUES; INSERT INTO tens DEFAULT VALUES';
$g->all($insert);

Release::install($g->nodes);
my $session = $paris->server->background_psql('paris');
$session->query_safe("PREPARE p AS SELECT nextval('pooled'::text)");
$_->sql('ALTER EXTENSION pg_converge UPDATE') for $g->nodes;
$_->wait_ready for $g->nodes;
$g->all($insert);
$g->converged_ok('after the upgrade', qw(orders tens));
is($london->sql('SELECT count(*) FROM orders; SELECT count(*) FROM tens'),
	"4\n4", 'no id is given out twice');
ok( $paris->wait_for(
		q{SELECT count(*) > 0 FROM converge.sequence_marks WHERE share = 2 AND sequence ~ 'invoice'}
	),
	'positions travel without a write');
is($session->query_safe('EXECUTE p'), '8801', 'a prepared statement follows the update');
$session->quit;
is(draw('pooled'), '9601 8051', 'blocks go on after those of all nodes');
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
