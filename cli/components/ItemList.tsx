/** The course map's scrolling list of lessons and exercises, grouped by unit. */
import { Box } from 'ink'
import { type Line, plain, toned } from '../../src/base/view.ts'
import { justify } from '../../src/draw/wrap.ts'
import { useTop } from '../hooks/scroll.ts'
import { itemLine, type MapItem, unitSigns, unitsOf } from '../lines/map/mapItems.ts'
import { Styled } from './Styled.tsx'

interface ItemListProps {
  readonly items: readonly MapItem[]
  readonly marked: MapItem | undefined
  readonly width: number
  readonly height: number
  /** Whether to show each unit's progress next to its name. */
  readonly hasSigns: boolean
}

export function ItemList({ items, marked, width, height, hasSigns }: ItemListProps) {
  const rows = unitsOf(items).flatMap((unit, i): { readonly line: Line; readonly item?: MapItem }[] => [
    ...(i === 0 ? [] : [{ line: plain('') }]),
    {
      line: justify(
        toned('strong', ` ${unit.name}`),
        hasSigns ? [...unitSigns(unit), ...plain(' ')] : [],
        width,
      ),
    },
    ...unit.items.map((item) => ({ line: itemLine(item, item === marked, width - 1), item })),
  ])
  const top = useTop(
    rows.findIndex((row) => row.item === marked),
    rows.length,
    height,
  )
  return (
    <Box flexDirection="column" width={width} height={height}>
      {rows.slice(top, top + height).map(({ line, item }, i) => (
        <Styled
          key={i}
          line={line}
          reversed={item !== undefined && item === marked ? width - 1 : undefined}
        />
      ))}
    </Box>
  )
}
