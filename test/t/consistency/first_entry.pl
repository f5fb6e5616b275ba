# Answers to a read may overtake the first entry of a node, and so name an origin that the reader's
# node does not know yet.  With a heartbeat an hour long, no further answers come unasked.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(writer other reader)],
	by_hand => 1,
	conf => "converge.heartbeat_interval = '1h'\nconverge.consistency_timeout = '30s'\n");
my ($writer, $other, $reader) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY)');
$g->replicate('t');
$reader->wait_for('SELECT count(*) FROM converge.staleness()', '2');

my $receiver =
  $reader->freeze($reader->sql(q{SELECT pid FROM converge.stat_peers WHERE name = 'writer'}));
$writer->sql('INSERT INTO t VALUES (1)');
$other->wait_for('SELECT count(*) FROM t', '1');
my $session = $reader->server->background_psql($reader->dbname, on_error_stop => 0);
$session->query_until(qr/started/,
	"\\echo started\nSET converge.read_consistency = 'all'; SELECT count(*) FROM t;\n");
$reader->wait_for(
	q{SELECT wait_event_type FROM pg_stat_activity WHERE query = 'SELECT count(*) FROM t;'},
	'Extension');
my $hasty = q{SET converge.consistency_timeout = '200ms'; SET converge.read_consistency = 'all'};
Converge::wait_until('the answers have arrived',
	sub { ($reader->try("$hasty; TABLE t"))[2] =~ /has changes .* has changes/ });
$reader->thaw($receiver);
is(scalar $session->query(''), '1', 'a read ends when the first entry of a node has arrived');
$session->quit;

done_testing();
