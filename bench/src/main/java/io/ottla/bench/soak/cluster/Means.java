package io.ottla.bench.soak.cluster;

/** Things that some faults need, and that a machine may lack. */
public enum Means {
    NAMESPACES("ip, nft and the right to make network namespaces"),
    MOUNTS("mkfs.ext4 and the right to mount a disk"),
    COMPILER("a C compiler, cc"),
    FAKETIME("libfaketime");

    private final String description;

    Means(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }
}
