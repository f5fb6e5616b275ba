# The SQL of the README works as it is typed: on one server without preload, and between two.
use strict;
use warnings;
use Manual;
use PostgreSQL::Test::Utils;
use Test::More;

my $servers = Manual->new(qw(paris london));
my %node = map { $_ => $servers->node($_) } qw(paris london);
my ($paris, $london) = @node{qw(paris london)};

sub restart_with
{
	my ($node, $conf) = @_;
	$node->server->append_conf('postgresql.conf', $conf);
	return $servers->restart($node->name);
}

# --- one server -----------------------------------------------------------------------------------
my ($alone) = Manual::blocks('README.md', 'One server');
restart_with($paris, "shared_preload_libraries = ''");
$servers->type('paris', 'postgres', 'CREATE DATABASE laptop');
is( $servers->type('paris', 'laptop', $alone),
	join('', map { "$_\n" } $alone =~ /-- (t|\d+|\{.*\}): /g),
	'one server gives the results that the README shows');
$servers->type('paris', 'postgres', 'DROP DATABASE laptop');

# --- two servers ----------------------------------------------------------------------------------
my ($conf, $sql) = Manual::blocks('README.md', 'Two servers');
my ($consent) = slurp_file("$ENV{TESTDIR}/README.md") =~ /If you migrate as `postgres`.*?`(.*?)`/;
my ($extension, $ready, @lines) = split /^/m, $sql;
my ($migration, $in_paris, $in_london, $result, $check) = splice @lines, -5;
my $all_is_well = qr/^OK +sync: [^\n]*$/;

# Types the example as the owner of the database, or else as the superuser.
sub type_example
{
	my ($who, $owner) = @_;
	my $role = $owner ? "SET ROLE $owner; " : '';
	$_->sql($extension) for $paris, $london;
	$_->wait_for($ready) for $paris, $london;
	$paris->sql($role . $_) for @lines;
	$london->wait_for('SELECT hits FROM page', '0');
	$london->sql($role . $migration);
	$paris->wait_for($result, '1|0|');
	$paris->pause('london');
	$london->pause('paris');
	$paris->sql($role . $in_paris);
	$london->sql($role . $in_london);
	$paris->resume('london');
	$london->resume('paris');

	for my $node ($paris, $london)
	{
		ok($node->wait_for($result, $result =~ s/.*soon (.*) on both\n/$1/r =~ s/ //gr),
			"$who gets the row that the README shows in " . $node->name);
		ok($node->wait_for($check, $all_is_well), "$who gets no finding in " . $node->name);
	}
	return;
}

for my $name (sort keys %node)
{
	$servers->type($name, 'postgres', 'CREATE ROLE shop LOGIN; CREATE DATABASE shop OWNER shop');
	restart_with($node{$name},
		"max_worker_processes = 8\n" . $servers->fill_in($conf =~ s/= 'paris' /= '$name' /r));
}
type_example('the owner', 'shop');

# --- the line for those who migrate as a superuser ------------------------------------------------
$servers->type($_, 'postgres', 'DROP DATABASE shop WITH (FORCE); CREATE DATABASE shop')
  for sort keys %node;
restart_with($_, $consent) for $paris, $london;
type_example('a superuser');

done_testing();
