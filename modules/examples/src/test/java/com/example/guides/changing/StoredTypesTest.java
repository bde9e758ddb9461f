package com.example.guides.changing;

import com.example.guides.FakeCards;
import com.example.shop.Order;
import dev.troupe.core.extension.Compatibility;
import dev.troupe.testkit.TroupeExtension;
import dev.troupe.testkit.TroupeTestKit;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TroupeExtension.class)
class StoredTypesTest {

  @Test
  void changesAreSafeToDeploy(TroupeTestKit troupe) {
    // In your own test, call the code that registers your sagas and queues at startup.
    var cards = new FakeCards();
    var flow = new SagaFlow<>("order", 1, Order.class);
    flow.step("charge", it -> cards.charge(it.idempotencyKey(), it.data().cents())).asPivot();
    Transactions.get(troupe.system()).sagas(flow);

    Compatibility.check(troupe.system(), Path.of("src/test/stored-types.txt"));
  }
}
