# A node on another server gets the settings and privileges of the database, or is told their
# commands.
use strict;
use warnings;
use Group;
use PostgreSQL::Test::Utils;
use Test::More;

my $roles = 'CREATE ROLE shop LOGIN; CREATE ROLE "Mi grator"; CREATE ROLE web LOGIN';
my $g = Group->new(roles => $roles, conf => "timezone = 'Europe/Paris'\n");
my $locale = "TEMPLATE template0 ENCODING 'UTF8' LOCALE";
my $paris = $g->database('shop', "OWNER shop $locale 'C.UTF-8'");
$paris->sql(<<'SQL');
CREATE ROLE analyst;
CREATE ROLE unrelated IN ROLE pg_monitor;
GRANT "Mi grator" TO web;
ALTER ROLE web SET statement_timeout = '7s';
ALTER DATABASE shop SET app.motto = 'it''s a=b; -- "c"';
SET ROLE shop;
CREATE SCHEMA "Sales, EU";
CREATE TABLE "Sales, EU".sale (id int PRIMARY KEY);
ALTER DATABASE shop SET search_path = "$user", "Sales, EU", public;
ALTER DATABASE shop SET datestyle = 'ISO, DMY';
ALTER DATABASE shop CONNECTION LIMIT 50;
ALTER ROLE shop IN DATABASE shop SET timezone = 'Asia/Tokyo';
COMMENT ON DATABASE shop IS 'the shop''s';
REVOKE ALL ON DATABASE shop FROM PUBLIC;
GRANT CONNECT ON DATABASE shop TO replicator;
GRANT CREATE, CONNECT ON DATABASE shop TO "Mi grator" WITH GRANT OPTION;
SET ROLE "Mi grator";
GRANT CONNECT ON DATABASE shop TO web;
RESET ROLE;
GRANT CONNECT ON DATABASE shop TO analyst;
ALTER ROLE web IN DATABASE shop SET search_path = '';
ALTER DATABASE shop SET lo_compat_privileges = on;
ALTER DATABASE shop SET app.jwt_secret = 'sesame';
SQL
$g->create('shop', 'ddl => true');

my $server =
  Converge::new_server('london', conf => "timezone = 'Europe/London'\ndatestyle = 'iso, dmy'\n");
$server->start;
$server->safe_psql('postgres',
	"CREATE ROLE replicator LOGIN; $roles; CREATE DATABASE shop $locale 'C'");
my $london = Converge::Node->new('london', $server, 'shop');
my $join =
  sprintf "CREATE EXTENSION pg_converge; "
  . "SELECT converge.join_group('london', '%s user=replicator', '%s', ddl => true)",
  $london->conninfo, $g->address('shop');

my ($create) = ($london->try($join))[2] =~ /ERROR.*different locale.*(CREATE DATABASE .*?;)/s;
like($create, qr/LC_CTYPE 'C.UTF-8'/, 'another locale is refused, with the command');
$server->safe_psql('postgres', "DROP DATABASE shop WITH (FORCE); $create");
my $said = ($london->try($join))[2];
like($said, qr/has joined the group/, 'the node joins after the printed command');
is( $server->safe_psql(
		'shop',
		"SELECT count(*), current_setting('timezone') FROM sale",
		extra_params => [ '-U', 'shop' ]),
	'0|Asia/Tokyo',
	'the application finds its tables and its time zone');
is(join("\n", $said =~ /^((?:ALTER|GRANT) .*)/mg) . "\n", <<'END', 'what is not copied is named');
GRANT "Mi grator" TO web;
GRANT CONNECT ON DATABASE shop TO analyst; -- after creating the role
ALTER ROLE web SET statement_timeout = '7s';
ALTER DATABASE shop SET "TimeZone" = 'Europe/Paris';
ALTER DATABASE shop SET "app.jwt_secret" = '...'; -- with its value
ALTER DATABASE shop SET lo_compat_privileges = 'on';
END

my $findings = "FROM converge.diagnostics WHERE code = 'database_differs'";
is($london->sql("SET ROLE web; SELECT count(*), count(command) $findings"),
	'6|3', 'check() names the properties that were not copied');
unlike($_->sql("SELECT * $findings; TABLE converge.peer_facts"),
	qr/sesame/, $_->name . ' shows no secret')
  for $paris, $london;
$london->sql('CREATE ROLE analyst');
$london->sql(
	join "\n",
	$london->sql("SELECT command FROM converge.choices() WHERE choice = 'allow'"),
	$london->sql("SELECT command $findings AND command !~ '^SELECT'"),
	$london->sql("SELECT what_to_do $findings AND command IS NULL") =~ /^-- (ALTER .*)/mg,
	"ALTER DATABASE shop SET app.jwt_secret = 'sesame'");
is($_->sql("SELECT finding $findings"),
	'', 'after the commands of check(), nothing differs on ' . $_->name)
  for $paris, $london;

sub dumped
{
	my ($node) = @_;
	my ($dump) = run_command([ 'pg_dump', '--create', '--schema-only', '-d', $node->connstr ]);
	return join "\n", grep { /DATABASE|SESSION AUTH/ && !/converge\.|Europe/ } split /\n/, $dump;
}
like(dumped($paris), qr/SET SESSION AUTHORIZATION "Mi grator"/, 'a dump has the properties');
is(dumped($london), dumped($paris), 'both nodes dump the same properties');

$london->sql("GRANT CONNECT ON DATABASE shop TO PUBLIC; ALTER DATABASE shop SET work_mem = '9MB'");
like(
	$london->sql($london->sql("SELECT command $findings AND level = 'warn'")),
	qr/\A.*this node:\|GRANT .* TO replicator; REVOKE CONNECT ON DATABASE shop FROM PUBLIC;$/m,
	'check() notices a later difference in privileges');
like(
	$paris->sql("SELECT level, command $findings ORDER BY 1"),
	qr/\Aok\|ALTER DATABASE shop SET work_mem = '9MB';\nwarn\|SELECT [^\n]*\z/,
	'tuning may differ, and no command undoes a REVOKE');

my $other = $g->database('other', "$locale 'C'");
$other->sql('CREATE SCHEMA "Sales, EU"; CREATE TABLE "Sales, EU".sale (id int PRIMARY KEY)');
like(
	$g->join('other', 'shop', 'ddl => true'),
	qr/WARNING.*different locale/,
	'with a schema that is loaded by hand, a locale is a warning');
ok($other->wait_for("SELECT count(*) $findings AND subject ~ '^locale'", '2'),
	'check() reports a different locale');

done_testing();
