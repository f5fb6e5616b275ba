# Starts the test anew in a network namespace of its own, where it may drop packets.  The other
# modules open files and choose ports, so this one comes first.
package OwnNetwork;

use strict;
use warnings;

my @unshare = qw(unshare --user --map-current-user --keep-caps --net);
if (!$ENV{IN_NAMESPACE} && !$^C && system("@unshare true 2>/dev/null") == 0)
{
	local $ENV{IN_NAMESPACE} = 1;
	local $ENV{PATH} = "$ENV{PATH}:/usr/sbin";
	exec @unshare, 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh', $^X, (map { "-I$_" } @INC),
	  $0;
}

# Returns a reason to skip the test, or nothing.
sub lacks { return $ENV{IN_NAMESPACE} ? () : 'needs network namespaces, for an ordinary user' }

# Drops all packets to and from a port, until mend().
sub drop
{
	my ($port) = @_;
	my $rules =
	  'add table ip line; add chain ip line dead { type filter hook input priority 0; };' . join '',
	  map { "add rule ip line dead tcp $_ $port drop;" } qw(sport dport);
	return system('nft', $rules) == 0 || die "nft has failed\n";
}

sub mend { return system('nft', 'delete table ip line') == 0 || die "nft has failed\n" }

1;
