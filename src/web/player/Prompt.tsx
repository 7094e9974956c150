/** The scenario prompt below the playground's player. */
import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react'
import { type Controller, usePlayerState } from './controller.ts'
import type { PlayerReply } from './messages.ts'
import { Outputs } from './Outputs.tsx'
import { WORDS } from './words.ts'

interface Entry {
  readonly id: number
  readonly line: string
  readonly reply: PlayerReply
}

const MAX_ENTRIES = 20
const MAX_COMPLETIONS = 14

export function Prompt({ controller }: { readonly controller: Controller }): ReactNode {
  const isRunning = usePlayerState(controller).busyWith === 'execute'
  const [line, setLine] = useState('')
  const [entries, setEntries] = useState<readonly Entry[]>([])
  const [completions, setCompletions] = useState<readonly string[]>([])
  const [offers, setOffers] = useState<NonNullable<PlayerReply['offers']>>([])
  const input = useRef<HTMLInputElement>(null)
  const id = useId()
  useEffect(() => {
    if (line === '') return setCompletions([])
    void controller.ask({ kind: 'complete', line }).then((reply) => setCompletions(reply.completions ?? []))
  }, [controller, line])

  // The prompt is below the player, so an answer may begin below the window.
  const latest = useRef<HTMLDivElement>(null)
  useEffect(() => void latest.current?.scrollIntoView({ block: 'nearest' }), [entries])

  const submit = async (line: string): Promise<void> => {
    if (line.trim() === '' || isRunning) return
    setLine('')
    const width = input.current!.form!.clientWidth - 24
    const reply = await controller.attempt({ kind: 'execute', line, width })
    if (reply.problem === undefined) setOffers(reply.offers ?? [])
    setEntries((old) => [{ id: (old[0]?.id ?? 0) + 1, line, reply }, ...old].slice(0, MAX_ENTRIES))
  }
  /** The visitor may have changed the run in the player since the last line. */
  const refreshOffers = async (): Promise<void> => {
    setOffers((await controller.ask({ kind: 'complete', line: '' })).offers ?? [])
  }
  const renderOffers = (some: PlayerReply['offers'] = []): ReactNode =>
    some.map((offer) => (
      <button key={offer.line} type="button" title={offer.says} onClick={() => void submit(offer.line)}>
        {offer.line}
      </button>
    ))
  const complete = (word: string): void => {
    setLine(line.replace(/\S*$/, () => (word.endsWith('=') ? word : `${word} `)))
    input.current!.focus()
  }
  const recall = (event: KeyboardEvent): void => {
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return
    event.preventDefault()
    const lines = ['', ...new Set(entries.map((entry) => entry.line))]
    setLine(lines[Math.max(0, lines.indexOf(line)) + (event.key === 'ArrowUp' ? 1 : -1)] ?? line)
  }
  const playFound = (token: string, properties: readonly string[] = []): void => {
    input.current!.closest('.sbp')!.scrollIntoView()
    void controller.open({ token, properties, at: 'start' }, true)
  }
  return (
    <section className="sbp-prompt" aria-labelledby={id}>
      <h2 id={id}>{WORDS.prompt}</h2>
      <p>{WORDS.promptHelp}</p>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          void submit(line)
        }}
      >
        <input
          ref={input}
          value={line}
          aria-labelledby={id}
          placeholder={WORDS.promptPlaceholder}
          autoCapitalize="off"
          autoComplete="off"
          spellCheck={false}
          onChange={({ target }) => setLine(target.value)}
          onFocus={() => void refreshOffers()}
          onKeyDown={recall}
        />
        <button type="submit" disabled={isRunning}>
          {WORDS.run}
        </button>
        {isRunning && (
          <button type="button" onClick={() => controller.stop()}>
            {WORDS.stop}
          </button>
        )}
      </form>
      <div className="completions">
        {line === '' && renderOffers(offers)}
        {completions.slice(0, MAX_COMPLETIONS).map((word) => (
          <button key={word} type="button" onClick={() => complete(word)}>
            {word}
          </button>
        ))}
      </div>
      <div role="log">
        {entries.map(
          ({
            id,
            line: typed,
            reply: { line = typed, output = [], problem, offers: instead, token, properties },
          }) => (
            <div key={id} className="entry" ref={id === entries[0]!.id ? latest : undefined}>
              <p className="line">› {line}</p>
              {problem && <p className="sbp-problem">{problem}</p>}
              {problem && <div className="completions">{renderOffers(instead)}</div>}
              {token && (
                <button type="button" className="primary" onClick={() => playFound(token, properties)}>
                  {WORDS.playFound}
                </button>
              )}
              <Outputs outputs={output} />
            </div>
          ),
        )}
      </div>
    </section>
  )
}
