package dev.troupe.scenarios.clustering;

import dev.troupe.scenarios.clustering.SigningSingleton.Right;
import java.sql.SQLException;
import java.util.OptionalLong;

/** An unconditional authority, with a number that only tells the singleton instances apart. */
final class Term implements Right {

  private final SignatureTable register;
  private OptionalLong number = OptionalLong.empty();

  Term(SignatureTable register) {
    this.register = register;
  }

  @Override
  public OptionalLong token() throws SQLException {
    if (number.isEmpty()) {
      number = OptionalLong.of(register.next());
    }
    return number;
  }
}
