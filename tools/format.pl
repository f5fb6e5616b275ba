#!/usr/bin/perl
# tools/format.pl [FILE...]: wrap the lines of C files that are wider than 100 columns.  Without
# arguments: all C files but those of release 0.1.0 (test/lint/released.txt).
#
# Only comments and statements that have such a line are touched, so the result hardly depends on
# the version of clang-format.  That wraps the statements (.clang-format).  Comments and long string
# literals are wrapped here, since it knows neither pgindent's comments nor SQL.  Lines that are
# still too wide, such as those of a table in a comment, are listed and left to the author.
use strict;
use warnings;
use Cwd qw(abs_path);
use File::Temp;
use FindBin;

my $LIMIT = 100;
my $LITERAL = qr/"(?:[^"\\]|\\.)*"/;
my $CODE = qr{(?:$LITERAL|'(?:[^'\\]|\\.)*'|/(?![*/])|[^"'/])*};
my $ITEM = qr/(?:[-*]|\d+[.)]|[a-z]\))\s+/;

sub width
{
	my ($text) = @_;
	1 while $text =~ s/\t+/' ' x (4 * length($&) - $-[0] % 4)/e;
	return length $text;
}

sub too_wide { return length($_[0]) > $LIMIT / 4 && width($_[0]) > $LIMIT }
sub indentation { return "\t" x ($_[0] / 4) . ' ' x ($_[0] % 4) }

sub slurp
{
	open my $in, '<', $_[0] or die "$_[0]: $!\n";
	local $/;
	return scalar <$in>;
}

# Lines that hold $text; the first begins with $first, the others with $next.
sub fill
{
	my ($first, $next, $text) = @_;
	my @lines = ($first);
	my $gap = '';
	while ($text =~ m{(\S+(?: \*/)?)(\s*)}g)
	{
		my ($word, $after) = ($1, $2);
		if ($gap ne '' && too_wide("$lines[-1]$gap$word")) { push @lines, "$next$word" }
		else { $lines[-1] .= "$gap$word" }
		$gap = $after;
	}
	return @lines;
}

sub comment
{
	my ($indent, $text) = @_;
	return "$indent/* $text */" if !too_wide("$indent/* $text */");
	return ("$indent/*", fill("$indent * ", "$indent * ", $text), "$indent */");
}

# Is this text of a comment laid out in columns?
sub is_table { return $_[0] =~ /\S(?:\t|   )|[^.:?!")\s]  \S/ }

# Fill a paragraph of a block comment from line $i on.  Returns the index of the next line.
sub refill
{
	my ($lines, $i) = @_;
	my ($first, $text) = $lines->[$i] =~ /^(\s*\*\s+$ITEM?)(.*)$/;
	return $i + 1 if !defined $first || is_table($text);
	my $next = $first =~ s/^(\s*\*\s+)($ITEM)$/$1 . ' ' x length $2/er;
	my $end = $i + 1;
	while (($lines->[$end] // '') =~ /^(\s*\*\s+)(\S.*)$/)
	{
		my ($prefix, $more) = ($1, $2);
		last if width($prefix) != width($next) || $more =~ /^$ITEM|^---/ || is_table($more);
		$text .= ($text =~ /[a-z)"][.?]$/ && $more =~ /^[A-Z]|^\w+[_(.]/ ? '  ' : ' ') . $more;
		$next = $prefix;
		$end++;
	}
	my @new = fill($first, $next, $text);
	splice @$lines, $i, $end - $i, @new;
	return $i + @new;
}

sub wrap_comments
{
	my @lines = @_;
	my ($i, $inside) = (0, 0);
	while ($i < @lines)
	{
		my $line = $lines[$i];
		my $in_block = $inside;
		$inside = $in_block ? $line !~ m{\*/} : $line =~ m{^$CODE/\*(?!.*\*/)};
		if (!too_wide($line)) { $i++; next }
		if ($in_block)
		{
			$i = refill(\@lines, $i);
			$inside = $lines[ $i - 1 ] !~ m{\*/};
			next;
		}
		my ($code, $text) = $line =~ m{^($CODE)/\* ((?:(?!\*/).)*?) \*/$} or do { $i++; next };
		my ($indent) = $code =~ /^(\s*)/;
		my @new;
		if ($code eq $indent)
		{
			@new = comment($indent, $text);
			unshift @new, '' if $indent ne '' && $lines[ $i - 1 ] =~ /[;}](\s*\/\*.*)?$/;
		}
		elsif (width($code) <= 56)
		{
			@new = fill("$code/* ", indentation(width($code)) . ' * ', "$text */");
		}
		else { @new = (comment($indent, $text), $code =~ s/\s+$//r) }
		splice @lines, $i, 1, @new;
		$i += @new;
	}
	return @lines;
}

# Where to cut the text of a literal so that at most $room characters stay: before a clause of SQL
# or after a sentence if there is one, else after a comma, else after any word.
sub cut_at
{
	my ($text, $room) = @_;
	my $clause = qr/FROM|WHERE|(?:LEFT |CROSS )?JOIN|(?:ORDER|GROUP) BY|UNION|SET|VALUES|RETURNING/;
	for my $after (
		qr/(?<!LEFT)(?<!CROSS) (?=(?:$clause) )|\.  ?(?=[A-Z])/,
		qr/ (?=(?:AND|OR|ON) )/,
		qr/[,;:] /, qr/ /)
	{
		my $best = 0;
		while ($text =~ /$after/g)
		{
			$best = pos $text if pos $text <= $room && pos $text < length $text;
		}
		return $best if $best >= $room * 0.4;
	}
	return 0;
}

# Split the literals that begin a line, or a list of arguments, and pass the limit.  What is cut off
# goes to the front of the next line, if that continues the literal.
sub wrap_literals
{
	my @lines = @_;
	for (my $i = 0; $i < @lines; $i++)
	{
		next if !too_wide($lines[$i]) || $lines[$i] =~ /^\s*(?:#|\/?\*)|\\$/;
		my ($before, $text, $close, $rest) =
		  $lines[$i] =~ /^(\s*|[^"']*\()"((?:[^"\\]|\\.)*)"(\)*[,;]?)(.*)$/
		  or next;
		my $column = width($before);
		next if $column > 56 || !too_wide("$before\"$text\"$close");
		my $cut = cut_at($text, $LIMIT - $column - 2) or next;
		my $tail = substr $text, $cut;
		$lines[$i] = $before . '"' . substr($text, 0, $cut) . '"';
		next
		  if "$close$rest" eq '' && $tail !~ /\\n$/ && $lines[ $i + 1 ] =~ s/^(\s*")(?!  )/$1$tail/;
		splice @lines, $i + 1, 0, indentation($column) . "\"$tail\"$close$rest";
	}
	return @lines;
}

# Have clang-format wrap the statements that are too wide, and take only its line breaks.
sub wrap_statements
{
	my @lines = @_;
	my @ranges = map { "--lines=$_:$_" }
	  grep { too_wide($lines[ $_ - 1 ]) && $lines[ $_ - 1 ] !~ /^\s*\/?\*(?:\s|$)/ } 1 .. @lines;
	return @lines if !@ranges;

	# It would close the gap between a type and a name, and so count columns wrongly: fill the gap.
	# An empty comment keeps each part of an ereport() on a line of its own.
	my @gaps;
	for my $i (0 .. $#lines)
	{
		if (   $lines[$i] =~ /^(\s*(?:\w+ )*\w+)(\t[\t ]*| {2,})(?=\**[A-Za-z_(])/
			&& $lines[$i] !~ /^#/)
		{
			my ($type, $gap) = ($1, $2);
			my $filler = '$' x (width("$type$gap") - width($type) - 1);
			push @gaps, $gap if $filler;
			substr $lines[$i], length $type, length $gap, "$filler " if $filler;
		}
		$lines[$i] .= '//'
		  if $lines[$i] =~ /,$/ && ($lines[ $i + 1 ] // '') =~ /^\s*\(?err[a-z_]+\(/;
	}
	my $text = join "\n", @lines, '';
	my $copy = File::Temp->new(SUFFIX => '.c');
	print $copy $text;
	close $copy;
	my $xml = `clang-format-22 --assume-filename=any.c --output-replacements-xml @ranges <$copy`;
	die "clang-format-22 has failed; tools/setup.sh --short-tests installs it\n" if $?;
	for (reverse $xml =~ m{<replacement (.*?)</replacement>}g)
	{
		my ($offset, $length, $new) = /^offset='(\d+)' length='(\d+)'>(.*)/;
		$new =~ s/&#(\d+);/chr $1/ge;
		next if (substr($text, $offset, $length) . $new) !~ /\n/;
		next if substr($text, $offset + $length, 2) eq '/*';
		substr $text, $offset, $length, $new;
	}
	$text =~ s{,\s*//$}{,}mg;
	$text =~ s/(?<=\w)\$+(\s)(?=[\s*(A-Za-z_])/my $gap = shift @gaps; $1 eq ' ' ? $gap : $1/ge;
	return split /\n/, $text;
}

my @files = map { abs_path($_) } @ARGV;
chdir "$FindBin::Bin/.." or die;
if (!@files)
{
	my %released = map { $_ => 1 } split /\n/, slurp('test/lint/released.txt');
	@files = grep { !$released{$_} && !m{/build/} }
	  map { glob "$_/*.[ch] $_/*/*.[ch] $_/*/*/*.[ch]" } qw(src test bench);
}

my $left = 0;
for my $file (@files)
{
	my $old = slurp($file);
	my @lines = split /\n/, $old;
	next if !grep { too_wide($_) } @lines;
	@lines = wrap_statements(wrap_literals(wrap_comments(@lines)));
	my $new = join "\n", @lines, '';

	# Nothing but white space, comments and the cuts in literals may differ.
	my ($before, $after) =
	  map { s{($LITERAL|'(?:[^'\\]|\\.)*')|/\*.*?\*/|\\\n|\s+}{$1 // ''}gser =~ s/(?<!\\)""//gr }
	  $old, $new;
	die "$file: formatting would change the code\n" if $before ne $after;
	open my $out, '>', $file or die "$file: $!\n";
	print $out $new;
	close $out or die "$file: $!\n";
	for my $n (grep { too_wide($lines[ $_ - 1 ]) } 1 .. @lines)
	{
		print "$file:$n: wrap this line by hand\n";
		$left++;
	}
}
exit($left ? 1 : 0);
