#!/usr/bin/perl
# Do the checkers notice?  Each history in planted/ names in its first line the
# check that must find something in it, or "nothing", and then none may.  Every
# check must be named by some history.  And can those be read that are written for
# other checkers?  That takes Clojure.
use strict;
use warnings;
use File::Temp ();
use FindBin;
use lib "$FindBin::Bin/lib";
use Socket qw(AF_UNIX SOCK_STREAM);
use Torture::Check;
use Torture::History;
use Torture::Wire;

my ($passed, $failed) = (0, 0);
sub ok
{
	my ($ok, $what) = @_;
	$ok ? $passed++ : $failed++;
	print $ok ? 'ok' : 'not ok', " - $what\n";
	return $ok;
}

sub is_read { my ($want, $found) = @_; return ok(scalar(($found // '') =~ $want->[1]), "$want->[0] in EDN") || print "    found: $found\n" }

my %named;
for my $path (sort glob "$FindBin::Bin/planted/*.hist")
{
	my ($name) = $path =~ m{([^/]+)\.hist$};
	my $h = Torture::History->load($path);
	my %found;
	for my $check (@Torture::Check::ORDER)
	{
		my @bad = $Torture::Check::CHECKS{$check}->($h);
		$found{$check} = \@bad if @bad;
	}
	my $want = $h->{expect} // 'a check named in the first line';
	$named{$want} = 1;
	ok($want eq 'nothing' ? !%found : $found{$want}, "$name: $want")
	  or print map { "    $_: $found{$_}[0]\n" } sort keys %found;
}

my $dir = File::Temp->newdir;
my @names = qw(good good-told causal-thin-air);
system "$^X '$FindBin::Bin/edn.pl' '$FindBin::Bin/planted/$_.hist' > '$dir/$_.edn'" for @names;
my @read = (grep { -x "$_/clojure" } split /:/, $ENV{PATH}) ? split /\n/, `clojure '$FindBin::Bin/read.clj' @{[ map { "'$dir/$_.edn'" } @names ]} 2>&1` : ();
if (@read)
{
	is_read($_, shift @read) for ([ good => qr/^10 operations$/ ], [ 'good-told' => qr/^20 operations$/ ], [ 'causal-thin-air' => qr/^nobody wrote nobody to reg1$/ ]);
}
else { print "# skipped: histories in EDN are read back where Clojure is installed\n" }

# The server is killed after it has asked for the rows of a COPY.
socketpair my $client, my $server, AF_UNIX, SOCK_STREAM, 0 or die "socketpair: $!\n";
my $wire = bless { sock => $client, in => '', timeout => 60, copy => "1\n" }, 'Torture::Wire';
syswrite $server, pack 'aNCn', 'G', 7, 0, 0;
close $server;
ok($wire->_answer->{status} eq 'lost', 'a client survives the loss of its server during COPY');

ok($named{$_}, "some history breaks \"$_\"") for @Torture::Check::ORDER;
print "$passed passed, $failed failed\n";
exit($failed ? 1 : 0);
