# Each option of CREATE SUBSCRIPTION, and each replica identity.  A node must end up with the rows
# of a plain subscriber, and pass them on, unless the subscription is refused.
use strict;
use warnings;
use Converge;
use Test::More;

my $conf = join "\n", 'wal_level = logical', 'max_wal_senders = 10', 'max_replication_slots = 20',
  'max_prepared_transactions = 10', 'max_worker_processes = 30', 'logical_decoding_work_mem = 64kB',
  'wal_retrieve_retry_interval = 100ms', '';
my $g = Converge->new_group(names => [qw(a b)], conf => $conf);
my ($a, $b) = $g->nodes;
my $version = $a->sql('SHOW server_version_num') / 10000;
my $server = $b->server;
$server->safe_psql('postgres', "CREATE DATABASE $_") for qw(shop plain);
sub shop { return $server->safe_psql('shop', $_[0]) }
my $source = sprintf q{CONNECTION 'host=%s port=%s dbname=shop'}, $server->host, $server->port;

my $key = '(id int PRIMARY KEY, v text)';
my $keyless = '(id int, v text)';
my $unique = '(id int NOT NULL UNIQUE, v text)';
my $full = 'ALTER TABLE %t REPLICA IDENTITY FULL';
my $index = 'ALTER TABLE %t REPLICA IDENTITY USING INDEX %t_id_key';
my $parted = 'PARTITION BY LIST (id); CREATE TABLE %t_1 PARTITION OF %t FOR VALUES IN (1, 2);
	CREATE TABLE %t_2 PARTITION OF %t DEFAULT';
my $parted_full = "$parted; " . join '; ', map { $full =~ s/%t/%t$_/r } '', '_1', '_2';
my $root = 'publish_via_partition_root';
my $whole_rows = qr/compares whole rows.*make_local/s;

# "table" is on both sides, unless there is "here".  With "inserts", no row is changed.
my @cases = (
	{ name => 'the defaults' },
	map({ +{ name => $_, with => $_ } } 'binary = true',
		'copy_data = false',
		'streaming = on',
		'streaming = off',
		'synchronous_commit = on',
		'disable_on_error = true'),
	{ name => 'enabled = false', with => 'enabled = false', then => ['ENABLE'] },
	{
		name => 'connect = false',
		with => 'connect = false',
		then => [ 'ENABLE', 'REFRESH PUBLICATION' ]
	},
	map({ +{ name => $_, with => $_, since => 16 } } 'streaming = parallel',
		'origin = none',
		'run_as_owner = true',
		'password_required = false'),
	{ name => 'failover', with => 'failover = true', since => 17 },
	{ name => 'retain_dead_tuples', with => 'retain_dead_tuples = true', since => 19 },
	{ name => 'two_phase', with => 'two_phase = on', refused => qr/without two_phase/ },
	{ name => 'a key, and identity FULL', table => "$key; $full" },
	{ name => 'identity USING INDEX', table => "$unique; $index" },
	{ name => 'a unique column, and identity FULL', table => "$unique; $full" },
	{
		name => 'identity NOTHING',
		table => "$key; ALTER TABLE %t REPLICA IDENTITY NOTHING",
		inserts => 1
	},
	{ name => 'no key, and the default identity', table => $keyless, inserts => 1 },
	{
		name => 'no key, an index, and a trigger that reads the table',
		table => $keyless,
		here => "$keyless; CREATE INDEX ON %t (id); CREATE FUNCTION %t() RETURNS trigger
			LANGUAGE plpgsql AS 'BEGIN PERFORM FROM public.%t WHERE v = NEW.v; RETURN NEW; END';
			CREATE TRIGGER reads BEFORE INSERT ON %t FOR EACH ROW EXECUTE FUNCTION %t();
			ALTER TABLE %t ENABLE ALWAYS TRIGGER reads",
		inserts => 1
	},
	{ name => 'no key, and identity FULL', table => "$keyless; $full", refused => $whole_rows },
	{
		name => 'no key, identity FULL, and a publication of inserts',
		table => "$keyless; $full",
		publish => "publish = 'insert, truncate'",
		inserts => 1
	},
	{ name => 'identity FULL, and a key only here', table => "$keyless; $full", here => $key },
	{
		name => 'a deferrable key',
		table => "(id int PRIMARY KEY DEFERRABLE, v text); $full",
		refused => $whole_rows
	},
	{ name => 'partitions', table => "$key $parted" },

	# 18.6 warns of each row that fires an AFTER trigger there, which hangs parallel apply
	{
		name => 'partitions through their root',
		table => "$key $parted",
		publish => $root,
		with => 'streaming = on'
	},
	{
		name => 'partitions without a key',
		table => "$keyless $parted_full",
		refused => $whole_rows
	},
	{
		name => 'partitions without a key, through their root',
		table => "$keyless $parted_full",
		publish => $root,
		refused => $whole_rows
	});

my $n = 0;
for my $case (grep { ($_->{since} // 0) <= $version } @cases)
{
	my ($t, $name) = ('t' . ++$n, $case->{name});
	my $there = "CREATE TABLE $t " . ($case->{table} // $key) =~ s/%t/$t/gr;
	my $here = $case->{here} ? "CREATE TABLE $t " . $case->{here} =~ s/%t/$t/gr : $there;
	$g->migrate($here);
	$server->safe_psql('plain', $here);
	shop("$there; INSERT INTO $t VALUES (0, 'copied'); CREATE PUBLICATION $t FOR TABLE $t"
		  . ($case->{publish} ? " WITH ($case->{publish})" : ''));

	my $subscribe = "CREATE SUBSCRIPTION $t $source PUBLICATION $t WITH";
	if ($case->{refused})
	{
		$a->fails_ok("$subscribe (" . ($case->{with} // 'enabled') . ')',
			'0A000', $case->{refused}, "$name: the subscription is refused");
		is(shop("SELECT count(*) FROM pg_replication_slots WHERE slot_name = '$t'"),
			0, "$name: the refusal leaves no slot on the publisher");
		next;
	}

	# a subscription cannot create a slot on its own server
	my %run = (node => sub { $a->sql(@_) }, plain => sub { $server->safe_psql('plain', @_) });
	for my $side (sort keys %run)
	{
		shop("SELECT pg_create_logical_replication_slot('${t}_$side', 'pgoutput')");
		$run{$side}->("$subscribe ("
			  . join(', ', 'create_slot = false', "slot_name = ${t}_$side", $case->{with} // ())
			  . ')');
		$run{$side}->("ALTER SUBSCRIPTION $t $_") for @{ $case->{then} // [] };
	}
	for my $run (values %run)
	{
		Converge::wait_until("$name: the table is copied",
			sub { $run->(q{SELECT bool_and(srsubstate = 'r') FROM pg_subscription_rel}) eq 't' });
	}

	my $rows = "SELECT md5(string_agg(id || v, ',' ORDER BY id, v)) FROM $t";
	my @scripts = (
		"INSERT INTO $t VALUES (1, 'one'), (2, 'two'), (3, 'three');
		BEGIN; INSERT INTO $t VALUES (4, 'prepared'); PREPARE TRANSACTION 'x'; COMMIT PREPARED 'x';
		BEGIN; INSERT INTO $t SELECT i, 'large' FROM generate_series(100, 800) i;
		SAVEPOINT s; INSERT INTO $t SELECT i, 'undone' FROM generate_series(1000, 1700) i;
		ROLLBACK TO s; COMMIT;"
		  . (
			$case->{inserts}
			? ''
			: "UPDATE $t SET v = 'changed' WHERE id = 1;
			UPDATE $t SET id = 5 WHERE id = 2; DELETE FROM $t WHERE id IN (3, 200);"),
		"BEGIN; TRUNCATE $t RESTART IDENTITY;
		INSERT INTO $t VALUES (1, 'again'), (2, 'again'); COMMIT;"
	);
	for my $i (0, 1)
	{
		my $last = "SELECT count(*) FROM $t WHERE v = 'last $i'";
		shop("$scripts[$i] INSERT INTO $t VALUES (99, 'last $i')");
		$server->poll_query_until('plain', $last, 1)
		  or die "$name: the plain subscriber has stopped";
		$b->wait_for($last, '1');
		my $right = $run{plain}->($rows);
		is_deeply(
			[ map { $_->sql($rows) } $a, $b ],
			[ $right, $right ],
			"$name: both nodes have the rows of a plain subscriber" . ($i ? ' after TRUNCATE' : '')
		);
	}
	is($a->sql("SELECT apply_error_count FROM pg_stat_subscription_stats WHERE subname = '$t'"),
		0, "$name: the worker has had no error");
	$_->("DROP SUBSCRIPTION $t") for values %run;
}

done_testing();
