-- pg_dump of a node of pg_converge 0.3.0, by tools/dump_release.sh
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.n IS '852493288746960 a row_function:public.merge_pooled';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.v IS '852493288746960 a row_function:public.merge_pooled';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.n IS '852493288751197 a row_function:public.merge_pooled_out';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.v IS '852493288751197 a row_function:public.merge_pooled_out';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.counted.v IS '852493288741540 a counter';
CREATE TABLE public.counted_out (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1
);
ALTER TABLE public.counted_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted_out.v IS '852493288750591 a counter';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.documents.j IS '852493288745836 a jsonb_merge';
CREATE TABLE public.documents_out (
    id integer NOT NULL,
    j jsonb
);
ALTER TABLE public.documents_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.documents_out.j IS '852493288750846 a jsonb_merge';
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
    n integer,
    _converge converge.row_state
);
ALTER TABLE ONLY public.ranked ALTER COLUMN _converge SET STATISTICS 0;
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.n IS '852493288749505 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.hi IS '852493288747828 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.lo IS '852493288748507 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.u IS '852493288750288 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.f IS '852493288747423 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.sib IS '852493288749992 a siblings';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.n IS '852493288760251 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.hi IS '852493288752410 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.lo IS '852493288754813 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.u IS '852493288761533 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.f IS '852493288751567 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.sib IS '852493288761239 a siblings';
COPY converge.gone_tables (schema_name, table_name, gone) FROM stdin;
\.
COPY converge.seen_commands (id) FROM stdin;
\.
COPY converge.states (keyhash, relid, key, state) FROM stdin;
-9223372036854775808	public.counted_out	\\x	\N
-9223372036854775808	public.counters_out	\\x	\N
-9223372036854775808	public.documents_out	\\x	\N
-9223372036854775808	public.gone_out	\\x	\N
-9223372036854775808	public.names_out	\\x	\N
-9223372036854775808	public.nested_out	\\x	\N
-9223372036854775808	public.pooled_out	\\x	\N
-9223372036854775808	public.registers_out	\\x	\N
-9223372036854775808	public.sets_out	\\x	\N
-9223372036854775808	public.stays_out	\\x	\N
-9223372036854775808	public.strategies_out	\\x	\N
-9223372036854775808	public.many	\\x	\N
2	public.counted_out	\\x1100000002	\\x220000f7e39ffde8eac1010161014b146e46120000010161f7e39ffde8eac1010002e80700
3	public.counted_out	\\x1100000003	\\x220000fee39ffde8eac1010161014b146e46120000010161fee39ffde8eac1010002e80700
12	public.counted_out	\\x110000000c	\\x22000088e49ffde8eac1010161014b146e4612000001016188e49ffde8eac1010002e80700
13	public.counted_out	\\x110000000d	\\x2200008de49ffde8eac1010161014b146e461200000101618de49ffde8eac1010002e80700
2	public.gone_out	\\x1100000002	\\x200000c4b1a0fde8eac1010161
3	public.gone_out	\\x1100000003	\\x200000c8b1a0fde8eac1010161
12	public.gone_out	\\x110000000c	\\x200000d3b1a0fde8eac1010161
13	public.gone_out	\\x110000000d	\\x200000d7b1a0fde8eac1010161
2	public.names_out	\\x1100000002	\\x200000c4b4a0fde8eac1010161
2	public.stays_out	\\x1100000002	\\x20000082c0a0fde8eac1010161
3	public.stays_out	\\x1100000003	\\x20000086c0a0fde8eac1010161
12	public.stays_out	\\x110000000c	\\x2000008dc0a0fde8eac1010161
13	public.stays_out	\\x110000000d	\\x20000090c0a0fde8eac1010161
22	public.stays_out	\\x1100000016	\\x20000096c0a0fde8eac1010161
23	public.stays_out	\\x1100000017	\\x2000009ac0a0fde8eac1010161
2	public.many	\\x1100000002	\\x200000b2d1a1fde8eac1010161
3	public.many	\\x1100000003	\\x200000bbd1a1fde8eac1010161
4	public.many	\\x1100000004	\\x200000c2d1a1fde8eac1010161
5	public.many	\\x1100000005	\\x200000ccd1a1fde8eac1010161
6	public.many	\\x1100000006	\\x200000d3d1a1fde8eac1010161
7	public.many	\\x1100000007	\\x200000dad1a1fde8eac1010161
8	public.many	\\x1100000008	\\x200000e1d1a1fde8eac1010161
9	public.many	\\x1100000009	\\x200000e4d1a1fde8eac1010161
10	public.many	\\x110000000a	\\x200000ebd1a1fde8eac1010161
12	public.many	\\x110000000c	\\x200000f5d1a1fde8eac1010161
13	public.many	\\x110000000d	\\x200000f9d1a1fde8eac1010161
14	public.many	\\x110000000e	\\x200000fcd1a1fde8eac1010161
15	public.many	\\x110000000f	\\x20000080d2a1fde8eac1010161
16	public.many	\\x1100000010	\\x20000083d2a1fde8eac1010161
17	public.many	\\x1100000011	\\x20000086d2a1fde8eac1010161
18	public.many	\\x1100000012	\\x20000089d2a1fde8eac1010161
19	public.many	\\x1100000013	\\x2000008fd2a1fde8eac1010161
20	public.many	\\x1100000014	\\x20000096d2a1fde8eac1010161
21	public.many	\\x1100000015	\\x20000099d2a1fde8eac1010161
22	public.many	\\x1100000016	\\x2000009cd2a1fde8eac1010161
23	public.many	\\x1100000017	\\x2000009fd2a1fde8eac1010161
24	public.many	\\x1100000018	\\x200000a6d2a1fde8eac1010161
25	public.many	\\x1100000019	\\x200000a9d2a1fde8eac1010161
26	public.many	\\x110000001a	\\x200000acd2a1fde8eac1010161
27	public.many	\\x110000001b	\\x200000afd2a1fde8eac1010161
28	public.many	\\x110000001c	\\x200000b6d2a1fde8eac1010161
29	public.many	\\x110000001d	\\x200000b9d2a1fde8eac1010161
30	public.many	\\x110000001e	\\x200000bdd2a1fde8eac1010161
31	public.many	\\x110000001f	\\x200000c3d2a1fde8eac1010161
32	public.many	\\x1100000020	\\x200000cad2a1fde8eac1010161
33	public.many	\\x1100000021	\\x200000cdd2a1fde8eac1010161
34	public.many	\\x1100000022	\\x200000d1d2a1fde8eac1010161
35	public.many	\\x1100000023	\\x200000d4d2a1fde8eac1010161
36	public.many	\\x1100000024	\\x200000d7d2a1fde8eac1010161
37	public.many	\\x1100000025	\\x200000dad2a1fde8eac1010161
38	public.many	\\x1100000026	\\x200000ddd2a1fde8eac1010161
39	public.many	\\x1100000027	\\x200000e1d2a1fde8eac1010161
40	public.many	\\x1100000028	\\x200000e4d2a1fde8eac1010161
41	public.many	\\x1100000029	\\x200000e7d2a1fde8eac1010161
42	public.many	\\x110000002a	\\x200000ead2a1fde8eac1010161
43	public.many	\\x110000002b	\\x200000edd2a1fde8eac1010161
44	public.many	\\x110000002c	\\x200000f0d2a1fde8eac1010161
45	public.many	\\x110000002d	\\x200000f3d2a1fde8eac1010161
46	public.many	\\x110000002e	\\x200000f6d2a1fde8eac1010161
47	public.many	\\x110000002f	\\x200000f9d2a1fde8eac1010161
48	public.many	\\x1100000030	\\x200000fcd2a1fde8eac1010161
49	public.many	\\x1100000031	\\x20000080d3a1fde8eac1010161
50	public.many	\\x1100000032	\\x20000083d3a1fde8eac1010161
51	public.many	\\x1100000033	\\x20000086d3a1fde8eac1010161
52	public.many	\\x1100000034	\\x20000089d3a1fde8eac1010161
53	public.many	\\x1100000035	\\x2000008dd3a1fde8eac1010161
54	public.many	\\x1100000036	\\x20000090d3a1fde8eac1010161
55	public.many	\\x1100000037	\\x20000093d3a1fde8eac1010161
56	public.many	\\x1100000038	\\x20000096d3a1fde8eac1010161
57	public.many	\\x1100000039	\\x20000099d3a1fde8eac1010161
58	public.many	\\x110000003a	\\x2000009cd3a1fde8eac1010161
59	public.many	\\x110000003b	\\x2000009fd3a1fde8eac1010161
60	public.many	\\x110000003c	\\x200000a3d3a1fde8eac1010161
61	public.many	\\x110000003d	\\x200000acd3a1fde8eac1010161
62	public.many	\\x110000003e	\\x200000afd3a1fde8eac1010161
63	public.many	\\x110000003f	\\x200000b2d3a1fde8eac1010161
64	public.many	\\x1100000040	\\x200000b6d3a1fde8eac1010161
65	public.many	\\x1100000041	\\x200000b9d3a1fde8eac1010161
1	public.many	\\x1100000001	\\x2008d48652009fd1a1fde8eac101253f33be0161
1	public.names_out	\\x1100000001	\\x2008dabe5900bcb4a0fde8eac1014b146e460161
1	public.counters_out	\\x1100000001	\\x2001b0b05a9cc968008bf39ffde8eac10101610162
1	public.documents_out	\\x1100000001	\\x2201c0f859de906800b592a0fde8eac10101610162014096d7d23b0a0201610162d58ecdfde8eac1010602cc5d05058f8c07808aa20f058f8c07808aa20f068f8c07aebee4e30000e27a7cf90000ff55aea5058f8c07
4	public.gone_out	\\x1100000004	\\x2009009cd8670002ccb1a0fde8eac1014b146e4601610162
1	public.nested_out	\\x1100000001	\\x2001babf59bad66700bdb7a0fde8eac10101610162
1	public.pooled_out	\\x1100000001	\\x22098abf599cf1670002acb9a0fde8eac101586c81f80161016201586c81f83801020161f198cdfde8eac1010f253f33be11000000014b146e4605610162fab1d4fde8eac10110253f33be11000000004b146e4609623100
1	public.registers_out	\\x1100000001	\\x2011babe59d48b68000002d6bba0fde8eac1016cd6886a7ea5136101610162
1	public.sets_out	\\x1100000001	\\x2001f8bd598e8f6800ffbda0fde8eac10101610162
1	public.strategies_out	\\x1100000001	\\x222986e659869769000202020202fbc1a0fde8eac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be210000020161feb4cdfde8eac10183f32c011e000162be8dd5fde8eac101000103005446f90c1f01020161feb4cdfde8eac101030961310162be8dd5fde8eac101030962310059b9b1875901020161feb4cdfde8eac101207d000000010000000000000019000000020000000100000001780000000261310162be8dd5fde8eac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161feb4cdfde8eac101040d7861610162be8dd5fde8eac1010309786200ac714a762301020161feb4cdfde8eac1010511fffffff20162be8dd5fde8eac1010511fffffff300daa7a5642301020161feb4cdfde8eac1010511000000130162be8dd5fde8eac10105110000001100
66	public.many	\\x1100000042	\\x200000bcd3a1fde8eac1010161
67	public.many	\\x1100000043	\\x200000a8d4a1fde8eac1010161
68	public.many	\\x1100000044	\\x200000abd4a1fde8eac1010161
69	public.many	\\x1100000045	\\x200000afd4a1fde8eac1010161
70	public.many	\\x1100000046	\\x200000b2d4a1fde8eac1010161
71	public.many	\\x1100000047	\\x200000b5d4a1fde8eac1010161
72	public.many	\\x1100000048	\\x200000b8d4a1fde8eac1010161
73	public.many	\\x1100000049	\\x200000bbd4a1fde8eac1010161
74	public.many	\\x110000004a	\\x200000bed4a1fde8eac1010161
75	public.many	\\x110000004b	\\x200000c1d4a1fde8eac1010161
76	public.many	\\x110000004c	\\x200000c4d4a1fde8eac1010161
77	public.many	\\x110000004d	\\x200000c7d4a1fde8eac1010161
78	public.many	\\x110000004e	\\x200000cad4a1fde8eac1010161
79	public.many	\\x110000004f	\\x200000cdd4a1fde8eac1010161
80	public.many	\\x1100000050	\\x200000d1d4a1fde8eac1010161
81	public.many	\\x1100000051	\\x200000d4d4a1fde8eac1010161
82	public.many	\\x1100000052	\\x200000d7d4a1fde8eac1010161
83	public.many	\\x1100000053	\\x200000dad4a1fde8eac1010161
84	public.many	\\x1100000054	\\x200000ddd4a1fde8eac1010161
85	public.many	\\x1100000055	\\x200000e0d4a1fde8eac1010161
86	public.many	\\x1100000056	\\x200000e4d4a1fde8eac1010161
87	public.many	\\x1100000057	\\x200000e7d4a1fde8eac1010161
88	public.many	\\x1100000058	\\x200000ead4a1fde8eac1010161
89	public.many	\\x1100000059	\\x200000edd4a1fde8eac1010161
90	public.many	\\x110000005a	\\x200000f0d4a1fde8eac1010161
91	public.many	\\x110000005b	\\x200000f3d4a1fde8eac1010161
92	public.many	\\x110000005c	\\x200000f6d4a1fde8eac1010161
93	public.many	\\x110000005d	\\x200000f9d4a1fde8eac1010161
94	public.many	\\x110000005e	\\x200000fed4a1fde8eac1010161
95	public.many	\\x110000005f	\\x20000088d5a1fde8eac1010161
96	public.many	\\x1100000060	\\x2000008ed5a1fde8eac1010161
97	public.many	\\x1100000061	\\x20000093d5a1fde8eac1010161
98	public.many	\\x1100000062	\\x20000098d5a1fde8eac1010161
99	public.many	\\x1100000063	\\x2000009cd5a1fde8eac1010161
100	public.many	\\x1100000064	\\x200000a1d5a1fde8eac1010161
11	public.counted_out	\\x110000000b	\\x2b00009dcaccfde8eac101016101000101d4830101019ae62c0101d4830100014b146e461e00000101619dcaccfde8eac1019ae62c02e012c9c6cbfde8eac10102e807
11	public.gone_out	\\x110000000b	\\x2500009292cdfde8eac1010161010001018d010101c2e02c01018d01
11	public.names_out	\\x110000000b	\\x200000e994cdfde8eac1010161
11	public.stays_out	\\x110000000b	\\x210000e29fcdfde8eac10101610100010195010101d9df2c01019501
1001	public.many	\\x11000003e9	\\x200000b4e1d2fde8eac1010162
1	public.counted_out	\\x1100000001	\\x2b0194c55788df6800e0e39ffde8eac101016101620201cae22b0201000101cae22b00010001cae22b1eb7fee35519010200016100d8e29ffde8eac10102b1c5bffad1d583030200014b146e46200000020161e0e39ffde8eac1010002e807000162a493d4fde8eac10100011200
1	public.stays_out	\\x1100000001	\\x21098cbd59cce3680002fbbfa0fde8eac1014b146e46016101620201c6de2c0201000101c6de2c00
31	public.stays_out	\\x110000001f	\\x2001f3d00f0001a988d5fde8eac10101610162
\.
COPY public.counted (id, v, pn, _converge) FROM stdin;
2	500	1 {a 1@852493288845891}	\\x220000c4e49efde8eac1010161014b146e46120000010161c4e49efde8eac1010002e80700
3	500	1 {a 1@852493288845898}	\\x220000cbe49efde8eac1010161014b146e46120000010161cbe49efde8eac1010002e80700
12	500	1 {a 1@852493288845907}	\\x220000d4e49efde8eac1010161014b146e46120000010161d4e49efde8eac1010002e80700
13	500	1 {a 1@852493288845912}	\\x220000d9e49efde8eac1010161014b146e46120000010161d9e49efde8eac1010002e80700
11	700	1 {a reset 1@852493288845903 1@852493288845903! 1@852493289549900}	\\x2b00008de1c9fde8eac101016101000101971f0101bdfc2a0101971f00014b146e461e00000101618de1c9fde8eac101bdfc2a02e012f6c1c9fde8eac10102e807
1	509	2 {a 1@852493288845731, b 1@852493289676658}	\\x2b01aabb55d8b76500b0e39efde8eac101016101620201d5dd2a0201000101d5dd2a00010001d5dd2a1eb7fee35519010200016100a3e39efde8eac10102c7c6bdfad1d583030200014b146e46200000020161b0e39efde8eac1010002e8070001629cbfd1fde8eac10100011200
\.
COPY public.counted_out (id, v, pn) FROM stdin;
2	500	1 {a 1@852493288862135}
3	500	1 {a 1@852493288862139}
12	500	1 {a 1@852493288862145}
13	500	1 {a 1@852493288862148}
11	700	1 {a reset 1@852493288862143 1@852493288862143! 1@852493289596068}
1	509	2 {a 1@852493288862040, b 1@852493289720172}
\.
COPY public.counters (id, gc, pn, bc, hi, lo, _converge) FROM stdin;
1	4 {a 1@852493288848602 1@852493289551239, b 2@852493289681567}	13 {a 10@852493288848604 5@852493289551241, b -2@852493289681573}	13 >= 0 {a +10@852493288848574 +1@852493289551244 -2@852493289551249, b +4@852493289681577}	19	-14	\\x200192e355d0d76500e0f99efde8eac10101610162
\.
COPY public.counters_out (id, gc, pn, bc, hi, lo) FROM stdin;
1	4 {a 1@852493288863999 1@852493289604442, b 2@852493289720755}	13 {a 10@852493288864001 5@852493289604447, b -2@852493289720758}	13 >= 0 {a +10@852493288863979 +1@852493289604450 -2@852493289604455, b +4@852493289720761}	19	-14
\.
COPY public.documents (id, j, _converge) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}	\\x2201d4e856ecc96600f1949ffde8eac10101610162014096d7d23b0a02016101629bc9cafde8eac1010602cc5d0505ccf007808aa20f05ccf007808aa20f06ccf007aebee4e30000e27a7cf90000ff55aea505ccf007
\.
COPY public.documents_out (id, j) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}
\.
COPY public.gone (id, v, _converge) FROM stdin;
2	x	\\x200000a1b59ffde8eac1010161
3	x	\\x200000a5b59ffde8eac1010161
12	x	\\x200000aab59ffde8eac1010161
13	x	\\x200000acb59ffde8eac1010161
11	a	\\x250000f0cfcafde8eac10101610100010192010101c79a2b01019201
4	b	\\x20090080ca660002a7b59ffde8eac1014b146e4601610162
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
2	\\x200000dcb8a1fde8eac1010161
3	\\x200000e1b8a1fde8eac1010161
10	\\x2008bcb55200d1b7a1fde8eac101253f33be0161
-1	\\x20000094ded2fde8eac1010162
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
2	y	\\x200000b8b89ffde8eac1010161
1	u1	\\x2008baf15600dab79ffde8eac1014b146e460161
11	n1	\\x200000b0f1cafde8eac1010161
\.
COPY public.names_out (id, v) FROM stdin;
2	y
1	u1
11	n1
\.
COPY public.nested (id, m, c, d, _converge) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493288857076 1 at a@852493288857077], "b": pncounter 5 {a 2@852493289568936, b 3@852493289699686} at [a@852493289568936, b@852493289699686]} at [a@852493289568936, b@852493289699686]} seen {a 852493288857078}	{"ink": 1 {b 1@852493289699747} at [b@852493289699747], "pen": 3 {a 1@852493288857081 2@852493289568957} at [a@852493289568957]} seen {a 852493288857081}	document "b1 Hello a1" {a@852493288857089 start "Hello", a@852493289568983 after a@852493288857089:4 " a1", b@852493289699759 before a@852493288857089:0 "b1 "}	\\x2001e6f3569aef660082bc9ffde8eac10101610162
\.
COPY public.nested_out (id, m, c, d) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493288872796 1 at a@852493288872797], "b": pncounter 5 {a 2@852493289605958, b 3@852493289722132} at [a@852493289605958, b@852493289722132]} at [a@852493289605958, b@852493289722132]} seen {a 852493288872798}	{"ink": 1 {b 1@852493289722147} at [b@852493289722147], "pen": 3 {a 1@852493288872801 2@852493289605974} at [a@852493289605974]} seen {a 852493288872801}	document "b1 Hello a1" {a@852493288872808 start "Hello", a@852493289605993 after a@852493288872808:4 " a1", b@852493289722160 before a@852493288872808:0 "b1 "}
\.
COPY public.pooled (id, n, v, _converge) FROM stdin;
1	1	b1	\\x2209f69b57c2a3670002febd9ffde8eac101586c81f80161016201586c81f83801020161f98bcbfde8eac1010f253f33be11000000014b146e4605610162df8fd3fde8eac10110253f33be11000000004b146e4609623100
\.
COPY public.pooled_out (id, n, v) FROM stdin;
1	1	b1
\.
COPY public.ranked (id, v, n, _converge) FROM stdin;
3	x	1	\\x2010f693230001d6c511afc4b9fde8eac101253f33be9ade28e40161
\.
COPY public.registers (id, lww, mv, ew, dw, plain, other, _converge) FROM stdin;
1	b@852493289704086 "b1"	[a@852493289572617 "a1", b@852493289704089 "b1"] seen {a 852493288857790}	true [a@852493289572621]	false [a@852493289572622 -, b@852493289704094] seen {a 852493288857792}	b1	a1	\\x2011aca157d0a767000002c1c19ffde8eac1016cd6886a7ea5136101610162
\.
COPY public.registers_out (id, lww, mv, ew, dw, plain, other) FROM stdin;
1	b@852493289726105 "b1"	[a@852493289606493 "a1", b@852493289726109 "b1"] seen {a 852493288873331}	true [a@852493289606495]	false [a@852493289606497 -, b@852493289726114] seen {a 852493288873333}	b1	a1
\.
COPY public.sets (id, gs, tp, o, rw, _converge) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493289711925, 2 a@852493288858166, 3 a@852493288858167} seen {a 852493288858165}	{2 a@852493288858169, 3 a@852493288858170} removed {1 a@852493289573199 - b@852493289711943} seen {a 852493288858168}	\\x2001c4a457ca9c6800bbc49ffde8eac10101610162
\.
COPY public.sets_out (id, gs, tp, o, rw) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493289726624, 2 a@852493288873633, 3 a@852493288873634} seen {a 852493288873632}	{2 a@852493288873636, 3 a@852493288873637} removed {1 a@852493289606757 - b@852493289726634} seen {a 852493288873635}
\.
COPY public.stays (id, v, _converge) FROM stdin;
2	x	\\x200000ced39ffde8eac1010161
3	x	\\x200000d2d39ffde8eac1010161
12	x	\\x200000d5d39ffde8eac1010161
13	x	\\x200000d7d39ffde8eac1010161
22	x	\\x200000dad39ffde8eac1010161
23	x	\\x200000dbd39ffde8eac1010161
11	a	\\x210000e1adcbfde8eac101016101000101910101018dda2b01019101
1	b	\\x210990b357b8c2680002f1d29ffde8eac1014b146e46016101620201c8d92b0201000101c8d92b00
31	b	\\x2001db94110001a0f8d3fde8eac10101610162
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
1	13	19	-14	{x,a1,b1}	xaa	b1	\\x2229a6ad57d0c568000202020202acda9ffde8eac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be210000020161ffb0cbfde8eac101d3d62b011e00016294fdd3fde8eac101000103005446f90c1f01020161ffb0cbfde8eac10103096131016294fdd3fde8eac101030962310059b9b1875901020161ffb0cbfde8eac101207d00000001000000000000001900000002000000010000000178000000026131016294fdd3fde8eac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161ffb0cbfde8eac101040d786161016294fdd3fde8eac1010309786200ac714a762301020161ffb0cbfde8eac1010511fffffff2016294fdd3fde8eac1010511fffffff300daa7a5642301020161ffb0cbfde8eac101051100000013016294fdd3fde8eac10105110000001100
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
