package io.ottla.registry.format;

/**
 * A text of JSON is no value of a schema. The message is a clause that names the field and the cause, such as
 * "'items[0].price' must be a number, but is true". It calls the whole value "it".
 */
public final class UnencodableException extends Exception {
    public UnencodableException(String message) {
        super(message, null, false, false);
    }
}
