/** The offset is committed before the data is stored. https://github.com/fluent/fluent-bit/pull/10735 */
import { checkApp, fakeApi } from 'splitbrain/app'

const kafka = fakeApi({
  log: [],
  offset: 0,
  send(message) {
    this.log.push(message)
  },
  poll() {
    return { batch: this.log.slice(this.offset), end: this.log.length }
  },
  commit(offset) {
    this.offset = offset
  },
})
const sink = fakeApi({
  stored: [],
  append(batch) {
    this.stored.push(...batch)
  },
})

async function commitFirst() {
  const { batch, end } = await kafka.poll()
  if (batch.length === 0) return
  await kafka.commit(end)
  await sink.append(batch)
}

async function appendFirst() {
  const { batch, end } = await kafka.poll()
  if (batch.length === 0) return
  await sink.append(batch)
  await kafka.commit(end)
}

const race = (consumer) => ({
  requests: { ann: () => kafka.send('a'), bob: () => kafka.send('b') },
  workers: { consumer },
  atEnd: { NothingLost: () => kafka.log.every((message) => sink.stored.includes(message)) },
  faults: { crashes: 1 },
})

checkApp('bug', { ...race(commitFirst), expect: 'NothingLost' })
checkApp('fix', race(appendFirst))
