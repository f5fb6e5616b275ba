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
$chain->is_well_ok(qw(office leeds york hull));

done_testing();
