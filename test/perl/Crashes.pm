# Finds failed assertions and crashes in the logs of servers.  A server starts again after one, so
# the test itself may notice nothing.
package Crashes;

use strict;
use warnings;
use File::Basename qw(basename);

# Prints a "not ok" for the first crash in each of these logs, and returns how many have one.
# Signal 9 is no crash: tests send it.
sub report
{
	my (@logs) = @_;
	my $found = 0;
	for my $log (@logs)
	{
		open my $file, '<', $log or die "$log: $!\n";
		while (my $line = <$file>)
		{
			next if $line !~ /(TRAP: .*|PANIC:  .*|LOG:  .* was terminated by signal (?!9\b).*)/;
			print 'not ok - ', basename($log), ": $1\n";
			$found++;
			last;
		}
		close $file;
	}
	return $found;
}

1;
