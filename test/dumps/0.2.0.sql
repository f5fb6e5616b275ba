-- pg_dump of a node of pg_converge 0.2.0, by tools/dump_release.sh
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.n IS '852493316364524 a row_function:public.merge_pooled';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.v IS '852493316364524 a row_function:public.merge_pooled';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.n IS '852493316387014 a row_function:public.merge_pooled_out';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.v IS '852493316387014 a row_function:public.merge_pooled_out';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.counted.v IS '852493316349728 a counter';
CREATE TABLE public.counted_out (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1
);
ALTER TABLE public.counted_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted_out.v IS '852493316380455 a counter';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.documents.j IS '852493316363589 a jsonb_merge';
CREATE TABLE public.documents_out (
    id integer NOT NULL,
    j jsonb
);
ALTER TABLE public.documents_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.documents_out.j IS '852493316383655 a jsonb_merge';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.n IS '852493316374887 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.hi IS '852493316371971 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.lo IS '852493316372635 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.u IS '852493316378815 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.f IS '852493316368396 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.sib IS '852493316377997 a siblings';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.n IS '852493316396224 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.hi IS '852493316391987 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.lo IS '852493316395769 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.u IS '852493316404183 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.f IS '852493316387980 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.sib IS '852493316400189 a siblings';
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
2	public.counted_out	\\x1100000002	\\x2200008cd8b78ae9eac1010161014b146e461200000101618cd8b78ae9eac1010002e80700
3	public.counted_out	\\x1100000003	\\x22000097d8b78ae9eac1010161014b146e4612000001016197d8b78ae9eac1010002e80700
12	public.counted_out	\\x110000000c	\\x220000a5d8b78ae9eac1010161014b146e46120000010161a5d8b78ae9eac1010002e80700
13	public.counted_out	\\x110000000d	\\x220000aad8b78ae9eac1010161014b146e46120000010161aad8b78ae9eac1010002e80700
2	public.gone_out	\\x1100000002	\\x200000989ab88ae9eac1010161
3	public.gone_out	\\x1100000003	\\x2000009c9ab88ae9eac1010161
12	public.gone_out	\\x110000000c	\\x200000a79ab88ae9eac1010161
13	public.gone_out	\\x110000000d	\\x200000ab9ab88ae9eac1010161
2	public.names_out	\\x1100000002	\\x200000b79db88ae9eac1010161
2	public.stays_out	\\x1100000002	\\x20000081c7b88ae9eac1010161
3	public.stays_out	\\x1100000003	\\x20000085c7b88ae9eac1010161
12	public.stays_out	\\x110000000c	\\x2000008dc7b88ae9eac1010161
13	public.stays_out	\\x110000000d	\\x20000090c7b88ae9eac1010161
22	public.stays_out	\\x1100000016	\\x20000097c7b88ae9eac1010161
23	public.stays_out	\\x1100000017	\\x2000009bc7b88ae9eac1010161
2	public.many	\\x1100000002	\\x200000aa8cba8ae9eac1010161
3	public.many	\\x1100000003	\\x200000b38cba8ae9eac1010161
4	public.many	\\x1100000004	\\x200000bb8cba8ae9eac1010161
5	public.many	\\x1100000005	\\x200000c38cba8ae9eac1010161
6	public.many	\\x1100000006	\\x200000c68cba8ae9eac1010161
7	public.many	\\x1100000007	\\x200000ca8cba8ae9eac1010161
8	public.many	\\x1100000008	\\x200000cd8cba8ae9eac1010161
9	public.many	\\x1100000009	\\x200000d58cba8ae9eac1010161
10	public.many	\\x110000000a	\\x200000d88cba8ae9eac1010161
12	public.many	\\x110000000c	\\x200000e78cba8ae9eac1010161
13	public.many	\\x110000000d	\\x200000ee8cba8ae9eac1010161
14	public.many	\\x110000000e	\\x200000f18cba8ae9eac1010161
15	public.many	\\x110000000f	\\x200000f48cba8ae9eac1010161
16	public.many	\\x1100000010	\\x200000f88cba8ae9eac1010161
17	public.many	\\x1100000011	\\x200000fb8cba8ae9eac1010161
18	public.many	\\x1100000012	\\x200000fe8cba8ae9eac1010161
19	public.many	\\x1100000013	\\x200000878dba8ae9eac1010161
20	public.many	\\x1100000014	\\x2000008a8dba8ae9eac1010161
21	public.many	\\x1100000015	\\x2000008f8dba8ae9eac1010161
22	public.many	\\x1100000016	\\x200000938dba8ae9eac1010161
23	public.many	\\x1100000017	\\x200000968dba8ae9eac1010161
24	public.many	\\x1100000018	\\x2000009c8dba8ae9eac1010161
25	public.many	\\x1100000019	\\x200000a08dba8ae9eac1010161
26	public.many	\\x110000001a	\\x200000a38dba8ae9eac1010161
27	public.many	\\x110000001b	\\x200000a68dba8ae9eac1010161
28	public.many	\\x110000001c	\\x200000a98dba8ae9eac1010161
29	public.many	\\x110000001d	\\x200000ac8dba8ae9eac1010161
30	public.many	\\x110000001e	\\x200000af8dba8ae9eac1010161
31	public.many	\\x110000001f	\\x200000b28dba8ae9eac1010161
32	public.many	\\x1100000020	\\x200000b68dba8ae9eac1010161
33	public.many	\\x1100000021	\\x200000b98dba8ae9eac1010161
34	public.many	\\x1100000022	\\x200000bc8dba8ae9eac1010161
35	public.many	\\x1100000023	\\x200000bf8dba8ae9eac1010161
36	public.many	\\x1100000024	\\x200000c68dba8ae9eac1010161
37	public.many	\\x1100000025	\\x200000c98dba8ae9eac1010161
38	public.many	\\x1100000026	\\x200000cc8dba8ae9eac1010161
39	public.many	\\x1100000027	\\x200000cf8dba8ae9eac1010161
40	public.many	\\x1100000028	\\x200000d28dba8ae9eac1010161
41	public.many	\\x1100000029	\\x200000d68dba8ae9eac1010161
42	public.many	\\x110000002a	\\x200000d88dba8ae9eac1010161
43	public.many	\\x110000002b	\\x200000db8dba8ae9eac1010161
44	public.many	\\x110000002c	\\x200000df8dba8ae9eac1010161
45	public.many	\\x110000002d	\\x200000e28dba8ae9eac1010161
46	public.many	\\x110000002e	\\x200000e58dba8ae9eac1010161
47	public.many	\\x110000002f	\\x200000e88dba8ae9eac1010161
48	public.many	\\x1100000030	\\x200000eb8dba8ae9eac1010161
49	public.many	\\x1100000031	\\x200000ee8dba8ae9eac1010161
50	public.many	\\x1100000032	\\x200000f18dba8ae9eac1010161
51	public.many	\\x1100000033	\\x200000f48dba8ae9eac1010161
52	public.many	\\x1100000034	\\x200000f88dba8ae9eac1010161
53	public.many	\\x1100000035	\\x200000fb8dba8ae9eac1010161
54	public.many	\\x1100000036	\\x200000fe8dba8ae9eac1010161
55	public.many	\\x1100000037	\\x200000818eba8ae9eac1010161
56	public.many	\\x1100000038	\\x200000848eba8ae9eac1010161
57	public.many	\\x1100000039	\\x200000878eba8ae9eac1010161
58	public.many	\\x110000003a	\\x2000008a8eba8ae9eac1010161
59	public.many	\\x110000003b	\\x2000008e8eba8ae9eac1010161
60	public.many	\\x110000003c	\\x200000918eba8ae9eac1010161
61	public.many	\\x110000003d	\\x200000a28eba8ae9eac1010161
62	public.many	\\x110000003e	\\x200000a58eba8ae9eac1010161
63	public.many	\\x110000003f	\\x200000a98eba8ae9eac1010161
64	public.many	\\x1100000040	\\x200000ac8eba8ae9eac1010161
65	public.many	\\x1100000041	\\x200000af8eba8ae9eac1010161
1	public.many	\\x1100000001	\\x200894b71f008e8cba8ae9eac101253f33be0161
1	public.names_out	\\x1100000001	\\x200880fe2400b19db88ae9eac1014b146e460161
1	public.counters_out	\\x1100000001	\\x20018ace25f6ba3000deecb78ae9eac10101610162
1	public.documents_out	\\x1100000001	\\x2201b48b25e8ac3000f291b88ae9eac10101610162014096d7d23b0a0201610162ccd7ca8ae9eac1010602cc5d0505dad005808aa20f05dad005808aa20f06dad005aebee4e30000e27a7cf90000ff55aea505dad005
4	public.gone_out	\\x1100000004	\\x200900f4b0300002a09ab88ae9eac1014b146e4601610162
1	public.nested_out	\\x1100000001	\\x2001ace024feba30008cafb88ae9eac10101610162
1	public.pooled_out	\\x1100000001	\\x220992d424fecf300002d4b6b88ae9eac101586c81f80161016201586c81f83801020161dde0ca8ae9eac1010f253f33be11000000014b146e4605610162d3ded08ae9eac10110253f33be11000000004b146e4609623100
1	public.registers_out	\\x1100000001	\\x2011eed124cc9531000002deb9b88ae9eac1016cd6886a7ea5136101610162
1	public.sets_out	\\x1100000001	\\x2001a2d02498d831008bbcb88ae9eac10101610162
1	public.strategies_out	\\x1100000001	\\x2229ead324f48232000202020202d7ceb88ae9eac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be210000020161ccf8ca8ae9eac101f5a912011e00016291d0d18ae9eac101000103005446f90c1f01020161ccf8ca8ae9eac10103096131016291d0d18ae9eac101030962310059b9b1875901020161ccf8ca8ae9eac101207d00000001000000000000001900000002000000010000000178000000026131016291d0d18ae9eac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161ccf8ca8ae9eac101040d786161016291d0d18ae9eac1010309786200ac714a762301020161ccf8ca8ae9eac1010511fffffff2016291d0d18ae9eac1010511fffffff300daa7a5642301020161ccf8ca8ae9eac101051100000013016291d0d18ae9eac10105110000001100
66	public.many	\\x1100000042	\\x200000b28eba8ae9eac1010161
67	public.many	\\x1100000043	\\x200000a2a4ba8ae9eac1010161
68	public.many	\\x1100000044	\\x200000aba4ba8ae9eac1010161
69	public.many	\\x1100000045	\\x200000aea4ba8ae9eac1010161
70	public.many	\\x1100000046	\\x200000b2a4ba8ae9eac1010161
71	public.many	\\x1100000047	\\x200000b5a4ba8ae9eac1010161
72	public.many	\\x1100000048	\\x200000b8a4ba8ae9eac1010161
73	public.many	\\x1100000049	\\x200000bca4ba8ae9eac1010161
74	public.many	\\x110000004a	\\x200000bfa4ba8ae9eac1010161
75	public.many	\\x110000004b	\\x200000c2a4ba8ae9eac1010161
76	public.many	\\x110000004c	\\x200000c5a4ba8ae9eac1010161
77	public.many	\\x110000004d	\\x200000c8a4ba8ae9eac1010161
78	public.many	\\x110000004e	\\x200000cca4ba8ae9eac1010161
79	public.many	\\x110000004f	\\x200000cfa4ba8ae9eac1010161
80	public.many	\\x1100000050	\\x200000d3a4ba8ae9eac1010161
81	public.many	\\x1100000051	\\x200000d6a4ba8ae9eac1010161
82	public.many	\\x1100000052	\\x200000daa4ba8ae9eac1010161
83	public.many	\\x1100000053	\\x200000dda4ba8ae9eac1010161
84	public.many	\\x1100000054	\\x200000e0a4ba8ae9eac1010161
85	public.many	\\x1100000055	\\x200000e3a4ba8ae9eac1010161
86	public.many	\\x1100000056	\\x200000e6a4ba8ae9eac1010161
87	public.many	\\x1100000057	\\x200000e9a4ba8ae9eac1010161
88	public.many	\\x1100000058	\\x200000eca4ba8ae9eac1010161
89	public.many	\\x1100000059	\\x200000efa4ba8ae9eac1010161
90	public.many	\\x110000005a	\\x200000f2a4ba8ae9eac1010161
91	public.many	\\x110000005b	\\x200000f5a4ba8ae9eac1010161
92	public.many	\\x110000005c	\\x200000f8a4ba8ae9eac1010161
93	public.many	\\x110000005d	\\x200000fba4ba8ae9eac1010161
94	public.many	\\x110000005e	\\x200000ffa4ba8ae9eac1010161
95	public.many	\\x110000005f	\\x20000082a5ba8ae9eac1010161
96	public.many	\\x1100000060	\\x20000085a5ba8ae9eac1010161
97	public.many	\\x1100000061	\\x20000088a5ba8ae9eac1010161
98	public.many	\\x1100000062	\\x2000008ba5ba8ae9eac1010161
99	public.many	\\x1100000063	\\x2000008ea5ba8ae9eac1010161
100	public.many	\\x1100000064	\\x20000091a5ba8ae9eac1010161
11	public.counted_out	\\x110000000b	\\x230000f8b7ca8ae9eac101016101000101cf110101d8df120101cf11014b146e461e0000010161f8b7ca8ae9eac101d8df1202e012a9a6ca8ae9eac10102e807
11	public.gone_out	\\x110000000b	\\x250000e6daca8ae9eac10101610100010186010101c2c01201018601
11	public.names_out	\\x110000000b	\\x20000080ddca8ae9eac1010161
11	public.stays_out	\\x110000000b	\\x210000daf5ca8ae9eac101016101000101ff0f0101d1ae120101ff0f
1001	public.many	\\x11000003e9	\\x200000cbc7ce8ae9eac1010162
1	public.counted_out	\\x1100000001	\\x2301b29c25aedc3000f9d7b78ae9eac10101610162020199ce12020100010199ce1200014b146e46200000020161f9d7b78ae9eac1010002e8070001629086d08ae9eac10100011200
1	public.stays_out	\\x1100000001	\\x2109b2bd24eeff310002f6c6b88ae9eac1014b146e46016101620201d99e120201000101d99e1200
31	public.stays_out	\\x110000001f	\\x2001b3aa0d000182cbd18ae9eac10101610162
\.
COPY public.counted (id, v, pn, _converge) FROM stdin;
2	500	1 {a 1@852493316491151}	\\x220000908fb68ae9eac1010161014b146e46120000010161908fb68ae9eac1010002e80700
3	500	1 {a 1@852493316491158}	\\x220000978fb68ae9eac1010161014b146e46120000010161978fb68ae9eac1010002e80700
12	500	1 {a 1@852493316491168}	\\x220000a18fb68ae9eac1010161014b146e46120000010161a18fb68ae9eac1010002e80700
13	500	1 {a 1@852493316491172}	\\x220000a58fb68ae9eac1010161014b146e46120000010161a58fb68ae9eac1010002e80700
11	700	1 {a reset 1@852493316491163 1@852493316491163! 1@852493316800429}	\\x230000b8ffc88ae9eac101016101000101b73001019cf0120101b730014b146e461e0000010161b8ffc88ae9eac1019cf01202e01281cfc88ae9eac10102e807
1	509	2 {a 1@852493316490976, b 1@852493316872505}	\\x2301e88025f6c92e00e58db68ae9eac101016101620201b4c0120201000101b4c01200014b146e46200000020161e58db68ae9eac1010002e807000162e0b2cd8ae9eac10100011200
\.
COPY public.counted_out (id, v, pn) FROM stdin;
2	500	1 {a 1@852493316516830}
3	500	1 {a 1@852493316516834}
12	500	1 {a 1@852493316516840}
13	500	1 {a 1@852493316516842}
11	700	1 {a reset 1@852493316516838 1@852493316516838! 1@852493316823963}
1	509	2 {a 1@852493316516761, b 1@852493316915954}
\.
COPY public.counters (id, gc, pn, bc, hi, lo, _converge) FROM stdin;
1	4 {a 1@852493316499750 1@852493316806259, b 2@852493316881364}	13 {a 10@852493316499752 5@852493316806264, b -2@852493316881370}	13 >= 0 {a +10@852493316499645 +1@852493316806268 -2@852493316806274, b +4@852493316881374}	19	-14	\\x2001eeb525accb2e00aad2b68ae9eac10101610162
\.
COPY public.counters_out (id, gc, pn, bc, hi, lo) FROM stdin;
1	4 {a 1@852493316519390 1@852493316827550, b 2@852493316916465}	13 {a 10@852493316519392 5@852493316827554, b -2@852493316916467}	13 >= 0 {a +10@852493316519359 +1@852493316827558 -2@852493316827564, b +4@852493316916471}	19	-14
\.
COPY public.documents (id, j, _converge) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}	\\x2201c8bb25f6872f00fed6b68ae9eac10101610162014096d7d23b0a0201610162e2b4c98ae9eac1010602cc5d050597e604808aa20f0597e604808aa20f0697e604aebee4e30000e27a7cf90000ff55aea50597e604
\.
COPY public.documents_out (id, j) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}
\.
COPY public.gone (id, v, _converge) FROM stdin;
2	x	\\x2000008cdab68ae9eac1010161
3	x	\\x2000008fdab68ae9eac1010161
12	x	\\x20000094dab68ae9eac1010161
13	x	\\x20000096dab68ae9eac1010161
11	a	\\x250000dbe1c98ae9eac101016101000101ff040101c887130101ff04
4	b	\\x200900acab2f000291dab68ae9eac1014b146e4601610162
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
2	\\x20000090d7b98ae9eac1010161
3	\\x20000095d7b98ae9eac1010161
10	\\x2008e49e2000e0d5b98ae9eac101253f33be0161
-1	\\x200000c3c2ce8ae9eac1010162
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
2	y	\\x200000d6ddb68ae9eac1010161
1	u1	\\x2008c49a2600ebdcb68ae9eac1014b146e460161
11	n1	\\x200000ebeac98ae9eac1010161
\.
COPY public.names_out (id, v) FROM stdin;
2	y
1	u1
11	n1
\.
COPY public.nested (id, m, c, d, _converge) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493316501560 1 at a@852493316501561], "b": pncounter 5 {a 2@852493316814668, b 3@852493316898382} at [a@852493316814668, b@852493316898382]} at [a@852493316814668, b@852493316898382]} seen {a 852493316501562}	{"ink": 1 {b 1@852493316898396} at [b@852493316898396], "pen": 3 {a 1@852493316501566 2@852493316814681} at [a@852493316814681]} seen {a 852493316501566}	document "b1 Hello a1" {a@852493316501571 start "Hello", a@852493316814696 after a@852493316501571:4 " a1", b@852493316898410 before a@852493316501571:0 "b1 "}	\\x2001fa9c26fab83000cbe0b68ae9eac10101610162
\.
COPY public.nested_out (id, m, c, d) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493316527881 1 at a@852493316527882], "b": pncounter 5 {a 2@852493316829023, b 3@852493316924917} at [a@852493316829023, b@852493316924917]} at [a@852493316829023, b@852493316924917]} seen {a 852493316527883}	{"ink": 1 {b 1@852493316924932} at [b@852493316924932], "pen": 3 {a 1@852493316527887 2@852493316829034} at [a@852493316829034]} seen {a 852493316527887}	document "b1 Hello a1" {a@852493316527893 start "Hello", a@852493316829049 after a@852493316527893:4 " a1", b@852493316924947 before a@852493316527893:0 "b1 "}
\.
COPY public.pooled (id, n, v, _converge) FROM stdin;
1	1	b1	\\x220982f925ccee30000290f4b68ae9eac101586c81f80161016201586c81f83801020161d1f0c98ae9eac1010f253f33be11000000014b146e4605610162b6abcf8ae9eac10110253f33be11000000004b146e4609623100
\.
COPY public.pooled_out (id, n, v) FROM stdin;
1	1	b1
\.
COPY public.registers (id, lww, mv, ew, dw, plain, other, _converge) FROM stdin;
1	b@852493316908039 "b1"	[a@852493316815308 "a1", b@852493316908045 "b1"] seen {a 852493316506902}	true [a@852493316815311]	false [a@852493316815313 -, b@852493316908052] seen {a 852493316506905}	b1	a1	\\x2011fcd22594fc300000029a8ab78ae9eac1016cd6886a7ea5136101610162
\.
COPY public.registers_out (id, lww, mv, ew, dw, plain, other) FROM stdin;
1	b@852493316932105 "b1"	[a@852493316829506 "a1", b@852493316932110 "b1"] seen {a 852493316529293}	true [a@852493316829509]	false [a@852493316829510 -, b@852493316932116] seen {a 852493316529295}	b1	a1
\.
COPY public.sets (id, gs, tp, o, rw, _converge) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493316912627, 2 a@852493316512646, 3 a@852493316512647} seen {a 852493316512645}	{2 a@852493316512649, 3 a@852493316512650} removed {1 a@852493316816704 - b@852493316912637} seen {a 852493316512648}	\\x2001888f258cea30008bb7b78ae9eac10101610162
\.
COPY public.sets_out (id, gs, tp, o, rw) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493316936653, 2 a@852493316529596, 3 a@852493316529597} seen {a 852493316529595}	{2 a@852493316529599, 3 a@852493316529600} removed {1 a@852493316829705 - b@852493316936664} seen {a 852493316529598}
\.
COPY public.stays (id, v, _converge) FROM stdin;
2	x	\\x2000008ac2b78ae9eac1010161
3	x	\\x2000008dc2b78ae9eac1010161
12	x	\\x20000091c2b78ae9eac1010161
13	x	\\x20000092c2b78ae9eac1010161
22	x	\\x20000095c2b78ae9eac1010161
23	x	\\x20000097c2b78ae9eac1010161
11	a	\\x210000d49fca8ae9eac10101610100010183040101c5dd1201018304
1	b	\\x2109f2b3258ee2300002b5c1b78ae9eac1014b146e46016101620201f9d9120201000101f9d91200
31	b	\\x2001b5b60b000189fbcf8ae9eac10101610162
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
1	13	19	-14	{x,a1,b1}	xaa	b1	\\x222990a025fedb30000202020202ded3b78ae9eac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be210000020161e6a3ca8ae9eac10188d012011e000162dd81d08ae9eac101000103005446f90c1f01020161e6a3ca8ae9eac101030961310162dd81d08ae9eac101030962310059b9b1875901020161e6a3ca8ae9eac101207d000000010000000000000019000000020000000100000001780000000261310162dd81d08ae9eac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161e6a3ca8ae9eac101040d7861610162dd81d08ae9eac1010309786200ac714a762301020161e6a3ca8ae9eac1010511fffffff20162dd81d08ae9eac1010511fffffff300daa7a5642301020161e6a3ca8ae9eac1010511000000130162dd81d08ae9eac10105110000001100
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
