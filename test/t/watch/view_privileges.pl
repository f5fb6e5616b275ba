# Every view and table of docs/reference/sql.md can be read by every role, and shows it only its own
# rows.  pg_monitor reads the statistics of all tables, but none of their rows.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1, local_ddl => 1);
my ($one, $two) = $g->nodes;
$one->sql(
	'CREATE ROLE ann; CREATE ROLE bob; CREATE ROLE visitor; CREATE ROLE monitor IN ROLE pg_monitor'
);
$g->migrate('GRANT CREATE ON SCHEMA public TO ann, bob');
my @owners = qw(ann bob);

sub as_role
{
	my ($role, $sql) = @_;
	return "SET converge.replicate_ddl = on; SET ROLE $role; $sql";
}

# --- each owner gets a row in each view, and the word ROLE_secret is in all its values and commands
$one->sql(as_role($_, <<"SQL")) for @owners;
CREATE TABLE ${_}_names (id text PRIMARY KEY, name text UNIQUE, note text);
CREATE TABLE ${_}_refused (id text PRIMARY KEY);
CREATE FUNCTION ${_}_refuse() RETURNS trigger
	LANGUAGE plpgsql AS 'BEGIN RAISE ''not %'', NEW.id; END';
INSERT INTO ${_}_names VALUES ('${_}_secret_1');
SQL
$g->wait_converged;
$g->pause;
for my $node ($g->nodes)
{
	my $name = $node->name;
	$node->sql(
		"INSERT INTO ${_}_names VALUES ('${_}_secret_$name', '${_}_secret');
		UPDATE ${_}_names SET note = '${_}_secret_$name' WHERE id = '${_}_secret_1'") for @owners;
}
$g->resume;
$g->wait_converged;

for my $role (@owners)
{
	$two->sql("CREATE INDEX ${role}_secret_index ON ${role}_names (note)");
	$one->sql(as_role($role, "CREATE INDEX ${role}_secret_index ON ${role}_names (name)"));
	$two->sql(
		"CREATE TRIGGER refuse BEFORE INSERT ON ${role}_refused FOR EACH ROW
			EXECUTE FUNCTION ${role}_refuse();
		ALTER TABLE ${role}_refused ENABLE ALWAYS TRIGGER refuse");
}
$two->wait_for('SELECT count(*) FROM converge.command_results WHERE error IS NOT NULL', '2');

# The comparer takes its time, so its results are made up.
$two->sql(
	q{INSERT INTO converge.found_differences (relid, peer, key, kind, tried)
		SELECT relid, 'a', key, 'content', true FROM converge.quarantine;
	INSERT INTO converge.comparisons (relid, peer, differences) SELECT relid, 'a', 1
		FROM converge.quarantine ON CONFLICT DO NOTHING}
);

for my $role (@owners)
{
	$one->sql("INSERT INTO ${role}_refused VALUES ('${role}_secret')");
	$two->wait_for('SELECT "table" FROM converge.stuck_entries', "public.${role}_refused");
	is( $two->sql("SET ROLE $role; SELECT key, error FROM converge.stuck_entries"),
		"(id)=(${role}_secret)|not ${role}_secret",
		"$role sees why an entry for its table is stuck");
	my ($other) = grep { $_ ne $role } @owners;
	unlike($two->sql("SET ROLE $other; TABLE converge.stuck_entries"),
		qr/secret/, "$other does not see why the entry of another is stuck");
	$two->sql("SELECT converge.quarantine_stuck('a')");
}
$two->wait_for('SELECT count(*) FROM converge.stuck_entries', '0');
$two->wait_for('SELECT count(*) FROM converge.stat_peers WHERE last_error IS NOT NULL', '0');

# --- all relations that the first column of the reference names ---
my %named = map { $_ => 1 } 'help', 'origins',
  map { /`(\w+)`/g } slurp_file("$ENV{TESTDIR}/docs/reference/sql.md") =~ /^\| (`[^|]*) \|/mg;
my @relations = grep { $named{$_} } split /\n/, $two->sql(
	"SELECT relname FROM pg_class
	WHERE relnamespace = 'converge'::regnamespace AND relkind IN ('r', 'v') ORDER BY 1"
);
cmp_ok(scalar @relations, '>=', 33, 'the reference names the views');

# What a role sees, by relation.
sub read_all
{
	my ($role) = @_;
	my ($rc, $out, $err) =
	  $two->try("SET ROLE $role; "
		  . join('', map { "SELECT 'relation $_'; TABLE converge.$_;\n" } @relations)
		  . "SELECT 'relation report'; SELECT converge.report()");
	is($err, '', "$role can read all views");
	my (undef, %seen) = split /^relation (\w+)$/m, $out;
	return \%seen;
}

sub showing
{
	my ($seen, $text) = @_;
	return join ' ', grep { $seen->{$_} =~ $text } sort keys %$seen;
}

my %seen = map { $_ => read_all($_) } @owners, qw(visitor monitor replicator);
for my $role (@owners)
{
	like($seen{$role}{$_}, qr/${role}_secret/, "$role sees its rows in $_")
	  for qw(commands command_results conflicts differences losses quarantined_changes
	  quarantined_rows diagnostics);
	is(showing($seen{$_}, qr/${role}_secret/), '', "$_ sees no value or command of $role")
	  for grep { $_ ne $role } @owners, qw(visitor replicator);
}
for my $statistics (qw(stat_compare stat_conflicts))
{
	like($seen{ann}{$statistics}, qr/ann_names/, "an owner sees its tables in $statistics");
	unlike($seen{ann}{$statistics}, qr/bob_/, "an owner sees no tables of others in $statistics");
	like(
		$seen{monitor}{$statistics},
		qr/ann_names.*bob_names|bob_names.*ann_names/s,
		"pg_monitor sees all tables in $statistics");
}
is( showing($seen{monitor}, qr/secret/),
	'diagnostics findings report',
	'pg_monitor sees no rows or commands, but for errors in findings');
like(
	$seen{visitor}{findings},
	qr/1 replicated change is set aside/,
	'findings count what a role does not see');

# --- ways around the views ---
my $raw = $two->sql(
	"SELECT format('%s, %L', relid, image) FROM converge.quarantine
	WHERE relid = 'ann_names'::regclass"
);
$two->fails_ok(
	"SET ROLE bob; SELECT converge.$_($raw)",
	'42501',
	qr/must be owner/,
	"$_() is for the owner") for qw(show_key show_row);
$two->sql(
	q{CREATE FUNCTION peek(text) RETURNS bool
	LANGUAGE plpgsql IMMUTABLE COST 0.0001 AS 'BEGIN RAISE NOTICE ''%'', $1; RETURN true; END'}
);
my $peeked = (
	$two->try(
		'SET ROLE bob; ' . join '',
		map { "SELECT FROM converge.$_ v WHERE peek(v::text);" }
		  qw(commands command_results quarantined_rows quarantined_changes differences)))[2];
ok( $peeked =~ /bob_secret/ && $peeked !~ /ann_secret/,
	"a function in a role's query gets only that role's rows");
$two->fails_ok(
	"SET ROLE ann; DELETE FROM converge.$_",
	'42501',
	qr/permission denied/,
	"$_ is read-only") for qw(commands command_results quarantined_changes);

# --- an administrator's grant still shows all rows ---
for my $relation (
	qw(commands command_results quarantined_rows quarantined_changes differences stat_compare))
{
	my $counted = "SELECT count(*) FROM converge.$relation";
	my ($all, $granted) = split /\n/, $two->sql(
		"BEGIN ISOLATION LEVEL REPEATABLE READ; SET LOCAL converge.replicate_ddl = off; $counted;
		GRANT SELECT ON converge.$relation TO visitor; SET LOCAL ROLE visitor; $counted; ROLLBACK");
	ok($all > 0 && $granted == $all, "a role that is granted $relation sees all of it");
}

$two->sql('ALTER TABLE ann_names ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY');
is($two->sql("SET ROLE ann; SELECT count(*) FROM converge.$_"),
	'0', "row-level security also hides an owner's $_")
  for qw(quarantined_rows differences);

done_testing();
