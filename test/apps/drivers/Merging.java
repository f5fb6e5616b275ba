// Reads, changes and saves a row through JDBC; see types/clients.pl.
import java.sql.*;
import java.util.*;

public class Merging {
	static List<String> list(ResultSet row, String column) throws SQLException {
		return new ArrayList<>(Arrays.asList((String[]) row.getArray(column).getArray()));
	}

	public static void main(String[] args) throws SQLException {
		Connection connection = DriverManager.getConnection(args[0]);
		for (String table : List.of("ours", "plain")) {
			ResultSet row = connection.createStatement().executeQuery(
				"SELECT votes, done, tags, steps, meta, body FROM " + table + " WHERE id = " + args[1]);
			row.next();
			System.out.print(table);
			for (int i = 1; i <= 6; i++)
				System.out.print(" " + row.getMetaData().getColumnClassName(i) + " " + row.getObject(i));
			System.out.println();
			if (args.length < 3)
				continue;

			String word = args[2];
			List<String> tags = list(row, "tags");
			List<String> steps = list(row, "steps");
			tags.remove(word);
			tags.add("new " + word);
			steps.add("stir");
			PreparedStatement save = connection.prepareStatement("UPDATE " + table
				+ " SET votes = ?, done = ?, tags = ?, steps = ?, meta = ?, body = ? WHERE id = " + args[1]);
			save.setLong(1, row.getLong("votes") + 1);
			save.setBoolean(2, row.getBoolean("done") || word.equals("one"));
			save.setArray(3, connection.createArrayOf("text", tags.toArray()));
			save.setArray(4, connection.createArrayOf("text", steps.toArray()));
			save.setObject(5, row.getString("meta").replace("}", ", \"" + word + "\": true}"), Types.OTHER);
			save.setString(6, row.getString("body").replace(word, word.toUpperCase()));
			save.executeUpdate();
		}
	}
}
