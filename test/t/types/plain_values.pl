# One rule for columns of types that merge, through every way in: what is
# assigned is set, as in a column of a plain type, unless it goes back to the
# column's own value; then it is merged.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], exclude => 'all', proxied => 1);
my ($a, $b) = $g->nodes;
$g->all('SELECT 1');
my $path = 'SET search_path = public, converge; ';

# first: what the column has; new: what it gets, which the type can go to; plain:
# its plain type; read: what it reads as, of the column v; change: an update, and what the new value
# reads as after it; both: what first reads as after "change" elsewhere and "other" here.
my @types = (
	{
		type => 'gcounter',
		first => 5,
		new => 9,
		plain => 'bigint',
		change => '%s + 1',
		changed => 10,
		other => '%s + 20',
		both => 26
	},
	{
		type => 'pncounter',
		first => 50,
		new => 9,
		plain => 'bigint',
		change => '%s + 1',
		changed => 10,
		other => '%s - 20',
		both => 31
	},
	{
		type => 'bcounter',
		first => 50,
		new => 9,
		plain => 'bigint',
		change => '%s + 1',
		changed => 10,
		other => '%s + 20',
		both => 71
	},
	{
		type => 'maxreg',
		first => 5,
		new => 9,
		plain => 'numeric',
		change => 'set(%s, 10)',
		changed => 10,
		other => 'set(%s, 7)',
		both => 10
	},
	{
		type => 'minreg',
		first => 9,
		new => 5,
		plain => 'numeric',
		change => 'set(%s, 1)',
		changed => 1,
		other => 'set(%s, 7)',
		both => 1
	},
	{
		type => 'lwwreg',
		first => '"x"',
		new => '{"y": 1}',
		plain => 'jsonb',
		change => q{set(%s, '"z"')},
		changed => '"z"',
		other => '%s',
		both => '"z"'
	},
	{
		type => 'mvreg',
		first => '"x"',
		new => '{"y": 1}',
		plain => 'jsonb',
		change => q{set(%s, '"z"')},
		changed => '"z"',
		other => '%s',
		both => '"z"'
	},
	{
		type => 'ewflag',
		first => 'true',
		new => 'false',
		plain => 'boolean',
		change => 'enable(%s)',
		changed => 'true',
		other => '%s',
		both => 'true'
	},
	{
		type => 'dwflag',
		first => 'true',
		new => 'false',
		plain => 'boolean',
		change => 'enable(%s)',
		changed => 'true',
		other => 'disable(%s)',
		both => 'false'
	},
	{
		type => 'gset',
		first => '{x}',
		new => '{x,y}',
		plain => 'text[]',
		change => q{%s + 'z'::text},
		changed => '{x,y,z}',
		other => q{%s + 'o'::text},
		both => '{o,x,z}'
	},
	{
		type => 'twopset',
		first => '{x,y}',
		new => '{v,y}',
		plain => 'text[]',
		change => q{%s + 'z'::text},
		changed => '{v,y,z}',
		other => q{%s - 'x'::text},
		both => '{y,z}'
	},
	{
		type => 'orset',
		first => '{x,y}',
		new => '{v,y}',
		plain => 'text[]',
		change => q{%s + 'z'::text},
		changed => '{v,y,z}',
		other => q{%s - 'x'::text},
		both => '{y,z}'
	},
	{
		type => 'rwset',
		first => '{x,y}',
		new => '{v,y}',
		plain => 'text[]',
		change => q{%s + 'z'::text},
		changed => '{v,y,z}',
		other => q{%s - 'x'::text},
		both => '{y,z}'
	},
	{
		type => 'ormap',
		first => '{"x": 1}',
		new => '{"y": {"v": 2}}',
		plain => 'jsonb',
		change => q{set_path(%s, '{z}', '3')},
		changed => '{"y": {"v": 2}, "z": 3}',
		other => q{%s - 'x'::text},
		both => '{"z": 3}'
	},
	{
		type => 'cart',
		first => '{"x": 1, "y": 5}',
		new => '{"y": 2}',
		plain => 'jsonb',
		change => q{add(%s, 'z', 3)},
		changed => '{"y": 2, "z": 3}',
		other => q{remove(%s, 'x')},
		both => '{"y": 5, "z": 3}'
	},
	{
		type => 'document',
		first => 'old text',
		new => 'new',
		plain => 'text',
		change => q{insert(%s, 1, '* ')},
		changed => '* new',
		other => q{delete(%s, 1, 4)},
		both => '* text'
	},);

# Ways in: each to a row of its own, which has $first.  Row -1 has $new since before, row -2
# is younger and began as a copy of it.
sub ways
{
	my ($t) = @_;
	my ($type, $new, $plain) = ($t->{type}, "'$t->{new}'", "'$t->{new}'::$t->{plain}");
	my $table = "t_$type";
	my $changed = sprintf $t->{change}, "$plain\::$type";
	my @ways = (
		[ 'a literal', "UPDATE $table SET v = $new WHERE id = %d" ],
		[ 'a plain value', "UPDATE $table SET v = $plain WHERE id = %d" ],
		[
			'a parameter',
			"PREPARE p AS UPDATE $table SET v = \$1 WHERE id = %d; EXECUTE p($new); DEALLOCATE p"
		],
		[
			'a plain parameter',
			"PREPARE p($t->{plain}) AS UPDATE $table SET v = \$1 WHERE id = %d; "
			  . "EXECUTE p($new); DEALLOCATE p"
		],
		[
			'an upsert, repeated',
			join(
				'',
				(       "INSERT INTO $table VALUES (%d, $new) "
					  . "ON CONFLICT (id) DO UPDATE SET v = excluded.v; ") x 3)
		],
		[
			'an upsert of a row',
			"INSERT INTO $table SELECT %d, v FROM $table WHERE id = -1 "
			  . "ON CONFLICT (id) DO UPDATE SET v = excluded.v"
		],
		[
			'MERGE',
			"MERGE INTO $table USING (SELECT * FROM $table WHERE id = -1) s ON $table.id = %d "
			  . "WHEN MATCHED THEN UPDATE SET v = s.v"
		],
		[
			'an older row',
			"UPDATE $table t SET v = s.v FROM $table s WHERE t.id = %d AND s.id = -1"
		],
		[
			'a younger row',
			"UPDATE $table t SET v = s.v FROM $table s WHERE t.id = %d AND s.id = -2"
		],
		[
			'a subquery',
			"UPDATE $table SET v = (SELECT v FROM $table WHERE id = -1) WHERE id = %d"
		],
		[
			'a subquery with two columns',
			"UPDATE $table t SET (id, v) = (SELECT t.id, s.v FROM $table s WHERE s.id = -1) "
			  . "WHERE id = %d"
		],
		[
			'a table that is not replicated',
			"UPDATE $table t SET v = s.v FROM plain_$type s WHERE t.id = %d"
		],
		[ 'a default', "UPDATE $table SET v = DEFAULT WHERE id = %d" ],
		[ 'a value computed', "UPDATE $table SET v = $changed WHERE id = %d", $t->{changed} ],
		[
			'a value with a trigger',
			"CREATE TRIGGER change BEFORE UPDATE ON $table FOR EACH ROW "
			  . "EXECUTE FUNCTION change_$type(); "
			  . "UPDATE $table SET v = $new WHERE id = %d; DROP TRIGGER change ON $table",
			$t->{changed}
		],
		[ 'a literal that is older than the row', "EXECUTE old_$type(%d)" ],);

	# what does not tell where it is from (a register, an empty value) may be the column's own
	push @ways,
	  [
		'a variable',
		"DO \$\$ DECLARE x converge.$type; BEGIN SELECT v INTO x FROM $table WHERE id = -1; "
		  . "UPDATE $table SET v = x WHERE id = %d; END \$\$"
	  ]
	  if $type !~ /^(lwwreg|twopset|ewflag|dwflag)$/;
	return @ways;
}

# What a column reads as, as text.
sub reading { return "(v::$_[0]{plain})::text" }

my @tables = map { "t_$_->{type}" } @types;
$g->all(
	join '',
	map {
			"CREATE TABLE t_$_->{type} (id int PRIMARY KEY, "
		  . "v converge.$_->{type} DEFAULT '$_->{new}'); "
	} @types);
$g->replicate(@tables);

# --- set --------------------------------------------------------------------------------
my %want;
for my $t (@types)
{
	my ($type, $first) = @$t{qw(type first)};
	my $changed = sprintf $t->{change}, 'new.v';
	my $script = $path . qq{
		CREATE TABLE plain_$type (v converge.$type); INSERT INTO plain_$type VALUES ('$t->{new}');
		CREATE FUNCTION change_$type() RETURNS trigger LANGUAGE plpgsql SET search_path = public,
		converge AS \$\$ BEGIN new.v := $changed; RETURN new; END \$\$;
		PREPARE old_$type(int) AS UPDATE t_$type SET v = '$t->{new}' WHERE id = \$1;
		EXECUTE old_$type(0);
		INSERT INTO t_$type VALUES (-1, '$t->{new}');
		INSERT INTO t_$type SELECT -2, v FROM t_$type; };
	my $id = 0;

	for my $way (ways($t))
	{
		$id++;
		$script .=
		  "INSERT INTO t_$type VALUES ($id, '$first'); " . $way->[1] =~ s/%d/$id/gr . ";\n";
		push @{ $want{$type} }, [ "$id $way->[0]", $way->[2] // $t->{new} ];
	}
	$a->sql($script);
}
$g->converged_ok('everything assigned, on both nodes', @tables);
for my $t (@types)
{
	my @want = @{ $want{ $t->{type} } };
	my @have = split /\n/,
	  $b->sql($path . 'SELECT ' . reading($t) . " FROM t_$t->{type} WHERE id > 0 ORDER BY id");

	is( join("\n", map { "$want[$_][0]: $have[$_]" } 0 .. $#want),
		join("\n", map { "$_->[0]: $_->[1]" } @want),
		"$t->{type}: what is assigned is set");
}

# --- merged: what was read from the row, and changed or not, and is written back -----------
$a->sql($path . "INSERT INTO t_$_->{type} VALUES (100, '$_->{first}'), (101, '$_->{first}')")
  for @types;
$g->converged_ok('values to be read', @tables);
my %read = map {
	$_->{type} =>
	  [ split /\n/, $b->sql("SELECT v FROM t_$_->{type} WHERE id >= 100 ORDER BY id") =~ s/'/''/gr ]
} @types;
$a->sql($path . "UPDATE t_$_->{type} SET v = " . sprintf($_->{change}, 'v') . ' WHERE id >= 100')
  for @types;
$g->converged_ok('the values are changed elsewhere', @tables);
for my $t (@types)
{
	my ($type, $first, $plain) = @$t{qw(type first plain)};
	my ($read, $same) = @{ $read{$type} };

	$b->sql($path
		  . "UPDATE t_$type SET v = "
		  . sprintf($t->{other}, "'$read'::$type")
		  . " WHERE id = 100;"
		  . "UPDATE t_$type SET v = '$same' WHERE id = 101");
}
$g->converged_ok('the values are written back, changed or not', @tables);
for my $t (@types)
{
	my ($type, $first, $plain) = @$t{qw(type first plain)};
	my $changed = sprintf $t->{change}, "'$first'::$plain\::$type";

	is($a->sql($path . 'SELECT ' . reading($t) . " FROM t_$type WHERE id = 100"),
		$t->{both}, "$type: both changes are there");
	is( $a->sql(
				$path
			  . 'SELECT '
			  . reading($t)
			  . " = ($changed)::$plain\::text FROM t_$type WHERE id = 101"),
		't',
		"$type: nothing is taken back");
}

# --- a bounded counter whose row is inserted again where the rights are not -----------------
my $stock = 't_bcounter';
$a->sql("INSERT INTO $stock VALUES (200, 5), (201, 5)");
$g->converged_ok('a row with rights on one node', $stock);
$b->sql("DELETE FROM $stock WHERE id >= 200; INSERT INTO $stock VALUES (200, 3), (201, NULL)");
$g->converged_ok('the row is deleted and inserted on the other node', $stock);
is($a->sql("SELECT string_agg(v::bigint::text, ' ' ORDER BY id) FROM $stock WHERE id >= 200"),
	'3 0', 'a reinserted bounded counter begins anew');
$a->fails_ok(
	$path . "UPDATE $stock SET v = v - 4 WHERE id = 200",
	'23514',
	qr/holds rights to only 3/,
	'what is gone is not sold');
$a->sql($path . "UPDATE $stock SET v = v - 3 WHERE id = 200");
$g->converged_ok('the remaining stock is sold', $stock);
is($b->sql("SELECT v::bigint FROM $stock WHERE id = 200"),
	'0', 'the counter is sold down to its bound');

# --- plain forms that begin like a damaged text form -------------------------------------------
is($a->sql("SELECT '{b,a,b}'::converge.${_}::text[]"),
	'{a,b}', "$_: an array may repeat an element")
  for qw(gset twopset orset rwset);
my $long = '1' x 70;
is($a->sql("SELECT '$_->[1]'::converge.$_->[0]::jsonb"),
	$_->[1], "$_->[0]: a number may be longer than a replica id")
  for [ lwwreg => $long ], [ ormap => qq({"k": $long}) ];

# --- an element that no value has room for is refused, and not left out -------------------------
my $huge = q{repeat('b', 64 * 1024 * 1024 + 1)};
$a->fails_ok(
	"$path SELECT '{}'::$_ + $huge", '54000',
	qr/large/, "$_: adding an element that is too large is refused") for qw(gset orset);
$a->fails_ok("SELECT ('{a n\@1, ' || $huge || ' n\@2}')::converge.orset",
	'54000', qr/./, 'orset: an element that is too large is refused in the text form');

# --- time and memory grow no faster than the job ------------------------------------------------
my $peak = q{SELECT substring(pg_read_file('/proc/self/status')
	FROM 'VmHWM:\s+(\d+)')::int - substring(pg_read_file('/proc/self/status')
	FROM 'RssShmem:\s+(\d+)')::int};
my $map =
  q{(SELECT jsonb_object_agg('k' || i, i) FROM generate_series(1, 100000) i)::converge.ormap};
for my $case (
	[
		'sorting',
		'PERFORM FROM (SELECT (i * 7919 % 20011)::int8::converge.pncounter '
		  . 'FROM generate_series(1, 20000) i ORDER BY 1 OFFSET 0) s'
	],
	[ 'reading a large map', "PERFORM ${map}::text::converge.ormap" ])
{
	my $session = $a->server->background_psql('postgres');
	$session->query_safe("DO \$\$ BEGIN $case->[1]; END \$\$");
	cmp_ok($session->query_safe($peak), '<', 200 * 1024, "$case->[0] takes less than 200 MiB");
	$session->quit;
}
is( $a->sql(
		"$path SELECT m ?& keys, m ?& (keys || 'x'::text), m ?| keys
		FROM (SELECT $map m, array_agg('k' || i) keys FROM generate_series(1, 100000) i) x"
	),
	't|f|t',
	'all keys of a large map are asked for at once');

done_testing();
