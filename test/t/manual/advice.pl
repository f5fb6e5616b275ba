# What the manual, the changelog and notices tell people to type does what they say.
use strict;
use warnings;
use Converge;
use File::Basename qw(dirname);
use PostgreSQL::Test::Utils qw(slurp_file);
use Test::More;

plan skip_all => 'does not apply: manually configured nodes do not replicate DDL'
  if Converge::by_hand();
my $docs = dirname(__FILE__) . '/../../../docs';
my $g = Converge->new_group(names => [qw(a b)]);
my ($one, $two) = map { $_->as_owner } $g->nodes;

for my $page (qw(operations/backup operations/chain operations/networks reference/limits))
{
	my ($query, $answer) =
	  slurp_file("$docs/$page.md") =~ /until `(.*?sync_verdict.*?)` \w+ `(\w+)`/;
	is($one->sql($query), $answer, "$page.md says how to wait for all nodes");
}

my ($recipe, $always, $poll) =
  slurp_file("$docs/applications/ids.md") =~
  /(CREATE TABLE new_messages.*?)^(ALTER.*?)\n\n(.*?)```/ms;
$g->migrate(
	'CREATE TABLE messages (id int PRIMARY KEY, body text);
	CREATE TABLE search (id int PRIMARY KEY, words tsvector)');
$g->migrate($recipe);
like(
	($_->try($always))[2],
	qr/HINT: +If it writes only to local tables, leave it/,
	'the warning agrees with the recipe for polling') for $one, $two;
$two->sql(q{INSERT INTO messages VALUES (1, 'hello')});
$g->sync;
is($one->sql("$poll SELECT id FROM search"), 1, 'which finds the rows of other nodes');

like(
	($g->node('a')->try('CREATE PUBLICATION feed FOR TABLE search'))[2],
	qr/its own publications/,
	'a publication says why it stays local');

# Adding an element again changes the history of a set, and not its value.
$g->migrate(<<'SQL');
CREATE TABLE post (id int PRIMARY KEY, tags converge.orset); INSERT INTO post VALUES (1, '{x}');
CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN RETURN CASE WHEN NEW *<> OLD THEN NEW END; END';
CREATE TRIGGER skip BEFORE UPDATE ON post FOR EACH ROW EXECUTE FUNCTION skip();
SQL
is( $one->sql(
		q{UPDATE post SET tags = tags RETURNING 'same';
		UPDATE post SET tags = tags + 'x'::text RETURNING 'added'}),
	'added',
	'*<> tells the histories of whole rows apart');

done_testing();
