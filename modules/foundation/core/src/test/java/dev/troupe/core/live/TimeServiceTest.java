package dev.troupe.core.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TimeServiceTest {

  @Test
  void theErrorIsOffsetDispersionAndHalfTheDelay() {
    assertThat(
            TimeService.ofChrony(
                "C0A80101,192.168.1.1,3,1766311200.5,-0.000100000,0.00002,0.00003,-12.1,0.001,0.02,0.004000000,0.001000000,64.2,Normal\n"))
        .contains(Duration.ofNanos(3_100_000));
    assertThat(
            TimeService.ofNtp(
                "leap=00, stratum=2, precision=-23,\nrootdelay=4.000, rootdisp=1.000, refid=192.0.2.1, offset=-0.100,\nfrequency=1.2"))
        .contains(Duration.ofNanos(3_100_000));
  }

  @Test
  void unsynchronisedDaemonReportsNoBound() {
    assertThat(TimeService.ofChrony("00000000,,0,0.0,0,0,0,0,0,0,1.0,1.0,0.0,Not synchronised"))
        .isEmpty();
    assertThat(TimeService.ofChrony("506 Cannot talk to daemon")).isEmpty();
    assertThat(
            TimeService.ofNtp(
                "status=c016 leap_alarm, sync_unspec, rootdelay=0, rootdisp=1, offset=0"))
        .isEmpty();
    assertThat(new TimeService(Duration.ofMillis(7)).get()).isEqualTo(Duration.ofMillis(7));
  }

  @Test
  void daemonThatFollowsTheLocalClockReportsNoBound() {
    assertThat(
            TimeService.ofChrony(
                "7F7F0101,,10,1766311200.5,0.000000001,0,0,0,0,0,0.000000000,0.000000000,0.0,Normal"))
        .isEmpty();
    assertThat(
            TimeService.ofNtp(
                "status=0515 leap_none, sync_local, rootdelay=0.000, rootdisp=11.0, refid=LOCAL(0), offset=0.000"))
        .isEmpty();
    assertThat(
            TimeService.ofNtp(
                "leap=00, stratum=5, rootdelay=0.000, rootdisp=1.0, refid=127.0.0.1, offset=0.000"))
        .isEmpty();
  }
}
