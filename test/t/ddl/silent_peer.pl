# A migration does not wait for a peer that is known to be silent.  It would hold the writers of
# the healthy nodes meanwhile.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b frozen)]);
my ($a, $b, $frozen) = $g->nodes;
$g->all('CREATE TABLE orders (id int PRIMARY KEY, code int NOT NULL)');

# The kernel still accepts its connections, but nobody answers on them.
my @processes = (
	$frozen->server->{_pid},
	split /\n/, $frozen->sql('SELECT pid FROM pg_stat_activity WHERE pid <> pg_backend_pid()'));
Pace::freeze($_) for @processes;
END { Pace::thaw($_) for @processes }
$a->wait_for(q{SELECT state FROM converge.nodes WHERE node_name = 'frozen'}, 'unreachable');

# One attempt to connect would outlast the statement's time limit.
my ($rc, undef, $said) = $a->try(
	"SET converge.connect_timeout = '1h'; SET statement_timeout = '${Converge::timeout}s';
	SET ROLE $Converge::owner; BEGIN; ALTER TABLE orders ADD note text;
	CREATE TABLE log (line text); COMMIT"
);
is($rc, 0, 'a migration commits while a peer is silent') or diag $said;
like(
	$said,
	qr/migration goes on without node "frozen"/,
	'the migration says which node it has passed over');
ok($b->wait_for('SELECT count(note) FROM orders, log', '0'), 'the healthy node gets the migration');

# A change of a key needs all nodes.  It would wait for their answers as long as
# converge.consistency_timeout says.
$a->as_owner->fails_ok(
	"SET converge.consistency_timeout = '1h'; SET statement_timeout = '${Converge::timeout}s'; $_",
	'55000',
	qr/Node "frozen" is not reachable/,
	"refused without a wait: $_")
  for 'ALTER TABLE orders DROP CONSTRAINT orders_pkey, ADD PRIMARY KEY (code)',
  q{SELECT converge.set_table_options('orders', granularity => 'row')};

Pace::thaw($_) for splice @processes;
ok( $frozen->wait_for('SELECT count(note) FROM orders, log', '0'),
	'the silent node gets the migration when it is back');

done_testing();
