package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mutants.ProjectCopy;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a script which cannot work on an imitated Mac says so before it does anything. */
@Timeout(60)
class ScriptsOnMacOsTest {

  @ParameterizedTest
  @CsvSource({
    "scripts/packet-loss,         needs Linux",
    "scripts/benchmark sagas,     needs Linux",
    "scripts/benchmark overload,  needs Linux",
    "scripts/benchmark failover,  sudo ifconfig lo0 alias 127.0.0.3",
    "scripts/soak-cluster,        sudo ifconfig lo0 alias 127.0.0.3",
    "scripts/restore-drill 1,     sudo ifconfig lo0 alias 127.0.0.3",
    ".ci/run,                     run scripts/test"
  })
  void scriptExitsWith2AndOneMessage(String command, String message, @TempDir Path folder)
      throws Exception {
    var mac = new BareMachine(folder);
    mac.environment.put("JAVA_HOME", System.getProperty("java.home"));
    mac.install("mvn", "#!/bin/sh\nexit 1\n");
    mac.install("uname", "#!/bin/sh\necho Darwin\n");
    mac.install(
        "ifconfig", "#!/bin/sh\nprintf '\\tinet 127.0.0.%s netmask 0xff000000\\n' 1 2 30\n");

    var ended = mac.run(ProjectCopy.HOME, List.of(command.split(" ")));

    assertThat(ended.err()).contains(message).hasLineCount(1);
    assertThat(ended.code()).isEqualTo(2);
  }
}
