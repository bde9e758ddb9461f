package dev.troupe.core.extension;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** New fields that look optional, but may make stored data unreadable. */
class NewFieldCheckTest {
  record AccountId(String number, Optional<String> bank) {}

  record Balances(Map<AccountId, Long> cents) {}

  record Payee(String iban, String bank) {
    Payee {
      if (!iban.matches("DE\\d{20}")) {
        throw new IllegalArgumentException("not an IBAN");
      }
    }
  }

  private final ActorTestKit kit = ActorTestKit.create();

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private Path recordedWithoutBank(Path folder, Class<?> type) throws IOException {
    Path file = folder.resolve("types.txt");
    Compatibility.check(kit.system(), file, type);
    return Files.writeString(file, Files.readString(file).replaceAll(".*\\.bank = .*", ""));
  }

  @Test
  void secondFieldOfAKeyFails(@TempDir Path folder) throws IOException {
    Path file = recordedWithoutBank(folder, Balances.class);

    assertThatThrownBy(() -> Compatibility.check(kit.system(), file))
        .hasMessageContaining("cents[key].bank is new in a key");
  }

  @Test
  void fieldOfARecordThatCannotBeConstructedIsReported(@TempDir Path folder) throws IOException {
    Path file = recordedWithoutBank(folder, Payee.class);

    LoggingTestKit.warn("Payee.bank")
        .expect(
            kit.system(),
            () -> {
              Compatibility.check(kit.system(), file);
              return null;
            });
  }
}
