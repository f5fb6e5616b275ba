# A shop that writes on all nodes, as an ordinary role, and keeps a ledger of what it was told.
#
# It has two sessions on each node, one for items and one for all else, so that one goes on while
# the other waits.  Each transaction has a token, which it writes to the table "mark" and to its
# rows.  So the marks say in the end which of the doubtful ones have committed.
#
# An entry of the ledger is a task of Clients.pm, with its number and token, and at_risk if the only
# disk that had it was lost.
package Years::Application;

use strict;
use warnings;
use Worlds::Kinds qw(pick);

my $BLOCK = 50;
our $TICKETS = 12;

# Once autovacuum is on and has enough to do, it takes as long as on a large table.
my $SLOW_VACUUM = 'WITH (autovacuum_vacuum_threshold = 200, autovacuum_analyze_threshold = 100000,
	autovacuum_vacuum_cost_limit = 1, autovacuum_vacuum_cost_delay = 100)';
our $SCHEMA = <<"SQL";
CREATE TABLE schema_migrations (version int PRIMARY KEY, name text);
CREATE TABLE mark (token text PRIMARY KEY, about text);
CREATE TABLE person (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, email text UNIQUE,
	visit int8);
CREATE SEQUENCE invoice_number START 1000;
CREATE SEQUENCE line_ids INCREMENT $BLOCK START $BLOCK;
CREATE TABLE orders (id serial PRIMARY KEY, token text NOT NULL, invoice bigint) $SLOW_VACUUM;
CREATE TABLE line (id bigint PRIMARY KEY, token text NOT NULL,
	order_id int REFERENCES orders ON DELETE CASCADE);
CREATE TABLE item (id bigserial PRIMARY KEY, token text NOT NULL, price int,
	spare text) $SLOW_VACUUM;
CREATE TABLE audit (token text NOT NULL);
CREATE TABLE tally (id int PRIMARY KEY, by_type converge.pncounter, by_strategy bigint);
CREATE TABLE shelf (id int PRIMARY KEY, stock int CHECK (stock >= 0), tags text[]);
CREATE TABLE board (id int PRIMARY KEY, notes converge.merged_list, body converge.merged_text,
	readers converge.merged_set, votes converge.merged_jsonb);
CREATE TABLE concert (token text PRIMARY KEY, free converge.bcounter);
CREATE TABLE offer (token text PRIMARY KEY, free converge.bcounter);
CREATE FUNCTION sell(which text, tickets bigint) RETURNS text LANGUAGE plpgsql AS '
BEGIN
	UPDATE concert SET free = free - tickets WHERE token = which;
	RETURN which;
EXCEPTION WHEN check_violation THEN
	RETURN NULL;
END';
CREATE TABLE month (number int PRIMARY KEY);
CREATE TABLE event (month int, token text, PRIMARY KEY (month, token)) PARTITION BY LIST (month);
CREATE TABLE event_0 PARTITION OF event FOR VALUES IN (0);
CREATE TABLE census (id int PRIMARY KEY, edition int, heads converge.counter DEFAULT 0)
	PARTITION BY RANGE (id);
CREATE TABLE census_now PARTITION OF census FOR VALUES FROM (0) TO (9);
CREATE TABLE rate (id int PRIMARY KEY, value int, note text);
CREATE TABLE seat (name text PRIMARY KEY, token text NOT NULL);
CREATE TABLE guest (login text PRIMARY KEY, street text);
CREATE TABLE patron (mail text PRIMARY KEY, points bigint);
CREATE TABLE ballast (id int PRIMARY KEY, filler text);
CREATE TABLE pulse (id uuid PRIMARY KEY, filler text);
CREATE TABLE receipt (token text PRIMARY KEY, number int);
CREATE TABLE archive (id int PRIMARY KEY, word text);
INSERT INTO archive SELECT i, 'intact' FROM generate_series(1, 20) i;
INSERT INTO month VALUES (0);
INSERT INTO census (id, edition) SELECT generate_series(0, 2), 0;
INSERT INTO rate VALUES (1, 1, 'n/a'), (2, 2, '7');
SQL
our $IN_THE_GROUP = q{SELECT converge.set_strategy('tally', 'by_strategy', 'counter');
	INSERT INTO tally VALUES (1, 0, 0);
	SELECT converge.set_strategy('patron', 'points', 'counter');
	INSERT INTO patron VALUES ('Ann', 70);
	SELECT converge.set_strategy('shelf', 'stock', 'counter'),
	converge.set_strategy('shelf', 'tags', 'set');
	INSERT INTO shelf VALUES (1, 3, '{}'); INSERT INTO board VALUES (1, '{}', '', '{}', '{}');
	SELECT converge.set_strategy('offer', 'free', 'balanced');
	SELECT converge.set_strategy('concert', 'free', 'balanced')};

# What was written to items while a migration went on without the node: the tokens of quarantined
# rows, and the prices that were kept of a dropped column or lost to the UPDATE of a twin.  A price
# is the number of its transaction.  And the bookings and posts that are reported as lost.
our $LATE = q{SELECT 'item ' || ("row" ->> 'token') FROM converge.quarantined_rows
	WHERE "table"::text = 'item' UNION SELECT concat('price ',
	coalesce(remote_row, local_row) ->> 'price') FROM converge.conflicts
	WHERE conflict_type = 'column_dropped' UNION SELECT concat('price ', lost)
	FROM converge.losses WHERE "table"::text = 'item' AND column_name = 'price'
	AND EXISTS (SELECT FROM schema_migrations WHERE name = 'replace_column')
	UNION SELECT 'seat ' || (lost ->> 'token') FROM converge.losses WHERE "table"::text = 'seat'
	UNION SELECT CASE column_name WHEN 'notes' THEN 'note ' ELSE 'words ' END || token[1]
	FROM converge.losses, regexp_matches(lost #>> '{}', 'n\d+\.\d+', 'g') token
	WHERE "table"::text = 'board'};

# Only the node that has stocked an item changes its price, so the last change counts.
my $OWN_ITEM =
	q{SELECT token FROM item WHERE split_part(token, '.', 1) = split_part(@, '.', 1) }
  . q{ORDER BY md5(token || @) LIMIT 1};
my $REPRICE =
	qq{WITH changed AS (UPDATE item SET price = # WHERE token = ($OWN_ITEM) }
  . qq{RETURNING token) INSERT INTO mark VALUES (@, (TABLE changed))};
my $STOCK =
	q{INSERT INTO mark VALUES (@); }
  . q{INSERT INTO item (token, price) VALUES (@, #) RETURNING 'item', id};

# In these statements, @ is the token and # the number of the transaction.  The last one that
# returns rows in the last part returns pairs of a sequence and an id.  The ledger knows each by its
# effect.
my %TRANSACTIONS = (
	# as with Hibernate, a value of line_ids stands for the block that ends with it
	order => {
		uses => [qw(audit event tally orders line)],
		parts => [
			qq{INSERT INTO mark VALUES (@); INSERT INTO audit VALUES (@);
			INSERT INTO event SELECT max(number), @ FROM month;
			UPDATE tally SET by_type = by_type + 1, by_strategy = by_strategy + 1;
			INSERT INTO orders (token, invoice) VALUES (@, nextval('invoice_number'));
			INSERT INTO line VALUES (nextval('line_ids'), @, currval('orders_id_seq'));
			VALUES ('orders', currval('orders_id_seq')), ('invoice', currval('invoice_number'))
				UNION ALL SELECT 'line', currval('line_ids') - i
				FROM generate_series(0, $BLOCK - 1) i}
		]
	},
	cancel => {
		uses => [qw(orders line)],
		parts => [
			q{WITH gone AS (DELETE FROM orders WHERE id = (SELECT id FROM orders ORDER BY md5(token
			|| @) LIMIT 1) RETURNING token) INSERT INTO mark VALUES (@, (TABLE gone))}
		]
	},

	# nodes that are apart take the same address
	sign_up => {
		uses => ['person'],
		parts => [
			q{INSERT INTO mark VALUES (@, # / 40);
			INSERT INTO person (email, visit) VALUES (# / 40, # % 2) ON CONFLICT (email) DO NOTHING
				RETURNING 'person', id}
		]
	},

	# and book the same seat
	book => {
		uses => ['seat'],
		parts => [
			q{WITH taken AS (INSERT INTO seat VALUES ('row ' || # / 40, @) ON CONFLICT DO NOTHING
			RETURNING name) INSERT INTO mark VALUES (@, (TABLE taken))}
		]
	},

	# and take the last items from a shelf, whose tags they change
	pick => {
		uses => ['shelf'],
		parts => [
			q{INSERT INTO mark VALUES (@);
			UPDATE shelf SET stock = CASE WHEN stock >= 2 THEN
				stock - 2 ELSE stock + 3 END, tags = @::text || tags[:3]}
		]
	},

	# and add to one list, text, set and document; the list's first note moves to its end, and
	# the text's new line is first saved as an empty bullet
	post => {
		uses => ['board'],
		parts => [
			q{INSERT INTO mark VALUES (@);
			UPDATE board SET body = body || E'- \n';
			UPDATE board SET notes = notes[2:] || notes[:1] || @::text,
				body = left(body, -1) || @ || E'\n',
				readers = readers || @::text, votes = votes || jsonb_build_object(@::text, 1)}
		]
	},

	# and count in a partition that is replaced now and then
	count => {
		uses => ['census'],
		parts => [
			q{WITH counted AS (UPDATE census SET heads = heads + 1 WHERE id = # % 3
			RETURNING concat_ws(' ', 'census', edition, id))
			INSERT INTO mark VALUES (@, (TABLE counted))}
		]
	},

	# and compete for the tickets of a few concerts
	announce => {
		uses => ['concert'],
		parts => [
			qq{INSERT INTO mark VALUES (@); INSERT INTO concert SELECT @, $TICKETS
			WHERE (SELECT count(*) FROM concert WHERE free > 0) < 4}
		]
	},
	sell => {
		uses => ['concert'],
		parts => [
			q{INSERT INTO mark VALUES (@,
			sell((SELECT token FROM concert WHERE free > 0 ORDER BY md5(token || @) LIMIT 1), 1))}
		]
	},

	# and withdraw offers while their rights are being shared
	renew_offer => {
		uses => ['offer'],
		parts => [
			q{BEGIN; WITH gone AS (DELETE FROM offer WHERE token = (SELECT token FROM offer
			ORDER BY md5(token || @) LIMIT 1) RETURNING token)
			INSERT INTO mark VALUES (@, (TABLE gone))},
			'INSERT INTO offer VALUES (@, 100); COMMIT'
		]
	},
	stock => { uses => ['item'], parts => [$STOCK] },
	reprice => { uses => ['item'], parts => [$REPRICE] },
	import => {
		uses => ['item'],
		parts => [
			q{INSERT INTO mark VALUES (@);
			INSERT INTO item (id, token, price) SELECT (SELECT coalesce(max(id), 0) FROM item) + i,
				@ || '.' || i, # FROM generate_series(1, 40) i;
			SELECT setval('item_id_seq', max(id)) FROM item;
			SELECT 'item', id FROM item WHERE starts_with(token, @ || '.')}
		]
	},

	# these are idle in the middle, as those of an ORM are
	read_and_stock => {
		effect => 'stock',
		uses => ['item'],
		parts => [ 'BEGIN; SELECT count(*) FROM item', "$STOCK; COMMIT" ]
	},
	stock_and_read => {
		effect => 'stock',
		uses => ['item'],
		parts => [ "BEGIN; $STOCK", q{SELECT 'item', id FROM item WHERE token = @; COMMIT} ]
	},
	read_and_reprice => {
		effect => 'reprice',
		uses => ['item'],
		selects_all_of => 'item',
		prepares => [
			'PREPARE look AS SELECT * FROM item LIMIT 1',
			'PREPARE reprice (text, int) AS ' . $REPRICE =~ s/@/\$1/gr =~ s/#/\$2/gr
		],
		parts => [ 'BEGIN; EXECUTE look', 'EXECUTE reprice (@, #); COMMIT' ]
	});

# Scripts do the same past foreign keys and triggers.  So the lines of an order are not deleted for
# them.
my $AS_REPLICA = 'SET LOCAL session_replication_role = replica';
for my $kind (qw(order stock reprice))
{
	my $usual = $TRANSACTIONS{$kind};
	$TRANSACTIONS{"${kind}_as_replica"} =
	  { %$usual, effect => $kind, parts => ["$AS_REPLICA; $usual->{parts}[0]"] };
}
$TRANSACTIONS{cancel_as_replica} = {
	%{ $TRANSACTIONS{cancel} },
	effect => 'cancel',
	parts => [
		qq{$AS_REPLICA; $TRANSACTIONS{cancel}{parts}[0];
		DELETE FROM line WHERE token = (SELECT about FROM mark WHERE token = \@)}
	]
};

# What each session chooses from.
my %SESSIONS = (
	shop => [
		qw(order order order order_as_replica cancel cancel_as_replica sign_up book pick post
		  count count announce sell sell sell renew_offer)
	],
	warehouse =>
	  [qw(stock stock_as_replica reprice reprice_as_replica read_and_stock read_and_reprice)]);

sub new { my ($class) = @_; return bless { ledger => [] }, $class }

sub ledger
{
	my ($self) = @_;
	return grep { $_->{began} } @{ $self->{ledger} };
}

# The pairs of a sequence and an id that a transaction has told its user.
sub ids
{
	my ($entry) = @_;
	return $entry->{status} eq 'ok' ? @{ $entry->{results}[-1] // [] } : ();
}

# Returns a new transaction, which is in the ledger once it has begun.
sub task
{
	my ($self, $node, $kind) = @_;
	my $number = 1 + @{ $self->{ledger} };
	my $entry = {
		effect => $kind,
		%{ $TRANSACTIONS{$kind} },
		role => 'write',
		kind => $kind,
		number => $number,
		token => "$node->{name}.$number"
	};
	$entry->{parts} = [ map { s/@/'$entry->{token}'/gr =~ s/#/$number/gr } @{ $entry->{parts} } ];
	push @{ $self->{ledger} }, $entry;
	return $entry;
}

# Go on writing on these nodes.
sub work
{
	my ($self, $site, @nodes) = @_;
	for my $node (@nodes)
	{
		$site->{clients}->begin($site, $node, $_, $self->task($node, pick(@{ $SESSIONS{$_} })))
		  for grep { !$site->{clients}->is_busy($node, $_) } sort keys %SESSIONS;
	}
	return;
}

# A disk is lost, and only these tokens are on others.
sub only_safe
{
	my ($self, @tokens) = @_;
	my %safe = map { $_ => 1 } @tokens;
	$self->{has_lost_a_disk} = 1;
	$_->{at_risk} = 1 for grep { $_->{ended} && !$safe{ $_->{token} } } $self->ledger;
	return;
}

1;
