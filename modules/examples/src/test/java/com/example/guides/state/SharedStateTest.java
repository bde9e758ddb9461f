package com.example.guides.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.guides.state.Wishlists.Wishlist;
import com.example.shop.Order;
import dev.troupe.coordination.fencing.SqlFence;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.testkit.TroupeTestKit;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class SharedStateTest {
  private static final TroupeTestKit KIT = TroupeTestKit.create();

  @AfterAll
  static void close() {
    KIT.close();
  }

  @Test
  void concurrentCallersGetDifferentNumbers() {
    var numbers = new InvoiceNumbers(KIT.system());
    var calls = List.of(numbers.next(), numbers.next(), numbers.next());

    assertThat(calls.stream().map(KIT::await)).containsExactlyInAnyOrder(1L, 2L, 3L);
  }

  @Test
  void earlierHolderCannotBill() throws SQLException {
    var database = JdbcConnectionPool.create("jdbc:h2:mem:billing", "", "");
    try (var connection = database.getConnection();
        var sql = connection.createStatement()) {
      sql.execute(
          "CREATE TABLE troupe_fence (resource VARCHAR(200) PRIMARY KEY, token BIGINT NOT NULL)");
      sql.execute("INSERT INTO troupe_fence VALUES ('billing', 0)");
      sql.execute("CREATE TABLE orders (billed BOOLEAN)");
      sql.execute("INSERT INTO orders VALUES (FALSE), (FALSE), (TRUE)");

      assertThat(KIT.await(Billing.run(KIT.system(), database))).isEqualTo(2);
      assertThatThrownBy(() -> Billing.bill(database, 0))
          .isInstanceOf(SqlFence.StaleTokenException.class);
    } finally {
      database.dispose();
    }
  }

  @Test
  void retryReservesOnceAndAnOrderBeyondTheStockIsRejected() {
    var anvils = Warehouse.start(KIT.system());
    var order = new Order("o1", "ada", "anvil", 3);

    assertThat(KIT.await(Warehouse.reserve(anvils, order))).isEqualTo(2);
    assertThat(KIT.await(Warehouse.reserve(anvils, order))).isEqualTo(2);
    assertThatThrownBy(
            () -> KIT.await(Warehouse.reserve(anvils, new Order("o2", "bob", "anvil", 3))))
        .isInstanceOf(RejectedException.class)
        .hasMessageContaining("only 2 left");
    assertThat(KIT.await(anvils.query(new Warehouse.Left()))).isEqualTo(2);
  }

  @Test
  void concurrentWritesBecomeSiblingsWhichTheNextWriteMerges() {
    var store = Wishlists.start(KIT.system());
    var empty = KIT.await(store.get("ada"));
    KIT.await(store.put(empty, new Wishlist(Set.of("rope"))));
    KIT.await(store.put(empty, new Wishlist(Set.of("tent"))));

    assertThat(KIT.await(store.get("ada")).values()).hasSize(2);
    assertThat(KIT.await(Wishlists.read(store, "ada")).items()).containsOnly("rope", "tent");

    KIT.await(Wishlists.add(store, "ada", "anvil"));
    assertThat(KIT.await(store.get("ada")).values())
        .containsExactly(new Wishlist(Set.of("anvil", "rope", "tent")));
  }
}
