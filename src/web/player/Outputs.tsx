/** Shows the engine's text and pictures. Nothing from the engine is ever parsed as HTML. */
import type { ReactNode } from 'react'
import * as v from 'valibot'
import type { StatePicture } from '../../core/base/statePicture.ts'
import { STATE_PICTURE } from '../../core/base/statePictureSchema.ts'
import { pictureHtml } from '../../teaching/html/figure/pictureHtml.ts'
import type { Output } from './messages.ts'

export function Outputs({ outputs }: { readonly outputs: readonly Output[] }): ReactNode {
  return outputs.map((output, i) =>
    'picture' in output ? (
      <Picture key={i} {...output} />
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
function Picture({ picture, alt }: { readonly picture: StatePicture; readonly alt: string }): ReactNode {
  if (!v.is(STATE_PICTURE, { kind: 'picture', picture })) return <p className="none">{alt}</p>
  const role = picture.shape === 'fields' ? {} : { role: 'img', 'aria-label': alt }
  return <div className="sbp-picture" {...role} dangerouslySetInnerHTML={{ __html: pictureHtml(picture) }} />
}
