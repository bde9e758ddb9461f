package dev.troupe.transactions.passivation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Wire;
import dev.troupe.journal.rows.Row;
import dev.troupe.journal.rows.RowChanges;
import dev.troupe.journal.rows.Rows;
import dev.troupe.transactions.passivation.Passivation.Continuation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectFactories;
import org.junit.jupiter.api.Test;

/** An actor reads its own rows. Each version adds one row, whose key is that version. */
class RowReaderTest {
  private static final EffectFactories<Wire, String> EFFECTS = new EffectFactories<>();

  private final Queue<Continuation<String>> mailbox = new ArrayDeque<>();
  private final List<Row> found = new ArrayList<>();

  /** Answers from the oldest replica that the reader allows. */
  private static final class LaggingRows implements Rows {
    @Override
    public CompletionStage<List<Row>> get(Reader reader, List<String> keys) {
      var stored = keys.stream().filter(it -> Long.parseLong(it) <= reader.minVersion());
      return CompletableFuture.completedStage(stored.map(RowReaderTest::row).toList());
    }

    @Override
    public CompletionStage<Boolean> isAvailable(String id) {
      return CompletableFuture.completedStage(true);
    }

    @Override
    public CompletionStage<Page> scan(Reader reader, String prefix, String after, int limit) {
      throw new AssertionError("a lookup needs no scan");
    }
  }

  private static Row row(String key) {
    return new Row(key, new byte[1], Row.PERMANENT);
  }

  private RowReader<String> recoveredAt(long version) {
    var contexts = new ArrayList<ActorContext<String>>();
    BehaviorTestKit.create(
        Behaviors.<String>setup(
            context -> {
              contexts.add(context);
              return Behaviors.empty();
            }));
    var actor =
        new OwnerActor<>(
            contexts.getFirst(), "shard", "journal", EFFECTS, mailbox::add, (next, delay) -> {});
    return new RowReader<>(new LaggingRows(), actor, version);
  }

  private Effect<Wire, String> lookUp(RowReader<String> reader, List<String> keys) {
    return reader.get(
        keys,
        state -> lookUp(reader, keys),
        rows -> {
          found.addAll(rows);
          return EFFECTS.none();
        });
  }

  @Test
  void everyRowIsFoundAlthoughTheReplicaLags() {
    var reader = recoveredAt(5);
    for (long version = 6; version <= 20; version++) {
      reader.add(new RowChanges(version, List.of(row(String.valueOf(version))), List.of(), 0));
      reader.persisted(version);
    }
    List<String> keys = LongStream.rangeClosed(1, 20).mapToObj(String::valueOf).toList();

    lookUp(reader, keys);
    while (!mailbox.isEmpty()) {
      var _ = mailbox.remove().apply("state");
    }
    assertThat(found).extracting(Row::key).isEqualTo(keys);
  }
}
