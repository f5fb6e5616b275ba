#!/usr/bin/perl
# worker.pl URL STOPFILE: a worker of Minion, as in docs/applications/queues.md: it works while its
# node has the lease.
use strict;
use warnings;
use Minion;
use Mojo::IOLoop;
use Mojo::Pg;

my ($url, $stop) = @ARGV;
my $pg = Mojo::Pg->new($url);
$pg->on(
	connection => sub {
		$_[1]->do("SET converge.read_consistency = 'quorum'; "
			  . "SET converge.write_consistency = 'quorum'; "
			  . "SET converge.consistency_timeout = '2s'");
	});
my $minion = Minion->new(Pg => $pg);
$minion->add_task(mail => sub { $pg->db->query('INSERT INTO ran VALUES (?)', $_[1]) });
my $worker;

# One job, if this node has the lease; what was taken is known to a majority before it is run.
sub work
{
	return 0 unless $pg->db->query("SELECT converge.lease('minion', '5 s')")->array->[0];
	$worker ||= $minion->worker->register;
	my $job = $worker->dequeue(0) or return 0;
	my $ours =
	  $pg->db->query("SELECT reached AND converge.fence('minion') > 0 FROM converge.last_write()")
	  ->array->[0];
	my $error = $ours ? $job->execute : undef;
	return $ours ? ($error ? $job->fail($error) : $job->finish) : $job->retry;
}

until (-e $stop)
{
	# without a majority, or a server, later
	next if eval { work() };
	Mojo::IOLoop->timer(0.2 => sub { Mojo::IOLoop->stop });
	Mojo::IOLoop->start;
}
