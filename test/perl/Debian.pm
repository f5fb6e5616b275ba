# Programs and files of Debian packages that would start a service if they were installed.
#
#   my $promtool = Debian::program('promtool', 'prometheus');
#   my $schema = Debian::file('usr/share/bacula-director/make_postgresql_tables',
#       'bacula-director-pgsql');
#
# The path of a program that is there, or of a file from the package, which is unpacked for this
# test only; nothing if it is not to be had.
package Debian;

use strict;
use warnings;
use PostgreSQL::Test::Utils;

my %unpacked;

sub file
{
	my ($path, $package) = @_;
	my $dir = $unpacked{$package} //= PostgreSQL::Test::Utils::tempdir();
	my $log = "$PostgreSQL::Test::Utils::log_path/$package.log";
	if (!-d "$dir/usr")
	{
		return
		  if system
		  "cd '$dir' && apt-get download $package >'$log' 2>&1 && dpkg-deb -x $package*.deb . "
		  . ">>'$log' 2>&1";
	}
	return -e "$dir/$path" ? "$dir/$path" : undef;
}

sub program
{
	my ($name, $package) = @_;
	for my $dir (split /:/, $ENV{PATH})
	{
		return "$dir/$name" if -x "$dir/$name";
	}
	return file("usr/bin/$name", $package);
}

1;
