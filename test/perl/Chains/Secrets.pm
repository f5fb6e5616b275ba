# Finds the markers of rows in all that a branch has been sent, and in all that it keeps.
#
# A marker is SECRET_table_shop_, and may be written in hex.  The functions return those that they
# find, each as "table shop".  One of a large transaction is also returned as "visit shop flood".
# Some mark a value and not a row: in place of the table, a version that never commits has "draft",
# and a row that is deleted before the terms change has "past" and a number.
package Chains::Secrets;

use strict;
use warnings;
use IPC::Run ();
use List::Util qw(uniq);
use PostgreSQL::Test::Utils qw(slurp_file);

my $MARKER = 'SECRET_([a-z0-9]+)_([0-9]+)_(flood)?';
my $IN_HEX = unpack 'H*', 'SECRET_';

sub in_text
{
	my ($text) = @_;
	my %found;
	$text .= join ' ', '', map { pack 'H*', $_ } $text =~ /($IN_HEX(?:[0-9a-f]{2}){1,24})/g;
	$found{ join ' ', grep { defined } @{^CAPTURE} } = 1 while $text =~ /$MARKER/g;
	return keys %found;
}

# Returns the values in the rows that a server has sent on one connection.
sub values_sent
{
	my ($bytes) = @_;
	my ($at, @values) = (0);
	while ($at + 5 <= length $bytes)
	{
		my ($type, $length) = unpack 'aN', substr $bytes, $at, 5;
		last if $at + 1 + $length > length $bytes;
		my $body = substr $bytes, $at + 5, $length - 4;
		$at += 1 + $length;

		# the calls that compress return one column
		push @values, substr $body, 6
		  if $type eq 'D' && unpack('n', $body) == 1 && length $body > 6;
	}
	return map { /^\\x([0-9a-f]*)\z/ ? pack 'H*', $1 : $_ } @values;
}

# Returns the messages in the frames among these values (core/base/compress.h).  Dies unless they
# have the size that the frames announce, so none can escape the search.
sub decompressed
{
	my (@values) = @_;
	my $last_block = "\1\0\0";
	my ($packed, $size) = ('', 0);
	for my $value (@values)
	{
		my ($letter, $varint, $rest) = $value =~ /^([yz])([\x80-\xff]*[\0-\x7f])(.*)/s or next;

		# a text such as "york" is no frame
		next if $letter eq 'y' ? $rest !~ /^\x28\xb5\x2f\xfd/ : $packed eq '';
		my $shift = 0;
		$size += ($_ & 0x7f) << 7 * $shift++ for unpack 'C*', $varint;
		$packed .= ($letter eq 'y' && $packed ne '' ? $last_block : '') . $rest;
	}
	return '' if $packed eq '';
	IPC::Run::run([qw(zstd -dcq)], '<', \"$packed$last_block", '>', \my $plain);
	die "frames of $size bytes decompress to ${\ length $plain }\n" if length $plain != $size;
	return $plain;
}

# Searches the files in which proxy.pl has recorded connections.
sub on_the_wire
{
	my (@files) = @_;
	return uniq map { in_text($_), in_text(decompressed(values_sent($_))) }
	  map { slurp_file($_) } @files;
}

# Searches the data directory and the log of a node.  What is compressed there is found by
# in_records().
sub in_files
{
	my ($node) = @_;
	my @paths = ($node->server->data_dir, $node->server->logfile);
	local $ENV{LC_ALL} = 'C';
	IPC::Run::run([ qw(grep -rsahoE), "$MARKER|$IN_HEX\[0-9a-f]{1,48}", @paths ], '>', \my $found);
	return in_text($found);
}

# Searches the extension's own tables: the change log, tombstones, quarantine, conflicts and others,
# except for those that are named.
sub in_records
{
	my ($node, @except) = @_;
	my $queries = $node->sql(
		qq{SELECT format('TABLE ONLY %s;', oid::regclass) FROM pg_class
		WHERE relnamespace = 'converge'::regnamespace AND relkind = 'r'
		AND relname <> ALL ('{${\ join ',', @except }}')});
	return in_text($node->sql("$queries SELECT * FROM converge.check()"));
}

1;
