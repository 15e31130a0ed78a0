package io.ottla.storage.segment;

/**
 * A file of a partition's log is damaged. The disk itself works, so other partitions are not affected. The message
 * names the file.
 */
public final class CorruptLogException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Damage damage;

    public CorruptLogException(Damage damage) {
        super(damage.description());
        this.damage = damage;
    }

    public Damage damage() {
        return damage;
    }
}
