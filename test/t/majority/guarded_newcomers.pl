# A node that joins or is restored respects a guard that is new to it, from its first write on.
use strict;
use warnings;
use Configured;
use Test::More;

my @names = qw(paris london rome);
my $servers = Configured->new(@names);
my ($paris, $london, $rome) = map { $servers->node($_) } @names;
my $insert = q{INSERT INTO users (name) VALUES ('ann')};

# Tries to take the reserved name for as long as the node has no table, or refuses all writes.
sub first_write_ok
{
	my ($node, $title) = @_;
	my $error;
	Converge::wait_until(
		'the node takes writes',
		sub {
			(undef, undef, $error) = $node->try("SET converge.consistency_timeout = '1s'; $insert");
			return $error !~ /does not exist|join/;
		});
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	return like($error, qr/could not reserve a unique value/, $title);
}

$paris->as_owner->sql(
	'CREATE TABLE users (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), name text UNIQUE)');
$_->sql('CREATE EXTENSION pg_converge') for $paris, $london, $rome;
$servers->configure($_, [qw(paris london)]) for qw(paris london);
my $g = $servers->group(qw(paris london));
$paris->sql(q{SELECT converge.set_table_options('users', on_delete => 'delete_wins')});
$g->sync;
$london->server->stop;
$london->server->backup_fs_cold('unguarded');
$london->start;
$paris->wait_for(q{SELECT true FROM converge.set_voters('{paris}')});
$paris->sql(q{SELECT converge.unique_everywhere('users_name_key')});

# No other node has this row, so only the guard can stop a second one.
my $open = $paris->server->background_psql('shop');
$open->query_safe("BEGIN; $insert");

$servers->configure($_, \@names) for @names;
first_write_ok($rome, 'a joining node takes no reserved value');

$london->server->stop;
my $server = PostgreSQL::Test::Cluster->new('restored');
$server->init_from_backup($london->server, 'unguarded');
$servers->{london} = $server;
$servers->configure($_, \@names) for @names;
$server->start;
first_write_ok($servers->node('london'), 'nor does a node whose backup lacks the guard');
$open->quit;

done_testing();
