package io.ottla.broker.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.node.format.FolderFormat;
import io.ottla.controller.decide.Ids;
import io.ottla.storage.dirs.DataFolderException;
import io.ottla.storage.disk.FileDisk;
import java.io.IOException;
import java.io.PrintStream;
import java.security.SecureRandom;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The main class of the commands {@code ottla format} and {@code ottla random-uuid}. */
public final class FormatProgram {
    private final PrintStream out;
    private final PrintStream err;
    private final SecureRandom random = new SecureRandom();

    FormatProgram(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    public static void main(String[] args) {
        StandardOutputLogging.use();
        // The program itself reports an unusable folder. Log lines would only repeat the error.
        if (LoggerFactory.getLogger("io.ottla") instanceof Logger own) {
            own.setLevel(Level.OFF);
        }
        System.exit(new FormatProgram(System.out, System.err).run(args));
    }

    /** Returns the exit code. */
    int run(String... args) {
        CommandSpec root = CommandSpec.create().name("ottla");
        root.addSubcommand("format", FormatCommandLine.spec());
        CommandSpec randomUuid = CommandSpec.create().addOption(CommandLineModel.helpOption());
        randomUuid.usageMessage().description("Prints a new random id, for a cluster or a data folder.");
        root.addSubcommand("random-uuid", randomUuid);
        try {
            // Kafka's tool takes the beginning of an option's name, and the last value of a repeated option.
            ParseResult parsed = new CommandLine(root)
                    .setAbbreviatedOptionsAllowed(true)
                    .setOverwrittenOptionsAllowed(true)
                    .parseArgs(args)
                    .subcommand();
            if (parsed.isUsageHelpRequested()) {
                out.print(parsed.commandSpec().commandLine().getUsageMessage());
            } else if (parsed.commandSpec() == randomUuid) {
                out.println(Ids.random(random));
            } else {
                FolderFormat format = new FolderFormat(FormatCommandLine.options(parsed), random);
                format.warnings().forEach(warning -> err.println("ottla: " + warning));
                format.run(new FileDisk(), System.currentTimeMillis(), out::println);
            }
            return ExitCode.OK;
        } catch (ParameterException e) {
            String command = e.getCommandLine().getCommandSpec().qualifiedName();
            return fail(CommandLineModel.reason(e) + "; see '" + command + " --help'", ExitCode.WRONG_USE);
        } catch (SettingsException e) {
            return fail(e.getMessage(), ExitCode.WRONG_USE);
        } catch (DataFolderException | IOException e) {
            return fail("cannot format: " + Program.reason(e), ExitCode.FAILED);
        }
    }

    private int fail(String message, int exitCode) {
        err.println("ottla: " + message);
        return exitCode;
    }
}
