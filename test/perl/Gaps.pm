# Gaps in the change log, for tests of what a node does when no log has what it lacks.
package Gaps;
use strict;
use warnings;
use Exporter 'import';

our @EXPORT = qw(cut_log resync_of);

# Empty the logs of these nodes as the janitor does it, without the wait for eight full segments.
# Their servers are restarted.
sub cut_log
{
	my @nodes = @_;
	my %servers = map { $_->server->name => $_->server } @nodes;
	$_->sql(<<'SQL') for @nodes;
BEGIN;
UPDATE converge.progress p SET floor = greatest(floor, seq,
	(SELECT max(l.seq) FROM converge.log l WHERE l.origin = p.origin));
SELECT format('TRUNCATE %s', string_agg(inhrelid::regclass::text, ', ')) FROM pg_inherits
	WHERE inhparent = 'converge.log'::regclass \gexec
COMMIT;
SQL
	for my $server (values %servers)
	{
		$server->stop('immediate');
		$server->start;
	}
	$_->wait_ready for @nodes;
	return;
}

# A query for columns of the latest resync with a peer.
sub resync_of
{
	my ($peer, $columns) = @_;
	return "SELECT $columns FROM converge.stat_resync WHERE peer = '$peer'";
}

1;
