package dev.troupe.clusterjournal.backup;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.admin.GroupSurvey;
import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.backup.Exports.Located;
import dev.troupe.clusterjournal.protocol.Archive.Details;
import dev.troupe.clusterjournal.protocol.Archive.Mark;
import dev.troupe.clusterjournal.protocol.Archive.Point;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.clusterjournal.replica.NodeInfo;
import dev.troupe.core.extension.UnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * The positions that all groups had at one instant.
 *
 * <p>It reads every group but the first, then the first, and then the others again, all
 * linearizably. If those have not moved, they had these positions when the first group was read (a
 * "double collect"). That comparison alone makes the cut consistent. So that it also succeeds under
 * load, their leaders delay commits between the two reads. The first group never waits.
 *
 * @param began a time before that instant, in epoch milliseconds
 * @param at a time after it
 * @param survey taken after the cut
 */
@API(status = API.Status.INTERNAL)
public record Cut(Exports exports, List<Located> groups, long began, long at, Survey survey) {

  /**
   * Makes one attempt.
   *
   * @param before a recent survey, which says where the groups are
   * @param captures selects the groups whose whole state is needed
   */
  public static CompletionStage<Cut> take(
      Exports exports, Survey before, Predicate<GroupSurvey> captures) {
    long began = exports.now().toEpochMilli();
    return completedStage(before)
        .thenApply(Cut::groupsOf)
        .thenCompose(all -> locate(exports, all, captures))
        .thenCompose(
            groups -> {
              long at = exports.now().toEpochMilli();
              return exports
                  .surveyor()
                  .survey(List.of())
                  .thenApply(
                      after ->
                          new Cut(exports, groups, began, at, requireSameGroups(before, after)));
            });
  }

  private static Survey requireSameGroups(Survey before, Survey after) {
    if (!names(after).equals(names(before)) || lostDisks(after) != lostDisks(before)) {
      throw new UnavailableException("a group was added, removed or forced meanwhile");
    }
    return after;
  }

  /**
   * Returns the groups that can change, and throws unless all have a leader. A group that too few
   * voters run, and that has no quorum of dormant members either, is left out. Its points say so.
   */
  public static List<GroupSurvey> groupsOf(Survey survey) {
    var all =
        survey
            .allGroups()
            .filter(it -> it.exists() || it.number() == 0)
            .filter(
                it ->
                    it.leader().isPresent()
                        || !(survey.isPartlyDeployed(it) || survey.isUnusedAndLost(it)))
            .toList();
    var lacking = new TreeSet<String>();
    all.forEach(it -> lacking.add(it.name()));
    if (survey.nodes().values().stream()
        .filter(it -> survey.members().contains(it.node()))
        .allMatch(NodeInfo::starting)) {
      lacking.addAll(survey.layout().groupsToKeep()); // the application may still start them
    }
    all.stream().filter(it -> it.leader().isPresent()).forEach(it -> lacking.remove(it.name()));
    if (!lacking.isEmpty()) {
      throw new UnavailableException(
          "the groups %s have no leader: start their voters".formatted(lacking));
    }
    return all;
  }

  private static List<String> names(Survey survey) {
    return groupsOf(survey).stream().map(GroupSurvey::name).toList();
  }

  static int lostDisks(Survey survey) {
    return survey.layout().lostDisks().map(List::size).orElse(0);
  }

  private static CompletionStage<List<Located>> locate(
      Exports exports, List<GroupSurvey> all, Predicate<GroupSurvey> captures) {
    var others = all.subList(1, all.size());
    var held = Stages.all(others, it -> exports.locate(it, true, captures.test(it)));
    var first =
        held.thenCompose(
            any -> exports.locate(all.getFirst(), false, captures.test(all.getFirst())));
    return first
        .exceptionally(failure -> null)
        .thenCompose(any -> Stages.all(others, it -> exports.locate(it, false, false)))
        .thenCombine(
            held,
            (again, before) -> {
              if (!positions(again).equals(positions(before))) {
                throw new UnavailableException(
                    "the groups changed between two reads: check the network's latency");
              }
              return before;
            })
        .thenCombine(first, (rest, it) -> Stream.concat(Stream.of(it), rest.stream()).toList());
  }

  private static List<Exporter.Position> positions(List<Located> groups) {
    return groups.stream().map(Located::position).toList();
  }

  /** Asks the groups to keep the entries that follow this cut. */
  void keepLaterEntries() {
    groups.forEach(exports::keepAfter);
  }

  /** Describes the cut of a single backup. */
  public Point point() {
    return point(Optional.empty(), new TreeMap<>(), Duration.ZERO, Optional.empty(), 0);
  }

  /**
   * Describes the cut.
   *
   * @param previous empty if it begins a chain
   * @param continued the marks of the groups that reach it by their entries
   * @param base the newest complete base of its chain
   * @param generation see {@link Generation}
   */
  Point point(
      Optional<Point> previous,
      Map<String, Mark> continued,
      Duration spacing,
      Optional<PointName> base,
      int generation) {
    var marks = new TreeMap<String, Mark>();
    for (Located it : groups) {
      Mark before = continued.get(it.group().name());
      long index = it.position().index();
      marks.put(
          it.group().name(),
          new Mark(index, it.position().term(), before == null ? index : before.captured()));
    }
    long id = exports.numbers().getAsLong();
    var omitted =
        survey.layout().extensionNames().stream().filter(it -> !marks.containsKey(it)).toList();
    var details =
        new Details(began, spacing.toMillis(), base.map(PointName::toString).orElse(""), omitted);
    long origin = previous.map(Point::origin).orElse(id);
    return new Point(id, at, origin, generation + lostDisks(survey), marks, Optional.of(details));
  }

  /** Returns the records of a base. All groups must have been captured. */
  public Source<Object, NotUsed> base(Point point) {
    return Source.<Object>single(point).concatLazy(records(new TreeMap<>(), point));
  }

  /**
   * Returns the records from these marks to the point. The other groups must have been captured.
   */
  Source<Object, NotUsed> records(Map<String, Mark> continued, Point point) {
    Predicate<String> hasMoved =
        it -> continued.containsKey(it) && !continued.get(it).equals(point.groups().get(it));
    return exports
        .states(groups.stream().filter(it -> !continued.containsKey(it.group().name())).toList())
        .concatLazy(
            Source.from(groups)
                .filter(it -> hasMoved.test(it.group().name()))
                .flatMapConcat(it -> exports.entries(continued.get(it.group().name()), it)))
        .concatLazy(Source.single(point));
  }
}
