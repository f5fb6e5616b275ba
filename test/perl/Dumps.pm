# Dumps of nodes, and comparing them.
package Dumps;

use strict;
use warnings;
use Exporter 'import';
use IPC::Run ();
use Test::More;

our @EXPORT_OK = qw(run_client dump_of same_dumps_ok);

# Run a client program on a node's server.  Returns its output; dies if it fails.
sub run_client
{
	my ($node, $program, @arguments) = @_;
	my $server = $node->server;
	my ($out, $err);
	IPC::Run::run(
		[
			$server->installed_command($program), '-h',
			$server->host, '-p',
			$server->port, @arguments
		],
		'>',
		\$out,
		'2>',
		\$err) or die "$program @arguments failed: $err\n";
	return $out;
}

sub dump_of
{
	my ($node, @options) = @_;
	return run_client($node, 'pg_dump', @options, $node->dbname);
}

# The lines of a full dump, each after the name of its object.  Left out is what belongs to one
# node: the database's name, our own settings and tables, and the values of sequences that have
# sequence offsets.
sub _lines
{
	my ($node) = @_;
	my $database = $node->dbname;
	my ($object, @lines) = ('');
	for (split /\n/, dump_of($node, '--create', '--exclude-table-data=converge.*'))
	{
		s/(DATABASE |connect |Name: )\Q$database\E\b/$1/;
		$object = $1 if /^-- (?:Data for )?Name: (.*?);/;
		next if /^(?:--|\\(?:un)?restrict .*)?$/ || /^ALTER DATABASE +SET "?converge\./;
		my $history = qr/SECURITY LABEL FOR pg_converge .* IS 'history/;
		s/^(SELECT pg_catalog\.setval\('.*'|    START WITH|$history).*/$1/;
		push @lines, "$object: $_";
	}
	return @lines;
}

# The dumps must be equal, but for the order of rows and the lines that match $except.
sub same_dumps_ok
{
	my ($first, $second, $what, $except) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my %count;
	$count{$_}++ for _lines($first);
	$count{$_}-- for _lines($second);
	my @differing = grep { $count{$_} && !($except && /$except/) } sort keys %count;
	return is(join('', map { ($count{$_} > 0 ? $first : $second)->name . " has $_\n" } @differing),
		'', $what);
}

1;
