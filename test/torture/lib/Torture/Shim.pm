# Writes the file from which shim.c reads how a server's clock and disk misbehave.
package Torture::Shim;

use strict;
use warnings;
use Fcntl qw(O_CREAT O_RDWR);

my $SIZE = 4096;
my $VERSION_AT = 32;

# Set the words "fail", "base", "offset" and "rate", which shim.c describes.  Those that are left
# out get the values of a sound machine.  A running server sees the change at once.
sub set
{
	my ($path, %given) = @_;
	my %word = (fail => 0, base => 0, offset => 0, rate => 1000, %given);
	sysopen my $file, $path, O_RDWR | O_CREAT or die "$path: $!\n";
	truncate $file, $SIZE or die "$path: $!\n";
	sysread $file, my $old, $SIZE or die "$path: $!\n";
	my $version = unpack 'q<', substr $old, $VERSION_AT;
	put($file, $VERSION_AT, $version + 1);
	put($file, 0, @word{qw(fail base offset rate)});
	put($file, $VERSION_AT, $version + 2);
	close $file;
	chmod 0666, $path;
	return;
}

sub put
{
	my ($file, $position, @words) = @_;
	sysseek $file, $position, 0;
	syswrite $file, pack 'q<*', @words or die "could not write the file of shim.c: $!\n";
	return;
}

1;
