# Each command of the server, and each form of ALTER TABLE, is listed in the manual as sent, refused
# or local, and the source agrees.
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
my %handling = $source =~ /^#define (\w+)\s+(SEND|KEEP_LOCAL|PASS),/mg;

# The manual's words for each tag and form.
my (%tag_is, %form_is);
my (undef, $kinds, $forms) = split /^## /m, slurp_file("$ENV{TESTDIR}/docs/reference/commands.md");
while ($kinds =~ /^\| (.*?) \| (.*)/mg)
{
	my ($words, $names) = ($1, $2);
	$tag_is{$_} = $words for $names =~ /`([A-Z ]+)`/g;
}
while ($forms =~ /^\| (.*?) \|.*<!-- (.*) -->/mg)
{
	my ($words, $names) = ($1, $2);
	$form_is{$_} = $words for split ' ', $names;
}

sub look_up
{
	my ($table, $tag) = @_;
	return $table->{$tag} // $table->{ $tag =~ s/^(?:ALTER|CREATE|DROP) //r } // '';
}

sub listed_handling
{
	my $words = look_up(\%tag_is, @_);
	return $words eq 'sent' ? 'SEND' : $words =~ /NOTICE/ ? 'KEEP_LOCAL' : $words && 'PASS';
}

cmp_ok(scalar @tags, '>', 180, 'the server has a list of commands');
is(join(', ', grep { !look_up(\%decision, $_) } @tags, 'LOGIN'),
	'', 'each command tag, or its kind of object, is in our table');
is(join(', ', sort @known), join(', ', @known), 'our table of command tags is sorted');
is( join(', ', grep { listed_handling($_) ne $handling{ look_up(\%decision, $_) } } @tags, @known),
	'',
	'the manual says the same of each');
is(join(', ', grep { listed_handling($_) eq 'PASS' && !/^(LOGIN|REINDEX)$/ } @ddl),
	'', 'what event triggers take for DDL is sent, or stays local with a notice');

# The server makes the forms "ReAdd..." and "...Recurse" out of others.
my ($enum) = slurp_file("$include/nodes/parsenodes.h") =~ /enum AlterTableType\s*\{(.*?)\}/s;
my @forms = grep { !/^ReAdd|Recurse$/ } $enum =~ /^\tAT_(\w+)/mg;
cmp_ok(scalar @forms, '>', 55, 'the server has a list of the forms of ALTER TABLE');
is(join(', ', grep { !$form_is{$_} } @forms), '', 'each is in the manual');

# ADD COLUMN stays only if it has nothing to do.
$source .= slurp_file("$ENV{TESTDIR}/src/schema/send/trigger_states.c");
my %unsent = map { $_ => 1 } $source =~ /\bAT_(?!AddColumn)(\w+)/g;
is( join(', ', sort keys %unsent),
	join(', ', sort grep { $form_is{$_} =~ /^local:|at the commit/ } @forms),
	'the forms that are not sent as they are, are those that the manual names');
done_testing();
