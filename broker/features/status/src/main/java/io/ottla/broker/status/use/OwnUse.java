package io.ottla.broker.status.use;

import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.controller.decide.TopicNames;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Keeps this broker's {@link UseBook} up to date, and on disk. For use by one thread, which may block. */
public final class OwnUse {
    private final PartitionService service;
    private final UseFile file;
    private final LongSupplier clockMs;
    private final UseBook book;

    public OwnUse(PartitionService service, UseFile file, LongSupplier clockMs) {
        this.service = service;
        this.file = file;
        this.clockMs = clockMs;
        this.book = new UseBook(file.read(), clockMs.getAsLong());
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
                clockMs.getAsLong());
    }

    public void save() {
        update();
        book.takeUnsaved(clockMs.getAsLong()).ifPresent(file::write);
    }

    public List<RawTaggedField> answer(Set<Uuid> topics) {
        update();
        return new UseField(service.views().current().nodeId(), book.of(topics)).toFields(clockMs.getAsLong());
    }
}
