/** Bugs that show only on some dates, each beside its fix. */
import { checkApp, createRedis, fakeApi, oneOf, sleep } from 'splitbrain/app'

const redis = createRedis()
const render = fakeApi({ succeeds: () => oneOf(true, false) })

function check(
  name: string,
  bug: () => unknown,
  fix: () => unknown,
  Good: (results: { ann: unknown; bob: unknown }) => boolean | Promise<boolean>,
) {
  checkApp(name, { requests: { ann: bug, bob: bug }, atEnd: { Good }, expect: 'Good' })
  checkApp(`${name}, fixed`, { requests: { ann: fix, bob: fix }, atEnd: { Good } })
}

const notify = (lastHour: number) => () => (new Date().getHours() > lastHour ? null : Date.now())
check(
  'an hour that is off by one',
  notify(22),
  notify(20),
  ({ ann }) => ann === null || new Date(Number(ann)).getHours() < 22,
)

const renew = (day: number | null) => () => {
  const date = new Date()
  const month = date.getMonth()
  date.setMonth(month + 1, day ?? date.getDate())
  return (date.getMonth() - month + 12) % 12
}
check('the 31st of next month', renew(null), renew(1), ({ ann }) => ann === 1)

const ship = (skipsLast: boolean) => () => {
  const date = new Date()
  const isLate = date.getHours() >= 17
  const skipWeekend = (day: number) => (day % 7 === 0 || day === 6 ? 1 : day)
  const next = date.getDay() + 1
  return skipsLast ? skipWeekend((next + Number(isLate)) % 7) : skipWeekend(next % 7) + Number(isLate)
}
check('Thursday evening', ship(false), ship(true), ({ ann }) => Number(ann) <= 5)

const claim = (name: (date: Date) => string) => async () => {
  const date = new Date()
  return { day: date.toISOString().slice(0, 10), isNew: (await redis.set(name(date), 1, 'NX')) !== null }
}
check(
  'a weekday as the key of a day',
  claim((date) => `claimed:${date.getDay()}`),
  claim((date) => date.toISOString().slice(0, 10)),
  (results) => {
    const [ann, bob] = Object.values(results) as { day: string; isNew: boolean }[]
    return ann!.day === bob!.day || (ann!.isNew && bob!.isNew)
  },
)

const today = () => new Date().toISOString().slice(0, 10)
const Positive = async () => Object.values(await redis.hgetall('quota')).every((count) => Number(count) >= 0)
async function spend(keepsDay: boolean) {
  const day = today()
  await redis.hincrby('quota', day, 1)
  await sleep(20_000)
  if (!(await render.succeeds())) await redis.hincrby('quota', keepsDay ? day : today(), -1)
}
checkApp('a refund after midnight', {
  requests: { ann: () => spend(false) },
  always: { Positive },
  startWithinMs: 0,
  expect: 'Positive',
})
checkApp('a refund to the same day', { requests: { ann: () => spend(true) }, always: { Positive } })
