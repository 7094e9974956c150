/** A NestJS application that redeems a coupon once, or twice if BUG is set. */
import { ConflictException, Controller, Inject, Module, Post } from '@nestjs/common'
import { TypeOrmModule } from '@nestjs/typeorm'
import { DataSource, IsNull } from 'typeorm'
import { Coupon } from './coupon.entity'

@Controller()
class CouponController {
  @Inject(DataSource) source: DataSource

  @Post('coupons/1')
  async redeem() {
    const coupons = this.source.getRepository(Coupon)
    if ((await coupons.findOneBy({ id: 1 })).owner) throw new ConflictException()
    const where = process.env.BUG ? { id: 1 } : { id: 1, owner: IsNull() }
    if ((await coupons.update(where, { owner: 'someone' })).affected === 0) throw new ConflictException()
  }
}

const database = TypeOrmModule.forRootAsync({
  useFactory: () => ({
    type: 'postgres',
    url: process.env.DATABASE_URL,
    entities: [`${__dirname}/*.entity.js`],
  }),
})

@Module({ imports: [database], controllers: [CouponController] })
export class AppModule {}
