# What must hold for the tables of Chains::Labels.  Each check returns lines that say what is wrong.
# The judge works out each row's label by itself, from its columns or its parents.
package Chains::LabelJudge;

use strict;
use warnings;
use Chains::Judge;
use Chains::Labels;
use JSON::PP qw(decode_json);
use List::Util qw(any head uniq);

# Returns the rows of a node, each with its "table" and its "text".
sub rows
{
	my ($node) = @_;
	my $sql = join ' UNION ALL ',
	  map { "SELECT to_jsonb(t) - '_converge' || '{\"table\": \"$_\"}' FROM $_ t" }
	  @Chains::Labels::TABLES;
	return map { +{ %{ decode_json($_) }, text => $_ } } Chains::Judge::lines($node, $sql);
}

# Returns the owner and the reader of a row as it is stored.
sub shops_of
{
	my ($row) = @_;
	return $row->{table} eq 'till' ? $row->{shop} : $row->{_branch} =~ /(\w+)/g;
}

# Returns the label that a row should have, given all rows by their tables and ids.
sub due_label
{
	my ($row, $by_id) = @_;
	return '{' . ($row->{writer} // '') . '}' if $row->{table} eq 'diary';
	return
	  '{'
	  . join(',', defined $row->{shop} ? ($row->{shop}, $row->{reader} // ()) : 'NULL') . '}'
	  if $row->{table} eq 'deal';
	my @parents =
	  map { $by_id->{"$_ $row->{$_}"} } grep { defined $row->{$_} } qw(deal item till);
	return 'a parent' if any { !$_ } @parents;
	my @labels = grep { ($_->[0] // '') ne 'NULL' } map { [ shops_of($_) ] } @parents;
	return '{NULL}' if !@labels;
	my ($owners, $readers) = map {
		my $place = $_;
		[ uniq map { $_->[$place] // '' } @labels ]
	} 0, 1;
	return '{}' if @$owners > 1;
	return '{' . join(',', grep { length } @$owners, @$readers > 1 ? () : @$readers) . '}';
}

# Returns the rows of the first office whose labels are not due, each with the label that is.
sub mislabeled
{
	my ($chain) = @_;
	my @rows = rows($chain->node('office'));
	my %by_id = map { ("$_->{table} $_->{id}" => $_) } grep { defined $_->{id} } @rows;
	return grep {
		$_->{due} = due_label($_, \%by_id);
		$_->{due} ne $_->{_branch}
		  && !($_->{_branch} eq '{}'
			&& $_->{table} eq 'deal'
			&& $chain->{labeled}{withheld}{ $_->{token} })
	} grep { $_->{table} ne 'till' } @rows;
}

# A label may differ only in a child that each office reports.
sub labels
{
	my ($chain) = @_;
	my @wrong;
	my @late = mislabeled($chain);
	for my $name ($chain->offices)
	{
		my %reported = map { $_ => 1 } Chains::Judge::lines(
			$chain->node($name), q{SELECT concat_ws(' ', "table", key ->> 'id', key ->> '_branch')
			FROM converge.losses WHERE kind = 'moved' AND lost ? '_branch' AND NOT lost ? 'id'});
		push @wrong, map { "$name does not report that $_->{text} should have $_->{due}" }
		  grep {
			!$reported{ join ' ', map { $_ // '' } @$_{qw(table id _branch)} }
		  } @late;
	}
	return head 12, @wrong;
}

# Each office has the rows of the first, and each branch those that their labels give it.
sub subsets
{
	my ($chain) = @_;
	my ($first, @others) = $chain->offices;
	my ($all, @wrong) = [ rows($chain->node($first)) ];
	for my $name (@others, $chain->branches)
	{
		my %reads = map { $_ => 1 } 'NULL', $chain->terms->owned($name);
		my @share = grep {
			!$chain->is_branch($name)
			  || any { $reads{$_} }
			  shops_of($_)
		} @$all;
		push @wrong,
		  map { "$name $_" }
		  Chains::Judge::differences([ map { $_->{text} } rows($chain->node($name)) ],
			[ map { $_->{text} } @share ]);
	}
	return @wrong;
}

# Each row is there once.  Each count is in its deal once, unless a loss of that deal is open.
sub ledger
{
	my ($chain) = @_;
	my $office = $chain->node('office');
	my %arrived = map { $_->{token} => !$_->{in_doubt} } Chains::Judge::arrived($chain);
	my %has_loss = map { $_ => 1 } map {
		Chains::Judge::lines(
			$chain->node($_),
			q{SELECT key ->> 'id' FROM converge.losses WHERE "table" = 'deal'::regclass
			AND NOT acknowledged})
	} $chain->offices;
	my (%count, @wrong);
	for my $row (rows($office))
	{
		$count{"$row->{table} $row->{token}"}++;
		next if $row->{table} ne 'deal';
		my @counts = @{ $chain->{labeled}{counted}{ $row->{token} } // [] };
		my $least = $has_loss{ $row->{id} } ? 0 : grep { $arrived{ $_->{token} } } @counts;
		next if $row->{n} >= $least && $row->{n} <= @counts;
		push @wrong, "$row->{text} was counted in the steps @{[ map { $_->{number} } @counts ]}",
		  map {
			Chains::Judge::lines(
				$chain->node($_),
				"SELECT '$_', * FROM converge.losses WHERE \"table\" = 'deal'::regclass
				AND key ->> 'id' = '$row->{id}'")
		  } $chain->offices;
	}
	my $rows = $chain->{labeled}{rows};
	push @wrong, map { "the office has $_ ${\ ($count{$_} // 0) } times" }
	  grep { ($count{$_} // 0) != 1 && ($count{$_} || $arrived{ $rows->{$_}{entry}{token} }) }
	  sort keys %$rows;
	return head 12, @wrong;
}

# Runs the repairs that the office offers for late children.  Afterwards none may be left.
sub repair
{
	my ($chain) = @_;
	my $office = $chain->node('office')->as_owner;
	$chain->{counts}{'late children'} += mislabeled($chain);
	$chain->{counts}{'repeated writes'} += $office->sql(
		q{SELECT count(*) FROM converge.losses
		WHERE "table" = 'deal'::regclass AND kind = 'moved' AND acknowledged AND lost ? 'n'});
	for my $table (qw(item tag))
	{
		$office->sql($_)
		  for Chains::Judge::lines($office,
			"SELECT command FROM converge.choices('$table') WHERE choice = 'follow'");
	}
	return map { "no repair gives $_->{text} the label $_->{due}" } mislabeled($chain);
}

1;
