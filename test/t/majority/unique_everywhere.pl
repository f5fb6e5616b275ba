# A value that nobody else gets: a majority guards the values of an index, and all else goes on as
# with one server.
use strict;
use warnings;
use Converge;
use File::Copy;
use Test::More;

my $g = Converge->new_group(
	names => [qw(paris london tokyo)],
	exclude => [qw(users)],
	proxied => 1,
	conf => "converge.consistency_timeout = '60s'\n");
my ($paris, $london, $tokyo) = $g->nodes;
my $short = "SET converge.consistency_timeout = '2s'; ";

# A session that stays open; begin() does not wait for the end of what it sends, end() does.
sub session
{
	my ($node) = @_;
	return $node->server->background_psql($node->dbname, on_error_stop => 0);
}

sub begin
{
	my ($session, $sql) = @_;
	$session->{stdout} = $session->{stderr} = '';
	$session->{stdin} .= "$sql;\n\\echo done\n";
	$session->{run}->pump_nb;
	return;
}

sub end
{
	my ($session) = @_;
	$session->{run}->pump until $session->{stdout} =~ /done\n/;
	return $session->{stderr};
}

# Its statement has run for longer than one takes that waits for nobody.
sub waits
{
	my ($node) = @_;
	return $node->wait_for(
		"SELECT count(*) FROM pg_stat_activity WHERE state = 'active' AND query LIKE 'INSERT%'
		AND clock_timestamp() - query_start > '0.5 s'",
		'1', 30);
}

# --- which index it can be ------------------------------------------------------------------------
$g->all("CREATE TYPE kind AS ENUM ('user', 'bot')");
$g->all(
	'CREATE TABLE users (id uuid PRIMARY KEY DEFAULT converge.uuid7(), name text, bio text,
	kind kind UNIQUE, a int, b int, UNIQUE (a, b))'
);
$g->all('CREATE UNIQUE INDEX users_name ON users (lower(name))');
$paris->fails_ok(
	"SELECT converge.unique_everywhere('users_name')",
	'55000',
	qr/is not replicated/,
	'an index of a table that is not replicated is refused');
$_->sql("SELECT converge.replicate('users', on_delete => 'delete_wins')") for $g->nodes;
$g->all('CREATE TABLE plain (id int PRIMARY KEY, name text UNIQUE)');
$g->replicate('plain');
$paris->fails_ok(
	"SELECT converge.unique_everywhere('plain_name_key')",
	'55000',
	qr/must use on_delete => 'delete_wins'.*converge\.set_table_options/s,
	'an index of a table whose deleted rows come back is refused');
$paris->fails_ok(
	"SELECT converge.unique_everywhere('users_pkey')",
	'42809',
	qr/is not a secondary unique index/,
	'the primary key is refused');
$paris->fails_ok(
	"SELECT converge.unique_everywhere('users')",
	'42809',
	qr/"users" is not an index/,
	'a table is refused in place of an index');
$paris->fails_ok(
	"SELECT converge.unique_everywhere('users_kind_key')",
	'0A000',
	qr/cannot enforce global uniqueness for values of type kind/,
	'a type whose values have other numbers elsewhere is refused');
$paris->fails_ok(
	"SELECT converge.unique_everywhere('users_a_b_key')",
	'55000',
	qr/merged independently.*check constraint/s,
	'columns that are not written together are refused');
$paris->sql('CREATE ROLE worker; GRANT ALL ON users TO worker');
$paris->fails_ok(
	"SET ROLE worker; SELECT converge.unique_everywhere('users_name')",
	'42501',
	qr/must be owner/,
	'an index of somebody else is refused');
$paris->fails_ok(
	"SELECT converge.unique_everywhere('users_name')",
	'55000',
	qr/no voters are configured.*set_voters/s,
	'unique_everywhere() fails while no voters are chosen');
$london->sql("SELECT converge.set_voters('{paris,london,tokyo}')");
$paris->sql("SELECT converge.unique_everywhere('users_name')");
is( $tokyo->sql('SELECT table_name, index_name, definition FROM converge.guards'),
	'public.users|users_name|text USING btree (lower(name))',
	'all nodes know of the guard');

is($paris->sql("SELECT count(*) FROM converge.advise('users') WHERE suggestion ~ 'users_name'"),
	'0', 'advise() is quiet about a guarded index');
is( $paris->sql(
		"SELECT count(*) FROM converge.advise('plain')
		WHERE suggestion ~ 'unique_everywhere.*plain_name_key'"
	),
	'1',
	'advise() suggests a guard for another index');

# --- a value is taken -----------------------------------------------------------------------------
$paris->sql("INSERT INTO users (name) VALUES ('ann')");
$london->fails_ok(
	"INSERT INTO users (name) VALUES ('Ann')",
	'23505',
	qr/users_name.*already exists.*in use on node "paris"/s,
	'a second node does not get a taken value, and hears who has it');
$tokyo->fails_ok(
	"SET ROLE worker; INSERT INTO users (name) VALUES ('ann')", '42501',
	qr/denied/, 'who may not write is not helped') if $tokyo->sql('CREATE ROLE worker') eq '';
is($london->sql("INSERT INTO users (name) VALUES ('ann') ON CONFLICT DO NOTHING RETURNING 1"),
	'', 'ON CONFLICT finds the row');
is( $tokyo->sql(
		"INSERT INTO users (name) VALUES ('ann') ON CONFLICT (lower(name)) DO UPDATE SET bio = 'x'
		RETURNING name || bio"
	),
	'annx',
	'ON CONFLICT updates the row that has the value');
$g->cut('london');
is( $london->sql(
		"INSERT INTO users (name) VALUES ('ann') ON CONFLICT (lower(name)) DO UPDATE SET bio = 'y'
		RETURNING name || bio"
	),
	'anny',
	'ON CONFLICT on a visible row asks no voter');
$g->heal('london');
$london->sql("UPDATE users SET name = 'bob' WHERE name = 'ann'");
$paris->sql("INSERT INTO users (name) VALUES ('ann')");
$tokyo->wait_synced;
$tokyo->fails_ok(
	"UPDATE users SET name = 'BOB' WHERE name = 'ann'",
	'23505',
	qr/in use on node "london"/,
	'a row that is renamed takes a value, and gives one back');
$_->sql('INSERT INTO users (name) VALUES (NULL), (NULL)') for $g->nodes;

for my $i (1 .. 5)
{
	for my $node ($london, $tokyo, $paris)
	{
		$node->wait_synced;
		$node->sql("DELETE FROM users WHERE name = 'ann'");
		my ($next) = grep { $_ ne $node } $g->nodes;
		$next->runs_ok(
			"INSERT INTO users (name, bio) VALUES ('ann', '$i')",
			'a deleted name can be taken at once on ' . $next->name);
	}
}
begin(my $long = session($paris), "BEGIN; INSERT INTO users (bio) VALUES ('long')");
end($long);
$paris->sql("INSERT INTO users (name) VALUES ('abe')");
$paris->sql("DELETE FROM users WHERE name = 'abe'");
$london->runs_ok("$short INSERT INTO users (name) VALUES ('abe')",
	'a deleted name can be taken beside other transactions in progress');
begin($long, 'COMMIT');
end($long);
$paris->sql("UPDATE users SET id = converge.uuid7() WHERE name = 'ann'");
$london->fails_ok(
	"INSERT INTO users (name) VALUES ('ann')", '23505',
	qr/users_name/, 'a row that gets another key keeps its name');

# --- transactions ---------------------------------------------------------------------------------
my $one = session($paris);
my $two = session($london);
my $three = session($tokyo);
begin($one, "BEGIN; INSERT INTO users (name) VALUES ('carl')");
end($one);
begin($two, "INSERT INTO users (name) VALUES ('carl')");
ok(waits($london), 'who wants what somebody is taking waits');
begin($one, 'ROLLBACK');
is(end($one) . end($two), '', 'a waiter gets the value when its rival rolls back');
begin($one, "BEGIN; INSERT INTO users (name) VALUES ('dora')");
end($one);
begin($two, "INSERT INTO users (name) VALUES ('dora')");
ok(waits($london), 'a second insert waits for its rival');
begin($one, 'COMMIT');
end($one);
like(
	end($two),
	qr/duplicate key.*users_name.*in use on node "paris"/s,
	'a waiter hears who has got the value');
begin(
	$one,
	"BEGIN; INSERT INTO users (name) VALUES ('eve'); SAVEPOINT s; INSERT INTO users (name)
		VALUES ('fay'); ROLLBACK TO s; INSERT INTO users (name) VALUES ('fay'), ('gus')"
);
is(end($one), '', 'a transaction takes several values, and one of them twice');
begin($two, "BEGIN; INSERT INTO users (name) VALUES ('hal')");
end($two);
begin($one, "INSERT INTO users (name) VALUES ('hal')");
waits($paris);
begin($two, "INSERT INTO users (name) VALUES ('eve')");
my $errors = end($one) . end($two);
my $not_reserved = qr/could not reserve a unique value due to a concurrent transaction/;
like(
	$errors,
	qr/^(?!.*ERROR.*ERROR).*$not_reserved.*waiting for each other/s,
	'of two that wait for each other one gives up');
begin($_, 'ROLLBACK') for $one, $two;
end($_) for $one, $two;
begin($three, "BEGIN; INSERT INTO users (name) VALUES ('ida')");
end($three);
$tokyo->sql(
	"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE state = 'idle in transaction'");
$paris->runs_ok("INSERT INTO users (name) VALUES ('ida')",
	'what a session was taking is free when it has gone');

# --- many rows ------------------------------------------------------------------------------------
$paris->sql("INSERT INTO users (name) SELECT 'm' || i FROM generate_series(1, 1000) i");
is($paris->sql("\\copy users (name) from program 'seq 1 1000'"), '',
	'COPY takes a thousand values');
$g->converged_ok('after COPY', 'users');
$tokyo->fails_ok("INSERT INTO users (name) SELECT 'm' || i FROM generate_series(2000, 900, -1) i",
	'23505', qr/users_name/, 'a statement fails if one of its many values is taken');
is( $tokyo->sql(
		"INSERT INTO users (name) SELECT 'm' || i FROM generate_series(900, 2000) i
		ON CONFLICT DO NOTHING RETURNING 1"
	) =~ tr/1//,
	'1000',
	'the other values of a failed statement are free');

# --- what has to stay as it is --------------------------------------------------------------------
$paris->fails_ok(
	'DROP INDEX users_name',
	'55000',
	qr/is missing globally unique index "users_name".*unique_here/s,
	'a guarded index cannot be dropped');
$paris->fails_ok(
	'ALTER INDEX users_name RENAME TO other',
	'55000',
	qr/is missing globally unique index "users_name"/,
	'a guarded index cannot be renamed');
$paris->fails_ok(
	'ALTER TABLE users RENAME TO people',
	'55006',
	qr/cannot rename "users" while index .* is globally unique.*unique_here/s,
	'the table of a guarded index cannot be renamed');
$paris->fails_ok(
	'ALTER TABLE users ALTER name TYPE varchar(80)',
	'55000',
	qr/definition of index .* has changed.*previous definition was: text USING/s,
	'a guarded column cannot change its type');
$paris->fails_ok("UPDATE users SET bio = 'x', name = 'ann' WHERE name = 'bob'",
	'23505', qr/users_name/, 'the guard works after the refused commands');
$paris->fails_ok(
	"SELECT converge.unique_here('other')",
	'42704',
	qr/is not globally unique.*converge\.guards/s,
	'unique_here() refuses an index that is not guarded');
$paris->fails_ok(
	"SET ROLE worker; SELECT converge.unique_here('users_name')",
	'42501',
	qr/must be owner/,
	'only the owner can end a guard');

# --- quarantined rows -----------------------------------------------------------------------------
$london->sql("ALTER TABLE users ADD CHECK (bio <> 'bad')");
$paris->sql("INSERT INTO users (name, bio) VALUES ('quinn', 'bad')");
ok($london->wait_for('SELECT count(*) FROM converge.quarantine', '1'),
	'a row is quarantined on one node');
$london->fails_ok(
	"INSERT INTO users (name) VALUES ('Quinn')",
	'23505',
	qr/The value belongs to a quarantined row.*quarantined_rows/s,
	'a quarantined row keeps its guarded value');
$paris->sql("DELETE FROM users WHERE name = 'quinn'");
ok($london->wait_for('SELECT count(*) FROM converge.quarantine', '0'),
	'the quarantined row is deleted');
$london->sql(
	"INSERT INTO users (name) VALUES ('quinn'); ALTER TABLE users DROP CONSTRAINT users_bio_check");

# --- apart ----------------------------------------------------------------------------------------
$g->cut('paris');
$paris->fails_ok(
	"$short INSERT INTO users (name) VALUES ('jim')",
	'40001',
	qr/could not reach a quorum of voters/,
	'who is cut off takes nothing');
is($paris->sql("UPDATE users SET bio = 'still' WHERE name = 'ann' RETURNING name"),
	'ann', 'a node that is cut off writes other columns');
is($paris->sql("SELECT count(*) FROM users WHERE name = 'jim'"),
	'0', 'a refused insert writes nothing');
$london->sql("INSERT INTO users (name) VALUES ('jim')");
$g->heal('paris');
ok($paris->wait_for("SELECT count(*) FROM users WHERE name = 'jim'", '1'), 'paris is back');
$paris->fails_ok(
	"INSERT INTO users (name) VALUES ('jim')",
	'23505',
	qr/in use on node "london"/,
	'a node that is back hears that a value was taken');

# --- killed ---------------------------------------------------------------------------------------
$two = session($london);
begin($two, "BEGIN; INSERT INTO users (name) VALUES ('kim')");
end($two);

# or one of its dying processes may still tell the others that another has rolled back
$g->cut('london');
$london->kill9;
$paris->runs_ok("INSERT INTO users (name) VALUES ('leo')", 'two of three voters decide');
$tokyo->fails_ok(
	"$short INSERT INTO users (name) VALUES ('kim')",
	'40001',
	qr/could not reserve a unique value due to a concurrent transaction.*"london"/s,
	'what a node was taking when it went away stays blocked');
$g->heal('london');
$london->start;
$london->wait_ready;
$tokyo->runs_ok("INSERT INTO users (name) VALUES ('kim')",
	'a blocked value is free when its node is back');

# --- restored, and new ----------------------------------------------------------------------------
# another file is what tells the node that it is a copy
sub new_life
{
	my $before = $london->sql('SELECT replica_id FROM converge.node_info()');
	$london->server->stop;
	my $control = $london->server->data_dir . '/global/pg_control';
	copy($control, "$control.copy") and rename "$control.copy", $control or die $!;
	$london->start;
	return ok($london->wait_for("SELECT replica_id <> '$before' FROM converge.node_info()", 't'),
		'london has another life');
}
new_life();
$london->fails_ok(
	"INSERT INTO users (name) VALUES ('leo')", '23505',
	qr/users_name/, 'a restored node takes nothing that others have');
$london->sql("INSERT INTO users (name) VALUES ('max')");
$paris->fails_ok(
	"INSERT INTO users (name) VALUES ('max')",
	'23505',
	qr/in use on node "london"/,
	'a restored node takes free values');

$g->converged_ok('after a node has got a new life', 'users');
$g->pause;
new_life();
$london->sql("INSERT INTO users (name) VALUES ('mia')");
$paris->fails_ok(
	"$short INSERT INTO users (name) VALUES ('mia')",
	'40001',
	qr/its outcome is not known yet/,
	'a life that nobody has heard of keeps what it takes');
$g->resume;
$paris->fails_ok(
	"INSERT INTO users (name) VALUES ('mia')",
	'23505',
	qr/in use on node "london"/,
	'a value of an unknown life is in use once its rows have come');

$g->converged_ok('after a life that nobody had heard of', 'users');
$g->pause;
new_life();
$london->sql("BEGIN; INSERT INTO users (name) VALUES ('moe'); ROLLBACK");
new_life();
$g->resume;
is($paris->sql("INSERT INTO users (name) VALUES ('moe') RETURNING name"),
	'moe', 'what a life that ended unheard of was taking is free');

# --- ended ----------------------------------------------------------------------------------------
$tokyo->sql("SELECT converge.unique_here('users_name')");
$g->converged_ok('the guard ends everywhere', 'converge.guards');
$g->cut('paris');
$paris->sql("INSERT INTO users (name) VALUES ('ned')");
$g->heal('paris');

$g->converged_ok('at the end', 'users');
is($_->sql('SELECT count(*) FROM converge.quarantine'), '0', 'no row is quarantined on ' . $_->name)
  for $g->nodes;
done_testing();
