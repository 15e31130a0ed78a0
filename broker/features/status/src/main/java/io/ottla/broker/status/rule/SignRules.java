package io.ottla.broker.status.rule;

import static io.ottla.broker.status.Finding.CONNECTION;
import static io.ottla.broker.text.Words.some;

import io.ottla.broker.api.sign.MemoryUse;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Signs;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Subject;
import io.ottla.broker.text.Words;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import java.util.List;
import java.util.stream.Stream;

/** The rule for one sign of a broker. */
record SignRules(int brokerId, Sign sign) {
    private static final String CHECK_STORE = "Check the store's mount, address and permissions.";
    private static final String TO_FIND_GROUPS = " The broker's log names one of its groups, after 'has added the"
            + " most'. Look for similar names in 'ottla groups --list'.";

    private static final String OR_MORE_HEAP = ", or restart the broker with a larger OTTLA_HEAP, and a larger "
            + StateBudget.KEY + " if you have set it.";

    static List<Finding> apply(ClusterState state) {
        return state.brokers().stream()
                .flatMap(broker -> broker.signs().stream().map(sign -> new SignRules(broker.id(), sign)))
                .flatMap(rule -> Stream.ofNullable(rule.finding()))
                .toList();
    }

    /** Returns null for work, and for a sign that other rules judge, such as {@link NodeRules}. */
    private Finding finding() {
        return switch (sign.type()) {
            case DISK_HANGS,
                    UNREACHED,
                    LARGE_PACKETS_LOST,
                    ANSWERS_LATE,
                    DISK_SLOW,
                    DISK_FILLS,
                    REPLICA_FULL,
                    REPLICA_SLOW,
                    MIRROR_LAG,
                    READS_CROSS_ZONES,
                    LETTERS_WAIT,
                    READER_THROTTLED,
                    WORK,
                    WORK_PACED -> null;
            case RETENTION_HELD -> retentionHeld();
            case REPLICA_OFFLINE -> offline();
            case REPLICA_UNOPENED ->
                unopened("Remove that cause, and restart the broker. For example, if the files belong to another user,"
                        + " give them to the broker's user with 'chown -R'. Do not delete the files.");
            case REPLICA_OPENS_LATER ->
                unopened(
                        "Make room on the disk, or restart the broker with a higher 'ulimit -n'. The broker tries again"
                                + " each second.");
            case REPLICA_DAMAGED -> damaged();
            case LONE_LOG_DAMAGED -> damagedAlone();
            case REPLICA_STALE -> stale();
            case REPLICA_REPAIRING -> repairing();
            case RECORDS_CUT_OFF -> cutOff();
            case RECORDS_REVERSED -> toSalvage();
            case MEMORY -> memory();
            case SLOW_READERS -> slowReaders();
            case REQUESTS_WAIT -> requestsWait();
            case CONNECTIONS_FULL -> connectionsFull();
            case RESPONSES_REFUSED -> refusedResponses();
            case CLOCK -> clock();
            case DEFAULT_DIFFERS -> otherDefault();
            case SETTINGS_IGNORED -> ignoredSettings();
            case NAME_CLASH -> nameClash();
            case OFFSETS_STRANDED -> strandedOffsets();
            case TRANSACTION_HANGS -> hangingTransaction();
            case TRANSACTION_ABORTED -> abortedTransaction();
            case TIER_GAP -> gap();
            case STORE_FAILS -> storeFails();
            case TIER_FAILS -> tierFails();
            case UPLOAD_WAITS -> uploadWaits();
            case CERTIFICATE -> certificate();
            case SCHEMAS -> schemas();
            case DECLARED_MISSING -> declaredMissing();
            case KEY_HOLDS_UP -> keyHoldsUp();
            case MIRROR_STOPPED -> mirrorStopped();
            case MIRROR_INCOMPLETE -> mirrorIncomplete();
            case MIRROR_LEFT_RECORDS -> leftRecords();
            case MIRROR_NO_SOURCE -> sourceMissing();
            case RESTORE_UNFINISHED -> restoreUnfinished();
        };
    }

    private Finding of(Kind kind, String sentence) {
        String topic = sign.partition().map(TopicPartition::topic).orElse(null);
        return Finding.of(kind, new Subject(brokerId, topic, sign.group().orElse(null)), sentence);
    }

    private String broker() {
        return "broker " + brokerId;
    }

    private String partitions() {
        return Words.firstOf(firstPartition(), sign.amount());
    }

    private String firstPartition() {
        return sign.partition().map(TopicPartition::toString).orElse("a partition");
    }

    private String named() {
        return "This concerns " + partitions() + ". ";
    }

    /** Quotes the broker's own words. */
    static String said(String words) {
        return "It says: " + words + (words.endsWith(".") ? "" : ".");
    }

    private Finding offline() {
        return of(Kind.REPLICA_OFFLINE, some(sign.amount(), "offline replica") + " on " + broker())
                .because(named() + said(sign.detail()))
                .remedy("Put back any files that were moved or unmounted, and restart the broker. It copies missing"
                        + " records from the other replicas. A partition without another replica loses them.");
    }

    private Finding unopened(String remedy) {
        return of(Kind.REPLICA_OFFLINE, "Broker " + brokerId + " cannot open " + some(sign.amount(), "log"))
                .because(named() + said(sign.detail()))
                .remedy(remedy);
    }

    private Finding damaged() {
        TopicPartition first = sign.partition().orElseThrow();
        return of(
                        Kind.REPLICA_DAMAGED,
                        some(sign.amount(), "damaged replica") + " on " + broker() + ", not repaired yet")
                .because(named() + "A segment is corrupt, unreadable or missing, and its repair needs another replica.")
                .remedy(
                        "Start any broker of the partition that is down, and make room for one more segment. If no"
                                + " replica can deliver the records, this names them, and tells how to give them up:",
                        "give-up",
                        CONNECTION,
                        "--topic=" + first.topic(),
                        "--partition=" + first.partition());
    }

    private Finding damagedAlone() {
        return of(
                        Kind.REPLICA_DAMAGED,
                        some(sign.amount(), "damaged log") + " on " + broker() + ", without another replica")
                .because(named() + "The records from offset " + sign.detail() + " cannot be read.")
                .remedy(
                        "Check the disk. Restore the topic from a backup, or let consumers seek past those records."
                                + " To give up the records, restart the node with a controller listener, as the manual describes.");
    }

    private Finding stale() {
        return of(
                        Kind.REPLICA_STALE,
                        some(sign.amount(), "stale replica") + " on " + broker() + ", not copied anew yet")
                .because(named() + "The broker was away while the leader compacted, and may have missed tombstones.")
                .remedy("Wait. If this lasts, make room for one more segment, and check the leader.");
    }

    private Finding repairing() {
        return of(Kind.REPLICA_REPAIRING, some(sign.amount(), "replica") + " of " + broker() + " under repair")
                .because(named() + "A log that was damaged or stale is copied from its leader again.")
                .remedy("Wait until the broker logs 'Repaired'.");
    }

    private Finding cutOff() {
        return of(Kind.RECORDS_CUT_OFF, some(sign.amount(), "record") + " truncated, and kept on " + broker())
                .because("A leader lacks them, as after an unclean election. Some were committed, and all may have been"
                        + " acknowledged. The first are of " + firstPartition() + ".")
                .remedy("Within a week, save them on that machine by 'ottla salvage --records LOG_DIRECTORY', and"
                        + " produce those that you need. Then run 'ottla salvage --delete LOG_DIRECTORY'.");
    }

    private Finding toSalvage() {
        return of(Kind.RECORDS_TO_SALVAGE, "A reversal has saved records of " + partitions() + " on " + broker())
                .because("The other site may lack them, and they do not move with a replica to another broker.")
                .remedy("On that machine, print them with 'ottla salvage --records LOG_DIRECTORY', and produce those"
                        + " that you need. Then run 'ottla salvage --delete LOG_DIRECTORY'.");
    }

    private Finding memory() {
        Finding finding = sign.amount() < 100
                ? of(Kind.MEMORY_SHORT, "The state of " + broker() + " takes " + sign.amount() + " % of its budget")
                : of(
                        Kind.MEMORY_SPENT,
                        "The state of " + broker() + " has filled its budget, so the broker refuses more");
        return MemoryUse.in(sign)
                .map(use -> explained(finding, use))
                .orElseGet(() -> finding.because(
                                "Topics, groups and producers fill the heap. The broker's log names the largest kind.")
                        .remedy("Delete those that you do not need" + OR_MORE_HEAP));
    }

    private static Finding explained(Finding finding, MemoryUse use) {
        String largest = "The largest part is " + Words.size(use.bytes()) + " of "
                + use.kind().words() + ".";
        return use.holding()
                .map(most -> finding.because(largest + " Since the broker's start, " + most.holder()
                                + " has added the most: about " + Words.size(most.bytes()) + " of "
                                + most.kind().words() + ".")
                        .remedy((most.kind() == StateKind.SEGMENTS ? "" : "If that is a mistake, stop that client. ")
                                + most.kind().advice()
                                + OR_MORE_HEAP
                                + (most.kind() == StateKind.GROUPS ? TO_FIND_GROUPS : "")))
                .orElseGet(() -> finding.because(largest).remedy(use.kind().advice() + OR_MORE_HEAP));
    }

    private Finding slowReaders() {
        return of(
                        Kind.SLOW_READERS,
                        "Slow readers hold many open files of " + broker() + ", so others get less with each fetch")
                .because("Responses wait unread on " + crowd() + ".")
                .remedy(
                        "Let those consumers poll more often, or stop them. Or restart the broker with a higher 'ulimit -n'.");
    }

    private Finding connectionsFull() {
        return of(Kind.CONNECTIONS_FULL, "New clients wait for a connection to " + broker())
                .because("It is at its limit with " + crowd() + ". An application may leak them.")
                .remedy("Restart that application, and let it close or share its clients. If all are needed, raise"
                        + " max.connections, and restart the broker with a higher 'ulimit -n'.");
    }

    private Finding requestsWait() {
        return of(Kind.REQUESTS_WAIT, "Large requests wait for memory at " + broker())
                .because("The largest holder is " + sign.detail() + ".")
                .remedy("Let that client send fewer requests at once. Or restart the broker with a higher OTTLA_HEAP.");
    }

    private String crowd() {
        return some(sign.amount(), "connection") + ", " + sign.detail().replaceFirst(" ", " of them from ");
    }

    private Finding refusedResponses() {
        String responses = some(sign.amount(), "corrupt response");
        return of(
                        Kind.RESPONSES_REFUSED,
                        "Broker " + brokerId + " has refused " + responses + " of broker " + sign.detail())
                .because("Bytes change on the way between the two brokers. The records are fetched again.")
                .remedy(
                        "Check the network cards, cables and switches between the two brokers, or use TLS between them.");
    }

    private Finding clock() {
        return of(Kind.CLOCK_WRONG, "The clock of " + broker() + " is in doubt")
                .because(said(sign.detail()))
                .remedy("Compare 'date -u' on all brokers, and correct the wrong clock. No restart is needed.");
    }

    private Finding otherDefault() {
        String key = sign.detail().split(" ", 2)[0];
        Finding finding = of(Kind.DEFAULT_DIFFERS, "Broker " + brokerId + " has its own default for " + key)
                .because(said(sign.detail()) + " Topics behave differently with each leader.");
        return sign.amount() == 0
                ? finding.remedy("Give all brokers the same value in their settings, and restart the changed ones.")
                : finding.remedy(
                        "Delete the value that was set for this broker alone:",
                        "configs",
                        "--alter",
                        "--broker=" + brokerId,
                        "--delete-config",
                        key,
                        CONNECTION);
    }

    private Finding ignoredSettings() {
        return of(Kind.SETTING_IGNORED, "Broker " + brokerId + " ignores " + some(sign.amount(), "dynamic setting"))
                .because("This concerns " + sign.detail() + ".")
                .remedy("Delete each by 'ottla configs'. If a key has an effect in the broker's file, set it there.");
    }

    private Finding nameClash() {
        return of(Kind.NAME_CLASH, "Broker " + brokerId + " cannot store " + partitions())
                .because("Its file system ignores case, and has a topic whose name differs only in case.")
                .remedy("Delete one of the two topics, or move its replicas to other brokers. No restart is needed.");
    }

    private Finding strandedOffsets() {
        return of(
                        Kind.OFFSETS_STRANDED,
                        "Old offsets of " + some(sign.amount(), "group") + " lie unused on " + broker())
                .because("__consumer_offsets has got more partitions, so these groups have begun without offsets.")
                .remedy(
                        "Check if they have skipped or repeated records. The manual shows how to read the old offsets.");
    }

    private Finding hangingTransaction() {
        TopicPartition first = sign.partition().orElseThrow();
        return of(Kind.TRANSACTION_HANGS, "A transaction hangs in " + partitions() + ": read_committed consumers wait")
                .because("No coordinator has claimed it for transaction.max.timeout.ms.")
                .remedy(
                        "Start all brokers, and repair damaged replicas. Only if that is impossible, abort it, and lose"
                                + " its records even if it was committed:",
                        "kafka-transactions",
                        CONNECTION,
                        "abort",
                        "--topic=" + first.topic(),
                        "--partition=" + first.partition(),
                        "--start-offset=" + sign.detail());
    }

    private Finding abortedTransaction() {
        return of(Kind.TRANSACTION_ABORTED, "A transaction in " + partitions() + " was aborted within the last hour")
                .because("No coordinator knew it, as after a power failure of all nodes.")
                .remedy("Check if its application misses the records. It can read them with read_uncommitted.");
    }

    private Finding retentionHeld() {
        return of(Kind.RETENTION_HELD, "A record from the future holds up the retention of " + partitions())
                .because("The oldest segment has a record with the timestamp " + sign.detail()
                        + ". Until that is old enough, no segment expires by its age.")
                .remedy("Correct the producer's clock, and refuse such records by message.timestamp.after.max.ms."
                        + " To free the disk, set retention.bytes, or delete the old records.");
    }

    private Finding gap() {
        return of(Kind.RECORDS_MISSING, "Some records of " + partitions() + " are in neither tier")
                .because("The store of " + broker() + " lacks their segments.")
                .remedy("Correct the store's mount or prefix, or put the objects back.");
    }

    private Finding storeFails() {
        return of(Kind.STORE_FAILS, "Tiered storage cannot use its store on " + broker())
                .because(sign.detail().isEmpty() ? "The broker's log has the reason." : said(sign.detail()))
                .remedy(CHECK_STORE + " No restart is needed.");
    }

    private Finding tierFails() {
        return of(Kind.STORE_FAILS, "Tiered storage fails for " + partitions())
                .because("The last work in the store has failed. The log of " + broker() + " has the reason.")
                .remedy(CHECK_STORE);
    }

    private Finding uploadWaits() {
        String wait = Words.span(Signs.UPLOAD_WAIT_MAX.toMillis());
        return of(Kind.UPLOADS_WAIT, "Segments of " + partitions() + " have waited over " + wait + " for their upload")
                .because(
                        "The store fails, the copy quota is below the rate of writes, a transaction is open, or a segment is damaged.")
                .remedy("Look for an error in the log of " + broker() + ", or raise the quota.");
    }

    private Finding schemas() {
        return of(Kind.SCHEMAS_UNUSABLE, "The schema registry of " + broker() + " cannot use the topic _schemas")
                .because(said(sign.detail()))
                .remedy("Correct the topic's settings, its replicas or the brokers' rights. No restart is needed.");
    }

    private Finding declaredMissing() {
        return of(Kind.DECLARED_MISSING, "Some topics, users or groups that " + broker() + " declares are missing")
                .because("This concerns " + sign.detail()
                        + ". The broker's log has the reason, after 'Not yet as declared'.")
                .remedy("Start the missing brokers, or make the brokers super users; the broker keeps trying."
                        + " Change a topic that differs by 'ottla topics alter'."
                        + " If the declaration is wrong, correct it and restart the broker.");
    }

    private Finding keyHoldsUp() {
        String[] words = sign.detail().split(" ", 2);
        String key = words.length == 1 ? "A key" : "The key \"" + words[1] + "\"";
        String group = sign.group().map(id -> "group " + Words.name(id)).orElse("a group");
        String others = sign.amount() > 1 ? "; " + broker() + " has " + some(sign.amount(), "such key") : "";
        return of(Kind.KEY_HOLDS_UP, key + " holds up " + group + " in " + firstPartition() + others)
                .because(
                        "Its record at offset " + words[0]
                                + " is unfinished, and so many wait behind it that the broker looks no further. Other keys go on as that backlog shrinks.")
                .remedy("If this offset stays, fix the worker for that record. If it rises, make the key's work faster,"
                        + " or choose a finer key. If the broker is short of memory, raise OTTLA_HEAP.");
    }

    private Finding mirrorStopped() {
        return of(Kind.MIRROR_STOPPED, "The mirror no longer copies " + partitions())
                .because("It is " + sign.detail() + ".")
                .remedy("Save the records that only the mirror has. Then delete its topic, which is copied anew.");
    }

    private Finding mirrorIncomplete() {
        return of(Kind.MIRROR_INCOMPLETE, "Some topics, settings or offsets of " + sign.detail() + " are not copied")
                .because(
                        "A right is missing, a name is taken, a group has members here, a pattern takes too many steps,"
                                + " or the source is out of reach.")
                .remedy("To see which, run:", "mirror", "status", CONNECTION);
    }

    private Finding sourceMissing() {
        return of(Kind.MIRROR_SOURCE_MISSING, "Broker " + brokerId + " copies nothing from " + sign.detail())
                .because("The cluster has mirrors of that source, but the broker's settings lack "
                        + Signs.addressKeyOf(sign.detail()) + ".")
                .remedy("Add the source's keys, and restart the broker. Or promote or delete the mirrors.");
    }

    private Finding restoreUnfinished() {
        String topics =
                Words.firstOf(sign.partition().map(TopicPartition::topic).orElse("a topic"), sign.amount());
        return of(Kind.RESTORE_UNFINISHED, "The restore of " + topics + " has not ended")
                .because(
                        "'ottla backup restore' or 'ottla topics undelete' still runs, was interrupted, or has met a damaged object. Producers have to wait.")
                .remedy("Unless it still runs, repeat that command. Or delete the topic.");
    }

    private Finding leftRecords() {
        return of(
                        Kind.RECORDS_LEFT_AT_SOURCE,
                        "Promoted topics lack " + some(sign.amount(), "record") + " of " + sign.detail())
                .because("A producer has written to the source after the copying ended.")
                .remedy(
                        "Move that producer, and send those records again. To see the topics, run:",
                        "mirror",
                        "status",
                        CONNECTION);
    }

    private Finding certificate() {
        String subject = "The certificate of " + broker() + " for " + sign.detail();
        Finding finding = sign.amount() > 0
                ? of(Kind.CERTIFICATE_EXPIRES, subject + " expires in " + Words.span(sign.amount()))
                : of(Kind.CERTIFICATE_EXPIRED, subject + " has expired");
        return finding.because("It was not renewed. Clients and other nodes refuse an expired certificate.")
                .remedy("Replace its files, as by 'ottla init --renew'. Ottla uses the new ones within seconds.");
    }
}
