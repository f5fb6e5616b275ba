# What a merge takes from a user is reported until somebody has looked at it, and a healthy busy
# group stays quiet.  Numbers that two nodes have raised are offered strategies, and the UPDATEs
# that mend them.
use strict;
use warnings;
use Choices;
use Converge;
use Gaps;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($p, $q) = map { $_->as_owner } $g->nodes;
$g->migrate(<<'SQL');
CREATE TABLE person (id int PRIMARY KEY, name text, city text, "lastSeen" timestamptz,
	ping timestamp, ping_ms int8, expires timestamptz, birthday date, status text, login_count int);
CREATE TABLE session (id serial PRIMARY KEY, token text);
CREATE TABLE tag (post int, name text, PRIMARY KEY (post, name));
CREATE TABLE phone (person int, number int);
CREATE TABLE address (id serial PRIMARY KEY, person int, street text,
	created_at timestamptz DEFAULT now());
CREATE TABLE setting (name text PRIMARY KEY, value text, stock int, at timestamptz DEFAULT now());
CREATE TABLE post (id int PRIMARY KEY, likes int, stage int, price int, stock int);
CREATE TABLE project (id int PRIMARY KEY, n int);
CREATE TABLE ticket (id serial PRIMARY KEY, project int REFERENCES project, code int,
	title text, UNIQUE (project, code));
INSERT INTO person (id, name, login_count) SELECT i, 'nobody', 5 FROM generate_series(1, 4) i;
INSERT INTO session (token) VALUES ('old');
INSERT INTO tag VALUES (1, 'red');
INSERT INTO phone VALUES (1, 100);
INSERT INTO address (person, street) VALUES (1, 'Mill Lane');
INSERT INTO post VALUES (1, 10, 0, 5, 20), (2, 10, 0, 5, 20);
INSERT INTO project VALUES (1, 0), (2, 7);
SQL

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

my $open =
  q{SELECT "table", kind, column_name, lost, kept FROM converge.losses WHERE NOT acknowledged
	ORDER BY 1, 2, 3, id};

sub found
{
	my ($node, $what, $code) = @_;
	return $node->sql(
		"SELECT $what FROM converge.diagnostics WHERE code ~ '$code' ORDER BY subject, finding");
}

# Run what check() prints alone on the first node, until both are quiet.
sub follow_ok
{
	my ($what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	for (1 .. 2)
	{
		$p->sql(found($p, 'command', '_lost|rows_quarantined') . ';');
		$g->wait_converged;
	}
	ok( $_->happens(
			q{SELECT string_agg(code, ' ') FROM converge.diagnostics WHERE code ~ '_lost|rows_'},
			''),
		"$what: check() is quiet on " . $_->name) for $p, $q;
	return;
}

# --- conflicts that lose nothing ------------------------------------------------------------------
my $busy = <<'SQL';
UPDATE person SET "lastSeen" = now() - random() * interval '1 min',
	ping = now() AT TIME ZONE 'Asia/Tokyo', ping_ms = 1000 * extract(epoch FROM clock_timestamp()),
	expires = now() + '30 days', status = to_json(clock_timestamp()) #>> '{}', city = 'Bonn'
	WHERE id = 1;
BEGIN; DELETE FROM session; INSERT INTO session (token) VALUES (random()); COMMIT;
BEGIN; DELETE FROM tag; INSERT INTO tag VALUES (1, 'red'); COMMIT;
INSERT INTO setting VALUES ('theme', 'dark', 10);
SQL
apart(
	"$busy UPDATE person SET name = 'Ann' WHERE id = 1;
	UPDATE person SET \"lastSeen\" = now() WHERE id = 4",
	"$busy UPDATE person SET login_count = 0 WHERE id = 1; DELETE FROM person WHERE id = 4");
cmp_ok($p->sql('SELECT count(*) FROM converge.conflicts'), '>=', 6, 'a busy group has conflicts');
is($_->sql($open), '', 'times, equal values and different columns are no loss on ' . $_->name)
  for $p, $q;

# --- values and deletes ---------------------------------------------------------------------------
apart(
	q{UPDATE person SET name = 'Anna', birthday = '1980-01-01' WHERE id = 1;
	UPDATE person SET name = 'Bob' WHERE id = 2;
	DELETE FROM person WHERE id = 3},
	q{UPDATE person SET name = 'Anne', birthday = '1980-01-02' WHERE id = 1;
	DELETE FROM person WHERE id = 2;
	UPDATE person SET "lastSeen" = now() WHERE id IN (1, 3)});
is( $_->sql(
		q{SELECT kind, key, column_name, COALESCE(lost -> 'name', lost), lost_by
		FROM converge.losses ORDER BY 1, 3}
	),
	<<'END' =~ s/\n$//r, 'the losses are listed on ' . $_->name) for $p, $q;
deleted|{"id": 2}||"Bob"|a
overwritten|{"id": 1}|birthday|"1980-01-01"|a
overwritten|{"id": 1}|name|"Anna"|a
revived|{"id": 3}|||a
END
is( found($p, 'level, subject, finding', 'data_lost'),
	'warn|table person|conflicts have probably lost data: 1 row deleted while being written, '
	  . '1 row with an overwritten value (birthday, name), 1 row brought back after a delete',
	'check() names the table');
my $stranger = 'SET SESSION AUTHORIZATION replicator;';
is( $g->node('a')->sql(
		"$stranger SELECT count(*) FROM converge.losses UNION ALL SELECT count(*)
		FROM converge.acknowledge()"
	),
	"0\n0",
	'other roles see no losses');
$g->node('a')->fails_ok(
	"$stranger SELECT converge.acknowledge('person')",
	'42501',
	qr/must be owner/,
	'other roles cannot acknowledge losses');

$g->node('a')->set('converge.conflict_retention', 0);
$p->wait_for('SELECT count(*) FROM converge.conflicts', '0');
is($p->sql('SELECT count(*) FROM converge.losses'), '4', 'losses outlive the log of conflicts');

is( join(' ', map { "$_->{choice} " . ($_->{subject} // '') } Choices::offered($p, 'person')),
	'restore {"id": 2} acknowledge ',
	'a deleted row is a choice');
my ($command) = Choices::commands($p, 'person', 'acknowledge');
apart(map { "UPDATE person SET city = '$_' WHERE id = 1" } qw(Rome Bern));
like(
	$p->sql($command),
	qr/^person\|overwritten\|\{"id": 1\}\|name\|"Anna"\|"Anne"\|a$/m,
	'the command shows what it acknowledges');
my $later = 'person|overwritten|city|"Rome"|"Bern"';
is($p->sql($open), $later,
	'the command does not acknowledge what has happened since it was printed');
ok( $q->happens(
		"SELECT count(*) FROM converge.diagnostics
		WHERE finding ~ '1 row with an overwritten value .city.\$'",
		'1'),
	'the peer follows an acknowledgement');
is($q->sql($open), $later, 'the peer keeps the later loss open');
ok($p->happens('SELECT count(*) FROM converge.losses', '1'), 'what is acknowledged expires');
$g->node('a')->set('converge.conflict_retention', '30d');
is($q->sql('SELECT count(*) FROM converge.acknowledge()'), '1', 'one call acknowledges all tables');
is($q->sql(q{SELECT converge.restore('person', '{"id": 2}')}),
	'{"id": 2}', 'a deleted row can be brought back');
is($q->sql('SELECT name FROM person WHERE id = 2'),
	'Bob', 'a restored row has the write that was lost');

$p->sql(q{SELECT converge.set_strategy('person', 'city', 'lww')});
apart(map { "UPDATE person SET city = '$_' WHERE id = 1" } qw(Riga Lima));
is($q->sql($open), '', 'a column is not reported once it has a strategy, even "lww"');
follow_ok('values');

# --- lists that are saved by deleting and inserting -----------------------------------------------
apart(
	map {
		"BEGIN; DELETE FROM phone; INSERT INTO phone VALUES (1, 100), (1, $_); DELETE FROM address;
		INSERT INTO address (person, street) VALUES (1, 'Mill Lane'); COMMIT"
	} 101,
	102);
is( $_->sql(q{SELECT "table", kind FROM converge.losses WHERE NOT acknowledged ORDER BY id}),
	"phone|doubled\naddress|doubled",
	'doubled items, without a key or with a generated one, are reported on ' . $_->name) for $p, $q;
follow_ok('lists');
is($p->sql('SELECT count(*) FROM phone'), '4', 'no command deletes a doubled item');

# --- numbers --------------------------------------------------------------------------------------
my $like = 'UPDATE post SET likes = likes + 1, stage = stage + 1 WHERE id = 1;';
apart(
	$like x 3 . 'UPDATE post SET likes = likes + 1, price = 9, stock = stock - 1 WHERE id = 2',
	$like . 'UPDATE post SET likes = likes + 1, price = 7, stock = stock - 1 WHERE id = 2');
# an indented line continues the one before
my $mend = <<'END' =~ s/\n\t/ /gr =~ s/\n$//r;
UPDATE public.post SET likes = 14 WHERE id = '1' AND likes = 11;
	UPDATE public.post SET likes = 12 WHERE id = '2' AND likes = 11;
	SELECT converge.set_strategy('public.post', 'likes', 'counter');
UPDATE public.post SET stage = 3 WHERE id = '1' AND stage < 3;
	SELECT converge.set_strategy('public.post', 'stage', 'max');
SELECT converge.set_strategy('public.post', 'stock', 'counter');
END
for my $node ($p, $q)
{
	ok( $node->happens("SELECT count(*) FROM converge.diagnostics WHERE code = 'number_lost'", '3'),
		'numbers are reported on ' . $node->name);
	is( join("\n",
			map { Choices::commands($node, 'post', @$_) } [qw(counter likes)], [qw(max stage)],
			[qw(counter stock)]),
		$mend,
		'lost numbers come with their choices');
}
is( join(' ', map { $_->{choice} } Choices::offered($p, 'post')),
	'counter max lww ' x 2 . 'counter increment max lww counter max lww acknowledge',
	'each number has all strategies, and a correction is apart if nobody has seen it rise');
like(
	(Choices::commands($p, 'post', 'counter', 'stage'))[0],
	qr/SET stage = 4 WHERE/,
	'a count is corrected under any name');
$p->sql(found($p, 'command', '_lost'));
is( $p->sql('SELECT count(*) FROM converge.strategies WHERE "table"::text = $$post$$')
	  . found($p, 'count(*) OVER ()', 'number_lost'),
	"03\n3\n3",
	'what is printed alone neither decides nor ends the question');
is( join(
		' ',
		Choices::in_suggestion(
			$p->sql(q{SELECT suggestion FROM converge.advise('post') WHERE column_name = 'likes'}))
	),
	join(' ', map { Choices::commands($p, 'post', $_, 'likes') } qw(counter max lww)),
	'advise() has the same choices');
$g->pause;
$_->sql($mend) for $p, $q, $p;
$g->resume;
$g->wait_converged;
is($q->sql('SELECT likes, stage, price FROM post ORDER BY id'),
	"14|3|5\n12|0|7", 'the choices can be run on both nodes, and again; a price is left alone');
Choices::take($p, 'post', 'acknowledge');
follow_ok('numbers');

# Neither name says that project.n numbers the tickets.
my $ticket =
	q{BEGIN; UPDATE project SET n = n + 1 WHERE id = 1; INSERT INTO ticket (project, code, title) }
  . q{SELECT id, n, random() FROM project WHERE id = 1; COMMIT;};
for my $round ([ 3, 1, 4 ], [ 1, 1, 8 ], [ 2, 3, 15 ])
{
	my ($here, $there, $all) = @$round;
	apart($ticket x $here, $ticket x $there);
	if ($all == 4)
	{
		ok( $p->happens(
				"SELECT count(*) FROM converge.diagnostics WHERE code = 'number_lost'", '1'),
			'the number is reported');
		like(
			join(' ', map { "$_->{choice}: $_->{meaning}" } Choices::offered($p, 'project')),
			qr/^max: [^:]*rows of table public\.ticket have had the same numbers/,
			'the conflicts suggest "max"');
		Choices::take($p, 'project', 'max');
	}
	Choices::take($p, 'ticket', 'restore');
	follow_ok("$here and $there tickets");
	is( $q->sql(
			'SELECT count(*), max(code), (SELECT array_agg(n ORDER BY id) FROM project) FROM ticket'
		),
		"$all|$all|{$all,7}",
		'all tickets are there, and counted');
	for my $node ($p, $q)
	{
		$node->runs_ok($ticket, 'the next ticket can be opened');
		$g->wait_converged;
	}
}
is($q->sql(q{SELECT strategy FROM converge.strategies WHERE "table" = 'project'::regclass}),
	'max', 'the number no longer goes back');

# --- migrations -----------------------------------------------------------------------------------
apart(
	'SET client_min_messages = error; ALTER TABLE person DROP city; DROP TABLE tag',
	q{UPDATE person SET city = 'Graz' WHERE id = 1; INSERT INTO tag VALUES (2, 'blue')});
is( found($_, 'subject, finding', 'data_lost'),
	"table person|conflicts have probably lost data: 1 row with a value for a dropped column\n"
	  . 'table public.tag|conflicts have probably lost data: '
	  . '1 row written while the table was dropped',
	'what a migration drops is a loss on ' . $_->name) for $p, $q;
for my $node ($g->nodes)
{
	like($node->sql(found($node, 'command', 'data_lost')),
		qr/table_dropped.*blue/,
		'the command shows what a migration has dropped on ' . $node->name);
	is(found($node, 'subject', 'data_lost'),
		'', 'the command acknowledges what a migration has dropped');
}

# --- the limit ------------------------------------------------------------------------------------
$p->sql("INSERT INTO setting (name) SELECT i FROM generate_series(1, 50) i");
apart(map { "UPDATE person SET name = '$_' WHERE id = 1; UPDATE setting SET value = '$_'" }
	  qw(x y));
$g->node('a')->set('converge.conflict_limit', 10);
ok( $p->happens(
		q{SELECT "table", count(*) FROM converge.losses GROUP BY 1 ORDER BY 2},
		"person|1\nsetting|9"),
	'at the limit, frequent losses do not push out a rare one');

# --- a node leaves with the only record -----------------------------------------------------------
my ($staying, $leaving) = $g->nodes;
$_->sql('SELECT FROM converge.acknowledge()') for $g->nodes;
$g->pause;
$_->sql("INSERT INTO session VALUES (0, '${\ $_->name }')") for $q, $p;
$leaving->resume('a');
$leaving->wait_for($open, qr/^session\|replaced\|[^\n]*\z/);
cut_log($leaving);
$staying->resume('b');
my $leave = 'SELECT converge.leave_group()';
my $unacknowledged = qr/has recorded losses that nobody has acknowledged/;
my $warning = qr/WARNING:  node "b" $unacknowledged.*Look at converge\.losses/s;
like(($leaving->try($leave))[2], $warning, 'a node that leaves warns of its losses');
is($staying->sql($open), '', 'a node that got the merged row knows nothing of the loss');
like(($leaving->try($leave))[2], $warning, 'a repeated leave_group() warns of the losses');
like($leaving->sql($open), qr/"token": "b"/, 'losses can be read after leaving');
$leaving->sql('SELECT FROM converge.acknowledge()');
unlike(($leaving->try($leave))[2],
	qr/WARNING/, 'leave_group() does not warn of acknowledged losses');

done_testing();
