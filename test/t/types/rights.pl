# The rights of a bcounter: they pass to an heir after a restore or a removal, move by themselves in
# a balanced column, and are never spent twice.
use strict;
use warnings;
use Converge;
use File::Path;
use PostgreSQL::Test::RecursiveCopy;
use Test::More;

Converge::seed();
my $g = Converge->new_group(names => [qw(a b c d)], init => { allows_streaming => 1 });
my ($one, $two, $three, $four) = $g->nodes;
$g->migrate(<<'SQL');
CREATE TABLE seat (id int PRIMARY KEY, free converge.bcounter, touched int DEFAULT 0);
CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS
	'BEGIN NEW.touched := OLD.touched + 1; RETURN NEW; END';
CREATE TRIGGER touch BEFORE UPDATE ON seat FOR EACH ROW EXECUTE FUNCTION touch();
CREATE TABLE stock (id int PRIMARY KEY, n converge.bcounter) PARTITION BY RANGE (id);
CREATE TABLE stock_1 PARTITION OF stock DEFAULT;
CREATE TABLE sale (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), item int, n int);
CREATE FUNCTION sell(item int, amount int) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
	UPDATE stock SET n = n - amount WHERE id = item;
	INSERT INTO sale (item, n) VALUES (item, amount);
	RETURN true;
EXCEPTION WHEN check_violation THEN
	RETURN false;
END $$;
SQL
$g->replicate(qw(seat stock sale)) if $g->{by_hand};

# A query for the nodes that hold rights, with a star for one that has a new replica id.
sub holders
{
	my ($table, $column, $id) = @_;
	return "SELECT string_agg(regexp_replace(replica, '~.*', '*') || ' ' || amount,
		', ' ORDER BY replica)
		FROM $table, converge.rights($column) WHERE id = $id AND amount <> 0";
}
my $SEATS = holders('seat', 'free', 1);
my $STRANDED = q{SELECT %s FROM converge.diagnostics WHERE code = 'rights_stranded'};

# --- names --------------------------------------------------------------------------------------

$one->sql(
	q{INSERT INTO seat VALUES (1, 100);
	UPDATE seat SET free = converge.transfer(converge.transfer(free, 'b', 30), 'd', 20)});
like(
	($one->try(q{UPDATE seat SET free = converge.transfer(free, 'B', 10)}))[2],
	qr/WARNING: .*no node has that name/,
	'a transfer to a name that no node has gets a warning');
$one->sql($one->sql(sprintf $STRANDED, 'command'));
is($one->sql($SEATS), 'a 50, b 30, d 20', 'the command of check() takes those rights back');
$one->fails_ok(
	q{UPDATE seat SET free = converge.take_rights(free, 'b')},
	'55000',
	qr/is a member/,
	'the rights of a member cannot be taken');
$one->sql(q{INSERT INTO seat VALUES (2, '7 >= 0 {oslo +7@1000}')});
like(
	$one->sql(sprintf $STRANDED, 'finding'),
	qr/in 1 row, "oslo" holds rights of column "free"/,
	'check() reports the rights of a stranger');
$one->sql($one->sql(sprintf $STRANDED, 'command'));
is($one->sql(holders('seat', 'free', 2)), 'a 7', 'its command takes them');
is($one->sql(sprintf $STRANDED, 'count(*)'), 0, 'which ends the finding');
$g->wait_converged;

# --- a restore, with a sale that only one other node has ------------------------------------------

$two->server->backup('before');
$_->pause(qw(b c)) for $one, $four;
$two->sql('UPDATE seat SET free = free - 5 WHERE id = 1');
$three->wait_for('SELECT free::bigint FROM seat WHERE id = 1', 95);
$three->server->stop;
$two->server->stop('immediate');
my $data = $two->server->data_dir;
File::Path::rmtree($data);
PostgreSQL::Test::RecursiveCopy::copypath($two->server->backup_dir . '/before', $data);
chmod 0700, $data;
$two->start;
$_->resume(qw(b c)) for $one, $four;
ok( $two->happens(
		q{SELECT count(*) FROM converge.check() c WHERE c::text ~ 'pass to node "+b"'}, 1),
	'check() says to whom the rights of a former id will pass');
ok($one->happens(sprintf($STRANDED, 'count(*)'), 1), 'the other nodes know the new id');
$two->fails_ok(
	'UPDATE seat SET free = free - 1 WHERE id = 1',
	'23514',
	qr/holds rights to only 0/,
	'nothing is inherited while a node is away that may know of sales');
$three->start;
ok($one->happens($SEATS, 'a 50, b* 25, d 20'), 'the restored node inherits what it had not sold');
$one->sql(q{UPDATE seat SET free = converge.transfer(free, 'b', 10) WHERE id = 1});
is($one->sql($SEATS), 'a 40, b* 35, d 20', 'a transfer to its name goes to its new id');

# --- a node leaves ------------------------------------------------------------------------------

$g->wait_converged;
my $touched = $one->sql('SELECT touched FROM seat WHERE id = 1');
if ($g->{by_hand})
{
	$four->server->stop;
	$_->sql(q{SELECT converge.remove_peer('d')}) for $one, $two, $three;
	$one->sql(q{SELECT converge.forget_peer('d')});
}
else
{
	$four->sql('SELECT converge.leave_group()');
}
ok($three->happens($SEATS, 'a 60, b* 35'), 'the rights of a node that has left pass to one heir');
is($one->sql('SELECT touched FROM seat WHERE id = 1'), $touched, 'that fires no trigger');
my @nodes = ($one, $two, $three);

# --- a balanced column --------------------------------------------------------------------------

$one->fails_ok(
	q{SELECT converge.set_strategy('sale', 'n', 'balanced')},
	'42804',
	qr/require converge.bcounter/,
	'only a bcounter can be balanced');
$three->sql(q{SELECT converge.set_strategy('stock', 'n', 'balanced')});
$one->sql('INSERT INTO stock VALUES (1, 90), (2, 1)');
ok($three->happens(holders('stock', 'n', 1), 'a 30, b* 30, c 30'), 'new rights are shared');
ok($three->happens('SELECT sell(2, 1)', 't'), 'the last unit moves to the node that wants it');
ok($two->happens('SELECT sell(1, 85)', 't'), 'so do more rights than any node holds');

# --- all sell while links are cut and servers crash -----------------------------------------------

$one->sql('INSERT INTO stock SELECT i, 400 FROM generate_series(11, 13) i');
$_->wait_for('SELECT count(*) FROM stock', 5) for @nodes;
for my $round (1 .. 12)
{
	my $victim = $nodes[ rand @nodes ];
	my @others = map { $_->name } grep { $_ != $victim } @nodes;
	$victim->pause(@others);
	$_->sql('SELECT sell(11 + i % 3, 1 + i % 4) FROM generate_series(1, ' . int(rand 60) . ') i')
	  for @nodes, @nodes;
	$victim->resume(@others);
	next if $round % 4 != 0;
	$victim->kill9;
	$victim->start;
	$victim->wait_ready;
}
ok( $three->happens(
		'SELECT FROM stock, generate_series(1, n::bigint) WHERE id > 10 AND sell(id, 1) IS NULL;
	SELECT sum(n::bigint) FROM stock WHERE id > 10', '0'),
	'in the end, one node can sell all that is left');
ok($_->happens('SELECT sum(n), count(DISTINCT item) FROM sale WHERE item > 10', '1200|3'),
	'each unit was sold once, as node ' . $_->name . ' sees it')
  for @nodes;
is($one->sql('SELECT min(n::bigint) FROM stock'), 0, 'no counter is below its bound');

$one->sql(q{SELECT converge.set_strategy('stock', 'n', 'manual')});
ok($two->happens(q{SELECT strategy FROM converge.strategies WHERE column_name = 'n'}, 'manual'),
	'the balancing can be turned off');

done_testing();
