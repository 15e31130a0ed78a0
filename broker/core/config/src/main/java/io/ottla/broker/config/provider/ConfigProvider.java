package io.ottla.broker.config.provider;

/** A source of values for variables in the settings, such as the environment for {@code ${env:NAME}}. */
interface ConfigProvider {

    /** @param path for example {@code /my.properties} in {@code ${file:/my.properties:key}}; empty if there is none */
    String value(String path, String key) throws NoValueException;

    /** The provider has no such value. The message completes a sentence, as in "provider NAME finds no file x". */
    final class NoValueException extends Exception {
        private static final long serialVersionUID = 1L;

        NoValueException(String message) {
            super(message, null, false, false);
        }
    }
}
