/** Redeems a coupon once, or twice if BUG is set. Like many applications, it listens as soon as it is loaded. */
const express = require('express')
const { Coupon } = require('./models.cjs')

const app = express().use(express.json())

app.post('/coupons/:id', async ({ params: { id }, body: { owner } }, response) => {
  if ((await Coupon.findByPk(id)).owner) return response.sendStatus(409)
  const [count] = await Coupon.update({ owner }, { where: process.env.BUG ? { id } : { id, owner: null } })
  response.sendStatus(count === 1 ? 200 : 409)
})

module.exports = app.listen(3000, '127.0.0.1')
