# What is deleted stays deleted: a delete ends the row's quarantined duplicates.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)]);
my ($one, $two, $away) = map { $_->as_owner } $g->nodes;
my @tables = qw(member mail pair booking);
$g->all(<<'SQL');
CREATE TABLE member (id int PRIMARY KEY, login text, team text, UNIQUE (login, team));
CREATE TABLE mail (id int PRIMARY KEY, address text,
	folded text GENERATED ALWAYS AS (lower(address)) STORED UNIQUE);
CREATE TABLE pair (n int, name text UNIQUE);
CREATE TABLE booking (id int PRIMARY KEY, days int4range, EXCLUDE USING gist (days WITH &&));
SQL
$g->replicate(@tables) if Converge::by_hand();

sub apart
{
	my ($here, $there) = @_;
	$g->pause;
	$one->sql($here);
	$two->sql($there);
	$g->resume;
	return $g->wait_converged(@tables);
}

sub on_all
{
	my ($query) = @_;
	$g->wait_converged(@tables);
	return join ' ', map { $_->sql($query) } $g->nodes;
}

apart(
	map {
		"INSERT INTO member VALUES ($_, 'ann', 'admins'), (1$_, 'bob', 'admins');
		INSERT INTO mail VALUES ($_, 'a\@b'); INSERT INTO pair VALUES (1, 'x');
		INSERT INTO booking VALUES ($_, int4range($_, 9))"
	} 1,
	2);
$one->sql(q{BEGIN; DELETE FROM member; ROLLBACK; ALTER TABLE mail ADD note text})
  if !Converge::by_hand();
is(on_all('SELECT count(*) FROM converge.quarantined_rows'), '5 5 5', 'five rows wait');
$away->sql(
	q{DELETE FROM member WHERE login = 'ann'; TRUNCATE mail; DELETE FROM pair; DELETE FROM booking;
	UPDATE member SET team = 'users'});
$_->wait_for('SELECT count(*) FROM converge.quarantined_rows', '0') for $g->nodes;
is( on_all(
		'SELECT (SELECT string_agg(DISTINCT login, $$,$$) FROM member), (SELECT count(*) FROM mail),
		(SELECT count(*) FROM pair), (SELECT id FROM booking)'),
	'bob|0|0|2 bob|0|0|2 bob|0|0|2',
	'a delete ends duplicates, but neither does an update, nor is an overlap a duplicate');
my $kinds = q{SELECT string_agg("table" || ' ' || kind, ', ' ORDER BY "table"::text, kind)
	FROM converge.losses};
is( $away->sql($kinds),
	'booking returned, mail duplicate, member duplicate, member returned, pair duplicate',
	'the duplicates are losses, and the returns are on record');
is($one->sql($kinds), 'booking returned, member returned', 'those on every node');
$away->sql(q{SELECT converge.restore('member', '{"id": 2}')});
is(on_all(q{SELECT id FROM member WHERE login = 'ann'}), '2 2 2', 'restore() brings one back');

done_testing();
