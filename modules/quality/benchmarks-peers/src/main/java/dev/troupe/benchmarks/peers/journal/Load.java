package dev.troupe.benchmarks.peers.journal;

import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.load.ClosedLoop.Client;
import dev.troupe.core.ask.Asks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** The workloads for each journal. */
public final class Load {

  public static final List<Integer> ACTORS = List.of(1, 16, 256);

  /** The number of events per entity. */
  public static final int EVENTS = 12;

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String EVENT = "x".repeat(256);

  private Load() {}

  /** Returns when an entity can write on each system, which requires the cluster to have formed. */
  public static void ready(List<? extends ActorSystem<?>> systems) throws Exception {
    for (var system : systems) {
      for (int i = 0; ; i++) {
        String name = "ready-%d-%d".formatted(systems.indexOf(system), i);
        var entity = system.systemActorOf(new Entity(name), name, Props.empty());
        try {
          ask(system, entity, EVENT, Duration.ofSeconds(15));
          break;
        } catch (ExecutionException notYet) {
          if (i == 9) {
            throw notYet;
          }
        }
      }
    }
  }

  /** Returns the entity's number of events. */
  private static int ask(
      ActorSystem<?> system, ActorRef<Entity.Command> entity, String text, Duration timeout)
      throws ExecutionException, InterruptedException {
    CompletionStage<Integer> count =
        Asks.get(system).ask(entity, to -> new Entity.Command(text, to), timeout);
    return count.toCompletableFuture().get();
  }

  /** Returns clients that each make one entity write, with the entities spread over the systems. */
  public static List<Client> clients(List<? extends ActorSystem<?>> systems) {
    return IntStream.range(0, ACTORS.getLast())
        .<Client>mapToObj(
            i -> {
              var system = systems.get(i % systems.size());
              var entity = system.systemActorOf(new Entity("few-" + i), "few-" + i, Props.empty());
              return () -> ask(system, entity, EVENT, TIMEOUT) > 0;
            })
        .toList();
  }

  /** Returns the events per second that the clients write. */
  public static double perSecond(List<Client> clients, Duration time) {
    return ClosedLoop.run(clients, time).requireNoFailures().perSecond();
  }

  /** One of many numbered tasks. */
  public interface Task {
    void run(int number) throws Exception;
  }

  /** Runs the tasks 64 at a time, and returns the total seconds. */
  public static double each(int count, Task task) throws Exception {
    long begin = System.nanoTime();
    int threads = 64;
    try (ExecutorService workers = Executors.newFixedThreadPool(threads)) {
      var loops = new ArrayList<Callable<Void>>();
      for (int first : IntStream.range(0, threads).toArray()) {
        loops.add(
            () -> {
              for (int i = first; i < count; i += threads) {
                task.run(i);
              }
              return null;
            });
      }
      for (var loop : workers.invokeAll(loops)) {
        loop.get();
      }
    }
    return (System.nanoTime() - begin) / 1e9;
  }

  /**
   * Starts an entity, writes the event unless it is empty, checks that it has one, and stops it.
   */
  public static void once(ActorSystem<?> system, String id, String event) throws Exception {
    var entity = system.systemActorOf(new Entity(id), id, Props.empty());
    int count = ask(system, entity, event, TIMEOUT);
    stop(system, entity);
    if (count != 1) {
      throw new IllegalStateException("%s has %d events".formatted(id, count));
    }
  }

  public static void stop(ActorSystem<?> system, ActorRef<?> entity) {
    Adapter.toClassic(system).stop(Adapter.toClassic(entity));
  }

  /** Starts an entity, writes this many events, and checks that it has all its events. */
  public static ActorRef<?> use(ActorSystem<?> system, String id, int events) throws Exception {
    var entity = system.systemActorOf(new Entity(id), id, Props.empty());
    for (int i = 0; i < events; i++) {
      ask(system, entity, EVENT, TIMEOUT);
    }
    int count = ask(system, entity, "", TIMEOUT);
    if (count != EVENTS) {
      throw new IllegalStateException("%s has %d events".formatted(id, count));
    }
    return entity;
  }
}
