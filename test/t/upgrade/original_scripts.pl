# Most releases have no install script any more, and the server installs them through the updates.
# That gives the objects of the original script, and a database from that script can be updated.
use strict;
use warnings;
use Converge;
use Objects;
use Test::More;

my $built = Converge::built_release('originals');
my $today = Converge::new_server('today');
my $originals = Converge::new_server('originals', cluster => { install_path => "$built/server" });
$_->start for $today, $originals;

my $new = Objects::after($today, 'new', 'CREATE EXTENSION pg_converge');
for my $release (map { /converge--([\d.]+)--/ } glob "$ENV{TESTDIR}/sql/released/*")
{
	ok(-s "$built/scripts/pg_converge--$release.sql", "the original script of $release is at hand");
	my $create = "CREATE EXTENSION pg_converge VERSION '$release'";
	Objects::same_ok((map { Objects::after($_, $release, $create) } $today, $originals),
		"version $release is installed as it was released");
	Objects::same_ok(Objects::in($originals, $release, 'ALTER EXTENSION pg_converge UPDATE'),
		$new, "an update from the original $release gives the objects of a new database");
}

done_testing();
