// Writes Java's own values through JDBC to the tables ours and plain; see types/drivers.pl.
// java RoundTrip.java JDBC-URL ID
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.util.List;
import org.postgresql.util.PGobject;

public class RoundTrip {
    record Case(String column, String plain, Object inserted, Object assigned) {}

    static final List<String> TABLES = List.of("ours", "plain");
    static Connection connection;

    static PGobject typed(String type, String value) throws SQLException {
        PGobject object = new PGobject();
        object.setType(type);
        object.setValue(value);
        return object;
    }

    static ResultSet run(String sql, Object... parameters) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        ResultSet result = statement.executeQuery();
        result.next();
        return result;
    }

    static void report(String what, String ours, String expected) {
        System.out.println((ours != null && ours.equals(expected) ? "ok " : ours + " is not " + expected + ": ") + what);
    }

    static void assign(String step, int id, Case c, Object value, List<String> tables) throws SQLException {
        for (String table : tables) {
            run("UPDATE " + table + " SET " + c.column + " = ? WHERE id = ? RETURNING id", value, id);
        }
        ResultSet both = run("SELECT o." + c.column + "::" + c.plain + ", p." + c.column
            + " FROM ours o JOIN plain p USING (id) WHERE id = ?", id);
        report(step + " " + c.column, both.getString(1), both.getString(2));
    }

    static String totals(String table) throws SQLException {
        return run("SELECT (sum(pncounter), avg(gcounter), max(pncounter * ?))::text FROM " + table + " WHERE maxreg > ?",
            new BigDecimal("1.5"), new Timestamp(0)).getString(1);
    }

    public static void main(String[] args) throws SQLException {
        connection = DriverManager.getConnection(args[0]);
        int id = Integer.parseInt(args[1]);
        List<Case> cases = List.of(
            new Case("gcounter", "int8", (short) 5, 1L << 40),
            new Case("pncounter", "int8", new BigDecimal("70000"), -3),
            new Case("bcounter", "int8", 12.0f, 0),
            new Case("maxreg", "timestamptz", Timestamp.valueOf("2026-03-01 10:00:00.12"), LocalDateTime.of(2026, 3, 5, 0, 0)),
            new Case("minreg", "numeric", 2.5, BigDecimal.ZERO),
            new Case("lwwreg", "jsonb", typed("json", "{\"a\": [1, null]}"), typed("jsonb", "\"text\"")),
            new Case("mvreg", "jsonb", typed("jsonb", "[\"milk\"]"), typed("json", "[]")),
            new Case("ewflag", "bool", true, false),
            new Case("dwflag", "bool", false, true),
            new Case("gset", "text[]", new String[] {"NULL"}, new String[] {"NULL", "New York"}),
            new Case("twopset", "text[]", new String[] {"a", "b"}, connection.createArrayOf("text", new String[] {"\"", "a"})),
            new Case("orset", "text[]", new String[] {"New York", "bob@5"}, new String[0]),
            new Case("rwset", "text[]", new String[0], new String[] {"", "{x}"}),
            new Case("ormap", "jsonb", typed("json", "{\"a\": {\"b\": 1}}"), typed("jsonb", "{}")),
            new Case("cart", "jsonb", typed("jsonb", "{\"pen\": 2}"), typed("json", "{\"ink\": 1}")),
            new Case("document", "text", "document \"Z\u00fcrich\"", ""));

        for (String table : TABLES) {
            run("INSERT INTO " + table + " (id) VALUES (?) RETURNING id", id);
        }
        for (Case c : cases) {
            assign("first value", id, c, c.inserted, TABLES);
            assign("update", id, c, c.assigned, TABLES);
            assign("write back", id, c, run("SELECT " + c.column + " FROM ours WHERE id = ?", id).getObject(1), List.of("ours"));
        }
        report("totals", totals("ours"), totals("plain"));
    }
}
