# Why a login has failed is recognized in any language.  The peer is a stand-in that refuses all
# logins as a German server does, so the test needs no translations.
use strict;
use warnings;
use Configured;
use IO::Socket::UNIX;
use POSIX qw(_exit);
use PostgreSQL::Test::Utils;
use Test::More;

my $folder = PostgreSQL::Test::Utils::tempdir_short();
my $listener = IO::Socket::UNIX->new(Local => "$folder/.s.PGSQL.5432", Listen => 5) or die $!;
my $stand_in = fork // die $!;
if ($stand_in == 0)
{
	local $SIG{PIPE} = 'IGNORE';
	while (my $client = $listener->accept)
	{
		sysread $client, my $startup, 10_000 or next;
		my ($code, $what) = $startup =~ /stranger/ ? qw(28000 Rolle) : qw(3D000 Datenbank);
		my $fields = join "\0", 'SFATAL', "C$code", "M$what existiert nicht", 'Fpostinit.c', 'L1',
		  "\0";
		syswrite $client, 'E' . pack('N', 4 + length $fields) . $fields;
	}
	_exit(0);
}
END { kill 'KILL', $stand_in if $stand_in }

my $servers = Configured->new('paris');
my $paris = $servers->node('paris');

# Has paris log in with these options, and returns the messages of a statement.
sub messages
{
	my ($options, $sql) = @_;
	$servers->configure('paris', ["berlin=host=$folder port=5432 $options"], auto_join => 'off');
	$paris->wait_for('SHOW converge.peers', qr/$options/);
	$paris->sql('CREATE EXTENSION IF NOT EXISTS pg_converge');
	return ($paris->try("SET statement_timeout = '1min'; $sql"))[2];
}

for my $options (qw(user=stranger dbname=missing))
{
	my $said = messages($options, q{SELECT converge.join('berlin')});
	like($said, qr/ERROR: .*FATAL:  \w+ existiert/s, "join() does not wait with $options");
	unlike($said, qr/postinit/, "the error for $options does not show the server's source");
}
$paris->sql('CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)');
unlike(messages('dbname=missing', q{SELECT converge.replicate('t')}),
	qr/ERROR|WARNING/, 'replicate() knows that a missing database has no rows');

done_testing();
