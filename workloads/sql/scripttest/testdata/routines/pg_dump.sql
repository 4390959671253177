\restrict ANjRZBt1NmQ89cZdXDBnwa5c0d5JcwI4nVIoBawesauE6okB23WwoT47eRi3isy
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
DROP EVENT TRIGGER IF EXISTS ev;
ALTER TABLE IF EXISTS ONLY public.orders DROP CONSTRAINT IF EXISTS orders_account_fkey;
DROP TRIGGER IF EXISTS off ON public.orders;
DROP TRIGGER IF EXISTS noted ON public.account;
DROP TRIGGER IF EXISTS iv ON public.v;
DROP TRIGGER IF EXISTS gone ON public.orders;
DROP TRIGGER IF EXISTS "Wiped" ON public."Audit";
DROP INDEX IF EXISTS public.charge_fee_idx;
ALTER TABLE IF EXISTS ONLY public.orders DROP CONSTRAINT IF EXISTS orders_pkey;
ALTER TABLE IF EXISTS ONLY public.charge DROP CONSTRAINT IF EXISTS charge_pkey;
ALTER TABLE IF EXISTS ONLY public.account DROP CONSTRAINT IF EXISTS account_pkey;
ALTER TABLE IF EXISTS ONLY public."Audit" DROP CONSTRAINT IF EXISTS "Audit_pkey";
ALTER TABLE IF EXISTS public."Audit" ALTER COLUMN id DROP DEFAULT;
DROP VIEW IF EXISTS public.v;
DROP TABLE IF EXISTS public.orders;
DROP TABLE IF EXISTS public.charge;
DROP TABLE IF EXISTS public.account;
DROP SEQUENCE IF EXISTS public."Audit_id_seq";
DROP TABLE IF EXISTS public."Audit";
DROP AGGREGATE IF EXISTS public.total(integer);
DROP PROCEDURE IF EXISTS public.tidy(IN a integer);
DROP FUNCTION IF EXISTS public.log_change();
DROP FUNCTION IF EXISTS public.fee(n text);
DROP FUNCTION IF EXISTS public.fee(n integer);
DROP FUNCTION IF EXISTS public.ddl();
CREATE FUNCTION public.ddl() RETURNS event_trigger
    LANGUAGE plpgsql
    AS $$ begin end $$;
ALTER FUNCTION public.ddl() OWNER TO postgres;
CREATE FUNCTION public.fee(n integer) RETURNS integer
    LANGUAGE sql IMMUTABLE
    BEGIN ATOMIC
 SELECT
         CASE
             WHEN (n > 0) THEN 1
             ELSE 0
         END AS "case";
END;
ALTER FUNCTION public.fee(n integer) OWNER TO postgres;
COMMENT ON FUNCTION public.fee(n integer) IS 'x';
CREATE FUNCTION public.fee(n text) RETURNS integer
    LANGUAGE sql IMMUTABLE
    RETURN 1;
ALTER FUNCTION public.fee(n text) OWNER TO postgres;
CREATE FUNCTION public.log_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ begin insert into "Audit" (what) values ('x; y'); return null; end $$;
ALTER FUNCTION public.log_change() OWNER TO postgres;
CREATE PROCEDURE public.tidy(IN a integer)
    LANGUAGE sql
    AS $$ delete from "Audit" $$;
ALTER PROCEDURE public.tidy(IN a integer) OWNER TO postgres;
CREATE AGGREGATE public.total(integer) (
    SFUNC = int4pl,
    STYPE = integer
);
ALTER AGGREGATE public.total(integer) OWNER TO postgres;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public."Audit" (
    id integer NOT NULL,
    what text
);
ALTER TABLE public."Audit" OWNER TO postgres;
CREATE SEQUENCE public."Audit_id_seq"
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER TABLE public."Audit_id_seq" OWNER TO postgres;
ALTER SEQUENCE public."Audit_id_seq" OWNED BY public."Audit".id;
CREATE TABLE public.account (
    id integer NOT NULL,
    balance integer,
    note text
);
ALTER TABLE public.account OWNER TO postgres;
CREATE TABLE public.charge (
    id integer NOT NULL,
    n integer DEFAULT public.fee(1),
    CONSTRAINT charge_n_check CHECK ((public.fee(n) >= 0))
);
ALTER TABLE public.charge OWNER TO postgres;
CREATE TABLE public.orders (
    id integer NOT NULL,
    account integer,
    state text
);
ALTER TABLE public.orders OWNER TO postgres;
CREATE VIEW public.v AS
 SELECT account.id,
    account.balance,
    account.note
   FROM public.account;
ALTER TABLE public.v OWNER TO postgres;
ALTER TABLE ONLY public."Audit" ALTER COLUMN id SET DEFAULT nextval('public."Audit_id_seq"'::regclass);
COPY public."Audit" (id, what) FROM stdin;
\.
COPY public.account (id, balance, note) FROM stdin;
1	10	a
2	20	b
\.
COPY public.charge (id, n) FROM stdin;
1	1
\.
COPY public.orders (id, account, state) FROM stdin;
1	1	new
\.
SELECT pg_catalog.setval('public."Audit_id_seq"', 1, false);
ALTER TABLE ONLY public."Audit"
    ADD CONSTRAINT "Audit_pkey" PRIMARY KEY (id);
ALTER TABLE ONLY public.account
    ADD CONSTRAINT account_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.charge
    ADD CONSTRAINT charge_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.orders
    ADD CONSTRAINT orders_pkey PRIMARY KEY (id);
CREATE UNIQUE INDEX charge_fee_idx ON public.charge USING btree (public.fee(id));
CREATE TRIGGER "Wiped" BEFORE INSERT OR TRUNCATE ON public."Audit" FOR EACH STATEMENT EXECUTE FUNCTION public.log_change();
CREATE CONSTRAINT TRIGGER gone AFTER DELETE ON public.orders DEFERRABLE INITIALLY IMMEDIATE FOR EACH ROW EXECUTE FUNCTION public.log_change();
CREATE TRIGGER iv INSTEAD OF INSERT ON public.v FOR EACH ROW EXECUTE FUNCTION public.log_change();
CREATE TRIGGER noted AFTER UPDATE OF note ON public.account FOR EACH ROW WHEN ((old.note IS DISTINCT FROM new.note)) EXECUTE FUNCTION public.log_change();
COMMENT ON TRIGGER noted ON public.account IS 'y';
CREATE TRIGGER off AFTER INSERT ON public.orders FOR EACH ROW EXECUTE FUNCTION public.log_change();
ALTER TABLE public.orders DISABLE TRIGGER off;
ALTER TABLE ONLY public.orders
    ADD CONSTRAINT orders_account_fkey FOREIGN KEY (account) REFERENCES public.account(id) ON DELETE CASCADE;
GRANT ALL ON FUNCTION public.fee(n integer) TO r1;
REVOKE ALL ON PROCEDURE public.tidy(IN a integer) FROM PUBLIC;
CREATE EVENT TRIGGER ev ON ddl_command_start
   EXECUTE FUNCTION public.ddl();
ALTER EVENT TRIGGER ev OWNER TO postgres;
\unrestrict ANjRZBt1NmQ89cZdXDBnwa5c0d5JcwI4nVIoBawesauE6okB23WwoT47eRi3isy
