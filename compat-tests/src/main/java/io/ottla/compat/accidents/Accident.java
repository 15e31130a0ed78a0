package io.ottla.compat.accidents;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** The accidents. After each, some disk still has every acknowledged record. */
public enum Accident {
    SILENT_LEADER("a leader freezes", nodes -> Stalls.frozen(nodes, nodes.activeController() % 3 + 1)),
    SILENT_CONTROLLER(
            "a leader freezes that is the active controller", nodes -> Stalls.frozen(nodes, nodes.activeController())),
    NEARLY_FULL_DISK("a disk has 4 MiB left", nodes -> Stalls.fullDisk(nodes, 4 << 20, Duration.ofSeconds(5))),
    FULL_DISK("a disk has 0 bytes left", nodes -> Stalls.fullDisk(nodes, 0, Duration.ofSeconds(30))),
    HUNG_DISK("a disk hangs", nodes -> Stalls.hungDisk(nodes, nodes.activeController() % 3 + 1)),
    HUNG_CONTROLLER("the active controller's disk hangs", nodes -> Stalls.hungDisk(nodes, nodes.activeController())),
    BLOCKED_PORT(
            "a firewall drops a leader's broker port",
            Firewall::prepare,
            nodes -> Firewall.blockedPort(nodes, nodes.activeController() % 3 + 1)),
    WRONG_MTU(
            "a firewall drops a leader's packets of over 1,400 bytes",
            Firewall::prepareWithControllers,
            nodes -> Firewall.wrongMtu(nodes, nodes.activeController() % 3 + 1)),
    WRONG_MTU_OF_CONTROLLER(
            "the same, and the leader is the active controller",
            Firewall::prepareWithControllers,
            nodes -> Firewall.wrongMtu(nodes, nodes.activeController())),
    SLOW_DISK("a write beside a disk that takes 200 ms", Slowness::prepareTwoDisks, Slowness::besideSlowDisk),
    CRAWLING_DISK("a disk takes 3 s for each write", Slowness::prepareTwoDisks, Slowness::onCrawlingDisk),
    STALLED_SYNCS("fsync stalls for 40 s on all nodes", Slowness::prepare, SickDisks::stalledSyncs),
    SLOW_SYNCS(
            "a disk takes 2 s for each fsync, with flush.messages=1", SickDisks::prepareFlushes, SickDisks::slowSyncs),
    HUNG_READS("a leader's disk hangs on reads of old records", Slowness::prepareTwoDisks, SickDisks::hungReads),
    REMOVED_PARTITION(
            "a partition's directory is removed under its leader",
            SickDisks::prepareFlushes,
            SickDisks::removedPartition),
    UNMOUNTED_DISK(
            "a log directory is unmounted under its broker", Slowness::prepareTwoDisks, SickDisks::unmountedDisk),
    SLOW_READERS("eight consumers of 200 partitions pause; 1,024 open files", Crowds::prepare, Crowds::slowReaders),
    LEAKED_CONNECTIONS(
            "a node restarts while leaked connections fill its leader; 1,024 open files",
            Crowds::prepare,
            Crowds::leakedConnections),
    BUSY_FAILOVER(
            "a leader dies while 2,000 partitions are created",
            nodes -> Slowness.deathDuringCreation(nodes, nodes.activeController() % 3 + 1)),
    BUSY_CONTROLLER(
            "the active controller dies while 2,000 partitions are created",
            nodes -> Slowness.deathDuringCreation(nodes, nodes.activeController())),
    ALL_KILLED("all nodes are killed", nodes -> Restarts.allKilled(nodes, 1, 2, 3)),
    ONE_STAYS_AWAY("all are killed, and one stays away", nodes -> Restarts.allKilled(nodes, 1, 2)),
    POWER_FAILURE("a power failure cuts two of three logs", Restarts::powerFailure),
    ELECTION_BY_HAND("one log is cut, one node is gone; an unclean election", Restarts::electionByHand),
    EMPTIED_DISK("all are killed, and one is formatted again", Restarts::emptiedDisk),
    OLD_BACKUP("all are killed, and one gets an old backup", Restarts::oldBackup),
    LONG_ABSENCE(
            "a node returns after tombstones and a marker are gone",
            LongAbsence::prepare,
            LongAbsence::fromCompactedTopic),
    LOSS_AFTER_CLEAN_STOP("all stop, and the last leader loses logs", Restarts::lossAfterCleanStop),
    TWO_LOST("two nodes are formatted again", Restarts::twoLostBesideSurvivor),
    TWO_LOST_START_FIRST("two are formatted again, and start before the third", Restarts::twoLostBeforeSurvivor),
    CLONE("a copy of a running node starts; controllers restart", Clones::atOwnAddress),
    CLONE_AT_SAME_ADDRESS("the same, and the copy advertises the original's address", Clones::atSameAddress),
    CLOCK_AHEAD(
            "the active controller's clock is a year ahead for 15 s",
            WrongClocks::prepare,
            nodes -> WrongClocks.jump(nodes, nodes.activeController())),
    CLOCK_AHEAD_AT_START("a node starts with a clock that is a year ahead", WrongClocks::prepare, WrongClocks::atStart),
    RETENTION_TYPO("a node starts with 168 ms of retention", Slips::prepare, Slips::retentionInWrongUnit),
    RETENTION_OF_ONE("a running node gets 168 ms of retention", Slips::prepare, Slips::retentionOfOneBroker),
    ALL_TOPICS_SCRIPT("a script adds partitions to the topic of offsets, and deletes it", Slips::scriptForAllTopics),
    NAMES_WITHOUT_CASE(
            "file names ignore case, and two topics differ only in it",
            NamesWithoutCase::prepare,
            NamesWithoutCase::meetTwin),
    WRONG_MOUNT("a rebuilt node lacks the mount of the store", WrongMount::prepareStore, WrongMount::rebuiltWithout),
    OLDEST_SEGMENT("the next leader lacks its oldest segment", nodes -> Damage.deletedSegment(nodes, 0)),
    MIDDLE_SEGMENT("the next leader lacks a segment in the middle", nodes -> Damage.deletedSegment(nodes, 1)),
    FLIPPED_RECORD("a consumer meets a flipped bit", Damage::flippedRecord),
    FLIPPED_BEFORE_COPY(
            "an empty follower meets a flipped bit", nodes -> Damage.flippedBeforeCopy(nodes, StoredLog.RECORDS_AT)),
    FLIPPED_EPOCH(
            "an empty follower meets a flipped leader epoch",
            nodes -> Damage.flippedBeforeCopy(nodes, StoredLog.LEADER_EPOCH_AT)),
    FLIPS_IN_REPLICATION("bits flip in replication for 30 s", BitFlips::prepare, BitFlips::inReplication),
    ORPHANED_TRANSACTION("a power failure makes a coordinator forget a transaction", Orphan::afterPowerFailure),
    FLIPPED_COORDINATORS("coordinators meet a flipped bit", Damage::flippedCoordinators);

    private static final Set<Accident> ON_VOLUMES = EnumSet.of(NEARLY_FULL_DISK, FULL_DISK, HUNG_DISK, HUNG_CONTROLLER);

    private interface Preparation {
        /** Changes the nodes before their first start. Returns false if this machine forbids that. */
        boolean run(ThreeNodes nodes) throws Exception;
    }

    private interface Steps {
        /** Returns the time for which clients had to wait, or empty if they gave up. */
        Optional<Duration> run(ThreeNodes nodes) throws Exception;
    }

    private final String title;
    private final Preparation preparation;
    private final Steps steps;

    Accident(String title, Steps steps) {
        this(title, nodes -> true, steps);
    }

    Accident(String title, Preparation preparation, Steps steps) {
        this.title = title;
        this.preparation = preparation;
        this.steps = steps;
    }

    public String title() {
        return title;
    }

    /** Founds the cluster and causes the accident. Returns empty if it needs libfaketime or the right to mount, and lacks that. */
    public Optional<Outcome> happenTo(ThreeNodes nodes) throws Exception {
        if ((ON_VOLUMES.contains(this) && !nodes.mountDisks()) || !preparation.run(nodes)) {
            return Optional.empty();
        }
        nodes.found();
        Optional<Duration> pause = steps.run(nodes);
        Outcome outcome = new Outcome(pause, nodes.numbers().read().missing());
        nodes.operator().finishes();
        return Optional.of(outcome);
    }
}
