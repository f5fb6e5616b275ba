# A restore on a member ends as on a plain server: a few cases of restore_pairwise.pl.
use strict;
use warnings;
use RestoreJudge;
use Test::More;

my $chosen = qr/^a table dropped.*a reader|^rows missing.*do-nothing$/;
my $judge = RestoreJudge->new;
$judge->case_ok($_) for grep { RestoreCases::name($_) =~ $chosen } RestoreCases::usual();

done_testing();
