/** An entity that TypeORM finds through a glob. */
import { Column, Entity, PrimaryColumn } from 'typeorm'

@Entity()
export class Coupon {
  @PrimaryColumn() id: number
  @Column({ nullable: true }) owner: string
}
