# Seeded transactions run through the router and on one plain server, with moves and migrations
# between them.  Each gives the same result on both, or a refusal that the manual lists.
# SEED and STEPS choose another history.
use strict;
use warnings;
use Converge;
use List::Util qw(first);
use Shards;
use Test::More;

note 'seed ' . Converge::seed();
my $owner = $Converge::owner;
my $shards = Shards->new([ east => 'paris' ], [ west => 'boston' ]);
my @nodes = $shards->nodes;
my $server = PostgreSQL::Test::Cluster->new('plain');
Initdb::init($server, extra => [ '-E', 'UTF8', '--no-locale' ]);
$server->start;
my $plain = Converge::Node->new('plain', $server, 'postgres');
$plain->sql("CREATE ROLE $owner LOGIN; ALTER DATABASE postgres OWNER TO $owner");
$_->sql('CREATE ROLE web LOGIN; CREATE ROLE api LOGIN') for $plain, @nodes;

sub migrate
{
	my ($sql) = @_;
	$shards->migrate($sql);
	return $plain->sql("SET ROLE $owner; $sql");
}

migrate(<<'SQL');
CREATE TYPE mood AS ENUM ('sad', 'glad');
CREATE TABLE account (tenant int PRIMARY KEY, balance int NOT NULL DEFAULT 0 CHECK (balance < 900));
CREATE TABLE item (tenant int REFERENCES account ON DELETE CASCADE, id int, n int DEFAULT 1,
	twice int GENERATED ALWAYS AS (n * 2) STORED, plan text DEFAULT 'free', mood mood DEFAULT 'sad',
	stamp text, PRIMARY KEY (tenant, id));
CREATE TABLE journal (tenant int, what text, times int, PRIMARY KEY (tenant, what));
CREATE TABLE note (tenant int, id int, body text, PRIMARY KEY (tenant, id));
CREATE TABLE tally (tenant int, id int, PRIMARY KEY (tenant, id));
CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
	NEW.stamp := concat_ws(' ', timestamptz '2030-01-02 03:04+00', interval '1 day 2 hours',
		NULLIF(current_setting('app.tenant', true), ''));
	RETURN CASE WHEN NEW.n <> 13 THEN NEW END; END $$;
CREATE TRIGGER stamp BEFORE INSERT OR UPDATE ON item FOR EACH ROW EXECUTE FUNCTION stamp();
CREATE FUNCTION log() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$ BEGIN
	INSERT INTO journal AS j VALUES (COALESCE(NEW.tenant, OLD.tenant), TG_OP || current_setting(
		'TimeZone'), 1) ON CONFLICT (tenant, what) DO UPDATE SET times = j.times + 1;
	RETURN NULL; END $$;
CREATE TRIGGER log AFTER INSERT OR UPDATE OR DELETE ON item FOR EACH ROW EXECUTE FUNCTION log();
CREATE CONSTRAINT TRIGGER log AFTER INSERT ON note INITIALLY DEFERRED
	FOR EACH ROW EXECUTE FUNCTION log();
CREATE FUNCTION nothing() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
CREATE TRIGGER once AFTER INSERT ON tally EXECUTE FUNCTION nothing();
CREATE FUNCTION own_tenant() RETURNS text LANGUAGE sql STABLE
	AS $$ SELECT current_setting('app.tenant', true) $$;
CREATE FUNCTION is_own(tenant int) RETURNS bool LANGUAGE sql STABLE
	AS 'SELECT tenant::text = own_tenant()';
ALTER TABLE note ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON note USING (is_own(tenant));
GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO web, api;
SQL
my @tables = qw(account item journal note tally);
$shards->declare(map { $_ => 'tenant' } @tables);

# "web" logs in to the shards as itself, and "api" as the owner.
for my $shard (qw(east west))
{
	$_->sql(
		"CREATE USER MAPPING FOR web SERVER converge_$shard
		OPTIONS (user 'web', password_required 'false')") for @nodes;
}
$_->sql('INSERT INTO account SELECT generate_series(1, 8)') for $plain, $nodes[0];
$nodes[0]->sql('SELECT converge.rebalance_shards()');

sub pick { my (@choices) = @_; return $choices[ rand @choices ] }

# In these, @ stands for the schema, T for a tenant, I for an id, and N for a small number.
my @statements = split /;\n(?!\t)/, <<'SQL';
INSERT INTO @account (tenant) VALUES (T), (T) ON CONFLICT DO NOTHING RETURNING *;
INSERT INTO @item (tenant, id) VALUES (T, I) RETURNING *;
INSERT INTO @item (tenant, id, n) SELECT tenant, I, N FROM @account ON CONFLICT DO NOTHING;
INSERT INTO @item (tenant, id, n) SELECT 9 - tenant, id + 1, n FROM @item WHERE id < 30
	ON CONFLICT DO NOTHING RETURNING tenant, id;
INSERT INTO @item (tenant, id) SELECT T, COALESCE(max(id), 0) + 1 FROM @item RETURNING id;
INSERT INTO @note VALUES (T, I, 'a'), (T, I, NULL) RETURNING *;
INSERT INTO @note SELECT 9 - tenant, I, min(what) FROM @journal GROUP BY 1 ON CONFLICT DO NOTHING;
INSERT INTO @item (tenant, id) SELECT 9 - tenant, 30 + sum(times) % 9 FROM @journal GROUP BY 1
	ON CONFLICT DO NOTHING;
INSERT INTO @tally VALUES (T, I);
INSERT INTO @tally SELECT tenant, I FROM @account;
INSERT INTO @account VALUES (T) ON CONFLICT (tenant) DO UPDATE SET balance = N;
INSERT INTO @account VALUES (T) ON CONFLICT (tenant) DO NOTHING;
UPDATE @item SET n = n + 1 WHERE tenant = T RETURNING *;
UPDATE @item SET n = N, plan = DEFAULT WHERE id % 3 = 0 AND mood::text <> 'x' RETURNING twice;
UPDATE @account SET balance = balance + N * 10 WHERE tenant IN (T, T) RETURNING balance;
UPDATE @account a SET balance = (SELECT count(*) FROM @item i WHERE i.tenant = a.tenant);
UPDATE @account a SET balance = (SELECT count(*) FROM @account b WHERE b.balance <= a.balance);
UPDATE @item i SET n = (SELECT count(*) FROM @note o WHERE o.tenant = i.tenant) WHERE id = I;
UPDATE @item i SET n = (SELECT sum(times) % 20 FROM @journal j WHERE j.tenant = i.tenant)
	WHERE tenant = T;
UPDATE @item i SET n = a.balance % 20 FROM @account a WHERE a.tenant = 9 - i.tenant AND i.id = I;
UPDATE @item SET n = (SELECT min(n) FROM @item) WHERE id < N;
UPDATE @item SET tenant = tenant + 1 WHERE tenant = T AND id = I;
UPDATE @note SET body = concat(body, 'b') WHERE id < I RETURNING *;
DELETE FROM @item WHERE id IN (SELECT max(id) FROM @item GROUP BY tenant) RETURNING id;
DELETE FROM @note WHERE id % 5 = 0 RETURNING *;
DELETE FROM @account WHERE tenant = T AND balance > N RETURNING *;
WITH gone AS (DELETE FROM @item WHERE id = I RETURNING *)
	SELECT (SELECT count(*) FROM gone), count(*) FROM @item;
WITH gone AS (DELETE FROM @note WHERE id = I RETURNING *)
	INSERT INTO @note SELECT 9 - tenant, id FROM gone;
DECLARE c CURSOR FOR SELECT tenant, id FROM @item; DELETE FROM @item WHERE id % 7 = N;
	FETCH ALL FROM c; CLOSE c;
SAVEPOINT s; SET LOCAL app.tenant = T; DELETE FROM @item WHERE tenant = T; ROLLBACK TO s;
MERGE INTO @account USING (SELECT) s ON tenant = T WHEN MATCHED THEN UPDATE SET balance = N;
TRUNCATE @tally;
LOCK @account;
SELECT * FROM @item WHERE tenant = T ORDER BY id DESC LIMIT 3;
SELECT id FROM @item WHERE tenant = T ORDER BY id LIMIT 1 FOR UPDATE;
SELECT id FROM @item WHERE tenant = T ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED;
SELECT balance FROM @account WHERE tenant = T FOR SHARE NOWAIT;
SELECT a.tenant, count(i.id), sum(twice) FROM @account a LEFT JOIN @item i USING (tenant)
	GROUP BY 1;
SELECT * FROM @note;
SELECT count(*) FROM @note JOIN @item USING (tenant) WHERE item.id < I;
SQL

my @settings = (
	q{TimeZone = 'Asia/Tokyo'},
	q{DateStyle = 'German'},
	q{IntervalStyle = 'iso_8601'},
	'enable_partitionwise_join = on',
	'enable_hashjoin = off',
	'enable_material = off');

# All that may be refused, with SQLSTATE 0A000.
my @refusals = (
	qr/(?:MERGE|TRUNCATE|LOCK TABLE|SKIP LOCKED|NOWAIT) is not supported through router/,
	qr/ON CONFLICT with a conflict target is not supported/,
	qr/cannot apply the row security of table "note".*as another role/s,
	qr/cannot fire the statement triggers of table "tally"/,
	qr/cannot read router "\w+" again in a query that has written to it/,
	qr/cannot change the shard key/);

my ($serial, $extra, $mood) = (0, undef, 'mood');
my @migrations = (
	sub { 'ALTER TABLE item ALTER plan SET DEFAULT ' . q{'plan} . ++$serial . q{'} },
	sub {
		my $sql = $extra ? "ALTER TABLE item DROP $extra; " : '';
		$extra = 'extra' . ++$serial;
		return "${sql}ALTER TABLE item ADD $extra int DEFAULT $serial";
	},
	sub {
		my $old = $mood;
		$mood = 'mood' . ++$serial;
		return "CREATE TYPE $mood AS ENUM ('sad', 'glad'); ALTER TABLE item ALTER mood DROP DEFAULT,
			ALTER mood TYPE $mood USING mood::text::$mood, ALTER mood SET DEFAULT 'glad';
			DROP TYPE $old";
	},
	sub { sprintf pick('REVOKE %s FROM web, api', 'GRANT %s TO web, api'), 'DELETE ON item' },
	sub { 'ALTER TABLE note ' . pick(qw(ENABLE ENABLE DISABLE)) . ' ROW LEVEL SECURITY' });

# Returns the sorted rows or the SQLSTATE, and the whole error.
sub outcome
{
	my ($node, $sql, $schema) = @_;
	my ($failed, $rows, $error) =
	  $node->try("\\set VERBOSITY verbose\n\\set QUIET off\n" . $sql =~ s/@/$schema./gr);
	return (join("\n", sort split /\n/, $rows), '') if !$failed;
	return ($error =~ /ERROR:\s+(\w{5})/ ? "error $1" : $error, $error);
}

sub transaction
{
	my $tenant = 1 + int rand 8;
	my %values = (
		T => sub { rand() < 0.6 ? $tenant : 1 + int rand 8 },
		I => sub { 1 + int rand 30 },
		N => sub { int rand 15 });
	my @parts = (
		'BEGIN',
		'SET LOCAL ROLE ' . pick($owner, $owner, 'web', 'web', 'api'),
		"SET LOCAL app.tenant = $tenant",
		(map { "SET LOCAL $_" } grep { rand() < 0.25 } @settings),
		map { pick(@statements) } 0 .. rand 2);
	return join(";\n", @parts, 'COMMIT') =~ s/\b([TIN])\b/$values{$1}->()/ger;
}

my $contents = join ';', map { "SELECT '$_', * FROM \@$_" } @tables;
my (%seen, @wrong);
for my $step (1 .. $ENV{STEPS} // 400)
{
	if ($step % 20 == 10)
	{
		migrate($migrations[ $step / 20 % @migrations ]->());
		$seen{migration}++;
	}
	elsif ($step % 20 == 0)
	{
		my $buckets = join ', ', map { 'converge.bucket_of(' . (1 + int rand 8) . ')' } 1 .. 3;
		my $target = pick(qw(east west));
		$seen{moved} +=
		  pick(@nodes)->sql("SELECT converge.move_buckets(ARRAY[$buckets], '$target')");
	}
	my $sql = $step % 10 == 0 ? $contents : transaction();
	my ($got, $error) = outcome(pick(@nodes), $sql, 'router');
	if ($got eq 'error 0A000')
	{
		my $refusal = first { $error =~ $_ } @refusals;
		push @wrong, "$sql\n$error" if !$refusal || $error !~ /Connect directly|shard key/;
		$seen{refused}++;
		next;
	}
	my ($expected) = outcome($plain, $sql, 'public');
	$seen{ $error ? 'same error' : 'same rows' }++;
	next if $got eq $expected;
	push @wrong, "step $step: $sql\n--- router:\n$got\n$error\n--- one server:\n$expected";
	last;
}
note join ', ', map { "$_: $seen{$_}" } sort keys %seen;
is(join("\n\n", @wrong), '', 'each transaction does what it does on one server, or is refused');
cmp_ok($seen{'same rows'}, '>', $seen{refused} + $seen{'same error'}, 'most transactions succeed');
cmp_ok($seen{moved}, '>', 0, 'buckets were moved in between');
is($shards->findings, '', 'check() finds nothing afterwards');

done_testing();
