package io.ottla.storage.log;

/** The file in a partition's folder that holds the topic's id. */
public final class PartitionMetadataFile {
    public static final String NAME = "partition.metadata";

    private PartitionMetadataFile() {}
}
