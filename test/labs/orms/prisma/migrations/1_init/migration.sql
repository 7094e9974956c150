CREATE TABLE "Coupon" (id int PRIMARY KEY, owner text);
CREATE TABLE "Shop" (id int PRIMARY KEY, "couponId" int NOT NULL REFERENCES "Coupon");
CREATE TABLE "Rule" (id int PRIMARY KEY, "couponId" int NOT NULL REFERENCES "Coupon");
