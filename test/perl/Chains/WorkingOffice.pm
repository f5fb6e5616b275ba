# The steps of Chains.pm in which the only office loses all kinds of work, and a person brings it
# back.  OfficePlan.pm puts them in order, and Census.pm judges the result.
package Chains::WorkingOffice;

use strict;
use warnings;
use Chains::Census;
use List::Util qw(all any);
use Test::More;

sub lines { my ($node, $sql) = @_; return split /\n/, $node->sql($sql) }

# --- before the loss ------------------------------------------------------------------------------

sub is_away
{
	my ($self, $name) = @_;
	return $self->{away}{$name} && !$self->{away}{$name}{until};
}

# These shops get all that the office has now, and nothing more until "call_in".
sub do_miss
{
	my ($self, @names) = @_;
	my @linked = grep { !$self->is_away($_) } $self->branches;
	$self->node($_)->wait_synced for @linked, @linked;
	for my $name (grep { !$self->is_away($_) } @names)
	{
		$self->do_cut($name);
		$self->{away}{$name} = { from => $self->{number} };
	}
	return;
}

# Writes a row into a table that no branch reads yet.  It will be in the backup.
sub do_confide
{
	my ($self, $table) = @_;
	(my $insert, $self->{retraction}) = $self->confidential_row($table, 7);
	return $self->node('office')->as_owner->sql($insert);
}

sub do_retract
{
	my ($self) = @_;
	return $self->migrate('office', $self->{saved}{retraction} = $self->{retraction});
}

# --- the loss -------------------------------------------------------------------------------------

sub replica_id
{
	my ($self, $name) = @_;
	return $self->node($name)->sql('SELECT replica_id FROM converge.node_info()');
}

# Restores the office, and notes what has outlived it.
sub do_lose_office
{
	my ($self) = @_;
	$self->do_miss($self->branches);
	$self->do_restore_office;
	$self->{counts}{'second restores'}++ if $self->{saved}{restores}++;
	$self->{census} = Chains::Census->new($self);
	$self->{old_ids} = { map { $_ => $self->replica_id($_) } $self->branches };
	$self->{has_handed_in} = 1;
	@$self{qw(named crashes stops)} = ([], [], {});
	return $self->do_call_in(grep { $_ eq 'hull' } $self->branches);
}

sub do_call_in
{
	my ($self, @names) = @_;
	for my $name (@names)
	{
		$self->start($name);
		$self->proxy("heal $name>office");
		$self->{away}{$name}{until} = $self->{number};
	}
	return;
}

# --- the recovery ---------------------------------------------------------------------------------

sub commands
{
	my ($self) = @_;
	return $self->node('office')->sql('SELECT count(*) FROM converge.commands');
}

# Orders all branches without naming one, after "repeat".
sub do_order
{
	my ($self) = @_;
	$self->{counts}{'recoveries by the old steps'}++;
	$self->{commands} = $self->commands;
	return $self->node('office')->sql('SELECT converge.reinitialize_branches()');
}

sub do_recover
{
	my ($self, @names) = @_;
	my $office = $self->node('office');
	$self->{counts}{ @{ $self->{named} } ? 'later calls' : 'recoveries by one call' }++;
	$self->{census}->name(@names);
	push @{ $self->{named} }, @names;
	$self->{commands} = $self->commands;
	return $office->sql("SELECT converge.recover_from(VARIADIC '{${\ join ',', @names }}')");
}

sub is_active
{
	my ($self, $name) = @_;
	return $self->node('office')
	  ->sql("SELECT state FROM converge.branches WHERE node_name = '$name'") eq 'active';
}

sub has_merged
{
	my ($self, $name) = @_;
	return $self->replica_id($name) !~ /^(?:\Q$self->{old_ids}{$name}\E)?$/;
}

# Returns the text of the finding that asks for a person.  One that names a silent shop does not.
sub stop
{
	my ($self) = @_;
	return $self->node('office')->sql(
		q{SELECT finding, what_to_do, command FROM converge.diagnostics
		WHERE code = 'recovery_waiting' AND finding ~ 'lost (command|call)' LIMIT 1});
}

# Each says whether a recovery has come to a phase.  It is given the shop that goes first, and the
# others that are open.
my %HAS_REACHED = (
	called => sub { 1 },
	commands => sub { $_[0]->commands > $_[0]{commands} },
	waiting => sub { $_[0]->stop },
	merged => sub { $_[0]->has_merged($_[1]) },
	handed_in => sub { $_[0]->has_merged($_[1]) && $_[0]->is_active($_[1]) },
	others_merged => sub {
		my ($self, undef, @others) = @_;
		any { $self->has_merged($_) } @others;
	});

# A node is to crash as soon as "await" sees that phase.
sub do_crash_at
{
	my ($self, $phase, $name) = @_;
	push @{ $self->{crashes} }, [ $phase, $name ];
	return;
}

sub crash_if_due
{
	my ($self, @names) = @_;
	my ($first) = (@{ $self->{named} }, @names);
	for my $crash (splice @{ $self->{crashes} })
	{
		my ($phase, $name) = @$crash;
		push(@{ $self->{crashes} }, $crash), next
		  if !$HAS_REACHED{$phase}->($self, $first, grep { $_ ne $first } @names);
		note "$name crashes: $phase";
		$self->{counts}{"crashes in the phase $phase"}++;
		$self->do_crash($name);
	}
	return;
}

# Does what the finding prints, once.  That is to fill the rows that its query shows, or to let the
# command go on.  Before a table is opened, the person deletes its confidential row again.
sub act_on_stop
{
	my ($self) = @_;
	my ($text, $office) = ($self->stop, $self->node('office'));
	return if !$text || $self->{stops}{$text}++;
	note "the recovery stops: $text";
	my ($harm, $table) = $text =~ /(reject|drop|read) \w+ of table public\.(\w+)/ or die "$text\n";
	my ($rows) = $text =~ /SELECT \* FROM \S+ (WHERE .*?);/s;
	my ($settle) = $text =~ /(SELECT converge\.settle_migration\(.*?\);)/;
	my $retraction = $self->{saved}{retraction} // '';
	$self->{counts}{"stops before a command would $harm"}++;
	return $office->as_owner->sql("UPDATE $table SET status = 'filled' $rows") if $harm eq 'reject';
	$office->as_owner->sql($retraction) if $harm eq 'read' && $retraction =~ /FROM $table /;
	return $office->sql($settle);
}

# Waits as the manual says, until these shops are active.  By then they must have been copied.
sub do_await
{
	my ($self, @names) = @_;
	my $is_over = sub {
		$self->crash_if_due(@names);
		$self->act_on_stop;
		return all { $self->is_active($_) } @names;
	};
	Converge::wait_until("@names are active", $is_over);
	$self->fault("$_ is active, but has not been reinitialized")
	  for grep { !$self->has_merged($_) } @names;
	$self->node($_)->wait_synced for @names;
	return;
}

# --- afterwards -----------------------------------------------------------------------------------

# Gives a status to the rows of shops that have missed its backfill.
sub fill_quarantined
{
	my ($self) = @_;
	my $office = $self->node('office');
	$self->{counts}{'rows filled after a recovery'} += lines(
		$office, q{SELECT 1, converge.restore("table", key::jsonb, '{"status": "filled"}')
		FROM converge.quarantined_rows WHERE "row"::jsonb -> 'status' = 'null'});
	return;
}

# Writes the products that only unnamed shops had at the office, by the statements that they print.
sub adopt_products
{
	my ($self) = @_;
	for my $name ($self->branches)
	{
		my $commands = $self->node($name)->sql(
			q{SELECT translate(command, chr(10), ' ') FROM converge.choices('product')
			WHERE command ~ '^INSERT'});
		for my $command (split /\n/, $commands)
		{
			my $office = $self->node('office')->as_owner;
			my ($failed, undef, $error) = $office->try($command);

			# The shop may have missed the backfill, and then a person has to give the status.
			($failed, undef, $error) = $office->try($command =~ s/NULL(?=::\S*text)/'filled'/gr)
			  if $failed && $error =~ /null value in column "status"/;
			die "$command: $error\n" if $failed && $error !~ /duplicate key/;
			$self->{counts}{'adopted products'}++ if !$failed;
		}
	}
	return;
}

# Judges the recovery, and then does what is left for a person.
sub do_audit
{
	my ($self) = @_;
	my $census = $self->{census};
	$self->{crashes} = [];
	$self->do_await(grep { $_ eq 'hull' } $self->branches);
	$self->do_sync for 1, 2;
	$self->expect_nothing_from(sub { $census->faults });
	$self->{counts}{$_}++ for $census->findings;
	$census->mark_counts;
	$self->fill_quarantined;
	$self->adopt_products;
	$self->do_sync;
	$self->expect_nothing_from(
		sub {
			map { Chains::Judge->can($_)->($self) } qw(subsets counters families);
		});
	note $census->records if @{ $self->{wrong} };
	$self->node($_)->sql('SELECT count(*) FROM converge.acknowledge()')
	  for 'office', $self->branches;
	return;
}

sub do_discard_backup
{
	my ($self) = @_;
	delete $self->{saved};
	return $self->keep_tombstones(0);
}

1;
