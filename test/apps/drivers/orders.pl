#!/usr/bin/perl
# orders.pl CONNINFO ROLE: runs each line of its input through libpq, and prints the first value or
# the error.  Like a pool, it keeps its connection until that is closed.
use strict;
use warnings;
use DBI;

my ($conninfo, $role) = @ARGV;
my $db;
local $| = 1;
while (my $sql = readline STDIN)
{
	$db ||= DBI->connect("dbi:Pg:$conninfo", $role, '', { PrintError => 0, PrintWarn => 0 });
	my ($value) = $db ? $db->selectrow_array($sql) : ();
	print $value // 'failed: ' . DBI->errstr =~ s/\n/ /gr, "\n";
	undef $db if !defined $value && $db && $db->{pg_socket} < 0;
}
