package dev.troupe.core.live.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SilenceTest {

  private final Silence<String> silence = new Silence<>(0);

  @Test
  void onlyASilentPeerIsProbed() {
    assertThat(silence.needsProbe(3)).isFalse();
    assertThat(silence.needsProbe(4)).isTrue();
    silence.responded(4);
    assertThat(silence.needsProbe(7)).isFalse();
  }

  @Test
  void connectionsOfAnOutageAreResetOnce() {
    silence.probeFailed(4, List.of("control"));
    silence.probeFailed(5, List.of("control", "large"));
    assertThat(silence.responded(9)).containsExactly("control", "large");
    assertThat(silence.responded(10)).isEmpty();
  }

  @Test
  void probeThatFailsAfterAResponseResetsNothing() {
    assertThat(silence.responded(5)).isEmpty();
    silence.probeFailed(4, List.of("control"));
    assertThat(silence.responded(7)).isEmpty();
  }
}
