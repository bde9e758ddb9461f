package dev.troupe.spring;

import dev.troupe.clusterjournal.JournalAdmin;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;

/** The health indicator for Spring Boot 3, which has these types in another package. */
record Boot3Health(JournalAdmin journal) implements HealthIndicator {

  @Override
  public Health health() {
    var readiness = journal.readiness().toCompletableFuture().join();
    return readiness.healthy()
        ? Health.up().build()
        : Health.outOfService().withDetail("reason", readiness.reason()).build();
  }
}
