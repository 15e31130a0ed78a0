package io.ottla.storage.log.state;

import io.ottla.storage.log.CutFile;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Lists the {@link CutFile}s in a partition's folder. Belongs to the log's thread. */
public final class CutFiles {
    private List<CutFile> files;

    /**
     * Null unless the files have changed since {@link #files} was built. A truncation adds a file for each segment, and a
     * copy of the list for each file would take quadratic time.
     */
    private Set<CutFile> changed;

    CutFiles(List<CutFile> found) {
        this.files = found;
    }

    /** The list is immutable. */
    public List<CutFile> all() {
        if (changed != null) {
            files = List.copyOf(changed);
            changed = null;
        }
        return files;
    }

    public void add(CutFile file) {
        changed().add(file);
    }

    /** Takes a file off the list, and leaves the disk alone. */
    public void forget(CutFile file) {
        changed().remove(file);
    }

    private Set<CutFile> changed() {
        if (changed == null) {
            changed = new LinkedHashSet<>(files);
        }
        return changed;
    }
}
