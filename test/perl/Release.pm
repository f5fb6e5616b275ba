# Servers that begin with an earlier release of the extension, and are updated.
#
#   my $path = Release::copy(Converge::built_release('0.4.0'));     # a server's install_path
#   Release::update($node);                                         # and then a stop and a start
#
# The path is a symbolic link, because the server may change with the extension: releases cannot be
# mended, so test/run.sh never installs them on a server with assertions.
package Release;

use strict;
use warnings;
use File::Basename qw(dirname);
use PostgreSQL::Test::Utils;

# Copies the installation of a release for one server, and returns its install_path.
sub copy
{
	my ($built) = @_;
	my $dir = PostgreSQL::Test::Utils::tempdir();
	system_or_bail('cp', '-al', $built, "$dir/copy");
	symlink "$dir/copy/server", "$dir/server" or die "$dir/server: $!";
	return "$dir/server";
}

# Replaces the extension's files as a package does, also while the node runs.  From its next start
# on, the node has the installation that is being tested.
sub update
{
	my ($node) = @_;
	my $path = $node->server->install_path;
	for my $kind ([ 'pkglibdir', '' ], [ 'sharedir', '/extension' ])
	{
		my ($new, $old) = map { `$_/pg_config --$kind->[0]` =~ s/\n/$kind->[1]/r } $ENV{CVG_BIN},
		  "$path/bin";
		system_or_bail('install', '-t', $old, glob "$new/pg_converge*");
	}
	system_or_bail('ln', '-sfn', dirname($ENV{CVG_BIN}), $path);
	return;
}

1;
