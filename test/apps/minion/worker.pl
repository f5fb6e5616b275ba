#!/usr/bin/perl
# worker.pl CONNINFO STOPFILE: a worker of Minion, as it would run on one server.
use strict;
use warnings;
use Minion;
use Mojo::Pg;
use Time::HiRes qw(sleep);

my ($conninfo, $stop) = @ARGV;
my $pg = Mojo::Pg->new->dsn("dbi:Pg:$conninfo");
my $minion = Minion->new(Pg => $pg);
$minion->add_task(mail => sub { $pg->db->query('INSERT INTO ran VALUES (?)', $_[1]) });
my $worker = $minion->worker;

sub work
{
	my $job = $worker->register->dequeue(0) or return 0;
	my $error = $job->execute;
	return $error ? $job->fail($error) : $job->finish;
}

until (-e $stop)
{
	eval { work() } or sleep 0.2;
}
