# A healthy node forgets the rows in which it has differed from a peer, once that has repaired them.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], exclude => 'all');
my ($healthy, $damaged) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text)');
$g->replicate('t');
$healthy->sql(q{INSERT INTO t SELECT i, 'good' FROM generate_series(1, 10) i});
$g->wait_converged('t');

# Gives rows of the peer a value, but no new state.
sub overwrite
{
	my ($value, $ids) = @_;
	return $damaged->sql(
		"SET converge.always_capture = off; SET session_replication_role = replica;
		UPDATE t SET v = '$value' WHERE id IN ($ids)");
}

# Changes the records of the healthy node's comparisons, and tests which rows it then lists.
sub lists_ok
{
	my ($change, $ids, $name) = @_;
	my $query = q{SELECT string_agg(key ->> 'id', ',' ORDER BY key) FROM converge.differences,
		pg_reload_conf()};
	$healthy->sql($change);
	$healthy->server->restart;
	return ok($healthy->happens($query, $ids), $name);
}

overwrite(bad => '1, 2');
lists_ok(
	q{INSERT INTO converge.comparisons (relid, compared_at) VALUES ('t'::regclass, 'epoch')
	ON CONFLICT (relid) DO UPDATE SET compared_at = 'epoch'}, '1,2', 'the rows are found');
my $compared = q{SELECT compared_at FROM converge.stat_compare WHERE "table" = 't'::regclass};
my $once = $healthy->sql($compared);

my $later = q{UPDATE converge.found_differences SET found_at = now() - interval '61 min'};
overwrite(good => 1);
lists_ok($later, 2, 'an hour later only the row is left that still differs');
overwrite(good => 2);
lists_ok($later, '', 'and then none');
is($healthy->sql(q{SELECT count(*) FROM converge.diagnostics WHERE code = 'rows_differ'}),
	0, 'check() is content');
is($healthy->sql($compared), $once, 'the table was not compared again for that');

done_testing();
