package dev.troupe.node.registers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.StateMachine;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Checks the exact bytes of format 1 in logs and snapshots, and their effects. */
class RegistersFormTest {

  private final StateMachine registers =
      Registers.machine(new RegistersSettings(3, 4, 8, Duration.ofSeconds(1)));

  private static byte[] bytes(String hex) {
    return HexFormat.of().parseHex(hex.replace(" ", ""));
  }

  private void command(String hex, String answer) {
    assertThat(registers.fault(bytes(hex))).as(hex).isEmpty();
    assertThat(registers.apply(1, bytes(hex))).as(hex).isEqualTo(bytes(answer));
  }

  private void query(String hex, String answer) {
    assertThat(registers.query(bytes(hex))).as(hex).isEqualTo(bytes(answer));
  }

  private static String text(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return "%02x".formatted(bytes.length) + HexFormat.of().formatHex(bytes);
  }

  @Test
  void commandsAndRepliesKeepTheirEncoding() {
    assertThat(registers.snapshot()).isEqualTo(bytes("0109 00"));
    command("0101 0162 00", "0104"); // b = ""
    command("0101 0161 0131", "0104"); // a = "1"
    command("0102 0161 00 0132", "0105 01 0131"); // expects nothing, finds "1"
    command("0102 0161 01 0131 02c3a4", "0104"); // expects "1", puts "ä"
    command("0102 0163 01 00 0132", "0105 00"); // expects "", finds nothing
    command("0103 026161", "0104"); // deletes aa
    command("0101 056c61726765 0131", "0106" + text("key: at most 4 bytes in UTF-8, not 5"));
    query("0107 0161", "0108 01 02c3a4");
    query("0107 0163", "0108 00");
    assertThat(registers.snapshot()).isEqualTo(bytes("0109 02 0161 02c3a4 0162 00"));
    command("0103 0161", "0104");
    assertThat(registers.snapshot()).isEqualTo(bytes("0109 01 0162 00"));
  }

  @Test
  void format1SnapshotRestoresAllRegisters() {
    registers.restore(bytes("0109 02 0161 02c3a4 0162 00"));
    query("0107 0161", "0108 01 02c3a4");
    query("0107 0162", "0108 01 00");
    assertThat(registers.snapshot()).isEqualTo(bytes("0109 02 0161 02c3a4 0162 00"));
  }
}
