package io.ottla.broker.cli;

import io.ottla.storage.disk.RefusalReason;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The command {@code ottla salvage}: lists or prints the records that were cut off logs. The broker may be running. */
public final class SalvageProgram {
    private static final String RECORDS = "--records";

    /** Enough for the folder of {@code ottla cluster}, which has the data folders of its nodes. */
    private static final int DEPTH_MAX = 4;

    private final PrintStream out;
    private final PrintStream err;
    private int exitCode = ExitCode.OK;

    SalvageProgram(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    public static void main(String[] args) {
        StandardOutputLogging.use();
        System.exit(new SalvageProgram(System.out, System.err).run(args));
    }

    private static CommandSpec spec() {
        CommandSpec salvage = CommandSpec.create();
        salvage.usageMessage()
                .description("Lists the files with records that a broker has cut off its logs. Changes nothing.")
                .footer("%nExample:", "  ottla salvage --records data/orders-0 > orders.jsonl");
        salvage.addPositional(PositionalParamSpec.builder()
                .paramLabel("PATH")
                .arity("1..*")
                .required(true)
                .type(List.class)
                .auxiliaryTypes(Path.class)
                .description("A data folder, a partition's folder, or one such file.")
                .build());
        salvage.addOption(OptionSpec.builder(RECORDS)
                .description("Prints the records, each as a line of JSON.")
                .build());
        salvage.addOption(CommandLineModel.helpOption());
        return salvage;
    }

    /** Returns the exit code. */
    int run(String... args) {
        CommandSpec root = CommandSpec.create().name("ottla");
        root.addSubcommand("salvage", spec());
        try {
            ParseResult parsed = new CommandLine(root).parseArgs(args).subcommand();
            if (parsed.isUsageHelpRequested()) {
                out.print(parsed.commandSpec().commandLine().getUsageMessage());
            } else {
                List<Path> paths =
                        parsed.commandSpec().positionalParameters().getFirst().getValue();
                paths.forEach(path -> salvage(path, parsed.hasMatchedOption(RECORDS)));
            }
        } catch (ParameterException e) {
            fail(CommandLineModel.reason(e) + "; see 'ottla salvage --help'", ExitCode.WRONG_USE);
        }
        if (out.checkError()) {
            fail("the output is incomplete, since it could not be written", ExitCode.FAILED);
        }
        return exitCode;
    }

    private void salvage(Path given, boolean withRecords) {
        if (!Files.isDirectory(given) && !isKeptFile(given)) {
            fail(
                    given + " is neither a folder nor a file named *.log.cut-*; give a folder of log.dirs",
                    ExitCode.WRONG_USE);
            return;
        }
        List<Path> files = find(given, DEPTH_MAX);
        if (files.isEmpty()) {
            err.println("Found no records that were cut off in " + given);
        }
        for (Path file : files) {
            if (withRecords) {
                printRecords(file);
            } else {
                out.println(new KeptFile(file).describe());
            }
        }
    }

    private static boolean isKeptFile(Path path) {
        return KeptFile.hasName(path) && Files.isRegularFile(path);
    }

    private List<Path> find(Path path, int depth) {
        if (depth == 0 || !Files.isDirectory(path) || path.endsWith("lost+found")) {
            return isKeptFile(path) ? List.of(path) : List.of();
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.sorted()
                    .flatMap(entry -> find(entry, depth - 1).stream())
                    .toList();
        } catch (IOException refused) {
            cannotRead(path, refused);
            return List.of();
        }
    }

    private void printRecords(Path file) {
        try {
            int unreadableBytes = new KeptFile(file).read(out::println);
            if (unreadableBytes > 0) {
                err.println("ottla: skipped " + unreadableBytes + " damaged bytes of " + file);
            }
        } catch (IOException refused) {
            cannotRead(file, refused);
        }
    }

    private void cannotRead(Path path, IOException refused) {
        fail("cannot read " + path + ": " + RefusalReason.of(refused), ExitCode.FAILED);
    }

    private void fail(String message, int code) {
        err.println("ottla: " + message);
        exitCode = code;
    }
}
