package dev.troupe.transactions.cqrs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.util.DriverDataSource;
import dev.troupe.core.PrivateServer;
import dev.troupe.core.sql.Sql;
import java.nio.file.Path;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Views on a database that they do not support. */
@Tag("slow")
class MariaDbTest {

  @Test
  void viewIsRejectedBeforeItChangesAnything() throws Exception {
    String program = PrivateServer.installed("mariadbd");
    try (var server = new PrivateServer()) {
      Path script = server.write("init.sql", "CREATE DATABASE shop;\n");
      server.start(
          "ready for connections",
          "KILL",
          program,
          "--no-defaults",
          "--datadir=" + script.getParent(),
          "--secure-file-priv=" + script.getParent(),
          "--init-file=" + script,
          "--socket=socket",
          "--pid-file=pid",
          "--bind-address=127.0.0.1",
          "--port=" + server.port(),
          "--skip-grant-tables",
          "--skip-name-resolve",
          "--innodb-log-file-size=4M");
      for (String term : List.of("CATALOG", "SCHEMA")) {
        String url =
            "jdbc:mariadb://127.0.0.1:%d/shop?sslMode=disable&useCatalogTerm=%s"
                .formatted(server.port(), term);
        var database = new DriverDataSource(url, null, new Properties(), null, null);
        var view = new Customers(database);
        assertThatThrownBy(() -> view.generations().prepare(false))
            .hasMessageContaining("views do not support MariaDB");
        assertThatThrownBy(view::rows).isInstanceOf(SQLFeatureNotSupportedException.class);
        try (var connection = database.getConnection()) {
          assertThat(Sql.select(connection, "SHOW TABLES")).isEmpty();
          assertThat(Sql.select(connection, "SHOW DATABASES"))
              .containsOnly("information_schema", "shop");
        }
      }
    }
  }
}
