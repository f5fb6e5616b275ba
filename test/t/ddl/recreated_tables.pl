# A migration drops a table and creates it again, on one node after the other.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0);
my ($a, $b) = $g->nodes;
my $make = q{CREATE TABLE token (id int PRIMARY KEY, v text); SELECT converge.replicate('token')};
my $again = "DROP TABLE token; $make";

sub rows_ok
{
	my ($what, $want) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$g->converged_ok($what, 'token');
	return is($b->sql(q{SELECT string_agg(id || v, ' ' ORDER BY id) FROM token}),
		$want, "$what: the table has the expected rows");
}

$g->all($make);

$g->pause;
$a->sql(q{INSERT INTO token VALUES (1, 'old')});
$b->write_after($a);
$g->all($again);
$a->sql(q{INSERT INTO token VALUES (2, 'new')});
$g->resume;
rows_ok('late rows of the old table are skipped', '2new');

$g->pause;
$b->sql(q{INSERT INTO token VALUES (3, 'old')});
$a->write_after($b);
$a->sql("$again; INSERT INTO token VALUES (4, 'new')");
$b->write_after($a);
$b->sql($again);
$g->resume;
rows_ok('late rows of the new table are applied', '4new');

$a->sql("$again; INSERT INTO token VALUES (5, 'new')");
$a->wait_synced;
$b->sql($again);
rows_ok('rows of the new table that went into the old one are sent again', '5new');

$g->pause;
$b->sql(q{INSERT INTO token VALUES (7, 'before')});
$a->write_after($b);
$a->sql($again);
$b->write_after($a);
$b->sql(q{INSERT INTO token VALUES (8, 'after')});
$b->sql($again);
$g->resume;
rows_ok('writers need not stop: as on one server, the first DROP divides their rows', '8after');

$b->sql($again);
$a->write_after($b);
$a->sql(q{DELETE FROM token; INSERT INTO token VALUES (6, 'on')});
rows_ok('a table that is created again on one node goes on', '6on');

# The manager numbers the tables after each start.
$a->sql(
	q{UPDATE converge.table_history SET number = 0 WHERE table_name = 'commands';
	SET client_min_messages = error; CREATE PUBLICATION feed FOR ALL TABLES});
$a->server->restart;
ok( $a->wait_for('SELECT count(*) FROM converge.table_history WHERE number = 0', '0'),
	'a publication of all tables does not hinder creating a table again');

done_testing();
