/** Draws every table: a cell's output, the fields of `show state at`, and a lesson's Markdown. */

export interface HtmlCell {
  readonly html: string
  readonly align?: 'left' | 'center' | 'right' | null
  /** A `drawn` cell keeps its spaces, in a monospace font. A `marked` one is a pill. */
  readonly look?: 'drawn' | 'marked' | undefined
}

/** Leaves out the headings if all are empty. A wide table scrolls in its frame, whose class is `look`. */
export function tableHtml(
  headings: readonly HtmlCell[],
  rows: readonly (readonly HtmlCell[])[],
  look = '',
): string {
  const cellHtml = (tag: string, { html, align, look }: HtmlCell): string =>
    `<${tag}${align ? ` align="${align}"` : ''}${look ? ` class="${look}"` : ''}>${html}</${tag}>`
  // An empty corner cell is not a header.
  const head = headings.map((cell) => cellHtml(cell.html === '' ? 'td' : 'th', cell)).join('')
  return [
    `<div class="${look && `${look} `}wide" tabindex="0"><table>`,
    ...(headings.some(({ html }) => html !== '') ? [`<thead><tr>${head}</tr></thead>`] : []),
    ...rows.map((row) => `<tr>${row.map((cell) => cellHtml('td', cell)).join('')}</tr>`),
    '</table></div>',
  ].join('\n')
}

export const TABLE_STYLE = `.wide{overflow-x:auto}table{border-collapse:collapse}
.wide>table{min-width:min(100%,32rem);font:14px/1.4 var(--sans,system-ui,sans-serif);font-variant-numeric:tabular-nums}
.wide :is(th,td){padding:7px 8px;border-top:1px solid var(--line);vertical-align:baseline}.wide th:not([align]){text-align:left}
.wide tr>:first-child{padding-left:0}.wide tr>:last-child{padding-right:0}
.wide table>:first-child>:first-child>*{border:0}.wide th{font-size:13px;font-weight:500;color:var(--dim);vertical-align:bottom}
.wide td.drawn{font:13px/1.45 ui-monospace,'DejaVu Sans Mono',Menlo,Consolas,monospace;white-space:pre}
.wide .marked>*{padding:2px 9px;border-radius:12px;background:var(--h-plain,var(--ink));color:var(--back);font-weight:600;white-space:nowrap;print-color-adjust:exact}
@media(max-width:30rem){.wide>table{font-size:13px}.wide :is(th,td){padding-inline:5px}}`
