# An operator runs its script as a superuser on each node, again and again.  Its commands stay
# local, unless they change something of the application.
use strict;
use warnings;
use Converge;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN; CREATE ROLE pooler');
my ($paris, $london) = map { $g->database($_, 'OWNER shop') } qw(paris london);
$paris->sql(<<'SQL');
CREATE SCHEMA tools;
GRANT USAGE ON SCHEMA tools TO shop;
CREATE TABLE tools.pulse (at timestamptz);
CREATE VIEW tools.rates AS SELECT 1 AS rate;
CREATE FUNCTION tools.seven() RETURNS int LANGUAGE sql RETURN 7;
CREATE FUNCTION tools."A (b)"() RETURNS int LANGUAGE sql RETURN (SELECT rate FROM tools.rates);
CREATE FUNCTION tools.stamp() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN PERFORM tools."A (b)"(); RETURN NEW; END';
SET ROLE shop;
CREATE TABLE orders (id int PRIMARY KEY, n int DEFAULT tools.seven()) PARTITION BY RANGE (id);
CREATE TABLE orders_0 PARTITION OF orders DEFAULT;
CREATE TRIGGER stamp BEFORE INSERT ON orders_0 FOR EACH ROW EXECUTE FUNCTION tools.stamp();
CREATE VIEW latest AS SELECT 1 AS id;
CREATE MATERIALIZED VIEW latest_count AS SELECT count(*) FROM orders;
CREATE TYPE mood AS ENUM ('glad');
RESET ROLE;
CREATE SCHEMA spare;
CREATE VIEW tools.uptime AS SELECT 1 AS days;
CREATE MATERIALIZED VIEW tools.counted AS SELECT count(*) FROM orders;
CREATE FUNCTION tools.takings() RETURNS bigint LANGUAGE sql SECURITY DEFINER
  AS 'SELECT count(*) FROM public.orders';
SQL
$g->create('paris', q{ddl => true, schemas => '{public}'});
$g->join('london', 'paris', 'ddl => true');
$_->wait_for('SELECT converge.all_run(version) FROM converge.node_info()') for $g->nodes;

my $replace = q{CREATE OR REPLACE FUNCTION pool.known(who text) RETURNS bool LANGUAGE sql
	SECURITY DEFINER RETURN EXISTS (SELECT FROM pg_roles WHERE rolname = who)};
my $script =
  qq{BEGIN; CREATE SCHEMA IF NOT EXISTS pool; REVOKE ALL ON SCHEMA pool FROM PUBLIC, pooler;
	GRANT USAGE ON SCHEMA pool TO pooler; $replace; REVOKE ALL ON FUNCTION pool.known FROM PUBLIC;
	GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA pool TO pooler;
	CREATE OR REPLACE VIEW pool.sales AS SELECT count(*) FROM orders;
	ALTER VIEW pool.sales OWNER TO CURRENT_USER; GRANT SELECT ON pool.sales TO pooler; COMMIT};

# Run SQL in a session of its own, which has not created the objects, and return what it says.
sub said
{
	my ($node, $sql) = @_;
	return ($g->server->psql($node->name, $sql))[2];
}

for my $run (1 .. 3)
{
	unlike(said($_, $script), qr/ERROR/, "run $run of the script works on " . $_->name)
	  for $g->nodes;
}

my $local = qr/NOTICE:  command was run on this node only.*no replicated table uses it/s;
like(said($paris, 'REVOKE EXECUTE ON FUNCTION pool.known FROM pooler'),
	$local, 'a notice says that a REVOKE stays local');
$paris->sql('GRANT INSERT ON tools.uptime, orders TO pooler');
ok( $london->happens(
		q{SELECT has_function_privilege('pooler', 'pool.known(text)', 'EXECUTE'),
		has_table_privilege('pooler', 'tools.uptime', 'INSERT'),
		has_table_privilege('pooler', 'orders', 'INSERT')},
		't|f|t'),
	"of a mixed GRANT, only the part for the application's table is sent");

# --- changes to the application -------------------------------------------------------------------
my $only_here = qr/It would change .* on this node only.*accept_superuser_ddl/s;
like(said($paris, $_), $only_here, "is refused: $_")
  for 'REVOKE SELECT ON pool.sales FROM pooler', 'REVOKE ALL ON SCHEMA pool FROM pooler',
  'REVOKE ALL ON ALL TABLES IN SCHEMA pool FROM pooler',
  'GRANT SELECT (count) ON pool.sales TO shop',
  'REVOKE EXECUTE ON FUNCTION tools.takings FROM PUBLIC', 'DROP FUNCTION tools.takings',
  'ALTER FUNCTION tools.takings SECURITY INVOKER', 'ALTER VIEW pool.sales RENAME TO sold',
  q{CREATE OR REPLACE FUNCTION tools.takings() RETURNS bigint LANGUAGE sql AS 'SELECT 0'},
  'CREATE OR REPLACE VIEW pool.sales AS SELECT count(*) FROM orders WHERE id > 0',
  'GRANT USAGE ON SCHEMA spare TO shop', 'GRANT USAGE ON SCHEMA spare TO PUBLIC',
  'DROP VIEW latest', 'DROP TRIGGER stamp ON orders_0', q{ALTER TYPE mood ADD VALUE 'sad'},
  'CREATE TRIGGER again BEFORE INSERT ON orders FOR EACH ROW EXECUTE FUNCTION tools.stamp()',
  'REFRESH MATERIALIZED VIEW tools.counted';
unlike(said($paris, $_), qr/ERROR/, "changes nothing of the application: $_")
  for 'GRANT USAGE ON SCHEMA spare TO pooler', 'GRANT USAGE ON SCHEMA tools TO shop',
  'REVOKE ALL ON SCHEMA spare FROM PUBLIC', q{COMMENT ON VIEW latest IS 'new'},
  'CREATE VIEW tools.more AS TABLE orders; REVOKE ALL ON tools.more FROM PUBLIC',
  'CREATE OR REPLACE VIEW tools.uptime AS SELECT 2 AS days',
  'BEGIN; DROP VIEW pool.sales; CREATE VIEW pool.sales AS SELECT count(*) FROM orders;'
  . ' GRANT SELECT ON pool.sales TO pooler; COMMIT';
like(
	$paris->sql(q{SELECT * FROM converge.advise('orders')}),
	qr/a superuser owns objects.*tools.takings.*pool.sales/s,
	'advise() names such objects');

$paris->sql('INSERT INTO orders VALUES (1)');
$paris->sql('REFRESH MATERIALIZED VIEW latest_count');
ok($london->happens('TABLE latest_count', '1'), "a refresh is sent as the view's owner");

$paris->fails_ok("GRANT ALL ON $_ TO pooler", '55000', qr/superuser_ddl/, "is refused for: $_")
  for 'FUNCTION tools.seven', 'FUNCTION tools.stamp', 'FUNCTION tools."A (b)"', 'tools.rates',
  'SCHEMA tools', 'tools.pulse';

# --- while the other node is away -----------------------------------------------------------------
said($paris, 'CREATE MATERIALIZED VIEW tools.report AS SELECT count(*) FROM orders');
$paris->sql(
	q{SET converge.replicate_ddl = off; CREATE VIEW tools.older AS TABLE orders;
	RESET converge.replicate_ddl; GRANT SELECT ON tools.older TO pooler});
$paris->sql('ALTER DATABASE london ALLOW_CONNECTIONS false');
like(
	said($paris, $_),
	qr/\A[^\n]*NOTICE: .*on this node only(?!.*ERROR)/s,
	"stays local without a peer's answer: $_")
  for 'REFRESH MATERIALIZED VIEW tools.report', 'GRANT SELECT ON tools.report TO pooler',
  'REVOKE SELECT ON tools.older FROM pooler', 'DROP MATERIALIZED VIEW tools.report';
like(said($paris, 'REFRESH MATERIALIZED VIEW tools.counted'),
	$only_here, 'what that node has is still refused');
$paris->sql('ALTER DATABASE london ALLOW_CONNECTIONS true');

# --- only one node consents to the commands of superusers -----------------------------------------
$paris->sql('ALTER DATABASE paris SET converge.accept_superuser_ddl = on');
$paris->fails_ok(
	$_, '55000',
	qr/accept_superuser_ddl is off/,
	'with consent here, is refused if a peer has none: ' . substr($_, 0, 26)
) for $replace, 'REVOKE USAGE ON SCHEMA pool FROM pooler';
$paris->fails_ok(
	'CREATE OR REPLACE FUNCTION tools.seven() RETURNS int LANGUAGE sql RETURN 8',
	'55000',
	qr/accept_superuser_ddl is off/,
	'a function that a replicated table uses is not replaced on one node');

$london->sql('ALTER DATABASE london SET converge.accept_superuser_ddl = on');
$paris->sql('GRANT CREATE ON SCHEMA pool TO pooler');
ok($london->happens(q{SELECT has_schema_privilege('pooler', 'pool', 'CREATE')}, 't'),
	'with the consent of all nodes, a GRANT is sent');

# With consent, the functions of the application are a superuser's, so a migration must not split.
$paris->sql('SET converge.replicate_ddl = off; CREATE EXTENSION citext');
$paris->sql('RESET converge.replicate_ddl');
$paris->fails_ok(
	q{CREATE OR REPLACE FUNCTION pool.known(who text) RETURNS bool LANGUAGE sql
		RETURN who::citext = 'shop'},
	'55000',
	qr/citext.*Create it on that node first/s,
	'with consent, a replacement that a peer cannot run is refused, with the cure');

done_testing();
