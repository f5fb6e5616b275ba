# The group that an office creates from its dump fits the branches, also those that are closed.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id serial, shop int NOT NULL, item text, PRIMARY KEY (shop, id));
	CREATE TABLE note (id int PRIMARY KEY, said text);
	CREATE TABLE remark (said text);
	CREATE TABLE salary (id int PRIMARY KEY, code int NOT NULL UNIQUE, cents int);
	CREATE TABLE cache (id int PRIMARY KEY); SELECT converge.make_local('cache');
	CREATE SEQUENCE invoice;
	SELECT converge.set_table_options(t, granularity => 'row', on_delete => 'update_wins')
		FROM unnest('{note,salary}'::regclass[]) t;
	SELECT converge.set_table_options('remark', granularity => 'row');
	SELECT converge.change_key('salary', 'salary_code_key');});
my $office = $chain->node('office');

# Dumps the office as the owner of its tables, and returns the file.
sub dump_office
{
	my $file = PostgreSQL::Test::Utils::tempdir() . '/dump';
	system_or_bail(qw(pg_dump -f), $file, '-d', $office->as_owner->connstr);
	return $file;
}

unlike(
	slurp_file(dump_office()),
	qr/^COPY converge\.restored_branches.*\n(?!\\\.)/m,
	'the dump of a group without terms has no offsets');

# The office has other offsets than its settings would give it.
$office->sql('SELECT converge.own_sequences(3, 32)');
$office->as_owner->sql(
	q{CREATE SEQUENCE block INCREMENT 32;
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop');
	SELECT converge.set_branch_access(t, 'all', 'all') FROM unnest('{note,remark}'::regclass[]) t});
my %shop = (leeds => 7, york => 8, bath => 9);
my ($york, $leeds, $bath) = map { $chain->open_branch($_ => $shop{$_}) } qw(york leeds bath);
my $options = q{SELECT "table", key, granularity, on_delete FROM converge.tables
	ORDER BY "table"::text};
my $steps = 'SELECT sequence::regclass::text, step FROM converge.shared_sequences ORDER BY 1';
my $offset = 'SELECT id_share, id_shares FROM converge.nodes WHERE is_local';
$office->sql(q{INSERT INTO sale (shop, item) VALUES (8, 'dumped')});
$leeds->sql(q{INSERT INTO note VALUES (1, 'dumped'); INSERT INTO remark VALUES ('dumped')});
$chain->sync;
my $dumped = $office->sql("$options; $steps");
my $dump = dump_office();

# What only the shops have.
$office->sql(q{INSERT INTO sale (shop, item) VALUES (8, 'lost')});
my $invoice = $office->sql(q{SELECT nextval('invoice')});
$leeds->sql(q{UPDATE note SET said = 'lost'; INSERT INTO remark VALUES ('lost')});
$chain->sync;
$bath->sql(q{INSERT INTO sale (shop, item) VALUES (9, 'sold')});
$chain->sync;
$_->server->stop for $york, $bath;

$chain->create_database('office');
system_or_bail(qw(psql -Xq -v ON_ERROR_STOP=1 -o /dev/null -f), $dump, '-d', $office->connstr);
$office->wait_for('SELECT converge.ready()');
is($office->sql("$options; $steps"), $dumped, 'tables and sequences are as they were');
is($office->sql($offset), '3|32', 'the office has its offset');
cmp_ok($office->sql(q{SELECT nextval('invoice')}), '>', $invoice, 'its sequences have leapt');

# --- shops that the office has never heard of are removed ---
$office->sql(q{SELECT converge.add_branch('ely', '{11}')});
for my $name (qw(bath ely))
{
	my ($failed, undef, $said) = $office->try("SELECT converge.expel_peer('$name')");
	ok(!$failed, "$name is expelled") or diag($said);
}
$office->fails_ok(
	q{SELECT converge.expel_peer('nobody')},
	'42704',
	qr/not a known member/,
	'but no unknown name');
like(
	($office->try('SELECT converge.reinitialize_branches()'))[2],
	qr/2 branches will be/,
	'they get no order');
$bath->start;
my $states = 'SELECT string_agg(state, $$ $$ ORDER BY node_name) FROM converge.branches';
$office->wait_for($states, 'removed removed active reinitializing');
$chain->sync('leeds');
is($office->sql('SELECT said FROM note; SELECT count(*) FROM remark'),
	"lost\n2", 'the rows of tables with options are back');

# --- new ids and a new shop, while york is closed ---
$office->sql(q{INSERT INTO sale (shop, item) VALUES (8, 'new')});
my $hull = $chain->open_branch(hull => 10);
$york->start;
$office->wait_for($states, 'removed removed active active active');
$chain->sync(qw(hull leeds york));
is( $office->sql(q{SELECT string_agg(item, ' ' ORDER BY item) FROM sale}),
	'dumped lost new',
	'the office has repeated no id, and has taken nothing from the removed shop');
my %offsets = map { $_->sql($offset) => 1 } $office, $leeds, $york, $bath, $hull;
is(scalar keys %offsets, 5, 'a new shop has an offset of its own');
ok($bath->happens(q{SELECT last_error ~ 'removed' FROM converge.stat_peers}),
	'the removed shop is told so, though it is still listed');
ok(($chain->login('bath')->try('SELECT converge.ready()'))[0], 'and its role is closed');
$chain->is_well_ok(qw(office leeds york));

done_testing();
