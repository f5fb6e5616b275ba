# Our calls that commit more than once are interrupted at their waits, while the members write.
# Each leaves the group working, and can be repeated.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(conf => "converge.max_retry_interval = '1s'\n");
my $server = $g->server;
my $schema = 'CREATE TABLE t (id serial PRIMARY KEY, v text); CREATE TABLE keyless (v text);'
  . q{INSERT INTO t (v) VALUES ('old'); INSERT INTO keyless VALUES ('old')};
my $write = q{INSERT INTO t (v) VALUES ('new'); INSERT INTO keyless VALUES ('new')};
my $turns = 0;

# Makes a call on a node while "where" holds a lock, and cancels or ends its session once a process
# waits for that.  "meanwhile" is called during the wait.
sub interrupt
{
	my ($name, $call, $where, $lock, $meanwhile) = @_;
	my ($holder, $caller) = map { $server->background_psql($_, on_error_stop => 0) } $where, $name;
	my ($blocker, $pid) = map { $_->query_safe('SELECT pg_backend_pid()') } $holder, $caller;
	my $node = $g->node($name);
	my $by = $turns++ % 2 ? 'terminate' : 'cancel';
	my $is_running = "EXISTS (SELECT FROM pg_stat_activity WHERE pid = $pid AND state = 'active')";
	my $has_worker = q{EXISTS (SELECT FROM pg_stat_activity WHERE backend_type ~ 'converge setup')};
	$holder->query_safe("BEGIN; LOCK $lock MODE");
	$caller->query_until(qr/begun/, "\\echo begun\n$call;\n");
	$node->wait_for("SELECT $has_worker");
	my $waits = $node->happens(
		"SELECT EXISTS (SELECT FROM pg_stat_activity
		WHERE $blocker = ANY (pg_blocking_pids(pid)) AND backend_type !~ 'manager')", 't', 15);
	$meanwhile->() if $meanwhile;
	ok($waits && $node->sql("SELECT $is_running AND pg_${by}_backend($pid)") eq 't',
		"$name: $by at $lock on $where");
	$node->wait_for("SELECT NOT $is_running");

	# the worker may need the same lock to clean up
	$holder->quit;
	$node->wait_for("SELECT NOT $has_worker");
	return $caller->{run}->kill_kill;
}

sub all_write { $_->sql($write) for $g->nodes; return }

# All members can write, are equal, know only of one another, and have no failure to report.
sub group_ok
{
	my ($what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my $state = q{SELECT string_agg(node_name, ' ' ORDER BY node_name) FROM converge.nodes;
		SELECT code, finding FROM converge.diagnostics WHERE level = 'fail'};
	my $names = join ' ', sort $g->names;
	all_write();
	$g->converged_ok($what, qw(t keyless));
	my @wrong = grep { !$_->happens($state, $names, 30) } $g->nodes;
	ok(!@wrong, "$what: the members are $names, and content");
	diag $_->sql($state) for @wrong;
	return;
}

sub remove
{
	my ($name) = @_;
	$g->count_out($name);
	return $server->safe_psql('postgres', "DROP DATABASE $name (FORCE)");
}

# --- create_group() -------------------------------------------------------------------------------
for my $lock (
	'pg_db_role_setting IN SHARE',
	'keyless IN ROW EXCLUSIVE',
	'converge.replicated IN SHARE',
	'converge.shared_sequences IN SHARE',
	'converge.replicated_schemas IN SHARE',
	'converge.roster IN SHARE')
{
	my $name = "first$turns";
	my $node = $g->database($name);
	$node->sql($schema);
	interrupt($name, $g->create_call($name), $name, $lock);
	$node->runs_ok($write, "$name can still be written to");
	$g->create($name);
	$g->database("${name}_peer");
	$g->join("${name}_peer", $name);
	group_ok("$name is created by a second call");
	remove($_) for $g->names;
}

$g->database('a')->sql($schema);
$g->create('a');
$g->database('b');
$g->join('b', 'a');

# --- join_group() and leave_group(), of the same nodes; "" stands for the one that calls ----------
my @joins = (
	[ '', 'pg_db_role_setting IN SHARE' ],
	[ '', 'converge.roster IN SHARE' ],
	[ 'a', 'converge.roster IN ACCESS EXCLUSIVE' ],
	[ '', 'converge.own_numbers IN SHARE' ],
	[ '', 'converge.replicated IN SHARE' ]);
my @leaves = (
	[ 'a', 'converge.roster IN ACCESS EXCLUSIVE' ],
	[ '', 'converge.roster IN SHARE' ],
	[ 'b', 'converge.members IN SHARE' ],
	[ '', 'pg_db_role_setting IN SHARE' ]);
for my $i (0 .. $#joins)
{
	my $name = "guest$i";
	my $node = $g->database($name);
	my ($where, $lock) = @{ $joins[$i] };
	interrupt(
		$name,
		$g->join_call($name, 'a'),
		$where || $name,
		$lock, $where ? undef : \&all_write);
	all_write();
	$g->join($name, $i % 2 ? 'a' : 'b');
	group_ok("$name joins by a second call");

	($where, $lock) = @{ $leaves[ $i % @leaves ] };
	$node->sql(q{INSERT INTO t (v) VALUES ('last of ' || current_database())});
	$g->count_out($name);
	$turns++ if $i == @leaves;    # so that a leave is canceled, too
	interrupt(
		$name,
		'SELECT converge.leave_group()',
		$where || $name,
		$lock, $where ? undef : \&all_write);

	# it is a full member, unless it has recorded that it has left
	my $is_member = ($node->try($write))[0] == 0;
	is(!!$is_member, !!($lock =~ /roster/), "$name takes writes only if it has not left");
	$node->runs_ok('SELECT converge.leave_group()', "$name leaves by a second call");
	group_ok("$name has left");
	is($g->node('a')->sql("SELECT count(*) FROM t WHERE v = 'last of $name'"),
		'1', "the last write of $name has stayed");
	remove($name);
}

done_testing();
