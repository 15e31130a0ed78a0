package io.ottla.broker.cli;

import io.ottla.broker.config.SettingsException;
import io.ottla.broker.text.Typos;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.broker.text.terminal.Colour;
import io.ottla.broker.text.terminal.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * The frame of a command. It parses the arguments, prints help and errors, and chooses the exit code. A subclass gives
 * the options and does the work, and has a row in {@code bin/launcher/commands}.
 */
abstract class Command {
    final PrintStream out;
    final PrintStream err;
    final Output output;

    Command(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
        this.output = new Output(out, err);
    }

    /** Returns the help and the options of the command with this name. The frame adds {@code --help} and {@code --json}. */
    abstract Usage usage(String name);

    /**
     * Does the work, and returns the exit code. An {@link Arguments#wrongUse} or a {@link SettingsException} ends the
     * command as a wrong use, and an {@link IOException} as a failure.
     *
     * @param parsed for a command with steps, the arguments of the chosen step
     */
    abstract int execute(Arguments parsed) throws IOException, InterruptedException;

    /** Returns the arguments for {@link #execute}. A command may add options from elsewhere, such as from a profile. */
    Arguments completed(Arguments parsed) {
        return parsed;
    }

    /** Returns the usage whose help the user gets, by the word after the command's name. */
    Usage explained(Usage command, String word) {
        return command.steps().getOrDefault(word, command);
    }

    /** The script {@code bin/ottla}, which passes its own path. */
    static Path launcher() {
        return Path.of(System.getProperty("ottla.launcher", "bin/ottla"));
    }

    /** True if one of these options is among arguments that are not parsed yet. */
    static boolean hasOption(String[] args, String... names) {
        return Stream.of(args).map(word -> word.split("=", 2)[0]).anyMatch(List.of(names)::contains);
    }

    /** Returns the exit code. The first argument is the command's name, which may have several words. */
    int run(String... args) {
        Usage command = usage(args[0]).withHelp();
        command.steps().values().forEach(step -> step.withHelp().with(Output.JSON_OPTION));
        if (command.steps().isEmpty()) {
            command.with(Output.JSON_OPTION);
        }
        String word = args.length > 1 ? args[1] : "";
        CommandSpec explained = explained(command, word).spec();
        CommandLine parser = new CommandLine(CommandSpec.create().name("ottla").addSubcommand(args[0], command.spec()));
        parser.setExpandAtFiles(command.spec().parser().expandAtFiles());
        try {
            List<CommandLine> named = parser.parseArgs(args).asCommandLineList();
            if (named.stream().anyMatch(CommandLine::isUsageHelpRequested)) {
                out.print(explained.commandLine().getUsageMessage());
                return ExitCode.OK;
            }
            Arguments parsed = Usage.argumentsOf(named.getLast().getParseResult());
            if (!named.getLast().getSubcommands().isEmpty()) {
                throw parsed.wrongUse(missingStep(command.steps().keySet(), word));
            }
            output.useJson(parsed.has(Output.JSON_OPTION));
            return execute(completed(parsed));
        } catch (ParameterException e) {
            return fail(
                    ExitCode.WRONG_USE,
                    CommandLineModel.reason(e) + "; see '" + explained.qualifiedName() + " --help'");
        } catch (SettingsException | WrongUseException e) {
            return fail(ExitCode.WRONG_USE, e.getMessage());
        } catch (IOException e) {
            return fail(ExitCode.FAILED, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return fail(ExitCode.FAILED, "interrupted");
        } finally {
            output.clearBar();
        }
    }

    private static String missingStep(Set<String> steps, String word) {
        return "begin with " + String.join(", ", steps).replaceFirst(", (\\S+)$", " or $1")
                + (word.startsWith("-") ? "" : Typos.suggestion(word, steps.stream()));
    }

    /** Prints the message, and returns the exit code. */
    final int fail(int exitCode, String message) {
        complain(message);
        return exitCode;
    }

    final void complain(String message) {
        output.clearBar();
        err.println(Terminal.ofStandardError().paint(Colour.RED, "ottla:") + " " + Output.printable(message));
    }
}
