-- pg_dump of a node of pg_converge 0.5.0, by tools/dump_release.sh
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA converge;
ALTER SCHEMA converge OWNER TO postgres;
CREATE EXTENSION IF NOT EXISTS pg_converge WITH SCHEMA converge;
COMMENT ON EXTENSION pg_converge IS 'equal, writable replicas: gossip, vector clocks and CRDTs inside the database';
CREATE FUNCTION public.longer(text, text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $_$ SELECT CASE WHEN length($1) >= length($2) THEN $1 ELSE $2 END $_$;
ALTER FUNCTION public.longer(text, text) OWNER TO application;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.pooled (
    id integer NOT NULL,
    n integer,
    v text,
    _converge converge.row_state
);
ALTER TABLE ONLY public.pooled ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.pooled OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.n IS '852493211843975 a row_function:public.merge_pooled';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.v IS '852493211843975 a row_function:public.merge_pooled';
CREATE FUNCTION public.merge_pooled(mine public.pooled, theirs public.pooled, info jsonb) RETURNS public.pooled
    LANGUAGE plpgsql IMMUTABLE
    AS $$BEGIN mine.n = greatest(mine.n, theirs.n);
			mine.v = greatest(mine.v, theirs.v); RETURN mine; END$$;
ALTER FUNCTION public.merge_pooled(mine public.pooled, theirs public.pooled, info jsonb) OWNER TO application;
CREATE TABLE public.pooled_out (
    id integer NOT NULL,
    n integer,
    v text
);
ALTER TABLE public.pooled_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.n IS '852493211865272 a row_function:public.merge_pooled_out';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.v IS '852493211865272 a row_function:public.merge_pooled_out';
CREATE FUNCTION public.merge_pooled_out(mine public.pooled_out, theirs public.pooled_out, info jsonb) RETURNS public.pooled_out
    LANGUAGE plpgsql IMMUTABLE
    AS $$BEGIN mine.n = greatest(mine.n, theirs.n);
			mine.v = greatest(mine.v, theirs.v); RETURN mine; END$$;
ALTER FUNCTION public.merge_pooled_out(mine public.pooled_out, theirs public.pooled_out, info jsonb) OWNER TO application;
CREATE TABLE public.counted (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1,
    _converge converge.row_state
);
ALTER TABLE ONLY public.counted ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.counted OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted.v IS '852493211830136 a counter';
CREATE TABLE public.counted_out (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1
);
ALTER TABLE public.counted_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted_out.v IS '852493211859638 a counter';
CREATE TABLE public.counters (
    id integer NOT NULL,
    gc converge.gcounter,
    pn converge.pncounter,
    bc converge.bcounter,
    hi converge.maxreg,
    lo converge.minreg,
    _converge converge.row_state
);
ALTER TABLE ONLY public.counters ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.counters OWNER TO application;
CREATE TABLE public.counters_out (
    id integer NOT NULL,
    gc converge.gcounter,
    pn converge.pncounter,
    bc converge.bcounter,
    hi converge.maxreg,
    lo converge.minreg
);
ALTER TABLE public.counters_out OWNER TO application;
CREATE TABLE public.documents (
    id integer NOT NULL,
    j jsonb,
    _converge converge.row_state
);
ALTER TABLE ONLY public.documents ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.documents OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.documents.j IS '852493211839545 a jsonb_merge';
CREATE TABLE public.documents_out (
    id integer NOT NULL,
    j jsonb
);
ALTER TABLE public.documents_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.documents_out.j IS '852493211862424 a jsonb_merge';
CREATE TABLE public.gone (
    id integer NOT NULL,
    v text,
    _converge converge.row_state
);
ALTER TABLE ONLY public.gone ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.gone OWNER TO application;
CREATE TABLE public.gone_out (
    id integer NOT NULL,
    v text
);
ALTER TABLE public.gone_out OWNER TO application;
CREATE TABLE public.keyless (
    n integer,
    _converge converge.row_state
);
ALTER TABLE ONLY public.keyless ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.keyless OWNER TO application;
COMMENT ON COLUMN public.keyless._converge IS 'row states, kept here until the table has a key';
CREATE TABLE public.many (
    id integer NOT NULL,
    n integer
);
ALTER TABLE public.many OWNER TO application;
CREATE TABLE public.names (
    id integer NOT NULL,
    v text,
    _converge converge.row_state
);
ALTER TABLE ONLY public.names ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.names OWNER TO application;
CREATE TABLE public.names_out (
    id integer NOT NULL,
    v text
);
ALTER TABLE public.names_out OWNER TO application;
CREATE TABLE public.nested (
    id integer NOT NULL,
    m converge.ormap,
    c converge.cart,
    d converge.document,
    _converge converge.row_state
);
ALTER TABLE ONLY public.nested ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.nested OWNER TO application;
CREATE TABLE public.nested_out (
    id integer NOT NULL,
    m converge.ormap,
    c converge.cart,
    d converge.document
);
ALTER TABLE public.nested_out OWNER TO application;
CREATE TABLE public.ranked (
    id integer NOT NULL,
    v text,
    n integer
);
ALTER TABLE public.ranked OWNER TO application;
CREATE TABLE public.registers (
    id integer NOT NULL,
    lww converge.lwwreg,
    mv converge.mvreg,
    ew converge.ewflag,
    dw converge.dwflag,
    plain text,
    other text,
    _converge converge.row_state
);
ALTER TABLE ONLY public.registers ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.registers OWNER TO application;
CREATE TABLE public.registers_out (
    id integer NOT NULL,
    lww converge.lwwreg,
    mv converge.mvreg,
    ew converge.ewflag,
    dw converge.dwflag,
    plain text,
    other text
);
ALTER TABLE public.registers_out OWNER TO application;
CREATE TABLE public.sets (
    id integer NOT NULL,
    gs converge.gset,
    tp converge.twopset,
    o converge.orset,
    rw converge.rwset,
    _converge converge.row_state
);
ALTER TABLE ONLY public.sets ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.sets OWNER TO application;
CREATE TABLE public.sets_out (
    id integer NOT NULL,
    gs converge.gset,
    tp converge.twopset,
    o converge.orset,
    rw converge.rwset
);
ALTER TABLE public.sets_out OWNER TO application;
CREATE TABLE public.stays (
    id integer NOT NULL,
    v text,
    _converge converge.row_state
);
ALTER TABLE ONLY public.stays ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.stays OWNER TO application;
CREATE TABLE public.stays_out (
    id integer NOT NULL,
    v text
);
ALTER TABLE public.stays_out OWNER TO application;
CREATE TABLE public.strategies (
    id integer NOT NULL,
    n integer,
    hi integer,
    lo integer,
    u text[],
    f text,
    sib text,
    _converge converge.row_state
);
ALTER TABLE ONLY public.strategies ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.strategies OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.n IS '852493211850592 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.hi IS '852493211847129 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.lo IS '852493211847780 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.u IS '852493211858718 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.f IS '852493211846419 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.sib IS '852493211856330 a siblings';
CREATE TABLE public.strategies_out (
    id integer NOT NULL,
    n integer,
    hi integer,
    lo integer,
    u text[],
    f text,
    sib text
);
ALTER TABLE public.strategies_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.n IS '852493211873923 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.hi IS '852493211871122 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.lo IS '852493211873209 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.u IS '852493211876869 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.f IS '852493211866058 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.sib IS '852493211876347 a siblings';
COPY converge.gone_tables (schema_name, table_name, gone) FROM stdin;
\.
COPY converge.seen_commands (id) FROM stdin;
a:852493206756024
a:852493206772396
a:852493206814372
a:852493206984084
a:852493207184300
a:852493207331303
a:852493207539395
a:852493207631260
a:852493207736219
a:852493207835229
a:852493207957246
a:852493208058580
a:852493208149801
a:852493208233213
a:852493208287508
a:852493208296743
a:852493208310948
a:852493208375628
a:852493208494531
a:852493208551090
a:852493208632236
a:852493208633279
a:852493208646686
a:852493208653785
a:852493208680075
a:852493208766810
a:852493208872840
a:852493208951452
a:852493209062249
a:852493209063092
a:852493209085372
a:852493209161814
a:852493209254810
a:852493209325434
a:852493209398773
a:852493209446972
a:852493209512129
a:852493209552921
a:852493209611918
a:852493209613015
a:852493209629259
a:852493209679243
a:852493209758745
a:852493209817724
a:852493209875110
a:852493209879256
a:852493209891152
a:852493209892418
a:852493209903469
a:852493209953320
a:852493210013817
a:852493210074777
a:852493210127422
a:852493210129147
a:852493210142459
a:852493210186382
\.
COPY converge.state_packs (relid, layer, last_hash, first_hash, states, body) FROM stdin;
public.many	0	140	9	132	\\x0184010201050d10010011000000092000009de4d0d8e8eac1010161050d100100110000004120000080e5d0d8e8eac1010161000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f80818283000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000001010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101099d0aa70ba90cac0dae0eb00fb210b811bb12c113c714c915cb16cd17cf18d619d71ad91bda1cdb1ddc1edd1fde20df21e022e123e224e325e426e527e628e729e82ae92bea2ceb2dec2eed2fee30ef31f032f133f234f335f436f537f638f739f83af93bfa3cfb3dfc3efd3ffe40ff4180428143824483458446854786488749884a8b4b8c4c8d4d8e4e8f4f90509151925293539454955596569757985899599a5a9b5b9c5c9d5d9e5e9f5fa060a161a262a363a464a565a666a767a868a969aa6aab6bac6cad6dae6eaf6fb070b171b272b373b474b575b676b777b878b979ba7abb7bbc7cbd7dbe7ebf7fc080c181c282c383c484c585c686c787c888c989ca8acb8bcc8ccd
public.many	1	140	109	32	\\x01200101050010110000006d000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c
\.
COPY converge.states (keyhash, relid, key, state, deleted) FROM stdin;
-9223372036854775808	public.many	\\x	\N	f
-9223372036854775808	public.ranked	\\x	\N	f
-9223372036854775808	public.counted_out	\\x	\N	f
-9223372036854775808	public.counters_out	\\x	\N	f
-9223372036854775808	public.documents_out	\\x	\N	f
-9223372036854775808	public.names_out	\\x	\N	f
-9223372036854775808	public.nested_out	\\x	\N	f
-9223372036854775808	public.registers_out	\\x	\N	f
-9223372036854775808	public.sets_out	\\x	\N	f
-9223372036854775808	public.strategies_out	\\x	\N	f
-9223372036854775808	public.gone_out	\\x	\N	f
-9223372036854775808	public.pooled_out	\\x	\N	f
-9223372036854775808	public.stays_out	\\x	\N	f
2	public.counted_out	\\x1100000002	\\x220000d4c0ced8e8eac1010161014b146e46120000010161d4c0ced8e8eac1010002e80700	f
3	public.counted_out	\\x1100000003	\\x220000dec0ced8e8eac1010161014b146e46120000010161dec0ced8e8eac1010002e80700	f
12	public.counted_out	\\x110000000c	\\x220000eec0ced8e8eac1010161014b146e46120000010161eec0ced8e8eac1010002e80700	f
13	public.counted_out	\\x110000000d	\\x220000fdc0ced8e8eac1010161014b146e46120000010161fdc0ced8e8eac1010002e80700	f
2	public.gone_out	\\x1100000002	\\x200000a0d2ced8e8eac1010161	f
3	public.gone_out	\\x1100000003	\\x200000a4d2ced8e8eac1010161	f
12	public.gone_out	\\x110000000c	\\x200000b2d2ced8e8eac1010161	f
13	public.gone_out	\\x110000000d	\\x200000b5d2ced8e8eac1010161	f
2	public.names_out	\\x1100000002	\\x200000a6d5ced8e8eac1010161	f
2	public.stays_out	\\x1100000002	\\x200000bba4cfd8e8eac1010161	f
3	public.stays_out	\\x1100000003	\\x200000bfa4cfd8e8eac1010161	f
12	public.stays_out	\\x110000000c	\\x200000c5a4cfd8e8eac1010161	f
13	public.stays_out	\\x110000000d	\\x200000c8a4cfd8e8eac1010161	f
22	public.stays_out	\\x1100000016	\\x200000cda4cfd8e8eac1010161	f
23	public.stays_out	\\x1100000017	\\x200000d4a4cfd8e8eac1010161	f
2	public.many	\\x1100000002	\\x200000e9e3d0d8e8eac1010161	f
3	public.many	\\x1100000003	\\x200000ede3d0d8e8eac1010161	f
4	public.many	\\x1100000004	\\x200000f5e3d0d8e8eac1010161	f
5	public.many	\\x1100000005	\\x200000fce3d0d8e8eac1010161	f
6	public.many	\\x1100000006	\\x20000082e4d0d8e8eac1010161	f
7	public.many	\\x1100000007	\\x20000088e4d0d8e8eac1010161	f
8	public.many	\\x1100000008	\\x2000008fe4d0d8e8eac1010161	f
101	public.many	\\x1100000065	\N	t
102	public.many	\\x1100000066	\N	t
103	public.many	\\x1100000067	\N	t
104	public.many	\\x1100000068	\N	t
105	public.many	\\x1100000069	\N	t
106	public.many	\\x110000006a	\N	t
107	public.many	\\x110000006b	\N	t
108	public.many	\\x110000006c	\N	t
1	public.many	\\x1100000001	\\x200890996b008ee3d0d8e8eac101253f33be0161	f
11	public.many	\\x110000000b	\N	t
3	public.ranked	\\x1100000003	\\x2010c0f42e0001e7b717abb7efd8e8eac101253f33be9ade28e40161	f
11	public.counted_out	\\x110000000b	\\x2b0000a8ee87d9e8eac101016101000101a6040101c2ad390101a60400014b146e461e0000010161a8ee87d9e8eac101c2ad3902e01282ea87d9e8eac10102e807	f
11	public.gone_out	\\x110000000b	\\x25000085c688d9e8eac101016101000101951a0101d6f3390101951a	f
1	public.names_out	\\x1100000001	\\x2008f4ea7300e1d4ced8e8eac1014b146e460161	f
11	public.names_out	\\x110000000b	\\x200000a1cc88d9e8eac1010161	f
11	public.stays_out	\\x110000000b	\\x21000084c689d9e8eac101016101000101c2210101c2a13a0101c221	f
1	public.counters_out	\\x1100000001	\\x2001988473fa8a820100fecbced8e8eac10101610162	f
1	public.documents_out	\\x1100000001	\\x2201eeb073928b820100decfced8e8eac10101610162014096d7d23b0a020161016295a888d9e8eac1010602cc5d050592ad07808aa20f0592ad07808aa20f0692ad07aebee4e30000e27a7cf90000ff55aea50592ad07	f
4	public.gone_out	\\x1100000004	\\x200900cabd82010002a7d2ced8e8eac1014b146e4601610162	f
1	public.nested_out	\\x1100000001	\\x2001febf73d8be82010091f2ced8e8eac10101610162	f
1	public.pooled_out	\\x1100000001	\\x2209fae073fcf482010002a4f5ced8e8eac101586c81f80161016201586c81f83801020161e1e588d9e8eac1010f253f33be11000000014b146e4605610162e2af90d9e8eac10110253f33be11000000004b146e4609623100	f
1	public.registers_out	\\x1100000001	\\x2011f4df73debe8201000002c095cfd8e8eac1016cd6886a7ea5136101610162	f
1	public.sets_out	\\x1100000001	\\x2001eed273faae820100fda0cfd8e8eac10101610162	f
31	public.stays_out	\\x110000001f	\\x2001fdec0d0001d7bc90d9e8eac10101610162	f
1	public.strategies_out	\\x1100000001	\\x2229aea974d6918201000202020202b1b6cfd8e8eac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be21000002016188cb89d9e8eac101d7943a011e0001629cbf90d9e8eac101000103005446f90c1f0102016188cb89d9e8eac1010309613101629cbf90d9e8eac101030962310059b9b187590102016188cb89d9e8eac101207d0000000100000000000000190000000200000001000000017800000002613101629cbf90d9e8eac101207d000000010000000000000019000000020000000100000001780000000262310067188e74200102016188cb89d9e8eac101040d78616101629cbf90d9e8eac1010309786200ac714a76230102016188cb89d9e8eac1010511fffffff201629cbf90d9e8eac1010511fffffff300daa7a564230102016188cb89d9e8eac10105110000001301629cbf90d9e8eac10105110000001100	f
1001	public.many	\\x11000003e9	\\x20000098b58ed9e8eac1010162	f
1	public.counted_out	\\x1100000001	\\x2b01eed272a0f5810100abc0ced8e8eac101016101620201b7a9390201000101b7a93900010001b7a9391eb7fee3551901020001610087beced8e8eac101028ffc9cb1d1d583030200014b146e46200000020161abc0ced8e8eac1010002e807000162fbba8fd9e8eac10100011200	f
1	public.stays_out	\\x1100000001	\\x2109ecff73ccad82010002aea4cfd8e8eac1014b146e46016101620201f6ff390201000101f6ff3900	f
\.
COPY public.counted (id, v, pn, _converge) FROM stdin;
2	500	1 {a 1@852493211998475}	\\x2200008db2ccd8e8eac1010161014b146e461200000101618db2ccd8e8eac1010002e80700
3	500	1 {a 1@852493211998488}	\\x22000099b2ccd8e8eac1010161014b146e4612000001016199b2ccd8e8eac1010002e80700
12	500	1 {a 1@852493211998502}	\\x220000a7b2ccd8e8eac1010161014b146e46120000010161a7b2ccd8e8eac1010002e80700
13	500	1 {a 1@852493211998508}	\\x220000adb2ccd8e8eac1010161014b146e46120000010161adb2ccd8e8eac1010002e80700
11	700	1 {a reset 1@852493211998495 1@852493211998495! 1@852493212927383}	\\x2b0000a58b85d9e8eac101016101000101d805010185d9380101d80500014b146e461e0000010161a58b85d9e8eac10185d93802e012cd8585d9e8eac10102e807
1	509	2 {a 1@852493211998216, b 1@852493213064836}	\\x2b01e8a871b29a82010094b0ccd8e8eac101016101620201b4d4380201000101b4d43800010001b4d4381eb7fee3551901020001610088b0ccd8e8eac1010291e098b1d1d583030200014b146e4620000002016194b0ccd8e8eac1010002e807000162adbd8dd9e8eac10100011200
\.
COPY public.counted_out (id, v, pn) FROM stdin;
2	500	1 {a 1@852493212032868}
3	500	1 {a 1@852493212032872}
12	500	1 {a 1@852493212032878}
13	500	1 {a 1@852493212032881}
11	700	1 {a reset 1@852493212032876 1@852493212032876! 1@852493212972603}
1	509	2 {a 1@852493212032775, b 1@852493213097267}
\.
COPY public.counters (id, gc, pn, bc, hi, lo, _converge) FROM stdin;
1	4 {a 1@852493212004146 1@852493212933332, b 2@852493213073111}	13 {a 10@852493212004149 5@852493212933337, b -2@852493213073117}	13 >= 0 {a +10@852493212004099 +1@852493212933341 -2@852493212933346, b +4@852493213073121}	19	-14	\\x20018ab77190bf820100b7deccd8e8eac10101610162
\.
COPY public.counters_out (id, gc, pn, bc, hi, lo) FROM stdin;
1	4 {a 1@852493212034371 1@852493212976800, b 2@852493213100149}	13 {a 10@852493212034373 5@852493212976807, b -2@852493213100153}	13 >= 0 {a +10@852493212034347 +1@852493212976810 -2@852493212976816, b +4@852493213100157}	19	-14
\.
COPY public.documents (id, j, _converge) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}	\\x2201bc807196848201008982cdd8e8eac10101610162014096d7d23b0a0201610162a7c285d9e8eac1010602cc5d0505edc108808aa20f05edc108808aa20f06edc108aebee4e30000e27a7cf90000ff55aea505edc108
\.
COPY public.documents_out (id, j) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}
\.
COPY public.gone (id, v, _converge) FROM stdin;
2	x	\\x200000fe92cdd8e8eac1010161
3	x	\\x2000008393cdd8e8eac1010161
12	x	\\x2000008c93cdd8e8eac1010161
13	x	\\x2000008e93cdd8e8eac1010161
11	a	\\x250000e7ef85d9e8eac101016101000101f51f0101dedc380101f51f
4	b	\\x20090096ec810100028693cdd8e8eac1014b146e4601610162
\.
COPY public.gone_out (id, v) FROM stdin;
2	x
3	x
12	x
13	x
11	a
4	b
\.
COPY public.keyless (n, _converge) FROM stdin;
2	\\x20000097bcd0d8e8eac1010161
3	\\x2000009bbcd0d8e8eac1010161
10	\\x2008baaa6b0082bbd0d8e8eac101253f33be0161
-1	\\x200000d48b8ed9e8eac1010162
\.
COPY public.many (id, n) FROM stdin;
2	0
3	0
4	0
5	0
6	0
7	0
8	0
9	0
10	0
12	0
13	0
14	0
15	0
16	0
17	0
18	0
19	0
20	0
21	0
22	0
23	0
24	0
25	0
26	0
27	0
28	0
29	0
30	0
31	0
32	0
33	0
34	0
35	0
36	0
37	0
38	0
39	0
40	0
41	0
42	0
43	0
44	0
45	0
46	0
47	0
48	0
49	0
50	0
51	0
52	0
53	0
54	0
55	0
56	0
57	0
58	0
59	0
60	0
61	0
62	0
63	0
64	0
65	0
66	0
67	0
68	0
69	0
70	0
71	0
72	0
73	0
74	0
75	0
76	0
77	0
78	0
79	0
80	0
81	0
82	0
83	0
84	0
85	0
86	0
87	0
88	0
89	0
90	0
91	0
92	0
93	0
94	0
95	0
96	0
97	0
98	0
99	0
100	0
1	1
1001	100
\.
COPY public.names (id, v, _converge) FROM stdin;
2	y	\\x200000f0a2cdd8e8eac1010161
1	u1	\\x20088ea97200d9a1cdd8e8eac1014b146e460161
11	n1	\\x20000094b886d9e8eac1010161
\.
COPY public.names_out (id, v) FROM stdin;
2	y
1	u1
11	n1
\.
COPY public.nested (id, m, c, d, _converge) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493212014763 1 at a@852493212014764], "b": pncounter 5 {a 2@852493212950455, b 3@852493213084706} at [a@852493212950455, b@852493213084706]} at [a@852493212950455, b@852493213084706]} seen {a 852493212014765}	{"ink": 1 {b 1@852493213084727} at [b@852493213084727], "pen": 3 {a 1@852493212014768 2@852493212950474} at [a@852493212950474]} seen {a 852493212014768}	document "b1 Hello a1" {a@852493212014776 start "Hello", a@852493212950495 after a@852493212014776:4 " a1", b@852493213084741 before a@852493212014776:0 "b1 "}	\\x2001909f72e2ce820100b9b1cdd8e8eac10101610162
\.
COPY public.nested_out (id, m, c, d) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493212039300 1 at a@852493212039301], "b": pncounter 5 {a 2@852493212985498, b 3@852493213108273} at [a@852493212985498, b@852493213108273]} at [a@852493212985498, b@852493213108273]} seen {a 852493212039302}	{"ink": 1 {b 1@852493213108293} at [b@852493213108293], "pen": 3 {a 1@852493212039305 2@852493212985517} at [a@852493212985517]} seen {a 852493212039305}	document "b1 Hello a1" {a@852493212039314 start "Hello", a@852493212985537 after a@852493212039314:4 " a1", b@852493213108306 before a@852493212039314:0 "b1 "}
\.
COPY public.pooled (id, n, v, _converge) FROM stdin;
1	1	b1	\\x2209b0cf72dce3820100029ec6cdd8e8eac101586c81f80161016201586c81f83801020161f6ed86d9e8eac1010f253f33be11000000014b146e46056101628cf88ed9e8eac10110253f33be11000000004b146e4609623100
\.
COPY public.pooled_out (id, n, v) FROM stdin;
1	1	b1
\.
COPY public.ranked (id, v, n) FROM stdin;
3	x	1
\.
COPY public.registers (id, lww, mv, ew, dw, plain, other, _converge) FROM stdin;
1	b@852493213092248 "b1"	[a@852493212957779 "a1", b@852493213092252 "b1"] seen {a 852493212026052}	true [a@852493212957784]	false [a@852493212957785 -, b@852493213092258] seen {a 852493212026054}	b1	a1	\\x2011bade71cc938201000002c889ced8e8eac1016cd6886a7ea5136101610162
\.
COPY public.registers_out (id, lww, mv, ew, dw, plain, other) FROM stdin;
1	b@852493213112870 "b1"	[a@852493212992111 "a1", b@852493213112874 "b1"] seen {a 852493212043762}	true [a@852493212992116]	false [a@852493212992117 -, b@852493213112880] seen {a 852493212043764}	b1	a1
\.
COPY public.sets (id, gs, tp, o, rw, _converge) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493213093345, 2 a@852493212029030, 3 a@852493212029031} seen {a 852493212029029}	{2 a@852493212029033, 3 a@852493212029034} removed {1 a@852493212958981 - b@852493213093358} seen {a 852493212029032}	\\x2001d6c271a6f6810100eba0ced8e8eac10101610162
\.
COPY public.sets_out (id, gs, tp, o, rw) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493213113349, 2 a@852493212045263, 3 a@852493212045264} seen {a 852493212045262}	{2 a@852493212045267, 3 a@852493212045268} removed {1 a@852493212992770 - b@852493213113360} seen {a 852493212045266}
\.
COPY public.stays (id, v, _converge) FROM stdin;
2	x	\\x20000080a5ced8e8eac1010161
3	x	\\x20000083a5ced8e8eac1010161
12	x	\\x20000087a5ced8e8eac1010161
13	x	\\x20000089a5ced8e8eac1010161
22	x	\\x2000008ca5ced8e8eac1010161
23	x	\\x2000008da5ced8e8eac1010161
11	a	\\x210000a8c987d9e8eac101016101000101e3410101a3a4390101e341
1	b	\\x21098ac671e29882010002aaa4ced8e8eac1014b146e4601610162020185e338020100010185e33800
31	b	\\x2001edd10f0001d9b28fd9e8eac10101610162
\.
COPY public.stays_out (id, v) FROM stdin;
2	x
3	x
12	x
13	x
22	x
23	x
11	a
1	b
31	b
\.
COPY public.strategies (id, n, hi, lo, u, f, sib, _converge) FROM stdin;
1	13	19	-14	{x,a1,b1}	xaa	b1	\\x2229cad872e89c820100020202020299a8ced8e8eac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be210000020161bed487d9e8eac101a5ac39011e000162cdb68fd9e8eac101000103005446f90c1f01020161bed487d9e8eac101030961310162cdb68fd9e8eac101030962310059b9b1875901020161bed487d9e8eac101207d000000010000000000000019000000020000000100000001780000000261310162cdb68fd9e8eac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161bed487d9e8eac101040d7861610162cdb68fd9e8eac1010309786200ac714a762301020161bed487d9e8eac1010511fffffff20162cdb68fd9e8eac1010511fffffff300daa7a5642301020161bed487d9e8eac1010511000000130162cdb68fd9e8eac10105110000001100
\.
COPY public.strategies_out (id, n, hi, lo, u, f, sib) FROM stdin;
1	13	19	-14	{x,a1,b1}	xaa	b1
\.
ALTER TABLE ONLY public.counted_out
    ADD CONSTRAINT counted_out_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.counted
    ADD CONSTRAINT counted_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.counters_out
    ADD CONSTRAINT counters_out_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.counters
    ADD CONSTRAINT counters_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.documents_out
    ADD CONSTRAINT documents_out_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.documents
    ADD CONSTRAINT documents_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.gone_out
    ADD CONSTRAINT gone_out_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.gone
    ADD CONSTRAINT gone_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.many
    ADD CONSTRAINT many_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.names_out
    ADD CONSTRAINT names_out_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.names_out
    ADD CONSTRAINT names_out_v_key UNIQUE (v);
ALTER TABLE ONLY public.names
    ADD CONSTRAINT names_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.names
    ADD CONSTRAINT names_v_key UNIQUE (v);
ALTER TABLE ONLY public.nested_out
    ADD CONSTRAINT nested_out_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.nested
    ADD CONSTRAINT nested_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.pooled_out
    ADD CONSTRAINT pooled_out_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.pooled
    ADD CONSTRAINT pooled_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.ranked
    ADD CONSTRAINT ranked_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.ranked
    ADD CONSTRAINT ranked_v_key UNIQUE (v);
ALTER TABLE ONLY public.registers_out
    ADD CONSTRAINT registers_out_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.registers
    ADD CONSTRAINT registers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sets_out
    ADD CONSTRAINT sets_out_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sets
    ADD CONSTRAINT sets_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.stays_out
    ADD CONSTRAINT stays_out_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.stays
    ADD CONSTRAINT stays_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.strategies_out
    ADD CONSTRAINT strategies_out_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.strategies
    ADD CONSTRAINT strategies_pkey PRIMARY KEY (id);
CREATE INDEX keyless__converge_birth_idx ON public.keyless USING btree (converge.birth(_converge));
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.counted FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.counted_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.counters FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.counters_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.documents FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.documents_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.gone FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.gone_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.keyless FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.many FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.names FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.names_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.nested FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.nested_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.pooled FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.pooled_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.ranked FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.registers FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.registers_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.sets FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.sets_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.stays FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.stays_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.strategies FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.strategies_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.counted FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.counted_out FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.counters FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.counters_out FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.documents FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.documents_out FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.gone FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.gone_out FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.keyless FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.many FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.names FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.names_out FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.nested FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.nested_out FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.pooled FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.pooled_out FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.ranked FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.registers FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.registers_out FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.sets FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.sets_out FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.stays FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.stays_out FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.strategies FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.strategies_out FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.counted FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.counted_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.counters FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.counters_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.documents FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.documents_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.gone FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.gone_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.keyless FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.many FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.names FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.names_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.nested FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.nested_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.pooled FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.pooled_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.ranked FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.registers FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.registers_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.sets FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.sets_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.stays FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.stays_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.strategies FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.strategies_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
GRANT USAGE ON SCHEMA converge TO replicator;
GRANT ALL ON FUNCTION converge."fetch"(request bytea) TO replicator;
GRANT ALL ON FUNCTION converge.hello(request bytea) TO replicator;
REVOKE SELECT ON TABLE converge.states FROM PUBLIC;
GRANT ALL ON FUNCTION converge.pull(request bytea) TO replicator;
REVOKE SELECT ON TABLE converge.state_packs FROM PUBLIC;
ALTER DEFAULT PRIVILEGES FOR ROLE postgres IN SCHEMA public GRANT ALL ON SEQUENCES  TO application;
ALTER DEFAULT PRIVILEGES FOR ROLE postgres IN SCHEMA public GRANT ALL ON TABLES  TO application;
