package io.ottla.controller.driver;

import io.ottla.controller.ImageListener;
import io.ottla.controller.decide.MetadataBudget;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the cluster's metadata as an image of all committed records. Gives each new image to the listeners. Owned by
 * the controller's thread. Other threads only read the image.
 */
final class ImagePublisher {
    private final Inbox inbox;
    private final MetadataBudget budget;
    private final List<ImageListener> listeners = new ArrayList<>();

    /** The time of the last record in the image. */
    private long lastRecordMs;

    private boolean isUpToDate;
    private volatile ClusterImage image;

    /** @param first the image of the records that are known to be committed at the start */
    ImagePublisher(Inbox inbox, ClusterImage first, MetadataBudget budget) {
        this.inbox = inbox;
        this.image = first;
        this.budget = budget;
        budget.count(first);
    }

    ClusterImage image() {
        return image;
    }

    long appliedOffset() {
        return image.applied().offset();
    }

    long lastRecordMs() {
        return lastRecordMs;
    }

    /** @param recordMs the time of the last record in {@code after} */
    void publish(ClusterImage after, ImageDelta delta, long recordMs) {
        ClusterImage before = image;
        image = after;
        budget.count(after);
        lastRecordMs = recordMs;
        for (ImageListener listener : listeners) {
            listener.onImage(before, after, delta);
        }
    }

    /**
     * Allows new listeners once the image has all committed records and a {@code metadata.version}. A new cluster has
     * no version until its first leader writes one.
     *
     * @param hasAll whether the image has all committed records
     */
    void caughtUp(boolean hasAll) {
        isUpToDate |= hasAll && image.features().metadataVersion().isPresent();
    }

    /** Adds the listeners that wait, unless the image is still behind. A new listener first gets the whole image. */
    void addNewListeners() {
        if (!isUpToDate) {
            return;
        }
        for (ImageListener listener = inbox.pollListener(); listener != null; listener = inbox.pollListener()) {
            listeners.add(listener);
            listener.onImage(ClusterImage.empty(image.clusterId()), image, ImageDelta.ofAll(image));
        }
    }
}
