/** Describes the input of the field parsers without the YAML library's types, which users don't install. */

/** A key of a YAML mapping with its value. */
export interface Field {
  readonly key: unknown
  readonly value: unknown
}

/** Locates and reports mistakes in the document being parsed. */
export interface Source {
  lineOf(node: unknown): number
  problem(line: number, message: string, next: string): Error
}
