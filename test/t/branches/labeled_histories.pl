# Generated histories with labels.  Each row is where its parents say, unless the offices report it
# as late, and no branch gets a value that no label has given it.  test/perl/Chains/Run.pm has the
# options.
use strict;
use warnings;
use Chains::Run;
use Test::More;

Chains::Run::histories_ok(
	seed => 1,
	seeds => 4,
	episodes => 12,
	labels => 1,
	shows => [
		'written with labels',
		'42501 with labels',
		'moved parents',
		'races of a move and a child',
		'late children',
		'repeated writes',
		'recoveries with labels',
		map { "markers of labels in its $_" } qw(traffic files)
	]);

done_testing();
