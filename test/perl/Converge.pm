# Groups of replicating databases for TAP tests: a thin layer over
# PostgreSQL::Test::Cluster.
#
#   my $g = Converge->new_group(names => [qw(paris london tokyo)],
#                               topology => 'mesh');
#   $g->all('CREATE TABLE t (id int PRIMARY KEY, v text)');
#   $g->node('paris')->sql("INSERT INTO t VALUES (1, 'x')");
#   $g->converged_ok('the row is everywhere', 't');
#
# Options of new_group: names, topology ('mesh', 'chain', 'ring', 'none', or
# { node => [nodes it pulls from] }), dbname, conf (text for postgresql.conf of
# every node), proxied (links go through proxy.pl, and cut, hang, heal, reset,
# delay, truncate, garble work), one_server (all nodes are databases of one
# server), installs ({ node => installation of PostgreSQL }), version (of the SQL objects,
# which can only be the last release).
#
# The group is the README's: create_group() and join_group() with ddl => true, peers that log in
# as "replicator", and a database of the ordinary role "application".  Statements for one node run
# as a superuser, or as that role with $node->as_owner->sql().  A test that needs less says so:
#
#   local_ddl => 1     the superuser has converge.replicate_ddl off, and can change a single node
#   exclude => [...]   likewise, and these tables are local until replicate() is called; or 'all'
#   ddl => 0           a group without replicated DDL, which is migrated node by node
#   by_hand => 1       nodes configured by hand: states in columns, and a superuser does it all
#
# SETUP=hand in the environment has all groups configured by hand.
package Converge;

use strict;
use warnings;
use Carp;
use File::Basename;
use Initdb;
use IPC::Run ();
use Pace;
use PostgreSQL::Test::Cluster;
use PostgreSQL::Test::Utils;
use Test::More;
use Time::HiRes qw(time);

our $owner = 'application';
my $proxy_number = 0;

# CVG_INSTALLS names installations to take in turn: then the nodes are of different versions.
my @installs = split ' ', $ENV{CVG_INSTALLS} // '';

# The founder of a group is next.  The others read its schema with a pg_dump that must not be older.
sub oldest_install_first
{
	my %version = map { $_ => `$_/bin/pg_config --version` =~ /(\d+)/ } @installs;
	my ($oldest) = sort { $version{$a} <=> $version{$b} } @installs;
	@installs = ($oldest // (), grep { $_ ne $oldest } @installs);
	return;
}

# A server that crashed fails its own test file and not the whole run.
{
	no warnings 'redefine';
	*PostgreSQL::Test::Cluster::BAIL_OUT = sub { die "@_\n" };
}

# Before PostgreSQL 16, only the log of a test says why it has died.
$SIG{__DIE__} ||= sub { diag "die: $_[0]" if !($^S // 1) };

# The time limit of a session that stays open is one of each query, not of all of them.
{
	no warnings 'redefine';
	my $open = \&PostgreSQL::Test::Cluster::background_psql;
	*PostgreSQL::Test::Cluster::background_psql = sub {
		my $session = $open->(@_);
		$session->set_query_timer_restart;
		return $session;
	};
}

# Kept sessions also make way for the scripts that have a psql of their own.
{
	no warnings 'redefine';
	my $psql = \&PostgreSQL::Test::Cluster::psql;
	*PostgreSQL::Test::Cluster::psql = sub { Psql::make_way_for($_[2]); goto &$psql };
}

# Seconds after which waiting for something has failed.
our $timeout = $ENV{PG_TEST_TIMEOUT_DEFAULT} || 180;

# Random tests do the same in each run; SEED=n lets them do something else.
my $seed;

sub seed
{
	$seed = $ENV{SEED} // 1;
	srand $seed;
	return $seed;
}

END
{
	diag "SEED=$seed" if defined $seed && !Test::More->builder->is_passing;
}

# Poll until the function returns true.
sub wait_until
{
	my ($what, $condition) = @_;
	my ($deadline, $pause) = (time + $timeout);
	until ($condition->())
	{
		croak "waited in vain until $what" if time > $deadline;
		Pace::rest($pause);
	}
	return 1;
}

sub new_group
{
	my ($class, %opt) = @_;
	my $self = bless {
		names    => $opt{names} || [qw(a b)],
		topology => $opt{topology} || 'mesh',
		dbname   => $opt{dbname} || 'postgres',
		proxied  => $opt{proxied},
		by_hand  => $opt{by_hand} || $opt{version} || by_hand(),
		nodes    => {},
	}, $class;
	$self->{ddl} = !$self->{by_hand} && ($opt{ddl} // 1);

	my $server;
	oldest_install_first() if !$self->{by_hand};
	for my $name (@{ $self->{names} })
	{
		my $dbname = $opt{one_server} ? "db_$name" : $self->{dbname};
		if (!$server || !$opt{one_server})
		{
			$server = new_server($opt{one_server} ? "server_$name" : $name, %opt, extension => !$self->{by_hand},
				$opt{installs} ? (cluster => { install_path => $opt{installs}{$name} }) : ());
			$server->start;
			create_roles($server) if !$self->{by_hand};
		}
		$server->safe_psql('postgres', qq{CREATE DATABASE "$dbname" TEMPLATE postgres STRATEGY file_copy}) if $dbname ne 'postgres';
		$self->{nodes}{$name} = Converge::Node->new($name, $server, $dbname);
	}
	$self->{links} = $self->_links($self->{topology});
	$self->_start_proxy if $self->{proxied};
	$self->{by_hand} ? $self->_configure(%opt) : $self->_create(%opt);
	return $self;
}

sub by_hand
{
	my $setup = $ENV{SETUP} || 'group';
	$setup =~ /^(group|hand|settings)$/ or die "SETUP is group, hand or settings, not \"$setup\"\n";
	return $setup eq 'hand';
}

sub by_settings { return ($ENV{SETUP} // '') eq 'settings' }

# Also for a server that joins later, or loads a dump.
sub create_roles
{
	my ($server) = @_;
	return Converge::Node->new($server->name, $server, 'postgres')->sql("CREATE ROLE replicator LOGIN; CREATE ROLE $owner LOGIN");
}

sub _configure
{
	my ($self, %opt) = @_;
	for my $node ($self->nodes)
	{
		$node->set('converge.node_name', $node->name);
		$self->set_peers($node->name, @{ $self->{links}{ $node->name } });
		$node->sql('CREATE EXTENSION pg_converge' . ($opt{version} ? " VERSION '$opt{version}'" : ''));
	}
	$_->wait_ready for $self->nodes;
	return;
}

sub _create
{
	my ($self, %opt) = @_;
	my ($first) = $self->nodes;
	my $ddl = $self->{ddl} ? 'true' : 'false';
	my $exclude = $opt{exclude} // '';
	die "SETUP=settings makes only the README's group\n"
	  if by_settings() && (!$self->{ddl} || grep { $opt{$_} } qw(exclude one_server proxied topology));
	for my $node ($self->nodes)
	{
		my ($name, $dbname) = ($node->name, $node->dbname);
		my ($own, $member) =
		  map { $_->conninfo . ' user=replicator application_name=' . ($self->{proxied} ? 'unproxied' : $name) } $node, $first;
		my @sql = (qq{ALTER DATABASE "$dbname" OWNER TO $owner}, 'CREATE EXTENSION IF NOT EXISTS pg_converge');
		if (by_settings())
		{
			$node->list_in_file($name, join ', ', map { "$_=" . $self->conninfo($name, $_) } @{ $self->{links}{$name} });
		}
		elsif ($node == $first)
		{
			# for the triggers that a superuser adds: apply runs them as the owner
			push @sql, map { "ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT ALL ON $_ TO $owner" } qw(TABLES SEQUENCES) if $exclude;
			push @sql, "SELECT converge.create_group('$name', '$own', ddl => $ddl" . ($exclude eq 'all' ? ", schemas => '{}')" : ')');
			push @sql, qq{ALTER DATABASE "$dbname" SET converge.new_schemas = local}
			  if ($opt{local_ddl} || $exclude || !$self->{ddl}) && !$opt{installs};
			push @sql, sprintf "SELECT converge.replicate_schema('public', '{%s}', future => true)", join ',', @$exclude if ref $exclude;
		}
		else
		{
			push @sql, "SELECT converge.join_group('$name', '$own', '$member', ddl => $ddl)";
		}
		$node->sql(join ";\n", @sql);
	}
	$_->wait_joined for by_settings() ? $self->nodes : ();
	if ($self->{ddl} && ($opt{local_ddl} || $exclude))
	{
		$_->sql(sprintf 'ALTER ROLE CURRENT_USER IN DATABASE "%s" SET converge.replicate_ddl = off', $_->dbname) for $self->nodes;
	}
	$self->_relink if $self->{proxied} || $self->{topology} ne 'mesh';
	$self->_await_links;
	return;
}

# join_group() links all nodes directly.
sub _relink
{
	my ($self) = @_;
	for my $name ($self->names)
	{
		my %linked = map { $_ => 1 } @{ $self->{links}{$name} };
		my @calls = map { $linked{$_} ? "add_peer('$_', '" . $self->conninfo($name, $_) . "')" : "remove_peer('$_')" }
		  grep { $_ ne $name } $self->names;
		$self->node($name)->sql('SELECT ' . join ', ', map { "converge.$_" } @calls);
	}
	$_->wait_for("SELECT count(*) FROM pg_stat_activity WHERE application_name = 'unproxied'", '0') for $self->nodes;
	return;
}

sub _await_links
{
	my ($self) = @_;
	# an idle link is "connecting" until its first heartbeat
	my $up = "state = 'streaming' OR replica_id IS NOT NULL AND current_setting('converge.heartbeat_interval')::interval > '10 s'";
	for my $node ($self->nodes)
	{
		my $peers = @{ $self->{links}{ $node->name } };
		$node->wait_for("SELECT count(*), count(*) FILTER (WHERE $up) FROM converge.stat_peers", "$peers|$peers");
		$node->wait_for('SELECT converge.all_run(version) FROM converge.node_info()');
	}
	return;
}

# A server with the library loaded and nothing else of ours.
sub new_server
{
	my ($name, %opt) = @_;
	my %cluster = %{ $opt{cluster} || {} };
	if (@installs && !$cluster{install_path})
	{
		$cluster{install_path} = shift @installs;
		push @installs, $cluster{install_path};
	}
	my $server = PostgreSQL::Test::Cluster->new($name, %cluster);
	Initdb::init($server, extension => $opt{extension}, extra => [ '-E', 'UTF8', '--no-locale' ], %{ $opt{init} || {} });
	# earlier releases do not know this setting
	my $check = $opt{cluster}{install_path} ? '' : "converge.check_caches = on\n";
	$server->append_conf('postgresql.conf', settings() . $check . ($opt{conf} || ''));
	Pace::begin();
	return $server;
}

# The folder with the installation of an earlier release.  test/run.sh builds the releases
# that the chosen files name in such a call, and holds a lock meanwhile; without it the file is skipped.
sub built_release
{
	my ($release) = @_;
	my $dir = "$ENV{TESTDIR}/../releases/$release";
	system 'flock', "$dir.lock", 'true' if -e "$dir.lock";
	plan skip_all => "release $release needs its commit in the clone" unless -d $dir;
	plan skip_all => 'does not apply: the nodes run different versions of PostgreSQL' if @installs;
	return $dir;
}

# Of a deadlock apply is the victim, not the user, as long as it gets CPU time
# within deadlock_timeout: a busy machine must not decide.  Nor may it decide whether a
# level of consistency is reached.
sub settings
{
	return <<'CONF';
deadlock_timeout = '20s'
shared_preload_libraries = 'pg_converge'
max_worker_processes = 32
max_connections = 60
autovacuum_naptime = 60
jit = off
log_min_messages = info
log_statement = none
converge.heartbeat_interval = '500ms'
converge.max_retry_interval = '1s'
converge.tombstone_retention = 0
converge.consistency_timeout = '100s'
CONF
}

sub node { my ($self, $name) = @_; return $self->{nodes}{$name} // croak "no node $name" }
sub names { return @{ $_[0]{names} } }
sub nodes { my $self = shift; return map { $self->{nodes}{$_} } $self->names }

sub _links
{
	my ($self, $topology) = @_;
	my @n = $self->names;
	return $topology if ref $topology;
	my %links = map { $_ => [] } @n;
	for my $i (0 .. $#n)
	{
		for my $j (0 .. $#n)
		{
			next if $i == $j;
			my $gap = abs($i - $j);
			push @{ $links{ $n[$i] } }, $n[$j]
			  if $topology eq 'mesh'
			  || $topology eq 'chain' && $gap == 1
			  || $topology eq 'ring' && ($gap == 1 || $gap == $#n);
		}
	}
	return \%links;
}

# Where a node finds a peer: directly, or through the proxy.
sub conninfo
{
	my ($self, $from, $to) = @_;
	my $node = $self->node($to);
	my ($host, $port) = ($node->server->host, $node->server->port);
	if ($self->{proxied})
	{
		my $link = $self->{proxy}{links}{"$from>$to"} or croak "no proxied link $from>$to";
		($host, $port) = @$link{qw(dir port)};
	}
	return "host=$host port=$port dbname=" . $node->dbname . ($self->{by_hand} ? '' : ' user=replicator') . " application_name=$from";
}

sub set_peers
{
	my ($self, $name, @peers) = @_;
	$self->node($name)->set('converge.peers',
		join(', ', map { "$_=" . $self->conninfo($name, $_) } @peers));
}

# --- faults ---------------------------------------------------------------

sub _start_proxy
{
	my ($self) = @_;
	my $proxy = $self->{proxy} = { in => '', out => '', links => {} };
	my $dir = PostgreSQL::Test::Utils::tempdir_short();
	$proxy->{harness} = IPC::Run::start(
		[ $^X, dirname(__FILE__) . '/proxy.pl' ],
		'<', \$proxy->{in}, '>', \$proxy->{out}, '2>&1',
		$proxy->{timer} = IPC::Run::timer($timeout));
	for my $from ($self->names)
	{
		for my $to ($self->names)
		{
			next if $from eq $to;
			my $port = 40000 + $proxy_number++;
			my $server = $self->node($to)->server;
			$proxy->{links}{"$from>$to"} = { dir => $dir, port => $port };
			$self->_proxy("link $from>$to $dir/.s.PGSQL.$port "
				  . $server->host . '/.s.PGSQL.' . $server->port);
		}
	}
}

sub _proxy
{
	my ($self, $command) = @_;
	my $proxy = $self->{proxy} or croak 'the group is not proxied';
	$proxy->{out} = '';
	$proxy->{in} .= "$command\n";
	$proxy->{timer}->start($timeout);
	$proxy->{harness}->pump until $proxy->{out} =~ /\n/;
	$proxy->{timer}->reset;
	croak "proxy: $command: $proxy->{out}" unless $proxy->{out} =~ /^ok ?(.*)\n/;
	return $1;
}

# cut('a', 'b'): neither pulls from the other; cut('a'): a from and to all.
sub _both
{
	my ($self, $command, $x, $y, @arg) = @_;
	for my $other (defined $y ? $y : grep { $_ ne $x } $self->names)
	{
		$self->_proxy(join ' ', $command, "$x>$other", @arg);
		$self->_proxy(join ' ', $command, "$other>$x", @arg);
	}
}
sub cut  { my $self = shift; $self->_both('cut', @_[ 0, 1 ]) }
sub heal { my $self = shift; $self->_both('heal', @_[ 0, 1 ]) }
sub hang { my $self = shift; $self->_both('hang', @_[ 0, 1 ]) }

# A fault on one direction: what $from pulls from $to.
sub fault
{
	my ($self, $command, $from, $to, @arg) = @_;
	return $self->_proxy(join ' ', $command, "$from>$to", @arg);
}

# --- a pooler -------------------------------------------------------------

# pgbouncer gives each transaction another session.  Databases have the names of
# their nodes; more of them as lines of its configuration.  Returns its process and how to connect to it.
sub start_pooler
{
	my ($self, $more) = @_;
	my $dir = PostgreSQL::Test::Utils::tempdir_short();
	my $user = getpwuid $<;
	my $databases = join '', map { sprintf "%s = host=%s port=%d dbname=%s user=$user\n", $_->name, $_->server->host, $_->server->port, $_->dbname } $self->nodes;
	PostgreSQL::Test::Utils::append_to_file("$dir/ini", <<"INI");
[databases]
$databases@{[ $more // '' ]}
[pgbouncer]
listen_addr =
listen_port = 6432
unix_socket_dir = $dir
auth_type = any
pool_mode = transaction
default_pool_size = 3
server_round_robin = 1
logfile = $dir/log
pidfile = $dir/pid
INI
	my $pooler = IPC::Run::start([ 'pgbouncer', '-q', "$dir/ini" ], '<', \undef, '>', "$dir/out", '2>&1');
	wait_until('pgbouncer listens', sub { -S "$dir/.s.PGSQL.6432" });
	return ($pooler, "host=$dir port=6432 user=$user");
}

# --- all nodes ------------------------------------------------------------

# Has a script take effect on all nodes.  One that begins with DDL is a migration, unless it
# needs a superuser.  Any other runs on each node, and the answers are returned.
sub all
{
	my ($self, $sql) = @_;
	return $self->migrate($sql)
	  if defined $self->{ddl}
	  && $sql =~ /\A\s*(SET [^;]*;\s*)*(CREATE|ALTER|DROP)\b/
	  && $sql !~ /\b(ROLE|OWNER TO|AUTHORIZATION|EXTENSION|PUBLICATION|DATABASE|SYSTEM|replicate_ddl)\b/;
	return map { $_->sql($sql) } $self->nodes;
}

# Runs DDL as the owner: on the first node if it is replicated, and else on each.  Returns when
# all have run it.
sub migrate
{
	my ($self, $sql) = @_;
	return map { $_->sql($sql) } $self->nodes if $self->{by_hand};
	return map { $_->as_owner->sql($sql) } $self->nodes if !$self->{ddl};
	my ($first, @others) = $self->nodes;
	my $last = q{SELECT progress, ARRAY(SELECT id FROM converge.command_results WHERE done_at >= '%s') FROM converge.node_info()};
	my ($began) = split /\n/, $first->as_owner->sql("SELECT now(); $sql");
	my ($clock, $ids) = split /\|/, $first->sql(sprintf $last, $began);
	for my $node (@others)
	{
		$node->wait_for("SELECT progress OPERATOR(converge.>=) '$clock' FROM converge.node_info()");
		$node->wait_for("SELECT count(*) FROM converge.pending_commands", '0') if $sql =~ /CONCURRENTLY|VALIDATE|FINALIZE|REFRESH/i;
		my $errors = $node->sql("SELECT error FROM converge.command_results WHERE id = ANY ('$ids') AND error IS NOT NULL");
		croak 'the migration has failed on ' . $node->name . ": $errors" if $errors ne '';
	}
	return;
}

# For tables that are not replicated when they are created: by hand, excluded, or in a new schema.
sub replicate
{
	my ($self, @tables) = @_;
	my $local = $self->{ddl} ? 'SET converge.replicate_ddl = off; ' : '';
	my $calls = $local . join '; ', map { "SELECT converge.replicate('$_')" } @tables;
	for my $node ($self->nodes)
	{
		next if $self->{by_hand} && ($node->try($calls))[0] == 0;
		$node->sql($self->{by_hand} ? undivided($calls) : $calls);
	}
	return;
}

# The SQL that gets a call past the refusal of serial keys, on a node without a sequence offset.  The
# tables end up as if an earlier release had replicated them: all nodes generate the same ids.
sub undivided
{
	my ($call) = @_;
	my $move = q{DO $$DECLARE s record; BEGIN FOR s IN SELECT * FROM pg_sequence WHERE seqrelid::regclass::text !~ '^converge' LOOP
		EXECUTE format('ALTER SEQUENCE %s MAXVALUE %s', s.seqrelid::regclass, s.seqmax CHANGE);
		END LOOP; END$$};
	return join '; ', 'BEGIN', $move =~ s/CHANGE/- 1/r, $call, $move =~ s/CHANGE/+ 1/r, 'COMMIT';
}

# The names of the nodes that a node has links to.
sub linked { my ($self, $node) = @_; return @{ $self->{links}{ $node->name } } }

# No node takes anything more from another one, until resume().  Dies if one still could.
sub pause
{
	my ($self) = @_;
	my $names = join ',', $self->names;
	$_->pause($self->linked($_)) for $self->nodes;
	for my $node ($self->nodes)
	{
		my $running = $node->sql("SELECT string_agg(name, ', ') FROM converge.stat_peers
			WHERE name = ANY ('{$names}') AND (state <> 'paused' OR pid IS NOT NULL)");
		croak "${\ $node->name } still takes changes from $running" if $running ne '';
	}
	return;
}

sub resume
{
	my ($self) = @_;
	$_->resume($self->linked($_)) for $self->nodes;
	return;
}

# Do all nodes have the same entries, and the same digests of the tables?
# Returns an empty string, or what differs.
sub difference
{
	my ($self, $names, @tables) = @_;
	my @what = ('progress', map { "digest of $_" } @tables);
	my $sql = join ";\n", 'SELECT progress FROM converge.node_info()', map { "SELECT converge.digest('$_')" } @tables;
	my %answer = map { $_ => [ split /\n/, $self->node($_)->sql($sql) ] } @$names;
	for my $i (0 .. $#what)
	{
		my %seen;
		push @{ $seen{ $answer{$_}[$i] // '' } }, $_ for @$names;
		return "$what[$i]: " . join '; ', map { "@{$seen{$_}}: $_" } sort keys %seen if keys %seen > 1;
	}
	return '';
}

# Gives the nodes a moment to get the entries that any of them has now, which is cheaper than to
# compare them over and over.  Returns an empty string, or who is still behind.
sub _catch_up
{
	my ($self, $names) = @_;
	my %clock = map { $_ => $self->node($_)->clock } @$names;
	for my $name (@$names)
	{
		my @others = grep { $_ ne $clock{$name} } values %clock or next;
		my $has_them = join ' AND ', map { "progress OPERATOR(converge.>=) '$_'" } @others;
		return 'progress: ' . join '; ', map { "$_: $clock{$_}" } @$names
		  if $self->node($name)->_poll("SELECT $has_them FROM converge.node_info()", 't', 3);
	}
	return '';
}

# Wait until all nodes (or those of nodes => [...]) have all entries and equal
# digests.  On timeout says what a DBA would look at, and dies.
sub wait_converged
{
	my ($self, @tables) = @_;
	return $self->_converges(@tables) || croak 'the nodes have not converged';
}

sub _converges
{
	my ($self, @tables) = @_;
	my %opt = ref $tables[-1] ? %{ pop @tables } : ();
	my $names = $opt{nodes} || $self->{names};
	my $deadline = time + ($opt{timeout} || $timeout);
	my ($difference, $pause);
	while (1)
	{
		# clocks first: digests are work
		$difference = eval { $self->_catch_up($names) || $self->difference($names, @tables) };
		$difference = "error: $@" unless defined $difference;
		return 1 if $difference eq '';
		last if time > $deadline;
		Pace::rest($pause);
	}
	diag "not converged: $difference";
	$self->diagnose(@$names);
	return 0;
}

sub diagnose
{
	my ($self, @names) = @_;
	for my $node (map { $self->node($_) } @names ? @names : $self->names)
	{
		for my $q ('SELECT * FROM converge.stat_peers', 'SELECT * FROM converge.node_info()',
			'SELECT reason, detail, count(*) FROM converge.quarantine GROUP BY 1, 2',
			"SELECT backend_type, pid, state, wait_event, left(query, 80) AS query FROM pg_stat_activity WHERE backend_type LIKE 'pg_converge%'")
		{
			my ($rc, $out, $err) = $node->server->psql($node->dbname, "\\x on\n$q",
				extra_params => [ '--no-align' ], on_error_stop => 0);
			diag $node->name . ": $q\n$out" . ($err ? "\n$err" : '');
		}
	}
}

# The usual assertion: converged, and the full ordered content with the row
# clocks is the same text on all nodes.
sub converged_ok
{
	my ($self, $what, @tables) = @_;
	my %opt = ref $tables[-1] ? %{ $tables[-1] } : ();
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my $ok = $self->_converges(@tables);
	pop @tables if ref $tables[-1];
	my @names = @{ $opt{nodes} || $self->{names} };
	my $first = shift @names;
	if ($ok && @tables)
	{
		my $want = $self->node($first)->content(@tables);
		for my $other (@names)
		{
			my $have = $self->node($other)->content(@tables);
			next if $have eq $want;
			$ok = 0;
			diag "@tables: equal digests, but the content differs between $first and $other:\n"
			  . first_difference($want, $have);
		}
	}
	return ok($ok, "the nodes converge: $what");
}

sub first_difference
{
	my ($x, $y) = @_;
	my (@x) = split /\n/, $x;
	my (@y) = split /\n/, $y;
	my ($n, $text) = (0, '');
	my %in_x = map { $_ => 1 } @x;
	my %in_y = map { $_ => 1 } @y;
	for (grep { !$in_y{$_} } @x) { $text .= "  < $_\n"; last if ++$n >= 5 }
	$n = 0;
	for (grep { !$in_x{$_} } @y) { $text .= "  > $_\n"; last if ++$n >= 5 }
	return $text;
}

sub DESTROY
{
	my ($self) = @_;
	local ($?, $@);
	if ($self->{proxy} && $self->{proxy}{harness})
	{
		eval { $self->{proxy}{in} .= "quit\n"; $self->{proxy}{harness}->finish };
	}
}

# Waits until all nodes have each other's entries, also those that applying the others has caused.
sub sync
{
	my ($self) = @_;
	$_->wait_synced for $self->nodes, $self->nodes;
	return;
}

# --- one node ---------------------------------------------------------------

package Converge::Node;

use strict;
use warnings;
use Carp;
use IPC::Run ();
use Psql;
use Test::More;
use Time::HiRes qw(time);

sub new
{
	my ($class, $name, $server, $dbname) = @_;
	return bless { name => $name, server => $server, dbname => $dbname }, $class;
}

# A node on a copy of this one's data directory; its server is stopped.
sub on_copy
{
	my ($self, $cluster, $name) = @_;
	my $server = PostgreSQL::Test::Cluster->new($cluster);
	$self->server->backup_fs_cold($cluster);
	$server->init_from_backup($self->server, $cluster);
	$server->start;
	return Converge::Node->new($name, $server, $self->dbname);
}

sub name   { $_[0]{name} }
sub server { $_[0]{server} }
sub dbname { $_[0]{dbname} }
sub connstr { $_[0]{server}->connstr($_[0]{dbname}) . ($_[0]{user} ? " user=$_[0]{user}" : '') }

# The same node, for statements of the role that owns the database.
sub as_owner
{
	my ($self) = @_;
	return Converge::by_hand() ? $self : bless { %$self, user => $Converge::owner }, ref $self;
}

# The same without quotes, to stand in a quoted text.
sub conninfo { my ($self) = @_; return sprintf 'host=%s port=%s dbname=%s', $self->{server}->host, $self->{server}->port, $self->{dbname} }

sub sql
{
	my ($self, $sql, %opt) = @_;
	Pace::wait_a_moment();
	return $self->{server}->safe_psql($self->{dbname}, $sql, connstr => $self->connstr, %opt) if %opt || needs_psql($sql);
	my ($rc, $out, $err) = $self->_run($sql, 1);
	print STDERR "$err\n" if $err ne '';
	die "error running SQL: '$err'\nwith sql '$sql' on $self->{name}\n" if $rc != 0;
	return $out;
}

# Are there commands of psql in it, or might it fill a pipe?  Psql::run() writes before it reads.
sub needs_psql { return $_[0] =~ /\\/ || length $_[0] > 30_000 }

sub _run
{
	my ($self, $sql, $stop_at_error) = @_;
	return Psql::run($self->{server}->installed_command('psql'), $self->connstr, $sql, $stop_at_error, $self->{polls});
}

# (exit code, stdout, stderr) of a statement that may fail
sub try
{
	my ($self, $sql, %opt) = @_;
	return $self->_psql($sql, on_error_stop => 1, %opt);
}

# psql may end before it has read the statement, when the server is just
# restarting: then IPC::Run dies of the pipe, and it is an error like others.
sub _psql
{
	my ($self, $sql, %opt) = @_;
	Pace::wait_a_moment();
	my $stop_at_error = delete $opt{on_error_stop} // 1;
	return $self->_run($sql, $stop_at_error) if !%opt && !needs_psql($sql);
	my @answer = eval { $self->{server}->psql($self->{dbname}, $sql, connstr => $self->connstr, on_error_stop => $stop_at_error, %opt) };
	return @answer unless $@;
	die $@ unless $@ =~ /Broken pipe/;
	return (2, '', $@);
}

# The statement must fail with this SQLSTATE and a message like that.
sub fails_ok
{
	my ($self, $sql, $sqlstate, $like, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my ($rc, $out, $err) = $self->try("\\set VERBOSITY verbose\n$sql");
	ok($rc != 0 && $err =~ /\b\Q$sqlstate\E: / && $err =~ $like, $what)
	  or diag "wanted $sqlstate $like, got exit code $rc:\n$err$out";
}

# The statement must succeed.
sub runs_ok
{
	my ($self, $sql, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my ($rc, undef, $err) = $self->try($sql);
	return is($rc, 0, $what) || diag $err;
}

# ALTER DATABASE SET; needs no restart.
sub set
{
	my ($self, $name, $value) = @_;

	# the server's addresses win, so an operator would change them there
	if ($name eq 'converge.peers' && Converge::by_settings())
	{
		my $wished = $self->sql('SHOW converge.auto_join') eq 'on' && $self->sql('SELECT count(*) FROM converge_internal.auto_join_wish()');
		$self->list_in_file($self->sql('SHOW converge.node_name'), $value) if $wished;
	}
	$value =~ s/'/''/g;
	$self->sql(qq{ALTER DATABASE "$self->{dbname}" SET $name = '$value'});
}

# Gives the server the three settings of converge.auto_join, with these other nodes.
sub list_in_file
{
	my ($self, $name, $others) = @_;
	my $peers = join ', ', "$name=" . $self->conninfo . ' user=replicator', $others || ();
	$peers = $others if $others =~ /(^|, *)$name=/;
	$peers =~ s/'/''/g;
	$self->{server}->append_conf('postgresql.conf',
		"converge.node_name = '$name'\nconverge.peers = '$peers'\nconverge.auto_join = on");
	return $self->{server}->reload;
}

# Newer servers want to be told which output plugins are safe.
sub allow_output_plugin
{
	my ($self, $library) = @_;
	my $setting = q{SELECT %s FROM pg_settings WHERE name = 'output_plugin_libraries'};
	return if $self->sql(sprintf $setting, 'count(*)') eq '0';
	my @known = split /, */, $self->sql(sprintf $setting, 'setting');
	$self->sql('ALTER SYSTEM SET output_plugin_libraries = ' . join ', ', map { "'$_'" } @known, $library);
	$self->sql('SELECT pg_reload_conf()');
	$self->wait_for(sprintf($setting, "setting ~ '$library'"));
	return;
}

# Poll until the query prints the text, or matches the pattern.  Dies on a timeout.
sub wait_for
{
	my ($self, @what) = @_;
	my $failure = $self->_poll(@what);
	croak $failure if $failure;
	return 1;
}

# Until the node has tried a peer that never answers.
sub wait_unanswered
{
	my ($self, $peer) = @_;
	return $self->wait_for("SELECT errors > 0 FROM converge.stat_peers WHERE name = '$peer'");
}

# Like wait_for(), for what need not happen: false on a timeout.
sub happens
{
	my ($self, @what) = @_;
	croak 'the result of happens() is ignored' if !defined wantarray;
	my $failure = $self->_poll(@what);
	note $failure if $failure;
	return !$failure;
}

# A new session costs ten times as much as a look, so it serves for several.  But not for all: some
# changes show only in a new session, and some wait for all sessions to end.
sub _poll
{
	my ($self, $query, $want, $seconds) = @_;
	my $deadline = time + ($seconds || $Converge::timeout);
	my ($rc, $out, $err, $pause);
	local $self->{polls} = 1;
	$want = 't' unless defined $want;
	for (my $looks = 1;; $looks++)
	{
		($rc, $out, $err) = $self->_psql($query);
		my $happened = $rc == 0 && (ref $want ? $out =~ $want : $out eq $want);
		my $late = time > $deadline;
		Psql::leave() if $happened || $late || $looks % 6 == 0;
		return '' if $happened;
		last if $late;
		Pace::rest($pause);
	}
	return $self->{name} . ": waited in vain for \"$want\" from: $query\n"
	  . "last answer: $out" . (defined $err && $err ne '' ? "\nlast error: $err" : '');
}

# Until the workers of the database run.
sub wait_ready
{
	my ($self) = @_;
	return $self->wait_for('SELECT replica_id IS NOT NULL FROM converge.node_info()');
}

# Waits until the node is ready, and its join has ended.  Until then it refuses leave_group().
sub wait_joined
{
	my ($self) = @_;
	return $self->wait_for(
		"SELECT converge.ready() AND count(*) = 0
		FROM pg_stat_activity WHERE backend_type = 'pg_converge setup'");
}

# What wait_for_sync() says: false if no peer is reachable.  A caller that does not look waits for one.
sub wait_synced
{
	my ($self) = @_;
	my $call = "SELECT converge.wait_for_sync('$Converge::timeout s')";
	return $self->sql($call) if defined wantarray;
	return Converge::wait_until("$self->{name} reaches a peer", sub { $self->sql($call) eq 't' });
}

# Takes nothing more from these peers: returns when their receivers have ended.
sub pause
{
	my ($self, @peers) = @_;
	for my $peer (@peers)
	{
		$self->sql("SELECT converge.peer_pause('$peer')");
		$self->wait_for("SELECT state, pid IS NULL FROM converge.stat_peers WHERE name = '$peer'", 'paused|t');
	}
	return;
}

sub resume
{
	my ($self, @peers) = @_;
	$self->sql("SELECT converge.peer_resume('$_')") for @peers;
	return;
}

# The sum of a column of stat_peers, of one peer or of all.  What was applied a
# moment ago is counted before the link has its next contact.
sub counted
{
	my ($self, $column, $peer) = @_;
	my $which = defined $peer ? "WHERE name = '$peer'" : '';
	my $now = $self->sql('SELECT clock_timestamp()');
	$self->wait_for("SELECT bool_and(last_contact > '$now') FROM converge.stat_peers $which");
	return $self->sql("SELECT sum($column) FROM converge.stat_peers $which");
}

# What this node has, of every origin: text for comparing.
sub clock
{
	my ($self) = @_;
	return $self->sql('SELECT progress FROM converge.node_info()');
}

# What is written here from now on is later than what another node has written by now.
# Stamps are ahead of the time for a while when a server has been started.
sub write_after
{
	my ($self, $other) = @_;
	my $clock = $other->sql('SELECT clock FROM converge.node_info()');
	return $self->wait_for("SELECT clock_timestamp() > '$clock'", 't');
}

sub digest
{
	my ($self, $table) = @_;
	return $self->sql("SELECT converge.digest('$table')");
}

# All rows of the tables as ordered text, with their states, wherever these are.
# Columns are taken by name, so that their order does not matter.
sub content
{
	my ($self, @tables) = @_;
	# 0.1.0 has all states in the tables
	my $anywhere = $self->{has_state} ||= $self->sql("SELECT EXISTS (SELECT FROM pg_proc WHERE proname = 'state' AND pronamespace = 'converge'::regnamespace)") eq 't';
	my $row = $anywhere ? q{to_jsonb(x.*) - '_converge' || jsonb_build_object('_converge', converge.state(x.*))} : 'to_jsonb(x)';
	return $self->sql(join "\n",
		"SET extra_float_digits = 1; SET TimeZone = 'UTC'; SET DateStyle = 'ISO'; SET IntervalStyle = 'postgres'; SET bytea_output = 'hex'; SET quote_all_identifiers = off;",
		map { "SELECT '$_ ' || ($row)::text COLLATE \"C\" AS row FROM $_ x ORDER BY row;" } @tables);
}

# The same without the metadata.
sub plain_content
{
	my ($self, $table) = @_;
	return $self->sql("SELECT (to_jsonb(x) - '_converge')::text COLLATE \"C\" AS row FROM $table x ORDER BY row");
}

# A copy of a table whose key is the int "id", and its rows from there in place of those
# that are there now, behind the extension's back: with their states, wherever these are.
sub keep_rows
{
	my ($self, $table, $copy) = @_;
	$self->sql("CREATE TABLE $copy AS SELECT * FROM $table; CREATE TABLE ${copy}_states AS SELECT id, converge.state(x.*) FROM $table x");
	return;
}

sub put_back
{
	my ($self, $table, $copy, @ids) = @_;
	my $ids = join ', ', @ids;
	my $of_table = "converge.states WHERE relid = '$table'::regclass";
	$self->sql("SET converge.always_capture = off; SET session_replication_role = replica; DELETE FROM $table WHERE id IN ($ids); INSERT INTO $table SELECT * FROM $copy WHERE id IN ($ids);
		DELETE FROM $of_table AND keyhash IN ($ids);
		INSERT INTO converge.states SELECT id, relid, '\\x11'::bytea || int4send(id), c.state, c.state IS NULL
		FROM unnest(ARRAY[$ids]) id LEFT JOIN ${copy}_states c USING (id), (SELECT relid FROM $of_table AND key = '') outside");
	return;
}

# --- processes --------------------------------------------------------------

# How many tombstones there are, of one table or of all: single ones, and those in packs that nobody has taken.
sub tombstones
{
	my ($self, $table) = @_;
	my $of = defined $table ? "relid = '$table'::regclass" : 'true';
	return $self->sql("SELECT (SELECT count(*) FROM converge.tombstones WHERE $of) + (SELECT coalesce(sum(n), 0) FROM
		(SELECT max(tombstones) - bit_count(coalesce(bit_or(taken), 0)::bit(64)) AS n FROM converge.tombstone_packs WHERE $of GROUP BY id) p)");
}

sub worker_pids
{
	my ($self, $kind) = @_;
	return split /\n/, $self->sql("SELECT pid FROM pg_stat_activity
		WHERE backend_type LIKE 'pg_converge $kind%' AND datname = current_database()");
}

# Stop a process of the server (SIGSTOP) while it waits for something to do, so
# that it holds no lock that others need.
sub freeze
{
	my ($self, $pid) = @_;
	my $idle = "SELECT wait_event_type IN ('Activity', 'Extension') FROM pg_stat_activity WHERE pid = $pid";
	my $deadline = time + $Converge::timeout;
	while (time < $deadline)
	{
		$self->wait_for($idle);
		Pace::freeze($pid);
		return $pid if $self->sql($idle) eq 't';
		Pace::thaw($pid);
	}
	croak "$self->{name}: process $pid does not come to rest";
}

sub thaw { my ($self, $pid) = @_; Pace::thaw($pid); return }

# kill -9 of a server process for which the condition holds, as soon as there is
# one.  The postmaster restarts all; returns when it has done so and accepts
# connections again.
sub kill9_process
{
	my ($self, $condition) = @_;
	my $checkpointer = "(SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer')";
	my $query = "SELECT pid, $checkpointer FROM pg_stat_activity WHERE $condition ORDER BY random() LIMIT 1";
	my $deadline = time + $Converge::timeout;
	while (time < $deadline)
	{
		my ($rc, $out) = $self->try($query);
		my ($pid, $before) = $rc == 0 ? split /\|/, $out : ();
		if (!$before || !kill 9, $pid)
		{
			select undef, undef, undef, 0.02;
			next;
		}
		# it may have come to its end just before
		return 1 if $self->happens("SELECT pid <> $before FROM $checkpointer x", 't', 20);
	}
	return 0;
}

# kill -9 of the postmaster.  Returns when its children have noticed, so that
# start() can follow.
sub kill9
{
	my ($self) = @_;
	my $pm = $self->{server}{_pid};
	my @children = map { m{^/proc/(\d+)/} ? $1 : () } grep {
		open my $f, '<', $_;
		my $stat = $f ? <$f> // '' : '';
		$stat =~ /^\d+ \(.*\) \S (\d+)/s && $1 == $pm
	} glob '/proc/[0-9]*/stat';
	$self->{server}->kill9;
	# one that nobody has waited for yet holds the lock file, too
	my $deadline = time + $Converge::timeout;
	while (grep { kill 0, $_ } $pm, @children)
	{
		croak "$self->{name}: killed processes do not go" if time > $deadline;
		kill 9, @children if time > $deadline - $Converge::timeout + 20;
		select undef, undef, undef, 0.05;
	}
	return;
}

sub start { my ($self) = @_; return $self->{server}->start }

# pgbench in the background; returns a handle for finish_load().
sub start_load
{
	my ($self, @args) = @_;
	my $load = { out => '', err => '' };
	$load->{harness} = IPC::Run::start(
		[ 'pgbench', '-n', '-h', $self->{server}->host, '-p', $self->{server}->port, @args, $self->{dbname} ],
		'<', \undef, '>', \$load->{out}, '2>', \$load->{err});
	return $load;
}

# Writes that can be counted: the stock of items 1 to 20 goes up.  Returns when that has begun.
sub start_counting
{
	my ($self) = @_;
	my $script = PostgreSQL::Test::Utils::tempdir() . '/count.sql';
	my $before = $self->sql('SELECT sum(stock) FROM item');
	PostgreSQL::Test::Utils::append_to_file($script, "\\set id random(1, 20)\nUPDATE item SET stock = stock + 1 WHERE id = :id;\n");
	my $load = $self->start_load('-c', 1, '-R', 50, '-T', 600, '-f', $script);
	ok($self->wait_for("SELECT sum(stock) > $before FROM item"), 'somebody writes to ' . $self->name);
	return $load;
}

# Ends it; returns when nothing of it goes on in the server.
sub stop_load
{
	my ($self, $load) = @_;
	$load->{harness}->signal('TERM');
	$load->{harness}->finish;
	return $self->wait_for("SELECT count(*) FROM pg_stat_activity WHERE application_name = 'pgbench'", '0');
}

# Waits for its end; returns the number of transactions it did.
sub finish_load
{
	my ($self, $load) = @_;
	$load->{harness}->finish;
	my ($n) = $load->{out} =~ /number of transactions actually processed: (\d+)/;
	return $n // 0;
}

1;
