# Counters and sets beside a node of 0.6.0, which shows no NULL and no bound: the nodes agree before
# and after its upgrade.
use strict;
use warnings;
use Choices;
use Converge;
use Release;
use Test::More;

my $built = Converge::built_release('0.6.0');
my $g = Converge->new_group(
	names => [qw(old new)],
	installs => { map { $_ => Release::copy($built) } qw(old new) });
my ($old, $new) = $g->nodes;

sub install_library
{
	my ($node) = @_;
	$node->server->stop;
	Release::update($node);
	$node->start;
	return $node->wait_ready;
}

sub apart
{
	my ($sql) = @_;
	$g->pause;
	$_->sql($sql) for $g->nodes;
	$g->resume;
	return $g->wait_converged;
}

$g->migrate('CREATE TABLE t (id int PRIMARY KEY, n int CHECK (n >= 0), f float8, k int, a text[])');
$old->sql(
	q{SELECT converge.set_strategy('t', c::name, 'counter') FROM unnest('{n,f}'::text[]) c;
	INSERT INTO t SELECT i, 10, 0.1, 10 FROM generate_series(1, 2) i});
$g->wait_converged;
install_library($new);
apart('UPDATE t SET k = k - 1 WHERE id = 1');
is(join(' ', map { $_->{choice} } Choices::offered($new, 't')),
	'acknowledge', 'the new library records a loss in the SQL objects of 0.6.0');
$new->sql('ALTER EXTENSION pg_converge UPDATE');

$new->fails_ok(
	q{SELECT converge.set_strategy('t', 'a', 'set')}, '55000',
	qr/"old"/, 'the strategy set waits for the old node');
$new->fails_ok(
	q{SET converge.replicate_ddl = off; CREATE SCHEMA later;
	CREATE TABLE later.t (id int PRIMARY KEY, a text[]);
	SELECT converge.set_strategy('later.t', 'a', 'set'); SELECT converge.replicate('later.t')},
	'55000', qr/strategy "set" cannot be used.*"old"/s,
	'a table with the strategy set waits for the old node');
$new->sql(
	'UPDATE t SET n = NULL, f = 1e20 WHERE id = 1; UPDATE t SET f = 0.3 WHERE id = 1;
	INSERT INTO t (id) VALUES (3)');
apart('UPDATE t SET n = n - 7 WHERE id = 2');
my $rows = 'SELECT id, n, f FROM t ORDER BY id';
is($_->sql($rows), "1|0|0.1\n3||", 'counters follow the old rules on the ' . $_->name . ' node')
  for $old, $new;

install_library($old);
$old->sql('ALTER EXTENSION pg_converge UPDATE');
ok($_->happens($rows, "1|0|0.1\n2|0|0.1\n3||"), 'the oversold row is back on ' . $_->name)
  for $old, $new;
$new->wait_for(q{SELECT converge.all_run('0.7.0')});
$new->sql(
	q{UPDATE t SET n = NULL, f = 0.3 WHERE id = 1;
	SELECT converge.set_strategy('t', 'a', 'set')});
$g->converged_ok('after the upgrade', 't');
is($old->sql('SELECT n, f FROM t WHERE id = 1'), '|0.3',
	'counters follow the new rules afterwards');

done_testing();
