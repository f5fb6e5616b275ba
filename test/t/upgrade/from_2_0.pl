# Two nodes of a release that we still talk to are updated, one after the other, while clients write
# on both and entries wait in their logs: all that was there is there, equal on both, and goes on
# merging.  The group is migrated and joined on the way.  The release is the latest one, or what the
# file that runs this one has set.  There is such a file for each other release since the floor.
use strict;
use warnings;
use Converge;
use File::Basename;
use IPC::Run;
use PostgreSQL::Test::Utils;
use Release;
use Test::More;

our $built;
$built //= Converge::built_release('2.0.0');
my $release = basename($built);
my $version = Release::today();
my $dir = PostgreSQL::Test::Utils::tempdir();

# --- every kind of data -----------------------------------------------------------------
my $by_hand = Converge::by_hand();
my $g = Converge->new_group(
	names => [qw(a b)],
	exclude => [qw(pooled gone stays)],
	installs => { map { $_ => Release::copy($built) } qw(a b) },
	conf => "converge.tombstone_retention = '1d'\n");
my ($a, $b) = $g->nodes;
my $path = 'SET search_path = public, converge; ';
is($_->sql('SELECT version FROM converge.node_info()'), $release, $_->name . " runs $release")
  for $g->nodes;

$g->all(<<'SQL');
CREATE FUNCTION longer(text, text) RETURNS text IMMUTABLE LANGUAGE sql
	AS $$ SELECT CASE WHEN length($1) >= length($2) THEN $1 ELSE $2 END $$;
CREATE TABLE merging (id int PRIMARY KEY, gc converge.gcounter, pn converge.pncounter,
	bc converge.bcounter, hi converge.maxreg, lo converge.minreg, lww converge.lwwreg,
	mv converge.mvreg, ew converge.ewflag, dw converge.dwflag, gs converge.gset,
	tp converge.twopset, o converge.orset, rw converge.rwset, m converge.ormap, c converge.cart,
	d converge.document, plain text);
CREATE TABLE strategies (id int PRIMARY KEY, n int, hi int, lo int, u text[], j jsonb,
	f text, sib text);
CREATE TABLE pooled (id int PRIMARY KEY, n int, v text);
CREATE FUNCTION pool(mine pooled, theirs pooled, info jsonb) RETURNS pooled IMMUTABLE
	LANGUAGE plpgsql
	AS $$ BEGIN mine.n = greatest(mine.n, theirs.n); mine.v = greatest(mine.v, theirs.v);
	RETURN mine; END $$;
CREATE TABLE gone (id int PRIMARY KEY, v text);
CREATE TABLE stays (id int PRIMARY KEY, v text);
CREATE TABLE keyless (v text, w int);
CREATE TABLE names (id int PRIMARY KEY, name text UNIQUE);
CREATE TABLE late (id int PRIMARY KEY, v text);
CREATE TABLE t (id int PRIMARY KEY, n int, v text, w text);
CREATE TABLE t_acked (id int, node text, PRIMARY KEY (id, node));
SQL
my @quiet = qw(merging strategies pooled gone stays keyless names);
my @tables = (@quiet, qw(late t t_acked));
$g->replicate(qw(merging strategies keyless names late t t_acked));
$g->all(
	q{SELECT converge.replicate('pooled', granularity => 'row'), converge.replicate('gone',
	on_delete => 'delete_wins'), converge.replicate('stays', on_delete => 'update_wins')});
my %strategy = (
	n => 'counter',
	hi => 'max',
	lo => 'min',
	u => 'union',
	j => 'jsonb_merge',
	f => 'function:public.longer',
	sib => 'siblings');
$a->sql("SELECT converge.set_strategy('strategies', '$_', '$strategy{$_}')")
  for sort keys %strategy;
$a->sql("SELECT converge.set_strategy('pooled', 'function:public.pool')");

$a->sql($path . <<'SQL');
INSERT INTO merging SELECT i, 1, 10, bcounter(0) + 10, 5, 5, '1', '1', false, true, '{x}', '{x,y}',
	'{x,y}', '{x,y}', '{"n": {"a": 1}}', '{"pen": 1}', 'Hello!', 'p' FROM generate_series(1, 3) i;
INSERT INTO strategies SELECT i, 10, 5, 5, '{a}', '{"a": 1}', 'x', 's' FROM generate_series(1, 3) i;
INSERT INTO pooled VALUES (1, 1, 'a');
INSERT INTO gone SELECT i, 'v' FROM generate_series(1, 9) i;
INSERT INTO stays SELECT i, 'v' FROM generate_series(1, 9) i;
INSERT INTO keyless SELECT 'v', i FROM generate_series(1, 100) i;
SQL
$g->converged_ok('rows of every kind', @tables);

# Both write what the other has not seen.
sub apart
{
	my ($sql_a, $sql_b) = @_;
	$a->pause('b');
	$b->pause('a');
	$a->sql($path . $sql_a);
	$b->sql($path . $sql_b);
	return;
}

sub together
{
	$a->resume('b');
	$b->resume('a');
	return;
}

# Concurrent updates of the row $id, one of every kind, and what comes of them.
sub updates
{
	my ($id) = @_;
	return (
		qq{
		UPDATE merging SET gc = gc + 1, pn = pn + 5, bc = bc - 3, hi = set(hi, 9), lo = set(lo, 3),
			lww = set(lww, '"A"'), mv = set(mv, '"A"'), ew = enable(ew), dw = disable(dw),
			gs = gs + 'a', tp = tp - 'x', o = o - 'x', rw = rw - 'x', m = add(m, '{n,b}', 2),
			c = add(c, 'pen', 2), d = insert(d, 6, ' A') WHERE id = $id;
		UPDATE strategies SET n = n + 5, hi = 9, lo = 3, u = u || 'b'::text,
			j = jsonb_set(j, '{b}', '2'), f = 'xxx', sib = 'by a' WHERE id = $id;
		}, qq{
			UPDATE merging SET gc = gc + 2, pn = pn - 2, hi = set(hi, 7), lo = set(lo, 4),
			lww = set(lww, '"B"'), mv = set(mv, '"B"'), ew = disable(ew), dw = enable(dw),
			gs = gs + 'b', tp = tp + 'b', o = o + 'x', rw = rw + 'x', m = add(m, '{n,b}', 3),
			c = add(c, 'ink', 1), d = insert(d, 1, 'B '), plain = 'b' WHERE id = $id;
			UPDATE strategies SET n = n - 2, hi = 7, lo = 4, u = u || 'c'::text,
			j = jsonb_set(j, '{c}', '3'), f = 'yy', sib = 'by b' WHERE id = $id;
			});
}

sub merged_ok
{
	my ($id, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	for my $node ($g->nodes)
	{
		is( $node->sql(
				$path
				  . "SELECT gc::bigint, pn::bigint, bc::bigint, hi::numeric, lo::numeric,
					lww::jsonb, is_conflicted(mv), ew::boolean, dw::boolean, gs::text[],
					tp::text[], o::text[], rw::text[], m::jsonb, c::jsonb, d::text, plain
					FROM merging WHERE id = $id"
			),
			'4|13|7|9|3|"B"|t|t|f|{a,b,x}|{b,y}|{x,y}|{y}|{"n": {"a": 1, "b": 5}}|{"ink": '
			  . '1, "pen": 3}|B Hello A!|b',
			"$what: types have merged on " . $node->name);
		is( $node->sql(
				"SELECT n, hi, lo, u, j, f, (SELECT string_agg((sibling).sib, ','
				ORDER BY (sibling).sib) FROM converge.siblings(NULL::strategies, '{\"id\": $id}'))
				FROM strategies WHERE id = $id"),
			'13|9|3|{a,b,c}|{"a": 1, "b": 2, "c": 3}|xxx|by a,by b',
			"$what: strategies have merged on " . $node->name);
	}
	return;
}

my ($on_a, $on_b) = updates(1);
apart(
	$on_a . q{DELETE FROM gone WHERE id < 4; DELETE FROM stays WHERE id < 4;
		DELETE FROM keyless WHERE w > 50;
		INSERT INTO names VALUES (1, 'same'); UPDATE pooled SET n = 7},
		$on_b
	  . q{UPDATE gone SET v = 'b' WHERE id = 1; UPDATE stays SET v = 'b' WHERE id = 1; }
	  . q{INSERT INTO names VALUES (2, 'same'); UPDATE pooled SET v = 'z'});
together();
$g->converged_ok('concurrent writes', @tables);
merged_ok(1, 'before the update');
my $kept = <<'SQL';
SELECT 'tombstones of ' || relid::regclass, count(*)::text FROM converge.tombstones
	WHERE relid::regclass::text NOT IN ('t', 'late') GROUP BY relid
UNION ALL SELECT 'quarantine of ' || relid::regclass, reason || ' ' || state
	FROM converge.quarantine
UNION ALL SELECT 'conflicts of ' || table_name, string_agg(concat_ws(' ', conflict_type,
	decision, key, local_row, remote_row), ', ' ORDER BY id)
	FROM converge.conflict_log WHERE table_name NOT IN ('t', 'late') GROUP BY table_name
UNION ALL SELECT 'strategy of ' || relid::regclass || '.' || attname, strategy
	FROM converge.column_strategies
ORDER BY 1, 2
SQL
my %kept = map { $_->name => $_->sql($kept) } $g->nodes;
my $content = $a->content(@quiet);
my $traces = qr/^conflicts of gone.*^quarantine of names.*^strategy of strategies\.u/ms;
like(
	$kept{$_},
	qr/$traces.*^tombstones of gone\|3$/ms,
	"$_ has conflicts, a quarantined row, tombstones") for $g->names;

# --- load on both, and one after the other is updated -----------------------------------------
my $stop = "$dir/stop";
my %writer = map {
	$_->name => IPC::Run::start(
		[
			$^X, dirname(__FILE__) . '/../../perl/writer.pl',
			$_->connstr, $_->name, 't', "$dir/$_->{name}.acked", $stop
		],
		'<',
		\undef)
} $g->nodes;

sub wait_written
{
	my %before = map { $_ => -s "$dir/$_.acked" || 0 } $g->names;
	for my $node ($g->nodes)
	{
		my $file = "$dir/" . $node->name . '.acked';
		my $deadline = time + $Converge::timeout;
		while ((-s $file || 0) <= $before{ $node->name })
		{
			die $node->name . ' takes no writes' if time > $deadline;
			select undef, undef, undef, 0.05;
		}
	}
	return;
}

# Each node runs a migration of its own and draws ids, whatever it and the other one run.
my ($stages, @migrated) = (0);

sub migrate_both
{
	return if $by_hand;
	$stages++;
	for my $node ($g->nodes)
	{
		my $table = $node->name . "_$stages";
		$node->as_owner->sql(
			"BEGIN; SET LOCAL converge.ddl_consistency = one;
			CREATE TABLE $table (id serial PRIMARY KEY); INSERT INTO $table DEFAULT VALUES;
			ALTER TABLE $table ADD v text; UPDATE $table SET v = 'filled'; COMMIT;
			INSERT INTO ticket (v) SELECT generate_series(1, 5)"
		);
		push @migrated, $table;
	}
	return;
}

my $visitors = 0;

# A node comes by way of a member of another release, and goes again.
sub visit_ok
{
	my ($name, $member, $what, %cluster) = @_;
	my $c = Converge::Node->new(
		$name,
		Converge::new_server(
			$name,
			conf => "converge.tombstone_retention = '1d'\n",
			cluster => \%cluster),
		'postgres');
	$c->start;
	Converge::create_roles($c->server);
	$c->sql('CREATE EXTENSION pg_converge');
	$c->runs_ok(
		sprintf(
			"SELECT converge.join_group('$name', '%s user=replicator', '%s user=replicator', "
			  . "ddl => true)",
			$c->conninfo, $member->conninfo),
		$what);
	is( $c->content(@migrated),
		$member->content(@migrated),
		'the joined node has the tables of all migrations');
	is( $c->as_owner->sql('INSERT INTO ticket DEFAULT VALUES RETURNING id % 16'),
		3 + $visitors++,
		'the joined node has a sequence offset of its own');
	$c->runs_ok('SELECT converge.leave_group()', 'the joined node leaves');
	$c->server->stop;
	return;
}

$g->all('CREATE TABLE ticket (id serial PRIMARY KEY, v int)') if !$by_hand;
migrate_both();
my $id = 1;
for my $node ($g->nodes)
{
	my $name = $node->name;
	wait_written();
	# entries that nobody has fetched yet, a large one among them
	($on_a, $on_b) = updates(++$id);
	apart(
		"$on_a INSERT INTO late SELECT $id * 100000 + i, repeat('a', 200)
			FROM generate_series(1, 20000) i; DELETE FROM gone WHERE id = $id + 3",
		"$on_b INSERT INTO late VALUES ($id, 'b'); UPDATE gone SET v = 'late' WHERE id = $id + 3");

	# as a package does it: the files first, while the server runs
	Release::update($node);
	wait_written();
	$node->server->stop;
	$node->server->start;
	$node->wait_ready;
	wait_written();
	is( $node->sql(
			q{SELECT version, extversion FROM converge.node_info(), pg_extension
			WHERE extname = 'pg_converge'}
		),
		"$version|$release",
		"$name writes with the new library and the old objects");
	$node->fails_ok(
		q{SELECT converge.forget_peer('nobody')},
		'42704',
		qr/node "nobody" is not a known member/,
		'forget_peer() works with the old objects');
	is($a->sql("SELECT count(*) FROM converge.notes WHERE kind = 'leader'"),
		'0', 'nobody is appointed while a node is not updated');
	migrate_both();
	is($node->sql("SELECT converge.all_run('$version')"),
		'f', 'the library alone is not the release')
	  if !$by_hand;
	$node->sql(($by_hand ? '' : 'SET converge.replicate_ddl = on; ')
		. 'ALTER EXTENSION pg_converge UPDATE');
	is($node->sql(q{SELECT extversion FROM pg_extension WHERE extname = 'pg_converge'}),
		$version, 'the node has the new objects after the update');
	wait_written();
	together();
	ok( $_->wait_for(
			"SELECT count(*) FROM late
			WHERE id BETWEEN $id * 100000 AND $id * 100000 + 99999 OR id = $id",
			'20001'),
		"what waited in the logs has come to " . $_->name) for $g->nodes;

	migrate_both();
	if ($node == $a)
	{
		$a->wait_synced;
		is($a->sql("SELECT converge.all_run('$version')"),
			'f', 'new formats wait for the other node');
		$g->all('CREATE TABLE bulky (id int PRIMARY KEY, v text) WITH (fillfactor = 10)');
		$g->replicate('bulky');
		$a->sql(q{INSERT INTO bulky SELECT i, repeat('x', 600) FROM generate_series(1, 600) i});
		$a->sql('SET converge.replicate_ddl = on; TRUNCATE bulky');
		$a->wait_synced;
		is($b->sql('SELECT count(*) FROM bulky'), 0, 'a large TRUNCATE comes to it');

		if (!$by_hand)
		{
			my $differing = q{SELECT 'differing: ' || count(*)
				FROM converge.peer_facts f, defined_otherwise(f.about -> 'definitions')};
			ok( $_->wait_for(
					"SET search_path = converge, converge_internal;
					SELECT FROM converge.check() LIMIT 1; $differing",
					qr/^differing: 0$/m),
				'the definitions are equal, says ' . $_->name) for $g->nodes;
			visit_ok('c', $b, "a new node joins through one of $release");
			visit_ok(
				'old', $a,
				"a node of $release joins through an updated one",
				install_path => Release::copy($built));
		}
	}

	$node->sql(
		'INSERT INTO gone VALUES (0); DELETE FROM gone WHERE id = 0; INSERT INTO gone VALUES (0)');
	is( $node->sql(
			q{SELECT converge.describe(converge.state(gone)) LIKE '% anew %' FROM gone WHERE id = 0}
		),
		't',
		'a key that is inserted again begins a new row');
	$node->sql('DELETE FROM gone WHERE id = 0');
	if ($node == $a)
	{
		$a->sql(
			q{INSERT INTO late VALUES (-11); DELETE FROM late WHERE id = -11;
			INSERT INTO late VALUES (-11); UPDATE late SET id = -12 WHERE id = -11});
		ok($b->happens('SELECT id FROM late WHERE id < -10', '-12'),
			'the other node can read a key that is used again, and one that is changed');
	}

	is( $node->sql(
			join "\n",
			(   map { "SET converge.$_;" } q(consistency_timeout = '100s'),
				q(write_consistency = 'all'),
				q(read_consistency = 'all')),
			"INSERT INTO late VALUES (-$id, 'to all');",
			'SELECT reached FROM converge.last_write();',
			"SELECT v FROM late WHERE id = -$id"),
		"t\nto all",
		"$name has commits confirmed and statements answered by "
		  . ($id == 2 ? "a node of $release" : 'all'));
}
append_to_file($stop, "stop\n");
$_->finish for values %writer;

# --- all of it is there ---------------------------------------------------------------------------
$g->converged_ok('after the update', @tables);
merged_ok($_, "row $_") for 1 .. 3;
ok($_->wait_for("SELECT converge.all_run('$version')"), $_->name . ' knows that all are updated')
  for $g->nodes;
if (!$by_hand)
{
	$g->converged_ok('the tables of all migrations', 'ticket', @migrated);
	for my $node ($g->nodes)
	{
		is( $node->sql('SELECT count(*) FROM ticket'),
			10 * $stages + $visitors,
			'no id was given out twice, says ' . $node->name);
		is($node->sql('SELECT error FROM converge.command_results WHERE error IS NOT NULL'),
			'', 'no command has failed');
		ok($node->wait_for("SELECT * FROM converge.check() WHERE level = 'fail'", ''),
			'check() has no failure');
	}
}
for my $node ($g->nodes)
{
	my $name = $node->name;
	my $now = $node->content(@quiet);
	my %now = map { $_ => 1 } split /\n/, $now;
	# rows 2 and 3 were written since, and rows 5 and 6 deleted
	is( join("\n",
			grep { !$now{$_} && !/^(merging|strategies) .*"id": [23],/ && !/^gone .*"id": [56],/ }
			  split /\n/,
			$content),
		'',
		"no row has changed on $name");
	is($node->sql('SELECT string_agg(id::text, $$,$$ ORDER BY id) FROM gone'),
		'4,7,8,9', "deleted rows stay deleted on $name");
	%now = map { $_ => 1 } split /\n/,
	  $node->sql($kept =~ s/GROUP BY relid/AND relid <> 'gone'::regclass GROUP BY relid/r =~
		  s/'late'\) GROUP/'late', 'merging', 'strategies', 'gone') GROUP/r);
	is( join("\n",
			grep { !$now{$_} && !/^(tombstones of gone|conflicts of (merging|strategies|gone))\|/ }
			  split /\n/,
			$kept{$name}),
		'',
		"tombstones, quarantine, conflicts and strategies are as they were on $name");
	for my $writer ($g->names)
	{
		my %have = map { $_ => 1 } split /\n/,
		  $node->sql("SELECT id FROM t_acked WHERE node = '$writer'");
		is(scalar(grep { !$have{$_} } split /\n/, slurp_file("$dir/$writer.acked")),
			0, "nothing that $writer acknowledged is missing on $name");
	}
}
$a->sql('UPDATE names SET name = NULL WHERE id = 1; DELETE FROM names WHERE id = 1');
$g->converged_ok('the row in the way of a quarantined one goes', 'names');
ok( $_->wait_for('SELECT id, name FROM names', '2|same'),
	'the quarantined row is back on ' . $_->name) for $g->nodes;

ok( $b->happens('SELECT leader, serves FROM converge.leadership', $by_hand ? '|f' : 'a|t'),
	'in an updated group the first name leads, and manually configured nodes have no leader');

done_testing();
