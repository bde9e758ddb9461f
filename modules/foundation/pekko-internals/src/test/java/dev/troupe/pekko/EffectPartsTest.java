package dev.troupe.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.persistence.typed.internal.Callback;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectFactories;
import org.junit.jupiter.api.Test;

/**
 * If these fail after an upgrade of Pekko, its effects have other classes: {@link EffectParts} must
 * be adapted. Until then an idempotent receiver persists replies after the events, not with them.
 */
class EffectPartsTest {

  private static final EffectFactories<String, String> EFFECT = new EffectFactories<>();

  private final TestInbox<String> client = TestInbox.create();
  private final List<String> ran = new ArrayList<>();

  @Test
  void eventsRepliesAndOtherSideEffectsAreRecognised() {
    Effect<String, String> effect =
        EFFECT
            .persist(List.of("a", "b"))
            .thenRun(state -> ran.add("1 " + state))
            .thenRun(() -> ran.add("2"))
            .thenReply(client.getRef(), state -> "reply " + state);
    var parts = EffectParts.of(effect);
    assertThat(parts.isStashedOrUnhandled()).isFalse();
    assertThat(parts.events()).containsExactly("a", "b");
    assertThat(parts.replyTo(TestInbox.create().getRef())).isEmpty();
    parts.replyTo(client.getRef()).orElseThrow().sideEffect().apply("now");
    assertThat(client.receiveMessage()).isEqualTo("reply now");
    assertThat(ran).isEmpty();
    parts
        .sideEffects()
        .subList(0, 2)
        .forEach(other -> ((Callback<String>) other).sideEffect().apply("now"));
    assertThat(ran).containsExactly("1 now", "2");
  }

  @Test
  void stashAndUnhandledAreRecognised() {
    assertThat(EffectParts.of(EFFECT.stash()).isStashedOrUnhandled()).isTrue();
    assertThat(EffectParts.of(EFFECT.unhandled()).isStashedOrUnhandled()).isTrue();
    assertThat(EffectParts.of(EFFECT.none()).isStashedOrUnhandled()).isFalse();
    assertThat(EffectParts.of(EFFECT.reply(client.getRef(), "no")).replyTo(client.getRef()))
        .isPresent();
  }

  @Test
  void stopIsRecognised() {
    assertThat(EffectParts.of(EFFECT.stop()).stops()).isTrue();
    assertThat(EffectParts.of(EFFECT.persist("a").thenStop().thenRun(() -> {})).stops()).isTrue();
    assertThat(EffectParts.of(EFFECT.persist("a").thenUnstashAll()).stops()).isFalse();
  }
}
