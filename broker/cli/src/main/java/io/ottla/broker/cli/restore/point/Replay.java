package io.ottla.broker.cli.restore.point;

import io.ottla.broker.cli.backup.format.Extent;
import io.ottla.broker.cli.backup.format.Index;
import io.ottla.broker.cli.backup.format.Pack;
import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.cli.backup.job.Gauge;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.job.Shown;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.DamageException;
import io.ottla.broker.cli.backup.store.PackContent;
import io.ottla.broker.cli.backup.store.Remains;
import io.ottla.broker.cli.backup.store.Salvage;
import io.ottla.broker.cli.restore.Target;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads the packs of a point in order, and gives each extent to its partition. The next pack is read meanwhile. For one use. */
final class Replay {
    private final BackupStore store;
    private final Job job;
    private final Sender sender;
    private final Map<Long, Feed> byCopy = new LinkedHashMap<>();
    private final long beganMs;
    private final Damage damage;
    private long bytes;
    private long sentOffsets;

    /** @param chosen the saved topics by their new names */
    Replay(BackupStore store, BrokerCalls brokers, List<Target> topics, Map<String, SavedTopic> chosen, Wish wish) {
        this.damage = new Damage(store, wish);
        this.store = store;
        this.job = store.job();
        this.sender = new Sender(brokers, job);
        this.beganMs = job.clock().steadyMs();
        for (Target topic : topics) {
            SavedTopic saved = chosen.get(topic.name());
            for (int partition = 0; partition < saved.logs().size(); partition++) {
                Feed feed = new Feed(topic, saved, partition, damage::tell);
                byCopy.put(feed.saved.copy(), feed);
            }
        }
    }

    long bytes() {
        return bytes;
    }

    /** Returns the names of the topics that lack records. The job's problems tell why. */
    Set<String> run(List<Index> indexes) throws IOException, InterruptedException {
        sender.deliver(byCopy.values());
        Patience.Step<PackContent> reading = () -> PackContent.NONE;
        for (Index index : byCopy.isEmpty() ? List.<Index>of() : indexes) {
            for (Pack pack : packsOf(index)) {
                Pack needed = pack.only(extent -> byCopy.containsKey(extent.copy())
                        && byCopy.get(extent.copy()).needs(extent));
                if (!needed.extents().isEmpty()) {
                    PackContent earlier = reading.run();
                    reading = job.begin(() -> PackContent.read(store, needed));
                    send(earlier);
                }
            }
        }
        send(reading.run());
        for (Feed feed : byCopy.values()) {
            passHoleBefore(feed, feed.saved.tail().nextOffset());
            feed.addEnd(job.clock().nowMs());
        }
        sender.deliver(byCopy.values());
        damage.conclude();
        return conclude();
    }

    /** The partitions that needed a damaged object notice the hole. */
    private List<Pack> packsOf(Index index) throws IOException, InterruptedException {
        try {
            return store.packs(index);
        } catch (DamageException ofIndex) {
            damage.note(ofIndex.getMessage());
            return damage.isAccepted() ? store.salvagedPacks(index) : List.of();
        }
    }

    private void send(PackContent content) throws IOException, InterruptedException {
        if (content.damage().isPresent()) {
            damage.note(content.damage().get());
        }
        Optional<Salvage> salvage = content.damage().isPresent() && damage.isAccepted()
                ? Optional.of(new Salvage(store, content.pack()))
                : Optional.empty();
        Set<Feed> fed = new LinkedHashSet<>();
        for (Extent extent : content.bytes().keySet()) {
            Feed feed = byCopy.get(extent.copy());
            for (Remains.Stretch stretch : stretchesOf(extent, content, salvage)) {
                passHoleBefore(feed, stretch.fromOffset());
                feed.add(stretch.fromOffset(), stretch.toOffset(), stretch.batches());
                bytes += stretch.batches().remaining();
                sentOffsets += stretch.toOffset() - stretch.fromOffset();
            }
            fed.add(feed);
        }
        sender.deliver(fed);
        job.measure(this::progress);
    }

    private static List<Remains.Stretch> stretchesOf(Extent extent, PackContent content, Optional<Salvage> salvage) {
        ByteBuffer stored = content.bytes().get(extent);
        if (content.damaged().contains(extent)) {
            return salvage.map(left -> left.stretchesOf(extent)).orElse(List.of());
        }
        return List.of(new Remains.Stretch(extent.fromOffset(), extent.toOffset(), stored));
    }

    private void passHoleBefore(Feed feed, long offset) throws IOException, InterruptedException {
        if (!feed.hasHoleBefore(offset)) {
            return;
        }
        if (damage.isAccepted()) {
            feed.bridge(offset, sender.openTransactions(feed), job.clock().nowMs());
        } else {
            damage.stop(feed);
        }
    }

    private Gauge.Reading progress() {
        long perSecond = bytes * 1_000 / Math.max(1, job.clock().steadyMs() - beganMs);
        long left = byCopy.values().stream().mapToLong(Feed::offsetsLeft).sum();
        String text = "restored " + Shown.bytes(bytes) + ", " + Shown.bytes(perSecond) + "/s; "
                + Words.some(left, "offset") + " left";
        return new Gauge.Reading(sentOffsets, sentOffsets + left, text);
    }

    private Set<String> conclude() {
        Map<String, List<String>> byFault = new TreeMap<>();
        Set<String> failedTopics = new TreeSet<>();
        List<String> aborted = new ArrayList<>();
        for (Feed feed : byCopy.values()) {
            if (feed.hasFailed()) {
                byFault.computeIfAbsent(feed.fault(), first -> new ArrayList<>())
                        .add(feed.name.toString());
                failedTopics.add(feed.name.topic());
            } else if (!feed.saved.open().isEmpty()) {
                aborted.add(feed.name.toString());
            }
        }
        byFault.forEach((fault, names) -> job.problem("cannot restore " + Names.shown(names) + ": " + fault));
        if (!aborted.isEmpty()) {
            job.say("Aborted the transactions that were open at the point, in " + Names.shown(aborted) + ".");
        }
        return failedTopics;
    }
}
