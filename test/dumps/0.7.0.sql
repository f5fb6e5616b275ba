-- pg_dump of a node of pg_converge 0.7.0, by tools/dump_release.sh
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.n IS '852493261673591 a row_function:public.merge_pooled';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.v IS '852493261673591 a row_function:public.merge_pooled';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.n IS '852493261730448 a row_function:public.merge_pooled_out';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.v IS '852493261730448 a row_function:public.merge_pooled_out';
CREATE FUNCTION public.merge_pooled_out(mine public.pooled_out, theirs public.pooled_out, info jsonb) RETURNS public.pooled_out
    LANGUAGE plpgsql IMMUTABLE
    AS $$BEGIN mine.n = greatest(mine.n, theirs.n);
			mine.v = greatest(mine.v, theirs.v); RETURN mine; END$$;
ALTER FUNCTION public.merge_pooled_out(mine public.pooled_out, theirs public.pooled_out, info jsonb) OWNER TO application;
CREATE TABLE public.amounts (
    id integer NOT NULL,
    void integer,
    ratio double precision,
    stock integer,
    s text[],
    _converge converge.row_state,
    CONSTRAINT amounts_stock_check CHECK ((stock >= 0))
);
ALTER TABLE ONLY public.amounts ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.amounts OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.void IS '852493261654921 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.ratio IS '852493261628512 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.stock IS '852493261645641 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.s IS '852493261637094 a set';
CREATE TABLE public.amounts_out (
    id integer NOT NULL,
    void integer,
    ratio double precision,
    stock integer,
    s text[],
    CONSTRAINT amounts_out_stock_check CHECK ((stock >= 0))
);
ALTER TABLE public.amounts_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.void IS '852493261719392 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.ratio IS '852493261701597 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.stock IS '852493261714580 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.s IS '852493261705509 a set';
CREATE TABLE public.counted (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1,
    _converge converge.row_state
);
ALTER TABLE ONLY public.counted ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.counted OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted.v IS '852493261660276 a counter';
CREATE TABLE public.counted_out (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1
);
ALTER TABLE public.counted_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted_out.v IS '852493261723121 a counter';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.documents.j IS '852493261665655 a jsonb_merge';
CREATE TABLE public.documents_out (
    id integer NOT NULL,
    j jsonb
);
ALTER TABLE public.documents_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.documents_out.j IS '852493261726787 a jsonb_merge';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.n IS '852493261693729 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.hi IS '852493261686880 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.lo IS '852493261689536 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.u IS '852493261698063 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.f IS '852493261683654 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.sib IS '852493261694286 a siblings';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.n IS '852493261739861 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.hi IS '852493261736016 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.lo IS '852493261736322 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.u IS '852493261743783 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.f IS '852493261734677 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.sib IS '852493261740301 a siblings';
CREATE TABLE public.unowned (
    id integer NOT NULL,
    pn converge.pncounter DEFAULT '100 {~literal 100@46897161335428} '::converge.pncounter
);
ALTER TABLE public.unowned OWNER TO application;
COPY converge.gone_tables (schema_name, table_name, gone) FROM stdin;
\.
COPY converge.seen_commands (id) FROM stdin;
a:852493259361022
a:852493259374566
a:852493259413793
a:852493259433594
a:852493259469994
a:852493259476692
a:852493259506892
a:852493259509889
a:852493259530801
a:852493259537324
a:852493259565140
a:852493259567036
a:852493259588732
a:852493259596964
a:852493259611964
a:852493259613799
a:852493259633881
a:852493259636526
a:852493259655364
a:852493259656661
a:852493259669668
a:852493259671359
a:852493259694245
a:852493259700292
a:852493259716386
a:852493259716915
a:852493259740990
a:852493259744739
a:852493259748877
a:852493259750771
a:852493259777574
a:852493259779594
a:852493259813374
a:852493259813946
a:852493259836504
a:852493259838187
a:852493259874275
a:852493259876218
a:852493259900259
a:852493259902051
a:852493259926758
a:852493259931088
a:852493259955928
a:852493259957694
a:852493259982391
a:852493259983075
a:852493260005718
a:852493260017621
a:852493260036071
a:852493260037775
a:852493260049645
a:852493260050294
a:852493260060392
a:852493260062367
a:852493260070013
a:852493260072501
a:852493260083362
a:852493260085934
a:852493260094895
a:852493260095441
a:852493260105886
a:852493260107661
\.
COPY converge.seen_until (origin, stamp) FROM stdin;
\.
COPY converge.state_packs (relid, layer, last_hash, first_hash, states, body) FROM stdin;
public.many	0	140	9	132	\\x0184010101050d1003001100000009200000df96aff0e8eac1010161000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f8081828309df960ae4960be6960ce8960dea960eeb960fed9610ef9611f19612f29613f49614f69615f89616f99617fb9618fd9619ff961a81971b82971c84971d86971e88971f8a97208b97218d97228f97239197249297259497269697279897289997299b972a9d972b9f972ca1972da3972ea4972fa69730a89731aa9732ab9733ad9734af9735b19736b29737b49738b69739b8973ab9973bbb973cbd973dc3973ec4973fc69740c89741ca9742cb9743cd9744cf9745d19746d29747d49748d69749d8974ae4974be5974ce7974de9974eeb974fec9750ee9751f09752f29753f39754f59755f79756f89757fa9758fc9759fe975aff975b81985c83985d85985e86985f8898608a98618c98628d98638f986491986592986693986794986895986996986a97986b98986c99986d9a986e9b986f9c98709d98719e98729f9873a09874a19875a29876a39877a49878a59879a6987aa7987ba8987ca9987daa987eab987fac9880ad9881ae9882af9883b09884b19885b29886b39887b49888b59889b6988ab7988bb8988cb998
public.many	1	140	109	32	\\x01200101050010110000006d000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c
\.
COPY converge.states (keyhash, relid, key, state, deleted) FROM stdin;
-9223372036854775808	public.many	\\x	\N	f
-9223372036854775808	public.ranked	\\x	\N	f
-9223372036854775808	public.unowned	\\x	\N	f
-9223372036854775808	public.amounts_out	\\x	\N	f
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
2	public.counted_out	\\x1100000002	\\x220000c2aeadf0e8eac1010161014b146e46120000010161c2aeadf0e8eac1010002e80700	f
3	public.counted_out	\\x1100000003	\\x220000c9aeadf0e8eac1010161014b146e46120000010161c9aeadf0e8eac1010002e80700	f
12	public.counted_out	\\x110000000c	\\x220000d9aeadf0e8eac1010161014b146e46120000010161d9aeadf0e8eac1010002e80700	f
13	public.counted_out	\\x110000000d	\\x220000deaeadf0e8eac1010161014b146e46120000010161deaeadf0e8eac1010002e80700	f
2	public.gone_out	\\x1100000002	\\x2000009bd2adf0e8eac1010161	f
3	public.gone_out	\\x1100000003	\\x200000a1d2adf0e8eac1010161	f
12	public.gone_out	\\x110000000c	\\x200000aed2adf0e8eac1010161	f
13	public.gone_out	\\x110000000d	\\x200000b1d2adf0e8eac1010161	f
2	public.names_out	\\x1100000002	\\x200000e1d6adf0e8eac1010161	f
2	public.stays_out	\\x1100000002	\\x200000e694aef0e8eac1010161	f
3	public.stays_out	\\x1100000003	\\x200000ec94aef0e8eac1010161	f
12	public.stays_out	\\x110000000c	\\x200000f494aef0e8eac1010161	f
13	public.stays_out	\\x110000000d	\\x200000f894aef0e8eac1010161	f
22	public.stays_out	\\x1100000016	\\x200000ff94aef0e8eac1010161	f
23	public.stays_out	\\x1100000017	\\x2000008495aef0e8eac1010161	f
2	public.many	\\x1100000002	\\x200000e895aff0e8eac1010161	f
3	public.many	\\x1100000003	\\x200000ed95aff0e8eac1010161	f
4	public.many	\\x1100000004	\\x200000f595aff0e8eac1010161	f
5	public.many	\\x1100000005	\\x200000b896aff0e8eac1010161	f
6	public.many	\\x1100000006	\\x200000c696aff0e8eac1010161	f
7	public.many	\\x1100000007	\\x200000d196aff0e8eac1010161	f
8	public.many	\\x1100000008	\\x200000d996aff0e8eac1010161	f
101	public.many	\\x1100000065	\N	t
102	public.many	\\x1100000066	\N	t
103	public.many	\\x1100000067	\N	t
104	public.many	\\x1100000068	\N	t
105	public.many	\\x1100000069	\N	t
106	public.many	\\x110000006a	\N	t
107	public.many	\\x110000006b	\N	t
108	public.many	\\x110000006c	\N	t
1	public.unowned	\\x1100000001	\\x2001fede1be0b12500b0daf2f0e8eac10101610162	f
1	public.many	\\x1100000001	\\x2008feeba10100fe94aff0e8eac101253f33be0161	f
11	public.many	\\x110000000b	\N	t
3	public.ranked	\\x1100000003	\\x2010caf183010001c6f641dc9ebef0e8eac101253f33be9ade28e40161	f
11	public.counted_out	\\x110000000b	\\x2b0000e1d080f1e8eac101016101000101bf0101018da2530101bf0100014b146e461e0000010161e1d080f1e8eac1018da25302e012a2cf80f1e8eac10102e807	f
11	public.gone_out	\\x110000000b	\\x250000b5e980f1e8eac101016101000101bf0101018c97530101bf01	f
1	public.names_out	\\x1100000001	\\x2008cea9a60100c5d6adf0e8eac1014b146e460161	f
11	public.names_out	\\x110000000b	\\x20000095ec80f1e8eac1010161	f
11	public.stays_out	\\x110000000b	\\x210000e18c81f1e8eac1010161010001019b010101f1f75201019b01	f
2	public.unowned	\\x1100000002	\\x200188dc1bf6ae2500f8dbf2f0e8eac10101610162	f
1	public.amounts_out	\\x1100000001	\\x2209c2caa601fa9eb0010000a0a7adf0e8eac1019f22262d01610162041af55bfb210000020161c1cc80f1e8eac101a1a5530106000162ddb685f1e8eac10100010d003a1089b2250a0201610162c1cc80f1e8eac1010302cc5d05059cea048d6345610000f6f85483049cea0466c590a51a0000010161c1cc80f1e8eac101a1a553083ff4cccccccccccd009f22262d3500010161c1cc80f1e8eac101020000020161a0a7adf0e8eac101000114a0a7adf0e8eac10101140162ddb685f1e8eac10100010200	f
1	public.counters_out	\\x1100000001	\\x2001b6c1a60196f5af0100d1c1adf0e8eac10101610162	f
1	public.documents_out	\\x1100000001	\\x220180b5a601a4e6af0100e8caadf0e8eac10101610162014096d7d23b0a0201610162a8e580f1e8eac1010602cc5d0505d2d804808aa20f05d2d804808aa20f06d2d804aebee4e30000e27a7cf90000ff55aea505d2d804	f
4	public.gone_out	\\x1100000004	\\x200900a4dbaf010002a5d2adf0e8eac1014b146e4601610162	f
1	public.nested_out	\\x1100000001	\\x2001defea501d083af01009182aef0e8eac10101610162	f
1	public.pooled_out	\\x1100000001	\\x2209c4f8a501b4fbae010002e487aef0e8eac101586c81f80161016201586c81f83801020161868481f1e8eac1010f253f33be11000000014b146e4605610162bec585f1e8eac10110253f33be11000000004b146e4609623100	f
1	public.registers_out	\\x1100000001	\\x201190f6a501d4f6ae01000002a28caef0e8eac1016cd6886a7ea5136101610162	f
1	public.sets_out	\\x1100000001	\\x2001eaf1a501d8f1ae0100d090aef0e8eac10101610162	f
31	public.stays_out	\\x110000001f	\\x2001f9fd080001e8cb85f1e8eac10101610162	f
1	public.strategies_out	\\x1100000001	\\x22299aeda501e4eaae010002020202028d98aef0e8eac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be210000020161da8e81f1e8eac101cdf652011e000162bfcd85f1e8eac101000103005446f90c1f01020161da8e81f1e8eac101030961310162bfcd85f1e8eac101030962310059b9b1875901020161da8e81f1e8eac101207d000000010000000000000019000000020000000100000001780000000261310162bfcd85f1e8eac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161da8e81f1e8eac101040d7861610162bfcd85f1e8eac1010309786200ac714a762301020161da8e81f1e8eac1010511fffffff20162bfcd85f1e8eac1010511fffffff300daa7a5642301020161da8e81f1e8eac1010511000000130162bfcd85f1e8eac10105110000001100	f
1001	public.many	\\x11000003e9	\\x200000b2e984f1e8eac1010162	f
1	public.counted_out	\\x1100000001	\\x2b01d6c1a6018297b00100a3aeadf0e8eac101016101620201eba0530201000101eba05300010001eba0531eb7fee355190102000161008dadadf0e8eac101029bdadae0d1d583030200014b146e46200000020161a3aeadf0e8eac1010002e807000162e4b985f1e8eac10100011200	f
1	public.stays_out	\\x1100000001	\\x2109caeda501e0ecae010002cf94aef0e8eac1014b146e46016101620201e5f6520201000101e5f65200	f
\.
COPY public.amounts (id, void, ratio, stock, s, _converge) FROM stdin;
1	\N	1.3	0	{2,3,b1}	\\x22099ab4a6018a97b0010000f098acf0e8eac1019f22262d01610162041af55bfb210000020161fdb2fff0e8eac1018d9a530106000162b5a484f1e8eac10100010d003a1089b2250a0201610162fdb2fff0e8eac1010302cc5d0505b8f1048d6345610000f6f8548304b8f10466c590a51a0000010161fdb2fff0e8eac1018d9a53083ff4cccccccccccd009f22262d3500010161fdb2fff0e8eac101020000020161f098acf0e8eac101000114f098acf0e8eac10101140162b5a484f1e8eac10100010200
\.
COPY public.amounts_out (id, void, ratio, stock, s) FROM stdin;
1	\N	1.3	0	{2,3,b1}
\.
COPY public.counted (id, v, pn, _converge) FROM stdin;
2	500	1 {a 1@852493261805851}	\\x2200009cb2acf0e8eac1010161014b146e461200000101619cb2acf0e8eac1010002e80700
3	500	1 {a 1@852493261805858}	\\x220000a3b2acf0e8eac1010161014b146e46120000010161a3b2acf0e8eac1010002e80700
12	500	1 {a 1@852493261805869}	\\x220000aeb2acf0e8eac1010161014b146e46120000010161aeb2acf0e8eac1010002e80700
13	500	1 {a 1@852493261805874}	\\x220000b3b2acf0e8eac1010161014b146e46120000010161b3b2acf0e8eac1010002e80700
11	700	1 {a reset 1@852493261805864 1@852493261805864! 1@852493263167542}	\\x2b0000bfc0fff0e8eac101016101000101d6030101968e530101d60300014b146e461e0000010161bfc0fff0e8eac101968e5302e012e9bcfff0e8eac10102e807
1	509	2 {a 1@852493261805726, b 1@852493263247428}	\\x2b01f294a601e8feaf0100a3b1acf0e8eac101016101620201b98a530201000101b98a5300010001b98a531eb7fee355190102000161009eb1acf0e8eac10102bde2d8e0d1d583030200014b146e46200000020161a3b1acf0e8eac1010002e807000162d7b084f1e8eac10100011200
\.
COPY public.counted_out (id, v, pn) FROM stdin;
2	500	1 {a 1@852493261821671}
3	500	1 {a 1@852493261821676}
12	500	1 {a 1@852493261821683}
13	500	1 {a 1@852493261821687}
11	700	1 {a reset 1@852493261821680 1@852493261821680! 1@852493263185959}
1	509	2 {a 1@852493261821581, b 1@852493263264924}
\.
COPY public.counters (id, gc, pn, bc, hi, lo, _converge) FROM stdin;
1	4 {a 1@852493261808567 1@852493263168850, b 2@852493263252923}	13 {a 10@852493261808569 5@852493263168854, b -2@852493263252929}	13 >= 0 {a +10@852493261808540 +1@852493263168858 -2@852493263168864, b +4@852493263252933}	19	-14	\\x2001f286a601bea8b00100bdc7acf0e8eac10101610162
\.
COPY public.counters_out (id, gc, pn, bc, hi, lo) FROM stdin;
1	4 {a 1@852493261824070 1@852493263188180, b 2@852493263265264}	13 {a 10@852493261824072 5@852493263188184, b -2@852493263265267}	13 >= 0 {a +10@852493261824020 +1@852493263188188 -2@852493263188193, b +4@852493263265271}	19	-14
\.
COPY public.documents (id, j, _converge) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}	\\x2201cab6a601e8aab00100c6cbacf0e8eac10101610162014096d7d23b0a0201610162ebe6fff0e8eac1010602cc5d05058ffa04808aa20f058ffa04808aa20f068ffa04aebee4e30000e27a7cf90000ff55aea5058ffa04
\.
COPY public.documents_out (id, j) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}
\.
COPY public.gone (id, v, _converge) FROM stdin;
2	x	\\x2000009fcfacf0e8eac1010161
3	x	\\x200000a2cfacf0e8eac1010161
12	x	\\x200000a8cfacf0e8eac1010161
13	x	\\x200000a9cfacf0e8eac1010161
11	a	\\x250000de8280f1e8eac101016101000101cb180101b8b3530101cb18
4	b	\\x200900dcaab0010002a4cfacf0e8eac1014b146e4601610162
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
2	\\x200000a78baff0e8eac1010161
3	\\x200000b28baff0e8eac1010161
10	\\x20088effa10100e387aff0e8eac101253f33be0161
-1	\\x200000b8e684f1e8eac1010162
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
2	y	\\x20000083d3acf0e8eac1010161
1	u1	\\x200890faa60100d9d1acf0e8eac1014b146e460161
11	n1	\\x200000d38f80f1e8eac1010161
\.
COPY public.names_out (id, v) FROM stdin;
2	y
1	u1
11	n1
\.
COPY public.nested (id, m, c, d, _converge) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493261810527 1 at a@852493261810528], "b": pncounter 5 {a 2@852493263178154, b 3@852493263257299} at [a@852493263178154, b@852493263257299]} at [a@852493263178154, b@852493263257299]} seen {a 852493261810529}	{"ink": 1 {b 1@852493263257319} at [b@852493263257319], "pen": 3 {a 1@852493261810533 2@852493263178173} at [a@852493263178173]} seen {a 852493261810533}	document "b1 Hello a1" {a@852493261810541 start "Hello", a@852493263178193 after a@852493261810541:4 " a1", b@852493263257332 before a@852493261810541:0 "b1 "}	\\x200192faa601e2ceb00100eed6acf0e8eac10101610162
\.
COPY public.nested_out (id, m, c, d) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493261832260 1 at a@852493261832261], "b": pncounter 5 {a 2@852493263192139, b 3@852493263266203} at [a@852493263192139, b@852493263266203]} at [a@852493263192139, b@852493263266203]} seen {a 852493261832262}	{"ink": 1 {b 1@852493263266217} at [b@852493263266217], "pen": 3 {a 1@852493261832266 2@852493263192160} at [a@852493263192160]} seen {a 852493261832266}	document "b1 Hello a1" {a@852493261832275 start "Hello", a@852493263192179 after a@852493261832275:4 " a1", b@852493263266230 before a@852493261832275:0 "b1 "}
\.
COPY public.pooled (id, n, v, _converge) FROM stdin;
1	1	b1	\\x2209ceb3a6018091b0010002f5fbacf0e8eac101586c81f80161016201586c81f83801020161dc9580f1e8eac1010f253f33be11000000014b146e4605610162b58485f1e8eac10110253f33be11000000004b146e4609623100
\.
COPY public.pooled_out (id, n, v) FROM stdin;
1	1	b1
\.
COPY public.ranked (id, v, n) FROM stdin;
3	x	1
\.
COPY public.registers (id, lww, mv, ew, dw, plain, other, _converge) FROM stdin;
1	b@852493263258633 "b1"	[a@852493263180294 "a1", b@852493263258636 "b1"] seen {a 852493261816463}	true [a@852493263180297]	false [a@852493263180298 -, b@852493263258640] seen {a 852493261816466}	b1	a1	\\x201184bea6018a86b0010000029385adf0e8eac1016cd6886a7ea5136101610162
\.
COPY public.registers_out (id, lww, mv, ew, dw, plain, other) FROM stdin;
1	b@852493263266734 "b1"	[a@852493263192939 "a1", b@852493263266737 "b1"] seen {a 852493261833653}	true [a@852493263192942]	false [a@852493263192944 -, b@852493263266742] seen {a 852493261833655}	b1	a1
\.
COPY public.sets (id, gs, tp, o, rw, _converge) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493263259508, 2 a@852493261818864, 3 a@852493261818865} seen {a 852493261818863}	{2 a@852493261818867, 3 a@852493261818868} removed {1 a@852493263181029 - b@852493263259522} seen {a 852493261818866}	\\x2001fea3a601b8eeaf0100f597adf0e8eac10101610162
\.
COPY public.sets_out (id, gs, tp, o, rw) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493263266963, 2 a@852493261834212, 3 a@852493261834213} seen {a 852493261834211}	{2 a@852493261834215, 3 a@852493261834216} removed {1 a@852493263193250 - b@852493263266975} seen {a 852493261834214}
\.
COPY public.stays (id, v, _converge) FROM stdin;
2	x	\\x200000be9dadf0e8eac1010161
3	x	\\x200000c19dadf0e8eac1010161
12	x	\\x200000c59dadf0e8eac1010161
13	x	\\x200000c79dadf0e8eac1010161
22	x	\\x200000ca9dadf0e8eac1010161
23	x	\\x200000cb9dadf0e8eac1010161
11	a	\\x210000b5c380f1e8eac101016101000101c3010101f2a5530101c301
1	b	\\x2109d4c9a6019eebaf010002f09cadf0e8eac1014b146e46016101620201eaa4530201000101eaa45300
31	b	\\x20018da0090001d19385f1e8eac10101610162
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
1	13	19	-14	{x,a1,b1}	xaa	b1	\\x2229a6cca60196ebaf0100020202020294a1adf0e8eac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be210000020161a7c780f1e8eac10193a653011e000162df9685f1e8eac101000103005446f90c1f01020161a7c780f1e8eac101030961310162df9685f1e8eac101030962310059b9b1875901020161a7c780f1e8eac101207d000000010000000000000019000000020000000100000001780000000261310162df9685f1e8eac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161a7c780f1e8eac101040d7861610162df9685f1e8eac1010309786200ac714a762301020161a7c780f1e8eac1010511fffffff20162df9685f1e8eac1010511fffffff300daa7a5642301020161a7c780f1e8eac1010511000000130162df9685f1e8eac10105110000001100
\.
COPY public.strategies_out (id, n, hi, lo, u, f, sib) FROM stdin;
1	13	19	-14	{x,a1,b1}	xaa	b1
\.
COPY public.unowned (id, pn) FROM stdin;
1	111 {a 100@852493262957519 1@852493263185096, b 10@852493263264080}
2	211 {a 1@852493263185113, b 10@852493263264111, ~local.2926e20a1eea 200@852493262847130}
\.
ALTER TABLE ONLY public.amounts_out
    ADD CONSTRAINT amounts_out_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.amounts
    ADD CONSTRAINT amounts_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY public.unowned
    ADD CONSTRAINT unowned_pkey PRIMARY KEY (id);
CREATE INDEX keyless__converge_birth_idx ON public.keyless USING btree (converge.birth(_converge));
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.amounts FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.amounts ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.amounts_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.amounts_out ENABLE ALWAYS TRIGGER "!converge_capture";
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
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.unowned FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.unowned ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.amounts FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.amounts ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.amounts_out FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.amounts_out ENABLE ALWAYS TRIGGER "~~converge_stamp";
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
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.unowned FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.unowned ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.amounts FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.amounts ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.amounts_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.amounts_out ENABLE ALWAYS TRIGGER "~~converge_truncate";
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
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.unowned FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.unowned ENABLE ALWAYS TRIGGER "~~converge_truncate";
GRANT USAGE ON SCHEMA converge TO replicator;
GRANT ALL ON FUNCTION converge."fetch"(request bytea) TO replicator;
GRANT ALL ON FUNCTION converge.hello(request bytea) TO replicator;
GRANT ALL ON FUNCTION converge.pull(request bytea) TO replicator;
REVOKE SELECT ON TABLE converge.states FROM PUBLIC;
REVOKE SELECT ON TABLE converge.state_packs FROM PUBLIC;
ALTER DEFAULT PRIVILEGES FOR ROLE postgres IN SCHEMA public GRANT ALL ON SEQUENCES  TO application;
ALTER DEFAULT PRIVILEGES FOR ROLE postgres IN SCHEMA public GRANT ALL ON TABLES  TO application;
