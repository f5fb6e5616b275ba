-- The sample database of docs/start/tutorial.md: a small tea shop.  It is ordinary SQL, and does
-- not need the extension.

CREATE TABLE customer (
    id    serial PRIMARY KEY,
    name  text NOT NULL,
    email text NOT NULL UNIQUE
);

CREATE TABLE product (
    id    serial PRIMARY KEY,
    name  text NOT NULL,
    price numeric(6, 2) NOT NULL,
    stock integer NOT NULL
);

CREATE TABLE orders (
    id          serial PRIMARY KEY,
    customer_id integer NOT NULL REFERENCES customer,
    product_id  integer NOT NULL REFERENCES product
);

INSERT INTO customer (name, email) VALUES
    ('Ann', 'ann@example.com'),
    ('Bob', 'bob@example.com');

INSERT INTO product (name, price, stock) VALUES
    ('Assam', 6.00, 100),
    ('Sencha', 9.00, 40);

INSERT INTO orders (customer_id, product_id) VALUES (1, 1);
