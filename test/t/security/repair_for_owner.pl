# unite() and restore() give an administrator what they give the owner, and the owner's code no more
# than its own rights.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0, exclude => 'all', one_server => 1);
my ($one, $two) = $g->nodes;
$one->sql('CREATE ROLE shop; CREATE ROLE clerk IN ROLE shop; CREATE ROLE boss SUPERUSER');
$_->sql(<<'SQL') for $g->nodes;
GRANT CREATE ON SCHEMA public TO PUBLIC;
CREATE SCHEMA clerk AUTHORIZATION shop CREATE TABLE history (who text);
SET ROLE shop;
CREATE TABLE person (id int PRIMARY KEY, mail text UNIQUE);
CREATE TABLE purchase (id int PRIMARY KEY, person int REFERENCES person DEFERRABLE);
CREATE TABLE visit (person int PRIMARY KEY REFERENCES person INITIALLY DEFERRED)
	PARTITION BY LIST (person);
CREATE TABLE visit_1 PARTITION OF visit FOR VALUES IN (1);
CREATE TABLE visit_2 PARTITION OF visit DEFAULT;
CREATE TABLE history (who text, person int DEFAULT 1 REFERENCES person INITIALLY DEFERRED);
CREATE FUNCTION remember() RETURNS trigger LANGUAGE plpgsql
	AS 'BEGIN INSERT INTO history VALUES (current_user); RETURN NULL; END';
CREATE CONSTRAINT TRIGGER remember AFTER UPDATE ON purchase INITIALLY DEFERRED
	FOR EACH ROW EXECUTE FUNCTION remember();
RESET ROLE;
SELECT converge.replicate(t) FROM unnest('{person,purchase,visit}'::regclass[]) t;
SQL
$g->pause;
$one->sql(q{INSERT INTO person VALUES (1, 'ann')});
$two->sql(
	q{INSERT INTO person VALUES (2, 'ann'); INSERT INTO purchase VALUES (2, 2);
	INSERT INTO visit VALUES (2)});
$g->resume;
$g->wait_converged;

my $unite = q{SELECT converge.unite('public.person', '{"id": 2}')};
is($one->sql("BEGIN; SET search_path = clerk; $unite; SELECT who FROM public.history; ROLLBACK"),
	"2\nshop", "a superuser's repair fires its deferred triggers as the owner, with that path");
for my $case ([ 'clerk', 'public' ], [ 'clerk, public', 'clerk' ])
{
	is( $one->sql(
			"BEGIN; ALTER ROLE shop SET search_path = $case->[0]; SET search_path = public; $unite;
			SELECT who FROM $case->[1].history; ROLLBACK"),
		"2\nshop",
		"a superuser's own path counts only if the owner's lacks the table: $case->[0]");
}
is( $one->sql(
		"BEGIN; ALTER ROLE shop SET search_path = clerk; $unite; TABLE clerk.history; ROLLBACK"),
	"2\nshop",
	'a path that is stored for the owner is used');
is($one->sql("BEGIN; SET ROLE clerk; $unite; TABLE clerk.history; ROLLBACK"),
	"2\nshop", 'a member of the owning role keeps the path of the session');
$one->fails_ok("BEGIN; ALTER TABLE purchase OWNER TO boss; $unite",
	'42P01', qr/"history"/, "a superuser's table searches no schema that is open to all");

my $pending = 'BEGIN; SET CONSTRAINTS ALL DEFERRED; INSERT INTO purchase VALUES (8, 9)';
my $restore = q{SELECT converge.restore('person', '{"id": 2}', '{"mail": "anna"}')};
my $late_parent = 'INSERT INTO purchase VALUES (9, 9); INSERT INTO person VALUES (9);
	SET CONSTRAINTS ALL IMMEDIATE; ROLLBACK';
$one->runs_ok("$pending; $restore; $late_parent", 'pending checks outlast a repair');
$one->fails_ok("$pending; $restore; COMMIT", '23503', qr/purchase/, 'pending checks run at commit');
$one->runs_ok("BEGIN; SET CONSTRAINTS $_ DEFERRED; $unite; $late_parent",
	"SET CONSTRAINTS $_ outlasts a repair")
  for qw(ALL purchase_person_fkey);
$one->runs_ok(
	"$pending; INSERT INTO person VALUES (9); $unite; ROLLBACK",
	'a repair works on a table with pending checks');
$one->fails_ok(
	"$pending; $unite",
	'23503',
	qr/SET ROLE shop/,
	'a check that cannot wait has a hint');
$one->fails_ok(
	"BEGIN; SAVEPOINT s; SET CONSTRAINTS ALL DEFERRED; ROLLBACK TO s; $unite; $late_parent",
	'23503', qr/purchase/, 'a SET CONSTRAINTS that was rolled back does not return');
$one->fails_ok("BEGIN; SET CONSTRAINTS ALL IMMEDIATE; $unite; INSERT INTO visit VALUES (9)",
	'23503', qr/visit/, 'immediate constraints stay immediate');

my $defer = 'SET CONSTRAINTS purchase_person_fkey DEFERRED';
my $hasten = 'SET CONSTRAINTS purchase_person_fkey IMMEDIATE';
$one->runs_ok("BEGIN; $_; $unite; $late_parent", "a repair leaves the key deferred after: $_")
  for "$hasten; SAVEPOINT s; $defer; RELEASE s", "$defer; SAVEPOINT s; $hasten; ROLLBACK TO s",
  "$defer; SAVEPOINT s; SAVEPOINT t; SET CONSTRAINTS ALL IMMEDIATE; RELEASE t; ROLLBACK TO s";

my $used = '(SELECT sum(used_bytes) FROM pg_backend_memory_contexts)';
for my $body ("$defer; $hasten", 'SET CONSTRAINTS ALL DEFERRED')
{
	for my $handler ('', 'EXCEPTION WHEN foreign_key_violation THEN NULL;')
	{
		my $loop = "DO 'BEGIN FOR i IN 1..10000 LOOP BEGIN $body; $handler END; END LOOP; END'";
		my @bytes = split /\n/, $one->sql("BEGIN; $loop; SELECT $used; $loop; SELECT $used; END");
		cmp_ok($bytes[1] - $bytes[0], '<', 100_000, "no memory is kept for each $body $handler");
	}
}

$one->runs_ok(
	"BEGIN; SET CONSTRAINTS purchase_person_fkey DEFERRED; SET search_path = ''; $unite;
	RESET search_path; $late_parent", 'a name in SET CONSTRAINTS goes by the path of its time');
is( $one->sql(
		"BEGIN; UPDATE purchase SET id = 3; $restore; SELECT count(*) FROM history; ROLLBACK") =~
	  s/.*\n//sr,
	0,
	'a pending trigger does not fire in a repair');
is( $one->sql(
		qq{BEGIN; CREATE SCHEMA audit; CREATE TABLE audit.history
		(id serial PRIMARY KEY, first int DEFAULT 1 REFERENCES audit.history INITIALLY DEFERRED);
	CREATE OR REPLACE FUNCTION remember() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS
		'BEGIN INSERT INTO audit.history DEFAULT VALUES; RETURN NULL;
		EXCEPTION WHEN OTHERS THEN RETURN NULL; END';
	ALTER FUNCTION remember OWNER TO boss; INSERT INTO audit.history DEFAULT VALUES;
	SET ROLE clerk; $unite; RESET ROLE; SELECT count(*) FROM audit.history; ROLLBACK}),
	"2\n2",
	'a trigger can write to a private table that has a pending check');

my $scratch = q{BEGIN; CREATE OR REPLACE FUNCTION remember() RETURNS trigger LANGUAGE plpgsql
	AS 'BEGIN CREATE TEMP TABLE scratch (); RETURN NULL; END'};
$one->fails_ok("$scratch; $unite", '42501', qr/SET ROLE shop/, 'a restriction has a hint');
$one->runs_ok("$scratch; SET ROLE shop; $unite; SET CONSTRAINTS ALL IMMEDIATE; ROLLBACK",
	'following the hint helps');

is($two->sql(q{SELECT converge.end_quarantined() FROM converge.unite_always('person')}),
	0, 'a standing rule searches only trusted schemas');
ok($two->server->wait_for_log(qr/could not remove a quarantined.*\n.*does not search schema/),
	'the log says why a standing rule fails');

done_testing();
