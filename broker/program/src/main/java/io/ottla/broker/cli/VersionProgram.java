package io.ottla.broker.cli;

import io.ottla.storage.json.JsonObject;
import java.io.PrintStream;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The command {@code ottla version}. */
final class VersionProgram extends Command {

    VersionProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    CommandSpec spec(String name) {
        CommandSpec version = CommandSpec.create();
        version.usageMessage().description("Prints the versions of Ottla and of its Java.");
        return version.addOption(output.jsonOption());
    }

    @Override
    int execute(ParseResult parsed) {
        output.text(List.of(Version.withJava()));
        output.json(() -> new JsonObject()
                .put("version", Version.text())
                .put("java", Runtime.version().toString()));
        return ExitCode.OK;
    }
}
