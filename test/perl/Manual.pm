# Servers that are set up as a page of the manual says: passwords, and roles that are no superusers.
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

# All servers are on this machine, and reached by sockets.  The first has an application's database.
sub new
{
	my ($class, $conf, $role, $hba, $pgpass, @names) = @_;
	my $passfile = PostgreSQL::Test::Utils::tempdir() . '/pgpass';
	my $self = bless {}, $class;
	append_to_file($passfile, $pgpass);
	chmod 0600, $passfile;
	local $ENV{PGPASSFILE} = $passfile;
	$conf =~ s/^listen_addresses.*\n//m or die 'servers do not listen to others';
	$hba =~ s/^host (.*) samenet/local $1/ or die 'no line for pg_hba.conf';
	for my $name (@names)
	{
		my $server = $self->{$name} = PostgreSQL::Test::Cluster->new($name);
		$server->init;
		$server->append_conf('postgresql.conf', "fsync = on\n$conf");
		my $file = $server->data_dir . '/pg_hba.conf';
		my $rest = slurp_file($file);
		unlink $file;
		append_to_file($file, "$hba$rest");
		$server->start;
		$server->safe_psql('postgres', $role);
	}
	$self->{ $names[0] }->safe_psql('postgres', 'CREATE ROLE shop LOGIN; CREATE DATABASE shop OWNER shop');
	$self->node($names[0])->sql("SET ROLE shop; CREATE TABLE cart (id serial PRIMARY KEY, item text);
		INSERT INTO cart (item) VALUES ('milk')");
	return $self;
}

sub node { my ($self, $name) = @_; return Converge::Node->new($name, $self->{$name}, 'shop') }

# Run a block, with only the hosts replaced.
sub type
{
	my ($self, $name, $database, $sql) = @_;
	$sql =~ s/host=(\w+)\.example/'host=' . $self->{$1}->host . ' port=' . $self->{$1}->port/ge;
	return $self->{$name}->safe_psql($database, $sql);
}

1;
