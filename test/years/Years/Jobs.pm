# Jobs that run commands all the time, each on objects of its own.  On one server none of them would
# fail, or wait for another.
#
# A job whose run does not succeed cannot know what its node still has, as after a restore.  It
# leaves its objects behind, and goes on under another name.
package Years::Jobs;

use strict;
use warnings;
use Time::HiRes qw(time);

my $REST_SECONDS = 1.5;

# In these statements, @ is the job's name, # the number of the run, and % that of the last but one.
my %KINDS = (
	staging => {
		uses => ['orders'],
		parts => [
			'CREATE TABLE @_# (id int PRIMARY KEY, token text)',
			'INSERT INTO @_# SELECT id, token FROM orders ORDER BY id DESC LIMIT 5',
			'DROP TABLE @_#'
		]
	},
	report => {
		uses => [qw(item orders)],
		parts => [
			'BEGIN; SELECT count(*) FROM item',
			'DROP TABLE IF EXISTS @',
			'CREATE TABLE @ (node text PRIMARY KEY, n int)',
			q{INSERT INTO @ SELECT split_part(token, '.', 1), count(*) FROM orders GROUP BY 1},
			'COMMIT'
		]
	},
	partition => {
		uses => [],
		parts => [
			'CREATE TABLE IF NOT EXISTS @ (day int PRIMARY KEY) PARTITION BY LIST (day)',
			'CREATE TABLE @_# PARTITION OF @ FOR VALUES IN (#)',
			'INSERT INTO @ VALUES (#)',
			'ALTER TABLE @ DETACH PARTITION @_#',
			'DELETE FROM @_#',
			'ALTER TABLE @ ATTACH PARTITION @_# FOR VALUES IN (#)',
			'INSERT INTO @ VALUES (#)',
			'DROP TABLE IF EXISTS @_%'
		]
	},
	view => {
		uses => ['person'],
		parts => [
			'BEGIN; SELECT count(*) FROM person',
			'CREATE OR REPLACE VIEW @ AS SELECT # AS run, count(*) FROM person', 'COMMIT'
		]
	},
	refresh => {
		uses => ['person'],

		# for four seconds after some runs, the other nodes cannot compute the lower view
		first => q{CREATE TABLE @_done (run int PRIMARY KEY, at timestamptz DEFAULT now(),
				node text DEFAULT current_setting('converge.node_name'));
			CREATE FUNCTION @_fragile() RETURNS int LANGUAGE plpgsql AS $$ BEGIN
				PERFORM FROM public.@_done WHERE mod(run, 5) = 3 AND run < 50
					AND node <> current_setting('converge.node_name')
					AND clock_timestamp() BETWEEN at AND at + '4 s';
				IF FOUND THEN RAISE undefined_file; END IF;
				RETURN 0; END $$;
			CREATE MATERIALIZED VIEW @ AS SELECT count(*) + @_fragile() AS count FROM person;
			CREATE MATERIALIZED VIEW @_top AS TABLE @},
		parts => [
			'REFRESH MATERIALIZED VIEW @',
			'REFRESH MATERIALIZED VIEW @_top; INSERT INTO @_done VALUES (#)'
		]
	},
	dashboard => {
		uses => ['person'],
		first => 'CREATE MATERIALIZED VIEW @ AS SELECT 1 AS id, count(*) FROM person;
			CREATE UNIQUE INDEX ON @ (id);
			CREATE MATERIALIZED VIEW @_top AS TABLE @; CREATE UNIQUE INDEX ON @_top (id)',
		parts => [ map { "REFRESH MATERIALIZED VIEW CONCURRENTLY $_" } '@', '@_top' ]
	},
	load => {
		uses => [],
		first => 'CREATE TABLE @ (run int, place int, PRIMARY KEY (run, place) DEFERRABLE);
			CREATE TRIGGER quiet BEFORE UPDATE ON @
				FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()',
		parts => [
			'ALTER TABLE @ DISABLE TRIGGER quiet',
			'INSERT INTO @ VALUES (#, 1), (#, 2); UPDATE @ SET place = 3 - place WHERE run = #',
			'ALTER TABLE @ ENABLE TRIGGER quiet'
		]
	},

	# each row has a page to itself, so that the table is large
	purge => {
		uses => [],
		first => 'CREATE TABLE @ (id int PRIMARY KEY, filler text) WITH (fillfactor = 10)',
		parts => [
			q{INSERT INTO @ SELECT i, repeat('x', 500) FROM generate_series(1, 520) i},
			'TRUNCATE @', q{INSERT INTO @ VALUES (-#, 'last run')}
		]
	},
	tenant => {
		uses => [],
		parts => [
			'CREATE SCHEMA @_#',
			'CREATE TABLE @_#.note (id serial PRIMARY KEY)',
			'INSERT INTO @_#.note DEFAULT VALUES',
			'DROP SCHEMA @_# CASCADE'
		]
	});

sub kinds { my @kinds = sort keys %KINDS; return @kinds }
sub new { my ($class) = @_; return bless { jobs => [], names => 0 }, $class }
sub new_name { my ($self) = @_; return sprintf 'job%03d', ++$self->{names} }

# Returns a task of Years::Clients.  The names of its objects begin with its "owns".
sub task
{
	my ($kind, $name, $run) = @_;
	my $job = $KINDS{$kind} // die "there is no job \"$kind\"\n";
	my %text = ('@' => $name, '#' => $run + 2, '%' => $run);
	return {
		role => 'job',
		kind => $kind,
		owns => $name,
		uses => $job->{uses},
		parts => [
			map { s/([@#%])/$text{$1}/gr } $run == 0 ? $job->{first} // () : (),
			@{ $job->{parts} }
		]
	};
}

sub add
{
	my ($self, $kind, $node) = @_;
	my $name = $self->new_name;
	push @{ $self->{jobs} },
	  { kind => $kind, node => $node, client => $name, name => $name, runs => 0 };
	return;
}

# Begins the runs that are due on these nodes.
sub work
{
	my ($self, $site, @nodes) = @_;
	my %open = map { $_->{name} => 1 } @nodes;
	for my $job (grep { $open{ $_->{node}{name} } } @{ $self->{jobs} })
	{
		my $previous = $job->{task};
		next if $previous && (!$previous->{ended} || time < $previous->{ended} + $REST_SECONDS);
		@$job{qw(name runs)} = ($self->new_name, 0) if $previous && $previous->{status} ne 'ok';
		$job->{task} = $site->{clients}
		  ->begin($site, @$job{qw(node client)}, task(@$job{qw(kind name)}, $job->{runs}++));
	}
	return;
}

1;
