# A slow disk for one server (slow_disk.c), for benchmarks and tests.  It is as fast as the real
# one until slow() is called.
package SlowDisk;

use strict;
use warnings;
use File::Basename;

my @fields = qw(latency_us cache_blocks arrivals waited announced);

# Its files go into that folder.
sub new
{
	my ($class, $dir, $name) = @_;
	my $self = bless { library => "$dir/slow_disk.so", file => "$dir/$name.disk" }, $class;
	my $source = dirname(__FILE__) . '/slow_disk.c';
	chomp(my $cc = `command -v gcc-16 || echo gcc`);
	my @flags = qw(-std=gnu23 -O2 -Wall -U_FORTIFY_SOURCE -shared -fPIC);
	-e $self->{library}
	  or system($cc, @flags, '-o', $self->{library}, $source, '-ldl') == 0
	  or die "could not build $source\n";
	open my $out, '>', $self->{file} or die "$self->{file}: $!\n";
	print $out pack 'q*', (0) x @fields;
	close $out or die "$self->{file}: $!\n";
	return $self;
}

# Run the code that starts the server.
sub start
{
	my ($self, $code) = @_;
	local @ENV{qw(LD_PRELOAD SLOW_DISK)} = @$self{qw(library file)};
	return $code->();
}

# The fields at the start of the shared file, by name.
sub counters
{
	my ($self) = @_;
	open my $in, '<', $self->{file} or die "$self->{file}: $!\n";
	sysread $in, my $bytes, 8 * @fields;
	close $in;
	my %values;
	@values{@fields} = unpack 'q*', $bytes;
	return \%values;
}

# From now on a read takes so long.  The cache is empty, and the counters are zero.
sub slow
{
	my ($self, $latency_us, $cache_mb) = @_;
	my $blocks = $cache_mb * 128;
	my $arrivals = $self->counters->{arrivals} + $blocks;
	open my $out, '+<', $self->{file} or die "$self->{file}: $!\n";
	syswrite $out, pack 'q*', $latency_us, $blocks, $arrivals, 0, 0;
	close $out or die "$self->{file}: $!\n";
	return;
}

sub fast { my ($self) = @_; return $self->slow(0, 0) }

1;
