package io.ottla.broker.cli;

import io.ottla.broker.backup.store.BackupStore;
import io.ottla.broker.cli.restore.Restore;
import io.ottla.broker.cli.restore.Target;
import io.ottla.broker.config.KeyPrefix;
import io.ottla.broker.config.Settings;
import io.ottla.broker.node.machine.ObjectStores;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.tier.TierSettings;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.storage.json.JsonObject;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteKeys;
import io.ottla.storage.remote.SavedState;
import java.io.IOException;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The command {@code ottla remote restore}, which also runs as {@code ottla restore}. */
final class RestoreProgram extends ClientCommand {

    private static final String TOPIC = "--topic";
    private static final String DRY_RUN = "--dry-run";
    private static final String TAKE_OVER = "--take-over";

    private final Map<String, String> variables;

    RestoreProgram(Map<String, String> variables, PrintStream out, PrintStream err) {
        super(out, err);
        this.variables = variables;
    }

    @Override
    int run(String... args) {
        return hasOption(args, "--path", "--store-config", "--to-datetime")
                ? fail(
                        ExitCode.WRONG_USE,
                        "this command reads tiered storage; for a backup, run 'ottla backup restore' with these options")
                : super.run(args);
    }

    @Override
    CommandSpec spec(String name) {
        CommandSpec restore = CommandSpec.create();
        restore.usageMessage()
                .description(
                        "Brings topics back from the bucket of tiered storage, at their old offsets, with their settings and their groups' offsets.",
                        "Never overwrites a topic. After an interruption, the same command goes on. For a backup, see 'ottla backup restore'.")
                .footer("%nExit codes: 0 success, 1 something is not restored, 2 wrong option or setting.");
        addOptions(restore);
        BucketOptions.addTo(restore);
        restore.addOption(output.jsonOption());
        restore.addOption(
                MirrorProgram.acceptance("What may stay behind, as a refusal names it; separated by commas."));
        restore.addOption(OptionSpec.builder(DRY_RUN)
                .description("Only checks, and lists the topics.")
                .build());
        return restore.addOption(CommandLineModel.option(TOPIC, "NAME", "Topics, separated by commas; all by default.")
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .splitRegex(",")
                        .build())
                .addOption(OptionSpec.builder(TAKE_OVER)
                        .description(
                                "Claims the bucket of a cluster that is gone. Without it, that bucket is only read.")
                        .build());
    }

    @Override
    int execute(ParseResult parsed) throws InterruptedException {
        List<String> restored = new ArrayList<>();
        List<String> problems = restore(topics(parsed), BucketOptions.settings(parsed, variables), parsed, restored);
        problems.forEach(this::complain);
        output.json(() -> new JsonObject().putTexts("restored", restored).putTexts("problems", problems));
        return problems.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    /** An empty variable in a script must not stand for all topics. */
    private static List<String> topics(ParseResult parsed) {
        List<String> topics = parsed.matchedOptionValue(TOPIC, List.of());
        if (parsed.hasMatchedOption(TOPIC)
                && (topics.isEmpty() || topics.stream().anyMatch(String::isBlank))) {
            throw new ParameterException(parsed.commandSpec().commandLine(), TOPIC + " needs a name");
        }
        return topics.stream().map(String::strip).toList();
    }

    /** Returns the problems, and adds the topics that are back to {@code restored}. */
    private List<String> restore(List<String> topics, Settings settings, ParseResult parsed, List<String> restored)
            throws InterruptedException {
        RandomGenerator random = new SecureRandom();
        try (var connections = connect(parsed);
                ObjectStore store =
                        ObjectStores.open(settings.tier().orElseThrow().store(), random)) {
            TierSettings tier = KeyPrefix.settle(settings, store, this::say);
            say("Restoring from " + tier.store() + (tier.keyPrefix().isEmpty() ? "" : ", prefix " + tier.keyPrefix()));
            var bucket = new Bucket(store, new RemoteKeys(tier.keyPrefix()));
            if (bucket.topics().isEmpty()
                    && new SavedState(bucket).topics().isEmpty()
                    && BackupStore.existsAt(store, tier.keyPrefix())) {
                return List.of(
                        "this store has a backup, and no tiered topics; run 'ottla backup restore' with it as --path");
            }
            Restore restore = new Restore(bucket, new Target(connections, ClientClock.REAL), random, this::say);
            try {
                return restore.run(new Restore.Order(
                        topics,
                        parsed.matchedOptionValue(TAKE_OVER, false),
                        parsed.matchedOptionValue(DRY_RUN, false),
                        MirrorProgram.accepted(parsed)));
            } finally {
                restored.addAll(restore.restoredTopics());
            }
        } catch (IOException e) {
            return List.of("the restore has stopped, and can be repeated: " + RefusalReason.of(e));
        }
    }
}
