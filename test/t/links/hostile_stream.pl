# A peer whose stream is invalid: compressed messages that are damaged or unpack to too much, and
# parts that belong nowhere.  Each is refused with an error, and nothing is lost.
use strict;
use warnings;
use Hostile;
use Test::More;

my $h = Hostile->new(write => "INSERT INTO t VALUES (1000, 'of b')");
my ($a, $entries) = @$h{qw(a entries)};
my @before = @{ $h->{before} };

# Heads in the brief form (core/log/brief.h), with an empty report of b: the first one of a stream,
# and one that says the same again.
my ($head, $same_head) = qw(480001000162800102 4800010200);
$h->be_direct;

# The receiver finds this function when it connects again, after the first error.
# It cannot flush its answer, so empty ones follow until the server's buffer is full.
$h->{hostile}->sql(<<"SQL");
CREATE FUNCTION converge.stream(request bytea) RETURNS SETOF bytea LANGUAGE sql AS \$\$
	SELECT converge.follow(request)
	UNION ALL SELECT '\\x$same_head'::bytea FROM generate_series(1, 2000)
\$\$
SQL
$h->refused('an unknown message', qr/invalid message/, [ '58', $head ]);

# A frame that claims a size, with a history of 2^window bytes and these blocks of zstd (RFC 8878).
sub frame
{
	my ($size, $window, @blocks) = @_;
	my $zstd = pack('V C C', 0xFD2FB528, 0, ($window - 10) << 3) . join '', @blocks;
	return unpack 'H*', 'y' . Hostile::varint($size) . $zstd;
}
sub block_header { my ($type, $size) = @_; return substr pack('V', $size << 3 | $type << 1), 0, 3 }
sub raw_block { my ($bytes) = @_; return block_header(0, length $bytes) . $bytes }

sub packed
{
	my ($hex) = @_;
	return frame(length($hex) / 2, 20, raw_block(pack 'H*', $hex));
}

my $limit = qr/compressed message needs more than 8 MB/;
my $invalid = qr/invalid compressed message/;
my $gigabyte = (block_header(1, 128 * 1024) . 'E') x 8192;

$h->refused('a message above the limit', $limit, [ frame(2**30, 20, $gigabyte), $head ]);
$h->refused('more than the frame claims', $invalid, [ frame(100, 20, $gigabyte), $head ]);
$h->refused('a history above the limit', $limit, [ frame(1, 27, raw_block('E')), $head ]);
$h->refused('less than the frame claims', $invalid, [ frame(100, 20, raw_block('E')), $head ]);
$h->refused('a piece for no slot', qr/invalid part/, [ packed(unpack 'H*', "Q\xff\x01"), $head ]);
$h->refused('a frame without its history', $invalid, [ '7a' . substr(packed($entries), 2), $head ]);
$h->refused('a frame in a frame', qr/invalid message/, [ packed(packed($entries)), $head ]);

$h->serve([ map { packed($_) } @before, $entries, $head ]);
ok( $a->wait_for('SELECT v FROM t WHERE id = 1000', 'of b'),
	'valid frames of the false peer are applied');
$h->mend;

done_testing();
