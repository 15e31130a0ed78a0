package io.ottla.storage.object;

import java.nio.file.Path;
import java.util.Map;

/** The place of an {@link ObjectStore}. Its text names it in messages, without secrets. */
public sealed interface StoreSettings {
    record Folder(Path root) implements StoreSettings {
        @Override
        public String toString() {
            return "the folder " + root;
        }
    }

    /** @param keys the settings below {@code rsm.config.storage.}, without that prefix, such as {@code s3.region} */
    record S3(String bucket, Map<String, String> keys) implements StoreSettings {
        @Override
        public String toString() {
            return "the bucket " + bucket;
        }
    }

    /** The service that the module for S3 provides. */
    interface S3Provider {
        /** Returns at once. The store connects at its first use. */
        ObjectStore open(S3 settings);
    }
}
