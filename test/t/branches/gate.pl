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

done_testing();
