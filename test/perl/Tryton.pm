# A chain of Branches.pm whose office runs Tryton, an ERP, as Debian ships it.  It has the modules
# for sales, stock and accounts, and one company, whose id is 1.
#
#   my $chain = Tryton->new;
#   $chain->set_terms;
#   $chain->open_branch(leeds => 1);
#   $chain->work(office => qw(admin add_product tea));
#   $chain->work(leeds => qw(admin sell tea));
#
# test/apps/tryton/work.py has the actions.  Installing Tryton takes about two minutes.
package Tryton;

use strict;
use warnings;
use parent 'Branches';
use Cwd qw(abs_path);
use File::Basename qw(dirname);
use IPC::Run ();
use PostgreSQL::Test::Utils ();
use Test::More ();

my $PYTHON = '/usr/bin/python3';
my $WORK = abs_path(dirname(__FILE__) . '/../apps/tryton/work.py');
my $PASSWORD = 'not-a-secret';

# Sessions, caches and the queue belong to one server.
our @LOCAL = qw(ir_cache ir_queue ir_session ir_session_wizard res_user_login_attempt);

# What a sale writes: the tables that have a column "company" which is NOT NULL, and the others.
our @SPLIT = qw(account_invoice account_invoice_line account_move account_move_reconciliation
  sale_sale stock_move stock_shipment_out);
our @SHARED = qw(account_invoice-account_move_line account_invoice_line-stock_move
  account_journal_period account_move_line ir_sequence_strict party_address party_party
  party_party_account party_party_lang party_party_location party_party_payment_term sale_line);

sub new
{
	my ($class) = @_;
	my $modules = 'proteus, psycopg2, trytond.modules.sale, trytond.modules.party_relationship,'
	  . 'trytond.modules.account_credit_limit';
	Test::More::plan(skip_all => 'there is no Tryton (see tools/setup.sh)')
	  if system("$PYTHON -B -c 'import $modules' 2>/dev/null") != 0;
	return $class->SUPER::new;
}

# The office has Tryton before it has the extension.
sub add
{
	my ($self, $name) = @_;
	my $node = $self->SUPER::add($name);
	return $node if $name ne 'office';
	$self->install(qw(sale --activate-dependencies --email admin@example.org));
	$self->work(office => qw(admin found));
	return $node;
}

# Runs a program of Tryton on a node, as the owner.  Returns its output, and dies if it fails.
sub run
{
	my ($self, $name, @command) = @_;
	my $file = $self->{_password_file} //= PostgreSQL::Test::Utils::tempdir() . '/password';
	PostgreSQL::Test::Utils::append_to_file($file, "$PASSWORD\n") if !-e $file;
	local %ENV = (
		%ENV,
		PGHOST => $self->{$name}->host,
		PGPORT => $self->{$name}->port,
		PGUSER => $Converge::owner,
		DB_NAME => 'shop',
		TRYTOND_DATABASE_URI => 'postgresql://',
		TRYTONPASSFILE => $file,
		TRYTON_PASSWORD => $PASSWORD);
	my ($out, $error);
	IPC::Run::run([ $PYTHON, '-B', @command ], '<', \undef, '>', \$out, '2>', \$error)
	  or die "@command has failed on $name: $error\n";
	return $out =~ s/\n\z//r;
}

# Runs Tryton's migration tool at the office.
sub migrate
{
	my ($self, @arguments) = @_;
	return $self->run(office => qw(/usr/bin/trytond-admin -c /dev/null -d shop), @arguments);
}

# Activates a module.
sub install
{
	my ($self, @arguments) = @_;
	return $self->migrate('-u', @arguments);
}

# Logs in as a user, and does something.  Is given the node, the login, the action and its words.
sub work
{
	my ($self, $name, @words) = @_;
	return $self->run($name, $WORK, @words);
}

# Lets shops write what a sale writes, and read all other tables.
sub set_terms
{
	my ($self) = @_;
	$self->node('office')->as_owner->sql(
		join ';',
		(map { "SELECT converge.make_local('$_')" } @LOCAL),
		(map { "SELECT converge.set_branch_access('$_', 'own', 'own', by => 'company')" } @SPLIT),
		map { qq{SELECT converge.set_branch_access('"$_"', 'all', 'all')} } @SHARED);
	return $self->open_new_tables;
}

sub open_new_tables
{
	my ($self) = @_;
	return $self->node('office')->as_owner->sql(
		q{SELECT converge.set_branch_access("table", read => 'all')
		FROM converge.branch_tables WHERE NOT is_set});
}

1;
