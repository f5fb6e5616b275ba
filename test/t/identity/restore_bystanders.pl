# A restore harms nothing beside it: local tables, peers, settings and values of row types.
use strict;
use warnings;
use Configured;
use Dumps qw(dump_of);
use IPC::Run ();
use PostgreSQL::Test::Utils;
use Test::More;

my @names = qw(paris london);
my $servers = Configured->new(@names);
my ($paris, $london) = map { $servers->node($_) } @names;
$servers->configure($_, \@names) for @names;
$_->sql('CREATE EXTENSION pg_converge') for $paris, $london;
$servers->group(@names);
my $owner = $paris->as_owner;
my $file = PostgreSQL::Test::Utils::tempdir() . '/dump';
my $go_on = "\\set ON_ERROR_STOP off\n";

sub take_dump { return dump_of($paris, '-Fc', '-f', $file, @_) }
sub on_peer { $london->wait_synced; return $london->sql(@_) }

sub restore
{
	my ($login, @options) = @_;
	delete local $ENV{PGAPPNAME};
	IPC::Run::run([ 'pg_restore', @options, '-d', $login->connstr, $file ], '&>', \my $said);
	return $said;
}

# --- values of a table's row type -----------------------------------------------------------------
$owner->sql(<<'SQL');
CREATE TABLE customer (id int PRIMARY KEY, name text);
CREATE TYPE change AS (why text, old customer);
CREATE TABLE audit (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, old customer, more change[]);
CREATE TABLE trail (old customer);
INSERT INTO customer VALUES (1, E'a "b", (c) \\ d\n'), (2, ''), (3, NULL);
INSERT INTO audit (old, more) SELECT c, ARRAY[('x,', c)::change, NULL, (NULL, NULL)::change]
	FROM customer c;
INSERT INTO audit DEFAULT VALUES;
INSERT INTO trail SELECT c FROM customer c;
SQL
my $audit = 'SELECT * FROM audit ORDER BY id; SELECT old FROM trail ORDER BY 1';
my $audited = $paris->sql($audit);
take_dump();
for my $options ('-c -1', '-c')
{
	is(restore($owner, split ' ', $options), '', "$options restores values of a row type");
	is(on_peer($audit), $audited, "$options: the peer has those values");
}
$owner->sql(<<'SQL');
CREATE TABLE revision (id int PRIMARY KEY, parent int REFERENCES revision, was trail);
INSERT INTO revision VALUES (2, 1), (1, NULL);
SQL
take_dump();
$owner->sql('DELETE FROM revision');
is(restore($owner, qw(-a -t revision)), '', 'beside such a column, a child may precede its parent');
$owner->sql('DROP TABLE revision, audit, trail; DROP TYPE change');

# --- tables that have become local, and triggers that were disabled -------------------------------
$owner->sql('CREATE TABLE cart (id int PRIMARY KEY); CREATE TABLE hit (at int)');
take_dump();
$owner->sql(q{SELECT converge.make_local('cart'), converge.make_local('hit')});
for my $options ('-j2', '--section=post-data', '-c')
{
	restore($owner, split ' ', $options);
	$london->wait_synced;
	$_->runs_ok('INSERT INTO cart VALUES (1); INSERT INTO hit VALUES (1); TRUNCATE cart, hit',
		"$options: local tables take writes on " . $_->name)
	  for $paris, $london;
}
$owner->sql('DROP TABLE cart, hit');
my $capture = q{TRIGGER "!converge_capture"};
$paris->sql("ALTER TABLE customer DISABLE $capture");
take_dump();
$paris->sql("ALTER TABLE customer ENABLE ALWAYS $capture");
restore($owner);
is($paris->sql('SELECT capturing FROM converge.tables'), 't', 'a dump disables no trigger of ours');

# --- a typed table, which is local ----------------------------------------------------------------
$paris->sql(q{SELECT converge.replicate_schema('public', exclude => '{typed}')});
$owner->sql(
	'CREATE TYPE item AS (id int); CREATE TABLE typed OF item (PRIMARY KEY (id));
	INSERT INTO typed VALUES (1)');
take_dump();
on_peer('INSERT INTO typed VALUES (2)');
like(restore($owner, '-c'), qr/"london" has its own rows/, 'a peer is asked for its newest rows');
is($paris->sql('TABLE typed') . on_peer('TABLE typed'), '12', 'each node keeps its own rows');
$owner->sql('DROP TABLE typed');

# --- grants ---------------------------------------------------------------------------------------
my $rights = q{SELECT grantee::regrole FROM pg_namespace, aclexplode(nspacl)
	WHERE nspname = 'converge' AND grantee::regrole::text IN ('courier', 'analyst')};
$paris->sql(
	q{CREATE ROLE courier; CREATE ROLE analyst; SELECT converge.grant_peer('courier');
	GRANT USAGE ON SCHEMA converge TO analyst; GRANT SELECT ON converge.states TO analyst});
take_dump();
$paris->sql(q{SELECT converge.revoke_peer('courier'); DROP OWNED BY analyst});
like(restore($paris, '-v'), qr/"courier" is not a peer/, 'a role that stays out is named');
is($paris->sql("$rights; SELECT has_table_privilege('analyst', 'converge.states', 'SELECT')"),
	"analyst\nt", 'other grants on our objects are restored');

# --- a session that has loaded a schema, and stays ------------------------------------------------
$owner->sql('CREATE TABLE payment (cents int); INSERT INTO payment VALUES (1)');
take_dump();
my $idle = $paris->server->background_psql('shop', on_error_stop => 0);
my $pid = $idle->query('SELECT pg_backend_pid()');
$idle->query(dump_of($paris, qw(-s -t payment --section=pre-data)) =~ s/^\\.*//mgr);
$paris->wait_for(
	"SELECT state_change < now() - interval '2.5 s' FROM pg_stat_activity WHERE pid = $pid");
is(restore($paris, qw(-a -t payment)), '', 'an idle session limits no later restore');
$idle->quit;

# --- the settings of a read-only node -------------------------------------------------------------
my @settings = ('converge.ready TO off', 'default_transaction_read_only TO on');
my $head = q{SELECT pg_catalog.set_config('search_path', '', false);
	SET check_function_bodies = false; SET client_min_messages = warning;};
my $stored = q{SELECT count(*) FROM pg_db_role_setting JOIN pg_database d ON d.oid = setdatabase,
	unnest(setconfig) c WHERE c ~ 'ready|read_only'};
$paris->sql('CREATE DATABASE fresh');
for my $database (qw(shop fresh))
{
	for my $order ([@settings], [ reverse @settings ])
	{
		my $script = join '', map { "ALTER DATABASE $database SET $_;\n" } @$order;
		like(
			($servers->node('paris', $database)->try("$go_on$head$script"))[2],
			qr/NOTICE: .*read-only node, skipping/,
			"$database tells of the settings, with $order->[0] first");
		is($paris->sql($stored), 0, "$database stores neither, with $order->[0] first");
	}
}
$servers->node('paris', 'fresh')->try("$go_on$head ALTER DATABASE fresh SET $settings[1]");
is($paris->sql($stored), 1, 'one of the settings alone is stored');

# --- a restore that commits between its drops -----------------------------------------------------
if (`pg_restore --help` =~ /--transaction-size/)
{
	$owner->sql(
		'CREATE UNIQUE INDEX named ON customer (name);
		CREATE TABLE sale (id int PRIMARY KEY, of int REFERENCES customer)');
	take_dump();
	my $keys = q{SELECT count(*) FROM pg_constraint WHERE conname = 'sale_of_fkey'};
	my @batches = qw(-c --transaction-size=1);
	like(restore($paris, @batches), qr/cannot restore this dump/, 'batches need consent');
	is($paris->sql($keys) . on_peer($keys), '11', 'without consent, batches drop nothing');
	is(restore($owner, qw(-c -j2 --transaction-size=3)), '', 'the owner restores in batches');
	$london->wait_synced;
	$owner->sql(q{SELECT converge.set_table_options('customer', on_delete => 'delete_wins')});
	$london->wait_synced;
	$paris->sql(
		q{SELECT converge.set_voters('{paris}'); SELECT converge.unique_everywhere('named')});
	like(restore($owner, @batches), qr/globally unique/, 'batches are refused for a guard');
	is($paris->sql($keys) . on_peer($keys), '11', 'beside a guard, batches drop nothing');
}

done_testing();
