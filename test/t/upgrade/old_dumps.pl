# The dump of each release opens whole, and its rows go on merging on two nodes.  The dumps are in
# test/dumps, and test/perl/Specimens.pm says what is in them.
use strict;
use warnings;
use Dumps qw(run_client);
use Group;
use Release;
use Specimens;
use Test::More;

# The forms that a dump must have, so that it is a test of them: the releases from which on and
# before which it has them, a table, and a pattern for the description of some row state in it.
my @FORMS = (
	[ 'units', '0.1.0', undef, registers => ' units ' ],
	[ 'several values', '0.1.0', undef, strategies => ' several values ' ],
	[ 'counts', '0.1.0', undef, strategies => ' counts ' ],
	[ 'paths', '0.1.0', '0.9.0', documents => ' paths ' ],
	[ 'a row that was deleted', '0.1.0', undef, stays => ' d \{' ],
	[ 'the flag "anew"', '0.2.0', undef, gone => ' anew ' ],
	[ 'the flag "ends"', '0.3.0', undef, counted => ' ends ' ],
	[ 'a history of edits', '0.8.0', '0.9.0', edits => ' cell \w+( cell|$)' ],
	[ 'facts', '0.9.0', undef, edits => ' facts' ],
	[ 'the flag "passive"', '0.9.0', undef, rights => ' w \{' ]);

my $g = Group->new(
	roles => "CREATE ROLE $Converge::owner LOGIN",
	conf => "converge.tombstone_retention = '1d'\n");
my $admin = Converge::Node->new('admin', $g->server, 'postgres');
$admin->sql('CREATE ROLE postgres SUPERUSER')
  if $admin->sql(q{SELECT to_regrole('postgres') IS NULL}) eq 't';

sub forms_ok
{
	my ($rows, $node, $release) = @_;
	my %has_table = map { $_ => 1 } $rows->tables;
	my @queries;
	for my $form (@FORMS)
	{
		my ($what, $since, $until, $table, $pattern) = @$form;
		next if !$rows->has($since) || $until && $rows->has($until);
		push @queries, map {
			"SELECT '$what in $_' FROM $_ t
			HAVING bool_or(converge.describe(converge.state(t.*)) ~ '$pattern') IS NOT TRUE"
		} grep { $has_table{$_} } $table, "${table}_out";
	}
	push @queries, "SELECT 'packs' WHERE NOT EXISTS (TABLE converge.state_packs)"
	  if $rows->has('0.5.0');
	push @queries,
	  map { "SELECT 'a state in $_' FROM $_ t WHERE converge.state(t.*) IS NULL" } $rows->tables;
	return is($node->sql(join ";\n", @queries), '',
		"the dump of $release lacks no form of row states");
}

for my $release (Release::all())
{
	my $rows = Specimens->new($release);
	my $dump = "$ENV{TESTDIR}/test/dumps/$release.sql";
	ok(-s $dump, "tools/dump_release.sh has made a dump of $release") or next;

	my ($one, $two) = map { $g->{nodes}{$_} = Converge::Node->new($_, $g->server, $_) } qw(a b);
	$admin->sql("CREATE DATABASE a OWNER $Converge::owner STRATEGY file_copy");
	run_client($one, qw(psql -Xq -1 -v ON_ERROR_STOP=1 -d a -f), $dump);
	$admin->sql("CREATE DATABASE b TEMPLATE a OWNER $Converge::owner STRATEGY file_copy");
	forms_ok($rows, $one, $release);
	my $restored = $one->content($rows->tables);

	# Both have the dump's rows, so manual nodes spare the time of a join.
	for my $node ($one, $two)
	{
		$node->set('converge.node_name', $node->name);
		$node->wait_ready;
		$node->sql($rows->option_calls . q{SELECT converge.replicate_schema('public')});

		# since 0.2.0, a dump has the strategies
		$node->sql($rows->strategy_calls) if !$rows->has('0.2.0');
		$g->count_in($node->name);
	}
	$rows->values_ok($one, 1, "in the dump of $release");
	$one->set('converge.peers', 'b=' . $two->conninfo);
	$two->set('converge.peers', 'a=' . $one->conninfo);
	$g->wait_converged;
	is($two->content($rows->tables),
		$restored, "the rows of $release keep their states when they are replicated");
	$rows->write_round($g, 2);
	$rows->merged_ok($g, 2, "with writes to the rows of $release");

	for my $name (qw(a b))
	{
		$g->count_out($name);
		$admin->sql("DROP DATABASE $name WITH (FORCE)");
	}
}

done_testing();
