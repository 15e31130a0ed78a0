package io.ottla.broker.node.machine;

import io.ottla.broker.part.machine.Modules;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.object.FolderStore;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoreSettings;
import java.util.random.RandomGenerator;

/** Opens the real object stores. */
public final class ObjectStores {
    private ObjectStores() {}

    /** Returns without using the store. A folder gets a disk that is not watched: if it hangs, the broker serves on. */
    public static ObjectStore open(StoreSettings settings, RandomGenerator random) {
        return switch (settings) {
            case StoreSettings.Folder folder -> new FolderStore(FileDisk.forThisSystem(), folder.root(), random);
            case StoreSettings.S3 s3 ->
                Modules.find(StoreSettings.S3Provider.class, "s3", "ottla-s3", s3.toString())
                        .getFirst()
                        .open(s3);
        };
    }
}
