# The table that "make bench" makes, as text and as a page.
package Table;

use strict;
use warnings;
use POSIX ();
use Servers;

sub first_match
{
	my ($file, $re) = @_;
	open my $f, '<', $file or return 'unknown';
	local $/ = undef;
	my $text = <$f>;
	close $f;
	return $text =~ $re ? $1 : 'unknown';
}

sub load { return first_match('/proc/loadavg', qr/^(\S+)/) }

sub new
{
	my ($class, %self) = @_;
	$self{load} = load();
	$self{names} = [ 'plain', $self{peer} // (), 'pg_converge' ];
	return bless { %self, rows => [] }, $class;
}

# A row: values by name, as lists of which the median counts.
sub medians
{
	my ($self, $figure, $format, $values) = @_;
	my %median = map { $_ => median(@{ $values->{$_} }) } keys %$values;
	my @shown = map { defined $median{$_} ? sprintf($format, $median{$_}) : '' } @{ $self->{names} };
	my @ratios = map { $median{plain} && defined $median{$_} ? sprintf('%.2f', $median{$_} / $median{plain}) : '' } grep { $_ ne 'plain' } @{ $self->{names} };
	push @{ $self->{rows} }, [ $figure, @shown, @ratios ];
	$self->{ratios}{$figure} = \@ratios;
	return;
}

sub head
{
	my ($self) = @_;
	my @names = @{ $self->{names} };
	return ('figure', @names, (map { "$_ / plain" } @names[ 1 .. $#names ]));
}

sub print_text { my ($self) = @_; return print_rows([ $self->head ], @{ $self->{rows} }) }

sub print_rows
{
	my @all = @_;
	print "\n";
	for my $row (@all)
	{
		my @cells = @$row;
		printf '%-84s', shift @cells;
		print join('', map { sprintf ' %19s', $_ } @cells), "\n";
	}
	return;
}

# What a write costs, as a small table; of those lines that were measured.
sub summary
{
	my ($self) = @_;
	my @names = @{ $self->{names} };
	my $text = join(' | ', '| compared with plain PostgreSQL', @names[ 1 .. $#names ]) . " |\n| --- |" . ' ---: |' x $#names . "\n";
	for (
		[ 'speed of single-row UPDATEs', qr/^single-row UPDATE, tps/ ],
		[ 'the same where each commit waits for the disk', qr/^single-row UPDATE, fsync = on, tps/ ],
		[ 'speed of single-row INSERTs', qr/^single-row INSERT, tps/ ],
		[ 'speed of orders with foreign keys, indexes and RETURNING', qr/^an order: .*, tps/ ],
		[ 'speed of TPC-B', qr/^TPC-B, tps/ ],
		[ 'CPU of two nodes for an UPDATE', qr/^single-row UPDATE, CPU/ ],
		[ 'time of a large COPY', qr/^COPY of \d+ k narrow rows, s/ ],
		[ 'time of a large DELETE', qr/^DELETE of/ ])
	{
		my ($words, $figure) = @$_;
		$text .= join(' | ', "| $words", @{ $self->{ratios}{$_} }) . " |\n" for grep { /$figure/ } keys %{ $self->{ratios} };
	}
	return $text;
}

# A head and rows as a table in Markdown.
sub markdown
{
	my ($head, @rows) = @_;
	my $text = sprintf "| %s |\n| --- |%s\n", join(' | ', @$head), ' ---: |' x (@$head - 1);
	$text .= sprintf "| %s |\n", join(' | ', @$_) =~ s/^ +/&emsp;/r for @rows;
	return $text;
}

# Where and when it was measured, as a table without its last line end.
sub environment
{
	my ($server, $other, $load) = @_;
	my $date = POSIX::strftime('%Y-%m-%d', gmtime);
	my $cores = () = first_match('/proc/cpuinfo', qr/(.*)/s) =~ /^processor/mg;
	my $cpu = first_match('/proc/cpuinfo', qr/^model name\s*:\s*(.*)$/m);
	my $memory = sprintf '%.0f GiB', first_match('/proc/meminfo', qr/^MemTotal:\s*(\d+)/m) / 1048576;
	my $system = first_match('/etc/os-release', qr/^PRETTY_NAME="?(.*?)"?$/m);
	my $beside = $other ? "\n| beside it | $other, in one direction |" : '';
	return <<"TABLE" =~ s/\n\z//r;
| | |
| --- | --- |
| date | $date |
| machine | $cpu, $cores cores, $memory |
| system | $system |
| server | PostgreSQL ${\ q1($server, 'SHOW server_version') } |
| extension | pg_converge $ENV{CVG_EXTVERSION}, commit $ENV{CVG_COMMIT} |$beside
| load before the start | $load |
TABLE
}

# The table as a page for people, which stays the same but for its figures.
sub write_page
{
	my ($self, $file) = @_;
	my $peer = $self->{peer} ? " PEER=$self->{peer}" : '';
	my $version = $self->{peer} ? q1('p', "SELECT extversion FROM pg_extension WHERE extname = '$self->{peer}'") : '';
	my $other = $self->{peer} ? "$self->{peer} $version" : '';
	open my $f, '>', $file or die "$file: $!\n";
	print $f <<"PAGE";
# Results of `make bench`

What a write costs:

${\ $self->summary }
## All figures

Written by `make bench$peer BENCH=--results`; do not edit.

${\ environment('plain', $other, $self->{load}) }
| rounds | $self->{rounds} of $self->{seconds} s |

"plain" is the same server without the library on the same machine in the same run; the others are two nodes on
the same cores, each with shared_buffers = 256MB, no autovacuum and, unless a line says otherwise, fsync = off. 2 clients, prepared
statements, tables of 100,000 rows. Figures are medians of rounds in which all take turns. Our nodes are made as in the README, by
`create_group()` and `join_group()`.

PAGE
	print $f markdown([ $self->head ], @{ $self->{rows} });
	close $f or die "$file: $!\n";
	return;
}

1;
