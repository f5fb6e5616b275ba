# A value that did not come by replication may have stamps that the clock has not reached.  An
# update is later all the same.
use strict;
use warnings;
use Converge;
use List::Util qw(max);
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], conf => "converge.max_clock_skew = '1h'\n");
my ($a) = $g->nodes;

sub latest_of_a { my ($text) = @_; return max($text =~ /\ba(?: \d+)?@(\d+)/g) }

# T is the stamp that is ahead.
for (
	[ 'an element of a set', 'orset', '{e b@T}', q{v OPERATOR(converge.+) 'f'::text} ],
	[ 'a removed element', 'orset', '{} seen {b T}', q{v OPERATOR(converge.+) 'f'::text} ],
	[
		'another article of a cart', 'cart', '{"p": 1 {b 1@T} at [b@T]}',
		q{converge.add(v, 'q', 1)}
	],
	[
		'the quantity of this article',
		'cart',
		'{"p": 1 {b 1@T} at [b@1]}',
		q{converge.add(v, 'p', 1)}
	],
	[
		'another key of a map',
		'ormap',
		'{"x": lwwreg [b@T 1 at b@T]}',
		q{converge.set_path(v, '{y}', '2')}
	],
	[ 'a removed key', 'ormap', '{} seen {b T}', q{converge.set_path(v, '{y}', '2')} ],
	[
		'the value of this key',
		'ormap',
		'{"x": lwwreg [b@T 1 at b@1]}',
		q{converge.set_path(v, '{x}', '2')}
	],
	[
		'a key of a map on the way',
		'ormap',
		'{"m": ormap {"x": lwwreg [b@T 1 at b@T]} at [b@1]}',
		q{converge.set_path(v, '{m,y}', '2')}
	])
{
	my ($what, $type, $value, $update) = @$_;
	my $query = sub {
		my ($stamp) = @_;
		return
		  "SELECT $update FROM (SELECT '${\ ($value =~ s/T/$stamp/gr) }'::converge.$type) s (v)";
	};
	my $ahead = latest_of_a($a->sql("SELECT converge.orset('{now}'::text[])")) + 60_000_000;

	cmp_ok(latest_of_a($a->sql($query->($ahead))),
		'>', $ahead, "$what is a minute ahead: the update is later");
	$a->fails_ok(
		$query->($ahead + 86_400_000_000),
		'55000',
		qr/value that has a timestamp in the future/,
		'a value that is a day ahead is refused');
}

done_testing();
