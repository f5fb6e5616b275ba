# unite() and restore(), and which of them check() prints: no command of it destroys anything.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($p, $q) = map { $_->as_owner } $g->nodes;
$g->migrate(<<'SQL');
CREATE TABLE account (id serial PRIMARY KEY, name text, cookie uuid UNIQUE DEFAULT gen_random_uuid(), bio text, began timestamptz DEFAULT now());
CREATE UNIQUE INDEX ON account (lower(name));
CREATE TABLE member (account int REFERENCES account, team int, rank text, PRIMARY KEY (account, team));
CREATE TABLE badge (id serial PRIMARY KEY, account int, team int, FOREIGN KEY (account, team) REFERENCES member ON UPDATE RESTRICT);
CREATE TABLE note (id serial PRIMARY KEY, "from" int REFERENCES account, "to" int REFERENCES account, cc int REFERENCES account);
CREATE TABLE visit (who int);
CREATE TABLE "Ticket's" (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, number int UNIQUE, title text, doc jsonb, raw json, ratio float8,
	bytes bytea, list int[], hits converge.pncounter, stars int, slug text GENERATED ALWAYS AS (lower(title)) STORED);
CREATE TABLE reply (id serial PRIMARY KEY, ticket int REFERENCES "Ticket's");
CREATE TABLE model (name text, version int, source text, PRIMARY KEY (name, version));
CREATE TABLE alias (alias text PRIMARY KEY, name text, version int, FOREIGN KEY (name, version) REFERENCES model);
CREATE TABLE report (id serial PRIMARY KEY, year int UNIQUE, total int);
CREATE TABLE coupon (id serial PRIMARY KEY, code varchar(4) UNIQUE, worth int);
CREATE TABLE repository (id serial PRIMARY KEY, name text UNIQUE);
CREATE TABLE star (id serial PRIMARY KEY, repo_id int);
CREATE TABLE line (code text UNIQUE, what text);
SQL
$p->sql(q{SELECT converge.set_strategy('"Ticket''s"', 'stars', 'counter')});

# The first node writes, then the second, and only then do they hear of each other.
sub apart
{
	my ($first, $second) = @_;
	$g->wait_converged;
	$g->pause;
	$p->sql($first);
	$q->sql($second // $first);
	$g->resume;
	$g->wait_converged;
	return;
}

sub printed { my ($code) = @_; return $p->sql("SELECT command FROM converge.diagnostics WHERE code = '" . ($code // 'rows_quarantined') . "'") }

# Run a command on the first node, and ask the second.
sub after
{
	my ($command, $query) = @_;
	$p->sql($command);
	$g->wait_converged;
	return $g->node('b')->sql($query);
}
my $left = '(SELECT count(*) FROM converge.quarantined_rows)';

sub sign_up
{
	my ($name, $bio, $rank, $team) = @_;
	return "INSERT INTO account (name, bio) VALUES ('$name', '$bio');
		INSERT INTO member VALUES (lastval(), 1, '$rank'), (lastval(), $team, 'guest');
		INSERT INTO note (\"from\", \"to\", cc) SELECT id, id, id FROM account WHERE name = '$name';
		INSERT INTO badge (account, team) SELECT account, team FROM member WHERE account = currval('account_id_seq');
		INSERT INTO visit VALUES (currval('account_id_seq'))";
}

# --- one thing ---------------------------------------------------------------------------------------------
apart(sign_up('Cy', 'cook', 'guest', 2), sign_up('cy', 'cook', 'guest', 3));
like(printed(), qr/^SELECT converge\.unite\('public\.account', '\{"id": \d+\}'\);$/, 'rows that differ in key, time and token are united');
is(after(printed(), "SELECT $left, count(*), count(DISTINCT account), (SELECT count(*) FROM badge NATURAL JOIN member) FROM member"), '0|3|1|4',
	'so are their equal children, and the children of those follow');
is($q->sql('SELECT count(*) FROM note JOIN account a ON a.id = ALL (ARRAY["from", "to", cc])'), '2', 'a row may refer to it several times');
is($p->sql(q{SELECT "table", acknowledged FROM converge.losses WHERE kind = 'united' ORDER BY id}), "member|t\naccount|t", 'what was removed is on record');

# --- two things --------------------------------------------------------------------------------------------
apart(sign_up('Di', 'cook', 'guest', 2), sign_up('di', 'pilot', 'guest', 3));
like(printed(), qr/^SELECT converge\.restore\('public\.account', '\{"id": \d+\}', '\{"name": "di-2"\}'\);$/, 'rows with different data are not united');
is(after(printed(), "SELECT $left, count(*) FROM account JOIN member ON account = id WHERE name = 'di-2' AND bio = 'pilot'"), '0|2', 'the row is back with its children');

apart(sign_up('Ed', 'x', 'guest', 2), sign_up('ed', 'x', 'captain', 3));
like(printed(), qr/restore/, 'nor are rows whose children differ');
is(after(q{SELECT converge.unite('account', '{}', '{visit.who}')}, "SELECT $left, count(*) FROM visit JOIN account ON id = who WHERE name = 'Ed'"), '0|2', 'unless the owner says so');
is($p->sql(q{SELECT "table", lost ->> 'rank' FROM converge.losses WHERE NOT acknowledged}), 'member|captain', 'then the child is reported');
$p->sql(printed('data_lost'));

apart("INSERT INTO repository (name) VALUES ('tools')");
like(printed(), qr/restore.*tools-2/, 'nor is a row to which a column without a foreign key seems to refer');
$p->sql(printed());

my $ticket = q{INSERT INTO "Ticket's" (number, title, doc, raw, ratio, bytes, list, hits, stars)
	VALUES (5, E'Door\\\\ is ''stuck''', 'null', '{"b": 1,  "a": 2}', 0.1::float8 + 0.2, '\x00ff', '[0:1]={1,NULL}', 3, 2); INSERT INTO reply (ticket) VALUES (lastval())};
apart($ticket);
like(printed(), qr/^SELECT converge\.restore\(.*'\{"number": 6\}'\);$/, 'equal numbers get the next one, even if all else is equal');
is(after('SET extra_float_digits = -3; ' . printed(), q{SELECT count(*), count(DISTINCT (title, doc, raw::text, ratio, bytes, list, hits::int8, stars, slug)::text)
	FROM "Ticket's" t JOIN reply ON ticket = t.id}), '2|1', 'every value comes back as it was');
my $digest = q{SELECT converge.digest('"Ticket''s"')};
is($g->node('a')->sql($digest), $g->node('b')->sql($digest), 'on both nodes, with the same state');

# --- no value can be made up -------------------------------------------------------------------------------
apart(map { "INSERT INTO report (year, total) VALUES (2026, $_); INSERT INTO coupon (code, worth) VALUES ('SALE', $_)" } 1, 2);
is(printed() =~ s/\n//r, '', 'a year is not counted up, and a text does not outgrow its column');
$p->fails_ok(qq{SELECT converge.restore('coupon', $_->[0])}, $_->[1], $_->[2], "restore() refuses $_->[0]")
  for [ q{'{}'}, '23505', qr/coupon_code_key/ ], [ q{'{}', '{"code": "SUMMER"}'}, '22001', qr/too long/ ],
  [ q{'{}', '{"Code": "x"}'}, '42703', qr/"Code" of relation "coupon"/ ], [ q{'{}', '[1]'}, '22023', qr/JSON object/ ],
  [ q{'{"id": -1}'}, 'P0002', qr/no quarantined or lost row/ ];
$g->node('a')->fails_ok(q{SET ROLE replicator; SELECT converge.restore('coupon', '{}')}, '42501', qr/must be owner/, 'and other roles');
is(after(q{SELECT converge.restore('coupon', '{}', '{"code": "SUN"}'), converge.restore('report', '{}', '{"id": -7, "year": 2027}')},
		"SELECT $left, (SELECT worth FROM coupon WHERE code = 'SUN'), total FROM report WHERE id = -7"), '0|2|2', 'the owner chooses a value, or another key');

apart(map { "INSERT INTO line VALUES ('a', '$_'), ('b', '$_')" } qw(first second));
$p->fails_ok(q{SELECT converge.restore('line', '{}')}, '21000', qr/more than one/, 'one row at a time');
is(after(printed(), "SELECT $left, string_agg(code, ' ' ORDER BY code) FROM line"), '0|a a-2 b b-2', 'a table without a key');

# --- the loser of two inserts --------------------------------------------------------------------------------
apart(map { "INSERT INTO model VALUES ('m', 1, '$_'); INSERT INTO alias VALUES ('$_', 'm', 1)" } qw(live trial));
$p->sql("INSERT INTO alias VALUES ('later', 'm', 1)");
is(printed('data_lost'), q{SELECT converge.restore('public.model', '{"name": "m", "version": 1}', '{"version": 2}');}, 'a replaced row gets the next number');
is(after(printed('data_lost'), 'SELECT alias, source FROM alias NATURAL JOIN model ORDER BY 1'), "later|trial\nlive|live\ntrial|trial",
	'and takes along what its node had attached to it');
ok($q->happens("SELECT count(*) FROM converge.diagnostics WHERE code = 'data_lost'", '0'), 'the peer does not bring it back again');

apart(map { "INSERT INTO report VALUES (1000, $_, 0)" } 1990, 1991);
is(after(printed('data_lost'), 'SELECT count(*) FROM report WHERE year < 2000'), '2', 'a generated key is drawn anew');

done_testing();
