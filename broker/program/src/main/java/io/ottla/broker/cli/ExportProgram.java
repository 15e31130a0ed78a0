package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.provision.Survey;
import io.ottla.broker.provision.format.Export;
import io.ottla.storage.json.JsonObject;
import java.io.IOException;
import java.io.PrintStream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The command {@code ottla export}: prints a cluster's state in the format of {@code ottla apply}. */
final class ExportProgram extends ClientCommand {
    ExportProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    CommandSpec spec(String name) {
        CommandSpec export = CommandSpec.create();
        export.usageMessage()
                .description(
                        "Prints topics, ACLs, quotas and the settings of groups for 'ottla apply'.",
                        "Prints no passwords, and changes nothing. It also works on Kafka.")
                .footer("%nExit codes: 0 success, 1 failed or incomplete, 2 wrong option or setting.");
        addOptions(export);
        return export.addOption(output.jsonOption());
    }

    @Override
    int execute(ParseResult parsed) throws IOException {
        Export export;
        try (CommandClient client = connect(parsed)) {
            export = new Export(new Survey(client).toExport());
        }
        output.text(export.lines());
        output.json(() -> new JsonObject()
                .put("resources", String.join("\n", export.lines()))
                .putTexts("leftOut", export.leftOut()));
        if (out.checkError()) {
            throw new IOException("cannot write all resources to standard output");
        }
        export.leftOut().forEach(what -> complain("the format cannot hold " + what));
        return export.leftOut().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }
}
