# A write belongs to the row that it saw: it does not reach a later row of the same key, and does
# not bring back a row whose key was changed.
use strict;
use warnings;
use Choices;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	one_server => 1,
	conf => "converge.tombstone_retention = '1h'");
my ($p, $q) = $g->nodes;
my $columns = 'login text PRIMARY KEY, name text, admin bool NOT NULL DEFAULT false';
my $merging = 'visits converge.counter DEFAULT 0, best converge.maxreg';
$g->migrate(<<"SQL");
CREATE TABLE outside ($columns, $merging);
CREATE TABLE inside ($columns, $merging);
CREATE TABLE plain ($columns);
CREATE TABLE eager ($columns);
CREATE TABLE strict ($columns);
CREATE TABLE post (id int PRIMARY KEY, login text REFERENCES plain ON UPDATE CASCADE);
CREATE TABLE job (id int, state text, note text, PRIMARY KEY (id, state)) PARTITION BY LIST (state);
CREATE TABLE job_open PARTITION OF job FOR VALUES IN ('open');
CREATE TABLE job_done PARTITION OF job DEFAULT;
CREATE TABLE event (state text, note text) PARTITION BY LIST (state);
CREATE TABLE event_open PARTITION OF event FOR VALUES IN ('open');
CREATE TABLE event_done PARTITION OF event DEFAULT;
SQL
$g->all(q{SELECT converge.move_state('inside', 'column')});
$p->sql(q{SELECT converge.set_table_options('eager', on_delete => 'update_wins')});
$g->wait_converged;
$p->sql(q{SELECT converge.set_table_options('strict', on_delete => 'delete_wins')});
my @tables = qw(outside inside plain eager strict post job event);

# Run pairs of a node and its statements while the nodes do not hear of each other.
sub apart
{
	my (@steps) = @_;
	$g->wait_converged;
	$_->sql('SELECT converge.acknowledge()') for $p, $q;
	$g->pause;
	while (my ($node, $sql) = splice @steps, 0, 2)
	{
		$node->sql($sql);
	}
	$g->resume;
	$g->converged_ok('after the partition', @tables);
	return;
}

# The statements for both places of the row states.
sub both
{
	my ($sql) = @_;
	return join ";\n", map { $sql =~ s/\bT\b/$_/gr } qw(outside inside);
}

sub losses
{
	my ($node, $table, $except) = @_;
	$except //= '';
	return $node->sql(
		"SELECT string_agg(DISTINCT concat(key ->> 'login', ' ', kind), ', ')
		FROM converge.losses WHERE \"table\" = '$table'::regclass AND NOT acknowledged
		AND key ->> 'login' IS DISTINCT FROM '$except'");
}

sub rows
{
	my ($table, $like) = @_;
	return $q->sql(
		"SELECT string_agg(concat_ws(' ', login, name, admin, to_jsonb(t) ->> 'visits'),
		', ' ORDER BY login) FROM $table t WHERE login LIKE '$like'");
}

# --- a key passes to another row ------------------------------------------------------------------
$p->sql(
	both(
		q{INSERT INTO T (login, name, visits, best) SELECT 'k' || i, 'old', 10, 9
		  FROM generate_series(1, 9) i})
	  . q{; INSERT INTO eager VALUES ('k1', 'old'), ('r1', 'old')});
$p->sql(both(q{DELETE FROM T WHERE login = 'k6'}));
my $late = 'UPDATE T SET admin = true, visits = visits + 5 WHERE login';
apart(
	$q => both("$late = 'k2'"),
	$p => both(
		q{DELETE FROM T WHERE login IN ('k1', 'k2', 'k3', 'k4', 'k7', 'k8');
		  INSERT INTO T (login, name, visits, best) SELECT 'k' || i, 'new', 1, 3
		  FROM unnest('{1, 2, 3, 4, 6}'::int[]) i;
		  COPY T (login, name) FROM STDIN;} . "\nk7\tnew\n\\.\n" . q{
		  INSERT INTO T (login, name) VALUES ('k8', 'new') ON CONFLICT DO NOTHING;
		  DELETE FROM T WHERE login = 'k3';
		  BEGIN; DELETE FROM T WHERE login = 'k5';
		  INSERT INTO T (login, name, visits) VALUES ('k5', 'saved', 10); COMMIT}),
	$p => q{DELETE FROM eager WHERE login = 'k1'; INSERT INTO eager VALUES ('k1', 'new');
		UPDATE eager SET login = 'r2' WHERE login = 'r1'},
	$q => both(
		"$late IN ('k1', 'k3', 'k5', 'k7', 'k8'); DELETE FROM T WHERE login = 'k4';
		 INSERT INTO T (login, name, visits) VALUES ('k6', 'new', 0);
		 UPDATE T SET visits = visits + 2 WHERE login = 'k6'"),
	$q => 'UPDATE eager SET admin = true');
for my $table (qw(outside inside))
{
	is(rows($table, 'k1'), 'k1 new f 1', "$table: a later update does not reach the new row");
	is(rows($table, 'k2'), 'k2 new f 1', 'nor does an earlier one');
	is(rows($table, 'k3'), '', 'it keeps no row alive');
	is(rows($table, 'k4'), 'k4 new f 1', 'a delete of the old row leaves the new one');
	is(rows($table, 'k5'), 'k5 saved t 15', 'a delete and insert in one transaction is one row');
	is(rows($table, 'k6'), 'k6 new f 3', 'inserts over one tombstone are merged');
	is( rows($table, 'k7') . ', ' . rows($table, 'k8'),
		'k7 new f 0, k8 new f 0',
		'COPY and upserts begin new rows too');
	is($q->sql("SELECT best::bigint FROM $table WHERE login = 'k1'"),
		'3', 'the new row inherits no CRDT value');
	is( losses($_, $table, 'k5'),
		join(', ', map { "k$_ deleted" } 1, 2, 3, 7, 8),
		'the updates of the old rows are losses on ' . $_->name) for $p, $q;
	is(join(' ', map { "$_->{choice} " . ($_->{subject} // '') } Choices::offered($p, $table)),
		'acknowledge ', 'no choice puts them into the new rows');
}
is(rows('eager', '%'), 'k1 new t, r1 old t, r2 old f', 'update_wins loses no write');
Choices::take($q, 'outside', 'restore', '{"login": "k3"}');
is(rows('outside', 'k3'), 'k3 old t 15', 'the writer can restore its row where the key is free');

# a transaction that has deleted other rows, and began before the delete
$p->sql(q{INSERT INTO plain SELECT 'k' || i, 'old' FROM generate_series(1, 4) i});
$g->wait_converged;
$g->pause;
my $session = $p->server->background_psql($p->dbname);
$session->query_safe(q{BEGIN; DELETE FROM plain WHERE login = 'k2'});
$p->sql(q{DELETE FROM plain WHERE login = 'k1'});
$session->query_safe(
	q{DELETE FROM plain WHERE login = 'k3'; INSERT INTO plain VALUES ('k1', 'new'); COMMIT});
$session->quit;
$q->sql(q{UPDATE plain SET admin = true WHERE login = 'k1'});
$g->resume;
$g->wait_converged;
is(rows('plain', 'k1'), 'k1 new f', 'the delete of a concurrent transaction is not its own');

apart(
	$p => q{DELETE FROM plain WHERE login = 'k4'; INSERT INTO plain VALUES ('k4', 'of a')},
	$q => q{DELETE FROM plain WHERE login = 'k4'; INSERT INTO plain VALUES ('k4', 'of b')},
	$p => q{INSERT INTO plain VALUES ('k5', 'first'); DELETE FROM plain WHERE login = 'k5';
		INSERT INTO plain VALUES ('k5', 'second')},
	$q => q{INSERT INTO plain VALUES ('k5', 'of b')});
is( rows('plain', 'k4') . ', ' . rows('plain', 'k5'),
	'k4 of b f, k5 second f',
	'of rows that follow different deletes, that of the later delete stays');
like(losses($_, 'plain'), qr/k4 replaced.*k5 replaced/, 'the others are losses on ' . $_->name)
  for $p, $q;

# --- a row gets another key -----------------------------------------------------------------------
my @renamed = qw(outside inside plain strict);

sub each_table
{
	my ($sql) = @_;
	return join ";\n", map { $sql =~ s/\bT\b/$_/gr } @renamed;
}
$p->sql(
	each_table(q{INSERT INTO T (login, name) SELECT 'r' || i, 'old' FROM generate_series(1, 7) i})
	  . q{; INSERT INTO job VALUES (1, 'open'); INSERT INTO event VALUES ('open')});
apart(
	$p => each_table(
		q{UPDATE T SET login = 's' || substr(login, 2) WHERE login BETWEEN 'r1' AND 'r5';
		  BEGIN; UPDATE T SET login = 's6' WHERE login = 'r6';
		  INSERT INTO T (login, name) VALUES ('r6', 'new'); COMMIT;
		  INSERT INTO T (login, name) VALUES ('r8', 'of a');
		  UPDATE T SET login = 's8' WHERE login = 'r8'}),
	$p => q{UPDATE plain SET login = 's7' WHERE login = 'r7';
		UPDATE job SET state = 'done'; UPDATE event SET state = 'done'},
	$q => each_table(
		q{UPDATE T SET admin = true WHERE login IN ('r1', 'r6'); DELETE FROM T WHERE login = 'r2';
		  UPDATE T SET login = 's3' WHERE login = 'r3';
		  UPDATE T SET login = 't4' WHERE login = 'r4';
		  INSERT INTO T (login, name) VALUES ('r8', 'of b')}),
	$q => both(q{UPDATE T SET visits = visits + 5 WHERE login = 'r1'}),
	$q => q{BEGIN; DELETE FROM plain WHERE login = 'r5';
		INSERT INTO plain VALUES ('r5', 'saved'); COMMIT;
		INSERT INTO post VALUES (1, 'r7');
		UPDATE job SET note = 'late'; UPDATE event SET note = 'late'});
for my $table (@renamed)
{
	my $visits = $table =~ /side/ ? ' 0' : '';
	is(rows($table, 'r1') . rows($table, 'r5'), '', "$table: no write brings the old row back");
	is(rows($table, 'r6'), "r6 new f$visits", 'nor reaches the row that has taken its key');
	is(rows($table, 'r8'), "r8 of b f$visits", 'a later insert of the old key is a row of its own')
	  if $table ne 'strict';
	like(
		losses($_, $table),
		qr/r1 moved, r2 moved, r4 moved/,
		'the same change of a key is no loss, and the others are, on ' . $_->name) for $p, $q;
	Choices::take($p, $table, 'repeat', '{"login": "r1"}');
	Choices::take($p, $table, 'delete', '{"login": "r2"}');
	is(scalar Choices::commands($p, $table, 'delete', '{"login": "r4"}'),
		2, 'either of two new keys can be deleted');
}
is(scalar Choices::commands($p, 'plain', 'delete', '{"login": "r5"}'),
	0, 'a delete and insert in one transaction is not repeated as a delete');
Choices::take($p, 'plain', 'repeat', '{"login": "r5"}');
Choices::take($p, 'post', 'follow');
Choices::take($p, 'job', 'repeat');
$g->converged_ok('after the repairs', @tables);
is(rows('outside', 's1') . rows('outside', 's2'), 's1 old t 5', 'the choices repeat the writes');
is(rows('plain', 's5'), 's5 saved f', 'also that one');
is($q->sql('SELECT login FROM post'), 's7', 'an orphan follows its parent');
is($q->sql('SELECT * FROM job'), '1|done|late', 'a move to another partition changes the key');
is($q->sql('SELECT state FROM event'), 'done', 'a row without a key is not doubled by one');
is( $p->sql(q{SELECT kind, lost ->> 'note' FROM converge.losses WHERE "table" = 'event'::regclass}),
	'moved|late', 'and its write is a loss');
$p->fails_ok(q{SELECT converge.restore('plain', '{"login": "r1"}')},
	'55000', qr/has moved/, 'a renamed row cannot be restored');

done_testing();
