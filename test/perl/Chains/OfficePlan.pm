# The episode of Chains::Plan in which the only office works after its backup, is lost, and comes
# back.  Its own steps are in WorkingOffice.pm.
package Chains::OfficePlan;

use strict;
use warnings;
use List::Util qw(shuffle);

my @SHOPS = qw(bath leeds york);
my @PHASES = qw(called commands waiting merged handed_in others_merged);

sub pick { my (@choices) = @_; return $choices[ rand @choices ] }
sub maybe { my ($chance, @steps) = @_; return rand() < $chance ? @steps : () }

# Returns a write of the office's application.  Mostly it concerns a shop, and else head office.
sub office_write
{
	my ($shop, $to) = map { pick(7 .. 9, 7 .. 9, 12) } 1, 2;
	return 'write office '
	  . pick(
		(map { "$_ $shop" } 'insert product', 'update product', 'count stock'),
		(map { pick(qw(insert update delete)) . " $_ $shop" } qw(price sale card customer wage)),
		(map { "move $_ $shop $to" } qw(sale sale sale visit card)),
		("archive sale $shop") x 2);
}

sub shop_write
{
	my ($self) = @_;
	my $name = pick(@SHOPS);
	my $table = pick(qw(sale sale visit card customer));
	my $write = pick(
		'count stock', 'insert sale',
		('pay ' . pick(@{ $self->{have_status} }, 'sale')) x 2,
		map { "$_ $table" } qw(insert insert update update update delete));
	return "write $name $write " . pick(@{ $self->{owns}{$name} });
}

sub office_writes
{
	return map { office_write() } 0 .. 3 + rand 5;
}

sub shop_writes
{
	my ($self) = @_;
	return map { $self->shop_write } 0 .. 3 + rand 5;
}
sub work { my ($self) = @_; return shuffle(office_writes(), $self->shop_writes) }

# Gives each shop and head office something to move, and leaves something in each table.
sub stock_up
{
	return map {
		my $shop = $_;
		map { "write office insert $_ $shop" } qw(sale sale visit card price customer)
	} 7 .. 9, 12;
}

sub require_status
{
	my ($self) = @_;
	my %has = map { $_ => 1 } @{ $self->{have_status} };
	my $table = pick(grep { !$has{$_} } qw(sale sale sale sale visit wage product customer));
	return if !$table;
	push @{ $self->{have_status} }, $table;
	return "migrate office require_status $table";
}

# Returns the step that writes a confidential row, and those that delete it and open its table.
sub opening
{
	my ($self) = @_;
	my $table = pick(qw(wage remark));
	return if $self->{level}{$table};
	$self->{level}{$table} = 1;
	return "confide $table", 'retract', "access office $table $Chains::Schema::ACCESS{$table}[1]";
}

# Returns the work that the office will lose.  The shops lose touch with it one after the other, and
# the last of them has all of its migrations and terms.
sub lost_work
{
	my ($self, @linked) = @_;
	my $last = pop @linked;
	my @events = shuffle(
		sub { $self->require_status },
		sub { $self->change },
		map {
			my $name = $_;
			maybe(0.5, sub { "miss $name" })
		} @linked);
	return (map { ($self->work, $_->()) } @events), $self->work, "miss @linked $last",
	  maybe(0.5, office_writes());
}

# Returns the steps from the loss of the office on.  The last of the shops is named first, if any
# is, and the first may stay closed until the office is back at work.
sub recovery
{
	my ($self, @shops) = @_;
	my @late = maybe(0.5, shift @shops);
	my @open = grep { !@late || $_ ne $late[0] } @SHOPS;
	my @named = maybe(0.8, $shops[-1], map { maybe(0.4, $_) } grep { $_ ne $shops[-1] } @open);
	my @crashes = map { maybe(0.25, "crash_at $_ " . pick('office', pick(@open))) } @PHASES;
	return 'lose_office', (map { "close $_" } @late), "call_in @open", $self->shop_writes,
	  maybe(0.3, office_writes()), @crashes,
	  maybe(0.3, "break ${\ pick(@open) } ${\ int rand 20_000 }"),
	  @named ? (maybe(0.25, 'repeat migrations'), "recover @named") : ('repeat', 'order'),
	  $self->shop_writes, "await @open",
	  (map { ($self->work, maybe(@named ? 0.3 : 0, "recover $_"), "call_in $_", "await $_") }
		  @late),
	  'audit';
}

# A shop may be away since before the backup, and the same backup may be needed twice.
sub working_office
{
	my ($self) = @_;
	my @shops = shuffle(@SHOPS);
	my ($confide, @opening) = rand() < 0.4 ? $self->opening : ();
	my @away = maybe(0.3, $shops[0]);
	my @steps = (
		'mend', stock_up(),
		$confide // (), 'sync',
		(map { "miss $_" } @away), $self->work,
		'save_office ' . pick(qw(backup dump)), @opening,
		$self->lost_work(@shops[ @away .. $#shops ]), $self->recovery(@shops));
	push @steps, $self->work, "miss @SHOPS", $self->recovery(shuffle(@SHOPS)) if rand() < 0.25;
	return @steps, 'discard_backup';
}

1;
