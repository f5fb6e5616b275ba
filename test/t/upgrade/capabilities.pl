# The list of capabilities agrees with the install scripts: the SQL object that proves a capability
# is in the release that the list names and in all later ones, and in no earlier one.
use strict;
use warnings;
use Converge;
use FindBin;
use PostgreSQL::Test::Utils qw(slurp_file);
use Test::More;

my $built = Converge::built_release('originals');
my $root = "$FindBin::Bin/../../..";
my $sources = join '', map { slurp_file($_) } glob "$root/src/{*,*/*,*/*/*}.sql";
my %script =
  map { /converge--([\d.]+)\.sql$/ ? ($1 => slurp_file($_)) : () } glob "$built/scripts/*";
my @releases = sort { version->parse($a) <=> version->parse($b) } keys %script;

# Return a pattern for the statement that creates the object of a proof.
sub creation_of
{
	my ($proof) = @_;
	my ($kind, $name, $column) = lc($proof =~ s/CVG_T_//r) =~ /(\w+)/g;
	return qr/^CREATE FUNCTION converge\.$name\(/m if $kind eq 'function';
	return qr/^CREATE VIEW converge(_internal)?\.$name\b/m if $kind eq 'internal_view';
	return qr/^CREATE TABLE converge\.$name \(\n( .*\n)* +$column /m if $kind eq 'column';
	return qr/^CREATE (TABLE|UNLOGGED TABLE|VIEW) converge\.$name\b/m;
}

my %listed;
for my $line (slurp_file("$root/src/node/catalog/capability_list.h") =~ /^CVG_CAPABILITY(.*)/mg)
{
	my ($name, $major, $minor, $proof) = $line =~ /^\(CVG_CAP_(\w+), (\d+), (\d+), (.*)\)$/
	  or die "cannot parse $line";
	my $since = "$major.$minor.0";
	$listed{ lc $name } = 1;
	ok(exists $script{$since}, "the release of capability $name exists");
	next if $proof eq 'NO_OBJECT';
	is_deeply(
		[ grep { $script{$_} =~ creation_of($proof) } @releases ],
		[ grep { version->parse($_) >= version->parse($since) } @releases ],
		"the object of capability $name exists from $since on");
}
ok($listed{$_}, "capability $_, which SQL asks for, is listed")
  for $sources =~ /\ball_have\('(\w+)'\)/g;

done_testing();
