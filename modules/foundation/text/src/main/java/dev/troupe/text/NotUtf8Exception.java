package dev.troupe.text;

import java.nio.charset.CharacterCodingException;

/**
 * The input is not UTF-8 text, or has unsupported line endings. The message says what the input
 * looks like and how to fix it.
 */
public final class NotUtf8Exception extends CharacterCodingException {

  private final String fault;

  NotUtf8Exception(String fault) {
    this.fault = fault;
  }

  @Override
  public String getMessage() {
    return fault;
  }
}
