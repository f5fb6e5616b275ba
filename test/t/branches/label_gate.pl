# Both promises of branches hold for labels: a shop that has tampered with its own terms and
# triggers gets no forged label past the office, and new terms give it nothing of the past.
use strict;
use warnings;
use Branches;
use Test::More;

my $uuid = 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11';
my $chain = Branches->new(
	q{CREATE TABLE transfer (id int PRIMARY KEY, shop int, to_shop int, note text);
	CREATE TABLE part (id int PRIMARY KEY, transfer int NOT NULL REFERENCES transfer, note text);
	CREATE TABLE memo (id int PRIMARY KEY, shop int, to_shop int, note text);
	CREATE TABLE card (id int PRIMARY KEY, shop uuid);
	SELECT converge.set_branch_access('transfer', 'own', 'own', 'shop', nulls => 'read',
		also_read_by => 'to_shop');
	SELECT converge.set_branch_access('part', 'own', 'own', through => 'transfer');
	SELECT converge.set_branch_access('memo', 'own', 'own', 'shop', nulls => 'none');
	INSERT INTO transfer VALUES (1, 8, 7, 'read by 7'), (2, NULL, NULL, 'common'),
		(3, 8, NULL, 'MARKER_of_8')});
my $office = $chain->node('office');
my $york = $chain->open_branch(york => 8);

# --- values ---
$office->fails_ok(
	q{SELECT converge.add_branch('bath', '{07}')},
	'22023',
	qr/would match no label/,
	'a value is spelled as in a label');
$office->fails_ok(q{SELECT converge.add_branch('bath', '{north}')},
	'22023', qr/can hold/, 'and fits a source');
$office->fails_ok(
	"BEGIN; SET ROLE $Converge::owner;
	SELECT converge.set_branch_access('card', 'own', by => 'shop', nulls => 'none');
	RESET ROLE; SELECT converge.add_branch('bath', '{\U$uuid\E}')",
	'22023', qr/which is "$uuid"/, 'also a uuid');
$office->fails_ok(
	"BEGIN; SET ROLE $Converge::owner; ALTER TABLE card ALTER shop SET NOT NULL;
	SELECT converge.set_branch_access('card', 'own', by => 'shop');
	RESET ROLE; SELECT converge.add_branch('bath', '{\U$uuid\E}'); SET ROLE $Converge::owner;
	SELECT converge.set_branch_access('card', 'own', by => 'shop', nulls => 'none')",
	'22023', qr/of branch "bath"/, 'and a value that was declared before the label');

# --- an honest shop is told why ---
my $leeds = $chain->open_branch(leeds => 7);
for (
	[ q{UPDATE transfer SET note = 'x' WHERE id = 1}, qr/belongs to 8/ ],
	[ 'INSERT INTO part VALUES (1, 2)', qr/has no value/ ])
{
	$leeds->as_owner->fails_ok($_->[0], '42501', $_->[1], "$_->[0] fails at the shop");
}

# --- the past ---
$leeds->server->stop;
$office->as_owner->sql($_)
  for q{INSERT INTO memo VALUES (1, NULL, NULL, 'MARKER_past'), (2, NULL, NULL, 'common')},
  'DELETE FROM memo WHERE id = 1',
  q{SELECT converge.set_branch_access('memo', 'own', 'own', 'shop', nulls => 'read')};
$leeds->start;
$chain->sync;
is($leeds->sql('SELECT note FROM memo'), 'common', 'a shop copies the rows that nulls gives it');
$office->as_owner->sql(
	q{SELECT converge.set_branch_access('memo', 'own', 'own', 'shop', nulls => 'none')});
$chain->sync;
is($leeds->sql('SELECT count(*) FROM memo'), 0, 'and loses them again');

# --- forgeries ---
# Makes a shop write as it likes, with any labels.
sub tamper
{
	my ($shop) = @_;
	return $shop->sql(
		"SET converge.always_capture = off; SET session_replication_role = replica;
		DELETE FROM converge.branch_values WHERE node_name = '${\ $shop->name }';
		UPDATE pg_trigger SET tgenabled = 'D' WHERE tgname = '~branch';
		UPDATE pg_class SET relchecks = 0 WHERE relname IN ('transfer', 'memo')");
}

my $content = 'TABLE transfer ORDER BY 1; TABLE part; TABLE memo';
my $before = $office->sql($content);
my %forgeries = (
	bath => q{INSERT INTO transfer VALUES (9, 8, NULL, 'x', '{8}')},
	hull => q{UPDATE transfer SET note = 'x' WHERE id = 1},
	ely => q{DELETE FROM transfer WHERE id = 2},
	wells => q{INSERT INTO memo VALUES (9, 7, 8, 'x', '{7,8}')},
	derby => q{INSERT INTO part VALUES (9, 3, 'x', '{}')},
	ripon => q{INSERT INTO part VALUES (9, 3, 'x', '{"7"}')});
for my $name (sort keys %forgeries)
{
	my $shop = $chain->open_branch($name => 7);
	tamper($shop);
	$shop->sql("SET session_replication_role = replica; $forgeries{$name}");
	ok( $office->happens(
			"SELECT count(*) FROM converge.stuck_entries
			WHERE peer = '$name' AND error LIKE '%is refused%only its own rows%'", '1'),
		"$forgeries{$name} is refused") or diag $office->sql('TABLE converge.stuck_entries');
	$shop->server->stop;
}
is($office->sql($content), $before, 'none of that is applied');

tamper($leeds);
$leeds->sql(
	q{SET session_replication_role = replica;
	INSERT INTO transfer VALUES (8, 8, NULL, 'x', '{7}'), (9, 7, 8, 'x', '{7}');
	INSERT INTO part VALUES (9, 3, 'forged', '{7}')});
ok($office->happens('SELECT count(*) FROM part', 1), 'a shop can hang its row on any parent');
is($office->sql('SELECT count(*) FROM converge.quarantined_rows; SELECT count(*) FROM transfer'),
	"2\n3", 'a row with its label and another owner or reader is quarantined');
$office->as_owner->sql(
	'UPDATE transfer SET shop = 9 WHERE id = 3; UPDATE transfer SET shop = 8 WHERE id = 3');
$chain->sync('york');
is($york->sql('SELECT count(*) FROM part'), 0, 'no other shop gets it when that parent moves');
$leeds->sql('CHECKPOINT');
ok($chain->has_in_files(leeds => 'read by 7'), 'its files have what it reads');
ok(!$chain->has_in_files(leeds => 'MARKER_'), 'and neither that parent nor the past');

done_testing();
