CREATE TABLE ledger (
  position BIGINT GENERATED ALWAYS AS IDENTITY,
  idempotency_key VARCHAR PRIMARY KEY,
  cart VARCHAR,
  effect VARCHAR,
  cents BIGINT
);
CREATE INDEX ON ledger (cart)
