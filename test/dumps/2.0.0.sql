-- pg_dump of a node of pg_converge 2.0.0, by tools/dump_release.sh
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.n IS '852841516845839 a row_function:public.merge_pooled';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled.v IS '852841516845839 a row_function:public.merge_pooled';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.n IS '852841516919520 a row_function:public.merge_pooled_out';
SECURITY LABEL FOR pg_converge ON COLUMN public.pooled_out.v IS '852841516919520 a row_function:public.merge_pooled_out';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.void IS '852841516822940 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.ratio IS '852841516797230 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.stock IS '852841516815387 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts.s IS '852841516807466 a set';
CREATE TABLE public.amounts_out (
    id integer NOT NULL,
    void integer,
    ratio double precision,
    stock integer,
    s text[],
    CONSTRAINT amounts_out_stock_check CHECK ((stock >= 0))
);
ALTER TABLE public.amounts_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.void IS '852841516897303 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.ratio IS '852841516876586 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.stock IS '852841516890285 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.amounts_out.s IS '852841516883449 a set';
CREATE TABLE public.counted (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1,
    _converge converge.row_state
);
ALTER TABLE ONLY public.counted ALTER COLUMN _converge SET STATISTICS 0;
ALTER TABLE public.counted OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted.v IS '852841516830371 a counter';
CREATE TABLE public.counted_out (
    id integer NOT NULL,
    v integer,
    pn converge.pncounter DEFAULT 1
);
ALTER TABLE public.counted_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.counted_out.v IS '852841516904791 a counter';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.documents.j IS '852841516837843 a jsonb_merge';
CREATE TABLE public.documents_out (
    id integer NOT NULL,
    j jsonb
);
ALTER TABLE public.documents_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.documents_out.j IS '852841516912124 a jsonb_merge';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.rights.free IS '852841516847334 a balanced';
SECURITY LABEL FOR pg_converge ON COLUMN public.rights.fixed IS '852841516846776 a manual';
CREATE TABLE public.rights_out (
    id integer NOT NULL,
    free converge.bcounter,
    fixed converge.bcounter
);
ALTER TABLE public.rights_out OWNER TO application;
SECURITY LABEL FOR pg_converge ON COLUMN public.rights_out.free IS '852841516920902 a balanced';
SECURITY LABEL FOR pg_converge ON COLUMN public.rights_out.fixed IS '852841516920370 a manual';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.n IS '852841516862430 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.hi IS '852841516855050 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.lo IS '852841516855667 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.u IS '852841516869757 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.f IS '852841516854248 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies.sib IS '852841516863133 a siblings';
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
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.n IS '852841516935554 a counter';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.hi IS '852841516928372 a max';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.lo IS '852841516928968 a min';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.u IS '852841516942675 a union';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.f IS '852841516927677 a function:public.longer';
SECURITY LABEL FOR pg_converge ON COLUMN public.strategies_out.sib IS '852841516936201 a siblings';
CREATE TABLE public.united (
    id integer NOT NULL,
    mail text,
    n converge.counter,
    pn converge.pncounter,
    late converge.pncounter DEFAULT 5
);
ALTER TABLE public.united OWNER TO application;
SECURITY LABEL FOR pg_converge ON TABLE public.united IS 'history 01067075626c696306756e697465640000000000000001000102696402696404696e7434000000000000000000000001000002046d61696c046d61696c047465787439af80c20000000000000001000003016e016e15636f6e76657267652e636f756e7465723d696e7438253f33be000000000000000100000402706e02706e12636f6e76657267652e706e636f756e746572b7fee3550000000000000001000005046c617465046c61746512636f6e76657267652e706e636f756e7465721addc4a400000000000000021245010201016100009cc0b7bcf4e983030a0000';
SECURITY LABEL FOR pg_converge ON COLUMN public.united.n IS '1 ~type counter';
CREATE TABLE public.unowned (
    id integer NOT NULL,
    pn converge.pncounter DEFAULT '100 {~literal 100@46897161335428} '::converge.pncounter
);
ALTER TABLE public.unowned OWNER TO application;
COPY converge.dumped_commands (id, fields) FROM stdin;
\.
COPY converge.dumped_horizons (horizons, filled, adopted, stable, dumped_at) FROM stdin;
\.
COPY converge.dumped_losses (relid, kind, id, at, written_at, stamp_here, was_here, was_raised, key, column_name, lost, kept, texts, lost_by, strategy, birth, defined_at, belongs_to) FROM stdin;
public.amounts	overwritten	2	2027-01-09 20:25:19.213452+00	2027-01-09 20:25:19.156317+00	0	f	f	{"id": 1}	void	11	null	\N	b	\N	-3291624893833536769	852841519206298	\N
public.amounts	out_of_range	3	2027-01-09 20:25:19.214548+00	2027-01-09 20:25:19.156317+00	0	f	f	{"id": 1}	stock	-4	0	\N	b	\N	-3291624893833536769	852841519213880	\N
public.counted	revived	4	2027-01-09 20:25:19.216138+00	2027-01-09 20:25:19.054362+00	0	f	f	{"id": 1}	\N	\N	{"v": 509, "id": 1, "pn": "1 {b 1@852841519158348}"}	\N	a	\N	-3291624893833535021	852841519213880	\N
public.gone	deleted	5	2027-01-09 20:25:19.227833+00	2027-01-09 20:25:19.163164+00	0	f	f	{"id": 1}	\N	{"v": "b", "id": 1}	\N	{id,1,v,b}	b	\N	-3291624893833527632	852841519213880	\N
public.registers	overwritten	6	2027-01-09 20:25:19.239387+00	2027-01-09 20:25:19.100512+00	852841519100512	t	f	{"id": 1}	plain	"a1"	"b1"	\N	a	\N	-3291624893833523989	852841519234750	\N
public.stays	revived	7	2027-01-09 20:25:19.241477+00	2027-01-09 20:25:19.102829+00	0	f	f	{"id": 1}	\N	\N	{"v": "b", "id": 1}	\N	a	\N	-3291624893833521653	852841519234750	\N
public.stays	replaced	8	2027-01-09 20:25:19.241684+00	2027-01-09 20:25:19.103142+00	0	t	f	{"id": 31}	\N	{"v": "a", "id": 31}	{"v": "b", "id": 31}	{id,31,v,a}	a	\N	8667232770893832597	852841519234750	\N
public.amounts_out	overwritten	9	2027-01-09 20:25:19.246618+00	2027-01-09 20:25:19.172445+00	0	f	f	{"id": 1}	void	11	null	\N	b	\N	-3291624893833519591	852841519244038	\N
public.amounts_out	out_of_range	10	2027-01-09 20:25:19.246793+00	2027-01-09 20:25:19.172445+00	0	f	f	{"id": 1}	stock	-4	0	\N	b	\N	-3291624893833519591	852841519244038	\N
public.counted_out	revived	11	2027-01-09 20:25:19.247599+00	2027-01-09 20:25:19.106988+00	0	f	f	{"id": 1}	\N	\N	{"v": 509, "id": 1, "pn": "1 {b 1@852841519173031}"}	\N	a	\N	-3291624893833518648	852841519244038	\N
public.gone_out	deleted	12	2027-01-09 20:25:19.256606+00	2027-01-09 20:25:19.176401+00	0	f	f	{"id": 1}	\N	{"v": "b", "id": 1}	\N	{id,1,v,b}	b	\N	-3291624893833514568	852841519251026	\N
public.registers_out	overwritten	13	2027-01-09 20:25:19.259757+00	2027-01-09 20:25:19.114383+00	852841519114383	t	f	{"id": 1}	plain	"a1"	"b1"	\N	a	\N	-3291624893833511198	852841519251026	\N
public.stays_out	revived	14	2027-01-09 20:25:19.26148+00	2027-01-09 20:25:19.115511+00	0	f	f	{"id": 1}	\N	\N	{"v": "b", "id": 1}	\N	a	\N	-3291624893833509221	852841519251026	\N
public.stays_out	replaced	15	2027-01-09 20:25:19.261675+00	2027-01-09 20:25:19.115915+00	0	t	f	{"id": 31}	\N	{"v": "a", "id": 31}	{"v": "b", "id": 31}	{id,31,v,a}	a	\N	8667232770893843352	852841519251026	\N
public.names	quarantined	1	2027-01-09 20:25:19.229668+00	2027-01-09 20:25:19.164795+00	0	f	f	{"id": 21}	\N	{"v": "n1", "id": 21}	\N	{id,21,v,n1}	b	\N	8667232770893827350	852841519385263	\N
public.names_out	quarantined	2	2027-01-09 20:25:19.257231+00	2027-01-09 20:25:19.176901+00	0	f	f	{"id": 21}	\N	{"v": "n1", "id": 21}	\N	{id,21,v,n1}	b	\N	8667232770893839456	852841519385263	\N
\.
COPY converge.dumped_tombstones (relid, key, state) FROM stdin;
\.
COPY converge.gone_tables (schema_name, table_name, gone) FROM stdin;
\.
COPY converge.inbound_roles (peer, role, is_source, role_name) FROM stdin;
\.
COPY converge.move_notes (noted_at, deleted_at, leaving, is_lost, is_renamed, tag) FROM stdin;
\.
COPY converge.restored_blocks (schema_name, sequence_name) FROM stdin;
\.
COPY converge.restored_branches (node_name, owns, number, total, declared_at) FROM stdin;
\.
COPY converge.restored_common (table_name) FROM stdin;
\.
COPY converge.restored_guards (table_name, index_name) FROM stdin;
\.
COPY converge.restored_options (schema_name, table_name, key_name, on_delete, granularity) FROM stdin;
public	gone_out	gone_out_pkey	1	0
public	pooled_out	pooled_out_pkey	0	1
public	stays_out	stays_out_pkey	2	0
public	pooled	pooled_pkey	0	1
public	stays	stays_pkey	2	0
public	gone	gone_pkey	1	0
public	keyless	keyless__converge_birth_idx	0	0
\.
COPY converge.restored_removals (node_name, replica_id) FROM stdin;
\.
COPY converge.restored_rules (schema_name, owner_name, set_at, arguments) FROM stdin;
\.
COPY converge.seen_commands (id) FROM stdin;
a:852841515389629
a:852841515396420
a:852841515423739
a:852841515431973
a:852841515453421
a:852841515456908
a:852841515468802
a:852841515472862
a:852841515487262
a:852841515490288
a:852841515503145
a:852841515506251
a:852841515519040
a:852841515522350
a:852841515535465
a:852841515538507
a:852841515551424
a:852841515554938
a:852841515566775
a:852841515569759
a:852841515582249
a:852841515585187
a:852841515597373
a:852841515601300
a:852841515613417
a:852841515614507
a:852841515624460
a:852841515627673
a:852841515639838
a:852841515642928
a:852841515654430
a:852841515655325
a:852841515664732
a:852841515666468
a:852841515676891
a:852841515680267
a:852841515692551
a:852841515695447
a:852841515707836
a:852841515711588
a:852841515726387
a:852841515727283
a:852841515739602
a:852841515742572
a:852841515756290
a:852841515759169
a:852841515770953
a:852841515773748
a:852841515785365
a:852841515788427
a:852841515800810
a:852841515803539
a:852841515815007
a:852841515817141
a:852841515828077
a:852841515830591
a:852841515843091
a:852841515843794
a:852841515856021
a:852841515859101
a:852841515875411
a:852841515878370
a:852841515889863
a:852841515890608
a:852841515899607
a:852841515901334
a:852841515908017
a:852841515911258
a:852841515924157
a:852841515927492
a:852841515939351
a:852841515942432
a:852841515955572
a:852841515956537
a:852841515966576
a:852841515968819
a:852841518778006
a:852841518794090
\.
COPY converge.seen_until (origin, stamp) FROM stdin;
\.
COPY converge.state_packs (relid, layer, last_hash, first_hash, states, body) FROM stdin;
public.many	0	140	9	132	\\x0184010101050d100300110000000920000093a5b19dfaf4c1010161000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182830993a50a9ba50ba1a50ca6a50daba50eb1a50fb6a510bca511c2a512c7a513cca514d1a515d6a516dca517e1a518e6a519eba51af1a51bf6a51cfba51d81a61e86a61f8ba62090a62196a6229ba623a3a624a9a625aea626b3a627b9a628bea629c3a62ad0a62bd5a62cdba62de0a62ee6a62feba630f0a631f5a632fba63381a73486a7358ba73691a73796a7389ca739a1a73aa7a73baca73cb1a73dbda73ec3a73fc8a740cda741d3a742f1a743f9a744fea74584a84689a8478fa84894a8499aa84ab3a84bb9a84cbfa84dc5a84ecba84fd1a850d6a851dca852e1a853e7a854eda855f3a856f8a857fea85883a95988a95a8ea95b93a95c99a95d9ea95ea4a95fa9a960afa961b4a962b9a963bfa964c4a965c5a966c6a967c7a968c8a969c9a96acaa96bcba96ccca96dcda96ecea96fcfa970d0a971d1a972d2a973d3a974d4a975d5a976d6a977d7a978d8a979d9a97adaa97bdba97cdca97ddda97edea97fdfa980e0a981e1a982e2a983e3a984e4a985e5a986e6a987e7a988e8a989e9a98aeaa98beba98ceca9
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
2	public.counted_out	\\x1100000002	\\x220000a0e7af9dfaf4c1010161014b146e46170000010161a0e7af9dfaf4c1010007e807000300e80700	f
3	public.counted_out	\\x1100000003	\\x220000b3e7af9dfaf4c1010161014b146e46170000010161b3e7af9dfaf4c1010007e807000300e80700	f
12	public.counted_out	\\x110000000c	\\x220000d1e7af9dfaf4c1010161014b146e46170000010161d1e7af9dfaf4c1010007e807000300e80700	f
13	public.counted_out	\\x110000000d	\\x220000e9e7af9dfaf4c1010161014b146e46170000010161e9e7af9dfaf4c1010007e807000300e80700	f
0	public.doubles_out	\\x1100000000	\\x220000cbf8af9dfaf4c1010161023a1089b20260c94096d7d20260ca	f
2	public.gone_out	\\x1100000002	\\x2000008a87b09dfaf4c1010161	f
3	public.gone_out	\\x1100000003	\\x2000009787b09dfaf4c1010161	f
12	public.gone_out	\\x110000000c	\\x200000b787b09dfaf4c1010161	f
13	public.gone_out	\\x110000000d	\\x200000c187b09dfaf4c1010161	f
2	public.names_out	\\x1100000002	\\x2000009a90b09dfaf4c1010161	f
2	public.stays_out	\\x1100000002	\\x200000dcb0b09dfaf4c1010161	f
3	public.stays_out	\\x1100000003	\\x200000e8b0b09dfaf4c1010161	f
12	public.stays_out	\\x110000000c	\\x200000fcb0b09dfaf4c1010161	f
13	public.stays_out	\\x110000000d	\\x20000086b1b09dfaf4c1010161	f
22	public.stays_out	\\x1100000016	\\x20000099b1b09dfaf4c1010161	f
23	public.stays_out	\\x1100000017	\\x200000a4b1b09dfaf4c1010161	f
2	public.many	\\x1100000002	\\x200000a1a4b19dfaf4c1010161	f
3	public.many	\\x1100000003	\\x200000b7a4b19dfaf4c1010161	f
4	public.many	\\x1100000004	\\x200000cba4b19dfaf4c1010161	f
5	public.many	\\x1100000005	\\x200000d6a4b19dfaf4c1010161	f
6	public.many	\\x1100000006	\\x200000e7a4b19dfaf4c1010161	f
7	public.many	\\x1100000007	\\x200000f1a4b19dfaf4c1010161	f
8	public.many	\\x1100000008	\\x20000081a5b19dfaf4c1010161	f
101	public.many	\\x1100000065	\N	t
102	public.many	\\x1100000066	\N	t
103	public.many	\\x1100000067	\N	t
104	public.many	\\x1100000068	\N	t
105	public.many	\\x1100000069	\N	t
106	public.many	\\x110000006a	\N	t
107	public.many	\\x110000006b	\N	t
108	public.many	\\x110000006c	\N	t
11	public.counted_out	\\x110000000b	\\x2b0000bf9aaf9efaf4c101016101000101e9020101fdb27f0101e90200014b146e46280000010161bf9aaf9efaf4c101fdb27f07e012000301f80ad697af9efaf4c10107e807000300e807	f
1	public.many	\\x1100000001	\\x200894affa0100faa2b19dfaf4c101253f33be0161	f
11	public.many	\\x110000000b	\N	t
3	public.ranked	\\x1100000003	\\x2010d4f8e20100018cbb71fa9fbd9dfaf4c101253f33be9ade28e40161	f
11	public.gone_out	\\x110000000b	\\x250000bcbcaf9efaf4c1010161010001018805010190b57f01018805	f
1	public.names_out	\\x1100000001	\\x2008eee2fe0100f48fb09dfaf4c1014b146e460161	f
11	public.names_out	\\x110000000b	\\x200000bac3af9efaf4c1010161	f
11	public.stays_out	\\x110000000b	\\x210000f3dcaf9efaf4c101016101000101dc02010181ac7f0101dc02	f
1	public.united	\\x1100000001	\\x2201a8a540c8b3480088f48e9efaf4c1010161016201253f33be3a0000020161dc86af9efaf4c101d492201aca01000300c8011cc180b6b61c9e4ab4d6909efaf4c101029003000162ec8db39efaf4c10100011400	f
1	public.unowned	\\x1100000001	\\x200196a0488cae50009efb8a9efaf4c10101610162	f
2	public.unowned	\\x1100000002	\\x2001a4964896a45000af808b9efaf4c10101610162	f
1	public.amounts_out	\\x1100000001	\\x2211c4e6fe01beee8602000200bedfaf9dfaf4c1013a1089b29f22262d01610162041af55bfb250000020161e092af9efaf4c101a2b37f050600020014000162dd96b39efaf4c10100010d003a1089b24460d100010161fcbedfbaf4e983030201c4e6fe01a4b37f030162fa8708020101bdee860208f0d2be0200442c0e90f2114eba03beee860222699a96a965cd390d01f9870866c590a5250000010161e092af9efaf4c101a2b37f133ff4cccccccccccd0009003fb999999999999a009f22262d3d00010161e092af9efaf4c101020000020161bedfaf9dfaf4c10100051400020014bedfaf9dfaf4c1010514000200140162dd96b39efaf4c10100010200	f
1	public.counters_out	\\x1100000001	\\x2001fae2fe01a8e6860200d3edaf9dfaf4c10101610162	f
1	public.documents_out	\\x1100000001	\\x22098ce3fe01dae38602000288f3af9dfaf4c1014096d7d201610162014096d7d25c60d20001016190e6dfbaf4e9830302018ce3fe01c8b17f030162ce8008020101d9e38602f212871b04001bf251461390e1dc03dae386022281afbf86b72a36c501cd800802f1e7539123ff6238010006f445b65c72ed012b03ce8008	f
1	public.doubles_out	\\x1100000001	\\x2211ebfb07ce0501020280a9b39efaf4c1013a1089b24096d7d201610162023a1089b26360d10001016280d2e6bcf4e9830302030161ebfb07bc0201ba8108e9020203ad8608d788858f01e08008d788858f04001dfa4245983f252503df8008001dfa4245983f252501e080080032901e0822e0f80103ebfb0700442c0e90f2114eba01ba81084096d7d26160d20001016280d2e6bcf4e9830302030161ebfb07bc0201ba8108e9020203ad86083e4fc2ad01e080083e4fc2ad0400575a0b1c44d8843f01ce0500e6c632b61e964e1f03b9810800eaf06c6480b2cd1103f30400eaf06c6480b2cd1101e08008	f
1	public.edits_out	\\x1100000001	\\x222198e8fe0188e5860200000202029afeaf9dfaf4c101128e17952ec430ea3a1089b27a29214e0161016205128e179503010000253f33be210000020161a6b2af9efaf4c1018cb47f0102000162deb0b39efaf4c101000104002ec430ea74609400010161b4fcdfbaf4e98303020198e8fe018eb47f030162f0fc070224980af201000003480187e5860200011dc024ca0800860198e8fe01000108ef579be4ebd00d464eec266f018603f0fc0700020024c5770cb5ac2f55f7d8c34c01040000010803000009010e000101030b00010103003a1089b24460d100010161b4fcdfbaf4e98303020198e8fe018eb47f030162f0fc0702010187e5860208f0d2be0200442c0e90f2114eba0388e5860222699a96a965cd390d01effc077a29214e75201300010161b4fcdfbaf4e98303020198e8fe018eb47f030162f0fc0702842da48801000003480187e5860200015a3e63130300060198e8fe010001030603f0fc070002000600000202018100ffffffff030101effc070100a2000101000100a200ffffffff030100010000010101030001010100	f
4	public.gone_out	\\x1100000004	\\x2009008edd86020002a287b09dfaf4c1014b146e4601610162	f
1	public.nested_out	\\x1100000001	\\x200182e4fe01d8d3860200ad96b09dfaf4c10101610162	f
1	public.pooled_out	\\x1100000001	\\x2209b2e1fe019ad186020002c69bb09dfaf4c101586c81f80161016201586c81f838010201619fccaf9efaf4c1010f253f33be11000000014b146e460561016293c4b39efaf4c10110253f33be11000000004b146e4609623100	f
1	public.registers_out	\\x1100000001	\\x201190e0fe01a6d0860200000287a1b09dfaf4c1016cd6886a7ea5136101610162	f
1	public.rights_out	\\x1100000001	\\x30018ea906a0cd860200dda6b09dfaf4c101016101620201c7940302	f
1	public.sets_out	\\x1100000001	\\x2001bad3fe01fccb8602008bacb09dfaf4c10101610162	f
31	public.stays_out	\\x110000001f	\\x2001e3f5070001fdd7b39efaf4c10101610162	f
1	public.strategies_out	\\x1100000001	\\x2229c4d7fe0188cb8602000202020202e0b6b09dfaf4c1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be250000020161c2e2af9efaf4c101e2ab7f051e00020014000162a4dcb39efaf4c101000103005446f90c1f01020161c2e2af9efaf4c101030961310162a4dcb39efaf4c101030962310059b9b1875901020161c2e2af9efaf4c101207d000000010000000000000019000000020000000100000001780000000261310162a4dcb39efaf4c101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161c2e2af9efaf4c101040d7861610162a4dcb39efaf4c1010309786200ac714a762301020161c2e2af9efaf4c1010511fffffff20162a4dcb39efaf4c1010511fffffff300daa7a5642301020161c2e2af9efaf4c1010511000000130162a4dcb39efaf4c10105110000001100	f
1001	public.many	\\x11000003e9	\\x200000b6d6b29efaf4c1010162	f
1	public.counted_out	\\x1100000001	\\x2b01fee0fe019aea860200ede6af9dfaf4c101016101620201bfb07f0201000101bfb07f00010001bfb07f1eb7fee3551901020001610090e4af9dfaf4c10102a1c8dfbaf4e983030200014b146e46250000020161ede6af9dfaf4c1010007e807000300e807000162fa9bb39efaf4c10100011200	f
1	public.stays_out	\\x1100000001	\\x2109eed2fe01d2ca86020002c0b0b09dfaf4c1014b146e46016101620201b7a97f0201000101b7a97f00	f
\.
COPY converge.unsent_writes (clock) FROM stdin;
\.
COPY public.amounts (id, void, ratio, stock, s, _converge) FROM stdin;
1	\N	1.3	0	{2,3,b1}	\\x2211f493fa01f2fe8602000200a4d9ae9dfaf4c1013a1089b29f22262d01610162041af55bfb2500000201619ee3ab9efaf4c101fa897d050600020014000162dd98b29efaf4c10100010d003a1089b24460d100010161c8b2ddbaf4e983030201f493fa01fc897d030162feea0c020101f1fe860208f0d2be0200442c0e90f2114eba03f2fe860222699a96a965cd390d01fdea0c66c590a52500000101619ee3ab9efaf4c101fa897d133ff4cccccccccccd0009003fb999999999999a009f22262d3d000101619ee3ab9efaf4c101020000020161a4d9ae9dfaf4c10100051400020014a4d9ae9dfaf4c1010514000200140162dd98b29efaf4c10100010200
\.
COPY public.amounts_out (id, void, ratio, stock, s) FROM stdin;
1	\N	1.3	0	{2,3,b1}
\.
COPY public.counted (id, v, pn, _converge) FROM stdin;
2	500	1 {a 1@852841517003903}	\\x22000085e9ae9dfaf4c1010161014b146e4617000001016185e9ae9dfaf4c1010007e807000300e80700
3	500	1 {a 1@852841517003933}	\\x2200009fe9ae9dfaf4c1010161014b146e461700000101619fe9ae9dfaf4c1010007e807000300e80700
12	500	1 {a 1@852841517003967}	\\x220000c1e9ae9dfaf4c1010161014b146e46170000010161c1e9ae9dfaf4c1010007e807000300e80700
13	500	1 {a 1@852841517003981}	\\x220000cfe9ae9dfaf4c1010161014b146e46170000010161cfe9ae9dfaf4c1010007e807000300e80700
11	700	1 {a reset 1@852841517003951 1@852841517003951! 1@852841519055065}	\\x2b0000ea81ac9efaf4c1010161010001018a040101b9987d01018a0400014b146e46280000010161ea81ac9efaf4c101b9987d07e012000301f80ae0fdab9efaf4c10107e807000300e807
1	509	2 {a 1@852841517003635, b 1@852841519158348}	\\x2b01c4aafa01d483870200f8e6ae9dfaf4c101016101620201a2957d0201000101a2957d00010001a2957d1eb7fee35519010200016100f3e6ae9dfaf4c10102e7cdddbaf4e983030200014b146e46250000020161f8e6ae9dfaf4c1010007e807000300e807000162e2a8b29efaf4c10100011200
\.
COPY public.counted_out (id, v, pn) FROM stdin;
2	500	1 {a 1@852841517019890}
3	500	1 {a 1@852841517019905}
12	500	1 {a 1@852841517019922}
13	500	1 {a 1@852841517019930}
11	700	1 {a reset 1@852841517019914 1@852841517019914! 1@852841519107267}
1	509	2 {a 1@852841517019664, b 1@852841519173031}
\.
COPY public.counters (id, gc, pn, bc, hi, lo, _converge) FROM stdin;
1	4 {a 1@852841517006886 1@852841519057094, b 2@852841519159846}	13 {a 10@852841517006890 5@852841519057099, b -2@852841519159851}	13 >= 0 {a +10@852841517006833 +1@852841519057104 -2@852841519057110, b +4@852841519159855}	19	-14	\\x200186a3fa01b0e8860200b180af9dfaf4c10101610162
\.
COPY public.counters_out (id, gc, pn, bc, hi, lo) FROM stdin;
1	4 {a 1@852841517020571 1@852841519107906, b 2@852841519173618}	13 {a 10@852841517020575 5@852841519107911, b -2@852841519173623}	13 >= 0 {a +10@852841517020526 +1@852841519107915 -2@852841519107921, b +4@852841519173627}	19	-14
\.
COPY public.documents (id, j, _converge) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}	\\x2209eca4fa01cad7860200029f8daf9dfaf4c1014096d7d201610162014096d7d25c60d200010161be9adebaf4e983030201eca4fa01b8927d030162deb20c020101c9d78602f212871b04001bf251461390e1dc03cad786022281afbf86b72a36c501ddb20c02f1e7539123ff6238010006f445b65c72ed012b03deb20c
\.
COPY public.documents_out (id, j) FROM stdin;
1	{"o": {"n": 1, "b1": {}}, "k2": 0, "k3": 0}
\.
COPY public.doubles (id, s, j, _converge) FROM stdin;
0	{}	{}	\\x220000a393af9dfaf4c1010161023a1089b20260c94096d7d20260ca
1	{a1,b1,x}	{"a": 1, "b": 1, "x": 1}	\\x2211b5a80bbc08010202d3bdb29efaf4c1013a1089b24096d7d201610162023a1089b26360d100010162a6fbe4bcf4e9830302030161b5a80bc64401f2b00ba0040203f9b90cd788858f01beb10cd788858f04001dfa4245983f252503bdb10c001dfa4245983f252501beb10c0032901e0822e0f80103b5a80b00442c0e90f2114eba01f2b00b4096d7d26260d200010162a6fbe4bcf4e9830302030161b5a80bc64401f2b00ba0040203f9b90c3e4fc2ad01beb10c3e4fc2ad0400575a0b1c44d8843f01bc0800e6c632b61e964e1f03f1b00b00eaf06c6480b2cd110387890100eaf06c6480b2cd1101beb10c
\.
COPY public.doubles_out (id, s, j) FROM stdin;
0	{}	{}
1	{a1,b1,x}	{"a": 1, "b": 1, "x": 1}
\.
COPY public.edits (id, x, l, s, n, flag, _converge) FROM stdin;
1	b1\none\ntwo\na1\n	{b1,2,3,a1}	{2,3,b1}	3	t	\\x2221a6aefb0186dd86020000020202929aaf9dfaf4c101128e17952ec430ea3a1089b27a29214e0161016205128e179503010000253f33be210000020161a5f1ac9efaf4c10193d77d0102000162d5c8b29efaf4c101000104002ec430ea74609400010161a4b4debaf4e983030201a6aefb0195d77d030162e0ae0b0224980af201000003480185dd860200011dc024ca08008601a6aefb01000108ef579be4ebd00d464eec266f018603e0ae0b00020024c5770cb5ac2f55f7d8c34c01040000010803000009010e000101030b00010103003a1089b24460d100010161a4b4debaf4e983030201a6aefb0195d77d030162e0ae0b02010185dd860208f0d2be0200442c0e90f2114eba0386dd860222699a96a965cd390d01dfae0b7a29214e75201300010161a4b4debaf4e983030201a6aefb0195d77d030162e0ae0b02842da48801000003480185dd860200015a3e631303000601a6aefb010001030603e0ae0b0002000600000202018100ffffffff030101dfae0b0100a2000101000100a200ffffffff030100010000010101030001010100
\.
COPY public.edits_out (id, x, l, s, n, flag) FROM stdin;
1	b1\none\ntwo\na1\n	{b1,2,3,a1}	{2,3,b1}	3	t
\.
COPY public.gone (id, v, _converge) FROM stdin;
2	x	\\x2000009ca2af9dfaf4c1010161
3	x	\\x200000a5a2af9dfaf4c1010161
12	x	\\x200000b3a2af9dfaf4c1010161
13	x	\\x200000b8a2af9dfaf4c1010161
11	a	\\x250000a2afae9efaf4c1010161010001019d050101f38c7f01019d05
4	b	\\x200900fed886020002aba2af9dfaf4c1014b146e4601610162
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
2	\\x200000f996b19dfaf4c1010161
3	\\x2000009297b19dfaf4c1010161
10	\\x2008eec6fa0100e291b19dfaf4c101253f33be0161
-1	\\x200000acd1b29efaf4c1010162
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
2	y	\\x200000d3a9af9dfaf4c1010161
1	u1	\\x2008a4c5fe0100bca7af9dfaf4c1014b146e460161
11	n1	\\x200000bcccae9efaf4c1010161
\.
COPY public.names_out (id, v) FROM stdin;
2	y
1	u1
11	n1
\.
COPY public.nested (id, m, c, d, _converge) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852841517012917 1 at a@852841517012919], "b": pncounter 5 {a 2@852841519098353, b 3@852841519165636} at [a@852841519098353, b@852841519165636]} at [a@852841519098353, b@852841519165636]} seen {a 852841517012922}	{"ink": 1 {b 1@852841519165656} at [b@852841519165656], "pen": 3 {a 1@852841517012928 2@852841519098374} at [a@852841519098374]} seen {a 852841517012928}	document "b1 Hello a1" {a@852841517012939 start "Hello", a@852841519098395 after a@852841517012939:4 " a1", b@852841519165670 before a@852841517012939:0 "b1 "}	\\x2001fcc9fe01c4e5860200cdafaf9dfaf4c10101610162
\.
COPY public.nested_out (id, m, c, d) FROM stdin;
1	{"n": ormap {"a": lwwreg [a@852841517025824 1 at a@852841517025826], "b": pncounter 5 {a 2@852841519113127, b 3@852841519177600} at [a@852841519113127, b@852841519177600]} at [a@852841519113127, b@852841519177600]} seen {a 852841517025829}	{"ink": 1 {b 1@852841519177617} at [b@852841519177617], "pen": 3 {a 1@852841517025836 2@852841519113147} at [a@852841519113147]} seen {a 852841517025836}	document "b1 Hello a1" {a@852841517025846 start "Hello", a@852841519113176 after a@852841517025846:4 " a1", b@852841519177629 before a@852841517025846:0 "b1 "}
\.
COPY public.pooled (id, n, v, _converge) FROM stdin;
1	1	b1	\\x22098ac8fe0184e586020002abb4af9dfaf4c101586c81f80161016201586c81f83801020161b0d8ae9efaf4c1010f253f33be11000000014b146e4605610162ede6b29efaf4c10110253f33be11000000004b146e4609623100
\.
COPY public.pooled_out (id, n, v) FROM stdin;
1	1	b1
\.
COPY public.ranked (id, v, n) FROM stdin;
3	x	1
\.
COPY public.registers (id, lww, mv, ew, dw, plain, other, _converge) FROM stdin;
1	b@852841519167187 "b1"	[a@852841519100489 "a1", b@852841519167191 "b1"] seen {a 852841517014666}	true [a@852841519100494]	false [a@852841519100497 -, b@852841519167198] seen {a 852841517014670}	b1	a1	\\x2011a0cffe01b6e1860200000290bdaf9dfaf4c1016cd6886a7ea5136101610162
\.
COPY public.registers_out (id, lww, mv, ew, dw, plain, other) FROM stdin;
1	b@852841519178831 "b1"	[a@852841519114313 "a1", b@852841519178836 "b1"] seen {a 852841517027238}	true [a@852841519114318]	false [a@852841519114320 -, b@852841519178843] seen {a 852841517027242}	b1	a1
\.
COPY public.rights (id, free, fixed, _converge) FROM stdin;
1	100 >= 0 {a +100@852841517015360 >b 50@852841517079123}	101 >= 0 {a +100@852841517015364, b +1@852841519167749}	\\x3001e4e307cede860200ecc2af9dfaf4c101016101620201f2f10302
\.
COPY public.rights_out (id, free, fixed) FROM stdin;
1	100 >= 0 {a +100@852841517027893 >b 50@852841517079944}	101 >= 0 {a +100@852841517027898, b +1@852841519179362}
\.
COPY public.sets (id, gs, tp, o, rw, _converge) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852841519169184, 2 a@852841517016311, 3 a@852841517016312} seen {a 852841517016310}	{2 a@852841517016319, 3 a@852841517016320} removed {1 a@852841519102246 - b@852841519169200} seen {a 852841517016318}	\\x2001fed0fe0198e786020081caaf9dfaf4c10101610162
\.
COPY public.sets_out (id, gs, tp, o, rw) FROM stdin;
1	{a1, b1, x}	{2, 3, b1} removed {1}	{1 b@852841519179951, 2 a@852841517028607, 3 a@852841517028608} seen {a 852841517028606}	{2 a@852841517028614, 3 a@852841517028615} removed {1 a@852841519114907 - b@852841519179965} seen {a 852841517028613}
\.
COPY public.stays (id, v, _converge) FROM stdin;
2	x	\\x200000acd1af9dfaf4c1010161
3	x	\\x200000b6d1af9dfaf4c1010161
12	x	\\x200000c0d1af9dfaf4c1010161
13	x	\\x200000c5d1af9dfaf4c1010161
22	x	\\x200000ced1af9dfaf4c1010161
23	x	\\x200000d2d1af9dfaf4c1010161
11	a	\\x21000085f9ae9efaf4c10101610100010180020101c9a77f01018002
1	b	\\x2109facefe01a2e486020002b0cfaf9dfaf4c1014b146e46016101620201bda77f0201000101bda77f00
31	b	\\x2001a795080001fa83b39efaf4c10101610162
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
1	13	19	-14	{x,a1,b1}	xaa	b1	\\x2229b2cffe01bce38602000202020202a0d6af9dfaf4c1015446f90c59b9b18767188e74ac714a76daa7a5640161016206253f33be250000020161f9fdae9efaf4c101d9a77f051e00020014000162fe87b39efaf4c101000103005446f90c1f01020161f9fdae9efaf4c101030961310162fe87b39efaf4c101030962310059b9b1875901020161f9fdae9efaf4c101207d000000010000000000000019000000020000000100000001780000000261310162fe87b39efaf4c101207d000000010000000000000019000000020000000100000001780000000262310067188e742001020161f9fdae9efaf4c101040d7861610162fe87b39efaf4c1010309786200ac714a762301020161f9fdae9efaf4c1010511fffffff20162fe87b39efaf4c1010511fffffff300daa7a5642301020161f9fdae9efaf4c1010511000000130162fe87b39efaf4c10105110000001100
\.
COPY public.strategies_out (id, n, hi, lo, u, f, sib) FROM stdin;
1	13	19	-14	{x,a1,b1}	xaa	b1
\.
COPY public.united (id, mail, n, pn, late) FROM stdin;
1	x	311	311 {a 100@852841518577468 1@852841519104695, b 10@852841519171184, ~united.1cc180b6b61c9e4a sum 200@852841518607156}	16 {a 5@33085471163806 1@852841519104723, b 10@852841519171190}
\.
COPY public.unowned (id, pn) FROM stdin;
1	111 {a 100@852841518513243 1@852841519105360, b 10@852841519171805}
2	211 {a 1@852841519105390, b 10@852841519171828, ~local.b040c0da5372 200@852841518460600}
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
