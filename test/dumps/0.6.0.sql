-- pg_dump of a node of pg_converge 0.6.0, by tools/dump_release.sh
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.n IS '852493226856228 a row_function:public.merge_pooled';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.v IS '852493226856228 a row_function:public.merge_pooled';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.n IS '852493226875230 a row_function:public.merge_pooled_out';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.v IS '852493226875230 a row_function:public.merge_pooled_out';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.counted.v IS '852493226851004 a counter';
CREATE TABLE public.counted_out (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1
);
ALTER TABLE public.counted_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted_out.v IS '852493226870832 a counter';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.documents.j IS '852493226854006 a jsonb_merge';
CREATE TABLE public.documents_out (
    id integer NOT NULL,
    j jsonb
);
ALTER TABLE public.documents_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.documents_out.j IS '852493226871944 a jsonb_merge';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.n IS '852493226870048 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.hi IS '852493226867879 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.lo IS '852493226868613 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.u IS '852493226870585 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.f IS '852493226863827 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.sib IS '852493226870375 a siblings';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.n IS '852493226883096 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.hi IS '852493226880104 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.lo IS '852493226882772 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.u IS '852493226883517 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.f IS '852493226875907 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.sib IS '852493226883325 a siblings';
COPY converge.gone_tables (schema_name, table_name, gone) FROM stdin;
\.
COPY converge.seen_commands (id) FROM stdin;
a:852493220540402
a:852493220553903
a:852493220598238
a:852493220788608
a:852493220982422
a:852493221111107
a:852493221272280
a:852493221383220
a:852493221559295
a:852493221643210
a:852493221798560
a:852493221865195
a:852493222034694
a:852493222163517
a:852493222306723
a:852493222308214
a:852493222314743
a:852493222432420
a:852493222562285
a:852493222646091
a:852493222750398
a:852493222753391
a:852493222785768
a:852493222791011
a:852493222811286
a:852493222913282
a:852493223020244
a:852493223093689
a:852493223215270
a:852493223220251
a:852493223240987
a:852493223357205
a:852493223483940
a:852493223592690
a:852493223710239
a:852493223822217
a:852493223914998
a:852493223982720
a:852493224057536
a:852493224058909
a:852493224091314
a:852493224159008
a:852493224266538
a:852493224358460
a:852493224459572
a:852493224461440
a:852493224479818
a:852493224482681
a:852493224498713
a:852493224579161
a:852493224712340
a:852493224804385
a:852493224880681
a:852493224882173
a:852493224900530
a:852493224967114
\.
COPY converge.seen_until (origin, stamp) FROM stdin;
\.
COPY converge.state_packs (relid, layer, last_hash, first_hash, states, body) FROM stdin;
public.many	0	140	9	132	\\x0184010101050d1003001100000009200000d6fde3dfe8eac1010161000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f8081828309d6fd0adafd0bddfd0cdffd0de1fd0ee3fd0fe5fd10e7fd11e9fd12eafd13ecfd14eefd15f0fd16f2fd17f4fd18f6fd19f8fd1afafd1bfcfd1cfefd1d80fe1e81fe1f83fe2085fe2187fe2289fe238bfe248dfe258ffe2690fe2792fe2894fe2996fe2a98fe2b9bfe2c9dfe2d9efe2ea0fe2fa2fe30a4fe31a6fe32a8fe33aafe34acfe35adfe36affe37b1fe38b3fe39b5fe3ab7fe3bb9fe3cbbfe3dbffe3ec1fe3fc3fe40c5fe41c7fe42c9fe43cbfe44cdfe45cefe46d0fe47d2fe48d4fe49d6fe4adefe4be0fe4ce2fe4de4fe4ee6fe4fe8fe50eafe51ecfe52eefe53effe54f1fe55f3fe56f7fe57f9fe58fbfe59fdfe5afffe5b81ff5c82ff5d84ff5e86ff5f88ff608aff618cff628eff6390ff6491ff6592ff6693ff6794ff6895ff6996ff6a97ff6b98ff6c99ff6d9aff6e9bff6f9cff709dff719eff729fff73a0ff74a1ff75a2ff76a3ff77a4ff78a5ff79a6ff7aa7ff7ba8ff7ca9ff7daaff7eabff7facff80adff81aeff82afff83b0ff84b1ff85b2ff86b3ff87b4ff88b5ff89b6ff8ab7ff8bb8ff8cb9ff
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
2	public.counted_out	\\x1100000002	\\x220000c288e2dfe8eac1010161014b146e46120000010161c288e2dfe8eac1010002e80700	f
3	public.counted_out	\\x1100000003	\\x220000ce88e2dfe8eac1010161014b146e46120000010161ce88e2dfe8eac1010002e80700	f
12	public.counted_out	\\x110000000c	\\x220000d988e2dfe8eac1010161014b146e46120000010161d988e2dfe8eac1010002e80700	f
13	public.counted_out	\\x110000000d	\\x220000e288e2dfe8eac1010161014b146e46120000010161e288e2dfe8eac1010002e80700	f
2	public.gone_out	\\x1100000002	\\x200000a791e2dfe8eac1010161	f
3	public.gone_out	\\x1100000003	\\x200000ad91e2dfe8eac1010161	f
12	public.gone_out	\\x110000000c	\\x200000ba91e2dfe8eac1010161	f
13	public.gone_out	\\x110000000d	\\x200000be91e2dfe8eac1010161	f
2	public.names_out	\\x1100000002	\\x200000a795e2dfe8eac1010161	f
2	public.stays_out	\\x1100000002	\\x200000f0cde2dfe8eac1010161	f
3	public.stays_out	\\x1100000003	\\x200000f6cde2dfe8eac1010161	f
12	public.stays_out	\\x110000000c	\\x200000fecde2dfe8eac1010161	f
13	public.stays_out	\\x110000000d	\\x20000082cee2dfe8eac1010161	f
22	public.stays_out	\\x1100000016	\\x20000089cee2dfe8eac1010161	f
23	public.stays_out	\\x1100000017	\\x2000008ecee2dfe8eac1010161	f
2	public.many	\\x1100000002	\\x20000098fde3dfe8eac1010161	f
3	public.many	\\x1100000003	\\x200000a9fde3dfe8eac1010161	f
4	public.many	\\x1100000004	\\x200000b4fde3dfe8eac1010161	f
5	public.many	\\x1100000005	\\x200000bdfde3dfe8eac1010161	f
6	public.many	\\x1100000006	\\x200000c0fde3dfe8eac1010161	f
7	public.many	\\x1100000007	\\x200000c9fde3dfe8eac1010161	f
8	public.many	\\x1100000008	\\x200000ccfde3dfe8eac1010161	f
101	public.many	\\x1100000065	\N	t
102	public.many	\\x1100000066	\N	t
103	public.many	\\x1100000067	\N	t
104	public.many	\\x1100000068	\N	t
105	public.many	\\x1100000069	\N	t
106	public.many	\\x110000006a	\N	t
107	public.many	\\x110000006b	\N	t
108	public.many	\\x110000006c	\N	t
1	public.many	\\x1100000001	\\x20089cc14f0088fce3dfe8eac101253f33be0161	f
11	public.many	\\x110000000b	\N	t
3	public.ranked	\\x1100000003	\\x2010d2f21c0001cdb60eeffffddfe8eac101253f33be9ade28e40161	f
11	public.counted_out	\\x110000000b	\\x2b0000e28f8de0e8eac1010161010001018c0201018e872b01018c0200014b146e461e0000010161e28f8de0e8eac1018e872b02e012d68d8de0e8eac10102e807	f
11	public.gone_out	\\x110000000b	\\x250000bddb8de0e8eac101016101000101bf02010187ca2b0101bf02	f
1	public.names_out	\\x1100000001	\\x2008a49257009695e2dfe8eac1014b146e460161	f
11	public.names_out	\\x110000000b	\\x200000dedf8de0e8eac1010161	f
11	public.stays_out	\\x110000000b	\\x210000eb938ee0e8eac101016101000101c7220101f1c52b0101c722	f
1	public.counters_out	\\x1100000001	\\x2001cc8d5692d35f00908ce2dfe8eac10101610162	f
1	public.documents_out	\\x1100000001	\\x2201acd35684d25f00c68ee2dfe8eac10101610162014096d7d23b0a02016101629cb88de0e8eac1010602cc5d0505acbf04808aa20f05acbf04808aa20f06acbf04aebee4e30000e27a7cf90000ff55aea505acbf04	f
4	public.gone_out	\\x1100000004	\\x200900ced05f0002b291e2dfe8eac1014b146e4601610162	f
1	public.nested_out	\\x1100000001	\\x200184c756e0fa5e00a9c0e2dfe8eac10101610162	f
1	public.pooled_out	\\x1100000001	\\x2209b0c356def35e0002bcc5e2dfe8eac101586c81f80161016201586c81f8380102016194e78de0e8eac1010f253f33be11000000014b146e4605610162abff91e0e8eac10110253f33be11000000004b146e4609623100	f
1	public.registers_out	\\x1100000001	\\x2011acc456ecf05e00000285c9e2dfe8eac1016cd6886a7ea5136101610162	f
1	public.sets_out	\\x1100000001	\\x20018cc556b6ef5e00d7cbe2dfe8eac10101610162	f
31	public.stays_out	\\x110000001f	\\x2001b5e5070001d88692e0e8eac10101610162	f
1	public.strategies_out	\\x1100000001	\\x2229ae9057caf15e000202020202b7d0e2dfe8eac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be210000020161ce988ee0e8eac10197c82b011e0001629c8992e0e8eac101000103005446f90c1f01020161ce988ee0e8eac1010309613101629c8992e0e8eac101030962310059b9b1875901020161ce988ee0e8eac101207d0000000100000000000000190000000200000001000000017800000002613101629c8992e0e8eac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161ce988ee0e8eac101040d78616101629c8992e0e8eac1010309786200ac714a762301020161ce988ee0e8eac1010511fffffff201629c8992e0e8eac1010511fffffff300daa7a5642301020161ce988ee0e8eac10105110000001301629c8992e0e8eac10105110000001100	f
1001	public.many	\\x11000003e9	\\x20000084ad91e0e8eac1010162	f
1	public.counted_out	\\x1100000001	\\x2b01cc8a5692d65f009b88e2dfe8eac101016101620201a6852b0201000101a6852b00010001a6852b1eb7fee355190102000161008986e2dfe8eac10102938cc4bfd1d583030200014b146e462000000201619b88e2dfe8eac1010002e807000162a4f391e0e8eac10100011200	f
1	public.stays_out	\\x1100000001	\\x2109dcc656baee5e0002e4cde2dfe8eac1014b146e46016101620201aea32b0201000101aea32b00	f
\.
COPY public.counted (id, v, pn, _converge) FROM stdin;
2	500	1 {a 1@852493226985688}	\\x220000d991dfdfe8eac1010161014b146e46120000010161d991dfdfe8eac1010002e80700
3	500	1 {a 1@852493226985701}	\\x220000e691dfdfe8eac1010161014b146e46120000010161e691dfdfe8eac1010002e80700
12	500	1 {a 1@852493226985717}	\\x220000f691dfdfe8eac1010161014b146e46120000010161f691dfdfe8eac1010002e80700
13	500	1 {a 1@852493226985724}	\\x220000fd91dfdfe8eac1010161014b146e46120000010161fd91dfdfe8eac1010002e80700
11	700	1 {a reset 1@852493226985708 1@852493226985708! 1@852493227708490}	\\x2b0000dda08be0e8eac10101610100010194310101f08e2c0101943100014b146e461e0000010161dda08be0e8eac101f08e2c02e012c9ef8ae0e8eac10102e807
1	509	2 {a 1@852493226985432, b 1@852493227802414}	\\x2b0190bd57dedd6300e18fdfdfe8eac101016101620201c8de2b0201000101c8de2b00010001c8de2b1eb7fee35519010200016100d88fdfdfe8eac10102b19fbebfd1d583030200014b146e46200000020161e18fdfdfe8eac1010002e807000162d0fe90e0e8eac10100011200
\.
COPY public.counted_out (id, v, pn) FROM stdin;
2	500	1 {a 1@852493227033440}
3	500	1 {a 1@852493227033445}
12	500	1 {a 1@852493227033452}
13	500	1 {a 1@852493227033455}
11	700	1 {a reset 1@852493227033448 1@852493227033448! 1@852493227739032}
1	509	2 {a 1@852493227033353, b 1@852493227817327}
\.
COPY public.counters (id, gc, pn, bc, hi, lo, _converge) FROM stdin;
1	4 {a 1@852493227002104 1@852493227712677, b 2@852493227803853}	13 {a 10@852493227002107 5@852493227712682, b -2@852493227803858}	13 >= 0 {a +10@852493227002021 +1@852493227712687 -2@852493227712696, b +4@852493227803862}	19	-14	\\x2001c4df56eeef6100ff91e0dfe8eac10101610162
\.
COPY public.counters_out (id, gc, pn, bc, hi, lo) FROM stdin;
1	4 {a 1@852493227034012 1@852493227739421, b 2@852493227817646}	13 {a 10@852493227034014 5@852493227739423, b -2@852493227817648}	13 >= 0 {a +10@852493227033987 +1@852493227739453 -2@852493227739459, b +4@852493227817653}	19	-14
\.
COPY public.documents (id, j, _converge) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}	\\x220198d45586de6000cedee0dfe8eac10101610162014096d7d23b0a0201610162dac88be0e8eac1010602cc5d0505f7c405808aa20f05f7c405808aa20f06f7c405aebee4e30000e27a7cf90000ff55aea505f7c405
\.
COPY public.documents_out (id, j) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}
\.
COPY public.gone (id, v, _converge) FROM stdin;
2	x	\\x200000abede0dfe8eac1010161
3	x	\\x200000b0ede0dfe8eac1010161
12	x	\\x200000b8ede0dfe8eac1010161
13	x	\\x200000bbede0dfe8eac1010161
11	a	\\x250000d2ce8be0e8eac101016101000101f20101019ce12a0101f201
4	b	\\x20090084cd600002b3ede0dfe8eac1014b146e4601610162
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
2	\\x200000b6c4e3dfe8eac1010161
3	\\x200000c4c4e3dfe8eac1010161
10	\\x2008f6a3500081c1e3dfe8eac101253f33be0161
-1	\\x200000e2a991e0e8eac1010162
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
2	y	\\x200000a8f1e0dfe8eac1010161
1	u1	\\x2008fee85500a7f0e0dfe8eac1014b146e460161
11	n1	\\x2000009af98be0e8eac1010161
\.
COPY public.names_out (id, v) FROM stdin;
2	y
1	u1
11	n1
\.
COPY public.nested (id, m, c, d, _converge) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493227014856 1 at a@852493227014857], "b": pncounter 5 {a 2@852493227724792, b 3@852493227809144} at [a@852493227724792, b@852493227809144]} at [a@852493227724792, b@852493227809144]} seen {a 852493227014858}	{"ink": 1 {b 1@852493227809162} at [b@852493227809162], "pen": 3 {a 1@852493227014863 2@852493227724817} at [a@852493227724817]} seen {a 852493227014863}	document "b1 Hello a1" {a@852493227014873 start "Hello", a@852493227724843 after a@852493227014873:4 " a1", b@852493227809174 before a@852493227014873:0 "b1 "}	\\x20019cd656c0fb6000daf5e0dfe8eac10101610162
\.
COPY public.nested_out (id, m, c, d) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493227040601 1 at a@852493227040602], "b": pncounter 5 {a 2@852493227749732, b 3@852493227818625} at [a@852493227749732, b@852493227818625]} at [a@852493227749732, b@852493227818625]} seen {a 852493227040603}	{"ink": 1 {b 1@852493227818639} at [b@852493227818639], "pen": 3 {a 1@852493227040607 2@852493227749755} at [a@852493227749755]} seen {a 852493227040607}	document "b1 Hello a1" {a@852493227040615 start "Hello", a@852493227749780 after a@852493227040615:4 " a1", b@852493227818652 before a@852493227040615:0 "b1 "}
\.
COPY public.pooled (id, n, v, _converge) FROM stdin;
1	1	b1	\\x2209989556acb6600002999ae1dfe8eac101586c81f80161016201586c81f83801020161e5a48ce0e8eac1010f253f33be11000000014b146e4605610162afb591e0e8eac10110253f33be11000000004b146e4609623100
\.
COPY public.pooled_out (id, n, v) FROM stdin;
1	1	b1
\.
COPY public.ranked (id, v, n) FROM stdin;
3	x	1
\.
COPY public.registers (id, lww, mv, ew, dw, plain, other, _converge) FROM stdin;
1	b@852493227809958 "b1"	[a@852493227730941 "a1", b@852493227809962 "b1"] seen {a 852493227020940}	true [a@852493227730947]	false [a@852493227730949 -, b@852493227809966] seen {a 852493227020942}	b1	a1	\\x201196d656d0a8600000028fa5e1dfe8eac1016cd6886a7ea5136101610162
\.
COPY public.registers_out (id, lww, mv, ew, dw, plain, other) FROM stdin;
1	b@852493227819153 "b1"	[a@852493227750771 "a1", b@852493227819155 "b1"] seen {a 852493227041760}	true [a@852493227750774]	false [a@852493227750775 -, b@852493227819159] seen {a 852493227041763}	b1	a1
\.
COPY public.sets (id, gs, tp, o, rw, _converge) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493227810646, 2 a@852493227023035, 3 a@852493227023036} seen {a 852493227023034}	{2 a@852493227023039, 3 a@852493227023040} removed {1 a@852493227736896 - b@852493227810657} seen {a 852493227023038}	\\x2001b29257dc926000c1b5e1dfe8eac10101610162
\.
COPY public.sets_out (id, gs, tp, o, rw) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493227819399, 2 a@852493227042169, 3 a@852493227042170} seen {a 852493227042168}	{2 a@852493227042172, 3 a@852493227042173} removed {1 a@852493227751150 - b@852493227819409} seen {a 852493227042171}
\.
COPY public.stays (id, v, _converge) FROM stdin;
2	x	\\x200000a8c5e1dfe8eac1010161
3	x	\\x200000adc5e1dfe8eac1010161
12	x	\\x200000b3c5e1dfe8eac1010161
13	x	\\x200000b6c5e1dfe8eac1010161
22	x	\\x200000bbc5e1dfe8eac1010161
23	x	\\x200000bec5e1dfe8eac1010161
11	a	\\x21000099858de0e8eac101016101000101d5010101e9bf2b0101d501
1	b	\\x2109f0fd56accc600002b4c4e1dfe8eac1014b146e46016101620201f8be2b0201000101f8be2b00
31	b	\\x2001adce090001ddec91e0e8eac10101610162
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
1	13	19	-14	{x,a1,b1}	xaa	b1	\\x2229a49c56fce85f00020202020297fce1dfe8eac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be210000020161a98a8de0e8eac101928e2b011e000162d5f091e0e8eac101000103005446f90c1f01020161a98a8de0e8eac101030961310162d5f091e0e8eac101030962310059b9b1875901020161a98a8de0e8eac101207d000000010000000000000019000000020000000100000001780000000261310162d5f091e0e8eac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161a98a8de0e8eac101040d7861610162d5f091e0e8eac1010309786200ac714a762301020161a98a8de0e8eac1010511fffffff20162d5f091e0e8eac1010511fffffff300daa7a5642301020161a98a8de0e8eac1010511000000130162d5f091e0e8eac10105110000001100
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
ALTER TABLE public.counted ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.counted_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.counted_out ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.counters FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.counters ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.counters_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.counters_out ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.documents FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.documents ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.documents_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.documents_out ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.gone FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.gone ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.gone_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.gone_out ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.keyless FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.keyless ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.many FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.many ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.names FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.names ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.names_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.names_out ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.nested FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.nested ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.nested_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.nested_out ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.pooled FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.pooled ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.pooled_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.pooled_out ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.ranked FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.ranked ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.registers FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.registers ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.registers_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.registers_out ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.sets FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.sets ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.sets_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.sets_out ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.stays FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.stays ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.stays_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.stays_out ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.strategies FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.strategies ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.strategies_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.strategies_out ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.counted FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.counted ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.counted_out FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.counted_out ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.counters FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.counters ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.counters_out FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.counters_out ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.documents FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.documents ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.documents_out FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.documents_out ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.gone FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.gone ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.gone_out FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.gone_out ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.keyless FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.keyless ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.many FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.many ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.names FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.names ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.names_out FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.names_out ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.nested FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.nested ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.nested_out FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.nested_out ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.pooled FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.pooled ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.pooled_out FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.pooled_out ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.ranked FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.ranked ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.registers FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.registers ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.registers_out FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.registers_out ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.sets FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.sets ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.sets_out FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.sets_out ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.stays FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.stays ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.stays_out FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.stays_out ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.strategies FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.strategies ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.strategies_out FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.strategies_out ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.counted FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.counted ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.counted_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.counted_out ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.counters FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.counters ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.counters_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.counters_out ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.documents FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.documents ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.documents_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.documents_out ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.gone FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.gone ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.gone_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.gone_out ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.keyless FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.keyless ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.many FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.many ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.names FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.names ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.names_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.names_out ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.nested FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.nested ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.nested_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.nested_out ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.pooled FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.pooled ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.pooled_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.pooled_out ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.ranked FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.ranked ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.registers FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.registers ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.registers_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.registers_out ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.sets FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.sets ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.sets_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.sets_out ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.stays FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.stays ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.stays_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.stays_out ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.strategies FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.strategies ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.strategies_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.strategies_out ENABLE ALWAYS TRIGGER "~~converge_truncate";
GRANT USAGE ON SCHEMA converge TO replicator;
GRANT ALL ON FUNCTION converge."fetch"(request bytea) TO replicator;
GRANT ALL ON FUNCTION converge.hello(request bytea) TO replicator;
GRANT ALL ON FUNCTION converge.pull(request bytea) TO replicator;
REVOKE SELECT ON TABLE converge.states FROM PUBLIC;
REVOKE SELECT ON TABLE converge.state_packs FROM PUBLIC;
ALTER DEFAULT PRIVILEGES FOR ROLE postgres IN SCHEMA public GRANT ALL ON SEQUENCES  TO application;
ALTER DEFAULT PRIVILEGES FOR ROLE postgres IN SCHEMA public GRANT ALL ON TABLES  TO application;
