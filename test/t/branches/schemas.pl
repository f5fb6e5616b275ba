# converge.set_schema_access() places the tables of a schema, and those of later migrations.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE shop (id int PRIMARY KEY);
	CREATE TABLE customer (id int PRIMARY KEY);
	CREATE TABLE phone (id int PRIMARY KEY, customer int NOT NULL REFERENCES customer);
	CREATE TABLE login (id int PRIMARY KEY, "Password" text);
	CREATE TABLE sale (id int PRIMARY KEY, shop_id int NOT NULL REFERENCES shop);
	CREATE TABLE line (id int PRIMARY KEY, sale int NOT NULL REFERENCES sale,
		refund_of int REFERENCES sale, next int REFERENCES line);
	CREATE TABLE "Line tax" (line int REFERENCES line ON DELETE CASCADE, rate int);
	CREATE TABLE cost (id int PRIMARY KEY, shop_id int);
	CREATE TABLE odd (id int PRIMARY KEY, shop_id numeric NOT NULL);
	CREATE TABLE review (id int PRIMARY KEY, sale int REFERENCES sale);
	CREATE TABLE answer (id int PRIMARY KEY, review int NOT NULL REFERENCES review);
	CREATE TABLE lease (id int PRIMARY KEY, premises int NOT NULL REFERENCES shop);
	CREATE TABLE old_review () INHERITS (review);
	CREATE TABLE copied (id int PRIMARY KEY, shop_id int NOT NULL, _branch text);
	CREATE TABLE hen (id int PRIMARY KEY, sale int NOT NULL REFERENCES sale, egg int NOT NULL);
	CREATE TABLE egg (id int PRIMARY KEY, hen int NOT NULL REFERENCES hen);
	ALTER TABLE hen ADD FOREIGN KEY (egg) REFERENCES egg;
	CREATE TABLE pay (id int PRIMARY KEY, sale int NOT NULL) PARTITION BY RANGE (id);
	CREATE TABLE pay_1 PARTITION OF pay (FOREIGN KEY (sale) REFERENCES sale) DEFAULT;
	CREATE TABLE django_migrations (id int PRIMARY KEY);
	INSERT INTO shop VALUES (7), (8); INSERT INTO sale VALUES (1, 7), (2, 8);
	INSERT INTO line VALUES (1, 1, 2), (2, 2, NULL); INSERT INTO "Line tax" VALUES (1, 5), (2, 6);
	INSERT INTO review VALUES (1, 1); INSERT INTO cost VALUES (1, NULL), (2, 7), (3, 8);
	SELECT converge.set_branch_access('customer', 'all', 'all')});
my $office = $chain->node('office');
my $owner = $office->as_owner;
my $leeds = $chain->open_branch(leeds => 7);
$_->sql('CREATE ROLE hr') for $leeds, $office;
$owner->sql('GRANT CREATE ON SCHEMA public TO hr');
$office->sql('SET ROLE hr; CREATE TABLE salary (id int PRIMARY KEY)');

sub call { return "converge.set_schema_access('public', by => 'shop_id', @_)" }

# Returns what branches read and write in some tables.
sub access
{
	return join ' ', map {
		$office->sql(
			qq{SELECT CASE WHEN is_set THEN concat_ws(',', read, write, nulls) ELSE 'unset' END
			FROM converge.branch_tables WHERE "table" = '$_'::regclass})
	} @_;
}

# Runs a migration, which must succeed, and returns its messages.
sub migrate
{
	my ($status, undef, $messages) = $owner->try("BEGIN; @_; COMMIT");
	die $messages if $status != 0;
	return $messages;
}

# --- the preview --------------------------------------------------------------------------------
my $arguments = q{write => 'own', others => 'all'};
my $traces = 'SELECT count(*), (SELECT count(*) FROM converge.branch_schemas) FROM converge.notes';
my $before = $office->sql($traces);
my %preview = map { split /\|/, $_, 2 } split /\n/,
  $owner->sql('BEGIN READ ONLY; SELECT * FROM ' . call("$arguments, preview => true"));
is($office->sql($traces), $before, 'a preview changes nothing');
my %expected = (
	shop => qr/^all\|none\|\|it has neither/,
	customer => qr/^all\|all\|\|its access was set by hand\|$/,
	phone => qr/^all\|none\|.*refers to public.customer, which branches write/,
	login => qr/^all\|none\|.*will read its column "Password"/,
	sale => qr/^own\|own\|shop_id\|it has the column "shop_id"\|SELECT converge.set_branch_access/,
	line =>
	  qr/^own\|own\|sale\|.*; 1 of its rows would refer to another shop's row of public.sale\|/,
	'"Line tax"' => qr/^own\|own\|public.line\|/,
	cost => qr/^\|\|\|undecided: .*may be null.*nulls => 'none'/,
	odd => qr/^\|\|\|undecided: .*unfit/,
	review => qr/^\|\|\|undecided: it refers to public.sale,.*through => 'public.sale'/,
	answer => qr/^\|\|\|undecided: it refers to public.review,/,
	old_review => qr/^\|\|\|undecided: it inherits from public.review,/,
	lease => qr/^\|\|\|undecided: it refers to public.shop, as the.*by => 'premises'/,
	copied => qr/^\|\|\|undecided: it has a copy/,
	hen => qr/^\|\|\|undecided: .*circle.*through => 'public.sale'/,
	egg => qr/^\|\|\|undecided: .*circle/,
	pay => qr/^\|\|\|undecided: it refers to public.sale,/,
	salary => qr/^\|\|\|it belongs to another role\|$/,
	django_migrations => qr/^all\|none\|\|a migration tool/);
is_deeply([ sort keys %preview ], [ sort keys %expected ], 'it has a row for each table');
like($preview{$_}, $expected{$_}, "the place of $_") for sort keys %expected;

# --- refusals -----------------------------------------------------------------------------------
$owner->fails_ok('SELECT ' . call($_), '22023', qr/invalid/, "$_ is refused")
  for q{write => 'all'}, q{others => 'own'}, q{future => 'some'}, q{nulls => 'all'},
  'deletes => true', q{nulls => 'write'};
$owner->fails_ok(
	q{SELECT converge.set_schema_access('public', 'Shop_id', others => 'all')},
	'42703',
	qr/has a column "Shop_id"/,
	'a mistyped column does not open all tables');
$owner->fails_ok(
	q{SELECT converge.set_schema_access('nowhere', 'shop_id')}, '3F000',
	qr/nowhere/, 'an unknown schema');
$leeds->as_owner->fails_ok('SELECT ' . call($arguments), '42501', qr/branch/, 'a call at a branch');
$office->fails_ok(
	'SET ROLE replicator; SELECT ' . call($arguments),
	'42501',
	qr/schema public/,
	'a role that can have no tables there');

# --- the call -----------------------------------------------------------------------------------
$owner->sql('SELECT ' . call($arguments));
is( access(qw(sale line shop customer cost review salary)),
	'own,own own,own all,none all,all unset unset unset',
	'the call does what the preview has said');
$chain->sync;
is( $leeds->sql(
		q{SELECT (SELECT array_agg(rate) FROM "Line tax"), (SELECT count(*) FROM shop), count(*)
		FROM review}),
	'{5}|2|0',
	'the shop has its own grandchildren, and no undecided rows');
is( $_->sql('TABLE converge.branch_schemas'),
	"public|$Converge::owner|shop_id|own|||all|none",
	$_->name . ' has the rule') for $office, $leeds;
my $sent =
  'SELECT count(*) FROM converge.commands UNION ALL SELECT max(set_at) FROM converge.branch_access';
$before = $office->sql($sent);
$owner->sql('SELECT ' . call($arguments));
is($office->sql($sent), $before, 'repeating it changes no table');

like(
	migrate('CREATE TABLE early (id int PRIMARY KEY, shop_id int NOT NULL)'),
	qr/WARNING.*no rows of table public.early.*HINT.*set_branch_access.*by => 'shop_id'/s,
	'without "future", a new table gets a warning with the call');
is(access('early'), 'unset', 'and stays empty');

# --- future => 'own' ----------------------------------------------------------------------------
$owner->sql('ALTER TABLE early DROP shop_id; SELECT ' . call("$arguments, nulls => 'read'"));
is(access(qw(cost early)), 'own,own,read all,none', 'a further call places more tables');
$owner->sql('CREATE TABLE left_out (id int PRIMARY KEY, sale int)');
$owner->sql('SELECT ' . call(q{write => 'own', nulls => 'read', future => 'own'}));
like(
	migrate(
		q{CREATE TABLE gift (id int PRIMARY KEY); INSERT INTO gift VALUES (1), (2), (3);
		ALTER TABLE gift ADD shop_id int; UPDATE gift SET shop_id = 5 + id WHERE id > 1;
		CREATE TABLE wrap (id int PRIMARY KEY, gift int NOT NULL);
		INSERT INTO wrap VALUES (1, 2), (2, 3);
		ALTER TABLE wrap ADD FOREIGN KEY (gift) REFERENCES gift DEFERRABLE INITIALLY DEFERRED;
		INSERT INTO wrap VALUES (3, 2);
		CREATE TABLE cost_note (id int PRIMARY KEY, cost int NOT NULL REFERENCES cost);
		INSERT INTO cost_note VALUES (1, 1), (2, 2);
		CREATE TABLE colour (id int PRIMARY KEY); CREATE TABLE later (id int PRIMARY KEY);
		SAVEPOINT s; CREATE TABLE undone (shop_id int); ROLLBACK TO s;
		CREATE TABLE scratch (shop_id int); DROP TABLE scratch}),
	qr/no rows of table public.colour/,
	'a migration builds tables in several statements');
is( access(qw(gift wrap colour cost_note)),
	'own,own,none own,own unset unset',
	'they are placed at its commit');
$chain->sync;
is( $leeds->sql(
		q{SELECT array_agg(id ORDER BY id) FROM gift
		UNION ALL SELECT array_agg(id ORDER BY id) FROM wrap}
	),
	"{2}\n{1,3}",
	'the shop gets only the rows that have its value, or hang on those');

$owner->sql('INSERT INTO colour VALUES (1)');
like(
	migrate(
		map { "ALTER TABLE $_ ADD s int NOT NULL DEFAULT 1 REFERENCES sale;" }
		  qw(left_out colour later)),
	qr/public.colour\n.*has had rows/,
	'a later foreign key');
is( access(qw(left_out colour later)),
	'unset unset own,own',
	'opens only a table that came after the call, and has had no rows');
like(
	$chain->await_finding(office => 'branch_table_unset'),
	qr/public.colour, because it has had rows/,
	'check() has the reason');

migrate('ALTER TABLE login ADD FOREIGN KEY (id) REFERENCES early');
$chain->sync;
$office->pause('leeds');
$leeds->pause('office');
migrate(
	'INSERT INTO early VALUES (1), (2); ALTER TABLE early ADD shop_id int;
	UPDATE early SET shop_id = 8 WHERE id = 2'
);
is( access(qw(early login)),
	'own,own,read own,own',
	'an open table is narrowed with its child, while the shop is away');
$office->resume('leeds');
$leeds->resume('office');
$chain->sync;
is($leeds->sql('SELECT id FROM early'), 1, 'the shop keeps the rows without a value');

# --- future => 'all' ----------------------------------------------------------------------------
$owner->sql('SELECT ' . call("$arguments, nulls => 'read', future => 'all'"));
migrate(
	q{CREATE TABLE size (id int PRIMARY KEY); CREATE TABLE offer (id int PRIMARY KEY, shop_id int);
	CREATE TABLE doubtful (id int PRIMARY KEY, sale int REFERENCES sale);
	CREATE TABLE line_copy AS TABLE line; CREATE TABLE by_hand (id int PRIMARY KEY);
	SELECT converge.set_branch_access('by_hand', 'none')});
is( access(qw(size offer doubtful line_copy by_hand)),
	'all,none own,own,read unset unset none,none',
	'"all" uses the other arguments too');
migrate(
	'ALTER TABLE doubtful DROP CONSTRAINT doubtful_sale_fkey;
	ALTER TABLE later DROP CONSTRAINT later_s_fkey'
);
is(access(qw(doubtful later)), 'unset own,own', 'dropping a foreign key opens nothing');
$owner->sql('DROP TABLE doubtful; SELECT ' . call("$arguments, nulls => 'read', future => 'all'"));
is(access('later'), 'own,own', 'nor does a call after that');
like(
	migrate('ALTER TABLE size ADD sale int REFERENCES sale'),
	qr/still read all rows of table public.size/,
	'an open table that comes into doubt');
is($office->sql(q{SELECT count(*) FROM converge.diagnostics WHERE finding ~ 'still read.*size'}),
	1, 'is also a finding');

$office->sql('SET ROLE hr; CREATE TABLE bonus (id int PRIMARY KEY)');
$owner->sql(
	q{SELECT set_config('search_path', '', false); SET check_function_bodies = off;
	CREATE TABLE public.restored (id int PRIMARY KEY)});
is(access(qw(bonus restored)), 'unset unset', "neither another role's table nor a restored one");

like(
	migrate(
		q{CREATE TABLE blocked (id int PRIMARY KEY,
			sale int NOT NULL GENERATED ALWAYS AS (id) STORED REFERENCES sale);
		INSERT INTO blocked VALUES (1)}),
	qr/WARNING.*public.blocked.*is generated/s,
	'if placing fails, there is a warning');
is($office->sql('SELECT count(*) FROM blocked') . ' ' . access('blocked'),
	'1 unset', 'and the migration commits');
like(
	$chain->await_finding(office => 'branch_table_unset'),
	qr/public.blocked, because cannot .*is generated/,
	'check() has the error');

like(
	migrate('ALTER TABLE sale RENAME shop_id TO store'),
	qr/no longer opened/,
	'renaming the column');
migrate('CREATE TABLE till (id int PRIMARY KEY, store int NOT NULL)');
is(access('till'), 'unset', 'does not open the tables that have its new name');
$chain->sync;
$chain->is_well_ok(qw(office leeds));

done_testing();
