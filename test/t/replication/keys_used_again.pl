# A key is deleted and inserted again in ways that capture hears of out of order.  The nodes end up
# equal, with the rows that plain PostgreSQL would have, and no tombstone stays beside a live row.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	ddl => 0,
	exclude => 'all',
	conf => "converge.tombstone_retention = '1d'\n");
my ($a, $b) = $g->nodes;

my $put = sub {
	"CREATE FUNCTION put_$_[0](i int) RETURNS int "
	  . "LANGUAGE plpgsql AS \$\$ BEGIN INSERT INTO $_[0] VALUES (i, 'again'); RETURN i; END \$\$";
};

# What it is, statements about table T with rows from 1 on, what row 1 has then, and how many
# tombstones are left.
my @cases = (
	[
		'an insert whose first look is left over',
		q{UPDATE T SET v = 'x' WHERE id > 1800; DELETE FROM T WHERE id = 1;
		INSERT INTO T VALUES (1), (1) ON CONFLICT DO NOTHING;
		DELETE FROM T WHERE id BETWEEN 2 AND 1024;
		WITH d AS (DELETE FROM T WHERE id = 1 RETURNING id) INSERT INTO T
			SELECT id, 'again' FROM d},
		'again', 1023
	],
	[
		'one statement deletes and inserts',
		q{WITH d AS (DELETE FROM T WHERE id <= 3 RETURNING id) INSERT INTO T }
		  . q{SELECT id, 'again' FROM d},
		'again',
		0
	],
	[
		'one statement deletes and inserts rows that were written before',
		q{UPDATE T SET v = 'x' WHERE id <= 3;
		WITH d AS (DELETE FROM T WHERE id <= 3 RETURNING id) INSERT INTO T
			SELECT id, 'again' FROM d},
		'again', 0
	],
	[
		'one statement deletes and inserts by moving keys',
		q{UPDATE T SET v = 'again' WHERE id <= 3; UPDATE T SET id = id - 1 WHERE id <= 3},
		'again', 1
	],
	[
		'one statement deletes and inserts while a function inserts another row',
		q{UPDATE T SET v = 'again' WHERE id <= 3;
		WITH d AS (DELETE FROM T WHERE id <= 3 RETURNING id) INSERT INTO T SELECT id, 'again'
			FROM d RETURNING put_T(-id)},
		'again', 0
	],
	[
		'a function inserts what its statement has deleted',
		'WITH d AS (DELETE FROM T WHERE id = 1 RETURNING id) SELECT put_T(id) FROM d',
		'again', 0
	],
	[
		'a function inserts many rows that its statement has deleted',
		'WITH d AS (DELETE FROM T WHERE id <= 300 RETURNING id) SELECT count(put_T(id)) FROM d',
		'again', 0
	],
	[
		'a function inserts a deleted key in RETURNING',
		'DELETE FROM T WHERE id = 1 RETURNING put_T(id)',
		'again', 0
	],
	[
		'a function inserts a key that its statement has changed',
		'UPDATE T SET id = -1 WHERE id = 1 RETURNING put_T(1)',
		'again', 0
	],
	[
		'a function inserts a deleted key and updates it',
		q{CREATE FUNCTION mark_T(i int) RETURNS int LANGUAGE sql AS $$ UPDATE T SET v = 'marked'
			WHERE id = i RETURNING id $$;
		DELETE FROM T WHERE id = 1 RETURNING mark_T(put_T(id))}, 'marked', 0
	],
	[
		'a function inserts a deleted key and deletes it again',
		q{CREATE FUNCTION drop_T(i int) RETURNS int LANGUAGE sql AS $$ DELETE FROM T
			WHERE id = i RETURNING id $$;
		DELETE FROM T WHERE id = 1 RETURNING drop_T(put_T(id))}, '', 1
	],
	[
		'a function inserts a deleted key in the condition of a plain DELETE',
		q{DELETE FROM T WHERE CASE WHEN id = 2 THEN put_T(1) = 1 ELSE id = 1 END},
		'again', 1
	],
	[
		'a trigger inserts a later row of its DELETE',
		q{CREATE FUNCTION back_T() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM put_T(2);
			RETURN NULL; END $$;
		CREATE TRIGGER back AFTER DELETE ON T FOR EACH ROW WHEN (OLD.id = 1)
			EXECUTE FUNCTION back_T(); DELETE FROM T WHERE id <= 2},
		'', 1
	]);

my $n = 0;
for my $kind (
	['plain'],
	[ 'delete_wins', '', ", on_delete => 'delete_wins'" ],
	[ 'update_wins', '', ", on_delete => 'update_wins'" ],
	[ 'types that merge', ", c converge.pncounter DEFAULT 5, s converge.orset DEFAULT '{x}'" ],
	[ 'a counter', ', c int NOT NULL DEFAULT 5', '', 'counter' ],
	[ 'states outside', ', c int NOT NULL DEFAULT 5', ", state => 'outside'", 'counter' ],
	[
		'states outside, types that merge',
		', c converge.pncounter DEFAULT 5',
		", state => 'outside'"
	])
{
	my ($name, $columns, $options, $strategy) = map { $_ // '' } @$kind[ 0 .. 3 ];
	for my $case (@cases)
	{
		my ($what, $sql, $value, $graves) = @$case;
		my $table = 't' . ++$n;
		$g->all("CREATE TABLE $table (id int PRIMARY KEY, v text $columns); "
			  . "SELECT converge.replicate('$table' $options); "
			  . $put->($table));
		$g->all("SELECT converge.set_strategy('$table', 'c', '$strategy')") if $strategy;
		$b->sql(
			"INSERT INTO $table SELECT generate_series(1, ${\ ($case == $cases[0] ? 2000 : 300) })"
		);
		$b->wait_synced;
		$sql =~ s/(?<![A-Z])T\b/$table/g;
		$a->sql("BEGIN; $sql; COMMIT");
		$a->wait_synced;
		$what .= " ($name)";
		is( $_->sql("SELECT v FROM $table WHERE id = 1") . ' ' . $_->tombstones($table),
			"$value $graves",
			"$what: the rows are as expected on " . $_->name) for $a, $b;
		is($b->sql("SELECT count(*) FROM $table WHERE c::int8 <> 5"),
			0, "$what: nothing is counted twice")
		  if $columns;
		$a->sql("INSERT INTO $table VALUES (1) ON CONFLICT DO NOTHING");
		$a->wait_synced;
		is($b->content($table), $a->content($table),
			"$what: equal, also with a new row over what is left");
	}
}

# --- a partition brings a row whose key was deleted -----------------------------------------------
$g->all(
	"CREATE TABLE words (v text PRIMARY KEY); INSERT INTO words VALUES ('old'), ('new');
	CREATE TABLE p (id int PRIMARY KEY, v text REFERENCES words DEFERRABLE INITIALLY DEFERRED)
		PARTITION BY LIST (id);
	CREATE TABLE p_rest PARTITION OF p DEFAULT");
$g->replicate('p');
$a->sql("INSERT INTO p VALUES (1, 'old')");
$a->sql('DELETE FROM p');
$a->sql("CREATE TABLE p1 (LIKE p); INSERT INTO p1 (id, v) VALUES (1, 'new')");
is($a->sql('ALTER TABLE p ATTACH PARTITION p1 FOR VALUES IN (1); SELECT v FROM p'),
	'new', 'an attached row comes after the delete');
$g->converged_ok('after a partition has brought a deleted key', 'p');
is($_->tombstones('p'), 0, 'the tombstone of the attached row is gone on ' . $_->name) for $a, $b;

done_testing();
