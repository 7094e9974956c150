/** The stages of the exercise. */
import { checkApp, createPostgres } from 'splitbrain/app'
import { redeem, schema } from '../start.ts'

const db = createPostgres(schema)

function addStage(name: string, users: string[]): void {
  checkApp(name, {
    processes: 'many',
    setup: () => db.query("INSERT INTO coupons (code) VALUES ('SPRING')"),
    requests: Object.fromEntries(users.map((user) => [user, () => redeem(db, 'SPRING', user)])),
    atEnd: {
      async OneWinner(results) {
        const { rows } = await db.query('SELECT used_by FROM coupons')
        const winner = rows[0].used_by
        return winner !== null && users.every((user) => results[user] === (user === winner ? 'redeemed' : 'used'))
      },
    },
  })
}

addStage('one user', ['ann'])
addStage('two users', ['ann', 'bob'])
