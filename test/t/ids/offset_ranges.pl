# Groups with separate ranges of sequence offsets generate different ids, whatever happens to their
# nodes.
use strict;
use warnings;
use File::Path qw(rmtree);
use Group;
use PostgreSQL::Test::RecursiveCopy;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN');
my $second = Converge::new_server('second', init => { allows_streaming => 1 });
$second->start;
$second->safe_psql('postgres',
	'CREATE ROLE replicator LOGIN; CREATE ROLE shop LOGIN; CREATE DATABASE london OWNER shop');
my $london = $g->{nodes}{london} = Converge::Node->new('london', $second, 'london');
$london->sql('CREATE EXTENSION pg_converge');
my ($paris, $rome, $boston, $denver) =
  map { $g->database($_, 'OWNER shop') } qw(paris rome boston denver);

my $schema = q{SET ROLE shop; CREATE TABLE orders (id bigserial PRIMARY KEY);
	CREATE SEQUENCE pooled INCREMENT 50;
	CREATE SEQUENCE down INCREMENT -1;
	CREATE TABLE refunds (id int PRIMARY KEY DEFAULT nextval('down'))};
my $share = 'SELECT id_share FROM converge.nodes WHERE is_local';
my $findings =
  q{SELECT code, subject, command FROM converge.diagnostics WHERE code ~ '^id_share|reused'
	ORDER BY 1, 2};

# Draws ids of all kinds, and returns those that any node of either group has drawn before.
my %drawn;

sub work
{
	my (@nodes) = @_;
	my $sql = q{INSERT INTO orders SELECT FROM generate_series(1, 20) RETURNING 'orders', id;
		INSERT INTO refunds SELECT FROM generate_series(1, 20) RETURNING 'refunds', id;
		SELECT 'pooled', nextval('pooled') FROM generate_series(1, 20)};
	return join ' ', grep { $drawn{$_}++ } map { split /\n/, $_->sql($sql) } @nodes;
}

sub sync { my (@nodes) = @_; $_->wait_synced for @nodes; return }

# London goes back to a backup, as a standby that is promoted.
sub fail_over
{
	my ($backup) = @_;
	$second->stop('immediate');
	rmtree($second->data_dir);
	PostgreSQL::Test::RecursiveCopy::copypath($second->backup_dir . "/$backup", $second->data_dir);
	chmod 0700, $second->data_dir;
	$second->set_standby_mode;
	$second->start;
	return $second->promote;
}

# --- a range before create_group() ---
$_->sql($schema) for $paris, $boston;
$paris->fails_ok(
	q{ALTER DATABASE paris SET converge.id_share_range = '16-9'},
	'22023',
	qr/as in "9-16"/,
	'a range must be valid');
$paris->set('converge.id_share_range', '9-20');
$paris->fails_ok(
	$g->create_call('paris'),
	'55000',
	qr/range 9-20 .* goes beyond the 16 sequence offsets/,
	'create_group() refuses a range beyond the offsets');
$paris->set('converge.id_share_range', ' 9 to 10 ');
like(
	$g->create('paris', 'ddl => true'),
	qr/the group uses sequence offsets 9-10 of 16/,
	'create_group() names the range');
$boston->sql(q{SET converge.id_share_range = '1..8'; } . $g->create_call('boston', 'ddl => true'));
$g->join('london', 'paris', 'ddl => true');
is( $london->sql(
		"$share; SET ROLE shop; SELECT * FROM converge.id_share_range();
		SELECT converge.next_id() % 4096"
	),
	"10\n9|10|16\n10",
	'a node that joins gets the range, and a share in it');
$denver->set('converge.id_share_range', '9-10');
$denver->fails_ok(
	$g->join_call('denver', 'boston'),
	'55000',
	qr/is "9-10" in this database, but "1-8" on node "boston"/,
	'a database that is meant for another group does not join');
$denver->sql('ALTER DATABASE denver RESET converge.id_share_range');
$g->join('denver', 'boston', 'ddl => true');
is(work($paris, $london, $boston, $denver), '', 'two groups generate different ids');

# --- a full range ---
$rome->fails_ok(
	$g->join_call('rome', 'london', 'ddl => true'),
	'53400',
	qr/all sequence offsets in the group's range 9-10 are in use/,
	'a full range refuses a join');
$rome->fails_ok(
	$g->join_call('rome', 'london', 'ddl => true, id_share => 3'),
	'22023',
	qr/between 9 and 10/,
	'a join cannot choose an offset outside the range');
is($_->sql(q{SELECT converge.set_id_share_range('9-14')}),
	$_->sql($share), 'a wider range leaves the offset of a node alone')
  for $paris, $london;
$g->take_down('paris');
$london->fails_ok(
	q{SELECT converge.set_id_share_range('9-16')},
	'55000',
	qr/did not answer: "paris"/,
	'a range needs all members');
$g->join('rome', 'london', 'ddl => true');
is($rome->sql("$share; SHOW converge.id_share_range"),
	"12\n9-14", 'a join does not need all members, and uses the wider range');
$g->bring_up('paris');
sync($paris, $london, $rome);

# --- rows of another group ---
my $positions = q{SELECT nextval('orders_id_seq') < 9000 AND nextval('down') > -9000};
$paris->sql("INSERT INTO orders VALUES (16000001); INSERT INTO refunds VALUES (-16000008); "
	  . "COPY orders FROM STDIN;\n16000008\n16000015\n\\.\n");
$paris->sql('SET ROLE shop; ALTER TABLE orders ADD note text; ALTER TABLE refunds ADD note text');
sync($paris, $london, $rome);
$rome->sql('SELECT converge.own_sequences(12, 16)');
is($_->sql($positions), 't', 'foreign ids move no sequence of ' . $_->name)
  for $paris, $london, $rome;
$paris->sql('INSERT INTO orders VALUES (160014); INSERT INTO refunds VALUES (-160009)');
sync($paris, $london);
is($london->sql(q{SELECT nextval('orders_id_seq'), nextval('down')}),
	'160026|-160010', 'imported ids within the range move the sequence');

# --- own_sequences() ---
$paris->fails_ok(
	'SELECT converge.own_sequences(1, 16)',
	'22023',
	qr/sequence offset 1 of 16 does not fit the group's range 9-14/,
	'own_sequences() refuses an offset outside the range');
$paris->fails_ok(
	'SELECT converge.own_sequences(9, 20)',
	'22023',
	qr/multiple of 16/,
	'own_sequences() refuses a total that would reach into other ranges');
$denver->sql('SELECT converge.own_sequences(2, 32)');
$boston->sql('SELECT converge.own_sequences(1, 32)');
is(work(($paris, $london, $rome, $boston, $denver) x 2),
	'', 'one group can double its shares before the other');

# --- a failover ---
sync($paris, $london);
$second->backup('before');
work($london);
fail_over('before');
is(work($london) . $london->sql($share), '10', 'a failover stays in the range');
sync($paris, $london, $rome);

# --- an existing group moves to another range ---
$paris->fails_ok(
	q{SELECT converge.set_id_share_range('15-16')},
	'53400',
	qr/too few sequence offsets for the 3 nodes/,
	'a range must hold all nodes');
$paris->fails_ok(
	q{SELECT converge.set_id_share_range('17-24')},
	'22023',
	qr/goes beyond the 16 sequence offsets/,
	'set_id_share_range() refuses a range beyond the offsets');
$paris->fails_ok(
	q{SELECT converge.set_id_share_range('many')},
	'22023',
	qr/invalid range of sequence offsets/,
	'set_id_share_range() refuses an invalid range');
$paris->fails_ok(
	q{SET ROLE shop; SELECT converge.set_id_share_range('')},
	'42501',
	qr/permission denied/,
	'only superusers set the range');
is($paris->sql(q{SELECT converge.set_id_share_range('12-16')}),
	'14', 'the free shares go by the order of names');
is( $paris->sql($findings),
	'id_share_outside_range|peer london|',
	'check() names the node that is still outside');
is( $_->sql(q{SELECT converge.set_id_share_range('12-16')}),
	$_ == $rome ? 12 : 13,
	$_->name . ' moves into the new range') for $london, $rome;
is(work($paris, $london, $rome, $boston), '', 'no id is repeated after the move');
sync($paris, $london, $rome);
fail_over('before');
sync($london, $paris, $rome);
is($london->sql("$share; SHOW converge.id_share_range; SELECT nextval('orders_id_seq') % 16"),
	"13\n12-16\n13", 'a backup from before the move returns to the range');
is(work($london), '', 'a backup from before the move repeats no id');
sync($paris, $london, $rome);
is($london->sql($findings), '', 'check() has no complaint');

# --- a range that is only set ---
$rome->set('converge.id_share_range', '15-16');
like(
	$rome->sql($findings),
	qr/^id_share_outside_range\|sequences\|SELECT converge.set_id_share_range\('15-16'\);$/m,
	'check() has the command for an offset outside the range');
$rome->sql(q{SELECT converge.set_id_share_range(NULL)});
is($rome->sql('SELECT * FROM converge.id_share_range()'), '||16', 'a range can be removed');

# --- a join while only some members have the range ---
$london->sql(q{SELECT converge.set_id_share_range('12-15')});
my $oslo = $g->database('oslo', 'OWNER shop');
$oslo->fails_ok(
	$g->join_call('oslo', 'rome', 'ddl => true'),
	'55000',
	qr/different ranges of sequence offsets/,
	'no node joins while the members have different ranges');
$london->sql(q{SELECT converge.set_id_share_range(NULL)});
$g->join('oslo', 'rome', 'ddl => true');
like($oslo->sql("$share; SHOW converge.id_share_range"),
	qr/^1[56]\n12-16$/, 'a node takes the range of a member that it does not join through');

done_testing();
