# A node is down while tables are created, and get other keys or options.  When it catches up, it
# has their rows before those changes.  What it deletes in between stays deleted.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($one, $two) = $g->nodes;
my $rows = 'SELECT i AS id, 1 AS shop FROM generate_series(1, 4) i';
my $keyed = "CREATE TABLE T (id int PRIMARY KEY, shop int NOT NULL); INSERT INTO T $rows";
my $drop = 'ALTER TABLE T DROP CONSTRAINT T_pkey';
my %cases = (
	wider => [ $keyed, "$drop, ADD PRIMARY KEY (id, shop)" ],
	keyless => [ $keyed, $drop ],
	added_column =>
	  [ $keyed, "ALTER TABLE T ADD zone int DEFAULT 1; $drop, ADD PRIMARY KEY (id, zone)" ],
	random_key => [ $keyed, "$drop, ADD uid uuid PRIMARY KEY DEFAULT gen_random_uuid()" ],
	random_before => [
		$keyed,
		"ALTER TABLE T ADD uid uuid DEFAULT gen_random_uuid(); $drop, ADD PRIMARY KEY (uid)"
	],
	one_birth =>
	  [ "$keyed; SELECT converge.unreplicate('T'); SELECT converge.replicate('T')", $drop ],
	options => [ $keyed, q{SELECT converge.set_table_options('T', 'row')} ]);
my @tables = sort keys %cases;

sub run_step
{
	my ($step) = @_;
	$one->as_owner->sql($cases{$_}[$step] =~ s/\bT(?=\b|_)/$_/gr) for @tables;
	return;
}

$one->as_owner->sql('CREATE TABLE gate (id int PRIMARY KEY)');
$g->wait_converged('gate');
$two->sql(q{SELECT converge.peer_pause('a')});
$two->server->stop;
$one->wait_for('SELECT last_error IS NOT NULL FROM converge.stat_peers', 't');
run_step(0);
$one->as_owner->sql('CREATE TABLE last (id int PRIMARY KEY); INSERT INTO gate VALUES (1)');
run_step(1);

$two->start;
my $gate = $two->server->background_psql($two->dbname);
$gate->query_safe('BEGIN; LOCK TABLE gate');
$two->sql(q{SELECT converge.peer_resume('a')});
$two->wait_for(q{SELECT to_regclass('last')}, 'last');
$two->sql("DELETE FROM $_ WHERE id > 1") for @tables;
$gate->quit;
$g->wait_converged(@tables);

for my $table (@tables)
{
	is(join(' ', map { $_->sql("SELECT id FROM $table") } $g->nodes),
		'1 1', "$table: the rows stay deleted");
}
$one->as_owner->sql('UPDATE one_birth SET shop = 2');
$g->converged_ok('both nodes identify the last row alike', 'one_birth');

done_testing();
