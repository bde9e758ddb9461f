package dev.troupe.consensus.replicatedlog;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A state machine that appends each command to a list, and replies with the list's size. */
public final class Words implements StateMachine {

  private List<String> words = new ArrayList<>();

  public Duration spareLag = Duration.ZERO;
  long maxCatchUpBytes;

  @Override
  public Duration spareLag() {
    return spareLag;
  }

  @Override
  public long maxCatchUpBytes() {
    return maxCatchUpBytes;
  }

  public List<String> words() {
    return words;
  }

  @Override
  public Optional<String> fault(byte[] command) {
    return command.length > 0 && command[0] == -1 ? Optional.of("no word") : Optional.empty();
  }

  @Override
  public byte[] apply(long index, byte[] command) {
    words.add(new String(command, StandardCharsets.UTF_8));
    return Integer.toString(words.size()).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public byte[] query(byte[] query) {
    if (fault(query).isPresent()) {
      throw new IllegalArgumentException("no question");
    }
    return Integer.toString(words.size()).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public byte[] snapshot() {
    return String.join("\n", words).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void restore(byte[] snapshot) {
    String all = new String(snapshot, StandardCharsets.UTF_8);
    words = new ArrayList<>(all.isEmpty() ? List.of() : List.of(all.split("\n")));
  }
}
