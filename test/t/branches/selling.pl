# Branches get only their rows from the stream, and may write only what their terms allow.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new;
my ($office, $leeds, $york) =
  ($chain->node('office'), $chain->open_branch(leeds => 7), $chain->open_branch(york => 8, -9));
my $uuid = 'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11';
$office->sql("SELECT converge.add_branch('leeds', '{\" 7\", zürich, $uuid}')");
$office->as_owner->sql(
	q{CREATE TABLE sale (id int, shop int2, item text, PRIMARY KEY (id, shop));
	CREATE TABLE till (town varchar(9) PRIMARY KEY, cash int);
	CREATE TABLE device (id uuid PRIMARY KEY);
	CREATE TABLE price (item text PRIMARY KEY, cents int);
	CREATE TABLE visit (who text);
	CREATE TABLE salary (who text PRIMARY KEY);
	SELECT converge.set_strategy('till', 'cash', 'counter');
	SELECT converge.set_branch_access('sale', read => 'own', write => 'own', by => 'shop');
	SELECT converge.set_branch_access('till', read => 'all', write => 'own', by => 'town');
	SELECT converge.set_branch_access('device', read => 'own', by => 'id');
	SELECT converge.set_branch_access('price', read => 'all');
	SELECT converge.set_branch_access('visit', read => 'all', write => 'all')});
$chain->sync;

sub sales { my ($node) = @_; return $node->sql('SELECT array_agg(item ORDER BY id) FROM sale') }

$office->sql(
	qq{INSERT INTO sale VALUES (1, 7, 'tea'), (2, 8, 'SECRET jam'), (3, -9, 'SECRET ham');
	INSERT INTO till VALUES ('zürich', 0), ('york', 0); INSERT INTO price VALUES ('tea', 90);
	INSERT INTO device VALUES ('$uuid'), (gen_random_uuid());
	INSERT INTO salary VALUES ('SECRET')});
$chain->sync;
$york->sql(q{INSERT INTO sale VALUES (4, 8, 'SECRET egg'); INSERT INTO visit VALUES ('ann')});
$_->sql(q{UPDATE till SET cash = cash + 5 WHERE town = 'zürich'}) for $leeds, $office;
$leeds->sql(q{INSERT INTO sale VALUES (5, 7, 'bun')});
$chain->sync;
is(sales($office) =~ s/SECRET |"//gr, '{tea,jam,ham,egg,bun}', 'the office has all sales');
is(sales($leeds), '{tea,bun}', 'a branch has its own');
is(sales($york) =~ s/SECRET |"//gr, '{jam,ham,egg}', 'also if it owns several values');
is( $leeds->sql(
		'SELECT (SELECT count(*) FROM device), (SELECT count(*) FROM price),
		(SELECT who FROM visit),
		(SELECT count(*) FROM salary), (SELECT sum(cash) FROM till)'),
	'1|1|ann|0|10',
	'each table follows its access');

# --- a forbidden write is an ordinary error -----------------------------------------------------
my %forbidden = (
	"INSERT INTO sale VALUES (9, 8, 'x')" => qr/only its own rows/,
	'UPDATE sale SET shop = 8' => qr/only its own rows/,
	"COPY sale FROM PROGRAM 'echo 9,8,x' (FORMAT csv)" => qr/only its own rows/,
	'UPDATE till SET cash = 0' => qr/only its own rows/,
	'TRUNCATE till' => qr/only its own rows/,
	'UPDATE price SET cents = 1' => qr/may not write/,
	"INSERT INTO salary VALUES ('me')" => qr/may not write/,
	'DELETE FROM visit' => qr/may not delete/,
	"SELECT converge.set_strategy('price', 'cents', 'min')" => qr/at a branch/);
$leeds->fails_ok($_, '42501', $forbidden{$_}, $_) for sort keys %forbidden;
$leeds->sql(
	q{DO $$ BEGIN INSERT INTO sale VALUES (6, 7, 'pie');
		BEGIN UPDATE price SET cents = 1; EXCEPTION WHEN insufficient_privilege THEN NULL; END;
		DELETE FROM sale WHERE id = 5; END $$});
$chain->sync;
is($office->sql('SELECT array_agg(item ORDER BY id) FROM sale WHERE shop = 7'),
	'{tea,pie}', 'a transaction that has caught such an error passes the gate');

# --- a row moves to another shop ----------------------------------------------------------------
$office->sql('UPDATE sale SET shop = 8 WHERE id = 1');
$chain->sync;
is(sales($leeds), '{pie}', 'a row leaves with its split column');
like(sales($york), qr/tea/, 'and arrives whole');

# --- large transactions, with a change that is longer than a part -------------------------------
my $noise = '(SELECT string_agg(md5(j::text), \'\') FROM generate_series(1, 9000) j)';
$office->sql(
	"INSERT INTO sale SELECT i, 7 + i % 2, CASE i % 2 WHEN 0 THEN 'nut' ELSE 'SECRET' END
		|| CASE WHEN i IN (500, 501) THEN $noise ELSE md5(i::text) END
	FROM generate_series(100, 30099) i");
$york->sql(
	q{BEGIN; UPDATE sale SET item = item || ' and a longer name' WHERE id > 99;
	INSERT INTO visit VALUES ('bob'); COMMIT});
$office->sql(
	q{INSERT INTO salary SELECT 'SECRET' || md5(i::text) FROM generate_series(1, 20000) i});
$chain->sync;
my $digest = 'SELECT count(*), sum(hashtext(item)) FROM sale WHERE shop = ';
is($leeds->sql($digest . 'shop'), $office->sql($digest . 7), 'a large entry is stripped');
is($york->sql($digest . 8), $office->sql($digest . 8), 'a large entry passes the gate');
is($leeds->sql('SELECT count(*) FROM visit'), 2, 'a small rest of a large entry arrives');
is($office->sql(q{SELECT count(*) FROM pg_ls_tmpdir() WHERE name ~ 'stripped'}),
	0, 'no temporary file is left');

# --- a partition goes, of which each branch tells the office ------------------------------------
$office->as_owner->sql(
	q{CREATE TABLE day (n int, shop int, PRIMARY KEY (n, shop)) PARTITION BY LIST (n);
	CREATE TABLE day_1 PARTITION OF day FOR VALUES IN (1);
	SELECT converge.set_branch_access('day', read => 'own', write => 'own', by => 'shop');
	DROP TABLE day_1});
$chain->sync;
is( $office->sql(
		q{SELECT count(*) FROM converge.notes WHERE kind = 'partition_removed'
		AND id !~ '^office'}),
	2,
	'the notes of branches pass');

ok(!$chain->has_in_files('leeds', 'SECRET'), 'no other row is in the files of a branch');
ok($chain->has_in_files('york', 'SECRET'), 'that search finds rows');

done_testing();
