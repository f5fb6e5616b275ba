# A job that pg_cron has on both nodes runs only on the leader, in both of its modes.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(paris london)]);
my ($paris, $london) = $g->nodes;
plan skip_all => 'needs pg_cron'
  if !$paris->sql("SELECT count(*) FROM pg_available_extensions WHERE name = 'pg_cron'");
$g->migrate("CREATE TABLE run (node text DEFAULT current_setting('converge.node_name'))");
my $unbound = 'SET converge.require_leader = off; SET converge.replicate_ddl = off;';

for my $in_workers (qw(on off))
{
	for my $node ($g->nodes)
	{
		$node->server->append_conf('postgresql.conf',
				"shared_preload_libraries = 'pg_converge, pg_cron'\nconverge.require_leader = on\n"
			  . "cron.use_background_workers = $in_workers\ncron.host = '"
			  . $node->server->host
			  . "'");
		$node->server->restart;
		$node->sql("$unbound CREATE EXTENSION IF NOT EXISTS pg_cron; DELETE FROM cron.job");
	}
	$paris->wait_for('SELECT converge.is_leader()', 't');
	$paris->sql('DELETE FROM run');

	# releases of pg_cron before 1.5 run a job once a minute at most
	$_->sql("$unbound SELECT cron.schedule('* * * * *', 'INSERT INTO run DEFAULT VALUES')")
	  for $g->nodes;
	$paris->wait_for('SELECT count(*) > 0 FROM run', 't');
	$london->wait_for(
		"$unbound SELECT count(*) > 0 FROM cron.job JOIN cron.job_run_details USING (jobid)
		 WHERE status = 'failed'", 't');
	is($london->sql("$unbound SELECT count(*) FROM run WHERE node = 'london'"),
		'0', "the job runs only on the leader, with use_background_workers = $in_workers");
}

done_testing();
