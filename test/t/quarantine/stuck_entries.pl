# An entry that fails for any reason is named, one call gets the link going, and a retry loses
# nothing.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	exclude => [qw(fired refused Log stray)],
	conf => "converge.max_retry_interval = '500ms'\nconverge.tombstone_retention = 0\n");
my ($a, $b) = $g->nodes;
$g->all(
	'CREATE TABLE purchase (id int PRIMARY KEY, quantity int, note text);
	CREATE TABLE news (id int PRIMARY KEY)'
);
$g->replicate('purchase', 'news');
$b->sql(<<'SQL');
CREATE TABLE fired (op text, id int);
CREATE TABLE refused (op text, id int);
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
	INSERT INTO public.fired VALUES (TG_OP, coalesce(NEW.id, OLD.id));
	PERFORM 100 / NEW.quantity;
	IF EXISTS (SELECT FROM public.refused WHERE op = TG_OP AND id = coalesce(NEW.id, OLD.id)) THEN
		RAISE insufficient_privilege USING MESSAGE = 'refused';
	END IF;
	RETURN NULL;
END $$;
CREATE TRIGGER note AFTER INSERT OR UPDATE OR DELETE ON purchase FOR EACH ROW
	EXECUTE FUNCTION note();
ALTER TABLE purchase ENABLE ALWAYS TRIGGER note;
SQL

my $stuck = 'SELECT "table", operation, key, sqlstate FROM converge.stuck_entries';
my $changes =
  q{SELECT string_agg(operation || ' ' || key, ', ' ORDER BY id) FROM converge.quarantined_changes};
my $quarantine = "SELECT converge.quarantine_stuck('a')";
my $retry = 'SELECT converge.retry_quarantined()';
my $news = 0;

# Everything that a has written so far is dealt with on b.
sub flows
{
	my ($what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$a->sql('INSERT INTO news VALUES (' . ++$news . ')');
	return ok($b->wait_for('SELECT max(id) FROM news', $news), $what);
}

$b->fails_ok(
	$quarantine, '55000',
	qr/replication from peer "a" is not stuck on a transaction/,
	'quarantine_stuck() fails if nothing is stuck');
$b->fails_ok(
	"SELECT converge.quarantine_stuck('z')",
	'42704',
	qr/peer "z" does not exist/,
	'quarantine_stuck() refuses an unknown peer');
is($b->sql($retry), '0', 'a retry without quarantined changes does nothing');

# --- an AFTER trigger fails for one row of many ---------------------------------------------------
$a->sql('INSERT INTO purchase SELECT i, abs(i - 47) FROM generate_series(1, 100) i');
ok($b->wait_for($stuck, 'public.purchase|INSERT|(id)=(47)|22012'), 'the view names table and row');
like(
	$b->sql('SELECT origin, error, context, command FROM converge.stuck_entries'),
	qr/^a\|division by zero\|.*function note\(\).*\|\Q$quarantine\E$/s,
	'the view has the cause and a command');
like($b->sql('SELECT last_error FROM converge.stat_peers'),
	qr/public\.purchase/, 'last_error names the table');
like(
	$b->sql("SELECT finding, what_to_do FROM converge.check() WHERE subject ~ '^entry \\d+ of a'"),
	qr/INSERT public\.purchase \(id\)=\(47\): division by zero\|.*\Q$quarantine\E/,
	'check() names the stuck change');
$b->sql('CREATE ROLE plain');
is( $b->sql('SET ROLE plain; SELECT "table", key, error, context FROM converge.stuck_entries'),
	'public.purchase||<insufficient privilege>|',
	'not everybody sees the contents of rows');
$b->fails_ok(
	"SET ROLE plain; $_",
	'42501',
	qr/permission denied/,
	"an ordinary role may not call: $_") for $quarantine, $retry;
$b->fails_ok(
	"BEGIN; INSERT INTO fired VALUES ('', 0); $_",
	'25001',
	qr/has made changes/,
	"refused after a write: $_") for $quarantine, $retry;
is($b->sql($quarantine), '1', 'one change is quarantined');
is( $b->sql(
		"SELECT count(*), (SELECT count(*) FROM fired),
		(SELECT count(*) FROM converge.stuck_entries) FROM purchase"
	),
	'99|99|0',
	'the rest of the entry is applied, once');
flows('the link goes on after quarantine_stuck()');
is($b->sql($retry), '1', 'a retry that fails keeps the change');
my $finding = "SELECT finding FROM converge.findings WHERE subject = 'table public.purchase'";
like(
	$b->sql($finding),
	qr/^1 replicated change is set aside, .*INSERT \(id\)=\(47\): division by zero/,
	'check() reports the quarantined change');
unlike($b->sql("SET ROLE plain; $finding"),
	qr/\(47\)|division/, 'check() shows no contents of the change to others');

$a->sql('INSERT INTO purchase VALUES (101, 0), (102, 1)');
flows('the same error does not stop the link again');
is( $b->sql($changes),
	'INSERT (id)=(47), INSERT (id)=(101)',
	'a second change with the same error is quarantined');

$a->sql('UPDATE purchase SET quantity = 1 WHERE id = 47; DELETE FROM purchase WHERE id = 101');
flows('the rows are corrected and deleted at the origin');
is($b->sql('SELECT quantity FROM purchase WHERE id = 47'), '1', 'the corrected row comes whole');
is($b->sql($retry), '0', 'the quarantined changes are obsolete');
$g->converged_ok('after the obsolete changes are dropped', 'purchase');

# --- updates and deletes are retried as what they were, after a crash too -------------------------
$b->sql("TRUNCATE fired; INSERT INTO refused VALUES ('UPDATE', 1), ('DELETE', 2), ('INSERT', 200)");
$a->sql(
	"BEGIN; UPDATE purchase SET note = 'a' WHERE id = 1; DELETE FROM purchase WHERE id = 2;
	INSERT INTO purchase VALUES (200, 1); COMMIT"
);
ok($b->wait_for($stuck, 'public.purchase|UPDATE|(id)=(1)|42501'),
	'an error of another class is shown');
is($b->sql($quarantine), '3', 'all failing changes of the entry are quarantined');
flows('the link goes on past updates and deletes');
$b->sql('CHECKPOINT');
$b->server->stop('immediate');
$b->start;
$b->wait_ready;
is( $b->sql($changes),
	'UPDATE (id)=(1), DELETE (id)=(2), INSERT (id)=(200)',
	'quarantined changes survive a crash');

# Meanwhile b writes the same rows.  No node may forget the deletes that the changes will meet.
$b->sql(<<'SQL');
ALTER TABLE purchase ENABLE REPLICA TRIGGER note;
UPDATE purchase SET quantity = 7 WHERE id = 1;
INSERT INTO purchase VALUES (200, 2);
DELETE FROM purchase WHERE id IN (3, 200);
SQL
my $now = $b->sql(
	"SELECT (extract(epoch FROM clock_timestamp() - '2000-01-01 UTC'::timestamptz) * 1e6)::int8");
for my $node ($a, $b)
{
	ok( $node->wait_for(
			"SELECT (regexp_match(stable::text, 'b:(\\d+)'))[1]::int8 > $now FROM converge.node"),
		'the deletes of b are stable on ' . $node->name);
}
ok($a->wait_for('SELECT count(*) FROM converge.tombstones WHERE keyhash = 3', '0'),
	'a forgets an unrelated tombstone');
is($a->sql('SELECT count(*) FROM converge.tombstones WHERE keyhash IN (2, 200)'),
	'2', 'a keeps the tombstones of entries that b lacks a part of');
is($b->sql('SELECT count(*) FROM converge.tombstones WHERE keyhash = 200'),
	'1', 'b keeps its own tombstone');
$b->sql('TRUNCATE refused, fired');
is($b->sql($retry), '0', 'the retry succeeds');
is( $b->sql("SELECT string_agg(op || ' ' || id, ', ' ORDER BY id) FROM fired"),
	'UPDATE 1, DELETE 2',
	'the retry fires the triggers');
$g->converged_ok('after the retry', 'purchase');
is($b->sql('SELECT id, quantity, note FROM purchase WHERE id IN (1, 2, 3, 200)'),
	'1|7|a', 'retried rows have the writes of both nodes');
ok($_->wait_for('SELECT count(*) FROM converge.tombstones', '0'),
	'tombstones are dropped again on ' . $_->name)
  for $a, $b;

# --- a table or column that is missing; an entry too large for memory -----------------------------
my $table = q{CREATE TABLE "Log" (day date, "who's" text, v text, PRIMARY KEY (day, "who's"))};
$a->sql(qq{$table; SELECT converge.replicate('"Log"')});
$a->sql(
	q{INSERT INTO "Log" SELECT '2026-03-01', 'o''' || i, repeat(md5(i::text), 40)
	FROM generate_series(1, 1000) i}
);
ok($b->wait_for($stuck, q{public."Log"|INSERT|(day, "who's")=(2026-03-01, o'1)|42P01}),
	'an entry for a missing table is stuck');
is($b->sql($quarantine), '1000', 'all parts of the entry are quarantined');
$a->sql(
	q{UPDATE "Log" SET v = 'new' WHERE "who's" = 'o''1'; DELETE FROM "Log" WHERE "who's" = 'o''2'});
flows('other tables go on');
$b->sql(qq{$table; SELECT converge.replicate('"Log"')});
ok($b->wait_for('SELECT count(*) FROM converge.quarantined_changes', '0'),
	'the changes are retried without a call');
$g->converged_ok('the changes are retried in their order', '"Log"');

$a->sql("ALTER TABLE purchase ADD price int; UPDATE purchase SET price = 5 WHERE id = 10");
ok($b->wait_for($stuck, 'public.purchase|UPDATE|(id)=(10)|42703'),
	'an entry for a missing column is stuck');
is($b->sql($quarantine), '1', 'a change of a missing column is quarantined');
$b->sql('ALTER TABLE purchase ADD price int');
is($b->sql($retry), '0', 'the retry succeeds once the column exists');
$g->converged_ok('no value is lost', 'purchase');

$a->sql(
	"CREATE TABLE stray (id int PRIMARY KEY); SELECT converge.replicate('stray');
	INSERT INTO stray VALUES (1)"
);
ok( $b->wait_for($stuck, 'public.stray|INSERT|(id)=(1)|42P01'),
	'an entry for a table that is never to exist here is stuck');
is($b->sql($quarantine), '1', 'the change of the unwanted table is quarantined');
$a->sql('DROP TABLE stray');
$b->sql('DELETE FROM converge.quarantined_changes');
$a->sql('DELETE FROM purchase WHERE id = 12');
ok( $a->wait_for(
		"SELECT count(*) FROM converge.tombstones WHERE relid = 'purchase'::regclass", '0'),
	'a change that is given up holds nothing back');

# --- a trigger that always asks for a retry -------------------------------------------------------
$b->sql(<<'SQL');
CREATE FUNCTION never() RETURNS trigger
	LANGUAGE plpgsql AS 'BEGIN RAISE serialization_failure; END';
CREATE TRIGGER never BEFORE DELETE ON purchase FOR EACH ROW EXECUTE FUNCTION never();
ALTER TABLE purchase ENABLE ALWAYS TRIGGER never;
SQL
$a->sql('DELETE FROM purchase WHERE id = 11');
ok( $b->wait_for($stuck, 'public.purchase|DELETE|(id)=(11)|40001'),
	'an error that does not end the receiver is shown');
$b->pause('a');
$b->fails_ok($quarantine, '55000', qr/is not running/, 'the call does not wait for a paused link');
$b->resume('a');
is($b->sql($quarantine), '1', 'a change that always asks for a retry is quarantined');
my $newcomer = Converge->new_group(names => ['c'], by_hand => 1, topology => 'none');
my $c = $newcomer->node('c');
$c->sql(
	"$table; CREATE TABLE purchase (id int PRIMARY KEY, quantity int, note text, price int);
	CREATE TABLE news (id int PRIMARY KEY)"
);
$c->set('converge.peers', 'b=' . $b->conninfo);
$c->fails_ok(
	"SELECT converge.join('b')",
	'55000',
	qr/while it has changes set aside/,
	'a node with quarantined changes gives no snapshot');
$b->sql('DROP TRIGGER never ON purchase');
is($b->sql($retry), '0', 'the change that asked for retries is applied in the end');
$g->converged_ok('at the end', 'purchase', 'news');

done_testing();
