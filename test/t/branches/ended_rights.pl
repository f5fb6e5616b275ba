# A right ends while a shop has unsent writes, and a full shop becomes a branch.
use strict;
use warnings;
use Branches;
use IPC::Run ();
use Test::More;
use Time::HiRes ();

my $chain = Branches->new(
	q{CREATE TABLE sale (id int PRIMARY KEY, shop int NOT NULL, item text);
	CREATE TABLE customer (id int PRIMARY KEY, name text);
	CREATE TABLE wage (id int PRIMARY KEY, who text);
	CREATE TABLE seat (id int PRIMARY KEY, free converge.bcounter);
	INSERT INTO sale VALUES (1, 7, 'old'), (2, 8, 'YORK_ONLY'), (3, 9, 'bath');
	INSERT INTO customer VALUES (1, 'ann'), (2, 'bob');
	INSERT INTO wage VALUES (1, 'YORK_ONLY');
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop');
	SELECT converge.set_branch_access('customer', 'all', 'all', deletes => true)});
my $office = $chain->node('office');
my $leeds = $chain->open_branch(leeds => 7, 9);
my $sales = q{SELECT string_agg(item, ' ' ORDER BY id) FROM sale};
my $losses = q{SELECT string_agg(concat_ws(' ', "table", key ->> 'id', lost ->> 'name',
	lost ->> 'item'), ', ' ORDER BY "table"::text, key ->> 'id') FROM converge.losses
	WHERE kind = 'refused'};

$office->fails_ok(
	q{SELECT converge.reinitialize_branches('{Leeds}')},
	'42704',
	qr/"Leeds" does not exist/,
	'an unknown name is refused');
$office->fails_ok(q{SELECT converge.reinitialize_branches('{NULL}')},
	'22004', qr/null/, 'and a null');
$office->as_owner->fails_ok(
	'SELECT converge.reinitialize_branches()', '42501',
	qr/permission/, 'the call is for superusers');
$leeds->fails_ok('SELECT converge.reinitialize_branches()', '42501', qr/branch/, 'and for offices');

$chain->sync;
$office->pause('leeds');
$leeds->sql($_)
  for q{INSERT INTO sale VALUES (10, 7, 'before')},
  q{BEGIN; INSERT INTO sale VALUES (11, 7, 'beside');
	INSERT INTO customer VALUES (3, 'cat'); COMMIT},
  q{UPDATE customer SET name = 'Ann' WHERE id = 1}, 'DELETE FROM customer WHERE id = 2',
  q{INSERT INTO sale VALUES (12, 9, 'taken')}, 'DELETE FROM sale WHERE id = 1',
  q{INSERT INTO sale SELECT i, 7, NULL FROM generate_series(1000, 30000) i};
$office->as_owner->sql(q{SELECT converge.set_branch_access('customer', 'all')});
$office->sql(q{SELECT converge.add_branch('leeds', '{7}')});
$office->resume('leeds');
like(
	$chain->await_finding($_, 'branch_write_refused'),
	qr/reinitialize_branches\('\{leeds\}'\)/,
	"check() names the shop and the cure on $_") for qw(office leeds);

# The shop sells throughout, and none of its transactions fails.
my $script = PostgreSQL::Test::Utils::tempdir() . '/sell.sql';
$leeds->sql('SET converge.replicate_ddl = off; CREATE SEQUENCE till START 100000');
PostgreSQL::Test::Utils::append_to_file($script, "INSERT INTO sale VALUES (nextval('till'), 7)\n");
my $load = IPC::Run::start([ qw(pgbench -n -c 2 -R 200 -T 4 -f), $script, $leeds->connstr ],
	'>', \my $out, '2>', \my $error);
$leeds->wait_for('SELECT count(*) > 0 FROM sale WHERE id >= 100000');
$office->sql(q{SELECT converge.reinitialize_branches('{leeds,leeds}')});
$office->wait_synced;
is( $office->sql($sales),
	'YORK_ONLY bath before beside',
	'wait_for_sync() waits for what is handed in');
ok($load->finish && $out =~ /failed transactions: 0 /, 'no writer fails') or diag $out, $error;
$chain->await_reinitialized;
my $count = 'SELECT count(*) FROM sale WHERE shop = 7';
is($office->sql($count), 29003 + ($out =~ /processed: (\d+)/)[0],
	'the office has all other writes');
is($leeds->sql($count), $office->sql($count), 'and so has the shop');
is( $leeds->sql($losses),
	'customer 1 Ann, customer 2, customer 3 cat, sale 12 taken',
	'the writes under the ended rights are losses');
is($leeds->sql(q{SELECT string_agg(name, ' ' ORDER BY id) FROM customer}),
	'ann bob', 'and the rows are the office\'s');
$chain->is_well_ok('office', 'leeds');

# A crash at any moment, and more reinitializations than a branch may have new ids otherwise.
for my $i (0 .. 5)
{
	$office->pause('leeds');
	$leeds->sql("INSERT INTO sale VALUES (20 + $i, 7, 'c$i')");
	$office->sql('SELECT converge.reinitialize_branches()');
	Time::HiRes::sleep($i * 0.3);
	$leeds->server->stop('immediate');
	$leeds->start;
	$office->resume('leeds');
	$chain->await_reinitialized;
}
is($office->sql($sales), 'YORK_ONLY bath before beside c0 c1 c2 c3 c4 c5', 'a crash loses no sale');
like($leeds->sql($losses), qr/^customer 1 Ann/, 'earlier losses stay');

# --- a full shop ---
my $bath = $chain->open_full_shop('bath');
$chain->sync;
$office->fails_ok(
	q{SELECT converge.add_branch('office', '{1}')},
	'55000',
	qr/cannot make node "office" a branch/,
	'an office stays one');
$office->sql(q{SELECT converge.set_voters('{bath}')});
$office->fails_ok(q{SELECT converge.add_branch('bath', '{9}')},
	'55000', qr/is a voter/, 'a voter is refused');
$office->sql(q{SELECT converge.set_voters('{office}')});
$bath->sql(q{INSERT INTO seat VALUES (1, converge.bcounter_plus('0', 5))});
$chain->sync;
$office->fails_ok(
	q{SELECT converge.add_branch('bath', '{9}')},
	'55000',
	qr/cannot make/,
	'a shop that holds rights of a bounded counter is refused');
$bath->sql('DELETE FROM seat');
$chain->sync;
$bath->server->stop;
$office->wait_for(q{SELECT count(*) FROM pg_stat_activity WHERE usename = 'bath'}, 0);
$office->fails_ok(
	q{SELECT converge.add_branch('bath', '{9}')},
	'55000',
	qr/cannot make/,
	'and so is one that is offline');
$bath->start;
$chain->sync;

$office->pause('bath');
$bath->pause('office');
$office->sql(q{UPDATE sale SET item = item || '!' WHERE id IN (2, 3)});
$bath->sql(q{UPDATE sale SET item = item || '?' WHERE id IN (2, 3)});
$_->[0]->resume($_->[1]) for [ $office, 'bath' ], [ $bath, 'office' ];
$chain->sync;
$office->pause('bath');
$bath->sql(q{INSERT INTO sale VALUES (50, 9, 'unsent'); INSERT INTO customer VALUES (4, 'dan')});
$office->sql(q{SELECT converge.add_branch('bath', '{9}')});
$chain->list_shops(bath => 'branch');
$bath->wait_for(q{SELECT replica_id <> 'bath' FROM converge.node_info()});
$office->resume('bath');
$chain->await_reinitialized;
is($bath->sql($sales), 'bath? unsent', 'a full shop becomes a branch');
is($office->sql('SELECT item FROM sale WHERE id = 50'), 'unsent', 'with its unsent sales');
is($bath->sql($losses), 'customer 4 dan', 'and its other unsent writes on record');
is($bath->sql(q{SELECT string_agg(DISTINCT key ->> 'id', ' ') FROM converge.conflicts}),
	3, 'it keeps only the conflicts of its own rows');
is( $bath->sql(
		q{SELECT count(*) FROM pg_class c WHERE relkind = 'r'
		AND relnamespace IN ('converge'::regnamespace, 'public'::regnamespace)
		AND query_to_xml(format('SELECT r::text FROM %s r', c.oid::regclass), true, true, '')::text
			~ ('YORK_ONLY|' || encode('YORK_ONLY', 'hex'))}),
	0,
	'no table has a row of another shop');
$bath->fails_ok(q{INSERT INTO sale VALUES (51, 8)}, '42501', qr/branch/, 'it writes only its own');

# --- the last replica id ---
$office->sql(
	q{INSERT INTO converge.origins SELECT 2000 + i, 'gone~' || i, 0
	FROM generate_series(1, 1023 - (SELECT count(*) FROM converge.origins)) i});
$office->server->restart;
$office->wait_ready;
$office->fails_ok(
	'SELECT converge.reinitialize_branches()',
	'54000',
	qr/takes 2 of the group's 1024 replica ids, and 1 are left/,
	'two branches need two ids');
$office->fails_ok(q{SELECT converge.recover_from('bath')},
	'54000', qr/1 are left/, 'a recovery needs one for each branch, named or not');
$office->runs_ok(q{SELECT converge.reinitialize_branches('{bath}')}, 'one branch needs one');

done_testing();
