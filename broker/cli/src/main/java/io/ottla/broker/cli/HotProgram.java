package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.status.hot.HotFinder;
import io.ottla.broker.status.hot.HotJson;
import io.ottla.broker.status.hot.HotReport;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.terminal.Colour;
import io.ottla.broker.text.terminal.Highlight;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;

/** The command {@code ottla hot}: names the hot partitions, with their keys and clients. */
final class HotProgram extends ClientCommand {
    private static final Option<String> TOPIC = Option.text("--topic", "NAME", "Looks only at this topic.");

    HotProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    Usage usage(String name) {
        return client(
                        "Names the hot partitions, their keys and clients, and what helps.",
                        "Takes about 5 s, and changes nothing. On Kafka, it names no clients. With"
                                + " ottla.traffic.accounting.enable=true, it also shows the traffic of each user.")
                .with(TOPIC);
    }

    private static HotReport find(Arguments parsed) throws IOException, InterruptedException {
        Optional<String> topic = parsed.value(TOPIC);
        Connector connector = new Connector(security(parsed), HotFinder.ANSWER_TIMEOUT_MS);
        try (var client = new CommandClient(connector, addresses(parsed))) {
            MetadataResponse cluster =
                    topic.isPresent() ? Topics.named(client, List.of(topic.get())) : Topics.all(client);
            HotFinder finder = new HotFinder(client.impatient());
            return topic.isPresent() ? finder.inTopic(onlyTopic(cluster)) : finder.inCluster(cluster);
        }
    }

    private static MetadataResponseTopic onlyTopic(MetadataResponse cluster) throws IOException {
        MetadataResponseTopic topic = cluster.topics().getFirst();
        if (topic.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
            throw new IOException("you may not see the topic '" + topic.name() + "'; ask for the right Read on it");
        }
        if (topic.partitions().isEmpty()) {
            throw new IOException("there is no topic '" + topic.name() + "'; 'ottla topics --list' shows the topics");
        }
        return topic;
    }

    @Override
    boolean mayChangeCluster(Arguments parsed) {
        return false;
    }

    @Override
    int execute(Arguments parsed) throws IOException, InterruptedException {
        HotReport report = find(parsed);
        if (report.topics().isEmpty() && !report.notes().isEmpty()) {
            return fail(
                    ExitCode.FAILED,
                    "found no traffic, but could not ask all partitions. " + String.join(" ", report.notes()));
        }
        output.text(
                HotText.lines(report),
                List.of(
                        Highlight.of(Colour.RED, "^Hot: .*"),
                        Highlight.of(Colour.BOLD, "^Topic \\S+|^Traffic by user and client")));
        output.json(() -> HotJson.of(report));
        return ExitCode.OK;
    }
}
