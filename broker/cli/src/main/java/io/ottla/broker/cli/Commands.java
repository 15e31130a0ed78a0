package io.ottla.broker.cli;

import io.ottla.broker.text.option.profile.Profiles;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The main class of each {@link Command}. A broker starts by {@link Main}, which loads none of them. */
public final class Commands {
    private static final CommandTable TABLE = CommandTable.read();

    /** The options with a value that may come before a step. */
    private static final Set<String> CONNECTION = Set.of("--bootstrap-server", "--command-config", "--profile");

    private Commands() {}

    public static void main(String[] args) {
        StandardOutputLogging.use();
        if (args[0].equals("format")) {
            FormatProgram.turnOffLog();
        }
        System.exit(run(args, StandardOutputLogging.resultStream(args), System.err));
    }

    static int run(String[] args, PrintStream out, PrintStream err) {
        if (args[0].equals("__complete") && args.length > 1) {
            new Completion(TABLE, Profiles.ofUser(), new CompletionSource(TABLE))
                    .candidates(args[1], List.of(args).subList(2, args.length))
                    .forEach(out::println);
            return ExitCode.OK;
        }
        Optional<Command> command = named(args[0], out, err);
        if (command.isEmpty()) {
            err.println("ottla: " + Output.printable(TABLE.unknown(args[0])));
            return ExitCode.WRONG_USE;
        }
        return command.get().run(TABLE.hasTrait(args[0], "steps") ? withStepFirst(args) : args);
    }

    /** Turns {@code topics --profile qa list} into {@code topics list --profile qa}, since only a step has options. */
    static String[] withStepFirst(String... args) {
        List<String> words = new ArrayList<>(List.of(args));
        int index = 1;
        while (index < args.length
                && (args[index].equals(Output.JSON)
                        || CONNECTION.contains(args[index].split("=", 2)[0]))) {
            index += CONNECTION.contains(args[index]) ? 2 : 1;
        }
        if (index < args.length && !args[index].startsWith("-")) {
            words.add(1, words.remove(index));
        }
        return words.toArray(String[]::new);
    }

    /** Makes the class of the command's row, by its constructor that takes the two streams. */
    static Optional<Command> named(String name, PrintStream out, PrintStream err) {
        Optional<String> className = TABLE.programOf(name);
        if (className.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Class.forName(Commands.class.getPackageName() + "." + className.get())
                    .asSubclass(Command.class)
                    .getDeclaredConstructor(PrintStream.class, PrintStream.class)
                    .newInstance(out, err));
        } catch (ReflectiveOperationException broken) {
            throw new IllegalStateException("the table of commands does not fit the jars, at " + name, broken);
        }
    }
}
