# A value that takes many answers is read from the sender's log once, not once for each answer.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group;
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE big (id int PRIMARY KEY, v text)');
$g->replicate('big');

# A session's counters are published at the latest when it ends.
sub end_senders
{
	$g->pause;
	return $a->wait_for("SELECT count(*) FROM pg_stat_activity WHERE application_name = 'b'", '0');
}

end_senders();
$a->sql(
	"INSERT INTO big SELECT 1, string_agg(md5(i::text), '') FROM generate_series(1, 8 * 32768) i");
$g->resume;
my $sum = 'SELECT length(v), md5(v) FROM big';
ok($b->wait_for($sum, $a->sql($sum)), 'a value of 8 MiB arrives');
end_senders();

my $of_log = <<'SQL';
FROM pg_stat_all_tables WHERE relid IN
	(SELECT reltoastrelid FROM pg_class
	WHERE relnamespace = 'converge'::regnamespace AND relname ~ '^log_')
SQL
$a->wait_for("SELECT sum(n_tup_ins) > 1000 AND sum(idx_tup_fetch) >= sum(n_tup_ins) $of_log", 't');
cmp_ok($a->sql("SELECT sum(idx_tup_fetch) / sum(n_tup_ins) $of_log"),
	'<', 2, 'each chunk of a large value is read from the log once');

done_testing();
