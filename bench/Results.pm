# The rows of a benchmark.  Each is printed, saved and put on its page, if it has one, as soon as it
# is measured.
#
#   my $results = Results->new(options => "$seconds s",
#       page => sub { Results::markdown(\@head, $_[0]->rows) });
#   if ($results->begin('update')) { ...; $results->add_row('UPDATE, tps', \@tps) }
#   $results->finish;
#
# A benchmark consists of parts.  A part begins on a quiet machine, and is left out if an earlier
# run with the same options has finished it.  A cell is a sample or a list of samples.  A benchmark
# may run in several rounds (ROUND), whose samples for the same row are put together.
#
# bench_perl of lib.sh hands over what was saved.  The script may not be allowed to write in the
# source tree, so it also gets two open files: 3 to append to what was saved, and 4 for the page.
package Results;

use strict;
use warnings;
use IO::Handle;
use JSON::PP;
use List::Util qw(all any max min uniq);
use Machine;
use POSIX ();
use Servers;

# options: a text of all that changes the figures.  page: a function that returns the page, if any.
sub new
{
	my ($class, %self) = @_;
	my $self = bless { %self, round => $ENV{ROUND} || 1, parts => {}, order => [] }, $class;
	open $self->{journal}, '>>&=', 3 or die "the file for saved rows is not open: $!\n";
	open $self->{page_file}, '+<&=', 4 or die "the file for the page is not open: $!\n";
	$_->autoflush(1) for $self->{journal}, $self->{page_file}, \*STDOUT;
	open my $saved, '<', $ENV{CVG_SAVED} or die "$ENV{CVG_SAVED}: $!\n";
	while (my $line = <$saved>)
	{
		my $event = eval { decode_json($line) } or next;    # a run may have ended within a line
		$self->take($event) if $event->{options} eq $self->{options};
	}
	close $saved;
	return $self;
}

# Apply an event: a part begins, gets samples for a row, or is done.  Its first round discards all
# earlier ones.
sub take
{
	my ($self, $event) = @_;
	my $name = $event->{part};
	push @{ $self->{order} }, $name if !$self->{parts}{$name};
	$self->{parts}{$name} = {} if $event->{began} && $event->{round} == 1;
	my $rounds = $self->{parts}{$name} //= {};
	$rounds->{ $event->{round} } = { %{ $event->{began} }, rows => [] } if $event->{began};
	my $round = $rounds->{ $event->{round} };
	$round->{done} = 1 if $event->{done};
	return if !$event->{cells};
	my $row = $round->{rows}[ $event->{index} ] //= [];
	push @{ $row->[$_] }, @{ $event->{cells}[$_] } for 0 .. $#{ $event->{cells} };
	return;
}

# Save an event of the current part, apply it, and update the page.
sub record
{
	my ($self, %event) = @_;
	my $event =
	  { %event, part => $self->{current}, round => $self->{round}, options => $self->{options} };
	print { $self->{journal} } "\n", encode_json($event) or die "could not save a row: $!\n";
	$self->take($event);
	return $self->write_page;
}

# Returns the saved rounds of a part, in their order.
sub rounds
{
	my ($self, $name) = @_;
	my $rounds = $self->{parts}{$name} // {};
	return @$rounds{ sort { $a <=> $b } keys %$rounds };
}

# End the current part, and begin another.  Returns false if that is saved, and need not be
# measured.
sub begin
{
	my ($self, $name) = @_;
	$self->end_part;
	my $earlier = ($self->{parts}{$name} // {})->{ $self->{round} };
	if ($earlier && $earlier->{done} && !$ENV{ANEW})
	{
		note "$name: saved on $earlier->{date}; ANEW=1 measures it again";
		print_row($_) for $self->rows($name);
		return 0;
	}
	my $busy = sprintf '%.2f', Machine::await_quiet();
	@$self{qw(current next_row)} = ($name, 0);
	$self->record(
		began => {
			busy => $busy,
			load => Machine::load_average(),
			date => POSIX::strftime('%Y-%m-%d', gmtime)
		});
	return 1;
}

# Mark the current part as finished, if there is one.
sub end_part
{
	my ($self) = @_;
	$self->record(done => 1) if defined $self->{current};
	delete $self->{current};
	return;
}

# End the last part, and write the page.
sub finish
{
	my ($self) = @_;
	$self->end_part;
	return $self->write_page;
}

# Add a row to the current part: a title, and cells.
sub add_row { my ($self, @cells) = @_; return $self->add_samples($self->{next_row}++, @cells) }

# Add cells to the row of the current part that has this number.
sub add_samples
{
	my ($self, $index, @cells) = @_;
	@cells = map {
		[ map { "$_" } grep { defined && length } ref $_ ? @$_ : $_ ]
	} @cells;
	$self->record(index => $index, cells => \@cells);
	print_row([ map { spread(@$_) } @cells ]);
	return;
}

# Returns the samples of one cell of a part, from all rounds.
sub samples
{
	my ($self, $name, $index, $column) = @_;
	return map { @{ ($_->{rows}[$index] // [])->[$column] // [] } } $self->rounds($name);
}

# Returns the rows of these parts, or else of all, as lists of texts.
sub rows
{
	my ($self, @names) = @_;
	my @rows;
	for my $name (@names ? @names : @{ $self->{order} })
	{
		my @rounds = $self->rounds($name);
		for my $index (0 .. max(-1, map { $#{ $_->{rows} } } @rounds))
		{
			my ($first) = grep { defined } map { $_->{rows}[$index] } @rounds;
			push @rows,
			  [ $first->[0][0], map { spread($self->samples($name, $index, $_)) } 1 .. $#$first ];
		}
	}
	return @rows;
}

# Returns samples as one text: numbers as their median and their range, and other texts each once.
sub spread
{
	my @samples = @_;
	return join '; ', uniq @samples if uniq(@samples) < 2 || !all { /^-?\d+(\.\d+)?$/ } @samples;
	my $digits = max map { /\.(\d+)/ ? length $1 : 0 } @samples;
	return sprintf '%.*f (%s to %s)', $digits, median(@samples),
	  map { sprintf '%.*f', $digits, $_ } min(@samples), max(@samples);
}

sub print_row { my ($row) = @_; print join(' | ', @$row), "\n"; return }

# Returns a head and rows as a table in Markdown.
sub markdown
{
	my ($head, @rows) = @_;
	my $text = sprintf "| %s |\n| --- |%s\n", join(' | ', @$head), ' ---: |' x (@$head - 1);
	$text .= sprintf "| %s |\n", join(' | ', @$_) =~ s/^ +/&emsp;/r for @rows;
	return $text;
}

# Returns a table in Markdown of when, where and under which load these parts, or else all, were
# measured.  It has no last line end.
sub circumstances
{
	my ($self, @names) = @_;
	@names = @{ $self->{order} } if !@names;
	my @rounds = map { $self->rounds($_) } @names;
	my @unfinished = grep {
		any { !$_->{done} }
		  $self->rounds($_)
	} @names;
	$self->{description} //= [ Machine::description($self->{beside}) ];
	return join "\n", '| | |', '| --- | --- |',
	  '| date | ' . join(', ', uniq sort map { $_->{date} } @rounds) . ' |',
	  @{ $self->{description} },
	  '| cores busy with other work, before each part | '
	  . spread(map { $_->{busy} } @rounds) . ' |',
	  "| load average then, the benchmark's own work included | "
	  . spread(map { $_->{load} } @rounds) . ' |',
	  '| runs of each part | '
	  . spread(map { scalar(my @of_part = $self->rounds($_)) } @names) . ' |',
	  @unfinished ? '| cut short | ' . join(', ', @unfinished) . ' |' : ();
}

# Replace the page with what is known now.
sub write_page
{
	my ($self) = @_;
	return if !$self->{page} || !@{ $self->{order} };
	my ($file, $text) = ($self->{page_file}, $self->{page}->($self));
	seek $file, 0, 0 and print $file $text and truncate $file, length $text
	  or die "could not write the page: $!\n";
	return;
}

1;
