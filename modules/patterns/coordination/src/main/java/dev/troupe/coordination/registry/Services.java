package dev.troupe.coordination.registry;

import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Different;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.config.Key.Write;
import dev.troupe.coordination.config.Key.WriteReply;
import dev.troupe.coordination.config.Watcher;
import dev.troupe.coordination.lease.HeldLease;
import dev.troupe.coordination.lease.LeaseHolder;
import dev.troupe.coordination.lease.LeaseHolder.News;
import dev.troupe.text.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A service registry. Each instance is a key, {@code services/NAME/INSTANCE}, that is attached to a
 * lease.
 */
public final class Services {

  private static final String PREFIX = "services/";
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private static final Duration AFTER_REJECTION = Duration.ofSeconds(10);

  /** The revision of a key that does not exist. */
  private static final long ABSENT = 0;

  private Services() {}

  /** The internal messages of a registration. */
  public sealed interface Message {}

  private record LeaseNews(News news) implements Message {}

  private record Written(HeldLease lease, Outcome<WriteReply> outcome) implements Message {}

  private record Again(HeldLease lease) implements Message {}

  /**
   * Creates an actor that keeps an instance registered for as long as it runs, and registers it
   * again after a lost lease.
   *
   * @param service the service's name, which must not be empty or contain {@code /}
   * @param instance unique within the service, such as the node's id
   * @param address whatever clients need to reach the instance
   */
  public static Behavior<Message> register(
      Coordination coordination, String service, String instance, String address) {
    String key = PREFIX + named(service) + "/" + instance;
    var put = List.of(Operation.put(key, address));
    return Behaviors.setup(
        context -> {
          // A write under a lost lease may arrive last. The condition keeps it from taking the key.
          BiConsumer<HeldLease, Long> write =
              (lease, revision) ->
                  context.pipeToSelf(
                      coordination.ask(
                          new Write(
                              lease.number(), List.of(Condition.revision(key, revision)), put)),
                      (outcome, never) -> new Written(lease, outcome));
          // Not isValid(): a late renewal can revive a lease that has run out, without any news.
          var held = new ArrayList<HeldLease>();
          var news = context.messageAdapter(News.class, LeaseNews::new);
          coordination.leases().tell(new LeaseHolder.Subscribe(news));
          return Behaviors.receiveMessage(
              message -> {
                switch (message) {
                  case LeaseNews(LeaseHolder.Held(HeldLease lease)) -> {
                    held.add(lease);
                    write.accept(lease, ABSENT);
                  }
                  case LeaseNews(LeaseHolder.Lost(HeldLease lease)) -> held.remove(lease);
                  case Written(HeldLease lease, Answered<WriteReply>(Different other))
                      when held.contains(lease) ->
                      write.accept(lease, other.present().getFirst().revision());
                  case Written(HeldLease lease, Refused<WriteReply>(String reason))
                      when held.contains(lease) -> {
                    context
                        .getLog()
                        .warn(
                            "Cannot register {}, will retry: {}",
                            Texts.oneLine(key),
                            Texts.oneLine(reason));
                    context.scheduleOnce(AFTER_REJECTION, context.getSelf(), new Again(lease));
                  }
                  case Written(HeldLease lease, var outcome) when !(outcome instanceof Answered) ->
                      context.scheduleOnce(RETRY_DELAY, context.getSelf(), new Again(lease));
                  case Again(HeldLease lease) when held.contains(lease) ->
                      write.accept(lease, ABSENT);
                  default -> {
                    // It is registered, or will be with the next lease.
                  }
                }
                return Behaviors.same();
              });
        });
  }

  /**
   * Creates an actor that reports the instances of a service with their addresses, at the start and
   * after every change.
   *
   * @param listener is called in that actor
   */
  public static Behavior<Watcher.Heard> observe(
      Coordination coordination, String service, Consumer<SortedMap<String, String>> listener) {
    String prefix = PREFIX + named(service) + "/";
    return Watcher.all(coordination, prefix, listener);
  }

  private static String named(String service) {
    if (service.isEmpty() || service.contains("/")) {
      throw new IllegalArgumentException(
          "invalid service name '%s': use at least one character, and no /".formatted(service));
    }
    return service;
  }
}
