package io.ottla.storage.object;

/**
 * @param modifiedMs when the object was written, by the store's clock
 * @param hasArchiveClass true if it is readable only while the store keeps a temporary copy. A read tells
 */
public record StoredObject(String key, long sizeBytes, long modifiedMs, boolean hasArchiveClass) {
    public StoredObject(String key, long sizeBytes, long modifiedMs) {
        this(key, sizeBytes, modifiedMs, false);
    }

    public StoredObject withKey(String other) {
        return new StoredObject(other, sizeBytes, modifiedMs, hasArchiveClass);
    }
}
