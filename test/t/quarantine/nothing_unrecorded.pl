# A row that leaves the quarantine other than into its table is recorded, and so is a child that
# arrives after a repair has changed the value that it refers to.
use strict;
use warnings;
use Choices;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($p, $q) = $g->nodes;
$g->migrate(<<'SQL');
CREATE TABLE member (login text PRIMARY KEY, email text UNIQUE, paid int);
CREATE TABLE ticket (id int PRIMARY KEY, number int NOT NULL UNIQUE, title text);
CREATE TABLE comment (id int PRIMARY KEY, number bigint REFERENCES ticket (number), body text);
CREATE TABLE step (id serial PRIMARY KEY);
CREATE TABLE visit (number int REFERENCES ticket (number));
CREATE TABLE star (id int PRIMARY KEY, ticket int);
CREATE TABLE model (name text, version int, source text, PRIMARY KEY (name, version));
CREATE TABLE run (name text, version int, id int, PRIMARY KEY (name, version, id),
	FOREIGN KEY (name, version) REFERENCES model);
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

sub open_losses
{
	my ($node, $kind, $columns) = @_;
	return $node->sql(
		"SELECT $columns FROM converge.losses
		WHERE kind = '$kind' AND NOT acknowledged ORDER BY id");
}

# --- the key of a quarantined row is taken --------------------------------------------------------
my %takes = (
	insert => q{INSERT INTO member VALUES ('KEY', 'KEY at work', 0)},
	upsert => q{INSERT INTO member VALUES ('KEY', 'KEY at work', 0) ON CONFLICT DO NOTHING},
	copy => q{COPY member FROM STDIN;} . "\nKEY\tKEY at work\t0\n\\.\n",
	rename => q{INSERT INTO member VALUES ('new', 'KEY at work', 0);
		UPDATE member SET login = 'KEY' WHERE login = 'new'},
	briefly => q{BEGIN; INSERT INTO member VALUES ('KEY', 'KEY at work', 0);
		DELETE FROM member WHERE login = 'KEY'; COMMIT});
for my $how (sort keys %takes)
{
	apart(
		"INSERT INTO member VALUES ('first $how', '$how at home', 10)",
		"INSERT INTO member VALUES ('$how', '$how at home', 500)");
	$p->sql($takes{$how} =~ s/KEY/$how/gr);
	$p->wait_for('SELECT count(*) FROM converge.quarantined_rows', '0');
	is(open_losses($p, 'replaced', q{key ->> 'login', lost ->> 'paid', lost_by}),
		"$how|500|b", "$how: the row whose key was taken is a loss");
	$p->sql(
		qq{SELECT converge.restore('member', '{"login": "$how"}',
		'{"login": "$how 2", "email": null}')});
	$g->wait_converged;
	is($q->sql("SELECT paid FROM member WHERE login = '$how 2'"), '500', 'which can be restored');
}

apart(
	"INSERT INTO member VALUES ('ann', 'home', 10)",
	"INSERT INTO member VALUES ('bob', 'home', 500)");
$p->sql(q{SELECT converge.restore('member', '{"login": "bob"}', '{"email": "work"}')});
$g->converged_ok('a restore under the same key', 'member');
is(open_losses($_, 'replaced', 'key'), '', 'that is no loss on ' . $_->name) for $p, $q;

# --- children that arrive after a repair ----------------------------------------------------------
# Both nodes write, only the first one hears of that, and the second one writes again.
sub repair_early
{
	my ($first, $second, $late, $repair) = @_;
	$g->pause;
	$p->sql($first);
	$q->sql($second);
	my $step = $q->sql('INSERT INTO step DEFAULT VALUES RETURNING id');
	$p->resume('b');
	$p->wait_for('SELECT max(id) FROM step', $step);
	$p->pause('b');
	$q->sql($late);
	$p->sql($repair);
	$g->resume;
	$g->wait_converged;
	return;
}

repair_early(
	"INSERT INTO ticket VALUES (1, 5, 'printer'), (3, 7, 'lamp')",
	"INSERT INTO ticket VALUES (2, 5, 'door'), (4, 8, 'roof');
	 INSERT INTO comment VALUES (1, 5, 'in time'), (2, 8, 'on the roof')",
	"INSERT INTO comment VALUES (3, 5, 'late'), (4, 8, 'on the roof');
	 UPDATE comment SET number = 5 WHERE id = 2; UPDATE comment SET body = 'edited' WHERE id = 1;
	 INSERT INTO visit VALUES (5);
	 INSERT INTO comment SELECT i, 5 + i % 2 * 3, 'many' FROM generate_series(101, 160) i",
	q{SELECT converge.restore('ticket', '{"id": 2}', '{"number": 6}')});
my $on_door = "SELECT count(*) FROM comment JOIN ticket USING (number) WHERE title = 'door'";
is( $p->sql(
		q{SELECT "table", count(*), min(key ->> 'id'), min(lost::text) FROM converge.losses
		  WHERE kind = 'misdirected' GROUP BY 1 ORDER BY "table"::text}),
	qq{comment|32|102|{"number": 6}\nvisit|1||{"number": 6}},
	'late inserts, updates, rows of a batch and rows without a key are recorded, and no others');
like(
	$p->sql("SELECT string_agg(finding, ' ') FROM converge.diagnostics WHERE code = 'data_lost'"),
	qr/32 rows that arrived after a repair/,
	'check() reports them');
Choices::take($p, 'comment', 'follow');
$g->converged_ok('the children follow', 'comment');
is($q->sql($on_door), '33', 'all are on their ticket');
is(scalar Choices::commands($p, 'comment', 'follow'), 0, 'and that is not offered again');
$p->sql('SELECT converge.acknowledge()');

$q->sql("INSERT INTO comment VALUES (5, 5, 'on the printer')");
$g->wait_converged;
is(open_losses($p, 'misdirected', 'key'), '', 'a node that has the repair means the other parent');

repair_early(
	"INSERT INTO ticket VALUES (11, 15, 'printer')",
	"INSERT INTO ticket VALUES (12, 15, 'door')",
	"INSERT INTO comment VALUES (11, 15, 'late')",
	q{BEGIN; SELECT converge.restore('ticket', '{"id": 12}', '{"number": 16}'); ROLLBACK});
is(open_losses($p, 'misdirected', 'key'), '', 'a repair that is rolled back leaves no trace');

repair_early(
	"INSERT INTO ticket VALUES (21, 25, 'door')",
	"INSERT INTO ticket VALUES (22, 25, 'door')",
	"INSERT INTO star VALUES (1, 22)",
	q{SELECT converge.unite('ticket', '{"id": 22}', '{star.ticket}')});
is( open_losses($p, 'misdirected', 'key, lost'),
	'{"id": 1}|{"ticket": 21}',
	'after unite(), a reference without a foreign key is recorded');
$p->sql('SELECT converge.acknowledge()');

# the row that is repaired was replaced by an insert of the same key
$g->pause;
$q->sql("INSERT INTO model VALUES ('m', 1, 'of b')");
repair_early(
	"INSERT INTO model VALUES ('m', 1, 'of a')",
	'SELECT',
	"INSERT INTO run VALUES ('m', 1, 1)",
	q{SELECT converge.restore('model', '{"name": "m", "version": 1}', '{"version": 2}')});
Choices::take($p, 'run', 'follow');
$g->wait_converged;
is($q->sql('SELECT source FROM run JOIN model USING (name, version)'),
	'of b', 'so is one that is part of the key, to a row that was lost');

# --- the replication of a table ends --------------------------------------------------------------
apart(
	"INSERT INTO member VALUES ('cy', 'shared', 10)",
	"INSERT INTO member VALUES ('dan', 'shared', 700)");
$p->sql("SELECT converge.make_local('member')");
$g->wait_converged;
is(open_losses($_, 'table_dropped', q{lost ->> 'paid'}),
	'700', 'a table that becomes local keeps its quarantined rows as losses, on ' . $_->name)
  for $p, $q;

$p->sql("SELECT converge.unreplicate('ticket')");
like(open_losses($p, 'table_dropped', 'key'), qr/"id": 12/, 'so does one that is unreplicated');

done_testing();
