begin isolation level serializable;
-- A naive program sends its email here, once per attempt.
select n from counter where id = 1 \gset
update counter set n = :n + 1 where id = 1;
-- A separate process sends one email for each committed outbox row.
insert into outbox (mail) values ('thank you for your order');
commit;
