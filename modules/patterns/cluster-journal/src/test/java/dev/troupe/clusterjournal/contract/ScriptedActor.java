package dev.troupe.clusterjournal.contract;

import com.typesafe.config.ConfigFactory;
import dev.troupe.clusterjournal.contract.Program.DeleteEvents;
import dev.troupe.clusterjournal.contract.Program.DeleteSnapshots;
import dev.troupe.clusterjournal.contract.Program.Persist;
import dev.troupe.clusterjournal.contract.Program.Request;
import dev.troupe.clusterjournal.contract.Program.SaveSnapshot;
import dev.troupe.clusterjournal.contract.Program.Then;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.Recovery;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.journal.Tagged;

/** A persistent actor that issues the requests that it is sent, and reports what it sees. */
class ScriptedActor extends AbstractPersistentActor {

  /**
   * @param replies completed with the plugins' replies; with none unless the actor awaits them
   */
  record Run(List<Request> requests, Then then, CompletableFuture<List<String>> replies)
      implements NoSerializationVerificationNeeded {}

  /** Asks for what the last recovery replayed. */
  record Report(CompletableFuture<List<String>> recovered)
      implements NoSerializationVerificationNeeded {}

  static final class Crash extends RuntimeException {}

  private final String id;
  private final Recovery recovery;
  private final CompletableFuture<Void> stopped;
  private final List<String> recovered = new ArrayList<>();
  private final List<String> replies = new ArrayList<>();
  private Run running;
  private int expected;
  private Throwable failure;

  /**
   * @param stopped fails if a plugin's failure stops the actor
   */
  static ScriptedActor create(
      String id, Plugins plugins, Recovery recovery, CompletableFuture<Void> stopped) {
    // Pekko's constructor asks for the plugins, when captured variables are set but fields are not.
    return new ScriptedActor(id, recovery, stopped) {
      @Override
      public String journalPluginId() {
        return plugins.journal();
      }

      @Override
      public String snapshotPluginId() {
        return plugins.snapshots();
      }
    };
  }

  private ScriptedActor(String id, Recovery recovery, CompletableFuture<Void> stopped) {
    this.id = id;
    this.recovery = recovery;
    this.stopped = stopped;
  }

  /** Abbreviates a large payload. */
  static String describe(Object payload) {
    String text = payload.toString();
    return text.length() <= 40
        ? text
        : text.substring(0, 20) + "..." + text.length() + "#" + text.hashCode();
  }

  @Override
  public String persistenceId() {
    return id;
  }

  @Override
  public Recovery recovery() {
    return recovery;
  }

  @Override
  public AbstractActor.Receive createReceiveRecover() {
    return receiveBuilder()
        .match(
            SnapshotOffer.class,
            offer -> {
              SnapshotMetadata metadata = offer.metadata();
              String state = describe(offer.snapshot());
              recovered.add(
                  "snapshot " + metadata.sequenceNr() + "=" + state + " " + metadata.metadata());
            })
        .match(RecoveryCompleted.class, done -> recovered.add("highest " + lastSequenceNr()))
        .matchAny(event -> recovered.add(lastSequenceNr() + "=" + describe(event)))
        .build();
  }

  @Override
  public AbstractActor.Receive createReceive() {
    return receiveBuilder()
        .match(Run.class, this::run)
        .match(Report.class, report -> report.recovered().complete(List.copyOf(recovered)))
        .matchAny(reply -> reply(reply.getClass().getSimpleName()))
        .build();
  }

  private void run(Run run) {
    running = run;
    replies.clear();
    expected = run.requests().stream().mapToInt(this::issue).sum();
    if (run.then() != Then.AWAIT_REPLIES || expected == 0) {
      run.replies().complete(List.of());
    }
    if (run.then() == Then.STOP) {
      getContext().stop(self());
    } else if (run.then() == Then.CRASH) {
      getContext().become(receiveBuilder().matchAny(this::crash).build());
    }
  }

  private void crash(Object next) {
    if (next instanceof Report) {
      self().tell(next, self()); // for the next incarnation
      throw new Crash();
    }
  }

  /** Returns the number of replies to expect. */
  private int issue(Request request) {
    long last = lastSequenceNr();
    switch (request) {
      case Persist persist -> {
        persist(persist);
        return persist.count();
      }
      case DeleteEvents(Optional<Integer> keep) ->
          deleteMessages(keep.map(it -> Math.max(0, last - it)).orElse(Long.MAX_VALUE));
      case SaveSnapshot(var state, boolean hasMetadata) when hasMetadata -> {
        var metadata = SnapshotMetadata.apply(id, last, 0).withMetadata("meta-" + state.label());
        Persistence.get(getContext().getSystem())
            .snapshotStoreFor(snapshotPluginId(), ConfigFactory.empty())
            .tell(new SnapshotProtocol.SaveSnapshot(metadata, state.payload()), self());
      }
      case SaveSnapshot save -> saveSnapshot(save.state().payload());
      case DeleteSnapshots(int age, boolean withOlder) when withOlder ->
          deleteSnapshots(SnapshotSelectionCriteria.create(last - age, Long.MAX_VALUE));
      case DeleteSnapshots delete -> deleteSnapshot(last - delete.age());
    }
    return 1;
  }

  private void persist(Persist persist) {
    var events = new ArrayList<Object>();
    for (int i = 0; i < persist.count(); i++) {
      Object payload = persist.values().get(i % persist.values().size()).payload();
      events.add(
          persist.tags().isEmpty() ? payload : new Tagged(payload, new TreeSet<>(persist.tags())));
    }
    switch (persist.mode()) {
      case PERSIST -> events.forEach(event -> persist(event, this::persisted));
      case PERSIST_ALL -> persistAll(events, this::persisted);
      case PERSIST_ASYNC -> events.forEach(event -> persistAsync(event, this::persisted));
    }
  }

  private void persisted(Object event) {
    reply("persisted " + lastSequenceNr());
  }

  @Override
  public void onPersistRejected(Throwable cause, Object event, long sequenceNr) {
    reply("rejected " + sequenceNr);
  }

  private void reply(String reply) {
    replies.add(reply);
    if (running != null && replies.size() == expected) {
      running.replies().complete(replies.stream().sorted().toList());
    }
  }

  @Override
  public void onPersistFailure(Throwable cause, Object event, long sequenceNr) {
    failure = cause;
  }

  @Override
  public void onRecoveryFailure(Throwable cause, scala.Option<Object> event) {
    failure = cause;
  }

  @Override
  public void preRestart(Throwable cause, Optional<Object> message) {
    // The default calls postStop.
  }

  @Override
  public void postStop() {
    if (failure == null) {
      stopped.complete(null);
    } else {
      stopped.completeExceptionally(failure);
    }
  }
}
