package io.ottla.broker.cli;

import io.ottla.broker.cli.move.ClusterSurvey;
import io.ottla.broker.cli.move.MoveReport;
import io.ottla.broker.cli.move.NodeCheck;
import io.ottla.broker.cli.move.StoreCheck;
import io.ottla.broker.cli.move.TierSurvey;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.GivenKeys;
import io.ottla.broker.config.PropertiesFile;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.config.TrialStart;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The command {@code ottla move-check}: tells if Ottla can take the place of a running cluster of Kafka. */
public final class MoveCheckProgram {
    private static final String CONFIG = "--config";

    private final PrintStream out;
    private final PrintStream err;

    MoveCheckProgram(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    public static void main(String[] args) {
        StandardOutputLogging.use();
        System.exit(new MoveCheckProgram(System.out, System.err).run(args));
    }

    private static CommandSpec spec() {
        CommandSpec check = CommandSpec.create();
        check.usageMessage()
                .description("Asks a running cluster of Kafka, and tells if Ottla can take its place. Changes nothing.")
                .footer("%nExit codes: 0 no obstacle, 1 obstacles, 2 the check could not be made.");
        ClientCommand.addOptions(check);
        check.addOption(CommandLineModel.option(CONFIG, "FILE", "The server.properties of the node on this machine.")
                .type(Path.class)
                .build());
        check.addOption(CommandLineModel.helpOption());
        return check;
    }

    /** Returns the exit code. */
    int run(String... args) {
        CommandSpec root = CommandSpec.create().name("ottla");
        root.addSubcommand("move-check", spec());
        try {
            ParseResult parsed = new CommandLine(root).parseArgs(args).subcommand();
            if (parsed.isUsageHelpRequested()) {
                out.print(parsed.commandSpec().commandLine().getUsageMessage());
                return ExitCode.OK;
            }
            return check(parsed);
        } catch (ParameterException e) {
            return fail(CommandLineModel.reason(e) + "; see 'ottla move-check --help'");
        } catch (SettingsException | IOException e) {
            return fail(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return fail("interrupted");
        }
    }

    private int check(ParseResult parsed) throws IOException, InterruptedException {
        Optional<Path> file = CommandLineModel.value(parsed, CONFIG, Path.class);
        Optional<GivenKeys> keys = file.map(MoveCheckProgram::read);
        ClientSecurity security = ClientCommand.security(parsed);
        ClusterSurvey.Result cluster = new ClusterSurvey(security).of(ClientCommand.servers(parsed));
        MoveReport report = new MoveReport(cluster.facts());
        report.add(cluster.health().findings());
        if (keys.isPresent()) {
            TrialStart trial = TrialStart.ofFile(keys.get());
            report.addFile(trial);
            report.addFile(TrialStart.ofKafkasReading(file.orElseThrow(), keys.get()));
            if (trial.refusals().isEmpty()) {
                Settings settings = Settings.builder(keys.get()).build();
                report.add(new NodeCheck(keys.get(), settings, cluster.health()).findings());
                var tiered = new TierSurvey(security, cluster)
                        .ofReplicasOn(settings.node().nodeId());
                String clusterId = String.valueOf(cluster.health().metadata().clusterId());
                report.add(new StoreCheck(settings, clusterId, tiered).findings());
            }
        }
        report.lines().forEach(line -> out.println(ClientCommand.printable(line)));
        return report.hasObstacles() ? ExitCode.FAILED : ExitCode.OK;
    }

    private static GivenKeys read(Path file) {
        GivenKeys keys = PropertiesFile.read(file);
        if (!keys.tellAnything()) {
            throw new SettingsException(file + " sets no key that Ottla knows; name a node's server.properties");
        }
        return keys;
    }

    private int fail(String message) {
        err.println("ottla: " + ClientCommand.printable(message));
        return ExitCode.WRONG_USE;
    }
}
