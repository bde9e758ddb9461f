package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Journal.Change;
import dev.troupe.clusterjournal.Journal.Question;
import dev.troupe.clusterjournal.Journal.Refused;
import dev.troupe.clusterjournal.Split.NotYet;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeContext;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.pattern.Patterns;

/**
 * Asks groups by their numbers, also those that this node's settings do not name. For any thread.
 */
final class GroupClients implements Splitter.Groups {

  /** The last steps of a split take a few writes. */
  private static final Duration PAUSE = Duration.ofMillis(20);

  private record Client(ActorRef<GroupClient.Message> actor, Batches batches) {}

  private final ActorSystem<?> system;
  private final NodeContext node;
  private final ClusterJournalSettings settings;
  private final Map<Integer, Client> clients = new TreeMap<>();

  GroupClients(ActorSystem<?> system, NodeContext node, ClusterJournalSettings settings) {
    this.system = system;
    this.node = node;
    this.settings = settings;
    IntStream.range(0, settings.groups()).forEach(this::client); // to find the members early
  }

  private synchronized Client client(int group) {
    return clients.computeIfAbsent(group, this::start);
  }

  private Client start(int group) {
    String name = ClusterJournalSettings.group(group) + "-client";
    var actor =
        system.systemActorOf(GroupClient.create(node, settings, group), name, Props.empty());
    int mostBytes = settings.mostBytes(system.settings().config());
    return new Client(
        actor, new Batches(all -> ask(actor, GroupClient.Ask.CHANGE, all), mostBytes));
  }

  private static CompletionStage<Object> ask(
      ActorRef<GroupClient.Message> actor, long after, Object what) {
    var answer = new CompletableFuture<>();
    actor.tell(new GroupClient.Ask(after, new Bytes(Journal.FORM.bytes(what)), answer));
    return answer;
  }

  /** Fails when it is refused. */
  @Override
  public CompletionStage<Object> change(int group, Change change) {
    return served(() -> client(group).batches().change(change))
        .thenApply(
            answer -> {
              if (answer instanceof Refused(String why)) {
                throw new IllegalStateException(why);
              }
              return answer;
            });
  }

  @Override
  public CompletionStage<Object> read(int group, long after, Question question) {
    return served(() -> ask(client(group).actor(), after, question));
  }

  private CompletionStage<Object> served(Supplier<CompletionStage<Object>> ask) {
    return served(ask, node.monotonic().nanos() + settings.patience().toNanos());
  }

  private CompletionStage<Object> served(Supplier<CompletionStage<Object>> ask, long until) {
    return ask.get()
        .thenCompose(
            answer -> {
              if (!(answer instanceof NotYet)) {
                return CompletableFuture.completedStage(answer);
              }
              if (node.monotonic().nanos() > until) {
                throw new IllegalStateException(
                    "this is on its way to a new group, and has not arrived within "
                        + settings.patience());
              }
              return Patterns.after(PAUSE, system, () -> served(ask, until));
            });
  }
}
