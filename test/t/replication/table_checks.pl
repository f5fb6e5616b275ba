# What an ordinary table checks, a replicated one checks too, on the node that
# writes and on those that apply.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0, exclude => 'all');
my ($a, $b) = $g->nodes;

# an index whose function waits: a row is held up after others were looked at
$g->all(<<'SQL');
CREATE FUNCTION gate(g text) RETURNS text IMMUTABLE LANGUAGE plpgsql SET lock_timeout = 0 AS $$
BEGIN
	IF g LIKE 'late%' THEN
		PERFORM pg_advisory_xact_lock_shared(1);
	END IF;
	RETURN g;
END $$;
CREATE TABLE parent (id int PRIMARY KEY);
CREATE TABLE child (id int PRIMARY KEY, email text UNIQUE, parent int REFERENCES parent,
	u int UNIQUE DEFERRABLE, pad text);
ALTER TABLE child ALTER pad SET STORAGE PLAIN;
CREATE TABLE d (id int PRIMARY KEY, u int UNIQUE DEFERRABLE, g text);
CREATE UNIQUE INDEX ON d (gate(g));
-- an index whose function writes to another table, where statements run
CREATE TABLE note (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), t text);
CREATE FUNCTION write_note(t text) RETURNS text
	LANGUAGE sql AS 'INSERT INTO public.note (t) VALUES (t) RETURNING t';
CREATE FUNCTION noted(t text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS $$
BEGIN
	IF current_setting('session_replication_role') = 'origin' THEN
		PERFORM public.write_note(repeat(t, 3000));
	END IF;
	RETURN t;
END $$;
CREATE INDEX ON child (noted(email));
SQL
$g->replicate('parent', 'child', 'd', 'note');

sub both_are
{
	my ($table, $query, $expected, $name) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$g->converged_ok($name, $table);
	is($_->sql($query), $expected, "$name, on " . $_->name) for $a, $b;
}

# --- an insert over a row that is quarantined --------------------------------------------
$a->sql('INSERT INTO parent VALUES (1)');
$g->converged_ok('with a parent row', 'parent');
$b->pause('a');
$a->pause('b');
$a->sql("INSERT INTO child VALUES (1, 'one', 1, 1, repeat('x', 5000))");
$b->sql("INSERT INTO child VALUES (2, 'one', 1, 2, repeat('x', 5000))");
$_->resume($_ == $a ? 'b' : 'a') for $a, $b;
ok($_->wait_for('SELECT count(*) FROM converge.quarantine', '1'),
	'a row is quarantined on ' . $_->name)
  for $a, $b;
my $quarantined = $a->sql('SELECT 3 - id FROM child');
my $taken = 3 - $quarantined;

for my $node ($a, $b)
{
	my $name = 'over a quarantined row, on ' . $node->name;
	$node->fails_ok(
		"INSERT INTO child VALUES ($quarantined, 'two', 999, 3)", '23503',
		qr/"child_parent_fkey"/, "a parent is needed $name");
	$node->fails_ok(
		"COPY child (id, email, parent) FROM PROGRAM 'echo $quarantined,two,999' (FORMAT csv)",
		'23503', qr/"child_parent_fkey"/, "COPY needs a parent $name");
	$node->fails_ok(
		"MERGE INTO child USING (SELECT $quarantined AS i) s ON id = i WHEN NOT MATCHED THEN INSERT
		VALUES (i, 'two', 999, 3)",
		'23503', qr/"child_parent_fkey"/, "MERGE needs a parent $name");
	$node->fails_ok(
		"UPDATE child SET id = $quarantined, parent = 999", '23503',
		qr/"child_parent_fkey"/, "a new key needs a parent $name");
	$node->fails_ok("INSERT INTO child VALUES ($quarantined, 'two', 1, $taken, repeat('x', 5000))",
		'23505', qr/"child_u_key"/, "what is deferrable is checked $name");
	$node->fails_ok(
		"BEGIN; SET CONSTRAINTS ALL DEFERRED;
		INSERT INTO child VALUES ($quarantined, 'two', 1, $taken, repeat('x', 5000)); COMMIT",
		'23505', qr/"child_u_key"/, "what is deferred is checked at commit $name");
}

# A file is loaded in batches, and its references are checked when all rows are in.
my $file = $a->server->data_dir . '/staff';
$g->all('CREATE TABLE staff (id int PRIMARY KEY, email text UNIQUE, boss int REFERENCES staff)');
$g->replicate('staff');
$g->pause;
$a->sql("INSERT INTO staff VALUES (1, 'same')");
$b->sql("INSERT INTO staff VALUES (2, 'same')");
$g->resume;
ok($a->wait_for('SELECT count(*) FROM converge.quarantine', '2'), 'another row is quarantined');
$a->sql(
	"COPY (SELECT 3 - id, 'other', 3000 FROM staff UNION ALL SELECT i, i::text, NULL
	FROM generate_series(10, 3000) i) TO '$file'"
);
$a->fails_ok(
	"BEGIN; ALTER TABLE staff ADD FOREIGN KEY (boss) REFERENCES parent;
	COPY staff (id, email, boss) FROM '$file'",
	'23503',
	qr/"staff_boss_fkey1"/,
	'a row that is loaded over a quarantined one needs its parent');
$a->sql("COPY staff (id, email, boss) FROM '$file'");
both_are('staff', 'SELECT count(*) FROM staff', '2993', 'the parent may come later in the file');

$b->sql("INSERT INTO child VALUES ($quarantined, 'two', 1, 3, repeat('x', 5000))");
both_are('child', 'SELECT count(*) FROM child', '2',
	'a row that satisfies all constraints goes in');
# a state in the column has the row written once more, and the index function called again
my $versions = $b->sql(
	q{SELECT CASE state WHEN 'column' THEN 2 ELSE 1 END FROM converge.tables
	WHERE "table" = 'child'::regclass}
);
both_are(
	'note', "SELECT count(*) FROM note WHERE t LIKE 'two%'",
	$versions, 'a write to another table in the middle of such an insert arrives');

# --- a duplicate that appears while a row is being applied -------------------------------
my $session = $b->server->background_psql('postgres');
my $waits = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted";
$a->sql('INSERT INTO d VALUES (3, 3)');
both_are('d', 'SELECT id FROM d', '3', 'the first row arrives');
my $n = 0;
for my $case (
	[ 'an insert', "INSERT INTO d VALUES (1, 7, 'late')", 'INSERT INTO d VALUES (2, 7)' ],
	[ 'an update', "UPDATE d SET u = 8, g = 'later' WHERE id = 3", 'INSERT INTO d VALUES (4, 8)' ])
{
	my ($name, $remote, $local) = @$case;
	$session->query_safe('SELECT pg_advisory_lock(1)');
	$a->pause('b');
	$a->sql($remote);
	ok($b->wait_for($waits, '1'), "b applies $name");
	$b->sql($local);
	$session->query_safe('SELECT pg_advisory_unlock(1)');
	$n++;
	ok( $b->wait_for('SELECT count(*) FROM converge.quarantine', $n),
		'one of two rows with the same deferrable value is quarantined');
	$a->resume('b');
	both_are('d', 'SELECT count(*) - count(DISTINCT u) FROM d', '0', "no duplicates after $name");
}
$session->quit;

# --- triggers that fire for changes of other nodes --------------------------------------
$g->all(<<'SQL');
CREATE TABLE ord (id int PRIMARY KEY, s text);
CREATE TABLE audit (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), o int, s text);
CREATE TABLE own (o int);
CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
	EXECUTE format('INSERT INTO public.%I (o) VALUES ($1)', TG_ARGV[0]) USING NEW.id;
	RETURN NULL;
END $$;
CREATE TRIGGER audit AFTER INSERT OR UPDATE ON ord FOR EACH ROW EXECUTE FUNCTION audit('audit');
CREATE TRIGGER own AFTER INSERT OR UPDATE ON ord FOR EACH ROW EXECUTE FUNCTION audit('own');
ALTER TABLE ord ENABLE ALWAYS TRIGGER audit, ENABLE ALWAYS TRIGGER own;
SQL
$g->replicate('ord', 'audit');
$a->sql("INSERT INTO ord VALUES (1, 'new')");
ok( $b->wait_for(
		"SELECT last_error FROM converge.stat_peers WHERE name = 'a'",
		qr/cannot write to replicated table "audit"/),
	'what a trigger writes to a replicated table when a change arrives is refused');
is($b->sql('SELECT count(*) FROM ord'), '0', 'the change whose trigger is refused waits');
$g->all('ALTER TABLE ord ENABLE TRIGGER audit');
both_are(
	'ord', 'SELECT id, s FROM ord',
	'1|new', 'the change arrives when the trigger fires where the statement runs');
both_are('audit', 'SELECT o FROM audit', '1', 'what an ordinary trigger has written travels');
is($_->sql('SELECT o FROM own'),
	'1', 'a table that is not replicated can be written to, on ' . $_->name)
  for $a, $b;

$g->all(<<'SQL');
CREATE FUNCTION empty() RETURNS trigger
	LANGUAGE plpgsql AS 'BEGIN TRUNCATE public.note; RETURN NULL; END';
CREATE TRIGGER empty AFTER INSERT ON ord FOR EACH ROW WHEN (NEW.id = 2) EXECUTE FUNCTION empty();
ALTER TABLE ord ENABLE REPLICA TRIGGER empty;
SQL
$a->sql("INSERT INTO ord VALUES (2, 'new')");
ok( $b->wait_for(
		"SELECT last_error FROM converge.stat_peers WHERE name = 'a'",
		qr/cannot write to replicated table "note"/),
	'a trigger for arriving changes cannot truncate a replicated table');
$g->all('DROP TRIGGER empty ON ord');
both_are('note', 'SELECT count(*) > 0 FROM note', 't', 'the refused TRUNCATE loses no row');

# --- rows that are written while our triggers are disabled ---------------------------------
sub says
{
	my ($sql, $like, $name) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my ($rc, $out, $err) = $a->try($sql);
	ok($rc == 0 && (defined $like ? $err =~ $like : $err eq ''), $name)
	  or diag "got exit code $rc:\n$err";
}
$a->set('converge.always_capture', 'off');
my $on_again = qr/WARNING:  table "ord" was modified while its pg_converge triggers were disabled/;
my $dump = $a->server->basedir . '/ord.dump';
my @at = ('-d', $a->connstr);
command_ok([ 'pg_dump', @at, '-Fc', '--data-only', '-t', 'ord', '-f', $dump ],
	'pg_dump dumps the rows');
$a->sql('DELETE FROM ord');
IPC::Run::run([ 'pg_restore', @at, '--data-only', '--disable-triggers', '--verbose', $dump ],
	'>', \my $out, '2>', \my $err);
like($err, $on_again, 'pg_restore --disable-triggers says that the rows are on this node only');
$a->sql('DELETE FROM ord');
command_ok([ 'pg_restore', @at, '--data-only', $dump ],
	'pg_restore succeeds with triggers enabled');
ok($b->wait_for('SELECT count(*) FROM ord', '2'),
	'pg_restore with triggers enabled brings the rows to all nodes');

for my $case (
	[ 'INSERT', "INSERT INTO ord VALUES (11, 'x')" ],
	[ 'UPDATE', "UPDATE ord SET s = 'y' WHERE id = 11" ],
	[ 'DELETE', 'DELETE FROM ord WHERE id = 11' ],
	[ 'a CTE', 'WITH w AS (DELETE FROM ord WHERE id = 11) SELECT' ],
	[ 'COPY', "COPY ord FROM PROGRAM 'echo 11,x' (FORMAT csv, FORCE_NULL (s))" ],
	[ 'TRUNCATE', 'TRUNCATE ord' ])
{
	my ($name, $sql) = @$case;
	$sql =~ s/^COPY ord/COPY ord (id, s)/;
	says(
		"ALTER TABLE ord DISABLE TRIGGER ALL",
		qr/changes to table .* are not replicated/,
		'disabling triggers gives a warning');
	says($sql, undef, "$name without triggers gives no message");
	says("ALTER TABLE ord ENABLE TRIGGER ALL", $on_again, "enabling triggers tells of $name");
}
says(
	'ALTER TABLE ord DISABLE TRIGGER ALL',
	qr/changes to table .* are not replicated/,
	'disabling triggers again gives a warning');
says('BEGIN; DELETE FROM ord; ROLLBACK', undef, 'a write that is rolled back gives no message');
says('ALTER TABLE ord ENABLE TRIGGER ALL',
	undef, 'enabling triggers does not tell of a write that was rolled back');
(undef, undef, $err) = $a->try(
	"SET converge.always_capture = off; SET session_replication_role = replica;
	INSERT INTO ord VALUES (21, 'x'); INSERT INTO ord VALUES (22, 'x')"
);
is(scalar(() = $err =~ /WARNING:  changes to table "ord" are not replicated/g),
	1, 'session_replication_role = replica gives one warning');

done_testing();
