# A Django project that knows nothing of branches becomes a chain with one call.
use strict;
use warnings;
use Branches;
use IPC::Run ();
use Test::More;

my $PYTHON = '/usr/bin/python3';
plan skip_all => 'there is no Django (python3-django, python3-psycopg2)'
  if system("$PYTHON -B -c 'import django, psycopg2' 2>/dev/null") != 0;

my $chain = Branches->new;
my $office = $chain->node('office');
my $migration = '0001_initial';

# Runs a script of the project on a node, and returns its output.
sub run
{
	my ($name, $script, @words) = @_;
	my $server = $chain->node($name)->server;
	local @ENV{qw(PGHOST PGPORT PGUSER PGDATABASE)} =
	  ($server->host, $server->port, $Converge::owner, 'shop');
	my ($out, $error);
	IPC::Run::run([ $PYTHON, '-B', "$ENV{TESTDIR}/test/apps/tills/$script", @words ],
		'<', \undef, '>', \$out, '2>', \$error)
	  or die "@words has failed on $name: $error\n";
	return $out =~ s/\n\z//r;
}

sub work { my ($name, @words) = @_; return run($name, 'work.py', $migration, @words) }

run(office => qw(manage.py migrate till), $migration);
work(office => 'found');
work(office => qw(sell 8 YORK_OLD));
$office->as_owner->sql(
	q{SELECT converge.set_schema_access('public', by => 'shop_id', write => 'own', others => 'all',
		future => 'all')});
my ($leeds, $york) = ($chain->open_branch(leeds => 7), $chain->open_branch(york => 8));

work(leeds => qw(sell 7 a));
work(leeds => qw(load 7 9000 b));
work(leeds => qw(sell 7 c));
work(york => qw(sell 8 YORK_NEW));
work(office => qw(load 8 9001 YORK_LOADED));
$chain->sync;
my $yorks = join ' ', 'YORK_LOADED', ('YORK_NEW') x 3, ('YORK_OLD') x 3;
is(work(leeds => 'show'), 'a a a b c c c 2 -', 'a shop has its own lines and discounts');
is(work(york => 'show'), "$yorks 2 -", 'also one that the office has saved before its sale');

work(office => qw(move a 8));
work(leeds => qw(cancel c));
$chain->sync;
is(work(leeds => 'show'), 'b 0 -', 'they leave with a sale that is moved or deleted');
is(work(york => 'show'), "$yorks a a a 3 -", 'and arrive with it');

# Leeds is cut off during a migration that renames and widens, and drops and adds foreign keys.
$leeds->pause('office');
$office->pause('leeds');
run(office => qw(manage.py migrate));
work(leeds => qw(sell 7 d));
$migration = '0002_payments';
work(office => 'add_method');
$leeds->resume('office');
$office->resume('leeds');
$chain->sync;
is( $office->sql(
		q{SELECT "table", read, write FROM converge.branch_tables
		WHERE "table"::text ~ 'method|payment' ORDER BY "table"::text}),
	"till_method|all|none\ntill_payment|own|own",
	'its new tables are placed');
like(
	run(leeds => qw(manage.py migrate)),
	qr/No migrations to apply/,
	'a shop knows that it has run');

work(leeds => qw(sell 7 e));
work(office => qw(sell 8 YORK_PAID));
$chain->sync;
work(office => 'move', $_, 8) for qw(d e);
work(office => qw(move a 7));
work(leeds => qw(sell 7 f));
$chain->sync;
is(work(leeds => 'show'), 'a a a b f f f 2 1', 'children follow their parents under the new names');
is(work(york => 'show'), "$yorks YORK_PAID YORK_PAID YORK_PAID d d d e e e 5 2", 'at both shops');
like(work(office => 'show'), qr/ a a a b d d d e e e f f f 7 3$/, 'the office has all');
ok(!$chain->has_in_files('leeds', 'YORK_'), "leeds has nothing of york's sales");
ok($chain->has_in_files('york', 'YORK_'), 'that search finds rows');
$chain->has_no_warnings_ok(qw(office leeds york));

done_testing();
