# What reaches the connections between nodes from outside: settings of databases
# and roles, a pooler, passwords; and what a newcomer is told.
use strict;
use warnings;
use Converge;
use IO::Socket::UNIX;
use Test::More;
use PostgreSQL::Test::Cluster;
use PostgreSQL::Test::Utils;

my $g = Converge->new_group(names => [qw(a b)], by_hand => 1, one_server => 1);
my ($a, $b) = $g->nodes;
my $server = $a->server;
my ($host, $port) = ($server->host, $server->port);
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text, at timestamptz, f float8)');
$g->replicate('t');
my $id = 0;
my $asked = PostgreSQL::Test::Utils::tempdir() . '/asked';

# A library with names of hosts for this test.
sub resolver
{
	my $library = PostgreSQL::Test::Utils::tempdir() . '/resolver.so';
	(my $source = $INC{'Converge.pm'}) =~ s/Converge\.pm$/resolver.c/;
	system('cc', '-O2', '-Wall', '-shared', '-fPIC', '-o', $library, $source, '-ldl') == 0
	  or die 'resolver.c does not compile';
	return $library;
}

sub written_ok
{
	my ($what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$id++;
	$_->sql(sprintf q{INSERT INTO t VALUES (%d, '%s', now(), 1.0 / 3)}, $id * 2 + ($_ == $b), $what)
	  for $a, $b;
	$g->converged_ok($what, 't');
}

# --- settings that are meant for applications -------------------------------------------
{
	# this test's own sessions are not to have them; the server's connections are
	local $ENV{PGOPTIONS} = join ' ', map { "-c $_" } 'role=none',
	  'session_replication_role=origin',
	  'default_transaction_read_only=off', 'statement_timeout=0', 'lock_timeout=0',
	  'idle_session_timeout=0',
	  'search_path=public', 'default_transaction_isolation=read\ committed';
	$a->sql('CREATE ROLE app_owner; CREATE SCHEMA elsewhere');
	my @settings = (
		[ role => 'app_owner' ],
		[ session_replication_role => 'replica' ],
		[ default_transaction_read_only => 'on' ],
		[ default_transaction_isolation => 'serializable' ],
		[ default_transaction_deferrable => 'on' ],
		[ statement_timeout => '200ms' ],
		[ lock_timeout => '10ms' ],
		[ idle_session_timeout => '300ms' ],
		[ idle_in_transaction_session_timeout => '300ms' ],
		[ search_path => 'elsewhere' ],
		[ row_security => 'off' ],
		[ DateStyle => 'German' ],
		[ TimeZone => 'Asia/Kolkata' ],
		[ extra_float_digits => '-3' ],
		[ bytea_output => 'escape' ],
		[ client_encoding => 'LATIN1' ]);
	push @settings, [ transaction_timeout => '300ms' ]
	  if $a->sql('SHOW server_version_num') >= 170000;
	$b->set(@$_) for @settings;
	{
		delete local $ENV{PGOPTIONS};
		$server->restart;
	}
	$_->wait_ready for $a, $b;
	written_ok('with settings of the database for applications');
	my @pids = $a->worker_pids('receiver');
	$b->wait_synced for 1 .. 3;
	is_deeply([ $a->worker_pids('receiver') ],
		\@pids, 'settings for applications cut no connection short');
	is( $a->sql('SELECT last_error FROM converge.stat_peers')
		  . $b->sql('SELECT last_error FROM converge.stat_peers'),
		'',
		'settings for applications cause no errors on links');

	# a superuser can make every session that of another user
	$b->sql(sprintf 'ALTER DATABASE "%s" SET session_authorization = app_owner', $b->dbname);
	{
		delete local $ENV{PGOPTIONS};
		local @ENV{qw(LD_PRELOAD ASKED)} = (resolver(), $asked);
		$server->restart;
	}
	$a->wait_for(
		"SELECT count(*) FROM pg_stat_activity
		WHERE datname = 'db_b' AND backend_type LIKE 'pg_converge manager%'",
		'1');
	$a->sql("INSERT INTO t VALUES (1000, 'as another user')");
	ok($a->wait_for("SELECT state FROM converge.stat_peers", 'streaming'),
		'links work whatever the session user is');
	$a->sql(sprintf 'ALTER DATABASE "%s" RESET ALL', $b->dbname);
	$b->set('converge.node_name', 'b');
	$g->set_peers('b', 'a');
}
$_->wait_ready for $a, $b;
written_ok('after the settings are reset');

# --- a pooler that gives each transaction another session --------------------------------
SKIP:
{
	skip 'no pgbouncer here', 8 if system('command -v pgbouncer >/dev/null 2>&1') != 0;
	my ($pooler, $through) = $g->start_pooler;
	$a->set('converge.peers', "b=$through dbname=b");
	$b->set('converge.peers', "a=$through dbname=a");
	ok( $_->wait_for(
			"SELECT count(*) FROM pg_stat_activity WHERE application_name = 'pg_converge receiver "
			  . $_->name . "'",
			qr/[1-9]/),
		'connected through the pooler: ' . $_->name) for $a, $b;
	written_ok('through a pooler');
	$a->sql("UPDATE t SET v = 'again'") for 1 .. 5;
	$g->converged_ok('after more writes through the pooler', 't');
	$a->sql("SELECT converge.set_voters('{a,b}')");
	is($a->sql("SELECT converge.lease('pooled', '9 min')"), 't', 'votes go through the pooler');
	is($b->sql("SELECT converge.lease('pooled', '9 min')"),
		'f', 'votes go through the pooler in the other direction');
	my %seen;

	for (1 .. 12)
	{
		my ($out) = run_command(
			[
				'psql',
				'-XAtq',
				'-d',
				"$through dbname=a",
				'-c',
				q{SELECT current_setting('search_path'), current_setting('statement_timeout'), }
				  . q{count(*), (SELECT count(*) FROM pg_prepared_statements) FROM t}
			]);
		$seen{$out}++;
	}
	is_deeply(
		[ keys %seen ],
		[ q{"$user", public|0|} . $a->sql('SELECT count(*) FROM t') . '|0' ],
		'applications find the sessions of the pool as they should be');
	$g->set_peers('a', 'b');
	$g->set_peers('b', 'a');
	$_->wait_for('SELECT state FROM converge.stat_peers', 'streaming') for $a, $b;
	$pooler->signal('TERM');
	$pooler->finish;
	written_ok('without the pooler');
}

# --- what a newcomer is told ----------------------------------------------------------------
my $error = "SELECT last_error FROM converge.stat_peers WHERE name = 'late'";
my $b_conninfo = 'b=' . $g->conninfo('a', 'b');
$a->sql('CREATE DATABASE late');
$a->set('converge.peers', "$b_conninfo,\r\n\tlate = host=$host  port=$port\tdbname=late,\r\n");
ok($a->wait_for($error, qr/^peer "late" does not have extension "pg_converge" installed/),
	'the error says that the peer is not ready yet');
ok(slurp_file($server->logfile) !~ /schema "converge" does not exist/,
	'the log of a peer that is not ready is not flooded');
my $late = Converge::Node->new('late', $server, 'late');
$late->set('converge.node_name', 'late');
$late->sql('CREATE EXTENSION pg_converge');
ok( $a->wait_for(
		"SELECT state, last_error IS NULL, last_error_at IS NULL FROM converge.stat_peers
		WHERE name = 'late'",
		'streaming|t|t'),
	'no error stays once the peer is ready');

# a peer under a wrong name, and a connection string that leads home
(my $wrong = $b_conninfo) =~ s/^b=/bee=/;
$a->set('converge.peers', $wrong);
ok( $a->wait_for(
		"SELECT last_error FROM converge.stat_peers WHERE name = 'bee'",
		qr/^peer "bee" identifies itself as node "b"\. Use its converge\.node_name/),
	'the error names a mistyped peer, and says what to do');
$a->set('converge.peers', "$b_conninfo, me=" . $g->conninfo('a', 'a'));
ok( $a->wait_for(
		"SELECT last_error FROM converge.stat_peers WHERE name = 'me'",
		qr/points back to node "a" itself\. Correct the host/),
	'the error says that a peer is this node');
ok( $a->wait_for(
		"SELECT string_agg(node_name, ',' ORDER BY node_name) FROM converge.hints
		WHERE node_name <> 'me'",
		'b,late'),
	'the wrong name is forgotten');
is($b->sql("SELECT count(*) FROM converge.hints WHERE node_name IN ('bee', 'me')"),
	'0', 'no other node has heard of the wrong name');

# a server that does not answer, as one that is busy with others
my $dir = PostgreSQL::Test::Utils::tempdir_short();
my $mute = IO::Socket::UNIX->new(Local => "$dir/.s.PGSQL.1", Listen => 50) or die;
$a->set('converge.connect_timeout', '1s');
$a->set('converge.peers', "$b_conninfo, late=host=$dir port=1 dbname=late");
ok( $a->wait_for($error, qr/No response was received within 2000 ms/),
	'a node that was not answered in time gives its peer more time');
close $mute;

# names of hosts
$a->set('converge.peers', "$b_conninfo, late=host=nowhere.test dbname=late");
ok($a->wait_for($error, qr/could not translate host name "nowhere\.test" to address: /),
	'the error names a host that does not resolve');
$a->set('converge.peers', "$b_conninfo, late=host=here.test port=1 dbname=late");
ok($a->wait_for($error, qr/"here\.test" \(127\.0\.0\.1\), port 1 failed/),
	'the error names a host with its address');
$a->set('converge.peers',
	qq($b_conninfo, late="host=nowhere.test,here.test,$host port=2,1,$port dbname=late"));
ok($a->wait_for("SELECT state FROM converge.stat_peers WHERE name = 'late'", 'streaming'),
	'the last of several hosts is tried');
my $silent = "$b_conninfo, late=host=silent.test dbname=late";
$a->set('converge.peers', $silent);
ok($a->wait_for($error, qr/lookup of host "silent\.test" timed out after \d+ ms/),
	'a resolver that does not answer is reported');
$a->set('converge.connect_timeout', '10min');
my $waits = sub {
	unlink $asked;
	$a->set('converge.peers', $silent);
	$a->wait_for("SELECT (pg_stat_file('$asked', true)).size IS NOT NULL", 't');
};
$waits->();
$a->set('converge.peers', $b_conninfo);
ok( $a->wait_for(
		"SELECT count(*) FROM pg_stat_activity
		WHERE application_name = 'pg_converge receiver late'",
		'0'),
	'a worker that waits for the resolver hears of new settings');
$waits->();
ok($server->stop('fast', fail_ok => 1), 'a worker that waits for the resolver hears of a shutdown');
$server->start;
$_->wait_ready for $a, $b, $late;
$a->set('converge.connect_timeout', '1s');

# passwords
$a->sql("CREATE ROLE replicator LOGIN PASSWORD 'secret'");
$late->sql("SELECT converge.grant_peer('replicator')");
my $hba = $server->data_dir . '/pg_hba.conf';
my $rules = slurp_file($hba);
open my $fh, '>', $hba or die;
print $fh "local all replicator scram-sha-256\n$rules";
close $fh;
$server->reload;
my $file = PostgreSQL::Test::Utils::tempdir() . '/pgpass';
$a->set('converge.peers',
	"$b_conninfo, late=host=$host port=$port dbname=late user=replicator passfile=$file");
ok($a->wait_for($error, qr/\Q$file\E" cannot be read: No such file/),
	'a missing password file is reported');
append_to_file($file, "elsewhere:*:*:replicator:secret\n");
chmod 0644, $file;
ok($a->wait_for($error, qr/\Q$file\E" is ignored because it has group or world access/),
	'a password file that others can read is reported');
chmod 0600, $file;
ok( $a->wait_for($error, qr/\Q$file\E" has no entry for this/),
	'a password file without the right line is reported');
append_to_file($file, "*:*:*:replicator:secret\n");
ok($a->wait_for("SELECT state FROM converge.stat_peers WHERE name = 'late'", 'streaming'),
	'the link works with the right password file');
ok(slurp_file($server->logfile) !~ /password=|:secret/, 'no password is in the log');

# lists as people type them
my $set = 'ALTER DATABASE db_a SET converge.peers = ';
$a->fails_ok(
	"$set 'x=host=h\x{c2}\x{a0}port=1'",
	'22023',
	qr/At byte 9: a no-break space/,
	'a no-break space in converge.peers is pointed out');
$a->fails_ok(
	"$set 'x=\x{e2}\x{80}\x{9c}host=h\x{e2}\x{80}\x{9d}'",
	'22023',
	qr/At byte 3: a typographic quote/,
	'typographic quotes in converge.peers are pointed out');
for my $secret (
	'password=sesame',
	"password = 'sesame'",
	'postgresql://u:sesame@h/db',
	'postgres://h/db?password=%73esame',
	'postgresql://h/db?user=u&sslpassword=sesame',
	'"host=h password=sesame"',
	$a->sql('SHOW server_version_num') < 180000
	? ()
	: ('scram_client_key=sesame', 'scram_server_key=sesame', 'oauth_client_secret=sesame'))
{
	(my $quoted = "x=$secret") =~ s/'/''/g;
	$a->fails_ok(
		"$set '$quoted'",
		'22023',
		qr/\A(?!.*sesame).*must not contain a password/s,
		"a secret is refused and not repeated: $secret");
}
$a->fails_ok(
	"$set 'x=host=h PASSWORD=sesame'",
	'22023',
	qr/connection string of peer "x" is not valid/,
	'the keyword of a secret is known in lower case only');
for my $case (
	[ 'host=h password=open sesame', 'a word is not followed by "="' ],
	[ q{host=h password=''open \\'' sesame}, 'unterminated quoted string' ],
	[ q{user = ''a b=c'' hots =h password=sesame}, 'invalid connection option "hots"' ],
	[ 'password=open sesame==', 'an option is unknown' ],
	[ 'host=h password:sesame', 'a word is not followed by "="' ],
	[ 'postgresql://u:sesame%@h/db', 'the URI has' ],
	[ 'postgresq://u:sesame@h/db?port=1', 'the URI has' ])
{
	my ($conninfo, $problem) = @$case;
	$a->fails_ok(
		"SELECT converge.add_peer('x', '$conninfo')",
		'22023',
		qr/\A(?!.*sesame).*\Q$problem/s,
		"a mistake is named without the password: $conninfo");
}

# --- a schema that is somebody else's -------------------------------------------------------
$a->sql('CREATE ROLE mallory; CREATE DATABASE three');
my $three = Converge::Node->new('three', $server, 'three');
my $create = 'CREATE EXTENSION pg_converge';
$three->sql('CREATE SCHEMA converge AUTHORIZATION mallory');
$three->fails_ok(
	$create, '55000',
	qr/belongs to role "mallory"/,
	'a schema converge that another role has made is refused');
$three->sql(
	'ALTER SCHEMA converge OWNER TO CURRENT_USER; GRANT USAGE, CREATE ON SCHEMA converge TO mallory'
);
$three->fails_ok(
	$create, '55000',
	qr/Role "mallory" can create/,
	'a schema converge in which another role may create objects is refused');
$three->sql(
	q{SET ROLE mallory;
	CREATE FUNCTION converge.quote_ident(name) RETURNS text LANGUAGE sql AS 'SELECT $1::text'}
);
$three->sql('REVOKE CREATE ON SCHEMA converge FROM mallory');
$three->fails_ok(
	$create, '55000',
	qr/function "quote_ident", which is owned by role "mallory"/,
	'a schema converge with a function of another role is refused');
$three->sql('DROP FUNCTION converge.quote_ident');
$three->sql($create);
is($three->sql('SELECT count(*) FROM converge.tables'),
	'0', 'a schema that is ours is taken, as after a restore');

# --- migrations that make the extension, and use it -----------------------------------------
$a->sql('CREATE DATABASE four');
my $four = Converge::Node->new('four', $server, 'four');
$four->set('converge.node_name', 'four');
my $too_early = qr/cannot be used in the transaction that creates the extension/;
$four->fails_ok(
	"BEGIN; $create; CREATE TABLE t (id int PRIMARY KEY); SELECT converge.replicate('t'); COMMIT",
	'55000',
	qr/$too_early.*Commit after CREATE EXTENSION/s,
	'using the extension in the transaction that creates it asks for a commit at once');

done_testing();
