/** Chooses the picture of a figure, from its cell's commands and its `# Show:` and `# Draw:` comments. */
import { algorithmLines } from '../../../core/base/views/algorithm.ts'
import type { FigurePicture, UnknownItem } from '../../../core/base/views/figure.ts'
import type { DrawOptions } from '../../../core/base/views/spaceTime.ts'
import { type Selection, select } from '../../../core/draw/shown/selection.ts'
import { ideaOf } from '../../../core/ideas/ideaOf.ts'
import { figureComments } from '../../format/figure/figureComments.ts'
import { parseDraw } from '../../format/figure/parseDraw.ts'
import { parseShow } from '../../format/figure/parseShow.ts'
import { unknownInDraw } from './figureDiagram.ts'
import { PICTURES, requestedPicture } from './figureOutputs.ts'
import type { FigureSource } from './figureSource.ts'

export interface PictureChoice {
  readonly picture: FigurePicture
  readonly selection: Selection | null
  readonly options: DrawOptions
  /** The words of the two comments that name nothing in the run. */
  readonly unknown: readonly UnknownItem[]
}

/** `# Draw:` takes precedence over `# Show:`, which takes precedence over the commands. */
export function choosePicture(source: FigureSource): PictureChoice {
  const { cell, card, run } = source
  const options = parseDraw(cell)
  const hasForm = options.form !== null
  const ofCommands = namedPicture(source, options.shape) ?? pictureOfCommands(source)
  const cardLines = card === null ? [] : algorithmLines(card.algorithm)
  const { selection, unknown } = select(run, parseShow(cell).items, ofCommands, cardLines, hasForm)
  const drawLine = cell.line + (figureComments(cell.source).draws[0]?.line ?? 0)
  return {
    picture: hasForm ? 'stage' : (selection?.picture ?? ofCommands),
    selection,
    options,
    unknown: [...unknown, ...unknownInDraw(run, options, drawLine)],
  }
}

/** Returns the picture that `# Draw:` names, unless the protocol doesn't have it. */
function namedPicture({ run }: FigureSource, shape: string | null): FigurePicture | undefined {
  if (shape === 'votes' && run.model.protocol.pictures?.votes === undefined) return undefined
  if (shape === 'idea' && !ideaOf(run, run.moments.length)) return undefined
  return PICTURES[shape ?? '']
}

/** A search's `show=` takes precedence over what other commands have drawn, unless it has no levels to show. */
function pictureOfCommands({ played, subject, outputs }: FigureSource): FigurePicture {
  const requested = requestedPicture(played.commands)
  const lacksLevels = requested === 'levels' && subject.search?.result.levels === undefined
  return requested === undefined || lacksLevels ? outputs.picture : requested
}
