# A label of an enum is renamed, a composite type gets another attribute: on one
# node after the other, while both write.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0, exclude => [qw(former)]);
my ($a, $b) = $g->nodes;
my @tables = qw(e c k);

$g->all(
	"CREATE TYPE mood AS ENUM ('sad', 'ok', 'happy');
	CREATE TYPE address AS (street text, city text)"
);
$g->all(
	'CREATE TABLE e (id int PRIMARY KEY, m mood, v text);
	CREATE TABLE c (id int PRIMARY KEY, a address); CREATE TABLE k (m mood PRIMARY KEY, v text)'
);
$g->replicate(@tables);
$a->sql(
	"INSERT INTO e SELECT i, 'ok' FROM generate_series(1, 3) i;
	INSERT INTO k VALUES ('sad'), ('ok')"
);
$a->sql(q{INSERT INTO c SELECT i, '("a, ""b""\\\\)",x)' FROM generate_series(1, 3) i});
$g->converged_ok('before the migration', @tables);

my $migration =
	"ALTER TYPE mood RENAME VALUE 'ok' TO 'fine'; "
  . "ALTER TYPE address ADD ATTRIBUTE zip text, ADD ATTRIBUTE land text";
$a->sql($migration);
$b->sql(
	"UPDATE e SET m = 'ok', v = 'b' WHERE id = 1; INSERT INTO e VALUES (11, 'ok');
	UPDATE k SET v = 'b' WHERE m = 'ok'"
);
$b->sql(
	q{UPDATE c SET a.city = '(",")' WHERE id = 1; INSERT INTO c VALUES (11, '(s,)'), (12, NULL)});
ok( $a->wait_for('SELECT count(*) FROM c WHERE id = 12', '1'),
	'the node that was migrated first takes what the other writes');
is($a->sql("SELECT count(*) FROM e WHERE m = 'fine'"), '4', 'a renamed label is followed');
is($a->sql('SELECT v FROM k WHERE m = $$fine$$'), 'b', 'a renamed label is followed in a key');
$b->sql($migration);
$a->sql(q{UPDATE c SET a.zip = '1' WHERE id = 2; UPDATE e SET m = 'sad' WHERE id = 2});
$g->converged_ok('after the migration', @tables);
is( $_->sql('SELECT id, a FROM c ORDER BY id'),
	qq{1|("a, ""b""\\\\)","("","")",,)\n2|("a, ""b""\\\\)",x,1,)\n3|("a, ""b""\\\\)",x,,)\n}
	  . qq{11|(s,,,)\n12|},
	'attributes are what they were, on ' . $_->name) for $a, $b;
is($a->sql('SELECT count(*) FROM converge.quarantine'), '0', 'no row was quarantined');

# --- rows are deleted under a name that the other node does not know yet --------------------------
$g->all(<<'SQL');
CREATE TYPE size AS ENUM ('s', 'm');
CREATE TABLE former ();
CREATE TABLE labelled (k size, id int, v text, PRIMARY KEY (k, id));
CREATE TABLE parted (LIKE labelled INCLUDING ALL) PARTITION BY HASH (id);
CREATE TABLE parted_0 PARTITION OF parted FOR VALUES WITH (MODULUS 1, REMAINDER 0);
CREATE TABLE apart (LIKE labelled INCLUDING ALL);
CREATE TABLE named (k regclass, id int, v text, PRIMARY KEY (k, id));
SELECT converge.replicate('apart', state => 'outside');
SQL
$g->replicate(qw(labelled parted named));
my %names =
  ((map { $_ => [qw(s small)] } qw(labelled parted apart)), named => [qw(former present)]);
$a->sql("INSERT INTO $_ SELECT '$names{$_}[0]', i, 'first' FROM generate_series(1, 1200) i")
  for keys %names;
$a->wait_for("SELECT converge.wait_for_sync('1s')", 't');
$g->all("ALTER SYSTEM SET converge.tombstone_retention = '1h'");
$_->server->restart for $a, $b;
$migration = "ALTER TYPE size RENAME VALUE 's' TO 'small'; ALTER TABLE former RENAME TO present";
$a->sql($migration);
$g->pause;
$a->sql(
	"UPDATE $_ SET v = 'second' WHERE id IN (3, 4); DELETE FROM $_ WHERE id NOT IN (4, 5);
	INSERT INTO $_ VALUES ('$names{$_}[1]', 6, 'again')"
) for keys %names;
$b->sql("UPDATE $_ SET v = 'meanwhile' WHERE id = 1; DELETE FROM $_ WHERE id = 2")
  for qw(labelled parted apart);
$g->resume;
ok( $a->wait_for("SELECT converge.wait_for_sync('1s')", 't'),
	'the node that is not migrated takes deletes under the new name');
$b->sql($migration);

for my $table (sort keys %names)
{
	my $left = ($table eq 'named' ? '' : '1 meanwhile, ') . '4 second, 5 first, 6 again';
	ok( $_->wait_for(
			"SELECT string_agg(id || ' ' || v, ', ' ORDER BY id)
			FROM (TABLE $table ORDER BY id LIMIT 9) t",
			$left),
		"the deletes take effect with the migration, in $table on " . $_->name) for $a, $b;
	is($a->sql("SELECT count(*) FROM converge.compare('$table', 'b')"),
		'0', 'deletes under a new label leave no difference');
}
$g->all('ALTER SYSTEM RESET converge.tombstone_retention; SELECT pg_reload_conf()');

# --- the nodes have the attributes of a type in different orders ----------------------------------
$g->all(
	'CREATE TYPE place AS (street text); CREATE TABLE p (id int PRIMARY KEY, v place, vs place[])');
$g->replicate('p');
$a->sql('ALTER TYPE place ADD ATTRIBUTE city text; ALTER TYPE place ADD ATTRIBUTE zip text');
$b->sql('ALTER TYPE place ADD ATTRIBUTE zip text; ALTER TYPE place ADD ATTRIBUTE city text');
$a->sql(
	q{INSERT INTO p VALUES (1, ROW('s', 'c, "x"', 'z'), ARRAY[ROW('s', NULL, 'z')::place, NULL]),
	(2, NULL, NULL)}
);
$b->wait_synced;
is($b->sql('SELECT (v).city, (v).zip, (vs[1]).zip FROM p WHERE id = 1'),
	'c, "x"|z|z', 'each value is in its attribute');
is($a->sql(q{SELECT count(*) FROM converge.compare('p', 'b')}),
	'0', 'another order of attributes is no difference');
$b->sql(
	'SET converge.always_capture = off; SET session_replication_role = replica;
	UPDATE p SET v.zip = 4 WHERE id = 1'
);
is( $a->sql(q{SELECT kind, key FROM converge.compare('p', 'b')}),
	'content|{"id": 1}',
	'another value of an attribute is a difference');

# --- a session goes on writing after the attributes have changed ----------------------------------
my @changes = (
	[ 'TYPE %s AS (x int)', '(1)', 'ALTER TYPE %s ADD ATTRIBUTE y int' ],
	[ 'TABLE %s (x int PRIMARY KEY)', '(1)', 'ALTER TABLE %s ADD y int' ],
	[ 'TYPE %s AS (w doomed, x int, y int)', '(0,1,)', 'DROP DOMAIN doomed CASCADE' ]);
$g->all('CREATE DOMAIN doomed AS int');
for my $i (0 .. $#changes)
{
	my ($create, $old, $alter) = map { s/%s/pair$i/r } @{ $changes[$i] };
	$g->all("CREATE $create; CREATE TABLE pairs$i (id int PRIMARY KEY, v pair$i, vs pair$i\[])");
	$g->replicate("pairs$i");
	$g->pause;
	$a->sql(
		"INSERT INTO pairs$i VALUES (1, '$old'); $alter;
		INSERT INTO pairs$i VALUES (2, '(1,2)', ARRAY['(3,4)'::pair$i])");
	$b->sql($alter);
	$g->resume;
	$a->wait_synced;
	is($b->sql("SELECT (v).x, (v).y, vs[1] FROM pairs$i ORDER BY id"),
		"1||\n1|2|(3,4)", "all attributes arrive after $alter");
}

# --- several casts in a row are not the same as one -----------------------------------------------
$g->all('CREATE TABLE cast_on (id int PRIMARY KEY, twice bool, through numeric, back numeric)');
$g->replicate('cast_on');
$g->pause;
$b->sql('INSERT INTO cast_on VALUES (1, false, 2.6, 2.6)');
$g->all(
	'ALTER TABLE cast_on ALTER twice TYPE int USING twice::int,
		ALTER through TYPE text USING through::int, ALTER back TYPE numeric USING back::int;
	ALTER TABLE cast_on ALTER twice TYPE text');
$g->resume;
$g->converged_ok('a row that was written before several casts', 'cast_on');
is($a->sql('SELECT twice, through, back FROM cast_on'),
	'0|3|3', 'a late row has gone through each of several casts');

# --- a column that merges is renamed between the end of a row and its next beginning --------------
$g->all(
	q{CREATE TABLE reborn (id int PRIMARY KEY, d converge.document DEFAULT '',
	n converge.pncounter DEFAULT 0, j jsonb)}
);
$g->replicate('reborn');
$a->sql(q{SELECT converge.set_strategy('reborn', 'j', 'jsonb_merge')});
$a->sql(q{INSERT INTO reborn VALUES (1, 'old', 5, '{"old": 1}')});
$g->converged_ok('a row with values that merge', 'reborn');
$g->pause;
$b->sql(q{INSERT INTO reborn VALUES (2, 'old', 5, '{"old": 1}'); DELETE FROM reborn});
$g->all(join '; ', map { "ALTER TABLE reborn RENAME $_ TO ${_}2" } qw(d n j));
$b->sql(q{INSERT INTO reborn (id, d2, n2, j2) VALUES (1, 'new', 1, '{"new": 1}')});
$a->write_after($b);
$a->sql(q{INSERT INTO reborn (id, d2, n2) VALUES (2, 'new', 1)});
$g->resume;
$g->converged_ok('rows are inserted again, with and without knowing of the delete', 'reborn');
is($a->sql('SELECT id, d2::text, n2::bigint FROM reborn ORDER BY id'),
	"1|new|1\n2|new|1", 'reinserted rows have nothing of the deleted ones');
is($a->sql('SELECT j2 FROM reborn WHERE id = 1'),
	'{"new": 1}', 'a reinserted document that merges by its paths has nothing of the deleted one');

# --- a table is given up while a change waits for its lock ----------------------------------------
{
	my $session = $b->server->background_psql('postgres');
	$session->query_safe(q{BEGIN; SELECT converge.unreplicate('reborn')});
	$a->sql('INSERT INTO reborn (id) VALUES (3); INSERT INTO cast_on (id) VALUES (3)');
	ok( $b->wait_for(
			q{SELECT count(*) FROM pg_locks WHERE relation = 'reborn'::regclass AND NOT granted}, 1
		),
		'a change waits for unreplicate()');
	$session->query_safe('COMMIT');
	$session->quit;
	$g->converged_ok('a change of a table that was given up is passed over', 'cast_on');
}

# --- for a while there is a member that has not said what it runs ---------------------------------
$a->set('converge.peers', 'b=' . $b->conninfo . ', later=' . $b->conninfo . '_later');
ok($a->wait_unanswered('later'), 'there is a new member');
my $session = $a->server->background_psql('postgres');
$session->query_safe(q{SELECT converge.digest('e')});
$g->set_peers('a', 'b');
ok($a->wait_for(q{SELECT count(*) FROM converge.stat_peers}, 1), 'the silent member leaves');
is($session->query(q{SELECT count(*) FROM converge.compare('e', 'b')}),
	'0', 'a session from the time of the silent member describes types as the others do');
$session->quit;

done_testing();
