# Each command that commits more than once is interrupted at each of its waits, and then finished or
# undone as PostgreSQL's manual says, while the nodes write.  DETACH is in interrupted_detach.pl.
use strict;
use warnings;
use Converge;
use Interruptions;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($a, $b) = $g->nodes;

sub has { return "to_regclass('$_[0]') IS NOT NULL" }
sub lacks { return "to_regclass('$_[0]') IS NULL" }
my $invalid = 'SELECT indexrelid::regclass FROM pg_index WHERE NOT indisvalid';

sub drop_leftovers
{
	my ($s, $how) = @_;
	return $s->run($a, map { "DROP INDEX $how $_" } grep { !/^pg_toast/ } split /\n/,
		$a->sql($invalid));
}

# Runs something while b cannot be asked what it has.
sub while_b_is_away
{
	my ($work) = @_;
	Interruptions::end_sessions();
	$b->server->stop;
	$work->();
	$b->start;
	return $b->wait_ready;
}

# An end is a name, what is run on a, and what is true afterwards.
sub ends_of_create
{
	my ($create) = @_;
	my $again = $create =~ s/CONCURRENTLY/CONCURRENTLY IF NOT EXISTS/r;
	return [
		[ 'dropped', ['DROP INDEX T_new'], lacks('T_new') ],
		[ 'dropped and built again', [ 'DROP INDEX CONCURRENTLY T_new', $create ], has('T_new') ],
		[ 'skipped and rebuilt', [ $again, 'REINDEX INDEX CONCURRENTLY T_new' ], has('T_new') ],
		[ 'rebuilt with its table', ['REINDEX TABLE T'], has('T_new') ],
		[
			'built on the other node',
			sub { $_[0]->run($b, $again); $_[0]->settle; drop_leftovers($_[0], '') },
			has('T_new')
		],
	];
}

sub ends_of_reindex
{
	my ($command) = @_;
	return [
		[ 'cleaned up', sub { drop_leftovers($_[0], '') }, has('T_v') ],
		[
			'cleaned up and repeated',
			sub { drop_leftovers($_[0], 'CONCURRENTLY'); $_[0]->run($a, $command) },
			has('T_v')
		]
	];
}

# "waits" has what each wait is for (Interruptions::block()).  "sent": other nodes run it too.
my @commands = (
	(   map {
			{ run => $_, waits => [qw(T T T)], sent => has('T_new'), ends => ends_of_create($_) }
		} 'CREATE INDEX CONCURRENTLY T_new ON T (v, id)',
		'CREATE UNIQUE INDEX CONCURRENTLY T_new ON T (v)'),
	{
		run => 'DROP INDEX CONCURRENTLY T_v',
		waits => [qw(T T)],
		sent => lacks('T_v'),
		ends => [
			[ 'repeated', ['DROP INDEX CONCURRENTLY T_v'], lacks('T_v') ],
			[ 'dropped on the other node', sub { $_[0]->run($b, 'DROP INDEX T_v') }, lacks('T_v') ],
			[ 'rebuilt', ['REINDEX INDEX T_v'], has('T_v') ]
		]
	},
	(   map { { run => $_, waits => [qw(T T T T T)], ends => ends_of_reindex($_) } }
		  'REINDEX INDEX CONCURRENTLY T_v',
		'REINDEX TABLE CONCURRENTLY T'),
	(   map {
			{
				run => $_,
				partitioned => 1,
				waits => [ ('T_1 IN ACCESS SHARE') x 3 ],
				ends => [ ends_of_reindex($_)->[1] ]
			}
		} 'REINDEX TABLE CONCURRENTLY T'),

	# these have a transaction for each table, and wait between two of them
	(   map {
			{
				run => $_,
				partitioned => 1,
				waits => ['T_1 IN ACCESS SHARE'],
				ends => [ [ 'repeated', [$_], has('T_v') ] ]
			}
		} 'REINDEX TABLE T',
		'REINDEX INDEX T_pkey',
		'REINDEX SCHEMA public',
		'CLUSTER T USING T_v',
		'VACUUM FULL T'),
	(   map {
			{
				run => $_,
				partitioned => 1,
				waits => ['T_1 IN SHARE UPDATE EXCLUSIVE'],
				before => "CREATE OR REPLACE PROCEDURE migrate() LANGUAGE plpgsql AS 'BEGIN
					CREATE INDEX IF NOT EXISTS T_new ON T_2 (v, id); COMMIT;
					CREATE INDEX T_last ON T_2 (id, v);
					LOCK T_1 IN SHARE UPDATE EXCLUSIVE MODE; END'",
				ends => [
					[ 'left', [], has('T_new') . ' AND ' . lacks('T_last') ],
					[ 'repeated', [$_], has('T_new') . ' AND ' . has('T_last') ]
				]
			}
		} 'CALL migrate()',
		'DO $$BEGIN CALL migrate(); END$$'));

my $turn = 0;
for my $command (@commands)
{
	for my $point (1 .. @{ $command->{waits} })
	{
		my @waits = @{ $command->{waits} }[ 0 .. $point - 1 ];
		my $what = "$command->{run}, at wait $point";
		for my $end (@{ $command->{ends} })
		{
			my ($name, $work, $shows) = @$end;
			my @ways = (
				qw(cancel terminate),
				$point == 1 && $command->{run} =~ /CONCURRENTLY/
				? qw(lock_timeout statement_timeout)
				: ());
			my $by = $ways[ $turn++ % @ways ];
			my $s = Interruptions->new($g, partitioned => $command->{partitioned});
			$s->run($a, $command->{before} // ());
			$s->interrupt(
				$command->{run},
				waits => \@waits,
				by => $by,
				leaves => "SELECT EXISTS ($invalid)",
				meanwhile => sub { $s->write($b, 'T') if $command->{run} !~ /migrate/ });
			$s->write($_, 'T') for $a, $b;
			$g->sync;
			ref $work eq 'CODE' ? $work->($s) : $s->run($a, @$work);
			$s->ends_ok("$what, by $by: $name", shows => $shows);
		}

		# a canceled command is left to the operator, and a terminated one is tried again
		for my $by ($command->{sent} ? qw(cancel terminate) : ())
		{
			my $s = Interruptions->new($g);
			$s->interrupt(
				$command->{run},
				on => $b,
				waits => \@waits,
				by => $by,
				meanwhile => sub { $s->write($_, 'T') for $a, $b });
			$s->settle;
			$b->sql($b->sql(q{SELECT command FROM converge.diagnostics WHERE code = 'ddl_failed'}))
			  if $by eq 'cancel';
			$s->ends_ok("$what of the other node, by $by", shows => $command->{sent});
		}
	}
}

# --- leftovers are dropped while the other node is away -----------------------------------------
for my $case (
	[ 'CREATE INDEX CONCURRENTLY T_new ON T (v, id)', 1, lacks('T_new') ],
	[ 'DROP INDEX CONCURRENTLY T_v', 1, lacks('T_v') ],
	[ 'REINDEX TABLE CONCURRENTLY T', 1, has('T_v') ],
	[ 'REINDEX TABLE CONCURRENTLY T', 4, has('T_v') ])
{
	my ($command, $point, $shows) = @$case;
	my $s = Interruptions->new($g);
	$s->interrupt($command, waits => [ ('T') x $point ], by => 'cancel');
	while_b_is_away(sub { drop_leftovers($s, 'CONCURRENTLY') });
	$s->ends_ok("$command, at wait $point: cleaned up alone", shows => $shows);
}

# --- an invalid unique index is enforced, but only where it is ----------------------------------
my $s = Interruptions->new($g);
$s->interrupt(
	'CREATE UNIQUE INDEX CONCURRENTLY T_new ON T (v)',
	waits => [qw(T T)],
	by => 'cancel');
$s->run($b, 'INSERT INTO T VALUES (500, 60)');
$s->{rows}{500} = 60;
$g->sync;
$s->run($a, 'DROP INDEX T_new');
$s->ends_ok('a duplicate of the other node stays when the invalid index is dropped');

# --- the server chooses the name of the index ---------------------------------------------------
for my $node ($a, $b)
{
	$s = Interruptions->new($g);
	my $create = 'CREATE INDEX CONCURRENTLY ON T (v, id)';
	$s->interrupt($create, waits => ['T'], by => 'cancel');
	$s->run($node, $create);
	$s->settle;
	drop_leftovers($s, '');
	$s->ends_ok(
		'an index without a name is built again on ' . $node->name,
		shows => q{SELECT count(*) = 1 FROM pg_class WHERE relname ~ '^T_v_id'});
}

Interruptions::end_sessions();
done_testing();
