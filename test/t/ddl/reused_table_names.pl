# A table is renamed and another one gets its name, on one node after the other: what is written to
# either meanwhile gets where it was written.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils qw(command_ok);
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0, exclude => 'all');
my ($a, $b) = $g->nodes;

sub rows
{
	my ($n, $table) = @_;
	return $n->sql("SELECT string_agg(id || v, ' ' ORDER BY id) FROM $table");
}

$g->all('CREATE TABLE ord (id int PRIMARY KEY, v text)');
$g->replicate('ord');
$a->sql("INSERT INTO ord VALUES (1, 'first')");
$g->converged_ok('with the first table', 'ord');

my $migration =
	q{ALTER TABLE ord RENAME TO ord_old; CREATE TABLE ord (id int PRIMARY KEY, v text); }
  . q{SELECT converge.replicate('ord')};
$a->sql($migration);
$b->sql("UPDATE ord SET v = 'old' WHERE id = 1; INSERT INTO ord VALUES (2, 'old')");
ok($a->wait_for('SELECT count(*) FROM ord_old', '2'),
	'what is written to the table before it is renamed there stays with it');
is($a->sql('SELECT count(*) FROM ord'), '0', 'the new table has no row of the renamed one');
$a->sql("INSERT INTO ord VALUES (1, 'new'); UPDATE ord_old SET v = 'older' WHERE id = 2");
ok( $b->wait_for(
		'SELECT last_error FROM converge.stat_peers',
		qr/"public.ord" is a different table on the origin node/),
	'rows of the new table wait until it exists');
$b->sql($migration);
$b->sql("INSERT INTO ord VALUES (3, 'new')");
$g->converged_ok('both are migrated', 'ord', 'ord_old');
is( rows($_, 'ord') . ', ' . rows($_, 'ord_old'),
	'1new 3new, 1old 2older',
	'each row is in its table, on ' . $_->name) for $a, $b;

# --- two tables swap their names
$migration =
	'BEGIN; ALTER TABLE ord RENAME TO swap; ALTER TABLE ord_old RENAME TO ord; '
  . 'ALTER TABLE swap RENAME TO ord_old; COMMIT';
$b->sql($migration);
$a->sql("INSERT INTO ord VALUES (4, 'new'); INSERT INTO ord_old VALUES (4, 'old')");
ok( $b->wait_for('SELECT count(*) FROM ord WHERE id = 4', '1'),
	'rows find their table while names are swapped on one node only');
$a->sql($migration);
$g->converged_ok('two tables have swapped their names', 'ord', 'ord_old');
is( rows($a, 'ord') . ', ' . rows($a, 'ord_old'),
	'1old 2older 4old, 1new 3new 4new',
	'tables that swap their names keep their rows');
is($a->sql(q{SELECT count(*) FROM converge.compare('ord', 'b')}),
	'0', 'tables that have swapped their names compare as equal');

# --- a table that is filled before it gets the name
$migration = q{CREATE TABLE filled AS SELECT id, upper(v) AS v FROM ord;
	ALTER TABLE filled ADD PRIMARY KEY (id);
	ALTER TABLE ord RENAME TO older; ALTER TABLE filled RENAME TO ord;
	SELECT converge.replicate('ord')};
$_->sql($migration) for $a, $b;
$g->converged_ok('a table is filled before it gets the name of another', 'ord', 'ord_old', 'older');

# --- a node that reads the logs from their beginning: it knows of the past by a dump, or has to ask
# A member that has never answered does not keep the numbers of tables from being told.
$a->set('converge.peers',
	'b=' . $g->conninfo('a', 'b') . ', absent=host=' . PostgreSQL::Test::Utils::tempdir_short());
ok($a->wait_unanswered('absent'), 'nothing is known of one member');
$a->sql("INSERT INTO ord VALUES (5, 'meanwhile')");
ok( $b->happens('SELECT v FROM ord WHERE id = 5', 'meanwhile'),
	'what is written meanwhile gets into its table');
$a->sql('DELETE FROM ord WHERE id = 5');
for my $options ([], ['--no-security-labels'])
{
	my $name = 'late' . @$options;
	my $dump = PostgreSQL::Test::Utils::tempdir() . '/schema.sql';
	command_ok([ 'pg_dump', '--schema-only', @$options, '-f', $dump, '-d', $a->connstr ],
		"pg_dump --schema-only @$options works");
	my $server = Converge::new_server($name);
	$server->start;
	Converge::create_roles($server);
	$server->psql('postgres', undef, extra_params => [ '-f', $dump ], on_error_stop => 0);
	my $late = Converge::Node->new($name, $server, 'postgres');
	$late->set('converge.node_name', $name);
	$late->set('converge.peers', 'a=' . $a->connstr =~ s/'//gr);
	$late->wait_ready;
	$late->sql(
		"SELECT converge.replicate('ord'), converge.replicate('ord_old'),
		converge.replicate('older')"
	);
	ok( $late->wait_for(
			"SELECT (SELECT string_agg(id || v, ' ' ORDER BY id) FROM ord), "
			  . "(SELECT string_agg(id || v, ' ' ORDER BY id) FROM older), "
			  . "(SELECT string_agg(id || v, ' ' ORDER BY id) FROM ord_old)",
			'1OLD 2OLDER 4OLD|1old 2older 4old|1new 3new 4new'),
		'a node that is made from a dump knows which table had which name');
	$late->server->stop;
}

# --- one that cannot ask is told so, and what to do
my $server = Converge::new_server('alone');
$server->start;
Converge::create_roles($server);
my $alone = Converge::Node->new('alone', $server, 'postgres');
$alone->set('converge.node_name', 'alone');
$alone->set('converge.peers', 'a=host=' . PostgreSQL::Test::Utils::tempdir_short());
$alone->sql(
	join ';',
	'CREATE EXTENSION pg_converge',
	map { "CREATE TABLE $_ (id int PRIMARY KEY, v text)" } qw(ord ord_old older));
$alone->wait_ready;
like(
	($alone->try("SELECT converge.replicate_schema('public')"))[2],
	qr/NOTICE:  could not ask any peer about earlier names.*call converge\.join\(\)/s,
	'a node whose peers do not answer says what it risks');
$alone->sql('CREATE DATABASE again');
my $again = Converge::Node->new('again', $server, 'again');
my $schema = PostgreSQL::Test::Utils::tempdir() . '/schema.sql';
command_ok([ 'pg_dump', '--schema-only', '-f', $schema, '-d', $a->connstr ],
	'the schema of a member can be taken over');
$server->psql('again', undef, extra_params => [ '-f', $schema ], on_error_stop => 0);
$again->set('converge.node_name', 'again');
$again->set('converge.peers', 'a=' . $a->connstr =~ s/'//gr);
$again->wait_ready;
$again->sql("SELECT converge.join('a')");
ok( $again->wait_for(
		"SELECT (SELECT string_agg(id || v, ' ' ORDER BY id) FROM ord),
		(SELECT string_agg(id || v, ' ' ORDER BY id) FROM ord_old)",
		'1OLD 2OLDER 4OLD|1new 3new 4new'),
	'following the hint puts each row into its table');

done_testing();
