package io.ottla.broker.cli;

import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Usage;
import java.io.PrintStream;
import java.util.List;

/** The command {@code ottla version}. */
final class VersionProgram extends Command {

    VersionProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    Usage usage(String name) {
        return new Usage("Prints the versions of Ottla and of its Java.");
    }

    @Override
    int execute(Arguments parsed) {
        output.text(List.of(Version.withJava()));
        output.json(() -> new JsonObject()
                .put("version", Version.text())
                .put("java", Runtime.version().toString()));
        return ExitCode.OK;
    }
}
