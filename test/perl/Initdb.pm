# initdb takes a second of CPU time, a copy of what it has made a tenth.  So it is run once for each
# installation and set of options, by the first test that needs it, and the others copy that.
#
# Copies have the same system identifier.  The tests of identities and upgrades are about such
# things, and their servers each have their own initdb.
package Initdb;

use strict;
use warnings;
use Digest::MD5 qw(md5_hex);
use Fcntl qw(LOCK_EX);
use PostgreSQL::Test::Utils ();

my $run = \&PostgreSQL::Test::Utils::system_or_bail;

# Takes the place of system_or_bail() while a server is made.
sub copy_or_run
{
	my (@command) = @_;
	return $run->(@command) if $command[0] ne 'initdb';
	my (undef, $data_option, $data, @options) = @command;
	my $template = "$PostgreSQL::Test::Utils::tmp_check/initdb." . md5_hex("$ENV{PATH} @options");
	open my $lock, '>', "$template.lock" or die "$template.lock: $!";
	flock $lock, LOCK_EX or die "$template.lock: $!";
	if (!-d $template)
	{
		$run->('initdb', $data_option, "$template.$$", @options);
		rename "$template.$$", $template or die "$template: $!";
	}
	close $lock;
	return $run->('cp', '-RPp', $template, $data);
}

# As $server->init(%options).
sub init
{
	my ($server, %options) = @_;
	return $server->init(%options) if $0 =~ m{\bt/(identity|upgrade)/};
	no warnings 'redefine';
	local *PostgreSQL::Test::Utils::system_or_bail = \&copy_or_run;
	return $server->init(%options);
}

1;
