package io.ottla.demo.plot;

/**
 * A consumer of the demo.
 *
 * @param audience the consumer's group
 */
public record Member(Audience audience, String name) {
    @Override
    public String toString() {
        return name;
    }
}
