# The SQL of the README works as it is typed: on one server without preload, and between two.  Then
# the two nodes are turned into a group, as docs/operations/manual_configuration.md says.
use strict;
use warnings;
use Manual;
use Test::More;

my $servers = Manual->new(qw(paris london));
my %node = map { $_ => $servers->node($_) } qw(paris london);
my ($paris, $london) = @node{qw(paris london)};

sub restart_with
{
	my ($node, $conf) = @_;
	$node->server->append_conf('postgresql.conf', $conf);
	return $servers->restart($node->name);
}

# --- one server -----------------------------------------------------------------------------------
my ($alone) = Manual::blocks('README.md', 'One server');
restart_with($paris, "shared_preload_libraries = ''");
$servers->type('paris', 'postgres', 'CREATE DATABASE laptop');
is( $servers->type('paris', 'laptop', $alone),
	join('', map { "$_\n" } $alone =~ /-- (t|\d+|\{.*\}): /g),
	'one server gives the results that the README shows');
$servers->type('paris', 'postgres', 'DROP DATABASE laptop');

# --- two servers ----------------------------------------------------------------------------------
my ($conf, $sql) = Manual::blocks('README.md', 'Two servers');
for my $name (sort keys %node)
{
	$servers->type($name, 'postgres', 'CREATE ROLE shop LOGIN; CREATE DATABASE shop');
	restart_with($node{$name},
		"max_worker_processes = 8\n" . $servers->fill_in($conf =~ s/= 'paris' /= '$name' /r));
}
my @lines = split /^/m, $sql;
my ($in_paris, $in_london, $sum, $check) = splice @lines, -4;
for my $line (@lines)
{
	$_->sql($line) for $line =~ /on both/ ? ($paris, $london) : $paris;
}
$london->wait_for($sum, '0');
$paris->pause('london');
$london->pause('paris');
$paris->sql($in_paris);
$london->sql($in_london);
$paris->resume('london');
$london->resume('paris');
my $all_is_well = qr/^OK +sync: [^\n]*$/;

for my $node ($paris, $london)
{
	ok($node->wait_for($sum, '3'), 'the counter adds up in ' . $node->name);
	ok($node->wait_for($check, $all_is_well), 'check() finds nothing in ' . $node->name);
}

# --- the two become a group -----------------------------------------------------------------------
my ($on_each, $on_one) =
  Manual::blocks('docs/operations/manual_configuration.md', 'Turning the nodes into a group');
my $applied = 'SELECT n_tup_ins, n_tup_del FROM pg_stat_user_tables WHERE relname = \'page\'';
$paris->sql('INSERT INTO page SELECT i, 0 FROM generate_series(2, 500) i');
$london->wait_for($applied, '500|0');
my $received = $london->counted('rows');
$servers->type('paris', 'shop', $on_each);
$servers->type('london', 'shop', $on_each =~ s/paris/london/gr =~ s/\(1, 16\)/(2, 16)/r);
$servers->type('paris', 'shop', $on_one);
ok($london->wait_for('SHOW converge.group_id', $paris->sql('SHOW converge.group_id')),
	'the other node adopts the group id');
is($london->sql('SELECT * FROM page WHERE id = 1'), '1|3', 'the column _converge is gone');
cmp_ok($london->counted('rows') - $received, '<', 100, 'the rows are not sent again');

$servers->add('oslo');
$servers->type('oslo', 'postgres', 'CREATE ROLE shop LOGIN; CREATE DATABASE shop OWNER shop');
$servers->type('oslo', 'shop', <<'SQL');
CREATE EXTENSION pg_converge;
SELECT converge.join_group('oslo', 'host=oslo.example dbname=shop user=replicator',
	'host=london.example dbname=shop user=replicator', ddl => true);
SQL
my $oslo = $node{oslo} = $servers->node('oslo');
$paris->sql('SET ROLE shop; CREATE TABLE visit (id serial PRIMARY KEY)');
for my $name (sort keys %node)
{
	$node{$name}->wait_for("SELECT to_regclass('visit') IS NOT NULL");
	$node{$name}->sql(
		"SET ROLE shop; ALTER TABLE page ADD in_$name int;
		INSERT INTO visit DEFAULT VALUES; UPDATE page SET hits = hits + 1 WHERE id = 1");
}
my $result = 'SELECT (SELECT count(*) FROM visit), hits, in_london, in_oslo, in_paris FROM page
	WHERE id = 1';
for my $name (sort keys %node)
{
	ok($node{$name}->wait_for($result, '3|6|||'), "$name has the writes and migrations of all");
	ok($node{$name}->wait_for($check, $all_is_well), "check() finds nothing in $name of the group");
}
$oslo->sql('SELECT converge.leave_group()');
ok($paris->wait_for('SELECT count(*) FROM converge.nodes', '2'), 'a node leaves the group');

done_testing();
