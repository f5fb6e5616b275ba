# replicate_schema(): which tables it takes, and those that come later.
#
# The nodes are configured by hand, because create_group() makes this call itself, and leaves
# neither a schema to call it for nor a sequence to warn of.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], by_hand => 1);
my ($a, $b) = $g->nodes;

sub replicated
{
	my ($node, $schema) = @_;
	return $node->sql("SELECT string_agg(c.relname, ' ' ORDER BY c.relname COLLATE \"C\") "
		  . "FROM converge.replicated r"
		  . " JOIN pg_class c ON c.oid = r.relid WHERE c.relnamespace = '$schema'::regnamespace");
}

# --- what stays out ----------------------------------------------------------------
$g->all('CREATE SCHEMA shop; CREATE TABLE shop.item (id int PRIMARY KEY, name text);'
	  . 'CREATE TABLE shop.audit (id int PRIMARY KEY); '
	  . 'CREATE TABLE shop."Old Orders" (id int PRIMARY KEY);'
	  . 'CREATE TABLE shop.django_migrations (id int PRIMARY KEY, name text);'
	  . 'CREATE TABLE shop."SequelizeMeta" (name text PRIMARY KEY);'
	  . 'CREATE TABLE shop.migrations (id int PRIMARY KEY, bird text)');
my ($rc, undef, $notices) =
  $a->try(q{SELECT converge.replicate_schema('shop', exclude => '{Audit,"Old Orders"}')});
is($rc, 0, 'a schema is replicated');
is( replicated($a, 'shop'),
	'item migrations',
	'excluded tables and those of migration tools stay out');
like(
	$notices,
	qr/"django_migrations" is not replicated.*"SequelizeMeta" is not replicated/s,
	'a notice names the table of a migration tool');
unlike($notices, qr/"migrations"/, 'a table about the migrations of birds is replicated');
$a->fails_ok(
	q{SELECT converge.replicate_schema('shop', exclude => '{shop.audit}')},
	'42P01',
	qr/schema "shop" has no table "shop.audit"/,
	'a name that no table has is an error');
$a->sql(q{SELECT converge.replicate('shop.django_migrations')});
is( replicated($a, 'shop'),
	'django_migrations item migrations',
	'the table of a migration tool is replicated if it is named');
is($a->sql('SELECT converge.replicate_schema(NULL)'), '', 'replicate_schema(NULL) does nothing');

# --- what is filled on each node ------------------------------------------------------
# (pg_trgm stands for an extension with tables)
$g->all(
	q{CREATE EXTENSION pg_trgm; CREATE SCHEMA geo;
	CREATE TABLE geo.systems (id int PRIMARY KEY, v text);
	ALTER EXTENSION pg_trgm ADD TABLE geo.systems;
	CREATE TABLE geo.place (id int PRIMARY KEY, name text);
	CREATE TABLE geo.version (version int PRIMARY KEY, cron_on timestamptz);
	CREATE TABLE geo."SchemaVersions" (id int PRIMARY KEY, "ScriptName" text);
	CREATE TABLE geo.migrations (id int PRIMARY KEY, name text, executed_at timestamptz);
	CREATE TABLE geo.updatelog (ul_key text PRIMARY KEY)}
);
$_->sql(sprintf q{INSERT INTO geo.systems VALUES (1, '%s'); INSERT INTO geo.version VALUES (%d)},
	$_->name, $_ == $a ? 1 : 2)
  for $a, $b;
($rc, undef, $notices) = $a->try(q{SELECT converge.replicate_schema('geo')});
is(replicated($a, 'geo'), 'place', 'tables of extensions and notes of migration tools stay out');
like(
	$notices,
	qr/"systems" is not replicated because extension "pg_trgm"/,
	'a notice names the table of an extension');
$b->sql(q{SELECT converge.replicate_schema('geo')});
$a->sql(q{INSERT INTO geo.place VALUES (1, 'Ulm')});
$g->converged_ok('beside tables that stay out', 'geo.place');
$a->sql(q{DELETE FROM geo.systems; SELECT converge.replicate('geo.systems')});
$b->sql(q{DELETE FROM geo.systems; SELECT converge.replicate_schema('geo')});
is(replicated($b, 'geo'), 'place systems', 'what a peer replicates is replicated here, too');

# --- what comes later ---------------------------------------------------------------
$g->all(
	q{CREATE SCHEMA later; CREATE TABLE later.there (id int PRIMARY KEY);
	SELECT converge.replicate_schema('later', exclude => '{notes}', future => true)});
$g->all('CREATE TABLE later.notes (id int PRIMARY KEY); '
	  . 'CREATE TABLE later.orders (id int PRIMARY KEY DEFAULT 1, v text);'
	  . 'CREATE UNLOGGED TABLE later.cache (id int PRIMARY KEY); '
	  . 'CREATE TABLE later.schema_migrations (version text);'
	  . 'CREATE TABLE later.chosen AS SELECT 1 AS id; SELECT 1 AS id INTO later.selected;'
	  . 'CREATE TABLE later.parted (id int PRIMARY KEY) PARTITION BY RANGE (id);'
	  . 'CREATE TABLE later.part PARTITION OF later.parted DEFAULT');
is( replicated($_, 'later'),
	'chosen orders parted selected there',
	$_->name . ': new tables are replicated') for $a, $b;
$a->sql(q{INSERT INTO later.orders (v) VALUES ('x'); INSERT INTO later.parted VALUES (1)});
$g->converged_ok('after writes to new tables', 'later.orders', 'later.parted');

$g->all(
	'CREATE TABLE later.ranged (id int PRIMARY KEY) PARTITION BY RANGE (id);
	CREATE TABLE later.alike (LIKE later.ranged INCLUDING ALL);
	CREATE TABLE later.copied AS SELECT * FROM later.orders WITH NO DATA'
);
is( replicated($_, 'later'),
	'alike chosen copied orders parted ranged selected there',
	$_->name . ': tables that are made like a replicated one are replicated') for $a, $b;
$a->sql(
	q{INSERT INTO later.alike VALUES (10); INSERT INTO later.copied SELECT id, v FROM later.orders}
);
$g->converged_ok('copied tables have rows of their own', 'later.alike', 'later.copied');
is($b->sql('SELECT id, v FROM later.copied'), '1|x', 'the rows of a copied table reach the peer');
$_->sql('ALTER TABLE later.ranged ATTACH PARTITION later.alike FOR VALUES FROM (10) TO (20)')
  for $a, $b;
$a->sql('INSERT INTO later.ranged VALUES (11)');
$g->converged_ok('a new table is attached to another', 'later.ranged');
is($b->sql('SELECT id FROM later.ranged ORDER BY id'),
	"10\n11", 'an attached table is replicated as a part of its parent');

$a->fails_ok(
	'CREATE TYPE later.kind AS (id int); CREATE TABLE later.typed OF later.kind',
	'0A000',
	qr/cannot replicate typed table.*To keep the table local/s,
	'a new table that cannot be replicated is refused');

$a->sql('ALTER SCHEMA later RENAME TO now');
$a->sql('CREATE TABLE now.renamed (id int PRIMARY KEY)');
like(replicated($a, 'now'), qr/renamed/, 'the schema may be renamed');
$a->sql(q{SELECT converge.replicate_schema('now', exclude => '{notes}', future => false)});
$a->sql('CREATE TABLE now.too_late (id int PRIMARY KEY)');
unlike(replicated($a, 'now'),
	qr/too_late/, 'new tables stay local once their schema is switched off');

$b->sql('CREATE ROLE builder; GRANT CREATE, USAGE ON SCHEMA later TO builder');
$b->fails_ok(
	q{SET ROLE builder; SELECT converge.replicate_schema('later', future => false)},
	'42501',
	qr/must be owner of schema later/,
	'only the owner of a schema may switch it off');
$b->sql('SET ROLE builder; CREATE TABLE later.built (id int PRIMARY KEY)');
like(replicated($b, 'later'), qr/built/, 'tables of all roles that may create them are replicated');
$b->sql('DROP SCHEMA later CASCADE');
is($b->sql('SELECT count(*) FROM converge.replicated_schemas'),
	'0', 'a schema that is gone is forgotten');

# --- many tables -------------------------------------------------------------------
# A query of the catalogs may get a plan that reads all of them, so none is run for each table.
sub queries_for
{
	my ($n) = @_;
	$a->sql(
		join ';',
		"CREATE SCHEMA many$n",
		map { "CREATE TABLE many$n.t$_ (k int PRIMARY KEY, id serial, picture oid)" } 1 .. $n);
	my $said = (
		$a->try(
			"SET debug_print_rewritten = on; SET debug_pretty_print = off;
			SET client_min_messages = log; SELECT converge.replicate_schema('many$n')"
		))[2];
	my $may_collide = qr/uses a sequence that can generate the same values/;
	is(scalar(() = $said =~ /WARNING:  column id of table many$n\.t\d+ $may_collide/g),
		$n, "each of $n tables has its notice");
	is(scalar(() = $said =~ /WARNING:  column "picture" of table "t\d+" is not safe/g),
		$n, 'each of many tables has its warning');
	return scalar grep { /:relid\s+\d{4}\s/ } split /^.*LOG:  rewritten parse tree/m, $said;
}
my $few = queries_for(2);
cmp_ok($few, '>', 0, 'queries of the catalogs are counted');
is(queries_for(12), $few, 'more tables take no more queries of the catalogs');

done_testing();
