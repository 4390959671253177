# Quoting, comments, literals and operator precedence.
CREATE TABLE `oddities` (`ID` int NOT NULL, `a``b` varchar(20), `key` int, `order` int DEFAULT -1, PRIMARY KEY (`ID`)); # it's a comment; really
/*!40101 SET NAMES utf8mb4 */;
INSERT `oddities` VALUE (1, 'it\'s; "x"', 10, 3), (2, "two \"2\"", 20, 2);
INSERT INTO `oddities` SET `ID` = 3, `a``b` = 'a\\b' 'c', `key` = b'101';
A: select id, `A``B`, `key`, o.order from `oddities` o order by `order`;
A: select `oddities`.`ID` from `oddities` where `a``b` = "two ""2""";
A: select /*!40001 SQL_NO_CACHE */ id /* a /* b */ from `oddities` order by id limit 1, 5;
A: select id from `oddities` where id > 1 && !(id = 3) # another
;
A: select 7 div 2 * 2, 7 mod 4 + 1, -7 % 4, - - 3, 1 + 2 * 3, .5, 1.50, +4 from dual;
A: select null <=> null, 1 <=> null, 1 != 2, not 1 = 2, 2 between 1 and 3 and 1 = 0, 1 = 2 is not null;
A: select 2 not in (1, 3), 'ab' not like 'a_', 'a%' like 'a\%', (1, 2) = (1, 2), null is unknown;
A: select case when 1 = 0 then 'a' else 'b' end 'label', case 2 when 1 then 10 when 2 then 20 end as `x y`;
A: select cast('12' as signed) + 1, cast(12 as char), convert('1.25', decimal(4, 1)), _utf8mb4'x', N'y', date '2024-02-29';
A: select a.id, b.id from `oddities` a inner join `oddities` b on a.`order` = b.id left outer join `oddities` c on c.id = 9 order by 1;
A: select distinctrow `key` > 5 as big from `oddities` where exists (select 1) and id in (select id from `oddities`) order by big;
A: select count(*) from `oddities` use index (primary) where id < 3 lock in share mode;
A: update `oddities` as o set o.`key` = default where o.id = 1;
