/**
 * Writes the SQL that saves a PostgreSQL database in the schema `splitbrain`, and restores it. A trigger marks each
 * table that is written, so a reset takes no longer in a database with many tables.
 */

export interface Table {
  /** Its quoted name, with its schema. */
  readonly name: string
  /** Its quoted columns, apart from the generated ones. */
  readonly columns: string
}

export interface Sequence {
  readonly name: string
  readonly value: string
  readonly isCalled: boolean
}

const OWN_SCHEMAS = `(SELECT oid FROM pg_namespace WHERE nspname !~ '^pg_|^(information_schema|splitbrain)$')`
const NOT_OF_EXTENSION = `NOT EXISTS (SELECT FROM pg_depend WHERE objid = c.oid AND deptype = 'e')`
const QUALIFIED_NAME = `format('%s.%I', relnamespace::regnamespace, relname)`

export const LIST_TABLES = `
  SELECT ${QUALIFIED_NAME} AS name,
    (SELECT coalesce(string_agg(quote_ident(attname), ', ' ORDER BY attnum), '') FROM pg_attribute
     WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = '') AS columns
  FROM pg_class c WHERE relkind = 'r' AND relnamespace IN ${OWN_SCHEMAS} AND ${NOT_OF_EXTENSION} ORDER BY 1`

export const LIST_RELATIONS = `
  SELECT ${QUALIFIED_NAME} AS name, relkind AS kind, relispopulated AS "isPopulated"
  FROM pg_class c WHERE relnamespace IN ${OWN_SCHEMAS} AND ${NOT_OF_EXTENSION} ORDER BY 1`

export const LIST_WRITERS = `
  SELECT proname AS name FROM pg_proc c
  WHERE provolatile = 'v' AND pronamespace IN ${OWN_SCHEMAS} AND ${NOT_OF_EXTENSION}`

export const DROP_SEED = 'DROP SCHEMA IF EXISTS splitbrain CASCADE'

export function quoteText(text: string): string {
  return `'${text.replaceAll("'", "''")}'`
}

/** Returns an expression for a hash of the relation's rows, whatever their order. */
export function hashRows(name: string): string {
  return `(SELECT md5(coalesce(string_agg(row_.*::text, ' ' ORDER BY row_.*::text), '')) FROM ONLY ${name} row_)`
}

/**
 * Returns the SQL that copies the tables, and defines `empty()`, `refill()` and `fingerprint()`. Each table's mark is a
 * sequence, because setting one survives a rollback, and takes no lock for which anyone could wait.
 */
export function writeSeed(tables: readonly Table[], sequences: readonly Sequence[]): string {
  const forEach = (write: (table: Table, seed: string, mark: string) => string): string =>
    tables.map((table, i) => write(table, `splitbrain.seed${i}`, `splitbrain.mark${i}`)).join('\n')
  const save = forEach(
    ({ name, columns }, seed, mark) => `
      CREATE TABLE ${seed} AS SELECT ${columns} FROM ONLY ${name};
      CREATE SEQUENCE ${mark};
      SELECT nextval('${mark}');
      CREATE TRIGGER splitbrain_mark AFTER INSERT OR UPDATE OR DELETE ON ${name}
        FOR EACH ROW EXECUTE FUNCTION splitbrain.mark('${mark}');
      CREATE TRIGGER splitbrain_truncate AFTER TRUNCATE ON ${name} EXECUTE FUNCTION splitbrain.mark('${mark}');`,
  )
  const empty = forEach(
    ({ name }, _, mark) => `
      IF pg_sequence_last_value('${mark}') IS NOT NULL THEN
        DELETE FROM ONLY ${name};
        written_ := written_ || ${quoteText(name)}::text;
      END IF;`,
  )
  const refill = forEach(
    ({ name, columns }, seed, mark) => `
      IF pg_sequence_last_value('${mark}') IS NOT NULL THEN
        INSERT INTO ${name} ${columns && `(${columns})`} OVERRIDING SYSTEM VALUE SELECT * FROM ${seed};
        PERFORM setval('${mark}', 1, false);
      END IF;`,
  )
  const rewind = sequences.map(
    ({ name, value, isCalled }) => `PERFORM setval(${quoteText(name)}, ${value}, ${isCalled});`,
  )
  const hash = forEach(
    ({ name }, seed, mark) => `
      IF pg_sequence_last_value('${mark}') IS NOT NULL THEN
        hash_ := ${hashRows(name)};
        IF hash_ <> obj_description('${seed}'::regclass) THEN changes_ := changes_ || '${mark}' || hash_; END IF;
      END IF;`,
  )
  const remember = forEach(
    ({ name }, seed) => `EXECUTE format('COMMENT ON TABLE ${seed} IS %L', ${hashRows(name)});`,
  )
  return `
    CREATE SCHEMA splitbrain;
    CREATE FUNCTION splitbrain.mark() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $seed$
      BEGIN PERFORM setval(TG_ARGV[0], 1); RETURN NULL; END $seed$;
    ${save}
    DO $seed$ BEGIN ${remember} END $seed$;
    CREATE FUNCTION splitbrain.empty() RETURNS text[] LANGUAGE plpgsql AS $seed$
      DECLARE written_ text[] := '{}'; BEGIN ${empty} RETURN written_; END $seed$;
    CREATE FUNCTION splitbrain.refill() RETURNS void LANGUAGE plpgsql AS $seed$
      BEGIN ${refill} ${rewind.join('\n')} END $seed$;
    CREATE FUNCTION splitbrain.fingerprint() RETURNS text LANGUAGE plpgsql AS $seed$
      DECLARE hash_ text; changes_ text := ''; BEGIN ${hash} RETURN changes_; END $seed$`
}
