# Histories of put and get at all pairs of levels, while links are cut and healed.  A get must not
# miss a put that was confirmed before it began, where the nodes that confirm and those that
# are asked have one in common, however they are chosen; where they need not, it is made to.
#
# Clients write down what they do in one file, so that its order is one in which it happened:
#
#   a 7 get ann quorum          begins
#   a 7 got 00000 a3 b5         SQLSTATE, and the values that it found
#   a 8 put ann one : a3 b5     begins; its value is "a8", and replaces those
#   a 8 done 00000 t            returned; it is confirmed
use strict;
use warnings;
use Converge;
use IPC::Run ();
use List::Util qw(all any first max shuffle uniq);
use PostgreSQL::Test::Utils;
use Test::More;

Converge::seed();
my @names = qw(a b c d);
my %place = (a => 'eu', b => 'eu', c => 'asia', d => 'asia');
my @levels = qw(any one two three quorum local_quorum each_quorum all);
my $g = Converge->new_group(
	names => \@names,
	proxied => 1,
	one_server => 1,
	conf => "converge.read_repair_chance = 0\n");
$_->set('converge.topology', join ', ', map { "$_=$place{$_}" } @names) for $g->nodes;
$g->all(
	'CREATE TABLE cart (key text PRIMARY KEY, value converge.mvreg);
	CREATE FUNCTION look(key text, level text, OUT seen text, OUT found text)
		LANGUAGE sql AS $$ SELECT coalesce(s, converge.mvreg())::text,
		coalesce((SELECT string_agg(v.value #>> \'{}\', \' \') FROM converge.values(s) v), \'\')
		FROM converge.store_get(\'cart\', key, level) s $$');
$g->replicate('cart');
my $a = $g->node('a');
$a->sql("SELECT converge.set_copies('cart', 3)");
$_->wait_for('SELECT copies FROM converge.placement', '3') for $g->nodes;
my @keys = qw(ann bob eve);
my %owners = map { $_ => [ split /\n/, $a->sql("SELECT converge.owners('$_', 3)") ] } @keys;

# --- what levels mean ----------------------------------------------------------------------------
# Is a level reached for a key, by a client of this node, if these have it (or have answered)?
sub enough
{
	my ($level, $key, $node, @have) = @_;
	my %have = map { $_ => 1 } @have;
	my $most = sub {
		2 * grep({ $have{$_} } @_) > @_;
	};
	my $n = grep { $have{$_} } @{ $owners{$key} };
	my @near = grep { $place{$_} eq $place{$node} } @{ $owners{$key} };
	my %enough = (
		any => 1,
		one => $n >= 1,
		two => $n >= 2,
		three => $n >= 3,
		all => $n == 3,
		quorum => $n >= 2,
		local_quorum => $most->(@near ? @near : @{ $owners{$key} }),
		each_quorum => all {
			my $place = $_;
			$most->(grep { $place{$_} eq $place } @{ $owners{$key} })
		} uniq map { $place{$_} } @{ $owners{$key} });
	return $enough{$level};
}

# All ways to cut the nodes in two, with a node on each side: one puts, and the other one gets.
my @cuts;
for my $bits (1 .. 2**@names - 2)
{
	my @side = grep { $bits >> ord($_) - ord('a') & 1 } @names;
	my @other = grep {
		my $name = $_;
		!grep { $_ eq $name } @side
	} @names;
	for my $writer (@side)
	{
		push @cuts, { side => \@side, other => \@other, writer => $writer, reader => $_ }
		  for @other;
	}
}

sub puts
{
	my ($cut, $key) = @_;
	return grep { enough($_, $key, $cut->{writer}, @{ $cut->{side} }) } @levels;
}

sub gets
{
	my ($cut, $key) = @_;
	return grep { enough($_, $key, $cut->{reader}, @{ $cut->{other} }) } @levels;
}

# May a get miss a confirmed put?  Then one of the cuts lets both succeed.
my %may_miss;
for my $key (@keys)
{
	for my $cut (@cuts)
	{
		for my $put (puts($cut, $key))
		{
			$may_miss{"$key $cut->{writer} $put $cut->{reader} $_"} = 1 for gets($cut, $key);
		}
	}
}

sub pairs
{
	my ($key) = @_;
	my %pairs = map { /^$key \w (\w+) \w (\w+)$/ ? ("$1 $2" => 1) : () } keys %may_miss;
	my @sorted = sort keys %pairs;
	return @sorted;
}
my %n = (any => 0, one => 1, two => 2, three => 3, quorum => 2, all => 3);
my @less = sort map {
	my $put = $_;
	map { $n{$put} + $n{$_} <= 3 ? "$put $_" : () } keys %n
} keys %n;
is_deeply([ grep { !/_/ } pairs($_) ], \@less, "$_: a get may miss a put if R + W <= N") for @keys;

# --- the checker ----------------------------------------------------------------------------------
# Returns [ put, get ] for each get that missed a confirmed put, and how many it had to find.
sub check
{
	my @history = @_;
	my (%covers, %running, @confirmed, @missed);
	my $found = 0;
	for (@history)
	{
		my ($node, $n, $what, @rest) = split ' ';
		if ($what eq 'get')
		{
			$running{"$node$n"} =
			  { node => $node, key => $rest[0], level => $rest[1], confirmed => scalar @confirmed };
		}
		elsif ($what eq 'put')
		{
			my ($key, $level, undef, @replaced) = @rest;
			$running{"$node$n"} =
			  { node => $node, key => $key, level => $level, value => "$node$n" };
			$covers{"$node$n"} = { "$node$n" => 1, map { %{ $covers{$_} } } @replaced };
		}
		elsif ($what eq 'done')
		{
			push @confirmed, $running{"$node$n"} if "@rest" eq '00000 t';
		}
		elsif ($what eq 'got' && shift @rest eq '00000')
		{
			my $get = $running{"$node$n"};
			my %there = map { %{ $covers{$_} } } @rest;
			for my $put (grep { $_->{key} eq $get->{key} } @confirmed[ 0 .. $get->{confirmed} - 1 ])
			{
				$found++ if $there{ $put->{value} };
				push @missed, [ $put, $get ] if !$there{ $put->{value} };
			}
		}
	}
	return (\@missed, $found);
}

# Which of the missed ones must not be missed?
sub faults
{
	return map {
		my ($put, $get) = @$_;
		"$put->{value} ($put->{key}, $put->{level}) by $get->{node} at $get->{level}"
	  }
	  grep {
		my ($put, $get) = @$_;
		!$may_miss{"$put->{key} $put->{node} $put->{level} $get->{node} $get->{level}"}
	  } @_;
}
# --- clients --------------------------------------------------------------------------------------
my $history = "$PostgreSQL::Test::Utils::tmp_check/history";
my %number;

sub get_script
{
	my ($node, $key, $level) = @_;
	my $n = ++$number{$node};
	return "\\echo $node $n get $key $level\nSELECT * FROM look('$key', '$level') \\gset\n"
	  . "\\echo $node $n got :SQLSTATE :found\n";
}

sub put_script
{
	my ($node, $key, $level) = @_;
	my $n = ++$number{$node};
	return
		"\\echo $node $n put $key $level : :found\n"
	  . "SELECT FROM converge.store_put('cart', '$key', '\"$node$n\"', :'seen', '$level');\n"
	  . "\\set state :SQLSTATE\nSELECT reached FROM converge.last_write() \\gset\n"
	  . "\\echo $node $n done :state :reached\n";
}

my $clients = 0;

sub start_client
{
	my ($node, $timeout, @script) = @_;
	my $file = "$PostgreSQL::Test::Utils::tmp_check/client" . ++$clients;
	append_to_file(
		$file,
		join '',
		"SET converge.consistency_timeout = '$timeout';\n"
		  . "SELECT converge.mvreg() AS seen, '' AS found \\gset\n",
		@script);
	return IPC::Run::start([ 'psql', '-XAtq', '-d', $g->node($node)->connstr, '-f', $file ],
		'>>', $history, '2>', "$file.err");
}

sub read_history { return split /\n/, slurp_file($history) }

# --- what may be missed is, if links are cut where it hurts; other gets wait until they heal
my $key = $keys[0];
my %left = map { $_ => 1 } pairs($key);
my $cuts = 0;
while (%left)
{
	my $hurts = sub {
		my ($cut) = @_;
		my @gets = gets($cut, $key);
		return grep { $left{$_} } map {
			my $put = $_;
			map { "$put $_" } @gets
		} puts($cut, $key);
	};
	my $most = max map { scalar $hurts->($_) } @cuts;
	my $cut = first { $hurts->($_) == $most } @cuts;
	my ($writer, $reader) = @$cut{qw(writer reader)};
	my %at_once = map { $_ => 1 } gets($cut, $key);
	my @later = grep { !$at_once{$_} } @levels;
	for my $name (@{ $cut->{side} }) { $g->cut($name, $_) for @{ $cut->{other} } }
	start_client($writer, '100s', map { put_script($writer, $key, $_) } puts($cut, $key))->finish;
	is(join(', ', grep { / done (?!00000 t$)/ } read_history()),
		'', "$writer: the owners on its side confirm its puts");
	start_client($reader, '100s', map { get_script($reader, $key, $_) } sort keys %at_once)->finish;
	my @waiting = map { start_client($reader, '100s', get_script($reader, $key, $_)) } @later;
	ok( $g->node($reader)->wait_for(
			"SELECT count(*) FROM pg_stat_activity WHERE datname = current_database()
			AND query LIKE '%look(%' AND wait_event_type = 'Extension'",
			scalar @waiting),
		"@{ $cut->{side} } | @{ $cut->{other} }: $writer puts, "
		  . "$reader gets at @{[ sort keys %at_once ]}, and waits at @later");
	for my $name (@{ $cut->{side} }) { $g->heal($name, $_) for @{ $cut->{other} } }
	$_->finish for @waiting;
	my ($missed) = check(read_history());
	delete $left{"$_->[0]{level} $_->[1]{level}"} for @$missed;
	last if ++$cuts > 10;
}
is_deeply([ sort keys %left ], [], "what pairs of levels let a get miss is missed with $cuts cuts");

# --- everybody at once, at all pairs --------------------------------------------------------------
my $before = read_history();
my @pairs = shuffle map {
	my $put = $_;
	map { [ $put, $_ ] } @levels
} @levels;
my %client;
for my $i (0 .. $#names)
{
	my $node = $names[$i];
	my @script;
	for my $pair (@pairs[ grep { $_ % 2 == $i % 2 } 0 .. $#pairs ])
	{
		my $on = $keys[ rand @keys ];
		push @script, get_script($node, $on, $pair->[1]), put_script($node, $on, $pair->[0]);
	}
	$client{$node} = start_client($node, '100ms', @script);
}
while (grep { $_->pumpable } values %client)
{
	my ($x, $y) = shuffle @names;
	my $fault = (qw(cut hang heal heal))[ rand 4 ];
	$g->$fault($x, $y);
	select undef, undef, undef, rand 0.3;
}
for my $x (@names) { $g->heal($x) }
$_->finish for values %client;
$g->converged_ok('at the end', 'cart');
my @history = read_history();
my ($missed, $n) = check(@history);
is(scalar(grep { / (done|got) / } @history[ $before .. $#history ]),
	4 * @pairs, 'two clients have got and put at each pair of levels');
cmp_ok($n, '>', 0, 'confirmed values are found');
is_deeply([ faults(@$missed) ],
	[], 'no confirmed value is missed where the two levels have a node in common');
note scalar(@$missed), ' were missed where they need not have one';
done_testing();
