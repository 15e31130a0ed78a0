package io.ottla.bench.crowd;

import io.ottla.bench.proc.ProcessUsage;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FindCoordinatorResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.SocketFactory;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * One broker coordinates all groups, each with one {@link Member}. Half of them use each protocol. The broker is killed
 * while they work. It is not the active controller.
 */
final class CoordinatorLoss {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final int groups;
    private final Duration pause;
    private final Report report;
    private final List<Member> members = new ArrayList<>();
    private final Member.Tally tally = new Member.Tally(new Recorder(3), new AtomicInteger(), new AtomicInteger());

    CoordinatorLoss(int groups, Duration pause, Report report) {
        this.groups = groups;
        this.pause = pause;
        this.report = report;
    }

    /** Returns true if all groups have kept their members and their commits. */
    boolean run(TargetKind kind, Path folder) throws IOException, ExecutionException, InterruptedException {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try (ProcessCluster cluster = Nodes.of(kind, folder).start()) {
            try (Admin admin = Admin.create(cluster.connection())) {
                admin.createTopics(List.of(new NewTopic(Member.TOPIC, Member.PARTITIONS, (short) 3)))
                        .all()
                        .get();
            }
            int controller = cluster.idOfActiveController();
            int coordinator = controller % cluster.ids().size() + 1;
            addMembers(Nodes.addressOf(cluster.node(controller)), coordinator);
            members.forEach(threads::execute);
            report.add("time until all have joined and committed, s", secondsUntilAllCommit());
            Thread.sleep(pause);
            measureSteadyLoad(cluster);
            cluster.kill(List.of(coordinator));
            report.add("time from the kill until all commit again, s", secondsUntilAllCommit());
            // A new coordinator may still drop a member.
            Thread.sleep(pause);
            report.add("members that had to join again", tally.rejoins().get());
            report.add("lost commits", tally.lostCommits().get());
            return tally.rejoins().get() == 0 && tally.lostCommits().get() == 0;
        } finally {
            threads.shutdownNow();
            threads.close();
        }
    }

    /** Tries names until enough of them belong to the coordinator. */
    private void addMembers(InetSocketAddress bootstrap, int coordinator) throws IOException, InterruptedException {
        try (Line line = Line.open(SocketFactory.getDefault(), bootstrap)) {
            long startNs = System.nanoTime();
            for (int number = 0; members.size() < groups; number++) {
                if (System.nanoTime() - startNs > PATIENCE.toNanos()) {
                    throw new IOException("broker " + coordinator + " coordinates too few groups");
                }
                String group = "group-" + number;
                FindCoordinatorResponse found = Member.find(line, group);
                if (found.errorCode() != ErrorCode.NONE.code()) {
                    Line.backOff(0);
                } else if (found.nodeId() == coordinator) {
                    Membership membership =
                            members.size() % 2 == 0 ? new Membership.Classic(group) : new Membership.Consumer(group);
                    members.add(new Member(membership, bootstrap, tally));
                }
            }
        }
    }

    private double secondsUntilAllCommit() {
        long startNs = System.nanoTime();
        Await.until(
                PATIENCE,
                () -> "a commit of each group",
                () -> members.stream().allMatch(member -> member.hasCommittedSince(startNs)));
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) / 1e3;
    }

    private void measureSteadyLoad(ProcessCluster cluster) throws InterruptedException {
        ProcessUsage before = Nodes.usageOf(cluster);
        tally.commitsMicros().reset();
        Thread.sleep(pause);
        Histogram commits = tally.commitsMicros().getIntervalHistogram();
        ProcessUsage after = Nodes.usageOf(cluster);
        report.add("commits per second", commits.getTotalCount() * 1e3 / pause.toMillis());
        report.add("p50 of a commit, ms", commits.getValueAtPercentile(50) / 1e3);
        report.add("p99 of a commit, ms", commits.getValueAtPercentile(99) / 1e3);
        report.add("CPU of the nodes, cores", (double) (after.cpuMs() - before.cpuMs()) / pause.toMillis());
        report.add("resident memory of the nodes, MiB", after.residentKib() / 1024.0);
    }
}
