# 0.7.0 has converted the keys of tables, but not those of their deleted and quarantined rows.  The
# update of the extension does that.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

my $built = Converge::built_release('0.7.0');
my $g = Converge->new_group(
	names => [qw(a b)],
	installs => { map { $_ => Release::copy($built) } qw(a b) });
my ($one, $two) = map { $_->as_owner } $g->nodes;
my %types = (as_text => 'text', doubled => 'int USING id * 2', later => 'int USING id * 2');
my @tables = sort keys %types;

$_->set('converge.tombstone_retention' => '1d') for $g->nodes;
$one->sql("CREATE TABLE $_ (id int PRIMARY KEY, mail text UNIQUE)") for @tables;
$g->wait_converged(@tables);
$g->pause;
$one->sql("INSERT INTO $_ VALUES (1, 'x'), (5, 'y'); DELETE FROM $_ WHERE id = 5") for @tables;
$two->sql("INSERT INTO $_ VALUES (3, 'x')") for @tables;
$g->resume;
$g->wait_converged(@tables);
$one->sql("ALTER TABLE $_ ALTER id TYPE $types{$_}") for qw(as_text doubled);
$g->wait_converged;

Release::upgrade($g->nodes);
$one->sql("ALTER TABLE later ALTER id TYPE $types{later}");
$g->wait_converged;

for my $table (@tables)
{
	my $ids = $table eq 'as_text' ? "1\n3\n5" : "2\n6\n10";
	my $query = "SELECT id FROM $table ORDER BY id;
		SELECT converge.show_key(relid, key) ->> 'id' FROM converge.tombstones
		WHERE relid = '$table'::regclass";
	$one->sql("UPDATE $table SET mail = 'z'");
	ok(2 == grep({ $_->happens($query, $ids) } $g->nodes),
		"$table: the quarantined and the deleted row have their keys converted once");
}
$g->converged_ok('after the update', @tables);

done_testing();
