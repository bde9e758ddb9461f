package dev.troupe.mutants;

/** A patch, or something needed to run it, is unusable. The message names it and the remedy. */
public final class MutantException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public MutantException(String message) {
    super(message);
  }

  public MutantException(String message, Throwable cause) {
    super(message, cause);
  }
}
