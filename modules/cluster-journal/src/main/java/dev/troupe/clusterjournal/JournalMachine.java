package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.EntityKeys.Head;
import dev.troupe.clusterjournal.EntityKeys.StoredEvent;
import dev.troupe.clusterjournal.Journal.Answers;
import dev.troupe.clusterjournal.Journal.Append;
import dev.troupe.clusterjournal.Journal.Change;
import dev.troupe.clusterjournal.Journal.Changes;
import dev.troupe.clusterjournal.Journal.Claim;
import dev.troupe.clusterjournal.Journal.Claimed;
import dev.troupe.clusterjournal.Journal.DeleteEvents;
import dev.troupe.clusterjournal.Journal.DeleteSnapshots;
import dev.troupe.clusterjournal.Journal.Done;
import dev.troupe.clusterjournal.Journal.Event;
import dev.troupe.clusterjournal.Journal.Fenced;
import dev.troupe.clusterjournal.Journal.Files;
import dev.troupe.clusterjournal.Journal.FindSnapshot;
import dev.troupe.clusterjournal.Journal.GroupsBegun;
import dev.troupe.clusterjournal.Journal.Highest;
import dev.troupe.clusterjournal.Journal.OfSlices;
import dev.troupe.clusterjournal.Journal.Pass;
import dev.troupe.clusterjournal.Journal.Question;
import dev.troupe.clusterjournal.Journal.Range;
import dev.troupe.clusterjournal.Journal.ReadEntities;
import dev.troupe.clusterjournal.Journal.ReadEvents;
import dev.troupe.clusterjournal.Journal.ReadGroups;
import dev.troupe.clusterjournal.Journal.ReadHighest;
import dev.troupe.clusterjournal.Journal.ReadOrder;
import dev.troupe.clusterjournal.Journal.ReadPart;
import dev.troupe.clusterjournal.Journal.ReadRestore;
import dev.troupe.clusterjournal.Journal.ReadState;
import dev.troupe.clusterjournal.Journal.Refused;
import dev.troupe.clusterjournal.Journal.Restoration;
import dev.troupe.clusterjournal.Journal.SavePart;
import dev.troupe.clusterjournal.Journal.SaveState;
import dev.troupe.clusterjournal.Order.Kind;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A member's share of the journal: events and snapshots of some persistence ids, in files of its
 * own. A snapshot of the log only names these; whoever lacks them copies them first.
 */
final class JournalMachine implements StateMachine {

  /** Does for the machine what takes long. */
  interface Helper {

    /** Copies these files from other members; asked for again until they are there. */
    void fetch(List<String> files);

    /** Has files deleted and merged, and tells {@link #merged} when that is done, or has failed. */
    void merge(LsmTree.Writing writing);
  }

  /** The third-newest snapshot is not read any more. */
  private static final int SNAPSHOTS = 2;

  private static final byte[] GROUPS = {0, 0, 'g'};

  private final LsmTree tree;
  private final Order order;
  private final EntityEvents events;
  private final EntitySnapshots snapshots;
  private final EntityStates states;
  private final EntityCopies copies;
  private final Shares shares;
  private final Restoring restoring;
  private final Helper helper;
  private final Duration spareLag;
  private long applied;

  /** So many groups; 0: it was not looked for yet. */
  private int begunWith;

  private volatile boolean isMerging;

  /** What the newest snapshot names. */
  private volatile List<String> named = List.of();

  /** The same of those that may still be read, the newest last. */
  private final Deque<List<String>> needed = new ArrayDeque<>();

  /** What a leader's snapshot names, that is still being copied. */
  private List<String> awaited = List.of();

  JournalMachine(Storage storage, Helper helper, Duration spareLag) {
    this.tree = new LsmTree(storage, Compaction::new, EntityKeys::family);
    this.order = new Order(tree);
    this.events = new EntityEvents(tree);
    this.snapshots = new EntitySnapshots(tree);
    this.states = new EntityStates(tree, order);
    this.copies = new EntityCopies(tree, order, events, snapshots, states);
    this.shares = new Shares(tree, order, () -> applied);
    this.restoring = new Restoring(tree, order, copies, shares);
    this.helper = helper;
    this.spareLag = spareLag;
  }

  @Override
  public Duration spareLag() {
    return spareLag;
  }

  @Override
  public Optional<String> fault(byte[] command) {
    try {
      for (byte[] change : ((Changes) Journal.FORM.message(command)).all()) {
        if (!(Journal.FORM.message(change) instanceof Change)) {
          return Optional.of("it changes nothing");
        }
      }
      return Optional.empty();
    } catch (RuntimeException e) {
      return Optional.of(e.getMessage());
    }
  }

  @Override
  public byte[] apply(long index, byte[] command) {
    applied = index;
    try {
      var answers = new ArrayList<byte[]>();
      for (byte[] change : ((Changes) Journal.FORM.message(command)).all()) {
        answers.add(Journal.FORM.bytes(apply((Change) Journal.FORM.message(change))));
      }
      return Journal.FORM.bytes(new Answers(answers));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Object apply(Change change) throws IOException {
    Optional<Object> obstacle = elsewhere(change);
    if (obstacle.isEmpty()) {
      obstacle = restoring.obstacle(change).map(Object.class::cast);
    }
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    return switch (change) {
      case Claim claim -> claim(claim);
      case Append append -> append(append);
      case DeleteEvents(var id, long writer, long upTo) -> {
        var keys = new EntityKeys(id);
        Head head = events.head(keys);
        if (head.writer() != writer) {
          yield new Fenced();
        }
        long deletedTo = Math.max(head.deletedTo(), Math.min(upTo, head.highest()));
        tree.put(keys.head(), new Head(head.highest(), deletedTo, writer).bytes());
        yield new Done();
      }
      case SaveState state -> {
        Optional<Refused> other = begin(state.groups());
        yield other.isPresent() ? other.get() : states.save(state);
      }
      case Pass(long position) -> {
        order.pass(position);
        yield new Done();
      }
      case SavePart part -> {
        var keys = new EntityKeys(part.id());
        if (events.head(keys).writer() != part.writer() && !restoring.isUnderWay()) {
          yield new Fenced();
        }
        snapshots.save(keys, part);
        yield new Done();
      }
      case DeleteSnapshots(var id, long writer, var range) -> {
        var keys = new EntityKeys(id);
        if (events.head(keys).writer() != writer) {
          yield new Fenced();
        }
        snapshots.delete(keys, range);
        yield new Done();
      }
      case Restoration part -> restoring.apply(part);
      case Split.Expect first -> {
        Optional<Refused> other = begin(first.groups());
        yield other.isPresent() ? other.get() : shares.apply(first);
      }
      case Split.Step step -> shares.apply(step);
    };
  }

  /** What is answered where this group does not serve what is asked for. */
  private Optional<Object> elsewhere(Object asked) {
    return asked instanceof OfSlices it ? shares.obstacle(it.slices()) : Optional.empty();
  }

  /** The first write says how many groups there are. */
  private Optional<Refused> begin(int groups) throws IOException {
    if (begunWith() == 0) {
      begunWith = groups;
      tree.put(GROUPS, ByteBuffer.allocate(Integer.BYTES).putInt(groups).array());
    }
    return begunWith == groups
        ? Optional.empty()
        : Optional.of(new Refused(GroupCount.fault(begunWith, groups)));
  }

  private int begunWith() throws IOException {
    if (begunWith == 0) { // asked for by every claim
      begunWith = tree.get(GROUPS).map(bytes -> ByteBuffer.wrap(bytes).getInt()).orElse(0);
    }
    return begunWith;
  }

  private Object claim(Claim claim) throws IOException {
    Optional<Refused> other = begin(claim.groups());
    if (other.isPresent()) {
      return other.get();
    }
    var keys = new EntityKeys(claim.id());
    Head head = events.head(keys);
    tree.put(keys.head(), new Head(head.highest(), head.deletedTo(), claim.writer()).bytes());
    return new Claimed(head.highest(), snapshots.newest(keys, Range.ANY), applied);
  }

  private Object append(Append append) throws IOException {
    var keys = new EntityKeys(append.id());
    Head head = events.head(keys);
    if (head.writer() != append.writer()) {
      return new Fenced();
    }
    Event first = append.events().getFirst();
    if (first.number() <= head.highest()) {
      Optional<byte[]> there = tree.get(keys.event(first.number()));
      return there.isPresent() // asked for twice, since the answer was lost
              && Arrays.equals(StoredEvent.of(there.get()).bytes(), first.bytes())
          ? new Done()
          : new Refused("%s has another event %d already".formatted(append.id(), first.number()));
    }
    if (head.highest() == 0) {
      order.put(Kind.IDS, order.next(append.id()), append.id(), 0, List.of());
    }
    for (Event event : append.events()) {
      long position = order.next(append.id());
      tree.put(keys.event(event.number()), new StoredEvent(position, event.bytes()).stored());
      order.put(Kind.EVENTS, position, append.id(), event.number(), event.tags());
    }
    long highest = append.events().getLast().number();
    tree.put(keys.head(), new Head(highest, head.deletedTo(), head.writer()).bytes());
    return new Done();
  }

  @Override
  public byte[] query(byte[] query) {
    try {
      return Journal.FORM.bytes(answer((Question) Journal.FORM.message(query)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Object answer(Question question) throws IOException {
    if (restoring.isUnderWay()
        && !(question instanceof ReadGroups
            || question instanceof ReadRestore
            || question instanceof Split.Look)) {
      throw new IllegalStateException(Restoring.UNDER_WAY);
    }
    Optional<Object> obstacle = elsewhere(question);
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    return switch (question) {
      case Split.Look it -> shares.answer(it);
      case ReadGroups any -> new GroupsBegun(begunWith());
      case ReadEntities it -> copies.read(it);
      case ReadRestore(long backup) -> restoring.look(backup);
      case ReadState(var id) -> states.read(id);
      case ReadHighest(var id) -> new Highest(events.head(new EntityKeys(id)).highest());
      case ReadOrder it -> order.read(it, (id, number) -> content(it.kind(), id, number));
      case ReadEvents it -> events.read(it);
      case FindSnapshot(var id, var range) -> snapshots.newest(new EntityKeys(id), range);
      case ReadPart(var id, var snapshot, int part) ->
          snapshots.part(new EntityKeys(id), snapshot, part);
    };
  }

  private Optional<byte[]> content(Kind kind, String id, long number) throws IOException {
    return switch (kind) {
      case IDS, STATE_IDS -> Optional.of(new byte[0]);
      case STATES -> Optional.of(states.read(id).bytes());
      case EVENTS -> events.find(id, number);
    };
  }

  // Snapshots of the log

  @Override
  public byte[] snapshot() {
    throw new UnsupportedOperationException("it is written by beginSnapshot");
  }

  @Override
  public SnapshotWriter beginSnapshot() {
    LsmTree.Writing writing = tree.freeze(applied);
    return to -> {
      named = writing.write();
      to.write(Journal.FORM.bytes(new Files(named)));
    };
  }

  @Override
  public void snapshotSaved() {
    need(named);
    try {
      var kept = new ArrayList<>(awaited);
      needed.forEach(kept::addAll);
      tree.discard(kept);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (!isMerging) {
      isMerging = true;
      Optional<LsmTree.Writing> merge = tree.merge();
      helper.merge(
          () -> {
            tree.deleteDiscarded();
            List<String> files = merge.isPresent() ? merge.get().write() : named;
            tree.deleteDiscarded(); // by the snapshots that were saved meanwhile
            return files;
          });
    }
  }

  private void need(List<String> files) {
    needed.addLast(files);
    while (needed.size() > SNAPSHOTS) {
      needed.removeFirst();
    }
  }

  /** Any thread. */
  void merged() {
    isMerging = false;
  }

  @Override
  public boolean isReadyFor(InputStream snapshot) throws IOException {
    awaited = names(snapshot.readAllBytes());
    var lacking = tree.lacks(awaited);
    if (!lacking.isEmpty()) {
      helper.fetch(lacking);
    }
    return lacking.isEmpty();
  }

  private static List<String> names(byte[] snapshot) {
    return ((Files) Journal.FORM.message(snapshot)).names();
  }

  @Override
  public void restore(byte[] snapshot) {
    named = names(snapshot);
    awaited = List.of();
    begunWith = 0;
    restoring.forget();
    need(named);
    try {
      tree.restore(named);
      shares.reload();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
