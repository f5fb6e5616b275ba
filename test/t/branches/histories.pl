# A generated history of two offices and three branches.  Each branch ends with exactly its subset,
# no sale is lost, the terms decide which writes fail, and no other shop's row reaches a branch.
# test/perl/Chains/Run.pm has the options.
use strict;
use warnings;
use Chains::Run;
use Test::More;

Chains::Run::histories_ok(
	seed => 2,
	seeds => 1,
	episodes => 12,
	shows => [ 'written at branches', '42501 at branches', 'migrations', 'restores' ]);

done_testing();
