# A repair takes the quarantined rows along that refer to its row.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($p, $q) = map { $_->as_owner } $g->nodes;
$g->migrate(<<'SQL');
CREATE TABLE sale (id int PRIMARY KEY, number int NOT NULL UNIQUE, who text);
CREATE TABLE line (id int PRIMARY KEY, number int REFERENCES sale (number), place int, who text,
	UNIQUE (number, place));
CREATE TABLE extra (number int, place int, code text UNIQUE, who text,
	FOREIGN KEY (number, place) REFERENCES line (number, place));
CREATE TABLE receipt (id int PRIMARY KEY, number int REFERENCES sale (number), code text,
	copies int) PARTITION BY RANGE (id);
CREATE TABLE receipt_1 PARTITION OF receipt (code UNIQUE) DEFAULT;
CREATE TABLE person (id int PRIMARY KEY, email text UNIQUE);
CREATE TABLE profile (id int PRIMARY KEY, person int REFERENCES person, url text UNIQUE);
CREATE TABLE member (person int REFERENCES person, team int, badge text UNIQUE,
	PRIMARY KEY (person, team));
SELECT converge.set_strategy('receipt', 'copies', 'counter');
SQL

# The first node writes, then the second, and only then do they hear of each other.
sub apart
{
	my ($first, $second) = @_;
	$g->wait_converged;
	$g->pause;
	$p->sql($first);
	$q->sql($second);
	$g->resume;
	$g->wait_converged;
	return;
}

# Tests the answer to a query on both nodes, once they are in sync.
sub both_ok
{
	my ($query, $wanted, $name) = @_;
	$g->wait_converged;
	ok($_->happens($query, $wanted), "$name, on " . $_->name) or diag($_->sql($query)) for $p, $q;
	return;
}

sub sell
{
	my ($id, $who) = @_;
	return "INSERT INTO sale VALUES ($id, 5, '$who'); INSERT INTO line VALUES ($id, 5, 1, '$who');
		INSERT INTO extra VALUES (5, 1, 'code of $who', '$who');
		INSERT INTO receipt VALUES ($id, 5, 'same', 3)";
}

my $quarantined = q{SELECT string_agg("table" || ' ' || COALESCE("row" ->> 'number',
	"row" ->> 'person', ''), ', ' ORDER BY "table"::text) FROM converge.quarantined_rows};

# --- restore() ------------------------------------------------------------------------------------
apart(sell(1, 'a'), sell(2, 'b'));
both_ok($quarantined, 'line 5, receipt 5, sale 5', 'a sale and two children are quarantined');
my $arguments = q{('sale', '{"id": 2}', '{"number": 6}')};
is( $p->sql(
		"SELECT string_agg(relation::text, ' ' ORDER BY relation::text)
		FROM converge.preview_restore$arguments"),
	'extra line receipt sale',
	'a preview lists the quarantined children');
is($p->sql($quarantined), 'line 5, receipt 5, sale 5', 'and changes nothing');
$p->sql("SELECT converge.restore$arguments");
both_ok(
	q{SELECT number, s.who, l.who, e.who FROM sale s JOIN line l USING (number)
	JOIN extra e USING (number, place) ORDER BY 1},
	"5|a|a|a\n6|b|b|b",
	'a child whose conflict has ended returns, with its own children');
both_ok($quarantined, 'receipt 6', 'one with a conflict of its own stays, with the new reference');
$q->sql(q{SELECT converge.restore('receipt', '{"id": 2}', '{"code": "other"}')});
both_ok(
	'SELECT id, number, copies FROM receipt ORDER BY 1',
	"1|5|3\n2|6|3",
	'another node can then restore it');

# --- unite() --------------------------------------------------------------------------------------
apart(
	q{INSERT INTO person VALUES (1, 'ann'); INSERT INTO profile VALUES (1, 1, 'home');
	INSERT INTO member VALUES (1, 1, 'gold')},
	q{INSERT INTO person VALUES (2, 'ann'); INSERT INTO profile VALUES (2, 2, 'home');
	INSERT INTO member VALUES (2, 2, 'gold')});
my $unite = q{SELECT converge.unite('person', '{"id": 2}')};
$p->fails_ok(
	$unite, '55000',
	qr/row of table "member" refers.*a new key, and still conflict/s,
	'a child cannot get a new key while it stays quarantined');
$p->sql(q{UPDATE member SET badge = 'silver'});
$q->wait_for('SELECT count(*) FROM member', 2);
$p->sql($unite);
both_ok(
	'SELECT person, team, badge FROM member ORDER BY 2',
	"1|1|silver\n1|2|gold",
	'but can if it returns');
both_ok($quarantined, 'profile 1', 'unite() takes a quarantined child along');
is( $p->sql(
		q{BEGIN; SELECT count(*) FROM converge.undo_unite('person', '{"id": 2}', '{"email": "x"}')
		WHERE action = 'skip'; COMMIT}),
	0,
	'undo_unite() skips no row');
both_ok($quarantined, 'profile 2', 'and gives the quarantined child its parent back');
$q->sql(q{SELECT converge.unite('profile', '{"id": 2}')});
both_ok($quarantined, '', 'which is then repaired');

# --- a parent and a child with the same ids -------------------------------------------------------
$g->migrate(
	q{CREATE TABLE bill (id int PRIMARY KEY, shop int NOT NULL, UNIQUE (shop, id));
	CREATE TABLE part (id int PRIMARY KEY, shop int NOT NULL, bill int,
		FOREIGN KEY (shop, bill) REFERENCES bill (shop, id) ON UPDATE CASCADE);
	CREATE UNIQUE INDEX part_key ON part (shop, id);
	SELECT converge.change_key('bill', 'bill_shop_id_key'), converge.change_key('part', 'part_key')}
);
apart(map { "INSERT INTO bill VALUES (1, $_); INSERT INTO part VALUES (1, $_, 1)" } 7, 8);
$p->sql(qq{SELECT converge.restore('$_', '{"shop": 8}', '{"id": 2}')}) for qw(bill part);
both_ok('SELECT shop, p.id, b.id FROM part p JOIN bill b USING (shop) WHERE b.id = bill ORDER BY 1',
	"7|1|1\n8|2|2", 'both are restored with new ids, the parent first');
both_ok($quarantined, '', 'nothing is left in quarantine');

# --- a child that was written after the conflict --------------------------------------------------
apart(map { "INSERT INTO sale VALUES ($_, 9, '')" } 11, 12);
apart(map { "INSERT INTO line VALUES ($_, 9, 1, '')" } 11, 12);
$p->fails_ok(
	q{SELECT converge.restore('sale', '{"id": 12}', '{"number": 10}')},
	'55000',
	qr/could mean either row/,
	'a quarantined child is not left behind on a guess');

done_testing();
