package dev.troupe.consensus.replicatedlog;

import java.util.concurrent.CompletableFuture;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apiguardian.api.API;

/**
 * One of the groups that have had a name. Incarnations share no log, and ignore each other's
 * messages.
 *
 * @param number how often a group of that name was deleted before
 */
@API(status = API.Status.INTERNAL)
public record Incarnation(String group, int number) {

  /** Returns the incarnation of a group that cannot be deleted, which is known at once. */
  public static CompletableFuture<Incarnation> first(String group) {
    return CompletableFuture.completedFuture(new Incarnation(group, 0));
  }

  /** Returns a name that no other incarnation has. That of the first one is the group's. */
  public String id() {
    return number == 0 ? group : group + "." + number;
  }

  /** Returns the group's name in an {@link #id}. */
  public static String groupOf(String id) {
    int dot = id.indexOf('.');
    return dot < 0 ? id : id.substring(0, dot);
  }

  /** Returns the id under which a node stores its log. */
  public PersistenceId persistenceId(String node) {
    return PersistenceId.of("replicated-log-" + id(), node);
  }

  /** Terms are fencing tokens, so they start above those of all earlier incarnations. */
  public long firstTerm() {
    return (long) number << Integer.SIZE;
  }
}
