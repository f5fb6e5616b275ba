# erase() finds a row as its table compares keys, whatever has become of the key, and no other row.
use strict;
use warnings;
use Converge;
use Erasures qw(apart holders);
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	conf => "converge.tombstone_retention = '1d'\n");
my ($one, $two) = map { $_->as_owner } $g->nodes;
$one->sql(q{CREATE EXTENSION citext; CREATE TYPE mood AS ENUM ('good', 'bad')});

# Each table has the rows of Ann and Bob, with the two "keys" in column k, and both have a conflict.
# Then node b runs "then".  Node a deletes the rows and erases Ann, while b runs "meanwhile".
my $rekey = 'ALTER TABLE T DROP CONSTRAINT T_pkey';
my $one_birth = q{SELECT converge.unreplicate('T'); SELECT converge.replicate('T')};
my $parts = 'PARTITION BY LIST (k); CREATE TABLE T_1 PARTITION OF T FOR VALUES IN (1, 2);
	CREATE TABLE T_2 PARTITION OF T DEFAULT';
my @times = ('2030-01-01 10:00+00', '2030-01-01 11:00+00');
my %cases = (
	timed => { type => 'timestamptz', keys => \@times, erase => '"2030-01-01 11:00"' },
	caseless => { type => 'citext', keys => [qw(Ann Bob)], erase => '"aNN"' },
	padded => { type => 'char(5)', keys => [qw(a A)], erase => '"a"' },
	scaled => { type => 'numeric', keys => [qw(1.50 -1.50)], erase => '1.5' },
	period => { type => 'interval', keys => [ '1 day', '2 days' ], erase => '"24 hours"' },
	listed => { type => 'int[]', keys => [ '{1}', '{2}' ], erase => '{"k": [1]}' },
	relabeled => {
		type => 'mood',
		keys => [qw(good bad)],
		then => q{ALTER TYPE mood RENAME VALUE 'good' TO 'fine'},
		erase => '"fine"'
	},
	renamed => { then => 'ALTER TABLE T RENAME k TO id; ALTER TABLE T RENAME n TO k' },
	as_text => { then => 'ALTER TABLE T ALTER k TYPE text', erase => '"1"' },
	doubled => { then => 'ALTER TABLE T ALTER k TYPE int USING k * 2', erase => '2' },
	rekeyed => { first => $one_birth, then => "$rekey, ADD PRIMARY KEY (n)", erase => '2' },
	key_dropped => { then => "$rekey, ADD PRIMARY KEY (n), DROP k", erase => '2' },
	unkeyed => { first => $one_birth, then => $rekey, erase => '{"n": 2}' },
	updated => {
		then => 'UPDATE T SET k = 3 WHERE k = 1; UPDATE T SET k = 4 WHERE k = 3',
		erase => '4'
	},
	updated_and_converted => {
		then => 'UPDATE T SET k = 3 WHERE k = 1; ALTER TABLE T ALTER k TYPE int USING k * 2',
		erase => '6'
	},
	moved => { parts => $parts, then => 'UPDATE T SET k = 3 WHERE k = 1', erase => '3' },
	keyless => { key => '', then => 'UPDATE T SET k = 3 WHERE k = 1', erase => '{"k": "3"}' },
	keyless_timed =>
	  { key => '', type => 'timestamptz', keys => \@times, erase => '{"k": "2030-01-01 11:00"}' },
	keyless_moved =>
	  { key => '', parts => $parts, then => 'UPDATE T SET k = 3 WHERE k = 1', erase => '{"k": 3}' },
	keyed_later => { key => '', then => 'ALTER TABLE T ADD PRIMARY KEY (k)' },
	table_renamed => { meanwhile => 'ALTER TABLE T RENAME TO T_new' },
	renamed_apart => { meanwhile => 'ALTER TABLE T RENAME k TO id' },
	converted_apart => { meanwhile => 'ALTER TABLE T ALTER k TYPE int USING 3 - k' },
	keyless_apart => {
		key => '',
		meanwhile => 'UPDATE T SET k = 5 WHERE k = 1; DELETE FROM T',
		erase => '{"k": 1}'
	});
my @tables = sort keys %cases;
$_ = { type => 'int', key => 'PRIMARY KEY', keys => [ 1, 2 ], parts => '', erase => '1', %$_ }
  for values %cases;

# The statements that a function returns for the cases, with their tables in place of T.
sub for_all
{
	my ($sql) = @_;
	return join ';', map { ($sql->($cases{$_}) // '') =~ s/\bT(?=\b|_)/$_/gr } @tables;
}

$one->sql(
	for_all(
		sub {
			my %c = %{ $_[0] };
			"CREATE TABLE T (k $c{type} $c{key}, n int NOT NULL, street text) $c{parts};
			INSERT INTO T VALUES ('$c{keys}[0]', 2, 'Ann T .'), ('$c{keys}[1]', 1, 'Bob T .')";
		}));
$one->sql(for_all(sub { $_[0]{first} }));
apart(
	$g,
	map {
		my $n = $_;
		for_all(sub { "UPDATE T SET street = street || $n" })
	} 1,
	2);
$two->sql(for_all(sub { $_[0]{then} }));
$g->wait_converged;
$_->wait_for('SELECT count(*) FROM converge.loss_log WHERE key_tag = 0', '0') for $g->nodes;
my $bobs =
  q{SELECT count(*) FROM converge.losses WHERE kind = 'overwritten' AND lost::text ~ 'Bob'};
is($one->sql($bobs =~ s/Bob/Ann/r), scalar @tables, 'Ann has a loss in each table');

$g->pause;
my ($status, undef, $said) = $one->try(q{SET timezone = 'Europe/Berlin';}
	  . for_all(sub { "DELETE FROM T; SELECT converge.erase('T', '$_[0]{erase}')" }));
is("$status $said", '0 ', 'erase() has nothing to warn of');
$two->sql(for_all(sub { $_[0]{meanwhile} }));
$g->resume;
is(holders($g, "Ann $_ "), '', "$_: no node has her street") for @tables;
is($_->sql($bobs), scalar @tables, 'the losses of Bob stay on ' . $_->name) for $one, $two;
my $finding = q{SELECT subject FROM converge.diagnostics WHERE code = 'erasure_incomplete'};
is($_->sql($finding), '', 'nothing is reported as left on ' . $_->name) for $g->nodes;

# --- a former key that another row has taken ------------------------------------------------------
$one->sql(
	q{CREATE TABLE room (id int PRIMARY KEY, guest text); INSERT INTO room VALUES (1, 'Cyril');
	UPDATE room SET id = 2; INSERT INTO room VALUES (1, 'Doris')});
apart($g, map { "UPDATE room SET guest = guest || $_" } 1, 2);
$two->sql(q{DELETE FROM room; SELECT converge.erase('room', '2')});
is(holders($g, 'Cyril'), '', 'a row that has given up a key is erased');
like(holders($g, 'Doris'), qr/loss_log.*loss_log/, 'the row that has taken that key is not');

# --- duplicates -----------------------------------------------------------------------------------
my %ends = (
	deleted => 'DELETE FROM T',
	truncated => 'TRUNCATE T',
	united => q{SELECT converge.unite('T', key) FROM converge.quarantined_rows
		WHERE "table" = 'T'::regclass; DELETE FROM T});
for my $table (sort keys %ends)
{
	$one->sql("CREATE TABLE $table (id serial PRIMARY KEY, mail text UNIQUE)");
	apart($g, map { "INSERT INTO $table VALUES ($_, 'Eve $table'), (1$_, 'Fay $table')" } 1, 2);
	$two->sql($ends{$table} =~ s/\bT\b/$table/gr);
	$g->wait_converged;
	$one->sql("SELECT converge.erase('$table', '1')");
	is(holders($g, "Eve $table"), '', "a duplicate that another node has $table is erased too");
	like(holders($g, "Fay $table"), qr/loss_log/, "$table: that of another row is not");
}

$one->sql('CREATE TABLE signup (id int PRIMARY KEY, mail text UNIQUE, street text)');
apart($g, map { "INSERT INTO signup VALUES ($_, 'a', 'x$_'), (1$_, 'b', 'y$_')" } 1, 2);
like(
	($one->try(q{BEGIN; DELETE FROM signup; SELECT converge.erase('signup', '1'); COMMIT}))[2],
	qr/WARNING: .*duplicate.*\n.*Row \{"id": 2\}/,
	'erase() names a duplicate that will return');
$two->wait_for('SELECT sum(id) FROM signup', '14');
like(
	($two->try(q{SELECT converge.erase('signup', '11')}))[2],
	qr/WARNING: .*duplicate.*\n.*Row \{"id": 12\}/,
	'erase() names a duplicate that has returned');
$two->sql(q{DELETE FROM signup; INSERT INTO signup VALUES (3, 'a')});
is(($two->try(q{SELECT converge.erase('signup', '2')}))[2],
	'', 'a row that has taken the value later is no duplicate');

# --- late values ----------------------------------------------------------------------------------
$one->sql('CREATE TABLE late (mail citext PRIMARY KEY, street text)');
apart(
	$g,
	'ALTER TABLE late DROP street; ALTER TABLE late RENAME mail TO login',
	q{INSERT INTO late VALUES ('Gus', 'Gus Street')});
like(holders($g, 'Gus Street'), qr/loss_log.*loss_log/, 'a value for a dropped column is a loss');
$one->sql(q{DELETE FROM late; SELECT converge.erase('late', '"gus"')});
is(holders($g, 'Gus Street'), '', 'a value for a dropped column is erased');

# --- what cannot be found -------------------------------------------------------------------------
$one->sql(
	q{CREATE TABLE plan (id int PRIMARY KEY, name text); INSERT INTO plan VALUES (1, 'x');
	CREATE FUNCTION code(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT $1 + 1'});
apart($g, map { "UPDATE plan SET name = 'y$_'" } 1, 2);
$one->sql('ALTER TABLE plan ALTER id TYPE int USING code(id); DROP FUNCTION code');
like(
	($one->try(q{DELETE FROM plan; SELECT converge.erase('plan', '2')}))[2],
	qr/WARNING: .*may be left in 2 of the conflicts/,
	'erase() warns of records whose keys can no longer be converted');
ok($g->node('b')->happens($finding, 'table public.plan'), 'check() does so on the other node');
$one->fails_ok(
	q{SELECT converge.erase('keyless', '{"_converge": 1}')},
	'22023',
	qr/not replicated/,
	'our own column identifies no row');

done_testing();
