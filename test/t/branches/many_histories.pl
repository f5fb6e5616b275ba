# More and longer histories than that of histories.pl.
use strict;
use warnings;
use Chains::Run;
use Test::More;

Chains::Run::histories_ok(
	seed => 3,
	seeds => 8,
	episodes => 20,
	shows => [
		'own markers of floods in its traffic',
		'own markers in its records',
		'renamed split columns',
		'partitioned tables',
		'attached tables',
		'rows of dropped tables',
		map { "rows of $_ at the office" } qw(quarantine conflicts)
	]);

done_testing();
