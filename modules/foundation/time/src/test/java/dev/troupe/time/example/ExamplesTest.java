package dev.troupe.time.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.time.generation.Generation;
import dev.troupe.time.lamport.LamportTime;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import org.junit.jupiter.api.Test;

/** Runs the examples of this module's manual page. */
class ExamplesTest {

  @Test
  void aLeaderThatWasReplacedPrintsNothing() {
    var printer = new Printer();
    var first = Generation.NONE.next();
    assertThat(printer.print(first, "page 1")).isTrue();
    assertThat(printer.print(first.next(), "page 2")).isTrue();
    assertThat(printer.print(first, "page 2")).isFalse();
    assertThat(printer.printed).containsExactly("page 1", "page 2");
  }

  @Test
  void aCauseHasALowerNumber() {
    var shop = LamportTime.zero("shop");
    var bank = LamportTime.zero("bank");

    shop = shop.next(); // The shop sends an order, with this timestamp.
    bank = bank.next(shop); // The bank receives it.
    assertThat(bank).isGreaterThan(shop);
  }

  @Test
  void noItemIsLostWhenBothSidesOfAPartitionFillACart() {
    Siblings<String> cart = Siblings.none();
    cart = cart.update(VersionVector.EMPTY, "ale", "node-1");
    var read = cart.context(); // returned to each reader, which passes it back with its write

    // During a partition, both sides accept a write.
    var left = cart.update(read, "ale, bread", "node-1");
    var right = cart.update(read, "ale, cheese", "node-2");

    // The partition heals. The writes were concurrent, so both values are kept.
    var both = left.sync(right);
    assertThat(both.values()).containsExactly("ale, bread", "ale, cheese");

    // The next reader merges the siblings and replaces both.
    var united = both.update(both.context(), "ale, bread, cheese", "node-1");
    assertThat(united.values()).containsExactly("ale, bread, cheese");
  }
}
