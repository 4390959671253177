CREATE TABLE `shop_customer` (`id` bigint AUTO_INCREMENT NOT NULL PRIMARY KEY, `key` char(32) NOT NULL UNIQUE, `email` varchar(254) NOT NULL UNIQUE, `active` bool NOT NULL, `prefs` json NULL, `photo` longblob NULL, `ip` char(39) NULL, `trial` bigint NULL);
CREATE TABLE `shop_seat` (`id` bigint AUTO_INCREMENT NOT NULL PRIMARY KEY, `holder_id` bigint NULL, `row` smallint UNSIGNED NOT NULL CHECK (`row` >= 0), `price` numeric(8, 2) NOT NULL, `sold` datetime(6) NULL, CONSTRAINT `price_positive` CHECK (`price` >= 0));
ALTER TABLE `shop_seat` ADD CONSTRAINT `shop_seat_holder_id_aa278b57_fk_shop_customer_id` FOREIGN KEY (`holder_id`) REFERENCES `shop_customer` (`id`);
CREATE INDEX `seat_recent` ON `shop_seat` (`sold` DESC, `row`);
