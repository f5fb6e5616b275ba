# unite(), restore() and the choices that check() offers for them.  A mend is whole, can be seen
# beforehand, and can be undone.
use strict;
use warnings;
use Choices;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($p, $q) = map { $_->as_owner } $g->nodes;
$g->migrate(<<'SQL');
CREATE TABLE account (id serial PRIMARY KEY, name text,
	cookie uuid UNIQUE DEFAULT gen_random_uuid(), bio text, began timestamptz DEFAULT now());
CREATE UNIQUE INDEX ON account (lower(name));
CREATE TABLE member (account int REFERENCES account, team int, rank text,
	PRIMARY KEY (account, team));
CREATE TABLE badge (id serial PRIMARY KEY, account int, team int,
	FOREIGN KEY (account, team) REFERENCES member ON UPDATE RESTRICT);
CREATE TABLE note (id serial PRIMARY KEY, "from" int REFERENCES account,
	"to" int REFERENCES account, cc int REFERENCES account);
CREATE TABLE visit (who int);
CREATE TABLE "Ticket's" (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, number int UNIQUE,
	title text, doc jsonb, raw json, ratio float8, bytes bytea, list int[], hits converge.pncounter,
	stars int, slug text GENERATED ALWAYS AS (lower(title)) STORED);
CREATE TABLE reply (id serial PRIMARY KEY, ticket int REFERENCES "Ticket's");
CREATE TABLE model (name text, version int, source text, PRIMARY KEY (name, version));
CREATE TABLE alias (alias text PRIMARY KEY, name text, version int,
	FOREIGN KEY (name, version) REFERENCES model);
CREATE TABLE report (id serial PRIMARY KEY, year int UNIQUE, total int);
CREATE TABLE coupon (id serial PRIMARY KEY, code varchar(4) UNIQUE, worth int);
CREATE TABLE repository (id serial PRIMARY KEY, name text UNIQUE);
CREATE TABLE star (id serial PRIMARY KEY, repo_id int);
CREATE TABLE line (code text UNIQUE, what text);
CREATE TABLE person (id int PRIMARY KEY, email text UNIQUE, handle text UNIQUE,
	token text GENERATED ALWAYS AS ('p' || id) STORED UNIQUE);
CREATE TABLE secret (id int PRIMARY KEY, person int REFERENCES person, tenant text);
CREATE TABLE profile (id int PRIMARY KEY, person int REFERENCES person, url text UNIQUE);
CREATE TABLE mention (id int PRIMARY KEY, handle text REFERENCES person (handle),
	token text REFERENCES person (token));
CREATE TABLE payment (id int, day int, person int, PRIMARY KEY (id, day)) PARTITION BY LIST (day);
CREATE TABLE payment_1 (day int NOT NULL, person int REFERENCES person, id int NOT NULL);
ALTER TABLE payment ATTACH PARTITION payment_1 FOR VALUES IN (1);
CREATE TABLE payment_2 PARTITION OF payment FOR VALUES IN (2);
CREATE TABLE refund (id int PRIMARY KEY, payment int, day int,
	FOREIGN KEY (payment, day) REFERENCES payment);
CREATE TABLE run (id int PRIMARY KEY, "Model" text, "Version" int);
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

sub printed
{
	my ($code) = @_;
	return $p->sql("SELECT command FROM converge.diagnostics WHERE code = '"
		  . ($code // 'rows_quarantined')
		  . "'");
}

# Run a command on the first node, and ask the second.
sub after
{
	my ($command, $query) = @_;
	$p->sql($command);
	$g->wait_converged;
	return $g->node('b')->sql($query);
}
my $left = '(SELECT count(*) FROM converge.quarantined_rows)';

sub offered { my ($table, $choice) = @_; return join ' ', Choices::commands($p, $table, $choice) }

sub names_offered
{
	my ($table) = @_;
	return join ' ', map { $_->{choice} } Choices::offered($p, $table);
}

sub sign_up
{
	my ($name, $bio, $rank, $team) = @_;
	return "INSERT INTO account (name, bio) VALUES ('$name', '$bio');
		INSERT INTO member VALUES (lastval(), 1, '$rank'), (lastval(), $team, 'guest');
		INSERT INTO note (\"from\", \"to\", cc) SELECT id, id, id FROM account WHERE name = '$name';
		INSERT INTO badge (account, team) SELECT account, team FROM member
		WHERE account = currval('account_id_seq');
		INSERT INTO visit VALUES (currval('account_id_seq'))";
}

# --- one thing ------------------------------------------------------------------------------------
apart(sign_up('Cy', 'cook', 'guest', 2), sign_up('cy', 'cook', 'guest', 3));
like(
	printed(),
	qr/^SELECT key, "row", reason, detail FROM converge\.quarantined_rows /,
	'rows that look alike need not be one thing');
is( names_offered('account'),
	'unite unite_latest restore discard',
	'check() offers unite, restore and discard');
my $advice = $p->sql("SELECT what_to_do FROM converge.diagnostics WHERE code = 'rows_quarantined'");
like(
	$advice,
	qr/\Q$_->{meaning}\E[\s-]+\Q$_->{command}\E/,
	"check() prints \"$_->{choice}\" with its meaning") for Choices::offered($p, 'account');
like(
	$advice,
	qr/also occurs in [^:]*public\.visit\.who/,
	'the choice names a column without a foreign key that has the key');

my $all = join ' UNION ALL ',
  map { "SELECT '$_', to_jsonb(t) - '_converge' - 'name' FROM $_ t" } qw(member badge note visit);
my $before = $p->sql("$all ORDER BY 1, 2");
my $cy = $g->node('a')->sql('SELECT key FROM converge.quarantined_rows');
is( $p->sql(
		"SELECT relation, action, count(*), count(row_key), count(old_row), count(new_row)
		FROM converge.preview_unite('account', '$cy', '{visit.who}') GROUP BY 1, 2 ORDER BY 1, 2"
	),
	"account|discard|1|1|1|0\nmember|delete|1|1|1|0\nmember|update|1|1|1|1\n"
	  . "badge|update|2|2|2|2\nnote|update|1|1|1|1\nvisit|update|1|0|1|1",
	'a preview has every row');
is( $p->sql("$all ORDER BY 1, 2")
	  . $g->node('a')->sql("SELECT $left, count(*) FROM converge.losses"),
	"${before}1|0",
	'a preview changes nothing');
is( after(
		"SELECT converge.unite('account', '$cy', '{visit.who}')",
		"SELECT $left, count(*), count(DISTINCT account),
		(SELECT count(*) FROM badge NATURAL JOIN member) FROM member"
	),
	'0|3|1|4',
	'unite() merges equal children too, and the children of those follow');
is($q->sql('SELECT count(*) FROM note JOIN account a ON a.id = ALL (ARRAY["from", "to", cc])'),
	'2', 'a row may refer to the united row several times');
is( $p->sql(q{SELECT "table", acknowledged FROM converge.losses WHERE kind = 'united' ORDER BY id}),
	"member|t\naccount|f",
	'what was removed is on record, and is reported if it has a value that is gone');

# --- undoing --------------------------------------------------------------------------------------
$p->fails_ok("SELECT converge.undo_unite($_->[0])",
	$_->[1], $_->[2], "undo_unite() refuses $_->[0]")
  for [ "'account', '$cy'", '23505', qr/Both have \{"name": "cy"\}/ ],
  [ qq{'account', '$cy', '{"id": 99}'}, '22023', qr/key column "id"/ ],
  [ q{'member', '{}'}, '55000', qr/when a row of another table was merged/ ],
  [ q{'account', '{"id": -1}'}, 'P0002', qr/no merged duplicate row/ ];
$q->fails_ok(
	"SELECT converge.undo_unite('account', '$cy')",
	'P0002',
	qr/on the node that ran converge\.unite/,
	'undo_unite() is refused on a node that does not list the loss');
$g->node('a')->fails_ok(
	"SET ROLE replicator; SELECT converge.$_",
	'42501',
	qr/must be owner/,
	"other roles are refused: $_")
  for "undo_unite('account', '$cy')", "preview_unite('account', '{}')",
  "preview_restore('account', '{}')", "choices('account')";
is( $p->sql(
		"SELECT relation, action
		FROM converge.undo_unite('account', '$cy', columns => '{visit.who}')"
	),
	'visit|update',
	'a column that was named by mistake is put back alone');
$p->sql("UPDATE visit SET who = (SELECT id FROM account)");
is( after(
		qq{SELECT converge.undo_unite('account', '$cy', '{"name": "Cyril"}')},
		"$all ORDER BY 1, 2"),
	$before,
	'all rows are as they were');
is( $p->sql('SELECT name FROM account ORDER BY 1') . $g->node('a')->sql(
		'SELECT count(*) FROM converge.losses UNION ALL SELECT count(*)
		FROM converge.united_changes'
	),
	"Cy\nCyril0\n0",
	'the row is back, and its loss is gone');

apart(sign_up('Bo', 'cook', 'guest', 2), sign_up('bo', 'cook', 'guest', 3));
$p->sql(offered('account', 'unite'));
$p->sql(q{UPDATE note SET cc = NULL WHERE "from" = (SELECT id FROM account WHERE name = 'Bo')});
my (undef, $skipped, $warning) = $p->try(
	q{SELECT relation FROM converge.undo_unite('account', '{}', '{"name": "Bob"}')
	WHERE action = 'skip'}
);
is($skipped, 'note', 'a row that was changed since is left alone');
like(
	$warning,
	qr/WARNING:  1 row was changed after converge\.unite\(\)/,
	'undo_unite() warns of a row that was changed since');

# --- two things -----------------------------------------------------------------------------------
apart(sign_up('Di', 'cook', 'guest', 2), sign_up('di', 'pilot', 'guest', 3));
like(
	offered('account', 'restore'),
	qr/^SELECT converge\.restore\('public\.account', '\{"id": \d+\}', '\{"name": "di-2"\}'\);$/,
	'a text is offered with a suffix');
is( $p->sql(
		q{SELECT action, old_row ->> 'name', new_row ->> 'name'
		FROM converge.preview_restore('account', '{}', '{"name": "Diana"}')}
	),
	'insert|di|Diana',
	'restore() has a preview');
is( after(
		offered('account', 'restore'),
		"SELECT $left, count(*) FROM account JOIN member ON account = id
		WHERE name = 'di-2' AND bio = 'pilot'"
	),
	'0|2',
	'the row is back with its children');

apart(sign_up('Ed', 'x', 'guest', 2), sign_up('ed', 'x', 'captain', 3));
is( after(
		q{SELECT converge.unite('account', '{}', '{visit.who}')},
		"SELECT $left, count(*) FROM visit JOIN account ON id = who WHERE name = 'Ed'"),
	'0|2',
	'rows whose children differ can be united');
is( $p->sql(
		q{SELECT "table"::text, lost ->> 'rank' FROM converge.losses WHERE NOT acknowledged
		ORDER BY 1}),
	"account|\nmember|captain",
	'a differing child is reported as a loss');
$p->sql(printed('data_lost'));

apart(
	"INSERT INTO repository (name) VALUES ('tools'); INSERT INTO star (repo_id) VALUES (lastval())"
);
like(
	offered('repository', 'unite'),
	qr/, columns => ARRAY\['public\.star\.repo_id'\]\);$/,
	'a column that is named after the table and has the key is listed');
is( after(
		offered('repository', 'unite'),
		'SELECT count(*) FROM star JOIN repository r ON r.id = repo_id'),
	'2',
	'a column that is named after the table follows unite()');

my $ticket = q{INSERT INTO "Ticket's" (number, title, doc, raw, ratio, bytes, list, hits, stars)
	VALUES (5, E'Door\\\\ is ''stuck''', 'null', '{"b": 1,  "a": 2}', 0.1::float8 + 0.2, '\x00ff',
	'[0:1]={1,NULL}', 3, 2); INSERT INTO reply (ticket) VALUES (lastval())};
apart($ticket);
like(
	offered(q{"Ticket's"}, 'restore'),
	qr/^SELECT converge\.restore\(.*'\{"number": 6\}'\);$/,
	'a number is offered with the next one');
is( after(
		'SET extra_float_digits = -3; ' . offered(q{"Ticket's"}, 'restore'),
		q{SELECT count(*), count(DISTINCT (title, doc, raw::text, ratio, bytes, list, hits::int8,
		stars, slug)::text) FROM "Ticket's" t JOIN reply ON ticket = t.id}),
	'2|1',
	'every value comes back as it was');
my $digest = q{SELECT converge.digest('"Ticket''s"')};
is( $g->node('a')->sql($digest),
	$g->node('b')->sql($digest),
	'a restored row is on both nodes, with the same state');

# --- values that do not fit -----------------------------------------------------------------------
apart(
	map {
			"INSERT INTO report (year, total) VALUES (2026, $_); "
		  . "INSERT INTO coupon (code, worth) VALUES ('SALE', $_)"
	} 1,
	2);
like(
	offered('coupon', 'restore'),
	qr/'\{"code": "SALE"\}'\);$/,
	'a text does not outgrow its column, and is left to the user');
$p->fails_ok(qq{SELECT converge.restore('coupon', $_->[0])},
	$_->[1], $_->[2], "restore() refuses $_->[0]")
  for [ q{'{}'}, '23505', qr/coupon_code_key/ ],
  [ q{'{}', '{"code": "SUMMER"}'}, '22001', qr/too long/ ],
  [ q{'{}', '{"Code": "x"}'}, '42703', qr/"Code" of relation "coupon"/ ],
  [ q{'{}', '[1]'}, '22023', qr/JSON object/ ],
  [ q{'{"id": -1}'}, 'P0002', qr/no quarantined or lost row/ ];
$g->node('a')->fails_ok(
	q{SET ROLE replicator; SELECT converge.restore('coupon', '{}')},
	'42501',
	qr/must be owner/,
	'restore() is only for the owner');
is( after(
		q{SELECT converge.restore('coupon', '{}', '{"code": "SUN"}'),
		converge.restore('report', '{}', '{"id": -7, "year": 2027}')},
		"SELECT $left, (SELECT worth FROM coupon WHERE code = 'SUN'), total FROM report
		WHERE id = -7"
	),
	'0|2|2',
	'the owner chooses a value, or another key');

apart(map { "INSERT INTO line VALUES ('a', '$_'), ('b', '$_')" } qw(first second));
$p->fails_ok(
	q{SELECT converge.restore('line', '{}')},
	'21000',
	qr/more than one/,
	'restore() takes one row at a time');
is( after(
		offered('line', 'restore'), "SELECT $left, string_agg(code, ' ' ORDER BY code) FROM line"),
	'0|a a-2 b b-2',
	'restore() works in a table without a key');

# --- the loser of two inserts ---------------------------------------------------------------------
apart(
	map {
			"INSERT INTO model VALUES ('m', 1, '$_'); INSERT INTO alias VALUES ('$_', 'm', 1); "
		  . "INSERT INTO run VALUES (length('$_'), 'm', 1)"
	} qw(live trial));
$p->sql("INSERT INTO alias VALUES ('later', 'm', 1)");
like(
	printed('data_lost'),
	qr/^SELECT kind, key, column_name, lost, kept FROM converge\.losses /,
	'two inserts of a key may be one thing');
is( offered('model', 'restore'),
	q{SELECT converge.restore('public.model', '{"name": "m", "version": 1}', '{"version": 2}');},
	'a replaced row is offered with the next number');
my $restore =
	q{SELECT converge.restore_with_references('model', '{"name": "m"}', '{"version": 2}', }
  . q{ARRAY['%s'])};
$p->fails_ok(sprintf($restore, $_->[0]), $_->[1], $_->[2], "a reference cannot be $_->[0]")
  for [ 'run', '22023', qr/form table\.column/ ],
  [ 'run."Model"', '22023', qr/referring columns is 1, and that of the key is 2/ ],
  [ 'run (model, "Version")', '42703', qr/"model"/ ],
  [ 'run (id', '22023', qr/form/ ],
  [ 'run (id) REFERENCES run; DROP TABLE run', '22023', qr/form/ ],
  [ 'nowhere (a, b)', '42P01', qr/nowhere/ ];
is( $p->sql(
		q{SELECT relation, row_key FROM converge.preview_restore('model', '{"name": "m"}',
		'{"version": 2}', ARRAY['RUN ( "Version" , "Model" ) references model (version, name)'])}
	),
	qq{model|{"name": "m", "version": 1}\nalias|{"alias": "live"}\nrun|{"id": 4}},
	'a reference of several columns can be named');
is( after(
		sprintf($restore, 'run ("Model", "Version")'),
		'SELECT alias, source FROM alias NATURAL JOIN model UNION ALL
		SELECT id::text, "Version"::text FROM run ORDER BY 1'
	),
	"4|2\n5|1\nlater|trial\nlive|live\ntrial|trial",
	'the row takes along what its node had attached to it');
ok($q->happens("SELECT count(*) FROM converge.diagnostics WHERE code = 'data_lost'", '0'),
	'the peer does not restore the row a second time');

apart(map { "INSERT INTO report VALUES (1000, $_, 0)" } 1990, 1991);
is(after(printed('data_lost'), 'SELECT count(*) FROM report WHERE year < 2000'),
	'1', 'a row that both nodes have imported is not doubled');
is(after(offered('report', 'restore'), 'SELECT count(*) FROM report WHERE year < 2000'),
	'2', 'the owner can choose a new key for an imported row');

# --- rows that are out of reach -------------------------------------------------------------------
apart(
	q{INSERT INTO person VALUES (1, 'ann'); INSERT INTO profile VALUES (1, 1, 'home')},
	q{INSERT INTO person VALUES (2, 'ann', 'an'); INSERT INTO profile VALUES (2, 2, 'home');
	INSERT INTO secret VALUES (2, 2, 'x');
	INSERT INTO mention VALUES (2, 'an', 'p2'); INSERT INTO payment VALUES (2, 1, 2), (2, 2, 2)});
my $unite = q{SELECT converge.unite('person', '{"id": 2}')};
$g->migrate('ALTER TABLE secret ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY');
$p->fails_ok(
	$_, '42501',
	qr/row-level security hides rows of table "secret"/,
	"refused behind a policy: $_")
  for $unite, $unite =~ s/unite/preview_unite/r,
  q{SELECT converge.restore('person', '{"id": 2}', '{"id": 3, "email": "bob"}')};
$g->migrate('ALTER TABLE secret NO FORCE ROW LEVEL SECURITY');
$p->sql(q{SELECT converge.restore('profile', '{"id": 2}', '{"person": 1, "url": "work"}')});
$p->fails_ok(
	$unite, '23503',
	qr/"mention" cannot refer to the row that stays/,
	'a mend is refused if a reference would become null');
$p->sql("UPDATE person SET handle = 'ann'");
$g->migrate(
	q{CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
	CREATE TRIGGER refuse BEFORE UPDATE ON secret FOR EACH ROW EXECUTE FUNCTION refuse()});
$p->fails_ok(
	$unite, '55000',
	qr/could not update all rows of table "secret"/,
	'a mend is refused if a trigger keeps a row');
$g->migrate('DROP TRIGGER refuse ON secret');

my $session = $p->server->background_psql($p->dbname, on_error_stop => 0);
$session->query_safe('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT FROM run');
$p->sql("INSERT INTO run VALUES (9, '2', 0)");
like(
	$session->query(
		qq{SELECT converge.unite('person', '{"id": 2}', '{run.\\"Model\\"}');\n\\echo :SQLSTATE}),
	qr/40001/,
	'a mend is refused if a row is newer than the snapshot');
$session->quit;
is( after(
		q{SELECT converge.unite('person', '{"id": 2}', ARRAY['run."Model"'])},
		'SELECT s.person, m.handle, m.token, r."Model", (SELECT array_agg(person ORDER BY day)
		FROM payment) FROM secret s, mention m, run r WHERE r.id = 9'
	),
	'1|ann|p1|1|{1,2}',
	'generated and text columns follow, and only the partition that has the foreign key');

apart(
	map { "INSERT INTO person VALUES ($_, 'mail$_', 'cy'); INSERT INTO mention VALUES ($_, 'cy')" }
	  11,
	12);
is( after(
		offered('person', 'restore'),
		'SELECT p.id, m.id FROM person p JOIN mention m USING (handle) WHERE p.id > 10 ORDER BY 1'),
	"11|11\n12|12",
	'a foreign key to a unique value follows restore()');

# --- orphans --------------------------------------------------------------------------------------
# Tombstones are kept at first.  The 300 of one transaction are in packs.
$_->set('converge.tombstone_retention', '1d') for $g->nodes;
$p->sql(
	"INSERT INTO person SELECT i, 'mail' || i, 'h' || i FROM generate_series(100, 400) i;
	INSERT INTO payment VALUES (7, 1, 1), (7, 2, 1); INSERT INTO refund VALUES (7, 7, 1)"
);
apart(
	'DELETE FROM person WHERE id BETWEEN 101 AND 400; COMMIT; DELETE FROM person WHERE id = 100',
	"INSERT INTO payment SELECT i, 1, i FROM generate_series(100, 103) i;
	INSERT INTO mention VALUES (20, 'h200'), (21, 'h201')"
);
is( $p->sql("SELECT subject FROM converge.diagnostics WHERE code = 'rows_orphaned' ORDER BY 1"),
	"table mention\ntable payment",
	'check() finds orphans in a partition');
is( $p->sql(q{SELECT count(*), min(key::text) FROM converge.orphans('payment')}),
	'4|{"id": 100, "day": 1}',
	'orphans() lists the orphans of a partition for its table');
is($p->sql(q{SELECT count(*) FROM converge.orphans('refund')}),
	'0', 'a parent in another partition does not count');
is(names_offered('payment'), 'restore delete', 'check() offers restore and delete for orphans');
is( after(
		q{SELECT converge.restore('person', '{"id": 103}'),
		converge.restore('person', '{"handle": "h200"}')},
		'SELECT email FROM person WHERE id >= 100 ORDER BY 1'),
	"mail103\nmail200",
	'the owner takes a parent from its tombstone, by what the foreign key refers to');
$p->fails_ok(
	q{SELECT converge.restore('person', '{"email": "mail300"}')},
	'P0002',
	qr/specify all its key columns/,
	'restore() finds no deleted row by other values');
$_->set('converge.tombstone_retention', '0') for $g->nodes;
Converge::wait_until('the tombstones are removed',
	sub { $g->node('a')->tombstones('person') == 0 });
is( $p->sql(
		q{SELECT key ->> 'id' FROM converge.losses
		WHERE "table" = 'person'::regclass AND kind = 'deleted' ORDER BY 1}
	),
	"100\n101\n102\n201",
	'the parents of orphans outlive their tombstones, and no other rows');
is( after(
		offered('payment', 'restore'),
		'SELECT count(*) FROM payment JOIN person p ON p.id = person WHERE p.id >= 100'),
	'4',
	'parents are restored after their tombstones have gone');
is(after(offered('mention', 'delete'), 'SELECT id FROM mention WHERE id >= 20'),
	'20', 'the choice "delete" removes the orphans');

$p->sql('SELECT FROM converge.acknowledge()');
$g->node('a')->set('converge.conflict_retention', 0);
ok($g->node('a')->happens('SELECT count(*) FROM converge.united_changes', '0'),
	'what unite() has stored expires with its loss');

done_testing();
