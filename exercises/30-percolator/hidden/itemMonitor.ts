/** Compares the replies of all programs with the items that their clients have added. */
import type { Json, Trial } from 'splitbrain/checks'
import type { Reply, Request, Values } from './messages.ts'
import { rules } from './rules.ts'

/** An item is `open` if its add has not been answered and no show has revealed it. */
type Item = { readonly rows: readonly string[]; status: 'open' | 'shown' | 'accepted' | 'refused' }

export class ItemMonitor {
  private readonly items = new Map<string, Item>()
  /** For each program, the items that were already visible when its current request arrived. */
  private readonly visible = new Map<string, ReadonlySet<string>>()

  constructor(private readonly trial: Trial<never>) {}

  get count(): number {
    return this.items.size
  }

  isVisible(item: string): boolean {
    const status = this.items.get(item)?.status
    return status === 'shown' || status === 'accepted'
  }

  requested(program: string, request: Request): void {
    this.visible.set(program, new Set([...this.items.keys()].filter((item) => this.isVisible(item))))
    if (request.type === 'add') this.items.set(request.item, { rows: request.rows, status: 'open' })
  }

  replied(program: string, request: Request, reply: Reply): void {
    if (reply.type === 'show_ok') return this.showed(program, request.rows, reply.values ?? {})
    if (request.type !== 'add') return
    const item = this.items.get(request.item)!
    this.trial.must(
      reply.type === 'add_ok' || item.status !== 'shown',
      rules.truth,
      `${program} refused "${request.item}", although a show had already returned it`,
    )
    item.status = reply.type === 'add_ok' ? 'accepted' : 'refused'
  }

  private showed(program: string, asked: readonly string[], values: Values): void {
    const { trial, items } = this
    const lists = asked.map((row) => {
      const list = values[row]
      trial.must(Array.isArray(list), rules.snapshot, `show_ok has no list for the row ${row}`)
      return [row, list as readonly Json[]] as const
    })
    for (const [row, list] of lists)
      for (const [i, name] of list.entries()) {
        const item = typeof name === 'string' ? items.get(name) : undefined
        const showed = `${program} showed ${JSON.stringify(name)} in ${row}`
        trial.must(item?.rows.includes(row) === true, rules.atomic, `${showed}, where nobody had added it`)
        trial.must(list.indexOf(name) === i, rules.atomic, `${showed} twice`)
        trial.must(item!.status !== 'refused', rules.truth, `${showed}, although that add was refused`)
        if (item!.status === 'open') item!.status = 'shown'
      }
    for (const [name, item] of items)
      for (const [row, list] of lists) {
        if (!item.rows.includes(row) || list.includes(name)) continue
        const showed = `${program} showed ${row} without "${name}"`
        const wasVisible = this.visible.get(program)!.has(name)
        if (item.status === 'accepted')
          trial.must(!wasVisible, rules.truth, `${showed}, although that add was accepted`)
        trial.must(!wasVisible, rules.atomic, `${showed}, although its transaction was already visible`)
        const [other] = lists.find(([, one]) => one.includes(name)) ?? []
        trial.must(other === undefined, rules.snapshot, `${showed}, but ${other} with it`)
      }
  }
}
