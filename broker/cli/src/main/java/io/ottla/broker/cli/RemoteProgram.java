package io.ottla.broker.cli;

import io.ottla.broker.cli.move.Export;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.node.machine.ObjectStores;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.tier.TierKeys;
import io.ottla.broker.tier.TierSettings;
import io.ottla.broker.tier.export.KafkaSegmentTopic;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteKeys;
import java.io.IOException;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.util.Arrays;

/** The command {@code ottla remote export}, and the way to {@code ottla remote restore}. */
final class RemoteProgram extends ClientCommand {
    private static final String EXPORT = "export";
    private static final String RESTORE = "restore";

    RemoteProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    int run(String... args) {
        if (args.length < 2 || !args[1].equals(RESTORE)) {
            return super.run(args);
        }
        String[] rest = Arrays.copyOfRange(args, 1, args.length);
        rest[0] = args[0] + " " + RESTORE;
        return new RestoreProgram(out, err).run(rest);
    }

    @Override
    Usage usage(String name) {
        Usage export = client(
                        "Prepares a running cluster for Kafka with Aiven's plug-in: lists the remote segments in the topic "
                                + KafkaSegmentTopic.NAME + ". Without it, Kafka does not start on the log directories.")
                .exitCodes("0 Kafka can take over, 1 not yet, 2 wrong option or setting")
                .with(
                        BucketOptions.CONFIG,
                        BucketOptions.ENVIRONMENT,
                        DRY_RUN.describedAs("Only checks, and lists the partitions."));
        // RestoreProgram has the options of the step "restore".
        return new Usage()
                .step(RESTORE, new Usage("Brings topics back from tiered storage."))
                .step(EXPORT, export);
    }

    @Override
    Usage explained(Usage remote, String word) {
        Usage export = remote.steps().get(EXPORT);
        return word.equals(EXPORT)
                ? export
                : export.layout(
                        help -> help.header(
                                "'ottla remote restore' brings topics back from tiered storage; see its --help. The other step is export.%n"));
    }

    @Override
    int execute(Arguments parsed) throws InterruptedException {
        try {
            export(parsed);
            return ExitCode.OK;
        } catch (IOException e) {
            return fail(ExitCode.FAILED, "do not start Kafka yet: " + RefusalReason.of(e));
        }
    }

    private void export(Arguments parsed) throws IOException, InterruptedException {
        NodeConfig settings = BucketOptions.settings(parsed, System.getenv());
        TierSettings tier = TierKeys.settingsOf(settings).orElseThrow();
        try (var connections = connect(parsed);
                ObjectStore store = ObjectStores.open(tier.store(), new SecureRandom())) {
            var bucket = new Bucket(store, new RemoteKeys(tier.keyPrefix()));
            var segments = new Export(bucket, settings.configs().given(), connections, ClientClock.REAL)
                    .run(this::say, parsed.has(DRY_RUN));
            output.json(() -> new JsonObject()
                    .put(
                            "exported",
                            segments.keySet(),
                            each -> new JsonObject()
                                    .put("topic", each.topic())
                                    .put("partition", each.partition())
                                    .put("segments", segments.get(each))));
        }
    }
}
