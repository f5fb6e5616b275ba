# Random texts for the input functions of plain types.  Most are valid, in all the ways that the
# server allows; some are damaged, or valid only in other versions.  The server is the judge.
package Spellings;

use strict;
use warnings;

sub pick { return $_[ rand @_ ] }

sub digits
{
	return join '', map { int rand 10 } 1 .. $_[0];
}
sub blank { return pick('', '', '', ' ', '  ', "\t", "\n") }
sub padded { return blank() . $_[0] . blank() }

sub cased
{
	return join '', map { rand() < 0.3 ? uc : $_ } split //, $_[0];
}
sub sign { return pick('', '', '+', '-') }

sub bigint
{
	return padded(
		sign()
		  . pick(
			0,
			'00' . digits(2),
			(map { digits(1 + rand 18) } 1 .. 6),
			'9223372036854775807', '9223372036854775808', '0x1F', '0b101', '1_000', '1.0', '1e3',
			''));
}

sub boolean
{
	my $word = pick(qw(true false yes no on off 1 0));
	return padded(cased(substr $word, 0, 1 + rand(1 + length $word)));
}

sub numeric
{
	my $mantissa = pick(
		digits(1 + rand 30),
		'.' . digits(3),
		digits(2) . '.',
		digits(4) . '.' . digits(3) . '00', 0);
	return padded(cased(sign() . pick(qw(nan inf infinity)))) if rand() < 0.15;
	return padded(sign() . $mantissa . pick('', '', pick('e', 'E') . sign() . int rand 40));
}

# No date is digits alone, which an extremum takes for a number.
sub timestamptz
{
	my ($year, $month, $day) = (1900 + int rand 200, 1 + int rand 12, 1 + int rand 30);
	my $name = (qw(Jan February mar APR May June Jul aug Sept October Nov Dec))[ $month - 1 ];
	my $date = pick(
		(sprintf('%d-%02d-%02d', $year, $month, $day)) x 3,
		"$year-$month-$day", "$day/$month/$year", "$day.$month.$year", "$name $day, $year",
		"$day-$name-$year", 'J2451187');
	my $time = sprintf '%02d:%02d%s', rand 25, rand 60,
	  pick('', ':07', ':60', ':00.000', ':59.' . digits(1 + rand 8));
	my $zone =
	  pick('', '', 'Z', 'z', '+00', '-08', '+01:00', '+0530', ' UTC', ' PST', ' Europe/Paris',
		' pm');
	return padded(cased(pick(qw(epoch infinity -infinity today tomorrow now)))) if rand() < 0.15;
	return padded(
		$date . pick('', " $time$zone", " $time$zone", "T$time$zone") . pick(('') x 9, ' BC'));
}

# Also the words and signs that states are written with.
sub text
{
	return join pick('', ' ', ' '), map {
		pick(
			'a', 'New York', "Z\xc3\xbcrich", 'ann@example.com',
			'x@0', 'seen', 'removed', 'unset',
			'empty', 'document', 'NULL', 'null',
			'"', '"a"', '\\', ',',
			'{', '}', '{}', '[]',
			"'", ':', "\n", '-',
			'7')
	} 1 .. rand 4;
}

sub element
{
	my $text = text();
	return padded(
		pick(
			('"' . $text =~ s/(["\\])/\\$1/gr . '"') x 2,
			$text =~ s/(["\\{},])/\\$1/gr,
			pick('a', 'b', 'New York', 'ann@example.com', cased('null'))));
}

sub array
{
	my $n = int rand 4;
	my $row = sub {
		'{' . blank() . join(',', map { element() } 1 .. $n) . '}';
	};
	return padded(
		pick(
			(map { $row->() } 1 .. 6),
			'{' . $row->() . ',' . $row->() . '}',
			"[0:@{[ $n - 1 ]}]=" . $row->()));
}

sub object
{
	my ($member) = @_;
	return
		'{'
	  . blank()
	  . join(',',
		map { padded(pick('"a"', '"\u0061"', '"b c"', '""', '"seen"')) . ':' . $member->() }
		  1 .. rand 4)
	  . '}';
}

sub jsonb
{
	my ($depth) = @_;
	my $inner = sub { jsonb(($depth // 0) + 1) };
	my $kind = rand(($depth // 0) < 2 ? 4 : 1);
	return padded(object($inner)) if $kind > 2;
	return padded('[' . blank() . join(',', map { $inner->() } 1 .. rand 3) . ']') if $kind > 1;
	return padded(
		pick(
			qw(true false null 0 -0 1.50 1e2 -2E-3 "a@1" "\n\u00e9\ud83d\ude00" "]}\"" "unset"),
			'1' . digits(70)));
}

sub quantities
{
	return padded(object(sub { padded(pick(0, 1, 2, 30, '1e2', '4.0', -1, 1.5)) }));
}

# A spelling of this kind, which is the name of a function above.  One in ten has lost a character.
sub spell
{
	my ($kind) = @_;
	my $text = __PACKAGE__->can($kind)->();
	substr($text, rand length $text, 1, '') if rand() < 0.1 && $text !~ /[^\0-\x7f]/;
	return $text;
}

1;
