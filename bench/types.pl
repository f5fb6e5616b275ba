#!/usr/bin/perl
# The measurements of "make bench-types"; started by types.sh, which has loaded types.sql into the
# server "plain".  Each job is a part.
#
# "bytes" is the value in memory, "stored" as it is in its table, and "delta" what travels for one
# update.  Rates are of expressions over a stored value, reading it included: the median of three
# tries of a tenth of a second, with the lowest and the highest in parentheses.
use strict;
use warnings;
use FindBin;
use lib $FindBin::Bin;
use Results;
use Servers;

my @head = (
	'job', 'type', 'elements', 'bytes',
	'stored', 'delta of an update', 'updates/s', 'reads/s',
	'merges/s');
my @jobs = split /\n/, q1('plain', 'SELECT job FROM bench_case GROUP BY job ORDER BY min(no)');
my $results = Results->new(options => '');

Results::print_row(\@head);
for my $job (@jobs)
{
	next if !$results->begin($job);
	for
	  my $case (split /\n/, q1('plain', "SELECT no FROM bench_case WHERE job = '$job' ORDER BY no"))
	{
		my @cells = split /\|/, q1(
			'plain',
			"SELECT c.job, c.type, c.elements, r.* FROM bench_case c, bench_run(c) r
			WHERE c.no = $case"
		  ),
		  -1;
		$results->add_row(
			@cells[ 0 .. 5 ],
			map {
				[ map { sprintf '%.0f', sprintf '%.3g', $_ } /[\d.]+/g ]
			} @cells[ 6 .. 8 ]);
	}
}
if (q1('plain', "SELECT to_regclass('bench_raw') IS NOT NULL") eq 't' && $results->begin('trace'))
{
	my $text = `"$bin/psql" -Xq -d '${\ conninfo('plain') }' -f "$FindBin::Bin/trace.sql"`;
	die "trace.sql has failed\n" if $?;
	$results->add_row($text =~ s/^\s+|\s+$//gr);
}
$results->finish;
