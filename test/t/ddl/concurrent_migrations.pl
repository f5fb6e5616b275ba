# Replicated migrations while other nodes are behind, keep writing, or cannot be asked.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	local_ddl => 1,
	topology => 'chain',
	conf => "converge.accept_ddl = all\nlog_connections = on\n");
my ($a, $b, $c) = $g->nodes;
$g->all(
	q{CREATE ROLE app; CREATE ROLE reader; GRANT CREATE ON SCHEMA public TO app;
	SELECT converge.replicate_schema('public', future => true)});
ok($_->wait_for(q{SELECT count(*) = 3 FROM converge.nodes}), $_->name . ' knows all members')
  for $g->nodes;

my $app = 'SET converge.replicate_ddl = on; SET converge.ddl_consistency = one; SET ROLE app;';

# Runs a migration that must succeed, and returns its messages.
sub migrate
{
	my ($node, $sql) = @_;
	my ($rc, undef, $said) = $node->try("$app $sql");
	die "$sql: $said" if $rc;
	return $said;
}

sub rows_ok
{
	my ($what, $table, $want) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$g->converged_ok($what, $table);
	is($c->sql("SELECT string_agg(id || v, ' ' ORDER BY id) FROM $table"),
		$want, "$what: the table has the expected rows");
	return is(join('', $g->all('SELECT string_agg(error, $$; $$) FROM converge.command_results')),
		'', "$what: no command has failed");
}

# The migration runs on a, and then b writes to the table that it still has.
sub race_ok
{
	my ($what, $migration, $write, $want) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$g->pause;
	migrate($a, $migration);
	$b->write_after($a);
	$b->sql($write);
	$g->resume;
	return rows_ok($what, 'token', $want);
}

my ($rc, undef, $said) =
  $a->try('SET converge.replicate_ddl = on; ALTER SCHEMA public OWNER TO app');
like(
	$said,
	qr/cannot replicate this command.*Only a superuser can make role "app" the owner/s,
	"a superuser's change of an owner is refused");

# --- a table is replaced while another node writes to it ------------------------------------------
my $make = 'CREATE TABLE token (id int PRIMARY KEY, v text)';
migrate($a, "$make; INSERT INTO token VALUES (1, 'old')");
$g->wait_converged;
race_ok(
	'DROP and CREATE',
	"DROP TABLE token; $make; INSERT INTO token VALUES (3, 'new')",
	q{INSERT INTO token VALUES (2, 'old'); UPDATE token SET v = 'older'}, '3new');
race_ok(
	'DROP and CREATE with other columns',
	q{BEGIN; DROP TABLE token; CREATE TABLE token (v text, id text PRIMARY KEY, w int);
	INSERT INTO token VALUES ('new', '4'); COMMIT}, q{INSERT INTO token VALUES (5, 'old')}, '4new');

migrate($a, q{CREATE TABLE next (id int PRIMARY KEY, v text); INSERT INTO next VALUES (6, 'new')});
$g->wait_converged;
race_ok(
	'DROP and RENAME',
	'DROP TABLE token; ALTER TABLE next RENAME TO token',
	q{INSERT INTO token VALUES ('old', '7'); INSERT INTO next VALUES (8, 'new')},
	'6new 8new');
race_ok(
	'RENAME, DROP and CREATE',
	"ALTER TABLE token RENAME TO former; DROP TABLE former; $make;
	INSERT INTO token VALUES (9, 'new')",
	q{INSERT INTO token VALUES (10, 'old')},
	'9new');

$g->pause;
migrate($_, "BEGIN; DROP TABLE token; $make; INSERT INTO token VALUES (11, 'own'); COMMIT")
  for $a, $c;
$g->resume;
$g->wait_converged;
$c->sql(q{INSERT INTO token VALUES (12, 'on')});
rows_ok('two nodes replace a table at once', 'token', '11own 12on');

$g->all("SET ROLE app; DROP TABLE token; $make");
$b->sql(q{INSERT INTO token VALUES (13, 'on')});
rows_ok('each node replaces a table by hand', 'token', '13on');

# --- the peer still has a table of that name without a key ----------------------------------------
migrate($a, q{CREATE TABLE tag (id int, v text); INSERT INTO tag VALUES (1, 'old')});
$g->wait_converged;
migrate(
	$a, q{BEGIN; DROP TABLE tag; CREATE TABLE tag (id int NOT NULL UNIQUE, v text);
		INSERT INTO tag VALUES (2, 'new'); COMMIT});
rows_ok('a new table takes its own key', 'tag', '2new');

# --- options for a new table ----------------------------------------------------------------------
migrate(
	$a,
	q{BEGIN; CREATE TABLE whole (id int PRIMARY KEY, v text); SELECT converge.unreplicate('whole');
	SELECT converge.replicate('whole', granularity => 'row');
	INSERT INTO whole VALUES (1, 'row'); COMMIT}
);
rows_ok('unreplicate() in the transaction that creates a table', 'whole', '1row');
like(
	migrate($a, q{SELECT converge.unreplicate('whole')}),
	qr/stops on this node only/,
	'a later unreplicate() stays local, and says so');
like(
	migrate(
		$a,
		q{BEGIN; CREATE TABLE late (id int, v text); SELECT converge.unreplicate('late'); COMMIT;
		BEGIN; SELECT converge.replicate('late'); ALTER TABLE late ADD PRIMARY KEY (id); COMMIT}),
	qr/not the key.*not replicated before this transaction/s,
	'no waiting for a barrier that cannot be');

# --- a command that looks like a note -------------------------------------------------------------
migrate(
	$a,
	q{DO $$ BEGIN EXECUTE '-- key changed: see below' || chr(10)
	|| 'ALTER TABLE tag ADD w int'; END $$;
	INSERT INTO tag (id, v, w) VALUES (3, 'wide', 1)});
rows_ok('a command with a leading comment', 'tag', '2new 3wide');

# --- asking the other nodes -----------------------------------------------------------------------
my $offset = -s $b->server->logfile;
migrate($a, join ';',
	map { "CREATE TABLE many$_ (id int); GRANT SELECT ON many$_ TO reader" } 1 .. 12);
my $log = PostgreSQL::Test::Utils::slurp_file($b->server->logfile, $offset);
my $connections = () = $log =~ /authorized: .*application_name=a$/mg;
ok($connections > 0 && $connections < 12, 'a migration does not connect for each command')
  or diag $connections;

$g->all('CREATE EXTENSION citext; CREATE TYPE mood AS ENUM ($$fine$$)');
like(
	migrate($a, 'ALTER TABLE tag ADD name citext'),
	qr/could not verify that node "c" has extension citext/,
	'a migration says that it cannot ask a node that is not a peer');
$g->wait_converged;
$b->server->stop;
like(
	migrate($a, 'ALTER TABLE tag ADD m mood'),
	qr/could not verify that node "b" has type mood/,
	'a migration says that it cannot ask a peer that is down');

done_testing();
