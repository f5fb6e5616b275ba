# Each command tag of the server has a decision: it is sent, stays local, or changes no definition.
use strict;
use warnings;
use PostgreSQL::Test::Utils;
use Test::More;

chomp(my $include = `$ENV{CVG_BIN}/pg_config --includedir-server`);
my $list = slurp_file("$include/tcop/cmdtaglist.h");
my @tags = $list =~ /^PG_CMDTAG\(\w+, "([A-Z ]+)",/mg;
my @ddl = $list =~ /^PG_CMDTAG\(\w+, "([A-Z ]+)", true,/mg;
my $source = slurp_file("$ENV{TESTDIR}/src/schema/send/decisions.c");
my @known = $source =~ /^\t\{"([A-Z ]+)", \w+\}/mg;
my %decision = $source =~ /^\t\{"([A-Z ]+)", (\w+)\}/mg;
my %passes = map { $_ => 1 } $source =~ /^#define (\w+)\s+PASS,/mg;

sub decision
{
	my ($tag) = @_;
	return $decision{$tag} // $decision{ $tag =~ s/^(?:ALTER|CREATE|DROP) //r };
}

cmp_ok(scalar @tags, '>', 180, 'the server has a list of commands');
is(join(', ', grep { !decision($_) } @tags, 'LOGIN'),
	'', 'each command tag, or its kind of object, is in our table');
is(join(', ', sort @known), join(', ', @known), 'our table of command tags is sorted');
is(join(', ', grep { $passes{ decision($_) // '' } && !/^(LOGIN|REINDEX)$/ } @ddl),
	'', 'what event triggers take for DDL is sent, or stays local with a notice');
done_testing();
