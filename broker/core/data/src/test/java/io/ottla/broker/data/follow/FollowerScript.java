package io.ottla.broker.data.follow;

import io.ottla.broker.api.Records;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.CompactionNews;
import io.ottla.broker.data.partition.LeadingGap;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.CompactionMarks;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchResponse.EpochEndOffset;
import io.ottla.wire.message.FetchResponse.PartitionData;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Runs the commands of a transcript against a real follower with a real log, and describes what the follower does.
 * {@code transcripts/follower/README.txt} explains the commands and the descriptions.
 */
final class FollowerScript implements StuckFollowers {
    private static final int LEADER = 2;
    private static final String TOPIC = "topic";
    private static final FollowSettings SETTINGS =
            new FollowSettings(SimulatedBroker.NODE_ID, 500, 1, 10 << 20, 1 << 20, 1_000, 30_000, false);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Shard shard = broker.shards.all().getFirst();
    private final ScriptedLeader leader = new ScriptedLeader(LEADER, shard);
    private final List<String> events = leader.requests;
    private final ShardFollower follower;
    private final Uuid topicId;
    private final Partition partition;
    private boolean isDiskHeld;
    private String lastSummary;

    FollowerScript() {
        ShardWiring wiring = broker.service.partitions().wiringOf(shard);
        CopyThrottle throttle = new CopyThrottle(broker.service.views()::current);
        follower = new ShardFollower(
                wiring, leader, SETTINGS, broker.service::storeRecoveryPoint, throttle, Optional.empty());
        follower.reportTo(this);
        shard.send(turn -> wiring.table().watch(follower, turn));
        topicId = broker.createTopic(TOPIC, 1);
        partition = broker.partition(TOPIC, 0);
        // This broker has led the new topic in epoch 0. A new follower's log knows no epoch.
        partition.log().truncateTo(0, broker.nowMs());
        lastSummary = summary();
    }

    /** Returns the follower's requests, and its state and log if they have changed. */
    List<String> run(String command) {
        List<String> words = List.of(command.split(" +"));
        List<String> arguments = words.subList(1, words.size());
        switch (words.getFirst()) {
            case "elect" -> elect(arguments);
            case "respond" -> leader.answer(topicId, responseOf(arguments));
            case "disconnect" -> leader.disconnect();
            case "leader-log" -> setLeaderLog(arguments);
            case "next-list-offsets" -> arguments.forEach(offset -> leader.nextOffsets.add(Long.parseLong(offset)));
            case "topic-config" -> broker.setConfig(TOPIC, keyOf(words.get(1)), valueOf(words.get(1)));
            case "broker-config" -> setBrokerConfig(words.get(1));
            case "disk" -> setDisk(words.get(1));
            case "wait" -> pass(Long.parseLong(words.get(1)));
            default -> throw new IllegalArgumentException(command);
        }
        if (isDiskHeld) {
            broker.turnShards();
            broker.turnShards();
        } else {
            broker.settle();
        }
        List<String> lines = new ArrayList<>(events);
        events.clear();
        String summary = summary();
        if (!lines.isEmpty() || !summary.equals(lastSummary)) {
            lines.add(summary);
        }
        lastSummary = summary;
        return lines;
    }

    private void elect(List<String> arguments) {
        int elected = arguments.contains("this-broker") ? SimulatedBroker.NODE_ID : LEADER;
        List<Integer> both = List.of(SimulatedBroker.NODE_ID, LEADER);
        broker.apply(new PartitionChangeRecord()
                .topicId(topicId)
                .partitionId(0)
                .replicas(both)
                .isr(arguments.contains("out-of-sync") ? List.of(LEADER) : both)
                .leader(elected));
        boolean endsFetch = !leader.fetches.isEmpty() && !arguments.contains("old-fetch-stays-open");
        broker.publishWithoutSettling();
        broker.settle();
        if (endsFetch) {
            leader.answer(topicId, new PartitionData());
        }
    }

    private void setLeaderLog(List<String> arguments) {
        for (String argument : arguments) {
            long offset = Long.parseLong(valueOf(argument));
            switch (keyOf(argument)) {
                case "start" -> leader.earliest = offset;
                case "end" -> leader.latest = offset;
                default -> throw new IllegalArgumentException(argument);
            }
        }
    }

    private void setBrokerConfig(String setting) {
        broker.apply(new ConfigRecord()
                .resourceType((byte) 4)
                .resourceName(Integer.toString(SimulatedBroker.NODE_ID))
                .name(keyOf(setting))
                .value(valueOf(setting)));
        broker.publishWithoutSettling();
    }

    private void setDisk(String condition) {
        isDiskHeld = condition.equals("hangs");
        if (!isDiskHeld) {
            broker.leaveRoomFor(condition.equals("full") ? 0 : 1L << 30);
        }
    }

    private void pass(long ms) {
        if (isDiskHeld) {
            broker.advanceShardsOnly(ms);
        } else {
            broker.advance(ms);
        }
    }

    private static PartitionData responseOf(List<String> arguments) {
        PartitionData response = new PartitionData().logStartOffset(0);
        for (String argument : arguments) {
            String value = valueOf(argument);
            switch (keyOf(argument)) {
                case "batches" -> response.records(batchesOf(value));
                case "highWatermark" -> response.highWatermark(Long.parseLong(value));
                case "logStart" -> response.logStartOffset(Long.parseLong(value));
                case "error" -> response.errorCode(ErrorCode.valueOf(value).code());
                case "divergingEpoch" -> response.divergingEpoch(new EpochEndOffset().epoch(Integer.parseInt(value)));
                case "endsAt" -> response.divergingEpoch().endOffset(Long.parseLong(value));
                case "tombstonesRemovedBelow" -> {
                    long offset = Long.parseLong(value);
                    var update = new CompactionNews(new CompactionMarks(offset, offset), 0);
                    response.unknownTaggedFields(List.of(update.toField()));
                }
                case "gap" -> {
                    String[] offsets = value.split("-", -1);
                    var gap = new LeadingGap(Long.parseLong(offsets[0]), Long.parseLong(offsets[1]));
                    response.unknownTaggedFields(List.of(gap.toField()));
                }
                default -> throw new IllegalArgumentException(argument);
            }
        }
        return response;
    }

    /** Parses a list such as {@code 0@1,1-3@1,4@2:corrupt}. */
    private static BufferRecords batchesOf(String list) {
        ByteBuffer all = ByteBuffer.allocate(1 << 12);
        for (String text : list.split(",", -1)) {
            String[] parts = text.split("[@:]", -1);
            String[] offsets = parts[0].split("-", -1);
            long baseOffset = Long.parseLong(offsets[0]);
            int count = (int) (Long.parseLong(offsets[offsets.length - 1]) - baseOffset + 1);
            int position = all.position();
            all.put(Records.batch(1_000, Collections.nCopies(count, "value").toArray(String[]::new))
                    .buffer()
                    .duplicate());
            RecordBatch batch = RecordBatch.at(all, position);
            batch.stampBaseOffset(baseOffset);
            batch.stampLeaderEpoch(Integer.parseInt(parts[1]));
            if (text.endsWith(":corrupt")) {
                all.put(all.position() - 2, (byte) '?');
            }
        }
        return new BufferRecords(all.flip());
    }

    private String summary() {
        PartitionLog log = partition.log();
        String summary = "%s; log start=%d end=%d highWatermark=%d"
                .formatted(
                        describe(follower.stateOf(partition)),
                        log.logStartOffset(),
                        log.logEndOffset(),
                        log.highWatermark());
        long savedOffsets =
                log.cuts().files().stream().mapToLong(CutFile::offsets).sum();
        return savedOffsets == 0 ? summary : summary + "; " + savedOffsets + " records saved for salvage";
    }

    private static String describe(FollowState state) {
        String name = state.getClass().getSimpleName();
        if (state instanceof FollowState.BackingOff backingOff) {
            return "%s for %d ms (%s)"
                    .formatted(name, backingOff.pauseMs(), backingOff.fault().why());
        }
        return name;
    }

    private static String keyOf(String argument) {
        return argument.substring(0, argument.indexOf('='));
    }

    private static String valueOf(String argument) {
        return argument.substring(argument.indexOf('=') + 1);
    }

    @Override
    public void stale(Partition stale, ShardTurn turn) {
        events.add("asks for a rebuild of its log");
    }

    @Override
    public void beganRebuild(Partition partition, ShardTurn turn) {}

    @Override
    public void damagedTail(Partition damaged, long offset, ShardTurn turn) {
        events.add("asks for a repair from offset " + offset);
    }
}
