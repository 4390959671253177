create table label (id int primary key, txt text check (char_length(txt) < 9));
A: insert into label values (1, 'ok');
