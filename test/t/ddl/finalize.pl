# A DETACH CONCURRENTLY is canceled, both nodes write, and FINALIZE ends it on both.
# interrupted_detach.pl has all other cases.
use strict;
use warnings;
use Converge;
use Interruptions;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($a, $b) = $g->nodes;
my $s = Interruptions->new($g, partitioned => 1);
$s->run($a, 'CREATE TABLE child (id int PRIMARY KEY REFERENCES T)');
$s->interrupt('ALTER TABLE T DETACH PARTITION T_1 CONCURRENTLY', waits => ['T'], by => 'cancel');
$s->write($_, 'T_1') for $g->nodes;
$g->sync;
my $command = $a->sql(q{SELECT command FROM converge.diagnostics WHERE code = 'detach_unfinished'});
is( $command,
	$s->text('ALTER TABLE public.T DETACH PARTITION public.T_1 FINALIZE;'),
	'check() prints the command');

# b still shows the partition, so it accepts a row that refers to it
$s->run($b, 'INSERT INTO child VALUES (50)');
$g->sync;
$a->as_owner->fails_ok(
	$command, '23503',
	qr/violates foreign key constraint "child_id_fkey"/,
	'FINALIZE is refused while such a row exists');
$s->run($a, 'DELETE FROM child', $command, 'DROP TABLE child');
$s->ends_ok('the partition is detached with all its rows', tables => 'T T_1');

Interruptions::end_sessions();
done_testing();
