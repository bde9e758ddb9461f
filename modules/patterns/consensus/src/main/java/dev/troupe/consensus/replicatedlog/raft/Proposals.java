package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Deferral;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Entry.Command;
import dev.troupe.consensus.replicatedlog.Entry.NewSession;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.OpenSession;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Overloaded;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.SessionExpired;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.SessionOpened;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Unknown;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.raft.Machine.Noted;
import dev.troupe.consensus.replicatedlog.raft.Machine.Opened;
import dev.troupe.consensus.replicatedlog.raft.Sessions.Done;
import dev.troupe.consensus.replicatedlog.raft.Sessions.Taken;
import dev.troupe.core.Bytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Appends clients' requests to the leader's log, and holds them until they are applied. */
final class Proposals {

  private record Waiting(long index, Request request, long deadline) {}

  private final Server server;
  private final ReplicatedLogSettings.Waiting limits;

  /** In log order, which is also the order of the deadlines. */
  private final Deque<Waiting> waiting = new ArrayDeque<>();

  /** The size of the proposed entries that are not committed yet. */
  private long bytes;

  Proposals(Server server) {
    this.server = server;
    this.limits = server.settings.waiting();
  }

  void open(OpenSession request, long now) {
    append(request, new NewSession(), now);
  }

  void propose(Propose request, long now) {
    var command = new Command(request.session(), request.id(), request.command());
    if (request.command().length() > limits.commandBytes()
        && request.session() != Seed.SESSION
        && server.machine.user.asSent(request.command().array()).length > limits.commandBytes()) {
      refuse(
          request,
          "the command has %d bytes, at most %d are allowed: split it, or raise max-command-bytes"
              .formatted(request.command().length(), limits.commandBytes()));
    } else if (request.session() != Propose.NO_SESSION && request.id() < 1) {
      refuse(request, "the commands of a session are numbered from 1, not " + request.id());
    } else if (fault(command).isPresent()) {
      refuse(request, fault(command).get());
    } else {
      switch (server.machine.peek(command)) {
        case Done(long index, Bytes first) ->
            server.answer(request.replyTo(), new Applied(request.id(), index, first));
        case Taken(long index) -> server.answer(request.replyTo(), conflict(request, index));
        // Earlier entries may not be applied yet, so the sessions decide when this one is.
        default -> {
          if (!server.machine.takesOver(request, server.members().featureLevel())) {
            append(request, command, now);
          }
        }
      }
    }
  }

  /** Uses the level at the end of the log, which is where the command would be applied. */
  private Optional<String> fault(Command command) {
    return server.machine.fault(command, server.members().featureLevel());
  }

  private void refuse(Request request, String why) {
    server.answer(request.replyTo(), new Refused(request.id(), why, true));
  }

  private static Refused conflict(Request request, long index) {
    String why =
        "another command of this session has sequence %d, at index %d: take a new sequence for a new command"
            .formatted(request.id(), index);
    return new Refused(request.id(), why, true, true);
  }

  private void append(Request request, Entry.Payload payload, long now) {
    long entries = server.log.lastIndex() - server.commit();
    long more = Entry.bytes(payload);
    if (entries >= limits.entries() || bytes + more > limits.bytes() && bytes > 0) {
      server.answer(request.replyTo(), new Overloaded(request.id(), entries, bytes));
      return;
    }
    var entry = append(payload, now);
    waiting.addLast(new Waiting(entry.index(), request, now + limits.patience().toNanos()));
  }

  /** Appends a command or a session, which counts as waiting until it is applied. */
  Entry append(Entry.Payload payload, long now) {
    var entry = server.append(payload, now);
    bytes += entry.bytes();
    return entry;
  }

  /** Replies to the client of an applied entry, if it is still waiting. */
  void applied(Entry entry, Machine.Outcome outcome) {
    boolean own = entry.term() == server.term();
    if (own && (entry.payload() instanceof NewSession || entry.payload() instanceof Command)) {
      bytes -= entry.bytes();
    }
    if (!waiting.isEmpty() && waiting.getFirst().index() == entry.index()) {
      Request request = waiting.removeFirst().request();
      server.answer(request.replyTo(), reply(request, outcome));
    }
  }

  private static Reply reply(Request request, Machine.Outcome outcome) {
    return switch (outcome) {
      case Opened(long session) -> new SessionOpened(request.id(), session);
      case Done(long index, Bytes answer) -> new Applied(request.id(), index, answer);
      case Sessions.Expired expired ->
          new SessionExpired(
              request.id(), request instanceof Propose propose ? propose.session() : 0);
      case Taken(long index) -> conflict(request, index);
      case Machine.Deferred deferred -> new Refused(request.id(), Deferral.REASON);
      case Noted noted ->
          throw new IllegalStateException("a client request cannot have the outcome " + noted);
    };
  }

  long deadline() {
    return waiting.isEmpty() ? Long.MAX_VALUE : waiting.getFirst().deadline();
  }

  /** Times requests out. Their outcome is unknown, because they may still be committed. */
  void giveUp(long now) {
    while (deadline() <= now) {
      unknown(waiting.removeFirst().request(), "no quorum acknowledged the entry in time");
    }
  }

  /**
   * Fails all requests with an unknown outcome: the next leader may commit or replace their
   * entries.
   */
  void leave() {
    waiting.forEach(
        left -> unknown(left.request(), "the leader stepped down before the entry was committed"));
    waiting.clear();
  }

  private void unknown(Request request, String why) {
    server.answer(request.replyTo(), new Unknown(request.id(), why));
  }
}
