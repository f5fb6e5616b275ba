# What an office reads for a branch grows with that branch's rows, and it misses none of them.
use strict;
use warnings;
use Branches;
use Test::More;

my $SEVEN = '00000000-0000-0000-0000-000000000007';
my @tables = qw(whole named drawn part moved);
my $series = 'FROM generate_series(1, 20000) i';
my $chain = Branches->new(
	qq{CREATE TABLE whole (id int PRIMARY KEY, shop int2 NOT NULL, n int) WITH (fillfactor = 50);
	CREATE TABLE named (id int PRIMARY KEY, shop varchar NOT NULL, n int);
	CREATE TABLE drawn (id int PRIMARY KEY, shop uuid NOT NULL, n int);
	CREATE TABLE parted (id int PRIMARY KEY, shop int8 NOT NULL, n int) PARTITION BY RANGE (id);
	CREATE TABLE part PARTITION OF parted DEFAULT;
	CREATE TABLE moved (id int PRIMARY KEY, shop text, n int, to_shop text);
	SELECT converge.set_branch_access(t, 'own', 'own', 'shop')
		FROM unnest('{whole, named, drawn, parted}'::regclass[]) t;
	SELECT converge.set_branch_access('moved', 'own', 'own', 'shop', nulls => 'read',
		also_read_by => 'to_shop');
	INSERT INTO whole SELECT i, CASE WHEN i < 50 THEN 7 ELSE i % 100 END, 0 $series;
	INSERT INTO named SELECT i, i % 100, 0 $series;
	INSERT INTO drawn SELECT i, lpad((i % 100)::text, 32, '0')::uuid, 0 $series;
	INSERT INTO parted SELECT i, i % 100, 0 $series;
	INSERT INTO moved SELECT i, nullif(i % 100, 0), 0,
		CASE i % 200 WHEN 7 THEN 9 WHEN 9 THEN 7 END $series});
my $office = $chain->node('office');

# HOT updates put the first rows of a page behind the others.
$office->sql("UPDATE whole SET n = 1 WHERE id = $_") for 7, 1, 20;
$office->sql('VACUUM ANALYZE');

# Returns how many rows of each table the office has read.  A process reports that when it ends.
sub reads
{
	$office->server->restart;
	$office->wait_ready;
	my $query = 'SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_user_tables WHERE relname =';
	return { map { $_ => $office->sql("$query '$_'") } @tables };
}

# Tests that after some work a branch has the rows of these values, for which few were read.
sub reads_few_ok
{
	my ($what, $owns, $work) = @_;
	my $before = reads();
	$work->();
	my $after = reads();
	for my $table (@tables)
	{
		my $count = "SELECT count(*), sum(id + n) FROM $table";
		my $has = $chain->node('leeds')->sql($count);
		my $mine = "shop::text = ANY ('{$owns}')";
		$mine .= " OR shop IS NULL OR to_shop = ANY ('{$owns}')" if $table eq 'moved';
		is($has, $office->sql("$count WHERE $mine"), "after $what, the branch has its $table");
		my $read = $after->{$table} - $before->{$table};
		ok($read > 0 && $read <= 3 * ($has =~ s/\|.*//r), "the office has read $read");
	}
	return;
}

my $leeds;
reads_few_ok('a join', "7,$SEVEN", sub { $leeds = $chain->open_branch(leeds => 7, $SEVEN) });

my $owns = "7,8,$SEVEN," . $SEVEN =~ s/7$/8/r;
reads_few_ok(
	'new values',
	$owns,
	sub {
		$office->sql("SELECT converge.add_branch('leeds', '{$owns}')");
		$leeds->wait_for("SELECT count(*) > 0 FROM $_ WHERE shop::text ~ '8'") for @tables;
	});
reads_few_ok(
	'an order',
	$owns,
	sub {
		$office->sql('SELECT converge.reinitialize_branches()');
		$chain->await_reinitialized;
	});
reads_few_ok(
	'a comparison',
	$owns,
	sub {
		$leeds->sql(
			q{INSERT INTO converge.comparisons (relid)
			SELECT "table" FROM converge.branch_tables ON CONFLICT DO NOTHING;
			UPDATE converge.comparisons SET compared_at = '2000-01-01'});
		$leeds->server->restart;
		$leeds->wait_for(
			q{SELECT count(*) FROM converge.stat_compare, pg_reload_conf()
			WHERE compared_at > '2001-01-01' AND "table"::text !~ '^converge'}, scalar @tables);
	});

done_testing();
