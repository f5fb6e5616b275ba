# A join and a resync give a branch only its subset, and nobody copies from a branch.
use strict;
use warnings;
use Branches;
use File::Find;
use Gaps;
use PostgreSQL::Test::Utils qw(slurp_file);
use Test::More;

my $marker = 'OTHERSHOPSECRET';
my $chain = Branches->new(
	qq{CREATE TABLE sale (id int, shop int, item text, code int, PRIMARY KEY (id, shop))
		PARTITION BY RANGE (id);
	CREATE TABLE sale_old PARTITION OF sale FOR VALUES FROM (0) TO (100);
	CREATE TABLE sale_new PARTITION OF sale FOR VALUES FROM (100) TO (200);
	CREATE TABLE card (name text, shop int, PRIMARY KEY (name, shop));
	CREATE TABLE wage (name text PRIMARY KEY);
	CREATE TABLE price (item text PRIMARY KEY);
	SELECT converge.set_branch_access(t, 'own', 'own', 'shop')
		FROM unnest('{sale,card}'::regclass[]) t;
	SELECT converge.set_branch_access('price', 'all')});
my $office = $chain->node('office');

# An absent member keeps tombstones and the log at the office.
my $york = $chain->open_branch(york => 8);
$york->server->stop;
$office->sql(
	qq{INSERT INTO sale VALUES (1, 7, 'tea'), (2, 7, 'jam'), (3, 7, 'gone'), (101, 7, 'bun'),
		(1, 8, '$marker'), (101, 8, '$marker');
	INSERT INTO card VALUES ('ann', 7), ('$marker 1', 8), ('$marker 2', 8);
	INSERT INTO wage VALUES ('$marker 1'), ('$marker 2');
	INSERT INTO price VALUES ('tea')});
$office->sql(
	qq{DELETE FROM card WHERE name = '$marker 1'; DELETE FROM wage WHERE name = '$marker 1';
	DELETE FROM sale WHERE item = 'gone'});
my $leeds = $chain->open_branch(leeds => 7);

sub files_with
{
	my ($text) = @_;
	my @found;
	$leeds->sql('CHECKPOINT');
	my $look = sub {
		push @found, $_ if -f && index(eval { slurp_file($_) } // '', $text) >= 0;
	};
	find({ wanted => $look, no_chdir => 1 }, $leeds->server->data_dir, $leeds->server->logfile);
	return "@found";
}

sub has_subset_ok
{
	my ($when) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	is( $leeds->sql('SELECT * FROM sale ORDER BY id; SELECT * FROM card ORDER BY name'),
		$office->sql(
			'SELECT * FROM sale WHERE shop = 7 ORDER BY id;
			SELECT * FROM card WHERE shop = 7 ORDER BY name'
		),
		"$when: the branch has its subset");
	return is(files_with($marker), '', "$when: no file has another shop's row");
}

has_subset_ok('join');
isnt(files_with('gone'), '', 'the search finds what the branch may have');
is($leeds->sql('TABLE price'), 'tea', 'a table that all may read is copied');
is($leeds->tombstones('sale') . $leeds->tombstones('card'), '10', 'only own tombstones are copied');
is($leeds->sql('SELECT count(*) FROM converge.stat_resync'), 0, 'no table was copied twice');
$leeds->fails_ok(q{INSERT INTO price VALUES ('jam')}, '42501', qr/price/, 'the terms hold at once');

# The calls that look rows up, with the role of the branch.
sub answer
{
	my ($function, $request) = @_;
	my $as_leeds = Converge::Node->new('office', $office->server, 'shop');
	$as_leeds->{user} = 'leeds';
	my $hex = unpack 'H*', $request;
	return pack 'H*', $as_leeds->sql("SELECT converge.$function('\\x$hex')") =~ s/\\x|\n//gr;
}
sub key_of { my ($id, $shop) = @_; return "\x0a" . pack 'CNCN', 0x11, $id, 0x11, $shop }

like(answer(fetch => "\1\6public\4sale" . key_of(1, 7)), qr/tea/, 'fetch() returns an own row');
like(answer(fetch => "\1\6public\4sale" . key_of(1, 8)), qr/^\x01\0\0\0\0/, 'but no other');
my $rows = answer(digests => "\1K\6public\4sale\2" . key_of(1, 7) . key_of(1, 8));
ok($rows =~ /tea/ && $rows !~ /$marker/, 'nor does digests()');
is(ord substr(answer(digests => "\1T\6public\4sale\0"), 8), 3, 'which counts only the subset');

$chain->sync('leeds');
$leeds->server->stop;
$leeds->server->backup_fs_cold('old');
$leeds->start;
$leeds->wait_ready;

# The log is cut while the branch has unsent writes, and misses a migration and new terms.
$leeds->pause('office');
$office->pause('leeds');
$leeds->sql(q{INSERT INTO sale VALUES (104, 7, 'unsent'); DELETE FROM card});
$office->as_owner->sql($_)
  for 'ALTER TABLE sale ADD paid bool DEFAULT true',
  q{SELECT converge.set_branch_access('price', 'none')},
  qq{INSERT INTO sale VALUES (5, 7, 'late'), (5, 8, '$marker'); DELETE FROM sale WHERE id = 101},
  'CREATE TABLE sale_later PARTITION OF sale FOR VALUES FROM (200) TO (300)',
  qq{INSERT INTO sale VALUES (201, 7, 'detached'), (201, 8, '$marker')},
  'ALTER TABLE sale DETACH PARTITION sale_later';
cut_log($office);
$leeds->resume('office');
$leeds->wait_for(q{SELECT count(*) FROM sale WHERE item = 'late'}, 1);
is($leeds->sql('SELECT item, paid FROM sale WHERE id > 100'), 'unsent|t', 'unsent writes stay');
$office->resume('leeds');
$chain->sync('leeds');
has_subset_ok('resync');
is($leeds->sql('SELECT item FROM sale_later'), 'detached', 'a detached partition has the own rows');
is($leeds->sql('SELECT count(*) FROM price'), 0, 'terms that a resync has brought are followed');

# The branch is restored from a backup with rows whose tombstones are gone.
$york->start;
$york->wait_ready;
$office->sql(q{DELETE FROM sale WHERE item = 'jam'});
$chain->sync;
$office->wait_for('SELECT count(*) FROM converge.tombstones', 0);
$leeds->server->stop;
cut_log($office);
my $server = PostgreSQL::Test::Cluster->new('restored');
$server->init_from_backup($leeds->server, 'old');
$server->start;
$chain->{leeds} = $server;
$leeds = $chain->node('leeds');
$leeds->wait_for(q{SELECT string_agg(item, ',' ORDER BY id) FROM sale}, 'tea,late,unsent');
$chain->sync;
has_subset_ok('old backup');

$office->fails_ok("SELECT converge.$_", '0A000', qr/branch "leeds"/, "an office refuses $_")
  for q{resync('leeds')}, q{compare('sale', 'leeds')}, q{repair('sale', 'leeds')},
  q{refill('sale', 'leeds')};
$leeds->fails_ok("SELECT converge.$_", '0A000', qr/branch "leeds"/, "a branch refuses $_")
  for q{compare('sale', 'office')}, q{repair('sale', 'office')},
  q{row_on_nodes('sale', '{"id": 1, "shop": 7}')};
is($office->sql(q{SELECT node FROM converge.row_on_nodes('sale', '{"id": 1, "shop": 8}')}),
	'office', 'row_on_nodes() leaves branches out');

done_testing();
