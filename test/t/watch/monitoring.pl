# monitoring/: postgres_exporter asks a node, each alert goes off when it should and
# is quiet after, and each panel of the dashboard shows something.
#
# What the exporter says in each state of the node becomes half an hour of a history that
# promtool runs the rules on: they wait for minutes, and the test does not.
use strict;
use warnings;
use Converge;
use Debian;
use File::Basename;
use File::Spec;
use HTTP::Tiny;
use IPC::Run;
use JSON::PP;
use PostgreSQL::Test::Utils;
use Test::More;

my $exporter = Debian::program('prometheus-postgres-exporter', 'prometheus-postgres-exporter');
my $promtool = Debian::program('promtool', 'prometheus');
plan skip_all => "Debian's prometheus and prometheus-postgres-exporter are not to be had"
  unless $exporter && $promtool;
my $files = dirname(__FILE__) . '/../../../monitoring';

my $g = Converge->new_group(names => [qw(paris london)], conf => "fsync = on\n");
my ($paris, $london) = $g->nodes;
$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, v text);
	CREATE TABLE names (id int PRIMARY KEY, name text UNIQUE)'
);
$g->replicate(qw(t names));
$paris->sql("INSERT INTO t SELECT i, 'v' FROM generate_series(1, 100) i");
$london->wait_for('SELECT count(*) FROM t', 100);
$london->sql('DELETE FROM t WHERE id = 100');

# the test does not wait for the cache of findings
my $queries = PostgreSQL::Test::Utils::tempdir() . '/queries.yaml';
append_to_file($queries, slurp_file("$files/queries.yaml") =~ s/^ *cache_seconds:.*\n//mr);

my $port = PostgreSQL::Test::Cluster::get_free_port();
my $output = '';
local $ENV{DATA_SOURCE_NAME} =
  sprintf
  "host=%s port=%d user=%s dbname=postgres sslmode=disable options='-csearch_path=pg_catalog'",
  $paris->server->host, $paris->server->port, scalar getpwuid $<;
my $running = IPC::Run::start(
	[
		$exporter,
		"--web.listen-address=127.0.0.1:$port",
		"--extend.query-path=$queries",
		qw(--disable-default-metrics --disable-settings-metrics --no-collector.database
		  --no-collector.bgwriter)
	],
	'<',
	\undef,
	'>&',
	\$output);
END { local $?; $running->kill_kill if $running }

# What the exporter says, by series.
sub scrape
{
	my $answer =
	  HTTP::Tiny->new(timeout => $Converge::timeout)->get("http://127.0.0.1:$port/metrics");
	return {} unless $answer->{success};
	return { $answer->{content} =~
		  /^((?:converge_|pg_up|pg_exporter_last_scrape_error)\S*(?:\{.*\})?) (\S+)$/mg };
}

# The value of a series, whatever its labels are.
sub value
{
	my ($metrics, $name) = @_;
	my ($series) = grep { /^\Q$name\E(?:[{,]|$)/ } sort keys %$metrics;
	return defined $series ? $metrics->{$series} : undef;
}

# Waits until the exporter says what the condition wants, twice in a row.  It runs its queries one
# after the other, so some values of the first such answer may be from before the change.
sub scrape_until
{
	my ($what, $condition) = @_;
	my $deadline = time + $Converge::timeout;
	my $in_a_row = 0;
	while (time < $deadline)
	{
		my $metrics = scrape();
		$in_a_row = $condition->(sub { value($metrics, @_) }) ? $in_a_row + 1 : 0;
		return $metrics if $in_a_row == 2;
		select undef, undef, undef, 0.1;
	}
	die "the exporter does not say: $what\n" . join '', map { "$_\n" } explain(scrape()), $output;
}

my @history;    # [ metrics, alerts expected, series that grow by one a second ]
my $well = sub {
	my ($value) = @_;
	return
		 ($value->('pg_up') // 0) == 1
	  && $value->('pg_exporter_last_scrape_error') == 0
	  && ($value->('converge_link_up') // 0) == 1
	  && ($value->('converge_member_available') // 0) == 1
	  && $value->('converge_state_member') == 1
	  && $value->('converge_node_quarantined_rows') == 0
	  && $value->('converge_compare_different_rows') == 0
	  && $value->('converge_node_clock_ahead_seconds') < 1
	  && ($value->('converge_link_lag_entries') // 1) == 0
	  && ($value->('converge_link_lag_seconds') // 60) < 30;
};
push @history, [ scrape_until('all is well', $well), [] ];
ok(defined value($history[0][0], $_), "the exporter has $_")
  for qw(converge_node_log_bytes converge_link_rows_total converge_member_kept_bytes
  converge_delay_seconds_bucket converge_delay_seconds_sum);

# --- each fault, and its end -------------------------------------------------------------
$london->server->stop;
push @history,
  [
	scrape_until(
		'london is silent',
		sub { $_[0]->('converge_member_available') == 0 && $_[0]->('converge_link_up') == 0 }),
	[qw(ConvergeLinkDown ConvergeNodeSilent)]
  ];
$london->server->start;
$london->wait_ready;
scrape_until('london is back', $well);
# after a start its stamps are ahead for some seconds, and with its next write those of paris
$london->wait_for("SELECT clock < clock_timestamp() + interval '0.5 s' FROM converge.node_info()");

# --- a leader that is missed, and two leaders ---
$_->sql("ALTER ROLE $Converge::owner SET converge.require_leader = on") for $g->nodes;
my $leading = scrape_until('paris leads', sub { $_[0]->('converge_leader_here') });
$london->sql(q{SELECT converge.set_leader('london')});
$london->server->stop;
push @history, [
	scrape_until(
		'nobody leads',
		sub {
			$_[0]->('converge_finding_count{code="leader_missing"')
			  && $_[0]->('converge_member_available') == 0;
		}),
	[qw(ConvergeLinkDown ConvergeNodeSilent ConvergeNoLeader)]
];
$paris->sql(q{SELECT converge.set_leader('paris', force => true)});
$london->server->start;
scrape_until('london is back again', $well);
$_->wait_for("SELECT clock < clock_timestamp() + interval '0.5 s' FROM converge.node_info()")
  for $london, $paris;

# there is only one exporter, so a copy stands for that of a second leader
my ($here) = grep { /^converge_leader_here/ } keys %$leading;
push @history, [ +{ %$leading, $here =~ s/"paris"/"london"/r => 1 }, ['ConvergeTwoLeaders'] ];

my $session = $paris->server->background_psql('postgres');
$session->query_safe("BEGIN; UPDATE t SET v = 'is not committed'");
$london->sql("UPDATE t SET v = 'waits'");
my $behind = scrape_until('paris is behind',
	sub { ($_[0]->('converge_link_lag_entries') // 0) > 0 && $_[0]->('converge_link_up') == 1 });
my $lag = value($behind, 'converge_link_lag_seconds');
my $stalled = 'converge_finding_count{code="replication_stalled"';
push @history,
  [
	scrape_until(
		'the lag grows',
		sub { $_[0]->('converge_link_lag_seconds') > $lag && $_[0]->($stalled) }),
	[qw(ConvergeLagHigh ConvergeLinkStuck)],
	'converge_link_lag_seconds'
  ];
$session->query_safe('ROLLBACK');
$session->quit;

$paris->sql("ALTER SYSTEM SET converge.max_log_size = '8MB'");
$paris->sql("SELECT pg_reload_conf()");
$paris->sql(
	"INSERT INTO t SELECT i, repeat(md5(i::text), 30000) FROM generate_series(1001, 1007) i");
push @history,
  [
	scrape_until(
		'the log is nearly full',
		sub { $_[0]->('converge_node_log_bytes') > 0.8 * $_[0]->('converge_node_log_limit_bytes') }
	),
	['ConvergeLogNearBound']
  ];
$paris->sql("ALTER SYSTEM RESET converge.max_log_size");
$paris->sql("SELECT pg_reload_conf()");
$g->wait_converged('t');
push @history, [ scrape_until('the log may be large again', $well), [] ];

my $conflicts = value($history[-1][0], 'converge_link_conflicts_total');
$g->pause;
$_->sql("UPDATE t SET v = '" . $_->name . "' WHERE id < 100") for $g->nodes;
$g->resume;
my $lost = 'converge_finding_count{code="data_lost"';
push @history, [
	scrape_until(
		'99 conflicts',
		sub {
			($_[0]->('converge_link_conflicts_total') // 0) >= $conflicts + 99
			  && $_[0]->('converge_link_up') == 1
			  && $_[0]->($lost);
		}),
	[ 'ConvergeConflictsJump', 'ConvergeCheckWarns' ]
];
$g->wait_converged('t');
$g->all('SELECT count(*) FROM converge.acknowledge()');
scrape_until('the losses are acknowledged', sub { !$_[0]->($lost) });

$g->pause;
$paris->sql("INSERT INTO names VALUES (1, 'one')");
$london->sql("INSERT INTO names VALUES (2, 'one')");
$g->resume;
push @history,
  [
	scrape_until(
		'a row is quarantined',
		sub { $_[0]->('converge_node_quarantined_rows') == 1 && $_[0]->('converge_link_up') == 1 }),
	['ConvergeRowsQuarantined']
  ];
$paris->sql('UPDATE names SET name = NULL');
scrape_until('the row is back', $well);

my $overlap = 'converge_finding_count{code="id_shares_overlap"';
$_->sql('SELECT converge.own_sequences(1, 16)') for $g->nodes;
$london->set('converge.notify_channels', 'prices');
push @history,
  [
	scrape_until(
		'check() has findings',
		sub { $_[0]->($overlap) && $_[0]->('converge_finding_count{code="setting_differs"') }),
	[qw(ConvergeCheckFails ConvergeCheckWarns)]
  ];
$london->sql('SELECT converge.own_sequences(2, 16)');
$london->set('converge.notify_channels', '');
scrape_until('the findings are gone', sub { $well->(@_) && !$_[0]->($overlap) });

$paris->set('converge.auto_repair', 'off');
$paris->set('converge.compare_interval', '1s');
$paris->sql(
	"SET converge.always_capture = off; SET session_replication_role = replica;
	UPDATE t SET v = 'past the extension' WHERE id = 7"
);
push @history,
  [
	scrape_until('a row differs', sub { $_[0]->('converge_compare_different_rows') == 1 }),
	['ConvergeTablesDiffer']
  ];
$paris->sql("SELECT converge.repair('t', 'london', 'here')");
scrape_until('no row differs', $well);

# a write that has seen one of a fast clock is stamped after it
push @history, [
	scrape_until(
		'a clock is ahead',
		sub {
			$paris->sql(
				"SELECT converge.set(format('fast\@%s \"x\"', ((extract(epoch FROM
				clock_timestamp()) - 946684800 + 5) * 1000000)::bigint)::converge.lwwreg, '1')"
			) if ($_[0]->('converge_node_clock_ahead_seconds') // 0) < 1;
			return $_[0]->('converge_node_clock_ahead_seconds') > 1;
		}),
	['ConvergeClockDrift']
];

scrape_until('the clocks agree again', $well);

$paris->server->stop;
push @history,
  [
	scrape_until(
		'paris is down',
		sub { $_[0]->('pg_up') == 0 && !defined $_[0]->('converge_link_up') }),
	['ConvergeNodeNotMeasured']
  ];
$paris->server->start;
$paris->wait_ready;
push @history, [ scrape_until('all is well again', $well), [] ];

# --- as a history of half an hour each -------------------------------------------------------
my %series;
for my $i (0 .. $#history)
{
	my ($metrics, undef, $grows) = @{ $history[$i] };
	for my $name (keys %$metrics)
	{
		next if $metrics->{$name} !~ /\d/;    # NaN: not known
		$series{$name}[$i] = sprintf '%.6f+%dx29', $metrics->{$name},
		  $grows && $name =~ /^$grows/ ? 60 : 0;
	}
}
my @tests;
for my $i (0 .. $#history)
{
	push @tests,
	  {
		expr => 'count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[28m]))',
		eval_time => (30 * $i + 29) . 'm',
		exp_samples =>
		  [ map { { labels => qq({alertname="$_"}), value => 1 } } @{ $history[$i][1] } ]
	  };
}
my $json = slurp_file("$files/dashboard.json");
my $dashboard = decode_json($json);
my @shown = map { $_->{expr} } map { @{ $_->{targets} } } @{ $dashboard->{panels} };
cmp_ok(scalar @shown, '>', 10, 'the dashboard has panels');
my %variable =
  (__rate_interval => {}, map { $_->{name} => $_ } @{ $dashboard->{templating}{list} });
is_deeply([ grep { !$variable{$_} } $json =~ /\$\{?(\w+)/g ],
	['__all'], 'every variable of the dashboard is defined');
is_deeply(
	[
		grep { $_->{datasource}{uid} ne "\${$variable{datasource}{name}}" }
		  @{ $dashboard->{panels} },
		$variable{node}
	],
	[],
	'all comes from the Prometheus that is chosen');
my ($metric, $label) = $variable{node}{query}{query} =~ /^label_values\((\w+), (\w+)\)$/;
ok((grep { /^$metric\{.*\b$label="paris"/ } keys %{ $history[0][0] }), 'nodes can be chosen');

for my $expr (@shown)
{
	$expr =~ s/\$node\b/.*/g;
	$expr =~ s/\$__rate_interval/40m/g;
	push @tests,
	  {
		expr => "count($expr) > bool 0",
		eval_time => '260m',
		exp_samples => [ { labels => '{}', value => 1 } ]
	  };
}
my $dir = PostgreSQL::Test::Utils::tempdir();
PostgreSQL::Test::Utils::append_to_file(
	"$dir/test.yml",
	encode_json(
		{
			rule_files => [ File::Spec->rel2abs("$files/alerts.yml") ],
			evaluation_interval => '1m',
			tests => [
				{
					interval => '1m',
					input_series => [
						map {
							{
								series => $_,
								values => join ' ',
								map { $_ // 'stale _x29' } @{ $series{$_} }[ 0 .. $#history ]
							}
						} sort keys %series
					],
					promql_expr_test => \@tests
				}
			]
		}));
my $said = '';
ok( IPC::Run::run([ $promtool, 'test', 'rules', "$dir/test.yml" ], '>&', \$said),
	'each alert goes off when it should, and each panel shows something') or diag $said;
my %fired = map { $_ => 1 } map { @{ $_->[1] } } @history;
is_deeply([ grep { !$fired{$_} } slurp_file("$files/alerts.yml") =~ /- alert: (\w+)/g ],
	[], 'there is no alert that was not caused');
done_testing();
