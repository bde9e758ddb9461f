package dev.troupe.replication.partition;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** An agreement for tests: a map that one node holds for all. */
public final class Board implements Agreement {

  private static final ProtocolKey<Command> KEY = new ProtocolKey<>("board", Command.class);
  private static final NodeId HERE = new NodeId("board");

  sealed interface Command extends Wire {}

  record Watch(ActorRef<Texts> replyTo) implements Command {}

  record Write(Map<String, Optional<String>> expected, Map<String, String> texts)
      implements Command {}

  record Texts(SortedMap<String, String> texts, long version) implements Wire {}

  private final NodeContext node;
  private final ActorSystem<?> system;

  public Board(NodeContext node, ActorSystem<?> system) {
    this.node = node;
    this.system = system;
    node.discovery().peers(KEY).find(HERE);
  }

  /**
   * Creates the node that holds the map; name it {@code board}.
   *
   * @param texts the entries, which survive the node
   * @param version incremented by each write
   */
  public static Behavior<?> create(
      NodeContext node, SortedMap<String, String> texts, long[] version) {
    return Behaviors.<Command>setup(
        context -> {
          node.discovery().announce(KEY, context.getSelf());
          return Behaviors.receiveMessage(
              command -> {
                switch (command) {
                  case Watch(var replyTo) -> replyTo.tell(new Texts(texts, version[0]));
                  case Write(var expected, var written) -> {
                    if (expected.entrySet().stream()
                        .allMatch(it -> it.getValue().equals(text(texts, it.getKey())))) {
                      texts.putAll(written);
                      version[0]++;
                    }
                  }
                }
                return Behaviors.same();
              });
        });
  }

  private static Optional<String> text(Map<String, String> texts, String key) {
    return Optional.ofNullable(texts.get(key));
  }

  /** Polls every 100 ms. */
  @Override
  public void watch(Consumer<SortedMap<String, String>> listener) {
    system.systemActorOf(
        Behaviors.<Texts>setup(
            watcher ->
                Behaviors.withTimers(
                    timers -> {
                      var again = new Texts(new TreeMap<>(), -1);
                      timers.startTimerWithFixedDelay(again, Duration.ofMillis(100));
                      List<Long> seen = new ArrayList<>(List.of(0L));
                      return Behaviors.receiveMessage(
                          texts -> {
                            if (texts.version() > seen.getFirst()) {
                              seen.set(0, texts.version());
                              listener.accept(texts.texts());
                            } else if (texts.version() < 0) {
                              node.discovery().peers(KEY).tell(HERE, new Watch(watcher.getSelf()));
                            }
                            return Behaviors.same();
                          });
                    })),
        "board-watcher",
        Props.empty());
  }

  @Override
  public void write(Map<String, Optional<String>> expected, Map<String, String> texts) {
    node.discovery().peers(KEY).tell(HERE, new Write(expected, texts));
  }
}
