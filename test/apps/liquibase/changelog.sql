--liquibase formatted sql

--changeset shop:1
CREATE TABLE item (id serial PRIMARY KEY, name text NOT NULL, price int NOT NULL DEFAULT 1);

--changeset shop:2
CREATE TABLE customer (id serial PRIMARY KEY, name text NOT NULL);
INSERT INTO customer (name) VALUES ('the shop itself');

--changeset shop:3
ALTER TABLE item ADD cents bigint;
UPDATE item SET cents = price * 100;
ALTER TABLE item ALTER cents SET NOT NULL, ALTER cents SET DEFAULT 100;
ALTER TABLE item DROP price;

--changeset shop:4
ALTER TABLE item RENAME cents TO price;
CREATE INDEX item_price ON item (price);
