CREATE TABLE account (
	id INTEGER NOT NULL,
	name VARCHAR(30) NOT NULL,
	kind VARCHAR(1) DEFAULT 'a',
	ok BOOLEAN DEFAULT (1),
	doc JSON,
	raw BLOB,
	at DATETIME DEFAULT (CURRENT_TIMESTAMP),
	f FLOAT,
	n NUMERIC(10, 2),
	t TIME,
	i DATETIME,
	PRIMARY KEY (id),
	UNIQUE (name),
	CHECK (ok IN (0, 1))
);
CREATE TABLE entry (
	id BIGINT NOT NULL,
	account_id INTEGER,
	"order" INTEGER,
	PRIMARY KEY (id),
	UNIQUE (account_id, "order"),
	FOREIGN KEY(account_id) REFERENCES account (id) ON DELETE CASCADE
);
CREATE INDEX ix_entry_account_id ON entry (account_id);
