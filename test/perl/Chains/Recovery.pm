# The steps of Chains.pm in which a chain loses its office, ends a right, or takes a full shop in.
package Chains::Recovery;

use strict;
use warnings;
use Dumps qw(run_client);
use File::Path qw(remove_tree);

# --- an office that is restored -----------------------------------------------------------------

# Sets for how long tombstones are kept.  Branches go by the stable clock of their office.
sub keep_tombstones
{
	my ($self, $interval) = @_;
	for my $name ($self->offices, $self->branches)
	{
		$self->{$name}
		  ->append_conf('postgresql.conf', "converge.tombstone_retention = '$interval'");
		$self->{$name}->reload if $self->is_up($name);
	}
	return;
}

# Takes a "backup" or a "dump" of the office, which is of use while the tombstones last.
sub do_save_office
{
	my ($self, $kind) = @_;
	$self->sync_offices;
	$self->keep_tombstones('1d');
	$self->{saved} = { kind => $kind, number => $self->{number}, calls => [] };
	return $self->do_backup('office') if $kind eq 'backup';
	return run_client($self->node('office'), qw(pg_dump -Fc -f), "$self->{folder}/dump", 'shop');
}

# Restores that.  The office's later writes may be lost, but not those of the branches.
sub do_restore_office
{
	my ($self) = @_;
	my ($saved, $server) = @$self{qw(saved office)};
	$_->{unsent} = $_->{in_doubt} = 1
	  for grep { $_->{node} eq 'office' && $_->{number} > $saved->{number} } $self->ledger;
	$self->reopen_tenures($saved->{number}), $self->{counts}{'recoveries with labels'}++
	  if $self->{labeled};
	$self->{counts}{"offices restored from a $saved->{kind}"}++;
	if ($saved->{kind} eq 'dump')
	{
		$self->create_database('office');
		run_client($self->node('office'), qw(pg_restore -d shop), "$self->{folder}/dump");
		return $self->node('office')->wait_for('SELECT converge.ready()');
	}
	$server->stop('immediate');
	$self->put_back('office');
	return $self->start('office');
}

# Repeats the migrations and terms that a single office has lost, or only the "migrations".
sub do_repeat
{
	my ($self, $only_migrations) = @_;
	my $office = $self->node('office');
	$self->{saved}{is_repeated} = 1;
	for my $call (@{ $self->{saved}{calls} })
	{
		my ($sql, $entry, $as_superuser) = @$call;
		next if $only_migrations && !$entry;
		my $printed = ($as_superuser ? $office : $office->as_owner)->sql($sql);
		push @{ $entry->{rows} }, split /\n/, $printed if $entry;
	}
	return;
}

# Enters as refused the writes since the last sync that the terms now forbid, and returns them.
# They are unsent, because the plan has cut their branches off.
sub refuse_unsent
{
	my ($self) = @_;
	my @refused = grep {
		my $right = $_->{action} eq 'count' ? 'update' : $_->{action};
		$_->{number} > $self->{synced}
		  && $self->is_branch($_->{node})
		  && !$self->terms->allow($_->{node}, $right, @$_{qw(table shop)})
	} $self->ledger;
	$_->{refused} = 1 for @refused;
	return @refused;
}

# Waits until the branches have followed their orders.  Each refused row must be on record, unless
# the branch has deleted it again.
sub await_orders
{
	my ($self) = @_;
	my @refused = $self->refuse_unsent;
	$self->{has_handed_in} = 1;
	$self->do_mend;
	$self->node('office')->wait_for(q{SELECT bool_and(state = 'active') FROM converge.branches});
	$self->do_sync;
	$self->keep_tombstones(0);
	my %last;

	for my $entry (@refused)
	{
		$last{"$entry->{node} $entry->{table} $_"} = $entry for @{ $entry->{rows} };
	}
	for my $row (grep { $last{$_}{action} ne 'delete' } sort keys %last)
	{
		my ($name, $table, $token) = split ' ', $row;
		$self->{counts}{'refused rows'}++;
		$self->fault("$row is not in the losses")
		  if !$self->node($name)->sql(
			"SELECT count(*) FROM converge.losses WHERE kind = 'refused'
			AND \"table\" = '$table'::regclass AND lost ->> 'token' = '$token'");
	}
	return;
}

sub do_reinitialize
{
	my ($self) = @_;
	$self->node('office')->sql('SELECT converge.reinitialize_branches()');
	$self->sync_offices;
	return $self->await_orders;
}

# A named branch that is linked to the second office would never call the first.  So it is cut off
# from the second until it has handed in.
sub do_link_to_office
{
	my ($self, $name) = @_;
	$self->do_mend;
	$self->sync_offices;
	$self->do_cut($name, grep { $_ ne 'office' } $self->offices);
	$self->{is_steered} = 1;
	return;
}

sub do_recover_from
{
	my ($self, $name) = @_;
	$self->node('office')->sql("SELECT converge.recover_from('$name')");
	$self->{counts}{'recoveries beside a second office'}++ if $self->offices > 1;
	$self->node('office')
	  ->wait_for("SELECT state FROM converge.branches WHERE node_name = '$name'", 'active')
	  if delete $self->{is_steered};
	$self->sync_offices;
	return $self->await_orders;
}

# --- an office that fails over --------------------------------------------------------------------

# Gives the office a synchronous standby.
sub do_standby
{
	my ($self) = @_;
	my ($primary, $name) = ($self->{office}, "$self->{history}_standby$self->{number}");
	my $standby = $self->{standby} = PostgreSQL::Test::Cluster->new($name);
	$primary->backup($name);
	$standby->init_from_backup($primary, $name, has_streaming => 1);
	remove_tree($primary->backup_dir . "/$name");
	my $address = $self->line_to($primary, $self->{wal_line} = $name);
	$standby->append_conf('postgresql.conf', "primary_conninfo = '$address'");
	$standby->start;
	$primary->append_conf('postgresql.conf', "synchronous_standby_names = '*'");
	$primary->reload;
	return $self->node('office')->wait_for('SELECT sync_state FROM pg_stat_replication', 'sync');
}

# The standby gets nothing more, so a write at the office would wait.
sub do_lag { my ($self) = @_; return $self->proxy("hang $self->{wal_line}") }

# The standby takes over, at the address of its primary.
sub do_failover
{
	my ($self) = @_;
	my ($primary, $standby) = ($self->{office}, delete $self->{standby});
	$primary->stop('immediate');
	$self->proxy("cut $self->{wal_line}");
	$standby->promote;
	my ($new, $old) = map { $_->host . '/.s.PGSQL.' . $_->port } $standby, $primary;
	unlink $old;
	symlink $new, $old or die "$old: $!\n";
	remove_tree($primary->data_dir);
	$self->{office} = $standby;
	$self->{counts}{failovers}++;
	return $self->node('office')->wait_ready;
}

# --- a full shop ----------------------------------------------------------------------------------

# A shop joins that holds all rows.  The judge already has the value that it will own.
sub do_open_full
{
	my ($self, $name, $value) = @_;
	$self->do_sync;
	$self->{full}{$name} = 1;
	$self->terms->set_values($name, $value);
	return $self->join_shops($name);
}

# The offices take nothing more from it.
sub do_hold
{
	my ($self, $name) = @_;
	$self->do_sync;
	$self->node($_)->pause($name) for $self->offices;
	return;
}

sub do_convert
{
	my ($self, $name) = @_;
	my ($value) = $self->terms->owned($name);
	$self->node('office')->sql("SELECT converge.add_branch('$name', '{$value}')");
	$self->sync_offices;
	$self->{full}{$name} = 0;
	$self->list_members;
	$self->node($name)->wait_for("SELECT replica_id <> '$name' FROM converge.node_info()");
	$self->node($_)->resume($name) for $self->offices;
	$self->{known}{$name} = $self->terms->copy;
	$self->{counts}{conversions}++;
	return $self->await_orders;
}

# --- the comparison -------------------------------------------------------------------------------

# A branch loses a row behind the extension's back.  It must find just that, and name the cure.
sub do_spoil
{
	my ($self, $name) = @_;
	my ($node, $server) = ($self->node($name), $self->{$name});
	$self->do_sync for 1, 2;
	$node->sql(
		q{SET converge.always_capture = off; SET session_replication_role = replica;
		DELETE FROM price WHERE token = 'fixed'});
	my $now = $node->sql('SELECT now()');
	$server->append_conf('postgresql.conf', "converge.compare_interval = '1s'");

	# a reload ends the rest that the worker takes after each table
	$node->wait_for(
		"SELECT (SELECT count(*) FROM converge.stat_compare WHERE compared_at > '$now'
		AND \"table\" = ANY ('{price,sale,stock}'::regclass[])) FROM pg_reload_conf()", 3);
	$server->append_conf('postgresql.conf', "converge.compare_interval = '1d'");
	$server->reload;
	my $found = $node->sql('SELECT "table", key FROM converge.differences');
	$self->fault("$name finds these differences: $found") if $found ne 'price|{"id": 1}';
	my $advice = q{SELECT substring(what_to_do FROM 'SELECT .*;') FROM converge.check()
		WHERE finding ~ 'differs? from'};
	$self->node('office')->sql($node->sql($advice) || die "check() has no advice\n");
	$self->sync_offices;
	$self->{counts}{comparisons}++;
	return $self->await_orders;
}

1;
