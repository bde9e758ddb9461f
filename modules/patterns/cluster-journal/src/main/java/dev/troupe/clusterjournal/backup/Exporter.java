package dev.troupe.clusterjournal.backup;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.clusterjournal.protocol.Archive.Data;
import dev.troupe.clusterjournal.protocol.Archive.Mark;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.state.JournalMachine;
import dev.troupe.clusterjournal.state.TreeCopy;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Transcript;
import dev.troupe.consensus.replicatedlog.raft.LogAccess;
import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.ProtocolKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * Serves the states and logs of this node's members to the node that takes a backup. Each is an
 * <em>export</em>: a stream that is read page by page, and dropped when it is no longer renewed.
 */
@API(status = API.Status.INTERNAL)
public final class Exporter {

  static final ProtocolKey<Message> KEY =
      new ProtocolKey<>("cluster-journal-exporter", Message.class);

  static final Duration EXPIRY = Duration.ofSeconds(30);

  /** A page must fit into a frame. */
  private static final int PAGE_BYTES = 100_000;

  public sealed interface Message {}

  /**
   * Reads a group's {@link Position} linearizably.
   *
   * @param holds see {@link LogAccess#read}
   * @param export the number under which to export the state at that position; 0 for none
   */
  record Locate(String group, boolean holds, long export, ActorRef<Reply> replyTo)
      implements Message, Wire {}

  /** Exports entries, and replies with the first {@link Page}. */
  record OpenLog(String group, Mark after, long upTo, long export, ActorRef<Reply> replyTo)
      implements Message, Wire {}

  /** Reads the next {@link Page}, or repeats the last one. */
  record ReadPage(long export, long number, ActorRef<Reply> replyTo) implements Message, Wire {}

  /** Reports the end of the last increment. */
  record Keep(String group, long after) implements Message, Wire {}

  record Renew(long export) implements Message, Wire {}

  private record Opened(long export, Source<Data, NotUsed> data) implements Message {}

  private record Expired(long export) implements Message {}

  sealed interface Reply extends Wire {}

  /**
   * @param hasData whether a restore would overwrite data of the application
   */
  public record Position(long index, long term, int featureLevel, boolean hasData)
      implements Reply {}

  /** The page after the last has no data. */
  record Page(Optional<Data> data) implements Reply {}

  record Failed(String reason, boolean entriesGone) implements Reply {}

  private record Export(SinkQueueWithCancel<Data> queue, long number, CompletionStage<Page> page) {}

  private final ActorSystem<?> system;
  private final ActorRef<Message> self;
  private final TimerScheduler<Message> timers;
  private final NodeContext node;
  private final Map<Long, Export> exports = new TreeMap<>();

  private Exporter(
      ActorContext<Message> context, TimerScheduler<Message> timers, NodeContext node) {
    this.system = context.getSystem();
    this.self = context.getSelf();
    this.timers = timers;
    this.node = node;
    node.discovery().announce(KEY, self);
  }

  public static void start(ActorSystem<?> system, NodeContext node) {
    Behavior<Message> actor =
        Actors.withTimers(
            (context, timers) ->
                Behaviors.receiveMessage(new Exporter(context, timers, node)::receive));
    Actors.start(system, KEY.name(), actor);
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Locate it ->
          reply(
              it.replyTo(),
              LogAccess.of(system, node, it.group())
                  .thenCompose(log -> log.read(it.holds(), state -> locate(state, it.export()))));
      case OpenLog it -> {
        open(it.export(), entries(it));
        reply(it.replyTo(), page(it.export(), 0));
      }
      case Opened(long export, var data) -> open(export, data);
      case ReadPage it -> reply(it.replyTo(), page(it.export(), it.number()));
      case Keep it ->
          LogAccess.of(system, node, it.group()).thenAccept(log -> log.keepAfter(it.after()));
      case Renew(long export) -> timers.startSingleTimer(new Expired(export), EXPIRY);
      case Expired(long export) ->
          Optional.ofNullable(exports.remove(export)).ifPresent(it -> it.queue().cancel());
    }
    return Behaviors.same();
  }

  /** Runs on the member's thread. */
  private Position locate(LogAccess.Applied state, long export) {
    if (export != 0 && state.machine() instanceof JournalMachine journal) {
      TreeCopy copy = journal.copy();
      self.tell(
          new Opened(export, Source.unfoldResource(() -> copy, TreeCopy::next, TreeCopy::close)));
    } else if (export != 0) {
      Callable<byte[]> image = state.capture().get();
      self.tell(
          new Opened(
              export,
              Source.lazyCompletionStage(
                  () -> Blocking.call(system, () -> new Data(image.call(), 0, 0)))));
    }
    return new Position(
        state.index(), state.term(), state.featureLevel(), state.machine().hasApplicationData());
  }

  private Source<Data, NotUsed> entries(OpenLog range) {
    return Source.<Mark, List<Entry>>unfoldAsync(
            range.after(),
            at ->
                at.index() == range.upTo()
                    ? completedStage(Optional.empty())
                    : LogAccess.of(system, node, range.group())
                        .thenCompose(log -> log.entriesAfter(at.index(), at.term(), range.upTo()))
                        .thenApply(
                            some ->
                                Optional.of(
                                    Pair.create(
                                        new Mark(some.getLast().index(), some.getLast().term(), 0),
                                        some))))
        .map(some -> new Data(new Transcript(Optional.empty(), some).bytes(), 0, 0));
  }

  /** A message can be delivered twice, so an export that exists stays. */
  private void open(long export, Source<Data, NotUsed> data) {
    var queue =
        data.withAttributes(Attributes.inputBuffer(1, 1))
            .mapConcat(Exporter::pages)
            .runWith(Sink.queue(), system);
    if (exports.putIfAbsent(export, new Export(queue, -1, null)) != null) {
      queue.cancel();
    }
    timers.startSingleTimer(new Expired(export), EXPIRY);
  }

  private static List<Data> pages(Data all) {
    var pages = new ArrayList<Data>();
    for (int at = 0; at < all.bytes().length; at += PAGE_BYTES) {
      byte[] some =
          Arrays.copyOfRange(all.bytes(), at, Math.min(at + PAGE_BYTES, all.bytes().length));
      pages.add(at == 0 ? new Data(some, all.ids(), all.events()) : new Data(some, 0, 0));
    }
    return pages;
  }

  private CompletionStage<Page> page(long export, long number) {
    Export at =
        exports.computeIfPresent(
            export,
            (same, it) ->
                it.number() + 1 == number
                    ? new Export(it.queue(), number, it.queue().pull().thenApply(Page::new))
                    : it);
    timers.startSingleTimer(new Expired(export), EXPIRY);
    return at != null && at.number() == number
        ? at.page()
        : failedStage(
            new UnavailableException("it has restarted, or was unreachable for too long"));
  }

  private static void reply(ActorRef<Reply> to, CompletionStage<? extends Reply> result) {
    result.whenComplete(
        (reply, failure) ->
            to.tell(
                failure == null
                    ? reply
                    : new Failed(
                        Failures.message(failure),
                        Failures.cause(failure) instanceof LogAccess.EntriesGoneException)));
  }
}
