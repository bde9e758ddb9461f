package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.transactions.placement.Partitions;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apiguardian.api.API;

/** Records the steps of each version of one definition. The first record of a version is final. */
@API(status = API.Status.INTERNAL)
public final class DefinitionCatalog {

  /**
   * Asks for the records of these versions.
   *
   * @param proposal is recorded first, unless its version has a record
   */
  public record Consult(List<Integer> versions, Optional<Outline> proposal, ActorRef<Found> replyTo)
      implements Wire {}

  /**
   * The records of those versions that have one.
   *
   * @param isInUse always true. A node of version 0.5 ignores the records otherwise
   */
  public record Found(boolean isInUse, List<Outline> recorded) implements Wire {
    public Optional<Outline> version(int number) {
      return recorded.stream().filter(it -> it.version() == number).findFirst();
    }
  }

  record Forwarded(Consult query) implements Partitions.ForCatalog {}

  /** The persisted event. */
  record VersionRecorded(Outline outline) implements Wire {}

  private DefinitionCatalog() {}

  static Behavior<Partitions.ForCatalog> create(NodeId owner) {
    return Behaviors.setup(context -> new Actor(owner, context));
  }

  private static final class Actor
      extends PersistentActor<
          Partitions.ForCatalog, VersionRecorded, NavigableMap<Integer, Outline>> {

    Actor(NodeId owner, ActorContext<Partitions.ForCatalog> context) {
      super(PersistenceId.of("saga-versions", owner.name()), context, NO_SNAPSHOTS);
    }

    @Override
    public NavigableMap<Integer, Outline> emptyState() {
      return new TreeMap<>();
    }

    @Override
    protected EventHandler<NavigableMap<Integer, Outline>, VersionRecorded> applyEvent() {
      return (before, event) -> {
        var after = new TreeMap<>(before);
        after.put(event.outline().version(), event.outline());
        return after;
      };
    }

    @Override
    public CommandHandler<Partitions.ForCatalog, VersionRecorded, NavigableMap<Integer, Outline>>
        commandHandler() {
      return (state, message) -> consult(state, ((Forwarded) message).query());
    }

    private Effect<VersionRecorded, NavigableMap<Integer, Outline>> consult(
        NavigableMap<Integer, Outline> state, Consult query) {
      var added = query.proposal().filter(it -> !state.containsKey(it.version()));
      return Effect()
          .persist(added.map(VersionRecorded::new).stream().toList())
          .thenReply(
              query.replyTo(),
              all ->
                  new Found(
                      true,
                      query.versions().stream().filter(all::containsKey).map(all::get).toList()));
    }
  }
}
