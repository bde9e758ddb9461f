package dev.troupe.benchmarks.month;

import dev.troupe.benchmarks.load.Wait;
import dev.troupe.harness.support.Tooling;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** One writer per ledger. Each request goes to a random ready node, and is never repeated. */
final class Clients implements AutoCloseable {

  private static final int LEDGERS = 10;
  private static final Duration PAUSE = Duration.ofMillis(400);

  private final Pods pods;
  private final List<Writer> writers;
  private final AtomicLong acknowledged = new AtomicLong();
  private final AtomicLong longestOutageMillis = new AtomicLong();

  Clients(Pods pods) {
    this.pods = pods;
    this.writers = IntStream.range(0, LEDGERS).mapToObj(i -> new Writer("ledger-" + i)).toList();
    writers.forEach(it -> it.thread.start());
  }

  long acknowledged() {
    return acknowledged.get();
  }

  /** Returns the longest time between two acknowledgements of a ledger since the last call. */
  Duration takeLongestOutage() {
    return Duration.ofMillis(longestOutageMillis.getAndSet(0));
  }

  /** Call it while the journal cannot acknowledge a write. */
  void allowLossSince(Instant time) {
    writers.forEach(it -> it.audit.allowLossSince(time));
  }

  /**
   * Waits until every ledger has accepted another write, and then checks all of them.
   *
   * @return the number of events in the journal
   * @throws IllegalStateException if the audit fails
   */
  int audit() throws Exception {
    Instant start = Instant.now();
    int events = 0;
    for (Writer writer : writers) {
      Wait.until(writer.ledger + " accepts a write", () -> writer.acknowledgedAt.isAfter(start));
      events += writer.check();
    }
    return events;
  }

  private Optional<String> request(String method, String path) throws InterruptedException {
    List<Pod> ready = pods.ready();
    return ready.isEmpty()
        ? Optional.empty()
        : ready
            .get(ThreadLocalRandom.current().nextInt(ready.size()))
            .request(method, LedgerNode.PORT, path);
  }

  @Override
  public void close() {
    writers.forEach(it -> it.thread.interrupt());
  }

  private final class Writer {
    final String ledger;
    final Audit audit = new Audit();
    final Thread thread = Thread.ofVirtual().unstarted(this::write);
    volatile Instant acknowledgedAt = Instant.now();

    Writer(String ledger) {
      this.ledger = ledger;
    }

    private void write() {
      try {
        while (true) {
          long number = audit.next();
          request("POST", "/" + ledger + "/" + number)
              .ifPresent(position -> record(number, Integer.parseInt(position)));
          Thread.sleep(PAUSE);
        }
      } catch (InterruptedException closed) {
        // The month is over.
      }
    }

    private void record(long number, int position) {
      Instant now = Instant.now();
      audit.acknowledged(number, position, now);
      acknowledged.incrementAndGet();
      longestOutageMillis.accumulateAndGet(
          Duration.between(acknowledgedAt, now).toMillis(), Math::max);
      acknowledgedAt = now;
    }

    int check() throws Exception {
      Instant start = Instant.now();
      String text = Wait.forValue(ledger + " can be read", () -> request("GET", "/" + ledger));
      List<Long> numbers = Tooling.JSON.readerForListOf(Long.class).readValue(text);
      List<String> violations = audit.check(numbers, start, Instant.now());
      if (!violations.isEmpty()) {
        throw new IllegalStateException(
            "the audit of %s found %d violations, the first of which are %s"
                .formatted(ledger, violations.size(), violations.stream().limit(5).toList()));
      }
      return numbers.size();
    }
  }
}
