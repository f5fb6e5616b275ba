# Migrations that create extensions, and event triggers that fire for migrations.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], local_ddl => 1);
my ($a, $b) = $g->nodes;
my $owner = $Converge::owner;
my $extensions =
  q{SELECT string_agg(extname, ' ' ORDER BY extname) FROM pg_extension WHERE extname !~ '^p'};

sub said { my ($sql) = @_; return ($a->as_owner->try($sql))[2] }

# --- extensions ---------------------------------------------------------------------------------
$g->migrate(
	q{BEGIN; CREATE EXTENSION IF NOT EXISTS citext; CREATE TABLE account (email citext PRIMARY KEY);
	INSERT INTO account VALUES ('Ann'); COMMIT}
);
is($b->sql(q{SELECT email FROM account WHERE email = 'ann'}),
	'Ann', 'a trusted extension arrives before its table');
$g->migrate(
	'CREATE SCHEMA "my tools";
	CREATE EXTENSION "uuid-ossp" WITH SCHEMA "my tools" VERSION \'1.1\' CASCADE'
);
is($b->sql(q{SELECT extnamespace::regnamespace FROM pg_extension WHERE extname = 'uuid-ossp'}),
	'"my tools"', 'an extension arrives with its options');
$g->migrate('DROP EXTENSION "uuid-ossp"');
$b->sql('CREATE EXTENSION hstore');
$g->migrate('CREATE EXTENSION hstore');
is($b->sql($extensions), 'citext hstore', 'an extension can be dropped, and may be there already');
like(
	said('DROP EXTENSION hstore'),
	qr/this node only.*On node "b", another role owns/s,
	'a DROP that would fail stays local');
$b->sql("REVOKE CREATE ON DATABASE postgres FROM $owner");
like(
	said('CREATE EXTENSION ltree'),
	qr/this node only.*cannot install extension "ltree" on node "b"/s,
	'a CREATE EXTENSION that would fail stays local');
$b->sql("GRANT CREATE ON DATABASE postgres TO $owner");

# --- event triggers -----------------------------------------------------------------------------
$g->migrate('CREATE TABLE ddl_log (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), tag text)');
$_->sql(<<"SQL") for $g->nodes;
CREATE SCHEMA local; CREATE TABLE local.reloads (tag text); GRANT ALL ON SCHEMA local TO $owner;
GRANT ALL ON local.reloads TO $owner;
GRANT EXECUTE ON FUNCTION converge.execute_ddl(text) TO $owner;
CREATE FUNCTION log_ddl() RETURNS event_trigger
	LANGUAGE plpgsql AS 'BEGIN INSERT INTO public.ddl_log (tag) VALUES (tg_tag); END';
CREATE FUNCTION reload() RETURNS event_trigger
	LANGUAGE plpgsql AS 'BEGIN INSERT INTO local.reloads VALUES (tg_tag); END';
CREATE FUNCTION extend() RETURNS event_trigger
	LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog AS \$\$
DECLARE t text;
BEGIN
	FOR t IN SELECT object_identity FROM pg_event_trigger_ddl_commands()
		WHERE object_type = 'table' LOOP
		EXECUTE format('ALTER TABLE %s ADD COLUMN tenant int DEFAULT 7, ENABLE ROW LEVEL SECURITY',
			t);
	END LOOP;
END \$\$;
CREATE FUNCTION add_index() RETURNS event_trigger
	LANGUAGE plpgsql AS 'BEGIN CREATE INDEX ON public.account (email); END';
CREATE EVENT TRIGGER log_ddl ON ddl_command_end EXECUTE FUNCTION log_ddl();
CREATE EVENT TRIGGER reload ON ddl_command_end WHEN TAG IN ('CREATE VIEW')
	EXECUTE FUNCTION reload();
ALTER EVENT TRIGGER reload ENABLE ALWAYS;
SQL
$g->migrate(
	'DELETE FROM ddl_log; CREATE TABLE item (id int PRIMARY KEY); CREATE VIEW items AS TABLE item;
	INSERT INTO item VALUES (1)'
);
$g->converged_ok('a trigger that logs commands stops nothing', 'item', 'ddl_log');
is( $b->sql(q{SELECT string_agg(tag, ', ' ORDER BY tag) FROM ddl_log}),
	'CREATE TABLE, CREATE VIEW',
	'the event trigger has logged each command once, and none of ours');
is($_->sql('TABLE local.reloads'),
	'CREATE VIEW', 'an event trigger that is enabled ALWAYS fires on ' . $_->name)
  for $g->nodes;

# triggers fire in the order of their names: before ours, and after
for my $name (qw(aardvark zebra))
{
	$_->sql(
		"SET converge.replicate_ddl = off; CREATE EVENT TRIGGER $name ON ddl_command_end
			WHEN TAG IN ('CREATE TABLE', 'CREATE TABLE AS') EXECUTE FUNCTION extend()"
	) for $g->nodes;
	$g->migrate(
		"CREATE TABLE $name (id serial PRIMARY KEY); INSERT INTO $name DEFAULT VALUES;
		CREATE TABLE ${name}_copy AS SELECT 1 AS id"
	);
	is($b->sql("SELECT tenant, relrowsecurity FROM $_, pg_class WHERE relname = '$_'"),
		'7|t', "what $name does to table $_ travels")
	  for $name, "${name}_copy";
	$_->sql("DROP EVENT TRIGGER $name") for $g->nodes;
}

my $indexes = q{SELECT count(*) FROM pg_indexes WHERE tablename = 'account'};
$_->sql(
	q{CREATE EVENT TRIGGER add_index ON ddl_command_end WHEN TAG IN ('CREATE SEQUENCE')
	EXECUTE FUNCTION add_index()}
) for $g->nodes;
$g->migrate(q{SELECT converge.execute_ddl('CREATE SEQUENCE explicit')});
is($_->sql($indexes), '2', 'what an event trigger does for execute_ddl() arrives on ' . $_->name)
  for $g->nodes;
$_->sql('ALTER EVENT TRIGGER add_index ENABLE ALWAYS') for $g->nodes;
$g->migrate('CREATE SEQUENCE each_node');
is($_->sql($indexes), '3',
	'the commands of a trigger that fires everywhere are not sent: ' . $_->name)
  for $g->nodes;

$g->migrate('CREATE TABLE price (id int PRIMARY KEY, cents int); INSERT INTO price VALUES (1, 1)');
$g->migrate('ALTER TABLE price ALTER cents TYPE int USING cents * 100');
$_->as_owner->runs_ok(
	'ALTER TABLE price DISABLE TRIGGER USER; ALTER TABLE price ENABLE TRIGGER USER;
	UPDATE price SET cents = cents + 1',
	'a command that stays on its node can follow a conversion: ' . $_->name) for $g->nodes;
$g->converged_ok('after the commands of event triggers', 'price');

$g->migrate('CREATE MATERIALIZED VIEW counted AS SELECT count(*) FROM item');
my $c = Converge::Node->new('c', Converge::new_server('c'), 'postgres');
$c->start;
Converge::create_roles($c->server);
$c->sql('CREATE EXTENSION IF NOT EXISTS pg_converge');
$c->sql(
	sprintf
	  q{SELECT converge.join_group('c', '%s user=replicator', '%s user=replicator', ddl => true)},
	$c->conninfo, $a->conninfo);
is($c->sql('TABLE counted'), '1', 'a join fires no trigger');

done_testing();
