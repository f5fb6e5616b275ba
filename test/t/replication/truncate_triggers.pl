# A TRUNCATE does the same on all nodes, whatever other triggers do and whichever of ours are
# disabled.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], local_ddl => 1);
my ($a, $b) = $g->nodes;
$g->all(<<'SQL');
CREATE TABLE audit (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), what text);
CREATE TABLE t (id int PRIMARY KEY);
CREATE TABLE u (id int PRIMARY KEY);
CREATE FUNCTION note() RETURNS trigger
	LANGUAGE plpgsql AS 'BEGIN INSERT INTO audit (what) VALUES (TG_WHEN); RETURN NULL; END';
CREATE TRIGGER note BEFORE TRUNCATE ON t EXECUTE FUNCTION note();
CREATE TRIGGER note AFTER TRUNCATE ON u EXECUTE FUNCTION note();
CREATE TABLE m (id int PRIMARY KEY) PARTITION BY RANGE (id);
CREATE TABLE m1 PARTITION OF m DEFAULT;
SQL
$g->replicate(qw(audit t u m));

# --- a trigger writes to a table that the same statement empties ---------------------------
my $notes = q{SELECT string_agg(what, ' ' ORDER BY what) FROM audit};
$a->fails_ok(
	'TRUNCATE audit, t',
	'55006',
	qr/cannot write to replicated table "audit" while it is being truncated/,
	'a trigger cannot write to a table whose TRUNCATE is captured already');
$a->sql(
	q{DO $$ BEGIN BEGIN TRUNCATE audit, t; EXCEPTION WHEN object_in_use THEN END;
		INSERT INTO audit (what) VALUES ('refused'); END $$}
);
is($a->sql($notes), 'refused', 'the table takes rows again after the refused TRUNCATE');
$a->sql('TRUNCATE t, audit');
$g->converged_ok('with triggers in the order that the hint advises', 'audit');
$a->sql(
	"BEGIN; TRUNCATE audit, u; TRUNCATE audit, u; TRUNCATE t; SAVEPOINT s; TRUNCATE audit;
	ROLLBACK TO s; INSERT INTO audit (what) VALUES ('later'); COMMIT"
);
$g->converged_ok('a trigger writes when the table is empty', 'audit');
is($b->sql($notes), 'AFTER BEFORE later', 'rows that triggers write to the emptied table stay');
$a->sql(
	q{CREATE OR REPLACE FUNCTION note() RETURNS trigger
		LANGUAGE plpgsql AS 'BEGIN DELETE FROM audit; RETURN NULL; END'; TRUNCATE audit, t}
);
$g->converged_ok('a trigger may delete what goes anyway', 'audit');

# --- DISABLE TRIGGER reaches the row triggers of partitions, and no others -------------------
$a->set('converge.always_capture', 'off');
$a->sql('INSERT INTO m VALUES (1), (2)');
$g->converged_ok('rows in a partition', 'm');
$a->sql(
	'ALTER TABLE m DISABLE TRIGGER USER; TRUNCATE m; ALTER TABLE m ENABLE TRIGGER USER;
	INSERT INTO m VALUES (3)'
);
$a->wait_synced;
is($b->sql('SELECT count(*) FROM m'),
	3, 'with triggers disabled, TRUNCATE stays on its node as other changes do');
$a->sql('ALTER TABLE m1 DISABLE TRIGGER USER');
like(
	($a->try('ALTER TABLE m ENABLE TRIGGER USER'))[2],
	qr/WARNING: .*changes to table "m1" are not replicated/,
	'a partition that is left disabled is named');

done_testing();
