# from_1_1.pl, beginning with release 1.0.0.
use strict;
use warnings;
use Converge;

our $built = Converge::built_release('1.0.0');
do "$ENV{TESTDIR}/test/t/upgrade/from_1_1.pl" or die $@ || $!;
