package io.ottla.broker.backup.restore;

import io.ottla.broker.backup.format.SavedTopic;
import io.ottla.wire.io.Uuid;

/**
 * A topic that a restore has created.
 *
 * @param isFinished true if an earlier attempt has promoted it
 */
record Target(String name, Uuid id, SavedTopic saved, boolean isFinished) {
    boolean isRenamed() {
        return !name.equals(saved.name());
    }
}
