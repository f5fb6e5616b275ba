# A partition is emptied while another node writes to it, and one of the two runs release 1.0.0.
# The nodes end up equal, with the late rows, and without those that both had.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

my $built = Converge::built_release('1.0.0');
my $g = Converge->new_group(
	names => [qw(old new)],
	installs => { map { $_ => Release::copy($built) } qw(old new) });
my ($old, $new) = $g->nodes;
$new->server->stop;
Release::update($new);
$new->start;
$new->wait_ready;
$new->sql('ALTER EXTENSION pg_converge UPDATE');

for my $case ([ $old, $new ], [ $new, $old ])
{
	my ($dropper, $writer) = @$case;
	for my $first ($dropper, $writer)
	{
		my $table = join '_', 'by', $dropper->name, $first->name, 'hears';
		my $create = "CREATE TABLE ${table}_1 PARTITION OF $table DEFAULT";
		$dropper->as_owner->sql(
			"CREATE TABLE $table (id int PRIMARY KEY, v text, note text) PARTITION BY LIST (id);
			$create; CREATE TABLE ${table}_other (id int PRIMARY KEY)");
		$g->sync;

		# the open transaction keeps the dropper from knowing that it has all of these rows
		my $open = $writer->server->background_psql($writer->dbname);
		$open->query_safe("BEGIN; INSERT INTO ${table}_other VALUES (1)");
		$writer->sql("INSERT INTO $table SELECT generate_series(1, 3), 'old', 'x'");
		$dropper->wait_for("SELECT count(*) FROM $table", '3');
		$g->pause;
		$open->query_safe('COMMIT');
		$open->quit;
		$dropper->as_owner->sql("DROP TABLE ${table}_1; $create");
		$writer->sql(
			"UPDATE $table SET v = 'new' WHERE id = 1; INSERT INTO $table VALUES (4, 'new', 'y')");

		my $peer = $first == $dropper ? $writer : $dropper;
		my $has = $peer->sql('SELECT progress FROM converge.node_info()');
		$first->resume($peer->name);
		$first->wait_for("SELECT converge.vclock_le('$has', progress) FROM converge.node_info()");
		$g->resume;
		$g->sync;

		# a writer of 1.0.0 that hears first drops its update, as it always has
		my $rows = $writer == $old && $first == $old ? '4newy' : '1newx 4newy';
		my $query = "SELECT string_agg(concat(id, v, note), ' ' ORDER BY id) FROM $table";
		ok($_->happens($query, $rows), "$table is right on " . $_->name) || diag $_->sql($query)
		  for $g->nodes;
		$g->converged_ok("$table: the nodes are equal", $table);
	}
}

done_testing();
