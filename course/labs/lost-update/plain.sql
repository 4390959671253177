select n from counter where id = 1 \gset
update counter set n = :n + 1 where id = 1;
