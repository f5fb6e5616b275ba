-- pg_dump of a node of pg_converge 0.8.0, by tools/dump_release.sh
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.n IS '852493855037010 a row_function:public.merge_pooled';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.v IS '852493855037010 a row_function:public.merge_pooled';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.n IS '852493855211504 a row_function:public.merge_pooled_out';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.v IS '852493855211504 a row_function:public.merge_pooled_out';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.void IS '852493854994789 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.ratio IS '852493854953662 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.stock IS '852493854981291 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.s IS '852493854965732 a set';
CREATE TABLE public.amounts_out (
    id integer NOT NULL,
    void integer,
    ratio double precision,
    stock integer,
    s text[],
    CONSTRAINT amounts_out_stock_check CHECK ((stock >= 0))
);
ALTER TABLE public.amounts_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.void IS '852493855155681 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.ratio IS '852493855113242 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.stock IS '852493855141360 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.s IS '852493855132758 a set';
CREATE TABLE public.counted (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1,
    _converge converge.row_state
);
ALTER TABLE ONLY public.counted ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.counted OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted.v IS '852493855007633 a counter';
CREATE TABLE public.counted_out (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1
);
ALTER TABLE public.counted_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted_out.v IS '852493855176337 a counter';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.documents.j IS '852493855020443 a jsonb_merge';
CREATE TABLE public.documents_out (
    id integer NOT NULL,
    j jsonb
);
ALTER TABLE public.documents_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.documents_out.j IS '852493855187527 a jsonb_merge';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.rights.free IS '852493855044332 a balanced';
SECURITY LABEL FOR pg_converge ON COLUMN public.rights.fixed IS '852493855040334 a manual';
CREATE TABLE public.rights_out (
    id integer NOT NULL,
    free converge.bcounter,
    fixed converge.bcounter
);
ALTER TABLE public.rights_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.rights_out.free IS '852493855226898 a balanced';
SECURITY LABEL FOR pg_converge ON COLUMN public.rights_out.fixed IS '852493855223955 a manual';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.n IS '852493855078283 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.hi IS '852493855064326 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.lo IS '852493855066675 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.u IS '852493855098727 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.f IS '852493855058390 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.sib IS '852493855087115 a siblings';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.n IS '852493855260504 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.hi IS '852493855246624 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.lo IS '852493855249701 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.u IS '852493855274589 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.f IS '852493855244950 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.sib IS '852493855262073 a siblings';
CREATE TABLE public.united (
    id integer NOT NULL,
    mail text,
    n converge.counter,
    pn converge.pncounter,
    late converge.pncounter DEFAULT 5
);
ALTER TABLE public.united OWNER TO application;
SECURITY LABEL FOR pg_converge ON TABLE public.united IS 'history 01067075626c696306756e697465640000000000000001000102696402696404696e7434000000000000000000000001000002046d61696c046d61696c047465787439af80c20000000000000001000003016e016e15636f6e76657267652e636f756e7465723d696e7438253f33be000000000000000100000402706e02706e12636f6e76657267652e706e636f756e746572b7fee3550000000000000001000005046c617465046c61746512636f6e76657267652e706e636f756e7465721addc4a4000000000000000212450102010161000086f1d098d6d583030a0000';
SECURITY LABEL FOR pg_converge ON COLUMN public.united.n IS '1 ~type counter';
CREATE TABLE public.unowned (
    id integer NOT NULL,
    pn converge.pncounter DEFAULT '100 {~literal 100@46897161335428} '::converge.pncounter
);
ALTER TABLE public.unowned OWNER TO application;
COPY converge.gone_tables (schema_name, table_name, gone) FROM stdin;
\.
COPY converge.seen_commands (id) FROM stdin;
a:852493853143320
a:852493853147648
a:852493853184165
a:852493853194072
a:852493853212303
a:852493853214210
a:852493853224860
a:852493853227084
a:852493853238656
a:852493853240868
a:852493853251009
a:852493853253428
a:852493853263496
a:852493853265202
a:852493853275141
a:852493853277633
a:852493853285766
a:852493853287540
a:852493853296558
a:852493853297889
a:852493853307055
a:852493853310350
a:852493853318871
a:852493853319480
a:852493853327847
a:852493853330984
a:852493853367369
a:852493853374459
a:852493853403044
a:852493853403817
a:852493853418914
a:852493853424674
a:852493853437002
a:852493853438911
a:852493853453122
a:852493853460949
a:852493853480276
a:852493853482246
a:852493853510480
a:852493853511113
a:852493853534621
a:852493853541564
a:852493853565043
a:852493853567017
a:852493853586593
a:852493853589198
a:852493853612710
a:852493853615041
a:852493853626471
a:852493853633894
a:852493853654046
a:852493853664010
a:852493853678130
a:852493853678787
a:852493853699820
a:852493853701734
a:852493853719341
a:852493853726873
a:852493853749382
a:852493853749948
a:852493853768396
a:852493853769771
a:852493853784265
a:852493853786551
a:852493853806614
a:852493853809341
a:852493853830798
a:852493853833492
a:852493853855104
a:852493853860266
a:852493853890293
a:852493853897181
a:852493857308579
a:852493857345754
\.
COPY converge.seen_until (origin, stamp) FROM stdin;
\.
COPY converge.state_packs (relid, layer, last_hash, first_hash, states, body) FROM stdin;
public.many	0	140	9	132	\\x0184010301050d10010011000000092000008491b78bebeac1010161050d100100110000003d2000008292b78bebeac1010161050d10010011000000852000008093b78bebeac1010161000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f8081828300000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101020202020202020209840a920b950c970d9a0e9c0f9e10a011a212a413a614a815aa16ac17ae18b019b21ab51bb71cb91dbb1ebd1fbf20c221c422c623c824ca25cc26ce27d028d229d42ad72bd92cdb2ddd2edf2fe130e331e532e733e934eb35ec36ee37f038f239f43af63bf83cfa3d823e843f8540874189428b438d448f459046934795489749994aad4baf4cb14db34eb64fb850ba51bc52be53c054c155c356c557c758c959cb5acd5bce5cd05dd25ed45fd660d761da62db63dd64df65e066e167e268e369e46ae56be66ce76de86ee96fea70eb71ec72ed73ee74ef75f076f177f278f379f47af57bf67cf77df87ef97ffa80fb81fc82fd83fe84ff858086818782888389848a858b868c87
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
2	public.counted_out	\\x1100000002	\\x220000d081b48bebeac1010161014b146e46120000010161d081b48bebeac1010002e80700	f
3	public.counted_out	\\x1100000003	\\x220000d881b48bebeac1010161014b146e46120000010161d881b48bebeac1010002e80700	f
12	public.counted_out	\\x110000000c	\\x220000e381b48bebeac1010161014b146e46120000010161e381b48bebeac1010002e80700	f
13	public.counted_out	\\x110000000d	\\x220000e881b48bebeac1010161014b146e46120000010161e881b48bebeac1010002e80700	f
2	public.gone_out	\\x1100000002	\\x200000c89bb48bebeac1010161	f
3	public.gone_out	\\x1100000003	\\x200000ce9bb48bebeac1010161	f
12	public.gone_out	\\x110000000c	\\x200000db9bb48bebeac1010161	f
13	public.gone_out	\\x110000000d	\\x200000e09bb48bebeac1010161	f
2	public.names_out	\\x1100000002	\\x200000ae9eb48bebeac1010161	f
2	public.stays_out	\\x1100000002	\\x200000cd8eb58bebeac1010161	f
3	public.stays_out	\\x1100000003	\\x200000d58eb58bebeac1010161	f
12	public.stays_out	\\x110000000c	\\x200000e08eb58bebeac1010161	f
13	public.stays_out	\\x110000000d	\\x200000e58eb58bebeac1010161	f
22	public.stays_out	\\x1100000016	\\x200000f08eb58bebeac1010161	f
23	public.stays_out	\\x1100000017	\\x200000fa8eb58bebeac1010161	f
2	public.many	\\x1100000002	\\x20000094f0b68bebeac1010161	f
3	public.many	\\x1100000003	\\x200000a2f0b68bebeac1010161	f
4	public.many	\\x1100000004	\\x200000adf0b68bebeac1010161	f
5	public.many	\\x1100000005	\\x200000b3f0b68bebeac1010161	f
6	public.many	\\x1100000006	\\x200000b8f0b68bebeac1010161	f
7	public.many	\\x1100000007	\\x200000bdf0b68bebeac1010161	f
8	public.many	\\x1100000008	\\x200000c2f0b68bebeac1010161	f
101	public.many	\\x1100000065	\N	t
102	public.many	\\x1100000066	\N	t
103	public.many	\\x1100000067	\N	t
104	public.many	\\x1100000068	\N	t
105	public.many	\\x1100000069	\N	t
106	public.many	\\x110000006a	\N	t
107	public.many	\\x110000006b	\N	t
108	public.many	\\x110000006c	\N	t
11	public.gone_out	\\x110000000b	\\x250000e3ddbe8cebeac101016101000101a90101018cc28a010101a901	f
1	public.many	\\x1100000001	\\x2008ae828e0200cdeeb68bebeac101253f33be0161	f
11	public.many	\\x110000000b	\N	t
3	public.ranked	\\x1100000003	\\x20088acce00100f9edcd8bebeac101253f33be0161	f
11	public.counted_out	\\x110000000b	\\x2b0000e1b5be8cebeac101016101000101d701010184b48a010101d70100014b146e461f0000010161e1b5be8cebeac10184b48a0102e0128ab4be8cebeac10102e807	f
1	public.names_out	\\x1100000001	\\x2008ea829502009f9eb48bebeac1014b146e460161	f
11	public.names_out	\\x110000000b	\\x200000d7e0be8cebeac1010161	f
11	public.stays_out	\\x110000000b	\\x21000083ecbe8cebeac10101610100010192010101a8dd890101019201	f
1	public.united	\\x1100000001	\\x22018e8a57a0d3640098e6928cebeac1010161016201253f33be3700000201619fabbe8cebeac10187c52b17ca0100001cc18065c3dddc2892d2958cebeac101029003000162e88fc58cebeac10100011400	f
1	public.unowned	\\x1100000001	\\x2001989366b8dc7300b7a48b8cebeac10101610162	f
2	public.unowned	\\x1100000002	\\x2001809166a4da7300cda58b8cebeac10101610162	f
1	public.amounts_out	\\x1100000001	\\x2209fce89402d6b8a2020000fbfcb38bebeac1019f22262d01610162041af55bfb220000020161b9b1be8cebeac101beb48a010106000162a699c58cebeac10100010d003a1089b2250a0201610162b9b1be8cebeac1010302cc5d0505ede7068d6345610000f6f8548304ede70666c590a51b0000010161b9b1be8cebeac101beb48a01083ff4cccccccccccd009f22262d3500010161b9b1be8cebeac101020000020161fbfcb38bebeac101000114fbfcb38bebeac10101140162a699c58cebeac10100010200	f
1	public.counters_out	\\x1100000001	\\x2001fe9d950296b5a202008885b48bebeac10101610162	f
1	public.documents_out	\\x1100000001	\\x2201a2859502869ba202009194b48bebeac10101610162014096d7d23b0a0201610162e2d6be8cebeac1010602cc5d0505f2ca06808aa20f05f2ca06808aa20f06f2ca06aebee4e30000e27a7cf90000ff55aea505f2ca06	f
1	public.edits_out	\\x1100000001	\\x2219f4849502fa99a20200000202bd97b48bebeac101128e17952ec430ea7a29214e0161016205128e179503010000253f33be220000020161f7d9be8cebeac101bac28a010102000162baa4c58cebeac101000104002ec430ea4d10040161bd97b48bebeac10108ca24c01d020161f7d9be8cebeac1010162baa4c58cebeac10102020161016200bac28a01010197a3dfcd03080003050701c3ca0601026b5dc6d2030000030a003a1089b2250a0201610162f7d9be8cebeac1010302cc5d0505c3ca068d6345610000f6f8548304c3ca067a29214e5410040161bd97b48bebeac1010313633e5a020161f7d9be8cebeac1010162baa4c58cebeac10102020161016200bac28a010101046086240400010001010001020001050201c3ca06010247ea3e1a020000010a00	f
4	public.gone_out	\\x1100000004	\\x200900b2b8a2020002d39bb48bebeac1014b146e4601610162	f
1	public.nested_out	\\x1100000001	\\x2001ccfa94029ab0a20200faa5b48bebeac10101610162	f
1	public.pooled_out	\\x1100000001	\\x2209c6f9940284b0a202000292a8b48bebeac101586c81f80161016201586c81f83801020161f5e4be8cebeac1010f253f33be11000000014b146e460561016294c0c58cebeac10110253f33be11000000004b146e4609623100	f
1	public.registers_out	\\x1100000001	\\x2011b8cd9402e6b9a202000002a6c0b48bebeac1016cd6886a7ea5136101610162	f
1	public.rights_out	\\x1100000001	\\x2001fec202c2b9a20200b5c9b48bebeac10101610162	f
1	public.sets_out	\\x1100000001	\\x200186b79402aab6a20200c0cdb48bebeac10101610162	f
31	public.stays_out	\\x110000001f	\\x2001c3ad0e0001ef82c68cebeac10101610162	f
1	public.strategies_out	\\x1100000001	\\x2229c4a59302ced8a102000202020202a09bb58bebeac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be22000002016182eebe8cebeac101e2d28901011e000162c787c68cebeac101000103005446f90c1f0102016182eebe8cebeac101030961310162c787c68cebeac101030962310059b9b187590102016182eebe8cebeac101207d000000010000000000000019000000020000000100000001780000000261310162c787c68cebeac101207d000000010000000000000019000000020000000100000001780000000262310067188e74200102016182eebe8cebeac101040d7861610162c787c68cebeac1010309786200ac714a76230102016182eebe8cebeac1010511fffffff20162c787c68cebeac1010511fffffff300daa7a564230102016182eebe8cebeac1010511000000130162c787c68cebeac10105110000001100	f
1001	public.many	\\x11000003e9	\\x200000cba1c48cebeac1010162	f
1	public.counted_out	\\x1100000001	\\x2b0186e5940292b7a20200b381b48bebeac101016101620201c3b28a010201000101c3b28a0100010001c3b28a011eb7fee35519010200016100a180b48bebeac10102c380e896d6d583030200014b146e46200000020161b381b48bebeac1010002e807000162fc9cc58cebeac10100011200	f
1	public.stays_out	\\x1100000001	\\x210990bb9302c8baa10200029b8db58bebeac1014b146e46016101620201c8dd89010201000101c8dd890100	f
\.
COPY public.amounts (id, void, ratio, stock, s, _converge) FROM stdin;
1	\N	1.3	0	{2,3,b1}	\\x2209ecce9602acfea2020000eafcb18bebeac1019f22262d01610162041af55bfb220000020161a0a4bd8cebeac101b6a78b01010600016280bcc38cebeac10100010d003a1089b2250a0201610162a0a4bd8cebeac1010302cc5d0505e097068d6345610000f6f8548304e0970666c590a51b0000010161a0a4bd8cebeac101b6a78b01083ff4cccccccccccd009f22262d3500010161a0a4bd8cebeac101020000020161eafcb18bebeac101000114eafcb18bebeac1010114016280bcc38cebeac10100010200
\.
COPY public.amounts_out (id, void, ratio, stock, s) FROM stdin;
1	\N	1.3	0	{2,3,b1}
\.
COPY public.counted (id, v, pn, _converge) FROM stdin;
2	500	1 {a 1@852493855397800}	\\x220000a9afb28bebeac1010161014b146e46120000010161a9afb28bebeac1010002e80700
3	500	1 {a 1@852493855397809}	\\x220000b2afb28bebeac1010161014b146e46120000010161b2afb28bebeac1010002e80700
12	500	1 {a 1@852493855397820}	\\x220000bdafb28bebeac1010161014b146e46120000010161bdafb28bebeac1010002e80700
13	500	1 {a 1@852493855397825}	\\x220000c2afb28bebeac1010161014b146e46120000010161c2afb28bebeac1010002e80700
11	700	1 {a reset 1@852493855397815 1@852493855397815! 1@852493857675468}	\\x2b0000d4b1bd8cebeac101016101000101f50301019c828b010101f50300014b146e461f0000010161d4b1bd8cebeac1019c828b0102e012dfadbd8cebeac10102e807
1	509	2 {a 1@852493855397505, b 1@852493857778790}	\\x2b01e0ff9502ecd7a202008aadb28bebeac101016101620201f0ff8a010201000101f0ff8a0100010001f0ff8a011eb7fee3551901020001610081adb28bebeac1010283dae496d6d583030200014b146e462000000201618aadb28bebeac1010002e80700016280d9c38cebeac10100011200
\.
COPY public.counted_out (id, v, pn) FROM stdin;
2	500	1 {a 1@852493855424630}
3	500	1 {a 1@852493855424635}
12	500	1 {a 1@852493855424642}
13	500	1 {a 1@852493855424645}
11	700	1 {a reset 1@852493855424639 1@852493855424639! 1@852493857692329}
1	509	2 {a 1@852493855424545, b 1@852493857803848}
\.
COPY public.counters (id, gc, pn, bc, hi, lo, _converge) FROM stdin;
1	4 {a 1@852493855398843 1@852493857680636, b 2@852493857779913}	13 {a 10@852493855398844 5@852493857680642, b -2@852493857779916}	13 >= 0 {a +10@852493855398806 +1@852493857680645 -2@852493857680650, b +4@852493857779920}	19	-14	\\x2001cac59602c6d4a20200c3b7b28bebeac10101610162
\.
COPY public.counters_out (id, gc, pn, bc, hi, lo) FROM stdin;
1	4 {a 1@852493855425032 1@852493857696185, b 2@852493857804199}	13 {a 10@852493855425034 5@852493857696189, b -2@852493857804201}	13 >= 0 {a +10@852493855425008 +1@852493857696193 -2@852493857696198, b +4@852493857804205}	19	-14
\.
COPY public.documents (id, j, _converge) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}	\\x2201f2c79602e68da30200d8bbb28bebeac10101610162014096d7d23b0a0201610162d1dfbd8cebeac1010602cc5d0505faa206808aa20f05faa206808aa20f06faa206aebee4e30000e27a7cf90000ff55aea505faa206
\.
COPY public.documents_out (id, j) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}
\.
COPY public.edits (id, x, l, s, n, flag, _converge) FROM stdin;
1	b1\none\ntwo\na1\n	{b1,2,3,a1}	{2,3,b1}	3	t	\\x2219a0c49602e68ea3020000020293c3b28bebeac101128e17952ec430ea7a29214e0161016205128e179503010000253f33be220000020161a3e5bd8cebeac10190a28b010102000162c68ac48cebeac101000104002ec430ea4d1004016193c3b28bebeac10108ca24c01d020161a3e5bd8cebeac1010162c68ac48cebeac1010202016101620090a28b01010197a3dfcd03080003050701a3a50601026b5dc6d2030000030a003a1089b2250a0201610162a3e5bd8cebeac1010302cc5d0505a3a5068d6345610000f6f8548304a3a5067a29214e541004016193c3b28bebeac1010313633e5a020161a3e5bd8cebeac1010162c68ac48cebeac1010202016101620090a28b010101046086240400010001010001020001050201a3a506010247ea3e1a020000010a00
\.
COPY public.edits_out (id, x, l, s, n, flag) FROM stdin;
1	b1\none\ntwo\na1\n	{b1,2,3,a1}	{2,3,b1}	3	t
\.
COPY public.gone (id, v, _converge) FROM stdin;
2	x	\\x2000008cdab28bebeac1010161
3	x	\\x2000008fdab28bebeac1010161
12	x	\\x20000095dab28bebeac1010161
13	x	\\x20000097dab28bebeac1010161
11	a	\\x250000f2e9bd8cebeac10101610100010182010101df8f8b0101018201
4	b	\\x200900cee8a202000292dab28bebeac1014b146e4601610162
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
2	\\x2000008bc4b68bebeac1010161
3	\\x20000097c4b68bebeac1010161
10	\\x200890da8e0200cbbfb68bebeac101253f33be0161
-1	\\x200000879dc48cebeac1010162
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
2	y	\\x200000dae3b28bebeac1010161
1	u1	\\x2008c8a5960200cde1b28bebeac1014b146e460161
11	n1	\\x200000bef5bd8cebeac1010161
\.
COPY public.names_out (id, v) FROM stdin;
2	y
1	u1
11	n1
\.
COPY public.nested (id, m, c, d, _converge) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493855405142 1 at a@852493855405143], "b": pncounter 5 {a 2@852493857684628, b 3@852493857790850} at [a@852493857684628, b@852493857790850]} at [a@852493857684628, b@852493857790850]} seen {a 852493855405144}	{"ink": 1 {b 1@852493857790871} at [b@852493857790871], "pen": 3 {a 1@852493855405149 2@852493857684647} at [a@852493857684647]} seen {a 852493855405149}	document "b1 Hello a1" {a@852493855405158 start "Hello", a@852493857684664 after a@852493855405158:4 " a1", b@852493857790883 before a@852493855405158:0 "b1 "}	\\x2001f2a19602c29da30200e7e8b28bebeac10101610162
\.
COPY public.nested_out (id, m, c, d) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852493855429248 1 at a@852493855429249], "b": pncounter 5 {a 2@852493857698123, b 3@852493857808043} at [a@852493857698123, b@852493857808043]} at [a@852493857698123, b@852493857808043]} seen {a 852493855429250}	{"ink": 1 {b 1@852493857808064} at [b@852493857808064], "pen": 3 {a 1@852493855429255 2@852493857698139} at [a@852493857698139]} seen {a 852493855429255}	document "b1 Hello a1" {a@852493855429263 start "Hello", a@852493857698155 after a@852493855429263:4 " a1", b@852493857808078 before a@852493855429263:0 "b1 "}
\.
COPY public.pooled (id, n, v, _converge) FROM stdin;
1	1	b1	\\x2209969d9602ce98a3020002b2edb28bebeac101586c81f80161016201586c81f83801020161fdfbbd8cebeac1010f253f33be11000000014b146e4605610162d9b9c48cebeac10110253f33be11000000004b146e4609623100
\.
COPY public.pooled_out (id, n, v) FROM stdin;
1	1	b1
\.
COPY public.ranked (id, v, n) FROM stdin;
3	x	1
\.
COPY public.registers (id, lww, mv, ew, dw, plain, other, _converge) FROM stdin;
1	b@852493857791652 "b1"	[a@852493857688658 "a1", b@852493857791656 "b1"] seen {a 852493855410964}	true [a@852493857688665]	false [a@852493857688666 -, b@852493857791660] seen {a 852493855410967}	b1	a1	\\x2011a6859602b6cea2020000029896b38bebeac1016cd6886a7ea5136101610162
\.
COPY public.registers_out (id, lww, mv, ew, dw, plain, other) FROM stdin;
1	b@852493857812068 "b1"	[a@852493857698655 "a1", b@852493857812072 "b1"] seen {a 852493855432431}	true [a@852493857698658]	false [a@852493857698660 -, b@852493857812078] seen {a 852493855432434}	b1	a1
\.
COPY public.rights (id, free, fixed, _converge) FROM stdin;
1	100 >= 0 {a +100@852493855416610 >b 50@852493855443526}	101 >= 0 {a +100@852493855416618, b +1@852493857796367}	\\x2001faa303f6bea20200e6c2b38bebeac10101610162
\.
COPY public.rights_out (id, free, fixed) FROM stdin;
1	100 >= 0 {a +100@852493855433639 >b 50@852493855454463}	101 >= 0 {a +100@852493855433645, b +1@852493857813230}
\.
COPY public.sets (id, gs, tp, o, rw, _converge) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493857798211, 2 a@852493855419008, 3 a@852493855419009} seen {a 852493855419007}	{2 a@852493855419011, 3 a@852493855419012} removed {1 a@852493857689451 - b@852493857798226} seen {a 852493855419010}	\\x2001ec939502bab7a2020085d5b38bebeac10101610162
\.
COPY public.sets_out (id, gs, tp, o, rw) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852493857813541, 2 a@852493855434232, 3 a@852493855434233} seen {a 852493855434231}	{2 a@852493855434235, 3 a@852493855434236} removed {1 a@852493857698911 - b@852493857813553} seen {a 852493855434234}
\.
COPY public.stays (id, v, _converge) FROM stdin;
2	x	\\x2000009de4b38bebeac1010161
3	x	\\x200000a0e4b38bebeac1010161
12	x	\\x200000a4e4b38bebeac1010161
13	x	\\x200000a6e4b38bebeac1010161
22	x	\\x200000a9e4b38bebeac1010161
23	x	\\x200000abe4b38bebeac1010161
11	a	\\x210000d6a2be8cebeac101016101000101aa010101b3be8a010101aa01
1	b	\\x2109fefb9402a4a0a202000297e3b38bebeac1014b146e46016101620201ffbd8a010201000101ffbd8a0100
31	b	\\x2001dda20d0001a5f4c48cebeac10101610162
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
1	13	19	-14	{x,a1,b1}	xaa	b1	\\x2229c4e29402d483a202000202020202bff4b38bebeac1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be220000020161e1a5be8cebeac101a2b18a01011e000162a9f6c48cebeac101000103005446f90c1f01020161e1a5be8cebeac101030961310162a9f6c48cebeac101030962310059b9b1875901020161e1a5be8cebeac101207d000000010000000000000019000000020000000100000001780000000261310162a9f6c48cebeac101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161e1a5be8cebeac101040d7861610162a9f6c48cebeac1010309786200ac714a762301020161e1a5be8cebeac1010511fffffff20162a9f6c48cebeac1010511fffffff300daa7a5642301020161e1a5be8cebeac1010511000000130162a9f6c48cebeac10105110000001100
\.
COPY public.strategies_out (id, n, hi, lo, u, f, sib) FROM stdin;
1	13	19	-14	{x,a1,b1}	xaa	b1
\.
COPY public.united (id, mail, n, pn, late) FROM stdin;
1	x	311	311 {a 100@852493856977293 1@852493857690916, b 10@852493857802110, ~united.1cc18065c3dddc28 sum 200@852493857024274}	16 {a 5@35260891027492 1@852493857690922, b 10@852493857802116}
\.
COPY public.unowned (id, pn) FROM stdin;
1	111 {a 100@852493856854293 1@852493857691340, b 10@852493857802542}
2	211 {a 1@852493857691356, b 10@852493857802553, ~local.408e506ac12e 200@852493856786057}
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
