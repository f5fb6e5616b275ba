# A recovery stops for a person before it harms rows that no shop can bring back.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (shop int, id int, cents int, old text, PRIMARY KEY (shop, id));
	CREATE TABLE salary (id int PRIMARY KEY, euros int);
	CREATE TABLE draft (id int PRIMARY KEY);
	CREATE TABLE customer (id int PRIMARY KEY, name text);
	CREATE TABLE basket (id int PRIMARY KEY, n int);
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop');
	SELECT converge.make_local('basket');
	INSERT INTO sale VALUES (0, 1, 0, 'a'), (7, 1, 0, 'b'), (8, 1, 0, 'c'), (9, 1, 0, NULL);
	INSERT INTO salary VALUES (1, 10); INSERT INTO draft VALUES (1);
	INSERT INTO customer VALUES (1, 'ann'), (2, 'confidential'); INSERT INTO basket VALUES (1, 1)});
my $office = $chain->node('office');
my $app = $office->as_owner;
my ($leeds, $york) = map { $chain->open_branch(@$_) } [ leeds => 7 ], [ york => 8 ];
my $hub = $chain->open_full_shop('depot');

# Waits for the stop with such a finding, and returns its query and its call of settle_migration().
sub await_stop
{
	my ($like) = @_;
	my $from = q{FROM converge.diagnostics WHERE code = 'recovery_waiting'};
	ok($office->happens("SELECT finding $from", $like), "the recovery stops: $like")
	  or BAIL_OUT($office->sql("SELECT finding, what_to_do $from"));
	my $text = $office->sql("SELECT what_to_do $from");
	return map { ($text =~ $_)[0] // '' } qr/^(SELECT \*.*?;) --/, qr/(SELECT converge.settle.*;)/;
}

$chain->sync;
$hub->server->stop;
$chain->back_up('office');
$office->sql('CREATE ROLE auditor');
$_->sql('CREATE ROLE auditor') for $leeds, $york;
$app->sql($_) for q{BEGIN; ALTER TABLE sale ADD status text; UPDATE sale SET status = 'open';
	ALTER TABLE sale ALTER status SET NOT NULL; COMMIT},
  'BEGIN; UPDATE sale SET cents = 1; ALTER TABLE sale ADD CHECK (cents > 0); COMMIT',
  'ALTER TABLE sale DROP old', 'DROP TABLE draft', 'GRANT SELECT ON salary TO auditor',
  q{DELETE FROM customer WHERE id = 2; SELECT converge.set_branch_access('customer', 'all')},
  q{SELECT converge.replicate('basket'); SELECT converge.set_branch_access('basket', 'all', 'all')};
$office->sql(q{SELECT converge.add_branch('leeds', '{7,9}')});
$leeds->wait_for('SELECT (SELECT count(*) FROM sale), (SELECT count(*) FROM basket)', '2|1');
$leeds->sql('UPDATE basket SET n = 2');
$york->wait_for('SELECT n FROM basket', 2);
$chain->restore('office');
is( $office->sql(
		q{SELECT string_agg(substring(command FROM
			'NOT NULL|DROP old|DROP TABLE|access\(.public.customer|replicate|add_branch'), ', '
			ORDER BY step) FROM converge.recovery_plan('leeds') WHERE stops}),
	"NOT NULL, DROP old, DROP TABLE, access('public.customer, replicate, add_branch",
	'the plan foresees the stops');
$office->sql(q{SELECT converge.recover_from('leeds')});

my ($query, $settle) = await_stop(qr/reject rows of table public.sale/);
is($office->sql($query), "0|1|0|a|\n9|1|0||", 'the query shows the rows that no shop may write');
is( $app->sql(q{SELECT what_to_do ~ 'NOT NULL' FROM converge.findings WHERE subject ~ '^recovery'}),
	'f', 'not everybody sees the command');
$app->sql(q{UPDATE sale SET status = 'filled' WHERE shop IN (0, 9)});

$office->wait_for(
	q{SELECT what_to_do ~ 'CHECK' FROM converge.diagnostics
	WHERE code = 'recovery_waiting'});
is($office->sql('SELECT shop FROM sale ORDER BY 1'), "0\n9", "the shops' rows wait for them");
$app->sql('UPDATE sale SET cents = 5');

($query, $settle) = await_stop(qr/drop values of table public.sale/);
is($office->sql($query), '0|1|5|a|filled', 'a null is not dropped');
unlike(($office->try($settle))[2], qr/WARNING/, 'the printed call knows the command');
$office->sql((await_stop(qr/drop values of table public.draft/))[1]);

await_stop(qr/command or call fails/);
like(
	$chain->await_finding(office => 'recovery_waiting'),
	qr/role "auditor" does not exist/,
	'a superuser sees the error');
$office->sql('CREATE ROLE auditor');

($query, $settle) = await_stop(qr/read rows of table public.customer/);
$app->sql('DELETE FROM customer WHERE id = 2');
$office->sql($settle);
await_stop(qr/replicate rows of table public.basket/);
$app->sql('DELETE FROM basket');
$office->sql((await_stop(qr/read rows of table public.sale/))[1]);
$office->wait_for(q{SELECT bool_and(state = 'active') FROM converge.branches});

my $all = 'SELECT * FROM sale ORDER BY 1; TABLE customer; TABLE basket';
is( $office->sql($all),
	"0|1|5|filled\n7|1|1|open\n8|1|1|open\n9|1|5|filled\n1|ann\n1|2",
	'all rows are back');
is( $office->sql(q{SELECT lost FROM converge.losses WHERE kind = 'column_dropped' ORDER BY 1}),
	qq({"id": 1, "old": "a", "shop": 0}\n{"id": 1, "old": "c", "shop": 8}),
	'the dropped values that no named shop reads are on record');
ok(!$chain->has_in_files($_, 'confidential'), "$_ has never had the deleted row")
  for qw(leeds york);

$hub->start;
$hub->sql('CREATE ROLE auditor');
$chain->sync;
is($hub->sql($all), $office->sql($all), 'a full shop that was closed follows the recovery');
$chain->is_well_ok(qw(office leeds york depot));

done_testing();
