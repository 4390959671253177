-- A table as SHOW CREATE TABLE prints it.
CREATE TABLE `kites` (`id` int(11) unsigned NOT NULL AUTO_INCREMENT, `size` tinyint(4) DEFAULT NULL, `made` datetime DEFAULT NULL, PRIMARY KEY (`id`), KEY `by_size` (`size`)) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4;
A: INSERT INTO `kites` (`size`) VALUES (3);
A: SELECT `id` FROM `kites`;
