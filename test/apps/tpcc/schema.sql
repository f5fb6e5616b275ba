-- The tables of TPC-C, with fewer rows and descriptive columns, and its three writing transactions.
-- No order or payment is remote.  Warehouse 2 has the word SECRET in its texts.

CREATE TABLE item (i_id int PRIMARY KEY, i_price numeric(5, 2) NOT NULL);
CREATE TABLE warehouse (w_id int PRIMARY KEY, w_name text, w_ytd numeric(12, 2) NOT NULL);
CREATE TABLE district (
    w_id int REFERENCES warehouse, d_id int, d_ytd numeric(12, 2) NOT NULL, next_o_id int NOT NULL,
    PRIMARY KEY (w_id, d_id));
CREATE TABLE customer (
    w_id int, d_id int, c_id int, c_data text, balance numeric(12, 2) NOT NULL,
    ytd_payment numeric(12, 2) NOT NULL, deliveries int NOT NULL DEFAULT 0,
    PRIMARY KEY (w_id, d_id, c_id), FOREIGN KEY (w_id, d_id) REFERENCES district);
CREATE TABLE history (
    w_id int NOT NULL, d_id int, c_id int, amount numeric(6, 2), h_data text,
    FOREIGN KEY (w_id, d_id, c_id) REFERENCES customer);
CREATE TABLE orders (
    w_id int, d_id int, o_id int, c_id int, carrier int, line_count int NOT NULL,
    PRIMARY KEY (w_id, d_id, o_id), FOREIGN KEY (w_id, d_id, c_id) REFERENCES customer);
CREATE TABLE new_order (
    w_id int, d_id int, o_id int,
    PRIMARY KEY (w_id, d_id, o_id), FOREIGN KEY (w_id, d_id, o_id) REFERENCES orders);
CREATE TABLE stock (
    w_id int REFERENCES warehouse, i_id int REFERENCES item, quantity int NOT NULL,
    s_ytd int NOT NULL DEFAULT 0, s_data text, PRIMARY KEY (w_id, i_id));
CREATE TABLE order_line (
    w_id int, d_id int, o_id int, number int, i_id int, quantity int, amount numeric(6, 2),
    delivered_at timestamptz, dist_info text, PRIMARY KEY (w_id, d_id, o_id, number),
    FOREIGN KEY (w_id, d_id, o_id) REFERENCES orders, FOREIGN KEY (w_id, i_id) REFERENCES stock);

INSERT INTO item SELECT i, 1 + i % 90 FROM generate_series(1, 500) i;
INSERT INTO warehouse
    SELECT w, CASE w WHEN 2 THEN 'SECRET' ELSE 'open' END, 0 FROM generate_series(1, 3) w;
INSERT INTO district SELECT w_id, d, 0, 1 FROM warehouse, generate_series(1, 10) d;
INSERT INTO customer SELECT w_id, d_id, c, w_name, 0, 0
    FROM district JOIN warehouse USING (w_id), generate_series(1, 30) c;
INSERT INTO stock SELECT w_id, i_id, 50, 0, w_name FROM warehouse, item;

-- One order in a hundred has an item that does not exist, and is rolled back.
CREATE PROCEDURE new_order(w int, d int, c int, first_item int, nlines int, is_invalid bool)
LANGUAGE plpgsql AS $$
DECLARE
    o int;
BEGIN
    UPDATE district SET next_o_id = next_o_id + 1 WHERE (w_id, d_id) = (w, d)
        RETURNING next_o_id - 1 INTO o;
    INSERT INTO orders VALUES (w, d, o, c, NULL, nlines);
    INSERT INTO new_order VALUES (w, d, o);
    FOR n IN 1 .. nlines LOOP
        WITH s AS (
            UPDATE stock SET quantity = quantity - 5 + 91 * (quantity < 15)::int, s_ytd = s_ytd + 5
            WHERE (w_id, i_id) = (w, first_item + n) RETURNING i_id, s_data)
        INSERT INTO order_line SELECT w, d, o, n, i_id, 5, 5 * i_price, NULL, s_data
            FROM s JOIN item USING (i_id);
    END LOOP;
    IF is_invalid THEN
        ROLLBACK;
    END IF;
END $$;

CREATE PROCEDURE payment(w int, d int, c int, paid int) LANGUAGE sql AS $$
    UPDATE warehouse SET w_ytd = w_ytd + paid WHERE w_id = w;
    UPDATE district SET d_ytd = d_ytd + paid WHERE (w_id, d_id) = (w, d);
    UPDATE customer SET balance = balance - paid, ytd_payment = ytd_payment + paid
        WHERE (w_id, d_id, c_id) = (w, d, c);
    INSERT INTO history (w_id, d_id, c_id, amount, h_data)
        SELECT w, d, c, paid, w_name FROM warehouse WHERE w_id = w;
$$;

CREATE PROCEDURE delivery(w int, by_carrier int) LANGUAGE plpgsql AS $$
DECLARE
    o int;
    c int;
BEGIN
    FOR d IN 1 .. 10 LOOP
        DELETE FROM new_order WHERE (w_id, d_id) = (w, d)
            AND o_id = (SELECT min(o_id) FROM new_order WHERE (w_id, d_id) = (w, d))
            RETURNING o_id INTO o;
        UPDATE orders SET carrier = by_carrier WHERE (w_id, d_id, o_id) = (w, d, o)
            RETURNING c_id INTO c;
        WITH l AS (
            UPDATE order_line SET delivered_at = now() WHERE (w_id, d_id, o_id) = (w, d, o)
            RETURNING amount)
        UPDATE customer SET balance = balance + (SELECT sum(amount) FROM l),
            deliveries = deliveries + 1 WHERE (w_id, d_id, c_id) = (w, d, c);
    END LOOP;
END $$;
