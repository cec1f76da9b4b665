import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A connection to SHOP_DATABASE. Each statement is committed immediately. */
class Database {
    private final Connection connection;

    Database() throws SQLException {
        URI url = URI.create(System.getenv("SHOP_DATABASE"));
        String[] login = (url.getUserInfo() == null ? System.getProperty("user.name") : url.getUserInfo()).split(":", 2);
        String address = url.getHost() + ":" + (url.getPort() < 0 ? 5432 : url.getPort()) + url.getRawPath();
        String options = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
        connection = DriverManager.getConnection(
                "jdbc:postgresql://" + address + options, login[0], login.length > 1 ? login[1] : "");
    }

    /** Executes a statement, and returns the first column of its result, if any. */
    List<String> run(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int index = 0; index < values.length; index++) {
                statement.setObject(index + 1, values[index]);
            }
            List<String> column = new ArrayList<>();
            if (statement.execute()) {
                for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    column.add(rows.getString(1));
                }
            }
            return column;
        }
    }
}
