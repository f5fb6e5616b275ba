# Makes the steps of a history from a seed.  A step is a line of words, of which the first names a
# method do_...() of Chains.pm.  To add a kind of step, write that method, and an episode here.
package Chains::Plan;

use strict;
use warnings;
use parent qw(Chains::LabelPlan Chains::OfficePlan);
use Chains::Schema;
use List::Util qw(shuffle);

our %FIRST_VALUE = (leeds => 7, york => 8, bath => 9);
my @BRANCHES = sort keys %FIRST_VALUE;

sub pick { my (@choices) = @_; return $choices[ rand @choices ] }
sub branch { return pick(@BRANCHES) }
sub office { my ($self) = @_; return pick(@{ $self->{offices} }) }
sub shop { return pick(@Chains::Schema::SHOPS) }

sub table
{
	my ($self) = @_;
	return pick(qw(sale sale sale visit visit card card stock wage customer remark price),
		@{ $self->{added} });
}

# A branch mostly writes what it owns.  Only the first office moves rows, since a row that two nodes
# move at once is there twice.  For the same reason nobody updates a table without a key.
sub one_write
{
	my ($self) = @_;
	my $node =
	  pick($self->{writers} ? @{ $self->{writers} } : (@BRANCHES, $self->office, $self->office));
	my $owns = $self->{owns}{$node};
	my $shop = $owns && rand() < 0.8 ? pick(@$owns) : pick(shop(), 7 .. 9);
	my ($action, $table) =
	  (pick(qw(insert insert insert update update delete count move)), $self->table);
	return "write $node count stock $shop" if $action eq 'count';
	return "write office move ${\ pick(qw(sale visit card)) } $shop ${\ shop() }"
	  if $action eq 'move' && !$self->{writers};
	$action = 'update' if $action eq 'move';
	$action = 'insert' if "$action $table" eq 'update remark';
	return "write $node $action $table $shop";
}

sub writes
{
	my ($self) = @_;
	return (map { $self->one_write } 0 .. 3 + rand 8), $self->labeled_writes;
}

# Returns writes of only these nodes.
sub writes_at
{
	my ($self, @nodes) = @_;
	local $self->{writers} = \@nodes;
	return $self->writes;
}

sub flood
{
	my ($self) = @_;
	my $node = pick(branch(), $self->office);
	my $own = $FIRST_VALUE{$node};
	return "write $node flood visit " . ($own ? "$own $own" : pick(7 .. 9) . ' ' . shop());
}

sub migration
{
	my ($self) = @_;
	my $kind = pick(sort keys %Chains::Schema::MIGRATIONS);
	my %table = (
		truncate => pick(qw(visit customer), @{ $self->{added} }),
		widen_shop => pick(qw(visit card stock)),
		backfill => pick(qw(sale visit card wage)),
		add_table => 'added' . $self->{tables}++,
		add_view => 'receipt',
		map { $_ . '_partition' => 'visit' } qw(add attach detach drop));
	my $table = $table{$kind} // $self->table;
	push @{ $self->{added} }, $table if $kind eq 'add_table';
	return "migrate ${\ $self->office } $kind $table";
}

sub more_access
{
	my ($self) = @_;
	my $table = pick(qw(visit stock wage wage customer remark));
	my $access = $Chains::Schema::ACCESS{$table}[ ++$self->{level}{$table} ] // return;
	return "access ${\ $self->office } $table $access";
}

# Nobody ever gets the last value.
sub more_values
{
	my ($self) = @_;
	my ($branch, $value) = (branch(), pick(7 .. 11));
	my $owns = $self->{owns}{$branch};
	push @$owns, $value if !grep { $_ == $value } @$owns;
	return "values ${\ $self->office } $branch @$owns";
}

sub change { my ($self) = @_; return pick(\&migration, \&more_access, \&more_values)->($self) }

sub outage
{
	my ($self) = @_;
	return pick('cut ' . branch(), 'cut ' . branch() . ' ' . $self->office, 'close ' . branch());
}

sub restore
{
	my ($self) = @_;
	my $branch = branch();
	my @unsent = (pick("cut $branch", 'sync'), $self->writes);
	return "dump $branch", $self->writes, @unsent, "load $branch" if rand() < 0.3;
	return @unsent, "rebuild $branch" if rand() < 0.2;
	return "backup $branch", $self->writes, $self->change, @unsent, pick('age', 'part', 'sync'),
	  "restore $branch";
}

# The office makes only such writes as a branch can bring back.  With a second office, which has the
# migrations, it cannot be restored from a dump.
sub lost_office
{
	my ($self, @way) = @_;
	my $is_alone = @{ $self->{offices} } == 1;
	my $sales = sub {
		return $self->writes_at(@BRANCHES), $self->moves_between_branches, map {
			'write office '
			  . pick('insert sale', 'delete sale', 'update visit', 'count stock') . " $_"
		} 7 .. 9;
	};
	return 'save_office ' . ($is_alone ? pick(qw(backup dump)) : 'backup'), $sales->(),
	  $is_alone && !@way ? $self->change : 'part', $sales->(), pick('sync', $self->outage),
	  $sales->(),
	  'restore_office', $self->writes_at(@BRANCHES), @way ? @way : ('repeat', 'reinitialize');
}

# The office does all that an office does.  A second one would have its writes, and leave
# little to recover.
sub busy_office
{
	my ($self) = @_;
	return @{ $self->{offices} } == 1 && !$self->{has_labels}
	  ? $self->working_office
	  : $self->lost_office($self->recovery_from('leeds'));
}

sub recovery_from
{
	my ($self, $name) = @_;
	return $self->{has_labels} && @{ $self->{offices} } > 1 ? "link_to_office $name" : (),
	  "recover_from $name";
}

# A history with labels begins its recoveries with a lost office.
sub lost_labels
{
	my ($self) = @_;
	return $self->lost_office(pick(0, 1) ? $self->recovery_from('leeds') : ());
}

# A value, or the right to write a table, is taken away while the branches are cut off.
sub less_access
{
	my ($self) = @_;
	my ($branch, $office) = (branch(), $self->office);
	my $value = pick(10, 11);
	my @steps = (
		'sync',    # the next step may take a value away too
		"values $office $branch $FIRST_VALUE{$branch} $value",
		"access $office customer all all deletes",
		'sync',
		(map { "cut $_" } @BRANCHES),
		$self->writes,
		"write $branch insert sale $value",
		"write $branch count stock $value",
		"write ${\ branch() } ${\ pick(qw(insert update)) } customer 7");
	$self->{owns}{$branch} = [ $FIRST_VALUE{$branch} ];
	$self->{level}{customer} = 0;
	return @steps, "values $office $branch $FIRST_VALUE{$branch}",
	  "access $office customer all none", $self->writes, 'reinitialize';
}

sub failover
{
	my ($self) = @_;
	return 'mend', 'standby', $self->writes, 'lag', $self->writes_at(@BRANCHES), 'failover';
}

sub conversion
{
	my ($self) = @_;
	return if $self->{owns}{hull};
	$self->{owns}{hull} = [10];
	return 'open_full hull 10', $self->writes_at('hull', @BRANCHES), 'hold hull',
	  $self->writes_at('hull'), 'convert hull';
}

sub comparison { return 'spoil ' . branch() }

# Returns steps that reshape a table while a branch has unsent writes to it.
sub behind
{
	my ($self, $table, @steps) = @_;
	my $branch = branch();
	my @unsent = map { "write $branch $_ $table $FIRST_VALUE{$branch}" } qw(insert insert update);
	return 'sync', "cut $branch", @unsent, @steps, @unsent, pick('mend', 'age');
}

# Returns a new name for a table, and the step that creates it.
sub new_table
{
	my ($self, @closed) = @_;
	my $table = 'added' . $self->{tables}++;
	return $table, join ' ', 'migrate', $self->office, 'add_table', $table, @closed;
}

sub rename_split
{
	my ($self) = @_;
	my $table = pick(qw(visit card wage), @{ $self->{added} });
	return $self->behind($table, "rename_split ${\ $self->office } $table");
}

sub partitioning
{
	my ($self) = @_;
	my ($table, $create) = $self->new_table;
	my $when = pick(qw(before after later));
	my @steps = $self->behind($table, "partition ${\ $self->office } $table $when");
	push @{ $self->{added} }, $table;

	# a branch that passes the moment without access may refuse a write
	return $create, @steps, $when eq 'later' ? 'sync' : ();
}

sub attaching
{
	my ($self) = @_;
	my ($table, $office) = ('spare' . $self->{tables}++, $self->office);
	return "add_spare $office $table " . pick(qw(none own all)), 'sync',
	  $self->behind('visit', "attach $office $table");
}

sub detaching
{
	my ($self) = @_;
	return $self->behind('visit',
		"migrate ${\ $self->office } ${\ pick(qw(detach drop)) }_partition visit");
}

sub dropping
{
	my ($self) = @_;
	my ($table, $create) = $self->new_table;
	return $create, $self->behind($table, "drop ${\ $self->office } $table"), "find_dropped $table";
}

# A table is written at the offices for a while, and only then opened.
sub late_access
{
	my ($self) = @_;
	my ($table, $create) = $self->new_table('closed');
	my @writes =
	  map { "write ${\ $self->office } $_ $table ${\ shop() }" } qw(insert update delete);
	push @{ $self->{added} }, $table;
	return $self->outage, $create, @writes, $self->writes,
	  "access ${\ $self->office } $table ${\ pick('own', 'all') } own";
}

# A weight, and a function that returns steps.
my @EPISODES = (
	[ 4, \&outage ],
	[ 2, sub { 'mend' } ],
	[ 2, sub { 'sync' } ],
	[ 2, sub { 'crash ' . pick(branch(), $_[0]->office) } ],
	[ 1, sub { 'part' } ],
	[ 1, sub { 'break ' . branch() . ' ' . int rand 3000 } ],
	[ 2, sub { $_[0]->outage, $_[0]->writes, $_[0]->change, $_[0]->writes, 'age', 'mend' } ],
	[ 2, \&flood ],
	[ 6, \&migration ],
	[ 3, \&more_access ],
	[ 2, \&more_values ],
	[ 2, \&restore ],
	map { [ 2, $_ ] } \&rename_split,
	\&partitioning,
	\&attaching,
	\&detaching,
	\&dropping,
	\&late_access);
my @RECOVERIES = (\&lost_office, \&less_access, \&failover, \&conversion, \&comparison);

# Returns the steps of so many episodes, of which every fourth is a recovery.  A history with an
# even seed has two offices.  With $restores, it has one, which is restored in every second episode.
# With $labels, it also has the tables of Chains::Labels.
sub steps
{
	my ($seed, $length, $restores, $labels) = @_;
	srand $seed;
	my $self = bless {
		offices => [ 'office', $seed % 2 || $restores ? () : 'depot' ],
		owns => { map { $_ => [ $FIRST_VALUE{$_} ] } @BRANCHES },
		added => [],
		has_labels => $labels
	  },
	  __PACKAGE__;
	my @episodes = map { ($_->[1]) x $_->[0] } @EPISODES;
	push @episodes, (\&Chains::LabelPlan::late_children) x 15 if $labels;
	my @recoveries =
	  map { $restores ? \&busy_office : shuffle(@RECOVERIES, \&busy_office) } 1 .. $length;
	unshift @recoveries, \&lost_labels if $labels;
	my $period = $restores ? 2 : 4;
	return "found @{ $self->{offices} }", $labels ? 'add_labels' : (),
	  (map { $self->writes } 1 .. 3),
	  join(' ', 'open', %FIRST_VALUE{@BRANCHES}), (map { $self->writes } 1 .. 3),
	  map { (($_ % $period ? pick(@episodes) : shift @recoveries)->($self), $self->writes) }
	  1 .. $length;
}

1;
