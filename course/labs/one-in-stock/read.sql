begin;
select qty from stock where id = 1 \gset
\if :qty
-- Think time between the check and the purchase.
\sleep 5 ms
update stock set qty = :qty - 1, sold = sold + 1 where id = 1;
\endif
commit;
