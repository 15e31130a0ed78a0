package io.ottla.broker.cli;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.SignsField;
import io.ottla.broker.bin.undelete.Erasure;
import io.ottla.broker.cli.balance.Balancer;
import io.ottla.broker.cli.balance.Goal;
import io.ottla.broker.cli.balance.Plan;
import io.ottla.broker.control.balance.ClusterAdmin;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.text.Times;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.controller.balance.BalanceException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;

/** The commands {@code ottla balance} and {@code ottla drain}. */
final class BalanceProgram extends ClientCommand {
    private static final long MEASURE_MS_MIN = 1_000;
    private static final long MEASURE_MS_MAX = 86_400_000;

    private static final Option<Boolean> APPLY =
            Option.flag("--apply", "Makes the moves. After Ctrl-C, the same command goes on.");
    private static final Option<Long> THROTTLE =
            CopyOptions.throttle("Limits the copies that each broker sends, and those that it receives");
    private static final Option<Integer> KEEP_FREE = Option.integer(
            "--keep-free",
            "PERCENT",
            0,
            100,
            "The part of each disk that copies leave free; " + ClusterAdmin.KEEP_FREE_PERCENT + " by default.");
    private static final Option<Integer> REPLICAS = Option.integer(
            "--replicas", "COUNT", 1, Short.MAX_VALUE, "Adds replicas to partitions that have fewer, and moves none.");
    private static final Option<List<String>> TOPIC = Option.text(
                    "--topic", "NAME", "Limits --replicas to these topics, separated by commas.")
            .commaSeparated();
    private static final Option<Long> MEASURE = Option.of(
            "--measure",
            "DURATION",
            BalanceProgram::measureMs,
            "How long to measure the traffic, such as 5m; " + Goal.Even.USUAL_MEASURE_MS / 1000
                    + "s by default. 0 leaves the traffic out.");
    private static final Option<List<Integer>> IDS =
            Option.argument("ID", Integer.class, "The node.id of each broker.").commaSeparated();
    private static final Option<List<String>> RACK = Option.text(
                    "--rack", "NAME", "Drains all brokers with this broker.rack.")
            .repeated();
    private static final Option<Boolean> FEWER_RACKS =
            Option.flag("--fewer-racks", "Accepts that partitions end up in fewer racks.");

    private static final Option<Boolean> FORCE =
            Option.flag("--force", "Accepts that a broker cannot be asked if it holds records for 'ottla salvage'.");

    BalanceProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    Usage usage(String name) {
        return name.equals("drain")
                ? command("Shows the moves that empty brokers. With --apply, it also cordons the brokers.")
                        .with(IDS, RACK, FEWER_RACKS, FORCE)
                : command(
                                "Shows the moves that spread partitions over the racks, and even out traffic, leaders, replicas and bytes.")
                        .with(MEASURE, REPLICAS, TOPIC);
    }

    private static Usage command(String description) {
        return client(description, "Changes nothing without --apply. Works on Kafka, too.")
                .with(APPLY, DRY_RUN.describedAs("Only shows the moves, even with --apply."), THROTTLE, KEEP_FREE);
    }

    private static long measureMs(String typed) {
        if (typed.matches("0+[smh]?")) {
            return 0;
        }
        long ms = Times.durationMs(typed);
        if (ms < MEASURE_MS_MIN || ms > MEASURE_MS_MAX) {
            throw new IllegalArgumentException("'" + typed + "' is not between 1s and 1d");
        }
        return ms;
    }

    private static Goal goal(Arguments parsed) {
        if (parsed.step().equals("drain")) {
            parsed.require(!parsed.all(IDS).isEmpty() || parsed.has(RACK), "give the ID of a broker, or " + RACK);
            return new Goal.Drain(parsed.all(IDS), parsed.all(RACK), parsed.has(FEWER_RACKS));
        }
        if (parsed.has(REPLICAS)) {
            parsed.require(!parsed.has(MEASURE), REPLICAS + " does not look at traffic; leave out " + MEASURE);
            return new Goal.Raise(parsed.all(TOPIC), parsed.get(REPLICAS));
        }
        parsed.require(!parsed.has(TOPIC), TOPIC + " needs " + REPLICAS);
        return new Goal.Even(parsed.valueOr(MEASURE, Goal.Even.USUAL_MEASURE_MS));
    }

    @Override
    boolean mayChangeCluster(Arguments parsed) {
        return parsed.has(APPLY);
    }

    @Override
    int execute(Arguments parsed) throws IOException, InterruptedException {
        Goal goal = goal(parsed);
        try (var connections = connect(parsed)) {
            ClusterAdmin cluster = new ClusterAdmin(
                    connections,
                    connection(parsed),
                    parsed.value(KEEP_FREE).map(Long::valueOf).orElse(ClusterAdmin.KEEP_FREE_PERCENT));
            Balancer balancer = new Balancer(cluster, ClientClock.REAL, this::say, output.progressBar());
            try {
                boolean applies = parsed.has(APPLY) && !parsed.has(DRY_RUN);
                Plan plan = applies ? balancer.apply(goal, parsed.value(THROTTLE)) : balancer.show(goal);
                boolean hasRecordsLeft = false;
                if (goal instanceof Goal.Drain drain) {
                    for (int id : drain.brokersIn(plan.before().layout())) {
                        if (cluster.running().containsKey(id)) {
                            hasRecordsLeft |= findSavedRecords(connections, id, parsed);
                            hasRecordsLeft |=
                                    applies && plan.state() == Plan.State.DONE && !awaitErasure(connections, id);
                        } else {
                            hasRecordsLeft |= mayHaveSavedRecords(id, "it is not running", parsed);
                        }
                    }
                }
                output.json(plan::toJson);
                return hasRecordsLeft && plan.state() == Plan.State.DONE ? ExitCode.FAILED : ExitCode.OK;
            } catch (BalanceException | IOException e) {
                return fail(ExitCode.FAILED, String.valueOf(e.getMessage()));
            }
        }
    }

    /** Returns true once the moved replicas have left a broker's disks. */
    private boolean awaitErasure(BrokerCalls brokers, int brokerId) throws InterruptedException {
        try {
            new Erasure(brokers, ClientClock.REAL, brokerId).await().ifPresent(this::say);
            return true;
        } catch (IOException e) {
            complain("the drained records may still be on the disks of broker " + brokerId + ": " + e.getMessage());
            return false;
        }
    }

    /** Tells of the records that are in no replica. The disks of a drained broker are usually wiped next. */
    private boolean findSavedRecords(BrokerCalls brokers, int brokerId, Arguments parsed) {
        try {
            List<Sign> signs = SignsField.in(Nodes.ownFields(brokers.preferring(brokerId), SignsField.WANTED))
                    .orElse(List.of());
            if (signs.stream()
                    .anyMatch(sign ->
                            sign.type() == Sign.Type.RECORDS_REVERSED || sign.type() == Sign.Type.RECORDS_CUT_OFF)) {
                complain("broker " + brokerId
                        + " holds records that a truncation or 'ottla mirror reverse' saved, and a drain does not"
                        + " move them. Before you give up its disks, run 'ottla salvage --records LOG_DIRECTORY'"
                        + " there, and then 'ottla salvage --delete LOG_DIRECTORY'");
                return true;
            }
        } catch (IOException e) {
            return mayHaveSavedRecords(brokerId, e.getMessage(), parsed);
        }
        return false;
    }

    /** Tells of a broker that cannot be asked. Returns false if the user has accepted that. */
    private boolean mayHaveSavedRecords(int brokerId, String cause, Arguments parsed) {
        if (parsed.has(FORCE)) {
            return false;
        }
        complain("could not ask broker " + brokerId + " if it holds records that are in no replica: " + cause
                + ". Before you give up its disks, run 'ottla salvage --records LOG_DIRECTORY' there."
                + " If you have done so, or the disks are lost, add " + FORCE);
        return true;
    }
}
