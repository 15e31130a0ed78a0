package io.ottla.broker.bin.shelf;

import io.ottla.broker.bin.field.Kind;
import io.ottla.broker.bin.field.Offsets;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.bin.field.PartitionFacts;
import io.ottla.broker.bin.field.TopicFacts;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.FoundPartition;
import io.ottla.storage.dirs.LogAdoption;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.dirs.PartitionFolder;
import io.ottla.storage.dirs.StrayLog;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.CompleteSegments;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.environment.PendingDeletions.Deletion;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns what the {@link Shelf} has into the logs of a topic that an undelete has created. Used by the keeper's thread. */
record Comeback(LogDirs dirs, Shelf shelf, Intake intake) {
    private static final Logger LOG = LoggerFactory.getLogger(Comeback.class);

    /** See {@link LogBin#adopt}. */
    Optional<FoundPartition> adopt(TopicPartition name, ClusterView view) {
        Optional<Origin> origin = originOf(name, view);
        if (origin.isEmpty()) {
            return Optional.empty();
        }
        TopicImage topic = view.image().topics().topic(name.topic());
        boolean isBest = isBest(name, view);
        var key = new Shelf.Key(origin.get(), name.partition(), true);
        intake.force(key);
        for (LogDir dir : dirs.online()) {
            try {
                if (origin.get().kind() == Kind.OLD_RECORDS && isBest) {
                    gather(origin.get(), name, dir, view);
                }
                Optional<Shelf.Item> item = itemIn(dir, key);
                Optional<KeptLog> log = item.isEmpty()
                        ? Optional.empty()
                        : KeptLog.in(dirs.disk(), item.get().folder());
                if (log.isPresent() && (isBest || mayFollow(log.get().label()))) {
                    return Optional.of(adopt(item.get(), log.get().label(), name, topic.id(), dir));
                }
            } catch (IOException refused) {
                throw StorageFailure.of(dir.path(), "taking " + name + " from the bin", refused);
            }
        }
        return Optional.empty();
    }

    /** See {@link LogBin#isCountedOn}. Followers adopt no old records, so an empty leader cannot harm those copies. */
    boolean isCountedOn(TopicPartition name, ClusterView view) {
        return originOf(name, view)
                .filter(origin -> origin.kind() == Kind.TOPIC && !shelf.beginsEmpty(origin, name.partition()))
                .filter(_ -> isBest(name, view))
                .isPresent();
    }

    /** Empty unless an undelete has created the topic. */
    private static Optional<Origin> originOf(TopicPartition name, ClusterView view) {
        Optional<TopicMirror> keys = view.settingsOf(name.topic()).mirror();
        // A lambda would load TopicMirror in a broker that has only ordinary topics.
        return keys.isEmpty() ? Optional.empty() : Origin.of(keys.get().source());
    }

    /** True if a running undelete has chosen this broker to lead the partition. */
    private static boolean isBest(TopicPartition name, ClusterView view) {
        var partition = view.image().topics().partition(name.topic(), name.partition());
        return view.settingsOf(name.topic()).isBeingRestored()
                && partition.replicas().get(0) == view.nodeId();
    }

    private Optional<Shelf.Item> itemIn(LogDir dir, Shelf.Key key) {
        return shelf.find(key).filter(item -> item.logDir().equals(dir.path()));
    }

    /** A follower copies only what comes after its end. So it must have all records from the leader's start on. */
    private static boolean mayFollow(Label label) {
        return label.origin().kind() == Kind.TOPIC
                && !label.isDamaged()
                && !label.topic().isTiered();
    }

    private FoundPartition adopt(Shelf.Item item, Label label, TopicPartition name, Uuid topicId, LogDir dir) {
        var unused = new FoundPartition(
                name,
                dir,
                item.folder(),
                Optional.empty(),
                label.checkpoint(),
                label.offsets().end(),
                true);
        FoundPartition log = new LogAdoption(dirs).adopt(unused);
        shelf.forget(item);
        LOG.info(
                "Took the log of {} from the bin, where it was one of the topic {}",
                name,
                label.origin().topic());
        try {
            dirs.writeTopicId(log, topicId);
            dirs.disk().delete(Label.pathIn(log.folder()));
        } catch (IOException | StorageFailure refused) {
            LOG.debug("The recovery of {} writes its topic id, which makes the label void", name, refused);
        }
        return log;
    }

    /** Moves old records into a labelled folder, or goes on with that after a crash. */
    private void gather(Origin origin, TopicPartition name, LogDir dir, ClusterView view) throws IOException {
        Optional<FoundPartition> live = dirs.logOf(
                        new TopicPartition(origin.topic(), name.partition()), origin.topicId())
                .filter(log -> log.dir().equals(dir) && view.nameOf(origin.topicId()) != null);
        if (live.isEmpty()) {
            return;
        }
        Disk disk = dirs.disk();
        Path source = live.get().folder();
        Optional<Shelf.Item> begun = itemIn(dir, new Shelf.Key(origin, name.partition(), true));
        Optional<KeptLog> log =
                begun.isPresent() ? KeptLog.in(disk, begun.get().folder()) : begin(live.get(), origin, name, view);
        if (log.isEmpty()) {
            return;
        }
        Path folder = log.get().folder();
        var deletion = new Deletion(dir.path(), List.of(folder), 0);
        shelf.put(new Shelf.Item(log.get().holding(), folder, Optional.of(deletion)));
        try {
            KeptSegments.in(disk, source).moveTo(folder, log.get().label().offsets());
        } catch (NoSuchFileException binnedMeanwhile) {
            KeptSegments.in(disk, source).moveTo(folder, log.get().label().offsets());
        }
        shelf.refresh(origin, name.partition(), source);
    }

    private Optional<KeptLog> begin(FoundPartition live, Origin origin, TopicPartition name, ClusterView view)
            throws IOException {
        Disk disk = dirs.disk();
        Offsets run = KeptSegments.in(disk, live.folder()).lastRun();
        if (run.count() == 0) {
            return Optional.empty();
        }
        TopicImage topic = view.image().topics().topic(origin.topicId());
        var label = new Label(
                origin,
                TopicFacts.of(view.image(), topic),
                PartitionFacts.of(name.partition(), topic.partition(name.partition())),
                run,
                run.end(),
                // Only this offset tells a recovery that gaps between the records are no damage.
                live.checkpoint().cleanedOffset().stream()
                        .map(offset -> Math.clamp(offset, run.first(), run.end()))
                        .findAny(),
                false,
                view.settingsOf(name.topic()).mirror().orElseThrow().source().createdMs());
        Path folder = live.dir().path().resolve(PartitionFolder.deletedNameOf(name, dirs.newId()));
        disk.createFolders(folder);
        new StrayLog(disk, folder).noteTopic(origin.topicId());
        label.write(disk, folder);
        var log = new KeptLog(disk, folder, label);
        log.force(CompleteSegments.NONE);
        disk.forceDirectory(live.dir().path());
        return Optional.of(log);
    }
}
