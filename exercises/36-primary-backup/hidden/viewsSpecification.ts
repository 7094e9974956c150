/** The rules for the view service, and servers whose heartbeats start and stop. */
import { move, type Specification } from 'splitbrain/checks'
import { label, VIEW_SHAPE, type View, viewText } from './cluster.ts'

export const rules = {
  answer: {
    says: 'Answer every `heartbeat` at once with the current view.',
    hint: 'Spares need the view too, because a replaced primary learns of its replacement this way.',
    section: 'Views and fencing',
    card: 'reply with `view`',
  },
  announce: {
    says: 'Send the current view to its primary as soon as you create it, and again whenever you restart.',
    hint: 'Send it after the sync, and also from start.',
    section: 'Views and fencing',
    card: 'store that as the next `view`',
  },
  numbers: {
    says: 'Number the views consecutively, and never go back or change a view that you have sent, even after a crash.',
    hint: 'Write and sync a view before you send it, and read it back in start.',
    section: 'Views and fencing',
    card: 'store that as the next `view`',
  },
  roles: {
    says: 'A new view either keeps the primary or promotes the backup, and its backup is a spare of the previous view.',
    hint: 'The new primary must come from the old view, and the new backup from outside it. If you keep a list of spares, store it in the same sync as the view.',
    section: 'Two failovers in a row',
    card: 'replace a silent primary with its backup',
  },
  silent: {
    says: 'Remove a server from the view only if you have received no heartbeat from it for a whole timeout.',
    hint: "Take the timeout from ctx.config, restart a server's timer with each of its heartbeats, and ignore the timers of spares.",
    section: 'Views and fencing',
  },
  synced: {
    says: "Promote the backup only after it has sent a heartbeat whose `synced` is the current view's number.",
    hint: 'A running backup may not have the log yet, and a report about an earlier view says nothing about this one.',
    section: 'Two failovers in a row',
    card: 'if the primary is silent',
  },
  replace: {
    says: 'Create a new view within three timeouts if the backup is silent, or if the primary is silent and the backup may be promoted.',
    hint: 'Watch both servers in every view. If a promotion has to wait, check again later.',
    after: {
      crash:
        'Watch both servers in every view and after a restart. If a promotion has to wait, check again later.',
    },
    section: 'Two failovers in a row',
    card: 'replace a silent primary with its backup',
  },
  running: {
    says: 'If any spare is running, choose a running one within as many view changes as there are servers.',
    hint: 'Keep the spares in a queue, and store it with the view, so that a restart continues with the next one.',
    section: 'Views and fencing',
  },
}

type In = { type: 'heartbeat'; synced: number }
type Out = { type: 'view'; view: View }

const HEARTBEAT_MS = 100
const NAMES = [
  ['s1', 's2', 's3'],
  ['s2', 's1', 's10', 's'],
  ['e', 'd1', 'd', 'd10', 'a'],
]

export const specification: Specification<In, Out, never> = {
  node: 'views',
  rules,
  sends: { view: { view: VIEW_SHAPE } },
  outputs: {},
  crashes: true,
  duplicates: true,
  waitsMs: [50, 290, 1000],
  restMs: 1000,
  calls: 4000,
  label,
  setup(trial, random) {
    const servers = random.choose(NAMES)
    const timeoutMs = random.choose([300, 150, 1000])
    let view: View = { number: 1, primary: servers[0]!, backup: servers[1]! }
    const synced = new Map(servers.map((name) => [name, 1]))
    const heardAt = new Map(servers.map((name) => [name, 0]))
    /** Whether the backup has reported this view at all, and whether it has since the last restart. */
    let [hasReported, isRemembered] = [false, false]
    /** The heartbeat being handled, with the time of its sender's previous one. */
    let pending: { readonly from: string; readonly before: number } | null = null

    function watch(role: 'primary' | 'backup'): void {
      trial.done(`replace the silent ${role}`)
      if (role === 'backup' || isRemembered)
        trial.owes(`replace the silent ${role}`, rules.replace, 3 * timeoutMs)
    }
    function begin(): void {
      isRemembered = false
      watch('primary')
      watch('backup')
    }
    const isSpare = (name: string): boolean =>
      servers.includes(name) && name !== view.primary && name !== view.backup
    const beat = (name: string): void =>
      void trial.deliver(name, { type: 'heartbeat', synced: synced.get(name)! })

    function advance(next: View): void {
      const change = `${viewText(next)} followed ${viewText(view)}`
      trial.must(next.number === view.number + 1, rules.numbers, change)
      const members = [view.primary, view.backup]
      trial.must(members.includes(next.primary) && isSpare(next.backup), rules.roles, change)
      const removed = members.find((name) => name !== next.primary)!
      const silentMs = trial.now - heardAt.get(removed)!
      trial.must(
        silentMs >= timeoutMs,
        rules.silent,
        `${change}, but ${removed} was silent for only ${silentMs} ms`,
      )
      if (removed === view.primary)
        trial.must(
          hasReported,
          rules.synced,
          `${change}, but ${view.backup} had not reported that it was synced`,
        )
      view = next
      hasReported = false
      begin()
      trial.owes('send the view to its primary', rules.announce, 0)
    }

    /** Lets the `running` servers send heartbeats until the view changes, or for three timeouts. */
    function awaitChange(running: readonly string[], everyMs: number): void {
      const { number } = view
      for (let ms = 0; ms <= 3 * timeoutMs && view.number === number; ms += everyMs) {
        running.forEach(beat)
        trial.wait(everyMs)
      }
    }

    return {
      identity: { self: 'views', peers: servers, config: { servers, timeoutMs } },
      moves: {
        heartbeat: move(2, () => servers, beat),
        catchUp: move(2, () => {
          synced.set(view.backup, view.number)
          beat(view.backup)
        }),
        outage: move(
          3,
          () => ['primary', 'backup', 'nobody'] as const,
          (role, random) => {
            const silent = role === 'nobody' ? null : view[role]
            const members = [view.primary, view.backup]
            const running = random.choose([
              members,
              servers,
              servers.filter((name) => !members.includes(name)),
            ])
            for (let rounds = random.choose([2, 3, 7, 11]); rounds > 0; rounds--) {
              // In the longest outage, the backup catches up only after the first timeout.
              if (rounds === 8) synced.set(view.backup, view.number)
              for (const name of running) if (name !== silent) beat(name)
              trial.wait(timeoutMs / 2)
            }
          },
        ),
        // Each failure follows directly on the view change that the last one caused.
        cascade: move(2, (random) => {
          for (let failures = random.choose([2, 3]); failures > 0; failures--) {
            if (random.chance(0.5)) synced.set(view.backup, view.number)
            beat(view.backup)
            awaitChange(random.choose([[view.backup], [view.primary], []]), timeoutMs / 2)
            if (random.chance(0.4)) trial.crash()
          }
        }),
        // Only the primary and one spare are running. A short timeout keeps their heartbeats few.
        lastSpare: move(
          2,
          () => (timeoutMs <= 3 * HEARTBEAT_MS && servers.length > 3 ? servers.filter(isSpare) : []),
          (spare, random) => {
            const { number, primary } = view
            const restarts = random.chance(0.5)
            while (view.primary === primary && view.backup !== spare) {
              awaitChange([primary, spare], HEARTBEAT_MS)
              trial.must(
                view.backup === spare || view.number <= number + servers.length,
                rules.running,
                `${spare} kept sending heartbeats, but was still a spare in ${viewText(view)}`,
              )
              if (restarts) trial.crash()
            }
          },
        ),
      },
      mayInterrupt: () => true,
      started(boot) {
        begin()
        if (boot === 'restart') trial.owes('send the view to its primary', rules.announce, 0)
      },
      received({ from, body }) {
        pending = { from, before: heardAt.get(from)! }
        heardAt.set(from, trial.now)
        trial.owes(`answer ${from}`, rules.answer, 0)
        if (from === view.primary) watch('primary')
        if (from !== view.backup) return
        watch('backup')
        if (body.synced !== view.number || isRemembered) return
        hasReported = isRemembered = true
        watch('primary')
      },
      sent({ to, body }) {
        if (viewText(body.view) !== viewText(view)) advance(body.view)
        trial.done(`answer ${to}`)
        if (to === view.primary) trial.done('send the view to its primary')
      },
      handled() {
        pending = null
      },
      crashed() {
        if (pending !== null) heardAt.set(pending.from, pending.before)
        pending = null
      },
    }
  },
}
