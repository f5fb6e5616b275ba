# Five servers with converge.auto_join start in seeded orders, and crash meanwhile.  They must end
# as one group with all rows.  SEED=n gives other orders, and ROUNDS=n more of them.
use strict;
use warnings;
use Configured;
use List::Util qw(any shuffle);
use Test::More;
use Time::HiRes qw(sleep);

Converge::seed();
my @names = map { "n$_" } 1 .. 5;
my $servers = Configured->new(@names);

sub pick { my (@choices) = @_; return $choices[ rand @choices ] }

# All list all, each in an order of its own; or some of them do, and the others list one of those.
sub write_files
{
	my @order = shuffle @names;
	my @core = @order[ 0 .. pick(1, 2, 4, 4) ];
	for my $name (@names)
	{
		my $in_core = any { $_ eq $name } @core;
		$servers->configure($name, [ shuffle $in_core ? @core : ($name, pick(@core)) ]);
	}
	return @core;
}

# The application writes wherever it is let.  Returns 1 if a row was committed.
sub try_write
{
	my ($node) = @_;
	return 0 if !$node->server->{_pid};
	my ($failed) = $node->as_owner->try(
		'SET statement_timeout = 20000; INSERT INTO orders (who) VALUES (current_user)');
	return $failed ? 0 : 1;
}

for my $round (1 .. $ENV{ROUNDS} // 4)
{
	my @nodes = map { $servers->node($_) } @names;
	for my $name (@names)
	{
		$servers->configure($name, [], auto_join => 'off', node_name => '');
		$servers->create_database($name);
	}

	# more tables than create_group() takes in one transaction, so that a crash can split it
	$_->server->stop for @nodes;
	my @core = write_files();
	my $filled = $round % 4 == 0 ? undef : $servers->node(pick(@core));
	my $rows = $filled ? 5000 : 0;
	if ($filled)
	{
		$filled->start;
		$filled->as_owner->sql(
			"CREATE TABLE orders (id serial PRIMARY KEY, who text);
			INSERT INTO orders (who) SELECT 'first' FROM generate_series(1, $rows);" . join '',
			map { "CREATE TABLE t$_ (id int PRIMARY KEY);" } 1 .. ($round % 4 == 2 ? 120 : 3));
		$filled->server->stop;
	}

	my (%has_extension, @story);
	for my $node (shuffle(@nodes), map { pick(@nodes) } 1 .. 16)
	{
		if (!$node->server->{_pid})
		{
			$node->start;
			$node->sql('CREATE EXTENSION pg_converge') if !$has_extension{ $node->name }++;
			push @story, '+' . $node->name;
		}
		else
		{
			$node->server->stop('immediate');
			$node->start if rand() < 0.7;
			push @story, '-' . $node->name;
		}

		# this only varies the step at which the next crash comes
		sleep rand 0.8;
		$rows += try_write(pick(@nodes));
	}
	$_->start for grep { !$_->server->{_pid} } @nodes;
	note "round $round: core @core, tables on ${\ ($filled ? $filled->name : 'none') }: @story";

	$servers->await_group(@names);
	my %groups = map { $_->sql('SHOW converge.group_id') => 1 } @nodes;
	is(scalar keys %groups, 1, "round $round ends with one group");
	$nodes[0]->as_owner->sql('CREATE TABLE orders (id serial PRIMARY KEY, who text)') if !$filled;
	for my $node (@nodes)
	{
		$node->wait_for(q{SELECT to_regclass('orders') IS NOT NULL});
		$rows += try_write($node);
	}
	is((scalar grep { $_->happens('SELECT count(*) FROM orders', $rows) } @nodes),
		5, "round $round ends with all rows on all nodes");
	is($nodes[0]->sql('SELECT count(DISTINCT id_share) FROM converge.nodes'),
		'5', "round $round gives each node a sequence offset of its own");
	ok( $_->happens(
			q{SELECT string_agg(code, ' ') FROM converge.diagnostics WHERE level = 'fail'}, ''),
		"check() finds no failure on ${\ $_->name } after round $round") for @nodes;
}

done_testing();
