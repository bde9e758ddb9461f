package dev.troupe.cli;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import dev.troupe.management.api.RenamedRoutes;
import dev.troupe.mutants.Modules;
import dev.troupe.mutants.ProjectCopy;
import dev.troupe.node.http.Api;
import java.io.IOException;
import java.nio.file.Files;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Lists everything that users' programs, files and scripts may rely on, one line per item. */
final class PublicApi {

  private PublicApi() {}

  static SortedSet<String> lines() throws IOException {
    var lines = new TreeSet<String>();
    Signatures.types().forEach(type -> lines.addAll(Signatures.of(type)));
    settings(lines);
    Api.listed().forEach(endpoint -> http(endpoint, lines));
    command(Troupe.commandLine(), lines);
    addFormerNames(lines);
    return lines;
  }

  private static void addFormerNames(SortedSet<String> lines) {
    for (var rename : RenamedRoutes.TABLE) {
      String route = route(rename.route());
      String current =
          switch (rename.part()) {
            case PATH -> route;
            case PARAMETER -> route + " ?" + rename.current();
            case FIELD -> route + " {" + rename.current() + "}";
          };
      addVariants(lines, current, current.replace(rename.current(), rename.former()));
    }
    for (var rename : RenamedCommands.TABLE.reversed()) { // flags before their command
      String command = "command troupe " + rename.command() + " ";
      addVariants(lines, command + rename.current(), command + rename.former());
    }
  }

  private static void addVariants(SortedSet<String> lines, String current, String former) {
    lines.addAll(
        lines.stream()
            .filter(line -> (line + " ").startsWith(current + " "))
            .map(line -> former + line.substring(current.length()))
            .toList());
  }

  private static String route(String listed) {
    return "http " + listed.replaceAll("[?,{].*", "").strip().replaceAll("/[A-Z]+", "/*");
  }

  private static void settings(SortedSet<String> lines) {
    Config all =
        Modules.of(ProjectCopy.HOME).values().stream()
            .map(module -> module.resolve("src/main/resources/reference.conf"))
            .filter(Files::exists)
            .map(file -> ConfigFactory.parseFile(file.toFile()))
            .reduce(ConfigFactory.empty(), Config::withFallback);
    setting("setting troupe", all.withOnlyPath("troupe").resolve().getValue("troupe"), lines);
  }

  private static void setting(String path, ConfigValue value, SortedSet<String> lines) {
    if (value instanceof ConfigObject block && !block.isEmpty()) {
      block.forEach((key, inner) -> setting(path + "." + ConfigUtil.joinPath(key), inner, lines));
    } else if (value != null) {
      lines.add(path);
    }
  }

  /**
   * Lists an endpoint such as {@code PUT /registers/KEY?session=1 {"value"}}: its method and path,
   * with a star for each path parameter, and then each query parameter and field.
   */
  private static void http(String listed, SortedSet<String> lines) {
    String route = route(listed);
    lines.add(route);
    Pattern.compile("[?&]([\\w-]+)=|\"([\\w-]+)\"")
        .matcher(listed)
        .results()
        .map(found -> found.group(1) == null ? " {" + found.group(2) + "}" : " ?" + found.group(1))
        .forEach(part -> lines.add(route + part));
  }

  private static void command(CommandLine command, SortedSet<String> lines) {
    var spec = command.getCommandSpec();
    String name = "command " + spec.qualifiedName();
    lines.add(name);
    spec.options().stream()
        .filter(option -> !option.hidden() && !option.inherited())
        .forEach(
            option -> {
              String value = option.arity().max() > 0 ? " VALUE" : "";
              String no = option.negatable() ? " or --no-..." : "";
              Stream.of(option.names()).forEach(flag -> lines.add(name + " " + flag + value + no));
            });
    spec.positionalParameters().forEach(place -> lines.add(name + " argument " + place.index()));
    spec.usageMessage().exitCodeList().keySet().forEach(code -> lines.add(name + " exits " + code));
    command.getSubcommands().values().forEach(inner -> command(inner, lines));
  }
}
