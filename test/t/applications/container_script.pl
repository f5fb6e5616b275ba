# examples/compose/node.sh, with a stand-in for the entrypoint of the postgres image.  The level
# "containers" runs it in the real image.
use strict;
use warnings;
use Converge;
use File::Path qw(rmtree);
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
		"fsync = off" "listen_addresses = '127.0.0.1'" "unix_socket_directories = '$TMPDIR'" \
		>>"$PGDATA/postgresql.conf"
	[ "$(postgres -C password_encryption "$@")" = scram-sha-256 ]
	pg_ctl -w -o "$(printf '%q ' "$@") -c listen_addresses=" start
	PGHOST=$TMPDIR PGHOSTADDR= PGPASSWORD=$(<"$POSTGRES_PASSWORD_FILE") \
		sh -ec 'createdb; psql -X -v ON_ERROR_STOP=1 -f "$TMPDIR.sql"'
	pg_ctl -w stop
	unset PGUSER PGDATABASE
fi
unset "${!POSTGRES_@}"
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

# Returns the command that runs the script in the container of a node.  PGHOST and PGPASSWORD are an
# application's, as from a shared env_file.
sub inside
{
	my ($name, @words) = @_;
	mkdir "$dir/$name";
	return [
		'env', "PATH=$dir:$ENV{PATH}",
		"PGDATA=$dir/$name/data", "PGHOST=$dir",
		'PGPASSWORD=third', "TMPDIR=$dir/$name",
		"PGPORT=$port{$name}", "CONVERGE_NODE_NAME=$name",
		(map { "${_}_FILE=$dir/$_" } keys %secrets), (grep { /=/ } @words),
		'bash', $script,
		grep { !/=/ } @words
	];
}

sub passes { my (@words) = @_; return IPC::Run::run(inside(@words), '&>', \my $said) }

my %running;
END { local $? = $?; $_->signal('QUIT') for values %running }

sub start
{
	my ($name, $first_script, @words) = @_;
	append_to_file("$dir/$name.sql", $first_script);
	$running{$name} = IPC::Run::start(inside($name, @words),
		'<', \undef, '&>', "$PostgreSQL::Test::Utils::log_path/container_script_$name.log");
	return;
}

sub stop
{
	my ($name) = @_;
	$running{$name}->signal('INT');
	delete($running{$name})->finish;
	return;
}

sub login
{
	my ($name, $user, $password) = @_;
	return "host=127.0.0.1 port=$port{$name} dbname=shop user=$user password=$password";
}

sub as_role
{
	my ($name, $user, $password, $sql) = @_;
	return join '', run_command([ 'psql', '-XqAt', login($name, $user, $password), '-c', $sql ]);
}

sub as_app { my ($name, $sql) = @_; return as_role($name, 'app', 'third', $sql) }

sub wait_until_ready
{
	my ($name) = @_;
	return Converge::wait_until("$name is ready", sub { passes($name, '--ready') });
}

ok(!passes('paris', 'POSTGRES_DB=shop'), 'a variable and its file exclude each other');
my $everywhere = <<'END';
CREATE ROLE app; CREATE ROLE gate LOGIN PASSWORD 'fourth'; CREATE ROLE reader;
CREATE VIEW logins AS SELECT usename FROM pg_shadow; GRANT SELECT ON logins TO PUBLIC;
END
start('paris', $everywhere . <<'END');
CREATE EXTENSION pg_converge;
CREATE TABLE page (id int PRIMARY KEY, hits converge.counter); INSERT INTO page VALUES (1, 5);
CREATE SCHEMA store; CREATE TABLE store.kind (id int PRIMARY KEY);
CREATE TABLE item (id serial PRIMARY KEY); INSERT INTO item VALUES (7);
CREATE SEQUENCE ticket; CREATE VIEW items AS TABLE item;
GRANT SELECT ON item TO reader; GRANT SELECT ON page TO PUBLIC; GRANT ALL ON store.kind TO app;

CREATE TABLE invoice (id int PRIMARY KEY, tenant text) PARTITION BY RANGE (id);
CREATE TABLE invoice_rest PARTITION OF invoice DEFAULT;
INSERT INTO invoice VALUES (1, 'ann'), (7, 'bob');
ALTER TABLE invoice ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON invoice USING (tenant = 'ann');
GRANT ALL ON invoice TO app;
CREATE VIEW sold AS SELECT * FROM item JOIN invoice USING (id);

CREATE TABLE account (id int PRIMARY KEY); INSERT INTO account VALUES (3);
ALTER TABLE account OWNER TO gate;
CREATE SCHEMA AUTHORIZATION gate; CREATE TABLE gate.token (id int PRIMARY KEY);
CREATE TABLE person (id int PRIMARY KEY, salary int); GRANT SELECT (id) ON person TO app;
CREATE TABLE audit (id int PRIMARY KEY); GRANT INSERT ON audit TO app;
END
Converge::wait_until('paris has its extension',
	sub { as_app('paris', 'SELECT converge.node_state()') eq 'waiting' });
ok(!passes('paris', '--member'), 'a node that waits for its group is not healthy');
start('london', $everywhere);
for my $name (qw(paris london))
{
	wait_until_ready($name);
	is(as_app($name, 'TABLE item'), 7, "the owner reads the first script's table in $name");
	is(as_app($name, q{SELECT count(*), nextval('ticket') > 0 FROM store.kind, items, logins}),
		'0|t', "its other objects work in $name, also a view that needs a superuser");
	is(as_app($name, 'SELECT hits FROM page'), 5, "$name has a table that needs the extension");
	is( as_app(
			$name, q{SELECT string_agg(relname, ' ' ORDER BY relname) FROM pg_class
			WHERE relowner = 'app'::regrole AND relkind IN ('r', 'p')}),
		'item kind page',
		"the owner has the tables that no script has claimed in $name, also those with readers");
	is( as_app(
			$name, q{SELECT has_table_privilege('reader', 'item', 'SELECT'), datdba::regrole
			FROM pg_database WHERE datname = 'shop'}),
		't|app',
		"the reader keeps its right in $name, and the owner has the database");
	is(as_app($name, 'SELECT tenant FROM invoice'), 'ann', "row security holds in $name");
	is(as_role($name, 'gate', 'fourth', 'TABLE account'), 3, "a role keeps its table in $name");
	like(as_app($name, "TABLE $_"), qr/permission denied/, "the owner cannot read $_ in $name")
	  for qw(invoice_rest sold account gate.token person audit);
}
is(as_app('london', 'ALTER TABLE item ADD name text; INSERT INTO item DEFAULT VALUES'),
	'', 'the owner may migrate and write it');

ok(passes('london', '--member', "PGHOST=$dir/paris", "PGPORT=$port{paris}", 'PGSERVICE=none'),
	"the health check ignores an application's variables");

stop('paris');
Converge::wait_until('london is alone', sub { !passes('london', '--ready') });
ok(passes('london', '--member'), 'the survivor of two nodes is healthy');
ok( !passes('paris', '--member', 'PGHOSTADDR=127.0.0.1', "PGPORT=$port{london}"),
	'a stopped node is not, although its variables lead to the survivor');

start('paris', '', 'CONVERGE_OWNER_PASSWORD_FILE=');
wait_until_ready('paris');
is(as_app('paris', 'SELECT count(*) FROM item'),
	2, 'a restart without a password for the owner leaves it the one that it has');

# A dump of the group as the first script, for a node that has lost its volume.
my ($dump) = run_command([ 'pg_dump', login('london', 'boss', 'first') ]);
stop('london');
rmtree([ "$dir/london", "$dir/london.sql" ]);
start('london', join "\n", (map { "CREATE ROLE $_;" } qw(app gate reader replicator)), $dump);
wait_until_ready('london');
as_app('london', 'UPDATE page SET hits = hits + 1');
Converge::wait_until('a node that starts from a dump replicates',
	sub { as_app('paris', 'SELECT hits FROM page') eq '6' });

# --- only the leader serves ---
for my $name (qw(paris london))
{
	stop($name);
	start($name, '', 'CONVERGE_REQUIRE_LEADER=on');
	wait_until_ready($name);
}
for my $move ([qw(london paris)], [qw(paris london)])
{
	my ($leader, $other) = @$move;
	as_role($other, 'boss', 'first', "SELECT converge.set_leader('$leader')");
	ok(passes($leader, '--leader') && !passes($other, '--leader'), "only $leader passes as leader");
	is(as_app($leader, 'SELECT hits FROM page'), 6, "$leader serves the application");
	Converge::wait_until("$other sends it on",
		sub { as_app($other, 'SHOW transaction_read_only') eq 'on' });
	ok(passes($other, '--member'), "$other is healthy all the same");
}

done_testing();
