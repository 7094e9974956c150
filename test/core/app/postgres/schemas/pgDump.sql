--
-- PostgreSQL database dump
--

\restrict RGh8D5FeQ7WfCV6nnDkNXq5EGp0OzO366BjOey5nMQoiYfckoqCbfrEtIBlVUVa

-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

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

--
-- Name: audit; Type: SCHEMA; Schema: -; Owner: app
--

CREATE SCHEMA audit;


ALTER SCHEMA audit OWNER TO app;

--
-- Name: btree_gist; Type: EXTENSION; Schema: -; Owner: -
--

CREATE EXTENSION IF NOT EXISTS btree_gist WITH SCHEMA public;


--
-- Name: EXTENSION btree_gist; Type: COMMENT; Schema: -; Owner: 
--

COMMENT ON EXTENSION btree_gist IS 'support for indexing common datatypes in GiST';


--
-- Name: citext; Type: EXTENSION; Schema: -; Owner: -
--

CREATE EXTENSION IF NOT EXISTS citext WITH SCHEMA public;


--
-- Name: EXTENSION citext; Type: COMMENT; Schema: -; Owner: 
--

COMMENT ON EXTENSION citext IS 'data type for case-insensitive character strings';


--
-- Name: uuid-ossp; Type: EXTENSION; Schema: -; Owner: -
--

CREATE EXTENSION IF NOT EXISTS "uuid-ossp" WITH SCHEMA public;


--
-- Name: EXTENSION "uuid-ossp"; Type: COMMENT; Schema: -; Owner: 
--

COMMENT ON EXTENSION "uuid-ossp" IS 'generate universally unique identifiers (UUIDs)';


--
-- Name: order_status; Type: TYPE; Schema: public; Owner: app
--

CREATE TYPE public.order_status AS ENUM (
    'new',
    'paid'
);


ALTER TYPE public.order_status OWNER TO app;

--
-- Name: positive; Type: DOMAIN; Schema: public; Owner: app
--

CREATE DOMAIN public.positive AS integer NOT NULL
	CONSTRAINT positive_check CHECK ((VALUE > 0));


ALTER DOMAIN public.positive OWNER TO app;

--
-- Name: touch(); Type: FUNCTION; Schema: public; Owner: app
--

CREATE FUNCTION public.touch() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN NEW.updated_at = now(); RETURN NEW; END $$;


ALTER FUNCTION public.touch() OWNER TO app;

SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: seats; Type: TABLE; Schema: audit; Owner: app
--

CREATE TABLE audit.seats (
    id integer NOT NULL,
    note text
);


ALTER TABLE audit.seats OWNER TO app;

--
-- Name: seats_id_seq; Type: SEQUENCE; Schema: audit; Owner: app
--

CREATE SEQUENCE audit.seats_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER TABLE audit.seats_id_seq OWNER TO app;

--
-- Name: seats_id_seq; Type: SEQUENCE OWNED BY; Schema: audit; Owner: app
--

ALTER SEQUENCE audit.seats_id_seq OWNED BY audit.seats.id;


--
-- Name: Order; Type: TABLE; Schema: public; Owner: app
--

CREATE TABLE public."Order" (
    id bigint NOT NULL,
    seat_id integer NOT NULL,
    status public.order_status DEFAULT 'new'::public.order_status NOT NULL,
    kind character varying(10) DEFAULT 'web'::character varying NOT NULL,
    total numeric(8,2) DEFAULT 0 NOT NULL,
    CONSTRAINT "Order_kind_check" CHECK (((kind)::text = ANY ((ARRAY['web'::character varying, 'phone'::character varying])::text[]))),
    CONSTRAINT "Order_total_check" CHECK ((total >= (0)::numeric))
);


ALTER TABLE public."Order" OWNER TO app;

--
-- Name: Order_id_seq; Type: SEQUENCE; Schema: public; Owner: app
--

ALTER TABLE public."Order" ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public."Order_id_seq"
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: bookings; Type: TABLE; Schema: public; Owner: app
--

CREATE TABLE public.bookings (
    room integer,
    during int4range
);


ALTER TABLE public.bookings OWNER TO app;

--
-- Name: customers; Type: TABLE; Schema: public; Owner: app
--

CREATE TABLE public.customers (
    id uuid DEFAULT public.uuid_generate_v4() NOT NULL,
    name text,
    updated_at timestamp with time zone DEFAULT now()
);


ALTER TABLE public.customers OWNER TO app;

--
-- Name: events; Type: TABLE; Schema: public; Owner: app
--

CREATE TABLE public.events (
    id integer NOT NULL
)
PARTITION BY RANGE (id);


ALTER TABLE public.events OWNER TO app;

--
-- Name: early_events; Type: TABLE; Schema: public; Owner: app
--

CREATE TABLE public.early_events (
    id integer NOT NULL
);


ALTER TABLE public.early_events OWNER TO app;

--
-- Name: seats; Type: TABLE; Schema: public; Owner: app
--

CREATE TABLE public.seats (
    id integer NOT NULL,
    owner text,
    rating double precision,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    added date DEFAULT CURRENT_DATE NOT NULL
);


ALTER TABLE public.seats OWNER TO app;

--
-- Name: TABLE seats; Type: COMMENT; Schema: public; Owner: app
--

COMMENT ON TABLE public.seats IS '座位';


--
-- Name: free_seats; Type: VIEW; Schema: public; Owner: app
--

CREATE VIEW public.free_seats AS
 SELECT seats.id
   FROM public.seats
  WHERE (seats.owner IS NULL);


ALTER TABLE public.free_seats OWNER TO app;

--
-- Name: lines; Type: TABLE; Schema: public; Owner: app
--

CREATE TABLE public.lines (
    id integer,
    quantity public.positive
);


ALTER TABLE public.lines OWNER TO app;

--
-- Name: logins; Type: TABLE; Schema: public; Owner: app
--

CREATE TABLE public.logins (
    email public.citext,
    n integer
);


ALTER TABLE public.logins OWNER TO app;

--
-- Name: seats_id_seq; Type: SEQUENCE; Schema: public; Owner: app
--

CREATE SEQUENCE public.seats_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER TABLE public.seats_id_seq OWNER TO app;

--
-- Name: seats_id_seq; Type: SEQUENCE OWNED BY; Schema: public; Owner: app
--

ALTER SEQUENCE public.seats_id_seq OWNED BY public.seats.id;


--
-- Name: secrets; Type: TABLE; Schema: public; Owner: app
--

CREATE TABLE public.secrets (
    id integer
);


ALTER TABLE public.secrets OWNER TO app;

--
-- Name: early_events; Type: TABLE ATTACH; Schema: public; Owner: app
--

ALTER TABLE ONLY public.events ATTACH PARTITION public.early_events FOR VALUES FROM (0) TO (10);


--
-- Name: seats id; Type: DEFAULT; Schema: audit; Owner: app
--

ALTER TABLE ONLY audit.seats ALTER COLUMN id SET DEFAULT nextval('audit.seats_id_seq'::regclass);


--
-- Name: seats id; Type: DEFAULT; Schema: public; Owner: app
--

ALTER TABLE ONLY public.seats ALTER COLUMN id SET DEFAULT nextval('public.seats_id_seq'::regclass);


--
-- Name: seats seats_pkey; Type: CONSTRAINT; Schema: audit; Owner: app
--

ALTER TABLE ONLY audit.seats
    ADD CONSTRAINT seats_pkey PRIMARY KEY (id);


--
-- Name: Order Order_pkey; Type: CONSTRAINT; Schema: public; Owner: app
--

ALTER TABLE ONLY public."Order"
    ADD CONSTRAINT "Order_pkey" PRIMARY KEY (id);


--
-- Name: bookings bookings_room_during_excl; Type: CONSTRAINT; Schema: public; Owner: app
--

ALTER TABLE ONLY public.bookings
    ADD CONSTRAINT bookings_room_during_excl EXCLUDE USING gist (room WITH =, during WITH &&);


--
-- Name: customers customers_pkey; Type: CONSTRAINT; Schema: public; Owner: app
--

ALTER TABLE ONLY public.customers
    ADD CONSTRAINT customers_pkey PRIMARY KEY (id);


--
-- Name: events events_pkey; Type: CONSTRAINT; Schema: public; Owner: app
--

ALTER TABLE ONLY public.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);


--
-- Name: early_events early_events_pkey; Type: CONSTRAINT; Schema: public; Owner: app
--

ALTER TABLE ONLY public.early_events
    ADD CONSTRAINT early_events_pkey PRIMARY KEY (id);


--
-- Name: logins logins_email_key; Type: CONSTRAINT; Schema: public; Owner: app
--

ALTER TABLE ONLY public.logins
    ADD CONSTRAINT logins_email_key UNIQUE (email);


--
-- Name: seats seats_pkey; Type: CONSTRAINT; Schema: public; Owner: app
--

ALTER TABLE ONLY public.seats
    ADD CONSTRAINT seats_pkey PRIMARY KEY (id);


--
-- Name: one_paid_order; Type: INDEX; Schema: public; Owner: app
--

CREATE UNIQUE INDEX one_paid_order ON public."Order" USING btree (seat_id) WHERE (status = 'paid'::public.order_status);


--
-- Name: early_events_pkey; Type: INDEX ATTACH; Schema: public; Owner: app
--

ALTER INDEX public.events_pkey ATTACH PARTITION public.early_events_pkey;


--
-- Name: customers touch_customer; Type: TRIGGER; Schema: public; Owner: app
--

CREATE TRIGGER touch_customer BEFORE UPDATE ON public.customers FOR EACH ROW EXECUTE FUNCTION public.touch();


--
-- Name: Order Order_seat_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: app
--

ALTER TABLE ONLY public."Order"
    ADD CONSTRAINT "Order_seat_id_fkey" FOREIGN KEY (seat_id) REFERENCES public.seats(id) ON DELETE CASCADE;


--
-- Name: secrets own; Type: POLICY; Schema: public; Owner: app
--

CREATE POLICY own ON public.secrets TO reader USING ((id = 1));


--
-- Name: secrets; Type: ROW SECURITY; Schema: public; Owner: app
--

ALTER TABLE public.secrets ENABLE ROW LEVEL SECURITY;

--
-- Name: TABLE seats; Type: ACL; Schema: public; Owner: app
--

GRANT SELECT ON TABLE public.seats TO reader;


--
-- PostgreSQL database dump complete
--

\unrestrict RGh8D5FeQ7WfCV6nnDkNXq5EGp0OzO366BjOey5nMQoiYfckoqCbfrEtIBlVUVa

