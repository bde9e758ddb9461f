package dev.troupe.journal.rows;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** Reads the rows of a journal. No read writes anything. Thread-safe. */
@API(status = API.Status.INTERNAL)
public interface Rows {
  /**
   * Marks a journal plugin that has rows. The class has a constructor that takes the actor system.
   */
  @Retention(RetentionPolicy.RUNTIME)
  @interface ProvidedBy {
    Class<? extends Rows> value();
  }

  /**
   * Says whose rows to read, and how current they must be.
   *
   * @param writer the id's persistent actor, whose read fails once it was replaced
   * @param minVersion any replica that has this version may answer. The read fails if none has. If
   *     it is 0 and there is no writer, the read is linearizable
   */
  record Reader(String id, Optional<ActorRef<?>> writer, long minVersion) {
    public static Reader linearizable(String id) {
      return new Reader(id, Optional.empty(), 0);
    }
  }

  /**
   * A part of a scan.
   *
   * @param version of the id's rows; 0 if it has none
   * @param next the key after which a scan continues; empty at its end
   */
  record Page(long version, List<Row> rows, Optional<String> next) {}

  /** Returns whether the id may write rows. Once that is true, it stays so. */
  CompletionStage<Boolean> isAvailable(String id);

  /** Returns those of the rows that exist. */
  CompletionStage<List<Row>> get(Reader reader, List<String> keys);

  /**
   * Returns the next rows with a prefix. A page is also limited in bytes, so it can be short or
   * empty before the end.
   */
  CompletionStage<Page> scan(Reader reader, String prefix, String after, int limit);

  /**
   * Returns the rows of a journal plugin, if it has any. An empty id selects the default journal.
   */
  static Optional<Rows> of(ActorSystem<?> system, String plugin) {
    return JournalClass.of(system, plugin)
        .map(it -> it.getAnnotation(ProvidedBy.class))
        .map(it -> JournalClass.create(it.value(), system));
  }
}
