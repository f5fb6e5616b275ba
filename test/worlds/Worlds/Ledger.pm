# The part of the judge that follows every write: no committed write vanishes without a record
# (docs/protocol.md, invariant 23).
#
# The ledger knows nothing of clocks.  It looks at a node's rows after each transaction, and notes
# each value that has changed as a write, together with the writes that the node had made or heard
# of by then.  The values from before count as writes that all have seen.  In the end, a write that
# no other has superseded must be shown, quarantined, or in converge.losses on some node.
package Worlds::Ledger;

use strict;
use warnings;
use JSON::PP;

my $NULL = '(null)';

# The query for all that a node has of a table.  Each value is a row of: where it is, the key of its
# row, the row's birth, and the column and its value.  Equal keys can look different, so they are
# hashed.  Without a key, a row is known by its birth, and a loss only by its values.
sub ledger_query
{
	my ($self, $table) = @_;
	my $key = $self->key_columns('a', $table);
	my $of = sub {
		$key
		  ? "(SELECT hash_record_extended(ROW($key), 0)::text "
		  . "FROM jsonb_populate_record(NULL::$table, $_[0]) t)"
		  : $_[1];
	};
	return qq{SELECT jsonb_build_array(place, id, birth,
		(SELECT jsonb_object_agg(key, coalesce(value, '$NULL')) FROM jsonb_each_text(content)))
		FROM (SELECT 'shown', ${\ ($key ? "hash_record_extended(ROW($key), 0)::text" : 'b::text') },
			b::text, to_jsonb(t) - '_converge'
			FROM $table t, converge.birth(converge.state(t)) b
		UNION ALL SELECT 'quarantined', ${\ $of->('converge.show_key(relid, q.key)', 'b::text') },
			b::text, converge.show_row(relid, image)
			FROM converge.quarantine q, converge.birth(state) b WHERE relid = '$table'::regclass
		UNION ALL SELECT kind, ${\ $of->('l.key', "''") }, NULL,
			CASE WHEN column_name IS NULL THEN lost ELSE jsonb_build_object(column_name, lost) END
			FROM converge.losses l WHERE "table" = '$table'::regclass AND id > ?
		) x (place, id, birth, content)};
}

# Returns a list of { place, id, birth, values }, with the losses since the ledger was opened only
# if asked.
sub holdings
{
	my ($self, $name, $table, $with_losses) = @_;
	my $ledger = $self->{ledger};
	return map {
		my %row;
		@row{qw(place id birth values)} = @{ JSON::PP->new->decode($_) };
		\%row
	} $self->{servers}
	  ->column($name, $ledger->{query}{$table}, $with_losses ? $ledger->{last_loss}{$name} : 2**40);
}

# Notes the rows that a node has now, and returns those that it had, as { table => { id => row } }.
sub look_at
{
	my ($self, $name) = @_;
	my $had = $self->{ledger}{has}{$name};
	$self->{ledger}{has}{$name} = {
		map {
			$_ => { map { $_->{id} => $_ } $self->holdings($name, $_) }
		  }
		  keys %{ $self->{ledger}{query} }
	};
	return $had;
}

# Notes the columns in which the user has asked for concurrent writes to be combined, or for the
# later one to win.
sub note_merged
{
	my ($self, $table) = @_;
	$self->{ledger}{merged}{$table}{$_} = 1
	  for $self->{servers}->column(
		'a',
		q{SELECT column_name::text FROM converge.strategies WHERE "table" = $1::regclass
		UNION ALL SELECT attname FROM pg_attribute JOIN pg_type y ON y.oid = atttypid
		WHERE attrelid = $1::regclass AND typnamespace = 'converge'::regnamespace}, $table);
	return;
}

# Adds a write to the ledger.  One without a column is a delete.
sub enter
{
	my ($self, $name, $table, $id, %write) = @_;
	my $ledger = $self->{ledger};
	return if ($write{column} // '') eq 'g';    # generated
	my $seen = $name && ($ledger->{seen}{$name} //= {});
	my $number = ++$ledger->{writes};
	push @{ $ledger->{rows}{$table}{$id} },
	  { %write, by => $name, number => $number, seen => { %{ $seen || {} } } };
	$seen->{$number} = 1 if $seen;
	return;
}

# Begins to follow some tables, while the nodes are in sync.
sub open_ledger
{
	my ($self, @tables) = @_;
	my $servers = $self->{servers};
	my $ledger = $self->{ledger} = { query => { map { $_ => $self->ledger_query($_) } @tables } };
	for my $name ($servers->nodes)
	{
		($ledger->{last_loss}{$name}) =
		  $servers->column($name, 'SELECT coalesce(max(id), 0) FROM converge.losses');
		$self->look_at($name);
	}
	for my $table (@tables)
	{
		$self->note_merged($table);
		for my $row (values %{ $ledger->{has}{a}{$table} })
		{
			$self->enter('', $table, $row->{id}, column => $_, value => $row->{values}{$_})
			  for keys %{ $row->{values} };
		}
	}
	return;
}

# Enters what a node's last transaction has changed.  A migration removes rows and columns, which
# supersedes the writes that it has seen, but need not prevail itself.
sub enter_writes
{
	my ($self, $name, $is_migration) = @_;
	my $had = $self->look_at($name);
	for my $table (sort keys %$had)
	{
		my ($before, $after) = ($had->{$table}, $self->{ledger}{has}{$name}{$table});
		for my $id (sort keys %{ { %$before, %$after } })
		{
			my ($old, $new) = ($before->{$id}, $after->{$id});
			if (!$new)
			{
				$self->enter($name, $table, $id, removes => $is_migration);
				next;
			}
			my $inserts = !$old || ($old->{birth} // '') ne ($new->{birth} // '');
			my ($was, $is) = ($inserts ? {} : $old->{values}, $new->{values});
			$self->enter($name, $table, $id, column => $_, value => $is->{$_}, inserts => $inserts)
			  for grep { ($was->{$_} // "\0") ne $is->{$_} } sort keys %$is;
			$self->enter($name, $table, $id, column => $_, removes => 1)
			  for grep { !exists $is->{$_} } sort keys %$was;
		}
	}
	return;
}

# A node has got all that some others have.
sub enter_heard
{
	my ($self, $name, @from) = @_;
	my $seen = $self->{ledger}{seen};
	$seen->{$name} = { map { %{ $seen->{$_} // {} } } $name, @from };
	$self->look_at($name);
	return;
}

# A node's rows have changed without a write, as by a repair.  It has seen the values that it shows.
sub enter_shown
{
	my ($self, $name) = @_;
	my $ledger = $self->{ledger};
	$self->look_at($name);
	for my $table (keys %{ $ledger->{query} })
	{
		for my $row (values %{ $ledger->{has}{$name}{$table} })
		{
			$ledger->{seen}{$name}{ $_->{number} } = 1
			  for grep { !$_->{repeats} && has_value($row, $_) }
			  @{ $ledger->{rows}{$table}{ $row->{id} } };
		}
	}
	return;
}

# Enters the rows that a repair has just brought back.  It writes all their columns, and has no loss
# to record.  The values are repeated, so a node that shows one need not have seen that write.
sub enter_restored
{
	my ($self, $name) = @_;
	my $ledger = $self->{ledger};
	my $had = $ledger->{has}{$name};
	$self->enter_shown($name);
	for my $table (sort keys %$had)
	{
		my $rows = $ledger->{has}{$name}{$table};
		for my $id (grep { !$had->{$table}{$_} } sort keys %$rows)
		{
			my $values = $rows->{$id}{values};
			$self->enter($name, $table, $id, column => $_, value => $values->{$_}, repeats => 1)
			  for sort keys %$values;
		}
	}
	return;
}

sub has_value
{
	my ($row, $write) = @_;
	return defined $write->{value}
	  && ($row->{values}{ $write->{column} } // "\0") eq $write->{value};
}

sub has_seen { my ($x, $y) = @_; return $x->{by} && (!$y->{by} || $x->{seen}{ $y->{number} }) }

# Returns what has become of a write, or nothing if it has vanished.  "others" are the writes to its
# row, and "found" is what the nodes have of that row.
sub fate
{
	my ($write, $others, $found, $merged) = @_;
	my $column = $write->{column};
	my @related =
	  grep { $_ != $write && (!$column || ($_->{column} // $column) eq $column) } @$others;
	my @rivals = grep { !has_seen($write, $_) && $_->{by} } @related;
	my @rows = grep { $_->{place} =~ /^(shown|quarantined)$/ } @$found;
	return 'superseded' if grep { has_seen($_, $write) } @related;
	if (!$column)
	{
		return 'shown' if !@rows;
		return 'on record' if grep { $_->{place} =~ /^(revived|repaired)$/ } @$found;
		return (grep { $_->{inserts} } @rivals) ? 'excepted' : ();
	}
	my ($row) = grep { has_value($_, $write) } @$found;
	return $row->{place} =~ /^(shown|quarantined)$/ ? $row->{place} : 'on record' if $row;

	# the NULLs of a dropped column are not saved
	return 'excepted' if $write->{value} eq $NULL && grep { !exists $_->{values}{$column} } @rows;

	# a strategy accounts for the value, but not for the loss of the whole row
	return 'excepted' if $merged->{$column} && @rivals && @$found;

	# a repair that chooses a version writes all its columns, and so is a rival too
	return 'excepted' if $merged->{$column} && grep { $_->{place} eq 'repaired' } @$found;
	return;
}

# Returns what the nodes have of a row in the partitions that were detached from its table, which
# take the updates that cross the DETACH.
sub in_detached
{
	my ($self, $table, $id) = @_;
	my @found;
	for my $detached (
		$self->{servers}->column(
			'a',
			q{SELECT relname::text FROM pg_class
			WHERE relkind IN ('r', 'p') AND NOT relispartition
			AND relname ~ ('^' || $1 || '_[0-9]+$')}, $table))
	{
		local $self->{ledger}{query}{$detached} = $self->ledger_query($detached);
		push @found, grep { ($_->{id} // '') eq $id }
		  map { $self->holdings($_, $detached, 1) } $self->{servers}->nodes;
	}
	return \@found;
}

# Dies if a write has vanished.  The nodes are in sync again.
sub check_ledger
{
	my ($self) = @_;
	my $ledger = $self->{ledger};
	for my $table (sort keys %{ $ledger->{query} })
	{
		$self->note_merged($table);
		my %found;
		for my $name ($self->{servers}->nodes)
		{
			# all nodes must have the rows, which the caller checks, but any may have the record
			push @{ $found{ $_->{id} // '' } }, $_
			  for grep { $name eq 'a' || $_->{place} !~ /^(shown|quarantined)$/ }
			  $self->holdings($name, $table, 1);
		}
		for my $id (sort keys %{ $ledger->{rows}{$table} })
		{
			my ($writes, @found) =
			  ($ledger->{rows}{$table}{$id}, map { @{ $found{$_} // [] } } $id, '');
			for my $write (grep { !$_->{removes} } @$writes)
			{
				my $merged = $ledger->{merged}{$table};
				my $fate =
				  fate($write, $writes, \@found, $merged)
				  || $write->{column}
				  && fate($write, $writes, $self->in_detached($table, $id), $merged)
				  or Worlds::Judge::wrong("vanished write to $table",
					account($write, $writes, \@found));
				$self->count("writes $fate") if $write->{by};
			}
		}
	}
	return;
}

sub account
{
	my ($write, $writes, $found) = @_;
	my $json = JSON::PP->new->canonical;
	my $tell = sub {
		my ($w) = @_;
		return ($w->{by} || 'before') . ': '
		  . ($w->{column} ? "$w->{column} = " . ($w->{value} // 'dropped') : 'removed');
	};
	return join "\n", $tell->($write),
	  'writes to its row: ' . join(', ', map { $tell->($_) } grep { $_->{by} } @$writes),
	  map { "$_->{place}: " . $json->encode($_->{values} // {}) } @$found;
}

1;
