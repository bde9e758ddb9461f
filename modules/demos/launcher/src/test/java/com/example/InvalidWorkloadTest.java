package com.example;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.harness.script.ScriptException;
import dev.troupe.launcher.Scenario;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvalidWorkloadTest {
  static final class WithoutClients implements Workload<String> {
    @Override
    public String start(ActorContext<?> guardian) {
      return "";
    }

    @Override
    public void define(Plan<String> plan) {}
  }

  static final class WithoutSettings implements Workload<Tally.Node> {
    @Override
    public Tally.Node start(ActorContext<?> guardian) {
      return new Tally().start(guardian);
    }

    @Override
    public void define(Plan<Tally.Node> plan) {
      new Tally().define(plan);
    }
  }

  static final class WithARawList extends Mirror {
    @Override
    public void define(Plan<Boolean> plan) {
      var _ = plan.query("ids", List.class, writes -> new CompletableFuture<>());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          com.example.Talley                             | nodes = 3 | is not on the class path
          java.lang.String                               | nodes = 3 | does not implement
          com.example.InvalidWorkloadTest.WithoutClients | nodes = 3 | must call both plan.clients
          com.example.InvalidWorkloadTest.WithoutSettings | nodes = 3 | needs application.conf
          com.example.InvalidWorkloadTest.WithARawList | nodes = 3 | wrap it in a record
          com.example.Tally | nodes = 3, settings.tally.mistakes = actor          | did you mean 'mistake'
          com.example.Notes | nodes = 2                                           | set nodes = 3
          com.example.Tally | nodes = 3, expect = [nothing-lots]                  | nothing-lost
          com.example.Tally | nodes = 3, settings.pekko.actor.provider = local    | no Pekko cluster
          com.example.Tally | nodes = 3, settings.troupe.votres = [a]             | votres
          """)
  void scriptIsRejectedWithTheRemedy(String kind, String rest, String remedy, @TempDir Path folder)
      throws IOException {
    Path file = folder.resolve("bad.conf");
    Files.writeString(file, "workload.kind = %s\n%s".formatted(kind, rest));

    assertThatThrownBy(() -> Scenario.load(file.toString()))
        .isInstanceOf(ScriptException.class)
        .hasMessageContainingAll("bad.conf", remedy);
  }
}
