/**
 * Checks the tree of PostgreSQL's own parser against the nodes and fields that we handle. Anything else is refused by
 * name, so that no clause can be ignored by accident.
 */
import type { Node } from '@pgsql/types'
import { ownValue } from '../../base/ownValue.ts'
import { sentence } from '../../base/text/localizableText.ts'
import { exceedLimit, refuse, reject } from '../refusal.ts'
import { nameConstruct } from './constructNames.ts'
import { MAX_NESTING } from './limits.ts'

/** The host provides this, because the parser is WebAssembly. */
export type ParseSql = (text: string) => Parsed | { readonly syntaxError: string; readonly position: number }

interface Parsed {
  readonly statements: readonly Node[]
  /** Returns the text of the statement at `index`, or the part of it between two locations. */
  read(index: number, from?: number, to?: number): string
}

/** The fields of each node. `field=A|B` also restricts the field's values. */
const HANDLED: { readonly [node: string]: string } = {
  SelectStmt: `withClause distinctClause targetList fromClause whereClause groupClause havingClause sortClause limitCount
    limitOffset lockingClause valuesLists limitOption=LIMIT_OPTION_DEFAULT|LIMIT_OPTION_COUNT op=SETOP_NONE`,
  InsertStmt: `withClause relation cols selectStmt onConflictClause returningClause
    override=OVERRIDING_NOT_SET|OVERRIDING_SYSTEM_VALUE`,
  UpdateStmt: 'withClause relation targetList fromClause whereClause returningClause',
  DeleteStmt: 'withClause relation usingClause whereClause returningClause',
  WithClause: 'ctes',
  CommonTableExpr: 'ctename ctequery ctematerialized=CTEMaterializeDefault|CTEMaterializeAlways',
  OnConflictClause: 'action infer targetList whereClause',
  InferClause: 'indexElems whereClause conname',
  ReturningClause: 'exprs',
  ResTarget: 'name val',
  RangeVar: 'schemaname=public relname alias inh relpersistence=p',
  RangeSubselect: 'subquery alias',
  JoinExpr: 'jointype=JOIN_INNER|JOIN_LEFT larg rarg quals usingClause',
  Alias: 'aliasname',
  SortBy: 'node sortby_dir sortby_nulls',
  LockingClause: 'lockedRels strength waitPolicy',

  A_ArrayExpr: 'elements',
  A_Const: 'ival fval sval boolval isnull',
  A_Expr: 'kind name lexpr rexpr',
  A_Star: '',
  BoolExpr: 'boolop args',
  BooleanTest: 'arg booltesttype',
  CaseExpr: 'arg args defresult',
  CaseWhen: 'expr result',
  CoalesceExpr: 'args',
  ColumnRef: 'fields',
  FuncCall: 'funcname args agg_star agg_distinct agg_filter funcformat',
  MinMaxExpr: 'op args',
  NamedArgExpr: 'arg name argnumber',
  NullTest: 'arg nulltesttype',
  ParamRef: 'number',
  SetToDefault: '',
  SQLValueFunction: 'op=SVFOP_CURRENT_TIMESTAMP typmod',
  SubLink: 'subLinkType=EXISTS_SUBLINK|EXPR_SUBLINK|ANY_SUBLINK testexpr subselect',
  TypeCast: 'arg typeName',
  TypeName: 'names typmods typemod arrayBounds',

  TransactionStmt: 'kind options savepoint_name',
  VariableSetStmt: 'kind name args is_local jumble_args',

  CreateStmt: 'relation tableElts if_not_exists oncommit=ONCOMMIT_NOOP',
  ColumnDef: 'colname typeName constraints is_local',
  Constraint: `contype conname raw_expr keys generated_when options is_enforced initially_valid pktable fk_attrs pk_attrs
    fk_matchtype=s fk_upd_action fk_del_action`,
  IndexStmt: 'idxname relation indexParams whereClause unique concurrent if_not_exists accessMethod=btree',
  IndexElem: 'name expr ordering nulls_ordering',
  DefElem: 'defname arg defaction',

  List: 'items',
  String: 'sval',
  Integer: 'ival',
  Float: 'fval',
  Boolean: 'boolval',
}

/** The parser doesn't wrap the nodes in these fields in their type's name. */
const UNWRAPPED: { readonly [field: string]: string } = {
  relation: 'RangeVar',
  pktable: 'RangeVar',
  alias: 'Alias',
  typeName: 'TypeName',
  withClause: 'WithClause',
  onConflictClause: 'OnConflictClause',
  infer: 'InferClause',
  returningClause: 'ReturningClause',
  ival: 'Integer',
  fval: 'Float',
  sval: 'String',
  boolval: 'Boolean',
}

const POSITION = /location$|list_start$|list_end$/

/** Throws a `Refusal` for a syntax error, more than `maxLength` characters, or a clause that we don't handle. */
export function parseStatements(parse: ParseSql, text: string, maxLength: number): readonly Node[] {
  if (text.length > maxLength) exceedLimit(sentence`${maxLength} characters of SQL`)
  const parsed = parse(text)
  if ('syntaxError' in parsed) return reject(parsed.syntaxError)
  for (const node of parsed.statements) checkSupported(node)
  return parsed.statements
}

export function checkSupported(node: Node): void {
  checkWrapped(node, 0)
}

function checkWrapped(node: object, depth: number): void {
  for (const [type, fields] of Object.entries(node)) checkNode(type, fields, depth)
}

function checkNode(type: string, fields: object, depth: number): void {
  if (depth > MAX_NESTING) exceedLimit(sentence`${MAX_NESTING} levels of nesting`)
  const rules = (ownValue(HANDLED, type) ?? refusePart(type)).split(/\s+/).map((rule) => rule.split(/[=|]/))
  for (const [field, value] of Object.entries(fields)) {
    if (POSITION.test(field)) continue
    const [, ...allowed] = rules.find(([name]) => name === field) ?? refusePart(`${type}.${field}`)
    if (allowed.length > 0 && !allowed.includes(value)) refusePart(`${type}.${field} = ${value}`)
    if (Array.isArray(value)) for (const item of value) checkWrapped(item, depth + 1)
    else if (typeof value === 'object')
      checkWrapped(field in UNWRAPPED ? { [UNWRAPPED[field]!]: value } : value, depth + 1)
  }
}

type NodeType<N = Node> = N extends unknown ? keyof N : never
type Fields<Type extends NodeType, N = Node> = N extends { [type in Type]: infer Found } ? Found : never

/** Returns the fields of a node that must have this type in its place. */
export function unwrap<Type extends NodeType>(node: Node | undefined, type: Type): Fields<Type> {
  return (Reflect.get(node!, type) as Fields<Type> | undefined) ?? refuseNode(node!)
}

export function refuseNode(node: Node): never {
  return refusePart(Object.keys(node)[0]!)
}

function refusePart(part: string): never {
  return refuse(nameConstruct(part))
}

export function readNames(nodes: readonly Node[] = []): string[] {
  return nodes.map((node) => ('A_Star' in node ? '*' : (unwrap(node, 'String').sval ?? '')))
}

/** Reads the name of a function, an operator or a type, without the schema that it is in anyway. */
export function readName(nodes: readonly Node[] | undefined, schema: 'public' | 'pg_catalog'): string {
  const names = readNames(nodes)
  return (names.length === 2 && names[0] === schema ? names.slice(1) : names).join('.')
}

/** Returns null unless the node is an integer constant. The parser leaves out a value of 0. */
export function readInteger(node: Node): number | null {
  if ('Integer' in node) return node.Integer.ival ?? 0
  return 'A_Const' in node && node.A_Const.ival ? (node.A_Const.ival.ival ?? 0) : null
}
