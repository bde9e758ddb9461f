package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Journal.Change;
import dev.troupe.clusterjournal.Journal.Changes;
import dev.troupe.clusterjournal.Journal.Claim;
import dev.troupe.clusterjournal.Journal.Claimed;
import dev.troupe.clusterjournal.Journal.GroupsBegun;
import dev.troupe.clusterjournal.Journal.Question;
import dev.troupe.clusterjournal.Journal.ReadGroups;
import dev.troupe.clusterjournal.Journal.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.core.Bytes;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.Props;

/**
 * The cluster's journal as this node has it: its members of the groups, and the way to all groups.
 * Starts with the actor system, since others count on its copies.
 */
public final class JournalGroups implements Extension {

  /** Named in {@code reference.conf}. */
  public static final class Id extends ExtensionId<JournalGroups> {

    private static final Id INSTANCE = new Id();

    /** Called by Pekko. */
    public static Id getInstance() {
      return INSTANCE;
    }

    @Override
    public JournalGroups createExtension(ActorSystem<?> system) {
      return new JournalGroups(system);
    }
  }

  /** What a change has besides its events. */
  private static final int OF_A_CHANGE = 4096;

  private final ActorSystem<?> system;
  private final ClusterJournalSettings settings;
  private final List<ActorRef<GroupClient.Message>> groups = new ArrayList<>();
  private final List<Batches> batches = new ArrayList<>();

  /** Null, as the next one, where there is no such journal. */
  private final NodeContext node;

  private final Claims claims;

  private final GroupCount count;

  private JournalGroups(ActorSystem<?> system) {
    this.system = system;
    var config = system.settings().config();
    this.settings = ClusterJournalSettings.from(config);
    if (settings.nodes().isEmpty()) {
      this.node = null;
      this.claims = null;
      this.count = null;
      return;
    }
    String id = settings.node().isEmpty() ? system.address().getHost().orElse("") : settings.node();
    this.node = LiveNode.of(new NodeId(id), system, Trace.none());
    if (!settings.nodes().contains(node.id())) {
      system
          .log()
          .info(
              "{}.nodes does not name this node, which is {}: it keeps no copy of the journal",
              ClusterJournalSettings.PATH,
              node.id());
    }
    this.claims = new Claims(system, node.random("writers"), this::claim);
    this.count = new GroupCount(settings.groups(), new Counted());
    for (int i = 0; i < settings.groups(); i++) {
      String name = ClusterJournalSettings.group(i);
      if (settings.membersOf(i).contains(node.id())) {
        var member = JournalNode.create(node, settings, i, settings.log(config, i));
        system.systemActorOf(member, name, Props.empty());
      }
      groups.add(
          system.systemActorOf(
              GroupClient.create(node, settings, i), name + "-client", Props.empty()));
      int number = i;
      batches.add(new Batches(changes -> send(number, changes), settings.mostBytes(config)));
    }
  }

  /** That of an actor system whose journal this is. */
  static JournalGroups in(ActorSystem<?> system) {
    var groups = system.registerExtension(Id.INSTANCE);
    if (groups.claims == null) {
      throw new IllegalArgumentException(
          "%s.nodes = []: name the nodes that keep the journal, at least three of them, the same list on all nodes"
              .formatted(ClusterJournalSettings.PATH));
    }
    return groups;
  }

  /** Of events that are written together. */
  int mostBytes() {
    return settings.mostBytes(system.settings().config()) - OF_A_CHANGE;
  }

  /** Where ids of these slices are, both ends included. */
  IntStream having(int fromSlice, int toSlice) {
    return IntStream.rangeClosed(settings.groupOf(fromSlice), settings.groupOf(toSlice));
  }

  /** In milliseconds since 1970, by this node's clock. */
  long now() {
    return node.wall().now().toEpochMilli();
  }

  /** Who may write under which id. */
  Claims claims() {
    return claims;
  }

  /** The nodes that keep the journal, as this one's settings name them. */
  List<NodeId> nodes() {
    return settings.nodes();
  }

  /** Where a group's members are found. */
  Peers<ReplicatedLog.Command> members(String group) {
    return node.discovery().peers(ReplicatedLog.key(group));
  }

  /** How many there are. */
  int count() {
    return groups.size();
  }

  private CompletionStage<Claimed> claim(String id, long writer) {
    return change(id, new Claim(id, writer, count())).thenApply(Claimed.class::cast);
  }

  /**
   * Has a change made, by a group that has it on the disks of a majority then.
   *
   * @return the answer; a failure when there is none in time, and then nobody knows
   */
  CompletionStage<Object> change(String id, Change change) {
    if (id.length() > EntityKeys.LONGEST_ID) {
      return CompletableFuture.failedStage(
          new IllegalArgumentException(ClusterJournal.tooLong(id)));
    }
    return change(settings.groupOf(id), change);
  }

  CompletionStage<Object> change(int group, Change change) {
    return count.whenKnown(group, () -> changeNow(group, change));
  }

  private CompletionStage<Object> changeNow(int group, Change change) {
    return batches
        .get(group)
        .change(change)
        .thenApply(
            answer -> {
              if (answer instanceof Refused(String why)) {
                throw new IllegalStateException(why);
              }
              return answer;
            });
  }

  private CompletionStage<Object> send(int group, Changes changes) {
    return ask(group, GroupClient.Ask.CHANGE, changes);
  }

  /** Asks for what all changes so far have led to. */
  <R> CompletionStage<R> read(String id, Question question, Class<R> answer) {
    return read(settings.groupOf(id), question, answer);
  }

  <R> CompletionStage<R> read(int group, Question question, Class<R> answer) {
    return read(group, GroupClient.Ask.EVERYTHING, question, answer);
  }

  private <R> CompletionStage<R> read(int group, long after, Question question, Class<R> answer) {
    return count.whenKnown(group, () -> ask(group, after, question)).thenApply(answer::cast);
  }

  /** Asks for what an actor needs that has claimed the id: it is there since. */
  <R> CompletionStage<R> readClaimed(String id, Question question, Class<R> answer) {
    long after = claims.index(id).orElse(GroupClient.Ask.EVERYTHING);
    return read(settings.groupOf(id), after, question, answer);
  }

  private CompletionStage<Object> ask(int group, long after, Object what) {
    var answer = new CompletableFuture<>();
    var bytes = new Bytes(Journal.FORM.bytes(what));
    groups.get(group).tell(new GroupClient.Ask(after, bytes, answer));
    return answer;
  }

  /** Why a group has not answered; an {@link IllegalArgumentException} where it never will. */
  static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException wrapped ? cause(wrapped.getCause()) : failure;
  }

  /** What is asked before anything else. */
  private final class Counted implements GroupCount.Groups {
    @Override
    public CompletionStage<Integer> begunWith(int group) {
      return ask(group, GroupClient.Ask.EVERYTHING, new ReadGroups())
          .thenApply(answer -> ((GroupsBegun) answer).count());
    }

    /** By a claim, which older builds know too, of an id that no actor has. */
    @Override
    public CompletionStage<Object> begin(int group, int count) {
      return changeNow(group, new Claim("", 0, count));
    }
  }
}
