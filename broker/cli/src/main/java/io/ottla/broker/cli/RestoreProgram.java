package io.ottla.broker.cli;

import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.restore.tier.RemoteRestore;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.node.machine.ObjectStores;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.tier.TierKeys;
import io.ottla.broker.tier.TierSettings;
import io.ottla.storage.disk.RefusalReason;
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

/** The command {@code ottla remote restore}, which also runs as {@code ottla restore}. */
final class RestoreProgram extends ClientCommand {

    private static final Option<List<String>> TOPIC = Option.text(
                    "--topic", "NAME", "Topics, separated by commas; all by default.")
            .commaSeparated();
    private static final Option<Boolean> TAKE_OVER = Option.flag(
            "--take-over", "Claims the bucket of a cluster that is gone. Without it, that bucket is only read.");

    private final Map<String, String> variables;

    RestoreProgram(PrintStream out, PrintStream err) {
        this(System.getenv(), out, err);
    }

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
    Usage usage(String name) {
        return client(
                        "Brings topics back from the bucket of tiered storage, at their old offsets, with their settings and their groups' offsets.",
                        "Never overwrites a topic. After an interruption, the same command goes on. For a backup, see 'ottla backup restore'.")
                .exitCodes("0 success, 1 something is not restored, 2 wrong option or setting")
                .with(BucketOptions.CONFIG, BucketOptions.ENVIRONMENT)
                .with(TOPIC, TAKE_OVER, CopyOptions.ACCEPT, CopyOptions.DRY_RUN);
    }

    @Override
    int execute(Arguments parsed) throws InterruptedException {
        List<String> restored = new ArrayList<>();
        List<String> problems =
                restore(parsed.names(TOPIC), BucketOptions.settings(parsed, variables), parsed, restored);
        problems.forEach(this::complain);
        output.json(() -> new JsonObject().putTexts("restored", restored).putTexts("problems", problems));
        return problems.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    /** Returns the problems, and adds the topics that are back to {@code restored}. */
    private List<String> restore(List<String> topics, NodeConfig settings, Arguments parsed, List<String> restored)
            throws InterruptedException {
        RandomGenerator random = new SecureRandom();
        TierSettings tier = TierKeys.settingsOf(settings).orElseThrow();
        try (var connections = connect(parsed);
                ObjectStore store = ObjectStores.open(tier.store(), random)) {
            say("Restoring from " + tier.store() + (tier.keyPrefix().isEmpty() ? "" : ", prefix " + tier.keyPrefix()));
            var bucket = new Bucket(store, new RemoteKeys(tier.keyPrefix()));
            if (bucket.topics().isEmpty()
                    && new SavedState(bucket).topics().isEmpty()
                    && BackupStore.existsAt(store, tier.keyPrefix())) {
                return List.of(
                        "this store has a backup, and no tiered topics; run 'ottla backup restore' with it as --path");
            }
            RemoteRestore restore = new RemoteRestore(bucket, connections, ClientClock.REAL, random, this::say);
            try {
                return restore.run(new RemoteRestore.Order(
                        topics, parsed.has(TAKE_OVER), parsed.has(CopyOptions.DRY_RUN), CopyOptions.accepted(parsed)));
            } finally {
                restored.addAll(restore.restoredTopics());
            }
        } catch (IOException e) {
            return List.of("the restore has stopped, and can be repeated: " + RefusalReason.of(e));
        }
    }
}
