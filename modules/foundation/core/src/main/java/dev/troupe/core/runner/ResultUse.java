package dev.troupe.core.runner;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * What a method does with the object that a call returns; see chapter 6 of the JVM specification.
 */
enum ResultUse {
  /** It is popped, or assigned to a variable that is never read. */
  DISCARDED,
  RETURNED,
  KEPT;

  private static final int ALOAD = 0x19;
  private static final int ALOAD_0 = 0x2a;
  private static final int ASTORE = 0x3a;
  private static final int ASTORE_0 = 0x4b;
  private static final int POP = 0x57;
  private static final int IINC = 0x84;
  private static final int GOTO = 0xa7;
  private static final int TABLESWITCH = 0xaa;
  private static final int LOOKUPSWITCH = 0xab;
  private static final int ARETURN = 0xb0;
  private static final int CHECKCAST = 0xc0;
  private static final int WIDE = 0xc4;

  /** The length of each instruction by opcode, 32 to a line; 0 if it varies. */
  private static final String LENGTHS =
      "11111111111111112323322222111111"
          + "11111111111111111111112222211111"
          + "11111111111111111111111111111111"
          + "11111111111111111111111111111111"
          + "11113111111111111111111113333333"
          + "33333333320011111133333335532311"
          + "3311043355";

  /**
   * Returns the use of the object that this instruction leaves on the stack.
   *
   * @param passesOn whether an instruction is a call that takes the object and returns one of its
   *     type
   */
  static ResultUse after(ByteBuffer code, int instruction, IntPredicate passesOn) {
    int at = next(code, instruction);
    while (u1(code, at) == GOTO || u1(code, at) == CHECKCAST || passesOn.test(at)) {
      at = u1(code, at) == GOTO ? at + code.getShort(at + 1) : next(code, at);
    }

    int stored = variable(code, at, ASTORE, ASTORE_0);
    if (stored < 0) {
      return switch (u1(code, at)) {
        case POP -> DISCARDED;
        case ARETURN -> RETURNED;
        default -> KEPT;
      };
    }
    return IntStream.iterate(at, it -> it < code.limit(), it -> next(code, it))
        .filter(it -> variable(code, it, ALOAD, ALOAD_0) == stored)
        .mapToObj(it -> u1(code, next(code, it)) == ARETURN ? RETURNED : KEPT)
        .max(Comparator.naturalOrder())
        .orElse(DISCARDED);
  }

  /**
   * Returns the variable of an instruction that has a long and four short forms; -1 for any other.
   */
  private static int variable(ByteBuffer code, int at, int longForm, int firstShortForm) {
    int opcode = u1(code, at);
    if (opcode == longForm) {
      return u1(code, at + 1);
    }
    return opcode >= firstShortForm && opcode < firstShortForm + 4 ? opcode - firstShortForm : -1;
  }

  private static int next(ByteBuffer code, int at) {
    int table = (at + 4) & ~3;
    return switch (u1(code, at)) {
      case TABLESWITCH -> table + 16 + 4 * (code.getInt(table + 8) - code.getInt(table + 4));
      case LOOKUPSWITCH -> table + 8 + 8 * code.getInt(table + 4);
      case WIDE -> at + (u1(code, at + 1) == IINC ? 6 : 4);
      default -> at + LENGTHS.charAt(u1(code, at)) - '0';
    };
  }

  private static int u1(ByteBuffer code, int at) {
    return Byte.toUnsignedInt(code.get(at));
  }
}
