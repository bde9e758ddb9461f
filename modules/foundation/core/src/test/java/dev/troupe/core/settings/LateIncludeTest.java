package dev.troupe.core.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LateIncludeTest {
  private static final String KEY = "example.journal";
  private static final String OWN = "example.port = 80\nexample.journal = jdbc\n";
  private static final String INCLUDE = "include required(classpath(\"troupe.conf\"))\n";

  @TempDir Path folder;

  private void write(String file, String text) throws IOException {
    Files.writeString(folder.resolve(file), text);
  }

  private Optional<String> overridden(Function<ClassLoader, Config> load) throws IOException {
    write("troupe.conf", "example.journal = cluster\n");
    try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, null)) {
      return LateInclude.overridden(load.apply(loader), loader, KEY);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"troupe", "troupe.conf", "/troupe.conf"})
  void findsItInTheDefaultFile(String name) throws IOException {
    write("application.conf", OWN + "include \"%s\"".formatted(name));

    assertThat(overridden(ConfigFactory::load)).contains("jdbc");
  }

  @Test
  void findsItInAResourceThatTheApplicationLoads() throws IOException {
    write("prod.conf", OWN + INCLUDE);

    assertThat(overridden(it -> ConfigFactory.load(it, "prod.conf"))).contains("jdbc");
  }

  @Test
  void findsItInAFileThatTheApplicationParses() throws IOException {
    write("prod.conf", OWN + INCLUDE);
    var file = folder.resolve("prod.conf").toFile();

    assertThat(
            overridden(
                it ->
                    ConfigFactory.parseFile(
                        file, ConfigParseOptions.defaults().setClassLoader(it))))
        .contains("jdbc");
  }

  @Test
  void acceptsAnIncludeThatComesFirst() throws IOException {
    write("prod.conf", INCLUDE + OWN);

    assertThat(overridden(it -> ConfigFactory.load(it, "prod.conf"))).isEmpty();
  }

  @Test
  void acceptsAnOuterFileThatChoosesTheValueItself() throws IOException {
    write("base.conf", OWN + INCLUDE);
    write("prod.conf", "include \"base.conf\"\nexample.journal = cluster\n");

    assertThat(overridden(it -> ConfigFactory.load(it, "prod.conf"))).isEmpty();
  }
}
