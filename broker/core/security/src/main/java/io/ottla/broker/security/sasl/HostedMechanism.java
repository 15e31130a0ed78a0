package io.ottla.broker.security.sasl;

/** A hook for plug-ins: one listener's mechanism whose logins are checked outside the broker's own code. */
public interface HostedMechanism {
    /** Begins a login. Called on an I/O loop, so it must not block. */
    SaslServer begin();
}
