-- pg_dump of a node of pg_converge 0.4.0, by tools/dump_release.sh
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.n IS '852493277529248 a row_function:public.merge_pooled';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.v IS '852493277529248 a row_function:public.merge_pooled';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.n IS '852493277533601 a row_function:public.merge_pooled_out';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.v IS '852493277533601 a row_function:public.merge_pooled_out';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.counted.v IS '852493277524337 a counter';
CREATE TABLE public.counted_out (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1
);
ALTER TABLE public.counted_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted_out.v IS '852493277533200 a counter';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.documents.j IS '852493277528450 a jsonb_merge';
CREATE TABLE public.documents_out (
    id integer NOT NULL,
    j jsonb
);
ALTER TABLE public.documents_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.documents_out.j IS '852493277533389 a jsonb_merge';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.n IS '852493277532588 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.hi IS '852493277529887 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.lo IS '852493277532275 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.u IS '852493277532989 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.f IS '852493277529625 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.sib IS '852493277532815 a siblings';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.n IS '852493277536589 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.hi IS '852493277536244 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.lo IS '852493277536430 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.u IS '852493277539665 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.f IS '852493277535612 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.sib IS '852493277539410 a siblings';
COPY converge.gone_tables (schema_name, table_name, gone) FROM stdin;
\.
COPY converge.seen_commands (id) FROM stdin;
a:852493274441155
a:852493274467549
a:852493274691245
a:852493274771627
a:852493274818416
a:852493274852550
a:852493274896664
a:852493274932157
a:852493274934257
a:852493274969552
a:852493275014136
a:852493275022277
a:852493275027283
a:852493275072855
a:852493275120482
a:852493275123387
a:852493275167351
a:852493275211667
a:852493275262421
a:852493275308867
a:852493275316585
a:852493275355366
a:852493275401883
a:852493275403553
a:852493275408474
a:852493275451539
a:852493275504566
a:852493275516173
\.
COPY converge.states (keyhash, relid, key, state) FROM stdin;
-9223372036854775808	public.many	\\x	\N
-9223372036854775808	public.ranked	\\x	\N
-9223372036854775808	public.counted_out	\\x	\N
-9223372036854775808	public.counters_out	\\x	\N
-9223372036854775808	public.documents_out	\\x	\N
-9223372036854775808	public.names_out	\\x	\N
-9223372036854775808	public.nested_out	\\x	\N
-9223372036854775808	public.registers_out	\\x	\N
-9223372036854775808	public.sets_out	\\x	\N
-9223372036854775808	public.strategies_out	\\x	\N
-9223372036854775808	public.gone_out	\\x	\N
-9223372036854775808	public.pooled_out	\\x	\N
-9223372036854775808	public.stays_out	\\x	\N
2	public.counted_out	\\x1100000002	\\x22000088e5f0f7e8eac1010161014b146e4612000001016188e5f0f7e8eac1010002e80700
3	public.counted_out	\\x1100000003	\\x2200008fe5f0f7e8eac1010161014b146e461200000101618fe5f0f7e8eac1010002e80700
12	public.counted_out	\\x110000000c	\\x220000a0e5f0f7e8eac1010161014b146e46120000010161a0e5f0f7e8eac1010002e80700
13	public.counted_out	\\x110000000d	\\x220000a5e5f0f7e8eac1010161014b146e46120000010161a5e5f0f7e8eac1010002e80700
2	public.gone_out	\\x1100000002	\\x2000008eedf0f7e8eac1010161
3	public.gone_out	\\x1100000003	\\x20000092edf0f7e8eac1010161
12	public.gone_out	\\x110000000c	\\x2000009dedf0f7e8eac1010161
13	public.gone_out	\\x110000000d	\\x200000a0edf0f7e8eac1010161
2	public.names_out	\\x1100000002	\\x200000b1f5f0f7e8eac1010161
2	public.stays_out	\\x1100000002	\\x200000dd94f1f7e8eac1010161
3	public.stays_out	\\x1100000003	\\x200000e594f1f7e8eac1010161
12	public.stays_out	\\x110000000c	\\x200000f294f1f7e8eac1010161
13	public.stays_out	\\x110000000d	\\x200000f894f1f7e8eac1010161
22	public.stays_out	\\x1100000016	\\x2000008295f1f7e8eac1010161
23	public.stays_out	\\x1100000017	\\x2000008895f1f7e8eac1010161
2	public.many	\\x1100000002	\\x200000e19af2f7e8eac1010161
3	public.many	\\x1100000003	\\x200000e69af2f7e8eac1010161
4	public.many	\\x1100000004	\\x200000ee9af2f7e8eac1010161
5	public.many	\\x1100000005	\\x200000f69af2f7e8eac1010161
6	public.many	\\x1100000006	\\x200000fe9af2f7e8eac1010161
7	public.many	\\x1100000007	\\x200000829bf2f7e8eac1010161
8	public.many	\\x1100000008	\\x2000008e9bf2f7e8eac1010161
9	public.many	\\x1100000009	\\x200000989bf2f7e8eac1010161
10	public.many	\\x110000000a	\\x200000a09bf2f7e8eac1010161
12	public.many	\\x110000000c	\\x200000a89bf2f7e8eac1010161
13	public.many	\\x110000000d	\\x200000ab9bf2f7e8eac1010161
14	public.many	\\x110000000e	\\x200000ae9bf2f7e8eac1010161
15	public.many	\\x110000000f	\\x200000b29bf2f7e8eac1010161
16	public.many	\\x1100000010	\\x200000ba9bf2f7e8eac1010161
17	public.many	\\x1100000011	\\x200000bd9bf2f7e8eac1010161
18	public.many	\\x1100000012	\\x200000c19bf2f7e8eac1010161
19	public.many	\\x1100000013	\\x200000c59bf2f7e8eac1010161
20	public.many	\\x1100000014	\\x200000c89bf2f7e8eac1010161
21	public.many	\\x1100000015	\\x200000cb9bf2f7e8eac1010161
22	public.many	\\x1100000016	\\x200000cf9bf2f7e8eac1010161
23	public.many	\\x1100000017	\\x200000d79bf2f7e8eac1010161
24	public.many	\\x1100000018	\\x200000939cf2f7e8eac1010161
25	public.many	\\x1100000019	\\x200000989cf2f7e8eac1010161
26	public.many	\\x110000001a	\\x2000009d9cf2f7e8eac1010161
27	public.many	\\x110000001b	\\x200000a29cf2f7e8eac1010161
28	public.many	\\x110000001c	\\x200000a89cf2f7e8eac1010161
29	public.many	\\x110000001d	\\x200000ad9cf2f7e8eac1010161
30	public.many	\\x110000001e	\\x200000b29cf2f7e8eac1010161
31	public.many	\\x110000001f	\\x200000b69cf2f7e8eac1010161
32	public.many	\\x1100000020	\\x200000bb9cf2f7e8eac1010161
33	public.many	\\x1100000021	\\x200000c09cf2f7e8eac1010161
34	public.many	\\x1100000022	\\x200000c59cf2f7e8eac1010161
35	public.many	\\x1100000023	\\x200000c99cf2f7e8eac1010161
36	public.many	\\x1100000024	\\x200000ce9cf2f7e8eac1010161
37	public.many	\\x1100000025	\\x200000d29cf2f7e8eac1010161
38	public.many	\\x1100000026	\\x200000da9cf2f7e8eac1010161
39	public.many	\\x1100000027	\\x200000dd9cf2f7e8eac1010161
40	public.many	\\x1100000028	\\x200000e09cf2f7e8eac1010161
41	public.many	\\x1100000029	\\x200000e49cf2f7e8eac1010161
42	public.many	\\x110000002a	\\x200000e79cf2f7e8eac1010161
43	public.many	\\x110000002b	\\x200000ea9cf2f7e8eac1010161
44	public.many	\\x110000002c	\\x200000ee9cf2f7e8eac1010161
45	public.many	\\x110000002d	\\x200000f19cf2f7e8eac1010161
46	public.many	\\x110000002e	\\x200000f59cf2f7e8eac1010161
47	public.many	\\x110000002f	\\x200000f89cf2f7e8eac1010161
48	public.many	\\x1100000030	\\x200000fb9cf2f7e8eac1010161
49	public.many	\\x1100000031	\\x200000fe9cf2f7e8eac1010161
50	public.many	\\x1100000032	\\x200000829df2f7e8eac1010161
51	public.many	\\x1100000033	\\x200000869df2f7e8eac1010161
52	public.many	\\x1100000034	\\x200000899df2f7e8eac1010161
53	public.many	\\x1100000035	\\x2000008d9df2f7e8eac1010161
54	public.many	\\x1100000036	\\x200000959df2f7e8eac1010161
55	public.many	\\x1100000037	\\x200000989df2f7e8eac1010161
56	public.many	\\x1100000038	\\x2000009b9df2f7e8eac1010161
1	public.many	\\x1100000001	\\x200884924d00c89af2f7e8eac101253f33be0161
1	public.names_out	\\x1100000001	\\x2008ced45100a8f5f0f7e8eac1014b146e460161
1	public.counters_out	\\x1100000001	\\x200180df51bcf25d00d4e8f0f7e8eac10101610162
1	public.documents_out	\\x1100000001	\\x220188e05188f45d00f9eaf0f7e8eac10101610162014096d7d23b0a0201610162fdda99f8e8eac1010602cc5d0505808a06808aa20f05808a06808aa20f06808a06aebee4e30000e27a7cf90000ff55aea505808a06
4	public.gone_out	\\x1100000004	\\x20090088f65d000296edf0f7e8eac1014b146e4601610162
1	public.nested_out	\\x1100000001	\\x2001a2d5519cea5d0096f8f0f7e8eac10101610162
1	public.pooled_out	\\x1100000001	\\x220984d551a88d5e0002fcf9f0f7e8eac101586c81f80161016201586c81f83801020161bee499f8e8eac1010f253f33be11000000014b146e4605610162d080a0f8e8eac10110253f33be11000000004b146e4609623100
1	public.registers_out	\\x1100000001	\\x2011c8d451b0905e0000028ffcf0f7e8eac1016cd6886a7ea5136101610162
1	public.sets_out	\\x1100000001	\\x2001e4b0519ca15e008190f1f7e8eac10101610162
1	public.strategies_out	\\x1100000001	\\x2229aaf551909b5e000202020202d099f1f7e8eac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be210000020161a5949af8e8eac101d5fa28011e00016298a7a0f8e8eac101000103005446f90c1f01020161a5949af8e8eac10103096131016298a7a0f8e8eac101030962310059b9b1875901020161a5949af8e8eac101207d00000001000000000000001900000002000000010000000178000000026131016298a7a0f8e8eac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161a5949af8e8eac101040d786161016298a7a0f8e8eac1010309786200ac714a762301020161a5949af8e8eac1010511fffffff2016298a7a0f8e8eac1010511fffffff300daa7a5642301020161a5949af8e8eac101051100000013016298a7a0f8e8eac10105110000001100
57	public.many	\\x1100000039	\\x2000009f9df2f7e8eac1010161
58	public.many	\\x110000003a	\\x2000008f9ff2f7e8eac1010161
59	public.many	\\x110000003b	\\x200000929ff2f7e8eac1010161
60	public.many	\\x110000003c	\\x200000969ff2f7e8eac1010161
61	public.many	\\x110000003d	\\x200000a09ff2f7e8eac1010161
62	public.many	\\x110000003e	\\x200000a39ff2f7e8eac1010161
63	public.many	\\x110000003f	\\x200000a79ff2f7e8eac1010161
64	public.many	\\x1100000040	\\x200000aa9ff2f7e8eac1010161
65	public.many	\\x1100000041	\\x200000ad9ff2f7e8eac1010161
66	public.many	\\x1100000042	\\x200000b19ff2f7e8eac1010161
67	public.many	\\x1100000043	\\x200000b49ff2f7e8eac1010161
68	public.many	\\x1100000044	\\x200000b79ff2f7e8eac1010161
69	public.many	\\x1100000045	\\x200000bb9ff2f7e8eac1010161
70	public.many	\\x1100000046	\\x200000be9ff2f7e8eac1010161
71	public.many	\\x1100000047	\\x200000c19ff2f7e8eac1010161
72	public.many	\\x1100000048	\\x200000c59ff2f7e8eac1010161
73	public.many	\\x1100000049	\\x200000c89ff2f7e8eac1010161
74	public.many	\\x110000004a	\\x200000cb9ff2f7e8eac1010161
75	public.many	\\x110000004b	\\x200000cf9ff2f7e8eac1010161
76	public.many	\\x110000004c	\\x200000d29ff2f7e8eac1010161
77	public.many	\\x110000004d	\\x200000d59ff2f7e8eac1010161
78	public.many	\\x110000004e	\\x200000d89ff2f7e8eac1010161
79	public.many	\\x110000004f	\\x200000dc9ff2f7e8eac1010161
80	public.many	\\x1100000050	\\x200000e09ff2f7e8eac1010161
81	public.many	\\x1100000051	\\x200000e39ff2f7e8eac1010161
82	public.many	\\x1100000052	\\x200000e69ff2f7e8eac1010161
83	public.many	\\x1100000053	\\x200000e99ff2f7e8eac1010161
84	public.many	\\x1100000054	\\x200000ed9ff2f7e8eac1010161
85	public.many	\\x1100000055	\\x200000f09ff2f7e8eac1010161
86	public.many	\\x1100000056	\\x200000f49ff2f7e8eac1010161
87	public.many	\\x1100000057	\\x200000f79ff2f7e8eac1010161
88	public.many	\\x1100000058	\\x200000fa9ff2f7e8eac1010161
89	public.many	\\x1100000059	\\x200000fd9ff2f7e8eac1010161
90	public.many	\\x110000005a	\\x20000081a0f2f7e8eac1010161
91	public.many	\\x110000005b	\\x20000084a0f2f7e8eac1010161
92	public.many	\\x110000005c	\\x20000088a0f2f7e8eac1010161
93	public.many	\\x110000005d	\\x2000008ca0f2f7e8eac1010161
94	public.many	\\x110000005e	\\x2000008fa0f2f7e8eac1010161
95	public.many	\\x110000005f	\\x20000092a0f2f7e8eac1010161
96	public.many	\\x1100000060	\\x20000095a0f2f7e8eac1010161
97	public.many	\\x1100000061	\\x20000099a0f2f7e8eac1010161
98	public.many	\\x1100000062	\\x2000009ca0f2f7e8eac1010161
99	public.many	\\x1100000063	\\x2000009fa0f2f7e8eac1010161
100	public.many	\\x1100000064	\\x200000a2a0f2f7e8eac1010161
3	public.ranked	\\x1100000003	\\x201096e3210001b8ef10e2fc87f8e8eac101253f33be9ade28e40161
11	public.counted_out	\\x110000000b	\\x2b000084d499f8e8eac101016101000101ea1e0101f0ee280101ea1e00014b146e461e000001016184d499f8e8eac101f0ee2802e0129ab599f8e8eac10102e807
11	public.gone_out	\\x110000000b	\\x250000fcdd99f8e8eac101016101000101770101e3f028010177
11	public.names_out	\\x110000000b	\\x200000c5e099f8e8eac1010161
11	public.stays_out	\\x110000000b	\\x210000af919af8e8eac101016101000101a4270101c4fc280101a427
1001	public.many	\\x11000003e9	\\x200000a7c89ef8e8eac1010162
1	public.counted_out	\\x1100000001	\\x2b019ca0519ec45d00ebe4f0f7e8eac1010161016202018ed02802010001018ed028000100018ed0281eb7fee35519010200016100e9e3f0f7e8eac10102d3c7e1efd1d583030200014b146e46200000020161ebe4f0f7e8eac1010002e807000162fac69ff8e8eac10100011200
1	public.stays_out	\\x1100000001	\\x21099aab51a69e5e0002b394f1f7e8eac1014b146e46016101620201cdd5280201000101cdd52800
31	public.stays_out	\\x110000001f	\\x2001d5a60c0001eca4a0f8e8eac10101610162
\.
COPY public.counted (id, v, pn, _converge) FROM stdin;
2	500	1 {a 1@852493277598035}	\\x220000d4a2f0f7e8eac1010161014b146e46120000010161d4a2f0f7e8eac1010002e80700
3	500	1 {a 1@852493277598043}	\\x220000dca2f0f7e8eac1010161014b146e46120000010161dca2f0f7e8eac1010002e80700
12	500	1 {a 1@852493277598052}	\\x220000e5a2f0f7e8eac1010161014b146e46120000010161e5a2f0f7e8eac1010002e80700
13	500	1 {a 1@852493277598056}	\\x220000e9a2f0f7e8eac1010161014b146e46120000010161e9a2f0f7e8eac1010002e80700
11	700	1 {a reset 1@852493277598048 1@852493277598048! 1@852493278236535}	\\x2b0000929f97f8e8eac10101610100010192210101b1fc260101922100014b146e461e0000010161929f97f8e8eac101b1fc2602e01280fe96f8e8eac10102e807
1	509	2 {a 1@852493277597883, b 1@852493278340731}	\\x2b01e0b64db6d75a00c6a1f0f7e8eac101016101620201b0db260201000101b0db2600010001b0db261eb7fee35519010200016100bba1f0f7e8eac10102f7c2e0efd1d583030200014b146e46200000020161c6a1f0f7e8eac1010002e807000162a1cd9df8e8eac10100011200
\.
COPY public.counted_out (id, v, pn) FROM stdin;
2	500	1 {a 1@852493277606471}
3	500	1 {a 1@852493277606476}
12	500	1 {a 1@852493277606482}
13	500	1 {a 1@852493277606485}
11	700	1 {a reset 1@852493277606479 1@852493277606479! 1@852493278276012}
1	509	2 {a 1@852493277606377, b 1@852493278372695}
\.
COPY public.counters (id, gc, pn, bc, hi, lo, _converge) FROM stdin;
1	4 {a 1@852493277599279 1@852493278245418, b 2@852493278344824}	13 {a 10@852493277599281 5@852493278245425, b -2@852493278344830}	13 >= 0 {a +10@852493277599253 +1@852493278245428 -2@852493278245434, b +4@852493278344833}	19	-14	\\x2001d6f04ed0815b00b4acf0f7e8eac10101610162
\.
COPY public.counters_out (id, gc, pn, bc, hi, lo) FROM stdin;
1	4 {a 1@852493277606901 1@852493278276582, b 2@852493278376130}	13 {a 10@852493277606902 5@852493278276584, b -2@852493278376135}	13 >= 0 {a +10@852493277606878 +1@852493278276587 -2@852493278276592, b +4@852493278376138}	19	-14
\.
COPY public.documents (id, j, _converge) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}	\\x2201ea985080b25b008aaff0f7e8eac10101610162014096d7d23b0a0201610162bfbb98f8e8eac1010602cc5d0505cbcc05808aa20f05cbcc05808aa20f06cbcc05aebee4e30000e27a7cf90000ff55aea505cbcc05
\.
COPY public.documents_out (id, j) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}
\.
COPY public.gone (id, v, _converge) FROM stdin;
2	x	\\x200000d3b4f0f7e8eac1010161
3	x	\\x200000d7b4f0f7e8eac1010161
12	x	\\x200000dcb4f0f7e8eac1010161
13	x	\\x200000deb4f0f7e8eac1010161
11	a	\\x250000ccdd98f8e8eac101016101000101e4010101f2a8280101e401
4	b	\\x200900f4835c0002d9b4f0f7e8eac1014b146e4601610162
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
2	\\x200000cef8f1f7e8eac1010161
3	\\x200000d2f8f1f7e8eac1010161
10	\\x2008fcd24d00adf7f1f7e8eac101253f33be0161
-1	\\x200000f6c49ef8e8eac1010162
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
2	y	\\x2000008eb7f0f7e8eac1010161
1	u1	\\x2008f2df5000b5b6f0f7e8eac1014b146e460161
11	n1	\\x20000093e798f8e8eac1010161
\.
COPY public.names_out (id, v) FROM stdin;
2	y
1	u1
11	n1
\.
COPY public.nested (id, m, c, d, _converge) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493277601143 1 at a@852493277601144], "b": pncounter 5 {a 2@852493278262591, b 3@852493278357328} at [a@852493278262591, b@852493278357328]} at [a@852493278262591, b@852493278357328]} seen {a 852493277601145}	{"ink": 1 {b 1@852493278357348} at [b@852493278357348], "pen": 3 {a 1@852493277601149 2@852493278262611} at [a@852493278262611]} seen {a 852493277601149}	document "b1 Hello a1" {a@852493277601162 start "Hello", a@852493278262632 after a@852493277601162:4 " a1", b@852493278357361 before a@852493277601162:0 "b1 "}	\\x2001fadf5094a85c008cbbf0f7e8eac10101610162
\.
COPY public.nested_out (id, m, c, d) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493277608857 1 at a@852493277608858], "b": pncounter 5 {a 2@852493278277915, b 3@852493278377564} at [a@852493278277915, b@852493278377564]} at [a@852493278277915, b@852493278377564]} seen {a 852493277608859}	{"ink": 1 {b 1@852493278377581} at [b@852493278377581], "pen": 3 {a 1@852493277608862 2@852493278277929} at [a@852493278277929]} seen {a 852493277608862}	document "b1 Hello a1" {a@852493277608870 start "Hello", a@852493278277950 after a@852493277608870:4 " a1", b@852493278377593 before a@852493277608870:0 "b1 "}
\.
COPY public.pooled (id, n, v, _converge) FROM stdin;
1	1	b1	\\x2209f0b650e0805c0002bad1f0f7e8eac101586c81f80161016201586c81f83801020161f2ec98f8e8eac1010f253f33be11000000014b146e4605610162ead19ef8e8eac10110253f33be11000000004b146e4609623100
\.
COPY public.pooled_out (id, n, v) FROM stdin;
1	1	b1
\.
COPY public.ranked (id, v, n) FROM stdin;
3	x	1
\.
COPY public.registers (id, lww, mv, ew, dw, plain, other, _converge) FROM stdin;
1	b@852493278360374 "b1"	[a@852493278265181 "a1", b@852493278360378 "b1"] seen {a 852493277604694}	true [a@852493278265184]	false [a@852493278265186 -, b@852493278360383] seen {a 852493277604696}	b1	a1	\\x2011a2d050e09f5c000002d9d6f0f7e8eac1016cd6886a7ea5136101610162
\.
COPY public.registers_out (id, lww, mv, ew, dw, plain, other) FROM stdin;
1	b@852493278380555 "b1"	[a@852493278278433 "a1", b@852493278380558 "b1"] seen {a 852493277609407}	true [a@852493278278435]	false [a@852493278278436 -, b@852493278380562] seen {a 852493277609410}	b1	a1
\.
COPY public.sets (id, gs, tp, o, rw, _converge) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493278361764, 2 a@852493277605374, 3 a@852493277605375} seen {a 852493277605373}	{2 a@852493277605377, 3 a@852493277605378} removed {1 a@852493278265816 - b@852493278361776} seen {a 852493277605376}	\\x2001c6cf50f8aa5c0083dcf0f7e8eac10101610162
\.
COPY public.sets_out (id, gs, tp, o, rw) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493278384157, 2 a@852493277611828, 3 a@852493277611829} seen {a 852493277611827}	{2 a@852493277611832, 3 a@852493277611833} removed {1 a@852493278278686 - b@852493278384171} seen {a 852493277611831}
\.
COPY public.stays (id, v, _converge) FROM stdin;
2	x	\\x200000eedef0f7e8eac1010161
3	x	\\x200000f1def0f7e8eac1010161
12	x	\\x200000f4def0f7e8eac1010161
13	x	\\x200000f6def0f7e8eac1010161
22	x	\\x200000f9def0f7e8eac1010161
23	x	\\x200000fadef0f7e8eac1010161
11	a	\\x210000bc8699f8e8eac101016101000101640101caa728010164
1	b	\\x2109aece508c8b5d0002aedef0f7e8eac1014b146e4601610162020197a728020100010197a72800
31	b	\\x2001a1ee0c0001ddbd9ff8e8eac10101610162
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
1	13	19	-14	{x,a1,b1}	xaa	b1	\\x2229a0d150fec55d000202020202d6e0f0f7e8eac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be210000020161a68999f8e8eac101d0a828011e000162d5c39ff8e8eac101000103005446f90c1f01020161a68999f8e8eac101030961310162d5c39ff8e8eac101030962310059b9b1875901020161a68999f8e8eac101207d000000010000000000000019000000020000000100000001780000000261310162d5c39ff8e8eac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161a68999f8e8eac101040d7861610162d5c39ff8e8eac1010309786200ac714a762301020161a68999f8e8eac1010511fffffff20162d5c39ff8e8eac1010511fffffff300daa7a5642301020161a68999f8e8eac1010511000000130162d5c39ff8e8eac10105110000001100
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
GRANT ALL ON FUNCTION converge.pull(request bytea) TO replicator;
REVOKE SELECT ON TABLE converge.states FROM PUBLIC;
ALTER DEFAULT PRIVILEGES FOR ROLE postgres IN SCHEMA public GRANT ALL ON SEQUENCES  TO application;
ALTER DEFAULT PRIVILEGES FOR ROLE postgres IN SCHEMA public GRANT ALL ON TABLES  TO application;
