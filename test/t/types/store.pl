# Keys and values: what was written without knowing of one another stays side by side, and
# the nodes that answer for a key are those that count.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	exclude => [qw(old whole other)],
	conf => "converge.tombstone_retention = '1h'\nconverge.read_repair_chance = 0\n"
	  . "converge.accept_ddl = tables\n");
my ($a, $b, $c) = $g->nodes;
$g->all('CREATE TABLE cart (key text PRIMARY KEY, value converge.mvreg)');
$g->replicate('cart');

sub put
{
	my ($node, $key, $value, @more) = @_;
	return $node->sql("SELECT converge.store_put('cart', '$key', '$value'"
		  . join('', map { ", $_" } @more)
		  . ')::jsonb');
}
my $context = "context => converge.store_get('cart', 'ann')";

sub all_values
{
	my ($node, $key) = @_;
	return $node->sql(
		"SELECT string_agg(value::text, ' ' ORDER BY value::text)
		FROM converge.values(converge.store_get('cart', '$key'))"
	);
}

# --- the shopping cart -----------------------------------------------------------------------
is(put($a, 'ann', '["milk"]'), '["milk"]', 'the first put returns its value');
is($a->sql("SELECT converge.store_get('cart', 'nobody') IS NULL"),
	't', 'a get of a missing key finds nothing');
$g->converged_ok('after the first put', 'cart');
$a->sql("CREATE TABLE old AS SELECT converge.store_get('cart', 'ann') AS seen");
$g->pause;
put($a, 'ann', '["milk", "bread"]', $context);
put($b, 'ann', '["milk", "tea"]', $context);
$g->resume;
$g->converged_ok('after a partition', 'cart');
is(all_values($_, 'ann'), '["milk", "bread"] ["milk", "tea"]', 'both carts are on ' . $_->name)
  for $a, $b, $c;
put($c, 'ann', '["all"]', $context);
$g->converged_ok('a put that has seen both carts', 'cart');
is(all_values($_, 'ann'), '["all"]', 'a put that has seen both carts replaces them on ' . $_->name)
  for $a, $b, $c;
put($a, 'ann', '["late"]', 'context => (SELECT seen FROM old)');
is( all_values($a, 'ann'),
	'["all"] ["late"]',
	'a late put with an old context leaves what came since');
put($a, 'ann', '["mine"]');
is(all_values($a, 'ann'), '["mine"]', 'a put without a context replaces what is here');

put($a, 'new', 1, "converge.store_get('cart', 'new')");
put($a, 'new', 2, 'NULL');
put($a, 'new', 3, 'converge.mvreg()');
$a->sql(
	q{PREPARE put AS SELECT converge.store_put('cart', 'new', '4', $1); EXECUTE put (NULL);
	DEALLOCATE put});
is(all_values($a, 'new'), '1 2 3 4', 'clients that have found no key replace nothing');
put($a, 'new', 5, q{level => 'one'});
is(all_values($a, 'new'), '5', 'a put that names a level and no context replaces them');
is($a->sql(q{SELECT converge.store_get('cart', 'new')::text ~ 'stored'}),
	'f', 'the default of the context is not stored');

# --- who answers ---------------------------------------------------------------------------------
is( $_->sql(
		"SELECT string_agg(o, ' ') FROM generate_series(1, 50) k, converge.owners('key' || k) o"),
	$a->sql(
		"SELECT string_agg(o, ' ') FROM generate_series(1, 50) k, converge.owners('key' || k) o"),
	$_->name . ' has the same ring') for $b, $c;
is($a->sql('SELECT count(*), round(sum(share)::numeric, 6), min(points) FROM converge.ring'),
	'3|1.000000|150', 'three nodes share all keys');
is( $a->sql(
		"SET converge.topology = 'a=eu, b=eu, c=asia';
		SELECT bool_and((SELECT 'c' = ANY (array_agg(o)) FROM converge.owners('key' || k, 2) o))
			FROM generate_series(1, 50) k"
	),
	't',
	'the second owner of a key is in another datacenter');
$a->sql("SELECT converge.set_copies('cart', 1)");
ok($_->wait_for('SELECT copies FROM converge.placement', '1'),
	$_->name . ' knows how many copies there are')
  for $b, $c;

# a key of each node; a waits for the one that answers, and for nobody else
my %key = map { split /=/ } split /\n/, $a->sql(
	q{SELECT DISTINCT ON (o) o || '=key' || k
	FROM generate_series(1, 200) k, converge.owners('key' || k, 1) o ORDER BY o, k}
);
is(join(' ', sort keys %key), 'a b c', 'each node answers for some key');
$b->pause('a', 'c');
my $timeout = "SET converge.consistency_timeout = '300ms'; ";
for my $case (
	[ a => 'one', 1 ],
	[ c => 'one', 1 ],
	[ c => 'all', 1 ],
	[ b => 'any', 1 ],
	[ b => 'one', 0 ],
	[ b => 'quorum', 0 ])
{
	my ($owner, $level, $reached) = @$case;
	my (undef, undef, $err) = $a->server->psql($a->dbname,
		($reached ? "" : $timeout)
		  . "SELECT converge.store_put('cart', '$key{$owner}', '1', level => '$level')");
	my $is = $reached ? '^$' : 'did not reach consistency level';
	like($err, qr/$is/,
		"level $level of a key of $owner: "
		  . ($reached ? 'reached' : 'not reached, as that one does not answer'));
}
is( $a->sql(
			"SET converge.write_consistency = 'all'; "
		  . "SELECT converge.store_put('cart', '$key{b}', '1', level => 'any')::jsonb;\n"
		  . "SELECT asked, reached FROM converge.last_write()"),
	"1\nany|t",
	'the level of a put counts, and not that of the session');
like(
	$a->sql(
			"$timeout SELECT converge.store_put('cart', '$key{b}', '1', level => 'one')::jsonb;\n"
		  . "SELECT asked, reached, acknowledged, missing FROM converge.last_write()"),
	qr/one\|f\|\{.*b/,
	'last_write() asks the same nodes');
my (undef, undef, $err) = $a->server->psql($a->dbname,
		$timeout
	  . "BEGIN; SELECT converge.store_put('cart', '$key{a}', '2', level => 'one'), "
	  . "converge.store_put('cart', '$key{b}', '2', level => 'one'); COMMIT");
like($err, qr/did not reach/, 'in one transaction each key has its own nodes');
for my $rest (
	"SELECT converge.store_put('cart', '$key{b}', '2', level => 'one')",
	"SET converge.write_consistency = 'three'; INSERT INTO cart (key) VALUES ('mixed')")
{
	my ($missed) = $rest =~ /'(one|three)'/;
	(undef, undef, $err) = $a->server->psql($a->dbname,
			$timeout
		  . "BEGIN; SELECT converge.store_put('cart', '$key{a}', '2', level => 'all'); "
		  . "$rest; COMMIT");
	like(
		$err,
		qr/did not reach consistency level "$missed"/,
		"the warning names the level that was missed, $missed, and not the one that was reached");
}
(undef, undef, $err) = $a->server->psql($a->dbname,
		$timeout
	  . "SET converge.write_consistency = 'all'; BEGIN; SAVEPOINT s; "
	  . "SELECT converge.store_put('cart', '$key{a}', '3', level => 'one'); ROLLBACK TO s; "
	  . "INSERT INTO cart (key) VALUES ('plain'); COMMIT");
like(
	$err,
	qr/did not reach consistency level "all"/,
	'a put that was rolled back takes no other write out of the session\'s level');
(undef, undef, $err) = $a->server->psql($a->dbname,
		$timeout
	  . "SELECT converge.store_put('cart', k, '1', level => 'all') FROM (SELECT 'key' || k AS k "
	  . "FROM generate_series(1, 200) k) x, converge.owners(k, 1) o WHERE o = 'a' LIMIT 17");
like($err, qr/did not reach/, 'with more than 16 keys all nodes count');
for my $levels ([qw(all adaptive)], [qw(adaptive all)])
{
	(undef, undef, $err) = $a->server->psql($a->dbname,
			$timeout
		  . "SET converge.write_consistency = '$levels->[0]'; "
		  . "SELECT converge.store_put('cart', 'many' || k, '1', level => '$levels->[1]') "
		  . "FROM generate_series(1, 17) k");
	like(
		$err,
		qr/did not reach consistency level "all"/,
		"level all is more than adaptive: @$levels");
}
(undef, undef, $err) = $a->server->psql($a->dbname,
		$timeout
	  . "SET converge.write_consistency = 'three'; BEGIN; "
	  . "INSERT INTO cart (key) VALUES ('beside'); "
	  . "SELECT converge.store_put('cart', '$key{a}', '1', level => 'quorum') "
	  . "FROM generate_series(1, 17); COMMIT");
like($err, qr/did not reach/,
	'the level of so many puts does not take the place of the session\'s');
(undef, undef, $err) = $a->server->psql($a->dbname,
		$timeout
	  . "SET converge.write_consistency = 'all'; BEGIN; INSERT INTO cart (key) VALUES ('before'); "
	  . "SAVEPOINT s; "
	  . "SELECT converge.store_put('cart', '$key{a}', '1', level => 'any') "
	  . "FROM generate_series(1, 17); ROLLBACK TO s; COMMIT");
like(
	$err,
	qr/did not reach/,
	'many puts that are rolled back leave the level of the session in force');
$_->pause('b') for $a, $c;
$a->fails_ok(
	"${timeout}SELECT converge.store_get('cart', '$key{b}', level => 'one')",
	'40001',
	qr/was not reached/,
	'a get asks the node that answers');
is($a->sql("SELECT converge.store_get('cart', '$key{c}', level => 'all')::jsonb"),
	'1', 'a get asks no node that does not answer for its key');

for my $call ("store_put('cart', '$key{b}', '2'", "store_get('cart', '$key{b}'")
{
	$a->try(
		"SET converge.consistency_timeout = '10ms'; SELECT converge.$call, level => 'adaptive')");
}
is( $a->sql(
		"SELECT commits, statements, timeouts FROM converge.stat_consistency
		WHERE level = 'adaptive'"
	),
	'1|1|2',
	'"adaptive" learns of puts and gets that wait in vain');
$_->resume('b') for $a, $c;
$b->resume('a', 'c');
is($a->sql("SELECT converge.store_get('cart', '$key{b}', level => 'all')::jsonb"),
	'2', 'a get waits for the node that answers for its key');
$a->sql(q{CREATE TABLE whole (LIKE cart INCLUDING ALL)});
my $reader = $a->server->background_psql($a->dbname);
$reader->query_safe(
	"SET converge.read_consistency = 'all'; BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
put($b, 'later', '1');
is($reader->query_safe("SELECT converge.store_get('whole', 'ann') IS NULL"),
	't', 'a get does not ask again for what BEGIN has waited for');
$reader->quit;
my $old_session = $a->server->background_psql($a->dbname);
$old_session->query_safe("SELECT converge.store_get('cart', 'ann')");
$c->sql("SELECT converge.set_copies('cart', 2)");
$a->wait_for('SELECT copies FROM converge.placement', '2');
is($old_session->query_safe("SELECT converge.store_get('cart', 'ann', level => 'two')::jsonb"),
	'["mine"]', 'a session learns of another number of copies');
$old_session->quit;

# --- what is refused ------------------------------------------------------------------------------
$a->fails_ok(
	"SELECT converge.store_put('cart', 'x', '1', level => 'three')",
	'55000',
	qr/not enough nodes for consistency level "three".*owned by 2 nodes/s,
	'a level that so few nodes cannot reach is refused'
) if $a->wait_for('SELECT copies FROM converge.placement', '2');
$a->fails_ok(
	"SELECT converge.store_put('cart', 'x', '1', level => 'most')",
	'22023',
	qr/invalid consistency level: "most"/,
	'an unknown level is refused');
$a->fails_ok(
	"SELECT converge.set_copies('cart', 0)",
	'22023',
	qr/must be at least 1/,
	'set_copies() refuses zero copies');
$a->sql('CREATE ROLE customer; GRANT SELECT ON cart TO customer');
is($a->sql("SET ROLE customer; SELECT converge.store_get('cart', 'ann')::jsonb"),
	'["mine"]', 'who may read the table may get');
$a->fails_ok(
	"SET ROLE customer; SELECT converge.store_put('cart', 'ann', '1')",
	'42501',
	qr/permission denied for table cart/,
	'a role that may only read may not put');
$a->fails_ok(
	"SET ROLE customer; SELECT converge.set_copies('cart', 1)",
	'42501',
	qr/must be owner of table cart/,
	'a role that may only read may not set the number of copies');
$a->sql('REVOKE SELECT ON cart FROM customer');
$a->fails_ok(
	"SET ROLE customer; SELECT converge.store_get('cart', 'ann')",
	'42501',
	qr/permission denied for table cart/,
	'a role that may not read may not get');
$a->sql('CREATE TABLE other (key int PRIMARY KEY, value text)');
$a->fails_ok(
	"SELECT converge.store_get('other', 'x')",
	'42809',
	qr/table "other" is not a store/,
	'a table of another form is refused');
$a->sql('ALTER TABLE cart RENAME TO carts');
is($a->sql("SELECT converge.store_get('carts', 'ann')::jsonb"),
	'["mine"]', 'a store may be renamed');
ok($_->wait_for('SELECT table_name, copies FROM converge.placement', 'public.carts|2'),
	'a renamed store keeps its number of copies on ' . $_->name)
  for $a, $b, $c;
$b->sql('ALTER TABLE cart RENAME TO carts');
is($b->sql('SELECT table_name, copies FROM converge.placement'),
	'public.carts|2', 'the number of copies stays on a node that renames the store later');
$b->sql(
	q{CREATE SCHEMA "my shop"; ALTER TABLE carts SET SCHEMA "my shop";
	ALTER SCHEMA "my shop" RENAME TO "table"; SET quote_all_identifiers = on;
	SELECT converge.store_get('"table".carts', 'ann')}
);
is($b->sql('SELECT table_name, copies FROM converge.placement'),
	'table.carts|2', 'the number of copies follows a store to another schema, or a renamed one');
$b->sql('ALTER TABLE "table".carts SET SCHEMA public; ALTER TABLE carts RENAME TO cart');
$a->sql('ALTER TABLE carts RENAME TO cart');
# commands of others do not run as a superuser
$g->all(
	'CREATE ROLE shop; GRANT CREATE ON SCHEMA public TO shop;
	GRANT EXECUTE ON FUNCTION converge.execute_ddl TO shop;
	CREATE TABLE shelf (key text PRIMARY KEY, value converge.mvreg);
	ALTER TABLE shelf OWNER TO shop'
);
$g->replicate('shelf');
$a->sql(
	"SET ROLE shop; SELECT converge.set_copies('shelf', 1);
	SELECT converge.execute_ddl('ALTER TABLE public.shelf RENAME TO shelves')"
);
$g->wait_converged('shelves');
is($_->sql("SELECT table_name, copies FROM converge.placement WHERE table_name LIKE '%shel%'"),
	'public.shelves|1', 'the number of copies follows a replicated rename, on ' . $_->name)
  for $a, $b, $c;
is( $a->sql(
		q{CREATE SCHEMA x; CREATE TABLE x.s (LIKE cart INCLUDING ALL);
		SELECT converge.store_put('x.s', 'k', '1')::jsonb;
		ALTER SCHEMA x RENAME TO "X'y"; SELECT converge.store_get('"X''y".s', 'k')::jsonb}),
	"1\n1",
	'a session finds a store after its schema is renamed');
is( $a->sql(
		q{CREATE FUNCTION again() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
			GRANT SELECT ON "X'y".s TO PUBLIC; ALTER TABLE "X'y".s RENAME TO t;
			PERFORM converge.store_put('"X''y".t', 'log', '"put"'); RETURN NULL; END $$;
		CREATE TRIGGER again AFTER INSERT ON "X'y".s FOR EACH ROW WHEN (NEW.key <> 'log')
			EXECUTE FUNCTION again();
		SELECT converge.store_put('"X''y".s', 'k2', '2')::jsonb;
		SELECT converge.store_get('"X''y".t', 'log')::jsonb}
	),
	qq{2\n"put"},
	'a trigger of a store may rename it, and use it');

# --- read repair ----------------------------------------------------------------------------------
$g->converged_ok('before a row is lost', 'cart');
$b->sql(
	"SET converge.always_capture = off; SET session_replication_role = replica;
	DELETE FROM cart WHERE key = 'ann'"
);
$_->set('converge.read_repair_chance', '1') for $a;
ok($b->wait_for("SELECT count(*) FROM cart WHERE key = 'ann'", '0'),
	'a get finds a row that b has lost');
for (1 .. 100)
{
	$a->sql("SELECT converge.store_get('cart', 'ann')");
	last if $b->sql("SELECT count(*) FROM cart WHERE key = 'ann'") eq '1';
	select undef, undef, undef, 0.3;
}
is(all_values($b, 'ann'), '["mine"]', 'a lost row is there again when it was read elsewhere');

done_testing();
