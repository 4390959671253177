-- NOT NULL after REFERENCES.
create table towns (id int primary key);
create table roads (id int primary key, town int references towns (id) not null);
A: select count(*) from roads;
