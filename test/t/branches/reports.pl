# A shop forges greetings, reports and versions.  The office believes only what concerns the shop,
# check() names it, and the other shop goes on.
use strict;
use warnings;
use Branches;
use Hostile;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id int, shop int, PRIMARY KEY (id, shop));
	SELECT converge.set_branch_access('sale', read => 'own', write => 'own', by => 'shop')});
my $office = $chain->node('office');
my ($leeds, $york) = ($chain->open_branch(leeds => 7), $chain->open_branch(york => 8));
$chain->sync;

# A restored office may date a shop's state earlier than what another shop has last heard of it.
$leeds->sql(
	q{DELETE FROM converge.roster WHERE node_name = 'york';
	INSERT INTO converge.roster (node_name, state, stamp) VALUES ('york', 'joining', 2 ^ 62)});
$leeds->server->restart;
ok($leeds->happens(q{SELECT state FROM converge.roster WHERE node_name = 'york'}, 'active'),
	'a shop takes from its office that a join is over');

$leeds->server->stop;
my $shop = $chain->login('leeds');
my $now = $office->sql('SELECT ((extract(epoch FROM now()) - 946684799) * 1e6)::int8');
my $version = $office->sql(q{SELECT extversion FROM pg_extension WHERE extname = 'pg_converge'});

sub text { my ($text) = @_; return Hostile::slice($text) }

sub numbers
{
	my (@numbers) = @_;
	return join '', map { Hostile::varint($_) } @numbers;
}

sub clock
{
	my (%values) = @_;
	return text(numbers(1, scalar keys %values) . join '',
		map { text($_) . numbers($values{$_}) } sort keys %values);
}

sub call
{
	my ($function, $bytes) = @_;
	return "SELECT converge.$function('\\x" . unpack('H*', $bytes) . "');";
}

sub hello
{
	my ($name, $id, %progress) = @_;
	return call('hello',
			pack('N', 1)
		  . text($name)
		  . text($id)
		  . pack('Q>Q>', 1, $now)
		  . numbers(0)
		  . clock(%progress)
		  . clock()
		  . text($version));
}

sub report
{
	my ($name, $id, $flags, %progress) = @_;
	return
		text($name)
	  . text($id)
	  . numbers(++$now, 0)
	  . clock(%progress)
	  . clock()
	  . pack('Q>C', 0, $flags);
}

# A request for the office's own entries, which is answered until the timeout.  A position may come
# before the reports.
sub stream
{
	my ($id, $progress, $anchor, @reports) = @_;
	my %position = ref $reports[0] ? %{ shift @reports } : ();
	return 'SET statement_timeout = 300;'
	  . call(
		'stream',
		numbers(1, 1, 0, 65536, (0) x 8)
		  . pack('N', 1)
		  . text($id)
		  . pack('Q>', 1)
		  . numbers(0, 0, 1000, 100)
		  . clock(%$progress)
		  . clock(%position)
		  . clock()
		  . numbers($anchor, scalar @reports)
		  . join '',
		@reports);
}

my $greeting = hello('leeds', 'leeds');
my $own = report('leeds', 'leeds', 0);
my $members = 'SELECT node_name, replica_id, forgotten FROM converge.stat_get_members() ORDER BY 1;
	SELECT replica_id FROM converge.node_info(); SELECT version FROM converge.nodes';
my $before = $office->sql($members);

$shop->runs_ok($greeting, 'a plain greeting passes');
$shop->fails_ok(hello('york', 'york'), '42501', qr/to speak as node "york"/, 'not as another');
$shop->fails_ok(hello('leeds', 'york'), '42501', qr/does not belong to/, 'nor with its id');
$office->fails_ok($greeting, '42501', qr/does not accept role/, 'nor from a superuser');
$shop->fails_ok(
	$greeting . stream('leeds', {}, 0, $_->[0]), '42501',
	qr/report that is not its own/, $_->[1])
  for [ report('york', 'leeds', 0), 'a report in another name is refused' ],
  [ report('leeds', 'leeds', 1), 'so is its own obituary' ];
my $taken = qr/statement timeout|^$/;
for my $reports ([ $own, report('york', 'york', 1), report('ghost', 'ghost', 0) ],
	[ report('leeds', 'leeds', 0, office => 1e6) ])
{
	like(($shop->try($greeting . stream('leeds', {}, 0, @$reports)))[2], $taken, 'it is served');
}
$shop->sql(call('versions', numbers(1, 1) . text('york') . numbers(1, $now)));
is($office->sql($members), $before, 'what it says about others is ignored');
$shop->fails_ok(
	call('versions', numbers(1, 1) . text('leeds') . numbers(100, $now + 999_999)),
	'0A000',
	qr/runs pg_converge 0.1.0/,
	'a claim to run the first release is refused');
is($office->sql($members), $before, 'and is not recorded');
$office->as_owner->runs_ok(q{CREATE TABLE later (id int PRIMARY KEY)}, 'which stops no migration');

my $huge = 9_223_372_036_854_775_807;
$shop->fails_ok($_->[0], '42501', qr/so high a number/, "the last seq is refused in $_->[1]")
  for [ hello('leeds', 'leeds', leeds => $huge), 'a greeting' ],
  [ $greeting . stream('leeds', { 'leeds~0001' => $huge }, 0, $own), 'a request' ],
  [ $greeting . stream('leeds', {}, 0, { office => $huge }, $own), 'a position' ],
  [ $greeting . stream('leeds', {}, 0, report('leeds', 'leeds', 0, leeds => $huge)), 'a report' ];

my $verdict = q{SELECT state, (SELECT string_agg(subject, ',') FROM converge.diagnostics
	WHERE code = 'branch_ahead') FROM converge.branches WHERE node_name = 'leeds'};
for my $claim ([ { office => 1e6 }, 0 ], [ { ghost => 1 }, 0 ], [ { office => 1 }, 1 ])
{
	my ($progress, $anchor) = @$claim;
	$shop->fails_ok(
		hello('leeds', 'leeds', %$progress) . stream('leeds', $progress, $anchor, $own),
		'55000',
		qr/branch "leeds" is ahead of node "office"/,
		"not served with @{[%$progress]}");
}
is($office->sql($verdict), 'ahead|branch leeds', 'check() names it');
is($office->sql("$members; SELECT converge.ready()"), "$before\nt", 'the office keeps its id');

$leeds->start;
ok($office->wait_for($verdict, 'active|'), 'the finding ends with an honest request');

# An entry that the gate refuses is reported at both ends.
$leeds->sql(q{SELECT converge.peer_pause('office')});
$office->sql(q{SELECT converge.peer_pause('leeds')});
$leeds->sql('INSERT INTO sale VALUES (1, 7)');
$office->sql(q{SELECT converge.add_branch('leeds', '{6}'); SELECT converge.peer_resume('leeds')});
$leeds->sql(q{SELECT converge.peer_resume('office')});
my $refused = q{SELECT subject FROM converge.diagnostics WHERE code = 'branch_write_refused'};
ok($_->wait_for($refused, 'branch leeds'), $_->name . ' reports the refusal') for $office, $leeds;
is($_->sql('SELECT converge.ready()'), 't', $_->name . ' stays ready') for $office, $leeds;
$york->sql('INSERT INTO sale VALUES (2, 8)');
ok($office->wait_for('SELECT id FROM sale', '2'), 'the other shop goes on');
$office->sql(q{SELECT converge.add_branch('leeds', '{7}')});
ok($_->wait_for($refused, ''), 'it ends with the right at ' . $_->name) for $office, $leeds;

$leeds->server->stop;
$now = $office->sql('SELECT ((extract(epoch FROM now()) - 946684799) * 1e6)::int8');
for my $id (map { "leeds~000$_" } 1 .. 4)
{
	my $error = ($shop->try(hello('leeds', $id) . stream($id, {}, 0, report('leeds', $id, 0))))[2];
	like($error, $taken, "new replica id $id is accepted");
}
$shop->fails_ok(hello('leeds', 'leeds~0005'), '42501', qr/too many new/, 'a fifth is not');

done_testing();
