# A group that was made for all schemas replicates those that come later.
use strict;
use warnings;
use Converge;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN');
my ($paris, $london) = map { $g->database($_, 'OWNER shop') } qw(paris london);
$g->create('paris', 'ddl => true');
$g->join('london', 'paris', 'ddl => true');

sub migrate
{
	my ($node, $sql) = @_;
	my ($rc, undef, $said) = $node->try("SET ROLE shop; $sql");
	die $said if $rc != 0;
	$_->wait_synced for $g->nodes;
	return $said;
}

sub is_replicated
{
	my ($node, $table) = @_;
	return $node->sql("SELECT count(*) FROM converge.tables WHERE \"table\" = '$table'::regclass");
}

is( migrate(
		$london, 'CREATE SCHEMA crm; CREATE TABLE crm.person (id serial PRIMARY KEY, name text)'),
	'',
	'a new schema is replicated without a message');
migrate($_, "INSERT INTO crm.person (name) VALUES ('" . $_->name . "')") for $g->nodes;
is($_->sql(q{SELECT string_agg(name, ' ' ORDER BY name) FROM crm.person}),
	'london paris', 'the rows of a new schema reach ' . $_->name)
  for $g->nodes;
migrate(
	$paris,
	'CREATE SCHEMA whole CREATE TABLE t (id serial PRIMARY KEY) CREATE VIEW v AS TABLE t;
	INSERT INTO whole.t DEFAULT VALUES'
);
migrate($london, 'INSERT INTO whole.t DEFAULT VALUES');
is($paris->sql('SELECT count(*) FROM whole.v'),
	'2', 'the rows of a table within CREATE SCHEMA are replicated');
$_->sql('CREATE SCHEMA given AUTHORIZATION shop') for $g->nodes;
migrate($paris, 'CREATE TABLE given.t (id int PRIMARY KEY)');
is(is_replicated($london, 'given.t'),
	'1', 'a schema that a superuser has made on each node is replicated');
$paris->sql(
	'CREATE SCHEMA admin; CREATE TABLE admin.t (id int); SET converge.replicate_ddl = off;
	CREATE SCHEMA scratch; CREATE TABLE scratch.t (id int)'
);
is(is_replicated($paris, $_), '0', "$_ is in a schema of one node") for qw(admin.t scratch.t);

# --- a group from an earlier release --------------------------------------------------------------
$_->sql('ALTER DATABASE ' . $_->name . ' RESET converge.new_schemas') for $g->nodes;
my $said = migrate($paris,
	'CREATE SCHEMA "Old"; CREATE TABLE "Old".t (id int PRIMARY KEY); INSERT INTO "Old".t VALUES (1)'
);
like(
	$said,
	qr/WARNING:  rows of new table "t" will not be replicated/,
	'a group that has not decided gets a warning');
my $finding =
  q{SELECT level, command FROM converge.diagnostics WHERE code = 'table_local' AND subject ~ 'Old'};
$london->sql('INSERT INTO "Old".t VALUES (1)');
ok($paris->happens($finding, 'warn|'), 'check() has no command that could overwrite rows');
$london->sql('SET converge.replicate_ddl = off; TRUNCATE "Old".t');
ok($london->happens($finding, q{warn|SELECT converge.replicate('"Old".t');}),
	'check() has a command while only one node has rows');
my ($commands) = $said =~ /every node: (.*;)/;
$_->sql($commands =~ s/paris/$_->name/er) for $g->nodes;
migrate($paris,
	'CREATE SCHEMA later; CREATE TABLE later.t (id int PRIMARY KEY); INSERT INTO later.t VALUES (2)'
);
is($london->sql('SELECT * FROM "Old".t, later.t u'), '1|2', 'the commands of the warning work');

# --- other groups ---------------------------------------------------------------------------------
my $named = $g->database('named', 'OWNER shop');
$named->sql($g->create_call('named', q{ddl => true, schemas => '{public}'}));
is(($named->try('SET ROLE shop; CREATE SCHEMA s; CREATE TABLE s.t (id int PRIMARY KEY)'))[2],
	'', 'a group for named schemas says nothing');
is(is_replicated($named, 's.t'), '0', 'a group for named schemas does not replicate a new one');
my $manual = $g->database('manual', 'OWNER shop');
$manual->sql($g->create_call('manual'));
$manual->sql('SET ROLE shop; CREATE SCHEMA s; CREATE TABLE s.t (id int PRIMARY KEY)');
is(is_replicated($manual, 's.t'),
	'1', 'a group that is migrated node by node replicates new schemas');

done_testing();
