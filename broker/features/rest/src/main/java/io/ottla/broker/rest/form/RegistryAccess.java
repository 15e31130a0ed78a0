package io.ottla.broker.rest.form;

import io.ottla.broker.schemas.SchemaService;
import java.util.concurrent.Semaphore;

/**
 * The schema registry of this node.
 *
 * @param turn lets one key or value be encoded at a time, since its JSON can take twenty times its size in heap
 */
public record RegistryAccess(SchemaService service, Semaphore turn) {
    public RegistryAccess(SchemaService service) {
        this(service, new Semaphore(1, true));
    }
}
