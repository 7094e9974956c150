/** The opening, in which Raft survives the crash of its leader, and then elects two once a rule is broken. */

import { useEffect, useMemo, useState } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import type { Line } from '../../../src/core/base/views/view.ts'
import { FRAME_MS } from '../../../src/core/draw/live/playFrame.ts'
import { Frame, Lines } from '../../components/Frame.tsx'
import { useKeys } from '../../hooks/keys.tsx'
import { useNavigation } from '../../hooks/navigation.ts'
import { useRoom } from '../../hooks/room.ts'
import { useStore } from '../../hooks/store.ts'
import { afterCrashLines, electionLines } from '../../lines/map/openingLines.ts'
import { type Binding, relabelBindings, withDigits } from '../../terminal/keys.ts'
import { hasMotion } from '../debugger/playback.ts'
import { CrashedCluster } from './crashedCluster.ts'
import { runRivalElection } from './rivalElection.ts'

interface OpeningProps {
  /** The label of Enter after the last step. */
  readonly button: string
  next(): void
}

export function Opening(props: OpeningProps) {
  const [isCrashOver, setCrashOver] = useState(false)
  return isCrashOver ? <RivalElection {...props} /> : <CrashedLeader next={() => setCrashOver(true)} />
}

function CrashedLeader({ next }: Pick<OpeningProps, 'next'>) {
  const cluster = useStore(useState(() => new CrashedCluster(hasMotion()))[0])
  const { isSettled, view } = cluster
  useEffect(() => {
    if (isSettled) return
    const timer = setInterval(() => cluster.advance(), FRAME_MS)
    return () => clearInterval(timer)
  }, [cluster, isSettled])
  useKeys('crashedLeader', {
    next,
    power({ name }) {
      const node = view.nodes[Number(name) - 1]
      if (node !== undefined) cluster.toggle(node.name)
    },
    back: useNavigation().back,
  })
  const keys = relabelBindings('crashedLeader', {
    next: cluster.hasSettledOnce ? t('break this rule') : t('go on'),
  })
  return <Page lines={afterCrashLines(cluster, useRoom())} keys={withDigits(keys, view.nodes.length)} />
}

function RivalElection({ button, next }: OpeningProps) {
  const [isBroken, setBroken] = useState(true)
  const [at, setAt] = useState(0)
  const steps = useMemo(() => runRivalElection(isBroken), [isBroken])
  const isOver = at === steps.length - 1
  useKeys('rivalElection', {
    next: () => (isOver ? next() : setAt(at + 1)),
    right: () => setAt(isOver ? at : at + 1),
    left: () => setAt(Math.max(0, at - 1)),
    break: () => setBroken(!isBroken),
    back: useNavigation().back,
  })
  const switchLabel = isBroken ? t('restore the rule') : t('break the rule')
  const keys = relabelBindings('rivalElection', {
    next: isOver ? button : t('next step'),
    break: isOver || !isBroken ? switchLabel : '',
    // The last footer has no room for both.
    ...(isOver && { back: '' }),
  })
  return <Page lines={electionLines(steps.slice(0, at + 1), isBroken, useRoom())} keys={keys} />
}

function Page({ lines, keys }: { readonly lines: readonly Line[]; readonly keys: readonly Binding[] }) {
  return (
    <Frame where={['Splitbrain']} status={t('Learn distributed systems by breaking them')} keys={keys}>
      <Lines lines={lines} />
    </Frame>
  )
}
