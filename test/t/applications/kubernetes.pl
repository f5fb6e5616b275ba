# Two servers with the settings of examples/kubernetes, which have our files only as its image lays
# them out.  The test plays the operator, and HAProxy the service that leads to the primary.
use strict;
use warnings;
use Converge;
use File::Basename qw(dirname);
use PostgreSQL::Test::Utils;
use Recipes;
use Test::More;

my ($version, $libdir, $sharedir) =
  map { (run_command([ 'pg_config', "--$_" ]))[0] } qw(version pkglibdir sharedir);
plan skip_all => 'does not apply: extension images need PostgreSQL 18' if $version =~ / 1[5-7]\b/;
plan skip_all => 'needs haproxy' if !Recipes::program('haproxy');

my $examples = "$ENV{TESTDIR}/examples/kubernetes";
my $dir = PostgreSQL::Test::Utils::tempdir();

# --- a server without our files, and the image ---
my $server = "$dir/server" . dirname(substr $ENV{CVG_BIN}, length $ENV{CVG_PG});
system_or_bail('cp', '-a', $ENV{CVG_PG}, "$dir/server");
system_or_bail('find', "$dir/server", '-name', 'pg_converge*', '-delete');
my %copies = slurp_file("$examples/Containerfile") =~ m{^COPY --from=build /stage(/usr\S+) (\S+)}mg;
for my $from (keys %copies)
{
	my $here = $from =~ s{^/usr/lib/postgresql/18/lib}{$libdir}r =~
	  s{^/usr/share/postgresql/18(.*)}{$sharedir$1pg_converge*}r;
	system_or_bail('mkdir', '-p', "$dir/image$copies{$from}");
	system_or_bail('cp', glob($here), "$dir/image$copies{$from}");
}

append_to_file("$dir/pgpass", "*:*:*:replicator:secret\n");
system_or_bail(qw(openssl req -x509 -nodes -subj /CN=db -keyout), "$dir/key", '-out', "$dir/crt");
chmod 0600, "$dir/pgpass", "$dir/key";
my %service = map { $_ => PostgreSQL::Test::Cluster::get_free_port() } qw(paris london);

# Returns the lines of postgresql.conf that the operator makes of a manifest.
sub settings_of
{
	my ($manifest) = @_;
	my %settings =
	  $manifest =~ s/>-\n//r =~ s/\n {8}(?=\S+=)/ /gr =~ /^ +(converge\.\w+): +"?(.*?)"?$/mg;
	$settings{'converge.peers'} =~ s/host=(\w+)-rw/host=127.0.0.1 port=$service{$1}/g;
	$settings{'converge.peers'} =~ s{/controller/external/peers}{$dir}g;
	($settings{shared_preload_libraries}) = $manifest =~ /shared_preload_libraries: \[(.*)\]/;
	return join '', map { "$_ = '$settings{$_}'\n" } sort keys %settings;
}

# Starts the primary and the standby of a manifest, and their service.
sub start_cluster
{
	my ($name) = @_;
	my $manifest = slurp_file("$examples/$name.yaml");
	my ($database, $owner) = $manifest =~ /database: (\w+)\s+owner: (\w+)/;
	my ($role) = $manifest =~ /roles:\s+- name: (\w+)/;
	my ($extension) = $manifest =~ /^  extensions:\s+- name: (\w+)/m;
	my ($primary, $standby) =
	  map { PostgreSQL::Test::Cluster->new("${name}_$_", install_path => $server) } 1, 2;
	$primary->init(allows_streaming => 1);
	$primary->append_conf('postgresql.conf', settings_of($manifest) . <<"END");
extension_control_path = '\$system:$dir/image/share'
dynamic_library_path = '\$libdir:$dir/image/lib'
allow_alter_system = off
max_worker_processes = 32
max_connections = 100
listen_addresses = '127.0.0.1'
ssl = on
ssl_cert_file = '$dir/crt'
ssl_key_file = '$dir/key'
END
	unlink $primary->data_dir . '/pg_hba.conf';
	$primary->append_conf('pg_hba.conf',
		"local all all trust\nlocal replication all trust\nhost all all all scram-sha-256");
	$primary->start;
	$primary->safe_psql('postgres',
		"CREATE ROLE $owner LOGIN; CREATE DATABASE $database OWNER $owner");
	$primary->safe_psql($database, $manifest =~ /postInitApplicationSQL:\s+- (.*)/);
	$primary->backup('copy');
	$standby->init_from_backup($primary, 'copy', has_streaming => 1);
	$standby->start;
	append_to_file("$dir/$name", <<"END");
listen rw
    bind 127.0.0.1:$service{$name}
    mode tcp
    timeout connect 1s
    timeout client 1h
    timeout server 1h
    server one 127.0.0.1:@{[ $primary->port ]} check inter 200ms
    server two 127.0.0.1:@{[ $standby->port ]} check backup
END
	Recipes::run_beside([ Recipes::program('haproxy'), '-db', '-f', "$dir/$name" ], '<', \undef);

	# the operator sees to the database and to the roles in either order
	$primary->safe_psql($database,
		"CREATE EXTENSION $extension; CREATE ROLE $role LOGIN PASSWORD 'secret'");
	return map { Converge::Node->new($name, $_, $database) } $primary, $standby;
}

my ($paris, $paris_standby) = start_cluster('paris');
my ($london) = start_cluster('london');
ok($_->happens('SELECT converge.ready(), count(*) FROM converge.nodes', 't|2'),
	$_->name . ' is a member')
  for $paris, $london;
like(
	slurp_file('/proc/' . $paris->server->{_pid} . '/maps'),
	qr{/image/lib/pg_converge\.so},
	'the library is that of the image');

my $order = 'SET ROLE app; INSERT INTO orders DEFAULT VALUES';
my $orders = 'SELECT count(*) FROM orders';
$london->sql("SET ROLE app; CREATE TABLE orders (id serial PRIMARY KEY); $order");
ok($paris_standby->happens($orders, '1'),
	'a table and its row reach the standby of the other node');

# The standby misses an order that london has.
$paris_standby->server->stop;
$paris->sql($order);
$london->wait_for($orders, '2');
$paris->server->stop('immediate');
$paris_standby->server->start;
$paris_standby->server->promote;
ok($paris_standby->happens($orders, '2'), 'the new primary gets that order back');
$paris_standby->wait_for('SELECT converge.ready()');
$_->sql($order) for $paris_standby, $london;
ok($_->happens($orders, '4'), $_->name . ' has all orders after the failover')
  for $paris_standby, $london;

my $as_app = 'SHOW transaction_read_only';
local $Converge::owner = 'app';
ok($paris_standby->as_owner->happens($as_app, 'off'), 'the new primary leads, and serves the role');
is($london->as_owner->sql($as_app), 'on', 'the other node sends the role on');

done_testing();
