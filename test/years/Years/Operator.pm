# Carries out the steps of a plan as the manual says.  The step "down n2 fast" calls do_down() with
# that node and that word.  An action returns why it was passed over or refused, or nothing.
#
# A step that ends with & is still under way during the next one.  So is any call that cannot
# finish yet: Site.pm pursues it.
package Years::Operator;

use strict;
use warnings;
use File::Path qw(remove_tree);
use List::Util qw(all any max);
use Time::HiRes qw(time);
use Years::Age;
use Years::Application;
use Years::Branch;
use Years::Leader;
use Years::Migrations;
use Years::Obstacles;
use Years::Waits;

sub new
{
	my ($class, $site, $patience) = @_;
	return bless { site => $site, patience => $patience, version => 0 }, $class;
}

sub new_node
{
	my ($self, $name, %more) = @_;
	my $node = $self->{site}->add_node(substr $name, 1);
	%$node = (%$node, kind => 'full', owes => '', %more);
	$node->{listed} = [ $node, $node->{member} ] if $self->{by_settings} && $node->{member};
	$self->{site}->install($node);
	return $node;
}

# With $by_settings, nodes come by converge.auto_join, and nobody calls create_group() or
# join_group().
sub found_group
{
	my ($self, $by_settings) = @_;
	my $site = $self->{site};
	my ($first, @others) = my @nodes = map { $self->new_node($_) } qw(n1 n2 n3);
	$self->{by_settings} = $by_settings;
	$site->sql($first, $Years::Application::SCHEMA, user => 'app');
	if ($by_settings)
	{
		$_->{listed} = [ reverse @nodes ] for @nodes;
		$site->configure($_) for @nodes;
		my $formed = sub {
			all { ($site->value($_, $site->has_joined($_)) // '') eq 't' } @nodes;
		};
		$site->wait_for($self->{patience}, $formed) or die "the group does not form\n";
	}
	else { $site->sql($first, $site->create_call($first)) }
	$site->sql($first, $Years::Application::IN_THE_GROUP, user => 'app');
	$site->sql($_,
		$by_settings ? q{SELECT converge.wait_for_sync('50s')} : $site->join_call($_, $first))
	  for @others;
	$site->{open} = 1;
	return;
}

# As the first step, this has been seen by found_group().
sub do_settings
{
	my ($self) = @_;
	return $self->{by_settings} ? () : 'the group was made by calls';
}

sub step
{
	my ($self, $step) = @_;
	my $site = $self->{site};
	local $self->{overlaps} = $step =~ s/\s*&$//;
	my ($action, @words) = split ' ', $step;
	my $method = $self->can("do_$action") or die "there is no action \"$action\"\n";
	my @new = $action =~ /^(join|clone|witness|inbound|branch)$/ ? shift @words : ();
	my @arguments = map { /^n(\d+)$/ ? $site->node($1) // { gone => 1 } : $_ } @words;
	my $held = delete $self->{held};
	@$site{qw(steps step_began)} = ($site->{steps} + 1, time);
	my $why = $action ne 'finish'
	  && (any { ref && $_->{gone} } @arguments) ? 'no such node' : $self->$method(@new, @arguments);
	$site->control("heal $held") if $held;
	$site->let_time_pass if !$self->{overlaps};
	return $why;
}

sub at_work
{
	my (@nodes) = @_;
	return all { $_->{up} && !$_->{frozen} && !$_->{owes} } @nodes;
}
sub can_admit { my ($node) = @_; return at_work($node) && $node->{kind} eq 'full' }

# --- outages --------------------------------------------------------------------------

# Note the transactions, the last migration and the reports that a node has, and see that they are
# on its disk.
sub take_stock
{
	my ($self, $node) = @_;
	return if !$node->{up} || $node->{frozen} || !any { $_ == $node } $self->{site}->with_tables;
	my ($marks, $version) = @{
		$self->{site}->sql(
			$node, q{SELECT token FROM mark;
				SELECT coalesce(max(version), 0) FROM schema_migrations;
				SELECT pg_logical_emit_message(true, 'flush', '')}
		)->{results}
	};
	@$node{qw(marks version)} = ([ map { @$_ } @$marks ], $version->[0][0]);
	$node->{reports} = [ $self->{site}->column($node, $Years::Application::LATE) ];
	$self->{version} = max($self->{version}, $node->{version});
	return;
}

sub do_down
{
	my ($self, $node, $mode) = @_;
	$self->take_stock($node);
	$self->{troubled} = 1;
	return $self->{site}->stop($node, $mode);
}

# Start one server, while other outages go on.
sub do_up
{
	my ($self, $node) = @_;
	$self->{site}->start($node);
	return;
}

sub do_crash
{
	my ($self, $node) = @_;
	$self->{site}->stop($node, 'immediate');
	$self->{site}->start($node);
	return;
}

sub do_freeze
{
	my ($self, $node) = @_;
	return 'not running' if !$node->{up} || $node->{frozen};
	$self->take_stock($node);
	$self->{troubled} = 1;
	return $self->{site}->freeze($node);
}

sub do_cut
{
	my ($self, $node, $other) = @_;
	my @ends = ($node->{number}, $other ? $other->{number} : 0);
	$self->{site}->link_quality(@$_, loss => 1000) for [@ends], [ reverse @ends ];
	if ($other) { $_->{cut} //= 'some' for $node, $other }
	else { $node->{cut} = 'all' }
	$self->{troubled} = 1;
	return $self->{site}->disturb;
}

sub do_pause
{
	my ($self, $node) = @_;
	return 'not at work' if !at_work($node);
	$self->{troubled} = $node->{paused} = $node->{was_paused} = 1;
	$self->{site}->disturb;
	return $self->try($node, 'SELECT converge.peer_pause(name) FROM converge.stat_peers');
}

# A node refuses new logins of its peers until one of them has noticed.  Its links stay open.
sub do_refuse
{
	my ($self, $node) = @_;
	my $site = $self->{site};
	return 'not all are at work' if $self->{troubled} || !at_work($site->present);
	my $linked =
	  "SELECT 1 FROM converge.stat_peers WHERE name = '$node->{name}' AND state = 'streaming'";
	my @peers = grep { !$_->{office} && $site->value($_, $linked) } $site->present;
	return 'nobody logs in to it' if $node->{office} || !@peers;
	my $found = "SELECT 1 FROM converge.diagnostics
		WHERE subject = 'peer $node->{name}' AND code IN ('login_refused', 'link_failed')";
	my $is_noticed = sub {
		scalar grep { $site->value($_, $found) } @peers;
	};
	for my $refuses (1, 0)
	{
		$site->disturb;
		$site->sql($node, 'ALTER ROLE replicator ' . ($refuses ? 'NOLOGIN' : 'LOGIN'));
		$site->sql($_, 'SELECT pg_reload_conf()') for $site->present;
		$site->wait_for($self->{patience}, sub { !$is_noticed->() == !$refuses })
		  or die "check() is wrong about logins to $node->{name}\n";
	}
	return;
}

sub do_mend
{
	my ($self) = @_;
	my $site = $self->{site};
	$site->await_judgment if $self->{troubled};
	$site->thaw($_) for $site->present;
	$site->heal_network;
	$site->start($_) for $site->present;
	for my $node (grep { $_->{was_paused} } $site->present)
	{
		# a node that has just started lists no peers yet
		my $resumed = sub {
			$site->value($node, 'SELECT name FROM converge.stat_peers')
			  && !$self->try($node, 'SELECT converge.peer_resume(name) FROM converge.stat_peers');
		};
		$site->wait_for($self->{patience}, sub { !$node->{up} || $resumed->() })
		  or die "$node->{name} cannot resume its links\n";
	}
	delete @$_{qw(cut paused)} for $site->nodes;
	$site->disturb if $self->{troubled};
	$self->{troubled} = 0;
	return;
}

# The logs lose what they have, as after converge.max_hint_age.
sub do_age
{
	my ($self) = @_;
	$self->{site}->cut_log($_, 0) for grep { at_work($_) } $self->{site}->with_tables;
	return;
}

# The records fill up, and a node misses so many runs of each job.
sub do_old
{
	my ($self, $runs) = @_;
	my $site = $self->{site};
	return 'not all are at work' if $self->{troubled} || !at_work($site->present);
	local $site->{open} = 0;
	$site->wait_for($self->{patience}, sub { $site->is_idle });
	$site->{dearer} = [ Years::Age->new($site, $self->{patience} + 2 * $runs)->compare($runs) ];
	return;
}

# A guest signs up and changes her login, and is erased.
sub do_erase
{
	my ($self, $node) = @_;
	my $site = $self->{site};
	my $login = "guest $site->{steps}";
	return 'not at work' if !at_work($node) || !has_tables($node);

	# in one transaction, so that no lost disk takes only the erasure with it
	my $sql = "SET statement_timeout = '20s'; INSERT INTO guest VALUES ('$login', 'Secret Street');
		UPDATE guest SET login = 'new $login' WHERE login = '$login';
		DELETE FROM guest WHERE login = 'new $login';
		SELECT converge.erase('guest', '\"new $login\"')";
	return eval { $site->sql($node, $sql, user => 'app'); 1 } ? () : $@;
}

# A job changes the key of a row that has a counter.
sub do_lower_case
{
	my ($self, $node) = @_;
	return 'not at work' if !at_work($node) || !has_tables($node);
	my $sql = "SET statement_timeout = '20s'; UPDATE patron SET mail = lower(mail)";
	return eval { $self->{site}->sql($node, $sql, user => 'app'); 1 } ? () : $@;
}

# Nodes that join later copy the setting, and a backup keeps the one that it was taken with.
sub do_fanout
{
	my ($self, $links) = @_;
	my $site = $self->{site};
	return 'not all are at work' if !at_work($site->present);
	$site->sql($_, "ALTER DATABASE torture SET converge.fanout = $links") for $site->present;
	my $sql = q{SELECT name FROM converge.stat_peers WHERE state = 'unlinked'};
	return if $links == 0 || $site->wait_for(
		$self->seconds,
		sub {
			any { $site->value($_, $sql) } $site->present;
		});
	return 'all links stay';
}

# --- calls ----------------------------------------------------------------------------

# The operator does not wait long for nodes that are known to be away.
sub seconds { my ($self) = @_; return $self->{troubled} ? 3 : 30 }

# Run a statement while life goes on.  Returns its error, or ''.
sub try
{
	my ($self, $node, $sql) = @_;
	my $site = $self->{site};
	my $session = $site->connect($node, settings => { statement_timeout => $self->seconds . 's' })
	  // die "$node->{name} does not answer\n";
	my $answer;
	$session->start($sql);
	$site->wait_for(2 * $self->{patience}, sub { $answer = $session->poll })
	  or die "no answer to: $sql\n";
	return $answer->{status} eq 'ok' ? '' : "$answer->{sqlstate} $answer->{message}";
}

# Moves the lead to a node, by a call there, on another node, or with force.  If all is well,
# the client that asks for the leader must then be served there.
sub do_lead
{
	my ($self, $node, $how) = @_;
	my $site = $self->{site};
	my ($caller, $force) = ref $how ? ($how, '') : ($node, $how ? ', force => true' : '');
	return 'not at work' if !can_admit($node) || !can_admit($caller);
	$site->{uses_leader} = 1;
	$site->{forced} ||= $force;
	my $why = $self->try($caller, "SELECT converge.set_leader('$node->{name}'$force)");
	return $why if $why;
	my $began = time;
	my $is_served = sub {
		any { $_->{node} == $node && $_->{began} > $began && $_->{status} eq 'ok' }
		  Years::Leader::tasks($site);
	};
	return if $site->wait_for($self->seconds, $is_served) || $self->{troubled} || $node->{quiet};
	die "$node->{name} has got the lead, and does not serve\n";
}

sub await_call
{
	my ($self, $node) = @_;
	my $site = $self->{site};
	$site->pursue($node);
	return $node->{owes} eq 'join' ? $self->hold_copy($node) : () if $self->{overlaps};
	$site->wait_for($self->seconds, sub { !$node->{owes} || $node->{refusal} });
	return;
}

# Let a join come to its copy of the rows, and stop its line there until the next step is over.
sub hold_copy
{
	my ($self, $node) = @_;
	my ($site, $link) = ($self->{site}, "$node->{name}>$node->{member}{name}");
	my $joins = sub { $node->{ $node->{listed} ? 'owes' : 'call' } };
	my $until = sub {
		my ($where, $sql) = @_;
		return $site->wait_for($self->seconds, sub { !$joins->() || $site->value($where, $sql) })
		  && $joins->();
	};
	return if !$until->($node, q{SELECT to_regclass('mark')});
	$site->control("delay $link 100");
	$site->control("hang $link")
	  if $until->(
		$node->{member},
		q{SELECT pid FROM pg_stat_activity WHERE query ~ '^SELECT converge.(beside|copy_)'});
	$self->{held} = $link;
	return;
}

# --- disks ----------------------------------------------------------------------------

# The nodes through which converge.auto_join may let a node join.
sub sources_of
{
	my ($node) = @_;
	return grep { $_ != $node && !$_->{gone} && $_->{kind} eq 'full' } @{ $node->{listed} // [] };
}

sub is_needed
{
	my ($self, $node) = @_;
	return any { $_ == $node }
	  map { $_->{office} // ($_->{owes} eq 'join' ? ($_->{member}, sources_of($_)) : ()) }
	  $self->{site}->present;
}

# Stop a node and destroy its data.  Transactions and reports that no other node has may be lost
# with it.
sub destroy
{
	my ($self, $node) = @_;
	my $site = $self->{site};
	my @others = grep { $_ != $node } $site->with_tables;
	$site->thaw($node);
	$self->take_stock($_) for $node, @others;
	return 'it has the only copy of a migration'
	  if !any { $_->{version} == $self->{version} } @others;
	$site->stop($node, 'immediate');
	$site->{clients}->advance;
	$self->take_stock($_) for @others;
	$site->{application}->only_safe(map { @{ $_->{marks} } } @others);
	push @{ $site->{reported_and_lost} }, @{ delete $node->{reports} // [] };
	remove_tree($node->{data});
	return;
}

sub do_backup
{
	my ($self, $node, $folder) = @_;
	return 'not at work' if !at_work($node);
	remove_tree(my $target = "$node->{dir}/" . ($folder // 'backup'));
	$self->{site}->base_backup($node, $target, '--no-manifest')
	  or die "no backup of $node->{name}\n";
	return;
}

sub do_restore
{
	my ($self, $node) = @_;
	return 'busy with a call' if $node->{owes};
	return 'no backup' if !-d "$node->{dir}/backup";
	if (my $why = $self->destroy($node)) { return $why }
	$self->{site}->run_root('cp', '-a', "$node->{dir}/backup", $node->{data});
	@$node{qw(restored has_lost)} = (1, 1);
	$self->{site}->start($node);
	return;
}

# A standby that has missed the last writes takes over, and the application goes on at once.
sub do_promote
{
	my ($self, $node) = @_;
	my $site = $self->{site};
	if (my $why = $self->do_backup($node, 'standby')) { return $why }
	$site->let_time_pass for 1, 2;
	if (my $why = $self->destroy($node)) { return $why }
	$site->run_root('mv', "$node->{dir}/standby", $node->{data});
	return $self->do_failover($node, 1);
}

# The server's files serve as a standby that has all of its WAL, as a synchronous one does.
sub do_failover
{
	my ($self, $node, $has_lost) = @_;
	my $site = $self->{site};
	$site->stop($node, 'immediate');
	$site->run_root('touch', "$node->{data}/standby.signal");
	@$node{qw(restored has_lost)} = (1, $has_lost);
	$site->start($node);
	$site->sql($node, 'SELECT pg_promote()');
	return;
}

# A disk changes some values while its server is stopped.  "checksums" is --enable or --disable.
# Returns why that cannot be done now.
sub damage_archive
{
	my ($self, $node, $checksums) = @_;
	my $site = $self->{site};
	return 'not all are at work' if $self->{troubled} || !at_work($site->present);
	return 'there is no majority' if $site->with_tables < 3 || !has_tables($node);
	# a copy gets its vote by being equal with all nodes, which the damage would prevent
	my $copied = q{SELECT count(*) FROM converge.copied_tables WHERE relid = 'archive'::regclass};
	return 'a new node has no vote yet'
	  if grep { $_ != $node && $site->value($_, $copied) } $site->with_tables;
	my $path = "$node->{data}/" . $site->value($node, q{SELECT pg_relation_filepath('archive')});
	$site->stop($node, 'fast');
	system 'sh', '-c', '"$0" --no-sync "$1" "$2" >/dev/null 2>&1', "$site->{bin}/pg_checksums",
	  $checksums, $node->{data};
	open my $file, '+<:raw', $path or die "$path: $!\n";
	read $file, my $page, 8192;
	seek $file, 0, 0;
	print {$file} $page =~ s/intact/rotten/gr;
	close $file or die "$path: $!\n";
	$site->start($node);
	return;
}

# Waits until a query is true on a node, which takes a round of its background comparison.  That
# sleeps in proportion to its work, so the wait goes on for as long as the round gets further.
sub await_comparison
{
	my ($self, $node, $query) = @_;
	my $site = $self->{site};
	my $began = time;
	my $compared = 0;
	until ($site->wait_for(2 * $self->{patience}, sub { $site->value($node, $query) }))
	{
		my ($tables) = $site->column($node,
			"SELECT count(*) FROM converge.stat_compare WHERE compared_at > to_timestamp($began)");
		return 0 if $tables <= $compared;
		$compared = $tables;
	}
	return 1;
}

# The server refuses the damaged page, and the operator runs what check() prints.
sub do_bad_page
{
	my ($self, $node) = @_;
	my $site = $self->{site};
	my $advice = q{SELECT command FROM converge.diagnostics WHERE code = 'rows_unreadable'};
	if (my $why = $self->damage_archive($node, '--enable')) { return $why }
	$self->await_comparison($node, $advice)
	  or die "the bad page of $node->{name} is not reported\n";
	my $session = $site->connect($node);
	for my $statement (split /\n/, $site->value($node, $advice))
	{
		$session->start($statement);
		$site->wait_for($self->{patience}, sub { $session->poll }) or die "$statement hangs\n";
	}
	$session->close;
	return $site->value($node, 'SELECT count(*) FROM archive') == 20
	  ? undef
	  : die "the rows of $node->{name} are not back\n";
}

# The server does not notice the damage.  The step ends when a vote has mended it, since a backup or
# a join would copy it.
sub do_rot
{
	my ($self, $node) = @_;
	my $site = $self->{site};
	if (my $why = $self->damage_archive($node, '--disable')) { return $why }
	my $mended = q{SELECT count(*) FROM archive HAVING bool_and(word = 'intact')};
	$self->await_comparison($node, $mended)
	  or die "the damage of $node->{name} stays\n";
	return;
}

sub do_lose_disk
{
	my ($self, $node, $member) = @_;
	return 'not at work' if $node->{owes} || !can_admit($member);
	return 'it is at one end of a join or an inbound link'
	  if $node->{office} || $self->is_needed($node);
	if (my $why = $self->destroy($node)) { return $why }
	remove_tree("$node->{dir}/backup");
	@$node{qw(owes member)} = ('join', $member);

	# it keeps its old file, unless that lists no member which stays
	push @{ $node->{listed} }, $member if $node->{listed} && !any { !$_->{owes} } sources_of($node);
	$self->{site}->install($node);
	return $self->await_call($node);
}

# The office of an inbound node loses its disk, and may join through that node.
sub do_lose_office
{
	my ($self, $shop) = @_;
	my ($site, $office) = ($self->{site}, $shop->{office});
	return 'not an inbound node by settings' if !$office || !$self->{by_settings};
	return 'not at work' if !at_work($shop, $office);
	if (my $why = $self->destroy($office)) { return $why }
	remove_tree("$office->{dir}/backup");
	@$office{qw(owes member)} = ('join', $shop);
	$site->install($office);
	$site->sql($office, $_)
	  for 'CREATE ROLE courier LOGIN', "SELECT converge.join_through('$shop->{name}')";
	$site->wait_for($self->{patience}, sub { !$office->{owes} })
	  or die "$office->{name} is not rebuilt\n";
	return;
}

# --- members --------------------------------------------------------------------------

sub do_join
{
	my ($self, $name, $member, $kind) = @_;
	return 'not at work' if !can_admit($member);
	return $self->await_call(
		$self->new_node($name, kind => $kind // 'full', owes => 'join', member => $member));
}

# A base backup of one node, which lacks the last writes, joins through that node or another one.
sub do_clone
{
	my ($self, $name, $original, $member) = @_;
	my $site = $self->{site};
	return 'not at work' if !can_admit($original) || !can_admit($member);
	if (my $why = $self->do_backup($original, 'clone')) { return $why }
	$site->let_time_pass;
	my $node = $site->add_node(substr $name, 1);
	%$node = (
		%$node,
		kind => 'full',
		owes => 'join',
		member => $member,
		%$original{qw(paused was_paused)});
	$site->run_root('mv', "$original->{dir}/clone", $node->{data});
	$node->{listed} = [ $node, $member ] if $self->{by_settings};
	$site->configure($node);
	$site->first_start($node);
	return $self->await_call($node);
}

# The first witness makes all nodes voters, also one that is waiting to leave.
sub do_witness
{
	my ($self, $name, $member) = @_;
	$_->{drafted} = 1 for grep { $_->{owes} eq 'leave' } $self->{site}->present;
	return $self->do_join($name, $member, 'witness');
}

sub do_inbound
{
	my ($self, $name, $office) = @_;
	my $site = $self->{site};
	return 'not at work' if !can_admit($office);
	my $node = $self->new_node(
		$name,
		kind => 'inbound',
		owes => 'join',
		member => $office,
		office => $office);
	$site->link_quality(0, $node->{number}, loss => 1000);
	$site->sql($_, 'CREATE ROLE courier LOGIN') for $node, $office;
	if ($self->{by_settings})
	{
		push @{ $office->{listed} }, $node;
		$site->configure($office);
	}
	else
	{
		$site->sql($office, "SELECT converge.$_")
		  for "grant_peer('courier')", "add_peer('$name', 'inbound user=courier')";
	}
	$self->do_backup($office) if -d "$office->{dir}/backup";    # an older one lacks the role
	return $self->await_call($node);
}

# A branch joins that holds only some rows (Branch.pm).  A history has at most one.  With the word
# "full", it holds all rows until the step "convert".
sub do_branch
{
	my ($self, $name, $office, $full) = @_;
	my $site = $self->{site};
	return 'the group was made by calls' if !$self->{by_settings};
	return 'not all are at work' if $self->{troubled} || !at_work($site->present);
	$site->sql($_, 'CREATE ROLE till LOGIN') for $site->present;
	$site->sql($office, $Years::Branch::TERMS, user => 'app');
	$site->sql($office, "SELECT converge.add_branch('$name', '{7}')") if !$full;
	$self->set_rights($office, 'manual') if $full;
	my $node = $self->new_node(
		$name,
		kind => 'branch',
		full => $full,
		owns => [7],
		owes => 'join',
		member => $office,
		office => $office);
	$site->link_quality(0, $node->{number}, loss => 1000);
	$site->sql($node, 'CREATE ROLE till LOGIN');
	push @{ $office->{listed} }, $node;
	$site->configure($office);
	return $self->await_call($node);
}

# A shop that has got rights of a bounded counter could not become a branch.
sub set_rights
{
	my ($self, $node, $strategy) = @_;
	$self->{site}
	  ->sql($node, "SELECT converge.set_strategy('$_', 'free', '$strategy')", user => 'app')
	  for qw(offer concert);
	return;
}

sub await_reinitialized
{
	my ($self, $branch) = @_;
	my $site = $self->{site};
	my $is_done = q{SELECT FROM converge.branches WHERE state = 'active'};
	$site->wait_for($self->{patience},
		sub { ($site->value($branch->{office}, "SELECT EXISTS ($is_done)") // '') eq 't' })
	  or die "$branch->{name} is not reinitialized\n";
	return;
}

sub do_reinitialize
{
	my ($self, $branch) = @_;
	return 'not at work' if !at_work($branch) || !$branch->{office}{up};
	$self->{site}->sql($branch->{office}, 'SELECT converge.reinitialize_branches()');
	return $self->await_reinitialized($branch);
}

# The application stops at an office until "recover", apart from the purchases.  A branch would
# bring its transactions back only in part, which the ledger does not allow for.
sub do_quiet
{
	my ($self, $office) = @_;
	my $site = $self->{site};
	$office->{quiet} = 1;
	local $site->{open} = 0;
	return $site->wait_for($self->{patience}, sub { $site->is_idle }) ? () : 'it is still busy';
}

# An office creates and fills a table that its branch may only read.
sub do_tariff
{
	my ($self, $branch) = @_;
	my $site = $self->{site};
	return 'not at work' if !at_work($branch, $branch->{office});
	$site->sql($branch->{office}, $_, user => 'app') for @Years::Branch::TARIFF;
	$branch->{has_tariff} = 1;
	$site->wait_for($self->{patience}, sub { Years::Branch::has_tariff($site, $branch) })
	  or die "$branch->{name} does not get the tariff\n";
	return;
}

# The restored office takes back what it has lost from its branch.
sub do_recover
{
	my ($self, $branch) = @_;
	return 'not at work' if !at_work($branch) || !$branch->{office}{up};
	my $refusal = $self->try($branch->{office}, "SELECT converge.recover_from('$branch->{name}')");
	return $refusal if $refusal;
	$self->await_reinitialized($branch);
	delete $branch->{office}{quiet};
	return;
}

sub do_convert
{
	my ($self, $shop) = @_;
	my $office = $shop->{office};
	return 'not at work' if !at_work($shop, $office);
	$self->{site}->sql($office, "SELECT converge.add_branch('$shop->{name}', '{7}')");
	delete $shop->{full};
	$self->{site}->configure($office);
	$self->await_reinitialized($shop);
	return $self->set_rights($office, 'balanced');
}

# The till uses a new value once the branch has heard of it.
sub do_owns
{
	my ($self, $branch, @values) = @_;
	my $site = $self->{site};
	$site->sql($branch->{office},
		"SELECT converge.add_branch('$branch->{name}', '{${\ join ',', @values }}')");
	$site->sql($branch, 'SELECT converge.wait_for_sync()') if @values > @{ $branch->{owns} };
	$branch->{owns} = \@values;
	return;
}

# A branch loses a row behind the extension's back, and the operator runs what check() prints.
sub do_spoil
{
	my ($self, $branch) = @_;
	my ($site, $office) = ($self->{site}, $branch->{office});
	my $advice = q{SELECT command FROM converge.diagnostics WHERE code = 'branch_differs'};
	$site->sql(
		$branch, q{SET converge.always_capture = off; SET session_replication_role = replica;
		DELETE FROM purchase WHERE id = (SELECT min(id) FROM purchase)});
	$site->wait_for(2 * $self->{patience}, sub { $site->value($office, $advice) })
	  or die "the difference of $branch->{name} is not reported\n";
	$site->sql($office, $site->value($office, $advice));
	return $self->await_reinitialized($branch);
}

# Before a node goes, the others become the voters if it is one.
sub relieve
{
	my ($self, $node, $on) = @_;
	my $site = $self->{site};
	my @staying = grep { $_ != $node && $_->{owes} ne 'leave' && !$_->{office} } $site->members;
	return 'not at work' if $node->{owes} || !at_work($on);
	return 'it is needed' if $self->is_needed($node) || 2 > grep { $_->{kind} eq 'full' } @staying;
	return 'the voters are being chosen'
	  if any { $_->{kind} eq 'witness' && $_->{owes} } $site->present;
	return if !any { $_->{kind} eq 'witness' } $site->nodes;
	return $self->try($on,
		"SELECT converge.set_voters('{" . join(',', map { $_->{name} } @staying) . "}')");
}

sub do_leave
{
	my ($self, $node) = @_;
	if (my $why = $self->relieve($node, $node)) { return $why }
	$node->{owes} = 'leave';
	return $self->await_call($node);
}

# Possible once the node's join or leave has ended.
sub do_finish
{
	my ($self, $node) = @_;
	return $node->{owes} ? 'its call has not ended' : ();
}

sub do_forget
{
	my ($self, $node, $on) = @_;
	if (my $why = $self->relieve($node, $on) || $self->destroy($node)) { return $why }
	$node->{gone} = $node->{lost} = 1;
	return $self->try($on, "SELECT converge.forget_peer('$node->{name}')");
}

# An inbound node is removed while it is connected, and its role can fetch no row any more.
sub do_expel
{
	my ($self, $shop) = @_;
	my ($site, $office) = ($self->{site}, $shop->{office} // return 'not an inbound node');
	if (my $why = $self->relieve($shop, $office)) { return $why }
	local $site->{open} = 0;
	$site->wait_for($self->{patience}, sub { $site->is_idle });
	$site->sql($office, "SELECT converge.expel_peer('$shop->{name}')");
	if (my $why = $self->destroy($shop)) { die "$shop->{name} is expelled, but $why\n" }
	$shop->{gone} = $shop->{lost} = 1;
	$self->try($office, q{SET ROLE courier; SELECT converge.fetch('')}) =~ /^28000/
	  or die "$shop->{name} is not shut out\n";
	return;
}

# --- the application's own ------------------------------------------------------------

# Start the tool on these nodes at once, and return its tasks when they have ended.
sub run_tool
{
	my ($self, $name, $lock_timeout, $settings, @nodes) = @_;
	my $site = $self->{site};
	my @tasks = map {
		+{
			%{ Years::Migrations::task($name, $self->{version} + 1, $lock_timeout) },
			settings => $settings
		}
	} @nodes;
	$site->{clients}->begin($site, $nodes[$_], 'migration', $tasks[$_])
	  or die "$nodes[$_]{name} does not answer\n"
	  for 0 .. $#nodes;
	$site->wait_for(
		2 * $self->{patience},
		sub {
			all { $_->{ended} } @tasks;
		}) or die "migration $name does not end\n";
	return @tasks;
}

# On one node, or on two at once, and with a lock_timeout if the last word is one.  Migrations come
# in order: a node must have had the earlier ones.  One that loses a deadlock or gives up is tried
# again.  If a single node may not record it, the operator overrules that, as no other will run it.
sub do_migrate
{
	my ($self, $name, @nodes) = @_;
	my $site = $self->{site};
	my $lock_timeout = ref $nodes[-1] ? undef : pop @nodes;
	return 'not at work' if !at_work(@nodes);
	$site->wait_for(
		$self->seconds,
		sub {
			all { $self->take_stock($_); $_->{version} == $self->{version} } @nodes;
		}) or return 'it lacks a migration';
	my $seconds =
	  $self->seconds +
	  ($site->{obstacles}->count ? $Years::Obstacles::SECONDS : 0) +
	  ((any { $_->{frozen} } $site->present) ? $Years::Waits::NOTICE_SECONDS : 0);
	my %settings = (statement_timeout => "${seconds}s");
	my @tasks;
	$site->wait_for(
		$seconds,
		sub {
			$site->let_time_pass if @tasks;
			@tasks = $self->run_tool($name, $lock_timeout, {%settings}, @nodes);
			if (@nodes == 1 && ($tasks[0]{message} // '') =~ /cannot record a migration/)
			{
				$settings{'converge.ddl_consistency'} = 'one';
				@tasks = $self->run_tool($name, $lock_timeout, {%settings}, @nodes);
			}
			return (any { $_->{status} eq 'ok' } @tasks)
			  || !any { $_->{sqlstate} =~ /^(55P03|40P01)$/ } @tasks;
		});
	$self->take_stock($_) for @nodes;
	return (any { $_->{status} eq 'ok' } @tasks) ? '' : join '; ',
	  map { "$_->{sqlstate} $_->{message}" } @tasks;
}

# A tool without transactions creates a table, fills it, and then adds its key.
sub do_late_key
{
	my ($self, $node) = @_;
	my ($site, $table) = ($self->{site}, "late_key$self->{site}{steps}");
	return 'not at work' if !can_admit($node);
	$site->sql($node, $_, user => 'app')
	  for "CREATE TABLE $table (id int NOT NULL, clock converge.vclock)",
	  "INSERT INTO $table VALUES (1, '{a:1}')", "ALTER TABLE $table ADD PRIMARY KEY (id)";
	$site->value($node, qq{SELECT key FROM converge.tables WHERE "table" = '$table'::regclass})
	  or die "$table has got no key\n";
	return;
}

sub has_tables { my ($node) = @_; return at_work($node) && $node->{kind} !~ /witness|branch/ }

# The job works whenever its node takes writes, until the history ends.
sub do_job
{
	my ($self, $kind, $node) = @_;
	return $self->{site}{jobs}->add($kind, $node);
}

sub do_dump
{
	my ($self, $node) = @_;
	return 'not at work' if !has_tables($node);
	return $self->{site}{obstacles}->open_dump($self->{site}, $node, $self->seconds);
}

sub do_idle
{
	my ($self, $node, $kind) = @_;
	return 'not at work' if !has_tables($node);
	return $self->{site}{obstacles}->open_transaction($self->{site}, $node, $kind, $self->seconds);
}

sub do_read { my ($self, $node) = @_; return $self->do_idle($node, 'reader') }

# An import that is rolled back leaves enough dead rows for autovacuum, which stays on from now on.
sub do_vacuum
{
	my ($self, $node, $table) = @_;
	my $site = $self->{site};
	return 'not at work' if !has_tables($node);
	my $why = $self->try($node,
			"BEGIN; INSERT INTO $table (id, token) SELECT -i, rpad(i::text, 1800) "
		  . "FROM generate_series(1, 240) i; ROLLBACK");
	return $why if $why;
	$site->sql($node, $_) for 'ALTER SYSTEM SET autovacuum = on', 'SELECT pg_reload_conf()';
	return if $site->wait_for(
		$self->seconds + 5,
		sub {
			$site->value($node,
				"SELECT pid FROM pg_stat_progress_vacuum WHERE relid = '$table'::regclass");
		});
	return 'autovacuum does not come';
}

# Make the database so large that a copy has positions within a table, and lasts a while.
sub do_grow
{
	my ($self, $node) = @_;
	return 'not at work' if !can_admit($node);
	$self->{site}->sql(
		$node,
		q{INSERT INTO ballast SELECT i, repeat('x', 1900) FROM generate_series(1, 2400) i }
		  . q{ON CONFLICT DO NOTHING},
		user => 'app');
	return;
}

# The lines of a node become thin, and another node runs a batch job that takes them a minute.
sub do_lag
{
	my ($self, $node, $other) = @_;
	my $site = $self->{site};
	return 'not at work' if !at_work($node, $other);
	$self->{troubled} = $node->{lags} = 1;
	$site->narrow_lines($node, 100);
	$site->sql(
		$other, q{DO $$ BEGIN FOR i IN 1 .. 300 LOOP
			INSERT INTO pulse SELECT gen_random_uuid(), string_agg(md5(random()::text), '')
			FROM generate_series(1, 1200);
			COMMIT;
		END LOOP; END $$}, user => 'app');
	return $site->disturb;
}

# The steady clients write to the new table as soon as their node has it.
sub do_new_table
{
	my ($self, $node) = @_;
	return 'not at work' if !can_admit($node);
	$self->{site}
	  ->sql($node, "CREATE TABLE pulse$self->{site}{steps} (id uuid PRIMARY KEY)", user => 'app');
	return;
}

# The table of the steady clients becomes large, and is truncated without a delete for each row.
sub do_truncate
{
	my ($self, $node) = @_;
	my $site = $self->{site};
	my $last = q{SELECT max(stamp) FROM converge.truncations WHERE relid = 'pulse'::regclass};
	return 'not at work' if !can_admit($node);
	my $before = $site->value($node, $last) // 0;
	$site->sql($node, $_, user => 'app')
	  for q{INSERT INTO pulse SELECT gen_random_uuid(), repeat('x', 1900)
		FROM generate_series(1, 2400)}, 'TRUNCATE pulse';
	return ($site->value($node, $last) // 0) > $before ? () : 'it has gone row by row';
}

# Rows come with their ids, and setval() follows.  As on one server, nobody else inserts meanwhile.
sub do_import
{
	my ($self, $node) = @_;
	my ($site, $application) = ($self->{site}, $self->{site}{application});
	return 'not all are at work' if $self->{troubled} || !at_work($site->present);
	local @$site{qw(open imports)} = (0, 1);
	my $settled = sub {
		my %counts = map { $site->value($_, 'SELECT count(*) FROM mark') => 1 } $site->with_tables;
		return $site->is_idle && keys %counts == 1;
	};
	$site->wait_for($self->seconds, $settled) or return 'not in sync';
	$site->{clients}->begin($site, $node, 'warehouse', $application->task($node, 'import'));
	$site->wait_for($self->{patience}, $settled) or die "the import does not arrive\n";
	return;
}

1;
