-- Column types, collations and generated values.
CREATE TABLE `stock` (
  `id` bigint(20) unsigned NOT NULL AUTO_INCREMENT COMMENT 'key',
  `sku` varchar(8) NOT NULL DEFAULT '',
  `code` varchar(8) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin DEFAULT NULL,
  `n` int(10) unsigned NOT NULL DEFAULT '1',
  `state` enum('new','Sold') NOT NULL DEFAULT 'new',
  `live` tinyint(1) NOT NULL DEFAULT '1',
  `price` decimal DEFAULT NULL,
  `changed` timestamp NULL DEFAULT NULL ON UPDATE CURRENT_TIMESTAMP,
  PRIMARY KEY (`id`) USING BTREE,
  KEY `by_n` (`n`),
  UNIQUE KEY `sku` (`sku`),
  UNIQUE (`code`)
) ENGINE=InnoDB AUTO_INCREMENT=7 DEFAULT CHARSET=utf8mb4 ROW_FORMAT=DYNAMIC COMMENT='x';
insert into stock (sku, code) values ('a', 'a');
A: insert into stock (sku, code, n, state, price) values ('b', 'A', 4000000000, 'sold', 2.6);
A: insert into stock (id, sku) values (20, 'c'), (0, 'd'), (null, 'e');
A: select id, sku, n, state, price from stock order by id;
A: insert into stock (id, sku) values (30, 'A');
A: insert into stock (id, sku, state) values (31, 'f', 'lost');
A: update stock set n = -1 where id = 7;
A: update stock set n = n - 2 where id = 7;
A: select id from stock where id = 7 and n - 2 >= 0;
A: select id from stock where state = 'SOLD' and live and live = true;
A: select id from stock where code = 'A';
A: update stock set n = 1 where id in (7, 8);
A: select id from stock where changed is not null;
A: update stock set changed = null;
