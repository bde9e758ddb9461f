package dev.troupe.demos.shop;

import dev.troupe.management.api.BadRequest;

/**
 * The body of {@code POST /sagas/ID/resume}.
 *
 * @param by the operator's name; at most 64 characters
 */
public record ResumeRequest(String by) {

  /**
   * @throws BadRequest if it is invalid
   */
  String checked() {
    return text("by", by, 64, "give the operator's name");
  }

  /** Checks that a field is not blank and has at most {@code most} characters. */
  static String text(String name, String value, int most, String remedy) {
    if (value == null || value.isBlank() || value.length() > most) {
      throw new BadRequest("%s: %s, in 1 to %d characters".formatted(name, remedy, most));
    }
    return value;
  }
}
