# Tables of different owners that refer to each other, or whose code reads each other.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0, exclude => 'all', one_server => 1);
my ($one, $two) = $g->nodes;
$one->sql(q{CREATE ROLE shop; CREATE ROLE finance; ALTER ROLE shop SET timezone = 'Asia/Tokyo'});
$_->sql(<<'SQL') for $g->nodes;
CREATE TABLE currency (code text PRIMARY KEY);
CREATE TABLE secret (id int);
INSERT INTO currency VALUES ('EUR');
INSERT INTO secret VALUES (1);
CREATE POLICY everybody ON currency USING (true);
ALTER TABLE currency OWNER TO finance, ENABLE ROW LEVEL SECURITY;
ALTER TABLE secret OWNER TO shop, ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
GRANT SELECT ON currency TO shop;
CREATE FUNCTION known(c text) RETURNS bool STABLE LANGUAGE sql
	AS 'SELECT EXISTS (SELECT FROM public.currency WHERE code = c)';
CREATE FUNCTION secrets() RETURNS int8 STABLE LANGUAGE plpgsql SET search_path = public
	AS 'BEGIN RETURN (SELECT count(*) FROM secret); END';
CREATE FUNCTION insist() RETURNS trigger LANGUAGE plpgsql
	AS 'BEGIN ASSERT current_user = TG_ARGV[0], current_user; RETURN NULL; END';
CREATE TABLE customer (id int PRIMARY KEY, mail text UNIQUE, at timestamptz,
	code text DEFAULT 'EUR' CHECK (known(code) AND secrets() >= 0));
CREATE TABLE invoice (id int PRIMARY KEY REFERENCES customer INITIALLY DEFERRED);
CREATE TABLE cart (id int PRIMARY KEY REFERENCES customer);
CREATE CONSTRAINT TRIGGER audit AFTER UPDATE ON invoice INITIALLY DEFERRED
	FOR EACH ROW EXECUTE FUNCTION insist('finance');
CREATE TRIGGER audit_cart AFTER UPDATE ON cart FOR EACH ROW EXECUTE FUNCTION insist('shop');
ALTER TABLE customer OWNER TO shop;
ALTER TABLE cart OWNER TO shop;
ALTER TABLE invoice OWNER TO finance;
SELECT converge.replicate(t) FROM unnest('{customer,invoice,cart}'::regclass[]) t;
SQL
$g->pause;
$one->sql(q{INSERT INTO customer VALUES (1, 'ann'), (3, 'bob'), (5, 'eve')});
$two->sql(
	q{INSERT INTO customer VALUES (2, 'ann'), (4, 'bob'), (6, 'eve');
	UPDATE customer SET at = '2020-01-01' WHERE id = 6;
	INSERT INTO invoice VALUES (2); INSERT INTO cart VALUES (2)});
$g->resume;
$g->converged_ok("a check reads a table with another owner's policy", qw(customer invoice cart));
is($one->sql('SET ROLE shop; DELETE FROM customer WHERE id = 5; SELECT secrets()'),
	0, 'forced policies hold after a function has run without them');
ok($one->wait_for(q{SELECT id FROM customer WHERE mail = 'eve'}, '6'), 'a duplicate returns');

my $references = 'SELECT * FROM invoice, cart';
$one->runs_ok(
	q{BEGIN; SELECT converge.unite('customer', '{"id": 2}');
	INSERT INTO invoice VALUES (9); DELETE FROM invoice WHERE id = 9; COMMIT},
	'constraints are deferred again after unite()');
is($one->sql($references), '1|1', "a superuser's unite() changes each table as its owner");
$one->sql(q{SELECT converge.undo_unite('customer', '{"id": 2}', '{"mail": "anna"}')});
is($one->sql($references), '2|2', "a superuser's undo_unite() changes each table as its owner");

my $restore = q{converge.preview_restore('customer', '{"id": 4}',
	'{"id": 8, "mail": "rob", "at": "2030-01-01"}')};
is( $one->sql(
		"SET timezone = 'America/Lima'; SELECT new_row ->> 'at' FROM $restore;
		SET ROLE shop; SELECT secrets()"),
	"2030-01-01T00:00:00-05:00\n0",
	"restore() reads times in the caller's zone, and leaves no plan that ignores policies");

$one->sql(
	'CREATE TABLE line (cart int REFERENCES cart);
	ALTER TABLE line OWNER TO shop; ALTER TABLE cart OWNER TO CURRENT_USER');
$one->fails_ok(
	"SELECT $restore",
	'42501',
	qr/cannot update table "line" as a superuser/,
	"a table behind that of a superuser does not get that role's rights");

done_testing();
