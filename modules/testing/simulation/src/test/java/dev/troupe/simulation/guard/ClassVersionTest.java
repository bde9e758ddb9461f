package dev.troupe.simulation.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** An application may bring an ASM that is older than the class files. */
class ClassVersionTest {
  private static final int MAJOR_VERSION_OFFSET = 6;
  private static final short UNKNOWN_TO_ASM = 200;

  static final class Stamp {
    long now() {
      return System.nanoTime();
    }
  }

  @Test
  void classOfANewerJavaIsRewrittenAndKeepsItsVersion() throws IOException {
    byte[] file;
    try (var in = Stamp.class.getResourceAsStream("ClassVersionTest$Stamp.class")) {
      file = in.readAllBytes();
    }
    byte[] rewritten = rewrite(file);

    assertThat(rewritten).isNotNull().isNotEqualTo(file);
    assertThat(rewrite(ofNewerJava(file))).isEqualTo(ofNewerJava(rewritten));
  }

  private static byte[] rewrite(byte[] file) {
    return new Guard().transform(Stamp.class.getClassLoader(), "com/acme/Stamp", null, null, file);
  }

  private static byte[] ofNewerJava(byte[] file) {
    return ByteBuffer.wrap(file.clone()).putShort(MAJOR_VERSION_OFFSET, UNKNOWN_TO_ASM).array();
  }
}
