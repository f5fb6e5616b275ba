# A column that a statement sets is written, even if it had that value; but not in what may be an
# ORM's save.  Each case runs with states in a column and outside, and with both ways of capture.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($one, $two) = map { $_->as_owner } $g->nodes;

my $columns = 'name text, mail text, ok bool, x int, y int';
my $new = "mail = 'new', ok = false";
my $insert =
  "INSERT INTO TBL AS t (id, mail, ok) VALUES (1, 'new', false) ON CONFLICT (id) DO UPDATE";
my $merge = 'MERGE INTO TBL t USING (SELECT 1 AS id) s ON s.id = t.id';
my $nested = q{CREATE FUNCTION TBL_f() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN %s END$$;
	CREATE TRIGGER %s FOR EACH ROW WHEN (NEW.mail = 'new') EXECUTE FUNCTION TBL_f()};

# In each case, "a" sets ok = true in the rows 1 and 2, and then "b" runs the statement for row 1.
# The fields: the name; is "ok" written; the statement; the columns; more DDL.  "TBL" is the table.
my @cases = (
	[ 'an UPDATE', 1, "UPDATE TBL SET $new WHERE id = 1" ],
	[ 'one that changes nothing', 1, 'UPDATE TBL SET ok = false WHERE id = 1 RETURNING id' ],
	[ 'a default', 1, 'UPDATE TBL SET ok = DEFAULT WHERE id = 1' ],
	[ 'three of five columns', 1, "UPDATE TBL SET $new, x = x + 1 WHERE id = 1" ],
	[
		'a join', 1,
		'UPDATE TBL t SET ok = s.ok FROM (VALUES (1, false)) s (id, ok) WHERE s.id = t.id'
	],
	[ 'a subquery', 1, "UPDATE TBL SET (mail, ok) = (SELECT 'new', false) WHERE id = 1" ],
	[ 'a WITH query', 1, "WITH w AS (UPDATE TBL SET $new WHERE id = 1) SELECT" ],
	[
		'a view', 1, 'UPDATE TBL_v SET fine = false WHERE id = 1',
		$columns, 'CREATE VIEW TBL_v AS SELECT ok AS fine, id FROM TBL'
	],
	[
		'a generic plan', 1,
		'SET plan_cache_mode = force_generic_plan;
		PREPARE TBL AS UPDATE TBL SET ok = $1 WHERE id = $2;
		EXECUTE TBL (false, 0); EXECUTE TBL (false, 1); DEALLOCATE TBL; RESET plan_cache_mode'
	],
	[ 'an upsert', 1, "$insert SET mail = excluded.mail, ok = excluded.ok" ],
	[ 'MERGE', 1, "$merge WHEN MATCHED THEN UPDATE SET $new" ],
	[
		'one of two actions',
		1, "$merge WHEN MATCHED AND x = 5 THEN UPDATE SET y = 1 WHEN MATCHED THEN UPDATE SET $new"
	],
	[
		'the strategy lww',
		1, "UPDATE TBL SET $new WHERE id = 1",
		$columns, "SELECT converge.set_strategy('TBL', 'ok', 'lww')"
	],
	[
		'a plain index', 1, "UPDATE TBL SET $new WHERE id = 1", $columns,
		'CREATE INDEX ON TBL (ok)'
	],
	[ 'partitions', 1, "UPDATE TBL SET $new WHERE x = 1", 'parted' ],
	[ 'a partition by its name', 1, "UPDATE TBL_1 SET $new WHERE x = 1", 'parted' ],
	[ 'an upsert into partitions', 1, "$insert SET ok = excluded.ok", 'parted' ],
	[ 'MERGE into partitions', 1, "$merge WHEN MATCHED THEN UPDATE SET $new", 'parted' ],
	[ 'a table without a key', 1, "UPDATE TBL SET $new WHERE id = 1", 'keyless' ],
	[
		'a trigger that updates another row',
		1,
		"UPDATE TBL SET $new WHERE id = 1",
		$columns,
		sprintf($nested,
			'UPDATE TBL SET y = y + 1 WHERE id = 2; RETURN NEW;',
			't BEFORE UPDATE ON TBL')
	],
	[
		'a trigger whose update fails',
		1,
		"UPDATE TBL SET $new WHERE id = 1",
		$columns,
		sprintf($nested,
			'UPDATE TBL SET y = 1 / (y - 2) WHERE id = 2; EXCEPTION WHEN OTHERS THEN RETURN NEW;',
			't BEFORE UPDATE ON TBL')
	],
	[
		'a cascade to another row', 1, 'UPDATE TBL SET code = code + 10, ok = false WHERE id = 1',
		"$columns, code int UNIQUE, up int",
		'UPDATE TBL SET code = id, up = 1;
		ALTER TABLE TBL ADD FOREIGN KEY (up) REFERENCES TBL (code) ON UPDATE CASCADE'
	],

	[
		'four columns', 0,
		"UPDATE TBL SET $new, x = 1, y = 1 WHERE id = 1",
		"$columns, z int, w int"
	],
	[ 'three and the key', 0, "UPDATE TBL SET id = 1, $new, x = 1 WHERE id = 1" ],
	[
		'three quarters',
		0,
		"UPDATE TBL SET $new, x = 1 WHERE id = 1",
		'mail text, ok bool, x int, y int, z int GENERATED ALWAYS AS (y) STORED'
	],
	[ 'a whole upsert', 0, "$insert SET name = 'Ann', $new, x = 1, y = 1" ],
	[
		'coalesce() of a parameter', 0,
		'PREPARE TBL (bool) AS UPDATE TBL SET ok = coalesce($1, ok) WHERE id = 1;
		EXECUTE TBL (NULL); EXECUTE TBL (false); DEALLOCATE TBL'
	],
	[ 'its own value', 0, "$insert SET ok = t.ok" ],
	[ 'its own row', 0, 'UPDATE TBL t SET ok = (to_jsonb(t) -> $$ok$$)::bool WHERE id = 1' ],
	[
		'a subquery that reads it',
		0, "UPDATE TBL t SET (mail, ok) = (SELECT 'new', t.ok) WHERE id = 1"
	],
	[ 'a self-join', 0, 'UPDATE TBL t SET ok = o.ok FROM TBL o WHERE o.id = t.id AND t.id = 1' ],
	[
		'the other of two actions',
		0, "$merge WHEN MATCHED AND x = 1 THEN UPDATE SET y = 7 WHEN MATCHED THEN UPDATE SET $new"
	],
	[
		'the other of two WITH queries',
		0, "WITH w AS (UPDATE TBL SET $new WHERE false) UPDATE TBL SET y = y + 1 WHERE id = 1"
	],
	[
		'a unique index',
		0, 'UPDATE TBL SET ok = false WHERE id = 1',
		$columns, 'CREATE UNIQUE INDEX ON TBL (x) WHERE ok'
	],
	[
		'an exclusion constraint',
		0, 'UPDATE TBL SET ok = false WHERE id = 1',
		$columns, 'ALTER TABLE TBL ADD EXCLUDE (x WITH =, ok WITH =)'
	],
	[
		'columns that win together',
		0,
		'UPDATE TBL SET ok = false WHERE id = 1',
		"$columns, CHECK (x > 0 OR ok)"
	],
	[
		'a column that merges',
		0, 'UPDATE TBL SET ok = false WHERE id = 1',
		$columns, "SELECT converge.set_strategy('TBL', 'ok', 'siblings')"
	]);

# Return the statements that make the table of a case.
sub table_of
{
	my ($kind, $more) = @_;
	my $create =
		$kind eq 'keyless' ? "CREATE TABLE TBL (id int, $columns)"
	  : $kind ne 'parted' ? "CREATE TABLE TBL (id int PRIMARY KEY, $kind)"
	  : "CREATE TABLE TBL (id int PRIMARY KEY, $columns) PARTITION BY LIST (id);
		CREATE TABLE TBL_1 (y int, x int, ok bool, mail text, name text, id int NOT NULL);
		ALTER TABLE TBL ATTACH PARTITION TBL_1 FOR VALUES IN (1);
		CREATE TABLE TBL_2 PARTITION OF TBL DEFAULT";
	return "$create; ALTER TABLE TBL ALTER ok SET DEFAULT false;
		INSERT INTO TBL (id, mail, x, y) VALUES (1, 'old', 1, 1), (2, 'old', 2, 2); "
	  . ($more // '');
}

# Return a statement for each case, with its table filled in.
sub each_case
{
	my ($prefix, $text_of) = @_;
	return map { $text_of->($cases[$_]) =~ s/TBL/$prefix$_/gr } 0 .. $#cases;
}

sub sync { $_->wait_synced for $g->nodes; return }

sub apart
{
	my ($first, $second) = @_;
	sync();
	$g->pause;
	$one->sql($first);
	$two->sql($second);
	$g->resume;
	return sync();
}

for my $state (qw(column outside))
{
	my $prefix = "t_$state";
	my $all = sub { return join ";\n", each_case($prefix, @_) };
	$one->sql("SET client_min_messages = error; SET converge.default_state = '$state'; BEGIN;"
		  . $all->(sub { table_of($_[0][3] // $columns, $_[0][4]) })
		  . '; COMMIT');
	for my $fast (qw(on off))
	{
		$_->set('converge.fast_capture', $fast) for $g->nodes;
		$one->sql($all->(sub { q{UPDATE TBL SET ok = false, mail = 'old', y = id} }));
		apart($all->(sub { 'UPDATE TBL SET ok = true' }), $all->(sub { $_[0][2] }));
		my $query = $all->(sub { q{SELECT string_agg(ok::text, ' ' ORDER BY id) FROM TBL} });
		my @found = map { [ split /\n/, $_->sql($query) ] } $one, $two;
		my @expected = map { $_->[1] ? 'false true' : 'true true' } @cases;
		is( "$found[0][$_], $found[1][$_]",
			"$expected[$_], $expected[$_]",
			"$state, fast_capture $fast: $cases[$_][0]") for 0 .. $#cases;
	}

	# --- losses ---
	my $t = "stock_$state";
	$one->sql(
		"SET converge.default_state = '$state';
		CREATE TABLE $t (id int PRIMARY KEY, n int, ok bool, x int, y int);
		INSERT INTO $t SELECT i, 10, false FROM generate_series(1, 5) i");
	my $both =
	  "UPDATE $t SET n = 10, ok = false WHERE id = 1; UPDATE $t SET n = 9 WHERE id IN (2, 3);
		UPDATE $t SET n = 9 WHERE id = 3;";
	apart(
		"$both UPDATE $t SET ok = true WHERE id = 4; UPDATE $t SET ok = false WHERE id = 5",
		"$both UPDATE $t SET ok = false WHERE id = 4; UPDATE $t SET ok = true WHERE id = 5");
	is( $_->sql(
			qq{SELECT key ->> 'id', kind, lost, kept FROM converge.losses
			WHERE "table" = '$t'::regclass ORDER BY 1}),
		"2|miscounted|9|9\n3|miscounted|9|9\n4|overwritten|true|false\n5|overwritten|false|true",
		"$state: writes that changed nothing are no loss, and equal changes are, on " . $_->name
	) for $one, $two;
}
$g->converged_ok(
	'after all',
	map {
		("stock_$_", each_case("t_$_", sub { 'TBL' }))
	} qw(column outside));

done_testing();
