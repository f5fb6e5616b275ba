# The steps of Chains.pm that rename a split column, partition a table, attach one, or drop one.
package Chains::Reshaping;

use strict;
use warnings;
use Chains::Schema;

sub do_rename_split
{
	my ($self, $office, $table) = @_;
	my $old = $self->terms->column($table);
	$self->terms->rename_column($table);
	$self->{was_renamed}{$table} = 1;
	$self->{counts}{'renamed split columns'}++;
	return $self->migrate($office,
		"ALTER TABLE $table RENAME $old TO " . $self->terms->column($table));
}

# A table becomes the partition of a new one with its name.  That gets its access "before" or
# "after" the ATTACH, or "later", in another migration.
sub do_partition
{
	my ($self, $office, $table, $when) = @_;
	my $create = $self->fill_in($Chains::Schema::RESHAPINGS{add_parent}, $table);
	my $attach = "ALTER TABLE $table ATTACH PARTITION former$self->{number} DEFAULT";
	my $access = $self->access_call($table, 'own', 'own');
	my %migrations = (
		before => ["$create; $access; $attach"],
		after => ["$create; $attach; $access"],
		later => [ "$create; $attach", $access ]);
	$self->migrate($office, $_) for @{ $migrations{$when} };
	$self->{counts}{'partitioned tables'}++;
	return;
}

# Creates a table like "visit", of which branches read this much, with the rows of a new month.
sub do_add_spare
{
	my ($self, $office, $table, $read) = @_;
	my $entry = $self->new_entry($office, 'insert', $table, 7);
	my $sql = $self->fill_in($Chains::Schema::RESHAPINGS{add_spare}, $table, 'visit');
	$self->terms->rename_column($table) if $self->terms->column('visit') ne 'shop';
	$sql .= ';' . $self->access_call($table, $read, 'none');
	$entry->{rows} = [ $self->migrate($office, "$sql; $entry->{receipt}", $entry) ];
	push @{ $self->{ledger} }, $self->{spares}{$table} = $entry;
	return;
}

# Attaches that.  Its rows keep their markers, and a branch may read them as it reads "visit".
sub do_attach
{
	my ($self, $office, $table) = @_;
	my $entry = $self->{spares}{$table};
	$self->search_wire($_) for $self->branches;
	$self->terms->remove_table($table, 'visit');
	$entry->{table} = 'visit';
	$self->{counts}{'attached tables'}++;
	return $self->migrate($office,
		"ALTER TABLE visit ATTACH PARTITION $table FOR VALUES IN ($entry->{number})");
}

sub do_drop
{
	my ($self, $office, $table) = @_;
	$self->terms->remove_table($table);
	$self->{dropped}{$table} =
	  { map { $_ => 1 }
		  $self->migrate($office, "LOCK $table; SELECT token FROM $table; DROP TABLE $table") };
	return;
}

# Each row that was inserted into that table, and that the drop has not seen, must be on record.
sub do_find_dropped
{
	my ($self, $table) = @_;
	$self->do_sync;
	my %known = (
		%{ $self->{dropped}{$table} },
		map { $_ => 1 }
		  map { split /\n/, $self->node($_)->sql(q{SELECT lost ->> 'token' FROM converge.losses}) }
		  $self->offices,
		$self->branches);
	for my $entry (grep { $_->{table} eq $table && $_->{action} eq 'insert' } $self->ledger)
	{
		$self->{counts}{'rows of dropped tables'}++;
		$self->fault("$table $_ is in no node's losses")
		  for grep { !$known{$_} } @{ $entry->{rows} };
	}
	return;
}

1;
