-- pg_dump of a node of pg_converge 1.0.0, by tools/dump_release.sh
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.n IS '852493894960167 a row_function:public.merge_pooled';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.v IS '852493894960167 a row_function:public.merge_pooled';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.n IS '852493895017556 a row_function:public.merge_pooled_out';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.v IS '852493895017556 a row_function:public.merge_pooled_out';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.void IS '852493894942324 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.ratio IS '852493894924100 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.stock IS '852493894936858 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.s IS '852493894931012 a set';
CREATE TABLE public.amounts_out (
    id integer NOT NULL,
    void integer,
    ratio double precision,
    stock integer,
    s text[],
    CONSTRAINT amounts_out_stock_check CHECK ((stock >= 0))
);
ALTER TABLE public.amounts_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.void IS '852493895001258 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.ratio IS '852493894984575 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.stock IS '852493894996089 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.s IS '852493894990630 a set';
CREATE TABLE public.counted (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1,
    _converge converge.row_state
);
ALTER TABLE ONLY public.counted ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.counted OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted.v IS '852493894948602 a counter';
CREATE TABLE public.counted_out (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1
);
ALTER TABLE public.counted_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted_out.v IS '852493895006590 a counter';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.documents.j IS '852493894954094 a jsonb_merge';
CREATE TABLE public.documents_out (
    id integer NOT NULL,
    j jsonb
);
ALTER TABLE public.documents_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.documents_out.j IS '852493895011946 a jsonb_merge';
CREATE TABLE public.doubles (
    id integer NOT NULL,
    s converge.merged_set,
    j converge.merged_jsonb,
    _converge converge.row_state
);
ALTER TABLE ONLY public.doubles ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.doubles OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.doubles.s IS '1 ~type set';
SECURITY LABEL FOR pg_converge ON COLUMN public.doubles.j IS '1 ~type jsonb_merge';
CREATE TABLE public.doubles_out (
    id integer NOT NULL,
    s converge.merged_set,
    j converge.merged_jsonb
);
ALTER TABLE public.doubles_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.doubles_out.s IS '1 ~type set';
SECURITY LABEL FOR pg_converge ON COLUMN public.doubles_out.j IS '1 ~type jsonb_merge';
CREATE TABLE public.edits (
    id integer NOT NULL,
    x converge.merged_text,
    l converge.merged_list,
    s converge.merged_set,
    n converge.counter,
    flag converge.merged_flag,
    _converge converge.row_state
);
ALTER TABLE ONLY public.edits ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.edits OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.edits.x IS '1 ~type text';
SECURITY LABEL FOR pg_converge ON COLUMN public.edits.l IS '1 ~type list';
SECURITY LABEL FOR pg_converge ON COLUMN public.edits.s IS '1 ~type set';
SECURITY LABEL FOR pg_converge ON COLUMN public.edits.n IS '1 ~type counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.edits.flag IS '1 ~type max';
CREATE TABLE public.edits_out (
    id integer NOT NULL,
    x converge.merged_text,
    l converge.merged_list,
    s converge.merged_set,
    n converge.counter,
    flag converge.merged_flag
);
ALTER TABLE public.edits_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.edits_out.x IS '1 ~type text';
SECURITY LABEL FOR pg_converge ON COLUMN public.edits_out.l IS '1 ~type list';
SECURITY LABEL FOR pg_converge ON COLUMN public.edits_out.s IS '1 ~type set';
SECURITY LABEL FOR pg_converge ON COLUMN public.edits_out.n IS '1 ~type counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.edits_out.flag IS '1 ~type max';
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
CREATE TABLE public.rights (
    id integer NOT NULL,
    free converge.bcounter,
    fixed converge.bcounter,
    _converge converge.row_state
);
ALTER TABLE ONLY public.rights ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.rights OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.rights.free IS '852493894961836 a balanced';
SECURITY LABEL FOR pg_converge ON COLUMN public.rights.fixed IS '852493894961275 a manual';
CREATE TABLE public.rights_out (
    id integer NOT NULL,
    free converge.bcounter,
    fixed converge.bcounter
);
ALTER TABLE public.rights_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.rights_out.free IS '852493895019402 a balanced';
SECURITY LABEL FOR pg_converge ON COLUMN public.rights_out.fixed IS '852493895018766 a manual';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.n IS '852493894973289 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.hi IS '852493894967896 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.lo IS '852493894968351 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.u IS '852493894979072 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.f IS '852493894967005 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.sib IS '852493894974137 a siblings';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.n IS '852493895031152 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.hi IS '852493895025673 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.lo IS '852493895026206 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.u IS '852493895037044 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.f IS '852493895024658 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.sib IS '852493895032072 a siblings';
CREATE TABLE public.united (
    id integer NOT NULL,
    mail text,
    n converge.counter,
    pn converge.pncounter,
    late converge.pncounter DEFAULT 5
);
ALTER TABLE public.united OWNER TO application;
SECURITY LABEL FOR pg_converge ON TABLE public.united IS 'history 01067075626c696306756e697465640000000000000001000102696402696404696e7434000000000000000000000001000002046d61696c046d61696c047465787439af80c20000000000000001000003016e016e15636f6e76657267652e636f756e7465723d696e7438253f33be000000000000000100000402706e02706e12636f6e76657267652e706e636f756e746572b7fee3550000000000000001000005046c617465046c61746512636f6e76657267652e706e636f756e7465721addc4a400000000000000021245010201016100009694fdbdd6d583030a0000';
SECURITY LABEL FOR pg_converge ON COLUMN public.united.n IS '1 ~type counter';
CREATE TABLE public.unowned (
    id integer NOT NULL,
    pn converge.pncounter DEFAULT '100 {~literal 100@46897161335428} '::converge.pncounter
);
ALTER TABLE public.unowned OWNER TO application;
COPY converge.gone_tables (schema_name, table_name, gone) FROM stdin;
\.
COPY converge.inbound_roles (peer, role, is_source, role_name) FROM stdin;
\.
COPY converge.seen_commands (id) FROM stdin;
a:852493893499289
a:852493893508585
a:852493893535490
a:852493893547651
a:852493893564984
a:852493893569820
a:852493893583278
a:852493893587610
a:852493893600921
a:852493893604670
a:852493893618438
a:852493893622526
a:852493893634167
a:852493893637822
a:852493893658652
a:852493893662439
a:852493893677116
a:852493893681061
a:852493893693954
a:852493893696687
a:852493893709083
a:852493893711391
a:852493893724525
a:852493893727304
a:852493893741464
a:852493893742219
a:852493893753648
a:852493893755801
a:852493893768978
a:852493893771449
a:852493893784082
a:852493893784803
a:852493893800249
a:852493893802097
a:852493893819475
a:852493893823560
a:852493893837680
a:852493893840840
a:852493893861030
a:852493893868192
a:852493893903440
a:852493893908876
a:852493893946098
a:852493893953099
a:852493893975405
a:852493893988096
a:852493894013655
a:852493894016006
a:852493894037748
a:852493894040187
a:852493894061245
a:852493894063481
a:852493894077767
a:852493894079844
a:852493894091607
a:852493894095138
a:852493894107867
a:852493894108608
a:852493894116614
a:852493894118805
a:852493894130020
a:852493894134106
a:852493894151604
a:852493894154789
a:852493894166883
a:852493894170045
a:852493894177627
a:852493894180023
a:852493894191176
a:852493894193026
a:852493894203336
a:852493894206773
a:852493894218753
a:852493894219547
a:852493894228207
a:852493894230192
a:852493896481116
a:852493896496379
\.
COPY converge.seen_until (origin, stamp) FROM stdin;
\.
COPY converge.state_packs (relid, layer, last_hash, first_hash, states, body) FROM stdin;
public.many	0	140	9	132	\\x0184010101050d1003001100000009200000d89fab9eebeac1010161000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f8081828309d89f0ade9f0be29f0ce59f0de89f0eeb9f0fee9f10f29f11f59f12f89f13fb9f14fe9f1581a01684a01788a0188ba0198ea01a91a01b95a01c9ba01d9fa01ea2a01fa5a020a8a021aba022aea023b2a024b5a025b8a026bba027bfa028c2a029c5a02acca02bcfa02cd2a02dd5a02ed8a02fdba030dda031e1a032e4a033e7a034eaa035eda036f0a037f4a038f7a039faa03afda03b82a13c85a13d8ca13e8fa13f92a14095a14198a1429ba1439ea144a2a145a5a146a8a147aba148aea149b1a14ac3a14bc6a14cc9a14dcca14ecfa14fd3a150d6a151d9a152dca153dfa154e2a155e5a156e8a157eba158eda159f0a15af3a15bf9a15cfca15d80a25e83a25f86a26089a2618ca2628fa26393a26496a26597a26698a26799a2689aa2699ba26a9ca26b9da26c9ea26d9fa26ea0a26fa1a270a2a271a3a272a4a273a5a274a6a275a7a276a8a277a9a278aaa279aba27aaca27bada27caea27dafa27eb0a27fb1a280b2a281b3a282b4a283b5a284b6a285b7a286b8a287b9a288baa289bba28abca28bbda28cbea2
public.many	1	140	109	32	\\x01200101050010110000006d000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c
\.
COPY converge.states (keyhash, relid, key, state, deleted) FROM stdin;
-9223372036854775808	public.many	\\x	\N	f
-9223372036854775808	public.united	\\x	\N	f
-9223372036854775808	public.ranked	\\x	\N	f
-9223372036854775808	public.unowned	\\x	\N	f
-9223372036854775808	public.amounts_out	\\x	\N	f
-9223372036854775808	public.counted_out	\\x	\N	f
-9223372036854775808	public.counters_out	\\x	\N	f
-9223372036854775808	public.documents_out	\\x	\N	f
-9223372036854775808	public.doubles_out	\\x	\N	f
-9223372036854775808	public.edits_out	\\x	\N	f
-9223372036854775808	public.names_out	\\x	\N	f
-9223372036854775808	public.nested_out	\\x	\N	f
-9223372036854775808	public.registers_out	\\x	\N	f
-9223372036854775808	public.rights_out	\\x	\N	f
-9223372036854775808	public.sets_out	\\x	\N	f
-9223372036854775808	public.strategies_out	\\x	\N	f
-9223372036854775808	public.gone_out	\\x	\N	f
-9223372036854775808	public.pooled_out	\\x	\N	f
-9223372036854775808	public.stays_out	\\x	\N	f
2	public.counted_out	\\x1100000002	\\x220000bbfca99eebeac1010161014b146e46120000010161bbfca99eebeac1010002e80700	f
3	public.counted_out	\\x1100000003	\\x220000c4fca99eebeac1010161014b146e46120000010161c4fca99eebeac1010002e80700	f
12	public.counted_out	\\x110000000c	\\x220000d4fca99eebeac1010161014b146e46120000010161d4fca99eebeac1010002e80700	f
13	public.counted_out	\\x110000000d	\\x220000dbfca99eebeac1010161014b146e46120000010161dbfca99eebeac1010002e80700	f
0	public.doubles_out	\\x1100000000	\\x2200009587aa9eebeac1010161023a1089b20260c94096d7d20260ca	f
2	public.gone_out	\\x1100000002	\\x200000e491aa9eebeac1010161	f
3	public.gone_out	\\x1100000003	\\x200000eb91aa9eebeac1010161	f
12	public.gone_out	\\x110000000c	\\x200000fe91aa9eebeac1010161	f
13	public.gone_out	\\x110000000d	\\x2000008592aa9eebeac1010161	f
2	public.names_out	\\x1100000002	\\x200000e695aa9eebeac1010161	f
2	public.stays_out	\\x1100000002	\\x200000f0aeaa9eebeac1010161	f
3	public.stays_out	\\x1100000003	\\x200000f7aeaa9eebeac1010161	f
12	public.stays_out	\\x110000000c	\\x20000084afaa9eebeac1010161	f
13	public.stays_out	\\x110000000d	\\x2000008aafaa9eebeac1010161	f
22	public.stays_out	\\x1100000016	\\x20000096afaa9eebeac1010161	f
23	public.stays_out	\\x1100000017	\\x2000009dafaa9eebeac1010161	f
2	public.many	\\x1100000002	\\x200000959fab9eebeac1010161	f
3	public.many	\\x1100000003	\\x2000009f9fab9eebeac1010161	f
4	public.many	\\x1100000004	\\x200000a69fab9eebeac1010161	f
5	public.many	\\x1100000005	\\x200000b39fab9eebeac1010161	f
6	public.many	\\x1100000006	\\x200000b99fab9eebeac1010161	f
7	public.many	\\x1100000007	\\x200000c59fab9eebeac1010161	f
8	public.many	\\x1100000008	\\x200000cc9fab9eebeac1010161	f
101	public.many	\\x1100000065	\N	t
102	public.many	\\x1100000066	\N	t
103	public.many	\\x1100000067	\N	t
104	public.many	\\x1100000068	\N	t
105	public.many	\\x1100000069	\N	t
106	public.many	\\x110000006a	\N	t
107	public.many	\\x110000006b	\N	t
108	public.many	\\x110000006c	\N	t
1	public.names_out	\\x1100000001	\\x2008a2fcc60100cd95aa9eebeac1014b146e460161	f
1	public.many	\\x1100000001	\\x20088cfdc30100f79dab9eebeac101253f33be0161	f
11	public.many	\\x110000000b	\N	t
3	public.ranked	\\x1100000003	\\x2010ee86a7010001a3c253b6e5b99eebeac101253f33be9ade28e40161	f
1	public.united	\\x1100000001	\\x2201fe9937fa923e00c0edf19eebeac1010161016201253f33be370000020161bfba8d9febeac101ffcc1b17ca0100001cc18065c635590af4cbf39eebeac101029003000162fdf6909febeac10100011400	f
1	public.unowned	\\x1100000001	\\x2001b2ac42e4a64900d6a6ec9eebeac10101610162	f
2	public.unowned	\\x1100000002	\\x200190a942caa34900b2a8ec9eebeac10101610162	f
1	public.amounts_out	\\x1100000001	\\x2211bc91c701ce8bce01000200e7f6a99eebeac1013a1089b29f22262d01610162041af55bfb210000020161c5bf8d9febeac101dec8630106000162cefc909febeac10100010d003a1089b24460d100010161ceedd3bcd6d583030201bc91c701e0c86303016292fa06020101cd8bce0108f0d2be0200442c0e90f2114eba03ce8bce0122699a96a965cd390d0191fa0666c590a51a0000010161c5bf8d9febeac101dec863083ff4cccccccccccd009f22262d3500010161c5bf8d9febeac101020000020161e7f6a99eebeac101000114e7f6a99eebeac10101140162cefc909febeac10100010200	f
1	public.counters_out	\\x1100000001	\\x2001fc8cc701d482ce0100ce80aa9eebeac10101610162	f
1	public.documents_out	\\x1100000001	\\x2209a28ac701eeffcd010002e983aa9eebeac1014096d7d201610162014096d7d25c60d200010161d287d4bcd6d583030201a28ac70193c563030162ccf506020101edffcd01f212871b04001bf251461390e1dc03eeffcd012281afbf86b72a36c501cbf50602f1e7539123ff6238010006f445b65c72ed012b03ccf506	f
1	public.edits_out	\\x1100000001	\\x2221ec85c701d28bce010000020202d78baa9eebeac101128e17952ec430ea3a1089b27a29214e0161016205128e179503010000253f33be210000020161cdce8d9febeac101f6c2630102000162c091919febeac101000104002ec430ea74609400010161ae97d4bcd6d583030201ec85c701f8c263030162e685070224980af2010000034801d18bce0100011dc024ca08008601ec85c701000108ef579be4ebd00d464eec266f018603e6850700020024c5770cb5ac2f55f7d8c34c01040000010803000009010e000101030b00010103003a1089b24460d100010161ae97d4bcd6d583030201ec85c701f8c263030162e68507020101d18bce0108f0d2be0200442c0e90f2114eba03d28bce0122699a96a965cd390d01e585077a29214e5e201300010161ae97d4bcd6d583030201ec85c701f8c263030162e6850702842da488010000034801d18bce0100015a3e631303000601ec85c7010001030603e68507000200040000020201a20001010001e5850700010101030001010100	f
4	public.gone_out	\\x1100000004	\\x200900e485ce010002f291aa9eebeac1014b146e4601610162	f
1	public.nested_out	\\x1100000001	\\x200196fdc601fe84ce0100e099aa9eebeac10101610162	f
1	public.pooled_out	\\x1100000001	\\x2209f0fac601b882ce010002b09daa9eebeac101586c81f80161016201586c81f83801020161e8da8d9febeac1010f253f33be11000000014b146e4605610162cc9e919febeac10110253f33be11000000004b146e4609623100	f
1	public.registers_out	\\x1100000001	\\x2011daf8c601b680ce010000029aa1aa9eebeac1016cd6886a7ea5136101610162	f
1	public.rights_out	\\x1100000001	\\x3001de8413eefacd010095a6aa9eebeac101016101620201afc20902	f
1	public.sets_out	\\x1100000001	\\x200198e9c601d8f5cd01009dabaa9eebeac10101610162	f
1	public.strategies_out	\\x1100000001	\\x22299ee5c6019af3cd01000202020202f5b2aa9eebeac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be210000020161c4e58d9febeac101cfb263011e000162c2ac919febeac101000103005446f90c1f01020161c4e58d9febeac101030961310162c2ac919febeac101030962310059b9b1875901020161c4e58d9febeac101207d000000010000000000000019000000020000000100000001780000000261310162c2ac919febeac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161c4e58d9febeac101040d7861610162c2ac919febeac1010309786200ac714a762301020161c4e58d9febeac1010511fffffff20162c2ac919febeac1010511fffffff300daa7a5642301020161c4e58d9febeac1010511000000130162c2ac919febeac10105110000001100	f
11	public.counted_out	\\x110000000b	\\x2b0000b8c38d9febeac101016101000101b0010101ecc6630101b00100014b146e461e0000010161b8c38d9febeac101ecc66302e01288c28d9febeac10102e807	f
11	public.gone_out	\\x110000000b	\\x25000085d28d9febeac101016101000101890101018dc06301018901	f
11	public.names_out	\\x110000000b	\\x200000f6d48d9febeac1010161	f
11	public.stays_out	\\x110000000b	\\x210000a6e38d9febeac101016101000101aa010101a9b4630101aa01	f
1	public.doubles_out	\\x1100000001	\\x2211aff306960e010202e285919febeac1013a1089b24096d7d201610162023a1089b26360d100010162c48ba2bed6d5830302030161aff306ab0101c681078d070203978407d788858f0182f606d788858f04001dfa4245983f25250381f606001dfa4245983f25250182f6060032901e0822e0f80103aff30600442c0e90f2114eba01c681074096d7d26160d200010162c48ba2bed6d5830302030161aff306ab0101c681078d0702039784073e4fc2ad0182f6063e4fc2ad0400575a0b1c44d8843f01960e00e6c632b61e964e1f03c5810700eaf06c6480b2cd1103d10200eaf06c6480b2cd110182f606	f
31	public.stays_out	\\x110000001f	\\x2001bb8b07000190a9919febeac10101610162	f
1001	public.many	\\x11000003e9	\\x200000b6d4909febeac1010162	f
1	public.counted_out	\\x1100000001	\\x2b01c28bc701b686ce010093fca99eebeac101016101620201e1c5630201000101e1c56300010001e1c5631eb7fee3551901020001610086faa99eebeac101028df4d3bcd6d583030200014b146e4620000002016193fca99eebeac1010002e807000162aeff909febeac10100011200	f
1	public.stays_out	\\x1100000001	\\x2109bae6c60180f3cd010002ccaeaa9eebeac1014b146e460161016202019db36302010001019db36300	f
\.
COPY converge.unsent_writes (clock) FROM stdin;
\.
COPY public.amounts (id, void, ratio, stock, s, _converge) FROM stdin;
1	\N	1.3	0	{2,3,b1}	\\x2211eea7c70182a1ce01000200c89aa99eebeac1013a1089b29f22262d01610162041af55bfb210000020161bfee8c9febeac101f7d363010600016289ab909febeac10100010d003a1089b24460d10001016190b5d2bcd6d583030201eea7c701f9d36303016294f90602010181a1ce0108f0d2be0200442c0e90f2114eba0382a1ce0122699a96a965cd390d0193f90666c590a51a0000010161bfee8c9febeac101f7d363083ff4cccccccccccd009f22262d3500010161bfee8c9febeac101020000020161c89aa99eebeac101000114c89aa99eebeac1010114016289ab909febeac10100010200
\.
COPY public.amounts_out (id, void, ratio, stock, s) FROM stdin;
1	\N	1.3	0	{2,3,b1}
\.
COPY public.counted (id, v, pn, _converge) FROM stdin;
2	500	1 {a 1@852493895095355}	\\x220000bda8a99eebeac1010161014b146e46120000010161bda8a99eebeac1010002e80700
3	500	1 {a 1@852493895095369}	\\x220000caa8a99eebeac1010161014b146e46120000010161caa8a99eebeac1010002e80700
12	500	1 {a 1@852493895095385}	\\x220000daa8a99eebeac1010161014b146e46120000010161daa8a99eebeac1010002e80700
13	500	1 {a 1@852493895095392}	\\x220000e1a8a99eebeac1010161014b146e46120000010161e1a8a99eebeac1010002e80700
11	700	1 {a reset 1@852493895095378 1@852493895095378! 1@852493896728050}	\\x2b0000fdfb8c9febeac101016101000101c1030101aad3630101c10300014b146e461e0000010161fdfb8c9febeac101aad36302e012bcf88c9febeac10102e807
1	509	2 {a 1@852493895095173, b 1@852493896785087}	\\x2b018ea1c70194a5ce01008ba7a99eebeac101016101620201c7d0630201000101c7d06300010001c7d0631eb7fee3551901020001610085a7a99eebeac101028bced2bcd6d583030200014b146e462000000201618ba7a99eebeac1010002e807000162d5b9909febeac10100011200
\.
COPY public.counted_out (id, v, pn) FROM stdin;
2	500	1 {a 1@852493895105979}
3	500	1 {a 1@852493895105986}
12	500	1 {a 1@852493895105996}
13	500	1 {a 1@852493895106002}
11	700	1 {a reset 1@852493895105991 1@852493895105991! 1@852493896737151}
1	509	2 {a 1@852493895105798, b 1@852493896793986}
\.
COPY public.counters (id, gc, pn, bc, hi, lo, _converge) FROM stdin;
1	4 {a 1@852493895096725 1@852493896729166, b 2@852493896786057}	13 {a 10@852493895096728 5@852493896729169, b -2@852493896786060}	13 >= 0 {a +10@852493895096693 +1@852493896729172 -2@852493896729177, b +4@852493896786064}	19	-14	\\x2001a6a3c701949cce01009eb3a99eebeac10101610162
\.
COPY public.counters_out (id, gc, pn, bc, hi, lo) FROM stdin;
1	4 {a 1@852493895106501 1@852493896737620, b 2@852493896794306}	13 {a 10@852493895106503 5@852493896737623, b -2@852493896794308}	13 >= 0 {a +10@852493895106470 +1@852493896737626 -2@852493896737632, b +4@852493896794311}	19	-14
\.
COPY public.documents (id, j, _converge) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}	\\x22099a9fc7019c97ce010002e8b8a99eebeac1014096d7d201610162014096d7d25c60d200010161d0f1d2bcd6d5830302019a9fc701cfcf6303016282f8060201019b97ce01f212871b04001bf251461390e1dc039c97ce012281afbf86b72a36c50181f80602f1e7539123ff6238010006f445b65c72ed012b0382f806
\.
COPY public.documents_out (id, j) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}
\.
COPY public.doubles (id, s, j, _converge) FROM stdin;
0	{}	{}	\\x220000ecbea99eebeac1010161023a1089b20260c94096d7d20260ca
1	{a1,b1,x}	{"a": 1, "b": 1, "x": 1}	\\x22118bf106c204010202e5c6909febeac1013a1089b24096d7d201610162023a1089b26360d100010162ca8da1bed6d58303020301618bf106c40301cef506a3020203d1fc06d788858f0190f806d788858f04001dfa4245983f2525038ff806001dfa4245983f25250190f8060032901e0822e0f801038bf10600442c0e90f2114eba01cef5064096d7d26160d200010162ca8da1bed6d58303020301618bf106c40301cef506a3020203d1fc063e4fc2ad0190f8063e4fc2ad0400575a0b1c44d8843f01c20400e6c632b61e964e1f03cdf50600eaf06c6480b2cd1103830700eaf06c6480b2cd110190f806
\.
COPY public.doubles_out (id, s, j) FROM stdin;
0	{}	{}
1	{a1,b1,x}	{"a": 1, "b": 1, "x": 1}
\.
COPY public.edits (id, x, l, s, n, flag, _converge) FROM stdin;
1	b1\none\ntwo\na1\n	{b1,2,3,a1}	{2,3,b1}	3	t	\\x2221989cc701d690ce010000020202f3c3a99eebeac101128e17952ec430ea3a1089b27a29214e0161016205128e179503010000253f33be210000020161ff918d9febeac1018cce6301020001629ecc909febeac101000104002ec430ea74609400010161e687d3bcd6d583030201989cc7018ece63030162bef4060224980af2010000034801d590ce0100011dc024ca08008601989cc701000108ef579be4ebd00d464eec266f018603bef40600020024c5770cb5ac2f55f7d8c34c01040000010803000009010e000101030b00010103003a1089b24460d100010161e687d3bcd6d583030201989cc7018ece63030162bef406020101d590ce0108f0d2be0200442c0e90f2114eba03d690ce0122699a96a965cd390d01bdf4067a29214e5e201300010161e687d3bcd6d583030201989cc7018ece63030162bef40602842da488010000034801d590ce0100015a3e631303000601989cc7010001030603bef406000200040000020201a20001010001bdf40600010101030001010100
\.
COPY public.edits_out (id, x, l, s, n, flag) FROM stdin;
1	b1\none\ntwo\na1\n	{b1,2,3,a1}	{2,3,b1}	3	t
\.
COPY public.gone (id, v, _converge) FROM stdin;
2	x	\\x200000f3c8a99eebeac1010161
3	x	\\x200000f9c8a99eebeac1010161
12	x	\\x20000081c9a99eebeac1010161
13	x	\\x20000083c9a99eebeac1010161
11	a	\\x250000f6958d9febeac101016101000101630101f8cc63010163
4	b	\\x200900a08fce010002fcc8a99eebeac1014b146e4601610162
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
2	\\x200000e892ab9eebeac1010161
3	\\x200000fd92ab9eebeac1010161
10	\\x20089096c40100cf8eab9eebeac101253f33be0161
-1	\\x200000ecd1909febeac1010162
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
2	y	\\x200000fdcea99eebeac1010161
1	u1	\\x2008dca4c70100aecda99eebeac1014b146e460161
11	n1	\\x200000cca08d9febeac1010161
\.
COPY public.names_out (id, v) FROM stdin;
2	y
1	u1
11	n1
\.
COPY public.nested (id, m, c, d, _converge) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493895101005 1 at a@852493895101006], "b": pncounter 5 {a 2@852493896733196, b 3@852493896789336} at [a@852493896733196, b@852493896789336]} at [a@852493896733196, b@852493896789336]} seen {a 852493895101008}	{"ink": 1 {b 1@852493896789351} at [b@852493896789351], "pen": 3 {a 1@852493895101014 2@852493896733216} at [a@852493896733216]} seen {a 852493895101014}	document "b1 Hello a1" {a@852493895101025 start "Hello", a@852493896733251 after a@852493895101025:4 " a1", b@852493896789363 before a@852493895101025:0 "b1 "}	\\x200190a0c701e88cce0100e2d4a99eebeac10101610162
\.
COPY public.nested_out (id, m, c, d) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493895109694 1 at a@852493895109696], "b": pncounter 5 {a 2@852493896739687, b 3@852493896797636} at [a@852493896739687, b@852493896797636]} at [a@852493896739687, b@852493896797636]} seen {a 852493895109697}	{"ink": 1 {b 1@852493896797654} at [b@852493896797654], "pen": 3 {a 1@852493895109703 2@852493896739793} at [a@852493896739793]} seen {a 852493895109703}	document "b1 Hello a1" {a@852493895109713 start "Hello", a@852493896739819 after a@852493895109713:4 " a1", b@852493896797667 before a@852493895109713:0 "b1 "}
\.
COPY public.pooled (id, n, v, _converge) FROM stdin;
1	1	b1	\\x2209849cc7018a88ce0100028ed9a99eebeac101586c81f80161016201586c81f8380102016190a78d9febeac1010f253f33be11000000014b146e460561016293dd909febeac10110253f33be11000000004b146e4609623100
\.
COPY public.pooled_out (id, n, v) FROM stdin;
1	1	b1
\.
COPY public.ranked (id, v, n) FROM stdin;
3	x	1
\.
COPY public.registers (id, lww, mv, ew, dw, plain, other, _converge) FROM stdin;
1	b@852493896790246 "b1"	[a@852493896734201 "a1", b@852493896790252 "b1"] seen {a 852493895102329}	true [a@852493896734204]	false [a@852493896734205 -, b@852493896790257] seen {a 852493895102332}	b1	a1	\\x2011909ac701fc85ce01000002fedea99eebeac1016cd6886a7ea5136101610162
\.
COPY public.registers_out (id, lww, mv, ew, dw, plain, other) FROM stdin;
1	b@852493896798328 "b1"	[a@852493896740510 "a1", b@852493896798332 "b1"] seen {a 852493895110670}	true [a@852493896740513]	false [a@852493896740514 -, b@852493896798338] seen {a 852493895110674}	b1	a1
\.
COPY public.rights (id, free, fixed, _converge) FROM stdin;
1	100 >= 0 {a +100@852493895102836 >b 50@852493895266720}	101 >= 0 {a +100@852493895102842, b +1@852493896790611}	\\x3001aa80149483ce010093e3a99eebeac10101610162020195800a02
\.
COPY public.rights_out (id, free, fixed) FROM stdin;
1	100 >= 0 {a +100@852493895111120 >b 50@852493895267367}	101 >= 0 {a +100@852493895111125, b +1@852493896798625}
\.
COPY public.sets (id, gs, tp, o, rw, _converge) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493896791363, 2 a@852493895103483, 3 a@852493895103484} seen {a 852493895103482}	{2 a@852493895103488, 3 a@852493895103489} removed {1 a@852493896734877 - b@852493896791376} seen {a 852493895103487}	\\x2001d492c701bc85ce010082e8a99eebeac10101610162
\.
COPY public.sets_out (id, gs, tp, o, rw) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493896798931, 2 a@852493895111930, 3 a@852493895111931} seen {a 852493895111929}	{2 a@852493895111935, 3 a@852493895111936} removed {1 a@852493896740789 - b@852493896798945} seen {a 852493895111934}
\.
COPY public.stays (id, v, _converge) FROM stdin;
2	x	\\x200000beeda99eebeac1010161
3	x	\\x200000c3eda99eebeac1010161
12	x	\\x200000c9eda99eebeac1010161
13	x	\\x200000cbeda99eebeac1010161
22	x	\\x200000d0eda99eebeac1010161
23	x	\\x200000d3eda99eebeac1010161
11	a	\\x21000096b48d9febeac1010161010001016c0101d0c66301016c
1	b	\\x2109828dc701d680ce010002d9eca99eebeac1014b146e46016101620201c1c6630201000101c1c66300
31	b	\\x2001e7f6060001dbef909febeac10101610162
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
1	13	19	-14	{x,a1,b1}	xaa	b1	\\x2229b68bc701b284ce01000202020202d9f0a99eebeac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be210000020161b4b68d9febeac101dbc563011e000162f2f2909febeac101000103005446f90c1f01020161b4b68d9febeac101030961310162f2f2909febeac101030962310059b9b1875901020161b4b68d9febeac101207d000000010000000000000019000000020000000100000001780000000261310162f2f2909febeac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161b4b68d9febeac101040d7861610162f2f2909febeac1010309786200ac714a762301020161b4b68d9febeac1010511fffffff20162f2f2909febeac1010511fffffff300daa7a5642301020161b4b68d9febeac1010511000000130162f2f2909febeac10105110000001100
\.
COPY public.strategies_out (id, n, hi, lo, u, f, sib) FROM stdin;
1	13	19	-14	{x,a1,b1}	xaa	b1
\.
COPY public.united (id, mail, n, pn, late) FROM stdin;
1	x	311	311 {a 100@852493896283395 1@852493896735981, b 10@852493896792856, ~united.1cc18065c635590a sum 200@852493896312308}	16 {a 5@7626443742840 1@852493896735987, b 10@852493896792861}
\.
COPY public.unowned (id, pn) FROM stdin;
1	111 {a 100@852493896192505 1@852493896736318, b 10@852493896793306}
2	211 {a 1@852493896736329, b 10@852493896793323, ~local.2bc97c0c092d 200@852493896140830}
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
ALTER TABLE ONLY public.doubles_out
    ADD CONSTRAINT doubles_out_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.doubles
    ADD CONSTRAINT doubles_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.edits_out
    ADD CONSTRAINT edits_out_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.edits
    ADD CONSTRAINT edits_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY public.rights_out
    ADD CONSTRAINT rights_out_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.rights
    ADD CONSTRAINT rights_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY public.united
    ADD CONSTRAINT united_mail_key UNIQUE (mail);
ALTER TABLE ONLY public.united
    ADD CONSTRAINT united_pkey PRIMARY KEY (id);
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
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.doubles FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.doubles ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.doubles_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.doubles_out ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.edits FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.edits ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.edits_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.edits_out ENABLE ALWAYS TRIGGER "!converge_capture";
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
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.rights FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.rights ENABLE ALWAYS TRIGGER "!converge_capture";
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.rights_out FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.rights_out ENABLE ALWAYS TRIGGER "!converge_capture";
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
CREATE TRIGGER "!converge_capture" AFTER INSERT OR DELETE OR UPDATE ON public.united FOR EACH ROW EXECUTE FUNCTION converge.capture();
ALTER TABLE public.united ENABLE ALWAYS TRIGGER "!converge_capture";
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
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.doubles FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.doubles ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.doubles_out FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.doubles_out ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.edits FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.edits ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.edits_out FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.edits_out ENABLE ALWAYS TRIGGER "~~converge_stamp";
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
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.rights FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.rights ENABLE ALWAYS TRIGGER "~~converge_stamp";
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.rights_out FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.rights_out ENABLE ALWAYS TRIGGER "~~converge_stamp";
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
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR DELETE OR UPDATE ON public.united FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE public.united ENABLE ALWAYS TRIGGER "~~converge_stamp";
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
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.doubles FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.doubles ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.doubles_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.doubles_out ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.edits FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.edits ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.edits_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.edits_out ENABLE ALWAYS TRIGGER "~~converge_truncate";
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
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.rights FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.rights ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.rights_out FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.rights_out ENABLE ALWAYS TRIGGER "~~converge_truncate";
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
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON public.united FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE public.united ENABLE ALWAYS TRIGGER "~~converge_truncate";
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
