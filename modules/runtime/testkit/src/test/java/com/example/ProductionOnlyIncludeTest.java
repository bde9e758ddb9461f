package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.Troupe;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProductionOnlyIncludeTest {

  @Test
  void testKitStartsAlthoughApplicationConfRequiresAMissingFile(@TempDir Path resources)
      throws IOException {
    Files.writeString(
        resources.resolve("application.conf"), "include required(file(\"secrets.conf\"))");
    ClassLoader original = Thread.currentThread().getContextClassLoader();
    try (var loader = new URLClassLoader(new URL[] {resources.toUri().toURL()}, original)) {
      Thread.currentThread().setContextClassLoader(loader);
      var kit = ActorTestKit.create();
      try {
        assertThat(Troupe.get(kit.system()).node().id().name()).isEqualTo("local");
      } finally {
        kit.shutdownTestKit();
      }
    } finally {
      Thread.currentThread().setContextClassLoader(original);
    }
  }
}
