package dev.troupe.clusterjournal;

import dev.troupe.core.Bytes;
import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.AppendFile;
import dev.troupe.log.storage.CorruptFileException;
import dev.troupe.log.storage.ReadFile;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.storage.StorageFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/**
 * Copies a group's table files between nodes. It serves this node's files, and fetches missing ones
 * in pieces, one file at a time. Files with the same name have equivalent content, so any member
 * can be the source. A fetched file gets its name only after all its checksums are verified. Blocks
 * on file I/O.
 */
@API(status = API.Status.INTERNAL)
public final class FileExchange {

  private static final int PIECE_BYTES = 100_000;

  /** The number of pieces in flight. */
  private static final int WINDOW = 8;

  /** Without this, one fsync of gigabytes would delay the fsyncs of the Raft log. */
  private static final int FSYNC_EVERY_BYTES = 160 * PIECE_BYTES;

  /** Retries with the source of a partial file. Another source's bytes may differ. */
  private static final int RETRIES = 5;

  private static final String PART = ".part";
  private static final Duration PIECE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration PAUSE = Duration.ofMillis(100);

  public sealed interface Message {}

  /** Replaces the nodes to fetch from; the first is preferred. */
  public record Sources(List<NodeId> nodes) implements Message {}

  /** Replaces the files to fetch, which are listed newest first. */
  public record Fetch(List<String> files) implements Message {}

  record Read(String file, long offset, ActorRef<Message> replyTo) implements Message, Wire {}

  /**
   * @param size of the whole file, or -1 if the source does not have it
   */
  record Piece(String file, long offset, long size, Bytes bytes) implements Message, Wire {}

  /** Tells a source that the copy of its file was damaged, so that it checks the original. */
  record Verify(String file) implements Message, Wire {}

  private record Timeout() implements Message {}

  private final ActorContext<Message> context;
  private final TimerScheduler<Message> timers;
  private final Storage storage;
  private final Peers<Message> peers;
  private final Consumer<IOException> onDamage;
  private List<NodeId> sources = List.of();
  private List<String> wanted = new ArrayList<>();

  /** Index into {@link #sources} for the next attempt. */
  private int turn;

  // The transfer of the first wanted file; none while `writing` is null
  private NodeId source;
  private AppendFile writing;
  private long written;
  private long requested;
  private long size;
  private int retriesLeft;

  /**
   * @param onDamage is called when a local file turns out to be damaged
   */
  public static Behavior<Message> create(
      NodeContext node, String group, Storage storage, Consumer<IOException> onDamage) {
    return Actors.withTimers(
        (context, timers) -> {
          var key = new ProtocolKey<>("files-of-" + group, Message.class);
          node.discovery().announce(key, context.getSelf());
          Peers<Message> peers = node.discovery().peers(key);
          var exchange = new FileExchange(context, timers, storage, peers, onDamage);
          return Behaviors.receiveMessage(exchange::receive);
        });
  }

  private FileExchange(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      Storage storage,
      Peers<Message> peers,
      Consumer<IOException> onDamage) {
    this.context = context;
    this.timers = timers;
    this.storage = storage;
    this.peers = peers;
    this.onDamage = onDamage;
  }

  private Behavior<Message> receive(Message message) {
    try {
      handle(message);
    } catch (IOException e) {
      context
          .getLog()
          .warn(
              "A file transfer of {} failed and will be retried: {}",
              storage.describe(),
              e.toString());
      if (!(message instanceof Read || message instanceof Verify)) {
        retryAfter(PIECE_TIMEOUT);
      }
    }
    return Behaviors.same();
  }

  private void handle(Message message) throws IOException {
    switch (message) {
      case Sources(var nodes) -> sources = nodes;
      case Fetch(var files) -> fetch(files);
      case Read(var file, long offset, var replyTo) -> replyTo.tell(piece(file, offset));
      case Verify(var file) -> verify(file);
      case Piece piece when isNext(piece) -> take(piece);
      case Piece late -> {
        // It belongs to an attempt that was given up.
      }
      case Timeout timeout when retriesLeft > 0 -> {
        retriesLeft--;
        requested = written;
        request();
      }
      case Timeout timeout -> {
        turn++;
        begin();
      }
    }
  }

  /** Old files come first: they are the least likely to be merged away meanwhile. */
  private void fetch(List<String> files) throws IOException {
    Optional<String> current = wanted.stream().findFirst().filter(files::contains);
    wanted = new ArrayList<>(files.reversed());
    wanted.removeAll(storage.list());
    if (current.isPresent() && wanted.remove(current.get())) {
      wanted.addFirst(current.get());
    } else {
      turn = 0;
      begin();
    }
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

  private void verify(String file) throws IOException {
    try {
      LsmTree.verify(storage, file);
    } catch (CorruptFileException e) {
      onDamage.accept(e);
    } catch (NoSuchFileException e) {
      // It was deleted meanwhile, so it no longer matters.
    }
  }

  private boolean isNext(Piece piece) {
    return writing != null
        && piece.file().equals(wanted.getFirst())
        && piece.offset() == written
        && (written == 0 || piece.size() < 0 || piece.size() == size);
  }

  /** Starts the first wanted file from its beginning. */
  private void begin() throws IOException {
    abort();
    if (wanted.isEmpty()) {
      return;
    }
    if (sources.isEmpty()) {
      retryAfter(PAUSE);
      return;
    }
    source = sources.get(Math.floorMod(turn, sources.size()));
    written = 0;
    requested = 0;
    size = PIECE_BYTES; // until the first piece arrives
    writing = storage.openForAppend(wanted.getFirst() + PART);
    request();
  }

  private void abort() throws IOException {
    timers.cancel(new Timeout());
    retriesLeft = 0;
    AppendFile open = writing;
    writing = null;
    if (open != null) {
      open.close();
    }
    StorageFiles.delete(storage, file -> file.endsWith(PART));
  }

  /** Gives the attempt up. The next one uses the next source. */
  private void retryAfter(Duration delay) {
    try {
      abort();
    } catch (IOException e) {
      context.getLog().debug("The next attempt will delete the partial file: {}", e.toString());
    }
    timers.startSingleTimer(new Timeout(), delay);
  }

  private void request() {
    timers.startSingleTimer(new Timeout(), PIECE_TIMEOUT);
    for (; requested < Math.min(size, written + WINDOW * PIECE_BYTES); requested += PIECE_BYTES) {
      peers.tell(source, new Read(wanted.getFirst(), requested, context.getSelf()));
    }
  }

  private void take(Piece piece) throws IOException {
    if (piece.size() < 0) {
      retryAfter(PAUSE);
      return;
    }
    writing.append(ByteBuffer.wrap(piece.bytes().array()));
    written += piece.bytes().length();
    size = piece.size();
    retriesLeft = RETRIES;
    if (written % FSYNC_EVERY_BYTES == 0) {
      writing.force();
    }
    if (written < size) {
      request();
    } else {
      finish(wanted.getFirst());
    }
  }

  private void finish(String file) throws IOException {
    writing.force();
    try {
      LsmTree.verify(storage, file + PART);
    } catch (CorruptFileException e) {
      peers.tell(source, new Verify(file));
      throw e;
    }
    storage.rename(file + PART, file);
    storage.forceFolder();
    wanted.removeFirst();
    begin();
  }
}
