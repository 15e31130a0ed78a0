package io.ottla.bench.compare;

/** The place of a broker in a {@link Comparison}. The turns of a round come in this order. */
enum Role {
    REFERENCE("Kafka"),

    /** Another installation of Ottla, usually the last release. */
    FORMER("former"),

    OTTLA("Ottla");

    private final String title;

    Role(String title) {
        this.title = title;
    }

    /** The heading of this broker's column. */
    String title() {
        return title;
    }
}
