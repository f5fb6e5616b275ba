# converge.auto_join on servers whose installer has put a table and functions into each database.
use strict;
use warnings;
use Configured;
use Test::More;

my @both = qw(paris london);
my $servers = Configured->new(@both);
my ($paris, $london) = map { $servers->node($_) } @both;
my $headline = 'SELECT code, finding, what_to_do FROM converge.diagnostics LIMIT 1';
my $replace = 'CREATE OR REPLACE FUNCTION watch.bytes() RETURNS int LANGUAGE sql RETURN 1';

$_->sql(
	"CREATE SCHEMA watch; CREATE TABLE watch.pulse (server text PRIMARY KEY); $replace;
	INSERT INTO watch.pulse VALUES ('${\ $_->name }'); CREATE EXTENSION pg_converge"
) for $paris, $london;
$london->as_owner->sql('CREATE TABLE orders (id serial PRIMARY KEY, big bigserial)');
$servers->configure($_, \@both) for @both;
ok( $paris->happens($headline, qr/all have tables.*option schemas or exclude/s),
	'tables count that the group would replicate, and check() names the options');

$servers->configure('paris', \@both, auto_join_options => 'exclude=watch.pulse');
$paris->wait_for($headline, qr/waiting for node "london" to create the group/);
$servers->configure('london', \@both);
ok($london->happens($headline, qr/all have tables/),
	'a node without the option creates no group that the other could not join');
$servers->configure('london', \@both, auto_join_options => 'schemas=public id_shares=256');
ok($servers->await_group(@both), 'tables that the options leave out do not count');
is($paris->sql('SELECT "table" FROM converge.tables'), 'orders', 'the other tables are replicated');
is($_->sql('TABLE watch.pulse'), $_->name, $_->name . ' keeps its own rows') for $paris, $london;
is( $paris->sql(q{SELECT column_name, finding FROM converge.advise() WHERE finding ~ 'few ids'}),
	'id|sequence offsets leave each node few ids: about 8388607 for each of 256 offsets',
	'advise() says what many sequence offsets leave of a serial');

# --- a database that waits ------------------------------------------------------------------------
my $rome = $servers->add('rome');
$rome->sql("CREATE SCHEMA watch; $replace; CREATE EXTENSION pg_converge");
$servers->configure('rome', [ 'rome', 'oslo=host=/nowhere dbname=shop user=replicator' ]);
$rome->wait_for($headline, qr/^group_awaited/);
like(
	($rome->try($replace))[2],
	qr/^[^\n]*NOTICE:  command was run on this node only/,
	"a database that waits lets a superuser replace the installer's function");
$rome->fails_ok(
	$replace =~ s/bytes/other/r,
	'55000',
	qr/before this database has joined/,
	'it refuses a new function');

$servers->configure('rome', ['rome']);
ok($rome->happens($headline, qr/^no_peers.*Start another server with converge.auto_join/),
	'a group that is made by settings is told to add a node by settings');

done_testing();
