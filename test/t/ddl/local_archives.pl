# A detached partition becomes local, so that it can be changed like any ordinary table.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($a, $b) = map { $_->as_owner } $g->nodes;

$g->migrate(
	'CREATE TABLE log (n int) PARTITION BY LIST (n); CREATE TABLE old_log PARTITION OF log DEFAULT;
	INSERT INTO log VALUES (1)');
$a->sql('ALTER TABLE log DETACH PARTITION old_log');
my $drop = 'ALTER TABLE old_log DROP _converge';
my (undef, undef, $error) = $a->try($drop);
my ($function) = $error =~ /HINT: .* use (converge\.\w+)\(\)/;
$a->runs_ok("SELECT $function('old_log'); $drop", 'the hint lets the state column be dropped');
$g->sync;
is($b->sql('TABLE old_log'), '1', 'on all nodes');

done_testing();
