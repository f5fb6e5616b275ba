# What happens between the holds of a large TRUNCATE and its commit, and to its table afterwards.
use strict;
use warnings;
use Group;
use PostgreSQL::Test::Utils;
use Test::More;

my $g =
  Group->new(roles => 'CREATE ROLE shop LOGIN', conf => "converge.tombstone_retention = '1d'\n");
my ($a, $b, $c) = map { $g->database($_, 'OWNER shop') } qw(a b c);
my $rows = q{SELECT string_agg(id || left(v, 4), ' ' ORDER BY id) FROM };

# Each row has a page to itself, so 600 rows are large.
sub fill
{
	my ($table) = @_;
	return "INSERT INTO $table SELECT i, repeat('x', 600) FROM generate_series(1, 600) i;";
}

sub sync { $_->wait_synced for $g->nodes, $g->nodes; return }

sub all_ok
{
	my ($query, $expected, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	sync();
	is($_->sql($query), $expected, "$what, on " . $_->name) for $g->nodes;
	return;
}

# Begins a TRUNCATE on the first node, and returns when all nodes hold its table.  The result is a
# function that lets it go on, and returns its messages.
sub stopped_truncate
{
	my ($table) = @_;
	my $holder = $g->server->background_psql('a');
	$holder->query_safe('BEGIN; LOCK converge.truncations IN SHARE MODE');
	my $finish = $g->start_call('a', "TRUNCATE $table");
	$a->wait_for(
			q{SELECT count(*) > 0 FROM pg_locks WHERE relation = 'converge.truncations'::regclass }
		  . 'AND NOT granted')
	  or die "the TRUNCATE of $table goes row by row\n";
	return sub { $holder->quit; return $finish->() };
}

# These rows are older than the group.
$a->sql("SET ROLE shop; CREATE TABLE $_ (id int PRIMARY KEY, v text) WITH (fillfactor = 10);"
	  . fill($_))
  for qw(lapsed canceled dumped hung);
$g->create('a', 'ddl => true');
$g->join($_, 'a', 'ddl => true') for qw(b c);
sync();

my $go_on = stopped_truncate('canceled');
$a->sql(q{SELECT pg_cancel_backend(pid) FROM pg_locks }
	  . q{WHERE relation = 'converge.truncations'::regclass AND NOT granted});
like($go_on->(), qr/canceling statement/, 'a TRUNCATE is canceled before its commit');
$b->sql('INSERT INTO canceled VALUES (0)');
all_ok('SELECT count(*) FROM canceled', 601, 'the rows stay, and writers go on');

$go_on = stopped_truncate('lapsed');
$_->pause('b') for $a, $c;
$b->pause(qw(a c));
$b->sql(
	q{UPDATE lapsed SET v = 'late' WHERE id = 1; DELETE FROM lapsed WHERE id = 2;
	INSERT INTO lapsed VALUES (0, 'late')});
$c->resume('b');

# the third node may still be held when it gets those writes
my $has = $b->sql('SELECT progress FROM converge.node_info()');
$c->wait_for("SELECT converge.vclock_le('$has', progress) FROM converge.node_info()");
is($go_on->(), '', 'a TRUNCATE commits after a hold has lapsed');
$a->sql(q{INSERT INTO lapsed VALUES (2, 'new'), (3, 'new')});
$a->resume('b');
$b->resume(qw(a c));
all_ok("$rows lapsed", '0late 1late 2new 3new', 'late writes stay');
$g->converged_ok('after a lapsed hold', 'lapsed');

$go_on = stopped_truncate('hung');
$b->sql(q{SET statement_timeout = '60s'; INSERT INTO hung VALUES (0, 'late')});
is($go_on->(), '', 'a TRUNCATE that hangs does not stop the writers of other nodes');
all_ok("$rows hung", '0late', 'their write stays');
all_ok(q{SELECT pg_relation_size('hung') < 100000}, 't', 'and the disk is freed');

my $dump = PostgreSQL::Test::Utils::tempdir() . '/rows.sql';
system_or_bail(qw(pg_dump -t dumped -f), $dump, $a->connstr);
$b->sql('TRUNCATE dumped');
all_ok(q{SELECT pg_relation_size('dumped')}, 0, 'a table is truncated by mistake');
$b->sql('SET ROLE shop; DROP TABLE dumped');
sync();
system_or_bail(qw(psql -Xq -v ON_ERROR_STOP=1 -o /dev/null -f), $dump, $b->connstr . ' user=shop');
all_ok('SELECT count(*) FROM dumped', 600, 'it is restored from a dump');

# Rows that come back from a dump are new writes, also if the dump has their states in a column.
$a->sql('SET ROLE shop; CREATE TABLE keyless (id int, v text) WITH (fillfactor = 10);'
	  . fill('keyless'));
for my $table (qw(dumped keyless))
{
	for my $options ([], ['--disable-triggers'], ['--inserts'])
	{
		system_or_bail(qw(pg_dump --data-only -t), $table, @$options, '-f', $dump, $a->connstr);
		sync();
		$b->sql("TRUNCATE $table");
		all_ok("SELECT pg_relation_size('$table')", 0, "$table is truncated");
		system_or_bail(qw(psql -Xq -1 -v ON_ERROR_STOP=1 -o /dev/null -f), $dump, $b->connstr);
		all_ok("SELECT count(*) FROM $table", 600, "its rows are restored (@$options)");
	}
}

my $d = $g->database('d', 'OWNER shop');
$g->join('d', 'a', 'ddl => true');
all_ok("$rows lapsed", '0late 1late 2new 3new', 'a node joins');
all_ok(
	'SELECT relname FROM converge.truncations JOIN pg_class ON oid = relid ORDER BY 1',
	"dumped\nhung\nkeyless\nlapsed",
	'it knows of each TRUNCATE');
$d->sql('TRUNCATE canceled');
all_ok(q{SELECT pg_relation_size('canceled')}, 0, 'and issues one');

$a->sql(fill('canceled'));
sync();
stopped_truncate('canceled');
$g->server->stop('immediate');
$g->server->start;
$_->wait_ready for $g->nodes;
$b->sql('INSERT INTO canceled VALUES (0)');
all_ok('SELECT count(*) FROM canceled', 601, 'a crash before the commit leaves the rows');
$g->converged_ok('in the end', qw(lapsed canceled dumped keyless));

done_testing();
