# The recipes of docs/operations/backup.md, taken from the page and typed into a shell.
use strict;
use warnings;
use Configured;
use File::Basename qw(dirname);
use IPC::Run ();
use PostgreSQL::Test::Utils;
use Test::More;

my $page = slurp_file(dirname(__FILE__) . '/../../../docs/operations/backup.md');
my @names = qw(paris london);
my $servers = Configured->new(@names);
my ($paris, $london) = map { $servers->node($_) } @names;
my $folder = PostgreSQL::Test::Utils::tempdir();

# Returns the pieces of code in the first line of the page that has these words.
sub printed
{
	my ($words) = @_;
	my ($line) = $page =~ /^(.*\Q$words\E.*)$/m or die "the page lacks \"$words\"\n";
	return $line =~ /`(.*?)`/g;
}

sub type_ok
{
	my ($node, $commands) = @_;
	local @ENV{qw(PGHOST PGPORT)} = ($node->server->host, $node->server->port);
	my $ok = IPC::Run::run([ 'sh', '-ec', "cd '$folder'; $commands" ], '&>', \my $said);
	return ok($ok, 'succeeds: ' . $commands =~ s/\n/ /gr) || diag $said;
}

sub content
{
	my ($node) = @_;
	return $node->sql(
		q{SELECT id, name FROM customer ORDER BY 1; SELECT * FROM sold ORDER BY 1;
		SELECT amount FROM payment ORDER BY 1; SELECT id FROM hit ORDER BY 1;
		SELECT conname FROM pg_constraint WHERE connamespace = 'public'::regnamespace UNION ALL
		SELECT indexname FROM pg_indexes WHERE schemaname = 'public' UNION ALL
		SELECT extname FROM pg_extension ORDER BY 1});
}

sub lose { return $servers->node($_[0], 'postgres')->sql('DROP DATABASE shop WITH (FORCE)') }

for my $name (@names)
{
	$servers->node($name)->sql('CREATE ROLE app LOGIN; ALTER DATABASE shop OWNER TO app');
	$servers->configure($name, \@names);
	$servers->node($name)->sql('CREATE EXTENSION pg_converge');
}
$servers->group(@names);
$_->sql('CREATE EXTENSION pg_trgm; CREATE EXTENSION pg_stat_statements') for $paris, $london;
$paris->sql(<<'SQL');
SET ROLE app;
CREATE TABLE customer (id serial PRIMARY KEY, name text UNIQUE);
CREATE INDEX ON customer USING gin (name gin_trgm_ops);
CREATE TABLE sale (id serial PRIMARY KEY, of int REFERENCES customer ON DELETE CASCADE);
CREATE VIEW sold AS SELECT sale.id, name FROM sale JOIN customer ON customer.id = of;
CREATE TABLE payment (sale int REFERENCES sale, amount int);
CREATE TABLE hit (id int PRIMARY KEY, of int REFERENCES customer, UNIQUE (of, id))
	PARTITION BY RANGE (id);
CREATE INDEX ON hit (of);
CREATE TABLE hit_0 PARTITION OF hit FOR VALUES FROM (0) TO (10);
CREATE TABLE "Other hits" PARTITION OF hit DEFAULT;
INSERT INTO customer (name) VALUES ('ann'), ('bob'), ('cy');
INSERT INTO sale (of) SELECT id FROM customer WHERE name < 'c';
INSERT INTO payment SELECT id, 10 FROM sale;
INSERT INTO hit VALUES (1), (11);
SQL
type_ok($paris, (printed('Back up any node'))[0]);
my $dumped = content($paris);

sub restored_ok
{
	my ($what) = @_;
	$servers->await_group(@names);
	$_->wait_synced for $paris, $london;
	is(content($_), $dumped, "$what: " . $_->name . ' has what was dumped') for $paris, $london;
	return;
}

sub make_mistakes
{
	$london->wait_synced;
	return $london->sql(
		q{DELETE FROM customer WHERE name = 'cy'; UPDATE customer SET name = upper(name);
		UPDATE payment SET amount = 0; DELETE FROM hit WHERE id = 11});
}

make_mistakes();
my ($one_table) = $page =~ /^## Restoring a table.*?```\n(.*?)\n```/ms;
type_ok($london, $one_table =~ s/customer/$_/gr) for qw(customer payment hit);
restored_ok('tables');

# The page's copy is a base backup; the test copy of a dump has the same columns.
my ($copy_back) = $page =~ /^(psql -p 5499.*?)\n```/ms;
$paris->sql('CREATE DATABASE earlier');
type_ok($paris, 'pg_restore -d earlier shop.dump');
$paris->sql('DELETE FROM payment');
my $paris_port = $paris->server->port;
type_ok($paris,
	$copy_back =~ s/5499 -d shop/$paris_port -d earlier/gr =~ s/-p 5432/-p $paris_port/r =~
	  s/customer/payment/gr =~ s/region = 'north'/amount > 0/r);
$paris->sql('DROP DATABASE earlier WITH (FORCE)');
restored_ok('rows without a key');

my ($back) = printed('Back to last night');
for my $command ($back, "$back -n public")
{
	make_mistakes();
	type_ok($london, $command);
	restored_ok($command);
}

my ($create, $extension) = printed('A node is lost');
lose('london');
type_ok($london, "$create; psql -d shop -c '$extension'");
restored_ok('a lost node');

$london->sql(
	'ALTER DATABASE shop SET converge.ready = off;
	ALTER DATABASE shop SET default_transaction_read_only = on');
type_ok($london, (printed('Back up any node'))[0]);
lose($_) for @names;
type_ok($london, printed('All nodes are lost'));
type_ok($paris, "$create; psql -d shop -c '$extension'");
restored_ok('a lost group, from a read-only node');

type_ok($paris, (printed('A test copy'))[0]);
my $staging = $servers->node('paris', 'staging');
is(content($staging), $dumped, 'a test copy has what was dumped');
$staging->sql('DELETE FROM payment');
restored_ok('beside a test copy');

# The page's pg_upgradecluster would take the machine's own cluster; this is what it runs.
like((printed('A new major version'))[0], qr/-m upgrade/, 'the page upgrades with pg_upgrade');
my $old = $london->server;
my ($port, $bin) = ($old->port, $old->config_data('--bindir'));
my $new = $servers->{london} = Converge::new_server('upgraded', cluster => { port => $port });
my ($from, $to, $sockets) = ($old->data_dir, $new->data_dir, $new->host);
$old->stop;
type_ok($london,
		"cp '$from/postgresql.conf' '$to'; "
	  . "pg_upgrade -N -s '$sockets' -b '$bin' -d '$from' -D '$to' -p $port -P $port");
$new->start;
$london = $servers->node('london');
restored_ok('an upgraded server');

done_testing();
