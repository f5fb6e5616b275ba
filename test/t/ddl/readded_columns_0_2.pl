# ddl/readded_columns.pl with the SQL objects of 0.2.0, which cannot number their columns
# (src/upgrade/legacy/readded_columns.c).
use strict;
use warnings;
use Converge;

our $release = '0.2.0';
do "$ENV{TESTDIR}/test/t/ddl/readded_columns.pl" or die $@ || $!;
