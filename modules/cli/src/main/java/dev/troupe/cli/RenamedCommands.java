package dev.troupe.cli;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * The table of renamed commands and flags. Commands declare only the current names, so the help
 * shows only those. The former names are translated before a command parses its arguments.
 */
final class RenamedCommands {

  /** The flag or subcommand {@code former} of {@code command} is now called {@code current}. */
  record Rename(String command, String former, String current) {}

  static final List<Rename> TABLE =
      List.of(
          new Rename("group", "found-anew", "force-new-cluster"),
          new Rename("group force-new-cluster", "--left", "--survivors"),
          new Rename("lock acquire", "--lease", "--ttl"),
          new Rename("up", "--at-random", "--chaos"),
          new Rename("up", "--moving", "--failover"),
          new Rename("up", "--within", "--recovery-timeout"));

  private RenamedCommands() {}

  /** Makes the subcommands of a command, at any depth, accept the former names. */
  static CommandLine install(CommandLine root) {
    for (CommandLine command : root.getSubcommands().values()) {
      String path = command.getCommandSpec().qualifiedName().substring(Troupe.NAME.length() + 1);
      install(command, TABLE.stream().filter(it -> it.command().equals(path)).toList());
      install(command);
    }
    return root;
  }

  private static void install(CommandLine command, List<Rename> renames) {
    command
        .getCommandSpec()
        .preprocessor(
            (stack, spec, option, info) -> {
              var args = new ArrayList<>(stack.reversed());
              int end = args.contains("--") ? args.indexOf("--") : args.size();
              var own = args.subList(0, end);
              renames.forEach(rename -> translate(own, rename, command));
              stack.clear();
              stack.addAll(args.reversed());
              return false; // The command still has to parse them.
            });
  }

  private static void translate(List<String> args, Rename rename, CommandLine command) {
    var option = command.getCommandSpec().findOption(rename.current());
    if (option == null) {
      if (!args.isEmpty() && args.getFirst().equals(rename.former())) {
        args.set(0, rename.current());
      }
      return;
    }
    boolean takesValue = option.arity().min() > 0;
    int current = indexOf(args, rename.current());
    int former = indexOf(args, rename.former());
    if (current >= 0 && former >= 0) {
      String value = value(args, former, takesValue);
      String other = value(args, current, takesValue);
      if (!value.equals(other)) {
        throw new ParameterException(
            command,
            "%s is %s, but its former name %s is %s: give only %s"
                .formatted(rename.current(), other, rename.former(), value, rename.current()));
      }
      int length = takesValue && !args.get(former).contains("=") ? 2 : 1;
      args.subList(former, Math.min(former + length, args.size())).clear();
    }
    args.replaceAll(
        arg ->
            isFlag(arg, rename.former())
                ? rename.current() + arg.substring(rename.former().length())
                : arg);
  }

  private static int indexOf(List<String> args, String flag) {
    return args.stream().filter(arg -> isFlag(arg, flag)).findFirst().map(args::indexOf).orElse(-1);
  }

  private static boolean isFlag(String arg, String flag) {
    return arg.equals(flag) || arg.startsWith(flag + "=");
  }

  private static String value(List<String> args, int index, boolean takesValue) {
    String[] parts = args.get(index).split("=", 2);
    if (parts.length == 2) {
      return parts[1];
    }
    return takesValue && index + 1 < args.size() ? args.get(index + 1) : "true";
  }
}
