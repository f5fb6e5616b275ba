# A branch copies a table again when its terms for the table change, and keeps its own writes.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE price (item text PRIMARY KEY, cents int);
	CREATE TABLE stock (id int, shop int, n int, item text REFERENCES price ON DELETE CASCADE,
		PRIMARY KEY (id, shop)) PARTITION BY RANGE (id);
	CREATE TABLE stock_low PARTITION OF stock FOR VALUES FROM (0) TO (100);
	CREATE TABLE stock_high PARTITION OF stock DEFAULT;
	CREATE TABLE remark (body text);
	INSERT INTO price VALUES ('tea', 1), ('jam', 2);
	INSERT INTO stock SELECT i * 50, s, 1, 'tea'
		FROM generate_series(1, 3) i, generate_series(7, 9) s;
	INSERT INTO remark VALUES ('same'), ('same')});
my ($office, $leeds) = ($chain->node('office'), $chain->open_branch(leeds => 7));

# An absent member keeps tombstones from being removed.
$chain->open_branch(york => 8)->server->stop;

sub access
{
	my ($arguments) = @_;
	return $office->as_owner->sql("SELECT converge.set_branch_access($arguments)");
}
sub shops { return $leeds->sql('SELECT shop, count(*) FROM stock GROUP BY 1 ORDER BY 1') }

sub copies
{
	return
	  scalar(() =
		  PostgreSQL::Test::Utils::slurp_file($leeds->server->logfile) =~ /Reason: changed terms/g);
}

is($leeds->sql('SELECT count(*) FROM price'), 0, 'a table without access is empty');
is(copies(), 0, 'a join needs no second copy');

access(q{'price', read => 'all'});
access(q{'remark', read => 'all'});
access(q{'stock', read => 'own', write => 'own', by => 'shop'});
$chain->sync;
is($leeds->sql('SELECT count(*) FROM price'), 2, 'wait_for_sync() waits for the rows');
is($leeds->sql('SELECT count(*) FROM remark'), 2, 'also in a table without a key');
is(shops(), '7|3', 'a split table gets the own rows');
is( $leeds->sql('SELECT state, reason FROM converge.stat_resync'),
	'done|changed terms',
	'the copy is shown');

access(q{'stock', read => 'all', write => 'own', by => 'shop'});
access(q{'remark', read => 'all', write => 'all'});
$chain->sync;
is(shops(), "7|3\n8|3\n9|3", 'more access brings the other rows');
is($leeds->sql('SELECT count(*) FROM remark'), 2, 'rows without a key are not doubled');

# Less access, while a transaction that has written before the mark is still open.
$office->sql('DELETE FROM stock WHERE id = 50 AND shop = 8');
$chain->sync;
my $open = $leeds->server->background_psql('shop');
$open->query_safe('BEGIN; UPDATE stock SET n = 5 WHERE id = 50 AND shop = 7');
access(q{'stock', read => 'own', write => 'own', by => 'shop'});
$leeds->wait_for('SELECT count(*) > 0 FROM converge.stale_tables');
$leeds->sql(
	q{INSERT INTO stock VALUES (1, 7, 1, 'tea'); DELETE FROM stock WHERE id = 150 AND shop = 7});
like(
	($leeds->try(q{SELECT converge.wait_for_sync('500ms')}))[2],
	qr/timeout while waiting/,
	'the copy waits for the open transaction');
is(shops(), "7|3\n8|2\n9|3", 'and the table stays as it was');
$open->query_safe('COMMIT');
$open->quit;
$chain->sync;
my $own = 'SELECT id, n FROM stock WHERE shop = 7 ORDER BY id';
is(shops(), '7|3', 'less access removes the other rows');
is($leeds->sql($own), "1|1\n50|5\n100|1", 'the own writes stay');
is($office->sql($own), "1|1\n50|5\n100|1", 'and reach the office');
is($leeds->tombstones('stock'), 1, 'only the own tombstone is left');

access(q{'price', read => 'none'});
$chain->sync;
is($leeds->sql('SELECT count(*) FROM price'), 0, 'no access empties a table');
is(shops(), '7|3', 'without a cascade');
is($office->sql('SELECT count(*) FROM price'), 2, 'and only at the branch');

# Writes that the office lacks when it takes its snapshot, and a crash before the merge.
my $reader = $leeds->server->background_psql('shop');
$reader->query_safe('BEGIN; LOCK stock IN ROW EXCLUSIVE MODE');
$office->sql(q{SELECT converge.add_branch('leeds', '{7,9}')});
$leeds->wait_for(q{SELECT state = 'merging' FROM converge.stat_resync});
$leeds->server->stop('immediate');
$reader->{run}->kill_kill;
$office->sql('UPDATE stock SET n = 9 WHERE shop = 9; DELETE FROM stock WHERE shop = 9 AND id = 50');
$leeds->start;
$leeds->wait_for('SELECT count(*) = 0 FROM converge.stale_tables');
$chain->sync;
is($leeds->sql('SELECT id, n FROM stock WHERE shop = 9 ORDER BY id'),
	"100|9\n150|9", 'a new value brings its rows, also after a crash');

$reader = $leeds->server->background_psql('shop');
$reader->query_safe('BEGIN; LOCK stock IN ROW EXCLUSIVE MODE');
access(q{'stock', read => 'all', write => 'own', by => 'shop'});
$leeds->wait_for(q{SELECT state = 'merging' FROM converge.stat_resync});
$reader->query_safe(
	q{UPDATE stock SET n = 6 WHERE id = 50 AND shop = 7; DELETE FROM stock WHERE id = 1; COMMIT});
$reader->quit;
$chain->sync;
is($leeds->sql($own), "50|6\n100|1", 'writes after the snapshot survive the merge');
my $all = 'SELECT * FROM stock ORDER BY id, shop';
is($leeds->sql($all), $office->sql($all), 'and the tables are equal');

# The office runs a migration after the branch has asked, and before it takes its snapshot.
my $migration = $office->server->background_psql('shop');
$open = $leeds->server->background_psql('shop');
$open->query_safe(q{BEGIN; INSERT INTO remark VALUES ('holds the copy back')});
access(q{'price', read => 'all'});
$leeds->wait_for('SELECT count(*) > 0 FROM converge.stale_tables');
$migration->query_safe('BEGIN; ALTER TABLE price ALTER cents TYPE int8 USING cents * 100');
$open->query_safe('COMMIT');
$office->wait_for(
	q{SELECT count(*) > 0 FROM pg_stat_activity
	WHERE query ~ 'missing_rows' AND wait_event_type = 'Lock'}
);
$migration->query_safe('COMMIT');
$_->quit for $open, $migration;
$leeds->wait_for('SELECT count(*) = 0 FROM converge.stale_tables');
is($leeds->sql('SELECT cents FROM price ORDER BY 1'), "100\n200", 'values are converted once');

my $before = copies();
$office->as_owner->sql(
	q{DO $$ BEGIN FOR i IN 1 .. 20 LOOP
		EXECUTE format('CREATE TABLE t%s (id int PRIMARY KEY); INSERT INTO t%1$s VALUES (%1$s)', i);
	END LOOP; END $$});
$office->as_owner->sql(
	q{SELECT converge.set_branch_access(('t' || i)::regclass, 'all') FROM generate_series(1, 20) i}
);
$chain->sync;
is($leeds->sql('TABLE t1 UNION ALL TABLE t20'), "1\n20", 'new tables get their rows');
is(copies() - $before, 1, 'in one copy');
is($leeds->sql(q{SELECT rows_received FROM converge.stat_resync}), 20, 'of only those tables');

access(q{'t1', read => 'all', write => 'all'});
$chain->sync;
$leeds->runs_ok('INSERT INTO t1 VALUES (2)', 'a right to write arrives');
is(copies() - $before, 1, 'and needs no copy');

done_testing();
