CREATE TABLE "shop_customer" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "key" char(32) NOT NULL UNIQUE, "email" varchar(254) NOT NULL UNIQUE, "active" bool NOT NULL, "prefs" text NULL CHECK ((JSON_VALID("prefs") OR "prefs" IS NULL)), "photo" BLOB NULL, "ip" char(39) NULL, "trial" bigint NULL);
CREATE TABLE "shop_seat" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "holder_id" bigint NULL REFERENCES "shop_customer" ("id") DEFERRABLE INITIALLY DEFERRED, "row" smallint unsigned NOT NULL CHECK ("row" >= 0), "price" decimal NOT NULL, "sold" datetime NULL, CONSTRAINT "price_positive" CHECK ("price" >= '0'));
CREATE UNIQUE INDEX "one_hold" ON "shop_seat" ("holder_id") WHERE "sold" IS NULL;
CREATE INDEX "shop_seat_holder_id_aa278b57" ON "shop_seat" ("holder_id");
CREATE INDEX "seat_recent" ON "shop_seat" ("sold" DESC, "row");
