package io.ottla.broker.cli;

import io.ottla.broker.cli.balance.Balancer;
import io.ottla.broker.cli.balance.CommandClock;
import io.ottla.broker.cli.balance.Goal;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.cli.connect.KeptConnections;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.control.balance.ClusterAdmin;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.controller.balance.BalanceException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/** The commands {@code ottla balance} and {@code ottla drain}. */
public final class BalanceProgram {
    private static final String APPLY = "--apply";
    private static final String THROTTLE = "--throttle";
    private static final String KEEP_FREE = "--keep-free";
    private static final String REPLICAS = "--replicas";
    private static final String TOPIC = "--topic";

    private final PrintStream out;
    private final PrintStream err;

    BalanceProgram(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    public static void main(String[] args) throws InterruptedException {
        StandardOutputLogging.use();
        System.exit(new BalanceProgram(System.out, System.err).run(args));
    }

    private static CommandSpec spec() {
        CommandSpec balance = command(
                        "Shows how leaders, replicas and bytes are spread, and the moves that even them out.")
                .addOption(number(
                        REPLICAS,
                        "COUNT",
                        1,
                        Short.MAX_VALUE,
                        "Adds replicas to partitions that have fewer, and moves none."))
                .addOption(CommandLineModel.option(
                                TOPIC, "NAME", "Limits --replicas to these topics, separated by commas.")
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .splitRegex(",")
                        .build());
        CommandSpec drain = command("Shows the moves that empty a broker. With --apply, it also cordons the broker.")
                .addPositional(PositionalParamSpec.builder()
                        .paramLabel("ID")
                        .description("The broker's node.id.")
                        .index("0")
                        .required(true)
                        .type(int.class)
                        .build());
        return CommandSpec.create()
                .name("ottla")
                .addSubcommand("balance", balance)
                .addSubcommand("drain", drain);
    }

    private static CommandSpec command(String description) {
        CommandSpec command = CommandSpec.create();
        command.usageMessage()
                .description(description, "Changes nothing without --apply. Works on Kafka, too.")
                .footer("%nExit codes: 0 success, 1 refused or failed, 2 wrong option or setting.");
        ClientCommand.addOptions(command);
        return command.addOption(OptionSpec.builder(APPLY)
                        .description("Makes the moves. After Ctrl-C, the same command goes on.")
                        .build())
                .addOption(number(
                        THROTTLE,
                        "BYTES_PER_SECOND",
                        1,
                        Long.MAX_VALUE,
                        "Limits the copies that each broker sends, and those that it receives; no limit by default."))
                .addOption(number(
                        KEEP_FREE,
                        "PERCENT",
                        0,
                        100,
                        "The part of each disk that copies leave free; " + ClusterAdmin.KEEP_FREE_PERCENT
                                + " by default."))
                .addOption(CommandLineModel.helpOption());
    }

    private static OptionSpec number(String name, String label, long min, long max, String description) {
        return CommandLineModel.option(name, label, description)
                .type(Long.class)
                .converters(text -> Optional.of(text)
                        .filter(digits -> digits.matches("\\d{1,18}"))
                        .map(Long::valueOf)
                        .filter(value -> value >= min && value <= max)
                        .orElseThrow(() -> new TypeConversionException("'" + text + "' is not a whole number from "
                                + min + (max == Long.MAX_VALUE ? " on" : " to " + max))))
                .build();
    }

    /** Returns the exit code. */
    int run(String... args) throws InterruptedException {
        try {
            ParseResult parsed = new CommandLine(spec()).parseArgs(args).subcommand();
            if (parsed.isUsageHelpRequested()) {
                out.print(parsed.commandSpec().commandLine().getUsageMessage());
            } else {
                pursue(goal(parsed), parsed);
            }
            return ExitCode.OK;
        } catch (ParameterException e) {
            return fail(ExitCode.WRONG_USE, CommandLineModel.reason(e) + "; see 'ottla " + args[0] + " --help'");
        } catch (SettingsException e) {
            return fail(ExitCode.WRONG_USE, e.getMessage());
        } catch (BalanceException | IOException e) {
            return fail(ExitCode.FAILED, e.getMessage());
        }
    }

    private static Goal goal(ParseResult parsed) {
        if (parsed.hasMatchedPositional(0)) {
            return new Goal.Drain(parsed.matchedPositionalValue(0, 0));
        }
        if (parsed.hasMatchedOption(REPLICAS)) {
            return new Goal.Raise(
                    parsed.matchedOptionValue(TOPIC, List.of()),
                    parsed.matchedOptionValue(REPLICAS, 0L).intValue());
        }
        if (parsed.hasMatchedOption(TOPIC)) {
            throw new ParameterException(parsed.commandSpec().commandLine(), TOPIC + " needs " + REPLICAS);
        }
        return new Goal.Even();
    }

    private void pursue(Goal goal, ParseResult parsed) throws IOException, InterruptedException {
        try (var connections = new KeptConnections(new Connector(ClientCommand.security(parsed)))) {
            ClusterAdmin cluster = new ClusterAdmin(
                    connections,
                    ClientCommand.servers(parsed).stream()
                            .map(each -> new PeerAddress(each.host(), each.port()))
                            .toList(),
                    parsed.matchedOptionValue(KEEP_FREE, ClusterAdmin.KEEP_FREE_PERCENT));
            Balancer balancer =
                    new Balancer(cluster, CommandClock.REAL, line -> out.println(ClientCommand.printable(line)));
            if (parsed.matchedOptionValue(APPLY, false)) {
                balancer.apply(goal, CommandLineModel.value(parsed, THROTTLE, Long.class));
            } else {
                balancer.show(goal);
            }
        }
    }

    private int fail(int exitCode, String message) {
        err.println("ottla: " + ClientCommand.printable(message));
        return exitCode;
    }
}
