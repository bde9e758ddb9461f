package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JournalStorageSetupTest {

  /**
   * A program's function may return its main journal's folder for any plugin that it does not know.
   */
  @Test
  void functionOfAProgramDoesNotChooseTheFolderOfGossip() {
    var setup =
        new JournalStorageSetup(
            plugin -> {
              throw new AssertionError(plugin);
            },
            () -> 0);

    assertThat(setup.covers("troupe.journal")).isTrue();
    assertThat(setup.covers("troupe.gossip-journal")).isFalse();
  }
}
