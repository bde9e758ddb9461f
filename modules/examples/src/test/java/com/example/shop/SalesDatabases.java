package com.example.shop;

import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;

/**
 * Gives each start of a node an empty database. Simulated nodes and runs share one JVM, so each
 * database needs its own name. A random name would not do, because it repeats with the seed.
 */
final class SalesDatabases {
  private static final AtomicInteger CREATED = new AtomicInteger();

  private SalesDatabases() {}

  static DataSource create() {
    var sales = new JdbcDataSource();
    sales.setURL("jdbc:h2:mem:sales%d;DB_CLOSE_DELAY=-1".formatted(CREATED.incrementAndGet()));
    return sales;
  }
}
