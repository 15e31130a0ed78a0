package io.ottla.broker.cli;

import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.storage.disk.RefusalReason;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The command {@code ottla salvage}: lists, prints or deletes the records that were cut off logs. The broker may run. */
final class SalvageProgram extends Command {
    private static final Option<List<Path>> PATHS = Option.argument(
                    "PATH", Path.class, "A log directory, a partition's directory, or one such file.")
            .repeated();
    private static final Option<Boolean> RECORDS =
            Option.flag("--records", "Prints the records, each as a line of JSON.");
    private static final Option<Boolean> DELETE =
            Option.flag("--delete", "Deletes the files, except those of a repair.");

    /** Enough for the folder of {@code ottla cluster}, which has the data folders of its nodes. */
    private static final int DEPTH_MAX = 4;

    /** The files that were listed, or deleted. */
    private final List<KeptFile> handled = new ArrayList<>();

    private int exitCode = ExitCode.OK;

    SalvageProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    Usage usage(String name) {
        return new Usage("Lists the files with records that a broker has truncated from its logs.")
                .footer("%nExample:", "  ottla salvage --records data/orders-0 > orders.jsonl")
                .with(PATHS.required(), RECORDS, DELETE);
    }

    @Override
    int run(String... args) {
        int code = super.run(args);
        return out.checkError()
                ? fail(ExitCode.FAILED, "the output is incomplete, since it could not be written")
                : code;
    }

    @Override
    int execute(Arguments parsed) {
        List<Path> paths = parsed.all(PATHS);
        Consumer<Path> action = action(parsed);
        List<Path> usable = paths.stream().filter(this::isUsable).toList();
        if (usable.size() < paths.size() && parsed.has(DELETE)) {
            // A stray space may have split one path, and left a parent folder as the other part.
            return fail(ExitCode.WRONG_USE, "nothing was deleted");
        }
        usable.forEach(path -> salvage(path, action));
        if (!parsed.has(RECORDS)) {
            output.json(() -> new JsonObject().put("files", handled, KeptFile::summary));
        }
        return exitCode;
    }

    private Consumer<Path> action(Arguments parsed) {
        if (!parsed.has(DELETE)) {
            return parsed.has(RECORDS) ? this::printRecords : file -> tell(file, new KeptFile(file).describe());
        }
        parsed.require(!parsed.has(RECORDS), "print the records first, and give " + DELETE + " afterwards");
        return this::delete;
    }

    /** Complains about a path that is not usable. */
    private boolean isUsable(Path given) {
        if (Files.isDirectory(given) || isKeptFile(given)) {
            return true;
        }
        exitCode = fail(
                ExitCode.WRONG_USE,
                given + " is neither a directory nor a file named *.log.cut-*; give a log directory");
        return false;
    }

    private void salvage(Path given, Consumer<Path> action) {
        List<Path> files = find(given, DEPTH_MAX);
        if (files.isEmpty()) {
            err.println(Output.printable("Found no records that were truncated in " + given));
        }
        files.forEach(action);
    }

    private void delete(Path file) {
        if (new KeptFile(file).isOfRepair()) {
            complain("kept " + file + ", which the broker deletes after its repair");
            return;
        }
        try {
            Files.deleteIfExists(file);
            tell(file, "Deleted " + file);
            new KeptFile(file).deleteFolderIfUnused();
        } catch (IOException refused) {
            exitCode = fail(ExitCode.FAILED, "cannot delete " + file + ": " + RefusalReason.of(refused));
        }
    }

    private void tell(Path file, String line) {
        handled.add(new KeptFile(file));
        output.text(List.of(line));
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
                complain("could not read all records in " + unreadableBytes + " damaged bytes of " + file);
            }
        } catch (IOException refused) {
            cannotRead(file, refused);
        }
    }

    private void cannotRead(Path path, IOException refused) {
        exitCode = fail(ExitCode.FAILED, "cannot read " + path + ": " + RefusalReason.of(refused));
    }
}
