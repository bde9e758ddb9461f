package dev.troupe.simulation.explain;

import dev.troupe.simulation.explain.Entry.Kind;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** What led to the failure of a recorded run, as text and as a page. */
@API(status = API.Status.INTERNAL)
public final class Explanation {

  /** Marks the entry of a node that has joined itself. */
  public static final String NEW_CLUSTER = "forms a NEW cluster";

  /** Marks the start of a singleton or entity that has not stopped on another node. */
  public static final String STILL_RUNNING = "STILL RUNNING";

  private static final int MAX_CLUSTER_LINES = 14; // including the faults
  private static final int MAX_FAULT_LINES = 10;
  private static final int MAX_REQUESTED_LINES = 12;
  private static final String GUESS =
      "The test noticed the failure later, so the end of the chain (step %d) is a guess.%n";

  private final Recorder recorder;
  private final List<Entry> actions;
  private final List<Entry> clusterEvents;
  private final Selection selection;

  /**
   * Explains the end of a recorded run.
   *
   * @param failure the reason of the failure
   * @param isOfLastStep whether the last step caused it. Otherwise the test noticed it later
   */
  public Explanation(Recorder recorder, String failure, boolean isOfLastStep) {
    this.recorder = recorder;
    this.actions = recorder.entries();
    this.clusterEvents = recorder.cluster().entries();
    List<Entry> last = isOfLastStep ? recorder.ofLastStep() : List.of();
    this.selection = new Selection(actions, last, isOfLastStep, failure, recorder.end());
  }

  /** Returns the faults, cluster events and selected actions in order, on about 35 lines. */
  public String text() {
    return text(time -> false);
  }

  /**
   * Also shows the first actions at certain times, such as during the calls that a failure needs.
   *
   * @param isOfInterest tests a simulated time
   */
  public String text(Predicate<Duration> isOfInterest) {
    List<Entry> sinceFault = clusterEvents.stream().dropWhile(it -> it.kind != Kind.FAULT).toList();
    List<Entry> cluster =
        Stream.of(splitBrain(), ofKind(Kind.FAULT, sinceFault), ofKind(Kind.CLUSTER, sinceFault))
            .flatMap(entries -> entries)
            .distinct()
            .limit(MAX_CLUSTER_LINES)
            .toList();
    List<Entry> requested =
        actions.stream()
            .filter(it -> isOfInterest.test(Duration.ofNanos(it.at.nanos())))
            .limit(MAX_REQUESTED_LINES)
            .toList();
    List<Entry> lines = inOrder(inOrder(cluster, requested), selection.shown());
    if (lines.isEmpty()) {
      return "No fault occurred, and no actor of the application sent a message or persisted.";
    }
    long omitted = sinceFault.stream().filter(entry -> !cluster.contains(entry)).count();
    return "What happened (* causal chain, ! fault, ~ cluster event%s):%n%s%10s %8s%n%s"
        .formatted(
            omitted == 0
                ? ""
                : "; " + omitted + " more faults and cluster events are in the timeline",
            selection.guess().map(end -> GUESS.formatted(end.at.step())).orElse(""),
            "seconds",
            "step",
            lines.stream().map(this::line).collect(Collectors.joining(System.lineSeparator())));
  }

  /** Returns the first and the latest of the further clusters, and of the actors that ran twice. */
  private Stream<Entry> splitBrain() {
    return Stream.of(
            saying(NEW_CLUSTER, clusterEvents.stream()).skip(1).toList(),
            saying(STILL_RUNNING, clusterEvents.stream()).toList(),
            saying(STILL_RUNNING, actions.stream().filter(it -> it.kind == Kind.START))
                .limit(1)
                .toList())
        .filter(entries -> !entries.isEmpty())
        .flatMap(entries -> Stream.of(entries.getFirst(), entries.getLast()));
  }

  private Stream<Entry> saying(String mark, Stream<Entry> entries) {
    return entries.filter(entry -> entry.text(recorder.end()).contains(mark));
  }

  /** Latest first. */
  private static Stream<Entry> ofKind(Kind kind, List<Entry> entries) {
    var some = entries.stream().filter(entry -> entry.kind == kind).toList();
    return Selection.latest(some, kind == Kind.FAULT ? MAX_FAULT_LINES : MAX_CLUSTER_LINES)
        .reversed()
        .stream();
  }

  private String line(Entry entry) {
    String mark =
        switch (entry.kind) {
          case FAULT -> "!";
          case CLUSTER -> "~";
          default -> selection.chain().contains(entry) ? "*" : " ";
        };
    return "%10s %8s %s %s"
        .formatted(entry.time(), entry.at.step(), mark, entry.text(recorder.end()));
  }

  /**
   * Returns a self-contained HTML page.
   *
   * @param faults plain text that lists the faults
   * @param replay plain text with the replay commands
   * @param nodes the lanes of the timeline
   */
  public String html(String title, String faults, String replay, List<String> nodes) {
    return new TimelinePage(recorder, selection, nodes)
        .render(title, faults, replay, actions, clusterEvents);
  }

  static List<Entry> inOrder(Collection<Entry> some, Collection<Entry> more) {
    return Stream.concat(some.stream(), more.stream())
        .distinct()
        .sorted(
            Comparator.comparingLong((Entry entry) -> entry.at.nanos())
                .thenComparingLong(entry -> entry.at.index()))
        .toList();
  }
}
