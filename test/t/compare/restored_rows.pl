# Rows that somebody puts back past the extension stay, and repair() sends them; a delete that a
# node has lost is done again; and where nobody knows of a delete any more, people decide.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils qw(command_ok);
use Test::More;

# The rows are put back together with their states, which takes the column.
my $g = Converge->new_group(
	names => [qw(a b c)],
	by_hand => 1,
	conf => "converge.tombstone_retention = '1d'\n");
my ($a, $b, $c) = $g->nodes;
$g->all(<<'SQL');
CREATE ROLE clerk;
CREATE SCHEMA shop AUTHORIZATION clerk;
SET ROLE clerk;
CREATE TABLE shop.ran (what text, who text);
CREATE FUNCTION shop.note(what text) RETURNS void LANGUAGE sql AS
    $$INSERT INTO shop.ran SELECT what, rolname || CASE
    WHEN rolsuper THEN ', a superuser' ELSE '' END FROM pg_roles WHERE rolname = current_user$$;
CREATE FUNCTION shop.noted() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN PERFORM shop.note(TG_OP);
    RETURN coalesce(new, old); END$$;
CREATE FUNCTION shop.is_code(v text) RETURNS boolean LANGUAGE plpgsql IMMUTABLE AS
    $$BEGIN PERFORM shop.note('domain') WHERE NOT pg_catalog.pg_is_in_recovery();
    RETURN v <> ''; END$$;
CREATE DOMAIN shop.code AS text CHECK (shop.is_code(VALUE));
CREATE TABLE shop.stock (sku shop.code, place int, n int, PRIMARY KEY (sku, place));
CREATE TRIGGER noted BEFORE INSERT OR UPDATE OR DELETE ON shop.stock FOR EACH ROW
    EXECUTE FUNCTION shop.noted();
CREATE TABLE shop.visit (id uuid PRIMARY KEY, at date);
CREATE TABLE shop.strict (id int PRIMARY KEY, v text, n converge.pncounter NOT NULL DEFAULT 0);
CREATE TABLE shop.loose (v text);
RESET ROLE;
SELECT converge.replicate('shop.stock'), converge.replicate('shop.visit', state => 'outside'),
    converge.replicate('shop.strict', on_delete => 'delete_wins'), converge.replicate('shop.loose');
SQL
my @tables = map { "shop.$_" } qw(stock visit strict loose);
$a->sql(<<'SQL');
INSERT INTO shop.stock SELECT 'sku ' || i, i % 3, i * 10 FROM generate_series(1, 12) i;
INSERT INTO shop.visit SELECT md5(i::text)::uuid, date '2024-02-29' + i
	FROM generate_series(1, 5) i;
INSERT INTO shop.strict SELECT i, 'v' || i, i FROM generate_series(1, 4) i;
INSERT INTO shop.loose VALUES ('x'), ('x'), ('y');
SQL
$g->converged_ok('three nodes', @tables);
my %before = map { $_ => $a->plain_content($_) } @tables;

sub past
{
	my ($node, $sql) = @_;
	$node->sql("SET converge.always_capture = off; SET session_replication_role = replica; $sql");
	return;
}

# What pg_dump -a and pg_restore -a --disable-triggers do.
my $keep = join '',
  map { my $copy = s/shop/public/r; "CREATE TABLE $copy AS SELECT * FROM $_;" } @tables;
my $restore = join '',
  map { my $copy = s/shop/public/r; "INSERT INTO $_ SELECT * FROM $copy;" } @tables;
$a->sql($keep);
$a->sql(join '', map { "DELETE FROM $_;" } @tables);
$g->converged_ok('all is deleted', @tables);
past($a, $restore);
$g->all('DELETE FROM shop.ran');

# --- seen, and not undone by anybody ------------------------------------------------------------
is( $a->sql("SELECT count(*), min(kind), max(kind) FROM converge.compare('$_->[0]', 'b')"),
	"$_->[1]|lost_there|lost_there",
	"rows that were put back into $_->[0] are seen"
) for [ 'shop.stock', 12 ], [ 'shop.visit', 5 ], [ 'shop.strict', 4 ], [ 'shop.loose', 3 ];
is($b->sql("SELECT count(*), min(kind) FROM converge.compare('shop.stock', 'a')"),
	'12|lost_here', 'rows that were put back are seen from the other node');
is($b->sql("SELECT converge.repair('shop.stock', 'a')"),
	'0', 'rows that were put back are sent by the node that has them');
is($c->sql("SELECT converge.repair('shop.stock', 'b')"),
	'0', 'nodes without the restored rows do not differ');
is($a->sql('SELECT count(*) FROM shop.stock'), '12', 'the restored rows are still there');

# --- told to the others by a person, since that undoes a delete -----------------------------------
$a->set('converge.compare_interval', '1s');
$a->wait_for('SELECT count(DISTINCT "table") FROM converge.differences', scalar @tables);
$a->set('converge.compare_interval', '0');
is(join(' ', map { $_->sql('SELECT count(*) FROM shop.stock') } $g->nodes),
	'12 0 0', 'the comparison that runs by itself only reports them');
$a->sql("SELECT converge.repair('$_', 'b')") for @tables;
for my $node ($b, $c)
{
	$node->wait_for("SELECT count(*) FROM $_", $before{$_} =~ tr/\n// + 1) for @tables;
}
$g->converged_ok('what was put back is everywhere', @tables);
is($b->plain_content($_), $before{$_}, "$_ is as it was") for grep { $_ ne 'shop.strict' } @tables;
is( $c->sql('SELECT string_agg(id || v || n::int8, $$ $$ ORDER BY id) FROM shop.strict'),
	'1v11 2v22 3v33 4v44',
	'shop.strict is as it was');
like(
	$_->sql("SELECT string_agg(DISTINCT what || ' ' || who, ', ') FROM shop.ran"),
	qr/^(domain clerk)?$/,
	'code of the owner ran with his rights, and no trigger, at ' . $_->name) for $g->nodes;
$b->sql(
	"UPDATE shop.strict SET n = n + 5, v = 'more' WHERE id = 2;
	DELETE FROM shop.stock WHERE place = 0"
);
$g->converged_ok('restored rows can be written to', @tables);

# --- who asks for one side gets that side ---------------------------------------------------------
$a->sql("DELETE FROM shop.stock WHERE place = 1; DELETE FROM shop.strict WHERE id > 2");
$g->converged_ok('some rows are deleted again', @tables);
past(
	$a,
	'DELETE FROM shop.ran; INSERT INTO shop.stock SELECT * FROM public.stock WHERE place = 1;
	INSERT INTO shop.strict SELECT * FROM public.strict WHERE id > 2'
);
is( $a->sql(
		"SELECT converge.repair('shop.stock', 'b', keep => 'there'),
		converge.repair('shop.strict', 'c', keep => 'here')"
	),
	'4|2',
	'the other side has none of the first, and this side two of the second');
$g->converged_ok('after repairs in favour of each side', @tables);
is($c->sql('SELECT (SELECT count(*) FROM shop.stock), (SELECT count(*) FROM shop.strict)'),
	'4|4', 'each repair has kept the side that was asked for');
is( $a->sql(
		"SELECT string_agg(DISTINCT what || ' ' || who, ', ') FROM shop.ran WHERE what = 'DELETE'"),
	'DELETE clerk',
	'a trigger runs with the rights of its owner');

# b has lost an update, and a row that a has; a keeps what it has
past(
	$b,
	"UPDATE shop.visit SET at = '1999-12-31' WHERE id = md5('1')::uuid;
	DELETE FROM shop.visit WHERE id = md5('2')::uuid"
);
is($b->sql("SELECT converge.repair('shop.visit', 'a', keep => 'here')"),
	'2', 'a row that only the peer has is repaired too');
$g->converged_ok('after a repair in favour of b', @tables);
is( $c->sql("SELECT string_agg(at::text, ' ' ORDER BY at) FROM shop.visit"),
	'1999-12-31 2024-03-03 2024-03-04 2024-03-05',
	'the repair in favour of b reaches the third node');

# --- a delete that was lost -----------------------------------------------------------------------
$b->sql("DELETE FROM shop.strict WHERE id = 1");
$g->converged_ok('one more row is deleted', @tables);
past(
	$a,
	"DELETE FROM converge.tombstones WHERE relid = 'shop.strict'::regclass;
	INSERT INTO shop.strict SELECT * FROM public.strict WHERE id = 1"
);
$a->set('converge.compare_interval', '1s');
$a->wait_for('SELECT count(*) FROM shop.strict WHERE id = 1', '0');
$g->converged_ok('a delete that only the others remember is done again', @tables);

# --- large rows -----------------------------------------------------------------------------------
$g->all('CREATE TABLE doc (id int PRIMARY KEY, v text); SELECT converge.replicate($$doc$$)');
$a->sql("INSERT INTO doc SELECT i, repeat(md5(i::text), 32768) FROM generate_series(1, 40) i");
$g->converged_ok('rows of a megabyte', 'doc');
past($b, "UPDATE doc SET v = v || 'x'");
my $peak = q{(regexp_match(pg_read_file('/proc/self/status'), 'VmHWM:\s+(\d+)'))[1]::int / 1024};
my ($was, $n, $is) = split /\n/, $a->sql(
	"SELECT max(length(v)) * 0 + $peak FROM doc WHERE v > 'a';
	SELECT count(*) FROM converge.compare('doc', 'b'); SELECT $peak"
);
is($n, 40, 'all large rows are found to differ');
cmp_ok($is - $was, '<', 60, 'few large rows are in memory at a time')
  || diag("$was MB, then $is MB");

# --- long after -----------------------------------------------------------------------------------
$_->set('converge.tombstone_retention', '0') for $g->nodes;
$b->sql("DELETE FROM shop.stock");
$_->wait_for('SELECT count(*) FROM converge.tombstones', '0') for $g->nodes;
past($a,
	"INSERT INTO shop.stock (sku, place, n) SELECT sku, place, n FROM public.stock WHERE place = 2"
);
$a->wait_for(
	q{SELECT string_agg(DISTINCT kind, ',') || count(*) FROM converge.differences
	WHERE "table" = 'shop.stock'::regclass},
	'lost_there4');
is( $_->sql('SELECT count(*) FROM shop.stock'),
	$_ == $a ? 4 : 0,
	'rows whose delete is forgotten are left alone at ' . $_->name) for $g->nodes;
is($a->sql("SELECT converge.repair('shop.stock', 'c')"),
	'4', 'rows whose delete is forgotten are sent on request');
$g->converged_ok('rows that were sent on request are everywhere', @tables);

# --- a table from a dump, in place of the one that is replicated ----------------------------------
my $dump = PostgreSQL::Test::Utils::tempdir() . '/doc';
$a->sql("DELETE FROM doc WHERE id > 8; UPDATE doc SET v = 'short'");
$g->converged_ok('short rows', 'doc');
command_ok([ 'pg_dump', '-Fc', '-t', 'doc', '-f', $dump, '-d', $a->connstr ],
	'pg_dump dumps the table');
$a->sql('DELETE FROM doc WHERE id < 4');
$g->converged_ok('a wrong DELETE', 'doc');
# it complains of parts that the extension has made or keeps
PostgreSQL::Test::Utils::run_log([ 'pg_restore', '--clean', '-d', $a->connstr, $dump ]);
is($a->sql('SELECT count(*) FROM doc'), '8', 'the table is restored');
$a->fails_ok(
	"SELECT converge.replicate('doc')",
	'55000',
	qr/restored table "doc" has different rows than on peer "b".*replicate_from/s,
	'the group has gone on without the restored table');
for my $place (qw(column outside))
{
	my $table = "guest_$place";
	my $replicate =
	  "SELECT converge.replicate('$table', on_delete => 'delete_wins', state => '$place')";
	$g->all("CREATE TABLE $table (id int PRIMARY KEY); $replicate");
	$a->sql("INSERT INTO $table VALUES (1), (2)");
	command_ok([ 'pg_dump', '-Fc', '-t', $table, '-f', $dump, '-d', $a->connstr ],
		"pg_dump dumps a table with states in $place");
	$a->sql("DELETE FROM $table WHERE id = 1; INSERT INTO $table VALUES (3)");
	$g->converged_ok('a wrong DELETE', $table);
	PostgreSQL::Test::Utils::run_log([ 'pg_restore', '--clean', '-d', $a->connstr, $dump ]);
	$a->fails_ok(
		$replicate, '55000',
		qr/restored table.*replicate_from/s,
		'the hint says what to do');
	$a->sql("SELECT converge.unreplicate('$table'); TRUNCATE $table; $replicate");
	$b->sql("TRUNCATE $table");
	command_ok([ 'pg_restore', '--data-only', '-d', $b->connstr, $dump ],
		'pg_restore --data-only works');
	$g->converged_ok('after pg_restore --data-only', $table);
	is($a->sql("SELECT string_agg(id::text, ' ' ORDER BY id) FROM $table"),
		'1 2', 'the peer has the rows of the dump');
}

# --- or with the rows that all have ---------------------------------------------------------------
my $place = 'CREATE TABLE place (id int PRIMARY KEY, name text)';
$g->all($place);
$_->sql("SELECT converge.replicate('place', state => 'outside')") for $g->nodes;
$a->sql("INSERT INTO place VALUES (1, 'north'), (2, 'south')");
$g->converged_ok('a table with its states outside', 'place');
$c->sql("DROP TABLE place; $place; INSERT INTO place VALUES (2, 'south'), (1, 'north')");
$c->sql("SELECT converge.replicate('place', state => 'outside')");
$g->converged_ok('what is restored as it was has the history that the others know', 'place');
is($c->sql("SELECT count(*) FROM converge.compare('place', 'a')"),
	'0', 'nothing differs after restoring unchanged rows');

done_testing();
