package dev.troupe.cli.run;

import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Seeds from {@code first} to {@code last}, both included; {@code 1..1000} on the command line. */
record SeedRange(long first, long last) {

  private static final int MAX_SEEDS = 10_000_000;

  /**
   * Returns the kept seeds and then the other seeds of this range, each once. The kept seeds and
   * the first other seed are always returned, so that even a tiny time budget tries a new seed.
   *
   * @param timeIsLeft asked before each further seed; the iterator ends when it returns false
   */
  Iterator<Long> after(List<Long> kept, BooleanSupplier timeIsLeft) {
    Supplier<LongStream> others =
        () -> LongStream.rangeClosed(first, last).filter(seed -> !kept.contains(seed));
    return Stream.concat(
            Stream.concat(kept.stream().distinct(), others.get().limit(1).boxed()),
            others.get().skip(1).takeWhile(seed -> timeIsLeft.getAsBoolean()).boxed())
        .iterator();
  }

  /** Returns the number of seeds in this range and in {@code kept} together. */
  int countWith(List<Long> kept) {
    long outside = kept.stream().distinct().filter(seed -> seed < first || seed > last).count();
    return Math.toIntExact(last - first + 1 + outside);
  }

  @Override
  public String toString() {
    return first + ".." + last;
  }

  static final class Converter implements ITypeConverter<SeedRange> {
    @Override
    public SeedRange convert(String text) {
      var parts = text.split("\\.\\.", -1);
      try {
        long first = Long.parseLong(parts[0]);
        long last = parts.length == 1 ? first : Long.parseLong(parts[1]);
        if (parts.length <= 2 && first >= 0 && last >= first && last - first < MAX_SEEDS) {
          return new SeedRange(first, last);
        }
      } catch (NumberFormatException e) {
        // answered below
      }
      throw new TypeConversionException(
          "give the first and the last, as 1..1000, not '%s'; at most %d"
              .formatted(text, MAX_SEEDS));
    }
  }
}
