# One check of each feature that applications and the owners of tables use, on two nodes that are
# set up as in the README.  The details of each are left to the long files of its subject.
use strict;
use warnings;
use Configured;
use Test::More;

my @names = qw(paris london);
my $servers = Configured->new(@names);
$servers->node('paris')->as_owner->sql(<<'SQL');
CREATE TABLE person (id int PRIMARY KEY, mail text UNIQUE, city text);
CREATE TABLE orders (id int PRIMARY KEY, person int REFERENCES person);
CREATE TABLE visit (id int PRIMARY KEY, person int);
CREATE TABLE tag (id int PRIMARY KEY, name text UNIQUE);
CREATE TABLE room (LIKE tag INCLUDING ALL);
CREATE TABLE login (id int PRIMARY KEY, name text NOT NULL UNIQUE, n int);
CREATE TABLE cache (id int PRIMARY KEY);
INSERT INTO person VALUES (1, 'ann', 'Rome'), (2, 'bob', 'Rome');
INSERT INTO login VALUES (1, 'ann', 0);
CREATE TABLE folder (id int PRIMARY KEY, parent int REFERENCES folder);
INSERT INTO folder VALUES (1), (2);
SQL
for my $name (@names)
{
	$servers->configure($name, \@names, notify_channels => 'prices');
	$servers->node($name)->sql('CREATE EXTENSION pg_converge');
}
my $g = $servers->group(@names);
my ($paris, $london) = map { $_->as_owner } $g->nodes;

# Runs a script in paris and a later one in london, while neither hears of the other.
sub apart
{
	my ($earlier, $later) = @_;
	$g->wait_converged;
	$g->pause;
	$paris->sql($earlier);
	$g->node('london')->write_after($g->node('paris'));
	$london->sql($later);
	$g->resume;
	return $g->wait_converged;
}

sub both_ok
{
	my ($query, $expected, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	return ok($paris->happens($query, $expected) && $london->happens($query, $expected), $what);
}

# --- columns that merge ---------------------------------------------------------------------------
$g->migrate(<<'SQL');
CREATE TABLE page (id int PRIMARY KEY, hits converge.counter, seen converge.merged_flag,
	tags converge.merged_set, steps converge.merged_list, meta converge.merged_jsonb,
	body converge.merged_text, title text, items jsonb, likes converge.pncounter);
CREATE TABLE stock (id int PRIMARY KEY, n converge.bcounter);
CREATE TABLE shelf (id int PRIMARY KEY, n converge.counter);
CREATE TABLE cart (key text PRIMARY KEY, value converge.mvreg);
SELECT converge.set_strategy('page', 'title', 'text'),
	converge.set_strategy('page', 'items', 'list'), converge.set_strategy('stock', 'n', 'balanced');
INSERT INTO page VALUES (1, 5, NULL, '{a,b}', '{a,b}', '{"k": 1}', 'one two', 'a b', '[1]', 4);
INSERT INTO stock VALUES (1, 90);
SQL
apart(
	q{UPDATE page SET hits = hits + 1, seen = true, tags = '{b,c}', steps = '{c,a,b}',
		meta = '{"k": 2}', body = 'zero one two', title = 'x a b', items = '[0, 1]';
	SELECT converge.store_put('cart', 'ann', '"milk"')},
	q{UPDATE page SET hits = 7, seen = false, tags = '{a,b,d}', steps = '{a,b,a}',
		meta = meta || '{"m": 3}', body = 'one three', title = 'a b y', items = '[1, 2]';
	SELECT converge.store_put('cart', 'ann', '"tea"')});
both_ok(
	'SELECT hits, seen, tags, steps, meta, body FROM page',
	'8|t|{b,c,d}|{c,a,b,a}|{"k": 2, "m": 3}|zero one three',
	'each merging type keeps both writes');
both_ok(
	'SELECT title, items FROM page',
	'x a b y|[0, 1, 2]',
	'the strategies text and list keep both edits');
apart(('INSERT INTO shelf VALUES (1, 100)') x 2);
$paris->sql("SELECT converge.count_once('shelf')");
both_ok('SELECT n FROM shelf', '100', 'count_once() takes back the second of two initial counts');
is($paris->sql(q{SELECT converge.plain_json(page) -> 'likes' FROM page}),
	4, 'plain_json() has the plain value of a CRDT');
ok( $london->happens('UPDATE stock SET n = n - 70 RETURNING n::bigint', '20'),
	'the rights of a balanced column move to the node that runs short');

my (undef, undef, $warning) =
  $paris->try('CREATE TABLE item (id int PRIMARY KEY, n converge.pncounter CHECK (n >= 0))');
like($warning, qr/merged values can violate/, 'a CHECK that a merge can violate gets a warning');
is($paris->sql(q{SELECT column_name FROM converge.advise('item') WHERE finding ~ 'violates'}),
	'n', 'advise() names the column of that CHECK');
like($paris->sql(q{SELECT "table" FROM converge.advice_details('unique_constraint')}),
	qr/^tag$/m, 'advice_details() lists a table with a unique constraint');
is( $paris->sql(
		q{CREATE TEMP TABLE scratch (id int PRIMARY KEY);
		SELECT DISTINCT "table" FROM converge.obstacles('{scratch}') WHERE refused}),
	'scratch',
	'obstacles() names a table that cannot be replicated');

# --- a key-value store ----------------------------------------------------------------------------
my $cart = q{converge.store_get('cart', 'ann')};
my $values = "SELECT string_agg(value::text, ' ' ORDER BY value) FROM converge.values($cart)";
both_ok($values, '"milk" "tea"', 'a store keeps concurrent values');
$paris->sql(
	qq{SELECT converge.set_copies('cart', 2);
	SELECT converge.store_put('cart', 'ann', '"both"', $cart, level => 'quorum')});
is($london->sql($values), '"both"', 'a put with a context replaces them, on a quorum');
is( $paris->sql(
		q{SELECT count(*), (SELECT round(sum(share)) FROM converge.ring)
		FROM converge.owners('ann', 2)}),
	'2|1',
	'the nodes share the keys of the ring');

# --- conflicts, and their repairs -----------------------------------------------------------------
$_->sql(q{SELECT converge.unite_always('tag'), converge.discard_after('room', '0')})
  for $paris, $london;
$paris->sql("SELECT converge.set_table_options('$_', on_delete => 'delete_wins')")
  for qw(login room);
apart(
	q{UPDATE person SET city = 'Bern' WHERE id = 1; DELETE FROM person WHERE id = 2;
	INSERT INTO person VALUES (3, 'cy'), (5, 'di'), (7, 'ed'); INSERT INTO visit VALUES (1, 7);
	INSERT INTO tag VALUES (1, 'red'); INSERT INTO room VALUES (1, 'hall'); DELETE FROM login;
	UPDATE folder SET parent = 2 WHERE id = 1},
	q{UPDATE person SET city = 'Oslo' WHERE id = 1;
	INSERT INTO person VALUES (4, 'cy'), (6, 'di'), (7, 'flo');
	UPDATE person SET city = 'Rome' WHERE id = 4;
	INSERT INTO orders VALUES (1, 2), (2, 4);
	INSERT INTO tag VALUES (2, 'red'); INSERT INTO room VALUES (2, 'hall');
	UPDATE login SET n = 1; UPDATE folder SET parent = 1 WHERE id = 2});
both_ok(q{SELECT count(*) FROM converge.rings('folder')}, '2', 'two moves have closed a ring');
$paris->sql('UPDATE folder SET parent = NULL');
both_ok('SELECT count(*) FROM login', '0',
	'with a table option, a delete wins over a later update');
both_ok(q{SELECT lost, kept FROM converge.losses WHERE column_name = 'city'},
	'"Bern"|"Oslo"', 'an overwritten value is on record');
both_ok(q{SELECT sum(keys) >= 2 FROM converge.stat_conflicts WHERE table_name = 'person'},
	't', 'conflicts are counted');
both_ok(
	q{SELECT string_agg("table" || ' ' || (key ->> 'id'), ', ' ORDER BY key)
	FROM converge.quarantined_rows},
	'person 4, person 6',
	'later duplicates stay in quarantine, unless they are always united or discarded');
is($paris->sql(q{SELECT count(*) FROM converge.orphans('orders')}),
	2, 'the orders of a deleted and of a quarantined row are orphans');
like($paris->sql(q{SELECT command FROM converge.choices('person')}),
	qr/converge\.unite\(/, 'choices() offers to unite duplicates');

my $buyer = 'SELECT person FROM orders WHERE id = 2';
is( $paris->sql(
		qq{SELECT relation FROM converge.preview_unite('person', '{"id": 4}')
		WHERE action = 'update'; $buyer}),
	"orders\n4",
	'preview_unite() shows a change without making it');
is( $paris->sql(
		q{BEGIN; SELECT converge.unite_latest('person', '{"id": 4}');
		SELECT city FROM person WHERE id = 3; ROLLBACK}),
	"1\nRome",
	'unite_latest() keeps the later value');
$paris->sql(q{SELECT converge.unite('person', '{"id": 4}')});
both_ok($buyer, '3', 'unite() moves a reference to the row that stays');
$paris->sql(q{SELECT converge.undo_unite('person', '{"id": 4}', '{"mail": "cy2"}')});
both_ok($buyer, '4', 'undo_unite() moves the reference back');

my $renamed = q{'person', '{"id": 6}', '{"mail": "di2"}'};
is($paris->sql("SELECT action FROM converge.preview_restore($renamed)"),
	'insert', 'preview_restore() shows the insert');
$paris->sql(
	qq{SELECT converge.restore($renamed); SELECT converge.restore('person', '{"id": 2}');
	SELECT converge.restore_with_references('person', '{"id": 7}', '{"id": 8}', '{visit.person}')});
both_ok(
	q{SELECT string_agg(mail, ' ' ORDER BY id), (SELECT person FROM visit) FROM person},
	'ann bob cy cy2 di di2 flo ed|8',
	'a quarantined, a deleted and a replaced row are restored, the last with its reference');

my $traces = q{SELECT EXISTS (SELECT FROM converge.conflicts c WHERE c::text ~ 'Bern'),
	EXISTS (SELECT FROM converge.losses l WHERE l::text ~ 'Bern')};
$paris->sql('DELETE FROM person WHERE id = 1');
both_ok($traces, 't|t', 'the records of conflicts have the values of a deleted row');
$paris->sql(q{SELECT converge.erase('person', '{"id": 1}')});
both_ok($traces, 'f|f', 'erase() removes those values on all nodes');

# --- keys, unique values, local tables and notifications ------------------------------------------
$g->wait_converged;
$paris->sql(q{SELECT converge.change_key('login', 'login_name_key')});
$g->node('paris')->sql(q{SELECT converge.set_voters('{paris,london}')});
$paris->sql(q{SELECT converge.unique_everywhere('room_name_key')});
both_ok('SELECT index_name FROM converge.guards', 'room_name_key', 'an index is globally unique');
$paris->sql(q{INSERT INTO room VALUES (3, 'attic')});
$london->fails_ok(q{INSERT INTO room VALUES (4, 'attic')},
	'23505', qr/room_name_key/, 'a globally unique value is refused to a second node');

$paris->sql(q{SELECT converge.make_local('cache')});
apart(q{INSERT INTO login VALUES (2, 'bob'); INSERT INTO cache VALUES (1)},
	q{INSERT INTO login VALUES (3, 'bob')});
both_ok('SELECT id FROM login', '3',
	'after change_key(), two inserts with the new key are one row');
is($london->sql('SELECT count(*) FROM cache'), 0, 'the rows of a local table stay on their node');

$g->migrate(
	q{CREATE TRIGGER one BEFORE INSERT ON tag FOR EACH ROW
	EXECUTE FUNCTION converge.only_at('paris'); INSERT INTO tag VALUES (3, 'blue')});
$london->fails_ok(
	q{INSERT INTO tag VALUES (4, 'green')}, '25006',
	qr/"paris"/, 'only_at() refuses a write on another node');

my $listener = $london->server->background_psql('shop');
$listener->query_safe('LISTEN prices');
$paris->sql(q{BEGIN; UPDATE login SET n = 2; NOTIFY prices, 'raised'; COMMIT});
ok( Converge::wait_until('london is notified', sub { $listener->query('SELECT 1') =~ /"raised"/ }),
	'a notification reaches the listeners of another node');
$listener->quit;

# --- migrations -----------------------------------------------------------------------------------
my $migration = $paris->server->background_psql('shop');
$migration->query_safe("SET ROLE $Converge::owner; BEGIN; ALTER TABLE visit ADD day date");
ok( $london->happens('SELECT * FROM converge.migration_locks', qr/visit/),
	'a node shows the table that a migration of another has locked');
$migration->query_safe('COMMIT');
$migration->quit;
$paris->sql('CREATE INDEX CONCURRENTLY by_day ON visit (day)');
both_ok(
	q{SELECT indisvalid, (SELECT count(*) FROM converge.pending_commands) FROM pg_index
	WHERE indexrelid = to_regclass('by_day')},
	't|0', 'an index is built concurrently on all nodes');

apart('CREATE INDEX namesake ON visit (day)', 'CREATE INDEX namesake ON visit (day, id)');
my $settle = q{FROM converge.diagnostics WHERE strpos(command, 'converge.settle_migration(') > 0};
$_->sql($_->sql("SELECT command $settle")) for $g->nodes;
both_ok(
	q{SELECT indnatts FROM pg_index WHERE indexrelid = 'namesake'::regclass},
	'2',
	'of two migrations that contradict each other, the later one is kept');

$paris->as_owner->sql(
	q{ALTER TABLE page ADD words tsvector; CREATE TRIGGER search BEFORE UPDATE ON page FOR EACH ROW
	EXECUTE FUNCTION tsvector_update_trigger(words, 'pg_catalog.simple', title)});
like(
	$paris->sql(q{SELECT converge.advise('page')}),
	qr/generated column/,
	'advise() names a trigger that reads a merged column');

$g->converged_ok('after all features', qw(person orders visit tag room login page stock cart));

done_testing();
