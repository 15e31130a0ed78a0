package io.ottla.broker.cli.restore.point;

import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.DamageException;
import io.ottla.broker.cli.backup.store.Holes;
import io.ottla.broker.cli.restore.Target;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Decides what the damaged objects of a backup mean for one restore, and tells what they cost. */
final class Damage {
    private static final String UNKNOWN_CLUSTER = "unknown";
    private static final String ADVICE = "Put the objects back, or restore all other records by --accept-incomplete";

    private final BackupStore store;
    private final Job job;
    private final Wish wish;
    private final List<String> causes = new ArrayList<>();
    private final Set<String> compacted = new TreeSet<>();
    private long lostOffsets;
    private boolean hasStoppedFeed;

    Damage(BackupStore store, Wish wish) {
        this.store = store;
        this.job = store.job();
        this.wish = wish;
    }

    boolean isAccepted() {
        return wish.has(Wish.Option.ACCEPT_INCOMPLETE);
    }

    /** Returns the id of the saved cluster. The object that has it holds no records. */
    String openStore() throws IOException {
        try {
            return store.open();
        } catch (DamageException ofLabel) {
            if (!isAccepted()) {
                throw new LastingException(ofLabel.getMessage() + ". " + ADVICE);
            }
            job.say("The restore goes on though " + ofLabel.getMessage() + ".");
            return UNKNOWN_CLUSTER;
        }
    }

    /**
     * Refuses a restore that is known to meet damage, unless the user accepts that.
     *
     * @param chosen the topics by their new names
     * @param begun those of an earlier attempt
     */
    void check(Point point, Map<String, SavedTopic> chosen, List<Target> begun)
            throws IOException, InterruptedException {
        Map<String, SavedTopic> needed = new TreeMap<>(chosen);
        begun.stream().filter(Target::isOpen).map(Target::name).forEach(needed::remove);
        Holes holes = Holes.find(store, point.outline().indexes(), needed.values());
        if (holes.isEmpty()) {
            return;
        }
        if (!isAccepted()) {
            throw new LastingException(
                    holes.text() + ". Nothing was changed. " + ADVICE + ". --exclude leaves such topics out");
        }
        job.say("The restore goes on though " + holes.text() + ".");
    }

    /** Notes a damaged object. It is a problem only if a partition stops for it. */
    void note(String cause) throws IOException, InterruptedException {
        if (!job.ask(store::hasPoints)) {
            throw new IOException(cause + ", and all points are gone too; check that the store is mounted");
        }
        causes.add(cause);
    }

    void stop(Feed feed) {
        hasStoppedFeed = true;
        feed.setBack("the backup lacks some of its records. " + ADVICE);
        feed.giveUp();
    }

    /** Prints a loss at once, since the repetition of an interrupted restore begins after it. */
    void tell(Feed.Loss loss) {
        lostOffsets += loss.toOffset() - loss.fromOffset();
        job.say("LOST: the offsets " + loss.fromOffset() + " to " + (loss.toOffset() - 1) + " of " + loss.feed().name
                + "."
                + (loss.transactions() == 0
                        ? ""
                        : " Aborted " + Words.some(loss.transactions(), "transaction")
                                + " whose end may have been there."));
        if (loss.feed().facts.hasCleanupPolicy("compact")) {
            compacted.add(loss.feed().name.topic());
        }
    }

    void conclude() {
        causes.forEach(hasStoppedFeed ? job::problem : cause -> job.say("Went on though " + cause + "."));
        if (lostOffsets > 0) {
            job.say("Lost " + Words.some(lostOffsets, "offset")
                    + " in all. A transaction with records there is restored in part.");
        } else if (!causes.isEmpty() && !hasStoppedFeed) {
            job.say("That has cost no record.");
        }
        if (!compacted.isEmpty()) {
            job.say("Keys may have older values, and deleted keys may return, in " + Names.shown(compacted) + ".");
        }
    }
}
