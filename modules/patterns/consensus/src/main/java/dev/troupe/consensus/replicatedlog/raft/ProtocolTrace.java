package dev.troupe.consensus.replicatedlog.raft;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.consensus.replicatedlog.Effect;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Event;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Letter.Append;
import dev.troupe.consensus.replicatedlog.Letter.AppendAnswer;
import dev.troupe.consensus.replicatedlog.Letter.Chunk;
import dev.troupe.consensus.replicatedlog.Letter.RequestVote;
import dev.troupe.consensus.replicatedlog.Letter.Vote;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.core.node.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * Writes each step as a line of JSON, in the vocabulary and order of etcd-io/raft's state trace
 * ({@code state_trace.go}), so that a specification for that trace can check a run. Steps without a
 * name there (pre-votes, reads, {@code TimeoutNow}) have no line.
 *
 * <p>The protocol state makes several changes in one step, and is observed only afterwards. This
 * class therefore keeps the state as of its last line and advances it change by change, so that
 * each line shows the state in which its action happened.
 *
 * <p>In etcd, a member sends itself a message for its own vote and for a leader's own entries. Here
 * such a message is sent when the write is submitted, and received when it is durable.
 */
@API(status = API.Status.INTERNAL)
public final class ProtocolTrace implements Observer {

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  /**
   * A member's acknowledgement to itself.
   *
   * @param number the number of the event that must be on disk
   */
  private record Own(long number, Letter letter) {}

  private final Consumer<String> lines;
  private ReplicatedLogState protocol;
  private Server server;

  // The state as of the last line

  private long term;
  private Optional<NodeId> vote;
  private Role role;
  private long commit;
  private long last;
  private Members members;

  // Since the last "Ready"

  private boolean anythingNew;
  private boolean lettersToOthers;
  private final Deque<Own> promises = new ArrayDeque<>();

  /**
   * @param lines receives each line, without a line terminator
   */
  public ProtocolTrace(Consumer<String> lines) {
    this.lines = lines;
  }

  @Override
  public void received(Letter letter) {
    name("Receive", letter.message()).ifPresent(name -> write(name, message(letter, server.self)));
  }

  @Override
  public void stepped(ReplicatedLogState stepped, List<Effect> effects) {
    if (protocol == null) {
      begin(stepped);
    }
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Persist(long number, Event event) -> persisted(number, event);
        case Effect.Send(NodeId to, Letter letter) -> sent(to, letter);
        default -> {
          // Not part of the specification.
        }
      }
    }
    follow();
    if (lettersToOthers || server.disk.isIdle()) {
      ready();
    }
  }

  private void begin(ReplicatedLogState first) {
    protocol = first;
    server = first.server();
    term = server.term();
    vote = server.votedFor();
    role = roleNow();
    commit = server.commit();
    last = server.log.lastIndex();
    members = server.members();
    write("InitState", null);
  }

  /** A pre-candidate is a follower to the specification: it has no new term and no vote yet. */
  private Role roleNow() {
    Role now = protocol.role().name();
    return now == Role.PRE_CANDIDATE ? Role.FOLLOWER : now;
  }

  private void persisted(long number, Event event) {
    switch (event) {
      case Event.TermStarted started -> follow();
      case Event.VoteCast(long inTerm, NodeId candidate) -> {
        follow();
        if (candidate.equals(server.self) && server.isVoter()) {
          promise(number, new Vote(true));
        }
      }
      case Event.Appended(List<Entry> entries) when role == Role.LEADER -> {
        long end = entries.getLast().index();
        if (end > last) {
          follow();
        }
        promise(number, new AppendAnswer(true, end, end, 0, 0, 0));
      }
      default -> {
        // Nobody waits for it.
      }
    }
    anythingNew = true;
  }

  private void promise(long number, Letter.Message message) {
    Letter letter = server.letter(message);
    write(name("Send", message).orElseThrow(), message(letter, server.self));
    promises.addLast(new Own(number, letter));
  }

  private void sent(NodeId to, Letter letter) {
    name("Send", letter.message())
        .ifPresent(
            name -> {
              if (!isOfTheLastLine(letter)) {
                follow();
              }
              write(name, message(letter, to));
              anythingNew = true;
              lettersToOthers = true;
            });
  }

  /**
   * Whether the message was created in the state of the last line. Within a step, a leader first
   * sends, and then advances its commit index or steps down. Responses come last.
   */
  private boolean isOfTheLastLine(Letter letter) {
    return letter.term() == term
        && switch (letter.message()) {
          case Append append -> role == Role.LEADER;
          case Chunk chunk -> role == Role.LEADER;
          case RequestVote request -> role == Role.CANDIDATE;
          default -> false;
        };
  }

  /** Writes the lines for submitting events to the disk and sending messages. */
  private void ready() {
    if (anythingNew) {
      write("Ready", null);
    }
    anythingNew = false;
    lettersToOthers = false;
  }

  /** Writes the lines for the state changes that have none yet. */
  private void follow() {
    while (!promises.isEmpty() && server.disk.isStored(promises.getFirst().number())) {
      ready();
      received(promises.removeFirst().letter());
    }
    role();
    commit();
    log();
    members();
  }

  private void role() {
    Role now = roleNow();
    if (now != role || server.term() != term) {
      promises.clear();
      if (role == Role.LEADER && now == Role.CANDIDATE) {
        role = Role.FOLLOWER;
        write("BecomeFollower", null);
      }
      if (now == Role.CANDIDATE) {
        vote = Optional.of(server.self);
      } else if (server.term() != term) {
        vote = Optional.empty();
      }
      term = server.term();
      role = now;
      write("Become" + roleName(), null);
    }
    vote = server.votedFor();
  }

  /** A follower's commit index advances with a received message, whose line shows it. */
  private void commit() {
    if (commit != server.commit()) {
      commit = server.commit();
      if (role == Role.LEADER) {
        write("Commit", null);
      }
    }
  }

  private void log() {
    while (role == Role.LEADER && last < server.log.lastIndex()) {
      if (server.log.get(last + 1).payload() instanceof Entry.NewMembers(Members next)) {
        write("ChangeConf", null, changes(server.log.membersAt(last), next));
      } else {
        write("Replicate", null);
      }
      last++;
    }
    last = server.log.lastIndex();
  }

  private void members() {
    if (!server.members().equals(members)) {
      var conf = JSON.objectNode();
      conf.set("newconf", names(server.members().voters()));
      write("ApplyConfChange", null, conf);
      members = server.members();
    }
  }

  /** The members that are added, with their roles, and removed. None when a change completes. */
  private static ObjectNode changes(Members before, Members after) {
    var nodes = new TreeSet<>(before.all());
    nodes.addAll(after.all());
    var changes = JSON.arrayNode();
    for (NodeId node : nodes) {
      boolean voted = before.voters().contains(node);
      boolean learned = before.learners().contains(node);
      if (after.voters().contains(node)) {
        if (!voted) {
          changes.add(change(node, "AddNewServer"));
        }
      } else if (after.learners().contains(node)) {
        if (!learned) {
          changes.add(change(node, "AddLearner"));
        }
      } else if (voted || learned) {
        changes.add(change(node, "RemoveServer"));
      }
    }
    return JSON.objectNode().set("changes", changes);
  }

  private static ObjectNode change(NodeId node, String action) {
    return JSON.objectNode().put("nid", node.name()).put("action", action);
  }

  private static Optional<String> name(String way, Letter.Message message) {
    return switch (message) {
      case Append append -> Optional.of(way + "AppendEntriesRequest");
      case AppendAnswer answer -> Optional.of(way + "AppendEntriesResponse");
      case RequestVote request -> Optional.of(way + "RequestVoteRequest");
      case Vote vote -> Optional.of(way + "RequestVoteResponse");
      case Chunk chunk -> Optional.of(way + "Snapshot");
      default -> Optional.empty();
    };
  }

  private void write(String name, ObjectNode message) {
    write(name, message, null);
  }

  /**
   * @param change the membership change, or null
   */
  private void write(String name, ObjectNode message, ObjectNode change) {
    var event = JSON.objectNode();
    event.put("name", name).put("nid", server.self.name());
    event
        .putObject("state")
        .put("term", term)
        .put("vote", vote.map(NodeId::name).orElse("0"))
        .put("commit", commit);
    event.put("role", "State" + roleName());
    event.put("log", last);
    event.putArray("conf").add(names(members.voters())).add(names(members.outgoing()));
    if (message != null) {
      event.set("msg", message);
    }
    if (change != null) {
      event.putObject("prop").set("cc", change);
    }
    lines.accept(JSON.objectNode().put("tag", "trace").set("event", event).toString());
  }

  private String roleName() {
    return switch (role) {
      case LEADER -> "Leader";
      case CANDIDATE -> "Candidate";
      case FOLLOWER, PRE_CANDIDATE -> "Follower";
    };
  }

  private static ArrayNode names(List<NodeId> nodes) {
    var names = JSON.arrayNode();
    nodes.forEach(node -> names.add(node.name()));
    return names;
  }

  private static ObjectNode message(Letter letter, NodeId to) {
    ObjectNode message =
        switch (letter.message()) {
          case Append it -> {
            String type = it.entries().isEmpty() ? "MsgHeartbeat" : "MsgApp";
            yield message(type, it.entries().size(), it.previousTerm(), it.previous())
                .put("commit", it.commit());
          }
          case AppendAnswer it when it.accepted() -> message("MsgAppResp", 0, 0, it.match());
          case AppendAnswer it ->
              message("MsgAppResp", 0, 0, it.previous())
                  .put("reject", true)
                  .put("rejectHint", it.hint());
          case RequestVote it -> message("MsgVote", 0, it.lastTerm(), it.lastIndex());
          case Vote it -> message("MsgVoteResp", 0, 0, 0).put("reject", !it.granted());
          // As in etcd's trace, the field of the entries has the snapshot's index.
          case Chunk it -> message("MsgSnap", it.index(), 0, 0);
          default ->
              throw new IllegalArgumentException(
                  "the Raft trace has no format for the message " + letter.message());
        };
    return message
        .put("term", letter.term())
        .put("from", letter.from().name())
        .put("to", to.name())
        .put("vote", "0");
  }

  private static ObjectNode message(String type, long entries, long logTerm, long index) {
    var message = JSON.objectNode().put("type", type);
    message.put("entries", entries).put("logTerm", logTerm).put("index", index);
    return message.put("commit", 0).put("reject", false).put("rejectHint", 0);
  }
}
