# A node of 2.0.0 can apply what we send for interrupted commands, and we can apply its FINALIZE.
use strict;
use warnings;
use Converge;
use Interruptions;
use Release;
use Test::More;

my $g = Converge->new_group(
	names => [qw(old new)],
	installs => { map { $_ => Release::copy(Converge::built_release('2.0.0')) } qw(old new) });
my ($old, $new) = $g->nodes;
Release::upgrade($new);
$g->sync;
my $detach = 'ALTER TABLE T DETACH PARTITION T_1';

my $s = Interruptions->new($g, partitioned => 1);
$s->interrupt("$detach CONCURRENTLY", waits => ['T'], by => 'cancel');
$s->run($new, 'INSERT INTO T VALUES (500, 500)');
$s->{rows}{500} = 500;
$g->sync;
$s->run($old, "$detach FINALIZE");
$s->ends_ok('the FINALIZE of 2.0.0 is applied', tables => 'T T_1', alike => 0);

# from here on, the upgraded node issues the commands
$g->{names} = [qw(new old)];
for my $command ("$detach FINALIZE", "BEGIN; $detach FINALIZE; UPDATE T_1 SET v = v; COMMIT")
{
	$s = Interruptions->new($g, partitioned => 1);
	$s->interrupt("$detach CONCURRENTLY", waits => ['T'], by => 'cancel');
	$s->write($_, 'T_1') for $g->nodes;
	$g->sync;
	$s->run($new, $command);
	$s->ends_ok("2.0.0 applies: $command", tables => 'T T_1');
}

$s = Interruptions->new($g, partitioned => 1);
$s->run(
	$new, $detach,
	'ALTER TABLE T DROP CONSTRAINT T_pkey',
	'ALTER TABLE T ATTACH PARTITION T_1 FOR VALUES FROM (0) TO (1000)');
$s->ends_ok('2.0.0 attaches a table with a key to one without');

Interruptions::end_sessions();
done_testing();
