begin;
update wallets set balance = balance - 1000 where owner = 'ann';
-- The node crashes during this pause in the second transfer.
\sleep 100 ms
update wallets set balance = balance + 1000 where owner = 'bob';
commit;
