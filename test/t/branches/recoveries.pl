# Generated histories in which a working office is restored again and again.  What a named shop had
# is back, each sale is there once, and all else that a shop had is on record.
# test/perl/Chains/Run.pm has the options.
use strict;
use warnings;
use Chains::Run;
use Test::More;

Chains::Run::histories_ok(
	seed => 1,
	seeds => 6,
	episodes => 4,
	restores => 1,
	shows => [
		'recoveries by one call',
		'recoveries by the old steps',
		'second restores',
		(map { "stops before a command would $_" } qw(reject read)),
		'losses on record at a shop',
		'adopted products'
	]);

done_testing();
