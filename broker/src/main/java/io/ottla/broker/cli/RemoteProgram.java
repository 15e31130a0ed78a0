package io.ottla.broker.cli;

import io.ottla.broker.cli.balance.CommandClock;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.cli.connect.KeptConnections;
import io.ottla.broker.cli.move.Export;
import io.ottla.broker.config.KeyPrefix;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.node.machine.ObjectStores;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.tier.TierSettings;
import io.ottla.broker.tier.export.KafkaSegmentTopic;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteKeys;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The command {@code ottla remote export}. */
public final class RemoteProgram {
    private RemoteProgram() {}

    public static void main(String[] args) throws InterruptedException {
        StandardOutputLogging.use();
        System.exit(run(args));
    }

    private static CommandSpec spec() {
        CommandSpec export = CommandSpec.create();
        export.usageMessage()
                .description(
                        "Prepares a running cluster for Kafka with Aiven's plug-in: lists the remote segments in the topic "
                                + KafkaSegmentTopic.NAME + ". Without it, Kafka does not start on the data folders.")
                .footer("%nExit codes: 0 Kafka can take over, 1 not yet, 2 wrong option or setting.");
        ClientCommand.addOptions(export);
        BucketOptions.addTo(export);
        return export.addOption(CommandLineModel.helpOption());
    }

    private static int run(String... args) throws InterruptedException {
        CommandSpec export = spec();
        CommandSpec remote =
                CommandSpec.create().addOption(CommandLineModel.helpOption()).addSubcommand("export", export);
        try {
            ParseResult parsed = new CommandLine(
                            CommandSpec.create().name("ottla").addSubcommand("remote", remote))
                    .parseArgs(args)
                    .subcommand();
            if (parsed.isUsageHelpRequested()
                    || (parsed.hasSubcommand() && parsed.subcommand().isUsageHelpRequested())) {
                System.out.print(export.commandLine().getUsageMessage());
            } else if (parsed.hasSubcommand()) {
                export(parsed.subcommand());
            } else {
                throw new ParameterException(remote.commandLine(), "the word export is missing");
            }
            return ExitCode.OK;
        } catch (ParameterException e) {
            return fail(CommandLineModel.reason(e) + "; see 'ottla remote export --help'", ExitCode.WRONG_USE);
        } catch (SettingsException e) {
            return fail(e.getMessage(), ExitCode.WRONG_USE);
        } catch (IOException e) {
            return fail("do not start Kafka yet: " + RefusalReason.of(e), ExitCode.FAILED);
        }
    }

    private static void export(ParseResult parsed) throws IOException, InterruptedException {
        Settings settings = BucketOptions.settings(parsed, System.getenv());
        TierSettings tier = settings.tier().orElseThrow();
        List<PeerAddress> servers = ClientCommand.servers(parsed).stream()
                .map(each -> new PeerAddress(each.host(), each.port()))
                .toList();
        try (var connections = new KeptConnections(new Connector(ClientCommand.security(parsed)));
                ObjectStore store = ObjectStores.open(tier.store(), new SecureRandom())) {
            Consumer<String> say = line -> System.out.println(ClientCommand.printable(line));
            var bucket = new Bucket(
                    store, new RemoteKeys(KeyPrefix.settle(settings, store, say).keyPrefix()));
            new Export(bucket, settings.configs().given(), connections, servers, CommandClock.REAL).run(say);
        }
    }

    private static int fail(String message, int exitCode) {
        System.err.println("ottla: " + ClientCommand.printable(message));
        return exitCode;
    }
}
