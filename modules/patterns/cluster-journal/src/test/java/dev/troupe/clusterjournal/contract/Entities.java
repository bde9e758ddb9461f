package dev.troupe.clusterjournal.contract;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.contract.Program.Persist;
import dev.troupe.clusterjournal.contract.Program.Request;
import dev.troupe.clusterjournal.contract.Program.Then;
import dev.troupe.clusterjournal.contract.ScriptedActor.Report;
import dev.troupe.clusterjournal.contract.ScriptedActor.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.Recovery;

/** The persistent actors of one program. Use it for one request at a time. */
final class Entities {

  private record Handle(ActorRef actor, CompletableFuture<Void> stopped) {

    /** Fails if a plugin's failure stops the actor first. */
    CompletionStage<List<String>> ask(Function<CompletableFuture<List<String>>, Object> message) {
      var reply = new CompletableFuture<List<String>>();
      stopped.exceptionally(
          failure -> {
            reply.completeExceptionally(failure);
            return null;
          });
      actor.tell(message.apply(reply), ActorRef.noSender());
      return reply;
    }
  }

  private final ExtendedActorSystem system;
  private final Plugins plugins;
  private final String name;
  private final Map<String, Handle> running = new TreeMap<>();
  private int spawned;

  /**
   * @param name the unique prefix of the actors' names
   */
  Entities(ExtendedActorSystem system, Plugins plugins, String name) {
    this.system = system;
    this.plugins = plugins;
    this.name = name;
  }

  private Handle spawn(String id, Plugins with, Recovery recovery) {
    var stopped = new CompletableFuture<Void>();
    var props =
        Props.create(ScriptedActor.class, () -> ScriptedActor.create(id, with, recovery, stopped));
    return new Handle(system.systemActorOf(props, name + "-" + ++spawned), stopped);
  }

  private Handle actor(String id) {
    return running.computeIfAbsent(id, any -> spawn(id, plugins, Recovery.create()));
  }

  /** Returns the replies, or else what the next incarnation recovers. */
  CompletionStage<List<String>> run(String id, List<Request> requests, Then then) {
    Handle handle = actor(id);
    CompletionStage<List<String>> replies = issue(handle, requests, then);
    return switch (then) {
      case AWAIT_REPLIES -> replies;
      case CRASH -> replies.thenCompose(none -> handle.ask(Report::new));
      case STOP ->
          replies
              .thenCompose(none -> handle.stopped())
              .thenCompose(
                  stopped -> {
                    running.remove(id);
                    return actor(id).ask(Report::new);
                  });
    };
  }

  /**
   * On plugins that reorder requests, only a final write stays in flight. The others get all
   * requests at once, which must have the same effect as awaiting each.
   */
  private CompletionStage<List<String>> issue(Handle handle, List<Request> requests, Then then) {
    boolean endsWithWrite = !requests.isEmpty() && requests.getLast() instanceof Persist;
    int awaited = plugins.reordersRequests() ? requests.size() - (endsWithWrite ? 1 : 0) : 0;
    var all = new ArrayList<String>();
    CompletionStage<?> done = completedStage(null);
    for (Request request : requests.subList(0, awaited)) {
      done =
          done.thenCompose(
                  before -> handle.ask(to -> new Run(List.of(request), Then.AWAIT_REPLIES, to)))
              .thenAccept(all::addAll);
    }
    List<Request> rest = requests.subList(awaited, requests.size());
    return done.thenCompose(before -> handle.ask(to -> new Run(rest, then, to)))
        .thenAccept(all::addAll)
        .thenApply(none -> all.stream().sorted().toList());
  }

  /** Returns what a second actor of this id recovers. */
  CompletionStage<List<String>> inspect(String id, Recovery recovery) {
    Handle handle = spawn(id, plugins.forInspection(), recovery);
    return handle.ask(Report::new).whenComplete((seen, failure) -> system.stop(handle.actor()));
  }
}
