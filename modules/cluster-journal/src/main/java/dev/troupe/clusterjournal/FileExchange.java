package dev.troupe.clusterjournal;

import dev.troupe.core.Bytes;
import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.log.storage.AppendFile;
import dev.troupe.log.storage.ReadFile;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Copies the files of a group from node to node: gives out those of this node, and fetches those
 * that it lacks, one after the other and piece by piece. Files never change and are named after
 * what is in them, so whoever has one of that name will do.
 */
final class FileExchange {

  private static final int PIECE_BYTES = 100_000;

  /** Pieces that are asked for ahead. */
  private static final int WINDOW = 8;

  /** Else gigabytes would go to the disk at once, and the log's force would wait behind them. */
  private static final int FORCE_EVERY_BYTES = 160 * PIECE_BYTES;

  /** Whoever has given a part of a file is asked so often for more: another one's bytes differ. */
  private static final int TRIES = 5;

  private static final String PART = ".part";

  /** For a piece. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private static final Duration PAUSE = Duration.ofMillis(100);

  sealed interface Message {}

  /** Instead of what was to be fetched until now. */
  record Fetch(List<String> files) implements Message {}

  record Read(String file, long offset, ActorRef<Message> replyTo) implements Message, Wire {}

  /**
   * @param size of the whole file; -1 where there is none
   */
  record Piece(String file, long offset, long size, Bytes bytes) implements Message, Wire {}

  private record Silence() implements Message {}

  private final Storage storage;
  private final List<NodeId> others;
  private final Peers<Message> peers;
  private final ActorRef<Message> self;
  private final TimerScheduler<Message> timers;
  private List<String> wanted = new ArrayList<>();
  private AppendFile writing;
  private long written;
  private long requested;
  private long size;
  private int triesLeft;
  private int asked;

  /**
   * Blocks: it reads and writes files.
   *
   * @param members of the group
   */
  static Behavior<Message> create(
      NodeContext node, String group, List<NodeId> members, Storage storage) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  var key = new ProtocolKey<>("files-of-" + group, Message.class);
                  node.discovery().announce(key, context.getSelf());
                  var others = new ArrayList<>(members);
                  others.remove(node.id());
                  Peers<Message> peers = node.discovery().peers(key);
                  others.forEach(peers::find); // so that the first message finds its way
                  var exchange =
                      new FileExchange(storage, others, peers, context.getSelf(), timers);
                  return Behaviors.receiveMessage(exchange::receive);
                }));
  }

  private FileExchange(
      Storage storage,
      List<NodeId> others,
      Peers<Message> peers,
      ActorRef<Message> self,
      TimerScheduler<Message> timers) {
    this.storage = storage;
    this.others = others;
    this.peers = peers;
    this.self = self;
    this.timers = timers;
  }

  private Behavior<Message> receive(Message message) throws IOException {
    switch (message) {
      case Fetch(var files) -> {
        boolean busy = !wanted.isEmpty() && files.contains(wanted.getFirst());
        String first = busy ? wanted.getFirst() : files.getFirst();
        wanted = new ArrayList<>(files);
        wanted.remove(first);
        wanted.addFirst(first);
        if (!busy) {
          begin();
        }
      }
      case Read(var file, long offset, var replyTo) -> replyTo.tell(piece(file, offset));
      case Piece piece when isNext(piece) -> take(piece);
      case Piece late -> {
        // of somebody who was not waited for
      }
      case Silence silence when triesLeft > 0 -> {
        triesLeft--;
        requested = written;
        ask();
      }
      case Silence silence -> begin();
    }
    return Behaviors.same();
  }

  private Piece piece(String file, long offset) throws IOException {
    try (ReadFile in = storage.openForRead(file)) {
      long size = in.size();
      var bytes = ByteBuffer.allocate(Math.clamp(size - offset, 0, PIECE_BYTES));
      in.read(bytes, offset);
      return new Piece(file, offset, size, new Bytes(bytes.array()));
    } catch (NoSuchFileException e) {
      return new Piece(file, offset, -1, Bytes.NONE);
    }
  }

  private boolean isNext(Piece piece) {
    return !wanted.isEmpty()
        && piece.file().equals(wanted.getFirst())
        && piece.offset() == written
        && (written == 0 || piece.size() < 0 || piece.size() == size);
  }

  /** From the next member on the list. */
  private void begin() throws IOException {
    if (writing != null) {
      writing.close();
      writing = null;
    }
    written = 0;
    requested = 0;
    size = PIECE_BYTES; // the first piece tells
    triesLeft = 0;
    asked++;
    if (!wanted.isEmpty()) {
      for (String file : storage.list()) {
        if (file.endsWith(PART)) {
          storage.delete(file);
        }
      }
      writing = storage.openForAppend(wanted.getFirst() + PART);
      ask();
    }
  }

  private void ask() {
    timers.startSingleTimer(new Silence(), PATIENCE);
    for (; requested < Math.min(size, written + WINDOW * PIECE_BYTES); requested += PIECE_BYTES) {
      peers.tell(others.get(asked % others.size()), new Read(wanted.getFirst(), requested, self));
    }
  }

  private void take(Piece piece) throws IOException {
    if (piece.size() < 0) {
      triesLeft = 0;
      timers.startSingleTimer(new Silence(), PAUSE);
      return;
    }
    writing.append(ByteBuffer.wrap(piece.bytes().array()));
    written += piece.bytes().length();
    size = piece.size();
    triesLeft = TRIES;
    if (written % FORCE_EVERY_BYTES == 0) {
      writing.force();
    }
    if (written < size) {
      ask();
      return;
    }
    writing.force();
    storage.rename(wanted.getFirst() + PART, wanted.getFirst());
    storage.forceFolder();
    wanted.removeFirst();
    asked--; // who had this one may have the next
    timers.cancel(new Silence());
    begin();
  }
}
