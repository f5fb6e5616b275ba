# A client that was written for one server, and asks for the leader.  From the first step "lead" on,
# it keeps trying every node, and numbers receipts by max() + 1 where it is served.  Its tasks
# (Clients.pm) have the role "leader".
package Years::Leader;

use strict;
use warnings;
use List::Util qw(uniq);

sub work
{
	my ($site, @nodes) = @_;
	return if !$site->{uses_leader};
	for my $node (grep { !$site->{clients}->is_busy($_, 'receipts') } @nodes)
	{
		my $token = "$node->{name}." . $site->{clients}->tasks;
		my $sql = "INSERT INTO receipt SELECT '$token', coalesce(max(number), 0) + 1 FROM receipt";
		$site->{clients}->begin(
			$site, $node,
			'receipts',
			{
				role => 'leader',
				kind => 'a receipt',
				token => $token,
				parts => [$sql],
				uses => [],
				settings => { 'converge.require_leader' => 'on' }
			});
	}
	return;
}

sub tasks
{
	my ($site) = @_;
	return grep { $_->{role} eq 'leader' && $_->{ended} } $site->{clients}->tasks;
}

# Returns a line unless all nodes agree on a leader, and only that one serves.
sub disagreement
{
	my ($site) = @_;
	my $view =
	  q{SELECT concat(leader, CASE WHEN is_leader THEN ' serves' END) FROM converge.leadership};
	my %says = map { $_->{name} => $site->value($_, $view) // '' } $site->with_tables;
	my ($leader) = grep { $says{$_} eq "$_ serves" } keys %says;
	return if $leader && !grep { $_ ne $leader && $says{$_} ne $leader } keys %says;
	return 'no single leader: ' . join ', ', map { "$_ says \"$says{$_}\"" } sort keys %says;
}

# Returns what is wrong with the receipts.  Only force or a lost disk can repeat a number.
sub faults
{
	my ($site) = @_;
	my ($node) = $site->with_tables;
	my @confirmed = grep { $_->{status} eq 'ok' } tasks($site);
	my @faults = uniq map { "$_->{sqlstate} $_->{message} (on $_->{node}{name})" }
	  grep { $_->{status} eq 'error' && $_->{sqlstate} !~ /^57P0/ && !$_->{leaving} } tasks($site);
	return @faults if $site->{application}{has_lost_a_disk};
	my %there = map { $_ => 1 } $site->column($node, 'SELECT token FROM receipt');
	push @faults, map { "lost: receipt $_->{token}" } grep { !$there{ $_->{token} } } @confirmed;
	return @faults if $site->{forced};
	return @faults, $site->column(
		$node, q{SELECT format('number %s is on the receipts %s', number, array_agg(token))
		FROM receipt GROUP BY number HAVING count(*) > 1});
}

1;
