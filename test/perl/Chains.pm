# Carries out a history of a chain on real servers: one or two offices, and branches that reach them
# through proxy.pl.
#
#   my $chain = Chains->new($name);
#   my @wrong = $chain->live(Chains::Plan::steps($seed, 12));
#
# The step "cut leeds" calls do_cut('leeds').  Each write is judged at once by Chains::Terms, and
# entered in a ledger, with which Chains::Judge compares the nodes in the end.
#
# A branch learns of new terms late.  So a write must succeed if the terms of the branch's last sync
# and the newest allow it, and must fail if both forbid it.  The search for secrets is made before
# each change of the terms, and passes what a branch could ever read.
package Chains;

use strict;
use warnings;
use parent qw(Configured Chains::Labels Chains::Recovery Chains::Reshaping Chains::WorkingOffice);
use Chains::Judge;
use Chains::LabelJudge;
use Chains::Schema;
use Chains::Secrets;
use Chains::Terms;
use Dumps qw(run_client);
use File::Path qw(remove_tree);
use Gaps;
use IPC::Run ();
use List::Util qw(all any);
use PostgreSQL::Test::Utils ();
use Test::More;
use Time::HiRes qw(time);

my $last_port = 41000;

# Servers are named after the history, so that their logs stay apart.
sub new
{
	my ($class, $name) = @_;
	return bless {
		history => $name,
		folder => PostgreSQL::Test::Utils::tempdir_short(),
		number => 0,
		terms => Chains::Terms->new,
		(map { $_ => [] } qw(offices branches ledger wrong)),
		map { $_ => {} } qw(known full backups seen counts away)
	}, $class;
}

sub offices { my ($self) = @_; return @{ $self->{offices} } }
sub branches { my ($self) = @_; return @{ $self->{branches} } }
sub ledger { my ($self) = @_; return @{ $self->{ledger} } }
sub terms { my ($self) = @_; return $self->{terms} }
sub is_branch { my ($self, $name) = @_; return exists $self->{known}{$name} }
sub is_up { my ($self, $name) = @_; return $self->{$name}{_pid} }

# How often each thing has happened, by which a test knows that it has tested something.
sub counts { my ($self) = @_; return $self->{counts} }

sub fault
{
	my ($self, @lines) = @_;
	push @{ $self->{wrong} }, map { "step $self->{number}: $_" } @lines;
	return;
}

# Runs the steps, and returns what is wrong.
sub live
{
	my ($self, @steps) = @_;
	eval {
		for my $step (@steps, 'sync', 'judge')
		{
			my ($action, @words) = split ' ', $self->{step} = $step;
			note ++$self->{number}, ": $step";
			my $method = $self->can("do_$action") or die "there is no such step\n";
			$self->$method(@words);
		}
		1;
	} or $self->fault("$self->{step}: $@", eval { Chains::Judge::health($self) });
	Psql::disconnect();
	for my $server (map { $self->{$_} // () } $self->offices, $self->branches, 'standby')
	{
		$server->stop('immediate');
		remove_tree($server->data_dir) if !@{ $self->{wrong} };
	}
	remove_tree($self->{folder});
	return @{ $self->{wrong} };
}

sub DESTROY
{
	my ($self) = @_;
	local ($?, $@);
	eval { IPC::Run::kill_kill($self->{proxy}{harness}) } if $self->{proxy};
	return;
}

# --- servers and links ------------------------------------------------------------------------

sub add
{
	my ($self, $name) = @_;
	my $server = $self->{$name} = Converge::new_server("$self->{history}_$name",
		conf => "wal_level = replica\nmax_wal_senders = 4\n");
	$server->start;
	Converge::create_roles($server);
	$self->create_database($name);
	return $self->node($name);
}

sub proxy
{
	my ($self, $command) = @_;
	my $proxy = $self->{proxy} //= { in => '', out => '' };
	$proxy->{harness} //= IPC::Run::start([ $^X, $INC{'Chains.pm'} =~ s/Chains\.pm$/proxy.pl/r ],
		'<', \$proxy->{in}, '>', \$proxy->{out});
	@$proxy{qw(in out)} = ("$command\n", '');
	$proxy->{harness}->pump until $proxy->{out} =~ /\n/;
	return $proxy->{out} =~ /^ok/ || die "proxy: $command: $proxy->{out}\n";
}

# Returns the address of a server by way of a new link of the proxy.
sub line_to
{
	my ($self, $server, $link) = @_;
	my ($folder, $port) = ($self->{folder}, ++$last_port);
	$self->proxy(sprintf "link $link $folder/.s.PGSQL.$port %s/.s.PGSQL.%d",
		$server->host, $server->port);
	return "host=$folder port=$port";
}

# Returns the item by which a branch reaches an office, over a link that is recorded.
sub link_to
{
	my ($self, $branch, $office) = @_;
	my $address = $self->line_to($self->{$office}, "$branch>$office");
	$self->proxy("record $branch>$office $self->{folder}/$branch.from.$office");
	return "$office=$address dbname=shop user=$branch";
}

sub list_members
{
	my ($self) = @_;
	my @shops =
	  map { "$_=" . ($self->{full}{$_} ? 'inbound' : 'branch') . " user=$_" } $self->branches;
	$self->configure($_, [ $self->offices, @shops ]) for $self->offices;
	return;
}

sub do_found
{
	my ($self, @offices) = @_;
	$self->{offices} = \@offices;
	$self->add($_)->sql('CREATE EXTENSION pg_converge') for @offices;
	$self->list_members;
	$self->group(@offices);
	my $access = \%Chains::Schema::ACCESS;
	$self->migrate('office', join ';', $Chains::Schema::TABLES,
		map { $self->access_call($_, split ' ', $access->{$_}[0]) } sort keys %$access);
	return;
}

# Is given pairs of a branch and its value.  The branches join at the same time.
sub do_open
{
	my ($self, %value) = @_;
	$self->do_values('office', $_, $value{$_}) for sort keys %value;
	return $self->join_shops(sort keys %value);
}

sub join_shops
{
	my ($self, @names) = @_;
	for my $name (@names)
	{
		$self->node($_)->sql("CREATE ROLE $name LOGIN") for $self->offices;
		$self->add($name);
		push @{ $self->{branches} }, $name;
	}
	$self->list_members;
	for my $name (@names)
	{
		$self->configure($name,
			[ "$name=inbound user=$name", map { $self->link_to($name, $_) } $self->offices ]);
		$self->node($name)->sql("CREATE ROLE $name LOGIN; CREATE EXTENSION pg_converge");
		$self->{known}{$name} = $self->terms->copy if !$self->{full}{$name};
	}
	$self->node($_)->wait_joined for @names;
	return;
}

# --- outages, which last until "mend" ---------------------------------------------------------

sub do_cut
{
	my ($self, $branch, @offices) = @_;
	$self->proxy("cut $branch>$_") for @offices ? @offices : $self->offices;
	return;
}

# A connection of the branch breaks after so many more bytes.
sub do_break
{
	my ($self, $branch, $bytes) = @_;
	$self->proxy("truncate $branch>$_ $bytes") for $self->offices;
	return;
}

sub do_close { my ($self, $name) = @_; return $self->{$name}->stop }

sub start
{
	my ($self, $name) = @_;
	return if $self->is_up($name);
	$self->{$name}->start;
	return $self->node($name)->wait_ready;
}

sub do_crash
{
	my ($self, $name) = @_;
	$self->{$name}->stop('immediate');
	return $self->start($name);
}

# Calls pause() or resume() of each office for the other.
sub between_offices
{
	my ($self, $method) = @_;
	my ($first, $second) = $self->offices;
	for my $pair ($second ? ([ $first, $second ], [ $second, $first ]) : ())
	{
		my $node = $self->node($pair->[0]);
		$node->wait_for("SELECT count(*) FROM converge.stat_peers WHERE name = '$pair->[1]'", 1);
		$node->$method($pair->[1]);
	}
	return;
}

# The offices take nothing from each other.
sub do_part
{
	my ($self) = @_;
	$self->{parted} = 1;
	return $self->between_offices('pause');
}

# The offices' logs lose all that they have.
sub do_age
{
	my ($self) = @_;
	return cut_log(map { $self->node($_) } $self->offices);
}

sub sync_offices
{
	my ($self) = @_;
	return if $self->offices < 2;
	$self->between_offices('resume') if delete $self->{parted};
	for my $clock (map { $self->node($_)->clock } $self->offices)
	{
		$self->node($_)->wait_for(
			"SELECT progress OPERATOR(converge.>=) '$clock'
			AND NOT EXISTS (SELECT FROM converge.pending_commands) FROM converge.node_info()"
		) for $self->offices;
	}
	return;
}

sub do_mend
{
	my ($self) = @_;
	for my $branch ($self->branches)
	{
		$self->proxy("heal $branch>$_") for $self->offices;
		$self->start($branch);
	}
	$self->between_offices('resume') if delete $self->{parted};
	return;
}

sub do_sync
{
	my ($self) = @_;
	$self->do_mend;
	$self->sync_offices;
	for my $name ($self->branches)
	{
		$self->node($name)->wait_synced;
		$self->{known}{$name} = $self->terms->copy if !$self->{full}{$name};
	}
	$self->{synced} = $self->{number};
	return;
}

# --- terms and migrations ---------------------------------------------------------------------

# Runs a transaction as the owner, while the offices are in sync.  $entry is its entry, if any.
sub migrate
{
	my ($self, $office, $sql, $entry) = @_;
	$self->sync_offices;
	my $printed = $self->node($office)->as_owner->sql($sql = "BEGIN; $sql; COMMIT");
	push @{ $self->{saved}{calls} }, [ $sql, $entry ] if $self->{saved};
	$self->sync_offices;
	return grep { length } split /\n/, $printed;
}

# Changes the judge's terms, and returns the call that does the same at an office.
sub access_call
{
	my ($self, $table, $read, $write, $deletes) = @_;
	$self->terms->set_access($table, $read, $write, $deletes);
	return
		"SELECT converge.set_branch_access('$table', '$read', '$write'"
	  . ($self->terms->is_split($table) ? ", by => '${\ $self->terms->column($table) }'" : '')
	  . ($deletes ? ', deletes => true)' : ')');
}

# Returns statements that write and delete a row of this shop, whose marker is only for the branches
# that read it now.
sub confidential_row
{
	my ($self, $table, $shop) = @_;
	my $name = "past$self->{number}";
	$self->{readers}{"$name $shop"}{$_} = $self->terms->allow($_, 'read', $table, $shop)
	  for $self->branches;
	my $column = $self->terms->column($table);
	return map { s/\bshop\b/$column/gr } Chains::Schema::past($table, $shop, $name);
}

sub leave_past
{
	my ($self, $office, $table, $shop) = @_;
	return if !$Chains::Schema::ACCESS{$table} || $table =~ /^(?:sale|line|card)$/;
	return $self->node($office)->as_owner->sql(join ';', $self->confidential_row($table, $shop));
}

sub do_access
{
	my ($self, $office, @access) = @_;
	$self->leave_past($office, $access[0], 7);
	$self->search_wire($_) for $self->branches;
	return $self->migrate($office, $self->access_call(@access));
}

sub do_values
{
	my ($self, $office, $branch, @values) = @_;
	$self->search_wire($branch) if $self->is_branch($branch);
	$self->leave_past($office, 'receipt', $_) for @values;
	$self->terms->set_values($branch, @values);
	$self->sync_offices;
	my $sql = "SELECT converge.add_branch('$branch', '{${\ join ',', @values }}')";
	$self->node($office)->sql($sql);
	push @{ $self->{saved}{calls} }, [ $sql, undef, 'as superuser' ] if $self->{saved};
	return $self->sync_offices;
}

# Returns a statement of Chains::Schema for this step, and for the present columns of a table.
sub fill_in
{
	my ($self, $sql, $table, $columns_of) = @_;
	my $column = $self->terms->column($columns_of // $table);
	return $sql =~ s/@/$table/gr =~ s/#/$self->{number}/gr =~ s/\bshop\b/$column/gr;
}

# A new table that is "closed" gets no access.
sub do_migrate
{
	my ($self, $office, $kind, $table, $closed) = @_;
	my $action = $Chains::Schema::INSERTS{$kind} ? 'insert' : 'migrate';
	my $entry = $self->new_entry($office, $action, $table, 7);
	my $sql = $self->fill_in(
		  $kind eq 'require_status'
		? $Chains::Schema::REQUIRE_STATUS
		: $Chains::Schema::MIGRATIONS{$kind},
		$table);
	$self->terms->set_access($table, 'none', 'none') if $closed;
	$sql .= ';' . $self->access_call($table, 'own', 'own') if $kind eq 'add_table' && !$closed;
	$entry->{rows} = [ $self->migrate($office, "$sql; $entry->{receipt}", $entry) ];
	push @{ $self->{ledger} }, $entry;
	$self->{counts}{migrations}++;
	return;
}

# --- writes -----------------------------------------------------------------------------------

# Returns an entry for the ledger.  Its transaction has to insert the receipt.
sub new_entry
{
	my ($self, $name, $action, $table, $shop) = @_;
	my $token = "t$self->{number}";
	my ($own) = ($self->terms->owned($name), $shop);
	return {
		%$self{qw(step number)},
		node => $name,
		action => $action,
		table => $table,
		shop => $shop,
		token => $token,
		readers => [
			grep { $self->{known}{$_}->allow($_, 'read', $table, $shop) } keys %{ $self->{known} }
		],
		receipt => "INSERT INTO receipt VALUES ('$token', $own, secret('receipt', $own))"
	};
}

# Returns the outcomes that a write may have: "written", or SQLSTATEs.
sub outcomes
{
	my ($self, $name, $action, $table, @shops) = @_;
	my $known = $self->{known}{$name} or return 'written';
	my $allow = sub {
		my ($terms) = @_;
		return all { $terms->allow($name, $action, $table, $_) } @shops;
	};
	return (map { $allow->($_) ? 'written' : '42501' } $self->terms, $known),
	  (all { $_->has_table($table) } $self->terms, $known) ? () : '42P01';
}

# Runs a write with its receipt, and returns its outcome, its error, and the lines that it prints.
sub try_write
{
	my ($self, $entry, $sql) = @_;

	# the variable has the SQLSTATE of the write, and a failed transaction ends with a rollback
	my (undef, $out, $error) = $self->node($entry->{node})->as_owner->try(
		"BEGIN; SET LOCAL statement_timeout = '${Converge::timeout}s'; $entry->{receipt}; $sql;
		COMMIT; SELECT 'state', :'LAST_ERROR_SQLSTATE'", on_error_stop => 0);
	my @rows = split /\n/, $out;
	my ($state) = (pop @rows // '') =~ /^state\|(\w+)/ or die "no answer: $error\n";
	return $error =~ /ERROR: / ? $state : 'written', $error, @rows;
}

sub do_write
{
	my ($self, $name, $action, $table, @shops) = @_;
	return if !$self->{$name} || !$self->is_up($name);
	my $entry = $self->new_entry($name, $action, $table, $shops[0]);
	my $sql = $Chains::Schema::WRITES{$action}->($table, $shops[0], $entry->{token}, $shops[1]);

	# a write that is refused would leave its marker on the branch's disk
	$sql =~ s/secret\(/concat(/g
	  if $self->terms->owned($name) && !$self->terms->allow($name, 'read', $table, $shops[0]);

	# for a moment, the rows that an office writes have a value that never commits
	$sql .= Chains::Schema::draft($table)
	  if $action ne 'flood' && any { $_ eq $name } $self->offices;

	# a branch that is behind may have the other name of the split column, or be about to change it
	my @columns = $self->terms->column($table);
	push @columns, qw(shop outlet shop outlet)
	  if $self->{was_renamed}{$table} && !any { $_ eq $name } $self->offices;
	my ($outcome, $error, @rows);
	for my $column (@columns)
	{
		($outcome, $error, @rows) = $self->try_write($entry, $sql =~ s/\bshop\b/$column/gr);
		last if $outcome ne '42703';
	}
	return if $action eq 'pay' && $error =~ /column "status"/;    # the node lacks that migration
	$self->judge_markers($name, 'an error', Chains::Secrets::in_text($error))
	  if $self->is_branch($name);
	push @{ $self->{ledger} }, { %$entry, rows => \@rows } if $outcome eq 'written';
	note "it has written @rows" if @rows == 1;
	return if $outcome eq 'written' && !@rows;
	$self->{counts}{ $self->is_branch($name) ? "$outcome at branches" : "$outcome at offices" }++;
	my @right = $self->outcomes($name, $action, $table, @shops);
	$self->fault("$self->{step}: $outcome instead of @right $error")
	  if !any { $_ eq $outcome } @right;
	return;
}

# --- restores ---------------------------------------------------------------------------------

sub do_backup
{
	my ($self, $name) = @_;
	$self->start($name);
	remove_tree(my $path = "$self->{folder}/$name.backup");
	run_client($self->node($name), qw(pg_basebackup -c fast --no-sync --no-manifest -D), $path);
	$self->{backups}{$name} = $self->{number};
	return;
}

# A node does not join with a dump that has writes which the group lacks.
sub do_dump
{
	my ($self, $name) = @_;
	$self->do_sync;
	return run_client($self->node($name), qw(pg_dump -Fc -f), "$self->{folder}/$name.dump", 'shop');
}

# Stops a branch whose data will be replaced.  It may lose what it has written after this step,
# unless an office has that.
sub lose_since
{
	my ($self, $name, $number) = @_;
	$self->{$name}->stop('immediate');
	$self->judge_markers($name, 'its files', Chains::Secrets::in_files($self->node($name)));
	my %sent = map { $_ => 1 }
	  map { split /\n/, $self->node($_)->sql('SELECT token FROM receipt') } $self->offices;
	$_->{unsent} = 1
	  for grep { $_->{node} eq $name && $_->{number} > $number && !$sent{ $_->{token} } }
	  $self->ledger;
	$self->{counts}{restores}++;
	return;
}

# Replaces the files of a stopped server with its backup.
sub put_back
{
	my ($self, $name) = @_;
	remove_tree(my $data = $self->{$name}->data_dir);
	PostgreSQL::Test::Utils::system_or_bail(qw(cp -a), "$self->{folder}/$name.backup", $data);
	return;
}

# As the manual says, the application returns when the branch is in sync.
sub do_restore
{
	my ($self, $name) = @_;
	$self->lose_since($name, $self->{backups}{$name});
	$self->put_back($name);
	return $self->do_sync;
}

# No horizon covers a row that was handed in, so the office "may lack" such a row of a dump.
# Follows the advice to delete those until the branch has joined.  The judge wants them all back.
sub clear_handed_in
{
	my ($self, $name) = @_;
	my ($node, $deadline, $pause) = ($self->node($name), time + $Converge::timeout);
	while (time < $deadline && $node->sql('SELECT converge.ready()') ne 't')
	{
		my (undef, $said) = $node->try(q{SELECT finding FROM converge.check()});
		my @commands = $said =~ /and run: (SET session_replication_role .* IS NOT TRUE;)/g;
		$node->sql("@commands SELECT pg_reload_conf()") if @commands;
		Pace::rest($pause);
	}
	return;
}

# Gives a branch a new database, which the function fills, and waits until it has joined again.
sub join_again
{
	my ($self, $name, $fill) = @_;
	$self->lose_since($name, 0);
	$self->{$name}->start;
	$self->create_database($name);
	$fill->($self->node($name));
	$self->do_mend;
	$self->clear_handed_in($name) if $self->{has_handed_in};
	$self->node($name)->wait_joined;
	return $self->do_sync;
}

sub do_load
{
	my ($self, $name) = @_;
	return $self->join_again($name,
		sub { run_client($_[0], qw(pg_restore -d shop), "$self->{folder}/$name.dump") });
}

sub do_rebuild
{
	my ($self, $name) = @_;
	return $self->join_again($name, sub { $_[0]->sql('CREATE EXTENSION pg_converge') });
}

# --- judging ----------------------------------------------------------------------------------

# Reports the markers that a branch could never read, and counts the others.  A former full shop has
# been sent all, and its files keep that until they are overwritten.
sub judge_markers
{
	my ($self, $name, $place, @markers) = @_;
	return if exists $self->{full}{$name} && $place =~ /traffic|files/;
	for my $marker (@markers)
	{
		my ($table, $shop, $flood) = split ' ', $marker;
		next if $self->{seen}{$name}{$place}{$marker}++ || $self->{readers}{$marker}{$name};
		next if exists $self->{full}{$name} && $table =~ /^(?:draft|past)/;
		$self->{counts}{"markers of labels in $place"}++, next
		  if $table eq 'label' && $self->may_have_marker($name, $shop);
		$self->{counts}{ ($flood ? 'own markers of floods' : 'own markers') . " in $place" }++,
		  next
		  if $self->terms->could_read($name, $table, $shop);
		$self->fault("$name has a secret of \"$marker\" in $place");
	}
	return;
}

sub search_wire
{
	my ($self, $name) = @_;
	return $self->judge_markers($name, 'its traffic',
		Chains::Secrets::on_the_wire(glob "$self->{folder}/$name.from.*"));
}

# Each branch must have been seen to get its own stock, or the search is blind.
sub search_secrets
{
	my ($self, $name) = @_;
	my $node = $self->node($name);
	my ($own) = $self->terms->owned($name);
	$node->sql('CHECKPOINT');
	$self->search_wire($name);
	$self->judge_markers($name, 'its files', Chains::Secrets::in_files($node));

	# a former full shop keeps the keys of removed rows until their states are packed again
	my @except = exists $self->{full}{$name} ? qw(states state_packs loss_log) : ();

	# and its own unsent writes to them are on record
	$self->judge_markers(
		$name,
		'its records',
		Chains::Secrets::in_text(
			$node->sql("SELECT * FROM converge.loss_log WHERE kind <> 'refused'")));
	$self->judge_markers($name, 'its records', Chains::Secrets::in_records($node, @except));
	$self->fault("the search does not find the stock of $name in $_")
	  for grep { !exists $self->{full}{$name} && !$self->{seen}{$name}{$_}{"stock $own"} }
	  'its traffic', 'its files';
	return;
}

# Reports what a function returns, unless that ends soon: what one branch has sent has yet to reach
# the others.
sub expect_nothing_from
{
	my ($self, $check) = @_;
	my ($deadline, $pause, @wrong) = (time + $Converge::timeout / 2);
	Pace::rest($pause) while (@wrong = $check->()) && time < $deadline;
	return $self->fault(@wrong);
}

sub do_judge
{
	my ($self) = @_;
	my @checks = map { Chains::Judge->can($_) } qw(subsets transactions ledger counters health);
	push @checks, map { Chains::LabelJudge->can($_) } qw(subsets labels ledger) if $self->{labeled};
	$self->do_sync;
	$self->expect_nothing_from(
		sub {
			map { $_->($self) } @checks;
		});
	$self->fault(Chains::LabelJudge::repair($self)) if $self->{labeled};
	$self->fault(Chains::Judge::crashes($self));
	$self->{counts}{"rows of $_ at the office"} +=
	  $self->node('office')->sql("SELECT count(*) FROM converge.$_")
	  for qw(quarantine conflicts);
	$self->search_secrets($_) for $self->branches;
	return;
}

1;
