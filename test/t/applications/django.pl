# A Django project on two nodes: migrations while it writes on both.  Those of
# django.contrib.auth insert rows, so they are run on one node.
use strict;
use warnings;
use Application;
use Cwd qw(abs_path);
use File::Basename;
use Test::More;

my ($python) =
  grep { system("$_ -c 'import django, psycopg2' 2>/dev/null") == 0 } '/usr/bin/python3', 'python3';
plan skip_all => 'there is no Django (python3-django, python3-psycopg2)' unless $python;
$ENV{PYTHONDONTWRITEBYTECODE} = 1;

sub lone_step
{
	my ($n, $sql) = @_;
	my $previous = $n == 3 ? '0002_customers' : 'step' . ($n - 1);
	return "shop/migrations/step$n.py", <<"END";
from django.db import migrations


class Migration(migrations.Migration):
    atomic = False
    dependencies = [("shop", "$previous")]
    operations = [migrations.RunSQL("$sql")]
END
}

Application::test(
	dir => abs_path(dirname(__FILE__) . '/../../apps/django'),
	first => [ $python, 'manage.py', 'migrate', 'shop', '0001_initial' ],
	migrate => [ $python, 'manage.py', 'migrate', 'shop' ],
	once => [ $python, 'manage.py', 'migrate' ],
	work => [ $python, 'work.py' ],
	migrations => [ '0001_initial', '0002_customers' ],
	noted => ['django_migrations'],
	filled => [ 'django_content_type', 'auth_permission' ],
	lone_step => \&lone_step);
