-- pg_dump of a node of pg_converge 0.9.0, by tools/dump_release.sh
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.n IS '852493853477583 a row_function:public.merge_pooled';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.v IS '852493853477583 a row_function:public.merge_pooled';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.n IS '852493853545840 a row_function:public.merge_pooled_out';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.v IS '852493853545840 a row_function:public.merge_pooled_out';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.void IS '852493853459172 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.ratio IS '852493853429013 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.stock IS '852493853449246 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.s IS '852493853444434 a set';
CREATE TABLE public.amounts_out (
    id integer NOT NULL,
    void integer,
    ratio double precision,
    stock integer,
    s text[],
    CONSTRAINT amounts_out_stock_check CHECK ((stock >= 0))
);
ALTER TABLE public.amounts_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.void IS '852493853522019 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.ratio IS '852493853499957 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.stock IS '852493853511819 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.s IS '852493853503243 a set';
CREATE TABLE public.counted (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1,
    _converge converge.row_state
);
ALTER TABLE ONLY public.counted ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.counted OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted.v IS '852493853468504 a counter';
CREATE TABLE public.counted_out (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1
);
ALTER TABLE public.counted_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted_out.v IS '852493853526842 a counter';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.documents.j IS '852493853472970 a jsonb_merge';
CREATE TABLE public.documents_out (
    id integer NOT NULL,
    j jsonb
);
ALTER TABLE public.documents_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.documents_out.j IS '852493853536714 a jsonb_merge';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.rights.free IS '852493853484128 a balanced';
SECURITY LABEL FOR pg_converge ON COLUMN public.rights.fixed IS '852493853483568 a manual';
CREATE TABLE public.rights_out (
    id integer NOT NULL,
    free converge.bcounter,
    fixed converge.bcounter
);
ALTER TABLE public.rights_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.rights_out.free IS '852493853551667 a balanced';
SECURITY LABEL FOR pg_converge ON COLUMN public.rights_out.fixed IS '852493853550506 a manual';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.n IS '852493853492192 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.hi IS '852493853488688 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.lo IS '852493853488937 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.u IS '852493853496697 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.f IS '852493853488151 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.sib IS '852493853493320 a siblings';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.n IS '852493853574954 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.hi IS '852493853559929 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.lo IS '852493853567346 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.u IS '852493853590771 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.f IS '852493853558399 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.sib IS '852493853580138 a siblings';
CREATE TABLE public.united (
    id integer NOT NULL,
    mail text,
    n converge.counter,
    pn converge.pncounter,
    late converge.pncounter DEFAULT 5
);
ALTER TABLE public.united OWNER TO application;
SECURITY LABEL FOR pg_converge ON TABLE public.united IS 'history 01067075626c696306756e697465640000000000000001000102696402696404696e7434000000000000000000000001000002046d61696c046d61696c047465787439af80c20000000000000001000003016e016e15636f6e76657267652e636f756e7465723d696e7438253f33be000000000000000100000402706e02706e12636f6e76657267652e706e636f756e746572b7fee3550000000000000001000005046c617465046c61746512636f6e76657267652e706e636f756e7465721addc4a40000000000000002124501020101610000bca29597d6d583030a0000';
SECURITY LABEL FOR pg_converge ON COLUMN public.united.n IS '1 ~type counter';
CREATE TABLE public.unowned (
    id integer NOT NULL,
    pn converge.pncounter DEFAULT '100 {~literal 100@46897161335428} '::converge.pncounter
);
ALTER TABLE public.unowned OWNER TO application;
COPY converge.gone_tables (schema_name, table_name, gone) FROM stdin;
\.
COPY converge.seen_commands (id) FROM stdin;
a:852493851708029
a:852493851718561
a:852493851751192
a:852493851764007
a:852493851781488
a:852493851783438
a:852493851798242
a:852493851801679
a:852493851817974
a:852493851820435
a:852493851830391
a:852493851833125
a:852493851841719
a:852493851843146
a:852493851852350
a:852493851853873
a:852493851880875
a:852493851882751
a:852493851902356
a:852493851908236
a:852493851923515
a:852493851940181
a:852493851955228
a:852493851958294
a:852493851973491
a:852493851974172
a:852493851985647
a:852493851987592
a:852493851991534
a:852493851993713
a:852493852020285
a:852493852020935
a:852493852037832
a:852493852044282
a:852493852049610
a:852493852056356
a:852493852069805
a:852493852076061
a:852493852092610
a:852493852095284
a:852493852111335
a:852493852115417
a:852493852128454
a:852493852130251
a:852493852148428
a:852493852150412
a:852493852173627
a:852493852175624
a:852493852190159
a:852493852192196
a:852493852207617
a:852493852209456
a:852493852275325
a:852493852277661
a:852493852329287
a:852493852331344
a:852493852345109
a:852493852345722
a:852493852353358
a:852493852355310
a:852493852371469
a:852493852373713
a:852493852382229
a:852493852382803
a:852493852389639
a:852493852391374
a:852493852402274
a:852493852404586
a:852493852418587
a:852493852420853
a:852493852438945
a:852493852442055
a:852493852457271
a:852493852457889
a:852493852460762
a:852493852463395
a:852493855776370
a:852493855799431
\.
COPY converge.seen_until (origin, stamp) FROM stdin;
\.
COPY converge.state_packs (relid, layer, last_hash, first_hash, states, body) FROM stdin;
public.many	0	140	9	132	\\x0184010201050d10010011000000092000008a8dcc8aebeac1010161050d1001001100000046200000808ecc8aebeac1010161000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f80818283000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101098a0a8e0b900c920d940e960f981099119b129d139f14a115a316a517a618a819aa1aac1bae1cb01db11eb31fb520b721b922ba23bc24be25c026c127c328c529c72acb2bcd2ccf2dd12ed22fd430d631d832da33dc34de35e036e137e338e539e73ae93bea3cec3df03ef23ff440f641f742f943fb44fd45fe46804782488449864a904b924c944d964e984f99509b519d529f53a154a255a456a657a858aa59ab5aad5baf5cb15db35eb45fb660b861ba62bc63bd64bf65c066c167c268c369c46ac56bc66cc76dc86ec96fca70cb71cc72cd73ce74cf75d076d177d278d379d47ad57bd67cd77dd87ed97fda80db81dc82dd83de84df85e086e187e288e389e48ae58be68ce7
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
2	public.counted_out	\\x1100000002	\\x220000b9fdc98aebeac1010161014b146e46120000010161b9fdc98aebeac1010002e80700	f
3	public.counted_out	\\x1100000003	\\x220000c0fdc98aebeac1010161014b146e46120000010161c0fdc98aebeac1010002e80700	f
12	public.counted_out	\\x110000000c	\\x220000c9fdc98aebeac1010161014b146e46120000010161c9fdc98aebeac1010002e80700	f
13	public.counted_out	\\x110000000d	\\x220000cefdc98aebeac1010161014b146e46120000010161cefdc98aebeac1010002e80700	f
0	public.doubles_out	\\x1100000000	\\x22000098a7ca8aebeac1010161023a1089b20220094096d7d202200a	f
2	public.gone_out	\\x1100000002	\\x200000d4b6ca8aebeac1010161	f
3	public.gone_out	\\x1100000003	\\x200000d9b6ca8aebeac1010161	f
12	public.gone_out	\\x110000000c	\\x200000e6b6ca8aebeac1010161	f
13	public.gone_out	\\x110000000d	\\x200000e9b6ca8aebeac1010161	f
2	public.names_out	\\x1100000002	\\x200000efc5ca8aebeac1010161	f
2	public.stays_out	\\x1100000002	\\x2000009fe8ca8aebeac1010161	f
3	public.stays_out	\\x1100000003	\\x200000a4e8ca8aebeac1010161	f
12	public.stays_out	\\x110000000c	\\x200000ace8ca8aebeac1010161	f
13	public.stays_out	\\x110000000d	\\x200000b0e8ca8aebeac1010161	f
22	public.stays_out	\\x1100000016	\\x200000b7e8ca8aebeac1010161	f
23	public.stays_out	\\x1100000017	\\x200000bbe8ca8aebeac1010161	f
2	public.many	\\x1100000002	\\x200000de8ccc8aebeac1010161	f
3	public.many	\\x1100000003	\\x200000e48ccc8aebeac1010161	f
4	public.many	\\x1100000004	\\x200000ec8ccc8aebeac1010161	f
5	public.many	\\x1100000005	\\x200000ef8ccc8aebeac1010161	f
6	public.many	\\x1100000006	\\x200000f38ccc8aebeac1010161	f
7	public.many	\\x1100000007	\\x200000fb8ccc8aebeac1010161	f
8	public.many	\\x1100000008	\\x200000818dcc8aebeac1010161	f
101	public.many	\\x1100000065	\N	t
102	public.many	\\x1100000066	\N	t
103	public.many	\\x1100000067	\N	t
104	public.many	\\x1100000068	\N	t
105	public.many	\\x1100000069	\N	t
106	public.many	\\x110000006a	\N	t
107	public.many	\\x110000006b	\N	t
108	public.many	\\x110000006c	\N	t
1	public.names_out	\\x1100000001	\\x2008a4e0ad0200d9c5ca8aebeac1014b146e460161	f
1	public.many	\\x1100000001	\\x2008bea8a70200f18bcc8aebeac101253f33be0161	f
11	public.many	\\x110000000b	\N	t
3	public.ranked	\\x1100000003	\\x2010eef789020001a5fb8401c480db8aebeac101253f33be9ade28e40161	f
1	public.united	\\x1100000001	\\x2201b4ea5bdc976900b3c9b28bebeac1010161016201253f33be370000020161cdbee08bebeac1019af52d17ca0100001cc18065c3c63873dd8ab78bebeac101029003000162a195e78bebeac10100011400	f
1	public.unowned	\\x1100000001	\\x2001bcd56ac6ee770081a1ab8bebeac10101610162	f
2	public.unowned	\\x1100000002	\\x2001f2d16af8ea7700f8a2ab8bebeac10101610162	f
1	public.amounts_out	\\x1100000001	\\x221198b0ad02a0cfba02000200cef7c98aebeac1013a1089b29f22262d01610162041af55bfb220000020161dacfe08bebeac1018cd8960101060001629e9fe78bebeac10100010d003a1089b2382011000101619cef9395d6d58303020198b0ad028ed89601030162889f0d020200442c0e90f2114eba030022699a96a965cd390d01879f0d66c590a51b0000010161dacfe08bebeac1018cd89601083ff4cccccccccccd009f22262d3500010161dacfe08bebeac101020000020161cef7c98aebeac101000114cef7c98aebeac101011401629e9fe78bebeac10100010200	f
1	public.counters_out	\\x1100000001	\\x200198bead02e6c5ba0200c5a0ca8aebeac10101610162	f
1	public.documents_out	\\x1100000001	\\x2209d6bdad02c8c3ba020002f0a3ca8aebeac1014096d7d201610162014096d7d243201200010161e0c79495d6d583030201d6bdad02edde9601030162f2850d0203001bf251461390e1dc03002281afbf86b72a36c501f1850d02f1e7539123ff62380100	f
1	public.edits_out	\\x1100000001	\\x2221d0c1ad02c0c4ba020000020202eaa9ca8aebeac101128e17952ec430ea3a1089b27a29214e0161016205128e179503010000253f33be220000020161d28ae18bebeac101e8e0960101020001628acce78bebeac101000104002ec430ea73201400010161d4d39495d6d583030201d0c1ad02eae09601030162f0820d0224980af2010000034801bfc4ba0200011dc024ca0800c601d0c1ad02000108ef579be4ebd00d464eec266fc603f0820d00020024c5770cb5ac2f55f7d8c34c040000010803000009010e000101030b00010103003a1089b238201100010161d4d39495d6d583030201d0c1ad02eae09601030162f0820d020200442c0e90f2114eba030022699a96a965cd390d01ef820d7a29214e5f201300010161d4d39495d6d583030201d0c1ad02eae09601030162f0820d02842da488010000034801bfc4ba0200015a3e631303000601d0c1ad020001030603f0820d000200040000020201a20001010001ef820d00010101030001010100	f
4	public.gone_out	\\x1100000004	\\x200900ccb1ba020002deb6ca8aebeac1014b146e4601610162	f
1	public.nested_out	\\x1100000001	\\x200186e5ad0290efba0200fac8ca8aebeac10101610162	f
1	public.pooled_out	\\x1100000001	\\x2209a2c1ad02baccba0200029dddca8aebeac101586c81f80161016201586c81f83801020161eebde18bebeac1010f253f33be11000000014b146e4605610162ba83e88bebeac10110253f33be11000000004b146e4609623100	f
1	public.registers_out	\\x1100000001	\\x2011c8bfad02f2caba02000002e7e0ca8aebeac1016cd6886a7ea5136101610162	f
1	public.rights_out	\\x1100000001	\\x300192c82df6c8ba0200d4e3ca8aebeac10101610162020189e41602	f
1	public.sets_out	\\x1100000001	\\x2001c6bbad02f6c7ba02008ee6ca8aebeac10101610162	f
1	public.strategies_out	\\x1100000001	\\x222980bcad02d2e4ba02000202020202cfecca8aebeac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be220000020161cfcae18bebeac10180de9601011e000162f89ee88bebeac101000103005446f90c1f01020161cfcae18bebeac101030961310162f89ee88bebeac101030962310059b9b1875901020161cfcae18bebeac101207d000000010000000000000019000000020000000100000001780000000261310162f89ee88bebeac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161cfcae18bebeac101040d7861610162f89ee88bebeac1010309786200ac714a762301020161cfcae18bebeac1010511fffffff20162f89ee88bebeac1010511fffffff300daa7a5642301020161cfcae18bebeac1010511000000130162f89ee88bebeac10105110000001100	f
11	public.counted_out	\\x110000000b	\\x2b0000a0f2e08bebeac101016101000101df1d0101dcf496010101df1d00014b146e461f0000010161a0f2e08bebeac101dcf4960102e012c1d4e08bebeac10102e807	f
11	public.gone_out	\\x110000000b	\\x250000a3b1e18bebeac101016101000101a2230101c1fa96010101a223	f
11	public.names_out	\\x110000000b	\\x20000086b8e18bebeac1010161	f
11	public.stays_out	\\x110000000b	\\x2100008bc8e18bebeac101016101000101d3010101e3df96010101d301	f
1	public.doubles_out	\\x1100000001	\\x221189810d98030102028ac8e78bebeac1013a1089b24096d7d201610162023a1089b2522011000101629490cf97d6d583030203016189810d900201a2840dce0104001dfa4245983f252503bd880d001dfa4245983f252501a6850d0032901e0822e0f8010389810d00442c0e90f2114eba01a2840d4096d7d24f2012000101629490cf97d6d583030203016189810d900201a2840dce010400575a0b1c44d8843f010000e6c632b61e964e1f03a1840d00eaf06c6480b2cd11039b0400eaf06c6480b2cd1101a6850d	f
31	public.stays_out	\\x110000001f	\\x2001bfa50d0001f79ae88bebeac10101610162	f
1001	public.many	\\x11000003e9	\\x200000accee68bebeac1010162	f
1	public.counted_out	\\x1100000001	\\x2b01eeadad02d284bb0200a2fdc98aebeac101016101620201f7d696010201000101f7d6960100010001f7d696011eb7fee3551901020001610097fcc98aebeac10102aff89395d6d583030200014b146e46200000020161a2fdc98aebeac1010002e807000162cbbfe78bebeac10100011200	f
1	public.stays_out	\\x1100000001	\\x2109a2bcad02b8c7ba02000294e8ca8aebeac1014b146e4601610162020191de9601020100010191de960100	f
\.
COPY converge.unsent_writes (clock) FROM stdin;
\.
COPY public.amounts (id, void, ratio, stock, s, _converge) FROM stdin;
1	\N	1.3	0	{2,3,b1}	\\x22119ef1aa02de88b902000200c9bfc98aebeac1013a1089b29f22262d01610162041af55bfb22000002016198f8de8bebeac101cfb895010106000162f883e68bebeac10100010d003a1089b23820110001016192ff9295d6d5830302019ef1aa02d1b89501030162c0970e020200442c0e90f2114eba030022699a96a965cd390d01bf970e66c590a51b000001016198f8de8bebeac101cfb89501083ff4cccccccccccd009f22262d350001016198f8de8bebeac101020000020161c9bfc98aebeac101000114c9bfc98aebeac10101140162f883e68bebeac10100010200
\.
COPY public.amounts_out (id, void, ratio, stock, s) FROM stdin;
1	\N	1.3	0	{2,3,b1}
\.
COPY public.counted (id, v, pn, _converge) FROM stdin;
2	500	1 {a 1@852493853680828}	\\x220000bfc9c98aebeac1010161014b146e46120000010161bfc9c98aebeac1010002e80700
3	500	1 {a 1@852493853680847}	\\x220000d0c9c98aebeac1010161014b146e46120000010161d0c9c98aebeac1010002e80700
12	500	1 {a 1@852493853680859}	\\x220000dcc9c98aebeac1010161014b146e46120000010161dcc9c98aebeac1010002e80700
13	500	1 {a 1@852493853680864}	\\x220000e1c9c98aebeac1010161014b146e46120000010161e1c9c98aebeac1010002e80700
11	700	1 {a reset 1@852493853680853 1@852493853680853! 1@852493856129928}	\\x2b00009387df8bebeac10101610100010185040101bdbd95010101850400014b146e461f00000101619387df8bebeac101bdbd950102e0128e83df8bebeac10102e807
1	509	2 {a 1@852493853680683, b 1@852493856246355}	\\x2b01c4f3aa028699b90200aec8c98aebeac101016101620201e2b995010201000101e2b9950100010001e2b995011eb7fee35519010200016100abc8c98aebeac10102d7909395d6d583030200014b146e46200000020161aec8c98aebeac1010002e807000162f194e68bebeac10100011200
\.
COPY public.counted_out (id, v, pn) FROM stdin;
2	500	1 {a 1@852493853687398}
3	500	1 {a 1@852493853687402}
12	500	1 {a 1@852493853687408}
13	500	1 {a 1@852493853687411}
11	700	1 {a reset 1@852493853687405 1@852493853687405! 1@852493856159921}
1	509	2 {a 1@852493853687319, b 1@852493856268141}
\.
COPY public.counters (id, gc, pn, bc, hi, lo, _converge) FROM stdin;
1	4 {a 1@852493853681660 1@852493856132826, b 2@852493856247857}	13 {a 10@852493853681662 5@852493856132831, b -2@852493856247861}	13 >= 0 {a +10@852493853681641 +1@852493856132834 -2@852493856132840, b +4@852493856247865}	19	-14	\\x2001fc9bab0298a1b9020083d0c98aebeac10101610162
\.
COPY public.counters_out (id, gc, pn, bc, hi, lo) FROM stdin;
1	4 {a 1@852493853691840 1@852493856161668, b 2@852493856268674}	13 {a 10@852493853691842 5@852493856161671, b -2@852493856268677}	13 >= 0 {a +10@852493853691786 +1@852493856161676 -2@852493856161681, b +4@852493856268681}	19	-14
\.
COPY public.documents (id, j, _converge) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}	\\x22099aa1ab02daa8b9020002ced2c98aebeac1014096d7d201610162014096d7d2432012000101619ca59395d6d5830302019aa1ab02cfd09501030162c0870e0203001bf251461390e1dc03002281afbf86b72a36c501bf870e02f1e7539123ff62380100
\.
COPY public.documents_out (id, j) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}
\.
COPY public.doubles (id, s, j, _converge) FROM stdin;
0	{}	{}	\\x220000e7d5c98aebeac1010161023a1089b20220094096d7d202200a
1	{a1,b1,x}	{"a": 1, "b": 1, "x": 1}	\\x221191e30db02e01020283aae68bebeac1013a1089b24096d7d201610162023a1089b25220110001016286d4cc97d6d583030203016191e30de30c01c2910e9a1704001dfa4245983f25250383ab0e001dfa4245983f252501d4fc0d0032901e0822e0f8010391e30d00442c0e90f2114eba01c2910e4096d7d24f20120001016286d4cc97d6d583030203016191e30de30c01c2910e9a170400575a0b1c44d8843f010000e6c632b61e964e1f03c1910e00eaf06c6480b2cd1103c11900eaf06c6480b2cd1101d4fc0d
\.
COPY public.doubles_out (id, s, j) FROM stdin;
0	{}	{}
1	{a1,b1,x}	{"a": 1, "b": 1, "x": 1}
\.
COPY public.edits (id, x, l, s, n, flag, _converge) FROM stdin;
1	b1\none\ntwo\na1\n	{b1,2,3,a1}	{2,3,b1}	3	t	\\x2221a8cbab028cd8b9020000020202c7d9c98aebeac101128e17952ec430ea3a1089b27a29214e0161016205128e179503010000253f33be2200000201619bbfdf8bebeac101d4e595010102000162cdc5e68bebeac101000104002ec430ea732014000101618eb39395d6d583030201a8cbab02d6e59501030162e48c0e0224980af20100000348018bd8b90200011dc024ca0800c601a8cbab02000108ef579be4ebd00d464eec266fc603e48c0e00020024c5770cb5ac2f55f7d8c34c040000010803000009010e000101030b00010103003a1089b2382011000101618eb39395d6d583030201a8cbab02d6e59501030162e48c0e020200442c0e90f2114eba030022699a96a965cd390d01e38c0e7a29214e5f2013000101618eb39395d6d583030201a8cbab02d6e59501030162e48c0e02842da4880100000348018bd8b90200015a3e631303000601a8cbab020001030603e48c0e000200040000020201a20001010001e38c0e00010101030001010100
\.
COPY public.edits_out (id, x, l, s, n, flag) FROM stdin;
1	b1\none\ntwo\na1\n	{b1,2,3,a1}	{2,3,b1}	3	t
\.
COPY public.gone (id, v, _converge) FROM stdin;
2	x	\\x200000ccdcc98aebeac1010161
3	x	\\x200000cfdcc98aebeac1010161
12	x	\\x200000d5dcc98aebeac1010161
13	x	\\x200000d6dcc98aebeac1010161
11	a	\\x250000a4d9df8bebeac101016101000101f5010101d1fc95010101f501
4	b	\\x2009009edbb9020002d1dcc98aebeac1014b146e4601610162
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
2	\\x200000c7fdcb8aebeac1010161
3	\\x200000dcfdcb8aebeac1010161
10	\\x2008decaa702009df7cb8aebeac101253f33be0161
-1	\\x200000d7cbe68bebeac1010162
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
2	y	\\x20000082dfc98aebeac1010161
1	u1	\\x2008ca8dac0200a7dec98aebeac1014b146e460161
11	n1	\\x200000dbe6df8bebeac1010161
\.
COPY public.names_out (id, v) FROM stdin;
2	y
1	u1
11	n1
\.
COPY public.nested (id, m, c, d, _converge) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493853683976 1 at a@852493853683977], "b": pncounter 5 {a 2@852493856144167, b 3@852493856254391} at [a@852493856144167, b@852493856254391]} at [a@852493856144167, b@852493856254391]} seen {a 852493853683978}	{"ink": 1 {b 1@852493856254411} at [b@852493856254411], "pen": 3 {a 1@852493853683981 2@852493856144188} at [a@852493856144188]} seen {a 852493853683981}	document "b1 Hello a1" {a@852493853683990 start "Hello", a@852493856144206 after a@852493853683990:4 " a1", b@852493856254423 before a@852493853683990:0 "b1 "}	\\x2001c0a9ac02c4e3b9020097e2c98aebeac10101610162
\.
COPY public.nested_out (id, m, c, d) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493853697038 1 at a@852493853697039], "b": pncounter 5 {a 2@852493856169305, b 3@852493856276418} at [a@852493856169305, b@852493856276418]} at [a@852493856169305, b@852493856276418]} seen {a 852493853697040}	{"ink": 1 {b 1@852493856276441} at [b@852493856276441], "pen": 3 {a 1@852493853697044 2@852493856169325} at [a@852493856169325]} seen {a 852493853697044}	document "b1 Hello a1" {a@852493853697052 start "Hello", a@852493856169343 after a@852493853697052:4 " a1", b@852493856276454 before a@852493853697052:0 "b1 "}
\.
COPY public.pooled (id, n, v, _converge) FROM stdin;
1	1	b1	\\x2209ecabac02c6ebb9020002a0e4c98aebeac101586c81f80161016201586c81f8380102016196fadf8bebeac1010f253f33be11000000014b146e460561016283dae68bebeac10110253f33be11000000004b146e4609623100
\.
COPY public.pooled_out (id, n, v) FROM stdin;
1	1	b1
\.
COPY public.ranked (id, v, n) FROM stdin;
3	x	1
\.
COPY public.registers (id, lww, mv, ew, dw, plain, other, _converge) FROM stdin;
1	b@852493856256271 "b1"	[a@852493856145455 "a1", b@852493856256275 "b1"] seen {a 852493853684732}	true [a@852493856145458]	false [a@852493856145459 -, b@852493856256280] seen {a 852493853684734}	b1	a1	\\x2011fab0ac02c6f4b902000002ffe7c98aebeac1016cd6886a7ea5136101610162
\.
COPY public.registers_out (id, lww, mv, ew, dw, plain, other) FROM stdin;
1	b@852493856277242 "b1"	[a@852493856170025 "a1", b@852493856277246 "b1"] seen {a 852493853700037}	true [a@852493856170027]	false [a@852493856170029 -, b@852493856277250] seen {a 852493853700040}	b1	a1
\.
COPY public.rights (id, free, fixed, _converge) FROM stdin;
1	100 >= 0 {a +100@852493853685049 >b 50@852493854073012}	101 >= 0 {a +100@852493853685053, b +1@852493856260597}	\\x3001dead2ff2b2ba0200d0eac98aebeac101016101620201efd61702
\.
COPY public.rights_out (id, free, fixed) FROM stdin;
1	100 >= 0 {a +100@852493853700422 >b 50@852493854073797}	101 >= 0 {a +100@852493853700426, b +1@852493856277485}
\.
COPY public.sets (id, gs, tp, o, rw, _converge) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493856261656, 2 a@852493853685440, 3 a@852493853685441} seen {a 852493853685439}	{2 a@852493853685443, 3 a@852493853685444} removed {1 a@852493856148483 - b@852493856261670} seen {a 852493853685442}	\\x2001a2d5ac02e2bdba0200c5edc98aebeac10101610162
\.
COPY public.sets_out (id, gs, tp, o, rw) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493856277727, 2 a@852493853700779, 3 a@852493853700780} seen {a 852493853700778}	{2 a@852493853700782, 3 a@852493853700783} removed {1 a@852493856170442 - b@852493856277738} seen {a 852493853700781}
\.
COPY public.stays (id, v, _converge) FROM stdin;
2	x	\\x200000c1f0c98aebeac1010161
3	x	\\x200000c4f0c98aebeac1010161
12	x	\\x200000c8f0c98aebeac1010161
13	x	\\x200000c9f0c98aebeac1010161
22	x	\\x200000cdf0c98aebeac1010161
23	x	\\x200000cef0c98aebeac1010161
11	a	\\x210000c0b7e08bebeac10101610100010185020101fac6960101018502
1	b	\\x2109de8aad028abeba020002efefc98aebeac1014b146e46016101620201afc596010201000101afc5960100
31	b	\\x2001c1b00d0001fb8fe78bebeac10101610162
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
1	13	19	-14	{x,a1,b1}	xaa	b1	\\x2229ec8fad02d6beba02000202020202daf2c98aebeac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be220000020161d0bae08bebeac101f6c79601011e0001628592e78bebeac101000103005446f90c1f01020161d0bae08bebeac1010309613101628592e78bebeac101030962310059b9b1875901020161d0bae08bebeac101207d0000000100000000000000190000000200000001000000017800000002613101628592e78bebeac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161d0bae08bebeac101040d78616101628592e78bebeac1010309786200ac714a762301020161d0bae08bebeac1010511fffffff201628592e78bebeac1010511fffffff300daa7a5642301020161d0bae08bebeac10105110000001301628592e78bebeac10105110000001100
\.
COPY public.strategies_out (id, n, hi, lo, u, f, sib) FROM stdin;
1	13	19	-14	{x,a1,b1}	xaa	b1
\.
COPY public.united (id, mail, n, pn, late) FROM stdin;
1	x	311	311 {a 100@852493855400758 1@852493856153335, b 10@852493856262735, ~united.1cc18065c3c63873 sum 200@852493855475037}	16 {a 5@26929197123918 1@852493856153341, b 10@852493856262739}
\.
COPY public.unowned (id, pn) FROM stdin;
1	111 {a 100@852493855279484 1@852493856155032, b 10@852493856263161}
2	211 {a 1@852493856155053, b 10@852493856263181, ~local.00ef7445fdd9 200@852493855202852}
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
