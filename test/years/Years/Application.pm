# A shop that writes on all nodes, as an ordinary role, and keeps a ledger of what it was told.
#
# It has one session on each node, and never waits for one: work() collects the answers that have
# come, and sends the next transactions.  Each transaction has a token, which it writes to the table
# "mark" and to its rows.  So the marks say in the end which of the doubtful ones have committed.
#
# An entry of the ledger has: kind, token, node, status (as in Torture::Wire), the ids that it drew
# by sequence, and at_risk if the only disk that had it was lost.
package Years::Application;

use strict;
use warnings;
use Worlds::Kinds qw(pick);

my $BLOCK = 50;
our $SCHEMA = <<"SQL";
CREATE TABLE schema_migrations (version int PRIMARY KEY, name text);
CREATE TABLE mark (token text PRIMARY KEY, about text);
CREATE TABLE person (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, email text UNIQUE);
CREATE SEQUENCE invoice_number START 1000;
CREATE SEQUENCE line_ids INCREMENT $BLOCK START $BLOCK;
CREATE TABLE orders (id serial PRIMARY KEY, token text NOT NULL, invoice bigint);
CREATE TABLE line (id bigint PRIMARY KEY, token text NOT NULL, order_id int REFERENCES orders ON DELETE CASCADE);
CREATE TABLE item (id bigserial PRIMARY KEY, token text NOT NULL, price int, spare text);
CREATE TABLE audit (token text NOT NULL);
CREATE TABLE tally (id int PRIMARY KEY, by_type converge.pncounter, by_strategy bigint);
CREATE TABLE month (number int PRIMARY KEY);
CREATE TABLE event (month int, token text, PRIMARY KEY (month, token)) PARTITION BY LIST (month);
CREATE TABLE event_0 PARTITION OF event FOR VALUES IN (0);
CREATE TABLE rate (id int PRIMARY KEY, value int, note text);
CREATE TABLE seat (name text PRIMARY KEY, token text NOT NULL);
CREATE TABLE ballast (id int PRIMARY KEY, filler text);
INSERT INTO month VALUES (0);
INSERT INTO rate VALUES (1, 1, 'n/a'), (2, 2, '7');
SQL
our $IN_THE_GROUP = q{SELECT converge.set_strategy('tally', 'by_strategy', 'counter'); INSERT INTO tally VALUES (1, 0, 0)};

# What was written to items while a migration went on without the node: the tokens of quarantined
# rows, and the prices that were kept of a dropped column or lost to the UPDATE of a twin.  A price is
# the number of its transaction.  And the bookings of a seat that are reported as lost.
our $LATE = q{SELECT 'item ' || ("row" ->> 'token') FROM converge.quarantined_rows WHERE "table"::text = 'item'
	UNION SELECT concat('price ', coalesce(remote_row, local_row) ->> 'price') FROM converge.conflicts WHERE conflict_type = 'column_dropped'
	UNION SELECT concat('price ', lost) FROM converge.losses WHERE "table"::text = 'item' AND column_name = 'price'
		AND EXISTS (SELECT FROM schema_migrations WHERE name = 'replace_column')
	UNION SELECT 'seat ' || (lost ->> 'token') FROM converge.losses WHERE "table"::text = 'seat'};

# In these statements, @ is the token and # the number of the transaction.  The last one returns
# pairs of a sequence and an id.
my %TRANSACTIONS = (
	# as with Hibernate, a value of line_ids stands for the block that ends with it
	order => qq{INSERT INTO mark VALUES (@); INSERT INTO audit VALUES (@); INSERT INTO event SELECT max(number), @ FROM month;
		UPDATE tally SET by_type = by_type + 1, by_strategy = by_strategy + 1;
		INSERT INTO orders (token, invoice) VALUES (@, nextval('invoice_number'));
		INSERT INTO line VALUES (nextval('line_ids'), @, currval('orders_id_seq'));
		VALUES ('orders', currval('orders_id_seq')), ('invoice', currval('invoice_number'))
		UNION ALL SELECT 'line', currval('line_ids') - i FROM generate_series(0, $BLOCK - 1) i},
	cancel => q{WITH gone AS (DELETE FROM orders WHERE id = (SELECT id FROM orders ORDER BY md5(token || @) LIMIT 1) RETURNING token)
		INSERT INTO mark VALUES (@, (TABLE gone))},
	stock => q{INSERT INTO mark VALUES (@); INSERT INTO item (token, price) VALUES (@, #) RETURNING 'item', id},

	# only the node that has stocked an item changes its price, so the last change counts
	reprice => q{WITH changed AS (UPDATE item SET price = # WHERE token = (SELECT token FROM item
			WHERE split_part(token, '.', 1) = split_part(@, '.', 1) ORDER BY md5(token || @) LIMIT 1) RETURNING token)
		INSERT INTO mark VALUES (@, (TABLE changed))},

	# nodes that are apart take the same address
	sign_up => q{INSERT INTO mark VALUES (@, # / 30);
		INSERT INTO person (email) VALUES (# / 30) ON CONFLICT (email) DO NOTHING RETURNING 'person', id},

	# and book the same seat
	book => q{WITH taken AS (INSERT INTO seat VALUES ('row ' || # / 30, @) ON CONFLICT DO NOTHING RETURNING name)
		INSERT INTO mark VALUES (@, (TABLE taken))},
	import => q{INSERT INTO mark VALUES (@);
		INSERT INTO item (id, token, price) SELECT (SELECT coalesce(max(id), 0) FROM item) + i, @ || '.' || i, # FROM generate_series(1, 40) i;
		SELECT setval('item_id_seq', max(id)) FROM item; SELECT 'item', id FROM item WHERE starts_with(token, @ || '.')});

sub new { my ($class) = @_; return bless { ledger => [], sessions => {}, running => {} }, $class }
sub ledger { my ($self) = @_; return @{ $self->{ledger} } }
sub is_idle { my ($self) = @_; return !%{ $self->{running} } }

sub begin
{
	my ($self, $lab, $node, $kind) = @_;
	my ($name, $number) = ($node->{name}, 1 + @{ $self->{ledger} });
	my $session = $self->{sessions}{$name} //= $lab->connect($node, user => 'app', application_name => 'shop') // return;
	my $entry = { kind => $kind, number => $number, token => "$name.$number", node => $name, status => 'lost', ids => [] };
	push @{ $self->{ledger} }, $self->{running}{$name} = $entry;
	$session->start($TRANSACTIONS{$kind} =~ s/@/'$entry->{token}'/gr =~ s/#/$number/gr);
	return;
}

sub collect
{
	my ($self, $name) = @_;
	my $answer = $self->{sessions}{$name}->poll or return;
	my $entry = delete $self->{running}{$name};
	@$entry{qw(status sqlstate message)} = @$answer{qw(status sqlstate message)};
	$entry->{ids} = $answer->{results}[-1] // [] if $answer->{status} eq 'ok';
	delete $self->{sessions}{$name} if $answer->{status} eq 'lost';
	return;
}

# Go on writing on these nodes.
sub work
{
	my ($self, $lab, @nodes) = @_;
	$self->collect($_) for sort keys %{ $self->{running} };
	$self->begin($lab, $_, pick(qw(order order order cancel stock stock reprice sign_up book))) for grep { !$self->{running}{ $_->{name} } } @nodes;
	return;
}

# A disk is lost, and only these tokens are on others.
sub only_safe
{
	my ($self, @tokens) = @_;
	my %safe = map { $_ => 1 } @tokens;
	$_->{at_risk} = 1 for grep { !$safe{ $_->{token} } && $_ != ($self->{running}{ $_->{node} } // 0) } $self->ledger;
	return;
}

1;
