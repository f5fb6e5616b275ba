# Each command that event triggers know travels, or stays for a reason: none is forgotten.
use strict;
use warnings;
use PostgreSQL::Test::Utils;
use Test::More;

chomp(my $include = `$ENV{CVG_BIN}/pg_config --includedir-server`);
my @tags = slurp_file("$include/tcop/cmdtaglist.h") =~ /^PG_CMDTAG\(\w+, "([^"]+)", true,/mg;
my @known = slurp_file("$ENV{TESTDIR}/src/api/ddl/commands.c") =~ /^\t\{"([A-Z ]+)", \w+\}/mg;
my %known = map { $_ => 1 } @known;

cmp_ok(scalar @tags, '>', 100, 'the server has a list of commands');
is(join(', ', grep { !$known{$_} && !$known{s/^(?:ALTER|CREATE|DROP) //r} } @tags), '', 'all of them are in the table, or what they are about');
is(join(', ', sort @known), join(', ', @known), 'which is sorted');
done_testing();
