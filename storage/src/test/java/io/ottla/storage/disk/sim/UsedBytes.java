package io.ottla.storage.disk.sim;

/** The size of a file or folder. Each change also counts in the folders above, so no question walks the tree. */
final class UsedBytes {

    private long bytes;

    /** Null for the root, and for a file or folder without a name. */
    private UsedBytes parent;

    long bytes() {
        return bytes;
    }

    void set(long nextBytes) {
        if (parent != null) {
            parent.set(parent.bytes + nextBytes - bytes);
        }
        bytes = nextBytes;
    }

    void countIn(UsedBytes folder) {
        leave();
        parent = folder;
        parent.set(parent.bytes + bytes);
    }

    void leave() {
        if (parent != null) {
            parent.set(parent.bytes - bytes);
            parent = null;
        }
    }
}
