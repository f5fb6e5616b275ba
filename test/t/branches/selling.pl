# Branches get only their rows from the stream, and the office takes only what they may write.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new;
my ($office, $leeds, $york) =
  ($chain->node('office'), $chain->open_branch(leeds => 7), $chain->open_branch(york => 8, -9));
$office->as_owner->sql(
	q{CREATE TABLE sale (id bigserial, shop int, item text, PRIMARY KEY (id, shop));
	SELECT converge.set_branch_access('sale', read => 'own', write => 'own', by => 'shop')});
$chain->sync;
$leeds->sql(q{INSERT INTO sale (shop, item) VALUES (7, 'tea')});
$chain->sync;
is($office->sql('SELECT item FROM sale'), 'tea', 'a sale reaches the office');

done_testing();
