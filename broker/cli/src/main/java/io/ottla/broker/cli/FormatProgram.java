package io.ottla.broker.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.ottla.broker.node.format.FolderFormat;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Usage;
import io.ottla.controller.decide.Ids;
import io.ottla.storage.dirs.DataFolderException;
import io.ottla.storage.disk.FileDisk;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.slf4j.LoggerFactory;

/** The commands {@code ottla format} and {@code ottla random-uuid}. */
final class FormatProgram extends Command {
    private static final String RANDOM_UUID = "random-uuid";

    private final SecureRandom random = new SecureRandom();

    FormatProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    /** Turns off the log of this process. The command reports an unusable folder, and log lines would repeat that. */
    static void turnOffLog() {
        if (LoggerFactory.getLogger("io.ottla") instanceof Logger own) {
            own.setLevel(Level.OFF);
        }
    }

    @Override
    Usage usage(String name) {
        Usage command = name.equals(RANDOM_UUID)
                ? new Usage("Prints a new random id, for a cluster or a log directory.")
                : FormatCommandLine.usage();
        // Kafka's tool takes the beginning of an option's name, and the last value of a repeated option.
        return command.parser(parser -> parser.abbreviatedOptionsAllowed(true).overwrittenOptionsAllowed(true));
    }

    @Override
    int execute(Arguments parsed) {
        if (parsed.step().equals(RANDOM_UUID)) {
            String id = Ids.random(random).toString();
            output.text(List.of(id));
            output.json(() -> new JsonObject().put("id", id));
            return ExitCode.OK;
        }
        try {
            FolderFormat format = new FolderFormat(FormatCommandLine.options(parsed), random);
            format.warnings().forEach(this::complain);
            List<String> formatted =
                    format.run(FileDisk.forThisSystem(), System.currentTimeMillis(), output::say).stream()
                            .map(Path::toString)
                            .toList();
            output.json(() -> new JsonObject().putTexts("formatted", formatted));
            return ExitCode.OK;
        } catch (DataFolderException | IOException e) {
            return fail(ExitCode.FAILED, "cannot format: " + Program.reason(e));
        }
    }
}
