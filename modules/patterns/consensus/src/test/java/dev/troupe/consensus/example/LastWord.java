package dev.troupe.consensus.example;

import dev.troupe.consensus.replicatedlog.StateMachine;
import java.util.Optional;

/** Keeps the word that was said last: the same on every member. */
final class LastWord implements StateMachine {

  private byte[] word = {};

  /** Every member applies the same commands in the same order. */
  @Override
  public byte[] apply(long index, byte[] command) {
    word = command;
    return word;
  }

  @Override
  public byte[] query(byte[] query) {
    return word;
  }

  @Override
  public byte[] snapshot() {
    return word;
  }

  @Override
  public Optional<StateMachine> emptyCopy() {
    return Optional.of(new LastWord());
  }

  @Override
  public void restore(byte[] snapshot) {
    word = snapshot;
  }
}
