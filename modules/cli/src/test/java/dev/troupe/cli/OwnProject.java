package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** A user's project with one workload. A shell script stands in for its Maven wrapper. */
final class OwnProject {
  static final String SCRIPT = "echo.conf";

  private static final String WORKLOAD =
      """
      package com.example;

      import dev.troupe.workload.*;
      import java.util.concurrent.CompletableFuture;
      import org.apache.pekko.actor.typed.javadsl.ActorContext;

      public class Echo implements Workload<String> {
        public String start(ActorContext<?> guardian) {
          return "echo";
        }

        public void define(Plan<String> plan) {
          var echo = plan.query("echo", String.class, CompletableFuture::completedFuture);
          plan.clients(client -> client.call(echo));
          plan.expect("echoes", run ->
              run.succeeded(echo).forEach(it -> run.check(it.result().equals("echo"), "%s", it)));
        }
      }
      """;

  private final Path folder;
  private final Path classes;

  OwnProject(Path folder) throws IOException {
    this.folder = folder;
    this.classes = Files.createDirectories(folder.resolve("target/test-classes"));
    Files.writeString(folder.resolve("pom.xml"), "<project/>");
    Files.writeString(folder.resolve(SCRIPT), "nodes = 3, workload.kind = com.example.Echo");
    Files.writeString(classes.resolve("application.conf"), "pekko.actor.provider = cluster");
    Path source = Files.writeString(folder.resolve("Echo.java"), WORKLOAD);
    String[] arguments = {
      "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", "" + classes, "" + source
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    assertThat(folder.resolve("target").toFile().setWritable(true, false)).isTrue();
  }

  /** Lets the build succeed, with the jars in this folder as the project's dependencies. */
  void build(Path jars) throws IOException {
    try (Stream<Path> files = Files.list(jars)) {
      Files.writeString(
          folder.resolve("dependencies"),
          files.map(Path::toString).sorted().collect(Collectors.joining(File.pathSeparator)));
    }
    wrapper("for last; do :; done; tee \"${last#-Dmdep.outputFile=}\" <dependencies");
  }

  void failToBuild(String error) throws IOException {
    wrapper("echo '[ERROR] %s'; exit 1".formatted(error));
  }

  private void wrapper(String commands) throws IOException {
    BareMachine.program(folder.resolve("mvnw"), "#!/bin/sh\n" + commands + "\n");
  }
}
