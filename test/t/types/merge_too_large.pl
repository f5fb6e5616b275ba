# Two values that are too large together stop nothing, and a delete or a smaller value ends it.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($a, $b) = $g->nodes;
$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, s converge.orset DEFAULT converge.orset());
	CREATE TABLE news (node text, id int, PRIMARY KEY (node, id))'
);
$g->replicate('t', 'news');

for ([ 1, 'DELETE FROM t' ], [ 2, q{UPDATE t SET s = s - repeat('a', 34000000) + 'small'::text} ])
{
	my ($id, $remedy) = @$_;
	$a->sql("INSERT INTO t VALUES ($id)");
	$g->converged_ok('an empty set', 't');
	$g->pause;
	for my $node ($a, $b)
	{
		my $name = $node->name;
		$node->sql(
			"SET search_path = public, converge; UPDATE t SET s = s + repeat('$name', 34000000);
			INSERT INTO news VALUES ('$name', $id)"
		);
	}
	$g->resume;
	$g->converged_ok('other tables go on', 'news');
	is($_->sql('SELECT "table", key, sqlstate FROM converge.quarantined_changes'),
		"public.t|(id)=($id)|54000", 'the change is quarantined on ' . $_->name)
	  for $a, $b;
	$a->sql("SET search_path = public, converge; $remedy");
	is($a->wait_synced, 't', "the nodes get in sync after $remedy");
	is($_->sql('SELECT converge.retry_quarantined()'),
		'0', "$remedy ends the quarantine on " . $_->name)
	  for $a, $b;
	is($_->sql('SELECT count(*) FROM t'), $id - 1, 'the row is as it should be on ' . $_->name)
	  for $a, $b;
}
my $sum = 'SELECT md5(converge.orset_send(s)) FROM t';
is($a->sql($sum), $b->sql($sum), 'the values are equal');

done_testing();
