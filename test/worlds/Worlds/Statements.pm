# Statements of an application, and transactions made of them.  A side is the number of a
# node that writes to rows and values of its own; without one all write to the same few.
package Worlds::Statements;

use strict;
use warnings;
use Worlds::Kinds;

sub number
{
	my ($self, $side) = @_;
	return @{ $self->{nodes} } * int(rand 5) + $side if defined $side;
	# what nobody has taken yet is where two meet
	return $self->{fresh} && chance(0.5) ? $self->{fresh} + int rand 3 : int rand 5;
}

sub value
{
	my ($self, $t, $c, $side, $plain) = @_;
	my $key = grep { $_ eq $c->{name} } @{ $t->{key} };
	return 'NULL' if !$key && !is_filled($c) && chance(0.12);
	return 'DEFAULT' if !$key && !$t->{unique}{ $c->{name} } && !$plain && chance(0.06);
	return $self->address_value if $c->{kind} eq 'address';
	my $n = $self->number($t->{unique}{ $c->{name} } || $key ? $side : undef);
	# a value that another side's row may still have
	$n += $self->{own_values}
	  if defined $side && $t->{unique}{ $c->{name} } && $c->{name} ne 'parent';
	return $KIND{ $c->{kind} }[1]->($n);
}

sub address_value
{
	my ($self) = @_;
	return
		"jsonb_populate_record(NULL::address, '{"
	  . join(', ', map { qq("$_": "$_ ) . int(rand 9) . '"' } 'street', @{ $self->{address} })
	  . "}')";
}

# A key: { column => value }.
sub new_key
{
	my ($self, $t, $side) = @_;
	my %is_key = map { $_ => 1 } @{ $t->{key} };
	return {
		map { $_->{name} => $KIND{ $_->{kind} }[1]->($self->number($side)) }
		grep { $is_key{ $_->{name} } } @{ $t->{columns} }
	};
}

sub filter
{
	my ($self, $t, $side, $key) = @_;
	$key //= $self->new_key($t, $side);
	return join ' AND ', map { "$_ = $key->{$_}" } @{ $t->{key} };
}

# --- rows ---------------------------------------------------------------------------------

sub insert
{
	my ($self, $t, $side, $key) = @_;
	my %is_key = map { $_ => 1 } @{ $t->{key} };
	my @columns = grep { $is_key{ $_->{name} } || chance(0.8) } @{ $t->{columns} };
	my $list = '(' . listed(sub { $_->{name} }, ', ', @columns) . ')';
	my $by_place = !$t->{generated} && chance($t->{grown} ? 0.5 : 0.1);
	if ($by_place)    # as people type it: no list, a DEFAULT among the values, and not all of them
	{
		@columns = @{ $t->{columns} };
		$#columns = pick($#{ $t->{key} } .. $#columns) if !$t->{partitioned} && chance(0.2);
		$list = '';
	}
	my $row = sub {
		my $its = $key // $self->new_key($t, $side);
		return '(' . listed(
			sub {
				$its->{ $_->{name} }
				  // ($by_place && chance(0.4) ? 'DEFAULT' : $self->value($t, $_, $side));
			},
			', ',
			@columns) . ')';
	};
	my @rows = map { $row->() } 1 .. ($key ? 1 : pick(1, 1, 1, 2, 3));
	my $conflict = $t->{keyless} ? '' : pick('', '', ' ON CONFLICT DO NOTHING');
	# the server may refuse it, depending on the order of indexes
	$conflict = '' if $t->{deferred};
	my @set = grep { !$is_key{ $_->{name} } && !$t->{unique}{ $_->{name} } } @columns;
	$conflict =
		' ON CONFLICT ('
	  . join(', ', @{ $t->{key} })
	  . ") DO UPDATE SET $set[0]{name} = excluded.$set[0]{name}"
	  if @rows == 1 && @set && !$t->{keyless} && chance(0.2);
	return "INSERT INTO $t->{name} $list VALUES " . join(', ', @rows) . $conflict;
}

sub copy
{
	my ($self, $t, $side) = @_;
	my %is_key = map { $_ => 1 } @{ $t->{key} };
	my @columns = grep {
			 $is_key{ $_->{name} }
		  || $_->{kind} =~
		  /^(int|bigint|text|textc|varchar|numeric|float|bool|uuid|ints|mood|amount)$/
	} @{ $t->{columns} };
	my @lines = map {
		my $key = $self->new_key($t, $side);
		listed { copied($key->{ $_->{name} } // $self->value($t, $_, $side, 1)) } "\t", @columns
	} 1 .. pick(1, 3);
	return $self->insert($t, $side) if grep { /\(|\+|'/ } @lines;
	return
		"COPY $t->{name} ("
	  . listed(sub { $_->{name} }, ', ', @columns)
	  . ") FROM STDIN\n"
	  . join "\n", @lines, '';
}

sub copied
{
	my ($value) = @_;
	return '\N' if $value eq 'NULL';
	return $value =~ /\A'(.*)'\z/ ? $1 =~ s/\\/\\\\/gr : $value;
}

sub merge
{
	my ($self, $t, $side) = @_;
	my %is_key = map { $_ => 1 } @{ $t->{key} };
	my ($c) = grep { !$is_key{ $_->{name} } } @{ $t->{columns} } or return $self->insert($t, $side);
	my ($key, $value) = ($self->new_key($t, $side), $self->value($t, $c, $side));
	my $matched = pick(
		"UPDATE SET $c->{name} = $value",
		"UPDATE SET $c->{name} = $value",
		'DELETE',
		'DO NOTHING');
	return
		"MERGE INTO $t->{name} t USING (SELECT 1) s ON "
	  . join(' AND ', map { "t.$_ = $key->{$_}" } @{ $t->{key} })
	  . " WHEN MATCHED THEN $matched WHEN NOT MATCHED THEN INSERT ("
	  . join(', ', @{ $t->{key} }, $c->{name})
	  . ') VALUES ('
	  . join(', ', map({ $key->{$_} } @{ $t->{key} }), $value) . ')';
}

# New values for a unique column.  Each shift goes further than all before it together, so that no
# row gets the old value of another one: whether that fails would depend on the order of the rows.
sub shifted
{
	my ($self, $c) = @_;
	my $n = $self->{shifts}++ % 16;
	return $c->{kind} eq 'int' ? '%s + ' . 1000 * 2**$n : "%s || 'x" . ($n || '') . "'";
}

# A row, or all of them.
sub update
{
	my ($self, $t, $side, $all) = @_;
	my %is_key = map { $_ => 1 } @{ $t->{key} };
	my @columns = grep { !$is_key{ $_->{name} } } @{ $t->{columns} };
	return $self->insert($t, $side) if !@columns;
	$all ||= !defined $side && chance(0.15);
	my %set;
	for my $c (map { pick(@columns) } 1 .. pick(1, 1, 2))
	{
		my @expressions = @{ $KIND{ $c->{kind} }[2] };
		@expressions = $all && $c->{kind} =~ /^(int|text)$/ ? $self->shifted($c) : ()
		  if $t->{unique}{ $c->{name} };
		next if $all && $t->{unique}{ $c->{name} } && !@expressions;
		$set{ $c->{name} } =
		  @expressions && ($all || chance(0.3))
		  ? sprintf(pick(@expressions), $c->{name})
		  : $self->value($t, $c, $side);
	}
	return $self->update($t, $side) if !%set;
	return "UPDATE $t->{name} SET "
	  . listed(sub { "$_->{name} = $set{ $_->{name} }" },
		', ', grep { exists $set{ $_->{name} } } @columns)
	  . ($all ? '' : ' WHERE ' . $self->filter($t, $side));
}

# One unique column gets new values in all rows.
sub shift_unique
{
	my ($self, $t) = @_;
	my $c = pick(
		grep {
				 $t->{unique}{ $_->{name} }
			  && $_->{kind} =~ /^(int|text)$/
			  && $_->{name} ne 'parent'
		} @{ $t->{columns} }) // return;
	return "UPDATE $t->{name} SET $c->{name} = " . sprintf $self->shifted($c), $c->{name};
}

sub delete
{
	my ($self, $t, $side) = @_;
	return "DELETE FROM $t->{name} WHERE " . $self->filter($t, $side);
}

sub move_key
{
	my ($self, $t, $side) = @_;
	my $to = $self->new_key($t, $side);
	my $column = $t->{partitioned} && chance(0.7) ? 'part' : $t->{key}[0];
	return "UPDATE $t->{name} SET $column = $to->{$column} WHERE " . $self->filter($t, $side);
}

# Enough rows for the ways in which many are written and applied at a time.
sub insert_many
{
	my ($self, $t, $side) = @_;
	return $self->insert($t, $side) if $t->{columns}[0]{kind} ne 'int';
	my $key = $self->new_key($t, $side);
	my $from = 300 + 60 * int(rand 2) + ($side // 0);
	$key->{ $t->{key}[0] } = "generate_series($from, $from + 300, 3)";
	return
		"INSERT INTO $t->{name} ("
	  . join(', ', @{ $t->{key} })
	  . ') SELECT '
	  . join(', ', @$key{ @{ $t->{key} } })
	  . ($t->{deferred} ? '' : ' ON CONFLICT DO NOTHING');
}

# All rows go, and often others are loaded in their place.
sub reload
{
	my ($self, $t) = @_;
	my $name = $t->{name};
	my $empty = sub {
		pick(
			"DELETE FROM $name",
			("TRUNCATE $name CASCADE") x 3,
			$t->{partitioned} ? "TRUNCATE ${name}_" . pick(0, 2) : ());
	};
	my $load = sub {
		chance(0.5) ? $self->copy($t) : chance(0.2) ? $self->insert_many($t) : $self->insert($t);
	};
	my $columns = listed { $_->{name} } ', ', @{ $t->{columns} };
	my @steps = @{
		pick(
			[$empty],
			[ $empty, $load ],
			[ $empty, $load ],
			[ $load, $self->update($t), $empty, $load ],
			[ $empty, $load, $empty, $load ],
			[
				$load, 'SAVEPOINT e', $empty, $load, pick('ROLLBACK TO e', 'RELEASE e'),
				$self->update($t)
			],
			[ $empty, 'SAVEPOINT e', $load, $empty, 'ROLLBACK TO e', $load ],
			[
				"CREATE TEMP TABLE kept ON COMMIT DROP AS SELECT $columns FROM $name",
				$empty,
				"INSERT INTO $name ($columns) SELECT * FROM kept"
			])
	};
	return map { ref $_ ? $_->() : $_ } @steps;
}

# Other forms of what an application writes; L is the list of columns.
my @FORMS = (
	'INSERT INTO T (L) SELECT M FROM T WHERE F ON CONFLICT DO NOTHING',
	'WITH old AS (DELETE FROM T WHERE F RETURNING *) INSERT INTO T (L) SELECT L FROM old',
	'UPDATE T SET C = V FROM T o WHERE J AND F',
	'DELETE FROM T USING T o WHERE J AND F',
	'UPDATE T SET (C) = ROW(V) WHERE F',
	'UPDATE ONLY T SET C = o.C FROM T o WHERE F AND J',
	'PREPARE p AS UPDATE T SET C = V WHERE F; EXECUTE p; EXECUTE p; DEALLOCATE p',
	'BEGIN; DECLARE c CURSOR FOR SELECT FROM T WHERE F FOR UPDATE; FETCH c; '
	  . 'UPDATE T SET C = V WHERE CURRENT OF c; COMMIT',
	'BEGIN; DECLARE c CURSOR FOR SELECT FROM T WHERE F FOR UPDATE; FETCH c; '
	  . 'DELETE FROM T WHERE CURRENT OF c; COMMIT');

sub other_form
{
	my ($self, $t, $side) = @_;
	my %is_key = map { $_ => 1 } @{ $t->{key} };
	my $c = pick(grep { !$is_key{ $_->{name} } } @{ $t->{columns} }) // return;
	my $to = $self->new_key($t, $side);
	my %part = (
		T => $t->{name},
		C => $c->{name},
		J => join(' AND ', map { "$t->{name}.$_ = o.$_" } @{ $t->{key} }),
		F => $self->filter($t, $side) =~ s/(^| AND )/$1$t->{name}./gr,
		V => $self->value($t, $c, $side, 1),
		L => listed(sub { $_->{name} }, ', ', @{ $t->{columns} }),
		M => listed(sub { $to->{ $_->{name} } // $_->{name} }, ', ', @{ $t->{columns} }));
	return map { s/\b([TCJFVLM])\b/$part{$1}/gr } split /; /,
	  pick($t->{deferred} ? @FORMS[ 1 .. $#FORMS ] : @FORMS);
}

# The row goes, and another one takes its place.
sub replace
{
	my ($self, $t, $side) = @_;
	my $key = $self->new_key($t, $side);
	return ("DELETE FROM $t->{name} WHERE " . $self->filter($t, $side, $key),
		$self->insert($t, $side, $key));
}

# Rows with ids of the database's own: only tags say which is which.
sub write_numbered
{
	my ($self, $side) = @_;
	my $tag = 'd' . ++$self->{tags};
	return "DELETE FROM doc WHERE tag = 'd" . int(rand $self->{tags}) . q{'}
	  if !defined $side && chance(0.15);

	# each of these rows has a page to itself, which makes the table large
	return (q{INSERT INTO doc (tag) SELECT repeat('x', 500) FROM generate_series(1, 520)},
		'TRUNCATE doc, part_of' . pick('', ' RESTART IDENTITY'))
	  if !defined $side && chance(0.05);
	return pick(
		"INSERT INTO doc (tag) VALUES ('$tag')",
		"WITH d AS (INSERT INTO doc (tag) VALUES ('$tag') RETURNING id, "
		  . "made) INSERT INTO part_of (doc, tag, made) SELECT id, 'of $tag', made FROM d");
}

sub write_wide
{
	my ($self, $side) = @_;
	my $from = $side ? 201 : 1;
	return
		'UPDATE wide SET '
	  . join(', ', map { "a$_ = 'twenty-two characters.'" } $from .. $from + 199)
	  . ' WHERE id = 1';
}

# --- what is around a statement ---------------------------------------------------------------

# Sometimes a statement goes through a view or a function, or returns its rows.
sub dress
{
	my ($self, $t, $sql) = @_;
	return $sql if $sql !~ /^(INSERT INTO \w+ \(|UPDATE|DELETE)/ || chance(0.6);
	return $sql =~ s/^(INSERT INTO|UPDATE|DELETE FROM) \w+/$1 see_$t->{name}/r
	  if $t->{view} && chance(0.6);
	return "SELECT perform(\$do\$$sql\$do\$)" if chance(0.2);
	return
	  "DO \$do\$ BEGIN $sql; EXCEPTION WHEN integrity_constraint_violation THEN NULL; END \$do\$"
	  if chance(0.3);
	return "$sql RETURNING " . listed { "to_jsonb($_->{name})" } ', ',
	  grep { !merges($_) } @{ $t->{columns} }
	  if chance(0.6);
	return "WITH w AS ($sql RETURNING $t->{key}[0]) SELECT count(*) FROM w";
}

sub statements
{
	my ($self, $side, $t) = @_;
	return $self->write_numbered($side) if !$t && $self->{numbered} && chance(0.2);
	my $sole = $self->{sole} || 0;
	$t //= pick(grep { $_ != $sole || $side == $self->{sole_side} } @{ $self->{tables} });
	undef $side if $t == $sole;
	return $self->reload($t) if !defined $side && chance($self->{emptying});
	my $what = rand;
	return $self->insert_many($t, $side) if $what < 0.01;
	return $self->copy($t, $side) if $what < 0.05;
	return $self->merge($t, $side) if $what < 0.10 && !$t->{keyless};
	return $self->move_key($t, $side) if $what < 0.14 && !$t->{keyless};
	return $self->replace($t, $side) if $what < 0.18;
	return $self->other_form($t, $side) if $what < 0.25 && !$t->{keyless};
	return $self->dress($t, $self->insert($t, $side)) if $what < 0.52;
	return $self->dress($t, $self->update($t, $side)) if $what < 0.87;
	return $self->dress($t, $self->delete($t, $side));
}

# Settings of the writing session must not change what the others get.
my @SETTINGS = (
	"DateStyle = 'SQL, DMY'",
	"IntervalStyle = 'sql_standard'",
	'extra_float_digits = -3',
	"bytea_output = 'escape'",
	'enable_seqscan = off');

sub transaction
{
	my ($self, $node, $side, $t) = @_;
	my @do = map { $self->statements($side, $t) } 1 .. pick(1, 1, 1, 2, 3);
	if (grep { /^(SAVEPOINT|CREATE TEMP)/ } @do or @do > 1 && chance(0.7))
	{
		@do = map {
			chance(0.25)
			  && !/^(SAVEPOINT|ROLLBACK|RELEASE)/
			  ? ('SAVEPOINT s', $_, pick('ROLLBACK TO s', 'RELEASE s'))
			  : $_
		} grep { !/^(BEGIN|COMMIT)$/ } @do;
		unshift @do, 'SET CONSTRAINTS ALL DEFERRED' if chance(0.2);
		unshift @do, 'SET LOCAL ' . pick(@SETTINGS) if chance(0.15);
		unshift @do, 'SET TRANSACTION ISOLATION LEVEL ' . pick('REPEATABLE READ', 'SERIALIZABLE')
		  if chance(0.15);
		@do = ('BEGIN', @do, chance(0.85) ? 'COMMIT' : 'ROLLBACK');
	}
	return $self->item(
		on => $node,
		do => \@do,
		$self->{guest} && chance(0.5) ? (as => 'guest') : ());
}

1;
