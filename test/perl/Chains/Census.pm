# Judges the recovery of an office by a plain record: the ledger of the writes, and the rows that
# the backup and each shop had when the office was lost.
#
# A row is known by its table and its token, wherever it has moved, and a sale in the archive is a
# sale.  A value is known by its column and its stamp, the number of the step that has written it.
# A holding is what one node had of one row.  It is "owed" if it is the backup's, if the shop may
# write it, or if the shop was named.  What is owed must be back, and all else back or on record.
package Chains::Census;

use strict;
use warnings;
use Chains::Judge;
use List::Util qw(any head max none);

my $STAMP = '(?<![a-z])t([0-9]+)';

sub lines { my ($node, $sql) = @_; return split /\n/, $node->sql($sql) }

# Returns the holdings of a node, with its quarantined rows.
sub holdings
{
	my ($self, $name) = @_;
	my $node = $self->{chain}->node($name);
	my %is_judged = map { $_ => 1 } $self->{chain}->terms->tables;
	my $rows = join ' UNION ALL ',
	  q{SELECT "table"::text, "row"::jsonb FROM converge.quarantined_rows},
	  map { "SELECT '$_', to_jsonb(t) FROM $_ t" }
	  grep { $is_judged{$_} } lines($node, 'SELECT "table" FROM converge.branch_tables');
	my @holdings;
	for my $line (
		lines(
			$node, "SELECT concat_ws(' ', t, COALESCE(r ->> 'shop', r ->> 'outlet'), r ->> 'token',
				(SELECT string_agg(key || '=' || m[1], ' ')
				FROM jsonb_each_text(r), regexp_matches(value, '$STAMP', 'g') m
				WHERE key IN ('note', 'status', 'tags'))) FROM ($rows) x (t, r)"))
	{
		my ($table, $shop, $token, @values) = split ' ', $line;
		next if !$is_judged{$table} || $token =~ /^past/;
		$table = 'sale' if $table eq 'archive';
		$token .= $shop if $token eq 'fixed';
		push @holdings,
		  { node => $name, table => $table, shop => $shop, token => $token, values => \@values };
	}
	return @holdings;
}

sub row_of { my ($holding) = @_; return "@$holding{qw(table token)}" }

# Takes the census.  The office has just been restored, and all shops are cut off.
sub new
{
	my ($class, $chain) = @_;
	my $self = bless {
		chain => $chain,
		number => $chain->{number},
		time => $chain->node('office')->sql('SELECT now()'),
		named => {}
	}, $class;
	$self->{held} = [ map { $self->holdings($_) } 'office', $chain->branches ];
	my $last_heard = max map { $_->{from} } values %{ $chain->{away} };
	$_->{unheard} = 1
	  for grep { $_->{node} eq 'office' && $_->{number} > $last_heard } $chain->ledger;
	return $self;
}

# Notes a call of recover_from().
sub name
{
	my ($self, @names) = @_;
	my $call = %{ $self->{named} } ? 'later' : 'first';
	$self->{named}{$_} = $call for @names;
	return;
}

# --- the record -----------------------------------------------------------------------------------

sub may
{
	my ($self, $name, @what) = @_;
	return $name eq 'office' || $self->{chain}->terms->allow($name, @what);
}

sub is_owed
{
	my ($self, $holding) = @_;
	return $self->{named}{ $holding->{node} }
	  || $self->may($holding->{node}, 'update', @$holding{qw(table shop)});
}

# Returns the holdings of the census, and one for each row that has been written since.
sub all_holdings
{
	my ($self) = @_;
	my %column = (update => 'note', pay => 'status', insert => undef);
	my @holdings = @{ $self->{held} };
	for my $entry (grep { $_->{number} > $self->{number} } $self->{chain}->ledger)
	{
		next if !exists $column{ $entry->{action} };
		my @values = map { "$_=$entry->{number}" } $column{ $entry->{action} } // ();
		push @holdings,
		  map { +{ %$entry{qw(node table shop)}, token => $_, values => \@values } }
		  @{ $entry->{rows} };
	}
	return @holdings;
}

# Returns the writes to each row, without those that were lost before any shop had heard of them.
sub writes_by_row
{
	my ($self) = @_;
	my %writes;
	for my $entry (grep { !$_->{unheard} } $self->{chain}->ledger)
	{
		my @tables = ($entry->{table}, $entry->{table} eq 'sale' ? 'line' : ());
		for my $table (@tables)
		{
			push @{ $writes{"$table $_"} }, $entry for @{ $entry->{rows} };
		}
	}
	return \%writes;
}

sub writes
{
	my ($self, $row, @actions) = @_;
	my %is_wanted = map { $_ => 1 } @actions;
	return grep { $is_wanted{ $_->{action} } } @{ $self->{writes}{$row} };
}

# Could one write have seen an earlier one?  Not while the shop of that was away.
sub may_have_seen
{
	my ($self, $entry, $name, $stamp) = @_;
	my $away = $self->{chain}{away}{$name};
	return $entry->{number} > $stamp
	  && (!$away
		|| $entry->{node} eq $name
		|| $stamp < $away->{from}
		|| $entry->{number} > $away->{until});
}

# --- the result -----------------------------------------------------------------------------------

# Reads the office's rows, and the losses that each node has recorded since the census.
sub look
{
	my ($self) = @_;
	my $chain = $self->{chain};
	@$self{qw(writes now losses findings must_report)} = ($self->writes_by_row, {}, {}, [], {});
	push @{ $self->{now}{ row_of($_) } }, $_ for $self->holdings('office');
	$self->{now}{$_} //= [ { values => [] } ] for Chains::Judge::detached_late($chain);
	$self->{losses}{$_} = [
		lines(
			$chain->node($_), qq{SELECT concat_ws(' ', COALESCE("table"::text, dropped_table), kind,
				key, lost, 'kept', kept ->> 'token')
			FROM converge.losses WHERE at >= '$self->{time}'})
	  ]
	  for 'office', $chain->branches;
	return;
}

sub is_on_record
{
	my ($self, $table, $pattern, @names) = @_;
	return any { /^$table\w* / && /$pattern/ } map { @{ $self->{losses}{$_} } } @names;
}

# Returns a fault unless a shop has the record of something that it could not hand in.
sub expect_record
{
	my ($self, $name, $table, $pattern, $what) = @_;
	$self->{must_report}{$name} = 1;
	return "$what is neither back nor on record at $name"
	  if !$self->is_on_record($table, $pattern, $name);
	push @{ $self->{findings} }, 'losses on record at a shop';
	return;
}

sub judge_row
{
	my ($self, $holding) = @_;
	my ($name, $table, $token, $row) = (@$holding{qw(node table token)}, row_of($holding));
	return
	  if $self->{now}{$row}
	  || $self->writes($row, qw(delete migrate), $table eq 'line' ? 'archive' : ());
	return "$row, which $name had, is missing" if $self->is_owed($holding);
	return $self->expect_record($name, $table, qr/"token": "\Q$token\E"/, $row);
}

# Has a user replaced this value, or removed its row after seeing it?
sub is_superseded
{
	my ($self, $holding, $column, $stamp) = @_;
	my $row = row_of($holding);
	my %is_shown = map { $_ => 1 } map { @{ $_->{values} } } @{ $self->{now}{$row} // [] };
	my ($writer) = grep { $_->{number} == $stamp } $self->{chain}->ledger;
	return 0 if $column eq 'tags';
	return 1 if $self->writes($row, 'migrate');
	return 1
	  if any { $self->may_have_seen($_, $writer->{node}, $stamp) }
	  $self->writes($row, qw(delete move archive));
	return any { $is_shown{"$column=$_"} || $_ > $self->{number} }
	  grep { $_ > $stamp }
	  map { $_->{number} } $self->writes($row, $column eq 'note' ? 'update' : 'pay');
}

# May a value that is owed lose a conflict?  It may against a move or a delete, and against a
# backfill that was made at the restored office.
sub may_lose
{
	my ($self, $holding, $column) = @_;
	return 1 if $self->writes(row_of($holding), qw(delete move archive));
	return $column eq 'status'
	  && ($self->{chain}{saved}{is_repeated}
		|| !$self->may($holding->{node}, 'update', @$holding{qw(table shop)})
		&& $self->{named}{ $holding->{node} } eq 'later');
}

sub judge_value
{
	my ($self, $holding, $value) = @_;
	my ($name, $table, $row) = (@$holding{qw(node table)}, row_of($holding));
	my ($column, $stamp) = split /=/, $value;
	my $pattern = qr/[_ "]t$stamp"/;
	return if any { $_ eq $value } map { @{ $_->{values} } } @{ $self->{now}{$row} // [] };
	return if $self->is_superseded($holding, $column, $stamp);
	return $self->expect_record($name, $table, $pattern, "$value of $row")
	  if !$self->is_owed($holding);
	return "$value of $row, which $name had, is not back" if !$self->may_lose($holding, $column);

	# a backfill is no news
	return if none { $_->{number} == $stamp } @{ $self->{writes}{$row} };
	return if $self->is_on_record($table, $pattern, keys %{ $self->{losses} });
	return "$value of $row, which $name had, has lost a conflict without a record";
}

# A delete that a shop had holds if the shop may delete or is named, and else is on its record.
# It may lose against a repeated backfill, with a record.
sub judge_delete
{
	my ($self, $entry, $token, $is_held) = @_;
	my ($chain, $table) = ($self->{chain}, $entry->{table});
	my $row = "$table $token";
	return if !$self->{now}{$row} || $self->writes($row, qw(move archive));
	return if $self->writes($row, qw(update pay)) && !$chain->terms->deletes_win($table);
	my $pattern = qr/(?:kept |")\Q$token\E\b/;
	return
	  if $self->was_backfilled_again($table)
	  && $self->is_on_record($table, qr/ revived .*$pattern/, keys %{ $self->{losses} });
	my @knowing = grep {
		!$is_held->{"$_ $row"}
		  && ($_ eq $entry->{node} || $entry->{number} < $chain->{away}{$_}{from})
	} $self->was_sent($entry) ? @{ $entry->{readers} } : $entry->{node};
	return "$row is back, although @knowing had its delete"
	  if any { $self->{named}{$_} || $self->may($_, 'delete', $table, $entry->{shop}) } @knowing;
	return map { $self->expect_record($_, $table, $pattern, "the delete of $row") } @knowing;
}

sub was_backfilled_again
{
	my ($self, $table) = @_;
	my $saved = $self->{chain}{saved};
	return $saved->{is_repeated} && any { $_->[0] =~ /UPDATE $table SET/ } @{ $saved->{calls} };
}

sub was_sent
{
	my ($self, $entry) = @_;
	my $away = $self->{chain}{away}{ $entry->{node} };
	return !$away || $entry->{number} < $away->{from};
}

sub deletes
{
	my ($self) = @_;
	my %is_held = map { ("$_->{node} " . row_of($_) => 1) } @{ $self->{held} };
	my ($from, $to) = ($self->{chain}{saved}{number}, $self->{number});
	my @wrong;
	for my $entry (grep { $_->{action} eq 'delete' && !$_->{unheard} } $self->{chain}->ledger)
	{
		next if $entry->{number} < $from || $entry->{number} > $to;
		push @wrong, map { $self->judge_delete($entry, $_, \%is_held) } @{ $entry->{rows} };
	}
	return @wrong;
}

# No row is there twice.  A sale that a shop has made, and that has left all shops since the backup,
# is back or on record, though no node had it any more.
sub moves
{
	my ($self) = @_;
	my $now = $self->{now};
	my @wrong = map { "$_ is there ${\ scalar @{ $now->{$_} } } times" }
	  grep { @{ $now->{$_} } > 1 } sort keys %$now;
	my %is_held = map { row_of($_) => 1 } @{ $self->{held} };
	for my $row (grep { /^sale / && !$is_held{$_} } sort keys %{ $self->{writes} })
	{
		my ($insert) = $self->writes($row, 'insert');
		next if !$insert || $insert->{node} eq 'office' || $self->writes($row, 'delete');
		next if $insert->{number} > $self->{number};
		next if $insert->{number} < $self->{chain}{saved}{number};
		push @{ $self->{findings} }, 'sales that no node had any more';
		push @wrong, "$row has left its shop, and is neither back nor on record"
		  if !$now->{$row}
		  && !$self->is_on_record('sale', qr/ unrecovered /, $insert->{node}, 'office');
	}
	return @wrong;
}

# Only a named shop brings back what no branch may write.
sub trust
{
	my ($self, @holdings) = @_;
	my %is_owed;
	for my $holding (grep { $self->is_owed($_) } @holdings)
	{
		$is_owed{ row_of($holding) . $_ } = 1 for '', map { " $_" } @{ $holding->{values} };
	}
	return map { "the office has taken $_ against the terms" }
	  grep { !$is_owed{$_} && !/ status=/ } map {
		my $row = row_of($_);
		$row, map { "$row $_" } @{ $_->{values} }
	  } map { @{ $self->{now}{$_} } } grep { /^(?:price|product) / } sort keys %{ $self->{now} };
}

# The office names each shop that has such a record.
sub reports
{
	my ($self) = @_;
	my $said = $self->{chain}->node('office')
	  ->sql(q{SELECT subject, finding FROM converge.diagnostics WHERE code = 'branch_has_losses'});
	return map { "the office does not say that $_ has losses" }
	  grep { $said !~ /\b$_\b/ } sort keys %{ $self->{must_report} };
}

# Returns what is wrong, when all shops are back.
sub faults
{
	my ($self) = @_;
	$self->look;
	my @holdings = $self->all_holdings;
	my @wrong = ($self->moves, $self->deletes, $self->trust(@holdings));
	for my $holding (@holdings)
	{
		my @missing = $self->judge_row($holding);
		push @wrong,
		  @missing ? @missing : map { $self->judge_value($holding, $_) } @{ $holding->{values} };
	}
	return head 24, @wrong, $self->reports;
}

# Returns the losses that faults() has read, for the log.
sub records
{
	my ($self) = @_;
	my $losses = $self->{losses};
	return map {
		my $name = $_;
		map { "$name has recorded: $_\n" } @{ $losses->{$name} }
	} sort keys %$losses;
}

# Returns a name for each notable thing that faults() has seen.
sub findings { my ($self) = @_; return @{ $self->{findings} } }

# Enters in the ledger which of the office's lost additions to a counter are owed.
sub mark_counts
{
	my ($self) = @_;
	my %is_owed =
	  map { $_ => 1 } map { @{ $_->{values} } } grep { $self->is_owed($_) } @{ $self->{held} };
	$_->{survives} = $is_owed{"tags=$_->{number}"} // 0
	  for grep { $_->{in_doubt} && $_->{action} eq 'count' } $self->{chain}->ledger;
	return;
}

1;
