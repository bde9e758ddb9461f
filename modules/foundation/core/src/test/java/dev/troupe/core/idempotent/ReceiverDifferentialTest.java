package dev.troupe.core.idempotent;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.idempotent.Keyed.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.internal.adapter.ActorRefAdapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.testkit.PersistenceTestKitPlugin;
import org.apache.pekko.persistence.testkit.PersistenceTestKitSnapshotPlugin;
import org.apache.pekko.persistence.testkit.javadsl.PersistenceTestKit;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs every combination of Pekko's effects on an actor alone and inside an {@link
 * IdempotentReceiver}. Clients, third parties and the journal must see the same in both cases.
 */
class ReceiverDifferentialTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          PersistenceTestKitPlugin.getInstance()
              .config()
              .withFallback(PersistenceTestKitSnapshotPlugin.config())
              .withFallback(ConfigFactory.parseString("pekko.log-dead-letters = off"))
              .withFallback(ConfigFactory.load()));
  private static final PersistenceTestKit JOURNAL = PersistenceTestKit.create(KIT.system());
  private static final SessionSettings SETTINGS = new SessionSettings(Duration.ofHours(1), 100);

  private enum Base {
    NONE,
    PERSIST,
    PERSIST_SEVERAL,
    UNHANDLED,
    STASH,
    /** Persists, and the journal fails the write. */
    FAILED_WRITE
  }

  /** The side effects that can be chained. */
  private enum Step {
    TELL_CLIENT,
    TELL_THIRD_PARTY,
    STOP
  }

  /** The side effects that end a chain. */
  private enum Last {
    NO_REPLY,
    REPLY_TO_CLIENT,
    REPLY_TO_THIRD_PARTY,
    UNSTASH_ALL
  }

  private record Script(Base base, List<Step> steps, Last last) {}

  private record Run(
      RequestKey key, Script script, ActorRef<String> replyTo, ActorRef<String> thirdParty)
      implements Keyed<String> {
    @Override
    public Run withReplyTo(ActorRef<String> other) {
      return new Run(key, script, other, thirdParty);
    }

    @Override
    public String refusal(Refusal why) {
      return why.name();
    }
  }

  /** The externally visible effects. */
  private record Observed(
      List<String> client, List<String> thirdParty, List<Object> events, boolean stopped) {}

  private static final class Subject extends EventSourcedBehavior<Object, String, Integer> {
    private boolean hasStashed;

    Subject(String id) {
      super(PersistenceId.ofUniqueId(id));
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public EventHandler<Integer, String> eventHandler() {
      return (count, event) -> count + 1;
    }

    @Override
    public CommandHandler<Object, String, Integer> commandHandler() {
      return (count, command) ->
          switch (command) {
            case Run run -> run(run);
            case Runnable action -> Effect().none().thenRun(action::run).thenUnstashAll();
            default -> Effect().stop();
          };
    }

    private Effect<String, Integer> run(Run run) {
      if (run.script().base() == Base.STASH && !hasStashed) {
        hasStashed = true;
        return Effect().stash();
      }
      EffectBuilder<String, Integer> effect =
          switch (run.script().base()) {
            case NONE -> Effect().none();
            case PERSIST, STASH, FAILED_WRITE -> Effect().persist("a");
            case PERSIST_SEVERAL -> Effect().persist(List.of("a", "b"));
            case UNHANDLED -> Effect().unhandled();
          };
      for (Step step : run.script().steps()) {
        effect =
            switch (step) {
              case TELL_CLIENT -> effect.thenRun(count -> run.replyTo().tell("told " + count));
              case TELL_THIRD_PARTY ->
                  effect.thenRun(count -> run.thirdParty().tell("told " + count));
              case STOP -> effect.thenStop();
            };
      }
      return switch (run.script().last()) {
        case NO_REPLY -> effect.thenNoReply();
        case REPLY_TO_CLIENT -> effect.thenReply(run.replyTo(), count -> "reply " + count);
        case REPLY_TO_THIRD_PARTY -> effect.thenReply(run.thirdParty(), count -> "reply " + count);
        case UNSTASH_ALL -> effect.thenUnstashAll();
      };
    }
  }

  /** Records synchronously, so nothing is in flight once the sender has terminated. */
  private static final class Recorder extends ActorRefAdapter<String> {
    private final transient List<String> received = new CopyOnWriteArrayList<>();

    Recorder() {
      super(ActorRefAdapter.toClassic(KIT.system().deadLetters()));
    }

    @Override
    public void tell(String message) {
      received.add(message);
    }
  }

  private static int actors;

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }

  private static List<Script> scripts(Base base) {
    var chains = new ArrayList<List<Step>>(List.of(List.of()));
    for (Step first : Step.values()) {
      chains.add(List.of(first));
      for (Step second : Step.values()) {
        chains.add(List.of(first, second));
      }
    }
    return chains.stream()
        .flatMap(steps -> Stream.of(Last.values()).map(last -> new Script(base, steps, last)))
        .toList();
  }

  private static ActorRef<Object> spawn(String id, boolean wrapped) {
    var subject = new Subject(id);
    return KIT.spawn(
        wrapped ? IdempotentReceiver.around(subject, () -> Instant.EPOCH, SETTINGS) : subject);
  }

  private static Observed observe(String id, Script script, boolean wrapped) {
    var client = new Recorder();
    var thirdParty = new Recorder();
    if (script.base() == Base.FAILED_WRITE) {
      JOURNAL.failNextPersisted(id);
    }
    var actor = spawn(id, wrapped);
    var reached = new AtomicBoolean();
    actor.tell(new Run(RequestKey.of("key"), script, client, thirdParty));
    actor.tell((Runnable) () -> {});
    actor.tell((Runnable) () -> reached.set(true));
    actor.tell("stop");
    KIT.createTestProbe().expectTerminated(actor, Duration.ofSeconds(30));
    var events = new ArrayList<>(JOURNAL.persistedInStorage(id));
    events.removeIf(FirstAnswer.class::isInstance);
    return new Observed(client.received, thirdParty.received, events, !reached.get());
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource(Base.class)
  void wrappedActorBehavesLikeTheActorAlone(Base base) {
    for (Script script : scripts(base)) {
      var alone = observe("alone-" + ++actors, script, false);
      String id = "wrapped-" + ++actors;
      assertThat(observe(id, script, true)).as("%s", script).isEqualTo(alone);
      if (base != Base.UNHANDLED && !alone.client().isEmpty()) {
        var duplicate = observe(id, script, true);
        String cached =
            script.last() == Last.REPLY_TO_CLIENT
                ? alone.client().getLast()
                : alone.client().getFirst();
        assertThat(duplicate)
            .as("duplicate of %s", script)
            .isEqualTo(new Observed(List.of(cached), List.of(), alone.events(), false));
      }
    }
  }

  /** This is what happens to a {@code replyTo} that is forwarded to another node. */
  @Test
  void replyToSerializedAddressIsCached() {
    var worker = KIT.<Run>createTestProbe();
    var client = KIT.<String>createTestProbe();
    var front =
        KIT.spawn(
            IdempotentReceiver.around(
                PersistenceId.ofUniqueId("front"),
                Behaviors.monitor(Run.class, worker.getRef(), Behaviors.ignore()),
                () -> Instant.EPOCH,
                SETTINGS));
    var request =
        new Run(
            RequestKey.of("key"), scripts(Base.NONE).getFirst(), client.getRef(), client.getRef());
    front.tell(request);
    var resolver = ActorRefResolver.get(KIT.system());
    ActorRef<String> remote =
        resolver.resolveActorRef(resolver.toSerializationFormat(worker.receiveMessage().replyTo()));
    remote.tell("done");
    remote.tell("receipt");
    client.expectMessage("done");
    client.expectMessage("receipt");
    front.tell(request);
    client.expectMessage("done");
    worker.expectNoMessage(Duration.ZERO);
  }
}
