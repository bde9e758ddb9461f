package dev.troupe.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/** Map keys that Jackson's default parser rejects as field names. */
public final class DifficultKeys {

  private DifficultKeys() {}

  /** Maps one very long key, and 10,000 whose hashes collide, to this value. */
  public static <V> SortedMap<String, V> to(V value) {
    var map = new TreeMap<String, V>();
    map.put("k".repeat(60_000), value);
    for (int i = 0; i < 10_000; i++) {
      map.put("app/settings/%03d/%03d/%03d".formatted(i / 900, i / 30 % 30, i % 30), value);
    }
    return map;
  }

  /** Asserts that Pekko's serializer reads each object back equal. */
  public static void assertReadBack(Wire... objects) {
    var kit =
        ActorTestKit.create(
            ConfigFactory.parseString("pekko.actor.provider = local")
                .withFallback(ConfigFactory.load()));
    try {
      for (Wire written : objects) {
        Wire read = kit.serializationTestKit().verifySerialization(written, false);
        assertThat(read.equals(written)).as("%s reads back equal", written.getClass()).isTrue();
      }
    } finally {
      kit.shutdownTestKit();
    }
  }
}
