# A restored office gets only some halves of the moves that it has lost, and has each row once.
use strict;
use warnings;
use Branches;
use Test::More;

# "counted" has bare tombstones, "parted" moves between partitions, and in "sale" two versions
# meet in the primary key
my @tables = qw(sale counted parted);
my $columns = 'id int, shop int NOT NULL, cents int NOT NULL';
my $chain = Branches->new(
	qq{BEGIN;
	CREATE TABLE sale ($columns, PRIMARY KEY (id), UNIQUE (shop, id));
	CREATE TABLE line (id int, shop int, sale int, PRIMARY KEY (shop, id),
		FOREIGN KEY (shop, sale) REFERENCES sale (shop, id) ON UPDATE CASCADE ON DELETE CASCADE);
	CREATE TABLE counted ($columns, seen converge.counter DEFAULT 3, PRIMARY KEY (shop, id));
	CREATE TABLE parted ($columns, PRIMARY KEY (id, shop)) PARTITION BY LIST (shop);
	CREATE TABLE parted_7 PARTITION OF parted FOR VALUES IN (7);
	CREATE TABLE parted_rest PARTITION OF parted DEFAULT;
	CREATE TABLE archive (name text, id int, PRIMARY KEY (name, id));
	COMMIT});
my $office = $chain->node('office');
my $owner = $office->as_owner;
$owner->sql("SELECT converge.set_branch_access('$_', 'own', 'own', 'shop')") for @tables, 'line';
$owner->sql(q{SELECT converge.set_strategy('counted', 'cents', 'counter')});
my %shops = map { $_->[0] => $chain->open_branch(@$_) } [ leeds => 7 ], [ york => 8 ],
  [ hull => 9 ];

# Runs statements for each table, which they call "T".
sub for_all
{
	my ($node, @statements) = @_;
	for my $table (@tables)
	{
		$node->as_owner->sql(s/\bT\b/$table/gr) for @statements;
	}
	return;
}

sub places
{
	my ($node, $table) = @_;
	return $node->sql(
		"SELECT string_agg(id || '\@' || shop, ' ' ORDER BY id, shop) FROM $table
		WHERE id < 100");
}

sub open_losses
{
	my ($table) = @_;
	return $office->sql(
		"SELECT string_agg(concat(key ->> 'id', '\@', key ->> 'shop', ':', kind), ' '
			ORDER BY key -> 'id', key -> 'shop')
		FROM converge.losses WHERE \"table\" = '$table'::regclass AND NOT acknowledged");
}

sub bring_back
{
	my ($name) = @_;
	$shops{$name}->server->start;
	$office->wait_for("SELECT state = 'active' FROM converge.branches WHERE node_name = '$name'");
	return;
}

my $archival = q{WITH gone AS (DELETE FROM T WHERE id = %d RETURNING id)
	INSERT INTO archive SELECT 'T', id FROM gone};
for_all(
	$office,
	'INSERT INTO T SELECT i, CASE WHEN i IN (4, 5, 12) THEN 9 WHEN i IN (9, 10) THEN 0 ELSE 7 END,
		i FROM generate_series(1, 12) i',
	'INSERT INTO T SELECT i, i % 3 * 7, 0 FROM generate_series(1000, 6000) i');
$owner->sql('INSERT INTO line SELECT id, shop, id FROM sale WHERE id < 100');
$chain->sync;
$chain->back_up('office');

# hull closes with a sale that the backup lacks
for_all($shops{hull}, 'INSERT INTO T VALUES (13, 9, 13)');
$chain->sync;
$shops{hull}->server->stop;
for_all(
	$office,
	'UPDATE T SET shop = 0 WHERE id = 1',                        # only the delete comes back
	'UPDATE T SET shop = 8 WHERE id IN (2, 3, 4, 9, 10, 13)',    # both, or only the insert
	'UPDATE T SET shop = 7 WHERE id = 3',                        # there and back
	'UPDATE T SET shop = 8, id = 25 WHERE id = 5',
	sprintf($archival, 6),
	'DELETE FROM T WHERE id = 7',
	'UPDATE T SET shop = 8 WHERE id IN (8, 12)');
$chain->sync;
for_all($shops{york}, 'DELETE FROM T WHERE id IN (8, 12)', 'UPDATE T SET cents = 40 WHERE id = 4');
$shops{york}->as_owner->sql('INSERT INTO line VALUES (44, 8, 4)');
$chain->sync;
$shops{$_}->server->stop for qw(leeds york);
$chain->restore('office');
$office->sql('SELECT converge.reinitialize_branches()');

bring_back('leeds');
is( places($office, $_),
	'1@7 2@7 3@7 4@9 5@9 6@7 8@7 9@0 10@0 11@7 12@9',
	"$_: once a shop is active, the rows that it has lost to a move or an archival stand in"
) for @tables;
is($office->sql('SELECT sum(cents), min(seen::text) FROM counted WHERE id IN (1, 2, 6)'),
	'9|3', 'they have their counts');

# the office archives a row whose later version is still to come, and crashes
for_all($office, sprintf($archival, 10));
$office->server->stop('immediate');
$office->server->start;
bring_back($_) for qw(york hull);
$chain->sync;
my $places = '1@7 2@8 3@7 4@9 5@9 6@7 9@0 11@7 12@9';
for my $table (@tables)
{
	is(places($office, $table), "$places 13\@8", "$table: the office has each row once");
	is( join(' ', map { places($shops{$_}, $table) } qw(leeds york hull)),
		'1@7 3@7 6@7 11@7 2@8 13@8 4@9 5@9 12@9',
		"$table: and so have the shops");
	is( open_losses($table),
		'1@7:moved 4@8:moved 6@7:moved 8@7:moved 9@8:moved 10@8:moved 12@8:moved 25@8:moved',
		"$table: what was not completed is on record");
}
is($office->sql('SELECT count(*) FROM converge.quarantined_rows'), 0, 'no row stays quarantined');
is(places($office, 'line'), "$places 44\@8", 'the lines are with their sales, but for a new one');

$owner->sql(
	"SELECT command FROM converge.choices('$_') WHERE choice IN ('follow', 'repeat', 'delete')
	\\gexec") for 'line', @tables;
$chain->sync;
is($office->sql("SELECT string_agg(id || ':' || cents, ' ') FROM $_ WHERE id IN (4, 6, 12)"),
	'4:40', "$_: choices() has the values of the removed version, and the deletes to repeat")
  for @tables;
is($shops{hull}->sql('SELECT sale FROM line WHERE id = 44'), 4, 'the new line follows its sale');

# a further reinitialization finds nothing to mend
my $all = join ' ', map { places($office, $_) } @tables;
my $recorded = $office->sql('SELECT count(*) FROM converge.losses');
$office->sql('SELECT converge.reinitialize_branches()');
$chain->await_reinitialized;
is(join(' ', map { places($office, $_) } @tables), $all, 'a second hand-in changes no row');
is($office->sql('SELECT count(*) FROM converge.losses'), $recorded, 'and records nothing');

# the later version of a named shop displaces the one that the office has
$owner->sql('SELECT count(*) FROM converge.acknowledge()');
$chain->sync;
$chain->back_up('office');
for_all($office, 'UPDATE T SET shop = 8 WHERE id IN (9, 11)');
$chain->sync;
$all = join ' ', map { places($office, $_) } @tables, 'line';
$shops{leeds}->server->stop;
$chain->restore('office');
$office->sql(q{SELECT converge.recover_from('york')});
$office->wait_for(q{SELECT state = 'active' FROM converge.branches WHERE node_name = 'york'});
$office->wait_for('SELECT count(*) FROM sale WHERE shop = 8 AND id IN (9, 11)', 2);
is(join(' ', map { places($office, $_) } @tables, 'line'), $all, 'a named shop completes a move');
$shops{leeds}->server->start;
$chain->await_reinitialized;
is(join(' ', map { places($office, $_) } @tables, 'line'), $all, 'the other half changes nothing');
is( $office->sql(q{SELECT count(*) FROM converge.losses WHERE kind = 'moved' AND NOT acknowledged}),
	0, 'and nobody has to review such a move');

$office->sql(
	q{DELETE FROM sale WHERE id = 9; SELECT converge.erase('sale', '{"id": 9, "shop": 8}')});
ok( $office->happens(
		q{SELECT count(*) FROM converge.losses WHERE "table" = 'sale'::regclass
		AND lost @> '{"id": 9}'}, 0),
	'erase() reaches the records of the removed versions');

# --- moves and archivals that meet an erasure, an audit, TRUNCATE or a reused key ---
my @keyed = qw(till tallied);
$owner->sql(
	q{CREATE TABLE journal (id serial PRIMARY KEY, what text);
	CREATE TABLE till (shop int, no int, what text, n int DEFAULT 3, PRIMARY KEY (shop, no));
	CREATE TABLE tallied (LIKE till INCLUDING ALL);
	CREATE TABLE erased (shop int, no int, what text, PRIMARY KEY (shop, no));
	CREATE TABLE voided (LIKE erased INCLUDING ALL);
	CREATE TABLE logged (LIKE erased INCLUDING ALL);
	CREATE TABLE truncated (LIKE erased INCLUDING ALL);
	CREATE TABLE migrated (LIKE erased INCLUDING ALL);
	CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql
		AS 'BEGIN INSERT INTO journal (what) VALUES (OLD.what); RETURN NULL; END';
	CREATE TRIGGER audit AFTER DELETE ON voided FOR EACH ROW EXECUTE FUNCTION audit();
	SELECT converge.set_strategy('tallied', 'n', 'counter');
	SELECT converge.set_branch_access(t, 'own', 'own', 'shop')
	FROM unnest('{till,tallied,erased,voided,logged,truncated,migrated}'::regclass[]) t});
$chain->sync;
my ($leeds, $york) = @shops{qw(leeds york)};
$_->set('converge.tombstone_retention', '1h') for $office, $leeds, $york;

sub rows
{
	my ($node, $table) = @_;
	return $node->sql(
		"SELECT string_agg(concat(what, '\@', shop), ' ' ORDER BY what, shop) FROM $table");
}

sub losses_to_review
{
	my ($node, $table) = @_;
	return $node->sql(
		"SELECT string_agg(concat(kind, ':', lost ->> 'what', '/', kept ->> 'what'), ' '
			ORDER BY key -> 'no') FROM converge.losses
		WHERE \"table\" = '$table'::regclass AND NOT acknowledged AND key IS NOT NULL");
}

# Restores the office, and has york hand in before leeds.
sub recover
{
	my ($call) = @_;
	$chain->sync;
	$_->server->stop for $leeds, $york;
	$chain->restore('office');
	$york->server->start;
	$office->sql("SELECT converge.$call");
	$office->wait_for(q{SELECT count(*) FROM till WHERE shop = 8 AND no = 1 AND what = 'B'}, 0);
	$leeds->server->start;
	$chain->await_reinitialized;
	return;
}

# Swaps the rows with the number 1.  Moves rows 2 and 3 away, deletes 4, and reuses their keys.
sub change_places
{
	for my $table (@keyed)
	{
		$owner->sql(
			"UPDATE $table SET shop = 0 WHERE shop = 7 AND no IN (1, 2);
			UPDATE $table SET shop = 7 WHERE shop = 8 AND no = 1;
			UPDATE $table SET shop = 8 WHERE no = 3 OR no = 1 AND shop = 0;
			UPDATE $table SET shop = 8 WHERE no = 5;
			DELETE FROM $table WHERE no = 4");
	}
	$chain->sync;
	$leeds->sql(
		"INSERT INTO $_ VALUES (7, 2, 'x'), (7, 3, 'y'), (7, 4, 'z');
		DELETE FROM $_ WHERE no = 2; INSERT INTO $_ VALUES (7, 2, 'x')") for @keyed;
	return;
}

my $tills = q{VALUES (7, 1, 'A'), (8, 1, 'B'), (7, 2, 'C'), (7, 3, 'D'), (7, 4, 'E'), (7, 5, 'F')};
$owner->sql("INSERT INTO $_ $tills") for @keyed;
$leeds->sql("INSERT INTO $_ VALUES (7, 1, 'a'), (7, 2, 'b'), (7, 3, 'c')")
  for qw(voided logged truncated migrated);
$leeds->sql(q{INSERT INTO erased VALUES (7, 1, 'secret'), (7, 2, 'secret'), (7, 3, 'c')});
$chain->sync;
$chain->back_up('office');

change_places();
my $note = q{INSERT INTO journal (what) VALUES ('note')};
$owner->sql($_)
  for "BEGIN; $note; DELETE FROM erased WHERE no IN (1, 3); COMMIT",
  'UPDATE erased SET shop = 0; DELETE FROM erased',
  q{SELECT converge.erase('erased', '{"shop": 7, "no": 1}')},
  q{SELECT converge.erase('erased', '{"shop": 0, "no": 2}')},
  'DELETE FROM voided',
  "BEGIN; DELETE FROM logged WHERE no = 1; $note; DELETE FROM logged WHERE no = 2; $note;
	WITH gone AS (DELETE FROM logged RETURNING what) INSERT INTO journal (what) TABLE gone; COMMIT",
  'BEGIN; INSERT INTO journal (what) SELECT what FROM truncated; TRUNCATE truncated; COMMIT',
  'UPDATE migrated SET shop = 0 WHERE no = 1; DELETE FROM migrated WHERE shop = 0',
  'ALTER TABLE migrated ADD name text; UPDATE migrated SET name = what',
  'ALTER TABLE migrated DROP what';
recover(q{recover_from('leeds', 'york')});

is(rows($_, 'erased'), 'c@7', 'no erased row stands in on ' . $_->name) for $office, $leeds;
is($office->sql(q{SELECT count(*) FROM converge.losses l WHERE l::text ~ 'secret'}),
	0, 'no loss has the erased values');
is(rows($office, 'voided'), '', 'deletes that a trigger logs afterwards all stay');
is(rows($office, 'logged'), 'c@7', 'so do those that the application logs, but not an archival');
is(rows($office, 'truncated'), 'a@7 b@7 c@7', 'an archival with TRUNCATE is undone');
is( $office->sql(
		q{SELECT lost ->> 'what' FROM migrated JOIN converge.losses ON key ->> 'no' = no::text
		WHERE "table" = 'migrated'::regclass AND kind = 'column_dropped' AND name IS NULL}),
	'a',
	'the value that a lost migration has dropped from a stand-in is on record');
for my $table (@keyed)
{
	is(rows($office, $table), 'A@8 B@7 D@8 F@8 x@7 y@7 z@7', "$table: reused keys keep their rows");
	is(rows($leeds, $table), 'B@7 x@7 y@7 z@7', "$table: the shop has them too");
	is($office->sql("SELECT min(n), max(n) FROM $table"), '3|3', "$table: they have their counts");
	is(losses_to_review($office, $table),
		'moved:C/', "$table: only the displaced row needs a review");
	is(losses_to_review($leeds, $table), '', "$table: the shop has nothing to review");
}

# --- the same moves, and no shop is named ---
$owner->sql("DELETE FROM $_; INSERT INTO $_ $tills") for @keyed;
$owner->sql('SELECT count(*) FROM converge.acknowledge()');
$chain->sync;
$chain->back_up('office');
change_places();
recover('reinitialize_branches()');
for my $table (@keyed)
{
	is( rows($office, $table),
		'A@8 B@7 D@8 F@8 x@7 y@7 z@7',
		"$table: shops that are not named lose no row to a reused key");
	like(losses_to_review($office, $table), qr{moved:C/}, "$table: the displaced row is on record");
}
$chain->is_well_ok(qw(office leeds york hull));

done_testing();
