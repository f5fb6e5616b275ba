# The recipe of the manual for regions: a group for each, and shared tables that a third group
# publishes.  Each region has one server, with its nodes and with a node of the group "common".
use strict;
use warnings;
use Digest::MD5 qw(md5_hex);
use Examples;
use File::Path qw(rmtree);
use Group;
use PostgreSQL::Test::RecursiveCopy;
use PostgreSQL::Test::Utils;
use Test::More;

my $page = slurp_file("$ENV{TESTDIR}/docs/applications/regions.md");
my ($publish, $define, $subscribe, $unload) = map { $_->{text} } Examples::of_page($page);

my %server = map {
	$_ => Converge::new_server(
		$_,
		init => { allows_streaming => 1 },
		conf => "wal_level = logical\nwal_keep_size = 1GB\n"
		  . "wal_retrieve_retry_interval = 1s\nmax_logical_replication_workers = 8\n")
} qw(eu us);
for my $server (values %server)
{
	$server->start;
	$server->safe_psql('postgres', 'CREATE ROLE replicator LOGIN; CREATE ROLE shop LOGIN');
}
my $g = bless { names => [], nodes => {} }, 'Group';

# A database with the extension, which is to become a node.
sub database
{
	my ($name, $region, $dbname) = @_;
	$server{$region}->safe_psql('postgres', "CREATE DATABASE $dbname OWNER shop");
	my $node = $g->{nodes}{$name} = Converge::Node->new($name, $server{$region}, $dbname);
	$node->sql('CREATE EXTENSION pg_converge');
	return $node;
}

my @common = my ($common_eu, $common_us) = map { database("common_$_", $_, 'common') } qw(eu us);
my ($paris, $lyon, $boston) =
  (database(qw(paris eu eu)), database(qw(lyon eu eu2)), database(qw(boston us us)));
$paris->set('converge.id_share_range', '1-8');
$boston->set('converge.id_share_range', '9-16');
$g->create($_, 'ddl => true') for qw(common_eu paris boston);
$g->join('common_us', 'common_eu', 'ddl => true');

sub app { my ($node, $sql) = @_; return $node->sql("SET ROLE shop; $sql") }

# Types an example for a node of a region, with its name and the address of its publisher.
sub type
{
	my ($example, $node, $publisher) = @_;
	$example =~ s/'paris'/"'" . $node->name . "'"/ge;
	$example =~ s/host=paris\.example dbname=common[^']*/$publisher->conninfo/e;
	for my $part (split /^(?=-- )/m, $example)
	{
		my ($place) = $part =~ /^-- (.*)/;
		my @nodes = $place =~ /the region/ ? $node : $place =~ /each node/ ? @common : $publisher;
		$_->sql($place =~ /superuser/ ? $part : "SET ROLE shop;\n$part") for @nodes;
		$publisher->wait_synced if $place =~ /in common, on one node/;
	}
	return;
}

my $findings =
  q{SELECT coalesce(string_agg(code, ' ' ORDER BY code), 'none') FROM converge.diagnostics
	WHERE code ~ 'subscription|copy_|orphan'};
my $products = q{SELECT string_agg(name, ' ' ORDER BY id) FROM product WHERE id < 100};

# Every way to write to the copy fails.
sub refuses_ok
{
	my ($node, $what) = @_;
	my @writes = (
		'INSERT INTO product VALUES (99)',
		'UPDATE product SET name = NULL',
		'DELETE FROM product',
		'TRUNCATE product CASCADE',
		"COPY product (id) FROM STDIN;\n99\n\\.\n",
		'MERGE INTO product USING (SELECT) s ON false WHEN NOT MATCHED THEN INSERT VALUES (99)');
	my @passed = grep {
		($node->try($_))[2] !~ /cannot write to table "product" because it is a subscribed copy/
	} @writes;
	return is("@passed", '', $what);
}

# --- the recipe ---
type($publish, undef, $common_eu);
app($common_eu, 'CREATE TABLE schema_migrations (version text PRIMARY KEY)');
is($common_eu->sql(q{BEGIN; SELECT converge.publish('everything'); ROLLBACK}),
	1, 'publish() leaves out the table of a migration tool');
$common_eu->fails_ok(
	q{SELECT converge.publish('shared', '{pg_class}')},
	'55000',
	qr/cannot publish pg_class/,
	'only replicated tables can be named');
app($common_eu, q{INSERT INTO product VALUES (1, 'bread')});
for my $pair ([ $paris, $common_eu ], [ $boston, $common_us ])
{
	type($_, @$pair) for $define, $subscribe;
}
app($common_us, q{INSERT INTO product VALUES (2, 'tea')});
ok($_->wait_for($products, 'bread tea'),
	$_->name . ' has the products that either node of common has written')
  for $paris, $boston;
is( join(' ',
		map { app($_, 'INSERT INTO orders (product_id) VALUES (2) RETURNING id') } $paris, $boston),
	'1 9',
	'ids differ between regions');
$paris->fails_ok(
	'INSERT INTO orders (product_id) VALUES (3)',
	'23503',
	qr/foreign key/,
	'a foreign key to the copy is checked');
refuses_ok($paris, 'a copy refuses writes');

# --- a node that joins later ---
$g->join('lyon', 'paris', 'ddl => true');
refuses_ok($lyon, 'the copy on a new node refuses writes without a subscription');
is( $lyon->sql($findings),
	'rows_orphaned subscription_missing',
	'check() reports the missing subscription');
ok($paris->wait_for($findings, 'peer_subscription_failed'),
	'the peer reports the missing subscription');
is($lyon->sql('SELECT converge.ready()'), 'f', 'a node without its shared rows is not ready');
type($subscribe, $lyon, $common_eu);
ok($lyon->wait_for('SELECT converge.ready()'), 'a node is ready when it has its shared rows');
ok($lyon->wait_for($findings, 'none'), 'the findings end when the node has subscribed');

# --- an order that arrives before its product ---
$lyon->sql('ALTER SUBSCRIPTION shared DISABLE');
$lyon->wait_for(
	'SELECT count(pid) = 0 FROM pg_stat_subscription JOIN pg_subscription s ON s.oid = subid
	WHERE NOT subenabled'
);
app($common_us, q{INSERT INTO product VALUES (3, 'jam')});
$paris->wait_for($products, 'bread tea jam');
app($paris, 'INSERT INTO orders (product_id) VALUES (3)');
$paris->wait_synced;
is( $lyon->sql("SELECT count(*) FROM orders; $findings"),
	"2\nrows_orphaned subscription_disabled",
	'an early order is applied, and is an orphan');
$lyon->sql(
	$lyon->sql(q{SELECT command FROM converge.diagnostics WHERE code = 'subscription_disabled'}));
ok($lyon->wait_for($findings, 'none'), 'an early order is no orphan once its product arrives');

# --- migrations ---
app($common_us, q{ALTER TABLE product ADD price int; UPDATE product SET price = 5});
ok($boston->wait_for($findings, 'subscription_stuck'),
	'a column that the region lacks is reported');
app($_, 'ALTER TABLE product ADD price int') for $paris, $boston;
ok( $_->wait_for('SELECT sum(price) FROM product', '15'),
	$_->name . ' goes on after the migration of its region') for $paris, $lyon, $boston;

# a superuser makes the copy, of a partitioned table, while the region has two nodes
app($common_eu, 'CREATE TABLE rate (id int PRIMARY KEY); INSERT INTO rate VALUES (1)');
$common_eu->sql(q{SELECT converge.publish('shared', '{product,rate}')});
app($paris,
	'CREATE TABLE rate (id int PRIMARY KEY) PARTITION BY LIST (id);
	CREATE TABLE rate_1 PARTITION OF rate FOR VALUES IN (1)'
);
$paris->fails_ok(
	q{SELECT converge.make_subscribed_copy('rate_1')},
	'42809',
	qr/is a partition/,
	'a partition alone is no copy');
$paris->fails_ok(
	q{SET ROLE replicator; SELECT converge.make_subscribed_copy('rate')},
	'42501',
	qr/must be owner/,
	'make_subscribed_copy() is only for the owner');
$paris->sql(q{SELECT converge.make_subscribed_copy('rate')});
app($paris, 'CREATE TABLE rate_2 PARTITION OF rate FOR VALUES IN (2)');
$paris->wait_synced;
$lyon->fails_ok(
	'TRUNCATE rate_1',
	'55000',
	qr/subscribed copy/,
	'partitions refuse writes on all nodes');
$lyon->fails_ok(
	'INSERT INTO rate_2 VALUES (2)',
	'55000',
	qr/subscribed copy/,
	'later partitions of a copy refuse writes');
like(
	$lyon->sql($findings),
	qr/^copy_writable .*subscription_missing/,
	'check() asks for the statement trigger of partitions, and for a subscription');
$lyon->sql($lyon->sql(q{SELECT command FROM converge.diagnostics WHERE code = 'copy_writable'}));
$_->sql('ALTER SUBSCRIPTION shared REFRESH PUBLICATION') for $paris, $lyon;
ok($paris->wait_for("TABLE rate; $findings", "1\nnone"), 'a new shared table arrives');
app($paris, q{SELECT converge.make_subscribed_copy('rate', false)});
$paris->wait_synced;
$lyon->wait_for('TABLE rate', '1');
$_->runs_ok('DELETE FROM rate', 'a copy can become an ordinary local table of ' . $_->name)
  for $paris, $lyon;

# --- a worker that waits for a lock ---
my $session = $server{us}->background_psql('us');
$session->query_safe('BEGIN; LOCK product');
app($common_us, q{UPDATE product SET price = 6 WHERE id = 1});
$boston->wait_for(
	q{SELECT count(*) > 0 FROM pg_locks WHERE NOT granted AND relation = 'product'::regclass});
$boston->sql(q{ALTER SYSTEM SET wal_receiver_timeout = '1s'; SELECT pg_reload_conf()});
ok($boston->wait_for('SELECT state FROM converge.subscribed_copies', 'stuck'),
	'a blocked subscription is stuck');
$boston->sql('ALTER SYSTEM RESET wal_receiver_timeout; SELECT pg_reload_conf()');
$session->quit;

# --- a failover of the European server ---
$server{eu}->backup('standby');
app($common_us, q{UPDATE product SET name = 'rolls' WHERE id = 1});
$paris->wait_for($products, 'rolls tea jam');
$server{eu}->stop('immediate');
rmtree($server{eu}->data_dir);
PostgreSQL::Test::RecursiveCopy::copypath($server{eu}->backup_dir . '/standby',
	$server{eu}->data_dir);
chmod 0700, $server{eu}->data_dir;
$server{eu}->set_standby_mode;
$server{eu}->start;
$server{eu}->promote;
ok($paris->wait_for($findings, 'copy_may_be_stale peer_subscription_failed subscription_stuck'),
	'a failover is reported');
type($unload . $subscribe, $paris, $common_eu);
type($unload . $subscribe, $lyon, $common_us);
ok( $_->wait_for("$products; $findings", "rolls tea jam\nnone"),
	$_->name . ' is loaded again, from either node of common') for $paris, $lyon;

# --- what is on the disks ---
# Several rows have each marker, since a page boundary of the WAL may split one.
my %marker = map { $_ => md5_hex("marker of $_") } qw(eu us common);
app($paris,
	"INSERT INTO orders (customer, product_id) SELECT '$marker{eu}', 1 FROM generate_series(1, 3)");
app($boston,
	"INSERT INTO orders (customer, product_id) SELECT '$marker{us}', 1 FROM generate_series(1, 3)");
app($common_us, "INSERT INTO product SELECT n, '$marker{common}' FROM generate_series(100, 102) n");
$_->wait_synced for $paris, @common;
$_->wait_for('SELECT count(*) FROM product', '6') for $paris, $lyon, $boston;
$_->stop for values %server;

# The names of the markers that some file under these paths contains.
sub markers_in
{
	my (@paths) = @_;
	open my $grep, '-|', 'grep', '-rahoF', (map { ('-e', $_) } values %marker), @paths
	  or die "grep: $!";
	my %found = map { s/\n//r => 1 } <$grep>;
	close $grep or $? >> 8 == 1 or die "grep has failed on @paths";
	return join ' ', grep { $found{ $marker{$_} } } sort keys %marker;
}

for my $region (sort keys %server)
{
	my $data = $server{$region}->data_dir;
	is( markers_in("$data/$_"),
		"common $region",
		"$_ in $region has the rows of that region, and the shared ones") for qw(base pg_wal);
	is( markers_in($data, $server{$region}->logfile),
		"common $region",
		"no file in $region has rows of the other region");
}

done_testing();
