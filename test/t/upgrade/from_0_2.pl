# The same from release 0.2.0.
use strict;
use warnings;
use Converge;

our $release = '0.2.0';
do "$ENV{TESTDIR}/test/t/upgrade/from_0_3.pl" or die $@ || $!;
