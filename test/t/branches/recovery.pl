# One call brings the migrations, terms and rows of a restored office back from the named shops.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE article (id serial PRIMARY KEY, name text UNIQUE, sold int NOT NULL DEFAULT 0);
	CREATE TABLE sale (id bigserial, shop int NOT NULL, article int REFERENCES article,
		PRIMARY KEY (shop, id));
	CREATE TABLE salary (id int PRIMARY KEY);
	SELECT converge.set_branch_access('article', 'all');
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop');
	SELECT converge.set_branch_access('salary', 'none');
	INSERT INTO article (name) VALUES ('tea'), ('jam'); INSERT INTO salary VALUES (1)});
my $office = $chain->node('office');
my $app = $office->as_owner;
my ($leeds, $york) = map { $chain->open_branch(@$_) } [ leeds => 7 ], [ york => 8 ];
$_->set('converge.tombstone_retention', '1h') for $office, $leeds, $york;

sub sell
{
	my ($shop, $name) = @_;
	return $shop->sql(
		"INSERT INTO sale (shop, article)
		SELECT converge.branch_value()::int, id FROM article WHERE name = '$name'");
}

sub plan_of
{
	return $office->sql(
		"SELECT concat_ws(' ', kind, \"table\", command, rows, nullif(stops, false))
		FROM converge.recovery_plan('$_[0]') ORDER BY step");
}

sub names { return $_[0]->sql(q{SELECT string_agg(name, ' ' ORDER BY name) FROM article}) }

sub losses
{
	return $_[0]->sql(
		q{SELECT "table", kind, acknowledged, lost ? 'until', lost ->> 'name' FROM converge.losses
		WHERE kind <> 'returned' ORDER BY "table"::text, kind});
}

# --- refusals ---
for my $call (q{recover_from('leeds')}, q{recovery_plan('leeds')})
{
	$app->fails_ok("SELECT converge.$call", '42501', qr/permission denied/, "the owner: $call");
	$leeds->fails_ok("SELECT converge.$call", '42501', qr/branch/, "a branch: $call");
}
$office->fails_ok("SELECT converge.$_->[0]", $_->[1], $_->[2], "$_->[0] is refused")
  for [ q{recover_from('leeds', 'hull')}, '42704', qr/"hull" does not exist/ ],
  [ q{recovery_plan('office')}, '42704', qr/"office" does not exist/ ],
  [ q{recover_from('leeds', NULL)}, '22004', qr/nulls/ ],
  [ q{recover_from(VARIADIC NULL::text[])}, '22004', qr/null/ ],
  [ q{recovery_plan(NULL)}, '22004', qr/null/ ],
  [ q{recover_from(VARIADIC '{}'::text[])}, '22023', qr/no branch is named/ ];
is(plan_of('leeds'), '', 'a shop that is linked has nothing to offer');

# --- the office has worked since its dump ---
sell($_, 'tea') for $leeds, $york;
$chain->sync;
$chain->dump_office;
my $start = 'CREATE OR REPLACE VIEW takings AS SELECT count(*) FROM sale';
$app->sql($_)
  for $start, $start,
  q{BEGIN; ALTER TABLE sale ADD status text; UPDATE sale SET status = 'open';
	ALTER TABLE sale ALTER status SET NOT NULL, ALTER status SET DEFAULT 'new'; COMMIT},
  q{CREATE TABLE clerk (id serial PRIMARY KEY, name text); INSERT INTO clerk (name) VALUES ('ann');
	SELECT converge.set_branch_access('clerk', 'all')},
  'ALTER TABLE salary ADD token uuid DEFAULT gen_random_uuid()',
  q{SELECT converge.set_strategy('article', 'sold', 'counter')},
  q{INSERT INTO article (name) SELECT 'mug' || i FROM generate_series(1, 2) i;
	DELETE FROM article WHERE name = 'jam'; UPDATE article SET sold = 5 WHERE name = 'tea'};
$office->sql(q{SELECT converge.add_branch('york', '{8,9}')});
$chain->sync;
$leeds->sql(q{UPDATE sale SET status = 'paid'});
sell($_, 'mug1') for $leeds, $york;
$chain->sync;
$chain->restore_dump;
like(
	$chain->await_finding(office => 'branch_ahead'),
	qr/^(?:-- )?SELECT converge.recover_from\('leeds'\);/m,
	'check() has the call');
is(plan_of('leeds') . "\n", <<"END", 'the plan has all that the shop would bring back');
command public.sale $start
command public.sale $start
command public.sale ALTER TABLE sale ADD status text
command public.sale ALTER TABLE sale ALTER status SET NOT NULL, ALTER status SET DEFAULT 'new'
command public.clerk CREATE TABLE clerk (id serial PRIMARY KEY, name text)
call public.clerk SELECT converge.set_branch_access('public.clerk', 'all', 'none', NULL, false)
command public.salary ALTER TABLE salary ADD token uuid DEFAULT gen_random_uuid()
call SELECT converge.add_branch('york', '{8,9}')
call public.article SELECT converge.set_strategy('public.article', 'sold', 'counter')
rows public.article 3
deletes public.article 1
rows public.clerk 1
rows public.sale 2
END
is($office->sql(q{SELECT to_regclass('clerk')}), '', 'the plan has changed nothing');

$office->sql(q{SELECT converge.recover_from('leeds')});
$chain->await_reinitialized;
is(names($_), 'mug1 mug2 tea', 'the articles are back on ' . $_->name) for $office, $leeds, $york;
is( $office->sql('SELECT shop, status FROM sale ORDER BY 1, 2'),
	"7|new\n7|paid\n8|new\n8|open",
	"each sale is there once, with the backfill or the shop's later value");
is( $office->sql(
		q{SELECT owns FROM converge.branches WHERE node_name = 'york';
		SELECT strategy FROM converge.strategies WHERE column_name = 'sold';
		SELECT sum(sold) FROM article; SELECT count(token) FROM salary; TABLE takings}),
	"{8,9}\ncounter\n5\n1\n4",
	'terms, strategies, hidden defaults and views are back');
is( losses($office),
	"article|deleted|t|f|jam\nsalary|unrecovered|f|t|",
	'the office records the lost delete, and the table that no shop has');
is( $office->sql(
		q{SELECT code, subject FROM converge.diagnostics WHERE level = 'warn'
		AND subject ~ 'salary|article' AND code ~ 'lost|unrecovered'}),
	'writes_unrecovered|table salary',
	'check() warns of that table');
is(losses($_), '', 'nothing is lost at ' . $_->name) for $leeds, $york;
$app->sql(q{INSERT INTO article (name) VALUES ('pot'); INSERT INTO clerk (name) VALUES ('bob')});
$chain->sync;
is($york->sql('SELECT count(*) FROM clerk'), 2, 'the sequences have passed the lost ids');
$leeds->fails_ok(
	q{INSERT INTO article (name) VALUES ('x')},
	'42501',
	qr/permission denied/,
	'a named shop has only its terms afterwards');
$chain->is_well_ok(qw(office leeds york));

# --- a base backup; the shop that has the latest changes is not named at first ---
$chain->back_up('office');
$chain->sync;
$app->sql(q{INSERT INTO article (name) VALUES ('cup')});
$chain->sync;
$leeds->server->stop;
$app->sql(q{ALTER TABLE article ADD price int; INSERT INTO article VALUES (DEFAULT, 'pan', 0, 3)});
$chain->sync;
$chain->restore('office', 'unnoticed');
$office->sql(q{SELECT converge.recover_from('leeds')});
like(
	$chain->await_finding(office => 'recovery_waiting'),
	qr/^Start the branch/,
	'the office says that a named shop is silent');
$office->fails_ok(
	q{SELECT converge.recovery_plan('leeds')},
	'55000',
	qr/has not called/,
	'a closed shop has no plan');
$office->server->stop('immediate');
$_->start for $office, $leeds;
$office->wait_for(q{SELECT state FROM converge.branches WHERE node_name = 'leeds'}, 'active');
is(names($office), 'cup mug1 mug2 pot tea', 'the recovery has survived a crash');
like($chain->await_finding(office => 'branch_has_lost_commands'),
	qr/recover_from\('york'\)/, 'a shop with a further migration waits');
my $replica_id = 'SELECT replica_id FROM converge.node_info()';
my $id = $leeds->sql($replica_id);
$office->sql(q{SELECT converge.recover_from('york')});
$chain->await_reinitialized;
is($leeds->sql('SELECT name, price FROM article WHERE price > 0'),
	'pan|3', 'a later call brings that to the others');
is($leeds->sql($replica_id), $id, 'and does not reinitialize them twice');
$chain->is_well_ok(qw(office leeds york));

# --- the migration tool has run too early, a shop is newer than the backup, and one was removed ---
$chain->back_up('office');
$chain->sync;
my $hull = $chain->open_branch(hull => 5);
sell($hull, 'tea');
$chain->sync;
$office->sql(q{SELECT converge.expel_peer('york')});
$york->server->stop;
$app->sql($_)
  for 'ALTER TABLE clerk ADD pin int', 'ALTER TABLE clerk ADD badge int', 'DELETE FROM clerk';
$chain->sync;
$leeds->wait_for(q{SELECT forgotten FROM converge.members WHERE node_name = 'york'});
$chain->restore('office');
$office->sql('CREATE ROLE hull LOGIN');
$chain->list_shops;
$app->sql(q{ALTER TABLE clerk ADD pin int; UPDATE clerk SET name = 'Ann' WHERE name = 'ann'});
$office->fails_ok(
	q{SELECT converge.recover_from('hull')},
	'42704',
	qr/newer than the backup/,
	'a new shop cannot be named alone');
like(plan_of('leeds'), qr/^removal SELECT converge.expel_peer\('york'\)/, 'removals come first');
$office->sql(q{SELECT converge.recover_from('leeds', 'hull')});
$office->wait_for(
	q{SELECT string_agg(node_name || ' ' || state, ', ' ORDER BY node_name) FROM converge.branches},
	'hull active, leeds active, york removed');
$chain->list_shops(york => undef);
$chain->sync;
is( $office->sql('SELECT count(*) FROM sale WHERE shop = 5; SELECT count(pin + badge) FROM clerk'),
	"1\n0", 'the new shop is back, and the repeated migration has run once');
is($office->sql('SELECT name FROM clerk'), 'Ann', 'a lost delete holds, but for a later write');
is($leeds->sql(q{SELECT kept ->> 'name' FROM converge.losses WHERE kind = 'revived'}),
	'Ann', 'which is on record');
$chain->is_well_ok(qw(office leeds hull));

done_testing();
