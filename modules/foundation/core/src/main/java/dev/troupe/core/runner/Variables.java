package dev.troupe.core.runner;

import java.nio.ByteBuffer;
import java.util.stream.IntStream;

/** Finds unread local variables in a method's code; see chapter 6 of the JVM specification. */
final class Variables {
  private static final int ALOAD = 0x19;
  private static final int ALOAD_0 = 0x2a;
  private static final int ASTORE = 0x3a;
  private static final int ASTORE_0 = 0x4b;
  private static final int IINC = 0x84;
  private static final int TABLESWITCH = 0xaa;
  private static final int LOOKUPSWITCH = 0xab;
  private static final int WIDE = 0xc4;

  /**
   * The length of each instruction, by its opcode, with 32 to a line. Zero means that it varies.
   */
  private static final String LENGTHS =
      "11111111111111112323322222111111"
          + "11111111111111111111112222211111"
          + "11111111111111111111111111111111"
          + "11111111111111111111111111111111"
          + "11113111111111111111111113333333"
          + "33333333320011111133333335532311"
          + "3311043355";

  private Variables() {}

  /**
   * Returns whether an instruction stores a reference in a variable that the method never reads.
   */
  static boolean storesUnread(byte[] code, int instruction) {
    int variable = variable(code, instruction, ASTORE, ASTORE_0);
    return variable >= 0
        && IntStream.iterate(0, at -> at < code.length, at -> next(code, at))
            .noneMatch(at -> variable(code, at, ALOAD, ALOAD_0) == variable);
  }

  /** Returns -1 for any other instruction. The first four variables have short forms. */
  private static int variable(byte[] code, int at, int longForm, int firstShortForm) {
    int opcode = Byte.toUnsignedInt(code[at]);
    if (opcode == longForm && at + 1 < code.length) {
      return Byte.toUnsignedInt(code[at + 1]);
    }
    return opcode >= firstShortForm && opcode < firstShortForm + 4 ? opcode - firstShortForm : -1;
  }

  private static int next(byte[] code, int at) {
    int opcode = Byte.toUnsignedInt(code[at]);
    int table = (at + 4) & ~3; // The operands of a switch are aligned.
    var bytes = ByteBuffer.wrap(code);
    return switch (opcode) {
      case TABLESWITCH -> table + 12 + 4 * (bytes.getInt(table + 8) - bytes.getInt(table + 4) + 1);
      case LOOKUPSWITCH -> table + 8 + 8 * bytes.getInt(table + 4);
      case WIDE -> at + (Byte.toUnsignedInt(code[at + 1]) == IINC ? 6 : 4);
      default -> at + LENGTHS.charAt(opcode) - '0';
    };
  }
}
