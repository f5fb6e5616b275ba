# A branch is sent no value that it could not have read with a query.  Each such value has a marker.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{BEGIN;
	CREATE TABLE sale (id int PRIMARY KEY, shop int NOT NULL, note text, code text UNIQUE);
	CREATE TABLE line (id int PRIMARY KEY, shop int NOT NULL, note text,
		_converge converge.row_state);
	CREATE TABLE trail (note text);
	CREATE TABLE stock (id int PRIMARY KEY, n int, note text, hits converge.pncounter);
	CREATE TABLE article (id int PRIMARY KEY, name text, cost text);
	CREATE TABLE setting (value text PRIMARY KEY); INSERT INTO setting VALUES ('HID7SETTING');
	CREATE TABLE payout (id int PRIMARY KEY); INSERT INTO payout VALUES (1);
	CREATE FUNCTION account() RETURNS text STABLE LANGUAGE sql AS 'TABLE public.setting';
	SELECT converge.set_strategy('stock', 'n', 'counter');
	SELECT converge.set_strategy('stock', 'note', 'siblings');
	SELECT converge.set_branch_access(t, 'own', 'own', 'shop')
	FROM unnest('{sale,line}'::regclass[]) t;
	SELECT converge.set_branch_access(t, 'all', 'all', deletes => true)
	FROM unnest('{trail,stock}'::regclass[]) t; COMMIT});
my $office = $chain->node('office');
my $owner = $office->as_owner;
my @shops = qw(leeds york);

sub none_has
{
	my ($marker, $name, @nodes) = @_;
	my $hex = unpack 'H*', $marker;
	my @found = grep { $chain->has_in_files($_, $marker) || $chain->has_in_files($_, $hex) }
	  @nodes ? @nodes : @shops;
	return is("@found", '', $name);
}

sub agree
{
	my ($query, $expected, $name) = @_;
	$chain->sync;
	return is(join(' ', map { $chain->node($_)->sql($query) } 'office', @shops),
		join(' ', ($expected) x (1 + @shops)), $name);
}

$owner->sql('ALTER TABLE payout ADD early text NOT NULL DEFAULT account()');
$owner->sql(
	q{INSERT INTO stock VALUES (1, 5, 'HID7EARLY', 5),
	(2, 5, 'HID7EARLY', NULL)});
$owner->sql('DELETE FROM stock');
my $leeds = $chain->open_branch(leeds => 7);
my $york = $chain->open_branch(york => 8);
none_has('HID7EARLY', 'a shop that joins gets tombstones without values');

$leeds->as_owner->sql(q{INSERT INTO stock VALUES (1, 2, 'new', 2)});
agree('SELECT n, hits::int8 FROM stock', '2|2', 'a row over such a tombstone counts from nothing');

# versions that never commit
for my $table (qw(sale line))
{
	$owner->sql("INSERT INTO $table (id, shop, note) VALUES (1, 7, 'a'), (2, 7, 'b'), (3, 7, 'c')");
	$owner->sql(
		"BEGIN; INSERT INTO $table (id, shop, note) VALUES (4, 7, 'HID7DRAFT'), (5, 7, 'HID7DRAFT');
		UPDATE $table SET note = 'HID7DRAFT' WHERE id < 3;
		UPDATE $table SET note = 'x' WHERE id IN (1, 4);
		DELETE FROM $table WHERE id IN (2, 5); UPDATE $table SET note = 'y' WHERE id = 3;
		INSERT INTO $table (id, shop, note) VALUES (6, 7, 'MOVED7ROW');
		UPDATE $table SET shop = 8 WHERE id = 6;
		COMMIT");
	$chain->sync;
	is($leeds->sql("SELECT string_agg(id || note, ' ' ORDER BY id) FROM $table"),
		'1x 3y 4x', "a shop gets the committed versions in $table");
}
none_has('MOVED7ROW', 'but no row that was only passing through', 'leeds');
$york->as_owner->sql(
	q{BEGIN; INSERT INTO trail VALUES ('DRAFT7OF7YORK'), ('DRAFT7OF7YORK');
	UPDATE trail SET note = 'kept' WHERE ctid = (SELECT min(ctid) FROM trail);
	DELETE FROM trail WHERE note <> 'kept'; UPDATE stock SET n = n + 1, note = 'DRAFT7OF7YORK';
	UPDATE stock SET n = n + 1, note = 'newer', hits = hits + 1; COMMIT});
agree('SELECT n, hits::int8, (SELECT string_agg(note, $$ $$) FROM trail) FROM stock',
	'4|3|kept', 'counters and keyless rows arrive');
none_has('DRAFT7OF7YORK', 'without the drafts of another shop', 'leeds');
$owner->sql(
	q{BEGIN; INSERT INTO trail SELECT 'HID7DRAFT' || i FROM generate_series(1, 30000) i;
	UPDATE trail SET note = 'bulk' WHERE note <> 'kept'; COMMIT});
agree('SELECT count(*) FROM trail WHERE note = $$bulk$$', 30000, 'so does a large transaction');
$owner->sql(
	q{BEGIN; INSERT INTO trail VALUES ('HID7DRAFT'); TRUNCATE trail;
	INSERT INTO trail VALUES ('kept'); COMMIT});
agree('SELECT note FROM trail', 'kept', 'and a reload');
none_has('HID7DRAFT', 'no shop has a version that never committed');
is($leeds->sql('SELECT count(*) FROM converge.conflicts'), 0, 'none of that was a conflict');

# a row outlives a delete of which its shop gets only the bare state
$owner->sql(q{INSERT INTO stock VALUES (3, 10, 'old', NULL)});
$chain->sync;
$leeds->pause('office');
$office->pause('leeds');
$owner->sql(
	'BEGIN; UPDATE stock SET n = n + 5 WHERE id = 3; DELETE FROM stock WHERE id = 3; COMMIT');
$leeds->as_owner->sql('UPDATE stock SET n = n + 1 WHERE id = 3');
$leeds->resume('office');
$office->resume('leeds');
agree('SELECT n FROM stock WHERE id = 3', 16, 'a row that comes back is the same everywhere');

# the past of what is opened later
$york->pause('office');
$owner->sql($_) for q{INSERT INTO article VALUES (1, 'tea', 'HID7COST'), (2, 'HID7ROW', NULL),
	(3, 'HID7NAME', NULL)},
  'DELETE FROM article WHERE id = 2', 'ALTER TABLE article DROP cost',
  q{BEGIN; UPDATE article SET name = 'HID7NAME' WHERE id = 1; ALTER TABLE article ADD more text;
	UPDATE article SET name = 'n' || id;
	SELECT converge.set_branch_access('article', 'all'); COMMIT},
  q{INSERT INTO sale VALUES (10, 9, 'HID7VALUE'), (11, 9, 'HID7VALUE')},
  q{DELETE FROM sale WHERE id = 10; UPDATE sale SET note = 'z' WHERE id = 11},
  q{INSERT INTO line VALUES (10, 5, 'HID7SPLIT')}, 'DELETE FROM line WHERE id = 10',
  q{SELECT converge.set_branch_access('line', 'all', 'own', 'shop')};
$office->sql(q{SELECT converge.add_branch('york', '{8,9}')});
$york->resume('office');
agree(q{SELECT string_agg(name, ' ' ORDER BY id) FROM article}, 'n1 n3', 'an opened table arrives');
agree('SELECT count(*) FROM line', 4, 'so does one that is opened further');
is($york->sql('SELECT note FROM sale WHERE shop = 9'), 'z', 'and the rows of a new value');
none_has($_, "no shop has $_") for qw(HID7COST HID7ROW HID7NAME HID7VALUE HID7SPLIT);

# A migration that creates, opens and fills a table brings its rows.  A view that calls an immutable
# function is not refreshed after the copy, so it shows what a shop had during the migration.
my %swaps = (
	opened_first => 'CREATE TABLE @ (id int PRIMARY KEY, note text); OPEN; FILL',
	filled_first => 'CREATE TABLE @ (id int PRIMARY KEY, note text); FILL; OPEN',
	selected => q{CREATE TABLE @ AS SELECT 1 AS id, 'HID7FRESH' AS note, 'HID7FRESH' AS more;
		ALTER TABLE @ ADD PRIMARY KEY (id), DROP more; UPDATE @ SET note = 'new'; OPEN});
for my $table (sort keys %swaps)
{
	my $sql = $swaps{$table};
	$sql =~ s/OPEN/SELECT converge.set_branch_access('\@', 'all')/;
	$sql =~ s/FILL/INSERT INTO \@ VALUES (1, 'HID7FRESH'), (2, 'HID7FRESH');
		DELETE FROM \@ WHERE id = 2; UPDATE \@ SET note = 'new'/;
	$sql =~ s/\@/$table/g;
	$owner->sql(
		"BEGIN; $sql; CREATE FUNCTION ${table}_note() RETURNS text IMMUTABLE LANGUAGE sql
			AS 'SELECT note FROM public.$table';
		CREATE MATERIALIZED VIEW ${table}_then AS SELECT ${table}_note(); COMMIT");
	agree("TABLE ${table}_then", 'new', "shops run the migration of $table with its rows");
}
none_has('HID7FRESH', 'but without their drafts');

# a table is opened while others write to it
$owner->sql(
	q{CREATE TABLE job (id int PRIMARY KEY, step text, body text);
	INSERT INTO job SELECT 1, '', string_agg(md5(i::text), '') FROM generate_series(1, 6000) i;
	CREATE MATERIALIZED VIEW jobs AS SELECT count(*) FROM job;
	CREATE MATERIALIZED VIEW more_jobs AS TABLE jobs});
$chain->sync;
$york->pause('office');
my $lsn = $office->sql('SELECT pg_current_wal_lsn()');
my ($job, $opener) = map { $office->server->background_psql($office->dbname) } 1, 2;
$_->query_safe('SET ROLE ' . $owner->sql('SELECT current_user')) for $job, $opener;
$job->query_safe(
	q{BEGIN; DO $$ BEGIN FOR i IN 1..200 LOOP UPDATE job SET step = 'HID7STEP' || i; END LOOP;
	END $$; CREATE TABLE report (id int PRIMARY KEY); UPDATE job SET step = 'done'});
$opener->query_safe(
	q{BEGIN; SET lock_timeout = '10s'; SELECT converge.set_branch_access('job', 'all')});
$owner->runs_ok(q{SET lock_timeout = '10s'; INSERT INTO job VALUES (2, 'HID7MEANWHILE')},
	'opening a table stops none of its writers');
$owner->sql('DELETE FROM job WHERE id = 2');
$_->query_safe('COMMIT') for $opener, $job;
$_->quit for $opener, $job;
cmp_ok($office->sql("SELECT pg_current_wal_lsn() - '$lsn'"),
	'<', 5e6, 'a large row of a closed table is not logged with each update');
$york->resume('office');
agree('SELECT step, length(body) FROM job', 'done|192000', 'shops get the write of the long job');
none_has($_, "but not $_") for qw(HID7STEP HID7MEANWHILE);
agree('TABLE more_jobs', 1, 'views are computed again after the copy');

# defaults of hidden tables, before and after a shop has joined
my $full = $chain->open_full_shop('full');
$owner->sql('ALTER TABLE payout ADD late text NOT NULL DEFAULT account()');
$chain->sync;
is($full->sql('TABLE payout'), '1|HID7SETTING|HID7SETTING', 'a full shop gets a computed default');
none_has('HID7SETTING', 'a branch does not');

# a full shop becomes a branch
$owner->sql(
	q{CREATE MATERIALIZED VIEW takings AS SELECT shop, count(*) FROM sale GROUP BY 1;
	CREATE MATERIALIZED VIEW shops AS SELECT count(*) FROM takings;
	CREATE MATERIALIZED VIEW ratio AS SELECT 1 / count(*) FROM payout});
$chain->sync;
$office->sql(q{SELECT converge.add_branch('full', '{7}')});
$chain->list_shops(full => 'branch');
$chain->await_reinitialized;
is($full->sql('TABLE takings; TABLE shops'), "7|3\n1", 'its views show only its own figures');
is($full->sql(q{SELECT relispopulated FROM pg_class WHERE relname = 'ratio'}),
	'f', 'one that needs other rows is empty');
$chain->is_well_ok(qw(office leeds york));

done_testing();
