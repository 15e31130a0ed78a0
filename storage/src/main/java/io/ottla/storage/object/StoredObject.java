package io.ottla.storage.object;

/** @param modifiedMs when the object was written, by the store's clock */
public record StoredObject(String key, long sizeBytes, long modifiedMs) {}
