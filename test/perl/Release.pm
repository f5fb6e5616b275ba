# Servers that begin with an earlier release of the extension, and are updated.
#
#   my $path = Release::copy(Converge::built_release('0.4.0'));     # a server's install_path
#   Release::upgrade(@nodes);                                       # all at once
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
# on, the node has the installation that is being tested, or the given one of another release.
sub update
{
	my ($node, $built) = @_;
	my $path = $node->server->install_path;
	my $next = $built ? readlink copy($built) : dirname($ENV{CVG_BIN});
	for my $kind ([ 'pkglibdir', '' ], [ 'sharedir', '/extension' ])
	{
		my ($new, $old) = map { `$_/bin/pg_config --$kind->[0]` =~ s/\n/$kind->[1]/r } $next, $path;
		system_or_bail('install', '-t', $old, glob "$new/pg_converge*");
	}
	system_or_bail('ln', '-sfn', $next, $path);
	return;
}

# Stops all these nodes, and starts them with today's library.  Their SQL objects stay as they are.
sub install
{
	my @nodes = @_;
	$_->server->stop for @nodes;
	update($_) for @nodes;
	$_->start for @nodes;
	return;
}

# The whole upgrade of these nodes.  A group that is older than the floor must be given at once.
sub upgrade
{
	my @nodes = @_;
	install(@nodes);
	$_->sql('ALTER EXTENSION pg_converge UPDATE') for @nodes;
	$_->wait_ready for @nodes;
	return;
}

# The version of the tree.
sub today
{
	return (slurp_file("$ENV{TESTDIR}/pg_converge.control") =~ /^default_version = '(.*)'/m)[0];
}

# All releases, the oldest first.  Each but the first has an update script that leads to it.
sub all
{
	my %seen =
	  map { $_ => 1 } map { /--([\d.]+)--([\d.]+)\.sql$/ } glob "$ENV{TESTDIR}/sql/released/*";
	my @releases = sort { version->parse($a) <=> version->parse($b) } keys %seen;
	return @releases;
}

1;
