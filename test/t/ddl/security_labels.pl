# A security label reaches the other nodes if their sessions load its provider.  Where they do not,
# it fails without its migration.
use strict;
use warnings;
use Converge;
use Test::More;

plan skip_all => 'does not apply: manually configured nodes do not replicate DDL'
  if Converge::by_hand();
my $g = Converge->new_group(names => [qw(a b)]);
my ($one, $two) = $g->nodes;

my $library = PostgreSQL::Test::Utils::tempdir() . '/labels.so';
(my $source = $INC{'Converge.pm'}) =~ s/Converge\.pm$/labels.c/;
chomp(my $headers = `pg_config --includedir-server`);
system('cc', "-I$headers", '-shared', '-fPIC', '-o', $library, $source) == 0
  or die 'labels.c does not compile';
my $preload = 'ALTER DATABASE ' . $one->dbname . " SET session_preload_libraries = '$library'";

# Add a column with a label, and a row, in a new session of the table's owner.
sub migrate
{
	my ($n) = @_;
	my $owner = $one->sql(q{SELECT relowner::regrole FROM pg_class WHERE relname = 'person'});
	$one->server->safe_psql(
		$one->dbname, "SET ROLE $owner; BEGIN; ALTER TABLE person ADD c$n text;
		SECURITY LABEL FOR masks ON COLUMN person.c$n IS 'hidden'; ALTER TABLE person ADD d$n int;
		INSERT INTO person (id, c$n, d$n) VALUES ($n, 'Ann', $n); COMMIT");
	return;
}

my $labels = q{SELECT count(*) FROM pg_seclabel WHERE provider = 'masks'};
$g->migrate('CREATE TABLE person (id int PRIMARY KEY)');
$one->sql($preload);
migrate(1);
ok($two->happens('SELECT count(*) FROM person', '1'), 'a node without the provider goes on');
my $failed = $two->sql('SELECT id FROM converge.command_results WHERE error IS NOT NULL');
like($two->sql('SELECT c::text FROM converge.check() c'),
	qr/run_ddl\('\Q$failed\E'\)/, 'check() reports the label');

$two->sql($preload);
migrate(2);
ok($two->happens($labels, '1'), 'a provider that sessions load serves replicated commands too');
$two->server->safe_psql($two->dbname, "SELECT converge.run_ddl('$failed')");
is($two->sql($labels), '2', 'the first label can be made up for');

done_testing();
