# The part of the judge that needs no plain server: what must hold after nodes have written to the
# same rows while they were apart.
package Worlds::Rivals;

use strict;
use warnings;
use JSON::PP;

# The columns of the key of a table t, in a form that all servers hash alike; undef without a key.
sub key_columns
{
	my ($self, $name, $table) = @_;
	my ($key) = $self->{servers}->column(
		$name,
		q{SELECT string_agg('t.' || attname || CASE typtype
		WHEN 'e' THEN '::text' ELSE '' END, ', ' ORDER BY attname) FROM pg_constraint
		JOIN pg_attribute ON attrelid = conrelid AND attnum = ANY (conkey)
		JOIN pg_type y ON y.oid = atttypid
		WHERE conrelid = ?::regclass AND conname ~ '_pkey$'}, $table);
	return $key;
}

# Queries for a table: "cells" lists its values, except those that are computed or merged;
# "versions" lists the key, the content and the state of each row, and "keys" only the key.  Equal
# keys can look different, so they are hashed.
sub queries
{
	my ($self, $table) = @_;
	my $servers = $self->{servers};
	my $row = $self->row_form($table);
	my @made = (
		'g',
		$servers->column(
			'a',
			q{SELECT column_name::text FROM converge.strategies
			WHERE "table" = $1::regclass AND strategy !~ '^(max|min|lww|siblings)'
			UNION ALL SELECT attname FROM pg_attribute JOIN pg_type y ON y.oid = atttypid
			WHERE attrelid = $1::regclass AND typnamespace = 'converge'::regnamespace},
			$table));
	my $key = $self->key_columns('plain', $table);
	return {
		cells =>
		  "SELECT DISTINCT '$table ' || key || ' ' || value FROM $table t, jsonb_each($row - '{"
		  . join(',', @made)
		  . "}'::text[])",
		keys => $key && "SELECT hash_record_extended(ROW($key), 0) FROM $table t",
		versions => $key
		  && "SELECT concat_ws(E'\\t', hash_record_extended(ROW($key), 0), $row, "
		  . "converge.state(t)) "
		  . "FROM $table t"
	};
}

# { key => [ content, state ] }
sub versions
{
	my ($self, $name, $table) = @_;
	my $query = $self->{queries}{$table}{versions} or return {};
	return { map { my ($key, @version) = split /\t/; ($key => \@version) }
		  $self->{servers}->column($name, $query) };
}

sub begin_rivals
{
	my ($self) = @_;
	$self->{queries} = { map { $_ => $self->queries($_) } $self->tables };
	@$self{qw(has written had_quarantine)} = ({}, {}, {});
	$self->note_heard($_) for $self->{servers}->nodes;
	$self->{seen}{$_} = 1
	  for map { $self->{servers}->column('a', $_->{cells}) } values %{ $self->{queries} };
	$self->{before} = { %{ $self->{has}{a} } };
	$self->open_ledger($self->tables);
	return;
}

# What a node has now, without having written it.
sub note_heard
{
	my ($self, $name) = @_;
	for my $table (keys %{ $self->{queries} })
	{
		$self->{has}{$name}{$table} = $self->versions($name, $table);
	}
	return $self->note_quarantine($name);
}

sub note_quarantine
{
	my ($self, $name) = @_;
	$self->{had_quarantine}{$_} = 1
	  for $self->{servers}
	  ->column($name, 'SELECT DISTINCT "table"::text FROM converge.quarantined_rows');
	return;
}

# A row that a transaction inserts and deletes again counts as deleted there, and its values as
# written: another node's write may bring them back.
sub note_passing
{
	my ($self, $name) = @_;
	for my $table (grep { $self->{queries}{$_}{keys} } keys %{ $self->{queries} })
	{
		my @new = grep { !$self->{has}{$name}{$table}{$_} }
		  $self->{servers}->column($name, $self->{queries}{$table}{keys});
		$self->{written}{$table}{$_}{$name} = '' for @new;
		$self->{seen}{$_} = 1 for $self->{servers}->column($name, $self->{queries}{$table}{cells});
	}
	return;
}

# What the last transaction of a node has left in the tables, and which rows it has changed.
sub note_written
{
	my ($self, $name) = @_;
	for my $table (keys %{ $self->{queries} })
	{
		$self->{seen}{$_} = 1 for $self->{servers}->column($name, $self->{queries}{$table}{cells});
		my ($had, $has) = ($self->{has}{$name}{$table}, $self->versions($name, $table));
		my @changed =
		  grep { "@{ $had->{$_} // [] }" ne "@{ $has->{$_} // [] }" } keys %{ { %$had, %$has } };
		$self->{written}{$table}{$_}{$name} = $has->{$_} ? $has->{$_}[0] : '' for @changed;
		$self->{has}{$name}{$table} = $has;
	}
	return $self->enter_writes($name);
}

sub check_rivals
{
	my ($self) = @_;
	my $servers = $self->{servers};
	for my $table ($self->tables)
	{
		$self->check_equal($table, $_) for $servers->others('a');
		my @strange =
		  grep { !$self->{seen}{$_} } $servers->column('a', $self->{queries}{$table}{cells});
		Worlds::Judge::wrong("nobody wrote $table", "@strange") if @strange;
		$self->check_undisputed($table);
		$self->check_constraints($_, $table) for $servers->nodes;
		$self->check_orphans($_, $table) for $servers->nodes;
	}
	$self->check_ledger;
	($self->{quarantined}) = $servers->column('a', 'SELECT count(*) FROM converge.quarantine');
	$self->count('with quarantined rows') if $self->{quarantined};
	return;
}

# A row that at most one node has written is as that node left it.  One that all of its writers have
# deleted is gone, and one that all of them have kept is there.  Only quarantine may hide a row or
# bring one back.
sub check_undisputed
{
	my ($self, $table) = @_;
	$self->note_quarantine('a');
	my ($before, $written, $now) =
	  ($self->{before}{$table}, $self->{written}{$table} // {}, $self->versions('a', $table));
	for my $key (sort keys %{ { %$before, %$written, %$now } })
	{
		my @left =
			$written->{$key} ? values %{ $written->{$key} }
		  : $before->{$key} ? $before->{$key}[0]
		  : '';
		my $is = $now->{$key} ? $now->{$key}[0] : '';
		next if @left == 1 ? $is eq $left[0] : grep { !$_ == !$is } @left;
		next if $self->{had_quarantine}{$table} && !($is && $left[0]);
		Worlds::Judge::wrong(
			"undisputed row of $table",
			'left as: '
			  . join(' and ', map { $_ || 'deleted' } @left)
			  . "\nis: "
			  . ($is || 'not there'));
	}
	return;
}

# In sync means that all is there; what comes back from quarantine may take a moment.
sub check_equal
{
	my ($self, $table, $name, $query) = @_;
	my (@a, @b, $pause);
	$query //= $self->row_query($table);
	for (1 .. 60)
	{
		@a = $self->rows('a', $query);
		@b = $self->rows($name, $query);
		return if "@a" eq "@b";
		Pace::rest($pause);
	}
	return Worlds::Judge::wrong(
		"nodes differ in $table",
		'only a: '
		  . join(' ', @{ Worlds::Judge::difference(\@a, \@b) })
		  . "\nonly $name: "
		  . join ' ',
		@{ Worlds::Judge::difference(\@b, \@a) });
}

# A copy has the same constraints, and computes what is generated anew.
sub check_constraints
{
	my ($self, $name, $table) = @_;
	my $servers = $self->{servers};
	my $columns = join ', ', $servers->column(
		$name,
		q{SELECT quote_ident(attname) FROM pg_attribute WHERE attrelid = ?::regclass AND attnum > 0
		AND NOT attisdropped AND attgenerated = '' AND attname <> '_converge'
		ORDER BY attnum}, $table);
	my @came = $servers->run_all(
		$name,
		'BEGIN',
		"CREATE TEMP TABLE copied (LIKE $table INCLUDING ALL)",
		'ALTER TABLE copied DROP COLUMN IF EXISTS _converge CASCADE',
		"INSERT INTO copied ($columns) OVERRIDING SYSTEM VALUE SELECT $columns FROM $table",
		'SET CONSTRAINTS ALL IMMEDIATE',
		'ROLLBACK');
	my ($bad) = grep { $_->[0] } @came;
	Worlds::Judge::wrong("constraints of $table", "$name: $bad->[2]") if $bad;
	return;
}

# Foreign keys may be broken, but then orphans() lists exactly the rows without a parent.
sub check_orphans
{
	my ($self, $name, $table) = @_;
	my $servers = $self->{servers};
	my @keys = $servers->column(
		'plain',
		q{SELECT jsonb_build_array(conname, c.attname, p.attname, confrelid::regclass)
		FROM pg_constraint JOIN pg_attribute c ON c.attrelid = conrelid AND c.attnum = conkey[1]
		JOIN pg_attribute p ON p.attrelid = confrelid AND p.attnum = confkey[1]
		WHERE contype = 'f' AND conrelid = ?::regclass}, $table);
	for (map { decode_json($_) } @keys)
	{
		my ($key, $column, $id, $parent) = @$_;
		my ($bad) = $servers->column(
			$name,
			qq{WITH listed AS (SELECT key, parent_key FROM converge.orphans('$table')
			WHERE foreign_key = '$key'), alone AS (SELECT to_jsonb(c) AS r,
			jsonb_build_object('$id', $column) AS p FROM $table c WHERE $column IS NOT NULL
			AND NOT EXISTS (SELECT FROM $parent p WHERE p.$id = c.$column))
			SELECT concat_ws(' ', 'without parent:', (SELECT jsonb_agg(r) FROM alone), 'listed:',
			(SELECT jsonb_agg(to_jsonb(l)) FROM listed l)) WHERE (SELECT count(*) FROM alone) <>
			(SELECT count(*) FROM listed) OR EXISTS (SELECT FROM alone WHERE NOT EXISTS
			(SELECT FROM listed WHERE r @> coalesce(key, '{}') AND p = parent_key))}
		);
		Worlds::Judge::wrong("orphans of $table", "$name: $bad") if $bad;
		my ($n) = $servers->column($name, "SELECT count(*) FROM converge.orphans('$table')");
		$self->count('with orphans') if $n;
	}
	return;
}

1;
