package dev.troupe.reports.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Marks;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NotableEventsTest {

  private final NotableEvents leaderless = new NotableEvents(Marks.GENERAL, "");

  private Optional<String> select(String what, Object... details) {
    return leaderless.select(TraceEvent.of(0, "n1", what, details)).map(TraceEvent::what);
  }

  @Test
  void backgroundGroupShowsItsOutagesButNotItsLeaders() {
    assertThat(select("leader-elected", "group", "journal")).isEmpty();
    assertThat(select("quorum-lost", "group", "journal")).isPresent();
    assertThat(select("quorum-regained", "group", "journal")).isPresent();
  }

  @Test
  void storedHintsAreNotableOncePerTargetAndBacklog() {
    assertThat(select("hints-stored", "target", "n2")).isPresent();
    assertThat(select("hints-stored", "target", "n2")).isEmpty();
    assertThat(select("hints-stored", "target", "n3")).isPresent();
    assertThat(select("hints-replayed", "target", "n2")).isPresent();
    assertThat(select("hints-stored", "target", "n2")).isPresent();
  }

  @Test
  void hintsAreNotableOnlyAroundAnOutage() {
    select("level-changed", "peer", "n2", "to", "HEALTHY");
    assertThat(select("hints-stored", "target", "n2")).isEmpty();
    assertThat(select("hints-replayed", "target", "n2")).isEmpty();
    select("level-changed", "peer", "n2", "to", "SUSPECT");
    assertThat(select("hints-stored", "target", "n2")).isPresent();
    select("level-changed", "peer", "n2", "to", "HEALTHY");
    assertThat(select("hints-stored", "target", "n2")).isEmpty();
    assertThat(select("hints-replayed", "target", "n2")).isPresent();
  }

  @Test
  void memberRejoinsOnlyAfterItWasGone() {
    for (String status : new String[] {"up", "down", "joining"}) {
      assertThat(select("member-changed", "member", "n2", "status", status))
          .contains("member-changed");
    }
    assertThat(select("member-changed", "member", "n2", "status", "up"))
        .contains("member-rejoined");
    assertThat(select("member-changed", "member", "n2", "status", "up")).contains("member-changed");
  }
}
