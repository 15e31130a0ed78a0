package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.PartitionRegistration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Causes one accident in a sound cluster of three nodes with the usual timeouts. While the fault is still there, writes
 * must go on within a stated time. An instance serves one run.
 */
final class Accidents {
    private static final int AFTER_SILENCE_MS = 6_000;
    private static final int AFTER_KILL_MS = 6_000;
    private static final int AFTER_BAD_DISK_MS = 15_000;
    private static final int AFTER_CRAWLING_MS = 45_000;
    private static final int HANDOVER_MS = 60_000;
    private static final int AFTER_LOSS_MS = 20_000;

    /** An election of the controller, the session of the missing broker, and the wait for its logs. */
    private static final int AFTER_KILL_WITHOUT_ONE_MS = 30_000;

    private static final int FOR_GOOD_MS = 3_600_000;
    private static final int LOAD_PAUSE_MAX_MS = 800;

    /** About the number of disk operations from stepping aside to being in sync again. */
    private static final int REPAIR_OPERATIONS = 100;

    private final SimulatedCluster cluster;
    private final RandomGenerator random;
    private final DiskFaults disks;

    /** The nodes in random order. */
    private final List<SimulatedHost> hosts;

    private final SimulatedHost victim;

    enum Kind {
        LOAD(1),
        FALSE_ALARM(3),
        SILENCE(1),
        BLOCKED_PORT(2),
        WRONG_MTU(2),
        FLIPPED_BITS(3),
        FULL_DISK(1),
        OUT_OF_FILES(2),
        SLOW_READERS(1),
        LEAKED_CONNECTIONS(1),
        HUNG_SHARD(1),
        CRAWLING_DISKS(1),
        STALLED_SYNCS(1),
        SLOW_SYNCS(1),
        VANISHED_FOLDERS(1),
        ALL_KILLED(1),
        TAILS_CUT(1),
        POWER_FAILURE(1),
        ONE_DAMAGED(3),
        COMPACTED_DAMAGED(3),
        FILES_MIXED(3),
        ALL_DOWN_AND_DAMAGED(4),
        ONE_NEVER_RETURNS(1),
        POWER_FAILURE_WITHOUT_ONE(2),
        RESET_OF_ONE_OF_TWO(1),
        POWER_FAILURE_AS_ONE_LEAVES(2),
        ONE_SURVIVOR(1),
        LONG_ABSENCE(2),
        WRONG_DEFAULT(1),
        VOTER_ROLLED_BACK(2),
        UNCOMMITTED_DAMAGED(2),
        POWER_FAILURE_AFTER_MOVE(3),
        SHARED(6),
        ONE_BATCH_DAMAGED_EVERYWHERE(2),
        CHOSEN_ELECTIONS(20),
        SERIES(4);

        private final int weight;

        Kind(int weight) {
            this.weight = weight;
        }
    }

    Accidents(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.random = cluster.random();
        this.disks = new DiskFaults(cluster);
        this.hosts = new ArrayList<>(cluster.hosts());
        Collections.shuffle(hosts, random);
        this.victim = hosts.getFirst();
    }

    void causeAny() {
        if (cluster.plan().has(ClusterPlan.Trait.COORDINATORS) && random.nextInt(3) == 0) {
            cause(Kind.POWER_FAILURE);
            return;
        }
        if (cluster.excuses().allows(Excuse.OPERATOR_GIVES_UP) && random.nextInt(6) == 0) {
            cause(Kind.ONE_BATCH_DAMAGED_EVERYWHERE);
            return;
        }
        cause(cluster.anyOf(Stream.of(Kind.values())
                .flatMap(kind -> Collections.nCopies(kind.weight, kind).stream())
                .toList()));
    }

    void cause(Kind kind) {
        write();
        hosts.forEach(disks::backUp);
        cluster.run(random.nextInt(2_000));
        write();
        cluster.log().trace(kind + " with node " + victim.id);
        int withinMs = switch (kind) {
            case LOAD -> load();
            case FALSE_ALARM -> new FalseAlarms(cluster).accident(victim.id);
            case SILENCE -> silence();
            case BLOCKED_PORT -> new LinkFaults(cluster).accident(victim.id);
            case WRONG_MTU -> new LinkFaults(cluster).wrongMtu(victim.id);
            case FLIPPED_BITS -> cluster.flips().accident(victim);
            case FULL_DISK -> fillDisk();
            case OUT_OF_FILES -> new Shortages(cluster, victim).outOfFiles();
            case SLOW_READERS -> new Shortages(cluster, victim).slowReaders();
            case LEAKED_CONNECTIONS -> new Shortages(cluster, victim).leakedConnections();
            case HUNG_SHARD -> hangShard();
            case CRAWLING_DISKS -> crawl();
            case STALLED_SYNCS -> new SickDisks(cluster).stallEverywhere();
            case SLOW_SYNCS -> new SickDisks(cluster).slowSyncs(victim);
            case VANISHED_FOLDERS -> new VanishedFolders(cluster).causeAny(victim);
            case ALL_KILLED -> killAll();
            case TAILS_CUT -> cutTails();
            case POWER_FAILURE -> failPower();
            case ONE_DAMAGED -> damageOne(disks::strike);
            case COMPACTED_DAMAGED -> damageCompacted();
            case FILES_MIXED -> mixFiles();
            case ALL_DOWN_AND_DAMAGED -> damageWhileAllAreDown();
            case ONE_NEVER_RETURNS -> loseOne();
            case POWER_FAILURE_WITHOUT_ONE -> new AbsentNode(cluster, victim).afterItsDeparture();
            case RESET_OF_ONE_OF_TWO -> new AbsentNode(cluster, victim).withTwoReplicas();
            case POWER_FAILURE_AS_ONE_LEAVES -> new AbsentNode(cluster, victim).duringItsDeparture();
            case ONE_SURVIVOR -> loseTwo();
            case LONG_ABSENCE -> stayAway();
            case WRONG_DEFAULT -> mistype();
            case VOTER_ROLLED_BACK -> new LoneHolders(cluster, disks, hosts).rollBackVoter();
            case UNCOMMITTED_DAMAGED -> new LoneHolders(cluster, disks, hosts).damageUncommitted();
            case POWER_FAILURE_AFTER_MOVE -> new LoneHolders(cluster, disks, hosts).losePowerAfterMove();
            case SHARED -> new SharedAccidents(cluster, disks).causeAny();
            case ONE_BATCH_DAMAGED_EVERYWHERE -> new SharedAccidents(cluster, disks).damageOneBatch();
            case CHOSEN_ELECTIONS -> new ChosenElections(cluster).accident();
            case SERIES -> series();
        };
        awaitWrites(kind.toString(), withinMs);
        if (victim.process().isEmpty() && random.nextBoolean()) {
            awaitWrites("a power failure without the node", new AbsentNode(cluster, victim).failPowerOfOthers());
        }
        if (random.nextBoolean()) {
            victim.returnAfterAll();
        }
    }

    private void awaitWrites(String after, int withinMs) {
        new Runbook(cluster)
                .await(
                        "writes go on after " + after,
                        withinMs,
                        cluster.clients().progress(SimulatedWriter.class));
    }

    /** Lets the clients fill a few segments quickly. */
    private void write() {
        for (int steps = random.nextInt(5, 20); steps > 0; steps--) {
            cluster.step(random.nextInt(1, 25));
        }
    }

    /** Processes and disks are slow, but no node may be fenced, and no replica may step aside. */
    private int load() {
        List<PartitionId> partitions = cluster.metadata().partitions();
        List<PartitionRegistration> before =
                partitions.stream().map(cluster.metadata()::of).toList();
        for (int round = 0; round < 10; round++) {
            cluster.anyOf(cluster.running()).threads().slowDisk(random.nextInt(LOAD_PAUSE_MAX_MS));
            cluster.running().forEach(node -> node.pause(random.nextInt(LOAD_PAUSE_MAX_MS)));
            cluster.run(LOAD_PAUSE_MAX_MS);
        }
        assertThat(partitions.stream().map(cluster.metadata()::of))
                .as("the partitions after mere load")
                .isEqualTo(before);
        return AFTER_SILENCE_MS;
    }

    private int silence() {
        if (random.nextBoolean()) {
            victim.losePower();
        } else {
            victim.process().orElseThrow().pause(FOR_GOOD_MS);
        }
        return cluster.plan().passesForKafka(victim.id) ? AFTER_LOSS_MS : AFTER_SILENCE_MS;
    }

    private int fillDisk() {
        victim.disk().leaveRoomFor(random.nextBoolean() ? 0 : random.nextInt(SimulatedHost.VOLUME_BYTES / 32));
        // A broker measures the free space once a second.
        cluster.run(1_000);
        return AFTER_BAD_DISK_MS - 1_000;
    }

    private int hangShard() {
        cluster.log().expectFindings();
        victim.process().orElseThrow().threads().hangShard(FOR_GOOD_MS);
        cluster.run(1_000);
        return AFTER_BAD_DISK_MS - 1_000;
    }

    /** Each write takes longer than the clients wait. Other nodes must take over the partitions that they write to. */
    private int crawl() {
        DiskSpeed speed = victim.process().orElseThrow().threads().speed;
        cluster.plan().logDirs().forEach(dir -> speed.set(dir, random.nextInt(2_000, 3_000)));
        long handoverByMs = cluster.network().nowMs() + HANDOVER_MS;
        cluster.run(1_000);
        cluster.runUntil(
                "writes go on while the disks crawl",
                AFTER_CRAWLING_MS - 1_000,
                cluster.clients().progress(SimulatedWriter.class));
        cluster.runUntil(
                "the other nodes have taken over",
                handoverByMs - cluster.network().nowMs(),
                () -> cluster.metadata().partitions().stream()
                        .filter(id -> id.topic().equals(ClusterClients.PLAIN))
                        .noneMatch(id -> cluster.metadata().of(id).isr().contains(victim.id)));
        return AFTER_KILL_MS;
    }

    /** Nothing is lost. So two nodes are enough, if they can compare their logs. */
    private int killAll() {
        hosts.forEach(SimulatedHost::kill);
        if (cluster.plan().comparesLogs() && random.nextBoolean()) {
            victim.neverReturn();
        }
        hosts.forEach(SimulatedHost::start);
        if (victim.isGone()) {
            return AFTER_KILL_WITHOUT_ONE_MS;
        }
        return cluster.plan().comparesLogs() ? AFTER_KILL_MS : AFTER_LOSS_MS;
    }

    /** No reboot tells the nodes of their loss. */
    private int cutTails() {
        hosts.forEach(SimulatedHost::kill);
        hosts.subList(0, random.nextInt(1, hosts.size())).forEach(disks::cutTail);
        hosts.forEach(SimulatedHost::start);
        return AFTER_LOSS_MS;
    }

    /** Each fault meets the recovery from the one before. */
    private int series() {
        for (int left = random.nextInt(2, 6); left > 0; left--) {
            SimulatedHost host = cluster.anyOf(hosts);
            switch (random.nextInt(6)) {
                case 0 -> endAll(SimulatedHost::losePower);
                case 1 -> host.losePower();
                case 2 -> crashSoon(host);
                default -> {
                    host.kill();
                    disks.strike(host);
                }
            }
            hosts.forEach(SimulatedHost::start);
            cluster.run(random.nextInt(3_000));
            cluster.metadata().partitions().forEach(id -> cluster.operator().prefer(id, host.id));
            cluster.checks().withKeyed().forEach(cluster.clients()::readAgain);
            write();
        }
        hosts.forEach(SimulatedHost::heal);
        hosts.forEach(SimulatedHost::start);
        return AFTER_LOSS_MS;
    }

    private void crashSoon(SimulatedHost host) {
        host.disk().crashIn(host.disk().operations() + 1 + random.nextInt(REPAIR_OPERATIONS));
    }

    private int failPower() {
        endAll(SimulatedHost::losePower);
        new LostEnds(cluster).tearTransactions();
        return startOneByOne();
    }

    /** The node then leads, if it may, and dies in the middle of its repair. Consumers must get all records. */
    private int damageOne(Consumer<SimulatedHost> damage) {
        end(victim);
        cluster.runUntil(
                "the node has stopped", AFTER_LOSS_MS, () -> victim.process().isEmpty());
        damage.accept(victim);
        victim.start();
        if (random.nextBoolean()) {
            cluster.metadata().whenNextAside(() -> crashSoon(victim));
        }
        cluster.run(2_000);
        cluster.metadata().partitions().forEach(id -> cluster.operator().prefer(id, victim.id));
        cluster.step();
        for (CommittedRecords records : cluster.checks().withKeyed()) {
            long end = records.end();
            cluster.clients().readAgain(records);
            cluster.runUntil(
                    "a consumer gets past the damage",
                    AFTER_LOSS_MS,
                    () -> cluster.clients().hasReadTo(records.id, end));
        }
        return AFTER_LOSS_MS;
    }

    /** Damages the oldest value of a log that has gaps already. */
    private int damageCompacted() {
        CommittedRecords records = compactForAWhile();
        return damageOne(
                host -> disks.damageBatch(host, records, records.history.due().first()));
    }

    /** Mixes a node's files from before and after a compaction. */
    private int mixFiles() {
        compactForAWhile();
        disks.backUp(victim);
        compactForAWhile();
        return damageOne(random.nextBoolean() ? disks::addOldFiles : host -> disks.restore(host, true));
    }

    private CommittedRecords compactForAWhile() {
        if (cluster.metadata().partitions().stream().noneMatch(id -> id.topic().equals(KeyedWriter.TOPIC))) {
            cluster.createKeyed();
        }
        ScriptedPartition partition = new ScriptedPartition(cluster);
        KeyedWriter.COMPACTED.forEach(partition::configure);
        cluster.run(random.nextInt(2_000, 6_000));
        return cluster.checks().of(partition.id()).orElseThrow();
    }

    private int damageWhileAllAreDown() {
        endAll(this::end);
        hosts.subList(0, random.nextInt(1, hosts.size() + 1)).forEach(disks::strike);
        return startOneByOne();
    }

    /** After a power failure, the operator gives up on one node. The longer one of the other logs must win. */
    private int loseOne() {
        victim.neverReturn();
        endAll(SimulatedHost::losePower);
        hosts.forEach(SimulatedHost::start);
        cluster.runUntil(
                "two nodes serve",
                AFTER_LOSS_MS,
                () -> cluster.running().stream().allMatch(SimulatedProcess::isServing)
                        && !cluster.metadata().image().nodes().isActive(victim.id));
        // The command is refused until the two have reported their logs.
        cluster.run(500);
        new ElectionFaults(cluster).electByHand(List.of(victim));
        return AFTER_LOSS_MS;
    }

    private int stayAway() {
        LongAbsence.strike(cluster, victim);
        return AFTER_LOSS_MS;
    }

    private int mistype() {
        WrongDefaults.accident(cluster, victim);
        return AFTER_KILL_MS;
    }

    private int loseTwo() {
        endAll(SimulatedHost::kill);
        hosts.subList(1, hosts.size()).forEach(disks::empty);
        return startOneByOne();
    }

    private void end(SimulatedHost host) {
        if (random.nextBoolean()) {
            host.kill();
        } else {
            host.process().orElseThrow().stop();
        }
    }

    /** Ends the nodes at once, or shortly after each other. */
    private void endAll(Consumer<SimulatedHost> how) {
        int gapMaxMs = cluster.anyOf(List.of(1, 1, 30, 500));
        for (SimulatedHost host : hosts) {
            how.accept(host);
            cluster.run(random.nextInt(gapMaxMs));
        }
        cluster.runUntil(
                "all nodes have stopped",
                2 * AFTER_LOSS_MS,
                () -> cluster.running().isEmpty());
        Collections.shuffle(hosts, random);
    }

    private int startOneByOne() {
        int gapMaxMs = cluster.anyOf(List.of(1, 1, 500, 500, 3_000, 3_000, 20_000));
        Collections.shuffle(hosts, random);
        for (SimulatedHost host : hosts) {
            cluster.run(random.nextInt(gapMaxMs));
            host.start();
        }
        return AFTER_LOSS_MS;
    }
}
