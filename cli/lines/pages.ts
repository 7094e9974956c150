/** A long document made of blocks, which are rendered lazily as they scroll into view. */

import { isSameList } from '../../src/core/base/collections.ts'
import type { Line } from '../../src/core/base/views/view.ts'
import type { Passage } from './passage.ts'

/** A part of a document that is rendered and cached as a unit. */
export interface Block {
  readonly id: string
  /** The values that trigger a re-render when they change, like the dependencies of a React hook. */
  readonly deps: readonly unknown[]
  draw(width: number): DrawnBlock
}

/** A rendered block, which has at least one line. */
export interface DrawnBlock extends Passage {
  /** The index of the line where the block's result begins. */
  readonly resultAt?: number
  /** Whether the result matters more than what precedes it, if the screen can't show both. */
  readonly prefersResult?: boolean
  /** The paragraphs, list items, drawings, listings and tables in a block of prose. */
  readonly displays?: readonly Display[]
}

/** The indexes of the first and last of some lines that belong on one page. */
export interface Display {
  readonly first: number
  readonly last: number
}

/** A position in the document, as a block id and a zero-based line offset. */
export interface Place {
  readonly block: string
  readonly offset: number
}

/** A rendered line and its position. */
export interface Row extends Place {
  readonly line: Line
}

/** The rendered blocks, keyed by id and cached while the document is on screen. */
export type LineCache = Map<string, { readonly deps: readonly unknown[]; readonly drawn: DrawnBlock }>

export class Pages {
  readonly #indexes: ReadonlyMap<string, number>

  constructor(
    /** The blocks of the document. Must not be empty. */
    readonly blocks: readonly Block[],
    readonly width: number,
    readonly cache: LineCache = new Map(),
  ) {
    this.#indexes = new Map(blocks.map(({ id }, i) => [id, i]))
  }

  get first(): Place {
    return { block: this.blocks[0]!.id, offset: 0 }
  }

  get last(): Place {
    return this.endOf(this.blocks.at(-1)!.id)
  }

  has(id: string): boolean {
    return this.#indexes.has(id)
  }

  /** Returns the position of a block's last line. */
  endOf(id: string): Place {
    return { block: id, offset: this.linesOf(this.blocks[this.#indexOf(id)]!).length - 1 }
  }

  /** Moves a position down by `by` lines, or up if negative, stopping at the ends of the document. */
  move({ block, offset }: Place, by: number): Place {
    let index = this.#indexOf(block)
    let at = Math.min(offset, this.#heightOf(index) - 1) + by
    while (at < 0) {
      if (index === 0) return this.first
      at += this.#heightOf(--index)
    }
    while (at >= this.#heightOf(index)) {
      if (index === this.blocks.length - 1) return this.last
      at -= this.#heightOf(index++)
    }
    return { block: this.blocks[index]!.id, offset: at }
  }

  /** Returns true if `place` comes before `other`. */
  isAbove(place: Place, other: Place): boolean {
    const by = this.#indexOf(place.block) - this.#indexOf(other.block)
    return by === 0 ? place.offset < other.offset : by < 0
  }

  /** Returns the scroll position closest to `top` that leaves no empty rows at the bottom. */
  clamp(top: Place, height: number): Place {
    const here = this.move(top, 0)
    return this.rows(here, height).length >= height ? here : this.move(this.last, 1 - height)
  }

  /** Returns up to `height` rows starting at `top`. */
  rows(top: Place, height: number): Row[] {
    const rows: Row[] = []
    let offset = top.offset
    for (const block of this.blocks.slice(this.#indexOf(top.block))) {
      const lines = this.linesOf(block).slice(offset, offset + height - rows.length)
      rows.push(...lines.map((line, i) => ({ block: block.id, offset: offset + i, line })))
      if (rows.length >= height) break
      offset = 0
    }
    return rows
  }

  /**
   * Returns the lane names to draw over the rows from `place` on, if a timeline's own have scrolled above it.
   */
  laneNamesAt({ block, offset }: Place): readonly Line[] {
    const { lines, headings = [] } = this.#draw(this.blocks[this.#indexOf(block)]!)
    const heading = headings.find(({ at, count, end }) => at < offset && offset + count < end)
    return heading === undefined ? [] : lines.slice(heading.at, heading.at + heading.count)
  }

  /**
   * Returns the top of the next or previous page. The pages share at least `overlap` lines, and more if that
   * is needed to show every line that the `pinned` lines of the lower page cover.
   */
  turn(
    top: Place,
    by: 1 | -1,
    height: number,
    overlap: number,
    pinned: (top: Place) => readonly Line[],
  ): Place {
    for (let step = height - overlap; step > 1; step--) {
      const place = this.move(top, by * step)
      if (pinned(by > 0 ? place : top).length <= height - step) return place
    }
    return this.move(top, by)
  }

  /** Returns the lines of a block, which need not be part of the document. */
  linesOf(block: Block): readonly Line[] {
    return this.#draw(block).lines
  }

  /** Returns the position where a block's result begins. */
  resultOf(id: string): Place {
    return { block: id, offset: this.#draw(this.blocks[this.#indexOf(id)]!).resultAt ?? 0 }
  }

  prefersResult(id: string): boolean {
    return this.#draw(this.blocks[this.#indexOf(id)]!).prefersResult === true
  }

  displayAt({ block, offset }: Place): Display | undefined {
    const { displays } = this.#draw(this.blocks[this.#indexOf(block)]!)
    return displays?.find(({ first, last }) => first <= offset && offset <= last)
  }

  #draw(block: Block): DrawnBlock {
    const deps = [this.width, ...block.deps]
    const cached = this.cache.get(block.id)
    if (cached !== undefined && isSameList(cached.deps, deps)) return cached.drawn
    const drawn = block.draw(this.width)
    this.cache.set(block.id, { deps, drawn })
    return drawn
  }

  /** Returns a block's index, or 0 if the block no longer exists. */
  #indexOf(id: string): number {
    return this.#indexes.get(id) ?? 0
  }

  #heightOf(index: number): number {
    return this.linesOf(this.blocks[index]!).length
  }
}

/** Draws pinned lines over the first rows, covering at most half of them. */
export function withPinned(rows: readonly Row[], pinned: readonly Line[]): Row[] {
  const shown = pinned.slice(0, Math.ceil(rows.length / 2))
  return rows.map((row, i) => ({ ...row, line: shown[i] ?? row.line }))
}
