# Labels on the tables of real applications: counters, row security, upserts, triggers, large moves.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TYPE kind AS ENUM ('a', 'b');
	CREATE DOMAIN code AS varchar(20);
	CREATE TABLE sale (id uuid PRIMARY KEY, shop smallint NOT NULL, kind kind NOT NULL, code code,
		UNIQUE (kind, code));
	CREATE TABLE line (id int PRIMARY KEY, sale uuid NOT NULL REFERENCES sale ON UPDATE CASCADE,
		n converge.counter NOT NULL DEFAULT 0, twice int GENERATED ALWAYS AS (id * 2) STORED,
		place int UNIQUE DEFERRABLE, body text);
	CREATE TABLE tag (id int PRIMARY KEY, kind kind, code text, likes converge.pncounter,
		FOREIGN KEY (code, kind) REFERENCES sale (code, kind));
	CREATE TABLE event (sale uuid REFERENCES sale ON UPDATE CASCADE, shop int);
	CREATE FUNCTION log() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$
	BEGIN
		INSERT INTO event VALUES (NEW.id, NEW.shop);
		BEGIN
			INSERT INTO event VALUES (NEW.id, -1);
			RAISE 'undone';
		EXCEPTION WHEN raise_exception THEN
		END;
		RETURN NULL;
	END $$;
	CREATE TRIGGER log AFTER UPDATE OF shop ON sale FOR EACH ROW EXECUTE FUNCTION log();
	CREATE RULE frozen AS ON UPDATE TO event DO INSTEAD NOTHING;
	CREATE FUNCTION u(int) RETURNS uuid LANGUAGE sql IMMUTABLE RETURN md5($1::text)::uuid;
	SELECT converge.move_state('tag', 'column');
	INSERT INTO sale VALUES (u(1), 7, 'a', 'x'), (u(2), 7, 'b', 'x');
	INSERT INTO line (id, sale, n, place, body) SELECT 1, u(1), 5, 1, string_agg(md5(i::text), '')
		FROM generate_series(1, 1000) i;
	INSERT INTO tag VALUES (1, 'a', 'x', 3), (2, 'b', 'x', 4)});
my $office = $chain->node('office');
my $owner = $office->as_owner;
my ($leeds, $york) = map { $chain->open_branch(@$_) } [ leeds => 7 ], [ york => 8 ];

# a superuser's call counts as the owner's
$office->sql(
	q{SELECT converge.set_branch_access('sale', 'own', 'own', 'shop');
	SELECT converge.set_branch_access(t, 'own', 'own', through => 'sale')
		FROM unnest('{line, tag, event}'::regclass[]) t});
$chain->sync;
$_->sql('CREATE ROLE clerk') for $office, $leeds, $york;

# Returns the ids and labels of some rows on a node.
sub labels
{
	my ($node, $from) = @_;
	return $node->sql("SELECT string_agg(id || _branch, ' ' ORDER BY id) FROM $from");
}

is( $leeds->sql(q{BEGIN; INSERT INTO line (id, sale) VALUES (9, u(1)) RETURNING _branch; ROLLBACK}),
	'{7}', 'the shops get the triggers');
$leeds->sql('UPDATE line SET n = n + 2; UPDATE tag SET likes = likes + 1');
$chain->sync;
$owner->sql(
	q{GRANT UPDATE (shop) ON sale TO clerk; GRANT INSERT (id, sale) ON line TO clerk;
	ALTER TABLE line ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
	CREATE POLICY adds ON line FOR INSERT WITH CHECK (true)});
$office->sql(
	'SET ROLE clerk; INSERT INTO line (id, sale) VALUES (2, u(2)); UPDATE sale SET shop = 8');
$chain->sync;
my $values = q{SELECT string_agg(concat_ws(':', id, n, twice, length(body)), ' ' ORDER BY id),
	(SELECT string_agg(likes::bigint::text, ' ' ORDER BY id) FROM tag),
	(SELECT string_agg(shop || _branch, ' ') FROM event) FROM line};
is($_->sql($values), '1:7:2:32000 2:0:4|4 5|8{8} 8{8}', 'children move whole, whoever moves them')
  for $office, $york;
is($leeds->sql($values), '||', 'and leave');

$owner->sql(
	q{ALTER TABLE line NO FORCE ROW LEVEL SECURITY; DROP RULE frozen ON event;
	INSERT INTO sale VALUES (u(2), 7, 'b') ON CONFLICT (id) DO UPDATE SET shop = excluded.shop;
	INSERT INTO line (id, sale) VALUES (1, u(2)), (3, u(1))
		ON CONFLICT (id) DO UPDATE SET sale = excluded.sale, _branch = excluded._branch;
	MERGE INTO line l USING (VALUES (2), (4)) v (id) ON l.id = v.id
		WHEN MATCHED THEN UPDATE SET sale = u(1)
		WHEN NOT MATCHED THEN INSERT (id, sale) VALUES (v.id, u(2))});
is(labels($office, 'line') . labels($office, 'tag'), '1{7} 2{8} 3{8} 4{7}1{8} 2{7}', 'upserts');
$owner->sql(
	q{BEGIN; SET CONSTRAINTS ALL DEFERRED; UPDATE line SET place = 1 WHERE id = 2;
	UPDATE sale SET shop = 9, id = u(3) WHERE id = u(1); UPDATE line SET place = 2 WHERE id = 1;
	COMMIT});
is(labels($office, 'line'), '1{7} 2{9} 3{9} 4{7}', 'a parent gets another id and shop at once');
$owner->fails_ok(
	q{BEGIN; SET CONSTRAINTS ALL DEFERRED; UPDATE line SET place = 1 WHERE id = 1;
	UPDATE sale SET shop = 8 WHERE id = u(2); COMMIT},
	'23505', qr/place/, 'a deferred check of a child outlasts its move');

# more parents than fit into memory, and children without an index
$owner->sql(
	q{ALTER TABLE sale DISABLE TRIGGER log;
	INSERT INTO sale SELECT u(i), 7, 'a' FROM generate_series(100, 5099) i;
	INSERT INTO line (id, sale) SELECT i, u(i) FROM generate_series(100, 5099) i});
is( $owner->sql(
		q{BEGIN; SET LOCAL work_mem = '64kB'; SAVEPOINT s;
		SELECT seq_scan AS before FROM pg_stat_xact_user_tables WHERE relname = 'line' \gset
		UPDATE sale SET shop = 8 WHERE code IS NULL AND kind = 'a';
		SELECT seq_scan - :before FROM pg_stat_xact_user_tables WHERE relname = 'line'; COMMIT}),
	1,
	'a large move reads the children once');
$chain->sync;
is($york->sql('SELECT count(*) FROM line'), 5000, 'and takes them all along');

# a trigger of somebody who may not read the parent
$owner->sql('GRANT CREATE ON SCHEMA public TO clerk');
$office->fails_ok(
	q{SET ROLE clerk; CREATE TEMP TABLE spy (sale uuid, _branch text COLLATE "POSIX");
	CREATE TRIGGER "~branch" BEFORE INSERT ON spy FOR EACH ROW EXECUTE FUNCTION
		converge.label_row('through', 'public', 'sale', 'code', 'on', 'sale', 'id');
	INSERT INTO spy VALUES (u(2))}, '42501', qr/permission denied for table sale/,
	'a label reads no more than its owner may');
$office->fails_ok(
	q{CREATE TEMP TABLE t (a int);
	CREATE TRIGGER t AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION converge.label_row();
	INSERT INTO t VALUES (1)}, '39P01', qr/before the write/, 'its function needs its trigger');
$chain->is_well_ok(qw(office leeds york));

done_testing();
