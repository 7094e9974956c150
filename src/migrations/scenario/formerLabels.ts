/** Lets a stored scenario select a message by the first word that its label had at the time. */

/** Maps the start of a label to the word that it used to start with. */
const FORMER_WORDS: readonly (readonly [label: RegExp, word: string])[] = [
  [/^write (\S+), token (?=\d)/, '$1 '],
  [/^read, token /, 'read '],
  [/^view (\d+) log (?=\[)/, 'v$1 '],
  [/^(\w+)=(\S+) if (\S+)/, '$1:$3>$2'],
  [/^credit from group /, 'book '],
  [/^ok, timestamp /, 'dated '],
  [/^(\S+), timestamp (?=\d)/, '$1 '],
  [/^store (?=\S+$)/, 'keep '],
  [/^store_ok$/, 'kept'],
  [/^ok \(degraded\)$/, 'paid,'],
  [/^logged out$/, 'who'],
  [/^E(\d+) \[/, '$1: '],
  [/^request sync\b/, 'asks '],
  [/^timestamp\?/, 'time?'],
  [/^locked by t(?=\d)/, 'lock '],
  [/^prewrite (?=-?\d)/, 'lock, '],
  [/^resolve t(?=\d)/, 'end '],
  [/^(\S*)\(empty\)/, '$1nothing'],
]

/** Returns the words that select a message with this label: its first word, and any that it had before. */
export function selectorWords(label: string): string[] {
  const former = FORMER_WORDS.flatMap(([start, word]) =>
    start.test(label) ? label.replace(start, word) : [],
  )
  return [label, ...former].map((one) => one.split(' ')[0]!)
}
