-- pg_dump of a node of pg_converge 0.1.0, by tools/dump_release.sh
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
CREATE FUNCTION public.merge_pooled(mine public.pooled, theirs public.pooled, info jsonb) RETURNS public.pooled
    LANGUAGE plpgsql IMMUTABLE
    AS $$BEGIN mine.n = greatest(mine.n, theirs.n);
			mine.v = greatest(mine.v, theirs.v); RETURN mine; END$$;
ALTER FUNCTION public.merge_pooled(mine public.pooled, theirs public.pooled, info jsonb) OWNER TO application;
CREATE TABLE public.counted (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1,
    _converge converge.row_state
);
ALTER TABLE ONLY public.counted ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.counted OWNER TO application;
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
CREATE TABLE public.documents (
    id integer NOT NULL,
    j jsonb,
    _converge converge.row_state
);
ALTER TABLE ONLY public.documents ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.documents OWNER TO application;
CREATE TABLE public.gone (
    id integer NOT NULL,
    v text,
    _converge converge.row_state
);
ALTER TABLE ONLY public.gone ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.gone OWNER TO application;
CREATE TABLE public.keyless (
    n integer,
    _converge converge.row_state
);
ALTER TABLE ONLY public.keyless ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.keyless OWNER TO application;
CREATE TABLE public.many (
    id integer NOT NULL,
    n integer,
    _converge converge.row_state
);
ALTER TABLE ONLY public.many ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.many OWNER TO application;
CREATE TABLE public.names (
    id integer NOT NULL,
    v text,
    _converge converge.row_state
);
ALTER TABLE ONLY public.names ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.names OWNER TO application;
CREATE TABLE public.nested (
    id integer NOT NULL,
    m converge.ormap,
    c converge.cart,
    d converge.document,
    _converge converge.row_state
);
ALTER TABLE ONLY public.nested ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.nested OWNER TO application;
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
CREATE TABLE public.stays (
    id integer NOT NULL,
    v text,
    _converge converge.row_state
);
ALTER TABLE ONLY public.stays ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.stays OWNER TO application;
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
COPY public.counted (id, v, pn, _converge) FROM stdin;
2	500	1 {a 1@852493206962284}	\\x220000ed8099d6e8eac1010161014b146e46120000010161ed8099d6e8eac1010002e80700
3	500	1 {a 1@852493206962291}	\\x220000f48099d6e8eac1010161014b146e46120000010161f48099d6e8eac1010002e80700
12	500	1 {a 1@852493206962303}	\\x220000808199d6e8eac1010161014b146e46120000010161808199d6e8eac1010002e80700
13	500	1 {a 1@852493206962308}	\\x220000858199d6e8eac1010161014b146e46120000010161858199d6e8eac1010002e80700
11	700	1 {a reset 1@852493206962297 1@852493206962297! 1@852493207243958}	\\x230000c299aad6e8eac1010161010001018c250101c8981101018c25014b146e461e0000010161c299aad6e8eac101c8981102e012b6f4a9d6e8eac10102e807
1	509	2 {a 1@852493206962143, b 1@852493207286608}	\\x23019ee72196ce2700e4ff98d6e8eac101016101620201cff3100201000101cff31000014b146e46200000020161e4ff98d6e8eac1010002e807000162efe6acd6e8eac10100011200
\.
COPY public.counters (id, gc, pn, bc, hi, lo, _converge) FROM stdin;
1	4 {a 1@852493206966524 1@852493207245336, b 2@852493207295384}	13 {a 10@852493206966526 5@852493207245338, b -2@852493207295393}	13 >= 0 {a +10@852493206966327 +1@852493207245341 -2@852493207245346, b +4@852493207295396}	19	-14	\\x2001e8842280932800ffa199d6e8eac10101610162
\.
COPY public.documents (id, j, _converge) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}	\\x220192ee21a0ff2700e6b199d6e8eac10101610162014096d7d23b0a0201610162efa8aad6e8eac1010602cc5d0505c78803808aa20f05c78803808aa20f06c78803aebee4e30000e27a7cf90000ff55aea505c78803
\.
COPY public.gone (id, v, _converge) FROM stdin;
2	x	\\x20000092bc99d6e8eac1010161
3	x	\\x20000096bc99d6e8eac1010161
12	x	\\x2000009dbc99d6e8eac1010161
13	x	\\x2000009fbc99d6e8eac1010161
11	a	\\x210000ebc3aad6e8eac101016101000101c0090101d087110101c009
4	b	\\x200900808a28000299bc99d6e8eac1014b146e4601610162
\.
COPY public.keyless (n, _converge) FROM stdin;
2	\\x200000a2919bd6e8eac1010161
3	\\x200000a7919bd6e8eac1010161
10	\\x20088ef11e00e28f9bd6e8eac101253f33be0161
-1	\\x200000d9cfadd6e8eac1010162
\.
COPY public.many (id, n, _converge) FROM stdin;
2	0	\\x200000bcd49bd6e8eac1010161
3	0	\\x200000c2d49bd6e8eac1010161
4	0	\\x200000c5d49bd6e8eac1010161
5	0	\\x200000c7d49bd6e8eac1010161
6	0	\\x200000d7d49bd6e8eac1010161
7	0	\\x200000e1d49bd6e8eac1010161
8	0	\\x200000e3d49bd6e8eac1010161
9	0	\\x200000e5d49bd6e8eac1010161
10	0	\\x200000e7d49bd6e8eac1010161
12	0	\\x200000ebd49bd6e8eac1010161
13	0	\\x200000edd49bd6e8eac1010161
14	0	\\x200000f7d49bd6e8eac1010161
15	0	\\x20000081d59bd6e8eac1010161
16	0	\\x20000083d59bd6e8eac1010161
17	0	\\x20000085d59bd6e8eac1010161
18	0	\\x20000087d59bd6e8eac1010161
19	0	\\x20000089d59bd6e8eac1010161
20	0	\\x2000008bd59bd6e8eac1010161
21	0	\\x2000008dd59bd6e8eac1010161
22	0	\\x20000090d59bd6e8eac1010161
23	0	\\x20000092d59bd6e8eac1010161
24	0	\\x20000094d59bd6e8eac1010161
25	0	\\x20000096d59bd6e8eac1010161
26	0	\\x20000098d59bd6e8eac1010161
27	0	\\x2000009ad59bd6e8eac1010161
28	0	\\x200000aad59bd6e8eac1010161
29	0	\\x200000b3d59bd6e8eac1010161
30	0	\\x200000b5d59bd6e8eac1010161
31	0	\\x200000b7d59bd6e8eac1010161
32	0	\\x200000b9d59bd6e8eac1010161
33	0	\\x200000bbd59bd6e8eac1010161
34	0	\\x200000bed59bd6e8eac1010161
35	0	\\x200000c8d59bd6e8eac1010161
36	0	\\x200000d1d59bd6e8eac1010161
37	0	\\x200000d3d59bd6e8eac1010161
38	0	\\x200000d5d59bd6e8eac1010161
39	0	\\x200000d7d59bd6e8eac1010161
40	0	\\x200000d9d59bd6e8eac1010161
41	0	\\x200000dbd59bd6e8eac1010161
42	0	\\x200000ddd59bd6e8eac1010161
43	0	\\x200000dfd59bd6e8eac1010161
44	0	\\x200000e1d59bd6e8eac1010161
45	0	\\x200000e4d59bd6e8eac1010161
46	0	\\x200000e5d99bd6e8eac1010161
47	0	\\x200000e8d99bd6e8eac1010161
48	0	\\x200000ead99bd6e8eac1010161
49	0	\\x200000edd99bd6e8eac1010161
50	0	\\x200000efd99bd6e8eac1010161
51	0	\\x200000f1d99bd6e8eac1010161
52	0	\\x200000f3d99bd6e8eac1010161
53	0	\\x200000f5d99bd6e8eac1010161
54	0	\\x200000f7d99bd6e8eac1010161
55	0	\\x200000f9d99bd6e8eac1010161
56	0	\\x200000fbd99bd6e8eac1010161
57	0	\\x200000fdd99bd6e8eac1010161
58	0	\\x200000ffd99bd6e8eac1010161
59	0	\\x20000081da9bd6e8eac1010161
60	0	\\x20000083da9bd6e8eac1010161
61	0	\\x20000085da9bd6e8eac1010161
62	0	\\x20000087da9bd6e8eac1010161
63	0	\\x20000089da9bd6e8eac1010161
64	0	\\x2000008bda9bd6e8eac1010161
65	0	\\x2000008dda9bd6e8eac1010161
66	0	\\x2000008fda9bd6e8eac1010161
67	0	\\x20000091da9bd6e8eac1010161
68	0	\\x20000093da9bd6e8eac1010161
69	0	\\x20000095da9bd6e8eac1010161
70	0	\\x20000097da9bd6e8eac1010161
71	0	\\x20000099da9bd6e8eac1010161
72	0	\\x2000009bda9bd6e8eac1010161
73	0	\\x2000009dda9bd6e8eac1010161
74	0	\\x2000009fda9bd6e8eac1010161
75	0	\\x200000a1da9bd6e8eac1010161
76	0	\\x200000a3da9bd6e8eac1010161
77	0	\\x200000a5da9bd6e8eac1010161
78	0	\\x200000a7da9bd6e8eac1010161
79	0	\\x200000a9da9bd6e8eac1010161
80	0	\\x200000abda9bd6e8eac1010161
81	0	\\x200000adda9bd6e8eac1010161
82	0	\\x200000afda9bd6e8eac1010161
83	0	\\x200000b1da9bd6e8eac1010161
84	0	\\x200000b3da9bd6e8eac1010161
85	0	\\x200000b5da9bd6e8eac1010161
86	0	\\x200000b7da9bd6e8eac1010161
87	0	\\x200000b9da9bd6e8eac1010161
88	0	\\x200000bbda9bd6e8eac1010161
89	0	\\x200000bdda9bd6e8eac1010161
90	0	\\x200000bfda9bd6e8eac1010161
91	0	\\x200000c1da9bd6e8eac1010161
92	0	\\x200000c3da9bd6e8eac1010161
93	0	\\x200000c5da9bd6e8eac1010161
94	0	\\x200000c7da9bd6e8eac1010161
95	0	\\x200000c9da9bd6e8eac1010161
96	0	\\x200000cbda9bd6e8eac1010161
97	0	\\x200000ceda9bd6e8eac1010161
98	0	\\x200000d0da9bd6e8eac1010161
99	0	\\x200000d2da9bd6e8eac1010161
100	0	\\x200000d4da9bd6e8eac1010161
1	1	\\x2008e4f11d00b6d29bd6e8eac101253f33be0161
1001	100	\\x200000e6dbadd6e8eac1010162
\.
COPY public.names (id, v, _converge) FROM stdin;
2	y	\\x200000b0c899d6e8eac1010161
1	u1	\\x2008c29b2200b1c799d6e8eac1014b146e460161
11	n1	\\x20000090d7aad6e8eac1010161
\.
COPY public.nested (id, m, c, d, _converge) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493206972459 1 at a@852493206972460], "b": pncounter 5 {a 2@852493207252477, b 3@852493207317926} at [a@852493207252477, b@852493207317926]} at [a@852493207252477, b@852493207317926]} seen {a 852493206972461}	{"ink": 1 {b 1@852493207317942} at [b@852493207317942], "pen": 3 {a 1@852493206972465 2@852493207252492} at [a@852493207252492]} seen {a 852493206972465}	document "b1 Hello a1" {a@852493206972471 start "Hello", a@852493207252505 after a@852493206972471:4 " a1", b@852493207317951 before a@852493206972471:0 "b1 "}	\\x2001fc9722d0962a00bad099d6e8eac10101610162
\.
COPY public.pooled (id, n, v, _converge) FROM stdin;
1	1	b1	\\x2209a48222f8842a000297dd99d6e8eac101586c81f80161016201586c81f83801020161a9deaad6e8eac1010f253f33be11000000014b146e4605610162d3dfaed6e8eac10110253f33be11000000004b146e4609623100
\.
COPY public.registers (id, lww, mv, ew, dw, plain, other, _converge) FROM stdin;
1	b@852493207319305 "b1"	[a@852493207256383 "a1", b@852493207319309 "b1"] seen {a 852493206975616}	true [a@852493207256388]	false [a@852493207256390 -, b@852493207319316] seen {a 852493206975618}	b1	a1	\\x2011a0a322b6fa2900000283e999d6e8eac1016cd6886a7ea5136101610162
\.
COPY public.sets (id, gs, tp, o, rw, _converge) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493207324863, 2 a@852493206976409, 3 a@852493206976410} seen {a 852493206976408}	{2 a@852493206976412, 3 a@852493206976413} removed {1 a@852493207257557 - b@852493207324875} seen {a 852493206976411}	\\x20018ca92284c52a009eef99d6e8eac10101610162
\.
COPY public.stays (id, v, _converge) FROM stdin;
2	x	\\x200000bbfd99d6e8eac1010161
3	x	\\x200000c0fd99d6e8eac1010161
12	x	\\x200000c5fd99d6e8eac1010161
13	x	\\x200000c7fd99d6e8eac1010161
22	x	\\x200000ccfd99d6e8eac1010161
23	x	\\x200000cefd99d6e8eac1010161
11	a	\\x210000bb87abd6e8eac1010161010001017b0101f8891101017b
1	b	\\x2109849322d8b02a0002eefc99d6e8eac1014b146e46016101620201c289110201000101c2891100
31	b	\\x200197c30800019ea9afd6e8eac10101610162
\.
COPY public.strategies (id, n, hi, lo, u, f, sib, _converge) FROM stdin;
1	13	19	-14	{x,a1,b1}	xaa	b1	\\x2229f69122ced82a00020202020285829ad6e8eac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be210000020161808babd6e8eac101fb8811011e000162acaeafd6e8eac101000103005446f90c1f01020161808babd6e8eac101030961310162acaeafd6e8eac101030962310059b9b1875901020161808babd6e8eac101207d000000010000000000000019000000020000000100000001780000000261310162acaeafd6e8eac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161808babd6e8eac101040d7861610162acaeafd6e8eac1010309786200ac714a762301020161808babd6e8eac1010511fffffff20162acaeafd6e8eac1010511fffffff300daa7a5642301020161808babd6e8eac1010511000000130162acaeafd6e8eac10105110000001100
\.
ALTER TABLE ONLY public.counted
    ADD CONSTRAINT counted_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.counters
    ADD CONSTRAINT counters_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.documents
    ADD CONSTRAINT documents_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.gone
    ADD CONSTRAINT gone_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.many
    ADD CONSTRAINT many_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.names
    ADD CONSTRAINT names_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.names
    ADD CONSTRAINT names_v_key UNIQUE (v);
ALTER TABLE ONLY public.nested
    ADD CONSTRAINT nested_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.pooled
    ADD CONSTRAINT pooled_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.registers
    ADD CONSTRAINT registers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sets
    ADD CONSTRAINT sets_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.stays
    ADD CONSTRAINT stays_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.strategies
    ADD CONSTRAINT strategies_pkey PRIMARY KEY (id);
CREATE INDEX keyless__converge_birth_idx ON public.keyless USING btree (converge.birth(_converge));
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.counted FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.counters FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.documents FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.gone FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.keyless FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.many FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.names FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.nested FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.pooled FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.registers FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.sets FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.stays FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.strategies FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.counted FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.counters FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.documents FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.gone FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.keyless FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.many FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.names FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.nested FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.pooled FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.registers FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.sets FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.stays FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.strategies FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.counted FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.counters FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.documents FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.gone FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.keyless FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.many FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.names FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.nested FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.pooled FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.registers FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.sets FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.stays FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.strategies FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
GRANT USAGE ON SCHEMA converge TO replicator;
GRANT ALL ON FUNCTION converge."fetch"(request bytea) TO replicator;
GRANT ALL ON FUNCTION converge.hello(request bytea) TO replicator;
GRANT ALL ON FUNCTION converge.pull(request bytea) TO replicator;
