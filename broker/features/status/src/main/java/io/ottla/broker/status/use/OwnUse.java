package io.ottla.broker.status.use;

import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.shard.ShardClock;
import io.ottla.controller.decide.TopicNames;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Keeps this broker's {@link UseBook} up to date, and on disk. For use by one thread, which may block. */
public final class OwnUse {
    private final PartitionService service;
    private final UseFile file;
    private final LongSupplier clockMs;
    private final UseBook book;

    /** @param lastRun the incarnation id with which this broker was registered before its start */
    public OwnUse(PartitionService service, UseFile file, Uuid lastRun, LongSupplier clockMs) {
        this.service = service;
        this.file = file;
        this.clockMs = clockMs;
        this.book = new UseBook(file.read().after(lastRun), nowMs());
    }

    /** The time by which the shards note uses. It differs from the machine's clock while that is wrong. */
    private long nowMs() {
        return service.partitions().clock().nowMs(clockMs.getAsLong());
    }

    public void update() {
        ClusterView view = service.views().current();
        Set<String> watched = view.hosted().stream()
                .map(hosted -> hosted.topic().name())
                .distinct()
                .filter(topic -> !TopicNames.isKeptByBrokers(topic)
                        && !view.settingsOf(topic).isReadOnly())
                .collect(Collectors.toSet());
        book.update(
                view.image().topics().all(),
                watched::contains,
                service.partitions().uses(),
                nowMs());
    }

    public void save() {
        update();
        book.takeUnsaved(service.views().current().incarnationId(), nowMs()).ifPresent(file::write);
    }

    public List<RawTaggedField> answer(Set<Uuid> topics) {
        update();
        long ownMs = clockMs.getAsLong();
        ShardClock clock = service.partitions().clock();
        Map<Uuid, Use> uses = book.of(topics);
        if (clock.expiryMs(ownMs) < clock.nowMs(ownMs)) {
            // As for retention, a clock that is in doubt makes nothing old.
            uses.replaceAll((_, use) -> use.knownSince(Use.NONE));
        }
        return new UseField(service.views().current().nodeId(), uses).toFields(clock.nowMs(ownMs));
    }
}
