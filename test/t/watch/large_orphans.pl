# check() reports the orphans of tables that are too large for it to read, and says if a foreign key
# has not been examined.
use strict;
use warnings;
use Converge;
use Erasures qw(apart);
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	one_server => 1,
	conf => "converge.tombstone_retention = '1d'\n");
my ($one, undef, $three) = $g->nodes;

# Each referring table has more than 16 MB, nearly all of it free space.
my $wide = q{pad text DEFAULT repeat('x', 700)};
my $sparse = 'WITH (fillfactor = 10)';
$g->migrate(<<"SQL");
CREATE TABLE customer (id int PRIMARY KEY, mail text UNIQUE, code text UNIQUE);
CREATE TABLE orders (id int PRIMARY KEY, customer int REFERENCES customer ON DELETE CASCADE,
	code text REFERENCES customer (code), $wide) $sparse;
CREATE INDEX ON orders (customer);
CREATE INDEX ON orders (code);
CREATE TABLE visit (customer int REFERENCES customer, $wide) $sparse;
CREATE TABLE part (shop char(3), day date, up date, $wide, PRIMARY KEY (shop, day),
	FOREIGN KEY (shop, up) REFERENCES part) PARTITION BY LIST (shop);
CREATE TABLE part_1 PARTITION OF part DEFAULT $sparse;
CREATE INDEX ON part (up);
SQL
$g->replicate(qw(customer orders visit part)) if $g->{by_hand};
$one->sql(<<'SQL');
INSERT INTO customer SELECT i, i, i FROM generate_series(1, 20) i;
INSERT INTO orders SELECT i, 1 FROM generate_series(101, 2200) i;
INSERT INTO visit SELECT 1 FROM generate_series(1, 2100);
INSERT INTO part SELECT 'a''%', date '2020-01-01' + i FROM generate_series(0, 2100) i;
SQL
$g->migrate(
	'ALTER TABLE orders ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
	ALTER TABLE customer ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
	CREATE POLICY positive ON orders USING (id > 0);
	CREATE POLICY positive ON customer USING (id > 0)');
$g->wait_converged;

my $orphaned = q{SELECT string_agg(substring(finding FROM '"(.*)"'), ' ' ORDER BY finding)
	FROM converge.diagnostics WHERE code = 'rows_orphaned'};
my $unexamined = q{SELECT level, regexp_replace(finding, ' at .*', '') FROM converge.diagnostics
	WHERE code = 'foreign_key_unexamined' ORDER BY 2};
my $at_rest = 'ok|foreign key "visit_customer_fkey" was last examined for orphans';
ok($one->happens($unexamined, $at_rest), 'check() says that a key without an index is read seldom');
is($one->sql($orphaned), '', 'no orphan is reported if there is none');

# Sets the time that the last searches of node a have taken, which decides when they are repeated.
sub set_search_time
{
	my ($ms) = @_;
	return $one->wait_for(
		qq{WITH u AS (UPDATE converge.orphan_searches
			SET search_ms = $ms, search_after = '2000-01-01'
			WHERE (search_ms = 3600000) <> ($ms = 3600000) RETURNING 1)
		SELECT NOT EXISTS (TABLE u) AND NOT EXISTS (SELECT FROM pg_stat_activity
			WHERE backend_type = 'pg_converge orphan finder' AND datname = current_database())});
}

# Lets node a finish the searches that it needs, and then leaves it only probes.
sub put_off_searches
{
	set_search_time(0);
	$one->wait_for("$orphaned; $unexamined", "\n$at_rest");
	return set_search_time(3600000);
}

# --- probes --------------------------------------------------------------------------------------
put_off_searches();
apart($g, 'DELETE FROM customer WHERE id IN (2, 3)', 'INSERT INTO orders VALUES (2, 2), (3, 3)');
ok($_->happens($orphaned, 'orders_customer_fkey'), $_->name . ' reports a deleted parent')
  for $g->nodes;
$one->sql(q{UPDATE orders SET pad = 'moved' WHERE id < 100; DELETE FROM orders WHERE id = 2});
is($one->sql($orphaned), 'orders_customer_fkey', 'an orphan that is updated is still reported');

my $read = q{SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables
	WHERE relname = 'orders'};
my $rows_read = "BEGIN; SELECT FROM converge.diagnostics OFFSET 1000; $read; COMMIT";
cmp_ok($one->sql($rows_read), '<', 10, 'check() reads only the orphans of a large table');
$one->sql(q{SELECT converge.restore('customer', '{"id": 3}')});
is($one->sql($orphaned), '', 'the finding ends with the repair');
like(
	$one->sql($unexamined),
	qr/^ok\|foreign key "orders_customer_fkey" is yet to be examined/m,
	'check() says that there may be further orphans');

put_off_searches();
apart(
	$g,
	q{INSERT INTO customer VALUES (21, 'same')},
	q{INSERT INTO customer VALUES (22, 'same'); INSERT INTO orders VALUES (22, 22)});
$one->wait_for('SELECT count(*) FROM converge.quarantined_rows', '1');
$one->wait_for(
	q{SELECT bool_and(coalesce(length(settled), 0) = 0)
	FROM converge.orphan_searches s JOIN pg_constraint k ON k.oid = s.foreign_key
	WHERE conname = 'orders_customer_fkey'}, 't');
is($one->sql($orphaned), '', 'the orphans of a quarantined parent are not reported');
$one->sql(q{SELECT converge.discard('customer', '{"id": 22}')});
ok($one->happens($orphaned, 'orders_customer_fkey'), 'a discarded parent is reported');
cmp_ok($one->sql($rows_read), '<', 10, 'check() reads no more to offer its choices');
$one->sql(q{INSERT INTO customer VALUES (22, 'other')});
ok($one->happens($orphaned, ''), 'the finding ends when the parent is back');

put_off_searches();
apart(
	$g,
	q{DELETE FROM part WHERE day < '2021-01-01'},
	q{INSERT INTO part VALUES ('a''%', '2030-01-01', '2020-05-05')});
ok($one->happens($orphaned, 'part_shop_up_fkey'),
	'a large delete is reported for a partitioned table that refers to itself by two columns');
my $locker = $one->server->background_psql($one->dbname);
$locker->query_safe('BEGIN; SET LOCAL converge.replicate_ddl = off; LOCK part_1');
like(
	$one->sql("SET statement_timeout = '20s'; $unexamined"),
	qr/"part_shop_up_fkey" was not examined for orphans, because a table is locked/,
	'check() waits for no lock, and says so');
$locker->quit;
$one->sql('DELETE FROM part WHERE up IS NOT NULL');

# The delete is probed while the node that has its orphan is away.
put_off_searches();
$g->wait_converged;
$g->pause;
$three->sql('INSERT INTO orders VALUES (4, 4)');
my $deleted_at = $one->sql('DELETE FROM customer WHERE id = 4 RETURNING clock_timestamp()');
$one->wait_for(
	"SELECT bool_and(probed_at > '$deleted_at') FROM converge.orphan_searches WHERE can_probe");
is($one->sql($orphaned), '', 'there is no orphan while its node is away');
$g->resume;
ok($one->happens($orphaned, 'orders_customer_fkey'), 'it is reported when that node is back');
$one->sql('DELETE FROM orders WHERE id = 4');

# --- searches ------------------------------------------------------------------------------------
set_search_time(0);
apart(
	$g,
	q{UPDATE customer SET code = 'new' WHERE id = 5},
	q{INSERT INTO orders VALUES (5, 5, '5')});
ok($one->happens($orphaned, 'orders_code_fkey'), 'a referenced value that was updated is reported');
$one->sql('DELETE FROM orders WHERE id = 5');

apart($g, 'DELETE FROM customer WHERE id = 6', 'INSERT INTO visit VALUES (6)');
ok($one->happens($orphaned, 'visit_customer_fkey'), 'a table without key and index is reported');
is($one->sql(q{SELECT key FROM converge.losses WHERE kind = 'deleted'}),
	'{"id": 6}', 'its parent is kept beyond the tombstone');
$one->sql('DELETE FROM visit WHERE customer = 6');
ok($one->happens("$orphaned; $unexamined", "\n$at_rest"), 'all is well after the repairs');

# The tombstone expires before any probe has seen the orphan.
put_off_searches();
$one->sql(q{UPDATE converge.orphan_searches SET probe_after = now() + '1 h'});
$one->server->append_conf('postgresql.conf', 'converge.tombstone_retention = 0');
$one->server->reload;
apart($g, 'DELETE FROM customer WHERE id = 7', 'INSERT INTO orders VALUES (7, 7)');
ok($one->happens($unexamined, qr/"orders_customer_fkey" is yet to be examined/),
	'a tombstone that expires with children asks for a search');
set_search_time(0);
ok($one->happens($orphaned, 'orders_customer_fkey'), 'that search finds the orphan');
$one->sql('DELETE FROM orders WHERE id = 7');

# --- keys that cannot be examined ----------------------------------------------------------------
$one->sql(
	q{SET converge.replicate_ddl = off; CREATE ROLE clerk; GRANT USAGE ON SCHEMA public TO clerk});
$g->migrate('CREATE TABLE note (id int PRIMARY KEY, customer int REFERENCES customer)');
$g->replicate('note') if $g->{by_hand};
$one->sql(
	'SET converge.replicate_ddl = off;
	ALTER TABLE note OWNER TO clerk; ALTER TABLE visit OWNER TO clerk');
my $failed = 'fkey" could not be examined for orphans (SQLSTATE 42501)';
ok( $one->happens(
		$unexamined,
		qq{warn|foreign key "note_customer_$failed\nwarn|foreign key "visit_customer_$failed}),
	'check() warns if the owner of a small or a large table cannot read the parents');

done_testing();
