/** Answers a line that we don't understand with the few that come closest, by searching descriptions and keywords. */
import { catchError } from '../../base/errors.ts'
import { sentence } from '../../base/text/localizableText.ts'
import { editDistance } from '../../base/text/text.ts'
import { examplesOf } from '../examples.ts'
import { type Offer, ScenarioProblem } from '../problem.ts'
import { findCommand, listNamedCommands } from '../selectCommand.ts'
import { effectOf, type Run, type Session } from '../session.ts'
import { findVerb, listSynonyms, listVerbs } from '../verbs/verbs.ts'
import { type Candidate, listCandidates, splitTerms } from './candidates.ts'
import { MESSAGE_COMMANDS, offerMessages } from './messageList.ts'
import { listNextLines, listVerbOffers, offerWord } from './offers.ts'

const MAX_OFFERS = 3
/** A line's first word says the most about it, and a keyword more than a word of a description. */
const WEIGHTS = { firstWord: 2, keyword: 4, description: 1 }

/** Returns up to three lines that work now. If nothing matches, they are the protocol's verbs and `help`. */
export function searchOffers(session: Session, line: string, problem: ScenarioProblem): Offer[] {
  const query = splitTerms(line)
  const scored = listCandidates(session, line).map((candidate) => ({
    candidate,
    score: scoreCandidate(candidate, query),
  }))
  const best = Math.max(0, ...scored.map(({ score }) => score))
  const matches = scored.filter(({ score }) => score > best / 3).sort((a, b) => b.score - a.score)
  const ranked = [
    // The corrected command may still lack its arguments.
    ...correctTypo(session, line, best).flatMap((typo) =>
      works(session, typo.line)
        ? [typo]
        : typo.line.split(' ')[0] === line.trim().split(' ')[0]
          ? []
          : listCommandExamples(session, typo.line),
    ),
    ...applySuggestion(line, problem),
    ...listMessageOffers(session, line),
    ...matches.map(({ candidate }) => keepValues(session, line, candidate)),
    ...listCommandExamples(session, line),
  ]
  const offers = takeWorking(session, ranked, line)
  if (offers.length > 0) return offers
  const fallbacks = listFallbacks(session).map((offer, i) =>
    i === 0 ? keepValues(session, line, offer) : offer,
  )
  return takeWorking(session, fallbacks, line)
}

/** Puts the offer's verb in place of the word that we don't know, if the line then works with the user's own values. */
function keepValues(session: Session, line: string, offer: Offer): Offer {
  const [verb = ''] = offer.line.split(' ')
  const words = line.trim().split(/\s+/)
  const at = session.run?.model.cluster.names.includes(words[0]!) && words.length > 1 ? 1 : 0
  const own = words.with(at, verb).join(' ')
  const hasValues =
    (words[0] === 'request' || findCommand(session.commands, words[0]!) === undefined) &&
    // A word such as `get` has a meaning, and this protocol has no verb for it.
    listSynonyms(words[at]!).length === 1 &&
    words.length > offer.line.split(' ').length - 1 + at &&
    findVerb(session, verb) !== undefined
  return hasValues && works(session, own) ? { line: own, says: offer.says } : offer
}

function listFallbacks(session: Session): readonly Offer[] {
  const usual = listNextLines(session)
  if (session.run === null) return usual
  const verbs = listVerbOffers(session)
  return [...(verbs.length > 0 ? verbs : usual).slice(0, MAX_OFFERS - 1), usual.at(-1)!]
}

function takeWorking(session: Session, ranked: readonly Offer[], failed: string): Offer[] {
  const offers: Offer[] = []
  for (const { line, says } of ranked) {
    const isNew = line !== failed.trim() && !offers.some((offer) => offer.line === line)
    if (offers.length < MAX_OFFERS && isNew && works(session, line)) offers.push({ line, says })
  }
  return offers
}

/** Tries a line on a copy of the session. A search may take long, and a screen isn't a command, so those are trusted. */
function works(session: Session, line: string): boolean {
  if (/^(?:watch|edit)$/.test(line) || effectOf(line, session) === 'searches')
    return session.run !== null && session.world.armed === undefined && !setsProperty(session.run, line)
  return !(catchError(ScenarioProblem, () => session.copy().execute(line)) instanceof ScenarioProblem)
}

/** The nearest word to a setting may be a property, as in `explore IC1=1`. */
function setsProperty({ model }: Run, line: string): boolean {
  return model.properties.some(({ name }) => line.includes(` ${name}=`))
}

function scoreCandidate({ says, keywords }: Candidate, query: readonly string[]): number {
  const strong = splitTerms(keywords)
  const weak = splitTerms(says.text)
  return query.reduce((score, term, i) => {
    const weight = strong.includes(term) ? WEIGHTS.keyword : weak.includes(term) ? WEIGHTS.description : 0
    return score + weight * (i === 0 ? WEIGHTS.firstWord : 1)
  }, 0)
}

/**
 * Repairs one word that is a single slip away from a known one. If the search has found a keyword, the line is made of
 * real words that only look like ours, such as `lock` and `clock`.
 */
function correctTypo(session: Session, line: string, bestScore: number): Offer[] {
  const words = line.trim().split(/\s+/)
  const names = [
    ...listVerbs(session).flatMap(({ name }) => listSynonyms(name)),
    ...listNamedCommands(session.commands).flatMap(({ name, aliases = [] }) => [name, ...aliases]),
    'leader',
    'status',
    ...session.complete('show '),
  ]
  return words.flatMap((word, i) => {
    if (i === 0 && bestScore >= WEIGHTS.keyword * WEIGHTS.firstWord) return []
    const known = i === 0 ? names : ['leader', ...session.complete(`${words.slice(0, i).join(' ')} `)]
    const isSlip = (name: string): boolean =>
      word.length > 2 && name[0] === word[0] && editDistance(word, name, true) === 1
    return known
      .filter(isSlip)
      .map((name) => ({ line: words.with(i, name).join(' '), says: sentence`corrects "${word}"` }))
  })
}

/** A command's own error may suggest an argument or a setting's name to put in place of the one at fault. */
function applySuggestion(line: string, { column, suggestion }: ScenarioProblem): Offer[] {
  const word = /^\S*/.exec(line.slice(column))![0]
  const isArgument = line.slice(0, column).trim() !== ''
  if (suggestion === null || !(isArgument || word.includes('='))) return []
  const replacement = /=./.test(suggestion)
    ? suggestion
    : word.replace(suggestion.endsWith('=') ? /^[^=]*=?/ : /^[^=]*/, suggestion)
  const corrected = line.slice(0, column) + replacement + line.slice(column + word.length)
  return [{ line: corrected.trim(), says: sentence`corrects "${word}"` }]
}

/** These commands act on one message. Of a node or a link, people usually mean a fault that lasts. */
function listMessageOffers(session: Session, line: string): Offer[] {
  const [name = '', ...words] = line.trim().split(/\s+|-?>/)
  const { run } = session
  if (run === null || !MESSAGE_COMMANDS.includes(name) || line.includes('%')) return []
  const [from, to] = words.filter((word) => run.model.cluster.names.includes(word))
  const lasting: Offer[] = []
  if (name === 'drop' && from !== undefined)
    lasting.push({
      line: `partition ${to ? `${from} > ${to}` : words.includes('to') ? `all > ${from}` : `${from} > all`}`,
      says: sentence`lose all such messages from now on`,
    })
  lasting.push({
    line: line.replace(/^\s*\w+\s+(?:the |next )*/, `${name} next `),
    says: sentence`wait for the next such message to be sent`,
  })
  const start = listVerbOffers(session).map((verb) => offerWord('send', `send ${verb.line}`))
  return [...lasting, ...(session.world.wire.length > 0 ? offerMessages(session, name) : start.slice(0, 1))]
}

function listCommandExamples(session: Session, line: string): Offer[] {
  const command = findCommand(session.commands, line.trim().split(/\s/)[0]!)
  if (command?.name === 'cluster')
    return [{ line: 'protocols', says: sentence`list the protocols that you can start` }]
  if (command === undefined || session.run === null) return []
  const isEarly = command.name === 'byzantine' && session.world.wire.length === 0
  const starts = isEarly
    ? listVerbOffers(session)
        .slice(0, 1)
        .map((verb) => offerWord('send', `send ${verb.line}`))
    : []
  const help = { line: `help ${command.name}`, says: sentence`explain this command` }
  return [
    ...starts,
    ...examplesOf(session, command).map((example) => ({ line: example, says: sentence`an example` })),
    help,
  ]
}
