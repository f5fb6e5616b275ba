# The server runs the constant parts of a partition key when a process first looks at it.  They are
# the owner's code.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0, exclude => 'all');
my ($a, $b) = $g->nodes;

# The function writes to the log, which works in any transaction and outlasts a failed one.
$g->all(<<'SQL');
CREATE ROLE clerk;
CREATE SCHEMA shop AUTHORIZATION clerk;
SET ROLE clerk;
CREATE FUNCTION shop.zero() RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$
	BEGIN RAISE LOG 'key computed by %', current_user; RETURN 0; END $$;
CREATE TYPE shop.size AS ENUM ('small');
CREATE TABLE shop.visit (id int, v int, n int DEFAULT 0, size shop.size, s serial,
	i int GENERATED ALWAYS AS IDENTITY) PARTITION BY RANGE ((id + shop.zero()));
CREATE TABLE shop.early PARTITION OF shop.visit FOR VALUES FROM (0) TO (100)
	PARTITION BY RANGE ((v + shop.zero()));
CREATE TABLE shop.early_all PARTITION OF shop.early DEFAULT;
CREATE TABLE shop.late PARTITION OF shop.visit FOR VALUES FROM (100) TO (200);
SQL
$a->sql('SET ROLE clerk; INSERT INTO shop.visit VALUES (1, 1), (101, 1)');

# Each step has a session of its own, which has not seen the key yet.
sub only_owner_ok
{
	my ($what, $node, $sql) = @_;
	my @offsets = map { -s $_->server->logfile } $g->nodes;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$_->server->safe_psql('postgres', $sql) for $node // $g->nodes;
	$_->wait_synced for $g->nodes;
	my $log = join '',
	  map { PostgreSQL::Test::Utils::slurp_file($_->server->logfile, shift @offsets) } $g->nodes;
	my %users = map { $_ => 1 } $log =~ /LOG: +key computed by (\w+)/g;
	my $ran = delete $users{clerk};
	is(join(' ', keys %users), '', "$what: nobody but the owner computes the partition key");
	return $ran;
}

only_owner_ok('replicate()', undef, "SELECT converge.replicate('shop.visit')");
only_owner_ok('own_sequences()', $a, 'SELECT converge.own_sequences(1, 16)');
my $changes =
	'INSERT INTO shop.visit VALUES (2, 2); UPDATE shop.visit SET id = 102 WHERE id = 1; '
  . 'DELETE FROM shop.visit WHERE id = 101';
ok(only_owner_ok('changes', $a, "SET ROLE clerk; $changes"), 'the log shows who computes the key');
only_owner_ok($_, $a, "SELECT * FROM converge.$_")
  for "set_strategy('shop.visit', 'n', 'counter')", "compare('shop.visit', 'b')",
  "repair('shop.visit', 'b')",
  "digest('shop.visit')", "advise('shop.visit')", "orphans('shop.visit')", 'check()';
only_owner_ok('ALTER TYPE', undef, "ALTER TYPE shop.size RENAME VALUE 'small' TO 'little'");
only_owner_ok('ALTER SCHEMA', undef,
	'ALTER SCHEMA shop RENAME TO store; ALTER SCHEMA store RENAME TO shop');
only_owner_ok('join()', $b, "SELECT converge.join('a')");
$g->converged_ok('after all calls', 'shop.visit');
only_owner_ok('unreplicate()', undef, "SELECT converge.unreplicate('shop.visit')");
$g->all('TRUNCATE shop.visit');
only_owner_ok('replicate() with own sequences', undef, "SELECT converge.replicate('shop.visit')");

done_testing();
