package io.ottla.broker.observe.console.request;

/** The body of a request. It is read only if it is needed. */
@FunctionalInterface
public interface Body {
    /** @throws Refusal when the body is longer, or incomplete */
    byte[] read(int bytesMax) throws Refusal;
}
