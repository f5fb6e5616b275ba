# Programs that Debian does not have.
#
#   my $hub = Conda::program('jupyterhub', 'jupyterhub-base', 'psycopg2');
#
# The path of one that is there, or of one from these packages of conda-forge, which micromamba
# installs for this test only; nothing if it is not to be had.
package Conda;

use strict;
use warnings;
use PostgreSQL::Test::Utils;

sub program
{
	my ($name, @packages) = @_;
	for my $dir (split /:/, $ENV{PATH})
	{
		return "$dir/$name" if -x "$dir/$name";
	}
	my $dir = PostgreSQL::Test::Utils::tempdir();
	my $log = "$PostgreSQL::Test::Utils::log_path/$name.install.log";
	return
	  if system
	  "micromamba create -q -y -r '$dir/root' -p '$dir/env' -c conda-forge @packages >'$log' 2>&1";
	return -x "$dir/env/bin/$name" ? "$dir/env/bin/$name" : undef;
}

1;
