/** Shows the engine's text and pictures. Nothing from the engine is ever parsed as HTML. */
import type { ReactNode } from 'react'
import * as v from 'valibot'
import { STATE_PICTURE } from '../../core/base/views/statePictureSchema.ts'
import { isValidView } from '../../core/base/views/validateView.ts'
import { pictureHtml } from '../../teaching/html/figure/pictureHtml.ts'
import { isDiagram, spaceTimeHtml, timelineHtml } from '../../teaching/html/figure/spaceTimeHtml.ts'
import type { Output } from './messages.ts'

export function Outputs({ outputs }: { readonly outputs: readonly Output[] }): ReactNode {
  return outputs.map((output, i) =>
    'picture' in output ? (
      <Picture key={i} {...output} />
    ) : 'diagram' in output ? (
      <Diagram key={i} {...output} />
    ) : 'svg' in output ? (
      <img
        key={i}
        src={`data:image/svg+xml,${encodeURIComponent(output.svg.replace(/\p{Cs}/gu, ''))}`}
        alt={output.alt}
      />
    ) : (
      <pre key={i}>
        {output.lines.map((line, row) => (
          <span key={row}>
            {line.map(({ text, tone }, column) => (
              <span key={column} className={tone}>
                {text}
              </span>
            ))}
            {'\n'}
          </span>
        ))}
      </pre>
    ),
  )
}

/** The renderers escape every text, and the schema ensures that nothing else is one. */
function Picture({ picture, alt }: Extract<Output, { picture: unknown }>): ReactNode {
  const isTimeline = 'kind' in picture
  const isValid = isTimeline
    ? isValidView(picture) && isDiagram(picture)
    : v.is(STATE_PICTURE, { kind: 'picture', picture })
  if (!isValid) return <p className="none">{alt}</p>
  const role = !isTimeline && picture.shape === 'fields' ? {} : { role: 'img', 'aria-label': alt }
  const html = isTimeline ? timelineHtml(picture) : pictureHtml(picture)
  return <div className="sbp-picture" {...role} dangerouslySetInnerHTML={{ __html: html }} />
}

const NAME = v.pipe(v.string(), v.regex(/^\w+$/))
/** The parts of a diagram that its renderer doesn't escape. */
const DIAGRAM = v.object({
  notes: v.array(v.object({ kind: NAME, hue: NAME })),
  periods: v.array(v.object({ kind: NAME })),
})

function Diagram({ diagram, alt, ...step }: Extract<Output, { readonly diagram: unknown }>): ReactNode {
  const html = v.is(DIAGRAM, diagram) ? spaceTimeHtml(diagram, step) : ''
  return (
    <div className="sbp-picture" role="img" aria-label={alt} dangerouslySetInnerHTML={{ __html: html }} />
  )
}
