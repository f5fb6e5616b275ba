#!/usr/bin/perl
# What a client notices when the lead moves, with pg_converge and with Patroni; run by failover.sh.
#
# Both have a server in paris and one in london, and a third vote in tokyo: a witness, or a member
# of etcd.  pg_converge has "failover => '5s'", and Patroni the values of Debian's configuration.
# One libpq client with the manual's timeouts inserts a row every 10 ms.  The figures are the
# longest gap between its commits, and the confirmed rows that are missing once paris is back.
use strict;
use warnings;
use FindBin;
use lib $FindBin::Bin;
use DBI;
use List::Util qw(max min sum0);
use Machine;
use POSIX ();
use Servers qw($bin $work median);
use Sites;
use Time::HiRes qw(sleep time);

Sites::create();
local @SIG{qw(INT TERM)} = (sub { exit 1 }) x 2;
my %at = %Sites::address;
my $conninfo =
	"host=$at{paris},$at{london} dbname=postgres user=app "
  . 'target_session_attrs=read-write connect_timeout=2 keepalives_idle=2 keepalives_interval=1 '
  . 'tcp_user_timeout=4000';

# Returns the answer of a site's server as one line, or '' after an error.
sub ask
{
	my ($site, $sql) = @_;
	my $session = DBI->connect("dbi:Pg:host=$at{$site} dbname=postgres connect_timeout=2",
		'postgres', '', { PrintError => 0, PrintWarn => 0 })
	  or return '';
	return join '|', map { $_ // '' } $session->selectrow_array($sql);
}

sub await
{
	my ($what, $condition) = @_;
	my $deadline = time + 300;
	until ($condition->())
	{
		die "waited in vain until $what: @{[ DBI->errstr // '' ]}\n", `tail -n 8 $work/*.log`
		  if time > $deadline;
		sleep 0.25;
	}
	return;
}

sub await_answer
{
	my ($site, $sql) = @_;
	return await("$site says yes to $sql", sub { ask($site, $sql) eq '1' });
}

sub write_file
{
	my ($path, $mode, $text) = @_;
	open my $file, $mode, $path or die "$path: $!\n";
	print $file $text;
	return close $file;
}

my $TABLE = 'CREATE TABLE orders (id bigint PRIMARY KEY)';

# --- pg_converge ---

sub start_node
{
	my ($site) = @_;
	unlink "$work/$site/postmaster.pid";
	return Sites::start($site, 'postgres', "$bin/postgres", '-D', "$work/$site");
}

sub create_group
{
	for my $site (qw(paris london tokyo))
	{
		Sites::run("$bin/initdb -D $work/$site -A trust -U postgres -N >/dev/null");
		write_file("$work/$site/pg_hba.conf", '>', "host all all 10.0.0.0/24 trust\n");
		write_file("$work/$site/postgresql.conf", '>>', <<"END");
listen_addresses = '$at{$site}'
unix_socket_directories = ''
shared_preload_libraries = 'pg_converge'
max_worker_processes = 32
END
		start_node($site);
		await_answer($site, 'SELECT true');
		my ($own, $member) = map { "'host=$at{$_} dbname=postgres user=replicator'" } $site,
		  'paris';
		my %call = (
			paris => "create_group('paris', $own, ddl => true)",
			london => "join_group('london', $own, $member, ddl => true)",
			tokyo => "join_group('tokyo', $own, $member, witness => true)");
		ask($site, <<'END') or die DBI->errstr;
CREATE ROLE replicator LOGIN; CREATE ROLE app LOGIN; ALTER DATABASE postgres OWNER TO app;
ALTER ROLE app SET converge.require_leader = on; CREATE EXTENSION pg_converge; SELECT true
END
		ask($site, "SELECT true FROM converge.$call{$site}") or die DBI->errstr;
	}
	await_answer('paris', $_)
	  for "SET ROLE app; $TABLE; SELECT true",
	  "SELECT true FROM converge.set_voters('{paris,london,tokyo}')",
	  "SELECT true FROM converge.set_leader('paris', failover => '5s')";
	return;
}

# --- Patroni ---

sub start_etcd
{
	my ($site) = @_;
	return Sites::start(
		$site,
		'etcd',
		'etcd',
		"--name=$site",
		"--data-dir=$work/etcd-$site",
		'--initial-cluster=' . join(',', map { "$_=http://$at{$_}:2380" } sort keys %at),
		(map { "--$_-peer-urls=http://$at{$site}:2380" } qw(listen initial-advertise)),
		(map { "--$_-client-urls=http://$at{$site}:2379" } qw(listen advertise)));
}

sub start_patroni
{
	my ($site) = @_;
	return Sites::start($site, 'patroni', 'patroni', "$work/$site.yml");
}

# Takes the section "dcs", which has the timeouts, from Debian's template.
sub configure_patroni
{
	my ($site) = @_;
	my $dcs =
	  Machine::first_match('/etc/patroni/config.yml.in', qr/^(  dcs:\n.*?use_slots.*?\n)/ms);
	return write_file("$work/$site.yml", '>', <<"END");
scope: shop
name: $site
restapi: {listen: '$at{$site}:8008', connect_address: '$at{$site}:8008'}
etcd3: {hosts: '@{[ join ',', map { "$_:2379" } sort values %at ]}'}
bootstrap:
$dcs
postgresql:
  listen: $at{$site}:5432
  connect_address: $at{$site}:5432
  data_dir: $work/patroni-$site
  bin_dir: $bin
  pgpass: $work/$site.pgpass
  parameters: {unix_socket_directories: ''}
  pg_hba: [host all all 10.0.0.0/24 trust, host replication all 10.0.0.0/24 trust]
  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
END
}

sub create_patroni
{
	configure_patroni($_) for qw(paris london);
	start_etcd($_) for keys %at;
	start_patroni('paris');
	await_answer('paris', "CREATE ROLE app LOGIN; $TABLE; GRANT ALL ON orders TO app; SELECT true");
	return start_patroni('london');
}

# Each system can be created, start a site, move the lead, and tell whether a site follows it.
my %systems = (
	pg_converge => {
		create => \&create_group,
		start => \&start_node,
		switch => sub { ask($_[0], "SELECT true FROM converge.set_leader('$_[0]')") },
		follows => 'SELECT NOT is_leader AND serves AND converge.ready() FROM converge.leadership'
	},
	Patroni => {
		create => \&create_patroni,
		start => sub { start_etcd(@_); start_patroni(@_) },
		switch => sub {
			system( "patronictl -c $work/paris.yml switchover --force --candidate $_[0] shop "
				  . ">>$work/patronictl.log 2>&1");
			ask($_[0], 'SELECT NOT pg_is_in_recovery()');
		},
		follows => "SELECT status = 'streaming' FROM pg_stat_wal_receiver"
	});

# --- the client ---

# Inserts rows until it is told to stop, and logs the time and the id of each commit.
sub client
{
	my ($id) = @_;
	my ($session, $stop);
	local $SIG{TERM} = sub { $stop = 1 };
	until ($stop)
	{
		$session ||= DBI->connect("dbi:Pg:$conninfo", '', '', { PrintError => 0, PrintWarn => 0 });
		if ($session && $session->do('INSERT INTO orders VALUES (' . ++$id . ')'))
		{
			write_file("$work/commits", '>>', time . " $id\n");
		}
		else { undef $session }
		sleep 0.01;
	}
	return;
}

sub commits
{
	return map { [split] } split /\n/, Machine::first_match("$work/commits", qr/(.*)/s);
}

sub await_commits
{
	my $before = commits();
	await('the client commits', sub { commits() > $before + 100 });
	return;
}

# Lets the lead go to this site by an event, while the client works.  Returns the longest gap, and
# the confirmed rows that the leader lacks when the other site follows it.
sub measure
{
	my ($system, $to, $event, $repair) = @_;
	my $other = $to eq 'paris' ? 'london' : 'paris';
	my $first = 1000 * int(1000 * time);
	await_answer($to, $system->{follows});
	write_file("$work/commits", '>', '');
	my $pid = fork // die "fork: $!\n";
	if (!$pid)
	{
		client($first);
		POSIX::_exit(0);
	}
	await_commits();

	# Patroni acts every ten seconds, so the moment matters
	sleep rand 10;
	$event->();
	await_answer($to,
		"SELECT true FROM pg_stat_activity WHERE usename = 'app' AND query ~ 'INSERT'");
	await_commits();
	kill 'TERM', $pid;
	waitpid $pid, 0;
	$repair->() if $repair;
	await_answer($other, $system->{follows});
	await(
		'both have the same rows',
		sub {
			ask('paris', 'SELECT count(*) FROM orders') eq
			  ask('london', 'SELECT count(*) FROM orders');
		});
	my @commits = commits();
	my $ids = join ',', map { $_->[1] } @commits;
	return [
		max(map { $commits[$_][0] - $commits[ $_ - 1 ][0] } 1 .. $#commits),
		ask($to, "SELECT count(*) FROM (SELECT unnest('{$ids}'::int8[]) EXCEPT TABLE orders) x")
	];
}

# --- the events ---

my @EVENTS = (
	'a switchover',
	"the leader's site loses power",
	"the leader's site is cut off from the others, but not from the client");

# Lets each event happen, and adds the figures to the lists of @$figures.
sub round
{
	my ($system, $figures) = @_;
	my $switch_back = sub {
		await('paris leads', sub { $system->{switch}->('paris') });
	};
	my @failures = (
		sub { Sites::cut('paris', '10.0.0.0/24'); Sites::power_off('paris') },
		sub { Sites::cut('paris', @at{qw(london tokyo)}) });

	# paris starts anew, since Patroni 3.0 may not recover if its line returns during a demotion
	my $repair =
	  sub { Sites::power_off('paris'); Sites::heal('paris'); $system->{start}->('paris') };
	for my $i (1, 2)
	{
		push @{ $figures->[$i] }, measure($system, 'london', $failures[ $i - 1 ], $repair);
		push @{ $figures->[0] }, measure($system, 'paris', $switch_back);
	}
	return;
}

srand 1;
my @names = $ENV{ONLY} || qw(pg_converge Patroni);
my %figures;
for my $name (@names)
{
	my $system = $systems{$name} or die "there is no system \"$name\"\n";
	$system->{create}->();
	round($system, $figures{$name} //= []) for 1 .. $ENV{ROUNDS} || 3;
	Sites::power_off($_) for keys %at;
}

print '| event | ', (map { "$_: gap in s, median (range) | commits lost | " } @names), "\n";
print '| --- |', ' ---: |' x (2 * @names), "\n";
for my $i (0 .. $#EVENTS)
{
	print "| $EVENTS[$i] |";
	for my $samples (map { $figures{$_}[$i] } @names)
	{
		my @gaps = map { $_->[0] } @$samples;
		printf ' %.2f (%.2f to %.2f) | %d |', median(@gaps), min(@gaps), max(@gaps),
		  sum0(map { $_->[1] } @$samples);
	}
	print "\n";
}
print "\nThe load average at the end was ", Machine::load_average(), ".\n";
