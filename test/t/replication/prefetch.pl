# On a slow disk apply requests pages before it needs them.  The disk counts which reads were
# announced and which were waited for; nothing is timed.
use strict;
use warnings;
use FindBin;
use lib "$FindBin::RealBin/../../../bench";
use Converge;
use PostgreSQL::Test::Utils;
use SlowDisk;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], exclude => 'all');
my ($a, $b) = $g->nodes;
my $disk = SlowDisk->new(PostgreSQL::Test::Utils::tempdir(), 'b');
$b->server->append_conf('postgresql.conf', "shared_buffers = 4MB\nautovacuum = off");
$b->server->stop;
$disk->start(sub { $b->server->start });
$b->wait_ready;

# Pages are nearly empty, so that few rows make many of them.
my $sparse = 'WITH (fillfactor = 10)';
$g->all(<<"SQL");
CREATE TYPE mood AS ENUM ('low', 'high');
CREATE DOMAIN positive AS numeric CHECK (VALUE > 0);
CREATE TABLE plain (id int PRIMARY KEY, n int, pad text) $sparse;
CREATE TABLE indexed (id uuid PRIMARY KEY $sparse, n int, name text, price positive,
	mood mood) $sparse;
CREATE INDEX ON indexed (name DESC) $sparse;
CREATE INDEX ON indexed (mood, price, n) $sparse;
CREATE INDEX ON indexed ((n + 1));
CREATE TABLE parts (region int2, id int8, n int, pad text, PRIMARY KEY (id, region))
	PARTITION BY LIST (region);
CREATE TABLE east PARTITION OF parts FOR VALUES IN (1) PARTITION BY HASH (id);
CREATE TABLE east0 PARTITION OF east FOR VALUES WITH (MODULUS 2, REMAINDER 0) $sparse;
CREATE TABLE east1 PARTITION OF east FOR VALUES WITH (MODULUS 2, REMAINDER 1) $sparse;
CREATE TABLE other PARTITION OF parts DEFAULT PARTITION BY RANGE (id);
CREATE TABLE other0 PARTITION OF other FOR VALUES FROM (0) TO (1000) $sparse;
CREATE TABLE other1 PARTITION OF other FOR VALUES FROM (1000) TO (MAXVALUE) $sparse;
CREATE TABLE odd (id interval PRIMARY KEY, n int, pad text) $sparse;
SELECT converge.replicate('plain'), converge.replicate('parts'), converge.replicate('odd');
SELECT converge.replicate('indexed', state => 'outside');
SQL
my $new_row =
  "md5(i::text)::uuid, 0, repeat(md5('n' || i), 3), 1 + i * 7919 % 10007 / 100.0, 'low'";
$a->sql(<<"SQL");
INSERT INTO plain SELECT i, 0, repeat('p', 400) FROM generate_series(1, 2000) i;
INSERT INTO parts SELECT i % 2, i, 0, repeat('p', 400) FROM generate_series(1, 2000) i;
INSERT INTO odd SELECT i * interval '1 s', 0, repeat('p', 400) FROM generate_series(1, 100) i;
INSERT INTO indexed SELECT $new_row FROM generate_series(1, 12000) i;
SQL
$g->wait_converged;
$b->sql('REINDEX TABLE indexed');

# Apply a backlog with nothing in any cache.  Returns the disk's counters.
sub apply_cold
{
	my ($table, $sql) = @_;
	$b->pause('a');
	$a->sql($sql);
	$b->server->stop;
	$disk->slow(1000, 1024);
	$disk->start(sub { $b->server->start });
	$b->wait_ready;
	$b->resume('a');
	$b->wait_for('SELECT progress FROM converge.node_info()', $a->clock);
	my $counters = $disk->counters;
	$disk->fast;
	$g->converged_ok("the rows of $table are equal", $table);
	return $counters;
}

sub prefetched_ok
{
	my ($what, $table, $sql) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my $reads = apply_cold($table, $sql);
	note "$what: $reads->{announced} announced, $reads->{waited} waited for";
	cmp_ok($reads->{waited} * 3, '<', $reads->{announced}, "$what: most reads are announced");
	return;
}

# 800 statements, for scattered values of i.
sub scattered
{
	my ($rows, $statement, $end) = @_;
	return "DO \$\$ DECLARE i int; BEGIN FOR k IN 1 .. 800 LOOP i := 1 + k * 7919 % $rows; "
	  . "$statement; ${\ ($end // 'COMMIT;') } END LOOP; END \$\$";
}

my $update = 'UPDATE plain SET n = n + 1 WHERE id = i';
prefetched_ok('small transactions', 'plain', scattered(2000, $update));
prefetched_ok('a transaction that is sent in parts',
	'plain', scattered(2000, "UPDATE plain SET pad = repeat(md5(i::text), 60) WHERE id = i", ''));
prefetched_ok('partitions of all kinds',
	'parts', scattered(2000, 'UPDATE parts SET n = 1 WHERE id = i'));
prefetched_ok('updates of indexed columns, with uuid keys and states outside',
	'indexed',
	scattered(12000, "UPDATE indexed SET n = 1, mood = 'low' WHERE id = md5(i::text)::uuid"));
prefetched_ok('inserts', 'indexed',
	scattered(12000, "i := -i; INSERT INTO indexed SELECT ${\ ($new_row =~ s/\+ i/- i/r) }"));
prefetched_ok('deletes', 'indexed',
	scattered(12000, 'DELETE FROM indexed WHERE id = md5(i::text)::uuid'));
prefetched_ok('beside a table whose key is of another type',
	'odd', scattered(2000, "$update; UPDATE odd SET n = n + 1 WHERE id = i % 20 * interval '1 s'"));

$b->server->append_conf('postgresql.conf', 'maintenance_io_concurrency = 0');
my $reads = apply_cold('plain', scattered(2000, $update));
is($reads->{announced}, 0, 'maintenance_io_concurrency = 0 turns prefetching off');
cmp_ok($reads->{waited}, '>', 400, 'without prefetching each read is waited for');
done_testing();
