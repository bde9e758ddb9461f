CREATE TABLE troupe_views (name VARCHAR(40) NOT NULL, number INTEGER NOT NULL, version INTEGER NOT NULL, state VARCHAR(20) NOT NULL, source VARCHAR(1000) NOT NULL, events BIGINT NOT NULL, seen_to VARCHAR(100), PRIMARY KEY (name, number));
INSERT INTO troupe_views (name, number, version, state, source, events, seen_to) VALUES ('sales', 3, 1, 'SERVING', 'tag sales', 2, '17');
INSERT INTO troupe_views (name, number, version, state, source, events, seen_to) VALUES ('sales', 4, 1, 'BUILDING', 'tag sales', 0, '');
CREATE SCHEMA "sales_3";
CREATE TABLE "sales_3".sales (customer VARCHAR(100) PRIMARY KEY, cents BIGINT);
INSERT INTO "sales_3".sales VALUES ('ada', 2);
CREATE SCHEMA "sales_4";
CREATE TABLE "sales_4".sales (customer VARCHAR(100) PRIMARY KEY, cents BIGINT);
