# An office that only relays tells a branch the stable clock that it needs for a copy.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id serial PRIMARY KEY, shop int NOT NULL);
	CREATE TABLE price (id int PRIMARY KEY); INSERT INTO price VALUES (1);
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop')});
my $office = $chain->node('office');
my ($leeds, $york) = map { $chain->open_branch(@$_) } [ leeds => 7 ], [ york => 8 ];

# The stable clock passes the entry with the new terms while leeds still waits for its own write.
for my $read (qw(all none all))
{
	my $open = $leeds->server->background_psql($leeds->dbname);
	$open->query_safe('BEGIN; INSERT INTO sale (shop) VALUES (7)');
	$office->as_owner->sql("SELECT converge.set_branch_access('price', '$read')");
	my $stable = 'SELECT stable FROM converge.node';
	my $before = $office->sql($stable);
	$york->sql('INSERT INTO sale (shop) VALUES (8)');
	$office->wait_for("SELECT ($stable) <> '$before'");
	$open->query_safe('COMMIT');
	$open->quit;
	my $began = time;
	my $expected = $read eq 'all' ? 1 : 0;
	$york->sql('INSERT INTO sale (shop) VALUES (8)')
	  while $leeds->sql('SELECT count(*) FROM price') != $expected
	  && time < $began + $Converge::timeout;
	is($leeds->sql('SELECT count(*) FROM price'), $expected, "read => $read, while york sells");
}

done_testing();
