/** Describes the pictures of `show idea` for a screen reader. They must be in the reader's language already. */

import { t } from '../../base/text/language.ts'
import type { LocalizableText } from '../../base/text/localizableText.ts'
import { commaList } from '../../base/text/phrasing.ts'
import type { GridPicture, IdeaPicture, StatePicture } from '../../base/views/statePicture.ts'
import { markWord } from '../pictures/nodeMarks.ts'
import { progressOf } from './crowdFacts.ts'

const about = (subject: string, facts: string): string => t('{subject}: {facts}.', { subject, facts })

const noted = (text: string, note?: LocalizableText): string => (note?.text ? `${text} (${note.text})` : text)

export function isIdea(picture: StatePicture): picture is IdeaPicture {
  return ['grid', 'crowds', 'placement'].includes(picture.shape)
}

export function ideaSentences(picture: IdeaPicture): string[] {
  switch (picture.shape) {
    case 'grid':
      return gridSentences(picture)
    case 'crowds':
      return [
        t('Nodes that have the update after round {round}.', { round: picture.round }),
        ...picture.crowds.map((crowd) => about(crowd.name, progressOf(crowd, picture.round))),
      ]
    case 'placement':
      return [picture.heading.text, ...picture.nodes.map(({ name, note }) => about(name, note.text))]
  }
}

function gridSentences({ heads, rows, legend }: GridPicture): string[] {
  const sentences = rows.map(({ name, note, cells, cuts = [], marks = [] }) => {
    const lineAt = (i: number): string[] => (cuts.includes(i) ? [t('the line')] : [])
    const parts = cells.flatMap((chip, i) => {
      const column = heads.length === 0 ? '' : `${heads[0]!.text} ${heads[i + 1]?.text ?? ''}: `.trimStart()
      return [...(chip === null ? [] : [column + noted(chip.text, chip.note)]), ...lineAt(i + 1)]
    })
    return about(
      noted(name.text, note),
      commaList([...marks.map(markWord), ...lineAt(0), ...parts]) || t('nothing'),
    )
  })
  return legend ? [...sentences, legend.text] : sentences
}
