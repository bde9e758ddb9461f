package com.example.market;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Turns the log off, except in the replay of one seed. */
final class SilentLog implements BeforeAllCallback, AfterAllCallback {
  private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
  private final Level usual = root.getLevel();

  @Override
  public void beforeAll(ExtensionContext context) {
    root.setLevel(System.getProperty("troupe.seed") == null ? Level.OFF : usual);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    root.setLevel(usual);
  }
}
