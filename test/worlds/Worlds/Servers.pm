# Up to three nodes and a plain server, started once; each world has databases of its own,
# made from templates.
package Worlds::Servers;

use strict;
use warnings;
use Converge;
use DBD::Pg qw(PG_ASYNC);
use DBI;
use File::Path ();
use IPC::Run ();
use PostgreSQL::Test::Utils;
use Time::HiRes qw(time);
use Worlds::Kinds;

# FAST_CAPTURE=on or off holds for all nodes.  Otherwise every second one leaves all to triggers.
sub fast_capture
{
	my ($name) = @_;
	my $value = $ENV{FAST_CAPTURE} || (ord(substr $name, -1) % 2 ? 'on' : 'off');
	return $name eq 'plain' ? '' : "converge.fast_capture = $value\n";
}

sub new
{
	my ($class, $patience) = @_;
	# patience: how many seconds to wait for nodes before that is a failure
	return bless { number => 0, db => {}, patience => $patience // 60 }, $class;
}

sub nodes { return @{ $_[0]{nodes} } }

sub others
{
	my ($self, $name) = @_;
	return grep { $_ ne $name } $self->nodes;
}

# Starts those that do not run yet.
sub start
{
	my ($self, @names) = @_;
	for my $name (grep { !$self->{server}{$_} } @names)
	{
		my $conf =
		  $name eq 'plain'
		  ? "shared_preload_libraries = ''\n"
		  : "converge.heartbeat_interval = '100ms'\ndeadlock_timeout = '1s'\n"
		  . "converge.accept_ddl = 'all'\nconverge.pack_states_after = 0\n"
		  . "wal_level = replica\nmax_wal_senders = 4\n";
		$self->{server}{$name} = Converge::new_server($name,
				conf => $conf
			  . fast_capture($name)
			  . "timezone = 'UTC'\nclient_min_messages = error\nrestart_after_crash = on\n"
			  . "full_page_writes = off\nshared_buffers = '32MB'\n");
		$self->{server}{$name}->start;
		$self->{server}{$name}->safe_psql(
			'postgres',
			'CREATE ROLE replicator LOGIN; CREATE ROLE app; CREATE ROLE guest;
			CREATE DATABASE template_world'
		);
		# the plain server has plain forms of the types that merge, and of the functions that give
		# out ids
		my $ours =
		  $name ne 'plain'
		  ? 'CREATE EXTENSION pg_converge'
		  : join '; ', 'CREATE SCHEMA converge', 'GRANT USAGE ON SCHEMA converge TO PUBLIC',
		  'CREATE SEQUENCE converge.ids', 'GRANT ALL ON converge.ids TO PUBLIC',
		  q{CREATE FUNCTION converge.next_id() RETURNS bigint RETURN nextval('converge.ids')},
		  'CREATE DOMAIN converge.counter AS bigint',
		  'CREATE FUNCTION converge.uuid7() RETURNS uuid RETURN gen_random_uuid()',
		  'CREATE FUNCTION converge.replicate_schema(name, future boolean) RETURNS int RETURN 0',
		  map { 'CREATE DOMAIN ' . $$_[0] =~ s/ .*//r . " AS $$_[4]" } grep { $$_[4] } values %KIND;
		my @rights = map {
			my $what = $_;
			map { "ALTER DEFAULT PRIVILEGES $_ IN SCHEMA public GRANT ALL ON $what TO guest" } '',
			  'FOR ROLE app'
		} qw(TABLES SEQUENCES);
		$self->{server}{$name}
		  ->safe_psql('template_world', join '; ', 'GRANT ALL ON SCHEMA public TO app',
			$ours, @rights);
		$self->{admin}{$name} = $self->open_session($name, 'postgres');
	}
	return;
}

sub open_session
{
	my ($self, $name, $dbname) = @_;
	return DBI->connect(
		'dbi:Pg:' . $self->{server}{$name}->connstr($dbname) =~ s/ /;/gr =~ s/'//gr,
		undef, undef,
		{
			RaiseError => 0,
			PrintError => 0,
			PrintWarn => 0,
			AutoCommit => 1,
			pg_server_prepare => 0
		}) // die "$name: " . DBI->errstr;
}

# Runs a command on all servers at once, and returns their errors.
sub at_once
{
	my ($self, $sql) = @_;
	my @admins = grep { $_ } map { $self->{admin}{$_} } $self->nodes, 'plain';
	$_->do($sql, { pg_async => PG_ASYNC }) for @admins;
	return map { defined $_->pg_result ? () : $_->errstr } @admins;
}

# New databases: the first node of a group, or nodes that are connected by hand.
sub begin
{
	my ($self, $group, @nodes) = @_;
	my $dbname = 'w' . ++$self->{number};
	$self->{group} = $group;
	$self->{nodes} = [@nodes];
	$self->{dbname} = $dbname;
	$self->start(@nodes, 'plain');
	my @failed = $self->at_once(
		"CREATE DATABASE $dbname TEMPLATE template_world" . ($group ? ' OWNER app' : ''));
	die "@failed\n" if @failed;
	$group ? $self->create_group(@nodes) : $self->connect_nodes;
	return $self->await_links;
}

sub conninfo
{
	my ($self, $name) = @_;
	return Converge::Node->new($name, $self->{server}{$name}, $self->{dbname})->conninfo;
}
sub address { my ($self, $name) = @_; return $self->conninfo($name) . ' user=replicator' }

sub create_group
{
	my ($self, $name) = @_;
	$self->reconnect($_) for $name, 'plain';
	$self->column($name,
		"SELECT converge.create_group('$name', '${\ $self->address($name) }', ddl => true)");
	return $self->reconnect($name);
}

sub join_group
{
	my ($self, $name, $member) = @_;
	push @{ $self->{nodes} }, $name;
	$self->reconnect($name);
	$self->run($name, 'CREATE EXTENSION pg_converge');
	my $came = $self->run(
		$name,
		sprintf "SELECT converge.join_group('$name', '%s', '%s', ddl => true)",
		map { $self->address($_) } $name, $member);
	$self->reconnect($name);
	return $came;
}

# Makes each node a peer of all others.
sub connect_nodes
{
	my ($self) = @_;
	for my $name ($self->nodes)
	{
		my $admin = $self->{admin}{$name};
		my @peers = map { "$_=" . $self->conninfo($_) } $self->others($name);
		$admin->do("ALTER DATABASE $self->{dbname} SET converge.node_name = '$name'");
		$admin->do(
			"ALTER DATABASE $self->{dbname} SET converge.peers = '" . join(', ', @peers) . q('));
	}
	$self->reconnect($_) for $self->nodes, 'plain';
	return;
}

sub await_links
{
	my ($self) = @_;
	for my $name ($self->nodes)
	{
		$self->until(
			$name,
			"SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming'",
			$self->nodes - 1) or die "$name does not come up\n";
	}
	return;
}

# Another node, with the definitions of one that is there.
sub add
{
	my ($self, $name, $from) = @_;
	$self->start($name);
	$self->{admin}{$name}->do("CREATE DATABASE $self->{dbname}")
	  or die $self->{admin}{$name}->errstr . "\n";
	return $self->join_group($name, $from) if $self->{group};
	my ($dump, $psql) = map { $self->{server}{$from}->installed_command($_) } qw(pg_dump psql);
	my ($there, $here) = map { '-h ' . $_->host . ' -p ' . $_->port . " $self->{dbname}" }
	  @{ $self->{server} }{ $from, $name };
	system("$dump --schema-only $there | $psql -XqAt -v ON_ERROR_STOP=1 $here >/dev/null")
	  and die "definitions of $from cannot be loaded\n";
	push @{ $self->{nodes} }, $name;
	$self->connect_nodes;
	my $came = $self->run($name, "SELECT converge.join('$from')");
	return $came->[0] ? $came : $self->run($name, 'SELECT converge.own_sequences(3, 16)');
}

# Commands travel only where a world says so: others are run on each node, or are meant for one.
sub reconnect
{
	my ($self, $name) = @_;
	$self->{db}{$name} = $self->open_session($name, $self->{dbname});
	$self->{db}{$name}->do("SET statement_timeout = '100s'; SET converge.replicate_ddl = off");
	return;
}

# $how is a mode of pg_ctl stop, or 'kill' for SIGKILL to a worker of the extension.
sub restart
{
	my ($self, $name, $how) = @_;
	my $server = $self->{server}{$name};
	if ($how eq 'kill')
	{
		Converge::Node->new($name, $server, 'postgres')
		  ->kill9_process("backend_type LIKE 'pg_converge%'")
		  or die "$name does not recover\n";
	}
	else
	{
		$server->stop($how);
		$server->start;
	}
	$self->{admin}{$name} = $self->open_session($name, 'postgres');
	$self->reconnect($name);
	$self->until($name, 'SELECT replica_id IS NOT NULL FROM converge.node_info()', 1)
	  or die "$name does not come up\n";
	return;
}

sub backup_folder
{
	my ($self, $name) = @_;
	return $self->{server}{$name}->backup_dir . "/$self->{dbname}";
}

sub take_backup
{
	my ($self, $name) = @_;
	my $error = $self->client(
		$name,
		qw(pg_basebackup -c fast --no-sync --no-manifest -D),
		$self->backup_folder($name));
	die "pg_basebackup on $name: $error\n" if $error;
	return;
}

# Replaces a server with its backup, perhaps as a standby that is promoted, and waits only until it
# takes connections.  Returns false if there is no backup.
sub start_backup
{
	my ($self, $name, $promotes) = @_;
	my ($server, $folder) = ($self->{server}{$name}, $self->backup_folder($name));
	return 0 if !-d $folder;
	$server->stop('immediate');
	File::Path::remove_tree($server->data_dir);
	rename $folder, $server->data_dir or die "$folder: $!\n";
	$server->set_standby_mode if $promotes;
	$server->start;
	$server->promote if $promotes;
	$self->{admin}{$name} = $self->open_session($name, 'postgres');
	$self->reconnect($name);
	return 1;
}

# The node loses its connections to its peers, and they lose theirs to it.
sub cut
{
	my ($self, $name) = @_;
	$self->column(
		$name,
		q{SELECT pg_terminate_backend(pid) FROM pg_stat_activity
		WHERE datname = current_database() AND pid <> pg_backend_pid()
		AND (backend_type = 'client backend' OR backend_type LIKE 'pg_converge%')});
	return;
}

sub end
{
	my ($self) = @_;
	delete($self->{db}{$_})->disconnect for grep { $self->{db}{$_} } $self->nodes, 'plain';
	warn "$_\n" for $self->at_once("DROP DATABASE $self->{dbname} WITH (FORCE)");
	return;
}

# One statement: [SQLSTATE or '', number of rows, message, what it has returned].
sub run
{
	my ($self, $name, $sql) = @_;
	my $db = $self->{db}{$name};
	if ($sql =~ s/\A(COPY .*? FROM STDIN[^\n]*)\n//s)
	{
		my $rows = $db->do($1);
		my $state = $db->state;
		return [ $state, 0, $db->errstr ] unless defined $rows;
		$db->pg_putcopydata($sql);
		return $db->pg_putcopyend ? [ '', $sql =~ tr/\n//, '' ] : [ $db->state, 0, $db->errstr ];
	}
	if ($sql =~ / RETURNING (to_jsonb|\S+\) SELECT count)/)
	{
		my $returned = $db->selectall_arrayref($sql);
		return [ $db->state || 'lost', 0, $db->errstr ] if $db->err;
		return [
			'',
			scalar @$returned,
			'',
			join ' ',
			sort map {
				join ',',
				  map { $_ // '' }
				  @$_
			} @$returned
		];
	}
	my $rows = $db->do($sql);
	return defined $rows ? [ '', $rows + 0, '' ] : [ $db->state || 'lost', 0, $db->errstr ];
}

# Statements in a row; what is left of a transaction is rolled back.  If there is an observer, it is
# called after each write inside a transaction.
sub run_all
{
	my ($self, $name, @sql) = @_;
	my @came;
	for my $sql (@sql)
	{
		push @came, $self->run($name, $sql);
		$self->{observer}->()
		  if $self->{observer}
		  && $sql[0] eq 'BEGIN'
		  && !$came[-1][0]
		  && $sql =~ /INSERT|UPDATE|COPY/;
	}
	$self->{db}{$name}->do('ROLLBACK') if $self->{db}{$name}->ping > 1;
	return @came;
}

# As the application does it, which may own its tables and be no superuser.
sub run_as
{
	my ($self, $role, $name, @sql) = @_;
	my $db = $self->{db}{$name};
	$db->do("SET ROLE $role") if $role;
	my @came = $self->run_all($name, @sql);
	$db->do('RESET ROLE') if $role;
	return @came;
}

sub column
{
	my ($self, $name, $sql, @args) = @_;
	my $found = $self->{db}{$name}->selectcol_arrayref($sql, undef, @args)
	  // die "$name: " . $self->{db}{$name}->errstr . "\n$sql\n";
	return @$found;
}

sub until
{
	my ($self, $name, $sql, $wanted) = @_;
	my $deadline = time + $self->{patience};
	my ($is, $pause);
	while (1)
	{
		($is) = $self->column($name, $sql);
		return 1 if ($is // '') eq $wanted;
		return 0 if time > $deadline;
		Pace::rest($pause);
	}
}

sub pause
{
	my ($self, $name) = @_;
	$self->column($name, 'SELECT converge.peer_pause(?)::text', $_) for $self->others($name);
	$self->until($name, q{SELECT count(*) FROM converge.stat_peers WHERE state <> 'paused'}, 0)
	  or die "$name does not pause\n";
	return;
}

sub resume
{
	my ($self, $name) = @_;
	$self->column($name, 'SELECT converge.peer_resume(?)::text', $_) for $self->others($name);
	return;
}

# One node takes what some others have, by default all, while they stay apart.
sub hear
{
	my ($self, $name, @from) = @_;
	@from = $self->others($name) if !@from;
	my @has = map { $self->column($_, 'SELECT progress::text FROM converge.node_info()') } @from;
	$self->column($name, 'SELECT converge.peer_resume(?)::text', $_) for @from;
	$self->until(
		$name,
		'SELECT '
		  . join(' AND ', map { "converge.vclock_le('$_', progress)" } @has)
		  . ' FROM converge.node_info()',
		1) or die "$name hears nothing\n";
	$self->await_commands($name);
	return $self->pause($name);
}

sub await_commands
{
	my ($self, $name) = @_;
	$self->until($name, 'SELECT count(*) FROM converge.pending_commands', 0)
	  or die "$name does not finish its commands\n";
	return;
}

# '' or why the nodes are not in sync.
sub sync
{
	my ($self) = @_;
	for my $name ($self->nodes, $self->nodes)
	{
		my $db = $self->{db}{$name};
		my $deadline = time + $self->{patience};
		my ($ok, $pause);

		# false: no peer can be reached, as for a moment after a restart
		Pace::rest($pause)
		  while
		  defined($ok = $db->selectrow_array("SELECT converge.wait_for_sync('$self->{patience}s')"))
		  && !$ok
		  && time < $deadline;
		next if $ok;
		my $why = $db->errstr // '';
		return "not in sync: $name: $why; " . join '; ', map {
			"$_: " . join ' ',
			  $self->column($_, "SELECT concat_ws(' ', state, last_error) FROM converge.stat_peers")
		} $self->nodes;
	}
	return '';
}

# Runs a client program; returns its errors.
sub client
{
	my ($self, $name, $program, @arguments) = @_;
	my ($server, $said) = ($self->{server}{$name}, '');
	local $ENV{PGOPTIONS} = '-c converge.replicate_ddl=off';
	return IPC::Run::run(
		[
			$server->installed_command($program), '-h',
			$server->host, '-p',
			$server->port, @arguments
		],
		'>&',
		\$said) ? '' : $said
	  || 'failed';
}

# Returns a function that restores the dump with some options, by default into the same database.
sub take_dump
{
	my ($self, $name, $options) = @_;
	my $file = ($self->{dumps} //= PostgreSQL::Test::Utils::tempdir()) . "/$name";
	File::Path::remove_tree($file);
	my $error = $self->client($name, 'pg_dump', split(' ', $options),
		'--no-sync', '-f', $file, $self->{dbname});
	die "pg_dump on $name: $error\n" if $error;
	return sub {
		my ($how, %to) = @_;
		return $self->client(
			$to{node} // $name,
			'pg_restore', split(' ', $how),
			'-d', $to{dbname} // $self->{dbname}, $file);
	};
}

# An empty database named staging.
sub make_staging
{
	my ($self, $name) = @_;
	$self->{admin}{$name}->do($_)
	  for 'DROP DATABASE IF EXISTS staging WITH (FORCE)', 'CREATE DATABASE staging';
	return;
}

1;
