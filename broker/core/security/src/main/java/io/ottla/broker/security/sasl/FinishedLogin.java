package io.ottla.broker.security.sasl;

/** Shows a login by one of Ottla's own mechanisms to a principal builder. */
record FinishedLogin(SaslMechanism mechanism, String user, boolean byToken) implements javax.security.sasl.SaslServer {
    @Override
    public String getMechanismName() {
        return mechanism.saslName();
    }

    @Override
    public String getAuthorizationID() {
        return user;
    }

    @Override
    public Object getNegotiatedProperty(String name) {
        return byToken && name.equals("tokenauth") ? "true" : null;
    }

    @Override
    public boolean isComplete() {
        return true;
    }

    @Override
    public byte[] evaluateResponse(byte[] response) {
        throw new IllegalStateException("the login is complete");
    }

    @Override
    public byte[] wrap(byte[] bytes, int offset, int length) {
        throw new IllegalStateException("the login protects no messages");
    }

    @Override
    public byte[] unwrap(byte[] bytes, int offset, int length) {
        throw new IllegalStateException("the login protects no messages");
    }

    @Override
    public void dispose() {}
}
