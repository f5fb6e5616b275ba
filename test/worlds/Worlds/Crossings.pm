# Makes the rounds in which writes cross the work of an administrator: partitions are dropped,
# detached and attached again, strategies and types change, and rows are repaired.  A plain server
# cannot say what is right here, so the rounds have tables of their own, and Ledger.pm judges them.
# No value is written twice.  An *archive* is a partition that was detached in an earlier round.
package Worlds::Crossings;

use strict;
use warnings;
use Worlds::Kinds;

our @TABLES = qw(booking account);
my $COLUMNS = 'amount int, note text, best int, badges int[], extra text';

sub partition
{
	my ($self, $part) = @_;
	my $name = $self->{crossing}{parts}{$part} = 'booking_' . ++$self->{crossing}{value};
	my $create = "CREATE TABLE $name PARTITION OF booking FOR VALUES IN ($part)";
	return $create if chance(0.7) || $self->{crossing}{default};
	return "$create PARTITION BY HASH (id)",
	  map { "CREATE TABLE ${name}_$_ PARTITION OF $name FOR VALUES WITH (MODULUS 2, REMAINDER $_)" }
	  0, 1;
}

sub fresh_value
{
	my ($self, $column) = @_;
	my $value = ++$self->{crossing}{value} * 37 % 1009;    # in no order
	return $column eq 'badges' ? "'{$value}'" : "'$value'";
}

sub fresh_row
{
	my ($self, $table, $id) = @_;
	my @columns = @{ $self->{crossing}{columns} };
	return
		"INSERT INTO $table ("
	  . join(', ', 'id', $table eq 'account' ? 'tag' : 'part', @columns)
	  . ') VALUES ('
	  . join(', ',
		$id,
		$table eq 'account' ? $id % 8 : $id % 3,
		map { $self->fresh_value($_) } @columns)
	  . ')';
}

sub crossing_write
{
	my ($self) = @_;
	my ($table, $id) = (pick('booking', @TABLES), 1 + int rand 6);
	my $archives = $self->{crossing}{archives};
	my $new = pick($id, 7, 15, 8, 16);
	if (%$archives && chance(0.4))
	{
		$table = pick(sort keys %$archives);
		($id, $new) = map { $archives->{$table} + 3 * pick(@$_) } [ 1, 1, 0, 2 ], [ 0 .. 5 ];
	}
	return $self->fresh_row($table, $new) if chance(0.2);
	return "DELETE FROM $table WHERE id = $id" if chance(0.1);
	my @columns = grep { chance(0.4) } @{ $self->{crossing}{columns} };
	return
		"UPDATE $table SET "
	  . join(', ', map { "$_ = " . $self->fresh_value($_) } @columns ? @columns : 'best')
	  . ' WHERE id '
	  . pick('=', '=', '<=') . " $id";
}

# Fills the place of a missing partition with an archive, or else with a new one.
sub attachment
{
	my ($self, $part) = @_;
	my $state = $self->{crossing};
	my ($name) = grep { $state->{archives}{$_} == $part && exists $state->{detached}{$_} }
	  sort keys %{ $state->{archives} };
	return $self->partition($part) if !$name || chance(0.2);
	delete $state->{detached}{$name};
	$state->{parts}{$part} = $name;
	return "ALTER TABLE booking ATTACH PARTITION $name FOR VALUES IN ($part)";
}

# Removes a partition, or makes one that is missing.
sub partition_change
{
	my ($self) = @_;
	my $part = int rand 3;
	my $state = $self->{crossing};
	my $name = delete $state->{parts}{$part} or return $self->attachment($part);
	my $detach = "ALTER TABLE booking DETACH PARTITION $name";
	my $remove = pick("DROP TABLE $name", $detach);
	$state->{detached}{$name} = $part if $remove eq $detach;
	return "$detach CONCURRENTLY" if $remove eq $detach && !$state->{default} && chance(0.3);
	return chance(0.4) ? ('BEGIN', $remove, $self->partition($part), 'COMMIT') : $remove;
}

sub column_change
{
	my ($self) = @_;
	my $state = $self->{crossing};
	my @tables = (@TABLES, sort keys %{ $state->{detached} });
	return map { "ALTER TABLE $_ ALTER amount TYPE $state->{type}" } @tables
	  if !$state->{retyped}++;
	return $self->partition_change if $state->{columns}[-1] ne 'extra';
	pop @{ $state->{columns} };
	return map { "ALTER TABLE $_ DROP extra" } @tables;
}

sub strategy_change
{
	my ($table, @choices) = @_;
	return "SELECT converge.set_strategy('$table', " . pick(@choices) . ')';
}

# One step of a round.  All migrations of a round are on one node, so that they do not conflict.
sub crossing_step
{
	my ($self, $migrator) = @_;
	my ($node, $table) = (pick(@{ $self->{nodes} }), pick(@TABLES));
	my $peer = pick(grep { $_ ne $node } @{ $self->{nodes} });
	return (on => $migrator, migrate => [ $self->partition_change ]) if chance(0.16);
	return (on => $migrator, migrate => [ $self->column_change ]) if chance(0.04);
	return (on => $node, care => 'hear', from => $peer) if chance(0.05);
	return (on => $node, do => [ $self->crossing_write ]) if chance(0.8);
	return (on => $node, do => ["SELECT converge.unite('account', '{}')"]) if chance(0.15);
	my @choices =
	  ((map { "'best', '$_'" } qw(lww max min siblings)), map { "'badges', '$_'" } qw(lww union));
	return (on => $node, tend => [ strategy_change($table, @choices) ]);
}

# A row is changed on one node only, and a repair chooses either version.  This begins a round,
# since a repair would wait for the writes of the others, and then leave their rows out.
sub crossing_repair
{
	my ($self) = @_;
	my ($node, $table, $id) = (pick(@{ $self->{nodes} }), pick(@TABLES), 1 + int rand 6);
	my $peer = pick(grep { $_ ne $node } @{ $self->{nodes} });
	my $damage =
	  chance(0.2) ? "DELETE FROM $table" : "UPDATE $table SET note = " . $self->fresh_value('note');
	return $self->item(
		on => $node,
		tend => [
			'BEGIN; SET LOCAL converge.always_capture = off; '
			  . "SET LOCAL session_replication_role = replica; $damage WHERE id = $id; COMMIT",
			"SELECT converge.repair('$table', '$peer', '" . pick(qw(here there)) . "')"
		]);
}

# All nodes write the columns that have strategies, so that later rounds find merged values.
sub contest
{
	my ($self) = @_;
	my ($table, $id) = (pick(@TABLES), 3 + int rand 4);
	return map {
		my $set = join ', ', map { "$_ = " . $self->fresh_value($_) } qw(best badges);
		$self->item(on => $_, do => ["UPDATE $table SET $set WHERE id >= $id"])
	} @{ $self->{nodes} };
}

sub crossing_tables
{
	my ($self) = @_;
	$self->{crossing} = {
		value => 0,
		detached => {},
		columns => [ $COLUMNS =~ /(\w+) \w+/g ],
		default => chance(0.2),
		type => pick(qw(bigint numeric text))
	};
	my $key = chance(0.25) ? '' : ', PRIMARY KEY (id, part)';
	return $self->item(
		on => 'a',
		migrate => [
			"CREATE TABLE account (id int PRIMARY KEY, tag int UNIQUE, $COLUMNS)",
			"CREATE TABLE booking (id int, part int, $COLUMNS$key) PARTITION BY LIST (part)",
			(map { $self->partition($_) } 0 .. 2),
			$self->{crossing}{default}
			? 'CREATE TABLE booking_rest PARTITION OF booking DEFAULT'
			: (),
			map {
				my $table = $_;
				(map { strategy_change($table, $_) } q{'best', 'max'}, q{'badges', 'union'}),
				  map { $self->fresh_row($table, $_) }
				  1 .. 6
			} @TABLES
		]);
}

# The first round makes the tables.  In the others the nodes are mostly apart, and at the end the
# directions of their links come back in any order.
sub crossings
{
	my ($self) = @_;
	my @nodes = @{ $self->{nodes} };
	my @rounds = $self->item(way => 'crossing', begins => 1, items => [ $self->crossing_tables ]);
	for (1 .. 3 + int rand 4)
	{
		my ($migrator, $together) = (pick(@nodes), chance(0.15));
		$self->{crossing}{archives} = { %{ $self->{crossing}{detached} } };
		my @items = map { $self->item($self->crossing_step($migrator)) } 1 .. 6 + int rand 12;
		push @items, $self->contest if chance(0.5);
		unshift @items, $self->crossing_repair if chance(0.4);
		for (1 .. pick(0, 1, 1, scalar @nodes))
		{
			my $node = pick(@nodes);
			push @items,
			  $self->item(on => $node, care => 'hear', from => pick(grep { $_ ne $node } @nodes));
		}
		push @rounds,
		  $self->item(way => 'crossing', together => $together ? 1 : 0, items => \@items);
	}
	return @rounds;
}

1;
