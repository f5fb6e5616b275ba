# Two writes that 0.8.0 has left unsent are merged by the rules of their cells.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

my $built = Converge::built_release('0.8.0');
my $g = Converge->new_group(installs => { map { $_ => Release::copy($built) } qw(a b) });
my ($p, $q) = $g->nodes;
$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, s converge.merged_set, j converge.merged_jsonb,
	x converge.merged_text)');
$p->sql(q{INSERT INTO t VALUES (1, '{m}', '{"k": "old"}', 'one two three')});
$g->wait_converged;
$g->pause;
$p->sql(q{UPDATE t SET s = '{z,m}', j = '{"k": "a", "a": true}', x = '1 zwei three'});
$q->write_after($p);
$q->sql(q{UPDATE t SET s = '{z,m}', j = '{"k": "b"}', x = 'one deux three four'});
Release::upgrade($g->nodes);
$g->resume;
$g->converged_ok('after concurrent writes', 't');

unlike($p->sql('SELECT converge.describe(converge.state(t.*)) FROM t'),
	qr/facts/, 'the cells have the old format');
is($p->sql('SELECT s FROM t'), '{z,m}', 'a set keeps its order if one side adds nothing');
is($p->sql('SELECT j FROM t'), '{"a": true, "k": "b"}', 'the later write of a key wins');
like($p->sql('SELECT x FROM t'), qr/deux three four$/, 'the later replacement of a word wins');
is($p->sql('SELECT DISTINCT column_name FROM converge.losses ORDER BY 1'),
	"j\nx", 'the overwritten key and word are reported');

done_testing();
