CREATE TABLE "shop_customer" ("id" bigserial NOT NULL PRIMARY KEY, "key" uuid NOT NULL UNIQUE, "email" varchar(254) NOT NULL UNIQUE, "active" boolean NOT NULL, "prefs" jsonb NULL, "photo" bytea NULL, "ip" inet NULL, "trial" interval NULL);
CREATE TABLE "shop_seat" ("id" bigserial NOT NULL PRIMARY KEY, "holder_id" bigint NULL, "row" smallint NOT NULL CHECK ("row" >= 0), "price" numeric(8, 2) NOT NULL, "sold" timestamp with time zone NULL, CONSTRAINT "price_positive" CHECK ("price" >= 0));
CREATE INDEX "shop_customer_email_d3fdf104_like" ON "shop_customer" ("email" varchar_pattern_ops);
ALTER TABLE "shop_seat" ADD CONSTRAINT "shop_seat_holder_id_aa278b57_fk_shop_customer_id" FOREIGN KEY ("holder_id") REFERENCES "shop_customer" ("id") DEFERRABLE INITIALLY DEFERRED;
CREATE UNIQUE INDEX "one_hold" ON "shop_seat" ("holder_id") WHERE "sold" IS NULL;
CREATE INDEX "shop_seat_holder_id_aa278b57" ON "shop_seat" ("holder_id");
CREATE INDEX "seat_recent" ON "shop_seat" ("sold" DESC, "row");
