# The Django project of examples/inventory: its tests pass on a database that is no node, and its
# story ends as the manual says.
use strict;
use warnings;
use Choices;
use Converge;
use IPC::Run ();
use Test::More;

my ($python) =
  grep { system("$_ -c 'import django, psycopg2' 2>/dev/null") == 0 } '/usr/bin/python3', 'python3';
plan skip_all => 'there is no Django (python3-django, python3-psycopg2)' unless $python;

# Run manage.py as the owner, and return what it prints.  It must succeed.
sub manage
{
	my ($server, $database, @arguments) = @_;
	local @ENV{qw(PGHOST PGPORT PGUSER PGDATABASE)} =
	  ($server->host, $server->port, $Converge::owner, $database);
	my $printed;
	ok( IPC::Run::run(
			[ $python, '-B', "$ENV{TESTDIR}/examples/inventory/manage.py", @arguments ],
			'>&', \$printed),
		"manage.py @arguments runs in $database") or diag $printed;
	return $printed;
}

my $laptop = PostgreSQL::Test::Cluster->new('laptop');
$laptop->init;
$laptop->start;
$laptop->safe_psql('template1',
	"CREATE EXTENSION pg_converge; CREATE ROLE $Converge::owner LOGIN CREATEDB");
like(
	manage($laptop, 'postgres', 'test', 'shop'),
	qr/^Ran 6 tests.*^OK$/ms,
	'the tests of the example pass on a server that does not preload the library');
manage($laptop, 'postgres', qw(makemigrations --check --dry-run));
$laptop->stop;

my $g = Converge->new_group(names => [qw(paris london)], one_server => 1);
my ($paris, $london) = $g->nodes;
sub on { my ($node, @arguments) = @_; return manage($node->server, $node->dbname, @arguments) }
on($paris, 'migrate');
on($paris, qw(story open));
$g->wait_converged;
$g->pause;
on($_, 'story', $_->name) for $paris, $london;
$g->resume;
$g->wait_converged;
is(on($_, qw(story show)), <<'END', 'all edits are merged in ' . $_->name) for $paris, $london;
  cup: 40 in stock
  teapot: 0 in stock
    tags ['new', 'red'], settings {'shelf': 2, 'fragile': True}
    7 views, suppliers ['Acme', 'Brun', 'Clay'], 'A large teapot. Holds a litre.'
  order of Ann (rush): no lines
  order of Bea: 4 x cup, 7 x teapot
  order of Cid: 4 x cup, 6 x teapot
END
is( $paris->sql(
		'SELECT "table", kind, column_name, lost FROM converge.losses
		WHERE NOT acknowledged ORDER BY 2'),
	"shop_product|out_of_range|stock|-3\nshop_order|revived||",
	'the oversold product and the revived order are reported, and nothing else');
Choices::take($paris->as_owner, 'shop_order', 'restore');
$g->wait_converged;
like(on($london, qw(story show)), qr/Ann \(rush\): 2 x cup/, 'the lines of the order are restored');

done_testing();
