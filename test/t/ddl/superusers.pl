# Everything as a superuser: the calls say what to do, both ways work, and nothing is sent that
# cannot run.
use strict;
use warnings;
use Converge;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN; CREATE ROLE other');
my ($paris, $london) = map { $g->database($_) } qw(paris london);
$paris->sql(
	q{CREATE TABLE cart (id serial PRIMARY KEY, item text); CREATE SCHEMA "Old Shop";
	CREATE TYPE "Old Shop".pair AS (a int);
	CREATE DOMAIN positive AS int; CREATE SEQUENCE free; CREATE VIEW items AS SELECT item FROM cart;
	CREATE TABLE visit (id int PRIMARY KEY) PARTITION BY RANGE (id);
	CREATE TABLE visit_0 PARTITION OF visit DEFAULT;
	CREATE FUNCTION plain() RETURNS int LANGUAGE sql AS 'SELECT 1';
	CREATE FUNCTION mighty() RETURNS int LANGUAGE sql SECURITY DEFINER AS 'SELECT 1'});

sub said { my ($node, $sql) = @_; return ($node->try($sql))[2] }

sub failures
{
	$_->wait_synced for $g->nodes;
	return join '',
	  map { $_->sql('SELECT string_agg(error, $$; $$) FROM converge.command_results') } $g->nodes;
}

# --- what the calls say -------------------------------------------------------------------------
my $warning = qr/WARNING:  migrations that a superuser runs will not be replicated/;
my %said = (
	paris => said($paris, $g->create_call('paris', 'ddl => true')),
	london => said($london, $g->join_call('london', 'paris', 'ddl => true')));
$g->count_in(qw(paris london));
like(
	$said{$_},
	qr/$warning.*owns table public.cart.*converge.set_owner\(/s,
	"$_ is told of the ordinary owner") for qw(paris london);
my %consent =
  map { $_ => $said{$_} =~ /(ALTER DATABASE $_ SET converge.accept_superuser_ddl = on;)/ }
  qw(paris london);
is(scalar(grep { defined } values %consent), 2, 'both calls print the command to consent');

# --- without consent ----------------------------------------------------------------------------
like(
	said($paris, $_),
	qr/NOTICE:  command was run on this node only.*accept_superuser_ddl/s,
	"stays local: $_")
  for q{CREATE TYPE mood AS ENUM ('calm')}, 'CREATE INDEX mine ON cart (item)',
  'CREATE INDEX CONCURRENTLY ON cart (item)',
  'CREATE SEQUENCE own', 'DROP INDEX mine';
$paris->sql('SET converge.replicate_ddl = off; GRANT CREATE ON SCHEMA public TO other');
is(said($paris, 'CREATE TEMP TABLE t (i int); CREATE INDEX ON t (i); DROP TABLE t'),
	'', 'temporary objects need no notice');
$paris->fails_ok(
	$_, '55000',
	qr/cannot replicate this command.*accept_superuser_ddl = on/s,
	"is refused: $_")
  for 'CREATE TABLE page (id int PRIMARY KEY)', 'ALTER TABLE cart ADD note text',
  'ALTER TABLE cart OWNER TO shop',
  'GRANT SELECT ON cart TO other',
  q{SELECT converge.execute_ddl('CREATE SEQUENCE vain')};
$paris->fails_ok(
	'SET ROLE other; CREATE TABLE page (id int PRIMARY KEY)',
	'55000',
	qr/On node "london", role "other" cannot create tables in schema "public"/,
	'a table is refused if only this node has granted the privilege for it');
is($paris->sql('SELECT count(*) FROM converge_internal.ddl_commands'),
	'0', 'no command of a superuser was sent without consent');

# --- with consent -------------------------------------------------------------------------------
my $session = $paris->server->background_psql('paris');
$paris->sql($consent{paris});
$paris->fails_ok(
	$_, '55000',
	qr/On node "london", converge.accept_superuser_ddl is off/,
	"all nodes have to consent: $_"
) for 'CREATE SEQUENCE early', 'CREATE INDEX CONCURRENTLY early ON cart (id)';
my $id =
  (split /\n/, ($paris->try(q{SELECT converge.execute_ddl('CREATE SEQUENCE approved')}))[1])[0];
like(
	failures(),
	qr/cannot run as a superuser.*requires converge.accept_superuser_ddl/,
	'a node that has not consented runs nothing');
$london->fails_ok(
	"SELECT converge.run_ddl('$id')",
	'42501',
	qr/after SET converge.accept_superuser_ddl = on/,
	'run_ddl() needs consent too');
$london->runs_ok("SET converge.accept_superuser_ddl = on; SELECT converge.run_ddl('$id')",
	'a superuser can allow a single command');

$london->sql($consent{london});
$session->query_safe(
	q{ALTER TABLE cart ADD note text; CREATE EXTENSION pg_buffercache;
	CREATE TYPE size AS ENUM ('s');
	CREATE TABLE page (id serial PRIMARY KEY, s size); INSERT INTO page (s) VALUES ('s');
	GRANT SELECT ON page TO other}
);
$session->quit;
is(failures(), '', 'consent takes effect at once, in open sessions too');
is( $london->sql(
		q{SELECT s, has_table_privilege('other', 'page', 'SELECT'),
		to_regclass('pg_buffercache') FROM page}
	),
	's|t|pg_buffercache',
	'the migration of a superuser arrives after consent');

$london->pause('paris');
$paris->runs_ok(
	'GRANT ALL ON SCHEMA "Old Shop" TO shop; SET ROLE shop;
	CREATE TABLE "Old Shop".late (id int PRIMARY KEY)',
	'a privilege that is still on its way counts');
$london->resume('paris');

my $tokyo = $g->database('tokyo');
like(
	said($tokyo, $g->join_call('tokyo', 'paris', 'ddl => true')),
	qr/$warning.*each node consents for itself/s,
	'a newcomer is told to consent');
$g->count_in('tokyo');
is($tokyo->sql('SHOW converge.accept_superuser_ddl'), 'off', 'a newcomer does not inherit consent');
$_->sql('ALTER DATABASE ' . $_->name . ' RESET converge.accept_superuser_ddl') for $paris, $london;

# --- with an ordinary owner ---------------------------------------------------------------------
$paris->fails_ok(
	'SELECT converge.set_owner(current_user)',
	'22023',
	qr/is a superuser/,
	'the new owner must be an ordinary role');
like(
	said($_, q{SELECT converge.set_owner('shop')}),
	qr/function public.mighty\(\) keeps its owner/,
	'set_owner() works on ' . $_->name) for $g->nodes;
is( $tokyo->sql(
		q{SELECT string_agg(name, ' ' ORDER BY name) FROM (SELECT relname, relowner, relnamespace
		FROM pg_class UNION SELECT proname, proowner, pronamespace FROM pg_proc
		UNION SELECT typname, typowner, typnamespace FROM pg_type) o (name, owner, schema)
		WHERE schema IN ('public'::regnamespace, '"Old Shop"'::regnamespace)
		AND owner <> 'shop'::regrole AND name !~ 'pg_buffercache'}
	),
	'mighty',
	'set_owner() leaves a superuser only what must stay');
$london->sql(
	q{SET ROLE shop; ALTER TABLE cart DROP note; CREATE TABLE "Old Shop".shelf (id int PRIMARY KEY);
	INSERT INTO "Old Shop".shelf VALUES (1)}
);
is(failures(), '', 'the new owner migrates without a failure');
is($tokyo->sql('TABLE "Old Shop".shelf'), '1', 'the migration of the new owner reaches all nodes');
$paris->fails_ok(
	"SET SESSION AUTHORIZATION shop; $_ converge.accept_superuser_ddl = on",
	'42501',
	qr/permission denied/,
	"the owner cannot consent: $_") for 'SET', 'ALTER DATABASE paris SET', 'ALTER ROLE shop SET';
$paris->fails_ok(
	'ALTER TABLE cart OWNER TO other',
	'55000',
	qr/cannot replicate/,
	'a superuser cannot send what the owner could not run');

done_testing();
