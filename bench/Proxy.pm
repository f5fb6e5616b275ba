# Starts test/perl/proxy.pl for one link, and sends it commands.  Each link has a process of its
# own, so that measurements that run at the same time do not wait for one another.
package Proxy;

use strict;
use warnings;
use File::Basename;
use IPC::Open2;

my $program = dirname(__FILE__) . '/../test/perl/proxy.pl';

# Listen on one Unix socket, and forward to another.  The process ends when the object is gone.
sub new
{
	my ($class, $path, $target) = @_;
	open2(my $answers, my $commands, $^X, $program);
	my $self = bless { answers => $answers, commands => $commands }, $class;
	$self->command('link', $path, $target);
	return $self;
}

# Run a command of proxy.pl on the link.  Returns the numbers of the answer.
sub command
{
	my ($self, $command, @arguments) = @_;
	syswrite $self->{commands}, "$command only @arguments\n";
	my $answer = readline $self->{answers} // die "the proxy has ended\n";
	my ($status, @numbers) = split ' ', $answer;
	die "proxy: $command: $answer" if $status ne 'ok';
	return @numbers;
}

1;
