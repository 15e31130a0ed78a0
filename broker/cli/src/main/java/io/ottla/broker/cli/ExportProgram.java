package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.provision.Survey;
import io.ottla.broker.provision.format.Export;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** The command {@code ottla export}: prints a cluster's state in the format of {@code ottla apply}. */
final class ExportProgram extends ClientCommand {
    private static final Option<Boolean> ONLY_TOPICS =
            Option.flag("--only-topics", "Prints only topics, which needs no right on the cluster.");

    ExportProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    Usage usage(String name) {
        return client(
                        "Prints topics, ACLs, quotas, teams and the settings of groups for 'ottla apply'.",
                        "Prints no passwords, and changes nothing. It also works on Kafka.")
                .exitCodes("0 success, 1 failed or incomplete, 2 wrong option or setting")
                .with(ONLY_TOPICS);
    }

    @Override
    boolean mayChangeCluster(Arguments parsed) {
        return false;
    }

    @Override
    int execute(Arguments parsed) throws IOException {
        Export export;
        List<String> hidden = new ArrayList<>();
        try (CommandClient client = connect(parsed)) {
            Survey survey = new Survey(client);
            export = parsed.has(ONLY_TOPICS) ? survey.exportTopics(hidden::add) : survey.exportAll(hidden::add);
        }
        output.text(export.lines());
        output.json(() -> new JsonObject()
                .put("resources", String.join("\n", export.lines()))
                .putTexts("leftOut", export.leftOut())
                .putTexts("hidden", hidden));
        if (out.checkError()) {
            throw new IOException("cannot write all resources to standard output");
        }
        export.leftOut().forEach(what -> complain("the format cannot hold " + what));
        hidden.forEach(what -> complain("left out " + what));
        return export.leftOut().isEmpty() && hidden.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }
}
