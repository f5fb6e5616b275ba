# A shop that has tampered with its own terms sends what it must not.  The office takes none of it.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id int, shop int, item text, PRIMARY KEY (id, shop));
	CREATE TABLE price (item text PRIMARY KEY, cents int);
	CREATE TABLE visit (who text PRIMARY KEY);
	SELECT converge.set_branch_access('sale', read => 'all', write => 'own', by => 'shop');
	SELECT converge.set_branch_access('price', read => 'all');
	SELECT converge.set_branch_access('visit', read => 'all', write => 'all');
	INSERT INTO sale VALUES (1, 8, 'tea'); INSERT INTO price VALUES ('tea', 90);
	INSERT INTO visit VALUES ('ann')});
my $office = $chain->node('office');
my $honest = $chain->open_branch(york => 8);
my $content = 'SELECT (SELECT array_agg(t) FROM sale t), (SELECT array_agg(t) FROM price t),
	(SELECT array_agg(who) FROM visit), (SELECT count(*) FROM converge.commands),
	(SELECT count(*) FROM converge.strategies),
	(SELECT array_agg(owns) FROM converge.branch_values WHERE node_name = \'york\')';
my $before = $office->sql($content);

# Each shop first makes an allowed write in the same transaction.
my %forgeries = (
	bath => [ q{UPDATE sale SET item = 'x' WHERE shop = 8}, 'only its own rows' ],
	hull => [ 'DELETE FROM visit', 'may not delete' ],
	ely => [ q{SELECT converge.set_strategy('price', 'cents', 'min')}, 'a new strategy' ],
	wells => [
		q{INSERT INTO converge.commands VALUES ('wells:1', 'DROP TABLE price', 'x', '{}', now())},
		'converge.commands'
	],
	derby => [ q{UPDATE converge.branch_values SET owns = '{}'}, 'converge.branch_values' ],
	leeds => [ 'UPDATE price SET cents = 1', 'may not write' ]);
for my $name (sort keys %forgeries)
{
	my ($forgery, $reason) = @{ $forgeries{$name} };
	my $shop = $chain->open_branch($name => 7);
	$shop->sql(
		"SET converge.always_capture = off; SET session_replication_role = replica;
		DELETE FROM converge.branch_values WHERE node_name = '$name'");
	$shop->sql("BEGIN; INSERT INTO sale VALUES (2, 7, '$name'); $forgery; COMMIT");
	ok( $office->happens(
			"SELECT count(*) FROM converge.stuck_entries
			WHERE peer = '$name' AND error LIKE '%is refused%$reason%'", '1'),
		"$forgery is refused") or diag $office->sql('SELECT * FROM converge.stuck_entries');
	$shop->server->stop if $name ne 'leeds';
}
is($office->sql($content), $before, 'nothing of those transactions is applied');
$office->try(q{SELECT converge.quarantine_stuck('leeds')});
$honest->sql(q{INSERT INTO visit VALUES ('bob')});
ok($office->happens('SELECT count(*) FROM visit', '2'), 'other branches go on');
is($office->sql('SELECT cents, (SELECT count(*) FROM converge.change_quarantine) FROM price'),
	'90|0', 'a refused entry is not set aside');

$office->sql(q{SELECT converge.set_branch_access('price', read => 'all', write => 'all')});
ok($office->happens('SELECT cents FROM price', '1'), 'the entry passes once the terms allow it');

# An entry with a huge seq would overflow the counters of those who pass it on.
my $last_seq = (1 << 52) - 1;
$office->sql(q{SELECT converge.peer_pause('york')});
$honest->sql(
	"INSERT INTO converge.own_0 (seq, stamp, origin, body)
	SELECT $last_seq - 1, 1, origin, '' FROM converge.node");
$honest->server->stop;
$honest->start;
$honest->sql("INSERT INTO visit VALUES ('cy'); DELETE FROM converge.log WHERE seq = $last_seq - 1");
$office->sql(q{SELECT converge.peer_resume('york')});
ok($office->happens('SELECT count(*) FROM visit', '3'), 'the last possible seq passes');
$honest->sql(q{INSERT INTO visit VALUES ('dee')});
ok( $office->happens(
		q{SELECT count(*) > 0, (SELECT count(*) FROM visit) FROM converge.diagnostics
		WHERE subject = 'branch york' AND code ~ '_refused'}, 't|3'),
	'the next is refused');

# A shop's facts break no finding, and make none print a command.
my $leeds = $chain->node('leeds');
$office->sql('SET converge.replicate_ddl = off; CREATE SCHEMA private');
for my $facts ('{"schemas": ["private"], "tables": ["x"]}', '{}')
{
	$leeds->sql(
		"SET converge.replicate_ddl = off;
		CREATE OR REPLACE VIEW converge_internal.own_facts AS SELECT '$facts'::jsonb AS about");
	ok( $office->happens(
			qq{SELECT count(command) FROM converge.diagnostics WHERE subject ~ 'leeds|private';
			SELECT about -> 'tables' = coalesce('$facts'::jsonb -> 'tables', '[]')
			FROM converge.peer_facts WHERE node_name = 'leeds'}, "0\nt"),
		"check() bears the facts $facts");
}

# A forged description that has the hash of a real one is not taken for it.
my $hash = $office->sql(q{SELECT min(hash) FROM converge.descriptors WHERE body LIKE '%visit%'});
$office->sql(
	"UPDATE converge.descriptors SET body = (SELECT body FROM converge.descriptors
		WHERE body LIKE '%price%' LIMIT 1) WHERE hash = $hash");
$office->fails_ok(
	q{INSERT INTO visit VALUES ('eve')},
	'XX001',
	qr/two table descriptions/,
	'a collision is an error');
$office->sql("DELETE FROM converge.descriptors WHERE hash = $hash");

done_testing();
