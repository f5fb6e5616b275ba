# erase() removes the copies of a row's values on all nodes.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)]);
my ($one, $two, $away) = map { $_->as_owner } $g->nodes;
my @tables = qw(person visit);
$g->all(<<'SQL');
CREATE TABLE person (login text PRIMARY KEY, phone text UNIQUE, street text);
CREATE TABLE visit (login text, place text);
SQL
$g->replicate(@tables) if Converge::by_hand();

sub apart
{
	my ($here, $there) = @_;
	$g->pause;
	$one->sql($here);
	$two->sql($there);
	$g->resume;
	return $g->wait_converged(@tables);
}

sub on_all
{
	my ($query) = @_;
	$g->wait_converged(@tables);
	return join ' ', map { $_->sql($query) } $g->nodes;
}

# In how many rows of our tables is this text, apart from the change log?
sub copies_of
{
	my ($text) = @_;
	my $pattern = "'$text|' || encode('$text', 'hex')";
	my @counts = map { "(SELECT count(*) FROM converge.$_ t WHERE t::text ~ ($pattern))" }
	  qw(conflict_log loss_log united_changes quarantine tombstones tombstone_packs notes);
	return on_all('SELECT ' . join ' + ', @counts);
}

$one->sql(q{INSERT INTO person VALUES ('ann', '1', 'Strand'), ('bob', '2', 'Broadway')});
$one->sql(q{INSERT INTO visit VALUES ('ann', 'Secret'), ('bob', 'Broadway')});
$g->wait_converged(@tables);
apart(
	q{UPDATE person SET street = street || ' 1'},
	q{UPDATE person SET street = street || ' 2'; INSERT INTO person VALUES ('eve', '3', 'Hidden')});
$one->fails_ok(
	q{SELECT converge.erase('person', '{"street": "Strand"}')},
	'22023',
	qr/no value for column "login"/,
	'erase() wants the key');
$one->fails_ok(q{SELECT converge.erase('visit', '{}')}, '22023', qr/no columns/, 'or some values');
like(
	($one->try(q{SELECT converge.erase('person', '"eve"')}))[2],
	qr/still in table/,
	'it does not delete a visible row');
apart(
	q{INSERT INTO person VALUES ('joe', '4', 'Park')},
	q{INSERT INTO person VALUES ('sue', '4', 'Quiet')});
unlike(copies_of($_), qr/\b0\b/, "all nodes have copies of $_") for qw(Strand Quiet);

# An erased tombstone must not bring its row back for as long as it is kept.
$_->set('converge.tombstone_retention' => '1d') for $g->nodes;
$g->pause;
$away->sql(q{DELETE FROM person WHERE login = 'ann'});
like(
	$one->sql(
		q{BEGIN; DELETE FROM person WHERE login = 'ann'; DELETE FROM visit WHERE login = 'ann';
		SELECT * FROM converge.erase('person', '"ann"'); COMMIT;
		SELECT converge.erase('person', '{"login": "sue"}');
		SELECT converge.erase('visit', '{"login": "ann"}')}
	),
	qr/^[1-9]\|until all nodes have fetched them, and about \d+ MB/,
	'erase() says how long the log has the values');
$g->resume;
$g->wait_converged(@tables);
is(copies_of($_), '0 0 0', "no node has $_, though one was away") for qw(Strand Quiet Secret);
unlike(copies_of('Broadway'), qr/^0 0 0/, 'the copies of other rows stay');
$two->fails_ok(q{SELECT converge.restore('person', '{"login": "ann"}')},
	'P0002', qr/./, 'restore() cannot bring the person back');
$two->sql(q{INSERT INTO person VALUES ('ann', '5', 'New')});
is(on_all(q{SELECT street FROM person WHERE login = 'ann'}),
	'New New New', 'the key can be used again');

$g->pause;
$away->sql(q{UPDATE person SET phone = '6' WHERE login = 'bob'});
$one->sql(q{DELETE FROM person WHERE login = 'bob'; SELECT converge.erase('person', '"bob"')});
$g->resume;
$g->converged_ok('a concurrent update meets an erased tombstone', 'person');

done_testing();
