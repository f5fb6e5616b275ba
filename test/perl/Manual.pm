# Servers that are prepared as the README says: TLS, passwords, and roles that are no superusers.
package Manual;

use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;

# The blocks of code under a heading.
sub blocks
{
	my ($page, $heading) = @_;
	my ($text) = slurp_file("$ENV{TESTDIR}/$page") =~ /^## \Q$heading\E$(.*?)^## /ms or die "$page has no \"$heading\"";
	return $text =~ /^```\w*\n(.*?)^```/gms;
}

# Only the addresses differ from the README: all servers listen on loopback.  Each has a home
# folder of its own.
sub new
{
	my ($class, @names) = @_;
	my ($conf, $hba, $shell) = blocks('README.md', 'Use');
	my $self = bless {}, $class;
	$conf =~ s/^listen_addresses = '\*'/listen_addresses = '127.0.0.1'/m or die 'servers do not listen to others';
	for my $name (@names)
	{
		my $server = $self->{$name} = PostgreSQL::Test::Cluster->new($name);
		Initdb::init($server);
		my $data = $server->data_dir;
		unlink "$data/pg_hba.conf";
		append_to_file("$data/pg_hba.conf", "local all all trust\n");
		$server->start;

		$server->append_conf('postgresql.conf', "fsync = on\n$conf");
		$server->append_conf('pg_hba.conf', $hba);
		local @ENV{qw(HOME PGDATA)} = (PostgreSQL::Test::Utils::tempdir(), $data);
		delete local $ENV{PGPASSFILE};
		my $failed = system 'sh', '-ec', "exec >>\"\$0\" 2>&1\n$shell", $server->logfile;
		$server->_update_pid(-1);
		die "the shell commands have failed on $name" if $failed;
	}
	return $self;
}

sub node { my ($self, $name) = @_; return Converge::Node->new($name, $self->{$name}, 'shop') }

# A block with only the hosts replaced.
sub fill_in
{
	my ($self, $text) = @_;
	return $text =~ s/host=(\w+)\.example/'host=127.0.0.1 port=' . $self->{$1}->port/ger;
}

sub type
{
	my ($self, $name, $database, $sql) = @_;
	return $self->{$name}->safe_psql($database, $self->fill_in($sql));
}

1;
