# The servers "office", "leeds" and "york", for the steps of docs/operations/chain.md.
package ChainManual;

use strict;
use warnings;
use parent 'Manual';

sub new
{
	my ($class) = @_;
	my $self = $class->SUPER::new;
	$self->add_like_debian($_) for qw(office leeds york);
	return $self;
}

# The blocks of code under a heading, for a shop of this name.
sub steps
{
	my ($heading, $shop) = @_;
	return map { s/leeds/$shop/gr } Manual::blocks('docs/operations/chain.md', $heading);
}

sub type
{
	my ($self, $name, $commands) = @_;
	local @ENV{qw(PGHOST PGPORT)} = ($self->{$name}->host, $self->{$name}->port);
	return $self->shell($name, $commands);
}

sub configure
{
	my ($self, $name, $lines) = @_;
	return $self->{$name}->append_conf('postgresql.conf',
		$self->fill_in($lines =~ s/'\*'/'127.0.0.1'/r) . "converge.max_retry_interval = '1s'");
}

# Sets up the office, whose database has these tables.
sub open_office
{
	my ($self, $tables) = @_;
	($self->{_settings}, my $hba, my $commands) = steps('The office');
	$self->type(office => 'createuser app; createdb -O app shop');
	$self->node('office')->sql("SET ROLE app; $tables");
	$self->configure(office => $self->{_settings});
	$self->{office}->append_conf('pg_hba.conf', $hba);
	$self->restart('office');
	return $self->type(office => $commands);
}

# Admits a shop with this item and these commands, and sets it up.
sub open_shop
{
	my ($self, $name, $item, $admit) = @_;
	my ($own, $create) = steps('The shop', $name);
	chomp $item;
	$self->{_settings} =~ s/^(converge.peers = .*)'/$1, $item'/m;
	$self->configure(office => $self->{_settings});
	$self->{office}->append_conf('pg_hba.conf', (steps('Admitting a shop', $name))[1]);
	$self->type(office => $admit);
	$self->configure($name => $own);
	$self->restart($name);
	return $self->type($name => $create);
}

1;
