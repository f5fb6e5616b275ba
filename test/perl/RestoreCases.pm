# Ways to dump and restore a database, generated so that each pair of choices occurs in one.
#
# A case is a hash with a value for each factor.  Left out are the options that only concern the
# connection or the messages, or restore nothing (--list), and those for what the schema lacks
# (--include-foreign-data), for pg_upgrade, and for another database (--create, see Restores.pm).
# The cases do not depend on SEED, so that their names can be compared between runs.
package RestoreCases;

use strict;
use warnings;
use List::Util qw(pairkeys shuffle);

my @dump_flags = qw(--blobs --no-blobs --encoding=LATIN1 --disable-dollar-quoting --no-sync
  --extra-float-digits=0 --load-via-partition-root --no-toast-compression --no-unlogged-table-data
  --quote-all-identifiers --serializable-deferrable --lock-wait-timeout=60s);

# These go to the program that writes the statements: pg_restore if there is one, else pg_dump.
my @script_flags = qw(--no-owner --no-privileges --no-comments --no-publications --no-subscriptions
  --no-security-labels --no-table-access-method --no-tablespaces --strict-names --disable-triggers
  --enable-row-security --use-set-session-authorization);

# From PostgreSQL 17 on.  A larger size would roll back other statements than on a plain server.
my @batches = `pg_restore --help` =~ /--transaction-size/ ? '--transaction-size=1' : ();

my @factors = (
	state => [ 'empty', 'equal', 'rows missing', 'rows added', 'a table dropped', 'a newer view' ],
	role => [ 'owner', 'superuser', 'superuser as owner', 'superuser with consent' ],
	tool => [ 'psql', 'psql with an edited path', map { "pg_restore -F$_" } qw(c d t) ],
	objects => [
		'', qw(--schema=shop --exclude-schema=converge --table=note --table=payment
		  --exclude-table=shop.note --exclude-table-data=shop.payment --extension=plpgsql
		  --index=lookup --function=touch() --use-list), '--trigger=note touch'
	],
	part =>
	  [ '', qw(--data-only --schema-only), map { "--section=$_" } qw(pre-data data post-data) ],
	clean => [ '', '--clean', '--clean --if-exists' ],
	rows => [
		'',
		qw(--inserts --column-inserts --rows-per-insert=2),
		'--inserts --on-conflict-do-nothing'
	],
	mode => [
		'', qw(--single-transaction --exit-on-error --jobs=2 --no-data-for-failed-tables
		  -vON_ERROR_STOP=1), '-1 -vON_ERROR_ROLLBACK=on', @batches
	],
	reader => [ '', 'beside a reader', 'beside a reader on the peer' ],
	map { $_ => [ '', $_ ] } @dump_flags,
	@script_flags);
my %values = @factors;
my @names = pairkeys @factors;

# Returns a case with these choices, in which the owner otherwise runs pg_restore without options.
sub with
{
	my (%chosen) = @_;
	return { (map { $_ => '' } @names), role => 'owner', tool => 'pg_restore -Fc', %chosen };
}

# Returns whether the programs accept these choices together.  Some may still be open.
sub is_valid
{
	my ($case) = @_;
	my $all = join ' ', map { $_ // '' } @$case{qw(tool objects part clean mode)};
	return !($all =~ /psql|ON_ERROR/
		&& $all =~ /pg_restore|--(?:index|function|trigger|use-list|exit|jobs|no-data|transaction)/
		|| $all =~ /-Ft.*--jobs|--data-only --clean/);
}

# Returns a valid case with the given choices, whose others cover many of the open pairs.
sub complete
{
	my ($open, %case) = @_;
	for my $name (grep { !exists $case{$_} } @names)
	{
		my ($best, $most) = (undef, -1);
		for my $value (grep { is_valid({ %case, $name => $_ }) } shuffle @{ $values{$name} })
		{
			my $count = grep { $open->{ $name, $value, $_, $case{$_} } } keys %case;
			($best, $most) = ($value, $count) if $count > $most;
		}
		$case{$name} = $best;
	}
	return \%case;
}

sub pairwise
{
	my (@choices, @pairs, @cases);
	srand 1;
	for my $name (@names) { push @choices, [ $name, $_ ] for @{ $values{$name} } }
	for my $one (sort { @{ $values{ $b->[0] } } <=> @{ $values{ $a->[0] } } } @choices)
	{
		push @pairs, grep { $_->[0] ne $_->[2] && is_valid({@$_}) } map { [ @$one, @$_ ] } @choices;
	}
	my %open = map { join($;, @$_) => 1 } @pairs;
	for my $pair (@pairs)
	{
		next if !$open{ join $;, @$pair };
		my $case = complete(\%open, @$pair);
		for my $name (@names) { delete $open{ $name, $case->{$name}, $_, $case->{$_} } for @names }
		push @cases, $case;
	}
	return @cases;
}

# Most pairwise cases restore only a part.  These are the usual restores of everything.
sub usual
{
	my @cases;
	for my $state (@{ $values{state} })
	{
		push @cases,
		  map { with(state => $state, @$_) } [], [ clean => '--clean' ],
		  [ clean => '--clean --if-exists', tool => 'psql', mode => '-vON_ERROR_STOP=1' ],
		  [ rows => '--inserts --on-conflict-do-nothing', role => 'superuser' ],
		  [
			objects => '--schema=shop',
			mode => '--jobs=2',
			'--no-owner' => '--no-owner',
			reader => 'beside a reader'
		  ];
	}
	return @cases;
}

sub name
{
	my ($case) = @_;
	return "$case->{state}, $case->{role}: " . join ' ',
	  grep { length } @$case{ @names[ 2 .. $#names ] };
}

# Returns the options of pg_dump, and those of psql or pg_restore.
sub options
{
	my ($case) = @_;
	my @dump = map { split } @$case{ 'rows', @dump_flags };
	my @load = split ' ', $case->{mode};
	my ($format) = $case->{tool} =~ /(-F.)/;
	my $objects = $format ? $case->{objects} : $case->{objects} =~ s/--table=\K/shop./r;
	push @dump, $format // ();
	push @{ $format ? \@load : \@dump }, map { split } @$case{ qw(part clean), @script_flags };
	push @{ $format && $objects !~ /exclude-table|extension/ ? \@load : \@dump }, $objects || ();

	# as the manual says; pg_restore would exit when it may not become the owner of our schema
	push @load, '--no-owner'
	  if $format && $case->{role} eq 'owner' && $case->{clean} && "@load" =~ /session-auth/;
	return (\@dump, \@load);
}

1;
