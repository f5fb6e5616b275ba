# An application with SQLAlchemy on two nodes: migrations of Alembic while it writes on both, and
# a third node that joins in the middle of them.
use strict;
use warnings;
use Application;
use Cwd qw(abs_path);
use File::Basename;
use Test::More;

my ($python) =
  grep { system("$_ -c 'import alembic.config, psycopg2' 2>/dev/null") == 0 } '/usr/bin/python3',
  'python3';
plan skip_all => 'there is no Alembic (python3-alembic, python3-psycopg2)' unless $python;
$ENV{PYTHONDONTWRITEBYTECODE} = 1;

sub lone_step
{
	my ($n, $sql) = @_;
	my $previous = $n == 3 ? '2_customers' : $n - 1;
	return "versions/$n.py", <<"END";
from alembic import op

revision = "$n"
down_revision = "$previous"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        op.execute("$sql")
END
}

my @alembic = ($python, '-m', 'alembic.config');
Application::test(
	dir => abs_path(dirname(__FILE__) . '/../../apps/alembic'),
	first => [ @alembic, 'upgrade', '1_items' ],
	migrate => [ @alembic, 'upgrade', 'head' ],
	once => [ @alembic, 'upgrade', 'head' ],
	work => [ $python, 'work.py' ],
	migrations => [ '1_items', '2_customers' ],
	noted => ['alembic_version'],
	joins => 1,
	lone_step => \&lone_step);
