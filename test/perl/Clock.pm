# Wrong wall clocks: the server of a node sees one that tests set (test/torture/shim.c).
package Clock;

use strict;
use warnings;
use Carp;
use File::Basename;
use PostgreSQL::Test::Utils;
use lib dirname(__FILE__) . '/../torture/lib';
use Torture::Shim;

my $library;
my %file;

sub _library
{
	return $library if $library;
	$library = PostgreSQL::Test::Utils::tempdir() . '/shim.so';
	system('cc', '-O2', '-Wall', '-shared', '-fPIC', '-o', $library,
		dirname(__FILE__) . '/../torture/shim.c') == 0
	  or croak 'shim.c does not compile';
	return $library;
}

# So many seconds ahead from now on, while the server runs.
sub set
{
	my ($node, $seconds) = @_;
	my $file = $file{ $node->name } or croak $node->name . ' has the clock of this machine';
	Torture::Shim::set($file, offset => $seconds * 1_000_000_000);
	return;
}

# Start the server anew with a clock that is so many seconds ahead.
sub restart
{
	my ($node, $seconds) = @_;
	$file{ $node->name } //= PostgreSQL::Test::Utils::tempdir() . '/clock';
	$node->server->stop;
	set($node, $seconds);
	local $ENV{LD_PRELOAD} = _library();
	local $ENV{CVG_SHIM} = $file{ $node->name };
	$node->server->start;
	$node->wait_ready;
	return;
}

1;
