/** The `show code` and `show flaw` commands, which quote the source of the cluster's protocol. */
import { linesView, type View } from '../../base/views/view.ts'
import { handlersOf } from '../../node/step.ts'
import type { RuleOverride } from '../../world/model.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { CODE_FORMS, type CodeViewer, type Session } from '../session.ts'
import { oneOf } from '../words.ts'

export function codeView(session: Session, [topic, name, form]: readonly Word[]): View {
  const chosen = form === undefined ? null : oneOf(form, CODE_FORMS, 'word here')
  return viewerOf(session, topic!).code(session.current, name?.text ?? null, chosen)
}

/** Shows the named variant, or else the variants that the cluster uses. */
export function variantView(session: Session, [topic, name]: readonly Word[]): View {
  const { origin } = session.current
  const variants = variantsOf(session)
  const wanted =
    name === undefined
      ? origin.rules
      : [oneOf({ ...name, text: name.text.replace(/^rule\./, '') }, [...variants.keys()], 'faulty rule')]
  if (wanted.length > 0) {
    const viewer = viewerOf(session, topic!)
    return { kind: 'stack', views: wanted.map((one) => viewer.flaw(session.current, variants.get(one)!)) }
  }
  const [first] = variants.keys()
  if (first === undefined) return linesView(`${origin.program} has no faulty variants.`)
  const rows = [...variants].map(([text, { says }]) => [{ text, tone: 'strong' as const }, { text: says }])
  return {
    kind: 'stack',
    views: [
      linesView(`This cluster uses no faulty rule. To see one, type "show flaw ${first}".`),
      { kind: 'table', columns: ['variant', 'bug'], rows },
    ],
  }
}

export function completeCode({ run, code }: Session): readonly string[] {
  if (run === null) return []
  const { nodes, cluster, protocol } = run.model
  const handlers = cluster.names.flatMap((name) =>
    handlersOf(nodes[name]!).map(([path]) => `${cluster.roleOf[name]}.${path}`),
  )
  const names = [
    ...handlers,
    ...Object.keys(protocol.rules).map((rule) => `rule.${rule}`),
    ...Object.values(cluster.roleOf),
    ...(code?.sections?.(run) ?? []),
  ]
  return [...new Set(names)]
}

export function completeVariant(session: Session): readonly string[] {
  return [...variantsOf(session).keys()]
}

function variantsOf({ alternatives, run }: Session): ReadonlyMap<string, RuleOverride> {
  const own = alternatives.filter(({ protocol }) => protocol === run?.origin.program)
  return new Map(own.map((one) => [`${one.rule}=${one.name}`, one]))
}

function viewerOf({ code }: Session, { column }: Word): CodeViewer {
  if (code !== undefined) return code
  throw new ScenarioProblem(column, 'this cluster runs your answer, so its code is in your own file')
}
