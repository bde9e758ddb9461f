package dev.troupe.clusterjournal.protocol;

import static java.util.Optional.empty;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.ConsumerOffset;
import dev.troupe.clusterjournal.protocol.Journal.OfId;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Incarnation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The commands and queries that administer a journal: its identity and layout, the gaps in its
 * positions, and erasure. All need feature level 2. They are stored in logs and backups, so the
 * names of records and fields must not change.
 */
@API(status = API.Status.INTERNAL)
public final class Admin {

  private Admin() {}

  public sealed interface Operation extends Change {

    default int requiredFeatureLevel() {
      if (this instanceof LiftTokens
          || this instanceof Amend(Layout it)
              && (it.repository().isPresent() || it.restoredPoint().isPresent())) {
        return FeatureLevel.LEVEL_4;
      }
      return this instanceof ExpectRestore
              || this instanceof Amend(Layout it)
                  && (it.deletions().isPresent() || it.restored().isPresent())
          ? FeatureLevel.LEVEL_3
          : FeatureLevel.LEVEL_2;
    }
  }

  sealed interface Inquiry extends Query {}

  /**
   * Records the journal's identity unless the group has one, and replies with the {@link Identity}
   * that it has. If the two are equal, it also records these memberships.
   */
  public record Register(long journal, List<Membership> groups) implements Operation {}

  public record Identity(long journal) {}

  /**
   * @param index the group's log index at which it had these voters; 0 if unknown
   * @param voters node names; empty if it is only known that the group exists
   */
  public record Membership(int group, long index, List<String> voters) {}

  /**
   * The voters that an operator has requested for each group.
   *
   * @param number higher than that of every earlier plan
   * @param description completes the words "the request to"
   * @param unmoved the voters of the extensions' groups that stay behind because too few nodes run
   *     them, by incarnation. Needs feature level 3
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  public record Plan(
      long number,
      String description,
      List<Membership> groups,
      boolean done,
      Optional<SortedMap<String, List<String>>> unmoved) {
    public Plan completed() {
      return new Plan(number, description, groups, true, unmoved);
    }
  }

  /**
   * A voter's disk that a forced new cluster has excluded.
   *
   * @param identity the identity of its Raft log
   */
  public record LostDisk(int group, String node, long identity) {}

  /**
   * The first command of a forced new cluster. It records the lost disks, voids all claims, and
   * skips the positions and fencing tokens that the lost entries may have issued.
   *
   * @param tokenFloor unless it is 0, no lost token is higher. Needs feature level 4
   */
  public record Forced(
      List<LostDisk> lost, @JsonInclude(JsonInclude.Include.NON_DEFAULT) long tokenFloor)
      implements Operation {}

  /**
   * Lifts the fencing tokens. The claims stay. Needs feature level 4.
   *
   * @param floor the leader's clock as a token, from which the group computes its own floor
   */
  public record LiftTokens(long floor) implements Operation {}

  /**
   * Merges a plan or a deletion into the group's layout, and replies with that {@link Layout}. In
   * logs that predate {@link Forced} it can also have lost disks, which make the group skip
   * positions.
   */
  public record Amend(Layout layout) implements Operation {}

  /**
   * The repository of the continuous backup, and its newest point that can be restored.
   *
   * @param number higher than that of every earlier repository
   * @param id random; 0 if none is in use
   * @param history see {@code PointName}
   * @param index likewise; 0 until there is a point
   * @param at the point's time, or until then that of the repository, in epoch milliseconds
   * @param interval the time between two increments, in milliseconds
   */
  public record Repository(long number, long id, int history, long index, long at, long interval) {
    public static final Comparator<Repository> ORDER =
        Comparator.comparingLong(Repository::number)
            .thenComparingLong(Repository::id)
            .thenComparingInt(Repository::history)
            .thenComparingLong(Repository::index)
            .thenComparingLong(Repository::at)
            .thenComparingLong(Repository::interval);
  }

  /**
   * The point of a backup that this journal was restored to.
   *
   * @param at its time, in epoch milliseconds
   * @param paused whether the copy waits to be promoted
   * @param groups the groups of the extensions that it has
   */
  public record RestoredPoint(long at, boolean paused, List<String> groups) {
    RestoredPoint with(RestoredPoint other) {
      return new RestoredPoint(at, paused && other.paused, groups);
    }
  }

  /**
   * The groups that are known to exist.
   *
   * @param journal the journal's random identity; 0 if it is not recorded yet
   * @param plan the newest one. Only that in the log of group 0 is carried out
   * @param extensions the ids of the incarnations of the extensions' groups that have existed,
   *     sorted. They spread through the nodes' reports and files, and are in no log, so a restored
   *     journal has none
   * @param deletions how often each group of an extension was deleted. Needs feature level 3
   * @param restored empty unless the journal comes from a backup. It is 0 until the restore begins,
   *     and then the first fencing token of all groups. Needs feature level 3
   * @param repository needs feature level 4
   * @param restoredPoint recorded together with the first token. Needs feature level 4
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  public record Layout(
      long journal,
      List<Membership> groups,
      Optional<Plan> plan,
      Optional<List<LostDisk>> lostDisks,
      Optional<List<String>> extensions,
      Optional<SortedMap<String, Integer>> deletions,
      Optional<Long> restored,
      Optional<Repository> repository,
      Optional<RestoredPoint> restoredPoint) {
    public static final Layout NONE = new Layout(0, List.of());

    public Layout(long journal, List<Membership> groups) {
      this(journal, groups, empty(), empty(), empty());
    }

    private Layout(
        long journal,
        List<Membership> groups,
        Optional<Long> restored,
        Optional<Repository> repository,
        Optional<RestoredPoint> point) {
      this(journal, groups, empty(), empty(), empty(), empty(), restored, repository, point);
    }

    public static Layout of(Plan plan) {
      return new Layout(
          0, List.of(), Optional.of(plan), empty(), empty(), empty(), empty(), empty(), empty());
    }

    public static Layout of(List<LostDisk> lost) {
      return new Layout(
          0, List.of(), empty(), Optional.of(lost), empty(), empty(), empty(), empty(), empty());
    }

    public static Layout of(Repository repository) {
      return new Layout(0, List.of(), empty(), Optional.of(repository), empty());
    }

    public static Layout of(RestoredPoint point) {
      return new Layout(0, List.of(), empty(), empty(), Optional.of(point));
    }

    public static Layout ofRestore(long firstToken) {
      return new Layout(0, List.of(), Optional.of(firstToken), empty(), empty());
    }

    /** Returns the layout that deletes this incarnation. Merging it again has no effect. */
    public static Layout deleting(Incarnation it) {
      return NONE.withDeletions(List.of(new Incarnation(it.group(), it.number() + 1)));
    }

    /** Merges two layouts. The newer plan wins, and for each group the newer membership. */
    public Layout with(Layout other) {
      var newer =
          Comparator.comparingLong(Membership::index).thenComparing(it -> !it.voters().isEmpty());
      var all = new TreeMap<Integer, Membership>();
      Stream.concat(other.groups.stream(), groups.stream())
          .forEach(it -> all.merge(it.group(), it, BinaryOperator.maxBy(newer)));
      var lost =
          Stream.concat(lostDisks.stream(), other.lostDisks.stream())
              .flatMap(List::stream)
              .distinct()
              .toList();
      return new Layout(
              journal != 0 ? journal : other.journal,
              List.copyOf(all.values()),
              Stream.concat(plan.stream(), other.plan.stream())
                  .reduce(
                      BinaryOperator.maxBy(
                          Comparator.comparingLong(Plan::number).thenComparing(Plan::done))),
              Optional.of(lost).filter(it -> !it.isEmpty()),
              extensions,
              deletions,
              Stream.concat(restored.stream(), other.restored.stream()).max(Long::compare),
              Stream.concat(repository.stream(), other.repository.stream()).max(Repository.ORDER),
              Stream.concat(restoredPoint.stream(), other.restoredPoint.stream())
                  .reduce(RestoredPoint::with))
          .withExtensionsOf(other);
    }

    public Layout withExtensionsOf(Layout other) {
      return withExtensions(other.extensions.orElse(List.of())).withDeletions(other.successors());
    }

    private Layout withDeletions(List<Incarnation> successors) {
      SortedMap<String, Integer> all = new TreeMap<>();
      deletions.ifPresent(all::putAll);
      successors.forEach(it -> all.merge(it.group(), it.number(), Math::max));
      var merged = Optional.of(all).filter(it -> !it.isEmpty());
      return new Layout(
          journal,
          groups,
          plan,
          lostDisks,
          extensions,
          merged,
          restored,
          repository,
          restoredPoint);
    }

    /** Returns the current incarnation of each name whose group was deleted. */
    public List<Incarnation> successors() {
      return deletions.stream().flatMap(it -> it.keySet().stream()).map(this::incarnation).toList();
    }

    public Incarnation incarnation(String name) {
      return new Incarnation(name, deletions.map(it -> it.get(name)).orElse(0));
    }

    /** Returns the names of the extensions' groups that exist. */
    public List<String> extensionNames() {
      return extensions.orElse(List.of()).stream()
          .map(Incarnation::groupOf)
          .distinct()
          .filter(this::hasExtension)
          .toList();
    }

    /** Returns those, and the ones that a restore has brought and that were not deleted since. */
    public List<String> groupsToKeep() {
      var brought =
          restoredPoint.stream()
              .flatMap(it -> it.groups().stream())
              .filter(it -> incarnation(it).number() == 0);
      return Stream.concat(extensionNames().stream(), brought).distinct().toList();
    }

    public Layout withExtensions(List<String> names) {
      var all = new TreeSet<>(names);
      extensions.ifPresent(all::addAll);
      var sorted = Optional.of(List.copyOf(all)).filter(it -> !it.isEmpty());
      return new Layout(
          journal, groups, plan, lostDisks, sorted, deletions, restored, repository, restoredPoint);
    }

    public boolean hasExtension(String name) {
      return extensions.isPresent() && extensions.get().contains(incarnation(name).id());
    }

    /** Returns whether the journal is a restored copy that waits to be promoted. */
    public boolean awaitsPromotion() {
      return restoredPoint.filter(RestoredPoint::paused).isPresent();
    }

    public boolean isLost(LostDisk disk) {
      return lostDisks.isPresent() && lostDisks.get().contains(disk);
    }

    public Layout with(int group, List<String> voters) {
      return with(new Layout(0, List.of(new Membership(group, 0, voters))));
    }

    /** Returns the voters of a group, or empty if the group is not known to exist. */
    public Optional<List<String>> voters(int group) {
      return groups.stream().filter(it -> it.group() == group).map(Membership::voters).findFirst();
    }
  }

  /**
   * The positions strictly between these two were never issued by this journal.
   *
   * @param only the slices of those positions; empty for all
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  public record Gap(long after, long before, Optional<Slices> only) {

    public Gap(long after, long before) {
      this(after, before, empty());
    }

    /** At least 2^35 writes, and below 2^40, so that thousands of restores stay below 2^63. */
    private static long width(long journal) {
      return ((1L << 35) + Math.floorMod(journal, 1L << 39)) * Slices.COUNT;
    }

    /** Returns the gap that a new journal starts with. */
    public static Gap atStart(long journal) {
      return new Gap(0, width(journal));
    }

    /** Returns the gap after a restored backup. It also ends after the gap at the start. */
    public static Gap afterRestore(long position, long journal) {
      return new Gap(position, position - position % Slices.COUNT + 2 * width(journal));
    }

    public boolean contains(long position) {
      return after < position
          && position < before
          && only.orElse(Slices.ALL).has(Slices.slice(position));
    }
  }

  /** As {@code PositionIndex} stores them. */
  public record Gaps(List<Gap> all) {}

  /** Makes a group that was never used start its positions after this gap. */
  public record StartAfter(Gap gap) implements Operation {}

  /**
   * Replaces the gaps of a group while this backup is being restored into it.
   *
   * @param lastToken later claims get higher fencing tokens; 0 in older logs
   */
  public record RestoreGaps(
      long backup, List<Gap> gaps, @JsonInclude(JsonInclude.Include.NON_DEFAULT) long lastToken)
      implements Operation {}

  /**
   * Makes a group that has served no client reject all of them until a backup was restored.
   *
   * @param groups the initial number of groups
   */
  public record ExpectRestore(int groups) implements Operation {}

  public record ReadUse() implements Inquiry {}

  /**
   * @param hasData whether the group was ever written to, split or restored
   */
  public record Use(boolean restoring, boolean hasData) {}

  public record ReadCatalog() implements Inquiry {}

  /**
   * What a group knows about the whole journal. It is also the second record of a backup of format
   * version 4.
   *
   * @param lastToken the group's highest fencing token; 0 if it has issued none
   */
  public record Catalog(
      Layout layout,
      List<Gap> gaps,
      List<ConsumerOffset> consumers,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) long lastToken) {
    public static final Catalog NONE = new Catalog(Layout.NONE, List.of(), List.of(), 0);
  }

  /**
   * Downs members of the Pekko cluster, and replies with {@link Downed}.
   *
   * @param basedOn it has no effect unless this is the current revision
   * @param members their uids
   */
  public record Down(long basedOn, List<Long> members) implements Operation {}

  public record ReadDowned() implements Inquiry {}

  /**
   * @param revision the number of decisions so far
   * @param members the uids of the most recently downed members
   */
  public record Downed(long revision, List<Long> members) {
    public static final Downed NONE = new Downed(0, List.of());
  }

  /** Asks for the next {@link ErasureStep}, which starts after this sequence number. */
  public record PlanErasure(String id, long after) implements Inquiry, OfId {}

  /**
   * @param upTo {@link Long#MAX_VALUE} for the last step
   * @param unindexed the lists of ids whose entry for this id predates feature level 2, so that the
   *     caller has to search for it
   */
  public record ErasureStep(long upTo, List<Journal.Kind> unindexed) {}

  /** An entry of the {@code PositionIndex}. */
  public record OrderEntry(Journal.Kind kind, long position) {}

  /**
   * Removes the events in this range. The last step removes everything else of the id too.
   *
   * @param writer that of the eraser's claim, so that a retry cannot erase a new entity
   * @param listed the entries that the caller has searched for
   */
  public record Erase(String id, long writer, long after, long upTo, List<OrderEntry> listed)
      implements Operation, OfId {}
}
