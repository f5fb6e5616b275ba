# A shop tries each statement, function and membership action with its role at the office.  What
# is not listed is refused, and the other shop goes on.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils qw(slurp_file);
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id int, shop int, item text, stock converge.bcounter,
		PRIMARY KEY (id, shop));
	SELECT converge.set_branch_access('sale', read => 'own', write => 'own', by => 'shop');
	INSERT INTO sale VALUES (1, 8, 'secret');
	CREATE FUNCTION leak(bytea) RETURNS bytea LANGUAGE plpgsql SECURITY DEFINER
		AS 'BEGIN RAISE EXCEPTION ''%'', (SELECT min(item) FROM public.sale); END';
	CREATE DOMAIN leaky AS bytea CHECK (leak(VALUE) IS NULL)});
my $office = $chain->node('office');
my ($leeds, $york) = ($chain->open_branch(leeds => 7), $chain->open_branch(york => 8));
$leeds->sql(q{INSERT INTO sale VALUES (2, 7, 'tea')});
$chain->sync;
my $shop = $chain->login('leeds');

sub request
{
	my ($action, $fields, $name) = @_;
	return sprintf q{SELECT converge.membership('{"action": "%s", "name": "%s"%s}')}, $action,
	  $name // 'leeds', $fields ? ", $fields" : '';
}

my $named = q{SELECT subject FROM converge.diagnostics WHERE code = 'branch_call_refused'};
is($office->sql($named), '', 'honest shops are refused nothing');
$shop->fails_ok($_, '42501', qr/for branch "leeds" to run this statement/, "refused: $_")
  for 'SELECT 1', q{SELECT leak('')}, 'TABLE converge.nodes', 'LISTEN news', 'NOTIFY news',
  'ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO PUBLIC', 'CREATE TEMP TABLE t ()',
  q{ALTER ROLE leeds SET search_path = 'public'}, 'DO $$ BEGIN END $$', 'COPY sale TO STDOUT',
  'LOCK sale', 'SHOW ALL', 'RESET ALL', 'DISCARD ALL', 'SET ROLE leeds', 'SET search_path = public',
  'SET client_min_messages = debug5', q{SET converge.read_consistency = 'all'},
  q{EXPLAIN SELECT converge.facts('')}, q{PREPARE p AS SELECT leak('')},
  q{PREPARE "converge.facts" (pg_catalog.bytea) AS SELECT leak($1)},
  q{BEGIN; DECLARE c CURSOR FOR SELECT converge.facts('')}, q{BEGIN; PREPARE TRANSACTION 'x'},
  q{SELECT converge.facts(leak(''))}, q{SELECT converge.facts(''::leaky)},
  q{SELECT '{x}'::leaky[]}, q{SELECT converge.facts((SELECT leak('')))},
  q{SELECT converge.facts(''), leak('')}, q{SELECT converge.facts('') WHERE leak('') = ''},
  q{SELECT converge.facts('') ORDER BY leak('')}, q{SELECT converge.facts('') FROM leak('')},
  q{SELECT converge.facts('') LIMIT length(leak(''))}, q{SELECT converge.facts('') INTO t},
  q{SELECT pg_catalog.to_regprocedure('' || leak('')::text || '') IS NOT NULL},
  'SELECT converge.ready()';
is($office->sql($named), 'branch leeds', 'check() names the shop');
like(($shop->try('\lo_unlink 1'))[2], qr/to run this statement/, 'a fast-path call is refused');
$shop->runs_ok(q{SET statement_timeout = 0; BEGIN; SAVEPOINT s; COMMIT; } . request('identify'),
	'settings, transaction control and a listed call pass');
for my $setting ([ client_min_messages => 'log' ], [ search_path => 'public' ])
{
	my ($name, $value) = @$setting;
	my @refusal = (request('identify'), '42501', qr/set parameter "$name"/);
	$office->sql("ALTER ROLE leeds SET $name = $value");
	$shop->fails_ok(@refusal, "$name of the role is refused");
	$office->sql('ALTER ROLE leeds RESET ALL; ALTER ROLE leeds SET log_statement = ddl');
	$shop->runs_ok(request('identify'), 'but not what only a superuser can set');
	local $ENV{PGOPTIONS} = "-c $name=$value";
	$shop->fails_ok(@refusal, "$name at the login is refused");
}

# Every function and action is classified, and those that are not for branches are refused.
my $source = slurp_file('src/node/peer/branch_calls.c');

sub classified
{
	my ($table) = @_;
	my ($rows) = $source =~ /Call $table\[\] = \{(.*?)\};/s;
	return $rows =~ /\{"(\w+)", ([^}]+)\}/g;
}
my %functions = classified('functions');
is( join(' ', sort keys %functions),
	$office->sql(
		q{SELECT string_agg(proname, ' ' ORDER BY proname COLLATE "C") FROM pg_proc
		WHERE pronamespace = 'converge'::regnamespace AND proargnames = '{request}'}),
	'each function of the protocol is classified');
for my $function (sort keys %functions)
{
	my $call = "SELECT converge.$function('')";
	$shop->fails_ok($call, '42501', qr/for branch "leeds"/, "a branch cannot call $function()")
	  if $functions{$function} !~ /BRANCH|BOTH/;
	$leeds->fails_ok($call, '42501', qr/because it is a branch/, "nobody asks it for $function()")
	  if $functions{$function} !~ /OFFICE|BOTH/ && $function ne 'relay';
}
my %actions = classified('actions');
my %answered = map { $_ => 1 }
  slurp_file('src/group/members/membership_calls.c') =~ /strcmp\(action, "(\w+)"\)/g;
is_deeply([ sort keys %actions ], [ sort keys %answered ], 'each action is classified');
for my $action (sort(keys %actions), 'unheard_of')
{
	my $callers = $actions{$action} // '';
	$shop->fails_ok(
		request($action, '', 'york'),
		'42501',
		qr/for branch "leeds"/,
		"no \"$action\" in another name");
	$shop->fails_ok(request($action), '42501', qr/to request "$action"/, "no \"$action\" at all")
	  if $callers !~ /BRANCH|BOTH/;
	$leeds->fails_ok(
		request($action, '', 'office'),
		'42501',
		qr/because it is a branch/,
		"nobody asks a branch for \"$action\"") if $callers !~ /OFFICE|BOTH/;
}

# What it may ask changes nothing about others, nor its own kind or offset.
my $group = 'SELECT node_name, state, witness, voter, id_share, id_shares FROM converge.nodes
	ORDER BY 1; SHOW converge.peers';
my $before = $office->sql($group);
my ($total, $stamp) = split /\|/, $office->sql(
	q{SELECT max(id_shares), ((extract(epoch FROM now()) - 946684799) * 1e6)::int8
	FROM converge.nodes});
my $rows = join ', ', map {
	qq[{"node_name": "$_", "state": "active", "witness": true, "voter": true, "number": 9,
	"total": 9, "stamp": $stamp}]
} qw(leeds york ghost);
$shop->sql(request('gossip', qq{"roster": [$rows], "location": "host=localhost"}));
$shop->sql(request('reserve', qq{"number": 9, "total": $_, "stamp": $stamp, "moving": true}))
  for $total, $total + 1;
$shop->fails_ok(
	request('admit', '"witness": true'),
	'42501',
	qr/to be a witness/,
	'it cannot become a witness');
$shop->fails_ok("BEGIN; $_", '42501', qr/transaction block/, 'nor keep locks')
  for request('gossip'), q{SELECT converge.digests('')};
is($office->sql($group), $before, 'the roster and the list of peers are as they were');

# A branch below the floor would discard what a restored office has lost.
sub order_for
{
	return pack 'H*', substr $shop->sql(request('branch', @_)), 2;
}
like(order_for('"followed": 0, "recovers": true'), qr/ordered_at/, 'a branch is told of orders');
is(order_for('"followed": 0'), '{}', 'unless it cannot take part in a recovery');

# Only a role of its own speaks for a branch, and only for a declared one.
$office->fails_ok(request('identify'), '42501', qr/does not accept role/, 'not a superuser');
$office->fails_ok(request('admit', '', 'old'), '0A000', qr/needs pg_converge/, 'no older release');
$office->sql('CREATE ROLE hull LOGIN; SELECT converge.grant_peer(\'hull\')');
my $older = $office->server->background_psql($office->dbname,
	extra_params => [ '-d', $chain->login('hull')->connstr ]);
$older->query_safe('LISTEN news');
my $busy = $office->server->background_psql($office->dbname,
	extra_params => [ '-d', $chain->login('hull')->connstr ]);
$busy->query_until(qr/begun/, "\\echo begun\nLISTEN news \\watch 0.05\n");
my $sessions = q{SELECT count(*) FROM pg_stat_activity WHERE usename = 'hull' AND query <> ''};
$office->wait_for($sessions, '2');
my $manager =
  $office->sql(q{SELECT pid FROM pg_stat_activity WHERE backend_type = 'pg_converge manager'});
kill STOP => $manager;
$chain->list_shops(hull => 'branch');
my $has_ended = $office->happens($sessions, '1');
kill CONT => $manager;
ok($has_ended, 'a session that notices before the manager ends itself');
like(
	slurp_file($office->server->logfile),
	qr/FATAL: .* now belongs to branch "hull"/,
	'and says why');
ok($office->happens($sessions, '0'), 'an older session of the role is ended');
$_->{run}->kill_kill for $older, $busy;
$chain->login('hull')
  ->fails_ok(request('identify', '', 'hull'), '42501', qr/is not declared/, 'not undeclared');
is($office->sql(q{SELECT subject FROM converge.diagnostics WHERE code = 'branch_undeclared'}),
	'branch hull', 'check() names that branch');
$office->sql(q{SELECT converge.add_branch('hull', '{9}')});
$chain->configure('office',
	[ 'office', 'twin=inbound user=hull', map { "$_=branch user=$_" } qw(hull leeds york) ]);
$chain->login('hull')
  ->fails_ok(request('identify', '', 'hull'), '42501', qr/does not accept role/, 'not shared');

$office->sql(q{UPDATE sale SET stock = 5 WHERE shop = 8});
$york->wait_for('SELECT count(stock) FROM sale', '1');
$york->sql(q{INSERT INTO sale VALUES (3, 8, 'jam'); UPDATE sale SET item = 'ham'});
ok($office->wait_for('SELECT count(*) FROM sale', '3'), 'the other shop goes on');
is( $office->sql('SELECT node_name, owns, state FROM converge.branches ORDER BY 1'),
	"hull|{9}|expected\nleeds|{7}|active\nyork|{8}|active",
	'converge.branches has their states');
is($office->sql("$named AND subject <> 'branch hull'"), 'branch leeds', 'only the one is named');
$office->set('converge.heartbeat_interval', '10ms');
ok($office->wait_for($named, ''), 'and only for a while');

# What a branch cannot do at home.
$york->fails_ok($_, '0A000', qr/on a branch/, "not at a branch: $_")
  for q{SET converge.read_consistency = 'quorum'; TABLE sale},
  q{SET converge.write_consistency = 'quorum'; INSERT INTO sale VALUES (4, 8)},
  q{UPDATE sale SET stock = stock + 1},
  q{SELECT converge.lease('x', '5 s')}, q{SELECT converge.erase('sale', '{"id": 3, "shop": 8}')};
$york->fails_ok("SELECT converge.$_", '42501', qr/cannot change its group/, "nor $_")
  for q{forget_peer('leeds')}, q{expel_peer('office')}, q{set_voters('{york}')},
  q{set_id_share_range('1-4')};

# The planner would drop a call with constant nulls, and a procedure takes no subquery.
my $call_of = q{SELECT format('%s converge.%s(%s)',
		CASE prokind WHEN 'p' THEN 'CALL' ELSE 'SELECT' END, proname,
		(SELECT string_agg(format(CASE WHEN prokind = 'p' THEN '%s'
				WHEN provariadic <> 0 THEN 'VARIADIC (SELECT %s)' ELSE '(SELECT %s)' END,
			'NULL::' || replace(t::regtype::text, '"any"', 'int')), ', ')
		FROM unnest(proargtypes) t))
	FROM pg_proc WHERE pronamespace = 'converge'::regnamespace AND proname = };
my ($refused) = slurp_file('src/node/catalog/branch_users.c') =~ /\[GOVERNS\] =(.*?)^\};/ms;
for my $name ($refused =~ /\b([a-z_]+)\b/g)
{
	my (undef, undef, $error) =
	  $york->server->psql($york->dbname, $york->sql("$call_of '$name' LIMIT 1"));
	like($error, qr/converge\.$name\(\) (at|on) a branch/, "the table refuses $name()");
}

done_testing();
