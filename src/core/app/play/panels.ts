/** Shows the data of a state as tables, with what has changed since an earlier state and what is uncommitted. */
import { SHARED_SLOT } from '../../base/app/names.ts'
import type { Panel } from '../../base/app/playback.ts'
import { wordDuration } from '../../base/app/wordDuration.ts'
import { data, type LocalizableText, label, sentence } from '../../base/text/localizableText.ts'
import { linesView, type TableCell, toned, type View } from '../../base/views/view.ts'
import type { AppModel } from '../model/appModel.ts'
import type { AppState } from '../model/state.ts'
import type { Tables } from '../postgres/observe.ts'
import type { QueueState } from '../queue/broker.ts'
import type { RedisView } from '../redis/createRedisServer.ts'
import { quoteValue } from '../replay/describeCall.ts'

/** Returns the actor that has last used a connection. */
export type FindOwner = (connection: string) => string

interface DataTable {
  readonly title: LocalizableText
  readonly columns: readonly string[]
  /** Whether the columns are the application's own. */
  readonly isData: boolean
  /** What everyone can read. */
  readonly rows: readonly Row[]
  readonly uncommitted: readonly Row[]
}

interface Row {
  readonly cells: readonly string[]
  readonly note?: LocalizableText
}

export type DataTables = readonly DataTable[]

/** Every state of one model has the same tables, in the same order. */
export function readDataTables(model: AppModel, state: AppState, findOwner: FindOwner): DataTables {
  const tables = model.servers.flatMap((cached, i): DataTable[] => {
    const server = state.servers[i]!
    const { kind, name } = cached.declaration
    const view: unknown = cached.view(server, state.now)
    switch (kind) {
      case 'postgres':
        return readTables(model, state, i, findOwner)
      case 'redis':
        return [readKeys(name, view as RedisView)]
      case 'queue':
        return [readMessages(name, server.data as QueueState, findOwner)]
      case 'api': {
        const fields = Object.entries(view as object)
        const rows = fields.map(([field, value]) => ({ cells: [field, quoteValue(value)] }))
        return [createTable(data(name), ['field', 'value'], rows)]
      }
      case 'service':
        return []
    }
  })
  return model.check.processes === 'one' ? [...tables, readVariables(state)] : tables
}

/** Returns a panel for each table, which marks the rows that differ from `earlier`. Both must come from one model. */
export function showPanels(tables: DataTables, earlier: DataTables): Panel[] {
  return tables.map((table, i) => ({
    title: table.title,
    view: showTable(table, earlier[i]!),
    hasChanged: JSON.stringify(table) !== JSON.stringify(earlier[i]),
  }))
}

function readTables(model: AppModel, state: AppState, server: number, findOwner: FindOwner): DataTable[] {
  const cached = model.servers[server]!
  const { uncommitted } = cached.backend.server.inspect(state.servers[server]!.data)
  const hasSeveral = model.app.servers.filter(({ kind }) => kind === 'postgres').length > 1
  const toCells = (row: unknown): string[] =>
    Object.values(row as object).map((value) => (value === null ? 'NULL' : quoteValue(value)))
  return Object.entries(cached.view(state.servers[server]!, state.now) as Tables).map(([name, rows]) => {
    const written = uncommitted.filter(({ table, before, after }) => table === name && (before ?? after))
    return {
      title: sentence`table ${hasSeveral ? `${cached.declaration.name}.${name}` : name}`,
      columns: Object.keys(rows[0] ?? written[0]?.after ?? {}),
      isData: true,
      rows: rows.map((row) => ({ cells: toCells(row) })),
      uncommitted: written.map(({ connection, before, after }) => ({
        cells: toCells(after ?? before),
        note:
          after === null
            ? sentence`uncommitted: ${findOwner(connection)} deletes it`
            : sentence`uncommitted: only ${findOwner(connection)} sees it`,
      })),
    }
  })
}

function readKeys(name: string, { keys, ttl }: RedisView): DataTable {
  const rows = Object.entries(keys).map(([key, value]) => ({
    cells: [key, quoteValue(value)],
    ...(Object.hasOwn(ttl, key) && { note: sentence`expires in ${wordDuration(ttl[key]!)}` }),
  }))
  return createTable(data(name), ['key', 'value'], rows)
}

function readMessages(name: string, { pending, deadLetters }: QueueState, findOwner: FindOwner): DataTable {
  const toCells = ({ id, json }: QueueState['deadLetters'][number]) => [id, quoteValue(JSON.parse(json))]
  const rows = [
    ...pending.map((message) => ({
      cells: toCells(message),
      ...(message.holder !== null && { note: sentence`delivered to ${findOwner(message.holder)}` }),
    })),
    ...deadLetters.map((message) => ({ cells: toCells(message), note: sentence`dead letter` })),
  ]
  return createTable(sentence`queue ${name}`, ['id', 'message'], rows)
}

function readVariables({ processes }: AppState): DataTable {
  const rows = processes
    .flatMap(({ snapshot }) => (snapshot.slot === SHARED_SLOT ? snapshot.changes : []))
    .flatMap(({ name, value }) => (value === null ? [] : { cells: [name, value] }))
  return createTable(sentence`changed variables`, ['variable', 'value'], rows)
}

function createTable(title: LocalizableText, columns: readonly string[], rows: readonly Row[]): DataTable {
  return { title, columns, isData: false, rows, uncommitted: [] }
}

/** A row counts as changed if one that has gone had the same first cell, which is usually its key. */
function showTable(table: DataTable, earlier: DataTable): View {
  const gone = subtract(earlier.rows, table.rows)
  const fresh = subtract(table.rows, earlier.rows)
  const rows = table.rows.map((row): TableCell[] => {
    if (!fresh.includes(row)) return showRow(row, 'plain', row.note)
    const index = gone.findIndex(({ cells }) => cells[0] === row.cells[0])
    if (index < 0) return showRow(row, 'accent', row.note ?? label('new'))
    const [{ cells: before }] = gone.splice(index, 1) as [Row]
    const replaced = before.filter((text, i) => text !== row.cells[i]).join(', ')
    return showRow(row, 'accent', row.note ?? sentence`was ${replaced}`)
  })
  rows.push(
    ...gone.map((row) => showRow(row, 'dim', label('removed'))),
    ...table.uncommitted.map((row) => showRow(row, 'warn', row.note)),
  )
  if (rows.length === 0) return linesView(toned('dim', label('empty')))
  const columns = table.columns.length > 0 ? table.columns : earlier.columns
  const hasNotes = rows.some((cells) => cells.length > columns.length)
  return {
    kind: 'table',
    isData: table.isData,
    columns: hasNotes ? [...columns, ''] : columns,
    rows: rows.map((cells) => (hasNotes && cells.length === columns.length ? [...cells, data('')] : cells)),
  }
}

function showRow({ cells }: Row, tone: NonNullable<TableCell['tone']>, note?: LocalizableText): TableCell[] {
  const values = cells.map((text) => ({ ...data(text), tone }))
  return note === undefined ? values : [...values, { ...note, tone: tone === 'plain' ? 'dim' : tone }]
}

/** A table without a key may have equal rows, so each of the `others` cancels only one. */
function subtract(rows: readonly Row[], others: readonly Row[]): Row[] {
  const unmatched = others.map(({ cells }) => JSON.stringify(cells))
  return rows.filter(({ cells }) => {
    const index = unmatched.indexOf(JSON.stringify(cells))
    if (index >= 0) unmatched.splice(index, 1)
    return index < 0
  })
}
