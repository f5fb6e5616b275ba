# With data checksums the server refuses a damaged page.  That of an index is rebuilt without
# blocking anybody.  For that of a table, the node is not ready until a person has run what check()
# prints.
use strict;
use warnings;
use Converge;
use Damage qw(compare_tables edit_file file_of);
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], conf => "autovacuum = off\n");
my ($healthy, $victim) = $g->nodes;
$_->as_owner->sql(q{ALTER ROLE CURRENT_USER SET timezone = 'Asia/Tokyo'}) for $g->nodes;
$g->all(<<'SQL');
CREATE TABLE item (id int PRIMARY KEY, hits converge.counter DEFAULT 1) PARTITION BY HASH (id);
CREATE TABLE item_1 PARTITION OF item FOR VALUES WITH (MODULUS 1, REMAINDER 0);
CREATE TABLE page (title text, body text);
ALTER TABLE page ALTER body SET STORAGE external;
CREATE FUNCTION day_of(t timestamptz) RETURNS date IMMUTABLE LANGUAGE plpgsql
	AS 'BEGIN PERFORM pg_advisory_xact_lock_shared(1) WHERE t < ''2030-03-02'';
		RETURN t::date; END';
CREATE TABLE sale (id int PRIMARY KEY, at timestamptz);
CREATE INDEX by_day ON sale (day_of(at));
INSERT INTO item SELECT generate_series(1, 2000);
INSERT INTO page SELECT i, repeat(md5(i::text), 200) FROM generate_series(1, 20) i;
INSERT INTO sale SELECT i, make_timestamptz(2030, 3, i, 8, 0, 0) FROM generate_series(1, 20) i;
SQL
$g->wait_converged(qw(item page sale));

sub break_page
{
	my ($relation) = @_;
	edit_file($victim, $relation, '--enable', sub { substr $_, 8192 + 8000, 4, 'XXXX' });
	return $victim->wait_for('SELECT converge.ready()');
}
my $codes = q{SELECT string_agg(code, ' ') FROM converge.diagnostics
	WHERE code ~ 'unreadable|damaged|comparison'};

# Run the printed statements.  The node must not be ready before the last.
sub mended_ok
{
	my ($what) = @_;
	ok($victim->wait_for($codes, 'rows_unreadable'), "$what: check() fails");
	my @statements = split /\n/,
	  $victim->sql(q{SELECT command FROM converge.diagnostics WHERE code = 'rows_unreadable'});
	my $refill = pop @statements;
	is($victim->sql("@statements SELECT converge.ready()"),
		'f', "$what: not ready without the rows");
	cmp_ok($victim->sql($refill), '>', 0, "$what: refill() copies rows");
	return ok($victim->wait_for("SELECT converge.ready(), ($codes)", 't|'), "$what: ready again");
}

# --- tables ---------------------------------------------------------------------------------------
break_page($victim->sql(q{SELECT reltoastrelid::regclass FROM pg_class WHERE relname = 'page'}));
compare_tables($_, 'page') for $healthy, $victim;
is($healthy->sql("SELECT converge.ready(), ($codes)"),
	't|comparison_failed', "the peer's comparison is a finding, and leaves it ready");
mended_ok('a page of TOAST');
$g->converged_ok('after a page of TOAST', 'page');
$healthy->sql(
	$healthy->sql(q{SELECT command FROM converge.diagnostics WHERE code = 'comparison_failed'}));
is($healthy->sql($codes), '', "the printed command ends the peer's finding");

$victim->sql(
	'SET converge.always_capture = off; SET session_replication_role = replica;
	INSERT INTO item VALUES (0, 1000000)');
break_page('item_1');
$healthy->sql('UPDATE item SET hits = hits + 1 WHERE id % 100 = 0');
$victim->wait_for($codes, 'rows_unreadable');
$victim->pause('a');
$healthy->server->restart;
ok($healthy->wait_for('SELECT converge.ready()'),
	'the healthy node is ready though the damaged one fetches nothing');
$victim->resume('a');
mended_ok('a page that apply meets');
ok( $victim->wait_for('SELECT count(*), sum(hits) FROM item', '2001|1002020'),
	'all rows are back with their counts, and a local row has stayed');
is($healthy->sql('SELECT count(*), sum(hits) FROM item'), '2000|2020', 'the peer is unchanged');

# --- indexes --------------------------------------------------------------------------------------
my $key_file = q{SELECT pg_relation_filenode('sale_pkey')};
my $before = $victim->sql($key_file);
break_page('by_day');
my $gate = $victim->server->background_psql('postgres');
$gate->query_safe('SELECT pg_advisory_lock(1)');
$victim->sql(
	q{UPDATE converge.comparisons SET compared_at = 'epoch' WHERE relid = 'sale'::regclass});
$victim->set('converge.compare_interval', '1s');
$victim->wait_for('SELECT command FROM pg_stat_progress_create_index', 'REINDEX CONCURRENTLY');
is($victim->sql('SELECT count(*) FROM sale WHERE id = 1'), 1, 'a rebuild blocks no reader');
$healthy->as_owner->runs_ok('ALTER TABLE sale ADD note text', 'a migration begins elsewhere');
ok($victim->wait_for('SELECT count(note) FROM sale', '0'), 'a rebuild gives way to it');
$gate->quit;
ok( $victim->wait_for(
		"SELECT count(*), ($codes) FROM pg_index
		WHERE indrelid = 'sale'::regclass AND pg_reload_conf()",
		'2|'),
	'the index is rebuilt later, and nothing is left over');
is( $victim->as_owner->sql(
		q{SET enable_seqscan = off; SELECT id FROM sale WHERE day_of(at) = '2030-03-05'}),
	5,
	"it is built in the owner's time zone");
is($victim->sql($key_file), $before, 'the healthy index is left alone');

$victim->sql('ALTER DATABASE postgres RESET converge.compare_interval');
my $old_index = slurp_file(file_of($victim, 'sale_pkey'));
$healthy->as_owner->sql('INSERT INTO sale VALUES (21)');
$healthy->wait_synced;
edit_file($victim, 'sale_pkey', '--enable', sub { $_ = $old_index });
my $report = $victim->server->background_psql('postgres');
$report->query_safe('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1');
$healthy->as_owner->sql(q{UPDATE sale SET note = 'new' WHERE id = 21});
ok( $victim->wait_for('SELECT count(note) FROM sale', '1'),
	'an old snapshot does not keep apply waiting for a rebuild');
$report->quit;

# --- two tables at once, with duplicates ----------------------------------------------------------
my @both = qw(buyer seller);
$g->all("CREATE TABLE $_ (id int PRIMARY KEY, mail int UNIQUE)") for @both;
$g->pause;
$healthy->sql("INSERT INTO $_ SELECT i, i FROM generate_series(1, 500) i") for @both;
$victim->sql('INSERT INTO buyer SELECT -i, i FROM generate_series(10, 500, 10) i');
$g->resume;
$g->wait_converged(@both);
break_page($_) for reverse @both;
compare_tables($victim, @both);
is( $victim->sql($codes),
	'rows_unreadable rows_unreadable',
	'a comparison that fails does not starve another');
$victim->sql(
	$victim->sql(q{SELECT command FROM converge.diagnostics WHERE code = 'rows_unreadable'}));
ok( $victim->wait_for('SELECT count(*), min(id) FROM buyer', '500|1'),
	'refill() brings back rows that have quarantined duplicates');

done_testing();
