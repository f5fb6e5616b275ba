# The part of the judge for the worlds of Shop.pm: a merged row is one that somebody meant.
#
# Without concurrent writes, a group gives the results of one server, except that ids only have the
# same order.  With them, it gives the results of some order of the statements.  Or else it keeps
# each edit of each row, or has a record of what it has not kept.
package Worlds::Meant;

use strict;
use warnings;
use JSON::PP;
use List::Util qw(any first);
use Worlds::Shop;

my $JSON = JSON::PP->new->canonical->allow_nonref;

# Statements with the values that the client gets from this server now: [ SQL, parameters... ].
sub with_values
{
	my ($self, $name, @sql) = @_;
	my $db = $self->{servers}{db}{$name};
	return map {
		my $statement = $_;
		my $binds = any { $statement =~ m{^/\* $_ } } @Worlds::Shop::BINDING;
		my @values;
		$statement =~ s/\{\{(.*?)\}\}/
			push @values, $self->{servers}->column($name, "SELECT ($1)::text");
			$binds ? '$' . @values : $db->quote(pop @values)/ge;
		[ $statement, @values ]
	} @sql;
}

# Runs those as the application.  Returns { state, count, rows } for each.
sub send_to
{
	my ($self, $name, @statements) = @_;
	my $db = $self->{servers}{db}{$name};
	$db->do("SET ROLE $self->{world}{role}");
	my @answers = map {
		my ($sql, @values) = @$_;
		my $handle = $db->prepare($sql, { pg_server_prepare => 1 });
		my $count = $handle->execute(@values);
		+{
			state => $handle->state,
			count => 0 + ($count // 0),
			rows => $count && $handle->{NUM_OF_FIELDS} ? $handle->fetchall_arrayref({}) : []
		}
	} @statements;
	$db->do('ROLLBACK') if $db->ping > 2;
	$db->do('RESET ROLE');
	return @answers;
}

sub send_item
{
	my ($self, $name, $item) = @_;
	return $self->send_to($name, $self->with_values($name, @{ $item->{do} }));
}

# The rows whose tags begin with a name, each with its table in "table".
sub tagged_rows
{
	my ($self, $name, $prefix) = @_;
	return map { $JSON->decode($_) } $self->{servers}->column(
		$name,
		join(
			' UNION ALL ',
			map {
					"SELECT (to_jsonb(t) - '_converge' || '{\"table\": \"$_\"}')::text FROM $_ t "
				  . "WHERE tag IS NULL AND '$prefix' = 'w' OR tag LIKE '$prefix-%'"
			} $self->tables));
}

# The table whose ids a column has.
sub table_of_id
{
	my ($table, $column) = @_;
	return $column eq 'id' ? $table : $column =~ /^(\w+)_id$/ ? $1 : undef;
}

# --- one writer -------------------------------------------------------------------------------

# Rows as text, with each id replaced by its place among all that these servers have given out.
sub with_ranks
{
	my ($self, $name, @rows) = @_;
	my $ids = $self->{seen}{ $name eq 'plain' ? 'plain ids' : 'ids' } //= {};
	my @numbers = map {
		my $row = $_;
		map { [ table_of_id($row->{table}, $_), \$row->{$_} ] }
		  grep { table_of_id($row->{table}, $_) && ($row->{$_} // '') =~ /^\d+$/ }
		  keys %$row
	} @rows;
	$ids->{ $_->[0] }{ ${ $_->[1] } } = 1 for @numbers;
	for (@numbers)
	{
		my ($table, $id) = @$_;
		$$id = '#' . grep { $_ <= $$id } keys %{ $ids->{$table} };
	}
	return map { $JSON->encode($_) } @rows;
}

sub one_writer
{
	my ($self, $round) = @_;
	for my $item (@{ $round->{items} })
	{
		$self->reach($item);
		my ($table) = "@{ $item->{do} }" =~ /(?:INTO|UPDATE|FROM) (?:"public"\.)?"?(\w+)/i;
		my ($is, $right) = map {
			my $name = $_;
			my @answers = $self->send_item($name, $item);
			$self->with_ranks($name, $self->tagged_rows($name, 'w'));
			join '; ', map {
				join ' ', $_->{state}, $_->{count},
				  $self->with_ranks($name, map { +{ %$_, table => $table } } @{ $_->{rows} })
			} @answers
		} $item->{on}, 'plain';
		$self->count('answer of one writer');
		Worlds::Judge::wrong('answer of one writer',
			"$item->{on}: @{ $item->{do} }\nplain server: $right\n$item->{on}: $is")
		  if $is ne $right;
	}
	$self->sync;
	my @right = $self->with_ranks('plain', $self->tagged_rows('plain', 'w'));
	for my $name ($self->{servers}->nodes)
	{
		my @is = $self->with_ranks($name, $self->tagged_rows($name, 'w'));
		my ($missing, $more) = map { Worlds::Judge::difference(@$_) } [ \@right, \@is ],
		  [ \@is, \@right ];
		Worlds::Judge::wrong('rows of one writer',
			"only on the plain server: @$missing\nonly on $name: @$more")
		  if @$missing || @$more;
	}
	return;
}

# --- pairs ------------------------------------------------------------------------------------

# Rows as one text, without the ids that sequences have given out.
sub outcome
{
	my (@rows) = @_;
	return join "\n",
	  sort map { $JSON->encode({ %$_, ($_->{id} // '') =~ /^\d+$/ ? (id => 'new') : () }) } @rows;
}

# What the plain server makes of the sides in this order, or undef if it answers otherwise than
# their nodes have.  It keeps nothing of that.  A transaction that replaces a row may find it gone.
sub outcome_of_order
{
	my ($self, $prefix, @sides) = @_;
	my $db = $self->{servers}{db}{plain};
	my $is_same = 1;
	$db->do('BEGIN');
	for my $side (@sides)
	{
		for my $i (grep { !$side->{answers}[$_]{state} } 0 .. $#{ $side->{plain} })
		{
			my ($sql, @values) = @{ $side->{plain}[$i] };
			next if $sql =~ /^(BEGIN|COMMIT)$/ || !$is_same;
			my $count = $db->do($sql, { pg_server_prepare => 1 }, @values);
			$is_same = defined $count
			  && ($count == $side->{answers}[$i]{count} || $side->{plain}[0][0] eq 'BEGIN');
		}
	}
	my $outcome = $is_same ? outcome($self->tagged_rows('plain', $prefix)) : undef;
	$db->do('ROLLBACK');
	return $outcome;
}

# What the nodes have on record: { table, id, column } for each loss and each quarantined row.
sub records
{
	my ($self) = @_;
	return map { $JSON->decode($_) } map {
		$self->{servers}->column(
			$_, q{SELECT jsonb_build_object('table', "table", 'id', key -> 'id', 'kind', kind,
				'column', column_name)::text FROM converge.losses UNION ALL
			SELECT jsonb_build_object('table', "table", 'id', "row" -> 'id',
				'kind', 'quarantined')::text FROM converge.quarantined_rows})
	} $self->{servers}->nodes;
}

sub is_equal { my ($x, $y) = @_; return $JSON->encode($x) eq $JSON->encode($y) }

# The edits of one row that the merged row does not have: names of columns, or '' for the whole row.
# Each version is undef if the row is not there.  $sets has for each side the columns that it sets.
sub edits_not_kept
{
	my ($before, $sides, $sets, $merged) = @_;
	my @edited = map {
		my ($row, $set) = ($sides->[$_], $sets->[$_]);
		+{
			map { $_ => 1 } grep { $set->{$_} || !$before || !is_equal($row->{$_}, $before->{$_}) }
			  keys %{ $row // {} }
		}
	} 0, 1;
	return (any { %$_ } @edited) || !(any { !$_ } @$sides) ? '' : () if !$merged;
	return '' if $before && any { !$_ } @$sides;
	return grep {
		my $column = $_;
		my @values = map { $sides->[$_]{$column} } grep { $edited[$_]{$column} } 0, 1;
		my $both_count =
			 @values == 2
		  && $column =~ /^(credit|amount|stock|version)$/
		  && !any { is_equal($_, $before->{$column}) } @values;
		$both_count
		  ? $column ne 'stock' || $merged->{stock} != $values[0] + $values[1] - $before->{stock}
		  : any { !is_equal($_, $merged->{$column}) }
		  @values
	} sort keys %$merged;
}

# Returns what is wrong with the rows that have one tag, if anything.
sub problem_of_row
{
	my ($tag, $before, $sides, $merged, $records) = @_;
	my $of = sub {
		grep { $_->{tag} eq $tag } @{ $_[0] };
	};
	my ($was, @left) = map { [ $of->($_) ]->[0] } $before, map { $_->{rows} } @$sides;
	my @versions = grep { $_ } $was, @left;
	my @records = grep {
		my $record = $_;
		any { $_->{table} eq $record->{table} && is_equal($_->{id}, $record->{id}) } @versions
	} @$records;
	my @is = $of->($merged);

	# two new keys for one row are two rows that somebody meant
	return 'a row exists twice'
	  if @is > 1 && (!@records || any { !$_ || $_->{id} eq $was->{id} } @left);
	return if @is > 1;
	for my $column (grep { $_ ne 'stock' } sort keys %{ $is[0] // {} })
	{
		return "nobody gave a row its $column"
		  if !any { is_equal($_->{$column}, $is[0]{$column}) } @versions;
	}
	return 'a counter has a value that nobody meant'
	  if !$was && $is[0] && !@records && !any { is_equal($_->{stock}, $is[0]{stock}) } @versions;
	my @sets = map {
		+{ map { /^\Q$tag\E (\w+)/ ? ($1 => 1) : () } @{ $_->{sets} } }
	} @$sides;
	my $lost = first {
		my $column = $_;
		!any { !$column || ($_->{column} // $column) eq $column } @records
	} edits_not_kept($was, \@left, \@sets, $is[0]);
	return defined $lost ? 'no record of a lost ' . ($lost || 'row') : undef;
}

# Do these folders have a ring?
sub has_ring
{
	my (@rows) = @_;
	my %parent = map { $_->{id} => $_->{folder_id} } grep { $_->{table} eq 'folder' } @rows;
	return any {
		my $id = $_;
		$id &&= $parent{$id} for 0 .. keys %parent;
		$id
	} keys %parent;
}

# Rows without a parent, and rings that no node has made, must be reported.
sub check_references
{
	my ($self, $sides, @rows) = @_;
	my %exists = map { ("$_->{table} $_->{id}" => 1) } @rows;
	my @broken = grep {
		my $row = $_;
		any { /^(\w+)_id$/ && $row->{$_} && !$exists{"$1 $row->{$_}"} } keys %$row
	} @rows;
	for my $row (@broken)
	{
		$self->count('pair with an orphan');
		Worlds::Judge::wrong('an orphan is not listed', $JSON->encode($row))
		  if !$self->{servers}->column('a',
			"SELECT 1 FROM converge.orphans('$row->{table}') WHERE key ->> 'id' = '$row->{id}'");
	}
	return if !has_ring(@rows) || any { has_ring(@{ $_->{rows} }) } @$sides;
	$self->count('pair with a ring');
	my %listed = map { $_ => 1 }
	  $self->{servers}->column('a', q{SELECT key ->> 'id' FROM converge.rings('folder')});
	Worlds::Judge::wrong('a ring is not listed', outcome(@rows))
	  if !any { $listed{ $_->{id} } } @rows;
	return;
}

sub check_pair
{
	my ($self, $pair, $records) = @_;
	my ($prefix, $before, $sides) = @$pair{qw(name before sides)};
	my @merged = $self->tagged_rows('a', $prefix);
	$self->check_references($sides, @merged);
	return $self->count('pair as in some order')
	  if any { ($self->outcome_of_order($prefix, @$_) // '-') eq outcome(@merged) } $sides,
	  [ reverse @$sides ];

	my %tags = map { $_->{tag} => 1 } @$before, @merged, map { @{ $_->{rows} } } @$sides;
	for my $tag (sort keys %tags)
	{
		my $problem = problem_of_row($tag, $before, $sides, \@merged, $records) // next;
		my @shown = (
			[ before => $before ],
			(map { [ "left by $_->{on}" => $_->{rows} ] } @$sides),
			[ merged => \@merged ]);
		Worlds::Judge::wrong(
			$problem,
			join "\n",
			(   map {
					"$_->{on}: " . join '; ',
					  map { "@{[ map { $_ // 'NULL' } @$_ ]}" }
					  @{ $_->{plain} }
				} @$sides),
			map {
				"$_->[0]: "
				  . outcome(grep { $_->{tag} eq $tag } @{ $_->[1] })
			} @shown);
	}
	return $self->count('pair that is merged or on record');
}

sub pairs
{
	my ($self, $round) = @_;
	my ($servers, @items) = ($self->{servers}, @{ $round->{items} });
	$self->reach(@items);
	my @pairs;
	for my $item (grep { $_->{seeds} } @items)
	{
		$self->send_item($_, $item) for $item->{on}, 'plain';
		push @pairs,
		  { name => $item->{pair}, before => [ $self->tagged_rows($item->{on}, $item->{pair}) ] };
	}
	$self->sync;
	$servers->pause($_) for $servers->nodes;
	for my $pair (@pairs)
	{
		for my $item (grep { !$_->{seeds} && $_->{pair} eq $pair->{name} } @items)
		{
			my @answers = $self->send_item($item->{on}, $item);
			push @{ $pair->{sides} },
			  {
				on => $item->{on},
				answers => \@answers,
				sets => $answers[-1]{count} && $item->{sets} || [],
				rows => [ $self->tagged_rows($item->{on}, $pair->{name}) ],
				plain => [ $self->with_values('plain', @{ $item->{do} }) ]
			  };
		}
	}
	$servers->resume($_) for $servers->nodes;
	$self->sync;
	$self->check_equal($_, 'b', "SELECT (to_jsonb(t) - '_converge')::text FROM $_ t")
	  for $self->tables;
	my @records = $self->records;
	$self->check_pair($_, \@records) for grep { @{ $_->{sides} // [] } == 2 } @pairs;
	return;
}

1;
