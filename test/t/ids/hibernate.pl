# Hibernate creates its schema on one node, and takes ids in blocks of 50 on two that are apart.
use strict;
use warnings;
use File::Basename;
use Group;
use PostgreSQL::Test::Utils;
use Test::More;

my @jars = map { "/usr/share/java/$_.jar" }
  qw(hibernate3 postgresql hibernate-commons-annotations dom4j antlr javassist
  commons-collections3 slf4j-api slf4j-nop geronimo-jta-1.2-spec geronimo-jpa_2.0_spec);
plan
  skip_all =>
  'needs default-jdk-headless, libhibernate3-java, libjavassist-java and libpostgresql-jdbc-java'
  if grep { !-e } '/usr/bin/javac',
  @jars;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN', conf => "listen_addresses = '127.0.0.1'\n");
my ($paris, $london) = map { $g->database($_, 'OWNER shop') } qw(paris london);
$g->create('paris', 'ddl => true');
$g->join('london', 'paris', 'ddl => true');

sub save_pets
{
	my ($node, $optimizer, $count) = @_;
	my $url = sprintf 'jdbc:postgresql://127.0.0.1:%d/%s?user=shop', $g->server->port,
	  $node->dbname;
	return system_or_bail(
		'java', '-cp',
		join(':', @jars),
		dirname(__FILE__) . '/Pets.java',
		$url, $optimizer, $count);
}

for my $optimizer (qw(pooled pooled-lo))
{
	save_pets($paris, $optimizer, 0);
	$paris->wait_synced;
	$g->pause;
	save_pets($_, $optimizer, 170) for $g->nodes;
	$g->resume;
	$g->converged_ok($optimizer, 'pet');
	$paris->sql('INSERT INTO pet SELECT (SELECT max(id) FROM pet) + generate_series(1, 2000)');
	$paris->wait_synced;
	save_pets($london, $optimizer, 60);
	is($london->sql('SELECT count(*) FROM pet'), '2400', 'no pet is lost, also after an import');
	is( $london->sql(
			"SELECT increment FROM information_schema.sequences WHERE sequence_name = 'pet_seq'"),
		'50',
		'the sequence keeps its increment of 50');
	$london->wait_synced;
}

done_testing();
