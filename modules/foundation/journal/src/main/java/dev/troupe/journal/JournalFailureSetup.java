package dev.troupe.journal;

import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.setup.Setup;

/**
 * Sets the action to take when the journal fails permanently, because its disk failed or it could
 * not be opened. A node should exit here, since it can no longer persist anything.
 *
 * <p>With or without this setup, the journal logs an error and fails every write and recovery. The
 * callback runs once, on the committer's thread, before the writes in flight are failed. It must
 * not block.
 *
 * <p>It also runs, on another thread, if the journal's folder is deleted. Writes may then still
 * succeed.
 */
public final class JournalFailureSetup extends Setup {

  private final Consumer<Throwable> onFailure;

  /**
   * @param onFailure receives the cause of the failure
   */
  public JournalFailureSetup(Consumer<Throwable> onFailure) {
    this.onFailure = onFailure;
  }

  /** Returns the callback. */
  public Consumer<Throwable> onFailure() {
    return onFailure;
  }

  /**
   * Returns this system's callback, or else the one of {@code troupe.persistence.exit-on-failure}.
   */
  public static Consumer<Throwable> of(ActorSystem system) {
    Optional<JournalFailureSetup> setup = system.settings().setup().get(JournalFailureSetup.class);
    return setup.map(JournalFailureSetup::onFailure).orElse(failure -> exitIfConfigured(system));
  }

  private static void exitIfConfigured(ActorSystem system) {
    if (system.settings().config().getBoolean("troupe.persistence.exit-on-failure")) {
      CoordinatedShutdown.get(system).runAll(Reason.JOURNAL_FAILED);
    }
  }

  private enum Reason implements CoordinatedShutdown.Reason {
    JOURNAL_FAILED
  }
}
