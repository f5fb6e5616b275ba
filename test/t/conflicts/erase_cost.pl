# erase() reads only what is about its row, whatever type the key has and has had.
use strict;
use warnings;
use Converge;
use Erasures qw(apart holders);
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], conf => "converge.tombstone_retention = '1d'\n");
my $node = $g->node('a');
my $one = $node->as_owner;
$one->sql('CREATE EXTENSION citext');

# The type of a key, its value for the number n, and a later migration.
my %keys = (
	plain => [ 'int', 'n' ],
	scaled => [ 'numeric', 'n * 1.50' ],
	timed => [ 'timestamptz', 'to_timestamp(n * 3600.25)' ],
	caseless => [ 'citext', q{'Ann' || n} ],
	accented => [ 'text', q{E'\xc3\x84' || n} ],
	renamed => [ 'int', 'n', 'RENAME k TO id' ],
	wider => [ 'int', 'n', 'ALTER k TYPE bigint' ],
	doubled => [ 'int', 'n', 'ALTER k TYPE int USING k * 2' ]);
my @tables = sort keys %keys;
$one->sql(
	"CREATE TABLE $_ (k $keys{$_}[0] PRIMARY KEY, n int, street text);
	INSERT INTO $_ SELECT $keys{$_}[1], n, '$_ ' || n || 'x' FROM generate_series(1, 300) n"
) for @tables;
my $write = join ';', map { "UPDATE $_ SET street = street || N" } @tables;
apart($g, map { $write =~ s/N/$_/gr } 1, 2);
for my $table (@tables)
{
	my (undef, $value, $migration) = @{ $keys{$table} };
	$one->sql(
		"SET timezone = 'Asia/Kolkata'; UPDATE $table SET n = -n; UPDATE $table SET k = $value");
	$one->sql("ALTER TABLE $table $migration") if $migration;
}
$node->wait_for("SELECT count(*) FROM converge.$_ WHERE key_tag = 0", '0')
  for qw(conflict_log loss_log key_updates);

for my $table (@tables)
{
	$node->sql('ANALYZE') if $table eq 'renamed';
	my $key = $table eq 'renamed' ? 'id' : 'k';
	my $json = $one->sql("DELETE FROM $table WHERE n = -7 RETURNING to_jsonb($key)");
	my $read = $one->sql(
		"BEGIN; SELECT FROM converge.erase('$table', '$json');
		SELECT sum(pg_stat_get_xact_tuples_fetched(oid)
			+ (relkind = 'r')::int * pg_stat_get_xact_tuples_returned(oid)) FROM pg_class
		WHERE relname ~ '^(conflict_log|loss_log|key_updates|tombstone)'; COMMIT");
	ok($read > 0 && $read < 50, "$table: erase() reads a few records") or diag $read;
	is(holders($g, "$table 7x"), '', "$table: it finds all of them");
}

done_testing();
