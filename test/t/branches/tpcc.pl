# TPC-C, with a branch for each warehouse.  One is cut off during a migration.
use strict;
use warnings;
use Branches;
use IPC::Run;
use PostgreSQL::Test::Utils;
use Test::More;

my $app = "$ENV{TESTDIR}/test/apps/tpcc";
my @split = qw(warehouse district customer history orders new_order stock order_line);
my $chain = Branches->new(slurp_file("$app/schema.sql"));
my $office = $chain->node('office');
is( $office->as_owner->sql(
		q{SELECT read, write, count(*)
		FROM converge.set_schema_access('public', by => 'w_id', write => 'own', others => 'all')
		GROUP BY 1, 2 ORDER BY 1}),
	"all|none|1\nown|own|8",
	'one call places all tables, also the history without a key');
my @shops = map { $chain->open_branch("w$_" => $_) } 1 .. 3;

sub run_transactions
{
	my ($seed) = @_;
	my @runs = map {
		IPC::Run::start(
			[
				'pgbench', '-n', '-t', 200, '-D', "w=$_", "--random-seed=$seed$_", '-f',
				"$app/transaction.sql", $shops[ $_ - 1 ]->as_owner->connstr
			],
			'>',
			'/dev/null')
	} 1 .. @shops;
	return ok(!(grep { !$_->finish } @runs), 'all transactions succeed');
}

run_transactions(1);
$shops[0]->pause('office');
$office->pause('w1');
$office->as_owner->sql(
	q{ALTER TABLE orders ADD channel text NOT NULL DEFAULT 'till';
	ALTER TABLE order_line ALTER amount TYPE numeric(8, 2); UPDATE item SET i_price = i_price + 1});
run_transactions(2);
$shops[0]->resume('office');
$office->resume('w1');
$chain->sync;

for my $w (1 .. @shops)
{
	my $digests = sub {
		my ($where) = @_;
		return join ' UNION ALL ',
		  map { "SELECT '$_', count(*), sum(hashtext(t::text)) FROM $_ t $where" } @split;
	};
	is( $shops[ $w - 1 ]->sql($digests->('') . ' ORDER BY 1'),
		$office->sql($digests->("WHERE w_id = $w") . ' ORDER BY 1'),
		"branch $w has exactly its warehouse");
}

# the consistency conditions 1 to 4, 8 and 12 of the specification
my %conditions = (
	'the districts add up' =>
	  'w_ytd = (SELECT sum(d_ytd) FROM district d WHERE d.w_id = w.w_id) FROM warehouse w',
	'the payments add up' =>
	  'w_ytd = (SELECT sum(amount) FROM history h WHERE h.w_id = w.w_id) FROM warehouse w',
	'no order is missing' => 'next_o_id - 1 = (SELECT count(*) FROM orders o
		WHERE (o.w_id, o.d_id) = (d.w_id, d.d_id)) FROM district d',
	'the new orders have no gap' =>
	  'max(o_id) - min(o_id) + 1 = count(*) FROM new_order GROUP BY w_id, d_id',
	'no line is missing' => 'sum(line_count) = (SELECT count(*) FROM order_line) FROM orders',
	'the balances are right' => 'sum(balance + ytd_payment) =
		(SELECT sum(amount) FROM order_line WHERE delivered_at IS NOT NULL) FROM customer');
is($office->sql("SELECT bool_and(b) FROM (SELECT $conditions{$_}) c (b)"), 't', $_)
  for sort keys %conditions;
$shops[0]->fails_ok(
	'INSERT INTO warehouse VALUES (2, NULL, 0)',
	'42501',
	qr/own rows/,
	'a remote warehouse cannot be written');
ok(!$chain->has_in_files('w1', 'SECRET'), 'a branch has nothing of another warehouse');
ok($chain->has_in_files('w2', 'SECRET'), 'that search finds rows');

done_testing();
