# Each form of a command in test/forms/ leaves both nodes as it leaves a plain server, or is one of
# the exceptions that are listed there.  It runs on objects that are older than the group and on
# newer ones, from the first node and from one that has joined, in a session whose settings differ
# from the server's.  Unless test/forms/costs lists it, a form also writes no more rows than on
# the plain server, and while its transaction is open, the writers of no more tables wait.
#
# FORMS=REGEXP picks forms by their names, which begin with their subject: FORMS='^indexes'.
use strict;
use warnings;
use Converge;
use Forms;
use Group;
use List::Util qw(max uniq);
use Test::More;

my $owner = $Converge::owner;
my $roles = <<"SQL";
CREATE ROLE $owner LOGIN; CREATE ROLE reader; CREATE ROLE writer;
SET allow_in_place_tablespaces = on; CREATE TABLESPACE roomy LOCATION '';
GRANT ALL ON TABLESPACE roomy TO $owner
SQL
my $common = 'CREATE ACCESS METHOD heap2 TYPE TABLE HANDLER heap_tableam_handler';

my $g = Group->new(roles => $roles);
my $plain_server = Converge::new_server('plain', conf => "shared_preload_libraries = ''\n");
$plain_server->start;
$plain_server->safe_psql('postgres', $roles);
my $version = $plain_server->safe_psql('postgres',
	q{SELECT current_setting('server_version_num')::int / 10000});
my $trouble =
  q{SELECT command, error FROM converge.commands JOIN converge.command_results USING (id)
	WHERE error IS NOT NULL UNION ALL SELECT relid::regclass::text, detail
	FROM converge.quarantine};
my %exception = Forms::exceptions();
my %costs = Forms::costs();
my $settings = q{SET timezone = 'Asia/Kathmandu'; SET datestyle = 'SQL, DMY'; SET app.tenant = 7;
	SET intervalstyle = sql_standard; SET extra_float_digits = 0; SET maintenance_work_mem = '77MB';
	SET default_text_search_config = german;};

# --- runs: a form, the name of its schema, and the node that issues it --------------------------

sub text_of
{
	my ($run, $sql) = @_;
	return $sql =~ s/\@this/$run->{name}/gr =~ s/\@(other|role)/$run->{name}_$1/gr;
}

sub uses
{
	my ($run, $what) = @_;
	return grep { defined && /\@$what/ } @{ $run->{form} }{qw(fixtures sql elsewhere)};
}

sub prepare
{
	my ($node, @runs) = @_;
	my @with_role = grep { uses($_, 'role') } @runs;
	$node->sql(join '',
		map { text_of($_, "CREATE ROLE \@role; GRANT \@role TO $owner;") } @with_role)
	  if @with_role;
	for my $run (@runs)
	{
		my $schemas = 'CREATE SCHEMA @this;' . (uses($run, 'other') ? 'CREATE SCHEMA @other;' : '');
		$run->{preparation} =
		  text_of($run, "BEGIN; $schemas SET search_path = \@this; $run->{form}{fixtures} COMMIT;");
	}
	$node->sql(
		join "\n",
		"SET ROLE $owner; SET client_min_messages = error;",
		map { $_->{preparation} } @runs) if @runs;
	return;
}

sub session_for
{
	my ($run) = @_;
	my $role = $run->{form}{as} eq 'superuser' ? 'DEFAULT' : $owner;
	return "DISCARD ALL; SET SESSION AUTHORIZATION $role; SET search_path = \@this; $settings\n";
}

# Runs a part of each form in one session, and adds the server's messages to the run.
sub issue
{
	my ($node, $part, @runs) = @_;
	@runs = grep { defined $_->{form}{$part} } @runs or return;
	my $script = '';
	for my $run (@runs)
	{
		$script .= text_of($run, "\\warn run \@this\n" . session_for($run) . $run->{form}{$part});
	}
	my (undef, undef, $messages) = $node->try($script, on_error_stop => 0);
	my (undef, %said) = split /^run ($Forms::run_name)$/m, $messages =~ s/^psql:<stdin>:\d+: //mgr,
	  -1;
	$_->{said} .= ($said{ $_->{name} } // "ERROR:  it was not run\n") =~ s/$Forms::run_name/this/gr
	  for @runs;
	return;
}

sub catch_up
{
	my @nodes = @_;
	for my $node (@nodes, @nodes)
	{
		eval { $node->wait_synced; 1 } or die $@, map { $_->sql($trouble) . "\n" } @nodes;
		$node->wait_for('SELECT count(*) FROM converge.pending_commands', '0');
	}
	return;
}

# --- costs --------------------------------------------------------------------------------------

# Calls the function, and adds to each run the most rows of each table that a node has written.
sub note_written
{
	my ($nodes, $runs, $function) = @_;
	my @before = map { Forms::row_versions($_) } @$nodes;
	$function->();
	for my $after (map { Forms::row_versions($_) } @$nodes)
	{
		my $before = shift @before;
		for my $run (@$runs)
		{
			my %written = Forms::rows_written(map { $_->{ $run->{name} } // {} } $before, $after);
			$run->{writes}{$_} = max($written{$_}, $run->{writes}{$_} // 0) for keys %written;
		}
	}
	return;
}

# A run of its own for each form that can be left open in a transaction.
sub open_runs
{
	my ($node, @forms) = @_;
	return map { { form => $_, name => "f$_->{number}_new_$node" } }
	  grep { $_->{given} && !$_->{errors} && $_->{sql} !~ /^BEGIN|CONCURRENTLY|VACUUM|\\/m } @forms;
}

# Runs each form on the first node, notes in this field whose writers wait on any node, and rolls
# back.
my %waited;

sub note_waiting
{
	my ($field, $nodes, @runs) = @_;
	my ($migration, @writers) =
	  map { $_->server->background_psql($_->dbname, on_error_stop => 0) } $nodes->[0], @$nodes;
	$_->query_safe("SET client_min_messages = error; $Forms::waiting_tables") for @writers;
	for my $run (@runs)
	{
		$_->set_query_timer_restart for $migration, @writers;
		$migration->query(text_of($run, session_for($run) . "BEGIN;\n$run->{form}{sql}\nSELECT"));
		my @waiting =
		  map { split /\n/, $_->query_safe("SELECT pg_temp.waiting('$run->{name}')") } @writers;
		$run->{form}{$field} = { map { $_ => 1 } @waiting };
		$waited{$field} += @waiting;
		$migration->query('ROLLBACK');
	}
	$_->quit for $migration, @writers;
	return;
}

# What a form costs more than on a plain server, or less than it is listed with.
sub cost_faults
{
	my ($model, @runs) = @_;
	my $form = $model->{form};
	my %more = (
		writes => [
			uniq map {
				my $written = $_->{writes};
				grep { $written->{$_} > ($model->{writes}{$_} // 0) } keys %$written;
			} @runs
		],
		waits => [ grep { !$form->{waits_when_plain}{$_} } keys %{ $form->{waits} } ]);
	return map {
		$costs{ $form->{name} }{$_} ? (@{ $more{$_} } ? () : "it is listed with $_, but has none")
		  : @{ $more{$_} } ? "it has $_ that a plain server has not: @{ $more{$_} }"
		  : ()
	} qw(writes waits);
}

# --- verdicts -----------------------------------------------------------------------------------

sub complaints
{
	my ($run) = @_;
	return join "\n",
	  $run->{said} =~ /^((?:ERROR|WARNING):.*|NOTICE:.*(?:this node only|not replicated).*)/mg;
}

# A plain server has run the form at another time.
sub timeless { return ($_[0] // '') =~ s/\b20[2-9]\d-\d\d-\d\d|\b\d\d:\d\d:\d\d\.\d+/TIME/gr }

sub difference
{
	my ($what, $x, $y) = @_;
	return $x eq $y ? () : "$what:\n" . Converge::first_difference($x, $y);
}

# What is wrong with a run, if anything.
sub faults
{
	my ($run, $model, $contents) = @_;
	my ($first, $joined) = map { $contents->{$_}{ $run->{name} } // '' } qw(a b);
	my ($here, $plain) = (
		timeless($run->{node} eq 'a' ? $first : $joined),
		timeless($contents->{plain}{ $model->{name} }));
	if (my $varies = $run->{form}{varies})
	{
		$_ = join "\n", sort split /\n/, s/$varies/NAME/gr for $here, $plain;
	}
	my $exception = $exception{ $run->{form}{name} } // { outcome => 'sent' };
	my @faults;
	push @faults, difference('the nodes differ', $first, $joined)
	  if $exception->{outcome} ne 'local';
	push @faults, difference('a plain server has other objects or rows', $here, $plain)
	  if $exception->{outcome} ne 'refused';
	if ($exception->{outcome} eq 'sent')
	{
		push @faults, "it says:$run->{said}" if complaints($run) ne complaints($model);
	}
	elsif (index($run->{said}, $exception->{message}) < 0
		|| ($run->{said} =~ /^ERROR/m xor $exception->{outcome} eq 'refused'))
	{
		push @faults, "it is listed as $exception->{outcome}, but says:$run->{said}";
	}
	return map { "on $run->{age} objects, from node $run->{node}, $_" } @faults;
}

sub judge
{
	my ($model, $runs, $contents) = @_;
	my $form = $model->{form};
	my @runs = grep { $_->{form} == $form } @$runs;
	my @faults = (map({ faults($_, $model, $contents) } @runs), cost_faults($model, @runs));
	unshift @faults, "a plain server says:$model->{said}"
	  if (() = $model->{said} =~ /^ERROR/mg) != $form->{errors};
	unshift @faults, 'the dump of the plain server lacks it'
	  if !$contents->{plain}{ $model->{name} };
	return ok(!@faults, $form->{name}) || diag join "\n", @faults;
}

# --- a group for each subject -------------------------------------------------------------------

my $number = 0;

sub runs_of
{
	my ($form) = @_;
	my @runs;
	for my $age (grep { !$form->{only} || $_ eq $form->{only} } qw(old new))
	{
		push @runs,
		  map { { form => $form, age => $age, node => $_, name => "f$form->{number}_${age}_$_" } }
		  qw(a b);
	}
	return @runs;
}

sub run_on_plain_server
{
	my ($subject, @models) = @_;
	my $plain = Converge::Node->new('plain', $plain_server, $subject);
	$plain_server->safe_psql('postgres', "CREATE DATABASE $subject OWNER $owner");
	$plain->sql($common);
	my @open = open_runs('p', map { $_->{form} } @models);
	prepare($plain, @models, @open);
	note_written([$plain], \@models, sub { issue($plain, $_, @models) for qw(sql elsewhere) });
	note_waiting('waits_when_plain', [$plain], @open);
	return Forms::contents($plain);
}

sub run_in_group
{
	my ($subject, @runs) = @_;
	my %node = map { $_ => $g->database("${subject}_$_", "OWNER $owner") } qw(a b);
	my @nodes = @node{qw(a b)};
	$node{a}->sql($common);
	prepare($node{a}, grep { $_->{age} eq 'old' } @runs);
	$g->create("${subject}_a", 'ddl => true');
	$g->join("${subject}_b", "${subject}_a", 'ddl => true');
	$_->wait_for('SELECT converge.all_run(version) FROM converge.node_info()') for @nodes;
	my @open = open_runs('w', uniq map { $_->{form} } @runs);
	prepare($node{a}, @open, grep { $_->{age} eq 'new' } @runs);
	catch_up(@nodes);
	note_written(
		\@nodes,
		\@runs,
		sub {
			for my $turn ([qw(sql a a)], [qw(sql b b)], [qw(elsewhere b a)], [qw(elsewhere a b)])
			{
				my ($part, $on, $of) = @$turn;
				issue($node{$on}, $part, grep { $_->{node} eq $of } @runs);
				catch_up(@nodes);
			}
		});
	note_waiting('waits', \@nodes, @open);
	catch_up(@nodes);
	is(join('', map { $_->sql($trouble) } @nodes),
		'', "$subject: no command has failed on the other node, and no row is hidden");
	my %contents = map { $_ => Forms::contents($node{$_}) } keys %node;
	$g->server->safe_psql('postgres', "DROP DATABASE ${subject}_$_ WITH (FORCE)") for qw(a b);
	return %contents;
}

my %unused = (%exception, %costs);
for my $subject (Forms::subjects())
{
	my @forms = Forms::of_subject($subject);
	delete @unused{ map { $_->{name} } @forms };
	@forms = grep { $_->{since} <= $version && $_->{name} =~ ($ENV{FORMS} || qr/./) } @forms
	  or next;
	$_->{number} = ++$number for @forms;
	my @models = map { { form => $_, name => "f$_->{number}_plain" } } @forms;
	my @runs = map { runs_of($_) } @forms;
	my %contents = (plain => run_on_plain_server($subject, @models), run_in_group($subject, @runs));
	judge($_, \@runs, \%contents) for @models;
}
is(join(', ', sort keys %unused), '', 'all exceptions are of forms that exist');
cmp_ok($waited{waits}, '>', $waited{waits_when_plain}, 'writers are seen to wait, on both nodes')
  if $waited{waits_when_plain} || !$ENV{FORMS};

done_testing();
