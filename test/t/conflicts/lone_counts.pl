# A number that one node wrote is neither changed nor suspected without a concurrent write, and a
# duplicate's count is added once, however many nodes unite it.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($p, $q) = map { $_->as_owner } $g->nodes;
my @tables = qw(account stock line page visit);
$g->all(<<'SQL');
CREATE TABLE account (id int PRIMARY KEY, balance int CONSTRAINT cap CHECK (balance <= 1000));
CREATE TABLE stock (id int PRIMARY KEY, n numeric(5) CHECK (n >= 0),
	twice numeric GENERATED ALWAYS AS (2 * n) STORED);
CREATE TABLE line (id int PRIMARY KEY, quantity int);
CREATE TABLE page (id int PRIMARY KEY, path text NOT NULL UNIQUE, hits int, cost float8,
	likes converge.pncounter, seats converge.bcounter);
CREATE TABLE visit (page int REFERENCES page, day int, hits int, PRIMARY KEY (page, day));
SQL
$g->replicate(@tables) if Converge::by_hand();
$p->sql("SELECT converge.set_strategy('$_->[0]', '$_->[1]', 'counter')")
  for map { [ split /\./ ] } qw(account.balance stock.n page.hits page.cost visit.hits);

# Each node runs its statements without knowing of the other's.
sub apart
{
	my ($here, $there) = @_;
	$g->wait_converged(@tables);
	$g->pause;
	$p->sql($here);
	$q->sql($there // $here);
	$g->resume;
	return $g->wait_converged(@tables);
}

sub on_both
{
	my ($query) = @_;
	$g->wait_converged(@tables);
	return join ' ', map { $_->sql($query) =~ tr/\n/,/r } $p, $q;
}

# --- a constraint that spares old rows ------------------------------------------------------------
my $balances = 'SELECT balance FROM account ORDER BY id';
$p->sql('INSERT INTO account VALUES (1, 10), (2, 10)');
$p->sql('UPDATE account SET balance = balance - 60 WHERE id = 1');
$g->wait_converged(@tables);
$g->all($_)
  for 'ALTER TABLE account ADD CONSTRAINT credit CHECK (balance >= 0) NOT VALID',
  'ALTER TABLE account DROP CONSTRAINT cap';
is(on_both($balances), '-50,10 -50,10', 'a constraint that is NOT VALID changes no old value');
$p->sql('UPDATE account SET balance = balance + 50 WHERE id = 1');
apart('UPDATE account SET balance = balance - 7 WHERE id = 2');
$g->all('ALTER TABLE account VALIDATE CONSTRAINT credit');
is($_->wait_for($balances, "0\n0") && $_->sql('SELECT count(*) FROM converge.quarantined_rows'),
	0, 'once validated, it is a bound on ' . $_->name)
  for $p, $q;

# --- a counter that shows its bound ---------------------------------------------------------------
$p->sql('INSERT INTO stock SELECT generate_series(1, 4), 10');
apart(map { "UPDATE stock SET n = n - $_" } 7, 6);
is( $p->sql(
		q{UPDATE stock SET n = 20 WHERE id = 1 RETURNING n, twice;
		UPDATE stock SET n = n + 1 WHERE id = 2 RETURNING n, twice;
		UPDATE stock SET n = n + 3 WHERE id = 2 RETURNING n, twice;
		INSERT INTO stock VALUES (3) ON CONFLICT (id) DO UPDATE SET n = 5 RETURNING n, twice;
		BEGIN; SAVEPOINT s; UPDATE stock SET n = 2 WHERE id = 4; ROLLBACK TO s;
		UPDATE stock SET n = n WHERE id = 4; UPDATE stock SET n = 4 WHERE id = 4 RETURNING n, twice;
		COMMIT}),
	"17|34\n0|0\n1|2\n2|4\n1|2",
	'RETURNING tells the value that the row gets');
is(on_both('SELECT n FROM stock ORDER BY id'), '17,1,2,1 17,1,2,1', 'and all nodes store it');

# --- equal rows -----------------------------------------------------------------------------------
my $suspected = q{SELECT count(*) FROM converge.losses WHERE "table" = 'line'::regclass};
apart('INSERT INTO line VALUES (1, 1), (2, 1)');
is(on_both($suspected), '0 0', 'two equal inserts are no loss');
apart('UPDATE line SET quantity = quantity + 1 WHERE id = 1');
apart('INSERT INTO line VALUES (3, 1)');
is(on_both($suspected), '2 2', 'two first counts are one in a column that was seen to count');

# --- both nodes unite -----------------------------------------------------------------------------
my $counts = q{SELECT hits, cost, likes::int8, seats::int8,
	(SELECT sum(hits) FROM visit v WHERE v.page = p.id) FROM page p};
apart(
	map {
		"INSERT INTO page VALUES ($_, '/new', $_, $_ / 2.0, $_, converge.bcounter(0)
			OPERATOR(converge.+) $_); INSERT INTO visit VALUES ($_, 1, $_)"
	} 3,
	4);
my $unite = q{SELECT converge.unite('page', '{}');};
apart($unite, "$unite UPDATE page SET hits = hits + 10");
is(on_both($counts), '17|3.5|7|7|7 17|3.5|7|7|7', 'a duplicate that two nodes unite counts once');
is($p->sql(q{SELECT string_agg(r::text, ' ') FROM page, converge.rights(seats) r}),
	'(a,3) (b,4)', 'its rights stay with their node');
apart('UPDATE page SET hits = hits + 1', q{SELECT converge.reset('page', 'hits')});
is(on_both('SELECT hits FROM page'), '1 1', 'a reset takes its count back');

done_testing();
