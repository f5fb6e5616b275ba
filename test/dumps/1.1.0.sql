-- pg_dump of a node of pg_converge 1.1.0, by tools/dump_release.sh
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.n IS '852493896982991 a row_function:public.merge_pooled';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.v IS '852493896982991 a row_function:public.merge_pooled';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.n IS '852493897045928 a row_function:public.merge_pooled_out';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.v IS '852493897045928 a row_function:public.merge_pooled_out';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.void IS '852493896961883 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.ratio IS '852493896940317 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.stock IS '852493896954599 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.s IS '852493896947180 a set';
CREATE TABLE public.amounts_out (
    id integer NOT NULL,
    void integer,
    ratio double precision,
    stock integer,
    s text[],
    CONSTRAINT amounts_out_stock_check CHECK ((stock >= 0))
);
ALTER TABLE public.amounts_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.void IS '852493897027264 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.ratio IS '852493897012841 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.stock IS '852493897022688 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.s IS '852493897017809 a set';
CREATE TABLE public.counted (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1,
    _converge converge.row_state
);
ALTER TABLE ONLY public.counted ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.counted OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted.v IS '852493896971165 a counter';
CREATE TABLE public.counted_out (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1
);
ALTER TABLE public.counted_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted_out.v IS '852493897033382 a counter';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.documents.j IS '852493896977214 a jsonb_merge';
CREATE TABLE public.documents_out (
    id integer NOT NULL,
    j jsonb
);
ALTER TABLE public.documents_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.documents_out.j IS '852493897040580 a jsonb_merge';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.rights.free IS '852493896985653 a balanced';
SECURITY LABEL FOR pg_converge ON COLUMN public.rights.fixed IS '852493896985146 a manual';
CREATE TABLE public.rights_out (
    id integer NOT NULL,
    free converge.bcounter,
    fixed converge.bcounter
);
ALTER TABLE public.rights_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.rights_out.free IS '852493897048012 a balanced';
SECURITY LABEL FOR pg_converge ON COLUMN public.rights_out.fixed IS '852493897047446 a manual';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.n IS '852493896999326 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.hi IS '852493896993737 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.lo IS '852493896994303 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.u IS '852493897007423 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.f IS '852493896991144 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.sib IS '852493897001672 a siblings';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.n IS '852493897058448 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.hi IS '852493897053220 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.lo IS '852493897053509 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.u IS '852493897064365 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.f IS '852493897052590 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.sib IS '852493897060057 a siblings';
CREATE TABLE public.united (
    id integer NOT NULL,
    mail text,
    n converge.counter,
    pn converge.pncounter,
    late converge.pncounter DEFAULT 5
);
ALTER TABLE public.united OWNER TO application;
SECURITY LABEL FOR pg_converge ON TABLE public.united IS 'history 01067075626c696306756e697465640000000000000001000102696402696404696e7434000000000000000000000001000002046d61696c046d61696c047465787439af80c20000000000000001000003016e016e15636f6e76657267652e636f756e7465723d696e7438253f33be000000000000000100000402706e02706e12636f6e76657267652e706e636f756e746572b7fee3550000000000000001000005046c617465046c61746512636f6e76657267652e706e636f756e7465721addc4a40000000000000002124501020101610000d29ebdc0d6d583030a0000';
SECURITY LABEL FOR pg_converge ON COLUMN public.united.n IS '1 ~type counter';
CREATE TABLE public.unowned (
    id integer NOT NULL,
    pn converge.pncounter DEFAULT '100 {~literal 100@46897161335428} '::converge.pncounter
);
ALTER TABLE public.unowned OWNER TO application;
COPY converge.dumped_commands (id, fields) FROM stdin;
\.
COPY converge.dumped_horizons (horizons, filled, adopted) FROM stdin;
\.
COPY converge.gone_tables (schema_name, table_name, gone) FROM stdin;
\.
COPY converge.inbound_roles (peer, role, is_source, role_name) FROM stdin;
\.
COPY converge.restored_blocks (schema_name, sequence_name) FROM stdin;
\.
COPY converge.restored_branches (node_name, owns, number, total, declared_at) FROM stdin;
\.
COPY converge.restored_common (table_name) FROM stdin;
\.
COPY converge.restored_options (schema_name, table_name, key_name, on_delete, granularity) FROM stdin;
\.
COPY converge.restored_removals (node_name, replica_id) FROM stdin;
\.
COPY converge.seen_commands (id) FROM stdin;
a:852493895574921
a:852493895586027
a:852493895610781
a:852493895621905
a:852493895637657
a:852493895641857
a:852493895653446
a:852493895656634
a:852493895664852
a:852493895666752
a:852493895674450
a:852493895680933
a:852493895688350
a:852493895690240
a:852493895706628
a:852493895708888
a:852493895719321
a:852493895722622
a:852493895737721
a:852493895739348
a:852493895765208
a:852493895767004
a:852493895777405
a:852493895779352
a:852493895790763
a:852493895791466
a:852493895801744
a:852493895803472
a:852493895813532
a:852493895815592
a:852493895827106
a:852493895827887
a:852493895837481
a:852493895839936
a:852493895847927
a:852493895849900
a:852493895859658
a:852493895861439
a:852493895870977
a:852493895873231
a:852493895884351
a:852493895885059
a:852493895893308
a:852493895895054
a:852493895901410
a:852493895903236
a:852493895917919
a:852493895920493
a:852493895930979
a:852493895933765
a:852493895944933
a:852493895946886
a:852493895956984
a:852493895958907
a:852493895968983
a:852493895970998
a:852493895981102
a:852493895981656
a:852493895990836
a:852493895993701
a:852493896005640
a:852493896008613
a:852493896021444
a:852493896022102
a:852493896032474
a:852493896034350
a:852493896041541
a:852493896043658
a:852493896054739
a:852493896057857
a:852493896068880
a:852493896070611
a:852493896080511
a:852493896081047
a:852493896089520
a:852493896091328
a:852493899098219
a:852493899120699
\.
COPY converge.seen_until (origin, stamp) FROM stdin;
\.
COPY converge.state_packs (relid, layer, last_hash, first_hash, states, body) FROM stdin;
public.many	0	140	9	132	\\x0184010301050d1001001100000009200000bb92a79febeac1010161050d100100110000002c2000008093a79febeac1010161050d100100110000006b2000008094a79febeac1010161000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f8081828300000000000000000000000000000000000000000000000000000000000000000000000101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010202020202020202020202020202020202020202020202020202020202020202020209bb0abf0bc10cc30dc50ec70fc910cb11cd12cf13d014d215d416d617d818da19db1ade1bdf1ce11de31ee51fe720e921eb22ed23ee24f025f226f427f628f829fa2afc2bfe2c802d812e832f8530873189328a338c348e359036913793389539973a993b9b3c9c3da13ea33fa440a641a842aa43ab44ad45af46b147b348b549b74ac54bc74cc94dcb4ecd4fcf50d151d352d453d654d855da56dc57dd58df59e35ae55be75ce95deb5eed5fef60f161f362f563f764f965fa66fb67fc68fd69fe6aff6b806c816d826e836f8470857186728773887489758a768b778c788d798e7a8f7b907c917d927e937f9480958196829783988499859a869b879c889d899e8a9f8ba08ca1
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
2	public.counted_out	\\x1100000002	\\x220000eceaa59febeac1010161014b146e46120000010161eceaa59febeac1010002e80700	f
3	public.counted_out	\\x1100000003	\\x220000f5eaa59febeac1010161014b146e46120000010161f5eaa59febeac1010002e80700	f
12	public.counted_out	\\x110000000c	\\x22000084eba59febeac1010161014b146e4612000001016184eba59febeac1010002e80700	f
13	public.counted_out	\\x110000000d	\\x2200008beba59febeac1010161014b146e461200000101618beba59febeac1010002e80700	f
0	public.doubles_out	\\x1100000000	\\x220000a1f5a59febeac1010161023a1089b20260c94096d7d20260ca	f
2	public.gone_out	\\x1100000002	\\x200000e4fca59febeac1010161	f
3	public.gone_out	\\x1100000003	\\x200000ecfca59febeac1010161	f
12	public.gone_out	\\x110000000c	\\x20000081fda59febeac1010161	f
13	public.gone_out	\\x110000000d	\\x20000088fda59febeac1010161	f
2	public.names_out	\\x1100000002	\\x200000b080a69febeac1010161	f
2	public.stays_out	\\x1100000002	\\x200000be94a69febeac1010161	f
3	public.stays_out	\\x1100000003	\\x200000c594a69febeac1010161	f
12	public.stays_out	\\x110000000c	\\x200000d294a69febeac1010161	f
13	public.stays_out	\\x110000000d	\\x200000d994a69febeac1010161	f
22	public.stays_out	\\x1100000016	\\x200000e594a69febeac1010161	f
23	public.stays_out	\\x1100000017	\\x200000ed94a69febeac1010161	f
2	public.many	\\x1100000002	\\x2000008b92a79febeac1010161	f
3	public.many	\\x1100000003	\\x2000009092a79febeac1010161	f
4	public.many	\\x1100000004	\\x2000009592a79febeac1010161	f
5	public.many	\\x1100000005	\\x2000009e92a79febeac1010161	f
6	public.many	\\x1100000006	\\x200000a292a79febeac1010161	f
7	public.many	\\x1100000007	\\x200000aa92a79febeac1010161	f
8	public.many	\\x1100000008	\\x200000ae92a79febeac1010161	f
101	public.many	\\x1100000065	\N	t
102	public.many	\\x1100000066	\N	t
103	public.many	\\x1100000067	\N	t
104	public.many	\\x1100000068	\N	t
105	public.many	\\x1100000069	\N	t
106	public.many	\\x110000006a	\N	t
107	public.many	\\x110000006b	\N	t
108	public.many	\\x110000006c	\N	t
1	public.names_out	\\x1100000001	\\x20088eaa9802009480a69febeac1014b146e460161	f
1	public.many	\\x1100000001	\\x2008a2d29402009991a79febeac101253f33be0161	f
11	public.many	\\x110000000b	\N	t
3	public.ranked	\\x1100000003	\\x2010a2bef8010001b79e7cdcaeb59febeac101253f33be9ade28e40161	f
1	public.united	\\x1100000001	\\x2201d88a4e9086570081e58aa0ebeac1010161016201253f33be370000020161adeab1a0ebeac101ac852717ca0100001cc18065c65bac80eaf28ca0ebeac10102900300016289a8b6a0ebeac10100011400	f
1	public.unowned	\\x1100000001	\\x2001d49b5ed8976700c2df82a0ebeac10101610162	f
2	public.unowned	\\x1100000002	\\x2001fa935e9a906700bce382a0ebeac10101610162	f
1	public.amounts_out	\\x1100000001	\\x2211d4959802c090a102000200e8e6a59febeac1013a1089b29f22262d01610162041af55bfb220000020161d2f1b1a0ebeac101ea8a8c01010600016288afb6a0ebeac10100010d003a1089b24560d100010161d0cdcbbed6d583030201d4959802ec8a8c01030162ecfa08020101bf90a10208f0d2be0200442c0e90f2114eba03c090a10222699a96a965cd390d01ebfa0866c590a51b0000010161d2f1b1a0ebeac101ea8a8c01083ff4cccccccccccd009f22262d3500010161d2f1b1a0ebeac101020000020161e8e6a59febeac101000114e8e6a59febeac1010114016288afb6a0ebeac10100010200	f
1	public.counters_out	\\x1100000001	\\x2001a69c9802aa92a10200b6efa59febeac10101610162	f
1	public.documents_out	\\x1100000001	\\x2209ac9e98029099a1020002c4f2a59febeac1014096d7d201610162014096d7d25d60d20001016188e5cbbed6d583030201ac9e9802988f8c01030162e4fa080201018f99a102f212871b04001bf251461390e1dc039099a1022281afbf86b72a36c501e3fa0802f1e7539123ff6238010006f445b65c72ed012b03e4fa08	f
1	public.edits_out	\\x1100000001	\\x222194a59802aaa2a1020000020202adf8a59febeac101128e17952ec430ea3a1089b27a29214e0161016205128e179503010000253f33be220000020161f78ab2a0ebeac101ca928c010102000162c2c9b6a0ebeac101000104002ec430ea75609400010161daf0cbbed6d58303020194a59802cc928c0103016296fd080224980af2010000034801a9a2a10200011dc024ca0800860194a59802000108ef579be4ebd00d464eec266f01860396fd0800020024c5770cb5ac2f55f7d8c34c01040000010803000009010e000101030b00010103003a1089b24560d100010161daf0cbbed6d58303020194a59802cc928c0103016296fd08020101a9a2a10208f0d2be0200442c0e90f2114eba03aaa2a10222699a96a965cd390d0195fd087a29214e76201300010161daf0cbbed6d58303020194a59802cc928c0103016296fd0802842da488010000034801a9a2a10200015a3e63130300060194a59802000103060396fd080002000600000202018100ffffffff03010195fd080100a2000101000100a200ffffffff030100010000010101030001010100	f
4	public.gone_out	\\x1100000004	\\x200900e0a1a1020002f3fca59febeac1014b146e4601610162	f
1	public.nested_out	\\x1100000001	\\x200188ad9802d8a5a10200e683a69febeac10101610162	f
1	public.pooled_out	\\x1100000001	\\x2209deac9802cea6a1020002b086a69febeac101586c81f80161016201586c81f83801020161df9cb2a0ebeac1010f253f33be11000000014b146e4605610162d7d9b6a0ebeac10110253f33be11000000004b146e4609623100	f
1	public.registers_out	\\x1100000001	\\x2011d6af9802c8a7a102000002c289a69febeac1016cd6886a7ea5136101610162	f
1	public.rights_out	\\x1100000001	\\x3001ee8507e4a4a10200e58da69febeac101016101620201f7c20302	f
1	public.sets_out	\\x1100000001	\\x200180a6980296a4a10200de91a69febeac10101610162	f
1	public.strategies_out	\\x1100000001	\\x2229e4a9980286a8a102000202020202cf97a69febeac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be220000020161c1acb2a0ebeac101f2948c01011e000162d2ebb6a0ebeac101000103005446f90c1f01020161c1acb2a0ebeac101030961310162d2ebb6a0ebeac101030962310059b9b1875901020161c1acb2a0ebeac101207d000000010000000000000019000000020000000100000001780000000261310162d2ebb6a0ebeac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161c1acb2a0ebeac101040d7861610162d2ebb6a0ebeac1010309786200ac714a762301020161c1acb2a0ebeac1010511fffffff20162d2ebb6a0ebeac1010511fffffff300daa7a5642301020161c1acb2a0ebeac1010511000000130162d2ebb6a0ebeac10105110000001100	f
11	public.counted_out	\\x110000000b	\\x2b000099f8b1a0ebeac101016101000101920201019c8d8c010101920200014b146e461f000001016199f8b1a0ebeac1019c8d8c0102e01287f6b1a0ebeac10102e807	f
11	public.gone_out	\\x110000000b	\\x250000e191b2a0ebeac10101610100010191020101e7948c0101019102	f
11	public.names_out	\\x110000000b	\\x200000cc96b2a0ebeac1010161	f
11	public.stays_out	\\x110000000b	\\x210000c1a9b2a0ebeac101016101000101e1010101f5948c010101e101	f
1	public.doubles_out	\\x1100000001	\\x221185f808fc040102029cc3b6a0ebeac1013a1089b24096d7d201610162023a1089b26360d100010162b886edc0d6d583030203016185f8089a020182fd08c0020203b18109d788858f01b6fc08d788858f04001dfa4245983f252503b5fc08001dfa4245983f252501b6fc080032901e0822e0f8010385f80800442c0e90f2114eba0182fd084096d7d26160d200010162b886edc0d6d583030203016185f8089a020182fd08c0020203b181093e4fc2ad01b6fc083e4fc2ad0400575a0b1c44d8843f01fc0400e6c632b61e964e1f0381fd0800eaf06c6480b2cd1103af0400eaf06c6480b2cd1101b6fc08	f
31	public.stays_out	\\x110000001f	\\x2001bffd080001b1e8b6a0ebeac10101610162	f
1001	public.many	\\x11000003e9	\\x200000c9fcb5a0ebeac1010162	f
1	public.counted_out	\\x1100000001	\\x2b01ac969802a694a10200ceeaa59febeac101016101620201968b8c010201000101968b8c0100010001968b8c011eb7fee35519010200016100b3e9a59febeac10102e7d2cbbed6d583030200014b146e46200000020161ceeaa59febeac1010002e807000162e1b4b6a0ebeac10100011200	f
1	public.stays_out	\\x1100000001	\\x2109b0a6980282a5a1020002ac94a69febeac1014b146e4601610162020198938c01020100010198938c0100	f
\.
COPY converge.unsent_writes (clock) FROM stdin;
\.
COPY public.amounts (id, void, ratio, stock, s, _converge) FROM stdin;
1	\N	1.3	0	{2,3,b1}	\\x221180a597028cc7a002000200ed9ca59febeac1013a1089b29f22262d01610162041af55bfb220000020161adefb0a0ebeac101c0d28b010106000162b3c0b5a0ebeac10100010d003a1089b24560d100010161dab9cabed6d58303020180a59702c2d28b010301628ca2090201018bc7a00208f0d2be0200442c0e90f2114eba038cc7a00222699a96a965cd390d018ba20966c590a51b0000010161adefb0a0ebeac101c0d28b01083ff4cccccccccccd009f22262d3500010161adefb0a0ebeac101020000020161ed9ca59febeac101000114ed9ca59febeac10101140162b3c0b5a0ebeac10100010200
\.
COPY public.amounts_out (id, void, ratio, stock, s) FROM stdin;
1	\N	1.3	0	{2,3,b1}
\.
COPY public.counted (id, v, pn, _converge) FROM stdin;
2	500	1 {a 1@852493897127276}	\\x220000eeaaa59febeac1010161014b146e46120000010161eeaaa59febeac1010002e80700
3	500	1 {a 1@852493897127289}	\\x220000faaaa59febeac1010161014b146e46120000010161faaaa59febeac1010002e80700
12	500	1 {a 1@852493897127306}	\\x2200008baba59febeac1010161014b146e461200000101618baba59febeac1010002e80700
13	500	1 {a 1@852493897127314}	\\x22000093aba59febeac1010161014b146e4612000001016193aba59febeac1010002e80700
11	700	1 {a reset 1@852493897127297 1@852493897127297! 1@852493899415939}	\\x2b00009283b1a0ebeac101016101000101b405010190d88b010101b40500014b146e461f00000101619283b1a0ebeac10190d88b0102e012defdb0a0ebeac10102e807
1	509	2 {a 1@852493897127119, b 1@852493899491526}	\\x2b01a4a59702a0d0a00200d5a9a59febeac101016101620201d2d28b010201000101d2d28b0100010001d2d28b011eb7fee35519010200016100cfa9a59febeac101029fd3cabed6d583030200014b146e46200000020161d5a9a59febeac1010002e807000162e5d1b5a0ebeac10100011200
\.
COPY public.counted_out (id, v, pn) FROM stdin;
2	500	1 {a 1@852493897135375}
3	500	1 {a 1@852493897135381}
12	500	1 {a 1@852493897135391}
13	500	1 {a 1@852493897135396}
11	700	1 {a reset 1@852493897135386 1@852493897135386! 1@852493899430843}
1	509	2 {a 1@852493897135283, b 1@852493899504138}
\.
COPY public.counters (id, gc, pn, bc, hi, lo, _converge) FROM stdin;
1	4 {a 1@852493897128558 1@852493899417750, b 2@852493899493121}	13 {a 10@852493897128560 5@852493899417755, b -2@852493899493126}	13 >= 0 {a +10@852493897128524 +1@852493899417759 -2@852493899417765, b +4@852493899493131}	19	-14	\\x2001acb99702e4d2a00200f7b4a59febeac10101610162
\.
COPY public.counters_out (id, gc, pn, bc, hi, lo) FROM stdin;
1	4 {a 1@852493897135922 1@852493899431547, b 2@852493899504640}	13 {a 10@852493897135924 5@852493899431551, b -2@852493899504644}	13 >= 0 {a +10@852493897135896 +1@852493899431555 -2@852493899431562, b +4@852493899504648}	19	-14
\.
COPY public.documents (id, j, _converge) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}	\\x2209b8c09702d2d4a0020002c7b8a59febeac1014096d7d201610162014096d7d25d60d2000101618ef1cabed6d583030201b8c097029ee08b010301629a9409020101d1d4a002f212871b04001bf251461390e1dc03d2d4a0022281afbf86b72a36c50199940902f1e7539123ff6238010006f445b65c72ed012b039a9409
\.
COPY public.documents_out (id, j) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}
\.
COPY public.doubles (id, s, j, _converge) FROM stdin;
0	{}	{}	\\x220000cfbba59febeac1010161023a1089b20260c94096d7d20260ca
1	{a1,b1,x}	{"a": 1, "b": 1, "x": 1}	\\x2211af8709de07010202fde6b5a0ebeac1013a1089b24096d7d201610162023a1089b26360d100010162facdebc0d6d5830302030161af8709b406018e8f09f1030203f19b09d788858f01949409d788858f04001dfa4245983f252503939409001dfa4245983f2525019494090032901e0822e0f80103af870900442c0e90f2114eba018e8f094096d7d26160d200010162facdebc0d6d5830302030161af8709b406018e8f09f1030203f19b093e4fc2ad019494093e4fc2ad0400575a0b1c44d8843f01de0700e6c632b61e964e1f038d8f0900eaf06c6480b2cd1103e30c00eaf06c6480b2cd1101949409
\.
COPY public.doubles_out (id, s, j) FROM stdin;
0	{}	{}
1	{a1,b1,x}	{"a": 1, "b": 1, "x": 1}
\.
COPY public.edits (id, x, l, s, n, flag, _converge) FROM stdin;
1	b1\none\ntwo\na1\n	{b1,2,3,a1}	{2,3,b1}	3	t	\\x2221ecd89702fae1a00200000202029fbfa59febeac101128e17952ec430ea3a1089b27a29214e0161016205128e179503010000253f33be220000020161d5abb1a0ebeac101b6ec8b0101020001629cf0b5a0ebeac101000104002ec430ea75609400010161befecabed6d583030201ecd89702b8ec8b010301628e89090224980af2010000034801f9e1a00200011dc024ca08008601ecd89702000108ef579be4ebd00d464eec266f0186038e890900020024c5770cb5ac2f55f7d8c34c01040000010803000009010e000101030b00010103003a1089b24560d100010161befecabed6d583030201ecd89702b8ec8b010301628e8909020101f9e1a00208f0d2be0200442c0e90f2114eba03fae1a00222699a96a965cd390d018d89097a29214e76201300010161befecabed6d583030201ecd89702b8ec8b010301628e890902842da488010000034801f9e1a00200015a3e631303000601ecd8970200010306038e89090002000600000202018100ffffffff0301018d89090100a2000101000100a200ffffffff030100010000010101030001010100
\.
COPY public.edits_out (id, x, l, s, n, flag) FROM stdin;
1	b1\none\ntwo\na1\n	{b1,2,3,a1}	{2,3,b1}	3	t
\.
COPY public.gone (id, v, _converge) FROM stdin;
2	x	\\x200000d9c3a59febeac1010161
3	x	\\x200000dec3a59febeac1010161
12	x	\\x200000e7c3a59febeac1010161
13	x	\\x200000ebc3a59febeac1010161
11	a	\\x250000b4b2b1a0ebeac101016101000101b6010101d0ee8b010101b601
4	b	\\x200900a6e5a0020002e1c3a59febeac1014b146e4601610162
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
2	\\x200000fc82a79febeac1010161
3	\\x2000008683a79febeac1010161
10	\\x20088ced940200dcffa69febeac101253f33be0161
-1	\\x200000ccf8b5a0ebeac1010162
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
2	y	\\x2000009ec7a59febeac1010161
1	u1	\\x2008f4f4970200b1c6a59febeac1014b146e460161
11	n1	\\x200000d3c2b1a0ebeac1010161
\.
COPY public.names_out (id, v) FROM stdin;
2	y
1	u1
11	n1
\.
COPY public.nested (id, m, c, d, _converge) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493897131363 1 at a@852493897131364], "b": pncounter 5 {a 2@852493899424766, b 3@852493899498089} at [a@852493899424766, b@852493899498089]} at [a@852493899424766, b@852493899498089]} seen {a 852493897131365}	{"ink": 1 {b 1@852493899498111} at [b@852493899498111], "pen": 3 {a 1@852493897131371 2@852493899424789} at [a@852493899424789]} seen {a 852493897131371}	document "b1 Hello a1" {a@852493897131381 start "Hello", a@852493899424813 after a@852493897131381:4 " a1", b@852493899498125 before a@852493897131381:0 "b1 "}	\\x2001c2fb9702faf4a00200f6caa59febeac10101610162
\.
COPY public.nested_out (id, m, c, d) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493897138516 1 at a@852493897138517], "b": pncounter 5 {a 2@852493899435183, b 3@852493899508436} at [a@852493899435183, b@852493899508436]} at [a@852493899435183, b@852493899508436]} seen {a 852493897138518}	{"ink": 1 {b 1@852493899508462} at [b@852493899508462], "pen": 3 {a 1@852493897138524 2@852493899435205} at [a@852493899435205]} seen {a 852493897138524}	document "b1 Hello a1" {a@852493897138534 start "Hello", a@852493899435227 after a@852493897138534:4 " a1", b@852493899508478 before a@852493897138534:0 "b1 "}
\.
COPY public.pooled (id, n, v, _converge) FROM stdin;
1	1	b1	\\x2209def99702d2f4a0020002bbcea59febeac101586c81f80161016201586c81f83801020161aacbb1a0ebeac1010f253f33be11000000014b146e4605610162e488b6a0ebeac10110253f33be11000000004b146e4609623100
\.
COPY public.pooled_out (id, n, v) FROM stdin;
1	1	b1
\.
COPY public.ranked (id, v, n) FROM stdin;
3	x	1
\.
COPY public.registers (id, lww, mv, ew, dw, plain, other, _converge) FROM stdin;
1	b@852493899499248 "b1"	[a@852493899426211 "a1", b@852493899499252 "b1"] seen {a 852493897132498}	true [a@852493899426215]	false [a@852493899426217 -, b@852493899499258] seen {a 852493897132501}	b1	a1	\\x2011beff9702e0f4a002000002d6d3a59febeac1016cd6886a7ea5136101610162
\.
COPY public.registers_out (id, lww, mv, ew, dw, plain, other) FROM stdin;
1	b@852493899509363 "b1"	[a@852493899436150 "a1", b@852493899509367 "b1"] seen {a 852493897139278}	true [a@852493899436154]	false [a@852493899436156 -, b@852493899509373] seen {a 852493897139281}	b1	a1
\.
COPY public.rights (id, free, fixed, _converge) FROM stdin;
1	100 >= 0 {a +100@852493897132895 >b 50@852493897197007}	101 >= 0 {a +100@852493897132900, b +1@852493899499639}	\\x3001b4e9078ef4a00200ffd6a59febeac101016101620201daf40302
\.
COPY public.rights_out (id, free, fixed) FROM stdin;
1	100 >= 0 {a +100@852493897139650 >b 50@852493897197640}	101 >= 0 {a +100@852493897139653, b +1@852493899509721}
\.
COPY public.sets (id, gs, tp, o, rw, _converge) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493899500880, 2 a@852493897133446, 3 a@852493897133447} seen {a 852493897133445}	{2 a@852493897133451, 3 a@852493897133452} removed {1 a@852493899427271 - b@852493899500895} seen {a 852493897133450}	\\x2001a0819802d0ffa002008ddba59febeac10101610162
\.
COPY public.sets_out (id, gs, tp, o, rw) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493899510179, 2 a@852493897140316, 3 a@852493897140317} seen {a 852493897140315}	{2 a@852493897140321, 3 a@852493897140322} removed {1 a@852493899436571 - b@852493899510193} seen {a 852493897140320}
\.
COPY public.stays (id, v, _converge) FROM stdin;
2	x	\\x200000d5dea59febeac1010161
3	x	\\x200000dadea59febeac1010161
12	x	\\x200000e0dea59febeac1010161
13	x	\\x200000e3dea59febeac1010161
22	x	\\x200000eadea59febeac1010161
23	x	\\x200000eddea59febeac1010161
11	a	\\x210000d0e1b1a0ebeac101016101000101cf010101f3828c010101cf01
1	b	\\x2109d8839802b080a1020002f7dda59febeac1014b146e46016101620201ec818c010201000101ec818c0100
31	b	\\x2001f7fb080001eb9fb6a0ebeac10101610162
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
1	13	19	-14	{x,a1,b1}	xaa	b1	\\x2229d6879802d883a102000202020202b5e1a59febeac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be220000020161a0e5b1a0ebeac101eb838c01011e000162a1a3b6a0ebeac101000103005446f90c1f01020161a0e5b1a0ebeac101030961310162a1a3b6a0ebeac101030962310059b9b1875901020161a0e5b1a0ebeac101207d000000010000000000000019000000020000000100000001780000000261310162a1a3b6a0ebeac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161a0e5b1a0ebeac101040d7861610162a1a3b6a0ebeac1010309786200ac714a762301020161a0e5b1a0ebeac1010511fffffff20162a1a3b6a0ebeac1010511fffffff300daa7a5642301020161a0e5b1a0ebeac1010511000000130162a1a3b6a0ebeac10105110000001100
\.
COPY public.strategies_out (id, n, hi, lo, u, f, sib) FROM stdin;
1	13	19	-14	{x,a1,b1}	xaa	b1
\.
COPY public.united (id, mail, n, pn, late) FROM stdin;
1	x	311	311 {a 100@852493898788809 1@852493899429044, b 10@852493899502492, ~united.1cc18065c65bac80 sum 200@852493898824042}	16 {a 5@115578225009773 1@852493899429051, b 10@852493899502498}
\.
COPY public.unowned (id, pn) FROM stdin;
1	111 {a 100@852493898657218 1@852493899429505, b 10@852493899502967}
2	211 {a 1@852493899429522, b 10@852493899502987, ~local.f9ee15b81fcf 200@852493898588273}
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
