package dev.troupe.transactions.typedsaga;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.RecordedSteps;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.extension.UnreadableData;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.DefinitionCatalog.Consult;
import dev.troupe.transactions.saga.DefinitionCatalog.Found;
import dev.troupe.transactions.saga.Outline;
import dev.troupe.transactions.saga.SagaDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Compares this build's versions of a definition with those in the journal. The version that it
 * starts is recorded before its first saga, so a build that has started none binds no later build.
 * A record never changes, so the check ends once that version has one. Thread-safe.
 *
 * <p>If two builds differ, the first to start a saga wins. A start waits a second for the record,
 * and then goes on without it, so that the crash of the catalog's node delays no other shard. Until
 * the version is recorded, each node that would start it offers its steps every ten seconds. Each
 * start carries its version and the names of its steps, so even a shard without that version can
 * store it.
 */
final class VersionCheck implements SagaStarts.Version {
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

  /** How long the first saga waits for its version's record, whose node may have just crashed. */
  private static final Duration RECORD_TIMEOUT = Duration.ofSeconds(1);

  private final Placement placement;
  private final List<SagaDefinition> definitions;
  private final String name;
  private final Outline started;

  /** The differences from the records that are known so far, by version. */
  private final Map<Integer, String> differences = new ConcurrentSkipListMap<>();

  /** Whether the started version has a record, which has been compared. */
  private volatile boolean isRecorded;

  private volatile boolean isUsed;

  private CompletableFuture<Done> firstCheck;
  private CompletableFuture<Done> recording;

  /**
   * @param definitions first the one that this build starts
   */
  VersionCheck(Placement placement, List<SagaDefinition> definitions) {
    this.placement = placement;
    this.definitions = definitions;
    this.name = definitions.getFirst().name();
    this.started = Outline.of(definitions.getFirst());
  }

  /**
   * Checks in the background, so that a contradiction is logged when the node starts. Then offers
   * the started version until it is recorded, because the catalog loses offers when it moves.
   */
  void run() {
    firstCheck()
        .thenCompose(
            any ->
                unlessRecorded(
                    actor ->
                        isUsed
                            ? propose(actor, started)
                            : consultTentatively(actor, Optional.of(started))))
        .whenComplete(
            (done, failure) -> {
              if (!isRecorded && !placement.isDraining()) {
                Actors.schedule(placement.system(), RETRY_INTERVAL, this::run);
              }
            });
  }

  @Override
  public CompletionStage<Optional<Outline>> outline() {
    return recording()
        .handle((done, noReply) -> Optional.ofNullable(done))
        .thenApply(done -> done.map(it -> unlessRefused(started)));
  }

  /** Returns whether the version that this build starts contradicts its record. */
  boolean isRefused() {
    return differences.containsKey(started.version());
  }

  /** Returns the versions that this build has, unless they contradict their records. */
  List<Integer> runnableVersions() {
    return versions().stream().filter(it -> !differences.containsKey(it)).toList();
  }

  private List<Integer> versions() {
    return definitions.stream().map(SagaDefinition::version).toList();
  }

  private Outline unlessRefused(Outline outline) {
    if (isRefused()) {
      throw new UnavailableException(
          "This build starts no saga '%s': %s".formatted(name, differences.get(started.version())));
    }
    return outline;
  }

  private synchronized CompletionStage<Done> recording() {
    if (recording == null || recording.isCompletedExceptionally()) {
      recording = firstCheck().thenCompose(any -> record()).toCompletableFuture();
    }
    return recording;
  }

  /**
   * The first check has found no contradiction, so sagas may start without the reply. If another
   * build wins the record meanwhile, its nodes do not run them, because their steps differ.
   */
  private CompletionStage<Done> record() {
    isUsed = true;
    var recorded = new CompletableFuture<Done>();
    unlessRecorded(actor -> propose(actor, started)).thenAccept(recorded::complete);
    if (!recorded.isDone()) {
      Actors.schedule(placement.system(), RECORD_TIMEOUT, () -> recorded.complete(Done.done()));
    }
    return recorded;
  }

  private synchronized CompletionStage<Done> firstCheck() {
    if (firstCheck == null || firstCheck.isCompletedExceptionally()) {
      firstCheck =
          unlessRecorded(actor -> consultTentatively(actor, Optional.empty()))
              .thenCompose(any -> unlessRecorded(this::recordEarlierSagas))
              .toCompletableFuture();
    }
    return firstCheck;
  }

  private CompletionStage<Done> unlessRecorded(Function<Resender, CompletionStage<Done>> requests) {
    return isRecorded
        ? completedStage(Done.done())
        : Resender.call(placement, "saga-" + name, requests);
  }

  private CompletionStage<Done> recordEarlierSagas(Resender actor) {
    return new EarlierSagas(actor, started)
        .outline()
        .thenCompose(
            used -> used.isPresent() ? propose(actor, used.get()) : completedStage(Done.done()));
  }

  private CompletionStage<Done> propose(Resender actor, Outline outline) {
    return consult(actor, it -> new Consult(versions(), Optional.of(outline), it));
  }

  private CompletionStage<Done> consultTentatively(Resender actor, Optional<Outline> offer) {
    return consult(actor, it -> Consult.tentative(versions(), offer, it));
  }

  private CompletionStage<Done> consult(
      Resender actor, Function<ActorRef<Found>, Consult> request) {
    return actor.ask(request, Resender.TIMEOUT, this::noReply).thenApply(this::compare);
  }

  /** Replies can arrive out of order, so a reply only adds to what is known. */
  private Done compare(Found found) {
    for (SagaDefinition own : definitions) {
      found
          .version(own.version())
          .flatMap(it -> RecordedSteps.difference(own.version(), it.steps(), own.steps()))
          .ifPresent(it -> refuse(own.version(), it));
    }
    if (found.version(started.version()).isPresent()) {
      isRecorded = true;
    }
    return Done.done();
  }

  private void refuse(int version, String reason) {
    if (differences.putIfAbsent(version, reason) == null) {
      var trace = Troupe.get(placement.system()).node().trace();
      trace.emit("saga-version-refused", "definition", name, "reason", reason);
      if (version == started.version()) {
        // The status then holds a rolling deploy at its first node.
        var _ =
            UnreadableData.of(placement.system())
                .register(() -> Optional.of("the sagas '%s': %s".formatted(name, reason)));
      }
    }
  }

  private UnavailableException noReply() {
    return SagaStarts.noCatalog(name);
  }
}
