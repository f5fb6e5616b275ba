# A join brings what a dump and restore would, or names it.
use strict;
use warnings;
use Dumps qw(same_dumps_ok);
use Group;
use Test::More;

my $g = Group->new(
	conf => "wal_level = logical\n",
	roles => 'CREATE ROLE shop; CREATE ROLE lead; CREATE ROLE analyst');
my ($a, $b) = map { $g->database($_, 'OWNER shop') } qw(a b);
$a->sql(<<'SQL');
CREATE SCHEMA extensions;
CREATE EXTENSION citext SCHEMA extensions;
GRANT USAGE ON SCHEMA extensions TO shop;
CREATE FOREIGN DATA WRAPPER nothing;
CREATE SERVER archive FOREIGN DATA WRAPPER nothing;
CREATE USER MAPPING FOR shop SERVER archive OPTIONS (user 'reader', password 'sesame');
CREATE PUBLICATION everything FOR ALL TABLES;
SET ROLE shop;
CREATE DOMAIN zip AS text;
CREATE TABLE customer (id int PRIMARY KEY, phone extensions.citext, zip zip);
CREATE TABLE span (id int PRIMARY KEY, low int, high int);
CREATE TABLE offer (id int PRIMARY KEY, until timestamptz CHECK (until >= now()));
INSERT INTO customer VALUES (1, NULL, '12345'), (2, '555', '1'), (3, '555', '12345');
INSERT INTO span VALUES (1, 9, 1), (2, 1, 9);
INSERT INTO offer VALUES (1, now());
ALTER TABLE customer ADD CHECK (phone IS NOT NULL) NOT VALID;
ALTER TABLE span ADD CHECK (low < high) NOT VALID;
ALTER DOMAIN zip ADD CHECK (length(VALUE) = 5) NOT VALID;
CREATE SCHEMA reports;
GRANT USAGE ON SCHEMA reports TO lead WITH GRANT OPTION;
GRANT SELECT ON customer TO lead WITH GRANT OPTION;
GRANT SELECT ON span TO analyst;
SET ROLE lead;
GRANT USAGE ON SCHEMA reports TO analyst;
GRANT SELECT ON customer TO analyst;
SQL
$g->create('a', 'ddl => true');

$b->sql('CREATE EXTENSION citext');
$b->fails_ok(
	$g->join_call('b', 'a', 'ddl => true'),
	'55000',
	qr/"citext" is in schema "public" here.*DROP EXTENSION/s,
	'an extension in another schema is named');
$b->sql(
	'DROP EXTENSION citext; CREATE SCHEMA extensions; CREATE EXTENSION citext SCHEMA extensions');
my $said = $g->join('b', 'a', 'ddl => true');
unlike($said, qr/sesame/, 'the password of a user mapping is not sent');
my ($command) = $said =~ /Run (ALTER USER MAPPING .*;)/;
my $mapping = q{SELECT finding FROM converge.diagnostics WHERE code = 'user_mapping_differs'};
ok( $b->happens(
		$mapping,
		'user mapping has the options () on this node, '
		  . 'but has the options (password, user) on peer "a"'),
	'check() names the missing options of a user mapping');
$command =~ s/\.\.\./$_/ for qw(reader sesame);
$b->sql("SET client_min_messages = warning; $command");
is($b->sql($mapping), '', 'check() is quiet once the user mapping has its options');
same_dumps_ok($a, $b, 'with the printed command, the dumps are equal');

# --- old rows are visible, but not those that the member has in quarantine ------------------------
$b->sql('SET converge.replicate_ddl = off; ALTER TABLE span DROP CONSTRAINT span_check');
$b->sql('UPDATE span SET high = 0 WHERE id = 2');
ok($a->wait_for('SELECT count(*) FROM converge.quarantine', '1'), 'NOT VALID holds for changes');
$a->sql(q{SELECT lo_from_bytea(4711, 'picture')});
my $c = $g->database('c', 'OWNER shop');
$said = $g->join('c', 'a', 'ddl => true');
is($c->sql('SELECT id FROM span; SELECT count(*) FROM converge.quarantine'),
	"1\n1", 'a join tells old invalid rows from quarantined ones');

my ($options) = $said =~ /large objects.*run pg_dump (.*?) on that node/s;
$c->try(Dumps::dump_of($a, split ' ', $options =~ s/'//gr));
is($c->sql(q{SELECT encode(lo_get(4711), 'escape')}),
	'picture', 'large objects are named, with their command');

done_testing();
