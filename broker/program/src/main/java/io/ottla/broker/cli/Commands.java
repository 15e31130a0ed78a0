package io.ottla.broker.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The main class of each {@link Command}. A broker starts by {@link Main}, which loads none of them. The build copies
 * the table {@code bin/launcher/commands} into this package.
 */
public final class Commands {
    private Commands() {}

    public static void main(String[] args) {
        StandardOutputLogging.use();
        if (args[0].equals("format")) {
            FormatProgram.turnOffLog();
        }
        System.exit(run(args, StandardOutputLogging.resultStream(args), System.err));
    }

    static int run(String[] args, PrintStream out, PrintStream err) {
        Optional<Command> command = named(args[0], out, err);
        if (command.isEmpty()) {
            err.println("ottla: there is no command '" + args[0] + "'; see 'ottla --help'");
            return ExitCode.WRONG_USE;
        }
        return command.get().run(args);
    }

    /** Makes the class of the command's row, by its constructor that takes the two streams. */
    static Optional<Command> named(String name, PrintStream out, PrintStream err) {
        try (InputStream table = Commands.class.getResourceAsStream("commands")) {
            Optional<String> className = new String(table.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("row " + name + " "))
                    .map(line -> line.split(" +", 4)[2])
                    .filter(column -> column.endsWith("Program"))
                    .findFirst();
            if (className.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(Class.forName(Commands.class.getPackageName() + "." + className.get())
                    .asSubclass(Command.class)
                    .getDeclaredConstructor(PrintStream.class, PrintStream.class)
                    .newInstance(out, err));
        } catch (IOException | ReflectiveOperationException broken) {
            throw new IllegalStateException("the table of commands does not fit the jars, at " + name, broken);
        }
    }
}
