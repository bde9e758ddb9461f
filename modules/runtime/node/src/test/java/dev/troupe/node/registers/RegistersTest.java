package dev.troupe.node.registers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.node.registers.Register.Answer;
import dev.troupe.node.registers.Register.Command;
import dev.troupe.node.registers.Register.CompareAndSet;
import dev.troupe.node.registers.Register.Delete;
import dev.troupe.node.registers.Register.Different;
import dev.troupe.node.registers.Register.Done;
import dev.troupe.node.registers.Register.Fenced;
import dev.troupe.node.registers.Register.Get;
import dev.troupe.node.registers.Register.Put;
import dev.troupe.node.registers.Register.Refused;
import dev.troupe.node.registers.Register.Stale;
import dev.troupe.node.registers.Register.Value;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RegistersTest {

  private static final RegistersSettings LIMITS =
      new RegistersSettings(3, 4, 8, Duration.ofSeconds(1));
  private static final Optional<String> NOTHING = Optional.empty();

  private static final RegisterCodec FORM = new RegisterCodec();

  private final StateMachine registers = Registers.machine(LIMITS);

  private Answer apply(Command command) {
    return (Answer) FORM.message(registers.apply(1, FORM.bytes(command)));
  }

  private static Optional<String> get(StateMachine registers, String key) {
    return ((Value) FORM.message(registers.query(FORM.bytes(new Get(key))))).value();
  }

  private Optional<String> get(String key) {
    return get(registers, key);
  }

  @Test
  void valueIsReplacedOnlyIfItIsTheExpectedOne() {
    assertThat(apply(new Put("a", "1"))).isEqualTo(new Done());
    assertThat(apply(new CompareAndSet("a", Optional.of("2"), "3")))
        .isEqualTo(new Different(Optional.of("1")));
    assertThat(get("a")).contains("1");
    assertThat(apply(new CompareAndSet("a", Optional.of("1"), "3"))).isEqualTo(new Done());
    assertThat(get("a")).contains("3");
  }

  /** This holds after a restart too, and after the successor has deleted the value. */
  @Test
  void staleFencingTokenChangesNothing() {
    assertThat(apply(new Fenced(7, new Put("a", "old")))).isEqualTo(new Done());
    assertThat(apply(new Fenced(8, new CompareAndSet("a", Optional.of("?"), "new"))))
        .isEqualTo(new Different(Optional.of("old")));
    assertThat(apply(new Fenced(7, new Put("a", "late")))).isEqualTo(new Stale(8));
    assertThat(apply(new Fenced(8, new Delete("a")))).isEqualTo(new Done());
    var again = Registers.machine(LIMITS);
    again.restore(registers.snapshot());
    for (Command late : new Command[] {new Fenced(7, new Put("a", "late")), new Put("a", "?")}) {
      assertThat(FORM.message(again.apply(1, FORM.bytes(late)))).isEqualTo(new Stale(8));
    }
    assertThat(get(again, "a")).isEmpty();
  }

  @Test
  void expectingAbsenceInsertsAndNeverReplaces() {
    assertThat(apply(new CompareAndSet("a", NOTHING, "1"))).isEqualTo(new Done());
    assertThat(apply(new CompareAndSet("a", NOTHING, "2")))
        .isEqualTo(new Different(Optional.of("1")));
    assertThat(apply(new CompareAndSet("b", Optional.of(""), "2")))
        .isEqualTo(new Different(NOTHING));
    assertThat(get("b")).isEmpty();
  }

  @Test
  void deletionRemovesTheKeyAndFreesCapacity() {
    apply(new Put("a", "1"));
    assertThat(apply(new Delete("a"))).isEqualTo(new Done());
    assertThat(apply(new Delete("a"))).isEqualTo(new Done());
    assertThat(get("a")).isEmpty();
    assertThat(apply(new CompareAndSet("a", NOTHING, "2"))).isEqualTo(new Done());
  }

  @Test
  void memoryIsBoundedForAnyProposer() {
    for (String key : new String[] {"a", "b", "c"}) {
      assertThat(apply(new Put(key, "1"))).isEqualTo(new Done());
    }
    assertThat(apply(new Put("d", "1"))).isInstanceOf(Refused.class);
    assertThat(apply(new CompareAndSet("d", NOTHING, "1")).toString())
        .contains("3 registers", "max-keys");
    assertThat(apply(new Put("c", "2"))).as("no further key").isEqualTo(new Done());
    apply(new Delete("a"));
    assertThat(apply(new Put("d", "1"))).isEqualTo(new Done());
    assertThat(apply(new Put("c", "123456789")).toString()).contains("value: at most 8 bytes");
    assertThat(apply(new Put("äöü", "1")).toString()).contains("key: at most 4 bytes", "not 6");
    assertThat(get("c")).contains("2");
  }

  /** Two members with different settings reply alike after the entry that sets the limits. */
  @Test
  void limitsFromTheLogOverrideTheSettings() {
    var other = Registers.machine(new RegistersSettings(1, 400, 400, Duration.ofSeconds(1)));
    registers.follow(new TreeMap<>(Map.of("max-keys", 2L, "max-key-bytes", 4L)));
    other.follow(new TreeMap<>(Map.of("max-keys", 2L, "max-key-bytes", 4L)));
    for (String key : new String[] {"a", "long key", "b", "c"}) {
      byte[] put = FORM.bytes(new Put(key, "1"));
      assertThat(registers.apply(1, put)).isEqualTo(other.apply(1, put));
    }
    assertThat(registers.snapshot()).isEqualTo(other.snapshot());
    other.restore(registers.snapshot());
    assertThat(other.apply(1, FORM.bytes(new Put("long key", "1"))))
        .isEqualTo(registers.apply(1, FORM.bytes(new Put("long key", "1"))));
  }

  @Test
  void malformedCommandIsReportedAsAFault() {
    assertThat(registers.fault(new byte[0])).isPresent();
    assertThat(registers.fault(new byte[] {9, 9, 9})).isPresent();
    assertThat(registers.fault(FORM.bytes(new Put("a", "1")))).isEmpty();
  }

  @Test
  void snapshotReplacesTheWholeState() {
    apply(new Put("a", "1"));
    apply(new Put("ä", ""));
    var other = Registers.machine(LIMITS);
    other.apply(1, FORM.bytes(new Put("z", "gone")));
    other.restore(registers.snapshot());
    assertThat(get(other, "a")).contains("1");
    assertThat(get(other, "ä")).contains("");
    assertThat(get(other, "z")).isEmpty();
    assertThat(other.snapshot()).isEqualTo(registers.snapshot());
  }

  @Test
  void membersThatAppliedTheSameHaveTheSameSnapshot() {
    for (int seed = 1; seed <= 200; seed++) {
      var random = new SplittableRandom(seed);
      var one = Registers.machine(LIMITS);
      var other = Registers.machine(LIMITS);
      for (int i = 1; i <= 60; i++) {
        byte[] command = FORM.bytes(draw(random));
        assertThat(one.apply(i, command)).isEqualTo(other.apply(i, command));
        if (random.nextInt(10) == 0) {
          byte[] snapshot = one.snapshot();
          other = Registers.machine(LIMITS);
          other.restore(snapshot);
        }
      }
      assertThat(one.snapshot()).isEqualTo(other.snapshot());
    }
  }

  private static Command draw(SplittableRandom random) {
    String key = "k" + random.nextInt(5);
    String value = "v" + random.nextInt(3);
    return switch (random.nextInt(3)) {
      case 0 -> new Put(key, value);
      case 1 ->
          new CompareAndSet(
              key, random.nextBoolean() ? NOTHING : Optional.of("v" + random.nextInt(3)), value);
      default -> new Delete(key);
    };
  }

  // Bytes

  /** Every later build must read these bytes. */
  @Test
  void format1RemainsReadable() {
    same("01010161 0131", new Put("a", "1"));
    same("01020161 000131", new CompareAndSet("a", NOTHING, "1"));
    same("01020161 01013102c3a4", new CompareAndSet("a", Optional.of("1"), "ä"));
    same("0103026161", new Delete("aa"));
    same("0104", new Done());
    same("010500", new Different(NOTHING));
    same("01050100", new Different(Optional.of("")));
    same("0106036e6f21", new Refused("no!"));
    same("0107016b", new Get("k"));
    same("0108010176", new Value(Optional.of("v")));
    var restored = Registers.machine(LIMITS);
    restored.restore(bytes("010902 016101310162 00"));
    assertThat(get(restored, "a")).contains("1");
    assertThat(get(restored, "b")).contains("");
    assertThat(restored.snapshot()).isEqualTo(bytes("010902 016101310162 00"));
  }

  private static void same(String hex, Record message) {
    assertThat(FORM.bytes(message)).as("%s", message).isEqualTo(bytes(hex));
    assertThat(FORM.message(bytes(hex))).isEqualTo(message);
  }

  private static byte[] bytes(String hex) {
    return HexFormat.of().parseHex(hex.replace(" ", ""));
  }

  @Test
  void stringMayNeedAMultiByteLength() {
    for (int length : new int[] {0, 127, 128, 16_383, 16_384, 100_000}) {
      var put = new Put("k", "x".repeat(length));
      assertThat(FORM.message(FORM.bytes(put))).isEqualTo(put);
    }
  }

  @Test
  void unknownFormatIsRejected() {
    assertThatThrownBy(() -> FORM.message(bytes("0201016100")))
        .hasMessageContaining("format 2, this build reads 1: use the build that wrote them");
    assertThatThrownBy(() -> FORM.message(bytes("010d")))
        .hasMessageContaining("unknown record type 13 in format 1");
    assertThatThrownBy(() -> FORM.message(bytes("01010161")))
        .hasMessageContaining("truncated after 4 bytes");
    assertThatThrownBy(() -> FORM.message(bytes("0101ffffffff0f")))
        .hasMessageContaining("a string has the length -1");
    assertThatThrownBy(() -> FORM.message(bytes("010400")))
        .hasMessageContaining("1 trailing bytes");
    assertThat(registers.fault(bytes("010900")).toString()).contains("not a change");
  }

  @Test
  void compareAndSetMustFitIntoACommandOfTheLog() {
    var config =
        ConfigFactory.parseString("troupe.registers.max-value-bytes = 65536")
            .withFallback(ConfigFactory.load());
    assertThatThrownBy(() -> RegistersSettings.from(config))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("troupe.registers.max-value-bytes")
        .hasMessageContaining("max-command-bytes");
    assertThat(RegistersSettings.from(ConfigFactory.load()).maxKeys()).isEqualTo(10_000);
  }

  @Test
  void limitOfTheRegistersGroupApplies() {
    String own = "troupe.replicated-log.groups.registers.max-command-bytes";
    var small = ConfigFactory.parseString(own + " = 65536").withFallback(ConfigFactory.load());
    assertThatThrownBy(() -> RegistersSettings.from(small))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining(own + " = 65536");
    var large =
        ConfigFactory.parseString(own + " = 262144, troupe.registers.max-value-bytes = 65536")
            .withFallback(ConfigFactory.load());
    assertThat(RegistersSettings.from(large).maxValueBytes()).isEqualTo(65_536);
  }
}
