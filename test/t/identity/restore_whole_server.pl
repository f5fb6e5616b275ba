# The tools that copy a whole server, on a group that is set up as in the README: a base backup,
# pg_upgrade, and Debian's pg_upgradecluster, which dumps and restores.
use strict;
use warnings;
use File::Copy qw(copy);
use File::Path qw(rmtree);
use PostgreSQL::Test::RecursiveCopy;
use PostgreSQL::Test::Utils;
use Restores;
use Test::More;

my $drill = Restores->new;
my $server = $drill->node('london')->server;
$server->append_conf('postgresql.conf', "wal_level = replica\nmax_wal_senders = 4");
$server->restart;
$server->backup('night');
my $at_night = $drill->content('london');
$drill->group_ok($at_night, 'after the backup');

sub restore_files
{
	$server->stop('immediate');
	rmtree $server->data_dir;
	PostgreSQL::Test::RecursiveCopy::copypath($server->backup_dir . '/night', $server->data_dir);
	chmod 0700, $server->data_dir;
	return $server->start;
}

# --- a base backup --------------------------------------------------------------------------------
my $before = $drill->content('paris');
my $beside = $drill->{copy} = PostgreSQL::Test::Cluster->new('copy');
$beside->init_from_backup($server, 'night');
$beside->start;
$drill->finding('copy', qr/detach_copy/);
$drill->node('copy')->sql('SELECT converge.detach_copy()');
is($drill->content('copy'), $at_night, 'a copy beside production has the rows of the backup');
$drill->node('copy')->sql('DELETE FROM payment');
$drill->group_ok($before, 'beside a detached copy');
$beside->stop;

$before = $drill->content('paris');
restore_files();
$drill->group_ok($before, 'a member from its base backup');

$drill->create_database('paris');
restore_files();
$drill->rebuild_empty('paris');
$drill->group_ok($at_night, 'a lost group from one base backup');

# --- pg_upgrade -----------------------------------------------------------------------------------
$before = $drill->content('paris');
my ($port, $bin) = ($server->port, $server->config_data('--bindir'));
my $new = Converge::new_server('upgraded', cluster => { port => $port });
copy($server->data_dir . '/postgresql.conf', $new->data_dir) or die "copy: $!\n";
$server->stop;
chdir PostgreSQL::Test::Utils::tempdir();
my @from = ('-b', $bin, '-d', $server->data_dir, '-p', $port);
my @to = ('-B', $bin, '-D', $new->data_dir, '-P', $port);
command_ok([ qw(pg_upgrade --no-sync -s), $new->host, @from, @to ], 'pg_upgrade succeeds');
($server = $drill->{london} = $new)->start;
$drill->group_ok($before, 'pg_upgrade to a server that has the settings');

# --- pg_upgradecluster ----------------------------------------------------------------------------
# It runs Debian's own server, which finds the extension under extension_destdir.
my ($root, $version) = $bin =~ m{^(.*)/usr/lib/postgresql/(\d+)/bin$};
my $folder = PostgreSQL::Test::Utils::tempdir();
my @running;

END
{
	local $?;
	run_log([ qw(pg_ctl stop -m immediate -D), $_ ]) for grep { -e "$_/postmaster.pid" } @running;
}

SKIP:
{
	skip "needs Debian's server and postgresql-common", 1
	  if !$version
	  || !-x '/usr/bin/pg_upgradecluster'
	  || !-x "/usr/lib/postgresql/$version/bin/postgres";
	local @ENV{qw(PG_CLUSTER_CONF_ROOT PGSYSCONFDIR)} = ($folder, $folder);
	$drill->node('london')->sql('INSERT INTO till VALUES (7)');
	$before = $drill->content('paris');
	$server->stop;
	$server->append_conf('postgresql.conf',
		"extension_destdir = '$root'\ndynamic_library_path = '$bin/../lib'");
	@running = ($server->data_dir, "$folder/data");
	my @places =
	  ('-d', $server->data_dir, '-s', $server->host, '-p', $port, '-l', "$folder/old.log");
	system_or_bail('pg_createcluster', @places, $version, 'old');
	my @upgrade = (qw(pg_upgradecluster --start --rename=new -v), $version, '--logfile');
	my ($said, $errors) =
	  run_command([ @upgrade, $server->logfile, $version, 'old', "$folder/data" ]);
	like($said, qr/Success/, 'pg_upgradecluster succeeds') or die "$said\n$errors\n";
	unlike($errors, qr/ERROR/, 'pg_upgradecluster has no error');
	$drill->group_ok($before, 'pg_upgradecluster');
	is($drill->node('london')->sql('TABLE till'), '7', 'a local table keeps its rows');
}

done_testing();
