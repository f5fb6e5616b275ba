# A hub with many links passes on at once what a shop waits for, and spares the other shops.
# With a heartbeat an hour long, nothing else would bring the answers.
use strict;
use warnings;
use Converge;
use Test::More;

my @shops = map { "shop$_" } 1 .. 33;
my $g = Converge->new_group(
	names => [ 'hub', @shops ],
	topology => { hub => \@shops, map { $_ => ['hub'] } @shops },
	by_hand => 1,
	conf => "converge.heartbeat_interval = '1h'\nconverge.consistency_timeout = '2min'\n"
	  . "max_worker_processes = 50\nmax_connections = 100\n");
my ($hub, $writer, $reader, $onlooker) = $g->nodes;
$g->all('CREATE TABLE sale (id int PRIMARY KEY)');
$g->replicate('sale');
$_->wait_for('SELECT count(*) FROM converge.staleness()', scalar @shops) for $writer, $reader;

is( $writer->sql(
		q{SET converge.write_consistency = 'all'; INSERT INTO sale VALUES (1);
		SELECT reached FROM converge.last_write()}),
	't',
	'all shops confirm a commit');

sub received { return $_[0]->sql('SELECT sum(bytes) FROM converge.stat_traffic') }

my $read = q{SET converge.read_consistency = 'all'; SELECT count(*) FROM sale;};
$onlooker->sql('INSERT INTO sale VALUES (2)');
is($reader->sql($read), 2, 'a shop that has only looked on gets the answers of all');
my @before = map { received($_) } $reader, $onlooker;
$reader->sql($read x 10);
my ($asked, $unasked) = map { received($_) - shift @before } $reader, $onlooker;
cmp_ok($unasked, '<', $asked / 2.5, 'the other shops are spared those answers');
note "$asked and $unasked bytes";

done_testing();
