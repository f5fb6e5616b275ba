# What a node adds to a merging column stays unless somebody has seen it.
# test/unit/test_sessions.c has many more cases.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1, by_hand => 1);
my ($p, $q) = $g->nodes;
$g->all(<<'SQL');
CREATE TABLE t (id int PRIMARY KEY, s converge.merged_set DEFAULT '{ads,news}',
	j converge.merged_jsonb DEFAULT '{"p": {"a": 1}}', l converge.merged_list DEFAULT '{70,72,71}',
	x converge.merged_text DEFAULT E'Leeds\nVisits\n')
SQL
$g->replicate('t');

# Lets both nodes insert and edit a row, and returns the result.
sub merged
{
	my ($id) = @_;
	my $start = "INSERT INTO t VALUES ($id); UPDATE t SET x = x || E'Dose: \\n' WHERE id = $id;";
	$g->pause;
	$p->sql(
		qq{$start UPDATE t SET s = '{news}', j = '{"p": {"a": 1, "b": 2}}', l = '{72,71,70}',
		x = E'Leeds, UK\\nVisits\\nDose: 5\\n' WHERE id = $id});
	$q->write_after($p);
	$q->sql(
		qq{$start UPDATE t SET j = '{}', l = '{72,71,75}', x = E'York\\nVisits\\nDose: 20\\n'
		WHERE id = $id});
	$g->resume;
	$g->converged_ok("the nodes agree on row $id", 't');
	return $p->sql("SELECT s, j, l, replace(x, E'\\n', '/') FROM t WHERE id = $id");
}

is( merged(2),
	'{news}|{"p": {"b": 2}}|{72,71,70,75}|York, UK/Visits/Dose: 5/Dose: 20/',
	'all additions stay, and an equal insert undoes nothing');
for my $node ($g->nodes)
{
	is( $node->sql(
			'SELECT DISTINCT column_name, kind FROM converge.losses
			WHERE NOT acknowledged ORDER BY 1'
		),
		"j|overlapped\nl|overlapped\nx|overlapped",
		$node->name . ' reports doubts, and no loss');
}
my $check = $p->sql('SELECT c FROM converge.check() c');
like($check, qr/need a review: 1 row with edits that may not/, 'check() asks for a review');
unlike($check, qr/lost data|what was lost/, 'check() does not say that data was lost');

# A new node has not stated its release yet.  A text goes on with the same rules.
for my $node ($g->nodes)
{
	$node->sql(q{SELECT converge.add_peer('c', 'inbound user=replicator')});
	$node->wait_for(q{SELECT count(*) FROM converge.stat_peers WHERE name = 'c'}, '1');
}
$g->pause;
$_->sql(
	"UPDATE t SET x = x || E'- \\n' WHERE id = 2;
	UPDATE t SET x = left(x, -1) || '${\ $_->name }' || E'\\n' WHERE id = 2") for $g->nodes;
$g->resume;
for my $node ($g->nodes)
{
	$node->wait_for(q{SELECT x ~ '- .*a' AND x ~ '- .*b' FROM t WHERE id = 2});
	is( $node->sql(
			q{SELECT line FROM t, string_to_table(x, E'\n') line
			WHERE id = 2 AND line ~ '^-' ORDER BY 1}),
		"- a\n- b",
		'beside a new node, two bullets stay two on ' . $node->name);
}

done_testing();
