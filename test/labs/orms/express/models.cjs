/** The models of a CommonJS application on Sequelize, with its default pool. */
const { DataTypes, Sequelize } = require('sequelize')

const sequelize = new Sequelize(process.env.DATABASE_URL, { logging: false })
const Coupon = sequelize.define('Coupon', { owner: DataTypes.TEXT }, { timestamps: false })

module.exports = { sequelize, Coupon }
