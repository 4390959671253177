CREATE TYPE kind AS ENUM ('a', 'b');
CREATE TABLE account (
	id SERIAL NOT NULL,
	name VARCHAR(30) NOT NULL,
	kind kind DEFAULT 'a',
	ok BOOLEAN DEFAULT true,
	doc JSON,
	raw BYTEA,
	at TIMESTAMP WITH TIME ZONE DEFAULT now(),
	f FLOAT,
	n NUMERIC(10, 2),
	t TIME WITHOUT TIME ZONE,
	i INTERVAL,
	PRIMARY KEY (id),
	UNIQUE (name)
);
CREATE TABLE entry (
	id BIGSERIAL NOT NULL,
	account_id INTEGER,
	"order" INTEGER,
	PRIMARY KEY (id),
	UNIQUE (account_id, "order"),
	FOREIGN KEY(account_id) REFERENCES account (id) ON DELETE CASCADE
);
CREATE INDEX ix_entry_account_id ON entry (account_id);
COMMENT ON COLUMN entry."order" IS 'x';
