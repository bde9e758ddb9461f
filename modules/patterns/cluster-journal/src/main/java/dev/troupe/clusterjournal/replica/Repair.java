package dev.troupe.clusterjournal.replica;

import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Files;
import dev.troupe.clusterjournal.state.GroupFiles;
import dev.troupe.consensus.replicatedlog.ReadPolicy;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.core.Bytes;
import dev.troupe.core.actor.Actors;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.CorruptFileException;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * Replaces a member's damaged files with those of a peer's snapshot, and stops when they are in
 * place. Members cut their files at different entries, so a single file cannot be replaced. The
 * member keeps its log and its vote; see {@link GroupFiles}. Blocks on file I/O.
 */
@API(status = API.Status.INTERNAL)
public final class Repair {

  private static final Duration TICK = Duration.ofMillis(250);
  private static final int TICKS_PER_CHECKPOINT = 8;
  private static final int TICKS_PER_WARNING = 240;

  /**
   * What a repair needs from its node.
   *
   * @param peers sends a request to the other members
   * @param fetch has files copied from them
   * @param checkpoint makes them take a snapshot soon
   * @param state receives the text for the status
   */
  public record Ports(
      Consumer<ReplicatedLog.Command> peers,
      Consumer<List<String>> fetch,
      Runnable checkpoint,
      Consumer<String> state) {}

  public sealed interface Message {}

  private record Tick() implements Message {}

  private record Replied(ReplicatedLog.Reply reply) implements Message {}

  private final ActorContext<Message> context;
  private final ActorRef<ReplicatedLog.Reply> replies;
  private final Storage storage;
  private final GroupFiles damaged;
  private final Ports ports;

  /** The peers' snapshots that are new enough, received since the last tick. */
  private final List<List<String>> offers = new ArrayList<>();

  /** Local files that need no check: verified here, or when they were copied. */
  private final Set<String> checked = new TreeSet<>();

  private List<String> chosen = List.of();
  private long ticks;

  public static Behavior<Message> create(Storage storage, GroupFiles damaged, Ports ports) {
    return Actors.withTimers(
        (context, timers) -> {
          timers.startTimerWithFixedDelay(new Tick(), TICK);
          return Behaviors.receiveMessage(new Repair(context, storage, damaged, ports)::receive);
        });
  }

  private Repair(ActorContext<Message> context, Storage storage, GroupFiles damaged, Ports ports) {
    this.context = context;
    this.replies = context.messageAdapter(ReplicatedLog.Reply.class, Replied::new);
    this.storage = storage;
    this.damaged = damaged;
    this.ports = ports;
  }

  private Behavior<Message> receive(Message message) {
    if (message instanceof Replied(var reply)) {
      if (reply instanceof Value value
          && Journal.CODEC.message(value.result().array()) instanceof Files(var names)
          && isNewEnough(names)) {
        offers.add(names);
      }
      return Behaviors.same();
    }
    try {
      if (isNewEnough(chosen) && missing().isEmpty()) {
        GroupFiles.writeRepair(storage, chosen);
        return Behaviors.stopped();
      }
      proceed();
    } catch (IOException e) {
      context
          .getLog()
          .warn(
              "Could not repair the damaged replica in {} from its peers: {}. The repair is retried automatically; if this repeats, check the disk",
              storage.describe(),
              e.toString());
    }
    return Behaviors.same();
  }

  private boolean isNewEnough(List<String> files) {
    return !files.isEmpty() && LsmTree.lastIndex(files) >= damaged.snapshotIndex();
  }

  private void proceed() throws IOException {
    List<String> missing = missing();
    boolean isAvailable =
        isNewEnough(chosen) && offers.stream().anyMatch(offer -> offer.containsAll(missing));
    if (!isAvailable && !offers.isEmpty()) {
      chosen = Collections.max(offers, Comparator.comparingLong(this::presentFiles));
    }
    if (!missing().isEmpty()) {
      ports.fetch().accept(missing());
    }
    if (++ticks % TICKS_PER_CHECKPOINT == 2 && offers.isEmpty()) {
      ports.checkpoint().run();
    }
    if (ticks % TICKS_PER_WARNING == 0 && offers.isEmpty()) {
      context
          .getLog()
          .error(
              "{} is damaged, and no other member offers a healthy copy. Start the other nodes of this group, or restore a backup with restore-to",
              storage.describe());
    }
    ports
        .state()
        .accept(
            offers.isEmpty() && ticks > TICKS_PER_CHECKPOINT
                ? "has no source: no other member offers a healthy copy. Start the other nodes of this group, or restore a backup with restore-to"
                : "is replacing damaged files. Check the disk, and stop no other node yet");
    offers.clear();
    var query = new Bytes(Journal.CODEC.bytes(new Journal.ReadFiles()));
    ports.peers().accept(new Read(0, ReadPolicy.LOCAL, query, replies));
  }

  /** Staying with the same peer keeps the files that were already copied useful. */
  private long presentFiles(List<String> offer) {
    return offer.stream().filter(chosen::contains).count();
  }

  /** A local file may have the same name as a peer's. It is kept only if it is intact. */
  private List<String> missing() throws IOException {
    for (String file : chosen) {
      if (!checked.contains(file) && storage.list().contains(file)) {
        try {
          LsmTree.verify(storage, file);
        } catch (CorruptFileException e) {
          storage.delete(file);
        }
      }
      checked.add(file);
    }
    var missing = new ArrayList<>(chosen);
    missing.removeAll(storage.list());
    return missing;
  }
}
