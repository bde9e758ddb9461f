package dev.troupe.journal.rows;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Says whose writes a replicated journal commits from this node. It is only a hint. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public interface Leadership {

  /**
   * Marks a journal plugin that has leaders. The class has a constructor that takes the actor
   * system.
   */
  @Retention(RetentionPolicy.RUNTIME)
  @interface ProvidedBy {
    Class<? extends Leadership> value();
  }

  /** Returns whether this node has led the group of a persistence id for some seconds. */
  boolean isStableLeaderOf(String id);

  /** Returns the leadership of the default journal, if that has leaders. */
  static Optional<Leadership> of(ActorSystem<?> system) {
    return JournalClass.of(system, "")
        .map(it -> it.getAnnotation(ProvidedBy.class))
        .map(it -> JournalClass.create(it.value(), system));
  }
}
