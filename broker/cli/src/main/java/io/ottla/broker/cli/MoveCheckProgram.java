package io.ottla.broker.cli;

import io.ottla.broker.cli.move.ClusterHealth;
import io.ottla.broker.cli.move.ClusterSurvey;
import io.ottla.broker.cli.move.GroupsInAcls;
import io.ottla.broker.cli.move.HeapCheck;
import io.ottla.broker.cli.move.HiddenTopics;
import io.ottla.broker.cli.move.JvmCheck;
import io.ottla.broker.cli.move.MetadataLogCheck;
import io.ottla.broker.cli.move.MoveReport;
import io.ottla.broker.cli.move.NodeCheck;
import io.ottla.broker.cli.move.RangesInAcls;
import io.ottla.broker.cli.move.StoreCheck;
import io.ottla.broker.cli.move.StoredRules;
import io.ottla.broker.cli.move.TierSurvey;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.GivenKeys;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.PropertiesFile;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.config.TrialStart;
import io.ottla.broker.mirror.transfer.stock.HiddenNames;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.controller.access.Acl;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.storage.disk.FileDisk;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The command {@code ottla move-check}: tells if Ottla can take the place of a running cluster of Kafka. */
final class MoveCheckProgram extends ClientCommand {
    private static final Option<Path> CONFIG =
            Option.path("--config", "FILE", "The server.properties of the node on this machine.");

    MoveCheckProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    Usage usage(String name) {
        return client("Asks a running cluster of Kafka, and tells if Ottla can take its place. Changes nothing.")
                .exitCodes("0 no obstacle, 1 obstacles, 2 the check could not be made")
                .with(CONFIG);
    }

    /** The exit code 1 stands for obstacles, so a check that fails ends with 2. */
    @Override
    boolean mayChangeCluster(Arguments parsed) {
        return false;
    }

    @Override
    int execute(Arguments parsed) {
        try {
            return check(parsed);
        } catch (IOException e) {
            return fail(ExitCode.WRONG_USE, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return fail(ExitCode.WRONG_USE, "interrupted");
        }
    }

    private int check(Arguments parsed) throws IOException, InterruptedException {
        Optional<Path> file = parsed.value(CONFIG);
        Optional<GivenKeys> keys = file.map(MoveCheckProgram::read);
        ClientSecurity security = security(parsed);
        ClusterSurvey.Result cluster = new ClusterSurvey(security).of(addresses(parsed));
        MoveReport report = new MoveReport(cluster.facts());
        report.add(new ClusterHealth(cluster.state(), StatusProgram.commandLines(parsed)).findings());
        try (var brokers = connect(parsed)) {
            report.add(HiddenTopics.findings(brokers, cluster.metadata()));
            report.add(StoredRules.findings(brokers));
            short level = cluster.facts().levels().getOrDefault(MetadataVersion.FEATURE, (short) 0);
            List<Acl> acls = HiddenNames.aclsOf(brokers).value();
            report.add(RangesInAcls.findings(acls, level));
            report.add(GroupsInAcls.findings(acls));
        }
        if (keys.isPresent()) {
            TrialStart trial = TrialStart.ofFile(keys.get(), NodeConfigs.featureKeys());
            report.addFile(trial);
            report.addFile(TrialStart.ofKafkasReading(file.orElseThrow(), keys.get()));
            report.add(JvmCheck.of(file.orElseThrow()).findings());
            if (trial.refusals().isEmpty()) {
                NodeConfig settings = NodeConfigs.builder(keys.get()).build();
                report.useDefaultsOf(keys.get().values());
                report.add(new NodeCheck(keys.get(), settings, cluster.state()).findings());
                report.add(MetadataLogCheck.findings(
                        FileDisk.forThisSystem(), settings.storage().metadataLogDir()));
                var tiered = new TierSurvey(security, cluster)
                        .ofReplicasOn(settings.node().nodeId());
                String clusterId = String.valueOf(cluster.metadata().clusterId());
                report.add(new StoreCheck(settings, clusterId, tiered).findings());
                report.add(new HeapCheck(security, cluster).findings(Optional.of(settings)));
            }
        } else {
            report.add(new HeapCheck(security, cluster).findings(Optional.empty()));
        }
        output.text(report.lines());
        output.json(report::toJson);
        return report.hasObstacles() ? ExitCode.FAILED : ExitCode.OK;
    }

    private static GivenKeys read(Path file) {
        GivenKeys keys = PropertiesFile.read(file);
        if (!keys.tellAnything()) {
            throw new SettingsException(file + " sets no key that Ottla knows; name a node's server.properties");
        }
        return keys;
    }
}
