-- Which executable comments a server runs.
create table t (id int primary key, u int, d decimal(10,2), f double);
insert into t values (1, 7, 1.5, 1), (2, 0, null, 2), (4, 1, 2.25, 3);
A: select 1 /*!50699 +1 */ /*!50700 +2 */ /*!80000 +4 */ /*!80402 +8 */ /*!80403 +16 */ /*!90600 +32 */ /*!90601 +64 */ /*!99999 +128 */;
A: select 1 /*!100000 +1 */ /*!101119 +2 */ /*!101120 +4 */ /*!080000 +8 */ /*! +16 */;
A: select 1 /*M! +1 */ /*M!50700 +2 */ /*M!100100 +4 */ /*M!110000 +8 */ /*M!80000 +16 */;
A: select 1 /*!99999 nonsense here */, '/*!99999 a */';
A: /*M! delete from t where id = 2 */;
A: begin;
A: select id from t where id = 1 /*!80000 for update */;
B: update t set u = 1 where id = 1;
A: commit;
