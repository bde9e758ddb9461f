package dev.troupe.management;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.clusterjournal.JournalAdmin.Health;
import dev.troupe.core.extension.UnavailableException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apiguardian.api.API;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The checks that {@code reference.conf} registers. They pass if the application does not use the
 * cluster journal.
 */
@API(status = API.Status.INTERNAL)
public abstract sealed class JournalHealthCheck implements Supplier<CompletionStage<Boolean>> {

  /** Passes while this node's actors can persist. */
  @API(status = API.Status.INTERNAL)
  public static final class Readiness extends JournalHealthCheck {
    public Readiness(ActorSystem system) {
      super(system, JournalAdmin::readiness);
    }
  }

  /** Passes unless only a restart can repair this node. */
  @API(status = API.Status.INTERNAL)
  public static final class Liveness extends JournalHealthCheck {
    public Liveness(ActorSystem system) {
      super(system, admin -> CompletableFuture.completedStage(admin.liveness()));
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(JournalHealthCheck.class);

  /** Empty while the check passes. */
  private final AtomicReference<String> lastFailure = new AtomicReference<>("");

  private final ActorSystem system;
  private final Function<JournalAdmin, CompletionStage<Health>> check;

  private JournalHealthCheck(
      ActorSystem system, Function<JournalAdmin, CompletionStage<Health>> check) {
    this.system = system;
    this.check = check;
  }

  /** Returns the journal's extension, if the application uses the journal. */
  static Optional<JournalAdmin> adminOf(ActorSystem system) {
    return system.settings().config().getStringList("troupe.cluster-journal.nodes").isEmpty()
        ? Optional.empty()
        : Optional.of(JournalAdmin.get(Adapter.toTyped(system)));
  }

  /** Fails instead of returning false, because Pekko Management reports only a failure's reason. */
  @Override
  public CompletionStage<Boolean> get() {
    var admin = adminOf(system);
    if (admin.isEmpty()) {
      return CompletableFuture.completedFuture(true);
    }
    var result = new CompletableFuture<Boolean>();
    check
        .apply(admin.get())
        .whenComplete(
            (health, failure) -> {
              if (failure != null) {
                result.completeExceptionally(failure);
                return;
              }
              String line =
                  "%s check troupe-journal: %s"
                      .formatted(getClass().getSimpleName(), health.reason());
              logChange(health.healthy(), line);
              if (health.healthy()) {
                result.complete(true);
              } else {
                result.completeExceptionally(new UnavailableException(line));
              }
            });
    return result;
  }

  /** Pekko Management would log each failed probe, but {@code ArteryLogger} lowers its lines. */
  private void logChange(boolean passes, String line) {
    String previous = lastFailure.getAndSet(passes ? "" : line);
    if (passes && !previous.isEmpty()) {
      LOG.info("{} check troupe-journal passes now", getClass().getSimpleName());
    } else if (!passes && !previous.equals(line)) {
      LOG.warn("{}", line);
    }
  }
}
