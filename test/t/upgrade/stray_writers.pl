# ALTER EXTENSION UPDATE mends the losses in which 0.9.0 has stored stray bytes as the writer.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

my $built = Converge::built_release('0.9.0');
my $server = Converge::new_server('server', cluster => { install_path => Release::copy($built) });
$server->start;
my $node = Converge::Node->new('former', $server, 'postgres');

# The stored bytes, the time of the lost write, the result, and the name of the check.
my @cases = (
	[ 'ff80', 5, 'n1', 'the write in the clock names its node' ],
	[ '6e00', 7, 'n2', 'a name with a zero byte becomes the only node that wrote so late' ],
	[ '6ee2', 3, 'null', 'a writer that cannot be told becomes null' ],
	[ '6e33', 5, 'n3', 'a readable name stays' ],
	[ 'c3a978', 5, '\303\251x', 'a real name that is not ASCII stays' ]);
my $values = join ', ', map { "('$_->[0]', $_->[1])" } @cases;
$node->sql(<<"SQL");
CREATE EXTENSION pg_converge;
CREATE CAST (bytea AS text) WITHOUT FUNCTION;
INSERT INTO converge.loss_log (at, written_at, stamp_here, relid, numbered_relid, acknowledged,
		was_here, was_raised, kind, column_name, lost_by, clock)
	SELECT now(), timestamptz '2000-01-01 00:00+00' + stamp * interval '1 us', 0, 0, 0, false,
		false, false, 'overwritten', 'body', decode(bytes, 'hex')::text,
		converge.vclock_from_jsonb('{"n1": 5, "n2": 9, "\\u00e9x": 1}')
	FROM (VALUES $values) v (bytes, stamp);
DROP CAST (bytea AS text);
SQL
Release::install($node);
my @names = split /\n/, $node->sql(<<'SQL');
ALTER EXTENSION pg_converge UPDATE;
SELECT coalesce(encode(convert_to(lost_by, 'UTF8'), 'escape'), 'null')
	FROM converge.losses ORDER BY id;
SQL
is(shift @names, $_->[2], $_->[3]) for @cases;

done_testing();
