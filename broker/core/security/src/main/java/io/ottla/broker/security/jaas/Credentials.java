package io.ottla.broker.security.jaas;

/** The name and password of a client. */
public record Credentials(String user, String password) {

    /** Leaves out the password. */
    @Override
    public String toString() {
        return user;
    }
}
