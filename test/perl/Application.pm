# An application on two nodes that runs the migrations of its framework, while
# it writes on both.
#
#   Application::test(
#       dir        => folder of the project,
#       migrate    => [ command that runs all migrations, on each node ],
#       once       => [ the same where one node is enough: it may insert rows ],
#       first      => [ command that runs the first one only ],
#       work       => [ command that writes, given the name of a migration ],
#       migrations => [ names of the two migrations ],
#       noted      => [ tables in which the framework notes what it has done ],
#       filled     => [ tables into which migrations insert rows ],
#       joins      => does a third node join in the middle?,
#       lone_step  => sub that is given a number from 3 on and a statement, and returns the path
#                     and the text of a migration that runs it outside a transaction,
#       has_lock   => do two runs of the tool on one server exclude each other? );
package Application;

use strict;
use warnings;
use Converge;
use File::Basename;
use IPC::Run ();
use PostgreSQL::Test::Utils;
use Test::More;

# The key of an advisory lock with which a test holds a step back.
my $GATE = 7;

# A copy of a project of Node.js in test/apps, with its packages; or nothing, and why.
sub node_project
{
	my ($name) = @_;
	return (undef, 'there is no Node.js with npm')
	  if system 'node --version >/dev/null 2>&1 && npm --version >/dev/null 2>&1';
	my $dir = PostgreSQL::Test::Utils::tempdir();
	system('cp', '-r', dirname(__FILE__) . "/../apps/$name/.", $dir) == 0 or die;
	return (undef, "npm does not get the packages of $name for Node.js 26, see npm.log")
	  if system "cd '$dir' && npm ci --engine-strict --no-audit --no-fund --cache '$dir/cache' "
	  . ">'$PostgreSQL::Test::Utils::log_path/npm.log' 2>&1";
	return $dir;
}

sub test
{
	my (%app) = @_;
	subtest 'migrations are run on each node' => sub { on_each_node(%app) };
	subtest 'migrations of one node reach the other' => sub { on_one_node(%app) };
	subtest 'migrations are started on two nodes at once' => sub { at_once(%app) };
	subtest 'releases run once' => sub { releases(%app) }
	  if $app{lone_step};
	subtest 'a node joins between them' => sub { joins_between(%app) }
	  if $app{joins};
	done_testing();
	return;
}

# Databases of one server.  The application connects as their owner.
sub new_group
{
	my (%opt) = @_;
	return Converge->new_group(one_server => 1, %opt);
}

sub on_each_node
{
	my (%app) = @_;
	my ($first, $second) = @{ $app{migrations} };
	my $g = new_group(names => [qw(a b)], ddl => 0);
	my ($a, $b) = $g->nodes;

	run_ok('the first migration runs on ' . $_->name, \%app, $_, @{ $app{first} }) for $a, $b;
	my @work = map { start(\%app, $_, $first) } $a, $b;
	hears_of_other($a, 'item');
	for my $i (0, 1)
	{
		my $node = ($a, $b)[$i];
		run_ok('all migrations run on ' . $node->name . ', while both write',
			\%app, $node, @{ $app{migrate} });
		push @work, start(\%app, $node, $second);
		hears_of_other($a, 'item');
	}
	hears_of_other($_, 'customer') for $a, $b;
	same_ok($g, \%app, @work);
	is($_->sql(replicated(\%app)), '0', 'what is migrated is known to ' . $_->name . ' alone')
	  for $a, $b;
	return;
}

sub on_one_node
{
	my (%app) = @_;
	my ($first, $second) = @{ $app{migrations} };
	my $g = new_group(names => [qw(c d)]);
	my ($c, $d) = $g->nodes;

	run_ok('the first migration runs on one node', \%app, $c, @{ $app{first} });
	$c->wait_synced;
	my @work = map { start(\%app, $_, $first) } $c, $d;
	hears_of_other($_, 'item') for $c, $d;
	run_ok('all migrations run on one node, while both write', \%app, $c, @{ $app{once} });
	$c->wait_synced;
	push @work, map { start(\%app, $_, $second) } $c, $d;
	hears_of_other($_, 'customer') for $c, $d;
	same_ok($g, \%app, @work);
	is($d->sql(replicated(\%app)), scalar @{ $app{noted} },
		'the other node knows what is migrated');
	run_ok('the tool finds nothing to migrate on the other node', \%app, $d, @{ $app{once} });
	$g->converged_ok('what migrations insert is there once', @{ $app{filled} }) if $app{filled};
	is($_->sql('SELECT count(*) FROM converge.command_results WHERE error IS NOT NULL'),
		'0', 'no command failed on ' . $_->name)
	  for $c, $d;
	return;
}

# The schema as pg_dump has it, and the number of rows in the tables that migrations write to.
sub outcome
{
	my ($app, $node) = @_;
	IPC::Run::run([ qw(pg_dump -s -n public --no-security-labels), $node->connstr ],
		'>', \my $schema)
	  or die "pg_dump has failed\n";
	return join "\n", (grep { /\S/ && !/^(--|\\)|INCREMENT BY|START WITH/ } split /\n/, $schema),
	  map { "$_: " . $node->sql("SELECT count(*) FROM $_") }
	  grep { $schema =~ /^CREATE TABLE public\.$_ /m } @{ $app->{noted} },
	  @{ $app->{filled} // [] };
}

# Runs the tool on all these nodes at the same moment, and again where it fails.
sub run_everywhere
{
	my ($app, @nodes) = @_;
	for (1 .. 5)
	{
		my @runs = map { [ $_, start($app, $_, @{ $app->{once} }) ] } @nodes;
		my @failed = grep { !finish($_->[1]) } @runs;
		note 'started again after: ',
		  ($_->[1]{err} =~ /^(.*(?:ERROR|Error|error).*)/m)[0] // $_->[1]{err}
		  for @failed;
		@nodes = map { $_->[0] } @failed or return 1;
	}
	return 0;
}

# The nodes are 150 ms apart.  The first round is a single run, which the others must equal.
sub at_once
{
	my (%app) = @_;
	my $g = new_group(names => [qw(x y)], proxied => 1, conf => $app{conf} // '');
	my @nodes = $g->nodes;
	my $single;
	$g->fault('delay', @$_, 150) for [qw(x y)], [qw(y x)];
	for my $round (0 .. $ENV{ROUNDS} // (($ENV{TIER} // '') eq 'long' ? 10 : 1))
	{
		my $drops = $nodes[0]->sql(
			q{SELECT format('DROP TABLE %I CASCADE;', tablename)
			FROM pg_tables WHERE schemaname = 'public' UNION ALL
			SELECT DISTINCT format('DROP TYPE %s;', enumtypid::regtype) FROM pg_enum});
		$g->migrate("BEGIN; $drops COMMIT") if $drops;
		run_ok("round $round: the first migration runs", \%app, $nodes[0], @{ $app{first} })
		  or return;
		$g->wait_converged;
		my @work = map { start(\%app, $_, $app{migrations}[0]) } @nodes;
		hears_of_other($_, 'item') for @nodes;
		ok(run_everywhere(\%app, $round > 0 ? @nodes : $nodes[0]),
			"round $round: the tool succeeds");
		finish($_) for @work;
		$g->converged_ok(
			"round $round: the rows are equal",
			'item',
			@{ $app{noted} },
			@{ $app{filled} // [] });
		$single //= outcome(\%app, $nodes[0]);

		for my $node (@nodes)
		{
			is(outcome(\%app, $node), $single, "round $round: a single run on " . $node->name);
			is( $node->sql(
					'SELECT count(*), (SELECT count(error) FROM converge.command_results) FROM item'
				),
				($work[0]{out} + $work[1]{out}) . '|0',
				"round $round: all items, and no failure");
		}
	}
	return;
}

# Runs the tool on both sides of a cut, first on the one that may not deploy.
sub deploys_on_one_side
{
	my ($app, $g, $what) = @_;
	my ($leader, $other) = $g->nodes;
	my $before = outcome($app, $other);
	$g->pause;
	my $run = start($app, $other, @{ $app->{once} });
	ok(!finish($run), "$what: the other side is refused");
	like("$run->{out}$run->{err}", qr/migration .*without node "q"/, "$what: the tool says why");
	is(outcome($app, $other), $before, "$what: it has committed nothing");
	run_ok("$what: the side of the leader deploys", $app, $leader, @{ $app->{once} });
	my $after = outcome($app, $leader);
	$g->resume;
	$g->wait_converged;
	run_ok("$what: the other side starts afterwards", $app, $other, @{ $app->{once} });
	$g->wait_converged;
	is(outcome($app, $_), $after, "$what: a single run on " . $_->name) for $g->nodes;
	return;
}

# Starts the tool on both nodes, and holds a step back until each run has reached it or has ended.
sub meet_at_gate
{
	my ($app, $g) = @_;
	my @gates = map { $_->server->background_psql($_->dbname) } $g->nodes;
	$_->query_safe("SELECT pg_advisory_lock($GATE)") for @gates;
	my @runs = map { start($app, $_, @{ $app->{once} }) } $g->nodes;
	Converge::wait_until(
		'both runs wait or have ended',
		sub {
			$_->{harness}->pump_nb for grep { $_->{harness}->pumpable } @runs;
			return ($g->nodes)[0]
			  ->sql(q{SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted})
			  == grep { $_->{harness}->pumpable } @runs;
		});
	$_->quit for @gates;
	is(scalar(grep { finish($_) } @runs), 1, 'of two runs at once, only one gets through');
	return;
}

# Releases during cuts, and on both nodes at once.  The leader's name does not sort first.
sub releases
{
	my (%app) = @_;
	my $g = new_group(names => [qw(q p)]);
	my ($leader, $other) = $g->nodes;
	my $project = PostgreSQL::Test::Utils::tempdir();
	system('cp', '-a', "$app{dir}/.", $project) == 0 or die "cannot copy $app{dir}\n";
	$app{dir} = $project;
	my $number = 3;
	my $add = sub {
		my ($path, $text) = $app{lone_step}->($number++, $_[0]);
		append_to_file("$project/$path", $text);
	};
	my $seed = sub {
		"INSERT INTO customer (name) SELECT '$_[0]' FROM pg_advisory_xact_lock_shared($GATE)";
	};

	run_ok('the first migration runs', \%app, $leader, @{ $app{first} });
	$g->wait_converged;
	deploys_on_one_side(\%app, $g, 'a release in transactions');
	$add->('CREATE INDEX CONCURRENTLY customer_name ON customer (name)');
	$add->($seed->('after an index'));
	deploys_on_one_side(\%app, $g, 'a release that begins with CONCURRENTLY');

	$g->pause;
	run_ok('with nothing to migrate, it starts on ' . $_->name, \%app, $_, @{ $app{once} })
	  for $g->nodes;
	$add->($seed->('apart'));
	$add->('ALTER TABLE customer ADD apart int');
	run_ok('a release whose first step only writes rows is not refused at all',
		\%app, $other, @{ $app{once} });
	$add->('ALTER TABLE customer ADD overruled int');
	{
		local $ENV{PGOPTIONS} = '-c converge.ddl_consistency=one';
		run_ok('the option of the hint overrules a refusal', \%app, $other, @{ $app{once} });
	}
	$g->resume;
	$g->wait_converged;

	# without a lock, two runs on one server would both write the rows too
	my @steps = ($seed->('at once'), 'CREATE INDEX CONCURRENTLY ON customer (apart)');
	@steps = ('CREATE INDEX CONCURRENTLY apart ON customer (apart)', $seed->('at once'))
	  if !$app{has_lock};
	$add->($_) for @steps;
	meet_at_gate(\%app, $g) if $app{has_lock};
	ok(run_everywhere(\%app, $g->nodes), 'two runs at once succeed in the end');
	$g->converged_ok('after all releases', 'customer', @{ $app{noted} });
	is( $other->sql(q{SELECT string_agg(name, ', ' ORDER BY name) FROM customer}),
		'after an index, apart, at once',
		'each step has written its row once');
	is(outcome(\%app, $other), outcome(\%app, $leader), 'both nodes have the same schema');
	return;
}

# One of two nodes is migrated when a third one is made from it.
sub joins_between
{
	my (%app) = @_;
	my ($first, $second) = @{ $app{migrations} };
	my $g = new_group(names => [qw(e f)], ddl => 0);
	my ($e, $f) = $g->nodes;

	run_ok('the first migration runs on ' . $_->name, \%app, $_, @{ $app{first} }) for $e, $f;
	my @work = map { start(\%app, $_, $first) } $e, $f;
	hears_of_other($_, 'item') for $e, $f;
	run_ok('all migrations run on one of two nodes', \%app, $e, @{ $app{migrate} });
	push @work, start(\%app, $e, $second);
	$e->sql('CREATE DATABASE db_h');
	my $h = $g->{nodes}{h} = Converge::Node->new('h', $e->server, 'db_h');
	push @{ $g->{names} }, 'h';
	$h->sql('CREATE EXTENSION pg_converge');
	$h->runs_ok(
		sprintf("SELECT converge.join_group('h', '%s', '%s')",
			map { $g->conninfo('h', $_) } qw(h e)),
		'a third node joins between the migrations');
	push @work, start(\%app, $h, $second);
	hears_of_other($h, 'item');
	run_ok('all migrations run on the second node', \%app, $f, @{ $app{migrate} });
	push @work, start(\%app, $f, $second);
	$f->wait_for('SELECT count(*) > 0 FROM customer, converge.own_numbers WHERE id % 16 = number');
	hears_of_other($_, 'customer') for $e, $f, $h;
	same_ok($g, \%app, @work);
	run_ok('the third node has nothing to migrate', \%app, $h, @{ $app{migrate} });
	return;
}

# --- the application --------------------------------------------------------------

# Its processes find the database by what libpq reads.
sub start
{
	my ($app, $node, @command) = @_;
	@command = (@{ $app->{work} }, @command) if @command == 1;
	my $run = { in => '', out => '', err => '' };
	local %ENV = (
		%ENV,
		PGHOST => $node->server->host,
		PGPORT => $node->server->port,
		PGDATABASE => $node->dbname,
		PGUSER => $Converge::owner);
	$run->{harness} = IPC::Run::start(
		\@command,
		'<', \$run->{in}, '>', \$run->{out}, '2>', \$run->{err},
		init => sub { chdir $app->{dir} or die "$app->{dir}: $!\n" },
		$run->{timeout} = IPC::Run::timeout($Converge::timeout));
	return $run;
}

# Ends its input and waits for it, whatever the time it has run.
sub finish
{
	my ($run) = @_;
	$run->{timeout}->start($Converge::timeout);
	return $run->{harness}->finish;
}

sub run_ok
{
	my ($what, $app, $node, @command) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my $run = start($app, $node, @command);
	return ok(finish($run), $what) || diag "$run->{out}$run->{err}";
}

# Until the other node's application has written more.
sub hears_of_other
{
	my ($node, $table) = @_;
	my $own = $node->sql('SELECT number FROM converge.own_numbers');
	my $count = "SELECT count(*) FROM $table WHERE id % 16 <> $own";
	my $before = $node->sql($count);
	return $node->wait_for("SELECT ($count) > $before + 3");
}

sub same_ok
{
	my ($g, $app, @work) = @_;
	my $inserted = 0;
	for my $run (@work)
	{
		finish($run);
		like($run->{out}, qr/^[1-9]\d*\n$/, 'the application has written') || diag $run->{err};
		$inserted += $run->{out};
	}
	$g->converged_ok('after the application has run', 'item', 'customer');
	for my $node ($g->nodes)
	{
		is($node->sql('SELECT count(*) FROM item'),
			$inserted, 'no id was given out twice, says ' . $node->name);
		is($node->sql('SELECT * FROM converge.quarantine'),
			'', 'no row of the application is quarantined');
	}
	return;
}

sub replicated
{
	my ($app) = @_;
	return
	  'SELECT count(*) FROM converge.replicated WHERE relid IN ('
	  . join(', ', map { "'$_'::regclass" } @{ $app->{noted} }) . ')';
}

1;
