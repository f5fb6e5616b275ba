# The tables of a history, and the statements that write and migrate them.
#
# Every table begins with the same columns: the "token" that names a row in the ledger, its "shop",
# and a "note" with the row's marker (Secrets.pm).  Markers are computed by secret(), so that none
# is in the text of a statement.  Rows with the token "fixed" are never deleted or moved.
package Chains::Schema;

use strict;
use warnings;

our @SHOPS = 7 .. 12;

my $COMMON = 'token text NOT NULL, shop int NOT NULL, note text, amount int DEFAULT 1';
my $EACH_SHOP = "generate_series($SHOPS[0], $SHOPS[-1]) s";

our $TABLES = <<"SQL";
CREATE FUNCTION secret(text, int8) RETURNS text IMMUTABLE
	RETURN 'SECRET_' || \$1 || '_' || \$2::text || '_';
CREATE TABLE receipt ($COMMON, PRIMARY KEY (token, shop));
CREATE TABLE price ($COMMON, id serial PRIMARY KEY);
CREATE TABLE product ($COMMON, id serial PRIMARY KEY, UNIQUE (token));
CREATE TABLE sale ($COMMON, id bigserial PRIMARY KEY, price int DEFAULT 1 REFERENCES price,
	product int REFERENCES product, UNIQUE (id, shop));
CREATE TABLE archive ($COMMON, id bigserial PRIMARY KEY);
CREATE TABLE line ($COMMON, id serial PRIMARY KEY, sale int8,
	FOREIGN KEY (sale, shop) REFERENCES sale (id, shop) ON UPDATE CASCADE ON DELETE CASCADE);
CREATE TABLE visit ($COMMON, month int, PRIMARY KEY (token, month)) PARTITION BY LIST (month);
CREATE TABLE visit_0 PARTITION OF visit FOR VALUES IN (0);
CREATE TABLE visit_rest PARTITION OF visit DEFAULT;
CREATE TABLE stock ($COMMON, n converge.counter DEFAULT 0, tags converge.merged_set DEFAULT '{}',
	PRIMARY KEY (token, shop));
CREATE TABLE card ($COMMON, name text PRIMARY KEY, code int UNIQUE);
CREATE TABLE wage ($COMMON, name text PRIMARY KEY);
CREATE TABLE customer ($COMMON, PRIMARY KEY (token));
CREATE TABLE remark ($COMMON);
INSERT INTO price VALUES ('fixed', 7, secret('price', 7));
INSERT INTO stock SELECT 'fixed', s, secret('stock', s) FROM $EACH_SHOP;
INSERT INTO remark SELECT 'fixed', s, secret('remark', s) FROM $EACH_SHOP;
INSERT INTO wage SELECT 'fixed', s, secret('wage', s), 1, secret('wage', s) FROM $EACH_SHOP;
SQL

# The access of each table: the first is that of the beginning, and each later one gives more.
our %ACCESS = (
	(map { $_ => ['own own'] } qw(receipt sale line card)),
	(map { $_ => ['all none'] } qw(price product)),
	archive => ['none none'],
	visit => [ 'own own', 'all own' ],
	stock => [ 'own own', 'all own' ],
	wage => [ 'none none', 'own none', 'own own' ],
	customer => [ 'all none', 'all all', 'all all deletes' ],
	remark => [ 'none none', 'all none', 'all all deletes' ]);

# The newest or oldest month for which a node has a partition.
sub month
{
	my ($aggregate) = @_;
	return "(SELECT $aggregate(substr(relname, 7)::int) FROM pg_class
		WHERE relname ~ '^visit_[0-9]+\$')";
}

sub one_row
{
	my ($table, $shop, $token) = @_;
	return "shop = $shop AND token = (SELECT token FROM $table
		WHERE shop = $shop AND token <> 'fixed' ORDER BY md5(token || '$token') LIMIT 1)";
}

# A sale is of the newest product.  Cards have few codes, so that those of different shops collide.
sub insert
{
	my ($table, $shop, $token) = @_;
	my ($secret, $number) = ("secret('$table', $shop)", $token =~ /(\d+)/);
	my %more = (
		sale => { product => '(SELECT max(id) FROM product)' },
		visit => { month => month($number % 3 ? 'max' : 'min') },
		wage => { name => "$secret || '$token'" },
		card => { name => "$secret || '$token'", code => $number % 5 });
	my %row = (token => "'$token'", shop => $shop, note => $secret, %{ $more{$table} // {} });
	my @columns = sort keys %row;
	my $insert = sprintf "INSERT INTO $table (%s) VALUES (%s)", map { join ', ', @$_ } \@columns,
	  [ @row{@columns} ];
	return "$insert ON CONFLICT (code) DO NOTHING RETURNING token" if $table eq 'card';
	return "$insert RETURNING token" if $table ne 'sale';
	return "WITH s AS ($insert RETURNING id) INSERT INTO line (token, shop, note, sale)
		SELECT '$token', $shop, secret('line', $shop), id FROM s RETURNING token";
}

# Returns statements that mark the notes which a transaction has written, and take that back.
sub draft
{
	my ($table) = @_;
	return "; UPDATE $table SET note = secret('draft', 0) || note
		WHERE xmin = pg_current_xact_id()::xid AND note IS NOT NULL;
		UPDATE $table SET note = substr(note, 16) WHERE starts_with(note, secret('draft', 0))";
}

# Returns a statement that inserts a row with the marker of $name, and one that deletes it.
sub past
{
	my ($table, $shop, $name) = @_;
	my $insert =
	  insert($table, $shop, $name) =~ s/secret\('$table', $shop\)(?! \|\|)/secret('$name', $shop)/r;
	return $insert, "DELETE FROM $table WHERE token = '$name'";
}

# Each returns a statement, which prints the tokens of the rows that it has written.  It is given
# the table, the shop, the token of the transaction, and for a move the other shop.
our %WRITES = (
	insert => \&insert,
	update => sub {
		my ($table, $shop, $token) = @_;
		"UPDATE $table SET note = secret('$table', $shop) || '$token', amount = amount + 1
		WHERE ${\ one_row(@_) } RETURNING token";
	},
	pay => sub { "UPDATE $_[0] SET status = 'paid $_[2]' WHERE ${\ one_row(@_) } RETURNING token" },
	archive => sub {
		"WITH old AS (DELETE FROM sale WHERE ${\ one_row(@_) } RETURNING token, shop, note)
		INSERT INTO archive TABLE old RETURNING token";
	},
	delete => sub { "DELETE FROM $_[0] WHERE ${\ one_row(@_) } RETURNING token" },
	move => sub {
		my ($table, $shop, $token, $to) = @_;
		my $name = $table eq 'card' ? ", name = secret('card', $to) || token" : '';

		# lines follow their sale by a cascade, which would take their marker along
		my $lines = $table ne 'sale' ? '' : "UPDATE line SET note = NULL WHERE ${\ one_row(@_) };";
		"$lines UPDATE $table SET shop = $to, note = secret('$table', $to) || '$token' $name
		WHERE ${\ one_row(@_) } RETURNING token";
	},
	count => sub {
		my (undef, $shop, $token) = @_;
		"UPDATE stock SET n = n + 1, tags = tags || '{$token}'
		WHERE token = 'fixed' AND shop = $shop RETURNING token";
	},

	# more than 1 MB that do not compress, half of it for each of two shops
	flood => sub {
		my (undef, $shop, $token, $other) = @_;
		"INSERT INTO visit (token, shop, month, note)
		SELECT '$token.' || i, s, ${\ month('max') }, secret('visit', s) || 'flood' ||
			(SELECT string_agg(md5(concat('$token', i, j)), '') FROM generate_series(1, 50) j)
		FROM generate_series(1, 800) i, LATERAL (SELECT (ARRAY[$shop, $other])[i % 2 + 1]) x (s)
		RETURNING token";
	});

# In a migration, @ stands for a table and # for its number.  It prints the tokens of the rows that
# it removes, or for those in %INSERTS, that it inserts.
our %MIGRATIONS = (
	add_column => 'ALTER TABLE @ ADD extra# int NOT NULL DEFAULT #',
	rename_column => 'ALTER TABLE @ RENAME amount TO old#; ALTER TABLE @ ADD amount int DEFAULT 1',
	replace_column => 'ALTER TABLE @ DROP amount, ADD amount int DEFAULT 1',
	retype => 'ALTER TABLE @ ALTER amount TYPE int8 USING amount + 100',
	backfill => 'ALTER TABLE @ ADD copy# text; UPDATE @ SET copy# = token',
	widen_shop => 'ALTER TABLE @ ALTER shop TYPE int8',
	truncate => 'LOCK @; SELECT token FROM @; TRUNCATE @',
	add_partition => 'CREATE TABLE visit_# PARTITION OF visit FOR VALUES IN (#)',
	drop_partition => q{LOCK visit; SELECT token FROM visit WHERE month = }
	  . month('min')
	  . q{; DO $$ BEGIN EXECUTE 'DROP TABLE visit_' || }
	  . month('min')
	  . q{; END $$; CREATE TABLE visit_# PARTITION OF visit FOR VALUES IN (#)},
	detach_partition => q{LOCK visit; SELECT token FROM visit WHERE month = }
	  . month('min')
	  . q{; DO $$ DECLARE old text := 'visit_' || }
	  . month('min') . q{;
		BEGIN EXECUTE 'ALTER TABLE visit DETACH PARTITION ' || old;
			EXECUTE 'ALTER TABLE ' || old || ' RENAME TO detached#'; END $$;
		CREATE TABLE visit_# PARTITION OF visit FOR VALUES IN (#)},
	add_view => 'CREATE MATERIALIZED VIEW share# AS
		SELECT 1 / count(*) AS part, max(note) FROM receipt WHERE shop = 7;
		REFRESH MATERIALIZED VIEW share#',
	add_table => "CREATE TABLE @ ($COMMON, PRIMARY KEY (token));
		INSERT INTO @ SELECT 'first' || s, s, secret('\@', s) FROM $EACH_SHOP RETURNING token",
	attach_partition => "CREATE TABLE visit_# (LIKE visit INCLUDING DEFAULTS);
		INSERT INTO visit_# (token, shop, note, month)
		SELECT 'old#.' || s, s, secret('visit', s), # FROM $EACH_SHOP RETURNING token;
		ALTER TABLE visit ATTACH PARTITION visit_# FOR VALUES IN (#)",

	# branches have no access to the copy
	copy_table => 'CREATE TABLE archive# AS SELECT token, note FROM @');

# A migration that a table can have only once.  The write "pay" needs it.
our $REQUIRE_STATUS = q{ALTER TABLE @ ADD status text; UPDATE @ SET status = 'open t#';
	ALTER TABLE @ ALTER status SET NOT NULL, ALTER status SET DEFAULT 'new'};

# The beginnings of the steps of Reshaping.pm.
our %RESHAPINGS = (
	add_parent => 'ALTER TABLE @ RENAME TO former#;
		CREATE TABLE @ (LIKE former# INCLUDING ALL) PARTITION BY RANGE (token)',
	add_spare => "CREATE TABLE @ (LIKE visit INCLUDING ALL);
		INSERT INTO @ (token, shop, note, month)
		SELECT 'spare#.' || s, s, secret('\@', s), # FROM $EACH_SHOP RETURNING token");
our %INSERTS = map { $_ => 1 } qw(add_table attach_partition);

1;
