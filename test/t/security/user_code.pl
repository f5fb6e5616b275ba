# Users' code means the same on every node, and has only its owner's rights: in create_group(), in a
# join, and when changes are applied.
use strict;
use warnings;
use Group;
use Test::More;

my $g =
  Group->new(conf => "timezone = 'Asia/Tokyo'\n", roles => 'CREATE ROLE shop; CREATE ROLE guest');
my ($a, $b) = map { $g->database($_, 'OWNER shop') } qw(a b);

sub shop
{
	my ($node, $sql) = @_;
	return $node->sql("SET client_min_messages = error; SET ROLE shop; $sql");
}

# Since 17 the server itself builds indexes and materialized views without a search path.
my $prefix = $a->sql('SHOW server_version_num') >= 170000 ? 'public.' : '';
shop($a, <<"SQL");
CREATE FUNCTION digits(t text) RETURNS text LANGUAGE plpgsql IMMUTABLE AS \$\$ BEGIN
	IF current_user <> 'shop' THEN RAISE LOG 'digits() runs as %', current_user; END IF;
	RETURN regexp_replace(t, '[^0-9]', '', 'g'); END \$\$;
CREATE FUNCTION is_phone(t text) RETURNS bool
	LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN length(digits(t)) > 2; END';
CREATE FUNCTION plain(t text) RETURNS text LANGUAGE sql IMMUTABLE AS 'SELECT ${prefix}digits(t)';
CREATE FUNCTION both_of(x text, y text) RETURNS text
	LANGUAGE sql IMMUTABLE AS 'SELECT digits(least(x, y) || greatest(x, y))';
CREATE DOMAIN phone AS text CHECK (is_phone(VALUE));
CREATE DOMAIN daytime AS timestamptz CHECK (extract(hour FROM VALUE) BETWEEN 9 AND 17);
CREATE TYPE slot AS (at daytime, length interval);
CREATE TABLE contact (id serial PRIMARY KEY,
	phone text CHECK (is_phone(phone)), others phone[] DEFAULT '{110}',
	dial text GENERATED ALWAYS AS (plain('+81') || plain(phone)) STORED, note text);
CREATE UNIQUE INDEX ON contact (plain(phone));
CREATE TABLE call_log (phone phone, contact int REFERENCES contact);
CREATE INDEX ON call_log (plain(phone));
CREATE TABLE visit (id int PRIMARY KEY, at timestamptz, CHECK (id < digits('9-9-9')::int))
	PARTITION BY RANGE (id);
CREATE TABLE visit_1 PARTITION OF visit (CHECK (extract(hour FROM at) BETWEEN 9 AND 17))
	FOR VALUES FROM (0) TO (500);
CREATE TABLE booking (slot slot PRIMARY KEY, who phone);
CREATE TABLE "x; Owner: postgres" (id int PRIMARY KEY, p phone[] DEFAULT '{119}');
CREATE TABLE area (phone text) PARTITION BY LIST ((plain('+81') || plain(phone)));
CREATE TABLE area_rest PARTITION OF area DEFAULT;
INSERT INTO area VALUES ('1-1');
CREATE TABLE sale (id int PRIMARY KEY, at timestamptz);
INSERT INTO contact (phone) VALUES ('1-1-1');
INSERT INTO call_log VALUES ('1-1-1', 1);
INSERT INTO visit VALUES (1, '2026-03-02 10:00');
INSERT INTO booking VALUES ('("2026-03-02 10:00",1h)', '111');
INSERT INTO sale VALUES (1, '2026-03-02 08:00'), (-1, '2026-03-02 08:00');
ALTER TABLE sale ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY positive ON sale USING (id > 0);
CREATE MATERIALIZED VIEW daily AS SELECT plain(at::date::text), count(*) FROM sale GROUP BY 1;
SQL

sub same_rows
{
	my ($what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my $rows = join '',
	  map { "SELECT t::text FROM $_ t ORDER BY 1;" } qw(contact call_log visit booking area sale);
	$_->wait_synced for $a, $b;
	return is(shop($b, $rows), shop($a, $rows), $what);
}

$g->create('a', 'ddl => true');
$g->join('b', 'a', 'ddl => true');
same_rows('a join copies rows whose constraints use short names and local time');
is(shop($b, 'TABLE daily'), '20260302|1', 'a materialized view is filled as by its owner');

shop(
	$b, q{INSERT INTO contact (phone) SELECT '2-2-' || i FROM generate_series(1, 50) i;
		BEGIN; INSERT INTO call_log VALUES ('2-2-2', 1);
		INSERT INTO visit VALUES (2, '2026-03-02 09:30');
		INSERT INTO sale VALUES (2, now()); UPDATE booking SET who = '222';
		UPDATE area SET phone = '2'; COMMIT}
);
same_rows('replication applies rows whose constraints use short names and local time');
is($a->sql(q{SELECT count(*) FROM converge.compare('booking', 'b')}), '0',
	'keys are encoded alike');
is( $a->sql(
		q{SELECT count(*) FROM converge.states WHERE relid = 'booking'::regclass AND key <> ''}),
	'1',
	'a key has one state in all time zones');

shop($a, q{SELECT converge.set_strategy('contact', 'note', 'function:public.both_of')});
$b->wait_synced;
$a->pause('b');
$b->pause('a');
shop(
	$a, q{UPDATE contact SET note = 'a1' WHERE id = 1; INSERT INTO contact (phone) VALUES ('7-7-7');
		UPDATE booking SET who = '333'});
shop(
	$b, q{UPDATE contact SET note = 'b2' WHERE id = 1; INSERT INTO contact (phone) VALUES ('777');
		UPDATE booking SET who = '444'});
$a->resume('b');
$b->resume('a');
same_rows('conflicts are resolved');
is(shop($b, 'SELECT note FROM contact WHERE id = 1'),
	'12', 'a merge function with a short name is found');
like($a->sql(q{SELECT key FROM converge.conflicts WHERE key ? 'slot'}),
	qr/T01:00:00\+00/, 'conflicts are logged in UTC');
is($a->sql(q{SELECT count(*) FROM converge.diagnostics WHERE code = 'function_not_in_path'}),
	'0', 'check() misses no function in the path');
shop($a, q{UPDATE contact SET phone = '7-7-8' WHERE dial = '81777'});
ok($a->wait_for('SELECT count(*) FROM converge.quarantine', '0'), 'a quarantined row comes back');

# --- settings and constraints that come later -----------------------------------------------------
$a->sql(q{ALTER ROLE shop SET timezone = 'America/Lima'});
shop(
	$a, q{SET timezone = 'America/Lima';
		ALTER TABLE sale ADD CHECK (id < 3 OR extract(hour FROM at) = 12);
		INSERT INTO sale VALUES (3, '2026-03-02 12:00')}
);
same_rows('the settings of the owner count at once');
$a->sql('ALTER ROLE shop RESET timezone');
unlike(
	PostgreSQL::Test::Utils::slurp_file($g->server->logfile),
	qr/LOG: +digits\(\) runs as/,
	'the code has only run as its owner');

# --- a schema in which another role can create objects --------------------------------------------
my $path = q{SELECT converge.owner_search_path('contact')};
is($b->sql($path), 'pg_catalog, public, pg_temp', 'the path has the schemas of the owner');
my $here = 'SET converge.replicate_ddl = off';
$b->sql("$here; GRANT CREATE ON SCHEMA public TO guest");
is($b->sql($path), 'pg_catalog, pg_temp', 'the path has no schema that another role can write');
shop($a, q{INSERT INTO call_log VALUES ('5-5-5', 1)});
ok( $b->wait_for(
		'SELECT last_error FROM converge.stat_peers',
		qr/digits.*schema "public", because role "guest" can create/s),
	'the error says why a schema is not in the path');
$b->sql("$here; "
	  . $b->sql(q{SELECT command FROM converge.diagnostics WHERE code = 'function_not_in_path'}));
same_rows('the commands of check() get the rows applied');

# --- built-in functions that a definition would call ----------------------------------------------
shop(
	$a, q{CREATE DOMAIN tenant AS text CHECK (VALUE <> current_setting('role'));
		CREATE TABLE flat (id int PRIMARY KEY, tenants tenant[] DEFAULT '{x}')});
$g->database('c', 'OWNER shop')->fails_ok(
	$g->join_call('c', 'a', 'ddl => true'),
	'42501',
	qr/would call function current_setting\(text\) as a superuser/,
	'built-in functions are refused if rights matter to them');

done_testing();
