/** Names the unsupported parts of a parse tree as their author wrote them. */
import { ownValue } from '../../base/ownValue.ts'

/** The keys are a node, a node's field, or a field's value. */
const KEYWORDS: { readonly [part: string]: string } = {
  'SelectStmt.op = SETOP_UNION': 'UNION',
  'SelectStmt.op = SETOP_INTERSECT': 'INTERSECT',
  'SelectStmt.op = SETOP_EXCEPT': 'EXCEPT',
  'SelectStmt.windowClause': 'WINDOW',
  'WithClause.recursive': 'WITH RECURSIVE',
  'JoinExpr.jointype = JOIN_RIGHT': 'RIGHT JOIN',
  'JoinExpr.jointype = JOIN_FULL': 'FULL JOIN',
  'RangeSubselect.lateral': 'LATERAL',
  RangeFunction: 'FROM function(...)',
  'Alias.colnames': 'AS name (column, ...)',
  'FuncCall.over': 'OVER (...)',
  'FuncCall.agg_order': 'aggregate(... ORDER BY ...)',
  NamedArgExpr: 'function(name => ...)',
  RowExpr: '(value, value, ...)',
  MultiAssignRef: 'SET (column, ...) = ...',
  A_Indirection: 'value[...]',
  'SubLink.subLinkType = ALL_SUBLINK': 'ALL (SELECT ...)',
  'SubLink.subLinkType = ARRAY_SUBLINK': 'ARRAY(SELECT ...)',
  'SQLValueFunction.op = SVFOP_CURRENT_DATE': 'CURRENT_DATE',
  'Constraint.exclusions': 'EXCLUDE',
  'Constraint.deferrable': 'DEFERRABLE',
  CreateEnumStmt: 'CREATE TYPE',
  CreateSeqStmt: 'CREATE SEQUENCE',
  CreateStmt: 'CREATE TABLE',
  CreateTrigStmt: 'CREATE TRIGGER',
  IndexStmt: 'CREATE INDEX',
  ViewStmt: 'CREATE VIEW',
  VariableSetStmt: 'SET',
}

/** Most statements are named after their keywords, as in `CreateFunctionStmt`. A rare part keeps the parser's name. */
export function nameConstruct(part: string): string {
  const keywords = /^(\w+)Stmt$/.exec(part)?.[1]?.replace(/\B(?=[A-Z])/g, ' ')
  return ownValue(KEYWORDS, part) ?? keywords?.toUpperCase() ?? part
}
