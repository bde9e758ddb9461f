package dev.troupe.core.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Test;

class LiveThreadsTest {
  private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
  private static final ThreadLocal<String> USER = new InheritableThreadLocal<>();
  private static final int CALLS = 200;

  @Test
  void callSeesNothingOfAnEarlierOneEvenOnTheSameThread() {
    var threads = new LiveThreads(getClass().getClassLoader());
    var used = new ConcurrentSkipListSet<Long>();
    for (int call = 0; call < CALLS; call++) {
      var seen = new CompletableFuture<String>();
      threads.start(
          "test",
          () -> {
            used.add(Thread.currentThread().threadId());
            seen.complete(TENANT.get() + " " + USER.get() + " " + Thread.interrupted());
            TENANT.set("acme");
            USER.set("ada");
            Thread.currentThread().interrupt();
          });
      assertThat(seen.join()).isEqualTo("null null false");
    }

    assertThat(used).hasSizeLessThan(CALLS);
  }
}
