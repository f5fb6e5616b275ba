# What must hold at the end of a history of Chains.pm.  Each check returns lines that say what is
# wrong.
package Chains::Judge;

use strict;
use warnings;
use List::Util qw(head);
use PostgreSQL::Test::Utils qw(slurp_file);

sub lines { my ($node, $sql) = @_; return split /\n/, $node->sql($sql) }

# Returns a line for each row of a table, also if it is quarantined: a branch shows its own row even
# if the office has a duplicate of it.  Each begins with the table, the shop and the token.
# A quarantined row has the columns of its time, so cards are compared by those that never change.
sub rows
{
	my ($node, $table) = @_;
	my $values = $table eq 'card' ? q{r -> 'name', r -> 'code'} : q{r - '{_converge,note}'::text[]};
	return lines(
		$node, qq{SELECT concat_ws(' ', '$table', COALESCE(r ->> 'shop', r ->> 'outlet'),
			r ->> 'token', $values, left(r ->> 'note', 24), md5(r ->> 'note'))
		FROM (SELECT to_jsonb(t) FROM $table t UNION ALL SELECT "row"::jsonb
			FROM converge.quarantined_rows WHERE "table" = '$table'::regclass) x (r)});
}

sub differences
{
	my ($have, $want) = @_;
	my %surplus;
	$surplus{$_}++ for @$have;
	$surplus{$_}-- for @$want;
	return head 12, map { ($surplus{$_} > 0 ? 'has ' : 'lacks ') . $_ }
	  grep { $surplus{$_} } sort keys %surplus;
}

# Each office has the rows of the first, and each branch exactly its subset of them.
sub subsets
{
	my ($chain) = @_;
	my $terms = $chain->terms;
	my $rows_of = sub {
		[ map { rows($chain->node($_[0]), $_) } $terms->tables ]
	};
	my ($first, @others) = $chain->offices;
	my ($all, @wrong) = $rows_of->($first);
	for my $name (@others, $chain->branches)
	{
		my @share =
		  grep { !$chain->is_branch($name) || $terms->allow($name, 'read', (split)[ 0, 1 ]) } @$all;
		push @wrong, map { "$name $_" } differences($rows_of->($name), \@share);
	}
	return @wrong;
}

# Returns the entries of the ledger whose receipts have reached the office.
sub arrived
{
	my ($chain) = @_;
	my %there = map { $_ => 1 } lines($chain->node('office'), 'SELECT token FROM receipt');
	return grep { $there{ $_->{token} } } $chain->ledger;
}

# Every confirmed transaction is at the office, unless a restore has lost it unsent.
sub transactions
{
	my ($chain) = @_;
	my %there = map { $_->{token} => 1 } arrived($chain);
	return map { "the office lacks $_->{token}: $_->{step}" }
	  grep { !$there{ $_->{token} } && !$_->{unsent} } $chain->ledger;
}

# Is a row with this past there?  Returns undef if that depends on what was concurrent: a move
# or an archival undoes a delete, and so may an update, unless the delete wins.  A restored office
# gets back only some of its own writes, which Census.pm judges.
sub is_expected
{
	my ($did, $delete_wins) = @_;
	return if $did->{in_doubt};
	return 1 if !$did->{delete} && !$did->{migrate};
	return if $did->{move} || $did->{archive};
	return ($did->{update} || $did->{pay}) && !($delete_wins && $did->{delete}) ? undef : 0;
}

# Returns the rows that a branch has inserted before the office, which lacked them, detached their
# partition, and that are in the detached table, as they would be on one server.
sub detached_late
{
	my ($chain) = @_;
	my $office = $chain->node('office');
	my %is_office = map { $_ => 1 } $chain->offices;
	my %inserted;
	for my $entry (grep { $_->{action} eq 'insert' && !$is_office{ $_->{node} } } $chain->ledger)
	{
		$inserted{$_} = $entry->{number} for @{ $entry->{rows} };
	}
	my @rows;
	for my $number (
		lines($office, q{SELECT substr(relname, 9) FROM pg_class WHERE relname ~ '^detached\d+$'}))
	{
		push @rows,
		  grep { ($inserted{$_} // $number) < $number }
		  lines($office, "SELECT token FROM detached$number");
	}
	return map { "visit $_" } @rows;
}

# The office has the rows that were inserted and not deleted, each once, and no others.  A sale in
# the archive counts as a sale, but has no line.
sub ledger
{
	my ($chain) = @_;
	my (%did, %count, @wrong);
	for my $entry (grep { !$_->{refused} } arrived($chain), grep { $_->{in_doubt} } $chain->ledger)
	{
		my $action = $entry->{in_doubt} ? 'in_doubt' : $entry->{action};
		my @tables = ($entry->{table}, $entry->{table} eq 'sale' ? 'line' : ());
		for my $table (grep { $chain->terms->has_table($_) } @tables)
		{
			my $effect = "$action $table" eq 'archive line' ? 'in_doubt' : $action;
			$did{"$table $_"}{$effect} = 1 for @{ $entry->{rows} };
		}
	}
	$count{ join(' ', (split)[ 0, 2 ]) =~ s/^archive /sale /r }++
	  for map { rows($chain->node('office'), $_) } grep { $_ ne 'receipt' } $chain->terms->tables;
	$count{$_}++ for grep { !$did{$_}{migrate} } detached_late($chain);
	for my $row (grep { !/ fixed$/ } sort keys %{ { %did, %count } })
	{
		my ($table, $have) = ($row =~ s/ .*//r, $count{$row} // 0);
		my $want = $did{$row} ? is_expected($did{$row}, $chain->terms->deletes_win($table)) : 0;
		push @wrong, "the office has $row $have times, after: @{[ sort keys %{ $did{$row} } ]}"
		  if $have > 1 || $have != ($want // $have);
	}
	return head 12, @wrong;
}

# Each counter and set has all that was added to it.  Of an office's lost writes, a census knows
# better than the receipts which have survived.
sub counters
{
	my ($chain) = @_;
	my %added = map { $_ => [] } @Chains::Schema::SHOPS;
	my %arrived = map { $_->{token} => !$_->{refused} } arrived($chain);
	push @{ $added{ $_->{shop} } }, $_->{token}
	  for grep { $_->{survives} // $arrived{ $_->{token} } }
	  grep { $_->{action} eq 'count' && @{ $_->{rows} } } $chain->ledger;
	my @have = lines(
		$chain->node('office'), q{SELECT shop, n,
		array_to_string(ARRAY(SELECT unnest(tags) ORDER BY 1), ' ')
		FROM stock WHERE token = 'fixed'});
	return differences(
		\@have,
		[
			map { join '|', $_, scalar @{ $added{$_} }, join ' ', sort @{ $added{$_} } }
			  keys %added
		]);
}

# Each sale has its product, and its line at the same shop.  No line is without its sale.
sub families
{
	my ($chain) = @_;
	return lines(
		$chain->node('office'), q{SELECT concat_ws(' ', 'sale', s.token, 'at', s.shop,
			'has the line', l.token, 'at', l.shop, 'and the product', p.token)
		FROM sale s FULL JOIN line l ON (l.sale, l.shop) = (s.id, s.shop)
		LEFT JOIN product p ON p.id = s.product
		WHERE s.id IS NULL OR l.id IS NULL OR s.product IS NOT NULL AND p.id IS NULL LIMIT 12});
}

# No branch is refused or ahead, no command has failed, and only duplicate cards are quarantined.
# Concurrent writes to one row may be reported as losses.
sub health
{
	my ($chain) = @_;
	my $sql =
	  q{SELECT concat_ws(' ', node_name, state) FROM converge.branches WHERE state <> 'active';
		SELECT error FROM converge.command_results WHERE error IS NOT NULL;
		SELECT q::text FROM converge.quarantined_rows q WHERE "table" <> 'card'::regclass LIMIT 3;
		SELECT d::text FROM converge.diagnostics d
		WHERE level = 'fail' AND code NOT IN ('rows_quarantined', 'data_lost')};
	my @wrong;
	for my $name ($chain->offices, $chain->branches)
	{
		push @wrong, map { "$name: $_" } lines($chain->node($name), $sql);
	}
	return @wrong;
}

sub crashes
{
	my ($chain) = @_;
	return map {
		slurp_file($chain->node($_)->server->logfile) =~ /^(.*(?:TRAP: |PANIC: |by signal).*)/mg
	} $chain->offices, $chain->branches;
}

1;
