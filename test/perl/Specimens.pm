# Rows with every kind of state and cell that a release can store, and what they must show.
#
#   my $rows = Specimens->new('0.4.0');
#   my $g = $rows->make($built);        # two nodes of that release, after the first round of writes
#   $rows->write_round($g, 2);          # on paused links, by whatever release the nodes run now
#   $rows->merged_ok($g, 2, 'after the upgrade');
#
# The dumps in test/dumps have these rows after the first round.  They are never made again, so
# whatever is added here must be limited to the releases that have no dump yet.
package Specimens;

use strict;
use warnings;
use Converge;
use Dumps qw(dump_of);
use Release;
use Test::More;

my $PATH = 'SET search_path = public, converge;';

# Each table has a twin, whose name ends with "_out" and whose row states are outside of it.
#
#   since      the first release that can have it
#   columns    beside the key "id"
#   strategy   of its columns
#   first      its rows, which node a inserts
#   a, b       what the nodes write concurrently in each round, whose number takes the place of #
#   query      the columns that are checked
#   shows      what those have after each of three rounds
my %TABLES = (
	counters => {
		since => '0.1.0',
		columns => 'gc gcounter, pn pncounter, bc bcounter, hi maxreg, lo minreg',
		first => '(1, 1, 10, bcounter(0) + 10, 5, 5)',
		a => 'gc = gc + 1, pn = pn + 5, bc = bc + 1 - 2, hi = set(hi, #9), lo = set(lo, -#3)',
		b => 'gc = gc + 2, pn = pn - 2, bc = bc + 4, hi = set(hi, #7), lo = set(lo, -#4)',
		query => 'gc::bigint, pn::bigint, bc::bigint, hi::numeric, lo::numeric',
		shows => [ '4|13|13|19|-14', '7|16|16|29|-24', '10|19|19|39|-34' ]
	},
	registers => {
		since => '0.1.0',
		columns => 'lww lwwreg, mv mvreg, ew ewflag, dw dwflag, plain text, other text',
		first => q{(1, '1', '1', false, true, 'p', 'p')},
		a => q{lww = set(lww, '"a#"'), mv = set(mv, '"a#"'), ew = enable(ew), dw = disable(dw),
			plain = 'a#', other = 'a#'},
		b => q{lww = set(lww, '"b#"'), mv = set(mv, '"b#"'), ew = disable(ew), dw = enable(dw),
			plain = 'b#'},
		query => 'lww::jsonb, is_conflicted(mv), ew::boolean, dw::boolean, plain, other',
		shows => [ '"b1"|t|t|f|b1|a1', '"b2"|t|t|f|b2|a2', '"b3"|t|t|f|b3|a3' ]
	},
	sets => {
		since => '0.1.0',
		columns => 'gs gset, tp twopset, o orset, rw rwset',
		first => q{(1, '{x}', '{1,2,3}', '{1,2,3}', '{1,2,3}')},
		a => q{gs = gs + 'a#', tp = tp - '#', o = o - '#', rw = rw - '#'},
		b => q{gs = gs + 'b#', tp = tp + 'b#', o = o + '#', rw = rw + '#'},
		query => 'gs::text[], tp::text[], o::text[], rw::text[]',
		shows => [
			'{a1,b1,x}|{2,3,b1}|{1,2,3}|{2,3}',
			'{a1,a2,b1,b2,x}|{3,b1,b2}|{1,2,3}|{3}',
			'{a1,a2,a3,b1,b2,b3,x}|{b1,b2,b3}|{1,2,3}|{}'
		]
	},
	nested => {
		since => '0.1.0',
		columns => 'm ormap, c cart, d document',
		first => q{(1, '{"n": {"a": 1}}', '{"pen": 1}', 'Hello')},
		a => q{m = add(m, '{n,b}', 2), c = add(c, 'pen', 2),
			d = insert(d, length(d::text) + 1, ' a#')},
		b => q{m = add(m, '{n,b}', 3), c = add(c, 'ink', 1), d = insert(d, 1, 'b# ')},
		query => 'm::jsonb, c::jsonb, d::text',
		shows => [
			'{"n": {"a": 1, "b": 5}}|{"ink": 1, "pen": 3}|b1 Hello a1',
			'{"n": {"a": 1, "b": 10}}|{"ink": 2, "pen": 5}|b2 b1 Hello a1 a2',
			'{"n": {"a": 1, "b": 15}}|{"ink": 3, "pen": 7}|b3 b2 b1 Hello a1 a2 a3'
		]
	},
	strategies => {
		since => '0.1.0',
		columns => 'n int, hi int, lo int, u text[], f text, sib text',
		strategy => {
			n => 'counter',
			hi => 'max',
			lo => 'min',
			u => 'union',
			f => 'function:public.longer',
			sib => 'siblings'
		},
		first => q{(1, 10, 5, 5, '{x}', 'x', 's')},
		a => q{n = n + 5, hi = #9, lo = -#4, u = u || '{a#}', f = f || 'aa', sib = 'a#'},
		b => q{n = n - 2, hi = #7, lo = -#3, u = u || '{b#}', f = f || 'b', sib = 'b#'},
		query => q{n, hi, lo, ARRAY(SELECT unnest(u) ORDER BY 1), f,
			ARRAY(SELECT (sibling).sib FROM siblings(NULL::@, '{"id": 1}') ORDER BY 1)},
		shows => [
			'13|19|-14|{a1,b1,x}|xaa|{a1,b1}',
			'16|29|-24|{a1,a2,b1,b2,x}|xaaaa|{a2,b2}',
			'19|39|-34|{a1,a2,a3,b1,b2,b3,x}|xaaaaaa|{a3,b3}'
		]
	},

	# paths until 0.8.0, and facts afterwards
	documents => {
		since => '0.1.0',
		columns => 'j jsonb',
		strategy => { j => 'jsonb_merge' },
		first => q{(1, '{"k1": 0, "k2": 0, "k3": 0, "o": {"n": 0}}')},
		a => q{j = jsonb_set(j - 'k#', '{o,n}', '#')},
		b => q{j = jsonb_set(j, '{o,b#}', '{}')},
		query => 'j',
		shows => [
			'{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}',
			'{"o": {"n": 2, "b1": {}, "b2": {}}, "k3": 0}',
			'{"o": {"n": 3, "b1": {}, "b2": {}, "b3": {}}}'
		]
	},

	# a base of two nulls, a note after an amount, and the strategies that came with them
	amounts => {
		since => '0.7.0',
		columns => 'void int, ratio float8, stock int CHECK (stock >= 0), s text[]',
		strategy => { void => 'counter', ratio => 'counter', stock => 'counter', s => 'set' },
		first => q{(1, 10, 0.1, 10, '{1,2,3}')},
		a => q{void = NULL, ratio = #.3, stock = greatest(stock - 7, 0), s = array_remove(s, '#')},
		b => q{void = void + 1, stock = greatest(stock - 7, 0), s = s || '{b#}'},
		query => 'void, ratio, stock, ARRAY(SELECT unnest(s) ORDER BY 1)',
		shows => [ '|1.3|0|{2,3,b1}', '|2.3|0|{3,b1,b2}', '|3.3|0|{b1,b2,b3}' ]
	},

	# histories of edits in 0.8.0, facts afterwards, and marks on those since 1.0.0
	edits => {
		since => '0.8.0',
		columns => 'x merged_text, l merged_list, s merged_set, n counter, flag merged_flag',
		first => q{(1, E'one\ntwo\n', '{1,2,3}', '{1,2,3}', 0, false)},
		a => q{x = x || E'a#\n', l = array_remove(l, '#') || '{a#}', s = array_remove(s, '#'),
			n = n + 1, flag = true},
		b => q{x = E'b#\n' || x, l = '{b#}' || l, s = s || '{b#}', n = n + 2},
		query => q{translate(x, chr(10), '/'), l, ARRAY(SELECT unnest(s) ORDER BY 1), n, flag},
		shows => [
			'b1/one/two/a1/|{b1,2,3,a1}|{2,3,b1}|3|t',
			'b2/b1/one/two/a1/a2/|{b2,b1,3,a1,a2}|{3,b1,b2}|6|t',
			'b3/b2/b1/one/two/a1/a2/a3/|{b3,b2,b1,a1,a2,a3}|{b1,b2,b3}|9|t'
		]
	},

	# a move of rights is a passive update since 0.9.0
	rights => {
		since => '0.8.0',
		columns => 'free bcounter, fixed bcounter',
		strategy => { free => 'balanced', fixed => 'manual' },
		first => '(1, bcounter(0) + 100, bcounter(0) + 100)',
		b => 'fixed = fixed + 1',
		query => 'free::bigint, fixed::bigint',
		shows => [ '100|101', '100|102', '100|103' ]
	},
	pooled => {
		since => '0.1.0',
		columns => 'n int, v text',
		options => q{granularity => 'row'},
		first => q{(1, 0, 'a')},
		a => 'n = #',
		b => q{v = 'b#'},
		query => 'n, v',
		shows => [ '1|b1', '2|b2', '3|b3' ]
	});

# Tables whose rows come and go.  "a" and "b" are statements here, and all rows are checked.
my %LIVES = (

	# 1 to 3 are deleted and updated, 11 to 13 deleted and inserted again, 21 to 23 only deleted,
	# and both nodes insert 31 to 33
	stays => {
		since => '0.1.0',
		columns => 'v text',
		options => q{on_delete => 'update_wins'},
		first => join(', ', map { "($_, 'x')" } 1 .. 3, 11 .. 13, 21 .. 23),
		a => q{DELETE FROM @ WHERE id IN (#, 1#, 2#); INSERT INTO @ VALUES (1#, 'a'), (3#, 'a')},
		b => q{UPDATE @ SET v = 'b' WHERE id = #; INSERT INTO @ VALUES (3#, 'b')},
		shows => [
			'1b 2x 3x 11a 12x 13x 22x 23x 31b',
			'1b 2b 3x 11a 12a 13x 23x 31b 32b',
			'1b 2b 3b 11a 12a 13a 31b 32b 33b'
		]
	},
	gone => {
		since => '0.1.0',
		columns => 'v text',
		options => q{on_delete => 'delete_wins'},
		first => join(', ', map { "($_, 'x')" } 1 .. 4, 11 .. 13),
		a => q{DELETE FROM @ WHERE id IN (#, 1#); INSERT INTO @ VALUES (1#, 'a')},
		b => q{UPDATE @ SET v = 'b' WHERE id IN (#, 4)},
		shows => [ '2x 3x 4b 11a 12x 13x', '3x 4b 11a 12a 13x', '4b 11a 12a 13a' ]
	},

	# a later update brings a row back with its counts, and an insert begins them again
	counted => {
		since => '0.1.0',
		columns => 'v int, pn pncounter DEFAULT 1',
		strategy => { v => 'counter' },
		first => join(', ', map { "($_, 500)" } 1 .. 3, 11 .. 13),
		a => 'DELETE FROM @ WHERE id IN (#, 1#); INSERT INTO @ VALUES (1#, 700)',
		b => 'UPDATE @ SET v = v + 9, pn = pn + 1 WHERE id = #',
		query => q{string_agg(concat(id, ':', v, ':', pn::bigint), ' ' ORDER BY id)},
		shows => [
			'1:509:2 2:500:1 3:500:1 11:700:1 12:500:1 13:500:1',
			'1:509:2 2:509:2 3:500:1 11:700:1 12:700:1 13:500:1',
			'1:509:2 2:509:2 3:509:2 11:700:1 12:700:1 13:700:1'
		]
	},

	# both nodes insert a row, which gives its cells hashes and marks since 1.0.0
	doubles => {
		since => '0.9.0',
		columns => 's merged_set, j merged_jsonb',
		first => q{(0, '{}', '{}')},
		a => q{INSERT INTO @ VALUES (#, '{x}', '{"x": 1}');
			UPDATE @ SET s = s || '{a#}', j = j || '{"a": #}' WHERE id = 1},
		b => q{INSERT INTO @ VALUES (#, '{x}', '{"x": 1}');
			UPDATE @ SET s = s || '{b#}', j = j || '{"b": #}' WHERE id = 1},
		query => 'ARRAY(SELECT unnest(s) FROM @ WHERE id = 1 ORDER BY 1),
			(SELECT j FROM @ WHERE id = 1), count(*)',
		shows => [
			'{a1,b1,x}|{"a": 1, "b": 1, "x": 1}|2',
			'{a1,a2,b1,b2,x}|{"a": 2, "b": 2, "x": 1}|3',
			'{a1,a2,a3,b1,b2,b3,x}|{"a": 3, "b": 3, "x": 1}|4'
		]
	},

	# b's row is the later one with its value, so it is quarantined
	names => {
		since => '0.1.0',
		columns => 'v text UNIQUE',
		first => q{(1, 'x'), (2, 'y')},
		a => q{UPDATE @ SET v = 'u#' WHERE id = 1; INSERT INTO @ VALUES (1#, 'n#')},
		b => q{INSERT INTO @ VALUES (2#, 'n#')},
		shows => [ '1u1 2y 11n1', '1u2 2y 11n1 12n2', '1u3 2y 11n1 12n2 13n3' ]
	});

# What is written once, or has no twin.
my %OTHERS = (
	keyless => {
		since => '0.1.0',
		a => 'UPDATE keyless SET n = 10 * n WHERE n = #',
		b => 'INSERT INTO keyless VALUES (-#)',
		query => q{SELECT string_agg(n::text, ' ' ORDER BY n) FROM keyless},
		shows => [ '-1 2 3 10', '-2 -1 3 10 20', '-3 -2 -1 10 20 30' ]
	},

	# enough rows for packs of states and of tombstones
	many => {
		since => '0.1.0',
		a => 'UPDATE many SET n = n + 1 WHERE id = #; DELETE FROM many WHERE id = 1#',
		b => 'INSERT INTO many VALUES (100#, 100)',
		query => 'SELECT count(*), sum(id), sum(n) FROM many',
		shows => [ '100|6040|101', '100|7030|202', '100|8020|303' ]
	},

	# a row that has replaced the holder of a value, ahead of a quarantined one
	ranked => {
		since => '0.3.0',
		a => 'UPDATE ranked SET n = #',
		query => 'SELECT id, v, n FROM ranked',
		shows => [ '3|x|1', '3|x|2', '3|x|3' ]
	},

	# a literal in a definition, and a value from a database that is no node
	unowned => {
		since => '0.7.0',
		a => 'UPDATE unowned SET pn = pn + 1',
		b => 'UPDATE unowned SET pn = pn + 10',
		query => q{SELECT string_agg(pn::bigint::text, ' ' ORDER BY id) FROM unowned},
		shows => [ '111 211', '122 222', '133 233' ]
	},

	# counts of a duplicate that unite() has added, and values that nobody has written
	united => {
		since => '0.8.0',
		a => 'UPDATE united SET n = n + 1, pn = pn + 1, late = late + 1',
		b => 'UPDATE united SET n = n + 10, pn = pn + 10, late = late + 10',
		query => 'SELECT id, n, pn::bigint, late::bigint FROM united',
		shows => [ '1|311|311|16', '1|322|322|27', '1|333|333|38' ]
	});

my %ALL = (%TABLES, %LIVES, %OTHERS);

sub new
{
	my ($class, $release) = @_;
	return bless { release => $release }, $class;
}

# Is it this release, or a later one?
sub has
{
	my ($self, $release) = @_;
	return version->parse($self->{release}) >= version->parse($release);
}

sub _kind { my ($table) = @_; return $ALL{ $table =~ s/_out$//r } }

sub tables
{
	my ($self) = @_;
	my @tables = grep { $self->has($ALL{$_}{since}) } sort keys %ALL;
	return @tables, map { "${_}_out" } grep { $self->has('0.2.0') && !$OTHERS{$_} } @tables;
}

# The calls that replicate the tables with options.  A dump does not have those.
sub option_calls
{
	my ($self) = @_;
	return join "\n", map { "SELECT converge.replicate('$_', " . _kind($_)->{options} . ');' }
	  grep { _kind($_)->{options} } $self->tables;
}

sub strategy_calls
{
	my ($self) = @_;
	my @calls;
	for my $table ($self->tables)
	{
		my $of = _kind($table)->{strategy} // {};
		push @calls,
		  map { "SELECT converge.set_strategy('$table', '$_', '$of->{$_}');" } sort keys %$of;
		push @calls, "SELECT converge.set_strategy('$table', 'function:public.merge_$table');"
		  if $table =~ /^pooled/;
	}
	return join "\n", @calls;
}

sub _schema
{
	my ($self) = @_;
	my @sql = (
		$PATH,
		'CREATE FUNCTION longer(text, text) RETURNS text IMMUTABLE LANGUAGE sql
			AS $$ SELECT CASE WHEN length($1) >= length($2) THEN $1 ELSE $2 END $$;',
		'CREATE TABLE keyless (n int); CREATE TABLE many (id int PRIMARY KEY, n int);');
	push @sql,
	  'CREATE TABLE united (id int PRIMARY KEY, mail text UNIQUE, n counter, pn pncounter);'
	  if $self->has('0.8.0');
	push @sql, 'CREATE TABLE ranked (id int PRIMARY KEY, v text UNIQUE, n int);'
	  if $self->has('0.3.0');
	push @sql, q{CREATE TABLE unowned (id int PRIMARY KEY, pn pncounter DEFAULT '100');}
	  if $self->has('0.7.0');
	for my $table (grep { !$OTHERS{$_} } $self->tables)
	{
		push @sql, "CREATE TABLE $table (id int PRIMARY KEY, " . _kind($table)->{columns} . ');';
		push @sql, "CREATE FUNCTION merge_$table(mine $table, theirs $table, info jsonb)
			RETURNS $table IMMUTABLE LANGUAGE plpgsql AS 'BEGIN mine.n = greatest(mine.n, theirs.n);
			mine.v = greatest(mine.v, theirs.v); RETURN mine; END';" if $table =~ /^pooled/;
	}
	return join "\n", @sql;
}

# Two nodes of the release, without tables.  The owner's DDL is replicated if the release can do
# that, and a superuser's is not.  Before 0.4.0 there were only manually configured nodes.
sub _group
{
	my ($self, $built) = @_;
	my $g = Converge->new_group(
		names => [qw(a b)],
		by_hand => !$self->has('0.4.0'),
		exclude => [ grep { _kind($_)->{options} } $self->tables ],
		installs => { map { $_ => Release::copy($built) } qw(a b) },
		conf => "converge.tombstone_retention = '1d'\n");
	return $g if $self->has('0.4.0');
	my $offset = 0;
	for my $node ($g->nodes)
	{
		Converge::create_roles($node->server);
		$node->sql(
			"ALTER DATABASE postgres OWNER TO $Converge::owner;
			SELECT converge.grant_peer('replicator')");
		next if !$self->has('0.2.0');
		$node->set('converge.accept_ddl', 'all');
		$node->sql(
			"ALTER ROLE $Converge::owner SET converge.replicate_ddl = on;
			SELECT converge.own_sequences(${\ ++$offset}, 16)");
	}
	$_->wait_for("SELECT converge.all_run('$self->{release}')")
	  for $self->has('0.2.0') ? $g->nodes : ();
	return $g;
}

# Create tables on both nodes, and replicate the named ones.
sub create
{
	my ($self, $g, $sql, @tables) = @_;
	return $g->migrate($sql) if $self->has('0.4.0');
	$_->sql("SET ROLE $Converge::owner; $sql") for $g->nodes;
	return @tables ? $g->replicate(@tables) : ();
}

# Return a group of the release that has the rows, after the first round.
sub make
{
	my ($self, $built) = @_;
	my $g = $self->_group($built);
	my ($one, $two) = $g->nodes;
	my @twins = grep { !$OTHERS{$_} } $self->tables;
	$self->create($g, $self->_schema, grep { !_kind($_)->{options} } $self->tables);
	$g->all($self->option_calls);
	$g->all(
		join "\n",
		map {
			"SELECT converge.move_state('$_', '" . (/_out$|^many$/ ? 'outside' : 'column') . "');"
		} @twins,
		'many') if $self->has('0.2.0');
	$one->sql($self->strategy_calls);
	$g->wait_converged;
	$one->sql(join "\n", $PATH, map { "INSERT INTO $_ VALUES " . _kind($_)->{first} . ';' } @twins);
	$one->sql(
		'INSERT INTO keyless VALUES (1), (2), (3);
		INSERT INTO many SELECT i, 0 FROM generate_series(1, 140) i;
		DELETE FROM many WHERE id > 100');
	_rank($g) if $self->has('0.3.0');
	_borrow($one) if $self->has('0.7.0');
	_unite_and_balance($g) if $self->has('0.8.0');
	$g->wait_converged($self->tables);
	$self->write_round($g, 1);
	$g->resume;
	$g->wait_converged($self->tables);
	return $g;
}

# Let the nodes insert one row each, of which b's is quarantined.
sub _duplicate
{
	my ($g, $table, $first, $second) = @_;
	my ($one, $two) = $g->nodes;
	$g->pause;
	$one->sql("INSERT INTO $table VALUES (1, 'x', $first)");
	$two->write_after($one);
	$two->sql("INSERT INTO $table VALUES (2, 'x', $second)");
	$g->resume;
	return $g->wait_converged($table);
}

sub _rank
{
	my ($g) = @_;
	_duplicate($g, 'ranked', 1, 2);
	return $g->node('a')->sql(
		q{BEGIN; DELETE FROM ranked; INSERT INTO ranked VALUES (3, 'x', 0); COMMIT;
		SELECT converge.discard(relid, converge.show_key(relid, key)) FROM converge.quarantine});
}

sub _borrow
{
	my ($node) = @_;
	$node->sql('CREATE DATABASE no_node');
	my $value = $node->server->safe_psql('no_node',
		"CREATE EXTENSION pg_converge; $PATH SELECT pncounter() + 200");
	return $node->sql(
		"DROP DATABASE no_node WITH (FORCE); INSERT INTO unowned VALUES (1, DEFAULT), (2, '$value')"
	);
}

sub _unite_and_balance
{
	my ($g) = @_;
	my ($one) = $g->nodes;
	_duplicate($g, 'united', '100, 100', '200, 200');
	$one->sql(q{SELECT converge.unite('united', '{"id": 2}')});
	$g->wait_converged('united');
	$g->migrate('ALTER TABLE united ADD late converge.pncounter DEFAULT 5');
	$_->wait_for(
		q{SELECT count(*) FROM (TABLE rights_out UNION ALL SELECT id, free, fixed FROM rights) r,
		converge.rights(free) WHERE replica = 'b' AND amount > 0}, 2) for $g->nodes;
	return;
}

sub _statement
{
	my ($table, $side, $round) = @_;
	my $sql = _kind($table)->{$side} // return '';
	$sql = "UPDATE @ SET $sql" if $TABLES{ $table =~ s/_out$//r };
	return $sql =~ s/#/$round/gr =~ s/@/$table/gr . ";\n";
}

# Pause the links, and let the nodes write one after the other.  The links stay paused.
sub write_round
{
	my ($self, $g, $round) = @_;
	my ($one, $two) = $g->nodes;
	$g->pause;
	$one->sql(join '', $PATH, map { _statement($_, 'a', $round) } $self->tables);
	$two->write_after($one);
	$two->sql(join '', $PATH, map { _statement($_, 'b', $round) } $self->tables);
	return;
}

sub _query
{
	my ($table) = @_;
	my $kind = _kind($table);
	return $kind->{query} if $OTHERS{$table};
	my $columns = $kind->{query} // q{string_agg(id || v, ' ' ORDER BY id)};
	return "SELECT $columns FROM @" =~ s/@/$table/gr;
}

# Check that a node has the right values after so many rounds.
sub values_ok
{
	my ($self, $node, $round, $when) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my @tables = $self->tables;
	my (%got, %expected);
	@got{@tables} = split /\n/, $node->sql(join ";\n", $PATH, map { _query($_) } @tables);
	@expected{@tables} = map { _kind($_)->{shows}[ $round - 1 ] } @tables;
	return is(
		join('',
			map { "$_: $got{$_}, not $expected{$_}\n" } grep { $got{$_} ne $expected{$_} } @tables),
		'',
		"$when, all values are right on " . $node->name);
}

# Resume the links, and check that the round has merged on both nodes.
sub merged_ok
{
	my ($self, $g, $round, $when) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$g->resume;
	$g->converged_ok($when, $self->tables);
	$self->values_ok($_, $round, $when) for $g->nodes;
	return;
}

# A node's dump, without comments, and without the lines that depend on the version of PostgreSQL.
# Its superuser is "postgres", whoever runs the tests.
sub portable_dump
{
	my ($self, $node) = @_;
	my $dump = dump_of($node) =~ s/^(--.*|\\(un)?restrict .*|SET transaction_timeout .*)?\n//mgr;
	my $user = $node->sql('SELECT quote_ident(current_user)');
	$dump =~ s/\b(ROLE|TO) \Q$user\E(?=[ ;])/$1 postgres/g;
	return "-- pg_dump of a node of pg_converge $self->{release}, by tools/dump_release.sh\n$dump";
}

1;
