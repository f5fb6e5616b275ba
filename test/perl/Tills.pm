# Clients that write all the time at the nodes of a chain of Chains.pm, and remember what was
# confirmed.  Each transaction inserts a receipt, and adds 1 to the stock of its shop.
#
#   my $tills = Tills->new;
#   $tills->start($chain->node('leeds'), 7);
#   $tills->stop;
#   $tills->arrived_ok($chain->node('office'));
package Tills;

use strict;
use warnings;
use IPC::Run ();
use PostgreSQL::Test::Utils ();
use Test::More;

sub new
{
	my ($class) = @_;
	return bless { folder => PostgreSQL::Test::Utils::tempdir(), clients => [] }, $class;
}

# Starts a client, which ends at its first error.  Returns when it has sold something.
sub start
{
	my ($self, $node, $shop) = @_;
	my $name = 'till' . @{ $self->{clients} };
	my $file = "$self->{folder}/$name";
	PostgreSQL::Test::Utils::append_to_file(
		"$file.sql",
		"WITH s AS (UPDATE stock SET n = n + 1 WHERE shop = $shop)
		INSERT INTO receipt VALUES ('$name ' || gen_random_uuid(), $shop) RETURNING token
		\\watch 0.01\n");
	push @{ $self->{clients} },
	  IPC::Run::start([ qw(psql -XqAt -d), $node->connstr, '-f', "$file.sql" ],
		'<', \undef, '>', "$file.out", '2>', "$file.err");
	return $node->wait_for("SELECT count(*) > 0 FROM receipt WHERE token LIKE '$name %'");
}

# Ends all clients, and cancels what they are running.
sub stop
{
	my ($self) = @_;
	eval { $_->signal('INT'); $_->finish } for @{ $self->{clients} };
	return;
}

sub DESTROY
{
	my ($self) = @_;
	local ($?, $@);
	eval { $_->kill_kill } for @{ $self->{clients} };
	return;
}

# Tests that a node has each confirmed receipt, and has counted each of its receipts once.
sub arrived_ok
{
	my ($self, $node) = @_;
	my %has = map { $_ => 1 } split /\n/, $node->sql('SELECT token FROM receipt');
	my @confirmed =
	  map { PostgreSQL::Test::Utils::slurp_file($_) =~ /^(till\d+ \S{36})$/mg }
	  glob "$self->{folder}/*.out";
	cmp_ok(scalar @confirmed, '>', scalar @{ $self->{clients} }, 'sales were confirmed');
	is_deeply([ grep { !$has{$_} } @confirmed ], [], $node->name . ' has them all');
	return is(
		$node->sql(
			q{SELECT shop FROM stock s WHERE n <> (SELECT count(*) FROM receipt r
				WHERE r.shop = s.shop AND r.token LIKE 'till%')}),
		'',
		'and counts each once');
}

1;
