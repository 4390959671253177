CREATE TABLE account (
	id INTEGER NOT NULL AUTO_INCREMENT,
	name VARCHAR(30) NOT NULL,
	kind ENUM('a','b') DEFAULT 'a',
	ok BOOL DEFAULT true,
	doc JSON,
	raw BLOB,
	at DATETIME DEFAULT now(),
	f FLOAT,
	n NUMERIC(10, 2),
	t TIME,
	i DATETIME,
	PRIMARY KEY (id),
	UNIQUE (name),
	CHECK (ok IN (0, 1))
);
CREATE TABLE entry (
	id BIGINT NOT NULL AUTO_INCREMENT,
	account_id INTEGER,
	`order` INTEGER COMMENT 'x',
	PRIMARY KEY (id),
	UNIQUE (account_id, `order`),
	FOREIGN KEY(account_id) REFERENCES account (id) ON DELETE CASCADE
);
CREATE INDEX ix_entry_account_id ON entry (account_id);
