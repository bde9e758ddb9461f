package dev.troupe.clusterjournal.backup;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.clusterjournal.admin.GroupSurvey;
import dev.troupe.clusterjournal.admin.Surveyor;
import dev.troupe.clusterjournal.backup.Exporter.Page;
import dev.troupe.clusterjournal.backup.Exporter.Position;
import dev.troupe.clusterjournal.backup.Exporter.Reply;
import dev.troupe.clusterjournal.protocol.Archive.Mark;
import dev.troupe.clusterjournal.protocol.Archive.Section;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.consensus.replicatedlog.raft.LogAccess.EntriesGoneException;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.calendar.ClusterCalendar;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * The client of all nodes' {@link Exporter}s. Thread-safe.
 *
 * @param numbers returns random positive numbers
 */
@API(status = API.Status.INTERNAL)
public record Exports(
    ActorSystem<?> system, NodeContext node, Surveyor surveyor, LongSupplier numbers) {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final int PAGE_RETRIES = 5;

  /** A group's position, the node that reported it, and the export of its state there, or 0. */
  record Located(GroupSurvey group, NodeId node, Position position, long export) {
    Section section(boolean whole) {
      return new Section(group.name(), whole, position.index(), position.featureLevel());
    }
  }

  /** Returns the time for a point. A restore to a time relies on it. */
  Instant now() {
    return ClusterCalendar.correctedWallTime(system, node);
  }

  /** Returns the members whose exporter is known, the leader first. */
  private List<NodeId> sources(GroupSurvey group) {
    return Stream.concat(group.leader().stream(), group.replies().values().stream())
        .map(it -> it.node())
        .distinct()
        .filter(it -> exporters().find(it).isPresent() && group.hasVote(it))
        .toList();
  }

  private Peers<Exporter.Message> exporters() {
    return node.discovery().peers(Exporter.KEY);
  }

  CompletionStage<Located> locate(GroupSurvey group, boolean holds, boolean captures) {
    List<NodeId> sources = sources(group);
    if (sources.isEmpty()) {
      return failedStage(
          new UnavailableException(
              "no member of %s can be read: start or upgrade its voters".formatted(group.name())));
    }
    long export = captures ? numbers.getAsLong() : 0;
    return ask(
            group, sources.getFirst(), to -> new Exporter.Locate(group.name(), holds, export, to))
        .thenApply(it -> new Located(group, sources.getFirst(), (Position) it, export));
  }

  void keepAfter(Located it) {
    exporters().tell(it.node(), new Exporter.Keep(it.group().name(), it.position().index()));
  }

  /** Returns the group's position. It fails while the group serves no client. */
  public CompletionStage<Position> position(GroupSurvey group) {
    return locate(group, false, false).thenApply(Located::position);
  }

  /** Returns the sections of these captured states. They do not expire while the stream runs. */
  Source<Object, NotUsed> states(List<Located> all) {
    Runnable renew =
        () -> all.forEach(it -> exporters().tell(it.node(), new Exporter.Renew(it.export())));
    Duration interval = Exporter.EXPIRY.dividedBy(6);
    return Source.from(all)
        .flatMapConcat(
            it ->
                Source.<Object>single(it.section(true))
                    .concatLazy(pages(it.group(), it.node(), it.export(), 0)))
        .watchTermination(
            (unused, ended) -> {
              var renewal =
                  system
                      .scheduler()
                      .scheduleWithFixedDelay(
                          interval, interval, renew, OwnThreads.executor(system));
              ended.whenComplete((done, failure) -> renewal.cancel());
              return unused;
            });
  }

  /**
   * Returns the section of some entries. Fails with {@link EntriesGoneException} if no member has
   * them.
   */
  Source<Object, ?> entries(Mark after, Located upTo) {
    return Source.lazyCompletionStageSource(() -> entries(after, upTo, sources(upTo.group())));
  }

  private CompletionStage<Source<Object, NotUsed>> entries(
      Mark after, Located upTo, List<NodeId> sources) {
    GroupSurvey group = upTo.group();
    if (sources.isEmpty() || upTo.position().index() <= after.index()) {
      return failedStage(new EntriesGoneException(group.name()));
    }
    long export = numbers.getAsLong();
    return ask(
            group,
            sources.getFirst(),
            to -> new Exporter.OpenLog(group.name(), after, upTo.position().index(), export, to))
        .thenApply(
            first ->
                Source.<Object>from(
                        List.of(upTo.section(false), ((Page) first).data().orElseThrow()))
                    .concatLazy(pages(group, sources.getFirst(), export, 1)))
        .exceptionallyCompose(
            failure ->
                Failures.cause(failure) instanceof EntriesGoneException
                    ? entries(after, upTo, sources.subList(1, sources.size()))
                    : failedStage(failure));
  }

  private Source<Object, NotUsed> pages(GroupSurvey group, NodeId source, long export, long first) {
    return Source.unfoldAsync(
        first,
        number ->
            Patterns.retry(
                    () -> ask(group, source, to -> new Exporter.ReadPage(export, number, to)),
                    (page, failure) -> Failures.cause(failure) instanceof TimeoutException,
                    PAGE_RETRIES,
                    Duration.ZERO,
                    system)
                .thenApply(page -> ((Page) page).data().map(it -> Pair.create(number + 1, it))));
  }

  private CompletionStage<Reply> ask(
      GroupSurvey group, NodeId source, Function<ActorRef<Reply>, Exporter.Message> request) {
    return exporters()
        .find(source)
        .map(actor -> Asks.get(system).ask(actor, request, TIMEOUT))
        .orElse(completedStage(new Exporter.Failed("it has stopped", false)))
        .thenApply(
            reply -> {
              if (reply instanceof Exporter.Failed(var reason, boolean entriesGone)) {
                throw entriesGone
                    ? new EntriesGoneException(group.name())
                    : new UnavailableException(
                        "%s cannot be read on %s: %s".formatted(group.name(), source, reason));
              }
              return reply;
            });
  }
}
