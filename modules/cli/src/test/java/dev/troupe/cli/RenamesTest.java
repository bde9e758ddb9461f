package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.core.idempotent.SessionSettings;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.RenamedSettings;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.management.api.RenamedRoutes;
import dev.troupe.membership.heartbeat.HeartbeatSettings;
import dev.troupe.node.http.Api;
import dev.troupe.resilience.ResilienceSettings;
import dev.troupe.resilience.retry.RetrySettings;
import dev.troupe.transactions.saga.SagaSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Checks that former names keep working. */
class RenamesTest {

  private static final Config REFERENCE = ConfigFactory.defaultReferenceUnresolved();
  private static final Config DEFAULTS = REFERENCE.resolve();
  private static final CommandLine COMMANDS = Troupe.commandLine();

  /** Layers the settings as {@code ConfigFactory.load} layers an {@code application.conf}. */
  private static Config application(String settings) {
    return ConfigFactory.parseString(settings).withFallback(REFERENCE).resolve();
  }

  @Test
  void everyFormerNameHasTheSameDefaultAndSetsTheCurrentOne() {
    for (var rename : RenamedSettings.TABLE) {
      String former = rename.block() + "." + rename.former();
      String current = rename.block() + "." + rename.current();
      assertThat(DEFAULTS.getValue(former)).as(former).isEqualTo(DEFAULTS.getValue(current));
      for (String key : List.of(former, current)) {
        var config = ConfigFactory.parseString(key + " = changed").withFallback(DEFAULTS);
        assertThat(new Keys(config).text(current)).as(key).isEqualTo("changed");
      }
    }
  }

  @Test
  void differentValuesUnderBothNamesAreRejectedEvenIfOneIsTheDefault() {
    assertThatThrownBy(() -> new Keys(application("troupe.store { timeout = 2s, patience = 3s }")))
        .isInstanceOf(SettingsException.class)
        .hasMessageContainingAll("troupe.store.timeout = \"2s\"", "troupe.store.patience = \"3s\"");
    assertThatThrownBy(() -> new Keys(application("troupe.store { timeout = 3s, patience = 2s }")))
        .isInstanceOf(SettingsException.class);
  }

  @Test
  void equalValuesUnderBothNamesAreAccepted() {
    var config =
        ConfigFactory.parseMap(Map.of("troupe.store.copies", "2"))
            .withFallback(application("troupe.store.replication-factor = 2"));
    assertThat(new Keys(config).integer("troupe.store.replication-factor", 1, 9)).isEqualTo(2);
  }

  @Test
  void formerNameCanBeSubstitutedIntoAnotherRenamedSetting() {
    var keys = new Keys(application("troupe.paxos.patience = ${troupe.store.patience}"));
    assertThat(keys.duration("troupe.paxos.timeout", Duration.ZERO)).hasSeconds(2);
  }

  @Test
  void blockOfAGroupOverridesTheCommonValueUnderEitherName() {
    for (String names :
        List.of("patience = 7s, groups.g.timeout", "timeout = 7s, groups.g.patience")) {
      var config = application("troupe.replicated-log { voters = [n1], %s = 9s }".formatted(names));
      assertThat(ReplicatedLogSettings.from(config, "g").waiting().patience()).hasSeconds(9);
      assertThat(ReplicatedLogSettings.from(config, "h").waiting().patience()).hasSeconds(7);
    }
  }

  @Test
  void blockOfADependencyOverridesTheDefaultUnderEitherName() {
    for (String names :
        List.of(
            "default.retry.budget.most = 7, bank.retry.budget.max-retries",
            "default.retry.budget.max-retries = 7, bank.retry.budget.most")) {
      var config = application("troupe.resilience { %s = 9 }".formatted(names));
      assertThat(ResilienceSettings.from(config, "bank").retry().budgetMost()).isEqualTo(9);
      assertThat(ResilienceSettings.from(config, "mail").retry().budgetMost()).isEqualTo(7);
    }
  }

  @Test
  void formerNamesWorkInProfilesMapsAndBlocksOfTheUser() {
    var config =
        application(
            """
            troupe.heartbeat { nodes = [a, b], profile = fast, profiles.default.max-patience = 5 }
            troupe.saga.homes { stock = n1 }
            my.sessions { window = 1h, longest-retry = 1m, max-clients = 1 }
            my.retry = ${troupe.resilience.default.retry} { budget.most = 4 }
            """);
    assertThat(HeartbeatSettings.from(config).health().maxPatience()).isEqualTo(5);
    assertThat(HeartbeatSettings.from(config).health().ownPause()).hasMillis(200);
    assertThat(SagaSettings.from(config).homes()).containsOnlyKeys("stock");
    assertThat(SessionSettings.from(config, "my.sessions").window()).hasHours(1);
    assertThat(RetrySettings.from(config, "my.retry").budgetMost()).isEqualTo(4);
  }

  @Test
  void errorsListOnlyCurrentNamesButShowWhereAValueCameFrom() {
    assertThatThrownBy(() -> new Keys(application("troupe.store.timeot = 1s")))
        .hasMessageContaining("replication-factor")
        .hasMessageNotContaining("patience");
    var keys = new Keys(application("troupe.store.copies = 0"));
    assertThatThrownBy(() -> keys.integer("troupe.store.replication-factor", 1, 9))
        .hasMessageStartingWith(
            "troupe.store.replication-factor = 0 (String: 1, as troupe.store.copies)");
  }

  @Test
  void everyRenamedRouteIsListedUnderItsCurrentNameOnly() {
    for (var rename : RenamedRoutes.TABLE) {
      assertThat(Api.listed())
          .filteredOn(listed -> listed.matches(rename.route() + "([? ].*)?"))
          .singleElement()
          .asString()
          .contains(rename.current())
          .doesNotContainPattern("\\b" + rename.former() + "\\b");
    }
  }

  /** Returns the arguments as the innermost command parsed them. */
  private static ParseResult parsed(String line) {
    return COMMANDS.parseArgs(line.split(" ")).asCommandLineList().getLast().getParseResult();
  }

  @Test
  void formerCommandsAndFlagsAreAccepted() {
    var group = parsed("group found-anew jobs --gone n2 --left http://a --left=http://b");
    assertThat(group.commandSpec().name()).isEqualTo("force-new-cluster");
    assertThat(group.matchedOption("--survivors").stringValues())
        .containsExactly("http://a", "http://b");
    var up = parsed("up --shop --moving --at-random 1m --within 5s --recovery-timeout=5s");
    assertThat(up.matchedOptions().stream().map(option -> option.longestName()))
        .containsExactly("--shop", "--failover", "--chaos", "--recovery-timeout");
  }

  @Test
  void argumentsOfALockedCommandAreNotTranslated() {
    var lock = parsed("lock acquire door --lease 3s -- renew --lease 9s");
    assertThat(lock.matchedOption("--ttl").stringValues()).containsExactly("3s");
    assertThat(lock.matchedPositional(1).stringValues()).containsExactly("renew", "--lease", "9s");
  }

  @Test
  void differentValuesOfAFlagUnderBothNamesAreRejected() {
    assertThatThrownBy(() -> parsed("lock acquire door --lease 3s --ttl=4s -- true"))
        .hasMessage("--ttl is 4s, but its former name --lease is 3s: give only --ttl");
  }
}
