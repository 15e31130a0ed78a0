package io.ottla.broker.schemas;

import io.ottla.broker.security.audit.Actor;
import io.ottla.schemas.rest.Rights;

/** The sender of a request to the registry: its name for the audit log, and its rights. */
public record Requester(Actor actor, Rights rights) {}
