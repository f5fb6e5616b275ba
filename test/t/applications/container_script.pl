# examples/compose/node.sh, with a stand-in for the entrypoint of the postgres image.  The level
# "containers" runs it in the real image.
use strict;
use warnings;
use Converge;
use IPC::Run ();
use PostgreSQL::Test::Utils;
use Test::More;

my $dir = PostgreSQL::Test::Utils::tempdir_short();
my $script = "$ENV{TESTDIR}/examples/compose/node.sh";
append_to_file("$dir/docker-entrypoint.sh", <<'END');
#!/bin/bash
set -e
shift
[ -z "$POSTGRES_DB$POSTGRES_USER$POSTGRES_PASSWORD" ] # each excludes its _FILE
if [ ! -s "$PGDATA/PG_VERSION" ]; then
	export PGUSER=$(<"$POSTGRES_USER_FILE") PGDATABASE=$(<"$POSTGRES_DB_FILE")
	initdb -N -A scram-sha-256 -U "$PGUSER" --pwfile "$POSTGRES_PASSWORD_FILE"
	printf '%s\n' "shared_preload_libraries = pg_converge" "max_worker_processes = 32" \
		"fsync = off" "listen_addresses = '127.0.0.1'" "unix_socket_directories = '$PGHOST'" \
		>>"$PGDATA/postgresql.conf"
	pg_ctl -w -o "$(printf '%q ' "$@") -c listen_addresses=" start
	PGPASSWORD=$(<"$POSTGRES_PASSWORD_FILE") sh -c 'createdb; psql -X -c "${FIRST_SQL:-SELECT}"'
	pg_ctl -w stop
	unset PGUSER PGDATABASE
fi
exec postgres "$@"
END
chmod 0755, "$dir/docker-entrypoint.sh";

my %port = map { $_ => PostgreSQL::Test::Cluster::get_free_port() } qw(paris london);
my %secrets = (
	POSTGRES_USER => 'boss',
	POSTGRES_DB => 'shop',
	POSTGRES_PASSWORD => 'first',
	CONVERGE_PASSWORD => q{it's: \second},
	CONVERGE_OWNER => 'app',
	CONVERGE_OWNER_PASSWORD => 'third',
	CONVERGE_PEERS => join ', ',
	map { "$_=host=127.0.0.1 port=$port{$_} dbname=shop user=replicator" } sort keys %port);
append_to_file("$dir/$_", "$secrets{$_}\n") for keys %secrets;

# Returns the command that runs the script in the container of a node.
sub inside
{
	my ($name, @words) = @_;
	mkdir "$dir/$name";
	return [
		'env', "PATH=$dir:$ENV{PATH}",
		"PGDATA=$dir/$name/data", "PGHOST=$dir/$name",
		"TMPDIR=$dir/$name", "PGPORT=$port{$name}",
		"CONVERGE_NODE_NAME=$name", (map { "${_}_FILE=$dir/$_" } keys %secrets),
		(grep { /=/ } @words), 'bash',
		$script, grep { !/=/ } @words
	];
}

sub passes { my (@words) = @_; return IPC::Run::run(inside(@words), '&>', \my $said) }

my %running;
END { local $? = $?; $_->signal('QUIT') for values %running }

sub start
{
	my ($name, @words) = @_;
	$running{$name} = IPC::Run::start(inside($name, @words),
		'<', \undef, '&>', "$PostgreSQL::Test::Utils::log_path/container_script_$name.log");
	return;
}

sub as_app
{
	my ($name, $sql) = @_;
	my $login = "host=127.0.0.1 port=$port{$name} dbname=shop user=app password=third";
	return join '', run_command([ 'psql', '-XqAt', $login, '-c', $sql ]);
}

ok(!passes('paris', 'POSTGRES_DB=shop'), 'a variable and its file exclude each other');
my $monitor =
  'CREATE VIEW logins AS SELECT usename FROM pg_shadow; GRANT SELECT ON logins TO PUBLIC';
start(
	'paris', "FIRST_SQL=$monitor; CREATE SCHEMA store; CREATE TABLE store.kind (id int PRIMARY KEY);
	CREATE TABLE item (id serial PRIMARY KEY); INSERT INTO item VALUES (7);
	CREATE SEQUENCE ticket; CREATE VIEW items AS TABLE item");
Converge::wait_until('paris has its extension',
	sub { as_app('paris', 'SELECT converge.node_state()') eq 'waiting' });
ok(!passes('paris', '--member'), 'a node that waits for its group is not healthy');
start('london', "FIRST_SQL=$monitor");
for my $name (qw(paris london))
{
	Converge::wait_until("$name is ready", sub { passes($name, '--ready') });
	is(as_app($name, 'TABLE item'), 7, "the owner reads the first script's table in $name");
	is(as_app($name, q{SELECT count(*), nextval('ticket') > 0 FROM store.kind, items, logins}),
		'0|t', "its other objects work in $name, also a view that needs a superuser");
}
is(as_app('london', 'ALTER TABLE item ADD name text; INSERT INTO item DEFAULT VALUES'),
	'', 'the owner may migrate and write it');

$running{paris}->signal('QUIT');
delete($running{paris})->finish;
Converge::wait_until('london is alone', sub { !passes('london', '--ready') });
ok(passes('london', '--member'), 'the survivor of two nodes is healthy');
ok(!passes('paris', '--member'), 'a stopped node is not');

done_testing();
