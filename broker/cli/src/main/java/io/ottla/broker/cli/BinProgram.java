package io.ottla.broker.cli;

import io.ottla.broker.bin.field.Kind;
import io.ottla.broker.bin.undelete.Bins;
import io.ottla.broker.bin.undelete.Entry;
import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.manage.BinChanges;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.terminal.Table;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;

/** The commands {@code ottla bin list} and {@code purge}. */
final class BinProgram extends ShortForm {
    static final Option<Uuid> ID = Option.of(
            "--id", "ID", Uuid::parse, "Chooses among several topics of that name, by the id in 'ottla bin list'.");
    private static final Option<Boolean> ALL = Option.flag("--all", "Purges all that you may see.");

    BinProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    Usage usage(String name) {
        Usage purge = client(
                        "Deletes the records of these topics in the bin for good, and waits until the files are gone.")
                .with(Option.words("NAME...", "The names of the topics."), ID, ALL, DRY_RUN)
                .with(force("Agrees that the records can never be brought back."));
        return steps(
                        "Shows and empties the bin, which keeps deleted records. 'ottla topics undelete' brings them back.")
                .step("list", client("Lists the deleted topics and old records that you may read or delete."))
                .step("purge", purge);
    }

    @Override
    int execute(Arguments parsed) throws IOException, InterruptedException {
        if (parsed.step().equals("list")) {
            return list(parsed);
        }
        List<String> names = parsed.words().stream().distinct().toList();
        parsed.require(names.isEmpty() == parsed.has(ALL), "name at least one topic, or give --all, but not both");
        parsed.require(!parsed.has(ID) || names.size() == 1, ID + " needs exactly one name");
        return change(
                parsed,
                (client, outcome) -> new BinChanges(client, ClientClock.REAL, outcome).purge(names, parsed.value(ID)));
    }

    private int list(Arguments parsed) throws IOException {
        try (CommandClient client = connect(parsed)) {
            Bins bins = Bins.of(client).required();
            List<Entry> entries = bins.entries();
            if (entries.isEmpty()) {
                output.text(List.of("The bin has nothing that you may see."));
            } else {
                output.table(tableOf(entries, ClientClock.REAL.nowMs()));
            }
            output.text(bins.gaps().stream().map("Note: "::concat).toList());
            output.json(() ->
                    new JsonObject().put("entries", entries, Entry::toJson).putTexts("notes", bins.gaps()));
        }
        return ExitCode.OK;
    }

    private static Table tableOf(List<Entry> entries, long nowMs) {
        Table table = new Table("TOPIC", "DELETED", "RECORDS", "ON DISK", "AGE", "KEPT FOR", "ID");
        for (Entry entry : entries) {
            table.add(
                    Optional.empty(),
                    List.of(
                            entry.origin().topic(),
                            entry.origin().kind() == Kind.TOPIC ? "the topic" : "old records",
                            entry.records(),
                            Words.size(entry.bytes()),
                            Words.span(Math.max(0, nowMs - entry.deletedMs())),
                            Words.span(Math.max(0, entry.expiresMs() - nowMs)),
                            entry.origin().topicId()));
        }
        return table;
    }
}
