# Clients that take the token of a session from node to node: the example application,
# also through a pooler that gives each transaction another session, and the extended protocol.
use strict;
use warnings;
use Application;
use Cwd qw(abs_path);
use Converge;
use File::Basename;
use IO::Socket::INET;
use IO::Socket::UNIX;
use IPC::Run ();
use PostgreSQL::Test::Utils;
use Test::More;

# (JDBC has no sockets of Unix)
my $g = Converge->new_group(names => [qw(a b)], conf => "listen_addresses = '127.0.0.1'\n");
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE notes (id bigint PRIMARY KEY DEFAULT converge.next_id(), text text)');
$g->replicate('notes');
$a->sql(q{INSERT INTO notes VALUES (1, 'first')});
$g->converged_ok('two nodes', 'notes');

# Nothing new gets into the table at b while somebody has this lock.
my $holder = $b->server->background_psql('postgres');
$holder->set_query_timer_restart;
sub hold { $holder->query_safe('BEGIN; LOCK TABLE notes IN SHARE MODE'); return }
sub let_go { $holder->query_safe('COMMIT'); return }

# --- a client that speaks the extended protocol, as drivers with prepared statements do -----------
sub message { my ($type, $body) = @_; return $type . pack('N', 4 + length $body) . $body }

# Until ReadyForQuery: what was said of settings, and the first column of each row.
sub hear
{
	my ($socket) = @_;
	my (%said, @rows);
	while (1)
	{
		my ($head, $body) = ('', '');
		read($socket, $head, 5) == 5 or die 'the server is gone';
		my ($type, $len) = unpack 'aN', $head;
		read $socket, $body, $len - 4 if $len > 4;
		my @text = split /\0/, $body;
		$said{ $text[0] } = $text[1] // '' if $type eq 'S';
		push @rows, unpack 'x2 N/a', $body if $type eq 'D';
		die $body if $type eq 'E';
		return (\%said, @rows) if $type eq 'Z';
	}
}

sub connect_to
{
	my ($node) = @_;
	my $socket =
	  IO::Socket::UNIX->new(Peer => $node->server->host . '/.s.PGSQL.' . $node->server->port)
	  or die $!;
	my $start = pack('N', 196608)
	  . join("\0", user => $node->sql('SELECT current_user'), database => 'postgres', '', '');
	print $socket pack('N', 4 + length $start), $start;
	$socket->flush;
	return ($socket, (hear($socket))[0]);
}

sub execute
{
	my ($socket, $sql) = @_;
	print $socket message('P', "\0$sql\0" . pack('n', 0)),
	  message('B', "\0\0" . pack('nnn', 0, 0, 0)),
	  message('E', "\0" . pack('N', 0)), message('S', '');
	$socket->flush;
	return hear($socket);
}

my $name = 'converge.session_token';
my ($there, $said) = connect_to($a);
is($said->{$name}, '', 'a new session has seen nothing');
($said) = execute($there, "INSERT INTO notes VALUES (2, 'without')");
is($said->{$name}, undef, 'without guarantees no token is reported');
execute($there, "SET converge.session_guarantees = 'causal'");
($said) = execute($there, "INSERT INTO notes VALUES (3, 'with')");
like($said->{$name}, qr/^1;\{a:\d+\};/, 'the token comes with the end of the transaction');
my $first = $said->{$name};
($said) = execute($there, 'SELECT 1');
is($said->{$name}, undef, 'no token is reported while there is nothing new');
my ($here) = connect_to($b);
execute($here, $_) for "SET converge.session_guarantees = 'causal'", "SET $name = '$first'";
my (undef, @rows) = execute($here, 'SELECT text FROM notes ORDER BY id');
is("@rows", 'first without with', 'on another node the token brings along what was written');
execute($there, $_) for 'BEGIN', q{INSERT INTO notes VALUES (4, 'in a block')};
($said) = execute($there, 'COMMIT');
my ($before, $after) = map { /^1;\{a:(\d+)/ } $first, $said->{$name} // '';
cmp_ok($after // 0, '>', $before, 'a COMMIT says what its transaction has written');
my $committed = $said->{$name};
execute($there, 'BEGIN');
eval { execute($there, 'SELECT 1 / (id - id) FROM notes') };
(undef) = eval { hear($there) };
($said) = execute($there, 'ROLLBACK');
is($said->{$name} // $committed, $committed, "a transaction that fails leaves the client's token");
(undef, @rows) = execute($there, "SHOW $name");
is("@rows", $committed, "it takes nothing back from the session's token");

# --- the example application ----------------------------------------------------------------------
my ($python) = grep { system("$_ -c 'import psycopg2' 2>/dev/null") == 0 } '/usr/bin/python3',
  'python3';
my $examples = abs_path(dirname(__FILE__) . '/../../../examples');
my $app = "$examples/two_pages.py";

sub ask
{
	my ($port, $line, $cookie, $body) = @_;
	my $socket = IO::Socket::INET->new(PeerAddr => '127.0.0.1', PeerPort => $port) or die $!;
	print $socket "$line HTTP/1.0\r\nCookie: $cookie\r\nContent-Length: "
	  . length($body // '')
	  . "\r\n\r\n"
	  . ($body // '');
	$socket->flush;
	return $socket;
}

sub answer { my ($socket) = @_; local $/; return scalar <$socket> }

# Save on a, read on b, while b cannot take what was saved.
sub application_ok
{
	my ($what, $save, $read) = @_;
	my ($out, $timer) = ('', IPC::Run::timer($Converge::timeout));
	my $run =
	  IPC::Run::start([ $python, $app, $save, $read, 0 ], '<', \undef, '>', \$out, '2>&1', $timer);
	$run->pump until $out =~ /:(\d+)\/\n/;
	my ($port) = $out =~ /:(\d+)\/\n/;
	hold();
	my $saved = answer(ask($port, 'POST /save', '', 'text=%3Cb%3E' . $what));
	my ($cookie) = $saved =~ /^Set-Cookie: (token=[^;]+)/m;
	ok($saved =~ /^HTTP\S+ 303/ && $cookie, "$what: saved, and there is a token")
	  or diag "$saved$out";
	unlike(answer(ask($port, 'GET /read?token=no', $cookie)),
		qr/$what/, "$what: without the token the other node shows what it has");
	my $page = ask($port, 'GET /read', $cookie);
	ok( $b->wait_for(
			q{SELECT count(*) FROM pg_stat_activity
			WHERE wait_event_type = 'Extension' AND query LIKE 'SELECT text FROM notes%'},
			'1'),
		"$what: with the token the other node waits");
	let_go();
	like(answer($page), qr/<li>&lt;b&gt;$what</, "$what: the other node then shows what was saved")
	  or diag $out;
	$run->signal('TERM');
	$run->finish;
	return;
}

SKIP:
{
	skip 'no psycopg2 here', 8 if !$python;
	application_ok('directly', $a->connstr, $b->connstr);
	skip 'no pgbouncer here', 4 if system('command -v pgbouncer >/dev/null 2>&1') != 0;
	my ($pooler, $through) = $g->start_pooler;
	application_ok('pooled', map { "$through dbname=$_" } $g->names);
	$pooler->signal('TERM');
	$pooler->finish;
}

# --- JDBC and Node.js -----------------------------------------------------------------------------
# Saved on a; read on b, which cannot take it yet.
sub driver_ok
{
	my ($what, $scheme, @command) = @_;
	my ($out, $timer) = ('', IPC::Run::timer($Converge::timeout));
	my $user = $a->sql('SELECT current_user');
	my @url =
	  map { "${scheme}postgresql://127.0.0.1:" . $_->server->port . "/postgres?user=$user" } $a, $b;
	hold();
	my $run =
	  IPC::Run::start([ @command, @url, "by $what" ], '<', \undef, '>', \$out, '2>&1', $timer);
	ok( $b->happens(
			q{SELECT count(*) FROM pg_stat_activity
			WHERE wait_event_type = 'Extension' AND query LIKE 'SELECT text FROM notes%'},
			'1'),
		"$what: the other node waits") or diag $out;
	let_go();
	$run->finish;
	like($out, qr/^by \Q$what\E$/m, "$what: the other node then shows what was saved");
	return;
}

SKIP:
{
	my $driver = '/usr/share/java/postgresql.jar';
	skip 'no Java with a JDBC driver here (packages default-jdk-headless, libpostgresql-jdbc-java)',
	  2
	  if !-e $driver || system 'javac -version >/dev/null 2>&1';
	driver_ok('JDBC', 'jdbc:', 'java', '-cp', $driver, "$examples/Token.java");
}
SKIP:
{
	my ($project, $why_not) = Application::node_project('knex');
	skip $why_not, 2 if !$project;
	local $ENV{NODE_PATH} = "$project/node_modules";
	driver_ok('Node.js', '', 'node', "$examples/token.js");
}
$holder->quit;
$g->converged_ok('after all clients have written', 'notes');

done_testing();
